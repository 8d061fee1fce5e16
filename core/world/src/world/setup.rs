//! The immutable configuration of a run: names, sources, distances. Shared by all clones of a world.

use super::scripts::share_names;
use crate::world::clients::keys::{KeyNames, TaskKey};
use crate::world::containers::services::ServiceSetup;
use crate::world::workers::io::IoPlan;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::{ArrivalSampler, KeySampler, Sampler};
use switchyard_base::graph::Graph;
use switchyard_base::ids::{ClassId, RegionId, Resources, TenantId};
use switchyard_base::order::sort_by_key;
use switchyard_policies::balance::geoproximity::{EARTH_KM, central_angle};
use switchyard_policies::place::Outline;
use switchyard_policies::predict::Features;
use switchyard_scenario::{Additions, Arrivals, Batch, IoBurst, Policies, Scenario, Source, TaskSpec, TaskTraits};

pub(in crate::world) struct Setup {
    pub until: Time,
    /// What begins earlier is left out of statistics.
    pub warm_up_end: Time,
    pub seed: u64,
    /// How many steps the scenario's script has.
    pub script_steps: usize,
    /// The policies at the start.
    pub policies: Policies,
    pub classes: Vec<String>,
    /// The first is that of tasks which say none.
    pub tenants: Vec<String>,
    tenant_ids: BTreeMap<String, TenantId>,
    pub regions: Vec<String>,
    /// The keys that the scenario names; those that come later are in the world's book alone.
    pub keys: Arc<KeyNames>,
    /// The region of the control plane.
    pub control_region: RegionId,
    /// Latency added between two regions: `distances[a * regions.len() + b]`.
    pub region_latencies: Vec<Duration>,
    /// By region: latitude and longitude.
    coordinates: Vec<Option<[f64; 2]>>,
    pub sources: Vec<SourceSetup>,
    /// The I/O bursts of each task that lists some.
    pub bursts: Vec<Vec<IoBurst>>,
    pub services: Vec<ServiceSetup>,
    /// Which of the tasks written out wait for which.
    pub graph: Option<Graph>,
    /// By vertex, its source and its place there; empty without a graph.
    pub vertices: Vec<(u16, u32)>,
    /// By vertex, its work.
    pub vertex_work: Vec<Duration>,
    /// By vertex, what it needs while it runs.
    pub vertex_demand: Vec<Resources>,
    /// By vertex, how long its output takes from one node to another.
    pub vertex_fetch_time: Vec<Duration>,
    /// Thousandths of data that cross between nodes in a second.
    pub bandwidth: Option<u64>,
    /// The mean latency of a message within a region, and the share of messages that is lost.
    latency: Duration,
    pub loss: f64,
    /// How long a job may pass up nodes without its input.
    pub locality_wait: Duration,
}

pub(in crate::world) struct SourceSetup {
    pub class: ClassId,
    pub generator: Option<TaskGenerator>,
    /// Invariant: a source with a generator has one. So has one whose tasks come from calls or from a closed loop.
    pub service: Option<Sampler>,
    /// Tasks written out, in the order of their arrival.
    pub listed_tasks: Vec<ListedTask>,
    pub attributes: TaskAttributes,
}

/// How a source draws its tasks.
pub(in crate::world) struct TaskGenerator {
    pub arrivals: ArrivalSampler,
    pub keys: Option<KeySampler>,
    pub limit: u64,
    pub start: Time,
    pub end: Time,
}

/// A task written out.
pub(in crate::world) struct ListedTask {
    pub name: Option<String>,
    pub class: ClassId,
    pub arrival: Time,
    pub work: Duration,
    pub attributes: TaskAttributes,
    /// Thousandths of data that each task after it needs.
    pub output: u64,
    /// Its number among all tasks written out, in the order of the scenario.
    pub vertex: u32,
}

/// What a task carries, in the world's units.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct TaskAttributes {
    pub priority: i32,
    pub demand: Resources,
    pub deadline: Option<Duration>,
    pub estimate: Option<Duration>,
    pub weight: u32,
    pub period: Option<Duration>,
    pub io: IoPlan,
    pub tenant: TenantId,
    pub region: RegionId,
    pub key: TaskKey,
}

