//! The services of a scenario, converted to the simulation's units, and their metrics.
//!
//! An update of a service appends a version to a list in this module, and the ledger (the control
//! plane's replicated state) refers to it by index.

use crate::ledger::ServiceRecord;
use crate::view::ContainerStatus;
use crate::world::World;
use crate::world::containers::eviction;
use crate::world::containers::orchestrate::{Nominations, pod, rolling_surge};
use crate::world::control::plane::ControlPlane;
use crate::world::setup::{Setup, to_thousandths};
use crate::world::timeline::Timeline;
use crate::world::workers::table::Workers;
use crate::world::workers::worker::NodeAttributes;
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_algorithms::kube::{self, PodTemplate};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::Sampler;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Resources, ServiceId};
use switchyard_base::program;
use switchyard_scenario::model::Model;
use switchyard_scenario::{
    Condition, EvictionDelay, Fails, Failure, Image, NodeIndex, NodeSpec, RestartPolicy,
    SCENARIO_STEPS_MAX, ServiceKind, ServiceSpec,
};
use switchyard_text::{Message, message};

/// The immutable configuration of a service.
pub(in crate::world) struct ServiceSetup {
    pub spec: ServiceSpec,
    /// The startup wave in dependency order; 0 for a service without dependencies.
    pub wave: u16,
    /// The resources that each container reserves on its node.
    pub demand: Resources,
    /// The extended resources, such as GPUs, that each container reserves.
    pub extended_demand: BTreeMap<String, u64>,
    /// The pod template that the scheduler places.
    pub pod: PodTemplate,
    pub depends_on: Vec<(ServiceId, Condition)>,
    pub restart: RestartPolicy,
    /// Whether placement distinguishes the service's containers by version.
    pub by_version: bool,
    /// Whether a stopping container counts against the surge until it has ended.
    pub replaces_after_stop: bool,
    /// The names or selectors of the nodes on which a container gets requests, and so may run. An
    /// empty list means all nodes.
    nodes: Vec<String>,
    /// Whether the service serves a class that reads shards.
    pub reads_shards: bool,
}

impl ServiceSetup {
    pub fn is_job(&self) -> bool {
        self.spec.kind == ServiceKind::Job
    }

    pub fn is_daemon(&self) -> bool {
        self.spec.kind == ServiceKind::Daemon
    }

    /// Returns whether the classes that the service serves may use a node with `attributes`.
    pub fn may_use(&self, attributes: &NodeAttributes) -> bool {
        self.nodes.is_empty() || attributes.labels.contains_key(&node_label(&self.spec))
    }

    /// Builds the setup of every service of a validated scenario.
    pub fn from_model(model: &Model) -> Result<Vec<Self>, Message> {
        if program::IS_TRIMMED {
            return Ok(Vec::new());
        }

        let scenario = model;
        let waves = scenario.start_waves().map_err(|(_, message)| message)?;
        let index_of =
            |name: &String| scenario.services.iter().position(|service| service.name == *name);

        let readers = model.tiers().shard_readers(scenario);

        let setup = |(id, (spec, wave)): (ServiceId, (&ServiceSpec, u16))| {
            let amount = |request: Option<f64>, limit: Option<f64>| {
                to_thousandths(request.or(limit).unwrap_or(0.0))
            };
            let requests = &spec.requests;
            let limits = &spec.limits;
            let depends_on = spec.depends_on.iter();
            let demand = Resources {
                cpu: amount(requests.cpu, limits.cpu),
                memory: amount(requests.memory, limits.memory),
                disk: amount(requests.disk, limits.disk),
            };

            let mut pod = pod::template(spec, &demand).map_err(|invalid| {
                message!("service {}: {invalid}", "服务 {}：{invalid}", spec.name)
            })?;
            let nodes = model.tiers().nodes_of_service(id);
            if !nodes.is_empty() {
                pod.node_selector.insert(node_label(spec), NODE_LABEL_VALUE.to_owned());
            }

            Ok(Self {
                nodes,
                reads_shards: readers.iter().any(|tier| tier.service == Some(id)),
                by_version: pod::compares_own_labels(spec),
                replaces_after_stop: model.replace_after_stop,
                spec: spec.clone(),
                wave,
                demand,
                extended_demand: spec.extended_demand(),
                pod,
                depends_on: depends_on
                    .filter_map(|(name, condition)| {
                        Some((ServiceId(index_of(name)? as u16), *condition))
                    })
                    .collect(),
                restart: spec.restart.policy.unwrap_or(match spec.kind {
                    ServiceKind::Service | ServiceKind::Daemon => RestartPolicy::Always,
                    ServiceKind::Job => RestartPolicy::OnFailure,
                }),
            })
        };

        (0..).map(ServiceId).zip(scenario.services.iter().zip(waves)).map(setup).collect()
    }
}

const NODE_LABEL_VALUE: &str = "true";

