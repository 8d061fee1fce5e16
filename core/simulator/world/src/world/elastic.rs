//! Elasticity: autoscalers, the bill for the nodes, and the rebalancing of shards.
//!
//! Controllers act only while a control node is serving as leader, and only through the ledger (the
//! control plane's replicated state). As a simplification, their measurements and history are
//! visible everywhere at once and survive a change of leader.
//!
//! | module | holds |
//! | --- | --- |
//! | `endpoints` | the containers that serve a class |
//! | `horizontal` | the horizontal autoscaler, which turns measurements into a replica count |
//! | `pools` | provisioning of pool nodes, and reclaiming of spot nodes |
//! | `scale_up` | the choice of new nodes for pending work |
//! | `scale_down` | removal of nodes that are unneeded or too expensive |
//! | `autoscaler_view` | the view of what both autoscalers are doing |
//! | `shard_store` | the copies of shards, and reads |
//! | `migration` | moving shard replicas to their target nodes |
//! | `sharding` | the view of individual shards, for visualisation |
//! | `metrics` | the bill, the time series (trend) and their view |

mod endpoints;
mod horizontal;
mod pools;
mod scale_up;
mod scale_down;
mod autoscaler_view;
mod shard_store;
mod migration;
mod sharding;
mod metrics;

use super::{Timer, World};
use crate::ledger::{Command, ContainerCommand, Ledger};
use crate::view::Trend;
use crate::world::clients::source::Tasks;
use crate::world::context::{Context, context};
use crate::world::control::plane::ControlPlane;
use crate::world::extensions::Extensions;
use crate::world::scheduler::tiers::Routes;
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
pub(super) use endpoints::Endpoints;
use horizontal::Scaler;
pub(super) use shard_store::ShardRead;
use shard_store::ShardStore;
pub use sharding::Sharding;
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Seq, ServiceId};
use switchyard_base::order::CollectOrdered as _;
use switchyard_scenario::model::Model;
use switchyard_scenario::{Autoscale, Shared};
use switchyard_trace::trace::{AnySink, ResilienceEvent, RetirementReason, ScalingEvent, Site};

/// The state of autoscalers, service endpoints, node pools and shards.
#[derive(Clone)]
pub(super) struct Elastic {
    spec: Shared<Autoscale>,
    /// The horizontal autoscalers, in the order of `spec.services`.
    scalers: Vec<Scaler>,
    /// The endpoints of the services that serve a task class but have no autoscaler.
    fixed_endpoints: Vec<Endpoints>,
    /// The position of each service's endpoints among those of `scalers` and `fixed_endpoints`.
    endpoints_by_service: Vec<Option<usize>>,
    /// The service that serves each class.
    service_by_class: Vec<Option<ServiceId>>,
    pools: pools::Pools,
    shard_store: Option<ShardStore>,
    /// Time series over the whole run.
    trend: Trend,
}

impl World {
    /// Handles a timer of this module.
    #[inline(never)]
    pub(super) fn on_elastic_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        let elastic = self.extensions.expect_elastic_mut();
        let cx = &mut context!(self);

        match timer {
            Timer::ScaleService(index) => {
                elastic.find_lost_replicas(index, &self.network, cx);
                if let Some((change, cause)) = elastic.scale_service(
                    index,
                    &mut self.containers,
                    &self.control_plane,
                    &mut self.workers,
                    &mut self.timeline,
                    sink,
                ) {
                    self.propose_for_input(Command::Container(change), cause, sink);
                }
            }
            Timer::ScaleNodes => self.scale_nodes(sink),
            Timer::Provisioned => self.on_provisioned(sink),
            Timer::SpotNotice(node) => {
                let Some(notice) = elastic.spot_notice(node, cx.workers) else { return };
                self.retire_pool_node(node, RetirementReason::SpotNotice, None, sink);
                self.timeline.set_timer_after(notice, Timer::SpotEnd(node));
            }
            Timer::SpotEnd(node) => self.remove_pool_node(node, sink),
            Timer::Rebalance => {
                let spares = self.extensions.idle_spares();
                let planned = self.containers.planned_containers(cx.control_plane.ledger());
                let store = self.extensions.expect_shards_mut();
                let Some(leader) = store.begin_round(&planned, &spares, &self.routes, cx, sink)
                else {
                    return;
                };
                self.resolve_unmapped_copies(leader, sink);
                self.start_transfers(sink);
            }
            Timer::ShardCopied(node) if let Some(store) = &mut elastic.shard_store => {
                if let Some((shard, cause)) = store.finish_transfer(node, &self.network, cx, sink) {
                    self.take_copy(shard, node, cause, sink);
                }
                self.start_transfers(sink);
            }
            Timer::SampleTrend => {
                elastic.sample_trend(cx.control_plane.ledger(), cx.workers, cx.timeline)
            }
            _ => unreachable!("the timer belongs to another part"),
        }
    }
}

