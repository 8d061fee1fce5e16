//! Tests of races: every lane (compared setting) has the same tasks and behaves as if it ran alone,
//! and lanes rank as theory predicts.
//!
//! A failure shows the scenario; paste it into a file and `switchyard race` it.

#![cfg(not(target_arch = "wasm32"))]

use proptest::prelude::{Just, Strategy, any, prop_assert, prop_assert_eq, prop_oneof, proptest};
use proptest::test_runner::{Config, RngSeed};
use std::fmt::Write as _;
use switchyard_base::clock::Time;
use switchyard_base::policy::Family;
use switchyard_policies::balance::{Balance, BalancePolicy};
use switchyard_policies::place::Place;
use switchyard_policies::queue::{Queue, QueuePolicy};
use switchyard_scenario::{Policies, Scenario};
use switchyard_session::builtin;
use switchyard_session::race::{
    LANE_COUNT_RANGE, RACE_METRICS, Race, Setting, Sweep, Table, TurnaroundStatistic, combine_axes,
    lanes as race_lanes, parse_axis, parse_loads, parse_setting, settings_from_policies,
};
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::World;

/// Returns every combination of `axes`, each a key with its alternatives, such as `queue=fcfs,sjf`.
fn settings(axes: &[&str]) -> Vec<Setting> {
    combine_axes(&axes.iter().map(|text| parse_axis(text).unwrap()).collect::<Vec<_>>()).unwrap()
}

fn queue_policy(key: &str) -> QueuePolicy {
    QueuePolicy::new(key).unwrap()
}

fn race(scenario: &Scenario, settings: &[Setting], seeds: u32) -> Table {
    let mut race =
        Race::from_config(scenario, settings, seeds).unwrap_or_else(|error| panic!("{error}"));
    let mut progress = 0.0;
    while !race.advance(97).unwrap_or_else(|error| panic!("{error}\n{}", scenario.to_yaml())) {
        assert!((progress..=1.0).contains(&race.progress()), "{progress} then {}", race.progress());
        progress = race.progress();
    }
    assert_eq!(race.progress(), 1.0);
    race.table()
}

/// Returns the mean of a lane's metric `key` over all seeds. A lane's `figures` are its estimates
/// of `RACE_METRICS`.
fn metric_mean(table: &Table, lane: usize, key: &str) -> f64 {
    let index = RACE_METRICS.iter().position(|metric| metric.key == key).unwrap();
    table.lanes[lane].metrics[index].unwrap().mean
}

/// Runs one lane outside a race.
fn run_alone(scenario: &Scenario, setting: &Setting) -> (World, Fingerprint) {
    let overrides: Vec<_> =
        setting.sets.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
    let scenario = Scenario { expect: Default::default(), ..scenario.clone() };
    let mut world = World::new(&scenario.with(&overrides).unwrap()).unwrap();
    let mut fingerprint = Fingerprint::default();
    world.run(Time::NEVER, &mut fingerprint);
    (world, fingerprint)
}

/// Returns a lane for each queue, balance and placement policy, split into as many races as needed.
fn every_policy() -> Vec<Vec<Setting>> {
    let queues = Queue::TABLE.iter().map(|entry| format!("queue={}", entry.key));
    let balances =
        Balance::TABLE.iter().map(|entry| format!("balance={},binding=early", entry.key));
    let placements = Place::TABLE.iter().map(|entry| format!("place={},binding=late", entry.key));
    let mut all: Vec<_> = queues
        .chain(balances)
        .chain(placements)
        .map(|text| parse_setting(&text).unwrap())
        .collect();
    if !all.len().is_multiple_of(2) {
        all.push(parse_setting("as-is").unwrap());
    }
    // Split in pairs, so that no race has fewer than two lanes.
    all.chunks(2)
        .collect::<Vec<_>>()
        .chunks(LANE_COUNT_RANGE.end() / 2)
        .map(<[_]>::concat)
        .collect()
}

/// Returns one race whose lanes end at different times and make different random draws.
fn sample_policies() -> Vec<Vec<Setting>> {
    let lanes = [
        "as-is",
        "queue=srtf",
        "queue=round_robin",
        "balance=random,binding=early",
        "binding=late",
    ];
    vec![lanes.map(|text| parse_setting(text).unwrap()).to_vec()]
}

