//! The immutable configuration of a run: names, workload sources, distances. Shared by all clones
//! of a world (a simulation's state).

mod sources;

use super::scripts::pass_names_to_script;
use crate::world::clients::keys::{KeyNames, TaskKey};
use crate::world::containers::services::ServiceSetup;
use crate::world::workers::io::IoPlan;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::{ArrivalSampler, KeySampler, Sampler};
use switchyard_base::graph::Graph;
use switchyard_base::ids::{ClassId, RegionId, Resources, ServiceId, TenantId};
use switchyard_base::policy::Stack;
use switchyard_policies::admit::Admit;
use switchyard_policies::guard::Guard;
use switchyard_policies::internals::{EARTH_RADIUS_KM, central_angle};
use switchyard_policies::place::TaskGraphInfo;
use switchyard_policies::predict::TaskFeatures;
use switchyard_scenario::model::Model;
use switchyard_scenario::{CacheSpec, DeclaredAttributes, IoBurst, Policies};
use switchyard_text::{Message, message};

pub(in crate::world) use switchyard_scenario::TierSetup;

pub(in crate::world) struct Setup {
    /// The time at which the run ends.
    pub until: Time,
    /// End of the warm-up. Anything that begins earlier is excluded from statistics.
    pub warm_up_end: Time,
    pub seed: u64,
    /// Number of steps in the scenario's script.
    pub script_steps: usize,
    /// The policies at the start, for the sources that set none of their own.
    pub policies: Policies,
    /// The names of the task classes.
    pub classes: Vec<String>,
    class_indices: BTreeMap<String, usize>,
    /// Tenant names. The first is for tasks that name no tenant.
    pub tenants: Vec<String>,
    tenant_ids: BTreeMap<String, TenantId>,
    pub regions: Vec<String>,
    /// The task keys (which hashing balancers route by) that the scenario names. Keys added during
    /// the run are only in `World::keys`.
    pub keys: Arc<KeyNames>,
    /// The region of the control plane.
    pub control_region: RegionId,
    /// Latency added between regions `a` and `b`, at index `a * regions.len() + b`.
    pub region_latencies: Vec<Duration>,
    /// Latitude and longitude of each region.
    coordinates: Vec<Option<[f64; 2]>>,
    pub sources: Vec<SourceSetup>,
    /// The positions of the named tasks, ordered by name and then by arrival. The list is built
    /// when a condition first needs it.
    named_tasks: OnceLock<Vec<(u16, u32)>>,
    pub tiers: Vec<TierSetup>,
    /// Whether any class calls another.
    pub has_calls: bool,
    /// Whether the run has clients from the start. A shared queue holds only clients' requests.
    pub has_clients: bool,
    /// The I/O bursts of each task that lists some.
    pub bursts: Vec<Vec<IoBurst>>,
    pub services: Vec<ServiceSetup>,
    /// The dependency graph of the tasks that the scenario lists explicitly.
    pub graph: Option<Graph>,
    /// The source index and the index in its `listed_tasks` for each graph vertex. Empty without a
    /// graph.
    pub vertices: Vec<(u16, u32)>,
    /// The work of each vertex, as predicted if the predictor gives a value.
    pub vertex_work: Vec<Duration>,
    /// The resources that each vertex needs while it runs.
    pub vertex_demand: Vec<Resources>,
    /// The time to transfer each vertex's input from each of its predecessors, in their order.
    pub vertex_fetch_time: Vec<Vec<Duration>>,
    /// Bandwidth between nodes, in thousandths of a data unit per second.
    pub bandwidth: Option<u64>,
    /// The mean latency of a message within a region.
    latency: Duration,
    /// The fraction of messages that are lost.
    pub loss: f64,
    /// The time for which a job may skip nodes that do not hold its input (delay scheduling).
    pub locality_wait: Duration,
}

