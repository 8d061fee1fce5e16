//! Relations between pairs of random runs, for node pools, preemption, rollouts and autoscalers.
//!
//! Each law draws a baseline and a variant that differs from it in one respect. A violation is
//! reported with both scenarios. All times are in seconds.

use super::Random;
use super::record::{Record, check_laws, parse};
use crate::soak::laws::{Law, Verdict};
use crate::soak::{Report, run_and_report};
use std::ops::Range;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard::trace::EventKind;

/// The suite's name on the `soak` command line.
pub const NAME: &str = "controllers";

const LAWS: [Law<u64>; 6] = [
    ("pools start the containers that a fixed cluster starts", pools_start_containers),
    ("pools start the tasks that a fixed cluster starts", pools_start_tasks),
    ("independent preemptions take as long as one", preemptions_are_independent),
    ("the stop time does not delay a rolling update", stop_time_is_irrelevant),
    ("scaling keeps the proportions of a rollout", scaling_is_proportional),
    ("a crash does not lower the desired replicas", crash_does_not_scale_down),
];

/// The default interval between the decisions of the node autoscaler.
const SCAN_INTERVAL: u64 = 10;

/// Runs `seeds` on all cores. A law that applies to none of them is a missed coverage goal.
pub fn run_all(seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
    run_and_report(
        seeds,
        &LAWS.map(|(name, _)| name),
        |seed| check_laws(&seed, &LAWS),
        on_seed_done,
    )
}

/// Returns the scenario of `seed` in which node pools grow for a service.
pub fn scenario(seed: u64) -> Scenario {
    let [_, elastic] = draw_service_on_pools(seed);
    parse(&elastic)
}

struct Pair {
    baseline: Record,
    variant: Record,
}

impl Pair {
    fn run(scenarios: [String; 2]) -> Self {
        let [baseline, variant] = scenarios.map(|text| Record::new(parse(&text)));
        Self { baseline, variant }
    }

    fn measure<T>(&self, metric: impl Fn(&Record) -> T) -> [T; 2] {
        [metric(&self.baseline), metric(&self.variant)]
    }

    /// Fails with `message` unless the relation `holds`. An alarm of either run fails too.
    fn require(&self, holds: bool, message: String) -> Verdict {
        let verdict = if holds { self.baseline.raises_no_alarm() } else { Err(message) };
        verdict.and(self.variant.raises_no_alarm()).map_err(|message| {
            let [baseline, variant] = self.measure(|record| record.scenario.to_yaml());
            format!("{message}\n# The variant:\n{variant}# The baseline:\n{baseline}")
        })
    }
}

/// Equal zones, each with one permanent node of one processor and one pool.
struct Zones {
    count: u64,
    /// The processors of a pool's node.
    cpu: u64,
    /// The maximum size of each pool.
    max: u64,
    startup: u64,
    /// The settings of the node autoscaler as YAML.
    settings: String,
}

impl Zones {
    fn draw(random: &mut Random) -> Self {
        let unneeded = random.pick(&[60, 600]);
        Self {
            count: random.pick(&[1, 1, 2, 3]),
            cpu: random.pick(&[2, 4, 8]),
            max: random.pick(&[1, 1, 2, 4, 6]),
            startup: random.pick(&[60, 120, 300]),
            settings: format!(
                "{{expander: {}, unneeded: {unneeded}s, delay_after_add: {unneeded}s}}",
                random.pick(&["least_waste", "most_pods", "random", "priority", "price"])
            ),
        }
    }

    /// Returns the longest that work may wait for a node: three start-up times, and one decision
    /// for each node, since only one pool grows at a time.
    fn delay_max(&self) -> u64 {
        3 * self.startup + SCAN_INTERVAL * (self.count * self.max + 2)
    }

    /// Returns two scenarios with the sections `common`. The first has all nodes from the start,
    /// and the second has pools.
    fn scenarios(&self, common: &str) -> [String; 2] {
        let Self { cpu, max, startup, settings, .. } = self;
        let [mut permanent, mut fixed, mut pools] = [const { String::new() }; 3];
        for zone in 1..=self.count {
            let labels = format!("labels: {{zone: z{zone}}}");
            let node = format!("cpu: {cpu}, {labels}");
            permanent += &format!("{{cpu: 1, {labels}}}, ");
            fixed += &format!("{{count: {max}, {node}}}, ");
            pools +=
                &format!("{{name: p{zone}, node: {{{node}}}, max: {max}, startup: {startup}s}}, ");
        }
        [
            format!("{common}\nnodes: [{permanent}{fixed}]"),
            format!(
                "{common}\nnodes: [{permanent}]\nautoscale: {{pools: [{pools}], nodes: {settings}}}"
            ),
        ]
    }
}