#[test]
fn every_lane_is_as_if_it_ran_alone() {
    // These scenarios are cut off at their end time, finish before it, or have none, in which case
    // lanes end at different times.
    let truncated =
        |key: &str| Scenario { until: Some(Time(12_000_000)), ..builtin::scenario(key).unwrap() };
    let with_few_tasks = |key: &str| {
        builtin::scenario(key)
            .unwrap()
            .with(&[("workload.0.limit", "60"), ("expect", "{}")])
            .unwrap()
    };

    for (key, scenario) in [
        ("playground", truncated("playground")),
        ("crash-and-recovery", truncated("crash-and-recovery")),
        ("three-regions", truncated("three-regions")),
        ("convoy-fcfs", builtin::scenario("convoy-fcfs").unwrap()),
        ("fast-and-slow-greedy", with_few_tasks("fast-and-slow-greedy")),
        ("sixteen-queues", with_few_tasks("sixteen-queues")),
    ] {
        let use_every_policy = key == "three-regions";
        for settings in if use_every_policy { every_policy() } else { sample_policies() } {
            let table = race(&scenario, &settings, 1);
            for (lane, setting) in table.lanes.iter().zip(&settings) {
                let (world, fingerprint) = run_alone(&scenario, setting);
                assert_eq!(lane.fingerprint, fingerprint.value(), "{key}: {}", setting.name);

                let metrics = world.metrics();
                let task_counts = world.tally();
                for (metric, estimate) in RACE_METRICS.iter().zip(&lane.metrics) {
                    let value = metric.measure(&world, &metrics, &task_counts);
                    assert_eq!(
                        estimate.map(|estimate| estimate.mean),
                        value,
                        "{key}: {} {}",
                        setting.name,
                        metric.key
                    );
                }
            }
        }
    }
}

#[test]
fn identical_lanes_never_diverge_and_none_is_best() {
    let scenario = builtin::scenario("bursts").unwrap();
    let table =
        race(&scenario, &[parse_setting("as-is").unwrap(), parse_setting("as-is").unwrap()], 2);
    let [first, second] = &table.lanes[..] else { panic!("two lanes") };
    assert_eq!(&first.metrics, &second.metrics);
    assert_eq!(first.fingerprint, second.fingerprint);
    assert!(!first.best.iter().chain(&second.best).any(|best| *best));
    // `paired` compares each task with the first lane's, and `parted` is the first divergence from
    // that lane.
    let paired = second.paired.unwrap();
    assert_eq!(paired.difference.interval, Some([0.0, 0.0]));
    assert_eq!(paired.faster, 0);
    assert_eq!(paired.slower, 0);
    assert_eq!(&first.first_difference, &None);
    assert_eq!(&second.first_difference, &None);
    assert_eq!(first.paired, None);
}

#[test]
fn paired_comparison_shows_the_convoy_effect() {
    let scenario = builtin::scenario("convoy-fcfs").unwrap();
    let table = race(&scenario, &settings(&["queue=fcfs,sjf"]), 1);
    assert_eq!([0, 1].map(|lane| metric_mean(&table, lane, "turnaround_mean")), [27.0, 13.0]);
    let paired = table.lanes[1].paired.unwrap();
    // P1 ends 6 s later, P2 and P3 end 24 s sooner.
    assert_eq!(paired.difference.mean, -14.0);
    assert_eq!(paired.faster, 2);
    let equally_fast = paired.alike;
    assert_eq!(equally_fast, 0);
    assert_eq!(paired.slower, 1);
    let divergence = table.lanes[1].first_difference.clone().unwrap();
    assert_eq!(divergence.difference.at, Time::ZERO);
    // `here` is this lane's action, and `first` the first lane's.
    assert_eq!(divergence.here.as_str(), "starts P2 on cpu");
    assert_eq!(divergence.first.as_str(), "starts P1 on cpu");
    let best = |key: &str| {
        RACE_METRICS
            .iter()
            .position(|metric| metric.key == key)
            .map(|index| table.lanes[1].best[index])
    };
    assert_eq!(best("turnaround_mean"), Some(true));
    assert_eq!(best("completed"), Some(false));
    assert_eq!(best("utilisation"), Some(false));
}

/// An input (a scripted or manual action) that replaces a policy is replayed in every lane, unless
/// that policy is the one under comparison.
#[test]
fn policy_change_input_does_not_override_the_raced_policy() {
    let base = builtin::scenario("shortest-remaining-time").unwrap();
    let with_input =
        base.with(&[("script", "[{at: 0.000001s, set_queue: fcfs}]"), ("expect", "{}")]).unwrap();
    let policies = ["fcfs", "sjf", "srtf"]
        .map(|key| Policies { queue: queue_policy(key), ..base.policies.clone() });
    for lanes in [settings_from_policies(&policies), settings(&["queue=fcfs,sjf,srtf"])] {
        let table = race(&with_input, &lanes, 1);
        let means = [0, 1, 2]
            .map(|lane| (metric_mean(&table, lane, "turnaround_mean") * 10.0).round() / 10.0);
        assert_eq!(means, [15.3, 14.3, 13.0]);
    }
}

