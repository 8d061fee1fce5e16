//! Services as a scenario describes them, in the world's units, and what was measured of them.
//!
//! An update of a service adds its version to a list here; the ledger knows it by its number.

use crate::ledger::{Command, ContainerCommand, ServiceRecord};
use crate::view::ContainerStatus;
use crate::world::World;
use crate::world::containers::eviction;
use crate::world::containers::orchestrate::pod;
use crate::world::setup::milli;
use crate::world::workers::worker::Worker;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_algorithms::kube::{self, PodTemplate};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::Sampler;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, Resources, ServiceId};
use switchyard_base::order::Gather as _;
use switchyard_scenario::{
    CONTAINERS, Condition, EvictionDelay, Fails, Failure, Image, Input, RestartPolicy, Rollout, STEPS, Scenario,
    ServiceKind, ServiceSpec,
};
use switchyard_trace::trace::AnySink;

/// The most versions of all services together that people may ask for.
const VERSIONS: usize = 10_000;

/// What a scenario fixes of a service.
pub(in crate::world) struct ServiceSetup {
    pub spec: ServiceSpec,
    pub wave: u16,
    /// What each container holds of its node.
    pub demand: Resources,
    /// What the scheduler goes by.
    pub pod: PodTemplate,
    pub depends_on: Vec<(ServiceId, Condition)>,
    pub restart: RestartPolicy,
    /// Whether its containers are told apart by their versions when nodes are chosen.
    pub by_version: bool,
}

impl ServiceSetup {
    pub fn is_job(&self) -> bool {
        self.spec.kind == ServiceKind::Job
    }

    pub fn is_daemon(&self) -> bool {
        self.spec.kind == ServiceKind::Daemon
    }

    /// All services of a scenario that was checked.
    pub fn all(scenario: &Scenario) -> Result<Vec<Self>, String> {
        let waves = scenario.waves().map_err(|(_, message)| message)?;
        let place = |name: &String| scenario.services.iter().position(|service| service.name == *name);
        let setup = |(spec, wave): (&ServiceSpec, u16)| {
            let amount = |request: Option<f64>, limit: Option<f64>| milli(request.or(limit).unwrap_or(0.0));
            let requests = &spec.requests;
            let limits = &spec.limits;
            let depends_on = spec.depends_on.iter();
            let demand = Resources {
                cpu: amount(requests.cpu, limits.cpu),
                memory: amount(requests.memory, limits.memory),
                disk: amount(requests.disk, limits.disk),
            };
            Ok(Self {
                by_version: pod::compares_own_labels(spec),
                spec: spec.clone(),
                wave,
                demand,
                pod: pod::template(spec, &demand).map_err(|invalid| format!("service {}: {invalid}", spec.name))?,
                depends_on: depends_on
                    .filter_map(|(name, condition)| Some((ServiceId(place(name)? as u16), *condition)))
                    .collect(),
                restart: spec.restart.policy.unwrap_or(match spec.kind {
                    ServiceKind::Service | ServiceKind::Daemon => RestartPolicy::Always,
                    ServiceKind::Job => RestartPolicy::OnFailure,
                }),
            })
        };
        scenario.services.iter().zip(waves).map(setup).collect()
    }
}

/// What the containers of one version of a service are.
#[derive(Clone, Debug)]
pub(in crate::world) struct Version {
    /// Its image, by its place in [`Services::images`].
    pub image: u16,
    /// How long a node takes that does not have the image.
    pub pull_time: Duration,
    pub failure_model: Option<FailureModel>,
}

/// When containers fail by themselves.
#[derive(Clone, Debug)]
pub(in crate::world) struct FailureModel {
    pub after: Sampler,
    pub how: Failure,
    pub times: u32,
}