/// Returns the key of the label that marks the nodes of the classes that `service` serves. The
/// scheduler knows only labels, whereas a class may also name nodes and groups.
fn node_label(service: &ServiceSpec) -> String {
    format!("serves/{}", service.name)
}

/// The properties of the containers of one version of a service.
#[derive(Clone, Debug)]
pub(in crate::world) struct Version {
    /// The index of the image in [`Services::images`].
    pub image: u16,
    /// The time that a node needs to pull the image.
    pub pull_time: Duration,
    pub failure_model: Option<FailureModel>,
    /// The settings of `failure_model`, by which a rollback recognises the version.
    pub fails: Option<Fails>,
}

/// The model of a container's spontaneous failures.
#[derive(Clone, Debug)]
pub(in crate::world) struct FailureModel {
    /// The distribution of the time until a container fails.
    pub after: Sampler,
    /// The way in which it fails.
    pub how: Failure,
    /// The maximum number of failures.
    pub times: u32,
}

/// Data about a container beyond its ledger record. It outlives the container so that its name can
/// still be looked up.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ContainerInfo {
    pub service: ServiceId,
    pub replica: u16,
    pub status: ContainerStatus,
    /// The time at which the container entered `status`.
    pub since: Time,
    pub restarts: u32,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ServiceMetrics {
    pub restarts: u64,
    /// The time at which all containers were first ready or completed.
    pub ready_at: Option<Time>,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Services {
    /// The name and the size in bytes of every image.
    pub images: Vec<(Arc<str>, i64)>,
    /// The versions, indexed by service and then by version number. Version 0 is the scenario's
    /// initial one.
    pub versions: Vec<Vec<Version>>,
    /// The data about each container, indexed by container ID.
    pub container_info: Vec<ContainerInfo>,
    /// The metrics, indexed by service.
    pub metrics: Vec<ServiceMetrics>,
    /// The number of times that a container was taken away from a lost node.
    pub displaced: u64,
    /// The number of times that a container was evicted from a draining node.
    pub evicted: u64,
    /// The time at which each dead node was declared dead.
    pub declared_dead_at: BTreeMap<NodeId, Time>,
    /// The time of the last input or recorded change of a node's health, or the end of a delay that
    /// an input has imposed. The liveness check gives containers time to converge from then on.
    pub disturbed_at: Time,
    /// The time of the latest request to a replicated control plane.
    pub last_request_at: Time,
    /// The nodes that are eligible for each daemon by name, labels and taints, among the first
    /// `matched_count` workers.
    pub daemon_nodes: BTreeMap<ServiceId, Vec<NodeId>>,
    matched_count: usize,
    pub nominations: Nominations,
    /// The node that holds the shards of each replica, by service and replica number, until the
    /// replica's first container is placed or stopped.
    pub(super) planned_nodes: BTreeMap<(ServiceId, u16), NodeId>,
    /// The sequence number of the latest request from an operator or an autoscaler.
    pub(super) last_request_number: u16,
    /// The amount of data that a node fetches per second; `None` if fetching takes no time.
    bandwidth: Option<f64>,
    seed: u64,
}

impl Services {
    pub fn new(model: &Model<'_>) -> Result<Self, Message> {
        let mut services =
            Self { bandwidth: model.network.bandwidth, seed: model.seed, ..Self::default() };
        for spec in &model.services {
            let version = services.build_version(&spec.image, spec.fails.as_ref())?;
            services.versions.push(vec![version]);
            services.metrics.push(ServiceMetrics::default());
        }
        Ok(services)
    }

    pub fn is_empty(&self) -> bool {
        self.versions.is_empty()
    }

    /// Returns whether autoscalers may still use request sequence numbers. The last ones are
    /// reserved for scripts and operators.
    pub fn has_request_numbers_left(&self) -> bool {
        usize::from(self.last_request_number) + 2 * SCENARIO_STEPS_MAX < usize::from(u16::MAX)
    }

    /// Allocates the sequence number for a new request.
    pub fn next_request_number(&mut self) -> u16 {
        self.last_request_number += 1;
        self.last_request_number
    }

    /// Returns the index of the image called `name`, adding it if it is new.
    pub fn intern_image(&mut self, name: &str) -> u16 {
        let index =
            self.images.iter().position(|(existing, _)| &**existing == name).unwrap_or_else(|| {
                self.images.push((name.into(), 0));
                self.images.len() - 1
            });
        index as u16
    }

    pub(super) fn build_version(
        &mut self,
        image: &Image,
        fails: Option<&Fails>,
    ) -> Result<Version, Message> {
        let seconds = self.bandwidth.map_or(0.0, |rate| image.size / rate);
        let to_model = |fails: &Fails| {
            let times = fails.times.unwrap_or(u32::MAX);
            Ok::<_, Message>(FailureModel {
                after: Sampler::new(&fails.after)?,
                how: fails.how,
                times,
            })
        };
        let image_index = self.intern_image(&image.name);
        let (_, size) = &mut self.images[usize::from(image_index)];
        *size = pod::image_bytes(image).max(*size);
        Ok(Version {
            image: image_index,
            pull_time: Duration::from_secs_f64(seconds).unwrap_or(Duration::LONGEST),
            failure_model: fails.map(to_model).transpose()?,
            fails: fails.cloned(),
        })
    }

    pub fn get(&self, service: ServiceId, version: u16) -> &Version {
        &self.versions[service.index()][version as usize]
    }

    /// Returns the random stream that decides when a container fails.
    pub fn failure_rng(
        &self,
        service: &str,
        replica: u16,
        attempt: u32,
        restarts: u32,
    ) -> switchyard_base::rng::Rng {
        switchyard_base::rng::Rng::stream(
            self.seed,
            &format!("fails/{service}/{replica}/{attempt}/{restarts}"),
        )
    }

    /// Extends `daemon_nodes` with the workers that were added since the last call.
    pub fn match_daemons(&mut self, workers: &Workers, setup: &Setup) {
        let daemons =
            (0..).map(ServiceId).zip(&setup.services).filter(|(_, setup)| setup.is_daemon());
        for (index, worker) in workers.iter().enumerate().skip(self.matched_count) {
            let mut kube_node = None;
            for (service, setup) in daemons.clone() {
                let kube_node = kube_node.get_or_insert_with(|| kube::Node {
                    name: worker.name.to_string(),
                    labels: worker.attributes.labels.clone(),
                    taints: worker.attributes.taints.iter().map(pod::kube_taint).collect(),
                    ..kube::Node::default()
                });
                let nodes = self.daemon_nodes.entry(service).or_default();
                if kube_node.is_eligible_for(&setup.pod) {
                    nodes.push(NodeId(index as u16));
                }
            }
        }
        self.matched_count = workers.len();
    }

    /// Adds the services to the ledger of a new world, along with the containers that exist from
    /// the start.
    pub fn init(
        &mut self,
        control_plane: &mut ControlPlane,
        workers: &mut Workers,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        self.match_daemons(workers, setup);
        let record = |(index, setup): (u16, &ServiceSetup)| ServiceRecord {
            replicas: match self.daemon_nodes.get(&ServiceId(index)) {
                Some(nodes) => nodes.len() as u16,
                None => setup.spec.replicas,
            },
            // Whether containers stay bound to a dead node until they are evicted.
            stays: eviction::eviction_delay(&setup.spec) != EvictionDelay::default(),
            // Daemons may also be placed on draining nodes.
            everywhere: setup.is_daemon(),
            surge: rolling_surge(setup),
            ..ServiceRecord::default()
        };
        let records = (0..).zip(&setup.services).map(record).collect();
        control_plane.nodes[0].ledger.init_services(records);

        self.place_initial_containers(control_plane, workers, setup, timeline);
        control_plane.dispatcher_mut(ReplicaId(0)).request_orchestration(None, self);
    }

    pub fn container_name(&self, container: ContainerId, setup: &Setup) -> Option<String> {
        let info = self.container_info.get(container.index())?;
        Some(setup.replica_name(info.service, info.replica))
    }
}

impl World {
    /// Returns the name of `container`, or `None` if it was never recorded.
    pub fn container_name(&self, container: ContainerId) -> Option<String> {
        self.containers.container_name(container, &self.setup)
    }

    /// Returns the name of the container with number `replica` in `service`.
    pub fn replica_name(&self, service: ServiceId, replica: u16) -> String {
        self.setup.replica_name(service, replica)
    }

    /// Returns the name of `service`.
    pub fn service_name(&self, service: ServiceId) -> String {
        self.setup.service_name(service)
    }
}

impl Setup {
    /// Returns the attributes of a node, with a label for each service whose classes select it.
    pub fn node_attributes(&self, name: &str, spec: &NodeSpec) -> NodeAttributes {
        let mut attributes = NodeAttributes::new(name, spec);
        let keys = LazyCell::new(|| NodeIndex::keys_of(name, spec));
        let selects = |text: &String| {
            text == name || NodeIndex::key(text).is_some_and(|key| keys.contains(&key))
        };
        for service in self.services.iter().filter(|service| service.nodes.iter().any(selects)) {
            attributes.labels.insert(node_label(&service.spec), NODE_LABEL_VALUE.to_owned());
        }
        attributes
    }

    fn service_name(&self, service: ServiceId) -> String {
        let setup = self.services.get(service.index());
        setup.map_or_else(|| service.to_string(), |setup| setup.spec.name.clone())
    }

    pub fn replica_name(&self, service: ServiceId, replica: u16) -> String {
        format!("{}-{replica}", self.service_name(service))
    }
}
