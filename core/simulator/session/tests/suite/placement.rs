//! Tests of placement policies: no node is ever overcommitted, every task is eventually placed, and
//! the policies differ as expected.

use switchyard_base::clock::Time;
use switchyard_base::policy::Family;
use switchyard_policies::place::Place;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{
    CandidateId, CandidateVerdict, DecisionReason, EventKind, Rule, Trace,
};
use switchyard_world::view::View;
use switchyard_world::world::World;

fn placement_policy_keys() -> impl Iterator<Item = &'static str> {
    Place::TABLE.iter().map(|entry| entry.key)
}

fn run(text: &str) -> (View, Trace) {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world.view(), trace)
}

/// Returns a scenario with tasks of three sizes, nodes that crash and restart, and a control plane
/// that loses its leader.
fn busy_scenario(policy: &str, seed: u64) -> String {
    format!(
        "
version: 1
seed: {seed}
until: 90s
control: {{raft: {{nodes: 3}}}}
nodes:
  - {{name: big, cpu: 8, memory: 16}}
  - {{name: small, count: 3, cpu: 2, memory: 4, speed: 1.5}}
policies: {{binding: late, place: {policy}, detect: {{heartbeat: 200ms, timeout: 700ms}}}}
workload:
  - {{class: web, cpu: 0.5, memory: 1, arrivals: {{poisson: {{rate: 4}}}}, service: {{exponential: {{mean: 500ms}}}}, end: 40s}}
  - {{class: batch, cpu: 2, memory: 1, arrivals: {{poisson: {{rate: 1}}}}, service: {{exponential: {{mean: 2s}}}}, end: 40s}}
  - {{class: wide, cpu: 6, memory: 8, arrivals: {{poisson: {{rate: 0.1}}}}, service: {{fixed: 2s}}, end: 40s}}
faults: {{random: {{crash: 0.2}}, until: 30s, length: 3s}}
"
    )
}

#[test]
fn every_task_is_done_and_no_node_overfull_under_every_rule() {
    for policy in placement_policy_keys() {
        for seed in 0..4 {
            let scenario = Scenario::parse(&busy_scenario(policy, seed)).unwrap();
            let mut world = World::new(&scenario).unwrap();
            while world.next_time().is_some_and(|at| at < Time(90_000_000)) {
                let to = world.now() + switchyard_base::clock::Duration::from_millis(700);
                world.run(to, &mut ());
                for worker in world.view().workers {
                    let is_overcommitted = worker
                        .used
                        .iter()
                        .zip(worker.capacity)
                        .any(|(used, capacity)| *used > capacity + 1e-9);
                    assert!(
                        !is_overcommitted,
                        "{policy} {seed}: {} holds {:?}",
                        worker.name, worker.used
                    );
                }
            }

            let task_counts = world.tally();
            assert_eq!(
                task_counts.completed, task_counts.arrived,
                "{policy}, seed {seed}: {task_counts:?}"
            );
            assert_eq!(world.violation(), None, "{policy}, seed {seed}: {task_counts:?}");
        }
    }
}

#[test]
fn decision_records_feasible_nodes_and_their_scores() {
    let (_, trace) = run(&busy_scenario("best_fit", 1));
    let mut ruled_out = 0;
    let mut seen = 0;
    for event in trace.iter() {
        let EventKind::TaskAssigned { node, why: reason, .. } = event.kind else { continue };
        let Rule::Place(_) = reason.rule else { continue };
        seen += 1;
        let candidates: Vec<_> = trace.candidates(event.seq).collect();
        assert_eq!(candidates[0].who, CandidateId::Node(node));
        assert_eq!(candidates[0].verdict, CandidateVerdict::Chosen);
        for other in &candidates[1..] {
            match other.verdict {
                // The node was eligible but passed over.
                CandidateVerdict::Passed => assert!(
                    other.score >= candidates[0].score,
                    "the least is left on the chosen one"
                ),
                _ => ruled_out += 1,
            }
        }
    }
    assert!(seen > 50, "{seen} decisions, {ruled_out} nodes ruled out");
    assert!(ruled_out > 10, "{seen} decisions, {ruled_out} nodes ruled out");
}