impl Setup {
    pub fn new(scenario: &Scenario, additions: &Additions) -> Result<Self, String> {
        let mut setup = Self {
            until: scenario.until.unwrap_or(Time::NEVER),
            warm_up_end: Time::ZERO + additions.warm_up,
            seed: scenario.seed,
            script_steps: scenario.script.len(),
            policies: scenario.policies.clone(),
            classes: Vec::new(),
            tenants: vec![String::new()],
            tenant_ids: BTreeMap::new(),
            regions: vec![String::new()],
            keys: Arc::default(),
            control_region: RegionId(0),
            region_latencies: Vec::new(),
            coordinates: Vec::new(),
            sources: Vec::new(),
            bursts: Vec::new(),
            services: ServiceSetup::all(scenario)?,
            graph: scenario.graph().map_err(|(.., message)| message)?,
            vertices: Vec::new(),
            vertex_work: Vec::new(),
            vertex_demand: Vec::new(),
            vertex_fetch_time: Vec::new(),
            bandwidth: scenario.network.bandwidth.map(|rate| (rate * 1_000.0 + 0.5) as u64),
            latency: scenario.network.latency.as_ref().map_or(Duration::ZERO, |latency| latency.mean()),
            loss: scenario.network.loss,
            locality_wait: scenario.batch.as_ref().map_or(Duration::ZERO, |batch| batch.locality_wait),
        };
        setup.read_regions(scenario);
        for source in &scenario.workload {
            let source = setup.add_source(source, additions)?;
            setup.sources.push(source);
        }
        if let Some(batch) = &scenario.batch {
            setup.add_classes(batch);
        }
        if setup.graph.is_some() {
            setup.vertices = setup.vertex_sources();
            let predictor = scenario.policies.predict.build();
            let work = |vertex| {
                let (class, listed) = setup.listed_task(vertex);
                predictor.predict(&listed.attributes.features(class)).unwrap_or(listed.work)
            };
            setup.vertex_work = (0..setup.vertices.len()).map(work).collect();
            setup.vertex_demand =
                (0..setup.vertices.len()).map(|vertex| setup.listed_task(vertex).1.attributes.demand).collect();
            let fetch = |vertex| setup.transfer_time(setup.listed_task(vertex).1.output);
            setup.vertex_fetch_time = (0..setup.vertices.len()).map(fetch).collect();
        }
        share_names(&mut setup.policies.queue, &setup.classes, &setup.tenants);
        share_names(&mut setup.policies.balance, &setup.classes, &setup.tenants);
        share_names(&mut setup.policies.place, &setup.classes, &setup.tenants);
        Ok(setup)
    }

    /// The mean time of a message between the regions that are furthest apart.
    pub fn longest_latency(&self) -> Duration {
        self.latency + self.region_latencies.iter().copied().max().unwrap_or_default()
    }

    /// Latency added between two regions.
    #[inline]
    pub fn region_latency(&self, a: RegionId, b: RegionId) -> Duration {
        self.region_latencies[a.index() * self.regions.len() + b.index()]
    }

    /// How far apart two regions are as the crow flies, where the scenario says where they are.
    pub fn kilometres(&self, a: RegionId, b: RegionId) -> Option<f64> {
        let place = |region: RegionId| self.coordinates.get(region.index()).copied().flatten();
        Some(central_angle(place(a)?, place(b)?) * EARTH_KM)
    }

    /// What tasks of a class carry when nothing else is said.
    pub fn class_attributes(&self, class: ClassId) -> TaskAttributes {
        let source = self.sources.iter().find(|source| source.class == class);
        source.map_or(TaskAttributes::NONE, |source| source.attributes)
    }

    /// The region with this name; unknown ones count as the unnamed one.
    pub fn region(&self, name: Option<&str>) -> RegionId {
        let place = name.and_then(|name| self.regions.iter().position(|known| known == name));
        RegionId(place.unwrap_or(0) as u16)
    }

