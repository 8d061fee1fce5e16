//! Elasticity: autoscalers, the bill, and the rebalancing of shards.
//!
//! The state is stored inside that of `resilience` and is reached from its hooks, so a run that
//! uses neither needs only one pointer check for both. Controllers act only while a control node is
//! serving, and only through the ledger. As a simplification, their measurements and history are
//! visible everywhere at once and survive a change of leader.
//!
//! | module | holds |
//! | --- | --- |
//! | `endpoints` | the containers that serve a class |
//! | `horizontal` | the horizontal autoscaler, which turns measurements into a replica count |
//! | `pools` | provisioning of pool nodes, and reclaiming of spot nodes |
//! | `scale_down` | removal of nodes that are unneeded or too expensive |
//! | `autoscaler_view` | the view of what both autoscalers are doing |
//! | `shard_store` | the copies of shards, and reads |
//! | `migration` | moving shard replicas to their target nodes |
//! | `sharding` | the view of individual shards, for visualisation |
//! | `metrics` | the bill, the trend and the view |

mod endpoints;
mod horizontal;
mod pools;
mod scale_down;
mod autoscaler_view;
mod shard_store;
mod migration;
mod sharding;
mod metrics;

use super::{Timer, World};
use crate::ledger::{Command, ContainerCommand};
use crate::view::Trend;
pub(super) use shard_store::ShardRead;
pub use sharding::Sharding;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Seq};
use switchyard_base::order::CollectOrdered as _;
use switchyard_scenario::{Additions, Autoscale, Scenario, Shared};
use switchyard_trace::trace::{AnySink, ResilienceEvent, ScalingEvent, Site};

/// The state of autoscalers, service endpoints, node pools and shards.
#[derive(Clone)]
pub(super) struct Elastic {
    spec: Shared<Autoscale>,
    /// The horizontal autoscalers, in the order of `spec.services`.
    scalers: Vec<horizontal::Scaler>,
    /// The endpoints of the services that serve a task class but have no autoscaler.
    fixed_endpoints: Vec<endpoints::Endpoints>,
    pools: pools::Pools,
    store: Option<shard_store::ShardStore>,
    trend: Trend,
}

/// Borrows a world's `Elastic` state mutably. The state exists whenever this module's code runs.
/// Unlike a method, a macro borrows only that field.
macro_rules! state {
    ($world:ident) => {
        $world
            .resilience
            .as_mut()
            .and_then(|resilience| resilience.elastic.as_deref_mut())
            .expect("hooks test for it")
    };
}
use state;

impl World {
    /// Sets up the elastic state. Must be called before the control plane is created, so that every
    /// ledger starts with the shard map.
    #[inline(never)]
    pub(super) fn init_elastic(&mut self, scenario: &Scenario, additions: &Additions) {
        let spec = scenario.autoscale.clone().unwrap_or_else(|| Autoscale::default().into());
        let mut fixed: BTreeMap<_, _> = additions.served_classes(scenario).collect_ordered();
        fixed.retain(|service, _| spec.services.iter().all(|scaler| scaler.service != **service));
        let elastic = Elastic {
            fixed_endpoints: fixed
                .into_iter()
                .filter_map(|(service, class)| self.new_endpoints(service, class))
                .collect(),
            scalers: spec
                .services
                .iter()
                .enumerate()
                .filter_map(|(index, scaler)| {
                    self.new_scaler(scaler, additions.scale_up_percents(index))
                })
                .collect(),
            pools: pools::Pools::new(scenario.seed),
            store: scenario.data.clone().map(|data| self.init_store(data, scenario)),
            trend: metrics::empty_trend(self.setup.until),
            spec: spec.clone(),
        };
        self.install_elastic(elastic);
        self.sync_endpoints();
        for (index, scaler) in (0..).zip(&spec.services) {
            self.set_timer_after(scaler.every, Timer::ScaleService(index));
        }
        if !spec.pools.is_empty() {
            self.set_timer_at(Time::ZERO, Timer::ScaleNodes);
        }
        self.set_timer_at(Time::ZERO, Timer::SampleTrend);
    }

    fn elastic(&self) -> &Elastic {
        self.resilience
            .as_ref()
            .and_then(|resilience| resilience.elastic.as_deref())
            .expect("hooks test for it")
    }

    /// Returns whether the run has autoscalers, sharded data, or containers that serve a task
    /// class.
    #[inline]
    pub(super) fn is_elastic(&self) -> bool {
        self.resilience.as_ref().is_some_and(|resilience| resilience.elastic.is_some())
    }

    #[inline(never)]
    pub(super) fn on_elastic_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        match timer {
            Timer::ScaleService(index) => self.scale_service(index, sink),
            Timer::ScaleNodes => self.scale_nodes(sink),
            Timer::Provisioned => self.on_provisioned(sink),
            Timer::SpotNotice(node) => self.on_spot_notice(node, sink),
            Timer::SpotEnd(node) => self.remove_pool_node(node, sink),
            Timer::Rebalance => self.rebalance(sink),
            Timer::ShardCopied(node) => self.on_shard_copied(node, sink),
            Timer::SampleTrend => self.sample_trend(),
            _ => unreachable!("`on_timer` gives the others to their parts"),
        }
    }

    /// Updates backlogs, endpoints and the shard store for a command that is applied for the first
    /// time.
    #[inline(never)]
    pub(super) fn update_elastic_state(&mut self, command: Command) {
        match command {
            Command::Submit { task, .. } => self.adjust_backlog(task, 1),
            Command::Finish { task, .. } | Command::Reject { task } => {
                self.adjust_backlog(task, -1)
            }
            Command::Join { boot: 2.., .. } => {
                state!(self).store.iter_mut().for_each(|store| store.must_plan = true);
                self.sync_endpoints();
            }
            Command::Container(
                ContainerCommand::Report { .. }
                | ContainerCommand::Stop { .. }
                | ContainerCommand::Displace { .. },
            )
            | Command::NodeDown { .. }
            | Command::NodeUp { .. } => self.sync_endpoints(),
            _ => {}
        }
    }

    fn set_timer_after(&mut self, delay: Duration, timer: Timer) {
        self.set_timer_at(self.now + delay, timer);
    }

    /// Emits the event for a controller's decision.
    fn emit_control_adjustment(
        &mut self,
        sink: &mut AnySink<'_>,
        cause: Option<Seq>,
        adjustment: ScalingEvent,
    ) -> Option<Seq> {
        let site = self.serving_control().map_or(Site::Gateway, Site::Control);
        self.emit_incident(sink, site, cause, ResilienceEvent::Elastic(adjustment))
    }

    fn emit_adjustment(
        &mut self,
        sink: &mut AnySink<'_>,
        node: NodeId,
        cause: Option<Seq>,
        adjustment: ScalingEvent,
    ) -> Option<Seq> {
        self.emit_incident(sink, Site::Worker(node), cause, ResilienceEvent::Elastic(adjustment))
    }
}

impl Elastic {
    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        const SCALER_BYTES: usize = 6_144;
        self.scalers.len() * SCALER_BYTES
            + self.store.as_ref().map_or(0, shard_store::ShardStore::size_bytes)
    }
}