pub(in crate::world) struct SourceSetup {
    pub class: ClassId,
    pub generator: Option<TaskGenerator>,
    /// The service-time distribution. Invariant: it is present if the source has a generator, or if
    /// its tasks come from calls or a closed loop.
    pub service: Option<Sampler>,
    /// The mean of `service`, or else of the work of the listed tasks.
    pub mean_work: Duration,
    /// The explicitly listed tasks, in order of arrival.
    pub listed_tasks: Vec<ListedTask>,
    pub attributes: TaskAttributes,
    /// The index of the source's tier in `Setup::tiers`.
    pub tier: usize,
    /// Whether a request keeps its cores until its calls are answered.
    pub holds_worker: bool,
    /// Whether calls or a cache follow the work of a request.
    pub has_followup: bool,
    /// Whether some class calls the source without waiting for the result.
    pub is_called_async: bool,
    /// Whether an outermost request fails when its replica crashes, instead of running again.
    pub fails_on_crash: bool,
    /// Whether a retry avoids the replica that just failed.
    pub avoids_failed: bool,
    pub cache: Option<CacheSpec>,
    /// The number of keys among which a cache with `warm` takes its first ones, or else 0.
    pub warm_key_count: u32,
    /// The admission rules that replace those of the run.
    pub admit: Option<Stack<Admit>>,
    /// The guards that replace those of the run.
    pub guard: Option<Stack<Guard>>,
}

/// The parameters with which a source generates random tasks.
pub(in crate::world) struct TaskGenerator {
    pub arrivals: ArrivalSampler,
    pub keys: Option<KeySampler>,
    /// The maximum number of tasks to generate.
    pub limit: u64,
    pub start: Time,
    pub end: Time,
}

/// A task that the scenario lists explicitly.
pub(in crate::world) struct ListedTask {
    pub name: Option<String>,
    pub class: ClassId,
    pub arrival: Time,
    pub work: Duration,
    pub attributes: TaskAttributes,
    /// Size of the output that each dependent task needs, in thousandths of a data unit.
    pub output: u64,
    /// The task's index among all listed tasks, in scenario order.
    pub vertex: u32,
}

/// The attributes of a task, in the simulation's units.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct TaskAttributes {
    pub priority: i32,
    pub demand: Resources,
    pub deadline: Option<Duration>,
    /// The declared estimate of the task's work.
    pub estimate: Option<Duration>,
    pub weight: u32,
    pub period: Option<Duration>,
    pub io: IoPlan,
    pub tenant: TenantId,
    pub region: RegionId,
    pub key: TaskKey,
}

impl Setup {
    /// Converts the model of a valid configuration to the simulation's units.
    pub fn new(model: &Model) -> Result<Self, Message> {
        let network = &model.network;
        let mut setup = Self {
            until: model.until.unwrap_or(Time::NEVER),
            warm_up_end: Time::ZERO + model.warm_up,
            seed: model.seed,
            script_steps: model.script.len(),
            policies: Policies { binding: model.tiers().binding, ..model.policies.clone() },
            classes: Vec::new(),
            class_indices: BTreeMap::new(),
            tenants: vec![String::new()],
            tenant_ids: BTreeMap::new(),
            regions: vec![String::new()],
            keys: Arc::default(),
            control_region: RegionId(0),
            region_latencies: Vec::new(),
            coordinates: Vec::new(),
            sources: Vec::new(),
            named_tasks: OnceLock::new(),
            tiers: model.tiers().tiers.clone(),
            has_clients: model.has_clients(),
            has_calls: model.has_calls(),
            bursts: Vec::new(),
            services: ServiceSetup::from_model(model)?,

            graph: model.dependency_graph().map_err(|(.., message)| message)?,
            vertices: Vec::new(),
            vertex_work: Vec::new(),
            vertex_demand: Vec::new(),
            vertex_fetch_time: Vec::new(),
            bandwidth: network.bandwidth.map(|rate| (rate * 1_000.0 + 0.5) as u64),
            latency: network.latency.as_ref().map_or(Duration::ZERO, |latency| latency.mean()),
            loss: network.loss,
            locality_wait: model.batch.as_ref().map_or(Duration::ZERO, |batch| batch.locality_wait),
        };

        setup.read_regions(model);
        for class in model.classes() {
            setup.class_indices.insert(class.to_owned(), setup.classes.len());
            setup.classes.push(class.to_owned());
        }
        for source in model.sources() {
            setup.add_source(source, model)?;
        }
        for call in model.call_graph().stages.iter().flatten().flatten() {
            setup.sources[call.callee].is_called_async |= call.is_async;
        }

        if setup.graph.is_some() {
            setup.vertices = setup.vertex_sources();
            let predictor = model.policies.predict.build();
            let work = |vertex| {
                let (class, listed) = setup.listed_task(vertex);
                predictor.predict(&listed.attributes.features(class)).unwrap_or(listed.work)
            };
            setup.vertex_work = (0..setup.vertices.len()).map(work).collect();
            setup.vertex_demand = (0..setup.vertices.len())
                .map(|vertex| setup.listed_task(vertex).1.attributes.demand)
                .collect();
            setup.vertex_fetch_time = setup.fetch_times(model);
        }

        setup.pass_names_to_scripts();
        Ok(setup)
    }