    /// `traits` in the world's units, over `defaults`. Tenants must be known by now.
    pub fn task_attributes(&self, traits: TaskTraits<'_>, defaults: TaskAttributes) -> TaskAttributes {
        let tenant = traits.tenant.and_then(|name| self.tenant_ids.get(name).copied());
        TaskAttributes {
            priority: traits.priority.unwrap_or(defaults.priority),
            demand: Resources {
                cpu: traits.cpu.map_or(defaults.demand.cpu, milli),
                memory: traits.memory.map_or(defaults.demand.memory, milli),
                disk: traits.disk.map_or(defaults.demand.disk, milli),
            },
            deadline: traits.deadline.or(defaults.deadline),
            estimate: traits.estimate.or(defaults.estimate),
            weight: traits.weight.unwrap_or(defaults.weight),
            period: traits.period.or(defaults.period),
            io: traits.io.map_or(defaults.io, IoPlan::Periodic),
            tenant: tenant.unwrap_or(defaults.tenant),
            region: traits.region.map_or(defaults.region, |name| self.region(Some(name))),
            key: traits.key.and_then(|name| self.keys.find(name)).unwrap_or(defaults.key),
        }
    }

    #[inline(never)]
    fn add_classes(&mut self, batch: &Batch) {
        for class in batch.classes() {
            intern(&mut self.classes, class);
        }
    }

    fn read_regions(&mut self, scenario: &Scenario) {
        let network = &scenario.network;
        let named = network.regions.iter().flat_map(|(a, row)| std::iter::once(a).chain(row.keys()));
        let nodes = scenario.nodes.iter().filter_map(|node| node.region.as_ref()).chain(&network.control);
        for name in network.region.iter().chain(named).chain(nodes) {
            intern(&mut self.regions, name);
        }
        for name in scenario.pools().iter().filter_map(|pool| pool.node.region.as_ref()) {
            intern(&mut self.regions, name);
        }
        let place = |name: &String| network.places.get(name).map(|place| [place.latitude, place.longitude]);
        self.coordinates = self.regions.iter().map(place).collect();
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

    /// What placement rules may know beforehand of tasks that wait for each other.
    pub fn task_graph_info(&self) -> Option<Outline<'_>> {
        let graph = self.graph.as_ref()?;
        Some(Outline { graph, work: &self.vertex_work, demand: &self.vertex_demand, fetch: &self.vertex_fetch_time })
    }

    /// How long so much data takes from one node to another.
    pub fn transfer_time(&self, amount: u64) -> Duration {
        let Some(bandwidth) = self.bandwidth else { return Duration::ZERO };
        Duration((u128::from(amount) * 1_000_000).div_ceil(bandwidth.into()) as u64)
    }

    /// The vertex of a task that is written out, by its source and its place there.
    pub fn vertex(&self, (source, place): (u16, u32)) -> usize {
        self.sources[usize::from(source)].listed_tasks[place as usize].vertex as usize
    }

    fn vertex_sources(&self) -> Vec<(u16, u32)> {
        let mut vertices = vec![(0, 0); self.sources.iter().map(|source| source.listed_tasks.len()).sum()];
        for (number, source) in self.sources.iter().enumerate() {
            for (place, task) in source.listed_tasks.iter().enumerate() {
                vertices[task.vertex as usize] = (number as u16, place as u32);
            }
        }
        vertices
    }

    /// The task written out that is a vertex of the graph, and its class.
    pub fn listed_task(&self, vertex: usize) -> (ClassId, &ListedTask) {
        let (source, place) = self.vertices[vertex];
        let listed = &self.sources[usize::from(source)].listed_tasks[place as usize];
        (listed.class, listed)
    }

