//! Waits that do not violate liveness. The crate's unit tests cover those that do.

use super::{DETECT, RAFT, run};
use switchyard_world::progress::{Cause, ChangeKind};

const WORKER: &str = "until: 40s\nnodes: [{name: w1, cpu: 4}]";

#[test]
fn a_container_that_rightly_waits_is_not_stuck() {
    for (settings, step) in [
        ("replicas: 2, requests: {cpu: 3}", ""),
        ("start: 100s", ""),
        ("image: {name: huge, size: 100000}", ""),
        ("kind: job, work: 100s", ""),
        ("fails: {after: {fixed: 1s}}", ""),
        ("stop: 100s", "{at: 2s, down: all}"),
        ("replicas: 1", "{at: 2s, drain: w1}"),
        ("replicas: 1", "{at: 2s, crash: w1}"),
        ("eviction_delay: 100s", "{at: 2s, crash: w1}"),
        ("kind: daemon", "{at: 2s, crash: w1}, {at: 5s, down: all}"),
        ("replicas: 1", "{at: 39980ms, down: all}"),
    ] {
        let scenario = format!("services: [{{name: web, {settings}}}]\nscript: [{step}]");
        for control in ["", RAFT] {
            let (world, _) = run(&[control, DETECT, WORKER, &scenario]);
            assert_eq!(world.progress().stuck_changes, [], "{control}\n{scenario}");
        }
    }
}

#[test]
fn a_task_may_wait_for_a_stopping_container() {
    let scenario = "
services: [{name: web, replicas: 0, requests: {cpu: 3}, stop: 100s}]
workload: [{tasks: [{arrival: 0s, work: 5s, cpu: 1}, {arrival: 0s, work: 1s, cpu: 4}]}]
script: [{at: 1s, scale: {service: web, replicas: 1}}, {at: 2s, down: all}]";
    let (world, _) = run(&[WORKER, "policies: {binding: late}", scenario]);
    assert_eq!(world.progress().unfinished.unwrap().cause, Cause::InProgress);
}

#[test]
fn a_lasting_fault_explains_a_stuck_change() {
    let no_quorum = "{at: 2s, crash: n1}, {at: 2s, crash: n2}";
    let grow = "{at: 2s, set_replicas: {voters: [n1, n2, n3, n4], way: single}}";
    for (first, second, kind, cause) in [
        ("{at: 2s, crash: w1}", "", ChangeKind::Run, Cause::Undetected),
        ("{at: 2s, isolate: w1}", "{at: 3s, down: all}", ChangeKind::Stop, Cause::Partition),
        (no_quorum, "{at: 3s, drain: w1}", ChangeKind::Request, Cause::NoQuorum),
        (grow, no_quorum, ChangeKind::Membership, Cause::NoQuorum),
        (grow, "{at: 2s, crash: n4}", ChangeKind::Membership, Cause::LearnerBehind),
    ] {
        let script = format!("script: [{first}, {second}]");
        let (world, _) = run(&[RAFT, WORKER, "services: [{name: web}]", &script]);
        let changes = world.progress().stuck_changes;
        let verdicts: Vec<_> = changes.iter().map(|change| (change.kind, change.cause)).collect();
        assert_eq!(verdicts, [(kind, Some(cause))], "{script}");
    }
}