#[test]
fn pairing_narrows_the_confidence_interval() {
    let scenario = Scenario::parse(
        "version: 1\nnodes: [{}]\nworkload: [{arrivals: {poisson: {rate: 0.7}}, service: {exponential: {mean: 1s}}, limit: 400}]",
    )
    .unwrap();
    let table = race(&scenario, &settings(&["queue=fcfs,srtf"]), 20);
    assert_eq!(table.seeds, 20);
    let width = |interval: Option<[f64; 2]>| interval.map(|[low, high]| high - low).unwrap();
    // Metric 2 is the mean turnaround.
    let mean = |lane: usize| table.lanes[lane].metrics[2].unwrap();
    let paired = table.lanes[1].paired.unwrap().difference;
    assert!(
        (mean(1).mean - mean(0).mean - paired.mean).abs() < 1e-9,
        "all tasks are done in both lanes"
    );
    assert!(paired.is_significant(), "{paired:?}");
    assert!(paired.mean < 0.0, "{paired:?}");
    // Without common random numbers the variances would add up.
    assert!(width(paired.interval) < width(mean(0).interval), "{paired:?} {:?}", mean(0));
}

#[test]
fn lanes_with_other_tasks_are_refused() {
    let scenario = builtin::scenario("single-queue").unwrap();
    let error_message = |text: &str| {
        let settings = [parse_setting("as-is").unwrap(), parse_setting(text).unwrap()];
        Race::from_config(&scenario, &settings, 1)
            .err()
            .map(|error| error.to_string())
            .unwrap_or_default()
    };
    for path in ["workload.0.limit=5", "seed=7", "until=5s"] {
        let top = path.split(['.', '=']).next().unwrap();
        let message = error_message(path);
        assert!(message.starts_with("lane "), "{message}");
        assert!(
            message.contains(&format!("{top}: the lanes of a race have the same tasks")),
            "{message}"
        );
    }
    assert_eq!(
        error_message("queue=sjff").split(": expected").next(),
        Some("lane sjff: policies.queue: there is no queue policy \"sjff\"")
    );
    let many = vec![parse_setting("as-is").unwrap(); 7];
    for settings in [&many[..1], &many[..]] {
        let message = Race::from_config(&scenario, settings, 1).err().unwrap().to_string();
        assert_eq!(message, format!("a race has 2 to 6 lanes, not {}", settings.len()));
    }
    assert_eq!(
        Race::from_config(&scenario, &many[..2], 0).err().unwrap().to_string(),
        "a race has 1 to 1000 seeds, not 0"
    );
}

