//! Draws a random system: the protocol's parameters, the delays of links and disks, the workers and
//! the load.
//!
//! All times are in microseconds. Delays are drawn as shares of the shortest timeout, and the load
//! stays below what the parameters let the protocol commit. So a correct protocol makes progress in
//! every system.

use super::Random;
use std::collections::BTreeMap;
use switchyard::consensus::ControlPolicy;

const SECOND: u64 = 1_000_000;

#[derive(Clone)]
pub(super) struct System {
    pub protocol: &'static str,
    seed: u64,
    /// The number of control nodes.
    pub nodes: u64,
    /// The shortest election timeout, or the lease of primary-backup.
    pub timeout: u64,
    pub delays: Delays,
    pub workers: u64,
    pub has_services: bool,
    /// Tasks per second. An idle system has the rate 0.
    pub rate: f64,
    /// The number of task classes, which share `rate` equally.
    classes: u64,
    /// Whether one task never ends, which makes the snapshots grow.
    has_long_task: bool,
    params: BTreeMap<&'static str, String>,
}

#[derive(Clone, Copy)]
pub(super) struct Delays {
    /// The longest time that a message takes within a region.
    pub latency: u64,
    /// Whether latencies vary, so that messages overtake each other.
    pub has_jitter: bool,
    /// The time of one write to disk.
    pub sync: u64,
    /// The extra latency between the distant node and the last node, or all other sites if the last
    /// node is the distant one. It is 0 if no node is distant.
    pub distance: u64,
    /// The extra latency between the distant node and all sites but the last node. Unused if the
    /// last node is the distant one.
    other_distance: u64,
    pub distant_node: u64,
}

impl Delays {
    fn draw(protocol: &str, nodes: u64, timeout: u64, random: &mut Random) -> Self {
        // The budgets are the percentages of the timeout that a message and a write may take
        // together. Paxos needs two round trips for an election, and a primary has to renew its
        // lease before the previous one ends.
        let (near_budget, far_budget) = match protocol {
            "paxos" => (20, 55),
            "primary_backup" => (22, 28),
            _ => (38, 45),
        };
        let sync = random.pick(&[0, 0, 0, 1, 5, 14]);
        let latency = random.pick(&[1, 1, 1, 3, 10, 38]).min(near_budget - sync);
        let has_distant_node = nodes > 2 && random.one_in(3);
        let distance =
            if has_distant_node { timeout * (far_budget - sync - latency) / 100 } else { 0 };
        Self {
            latency: timeout * latency / 100,
            has_jitter: random.one_in(3),
            sync: timeout * sync / 100,
            distance,
            other_distance: random.pick(&[distance, distance, 0]),
            distant_node: random.between(1, nodes),
        }
    }

    /// Returns the longest time of a request and its answer, with a write on both sides.
    pub fn round_trip(&self) -> u64 {
        2 * (self.latency + self.distance + self.sync)
    }

    fn to_yaml(self, nodes: u64) -> String {
        let Self { latency, distance, other_distance, .. } = self;
        let shortest = if self.has_jitter { latency / 4 } else { latency };
        let region = |node| match node {
            node if node == self.distant_node => "far",
            node if node == nodes => "last",
            _ => "near",
        };
        let distances = if self.distant_node == nodes {
            format!("near: {distance}us")
        } else {
            format!("near: {other_distance}us, last: {distance}us")
        };
        let regions = (1..=nodes).map(region).collect::<Vec<_>>().join(", ");
        format!(
            "{{latency: {{uniform: {{low: {shortest}us, high: {latency}us}}}}, region: near, control: [{regions}], \
             regions: {{far: {{{distances}}}}}}}"
        )
    }
}

impl System {
    pub fn draw(protocol: &'static str, seed: u64, random: &mut Random) -> Self {
        let nodes = random.pick(&[2, 3, 3, 3, 3, 4, 5, 5]);
        let timeout = random.pick(&[60_000, 150_000, 150_000, 150_000, 400_000]);
        let tasks_per_timeout = if random.one_in(100) {
            75.0
        } else {
            random.pick(&[0.0, 0.0, 0.3, 0.3, 0.3, 1.0, 3.0, 12.0])
        };
        let mut system = Self {
            protocol,
            seed,
            nodes,
            timeout,
            delays: Delays::draw(protocol, nodes, timeout, random),
            workers: random.pick(&[1, 1, 2, 3]),
            has_services: random.one_in(6),
            rate: tasks_per_timeout * SECOND as f64 / timeout as f64,
            classes: random.pick(&[1, 1, 3]),
            has_long_task: random.one_in(4),
            params: BTreeMap::new(),
        };
        system.draw_timers(random);
        system.draw_features(random);
        system.draw_sizes(random);
        system
    }

    /// Returns whether the protocol has the parameter `key`, and it is set to `value`.
    pub fn has_param_value(&self, key: &str, value: &str) -> bool {
        self.params.get(key).is_some_and(|drawn| drawn == value)
    }

    /// Returns whether less than one task arrives per timeout.
    pub fn is_lightly_loaded(&self) -> bool {
        self.rate * (self.timeout as f64) < SECOND as f64
    }