    fn pass_names_to_scripts(&mut self) {
        let Self { policies, tiers, classes, tenants, .. } = self;
        pass_names_to_script(&mut policies.queue, classes, tenants);
        pass_names_to_script(&mut policies.balance, classes, tenants);
        pass_names_to_script(&mut policies.place, classes, tenants);
        for tier in tiers {
            if let Some(queue) = &mut tier.queue {
                pass_names_to_script(queue, classes, tenants);
            }
            if let Some(balance) = &mut tier.balance {
                pass_names_to_script(balance, classes, tenants);
            }
        }
    }

    /// Returns the mean latency between the regions that are furthest apart.
    pub fn longest_latency(&self) -> Duration {
        self.latency + self.region_latencies.iter().copied().max().unwrap_or_default()
    }

    /// Returns the latency added between two regions.
    #[inline]
    pub fn region_latency(&self, a: RegionId, b: RegionId) -> Duration {
        self.region_latencies[a.index() * self.regions.len() + b.index()]
    }

    /// Returns the great-circle distance between two regions, if the scenario gives their
    /// coordinates.
    pub fn kilometres(&self, a: RegionId, b: RegionId) -> Option<f64> {
        let coordinates =
            |region: RegionId| self.coordinates.get(region.index()).copied().flatten();
        Some(central_angle(coordinates(a)?, coordinates(b)?) * EARTH_RADIUS_KM)
    }

    /// Returns the default attributes of tasks of `class`.
    pub fn class_attributes(&self, class: ClassId) -> TaskAttributes {
        let source = self.sources.iter().find(|source| source.class == class);
        source.map_or(TaskAttributes::DEFAULT, |source| source.attributes)
    }

    /// Returns the region called `name`. Unknown names map to the unnamed region.
    pub fn region(&self, name: Option<&str>) -> RegionId {
        let index = name.and_then(|name| self.regions.iter().position(|existing| existing == name));
        RegionId(index.unwrap_or(0) as u16)
    }

    /// Converts `overrides` to the simulation's units, taking missing values from `defaults`.
    /// Tenants must already be registered.
    pub fn task_attributes(
        &self,
        overrides: DeclaredAttributes<'_>,
        defaults: TaskAttributes,
    ) -> TaskAttributes {
        let tenant = overrides.tenant.and_then(|name| self.tenant_ids.get(name).copied());
        TaskAttributes {
            priority: overrides.priority.unwrap_or(defaults.priority),
            demand: Resources {
                cpu: overrides.cpu.map_or(defaults.demand.cpu, to_thousandths),
                memory: overrides.memory.map_or(defaults.demand.memory, to_thousandths),
                disk: overrides.disk.map_or(defaults.demand.disk, to_thousandths),
            },
            deadline: overrides.deadline.or(defaults.deadline),
            estimate: overrides.estimate.or(defaults.estimate),
            weight: overrides.weight.unwrap_or(defaults.weight),
            period: overrides.period.or(defaults.period),
            io: overrides.io.map_or(defaults.io, IoPlan::Periodic),
            tenant: tenant.unwrap_or(defaults.tenant),
            region: overrides.region.map_or(defaults.region, |name| self.region(Some(name))),
            key: overrides.key.and_then(|name| self.keys.find(name)).unwrap_or(defaults.key),
        }
    }

    fn read_regions(&mut self, model: &Model) {
        let network = &model.network;
        let named =
            network.regions.iter().flat_map(|(a, row)| std::iter::once(a).chain(row.keys()));
        let nodes =
            model.nodes.iter().filter_map(|node| node.region.as_ref()).chain(&network.control);
        for name in network.region.iter().chain(named).chain(nodes) {
            intern(&mut self.regions, name);
        }
        for name in model.pools().iter().filter_map(|pool| pool.node.region.as_ref()) {
            intern(&mut self.regions, name);
        }

        let coordinates = |name: &String| {
            network.places.get(name).map(|location| [location.latitude, location.longitude])
        };
        self.coordinates = self.regions.iter().map(coordinates).collect();

        let count = self.regions.len();
        self.control_region = self.region(network.region.as_deref());
        self.region_latencies = vec![Duration::ZERO; count * count];
        for (a, row) in &network.regions {
            for (b, distance) in row {
                let [a, b] = [a, b].map(|name| self.region(Some(name)).index());
                self.region_latencies[a * count + b] = *distance;
                self.region_latencies[b * count + a] = *distance;
            }
        }
    }

