//! Runs that have to finish: a backlog at the gateway, tasks beside containers, a lease that
//! lapses.

use super::{run, run_with_sink, summary_text};
use switchyard_base::policy::Family as _;
use switchyard_policies::place::Place;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Fingerprint, Sink};

/// Returns a scenario in which 2 control nodes are down from 1 s until `outage` seconds, while
/// `tasks` tasks arrive at 5,000 per second from 1.1 s on.
fn backlog_scenario(control: &str, [outage, until]: [u32; 2], tasks: u32) -> String {
    format!(
        "until: {until}s
control: {control}
nodes: [{{count: 8, cpu: 4}}]
workload: [{{arrivals: {{deterministic: {{every: 200us}}}}, service: {{fixed: 1ms}}, start: 1100ms, limit: {tasks}}}]
script: [{{at: 1s, crash: n1}}, {{at: 1s, crash: n2}}, {{at: {outage}s, restart: n1}}, {{at: {outage}s, restart: n2}}]"
    )
}

#[test]
fn a_backlog_beyond_the_window_is_recorded_after_an_outage() {
    // The gateway forwards clients' tasks to the leader. Its window limits the unconfirmed ones.
    for control in ["raft", "primary_backup"] {
        let tally = run(&backlog_scenario(control, [2, 5], 9_000)).tally();
        assert_eq!(tally.completed, 9_000, "{control}");
        let refused_as_stale = tally.fenced;
        assert_eq!(refused_as_stale, 0, "{control}");
    }
}

#[test]
fn the_gateway_repeats_no_more_than_its_window() {
    let steps = |tasks| run(&backlog_scenario("raft", [4, 3], tasks)).steps();
    // Each of the further tasks arrives and reaches the gateway, and costs nothing else.
    assert_eq!(steps(9_000) - steps(6_000), 2 * 3_000);
}

