//! Tests of disks that corrupt log entries and task results, under each way of handling checksums.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_session::builtin;
use switchyard_trace::trace::{DiskEvent, Event, EventKind, Fingerprint, Invariant, Trace};
use switchyard_world::view::{DiskMetrics, Health, View};
use switchyard_world::world::World;

struct Run {
    view: View,
    trace: Trace,
}

impl Run {
    fn to_end(scenario: &Scenario) -> Self {
        let mut world = World::new(scenario).unwrap();
        let mut trace = Trace::new(1_000_000);
        world.run(Time::NEVER, &mut trace);
        Self { view: world.view(), trace }
    }

    fn built_in(key: &str, overrides: &[(&str, &str)]) -> Self {
        Self::to_end(&builtin::scenario(key).unwrap().with(overrides).unwrap())
    }

    /// Runs twenty tasks in four seconds on three control nodes that repair corruption, with the
    /// script `steps`. `n1` is the first leader.
    fn scripted(params: &str, steps: &[&str]) -> Self {
        Self::to_end(&parse(&format!(
            "version: 1
control: {{raft: {{nodes: 3{params}}}}}
disks: {{checksums: repair}}
nodes: [{{count: 2}}]
network: {{latency: {{fixed: 5ms}}}}
workload: [{{arrivals: {{deterministic: {{every: 200ms}}}}, service: {{fixed: 100ms}}, limit: 20}}]
until: 7s
script: [{{at: 1ms, timeout: n1}}, {{at: {}}}]
",
            steps.join("}, {at: ")
        )))
    }

    fn disks(&self) -> DiskMetrics {
        self.view.metrics.disks.unwrap()
    }

    fn violated_invariant(&self) -> Option<Invariant> {
        self.view.violation.map(|violation| violation.invariant)
    }

    fn first_disk_event(&self, predicate: fn(DiskEvent) -> bool) -> Option<&Event> {
        self.trace.iter().find(
            |event| matches!(event.kind, EventKind::Disk(disk_event) if predicate(disk_event)),
        )
    }

    fn has_recovered(&self, tasks: u64) -> bool {
        let all_up = self.view.control.iter().all(|node| node.health == Health::Up);
        all_up && self.violated_invariant().is_none() && self.view.tally.completed == tasks
    }
}

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

#[test]
fn without_checksums_a_corrupted_entry_violates_log_matching() {
    let run = Run::built_in("corrupt-disk", &[("disks.checksums", "none")]);
    assert_eq!(run.violated_invariant(), Some(Invariant::LogMatching));
    // The node accepted one corrupted entry.
    assert_eq!(run.view.control[1].disk_misread, 1);
    let index = run.view.violation.unwrap().index.0;
    assert!(
        run.trace
            .iter()
            .any(|event| event.kind == EventKind::Disk(DiskEvent::EntryCorrupted { index }))
    );
}

#[test]
fn crashing_on_a_bad_checksum_is_safe_but_loses_availability() {
    let run = Run::built_in("corrupt-disk", &[("disks.checksums", "crash")]);
    assert_eq!(run.violated_invariant(), None);
    let nodes_down = run.disks().down;
    assert_eq!(nodes_down, 1);
    assert_eq!(run.view.control[1].health, Health::Crashed);
    assert_eq!(run.view.control[1].disk_corrupted.len(), 1);
    assert!((40..60).contains(&run.view.tally.completed), "{:?}", run.view.tally);
}

#[test]
fn a_node_that_truncates_elects_a_leader_without_committed_entries() {
    let run = Run::built_in("corrupt-disk", &[("disks.checksums", "truncate")]);
    assert_eq!(run.violated_invariant(), Some(Invariant::LeaderCompleteness));
    assert!(run.disks().truncated > 20);
    assert!(run.view.control[1].disk_truncated == run.disks().truncated);
}

#[test]
fn a_repair_waits_for_the_only_intact_copy_and_takes_a_round_trip() {
    let run = Run::built_in("corrupt-disk", &[]);
    let repaired = run
        .first_disk_event(
            |disk_event| matches!(disk_event, DiskEvent::EntryRepaired { from, .. } if from.0 == 0),
        )
        .unwrap();
    assert!((8_010_000..8_400_000).contains(&repaired.at.0), "{repaired:?}");
    let restarted =
        run.trace.iter().find(|event| event.kind == EventKind::ReplicaRestarted).unwrap();
    assert_eq!(restarted.cause, Some(repaired.seq));
    assert_eq!(run.violated_invariant(), None);
    assert_eq!(run.disks().down, 0);
    assert_eq!(run.view.tally.completed, 70);
}