    /// Returns the information about the task graph that placement policies may use in advance.
    pub fn task_graph_info(&self) -> Option<TaskGraphInfo<'_>> {
        let graph = self.graph.as_ref()?;
        Some(TaskGraphInfo {
            graph,
            work: &self.vertex_work,
            demand: &self.vertex_demand,
            fetch: &self.vertex_fetch_time,
        })
    }

    /// Returns the time to transfer `amount` thousandths of a data unit between two nodes.
    pub fn transfer_time(&self, amount: u64) -> Duration {
        let Some(bandwidth) = self.bandwidth else { return Duration::ZERO };
        // `bandwidth` is per second, and a `Duration` counts microseconds.
        Duration((u128::from(amount) * 1_000_000).div_ceil(bandwidth.into()) as u64)
    }

    /// Returns the graph vertex of the listed task at `index` in `source`.
    pub fn vertex(&self, (source, index): (u16, u32)) -> usize {
        self.sources[usize::from(source)].listed_tasks[index as usize].vertex as usize
    }

    fn vertex_sources(&self) -> Vec<(u16, u32)> {
        let mut vertices =
            vec![(0, 0); self.sources.iter().map(|source| source.listed_tasks.len()).sum()];
        for (number, source) in self.sources.iter().enumerate() {
            for (index, task) in source.listed_tasks.iter().enumerate() {
                vertices[task.vertex as usize] = (number as u16, index as u32);
            }
        }
        vertices
    }

    /// Returns the class and the listed task of a graph vertex.
    pub fn listed_task(&self, vertex: usize) -> (ClassId, &ListedTask) {
        let (source, index) = self.vertices[vertex];
        let listed = &self.sources[usize::from(source)].listed_tasks[index as usize];
        (listed.class, listed)
    }

    pub fn class_by_name(&self, name: &str) -> Option<ClassId> {
        self.class_indices.get(name).map(|index| ClassId(*index as u16))
    }

    /// Returns the ID of the service called `name`.
    pub fn service_by_name(&self, name: &str) -> Result<ServiceId, Message> {
        let index = self.services.iter().position(|service| service.spec.name == name);
        index
            .map(|index| ServiceId(index as u16))
            .ok_or_else(|| message!("there is no service {name:?}", "没有服务“{name}”"))
    }

    /// Returns the mean round-trip time between the regions that are furthest apart.
    pub fn longest_round_trip(&self) -> Duration {
        self.longest_latency() * 2
    }

    pub fn service_demand(&self, service: ServiceId) -> Resources {
        self.services[service.index()].demand
    }
}

impl TaskAttributes {
    /// Returns the task's features that a work predictor may use.
    pub fn features(&self, class: ClassId) -> TaskFeatures {
        let Self { tenant, estimate, priority, demand, .. } = *self;
        TaskFeatures { class, tenant, estimate, priority, demand }
    }

    /// The attributes of a task that specifies none: one processor and a weight of 1.
    pub const DEFAULT: Self = Self {
        priority: 0,
        demand: Resources { cpu: 1_000, memory: 0, disk: 0 },
        deadline: None,
        estimate: None,
        weight: 1,
        period: None,
        io: IoPlan::Never,
        tenant: TenantId(0),
        region: RegionId(0),
        key: TaskKey::Unique,
    };
}

/// Converts `amount` to thousandths, rounding to the nearest.
pub(in crate::world) fn to_thousandths(amount: f64) -> u32 {
    (amount * 1_000.0 + 0.5) as u32
}

fn intern(names: &mut Vec<String>, name: &str) {
    if !names.iter().any(|existing| existing == name) {
        names.push(name.to_owned());
    }
}

/// Returns a node's resources in thousandths, the simulation's units.
pub(in crate::world) fn node_capacity(spec: &switchyard_scenario::NodeSpec) -> Resources {
    Resources {
        cpu: to_thousandths(spec.cpu),
        memory: to_thousandths(spec.memory),
        disk: to_thousandths(spec.disk),
    }
}