    pub fn is_primary_backup(&self) -> bool {
        self.protocol == "primary_backup"
    }

    /// Sets a parameter if the protocol has it.
    fn set_param(&mut self, key: &'static str, value: impl ToString) {
        let policy = ControlPolicy::new(self.protocol).expect("the protocol comes from the table");
        if policy.entry().params.iter().any(|param| param.key == key) {
            self.params.insert(key, value.to_string());
        }
    }

    fn draw_timers(&mut self, random: &mut Random) {
        let percentages: [(_, &[u64]); 6] = [
            ("election_timeout_min", &[100]),
            ("election_timeout_max", &[200, 200, 170, 300]),
            ("heartbeat", &[33, 33, 15, 50]),
            ("lease", if self.is_primary_backup() { &[100] } else { &[30, 80, 99] }),
            ("settle", &[13, 13, 2, 133, 250]),
            ("transfer_timeout", &[50, 200, 500]),
        ];
        for (key, choices) in percentages {
            self.set_param(key, format!("{}us", self.timeout * random.pick(choices) / 100));
        }
        self.set_param("sync", format!("{}us", self.delays.sync));
    }

    fn draw_features(&mut self, random: &mut Random) {
        for key in [
            "pre_vote",
            "check_quorum",
            "leader_stickiness",
            "fast_backtracking",
            "pipelining",
            "disk",
        ] {
            self.set_param(key, !random.one_in(3));
        }
        // Without fast backtracking, a new leader needs a round trip for each entry that a follower
        // lacks.
        if self.rate * self.delays.round_trip() as f64 > SECOND as f64 / 2.0 {
            self.set_param("fast_backtracking", true);
        }
        self.set_param("eager_commit", random.one_in(6));
        self.set_param("nodes", self.nodes);
        self.set_param("backups", random.pick(&[1, 1, 2, 3]));
        self.set_param("drift", random.pick(&[0.0, 0.05]));
        self.set_param("sessions", random.pick(&[1_000, 1_000, 2, 1]));
        self.set_param(
            "reads",
            if self.protocol == "raft" { random.pick(&["read_index", "lease"]) } else { "log" },
        );
    }

    fn draw_sizes(&mut self, random: &mut Random) {
        // A task takes 3 entries, and more while its commands are repeated. A busy disk is up to 16
        // writes behind.
        let commit_time = self.delays.round_trip() + 32 * self.delays.sync;
        let window_min = 1 + ((self.rate + 2.0) * 40.0 * commit_time as f64 / SECOND as f64) as u64;
        self.set_param("window", random.pick(&[4_096, 16, 1]).max(window_min));
        self.set_param("in_flight_entries_max", random.pick(&[4_096, 16, 1]).max(window_min));
        self.set_param("append_entries_max", random.pick(&[256, 8, 1]).max(window_min));
        self.set_param("snapshot_entries", random.pick(&[1_000, 100, 10, 2, 0]));
        self.set_param("trailing_entries", random.pick(&[0, 0, 5, 200]));
        self.set_param("catch_up_entries", random.pick(&[64, 2]).max(window_min));
        // The replicated state keeps 32 bytes of each recent task, so this is about the size of a
        // snapshot when the faults end.
        let snapshot_bytes =
            200 + (32.0 * self.rate * 25.0 * self.timeout as f64 / SECOND as f64) as u64;
        self.set_param(
            "snapshot_chunk_bytes",
            random.pick(&[65_536, snapshot_bytes / 8, snapshot_bytes / 40]),
        );
    }

    pub fn to_yaml(&self) -> String {
        let Self { protocol, seed, workers, timeout, .. } = self;
        let params = self
            .params
            .iter()
            .map(|(key, value)| format!("{key}: {value}"))
            .collect::<Vec<_>>()
            .join(", ");
        let network = self.delays.to_yaml(self.nodes);
        let workload = self.sources().join(", ");
        let services = if self.has_services {
            "{name: app, replicas: 1, requests: {cpu: 1}, start: 50ms, stop: 50ms}"
        } else {
            ""
        };
        let heartbeat = timeout * (1 + seed % 2);
        let detector_timeout = 4 * heartbeat;

        format!(
            "version: 1
seed: {seed}
until: 5m
control: {{{protocol}: {{{params}}}}}
network: {network}
disks: {{checksums: truncate}}
nodes: [{}]
policies: {{balance: round_robin, detect: {{heartbeat: {heartbeat}us, timeout: {detector_timeout}us}}}}
workload: [{workload}]
services: [{services}]
",
            (1..=*workers)
                .map(|worker| format!("{{name: w{worker}, cpu: 64}}"))
                .collect::<Vec<_>>()
                .join(", ")
        )
    }

    fn sources(&self) -> Vec<String> {
        if self.rate == 0.0 {
            return Vec::new();
        }
        let rate = self.rate / self.classes as f64;
        let source = |class| {
            format!(
                "{{class: c{class}, arrivals: {{poisson: {{rate: {rate}}}}}, service: {{exponential: {{mean: 20ms}}}}}}"
            )
        };
        let long_task = self.has_long_task.then(|| "{class: long, tasks: [{work: 1h}]}".to_owned());
        (0..self.classes).map(source).chain(long_task).collect()
    }
}
