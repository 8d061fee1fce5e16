//! A random combination of scenario features, kept as separate fields so that a test can override
//! each.

use crate::soak::{one_of, random_policy_key};
use switchyard::balance::Balance;
use switchyard::queue::Queue;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;

// In these strings, `|` separates the alternatives from which `one_of` picks. An empty alternative
// omits the feature.
const QUEUES: &str = "{round_robin: {quantum: 200ms, context_switch: 30ms}}|{priority: {preemptive: true}}|processor_sharing";
const CLIENTS: &str = "|||client: {},|client: {timeout: 2s},|client: {timeout: 1s, cancel: true}, retry: fixed,\
    |client: {timeout: 1s, deadline: 4s, propagate: true}, retry: {exponential: {attempts: 6, base: 1s}},|retry: hedge,";
/// Faults and policy changes under which a node keeps its containers.
pub const MILD_FAULTS: &str = "||{at: 2s, pause: w1}, {at: 5s, resume: w1},|{at: 3s, slow: {node: w1, factor: 0.3}},\
    |{at: 3s, set_queue: processor_sharing}, {at: 5s, set_queue: srtf},|{at: 3s, set_balance: least_connections},";
const HARSH_FAULTS: &str = "{at: 2s, crash: w1}, {at: 4s, restart: w1},|{at: 3s, crash: w1},|{at: 4s, remove_node: w1},\
    |{at: 2s, isolate: w1}, {at: 5s, heal: all},|{at: 2s, drain: w1}, {at: 6s, uncordon: w1},";
const CONTAINER_FAULTS: &str = "||stop: 1s,|budget: {min_available: 1},|fails: {after: {exponential: {mean: 4s}}, times: 2},\
    |fails: {after: {fixed: 3s}, how: hang, times: 1}, liveness: {interval: 1s},";

#[derive(Clone)]
pub struct Setup {
    pub seed: u64,
    /// The end of the run. All times in the fields of this module's types are in seconds.
    pub until: f64,
    pub nodes: u64,
    pub cpu: f64,
    pub speed: f64,
    /// The tasks of the class `main`, which are distributed round-robin over `sources` workload
    /// sources.
    pub tasks: Vec<Task>,
    pub sources: usize,
    pub task_cpu: f64,
    /// Work between two I/Os, and the length of one.
    pub io: Option<[f64; 2]>,
    pub deadline: Option<f64>,
    pub service: Option<Service>,
    /// Whether tasks wait in a central queue instead of being assigned to a node on arrival.
    pub is_late_binding: bool,
    pub queue: &'static str,
    pub balance: &'static str,
    // The remaining fields are YAML fragments: entries of lists and mappings, with their separating
    // commas.
    pub clients: &'static str,
    pub admission: &'static str,
    /// The failure detector.
    pub failure_detector: &'static str,
    /// Extra top-level sections of the scenario.
    pub sections: &'static str,
    /// The timed faults and policy changes.
    pub script: String,
    /// Extra settings for each workload source of the class `main`.
    pub source_keys: String,
    pub more_nodes: &'static str,
    pub more_sources: &'static str,
}

#[derive(Clone, Copy)]
pub struct Task {
    pub arrival: f64,
    pub work: f64,
    pub priority: u64,
    /// The routing key, for balancers that hash.
    key: u64,
}

#[derive(Clone)]
pub struct Service {
    pub replicas: u64,
    pub max_replicas: u64,
    pub cpu_request: f64,
    pub cpu_limit: Option<f64>,
    pub startup_time: f64,
    pub extra_yaml: String,
}

fn pick_number(rng: &mut Rng, choices: &'static str) -> f64 {
    one_of(rng, choices).parse().expect("the choices are numbers")
}