/// Crashes and restarts all three nodes, corrupting the entry that is `offsets[i]` before the end
/// of node i's log.
fn run_with_all_logs_corrupted(offsets: [u32; 3]) -> Run {
    let steps = (1..).zip(offsets).flat_map(|(node, offset)| {
        [
            format!("2.18s, crash: n{node}"),
            format!("2.3s, corrupt_disk: {{node: n{node}, back: {offset}}}"),
            format!("2.5s, restart: n{node}"),
        ]
    });
    let steps: Vec<_> = steps.collect();
    Run::scripted("", &steps.iter().map(String::as_str).collect::<Vec<_>>())
}

#[test]
fn nodes_that_are_all_damaged_repair_each_other() {
    let run = run_with_all_logs_corrupted([3, 6, 9]);
    assert!(run.has_recovered(20), "{:?}", run.disks());
    assert!(run.disks().repaired == 3, "{:?}", run.disks());
}

#[test]
fn without_an_intact_copy_the_nodes_wait() {
    let run = run_with_all_logs_corrupted([1_000; 3]);
    assert_eq!(run.violated_invariant(), None);
    assert_eq!(run.disks().down, 3);
    assert_eq!(run.disks().repaired, 0);
    assert!(run.view.control.iter().all(|node| node.repairing));
}

#[test]
fn uncommitted_corrupted_entry_is_truncated_after_the_leader_confirms() {
    let steps = [
        "1s, partition: [[n1], [n2, n3]]",
        "1.01s, write: A",
        "1.1s, crash: n1",
        "1.2s, heal: all",
    ];
    let run = Run::scripted(
        "",
        &[&steps[..], &["2s, corrupt_disk: {node: n1}", "3s, restart: n1"]].concat(),
    );
    assert!(
        run.first_disk_event(|disk_event| matches!(disk_event, DiskEvent::EntryUncommitted { .. }))
            .is_some()
    );
    assert!(run.has_recovered(20), "{:?}", run.disks());
    assert!(run.disks().truncated == 1, "{:?}", run.disks());
}

#[test]
fn an_entry_that_the_peers_have_compacted_comes_with_a_snapshot() {
    let steps = ["500ms, crash: n3", "600ms, corrupt_disk: {node: n3}", "5s, restart: n3"];
    let run = Run::scripted(", snapshot_entries: 20", &steps);
    assert!(
        run.first_disk_event(|disk_event| matches!(disk_event, DiskEvent::SnapshotFetched { .. }))
            .is_some()
    );
    assert!(run.has_recovered(20), "{:?}", run.disks());
    assert!(run.disks().repaired == 1, "{:?}", run.disks());
}

#[test]
fn a_snapshot_of_its_own_replaces_a_corrupted_entry_before_it_is_read() {
    let steps = [
        "1s, corrupt_disk: {node: n3, back: 2}",
        "2s, snapshot: n3",
        "3s, crash: n3",
        "4s, restart: n3",
    ];
    let run = Run::scripted("", &steps);
    assert!(
        run.first_disk_event(|disk_event| matches!(disk_event, DiskEvent::ChecksumFailed { .. }))
            .is_none()
    );
    assert!(run.has_recovered(20));
    assert!(run.disks().corrupted == 1);
}

#[test]
fn a_corrupted_result_is_accepted_without_checksums_and_computed_again_with_them() {
    let outcome = |overrides: &[(&str, &str)]| {
        let run = Run::built_in("corrupt-result", overrides);
        assert!(run.has_recovered(2));
        // No task result is left on a worker's disk.
        assert!(run.view.workers.iter().all(|worker| worker.results == 0));
        (run.disks().wrong_results, run.disks().discarded_results, run.view.tally.requeued)
    };
    assert_eq!(outcome(&[("disks.checksums", "none")]), (1, 0, 0));
    assert_eq!(outcome(&[]), (0, 1, 1));
    assert_eq!(outcome(&[("disks.results", "false")]), (0, 0, 2));
}

/// Returns a scenario with six seconds of random crashes, partitions and snapshots, plus
/// `extra_faults` and `script`.
fn fault_scenario(seed: u64, checksums: &str, extra_faults: &str, script: &str) -> Scenario {
    let nodes = 3 + seed % 2 * 2;
    let snapshots = [10, 1_000][seed as usize / 2 % 2];
    let binding = ["early", "late", "late"][seed as usize % 3];
    parse(&format!(
        "version: 1
seed: {seed}
control: {{raft: {{nodes: {nodes}, snapshot_entries: {snapshots}, sync: 2ms}}}}
disks: {{checksums: {checksums}, results: true}}
nodes: [{{count: 3}}]
policies: {{binding: {binding}}}
network: {{latency: {{uniform: {{low: 2ms, high: 12ms}}}}}}
workload: [{{arrivals: {{poisson: {{rate: 6}}}}, service: {{fixed: 100ms}}, limit: 25}}]
faults: {{random: {{crash: 2, partition: 0.5, impair: 0.3, worker_crash: 0.5{extra_faults}}}, until: 6s, length: 400ms}}
script: [{script}]
until: 11s
"
    ))
}