    fn add_source(&mut self, source: &Source, additions: &Additions) -> Result<SourceSetup, String> {
        let class = ClassId(intern(&mut self.classes, &source.class));
        for own in source.tasks.iter().filter_map(|task| task.class.as_ref()) {
            intern(&mut self.classes, own);
        }
        for tenant in std::iter::once(&source.tenant).chain(source.tasks.iter().map(|task| &task.tenant)).flatten() {
            if !self.tenant_ids.contains_key(tenant) {
                let id = u16::try_from(self.tenants.len()).map_err(|_| "more than 65535 tenants".to_owned())?;
                self.tenant_ids.insert(tenant.clone(), TenantId(id));
                self.tenants.push(tenant.clone());
            }
        }
        for key in std::iter::once(&source.key).chain(source.tasks.iter().map(|task| &task.key)).flatten() {
            Arc::make_mut(&mut self.keys).intern(key);
        }
        let mut attributes = self.task_attributes(source.traits(), TaskAttributes::NONE);
        if let Some(Arrivals::Deterministic { every }) = source.arrivals {
            attributes.period = attributes.period.or(Some(every));
        }
        let service = match additions.workload.get(self.sources.len()).and_then(|own| own.service.as_ref()) {
            Some(time) => Some(time.sampler().map_err(|(_, message)| message)?),
            None => source.service.as_ref().map(Sampler::new).transpose()?,
        };
        let generator = match (&source.arrivals, &service) {
            (Some(arrivals), Some(_)) => Some(TaskGenerator {
                arrivals: ArrivalSampler::new(arrivals)?,
                keys: source.keys.as_ref().map(KeySampler::new),
                limit: source.limit.unwrap_or(u64::MAX),
                start: source.start,
                end: source.end.unwrap_or(Time::NEVER),
            }),
            (Some(_), None) => return Err(format!("class {}: arrivals need a service distribution", source.class)),
            (None, _) => None,
        };
        let mut plans = BTreeMap::new();
        for (index, own) in additions.workload.get(self.sources.len()).iter().flat_map(|own| &own.tasks).enumerate() {
            if !own.io_bursts.is_empty() {
                plans.insert(index, IoPlan::Bursts(self.bursts.len()));
                self.bursts.push(own.io_bursts.clone());
            }
        }
        let class_of = |task: &TaskSpec| {
            let own = task.class.as_ref().and_then(|own| self.classes.iter().position(|known| known == own));
            own.map_or(class, |place| ClassId(place as u16))
        };
        let written = self.sources.iter().map(|source| source.listed_tasks.len()).sum::<usize>();
        let listed_tasks = source.tasks.iter().enumerate().map(|(place, task)| ListedTask {
            vertex: (written + place) as u32,
            name: task.name.clone(),
            class: class_of(task),
            arrival: task.arrival,
            work: task.work,
            attributes: self.task_attributes(
                task.traits(),
                TaskAttributes { io: plans.get(&place).copied().unwrap_or(attributes.io), ..attributes },
            ),
            output: (task.output * 1_000.0 + 0.5) as u64,
        });
        let mut listed_tasks: Vec<_> = listed_tasks.collect();
        sort_by_key(&mut listed_tasks, |task| (task.arrival.0, 0));
        Ok(SourceSetup { class, generator, service, listed_tasks, attributes })
    }
}

impl TaskAttributes {
    /// What a predictor sees of a task.
    pub fn features(&self, class: ClassId) -> Features {
        let Self { tenant, estimate, priority, demand, .. } = *self;
        Features { class, tenant, estimate, priority, demand }
    }

    pub const NONE: Self = Self {
        priority: 0,
        demand: Resources { cpu: 1_000, memory: 0, disk: 0 },
        deadline: None,
        estimate: None,
        weight: 1,
        period: None,
        io: IoPlan::Never,
        tenant: TenantId(0),
        region: RegionId(0),
        key: TaskKey::Own,
    };
}

/// An amount in thousandths.
pub(in crate::world) fn milli(amount: f64) -> u32 {
    (amount * 1_000.0 + 0.5) as u32
}

fn intern(names: &mut Vec<String>, name: &str) -> u16 {
    let place = names.iter().position(|known| known == name).unwrap_or_else(|| {
        names.push(name.to_owned());
        names.len() - 1
    });
    place as u16
}