#[test]
fn a_disk_that_falls_behind_commits_in_groups_and_its_leader_stays() {
    let view = run("until: 3s\ncontrol: {raft: {sync: 2ms}}\nnodes: [{count: 4}]
workload: [{arrivals: {poisson: {rate: 1000}}, service: {fixed: 1ms}, start: 1s, limit: 1000}]")
    .view();
    assert_eq!(view.tally.completed, 1_000);
    let leaders_elected = view.control_tally.offices;
    assert_eq!(leaders_elected, 1);
}

#[test]
fn a_disk_that_a_fault_slows_down_for_a_moment_still_syncs_one_write_after_the_other() {
    let completed = |until| {
        let view = run(&format!(
            "until: {until}\ncontrol: {{raft: {{nodes: 1, sync: 1ms}}}}\nnodes: [{{count: 10}}]
workload: [{{arrivals: {{deterministic: {{every: 10ms}}}}, service: {{fixed: 1ms}}, start: 1100ms, limit: 10}}]
script: [{{at: 1s, slow_disk: {{node: n1, sync: 100ms}}}}]"
        ));
        view.view().tally.completed
    };
    // Each of 10 tasks takes 3 writes of 100 ms.
    assert!(completed("3s") < 10);
    assert_eq!(completed("10s"), 10);
}

/// The gateway resubmits each task every 400 ms to a leader that has lost its followers.
#[test]
fn a_congested_leader_gives_a_repeated_command_no_second_entry() {
    let view = run("until: 5s\ncontrol: {raft: {check_quorum: false}}\nnodes: [{count: 1}]
workload: [{arrivals: {deterministic: {every: 100us}}, service: {fixed: 1ms}, start: 1100ms, limit: 2000}]
script: [{at: 1s, crash: follower}, {at: 1s, crash: follower}]")
    .view();
    assert_eq!(view.control.iter().map(|node| node.replica.last_index.0).max(), Some(2_001));
}

/// Returns a scenario with one container, a task `first` that runs for 10 s, and a task `second`
/// that arrives at 1 s. Callers add a second container through `extra_yaml`.
fn container_and_tasks_scenario(nodes: &str, queue: &str, extra_yaml: &str) -> String {
    format!(
        "until: 10m
nodes: {nodes}
services: [{{name: web, replicas: 1, requests: {{cpu: 1}}}}]
policies: {{queue: {queue}, balance: least_connections}}
workload:
  - {{class: reports, tasks: [{{name: first, work: 10s}}, {{name: second, arrival: 1s, work: 20s}}]}}
{extra_yaml}"
    )
}

#[test]
fn requests_do_not_wait_behind_a_task_that_does_not_fit() {
    let extra_yaml = "  - {class: web, arrivals: {deterministic: {every: 1s}}, service: {fixed: 900ms}, limit: 60}
autoscale: {services: [{service: web, class: web, max: 2, target: 50, every: 5s, down: {window: 30s}}]}";
    for queue in ["fcfs", "sjf", "round_robin", "easy", "processor_sharing"] {
        let view = run(&container_and_tasks_scenario("[{cpu: 2}]", queue, extra_yaml)).view();
        let requests = &view.classes.iter().find(|class| class.name == "web").unwrap().metrics;
        assert_eq!(view.tally.completed, 62, "{queue}");
        assert!((requests.turnaround.max - 0.9).abs() < 1e-6, "{queue}: {:?}", requests.turnaround);
    }
}

#[test]
fn task_displaced_by_a_container_moves_to_another_node() {
    let extra_yaml =
        "script: [{at: 5s, scale: {service: web, replicas: 2}}, {at: 30s, add_node: {cpu: 1}}]";
    for queue in ["fcfs", "easy", "conservative", "processor_sharing"] {
        let world = run(&container_and_tasks_scenario("[{cpu: 2}]", queue, extra_yaml));
        assert_eq!(world.tally().completed, 2, "{queue}");
        assert!(world.view().workers[1].finished > 0, "{queue}");
    }
}

#[test]
fn where_processors_are_shared_no_task_goes_to_a_node_that_containers_fill() {
    let world = run("until: 1m
nodes: [{name: full, cpu: 2}, {name: free, cpu: 1}]
services: [{name: web, replicas: 1, requests: {cpu: 2}}]
policies: {binding: late, queue: processor_sharing}
workload: [{arrivals: {deterministic: {every: 2s}}, service: {fixed: 1s}, limit: 4}]");
    assert_eq!(
        world.view().workers.iter().map(|worker| worker.finished).collect::<Vec<_>>(),
        [0, 4]
    );
}

#[test]
fn primary_with_a_lapsing_lease_counts_as_one_leader_and_detects_a_crash() {
    for detect in ["{heartbeat: 1s, timeout: 4s}", "phi_accrual", "chen", "swim"] {
        let world = run(&format!(
            "until: 1m
control: primary_backup
nodes: [{{count: 3}}]
network: {{latency: {{uniform: {{low: 20ms, high: 60ms}}}}}}
workload: [{{arrivals: {{deterministic: {{every: 1s}}}}, service: {{fixed: 300ms}}, limit: 30}}]
policies: {{detect: {detect}}}
script: [{{at: 10s, crash: w1}}]"
        ));
        let view = world.view();
        let progress = world.progress();
        assert_eq!(view.tally.completed, 30, "{detect}");
        assert!(view.control_tally.offices <= view.control_tally.term, "{detect}");
        let resumptions_after_lapse = progress.renewals;
        assert!(resumptions_after_lapse > 100, "{detect}");
        let [second, third] = [1, 2].map(|index| view.workers[index].finished);
        assert!(second.abs_diff(third) <= 3, "{detect}: round robin goes on, {second} and {third}");
    }
}

/// During the cut the worker contacts followers, which send it more redirects than it is willing to
/// follow.
#[test]
fn a_worker_finds_the_leader_after_a_long_cut() {
    let world =
        run("until: 10s\ncontrol: raft\nnodes: [{count: 1}]\npolicies: {detect: {heartbeat: 100ms, timeout: 300ms}}
workload: [{tasks: [{arrival: 7s, work: 1s}]}]
script: [{at: 1s, cut: {from: w1, to: leader}}, {at: 5s, heal: all}]");
    assert_eq!(world.tally().completed, 1);
}

/// The leader crashes at each millisecond around the rejection of `b`, on which `c` depends.
#[test]
fn a_new_leader_rejects_what_waits_for_a_rejected_task() {
    for millis in 1_000..1_016 {
        let world = run(&format!(
            "until: 6s\ncontrol: raft\nnodes: [{{count: 1}}]\npolicies: {{queue_limit: 0}}
workload: [{{tasks: [{{name: a, work: 3s}}, {{name: b, arrival: 1s, work: 1s}}, {{name: c, work: 1s, after: [b]}}]}}]
script: [{{at: {millis}ms, crash: leader}}]"
        ));
        assert_eq!(world.tally().completed, 1, "{millis} ms");
        assert_eq!(world.tally().rejected, 2, "{millis} ms");
    }
}

/// The new leader resends its assignment of the container before it learns of the restart.
#[test]
fn a_container_that_was_taken_from_a_restarted_worker_does_not_stay_there() {
    let world =
        run("until: 8s\ncontrol: raft\nnodes: [{cpu: 2}]\nservices: [{name: web, replicas: 2, requests: {cpu: 1}}]
script: [{at: 2s, crash: leader}, {at: 2s, crash: w1}, {at: 2010ms, restart: w1}, {at: 2010ms, drain: w1}]");
    let [cpu_used, ..] = world.view().workers[0].used;
    assert_eq!(cpu_used, 0.0);
}

#[test]
fn no_placement_rule_waits_for_a_node_that_containers_fill() {
    for placement_rule in Place::TABLE {
        let world = run(&format!(
            "until: 1m\nnodes: [{{cpu: 2, speed: 4}}, {{cpu: 1}}]\nservices: [{{name: web, replicas: 1, requests: {{cpu: 2}}}}]
policies: {{binding: late, place: {}}}\nworkload: [{{tasks: [{{name: a, work: 1s}}, {{name: b, work: 2s, after: [a]}}]}}]",
            placement_rule.key
        ));
        assert_eq!(world.tally().completed, 2, "{}", placement_rule.key);
    }
}

/// The Erlang B formula gives 2/5 for 2 servers and a load of 2.
#[test]
fn rejection_rate_without_a_queue_matches_erlang_b() {
    for binding in ["early", "late"] {
        let tally = run(&format!(
            "nodes: [{{count: 2}}]\npolicies: {{binding: {binding}, queue_limit: 0}}
workload: [{{arrivals: {{poisson: {{rate: 2}}}}, service: {{exponential: {{mean: 1s}}}}, limit: 10000}}]"
        ))
        .tally();
        assert!(tally.rejected.abs_diff(4_000) < 200, "{binding}: {tally:?}");
        assert!(tally.completed + tally.rejected == 10_000, "{binding}: {tally:?}");
    }
}

#[test]
fn losing_hedged_attempts_are_cancelled_and_not_rejected() {
    let summary = summary_text(
        "until: 10s\nnodes: [{count: 2}]\nworkload: [{tasks: [{work: 5s}]}]\npolicies: {retry: {hedge: {attempts: 2}}}",
    );
    assert!(summary.contains("2 arrived, 1 completed, 1 cancelled\n"), "{summary}");
}

/// A sink that counts the task assignments in which a node was ruled out as down.
#[derive(Default)]
struct DownNodeCounter(u32);

impl Sink for DownNodeCounter {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        let is_out = |candidate: &DecisionCandidate| {
            candidate.verdict == switchyard_trace::trace::CandidateVerdict::Down
        };
        self.0 += u32::from(
            matches!(event.kind, EventKind::TaskAssigned { .. }) && candidates.iter().any(is_out),
        );
    }
}

/// The expected fingerprints (hashes of all events) come from a release that scanned all nodes for
/// each task. That release kept one balancer state for all candidate sets, so multi-CPU tasks are
/// tested only with balancers whose state does not depend on the candidate set. The fingerprint of
/// `greedy` is not that release's, which counted finished work as backlog.
#[test]
fn large_cluster_placement_matches_a_full_scan() {
    let mut down_node_counter = DownNodeCounter::default();
    let mut fingerprints = Vec::new();
    for (policies, cpu) in [
        ("balance: least_connections", 1),
        ("balance: least_connections, binding: late", 2),
        ("queue_limit: 1", 1),
        ("balance: greedy", 2),
    ] {
        let mut fingerprint = Fingerprint::default();
        let text = format!(
            "until: 6s
nodes: [{{count: 60, cpu: 2, weight: 2}}, {{count: 60}}, {{count: 20, cpu: 4, weight: 3}}]
policies: {{{policies}, detect: {{heartbeat: 200ms, timeout: 500ms}}}}
workload:
  - {{arrivals: {{poisson: {{rate: 400}}}}, service: {{exponential: {{mean: 500ms}}}}}}
  - {{class: wide, cpu: {cpu}, arrivals: {{poisson: {{rate: 3}}}}, service: {{fixed: 1s}}}}
script: [{{at: 2s, crash: w7}}, {{at: 3s, remove_node: w70}}, {{at: 4s, restart: w7}}]"
        );
        run_with_sink(&text, &mut (&mut fingerprint, &mut down_node_counter));
        fingerprints.push(fingerprint.to_string());
    }
    assert_eq!(
        fingerprints,
        ["01946f39fefc102e", "276ea67ff2a01f01", "369544c1d1d79cb8", "32710bd3e45785c9"]
    );
    assert!(down_node_counter.0 > 0);
}