#[test]
fn repair_stays_safe_and_live_with_a_minority_of_corrupt_disks() {
    let mut repaired = 0;
    for seed in 0..40 {
        let step = |step: u64| {
            let node = 1 + step % (1 + seed % 2);
            let offset = (seed + step * 7) % 5;
            format!("{{at: {}ms, corrupt_disk: {{node: n{node}, back: {offset}}}}}", step * 250)
        };
        let run = Run::to_end(&fault_scenario(
            seed,
            "repair",
            "",
            &(1..24).map(step).collect::<Vec<_>>().join(", "),
        ));
        assert!(
            run.has_recovered(25),
            "seed {seed}: {:?} {:?} {:?}",
            run.violated_invariant(),
            run.disks(),
            run.view.tally
        );
        repaired += run.disks().repaired;
    }
    assert!(repaired > 100, "{repaired}");
}

#[test]
fn only_ignoring_or_truncating_corruption_violates_safety() {
    for (checksums, is_safe) in
        [("none", false), ("crash", true), ("truncate", false), ("repair", true)]
    {
        let violates_safety = |seed: &u64| {
            let mut world =
                World::new(&fault_scenario(*seed, checksums, ", corrupt_disk: 3", "")).unwrap();
            world.run(Time::NEVER, &mut ());
            world.view().violation.is_some()
        };
        let seeds: Vec<_> = (0..24).filter(violates_safety).collect();
        assert_eq!(seeds.is_empty(), is_safe, "{checksums}: {seeds:?}");
    }
}

#[test]
fn leader_that_misreads_a_task_completion_serves_with_an_overcommitted_worker() {
    let run = Run::to_end(&parse(
        "version: 1
control: {raft: {nodes: 1}}
nodes: [{}]
policies: {binding: late}
workload: [{tasks: [{arrival: 500ms, work: 500ms}, {arrival: 500ms, work: 3s}]}]
script: [{at: 2s, crash: n1}, {at: 2s, corrupt_disk: {node: n1, back: 1}}, {at: 2s, restart: n1}]
until: 3s",
    ));
    assert!(run.view.control[0].serving);
    assert!(run.violated_invariant().is_some());
    assert_eq!(run.view.tally.completed, 1);
    let unfinished_tasks = run.view.control[0].open;
    assert_eq!(unfinished_tasks, 2);
}

#[test]
fn a_checkpoint_in_the_middle_of_a_repair_goes_on_like_the_run() {
    let mut world = World::new(&builtin::scenario("corrupt-disk").unwrap()).unwrap();
    world.run(Time(7_000_000), &mut Fingerprint::default());
    assert!(world.view().control[1].repairing);
    let [copy, original] = [world.clone(), world].map(|mut world| {
        let mut trace = Trace::new(1_000_000);
        world.run(Time::NEVER, &mut trace);
        (world.view(), trace.iter().cloned().collect::<Vec<_>>())
    });
    assert!(copy == original);
    let (original_view, _) = original;
    assert!(original_view == Run::built_in("corrupt-disk", &[]).view);
}

#[test]
fn unsupported_corruption_is_rejected_with_the_path() {
    for (rest, path) in [
        ("control: zab\nscript: [{at: 1s, corrupt_disk: {node: n1}}]", "script.0"),
        (
            "control: zab\nfaults: {random: {corrupt_disk: 1}, until: 1s}",
            "faults.random.corrupt_disk",
        ),
        (
            "control: raft\nscript: [{at: 1s, corrupt_disk: {node: w1}}]",
            "script.0.corrupt_disk.node",
        ),
        ("control: raft\nscript: [{at: 1s, corrupt_results: w1}]", "script.0.corrupt_results"),
        ("control: raft\ndisks: {checksums: crc}", "disks.checksums"),
        ("disks: {results: true}", "disks"),
    ] {
        assert_eq!(
            Scenario::parse(&format!("version: 1\nnodes: [{{}}]\nuntil: 2s\n{rest}"))
                .unwrap_err()
                .path,
            path
        );
    }
}