/// Runs `policy` and returns how many decisions reported a bound (a score that no placement can
/// beat), and how many of those were proved optimal.
fn count_bounded_and_proved_decisions(policy: &str) -> (u32, u32) {
    let scenario = switchyard_session::builtin::scenario("widths-linear-relaxation").unwrap();
    let text = serde_json::to_string(&scenario).unwrap().edited("linear_relaxation", policy);
    let (_, trace) = run(&text);

    let mut seen = 0;
    let mut proved = 0;
    for event in trace.iter() {
        let EventKind::TaskAssigned {
            node, why: DecisionReason { rule: Rule::Place(_), .. }, ..
        } = event.kind
        else {
            continue;
        };
        let candidates: Vec<_> = trace.candidates(event.seq).collect();
        let chosen = candidates[0];
        let bound = candidates[1];
        assert_eq!(chosen.who, CandidateId::Node(node), "{policy}");
        assert_eq!(chosen.verdict, CandidateVerdict::Chosen, "{policy}");
        assert_eq!(bound.who, CandidateId::Bound, "{policy}");

        let reached = chosen.score == bound.score;
        assert_eq!(
            bound.verdict,
            if reached { CandidateVerdict::Proved } else { CandidateVerdict::Unproved },
            "{policy}"
        );
        let within = if policy == "knapsack" {
            chosen.score <= bound.score
        } else {
            chosen.score >= bound.score
        };
        assert!(within, "{policy}: {} and {}", chosen.score, bound.score);

        seen += 1;
        proved += u32::from(reached);
    }
    (seen, proved)
}

#[test]
fn optimising_policies_report_a_bound_and_whether_it_is_reached() {
    for policy in ["knapsack", "vector_packing", "generalized_assignment", "min_cost"] {
        let (seen, proved) = count_bounded_and_proved_decisions(policy);
        assert!(seen > 100, "{policy}: {proved} of {seen} proved");
        assert!(proved == seen, "{policy}: {proved} of {seen} proved");
    }
    let (seen, proved) = count_bounded_and_proved_decisions("linear_relaxation");
    assert!(proved > 10, "linear_relaxation: {proved} of {seen} proved");
    assert!(proved < seen, "linear_relaxation: {proved} of {seen} proved");
}

/// Runs two small tasks and then a large one on two nodes. Each node has memory for two small tasks
/// or one large one.
fn run_fragmentation(policy: &str) -> View {
    run(&format!(
        "
version: 1
nodes: [{{count: 2, cpu: 8, memory: 8}}]
policies: {{binding: late, place: {policy}}}
workload:
  - class: small
    tasks:
      - {{work: 10s, memory: 4, cpu: 1}}
      - {{arrival: 1s, work: 10s, memory: 4, cpu: 1}}
  - class: large
    tasks: [{{arrival: 2s, work: 1s, memory: 8, cpu: 1}}]
"
    ))
    .0
}

#[test]
fn packing_leaves_capacity_for_a_large_task_but_spreading_does_not() {
    let wait = |policy| {
        let view = run_fragmentation(policy);
        let task_classes = &view.classes;
        task_classes.iter().find(|class| class.name == "large").unwrap().metrics.wait.max
    };
    for (policy, expected) in
        [("first_fit", 0.0), ("best_fit", 0.0), ("next_fit", 0.0), ("worst_fit", 8.0)]
    {
        assert_eq!(wait(policy), expected, "{policy}");
    }
}

/// Returns the makespan of a ten-task graph shaped like the one in Topcuoglu's figure, on a slow, a
/// normal and a fast node, with data transfers.
fn graph_makespan(policy: &str) -> f64 {
    let view = run(&format!(
        "
version: 1
nodes: [{{speed: 0.5}}, {{}}, {{speed: 2}}]
network: {{bandwidth: 1}}
policies: {{binding: late, place: {policy}}}
workload:
  - class: jobs
    tasks:
      - {{name: t1, work: 13s, output: 2}}
      - {{name: t2, work: 17s, output: 3, after: [t1]}}
      - {{name: t3, work: 14s, output: 4, after: [t1]}}
      - {{name: t4, work: 12s, output: 5, after: [t1]}}
      - {{name: t5, work: 11s, output: 2, after: [t1]}}
      - {{name: t6, work: 13s, output: 3, after: [t1]}}
      - {{name: t7, work: 11s, output: 2, after: [t3]}}
      - {{name: t8, work: 10s, output: 2, after: [t2, t4, t6]}}
      - {{name: t9, work: 16s, output: 3, after: [t2, t4, t5]}}
      - {{name: t10, work: 14s, after: [t7, t8, t9]}}
"
    ))
    .0;
    assert_eq!(view.tally.completed, 10, "{policy}");
    view.metrics.makespan
}

#[test]
fn heft_and_cpop_beat_first_fit_on_a_task_graph() {
    let first_fit = graph_makespan("first_fit");
    for policy in ["heft", "cpop"] {
        assert!(
            graph_makespan(policy) < 0.9 * first_fit,
            "{policy}: {} against {first_fit}",
            graph_makespan(policy)
        );
    }
}

#[test]
fn placement_with_early_binding_is_an_error_that_suggests_late_binding() {
    let error =
        Scenario::parse("version: 1\nnodes: [{}]\npolicies: {place: best_fit}\nworkload: []")
            .unwrap_err();
    assert!(error.to_string().contains("best_fit chooses among nodes with room"), "{error}");
    assert!(error.to_string().contains("binding: late"), "{error}");
}