/// What is known of a container besides what the ledger says. Kept after its end, for its name.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ContainerInfo {
    pub service: ServiceId,
    pub replica: u16,
    pub status: ContainerStatus,
    /// Since when it is so far.
    pub since: Time,
    pub restarts: u32,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ServiceMetrics {
    pub restarts: u64,
    /// When all containers were ready, or had completed, for the first time.
    pub ready_at: Option<Time>,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Services {
    /// All images there are: their names, and their sizes in bytes.
    pub images: Vec<(Arc<str>, i64)>,
    /// By service, its versions by their numbers: 0 is that of the scenario.
    pub versions: Vec<Vec<Version>>,
    /// By container.
    pub container_info: Vec<ContainerInfo>,
    /// By service.
    pub metrics: Vec<ServiceMetrics>,
    pub displaced: u64,
    pub evicted: u64,
    /// When each node was declared dead.
    pub declared_dead_at: BTreeMap<NodeId, Time>,
    /// The nodes that each daemon goes to by their names, labels and taints, among the first so many.
    pub daemon_nodes: BTreeMap<ServiceId, Vec<NodeId>>,
    matched_count: usize,
    /// The number of the latest order of a person or an autoscaler.
    orders: u16,
    /// How much data a node fetches in a second; `None` when fetching takes no time.
    bandwidth: Option<f64>,
    seed: u64,
}

impl Services {
    pub fn new(scenario: &Scenario) -> Result<Self, String> {
        let mut services = Self { bandwidth: scenario.network.bandwidth, seed: scenario.seed, ..Self::default() };
        for spec in &scenario.services {
            let version = services.version(&spec.image, spec.fails.as_ref())?;
            services.versions.push(vec![version]);
            services.metrics.push(ServiceMetrics::default());
        }
        Ok(services)
    }

    pub fn is_empty(&self) -> bool {
        self.versions.is_empty()
    }

    /// False once autoscalers have to stop: the numbers that are left are for scripts and people.
    pub fn has_orders_left(&self) -> bool {
        usize::from(self.orders) + 2 * STEPS < usize::from(u16::MAX)
    }

    /// The number of a new order.
    pub fn next_order(&mut self) -> u16 {
        self.orders += 1;
        self.orders
    }

    /// The number of an image.
    pub fn intern_image(&mut self, name: &str) -> u16 {
        let place = self.images.iter().position(|(known, _)| &**known == name).unwrap_or_else(|| {
            self.images.push((name.into(), 0));
            self.images.len() - 1
        });
        place as u16
    }

    fn version(&mut self, image: &Image, fails: Option<&Fails>) -> Result<Version, String> {
        let seconds = self.bandwidth.map_or(0.0, |rate| image.size / rate);
        let failing = |fails: &Fails| {
            let times = fails.times.unwrap_or(u32::MAX);
            Ok::<_, String>(FailureModel { after: Sampler::new(&fails.after)?, how: fails.how, times })
        };
        let number = self.intern_image(&image.name);
        let size = &mut self.images[usize::from(number)].1;
        *size = pod::image_bytes(image).max(*size);
        Ok(Version {
            image: number,
            pull_time: Duration::from_secs_f64(seconds).unwrap_or(Duration::LONGEST),
            failure_model: fails.map(failing).transpose()?,
        })
    }

    pub fn get(&self, service: ServiceId, version: u16) -> &Version {
        &self.versions[service.index()][version as usize]
    }

    /// The name of the stream that decides when a container fails.
    pub fn failure_rng(&self, service: &str, replica: u16, attempt: u32, restarts: u32) -> switchyard_base::rng::Rng {
        switchyard_base::rng::Rng::stream(self.seed, &format!("fails/{service}/{replica}/{attempt}/{restarts}"))
    }
}

impl World {
    /// The service with this name.
    pub(in crate::world) fn service_by_name(&self, name: &str) -> Result<ServiceId, String> {
        let place = self.setup.services.iter().position(|service| service.spec.name == name);
        place.map(|place| ServiceId(place as u16)).ok_or_else(|| format!("there is no service {name:?}"))
    }

    /// Whether an input is about containers, and then whether it would be taken.
    pub(in crate::world) fn check_service_input(&self, input: &Input) -> Option<Result<(), String>> {
        let ledger = self.ledger();
        let verdict = match input {
            Input::Update(rollout) => {
                self.service_by_name(&rollout.service).and_then(|service| self.check_update(service))
            }
            Input::Scale { service, replicas } => self.service_by_name(service).and_then(|service| {
                let others = ledger.containers().services().iter().enumerate();
                let others = others.filter(|(place, _)| *place != service.index());
                let others: usize = others.map(|(_, other)| usize::from(other.replicas)).sum();
                if self.setup.services[service.index()].is_daemon() {
                    Err("it has one container on each node that takes it".to_owned())
                } else if ledger.containers().services()[service.index()].replicas == *replicas {
                    Err(format!("it has {replicas} containers already"))
                } else if others + usize::from(*replicas) > CONTAINERS {
                    Err(format!("more than {CONTAINERS} containers in all"))
                } else {
                    Ok(())
                }
            }),
            Input::Drain(name) | Input::Uncordon(name) => self.node_by_name(name).and_then(|node| {
                let drain = matches!(input, Input::Drain(_));
                if self.workers[node.index()].removed {
                    Err(format!("{name} was taken out of service"))
                } else if ledger.node(node).cordoned != drain {
                    Ok(())
                } else if drain {
                    Err(format!("{name} is being drained already"))
                } else {
                    Err(format!("{name} is not drained"))
                }
            }),
            Input::Down(_) | Input::Up(_) => {
                let up = matches!(input, Input::Up(_));
                if self.services.is_empty() {
                    Err("there are no services".to_owned())
                } else if ledger.containers().is_down() == up {
                    Ok(())
                } else if up {
                    Err("services run already".to_owned())
                } else {
                    Err("services are stopped already".to_owned())
                }
            }
            _ => return None,
        };
        Some(verdict)
    }

    /// Notes which daemons go to nodes that were added since.
    pub(in crate::world) fn match_daemons(&mut self) {
        let daemons = (0..).map(ServiceId).zip(&self.setup.services).filter(|(_, setup)| setup.is_daemon());
        for (place, worker) in self.workers.iter().enumerate().skip(self.services.matched_count) {
            let mut seen = None;
            for (service, setup) in daemons.clone() {
                let seen = seen.get_or_insert_with(|| kube::Node {
                    name: worker.name.to_string(),
                    labels: worker.attributes.labels.clone(),
                    taints: worker.attributes.taints.iter().map(pod::kube_taint).collect(),
                    ..kube::Node::default()
                });
                let nodes = self.services.daemon_nodes.entry(service).or_default();
                if seen.suits(&setup.pod) {
                    nodes.push(NodeId(place as u16));
                }
            }
        }
        self.services.matched_count = self.workers.len();
    }

    /// Takes the services into the ledger of a world that begins, with the containers that are there already.
    pub(in crate::world) fn init_services(&mut self) {
        if self.services.is_empty() {
            return;
        }
        self.match_daemons();
        let record = |(place, setup): (u16, &ServiceSetup)| ServiceRecord {
            replicas: match self.services.daemon_nodes.get(&ServiceId(place)) {
                Some(nodes) => nodes.len() as u16,
                None => setup.spec.replicas,
            },
            stays: eviction::delay(&setup.spec) != EvictionDelay::default(),
            everywhere: setup.is_daemon(),
            ..ServiceRecord::default()
        };
        let records = (0..).zip(&self.setup.services).map(record).collect();
        self.control_nodes[0].ledger.init_services(records);
        if self.setup.services.iter().any(|setup| !setup.spec.placed_on.is_empty()) {
            self.adopt_all();
        }
        self.request_orchestration(ReplicaId(0), None);
    }

    /// Puts the containers where the scenario says that they are. One that has no room there waits for a node.
    fn adopt_all(&mut self) {
        let setup = Arc::clone(&self.setup);
        let names: BTreeMap<Arc<str>, NodeId> =
            (0..).map(NodeId).zip(&self.workers).map(|(node, worker)| (worker.name.clone(), node)).gather();
        for (service, of) in (0..).map(ServiceId).zip(&setup.services) {
            for (place, name) in (0..).zip(&of.spec.placed_on) {
                let node = names.get(name.as_str()).copied();
                let replica = match (of.is_daemon(), node) {
                    (true, Some(node)) => node.0 + 1,
                    (true, None) => continue, // it is made with the others that are missing
                    (false, _) => place + 1,
                };
                let node = node.filter(|node| self.has_capacity(*node, of));
                let container = self.control_nodes[0].ledger.adopt(service, replica, node);
                let status = if node.is_some() { ContainerStatus::Ready } else { ContainerStatus::Pending };
                self.services.container_info.push(ContainerInfo {
                    service,
                    replica,
                    status,
                    since: self.now,
                    restarts: 0,
                });
                if let Some(node) = node {
                    self.host_initial(node, container, (service, replica));
                    self.sync_reservation(ReplicaId(0), container);
                }
            }
            if !of.spec.placed_on.is_empty() && self.is_ready(service) {
                self.services.metrics[service.index()].ready_at = Some(self.now);
            }
        }
    }

    /// Whether a node can have one more container of a service beside those that were put there.
    fn has_capacity(&self, node: NodeId, of: &ServiceSetup) -> bool {
        let Worker { attributes, agent, own_server, .. } = &self.workers[node.index()];
        let taken = |name: &String| -> u64 {
            let services = agent.hosted.iter().map(|hosted| &self.setup.services[hosted.service.index()].spec);
            services.filter_map(|spec| spec.extended().get(name)).sum()
        };
        let has = |name: &String| attributes.extended_resources.get(name).copied().unwrap_or(0);
        own_server.free.fits(&of.demand)
            && attributes.containers_max.is_none_or(|most| agent.hosted.len() < most as usize)
            && of.spec.extended().iter().all(|(name, amount)| taken(name) + amount <= has(name))
    }

    fn check_update(&self, service: ServiceId) -> Result<(), String> {
        let setup = &self.setup.services[service.index()];
        if setup.is_job() {
            Err(format!("{} is a job: its containers run once", setup.spec.name))
        } else if self.services.versions.iter().map(Vec::len).sum::<usize>() >= VERSIONS {
            Err(format!("more than {VERSIONS} versions"))
        } else {
            Ok(())
        }
    }

    /// Does what an input about containers says; false when it is about something else.
    pub(in crate::world) fn on_service_input(&mut self, input: &Input, sink: &mut AnySink<'_>) -> bool {
        let order = self.services.orders + 1;
        let change = match input {
            Input::Update(Rollout { service, image, fails }) => {
                let Ok(service) = self.service_by_name(service) else { return true };
                let Ok(version) = self.services.version(image, fails.as_ref()) else { return true };
                let versions = &mut self.services.versions[service.index()];
                versions.push(version);
                ContainerCommand::Update { service, version: (versions.len() - 1) as u16, order }
            }
            Input::Scale { service, replicas } => {
                let Ok(service) = self.service_by_name(service) else { return true };
                ContainerCommand::Scale { service, replicas: *replicas, order }
            }
            Input::Drain(name) | Input::Uncordon(name) => {
                let Ok(node) = self.node_by_name(name) else { return true };
                ContainerCommand::Cordon { node, drain: matches!(input, Input::Drain(_)), order }
            }
            Input::Down(_) | Input::Up(_) => ContainerCommand::Power { up: matches!(input, Input::Up(_)), order },
            _ => return false,
        };
        self.services.orders = order;
        self.propose_for_input(Command::Container(change), None, sink);
        true
    }

    /// A container's name; `None` for one that was never recorded.
    pub fn container_name(&self, container: ContainerId) -> Option<String> {
        let known = self.services.container_info.get(container.index())?;
        Some(self.replica_name(known.service, known.replica))
    }

    /// The name of a container of a service.
    #[doc(hidden)]
    pub fn replica_name(&self, service: ServiceId, replica: u16) -> String {
        format!("{}-{replica}", self.service_name(service))
    }

    /// A service's name.
    pub fn service_name(&self, service: ServiceId) -> String {
        let setup = self.setup.services.get(service.index());
        setup.map_or_else(|| service.to_string(), |setup| setup.spec.name.clone())
    }
}