impl Elastic {
    /// Sets up the elastic state, apart from the copies of shards.
    #[inline(never)]
    pub fn new(model: &Model<'_>, routes: &Routes, cx: &mut Context<'_>) -> Self {
        let spec = model.autoscale.clone().unwrap_or_else(|| Autoscale::default().into());
        let mut fixed: BTreeMap<_, _> = model.served_classes().collect_ordered();
        fixed.retain(|service, _| spec.services.iter().all(|scaler| scaler.service != **service));

        let mut elastic = Elastic {
            fixed_endpoints: fixed
                .into_iter()
                .filter_map(|(service, class)| Endpoints::from_names(service, class, cx.setup))
                .collect(),
            scalers: spec
                .services
                .iter()
                .filter_map(|scaler| Scaler::new(scaler, cx.setup))
                .collect(),
            endpoints_by_service: vec![None; cx.setup.services.len()],
            service_by_class: vec![None; cx.setup.classes.len()],
            pools: pools::Pools::new(model.seed),
            shard_store: model.data.clone().map(|data| ShardStore::new(data, model, routes, cx)),
            trend: metrics::empty_trend(cx.setup.until),
            spec: spec.clone(),
        };
        elastic.index_endpoints();
        elastic.sync_endpoints(None, cx.control_plane.ledger(), cx.workers, cx.timeline);

        for (index, scaler) in (0..).zip(&spec.services) {
            cx.timeline.set_timer_after(scaler.every, Timer::ScaleService(index));
        }
        if !spec.pools.is_empty() {
            cx.timeline.set_timer_at(Time::ZERO, Timer::ScaleNodes);
        }
        cx.timeline.set_timer_at(Time::ZERO, Timer::SampleTrend);
        elastic
    }

    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        const SCALER_BYTES: usize = 6_144;
        self.scalers.len() * SCALER_BYTES
            + self.shard_store.as_ref().map_or(0, ShardStore::size_bytes)
    }

    /// Updates backlogs, endpoints and the shard store for a command that is applied for the first
    /// time.
    #[inline(never)]
    pub(super) fn on_recorded(
        &mut self,
        command: Command,
        ledger: &Ledger,
        workers: &Workers,
        tasks: &mut Tasks,
        timeline: &Timeline,
    ) {
        match command {
            Command::Submit { task, .. } => {
                self.adjust_backlog(task, 1, workers, tasks, timeline.now)
            }
            Command::Finish { task, .. } | Command::Reject { task } => {
                self.adjust_backlog(task, -1, workers, tasks, timeline.now)
            }
            // `boot` counts the node's starts, so this node has restarted and lost its state.
            Command::Join { boot: 2.., .. } => {
                if let Some(store) = &mut self.shard_store {
                    store.must_replan_moves = true;
                }
                self.sync_endpoints(None, ledger, workers, timeline);
            }
            Command::Container(
                ContainerCommand::Report { container, .. }
                | ContainerCommand::Stop { container, .. }
                | ContainerCommand::Displace { container, .. },
            ) => self.sync_endpoints(Some(container), ledger, workers, timeline),
            // An input may ask for more replicas than the autoscaler ever does.
            Command::Container(ContainerCommand::Scale { service, replicas, .. }) => {
                for scaler in &mut self.scalers {
                    if scaler.endpoints.service == service {
                        scaler.view.peak = scaler.view.peak.max(replicas);
                    }
                }
            }
            Command::NodeDown { .. } | Command::NodeUp { .. } => {
                self.sync_endpoints(None, ledger, workers, timeline)
            }
            _ => {}
        }
    }
}

impl Extensions {
    #[inline]
    pub fn shards(&self) -> Option<&ShardStore> {
        self.elastic()?.shard_store.as_ref()
    }

    #[inline]
    pub fn shards_mut(&mut self) -> Option<&mut ShardStore> {
        self.elastic_mut()?.shard_store.as_mut()
    }

    pub fn expect_shards(&self) -> &ShardStore {
        self.shards().expect("the run has sharded data")
    }

    pub fn expect_shards_mut(&mut self) -> &mut ShardStore {
        self.shards_mut().expect("the run has sharded data")
    }
}

impl Timeline {
    /// Emits the event for a controller's decision.
    fn emit_scaling_event(
        &mut self,
        sink: &mut AnySink<'_>,
        cause: Option<Seq>,
        adjustment: ScalingEvent,
        control_plane: &ControlPlane,
    ) -> Option<Seq> {
        let site = control_plane.serving_control().map_or(Site::Gateway, Site::Control);
        self.emit_resilience_event(sink, site, cause, ResilienceEvent::Elastic(adjustment))
    }

    fn emit_worker_scaling_event(
        &mut self,
        sink: &mut AnySink<'_>,
        node: NodeId,
        cause: Option<Seq>,
        adjustment: ScalingEvent,
    ) -> Option<Seq> {
        self.emit_resilience_event(
            sink,
            Site::Worker(node),
            cause,
            ResilienceEvent::Elastic(adjustment),
        )
    }
}