#[test]
fn a_load_of_rho_keeps_the_nodes_busy_rho_of_the_time() {
    let scenario = Scenario::parse(
        "version: 1\nnodes: [{speed: 2}, {count: 2, cpu: 1}]\npolicies: {binding: late}\nuntil: 5000s
workload:
  - {arrivals: {poisson: {rate: 5}}, service: {exponential: {mean: 1s}}}
  - {arrivals: {bursty: {rate: 5, on: 1s, off: 4s}}, service: {uniform: {low: 0s, high: 1s}}}",
    )
    .unwrap();
    for rho in [0.2, 0.5, 0.8] {
        let mut world =
            World::new(&switchyard_session::race::scale_to_load(&scenario, rho).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        // The work done, over what could have been done: utilisation with each node counted by its
        // speed.
        let view = world.view();
        let done: f64 = view.workers.iter().map(|worker| worker.utilisation * worker.speed).sum();
        assert!((done / 4.0 / rho - 1.0).abs() < 0.05, "{rho}: {}", done / 4.0);
    }
}

#[test]
fn one_fast_server_loses_to_two_slow_ones_at_high_load_when_work_varies_much() {
    let scenario = Scenario::parse(
        "version: 1\nnodes: [{speed: 2}]\npolicies: {binding: late}
workload: [{arrivals: {poisson: {rate: 1}}, service: {hyperexponential: {p: 0.95, mean1: 500ms, mean2: 10500ms}}, limit: 3000}]",
    )
    .unwrap();
    let settings = settings(&["nodes=[{speed: 2}],[{count: 2}]"]);
    let mut sweep =
        Sweep::new(&scenario, &settings, parse_loads("0.1..0.9/5").unwrap(), 4).unwrap();
    while !sweep.advance(1_000).unwrap() {}
    let curves = sweep.curves();
    assert_eq!(curves.winners(TurnaroundStatistic::Mean), [0, 1, 1, 1, 1].map(Some), "{curves:?}");
    let crossings = curves.crossings(TurnaroundStatistic::Mean);
    assert_eq!(crossings.len(), 1);
    let is_significant = crossings[0].clear;
    assert!(is_significant, "{crossings:?}");
    assert!((0.1..=0.3).contains(&crossings[0].rho), "{crossings:?}");
    // All lanes and loads use common random numbers, so sweeping the load 0.5 alone gives the same
    // point.
    let again = Sweep::new(&scenario, &settings, vec![0.5], 4).map(|mut sweep| {
        while !sweep.advance(u64::MAX).unwrap() {}
        sweep.curves().points[0].clone()
    });
    assert_eq!(again.unwrap(), curves.points[2]);
}

#[test]
fn a_sweep_needs_a_load_to_change() {
    let error_message = |key: &str| {
        let scenario = builtin::scenario(key).unwrap();
        Sweep::new(&scenario, &settings(&["queue=fcfs,sjf"]), vec![0.5], 1)
            .err()
            .unwrap()
            .to_string()
    };
    assert_eq!(
        error_message("convoy-fcfs"),
        "workload.0: the tasks of this source are written out, and only drawn arrivals have a rate to change"
    );
    assert_eq!(
        error_message("first-election"),
        "workload: there are no tasks, so there is no load to change"
    );
}

/// Generates a scenario with one worker and a random list of tasks.
fn single_worker_scenario() -> impl Strategy<Value = String> {
    let task = (0..30_000_u32, 0..9_000_u32);
    proptest::collection::vec(task, 1..25).prop_map(|tasks| {
        let mut text = "version: 1\nnodes: [{}]\nworkload:\n  - tasks:\n".to_owned();
        for (arrival, work) in tasks {
            writeln!(text, "      - {{arrival: {arrival}ms, work: {work}ms}}").unwrap();
        }
        text
    })
}

/// Generates a small scenario with random and listed tasks, deadlines, tenants, latency and loss,
/// and optionally random faults and a replicated control plane.
fn any_system() -> impl Strategy<Value = String> {
    let control = prop_oneof![Just(""), Just("control: {raft: {nodes: 3}}\n")];
    let queue_limit = prop_oneof![
        Just(""),
        Just("policies: {queue_limit: 3, detect: {heartbeat: 500ms, timeout: 2s}}\n")
    ];
    let faults = prop_oneof![Just(""), Just("faults: {until: 15s, random: {worker_crash: 0.2}}\n")];
    (any::<u64>(), 1..5_u32, 1..40_u32, control, queue_limit, faults).prop_map(
        |(seed, nodes, rate, control, policies, faults)| {
            format!(
                "version: 1
seed: {seed}
until: 20s
nodes: [{{count: {nodes}, cpu: 2}}]
{control}{policies}{faults}network: {{latency: {{uniform: {{low: 1ms, high: 9ms}}}}, loss: 0.02}}
workload:
  - {{arrivals: {{poisson: {{rate: {}}}}}, service: {{lognormal: {{mean: 300ms, sigma: 1}}}}, deadline: 1s, tenant: a}}
  - {{arrivals: {{bursty: {{rate: 20, on: 300ms, off: 2s}}}}, service: {{fixed: 100ms}}, priority: 2, cpu: 2, tenant: b}}
  - {{class: listed, tasks: [{{arrival: 3s, work: 4s}}, {{arrival: 3s, work: 1s}}]}}
script: [{{at: 5s, submit: {{class: listed, count: 5, work: 200ms}}}}]
",
                f64::from(rate) / 10.0
            )
        },
    )
}

proptest! {
    #![proptest_config(Config { cases: 60, failure_persistence: None, rng_seed: RngSeed::Fixed(4), ..Config::default() })]

    /// Schrage (1968) proves the first inequality. The second holds because the k-th departure
    /// under FCFS is never sooner than under SJF, as both servers have done the same work at any
    /// time.
    #[test]
    fn srpt_is_never_behind_sjf_nor_sjf_behind_fcfs(text in single_worker_scenario()) {
        let scenario = Scenario::parse(&text).unwrap();
        let table = race(&scenario, &settings(&["queue=srtf,sjf,fcfs"]), 1);
        let [srpt, sjf, fcfs] = [0, 1, 2].map(|lane| metric_mean(&table, lane, "turnaround_mean"));
        prop_assert!(srpt <= sjf && sjf <= fcfs, "{srpt} {sjf} {fcfs}\n{text}");
    }
}

proptest! {
    #![proptest_config(Config { cases: 24, failure_persistence: None, rng_seed: RngSeed::Fixed(4), ..Config::default() })]

    #[test]
    fn a_lane_runs_the_policy_that_it_names_whatever_was_chosen_by_hand(
        indices in proptest::array::uniform3(0..Queue::TABLE.len()),
        millis in 1..20_000_u32,
    ) {
        let [first, second, by_hand] = indices.map(|index| Queue::TABLE[index].key);
        let plain = builtin::scenario("shortest-remaining-time").unwrap();
        let changed = plain.with(&[("script", &format!("[{{at: {millis}ms, set_queue: {by_hand}}}]"))]).unwrap();
        let lanes = [first, second].map(|key| parse_setting(&format!("queue={key}")).unwrap());
        let fingerprints = |scenario| race(scenario, &lanes, 1).lanes.iter().map(|lane| lane.fingerprint).collect::<Vec<_>>();
        prop_assert_eq!(fingerprints(&changed), fingerprints(&plain));
    }

    /// The policy that a lane sets is still in force at the end, whatever the inputs replace.
    /// Inputs do apply to policies in which the lanes do not differ, or which a lane does not set.
    #[test]
    fn a_lane_runs_under_the_policies_that_it_sets(
        lanes in proptest::collection::vec((0..Queue::TABLE.len(), 0..Balance::TABLE.len()), 2..5),
        by_hand in (0..Queue::TABLE.len(), 0..Balance::TABLE.len()),
    ) {
        let keys = |(queue, balance): (usize, usize)| (Queue::TABLE[queue].key, Balance::TABLE[balance].key);
        let (queue_by_hand, balance_by_hand) = keys(by_hand);
        let scenario = Scenario::parse(&format!(
            "version: 1\nnodes: [{{count: 2}}]\nworkload: [{{tasks: [{{work: 1s}}, {{work: 2s, arrival: 2s}}]}}]\n\
             script: [{{at: 1s, set_queue: {queue_by_hand}}}, {{at: 1s, set_balance: {balance_by_hand}}}]\n"
        )).unwrap();
        let policies: Vec<_> = lanes.iter().map(|lane| {
            let (queue_key, balance_key) = keys(*lane);
            Policies { queue: queue_policy(queue_key), balance: BalancePolicy::new(balance_key).unwrap(), ..Policies::default() }
        }).collect();
        let same_queue = lanes.iter().all(|lane| lane.0 == lanes[0].0);
        let same_balance = lanes.iter().all(|lane| lane.1 == lanes[0].1);
        for (lane, raced) in lanes.iter().zip(race_lanes(&scenario, &settings_from_policies(&policies)).unwrap()) {
            let mut world = World::new(&raced.scenario).unwrap();
            world.run(Time::NEVER, &mut ());
            let view = world.view();
            let expected = keys((if same_queue { by_hand.0 } else { lane.0 }, if same_balance { by_hand.1 } else { lane.1 }));
            prop_assert_eq!((view.queue_policy.key, view.balance_policy.key), expected);
        }
    }

    /// A race fails as soon as its lanes' tasks differ, so finishing proves that they are the same.
#[test]
fn all_lanes_of_any_system_have_the_same_tasks(text in any_system(), race_index in 0..100_usize) {
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let races = every_policy();
        let settings = &races[race_index % races.len()];
        let table = race(&scenario, settings, 1);
        prop_assert_eq!(&table, &race(&scenario, settings, 1));
        let last = settings.len() - 1;
        let (_, fingerprint) = run_alone(&scenario, &settings[last]);
        prop_assert_eq!(table.lanes[last].fingerprint, fingerprint.value());
    }
}

#[test]
fn parallel_and_sequential_runs_give_the_same_results() {
    let scenario = builtin::scenario("single-queue")
        .unwrap()
        .with(&[("workload.0.limit", "300"), ("expect", "{}")]);
    let scenario = scenario.unwrap();
    let settings = settings(&["queue=fcfs,sjf"]);
    let run_parallel = |seeds| {
        Race::from_config(&scenario, &settings, seeds)
            .unwrap()
            .run_to_end(&|share| assert!(share <= 1.0))
            .unwrap()
    };
    assert_eq!(run_parallel(5), race(&scenario, &settings, 5));

    let sweep =
        || Sweep::new(&scenario, &settings, parse_loads("0.5,0.7,0.9").unwrap(), 3).unwrap();
    let mut sequential = sweep();
    while !sequential.advance(97).unwrap() {}
    assert_eq!(sweep().run_to_end(&|_| ()).unwrap(), sequential.curves());
}
