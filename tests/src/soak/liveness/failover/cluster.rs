//! Draws a small cluster with containers, tasks, workers' faults and operators' requests.
//!
//! All times are in microseconds. One worker has enough processors for all containers and a task,
//! and only the services `low` and `high` compete for memory. Every fault ends, except that a worker
//! may stay crashed if there is a failure detector.

use crate::soak::liveness::Random;
use crate::soak::liveness::faults::{Steps, format_script};
use crate::soak::liveness::record::parse;
use switchyard::scenario::Scenario;

/// The key of the control plane that has no leader to fail.
pub(super) const UNREPLICATED: &str = "none";

/// The names of the control nodes. The last one exists only after a membership change.
pub(super) const CONTROL_NODES: [&str; 4] = ["n1", "n2", "n3", "n4"];

pub(super) const LATENCY_MAX: u64 = 5_000;

/// The time by which the drawn faults and requests have ended.
pub(super) const INPUTS_END: u64 = LAST_START + LENGTH_MAX;

/// The latest time at which a fault or a pair of requests begins.
const LAST_START: u64 = 5_000_000;

/// The longest fault, and the longest time between the requests of a pair.
const LENGTH_MAX: u64 = 1_500_000;

pub(super) fn draw(protocol: &str, random: &mut Random) -> Scenario {
    let workers = random.between(1, 3);
    let has_detector = !random.one_in(4);
    let mut cluster = Cluster { random, workers, has_detector, steps: Vec::new() };

    let services = cluster.draw_services().join(", ");
    let policies = cluster.draw_policies();
    for _ in 0..cluster.random.between(1, 5) {
        cluster.add_worker_fault();
    }
    cluster.add_node_requests();
    if protocol != UNREPLICATED {
        cluster.maybe_add("write: A");
    }
    if protocol == "raft" {
        let voters = cluster.random.pick(&["n1, n2", "n2, n3, n4", "n1, n2, n3, n4", "n3"]);
        let method = cluster.random.pick(&["joint", "single"]);
        cluster.maybe_add(&format!("set_replicas: {{voters: [{voters}], way: {method}}}"));
    }
    let script = format_script(&cluster.steps);

    let seed = random.between(0, 999);
    // A session is registered only after the ledger has closed one for lack of room.
    let sessions = random.pick(&[1, 1_000, 1_000]);
    // The long runs give the simulator's verdict the time to raise a false alarm.
    let until = if random.one_in(10) { "90s" } else { "20s" };
    let control = match protocol {
        UNREPLICATED => String::new(),
        // A log in memory would not survive the crashes of two leaders.
        "vr" => format!("control: {{vr: {{nodes: 3, sessions: {sessions}, disk: true}}}}"),
        _ => format!("control: {{{protocol}: {{nodes: 3, sessions: {sessions}}}}}"),
    };
    let latency_min = random.pick(&[LATENCY_MAX, LATENCY_MAX / 5]);
    let data = random.pick(&["", "data: {shards: 4, size: 1, rate: 20}"]);
    parse(&format!(
        "seed: {seed}
until: {until}
{control}
network: {{latency: {{uniform: {{low: {latency_min}us, high: {LATENCY_MAX}us}}}}, bandwidth: 100}}
nodes: [{{count: {workers}, cpu: 16, memory: 4}}]
policies: {{{policies}}}
workload:
  - {{class: plain, arrivals: {{poisson: {{rate: 4}}}}, limit: 16, cpu: 8, service: {{fixed: 200ms}}}}
  - {{class: io, tasks: [{{arrival: 2s, cpu: 8, work: 200ms, io: {{every: 100ms, length: 100ms}}}}]}}
services: [{services}]
{data}
{script}"
    ))
}

struct Cluster<'a> {
    random: &'a mut Random,
    workers: u64,
    has_detector: bool,
    steps: Steps,
}