fn draw_service_on_pools(seed: u64) -> [String; 2] {
    let mut random = Random(Rng::stream(seed, "containers on pools"));
    let zones = Zones::draw(&mut random);
    let topology = random.pick(&["zone", "kubernetes.io/hostname"]);
    let peers = "labels: [{key: service, values: [web]}]";
    let rule = match random.between(0, 6) {
        0 => String::new(),
        1 => format!("node_selector: {{zone: z{}}},", random.between(1, zones.count)),
        2 => format!("affinity: {{pod: {{required: [{{{peers}, topology: zone}}]}}}},"),
        3 | 4 => format!("affinity: {{anti: {{required: [{{{peers}, topology: {topology}}}]}}}},"),
        _ => format!("spread: [{{topology: {topology}, max_skew: {}}}],", random.between(1, 2)),
    };

    let replicas = random.between(1, 12);
    let cpu = random.pick(&[0.5, 1.0, 2.0]);
    zones.scenarios(&format!(
        "seed: {seed}
until: {}s
services: [{{name: web, replicas: {replicas}, {rule} requests: {{cpu: {cpu}}}}}]",
        zones.delay_max()
    ))
}

/// Checks that pools get as many containers ready as a fixed cluster of their maximum size, within
/// [`Zones::delay_max`]. The containers are equal and so are the zones, so the order of the
/// placements does not decide how many fit.
fn pools_start_containers(seed: &u64) -> Verdict {
    let pair = Pair::run(draw_service_on_pools(*seed));
    let [fixed, elastic] = pair.measure(|record| record.view.container_tally.ready);
    pair.require(elastic >= fixed, format!("{elastic} containers are ready, not {fixed}"))
}

/// Checks that no task waits for pools longer than [`Zones::delay_max`] beyond its wait in a fixed
/// cluster of their maximum size. That cluster has room for all tasks at once, and their demands
/// are equal, so no task has to wait for another.
fn pools_start_tasks(seed: &u64) -> Verdict {
    let mut random = Random(Rng::stream(*seed, "tasks on pools"));
    let zones = Zones::draw(&mut random);
    let mut tasks = String::new();
    let mut arrival = 0;
    for _ in 0..random.between(1, 5).min(zones.count * zones.max * zones.cpu / 2) {
        arrival += random.between(0, 900);
        let work = random.pick(&[10, 300, 3_000]);
        tasks += &format!("{{arrival: {arrival}s, work: {work}s, cpu: 2}}, ");
    }

    let pair = Pair::run(zones.scenarios(&format!(
        "seed: {seed}\nuntil: 3h\npolicies: {{binding: late}}\nworkload: [{{tasks: [{tasks}]}}]"
    )));
    let [expected, completed] = pair.measure(|record| record.view.tally.completed);
    pair.require(completed == expected, format!("{completed} tasks complete, not {expected}"))?;
    let [fixed, elastic] = pair.measure(|record| record.view.metrics.all.wait.max);
    pair.require(elastic <= fixed + zones.delay_max() as f64, format!("a task waits {elastic} s"))
}

/// Checks that several copies of a full node and an urgent container take as long as one copy. The
/// urgent container needs more than half a node, so no two share one, and the control plane has no
/// latency.
fn preemptions_are_independent(seed: &u64) -> Verdict {
    let mut random = Random(Rng::stream(*seed, "preemption"));
    let victims = random.between(1, 3);
    let cpu = 2 * victims;
    let demand = random.between(victims + 1, cpu);
    let start = random.between(0, 5);
    let stop = random.between(0, 30);

    let pair = Pair::run([1, random.between(2, 5)].map(|copies| {
        format!(
            "until: 5m
nodes: [{{count: {copies}, cpu: {cpu}}}]
services:
  - {{name: high, replicas: 0, requests: {{cpu: {demand}}}, start: {start}s, priority: 1}}
  - {{name: low, replicas: {}, requests: {{cpu: 2}}, stop: {stop}s}}
script: [{{at: 10s, scale: {{service: high, replicas: {copies}}}}}]",
            copies * victims
        )
    }));
    let [one, many] = pair.measure(|record| record.view.services[0].time_to_ready);
    pair.require(one.is_some() && many == one, format!("they are ready at {many:?}, not {one:?}"))
}

