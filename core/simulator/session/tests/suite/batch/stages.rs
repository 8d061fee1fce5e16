//! Tests of map, shuffle and reduce stages: locality, skew, stragglers and speculative copies.

use super::{Run, built_in, parse};
use switchyard_session::race::{Race, parse_setting};
use switchyard_trace::trace::JobEvent;

#[test]
fn a_reducer_fetches_the_output_of_other_nodes_and_its_part_follows_the_skew() {
    let run = |skew: f64| {
        Run::to_end(&parse(&format!(
            "nodes: [{{count: 4}}]
network: {{bandwidth: 10}}
batch:
  jobs:
    - name: j
      stages:
        - {{name: map, tasks: 8, service: {{fixed: 10s}}, output: 20}}
        - {{name: reduce, tasks: 2, service: {{fixed: 30s}}, skew: {skew}}}"
        )))
    };
    // The maps run in two waves and output 160 units. A reducer needs half, of which three quarters
    // are remote: 6 s.
    assert_eq!(run(0.0).metric("makespan"), 20.0 + 6.0 + 30.0);
    // The partitions are in the ratio 1 to 1/2, so the first has 4/3 of the mean size.
    assert!((run(1.0).metric("makespan") - (20.0 + 36.0 * 4.0 / 3.0)).abs() < 0.001);
}

#[test]
fn delay_scheduling_improves_data_locality() {
    let locality = |wait: &str| {
        let jobs = (0..40).map(|job| {
            format!("{{name: j{job}, stages: [{{name: map, tasks: 4, service: {{uniform: {{low: 5s, high: 15s}}}}, input: {{size: 128}}}}]}}")
        });
        let jobs = jobs.collect::<Vec<_>>().join(", ");
        let text = format!(
            "nodes: [{{count: 20}}]\nnetwork: {{bandwidth: 25}}\nbatch: {{locality_wait: {wait}, jobs: [{jobs}]}}"
        );
        let run = Run::to_end(&parse(&text));
        let fetches = run
            .events()
            .filter(|(_, event)| matches!(event, JobEvent::InputFetching { shuffle: false, .. }));
        assert_eq!(fetches.count() as f64, (160.0 * (1.0 - run.metric("batch.locality"))).round());
        run.metric("batch.locality")
    };
    assert!(locality("0s") < 0.6, "{} and {}", locality("0s"), locality("10s"));
    assert!(locality("10s") > 0.9, "{} and {}", locality("0s"), locality("10s"));
}

#[test]
fn speculative_copies_cut_the_makespan() {
    // The scenario's summary quotes this makespan for the run without speculation.
    assert_eq!(
        Run::to_end(&built_in("mapreduce", &[("batch.speculate", "false")]))
            .metric("makespan")
            .round(),
        362.0
    );

    let mut ratios = Vec::new();
    for seed in 1..=20 {
        let seed = seed.to_string();
        let run = |speculate| {
            Run::to_end(&built_in(
                "mapreduce",
                &[("seed", &seed), ("until", "1h"), ("batch.speculate", speculate)],
            ))
        };
        let with_copies = run("true");
        let without_copies = run("false");

        // Each of the 76 tasks counts once, whichever copy did it.
        assert_eq!(with_copies.view.tally.completed, 76, "seed {seed}");
        assert_eq!(
            with_copies.view.tally.rejected,
            u64::from(with_copies.batch().copies),
            "seed {seed}"
        );
        assert_eq!(without_copies.batch().copies, 0);
        assert_eq!(without_copies.batch().wasted, 0.0);
        ratios.push(with_copies.metric("makespan") / without_copies.metric("makespan"));
    }

    ratios.sort_by(f64::total_cmp);
    println!(
        "makespan with copies over that without: {:.2} ({:.2} to {:.2})",
        ratios[10], ratios[0], ratios[19]
    );
    assert!(ratios[10] < 0.65);
    assert!(ratios[19] < 1.05);
}

/// Runs eight one-minute tasks on ten nodes, with speculative execution.
fn run_with_speculation(stage: &str, script: &str) -> Run {
    Run::to_end(&parse(&format!(
        "until: 1h
nodes: [{{count: 10}}]
script: [{script}]
batch: {{speculate: true, late: {{min_age: 30s}}, jobs: [{{name: j, stages: [{{tasks: 8, service: {{fixed: 60s}}{stage}}}]}}]}}"
    )))
}

#[test]
fn speculation_helps_with_faulty_nodes_but_not_with_skewed_data() {
    assert_eq!(run_with_speculation("", "").batch().copies, 0);
    for fault in ["slow: {node: w1, factor: 0.1}", "pause: w1", "crash: w1"] {
        let run = run_with_speculation("", &format!("{{at: 1s, {fault}}}"));
        assert_eq!(run.metric("jobs.j.turnaround"), 90.0, "{fault}");
        assert_eq!(run.batch().copies_won, 1, "{fault}");
    }
    let skewed = run_with_speculation(", skew: 1.5", "");
    assert!(skewed.batch().copies > 0);
    assert!(skewed.batch().copies_won == 0);
    assert!(skewed.batch().wasted > 60.0);
}

/// A race runs one scenario under several settings, its lanes.
#[test]
fn lanes_of_a_race_may_differ_in_rules_but_not_in_jobs() {
    let scenario = built_in("mapreduce", &[]);
    let race = |other| {
        Race::from_config(&scenario, &["as-is", other].map(|lane| parse_setting(lane).unwrap()), 1)
    };
    let mut copies = race("batch.speculate=false").unwrap();
    while !copies.advance(10_000).unwrap() {}
    assert_eq!(race("batch.jobs.0.stages.0.tasks=3").err().unwrap().problem.path, "batch.jobs");
}