impl Setup {
    pub fn new(seed: u64) -> Self {
        let rng = &mut Rng::stream(seed, super::NAME);
        let nodes = 1 + rng.below(4);
        let cpu = pick_number(rng, "1|1|2");
        let load = pick_number(rng, "0.5|0.9|2");

        let mut arrival_us = 0;
        let task = |_| {
            arrival_us += 1 + rng.below(500_000);
            // Gaps are up to 500 ms, so this range makes `load` the mean demand per processor.
            let work_us = 1_000 + rng.below((5e5 * load * cpu) as u64 * nodes);
            Task {
                arrival: arrival_us as f64 / 1e6,
                work: work_us as f64 / 1e6,
                priority: rng.below(3),
                key: rng.below(9),
            }
        };
        let tasks = (0..30).map(task).collect();

        let request = pick_number(rng, "0.25|0.5|1");
        let replicas = 1 + rng.below(4);
        let service = (rng.below(3) == 0).then(|| Service {
            replicas,
            max_replicas: replicas + 3 * rng.below(2),
            cpu_request: request,
            cpu_limit: (rng.below(3) > 0).then(|| request * pick_number(rng, "1|1|4")),
            startup_time: pick_number(rng, "0|0|2"),
            extra_yaml: one_of(rng, CONTAINER_FAULTS).to_owned(),
        });

        let faults = if rng.below(4) == 0 { HARSH_FAULTS } else { MILD_FAULTS };
        Self {
            seed,
            until: pick_number(rng, "6.5|60|60"),
            nodes,
            cpu,
            speed: pick_number(rng, "1|1|0.5|2"),
            tasks,
            sources: 1,
            task_cpu: pick_number(rng, "1|1|0.5"),
            io: (rng.below(4) == 0).then_some([0.25, 0.125]),
            deadline: (rng.below(2) == 0).then_some(1.5),
            is_late_binding: service.is_none() && rng.below(3) == 0,
            service,
            queue: if rng.below(4) == 0 {
                one_of(rng, QUEUES)
            } else {
                random_policy_key::<Queue>(rng)
            },
            balance: random_policy_key::<Balance>(rng),
            clients: one_of(rng, CLIENTS),
            admission: one_of(
                rng,
                "||||queue_limit: 0,|queue_limit: 2,|admit: codel,|admit: {queue_length: {limit: 3}},",
            ),
            failure_detector: one_of(rng, "||detect: {heartbeat: 200ms, timeout: 1s},"),
            sections: one_of(
                rng,
                "|||||network: {latency: {fixed: 5ms}},|network: {latency: {fixed: 40ms}},|control: raft,",
            ),
            script: one_of(rng, faults).to_owned(),
            source_keys: String::new(),
            more_nodes: "",
            more_sources: "",
        }
    }

    /// Returns the node names, such as `w1, w2`.
    pub fn node_names(&self) -> String {
        (1..=self.nodes).map(|node| format!("w{node}")).collect::<Vec<_>>().join(", ")
    }

    fn source_yaml(&self, index: usize) -> String {
        let task = |Task { arrival, work, priority, key }: &Task| {
            format!("{{arrival: {arrival}s, work: {work}s, priority: {priority}, key: k{key}}},")
        };
        let tasks: String = self.tasks.iter().skip(index).step_by(self.sources).map(task).collect();
        let io =
            self.io.map(|[every, length]| format!("io: {{every: {every}s, length: {length}s}},"));
        let deadline = self.deadline.map(|deadline| format!("deadline: {deadline}s,"));
        let [io, deadline] = [io, deadline].map(Option::unwrap_or_default);
        format!(
            "{{class: main, cpu: {}, {io} {deadline} {} tasks: [{tasks}]}},",
            self.task_cpu, self.source_keys
        )
    }

    pub fn scenario(&self) -> Scenario {
        let Self {
            seed,
            until,
            nodes,
            cpu,
            speed,
            queue,
            balance,
            clients,
            admission,
            failure_detector: detect,
            ..
        } = self;
        let Self { sections, script, more_nodes, more_sources, .. } = self;
        let sources: String = (0..self.sources).map(|index| self.source_yaml(index)).collect();
        let service = self.service.as_ref().map(Service::yaml_sections).unwrap_or_default();
        let binding = if self.is_late_binding { "late" } else { "early" };
        let text = format!(
            "{{version: 1, seed: {seed}, until: {until}s, {sections} {service} script: [{script}], \
             nodes: [{{count: {nodes}, cpu: {cpu}, speed: {speed}}}, {more_nodes}], workload: [{sources} {more_sources}], \
             policies: {{binding: {binding}, queue: {queue}, balance: {balance}, {clients} {admission} {detect}}}}}"
        );
        Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"))
    }
}

impl Service {
    fn yaml_sections(&self) -> String {
        let Self {
            replicas,
            max_replicas: max,
            cpu_request: request,
            startup_time: start,
            extra_yaml: keys,
            ..
        } = self;
        let limits =
            self.cpu_limit.map(|cpu| format!("limits: {{cpu: {cpu}}},")).unwrap_or_default();
        let min = if max > replicas { 1 } else { *replicas };
        format!(
            "services: [{{name: web, replicas: {replicas}, requests: {{cpu: {request}}}, start: {start}s, {limits} {keys}}}], \
             autoscale: {{services: [{{service: web, class: main, min: {min}, max: {max}, target: 70, every: 1s, down: {{window: 0}}}}]}},"
        )
    }
}