impl Cluster<'_> {
    /// Returns the services as YAML, and adds the requests about them.
    fn draw_services(&mut self) -> Vec<String> {
        let strategy = self.random.pick(&[
            "ordered: false",
            "ordered: true",
            "update: {surge: 1, unavailable: 0}",
            "update: {surge: 0, unavailable: 100%}",
        ]);
        let mut services =
            vec![self.service("web", &format!("replicas: 2, requests: {{cpu: 1}}, {strategy}"))];
        self.add_scaling("web");
        self.maybe_add_pair(
            "update: {service: web, image: {name: v2, size: 10}}",
            "update: {service: web, image: v3}",
        );
        self.maybe_add_pair("down: all", "up: all");

        if !self.random.one_in(4) {
            let work = self.random.pick(&["500ms", "4s"]);
            let failures = self.random.pick(&[
                "",
                "fails: {after: {fixed: 400ms}, times: 1}, restart: {backoff: 200ms},",
                "fails: {after: {fixed: 400ms}}, restart: {backoff: 200ms}, backoff_limit: 2,",
            ]);
            let fields =
                format!("kind: job, replicas: 2, work: {work}, {failures} requests: {{cpu: 0.5}}");
            services.push(self.service("job", &fields));
        }
        if self.random.one_in(2) {
            services.push(self.service("daemon", "kind: daemon, requests: {cpu: 0.25}"));
            self.maybe_add("update: {service: daemon, image: v2}");
        }
        if self.random.one_in(3) {
            services.push(self.service("low", "replicas: 2, requests: {memory: 2}"));
            services.push(self.service("high", "replicas: 0, requests: {memory: 3}, priority: 1"));
            self.add_scaling("high");
        }
        services
    }

    /// Returns a service with the given `fields` and random delays as YAML.
    fn service(&mut self, name: &str, fields: &str) -> String {
        let [start, stop] = [(); 2].map(|()| self.random.pick(&["0s", "100ms", "300ms"]));
        let size = self.random.pick(&[0, 20]);
        let delay = if name == "daemon" { 0 } else { self.random.pick(&[0, 0, 1, 2]) };
        format!(
            "{{name: {name}, image: {{name: {name}, size: {size}}}, start: {start}, stop: {stop}, \
             eviction_delay: {delay}s, {fields}}}"
        )
    }

    fn add_scaling(&mut self, service: &str) {
        let [first, second] = [(); 2].map(|()| {
            format!("scale: {{service: {service}, replicas: {}}}", self.random.between(0, 3))
        });
        self.add_pair(&first, &second);
    }

    /// Returns the policies as YAML, and adds the requests that change them.
    fn draw_policies(&mut self) -> String {
        self.maybe_add_pair("set_balance: random", "set_balance: round_robin");
        self.maybe_add_pair("set_queue: lifo", "set_queue: fcfs");

        let binding = self.random.pick(&["early", "late"]);
        let limit = self.random.pick(&["", "", ", queue_limit: 0"]);
        let detector =
            if self.has_detector { ", detect: {heartbeat: 150ms, timeout: 500ms}" } else { "" };
        format!("binding: {binding}, queue: fcfs, balance: round_robin{limit}{detector}")
    }

    fn add_worker_fault(&mut self) {
        let worker = self.worker();
        let (fault, repair) = match self.random.between(0, 4) {
            0 => ("pause", format!("resume: {worker}")),
            1 | 2 => ("isolate", "heal: all".to_owned()),
            _ => ("crash", format!("restart: {worker}")),
        };
        self.add_pair(&format!("{fault}: {worker}"), &repair);
        if fault == "crash" && self.has_detector && self.random.one_in(10) {
            self.steps.pop();
        }
    }

    fn add_node_requests(&mut self) {
        let worker = self.worker();
        self.maybe_add_pair(&format!("drain: {worker}"), &format!("uncordon: {worker}"));
        self.maybe_add_pair("add_node: {name: extra, cpu: 16, memory: 4}", "remove_node: extra");
    }

    fn worker(&mut self) -> String {
        format!("w{}", self.random.between(1, self.workers))
    }

    fn maybe_add(&mut self, input: &str) {
        if self.random.one_in(3) {
            self.steps.push((self.random.between(0, LAST_START), input.to_owned()));
        }
    }

    /// Adds both inputs, only the first, or neither.
    fn maybe_add_pair(&mut self, first: &str, second: &str) {
        if self.random.one_in(3) {
            self.add_pair(first, second);
            if self.random.one_in(5) {
                self.steps.pop();
            }
        }
    }

    fn add_pair(&mut self, first: &str, second: &str) {
        let start = self.random.between(0, LAST_START);
        let longest = self.random.pick(&[LENGTH_MAX / 10, LENGTH_MAX, LENGTH_MAX]);
        self.steps.push((start, first.to_owned()));
        self.steps.push((start + self.random.between(1, longest), second.to_owned()));
    }
}