/// Checks that the last new container of a rolling update starts at the same time however long the
/// old ones take to stop. The node has room for both versions, and the surge is positive, which
/// rules out the recreate strategy.
fn stop_time_is_irrelevant(seed: &u64) -> Verdict {
    let mut random = Random(Rng::stream(*seed, "stop time"));
    let replicas = random.between(1, 8);
    let start = random.between(1, 10);
    let surge = random.pick(&["1", "2", "25%", "100%"]);
    let unavailable = random.pick(&["0", "1", "25%", "50%"]);

    let pair = Pair::run([0, random.between(1, 40)].map(|stop| {
        format!(
            "until: 10m
nodes: [{{cpu: 16}}]
services:
  - {{name: web, replicas: {replicas}, requests: {{cpu: 1}}, start: {start}s, stop: {stop}s,
     update: {{surge: {surge}, unavailable: {unavailable}}}}}
script: [{{at: 20s, update: {{service: web, image: v2}}}}]"
        )
    }));
    let [quick, slow] = pair.measure(|record| {
        record.last_time(|kind| matches!(kind, EventKind::ContainerStarted { .. }))
    });
    pair.require(slow == quick, format!("the last container starts at {slow:?}, not {quick:?}"))
}

/// Checks that scaling up a rollout whose new version never gets ready keeps the share of the ready
/// containers, to within one container. The rollout may still stop those that it need not keep
/// available.
fn scaling_is_proportional(seed: &u64) -> Verdict {
    let mut random = Random(Rng::stream(*seed, "proportions"));
    let before = random.between(4, 8);
    let after = before + random.between(1, 8);
    let surge = random.between(1, 2);
    let unavailable = random.between(0, 2);

    let scaling = format!("{{at: 20s, scale: {{service: web, replicas: {after}}}}}");
    let pair = Pair::run(["", &scaling].map(|step| {
        format!(
            "until: 40s
nodes: [{{cpu: 1}}]
services: [{{name: web, replicas: {before}, start: 2s, update: {{surge: {surge}, unavailable: {unavailable}}}}}]
script: [{{at: 10s, update: {{service: web, image: v2, fails: {{after: {{fixed: 1s}}}}}}}}, {step}]"
        )
    }));
    let [unscaled, scaled] = pair.measure(|record| record.view.container_tally);
    let expected = (unscaled.ready * scaled.present / unscaled.present).min(after - unavailable);
    let message = format!("{} containers are ready, not {expected}", scaled.ready);
    pair.require(scaled.ready.abs_diff(expected) <= 1, message)
}

/// Checks that an autoscaler wants no fewer replicas after a crash than without it. The load is
/// even and exactly on target. The run ends before the crash is detected, because the requeued
/// requests then disturb the load.
fn crash_does_not_scale_down(seed: &u64) -> Verdict {
    let mut random = Random(Rng::stream(*seed, "crash"));
    let nodes = random.between(2, 4);
    let replicas = random.between(2, 8);
    let percent = random.pick(&[30, 50, 70]);
    let target = if random.one_in(2) {
        format!("metric: cpu, target: {percent}")
    } else {
        format!("metric: concurrency, target: 0.{percent}")
    };
    let window = random.pick(&[0, 15, 300]);
    // Each replica gets a request every 3 s, which divides the autoscaler's interval.
    let interval_us = 3_000_000 / replicas;
    let work_ms = 30 * percent;

    let crash =
        format!("{{at: {}s, crash: w{}}}", random.between(31, 60), random.between(1, nodes));
    let pair = Pair::run(["", &crash].map(|step| {
        format!(
            "until: 95s
nodes: [{{count: {nodes}, cpu: 8}}]
policies: {{balance: round_robin, detect: {{heartbeat: 10s, timeout: 90s}}}}
workload: [{{class: r, arrivals: {{deterministic: {{every: {interval_us}us}}}}, service: {{fixed: {work_ms}ms}}}}]
services: [{{name: web, replicas: {replicas}, requests: {{cpu: 1}}}}]
autoscale: {{services: [{{service: web, class: r, max: 16, {target}, down: {{window: {window}s}}}}]}}
script: [{step}]"
        )
    }));
    let [healthy, crashed] = pair.measure(|record| {
        record.events.iter().fold(replicas, |fewest, event| match event.kind {
            EventKind::ServiceScaled { replicas, .. } => fewest.min(replicas.into()),
            _ => fewest,
        })
    });
    pair.require(crashed >= healthy, format!("{crashed} replicas are desired, not {healthy}"))
}
