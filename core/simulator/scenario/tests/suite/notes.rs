//! Tests of the notes on update strategies, node pools and the queues of batch jobs.

use switchyard_scenario::Scenario;

/// Returns the path that each note begins with, for a scenario with the top-level `keys`.
fn noted_paths(keys: &str) -> Vec<String> {
    let text = format!("{{version: 1, until: 1m, nodes: [{{}}], {keys}}}");
    let notes = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).notes();
    notes.iter().map(|note| note.to_string().split(':').next().unwrap().to_owned()).collect()
}

#[test]
fn an_update_strategy_that_is_not_followed_gets_a_note() {
    let cases: [(&str, &[&str]); 8] = [
        ("kind: daemon, update: {surge: 1, unavailable: 0}", &["services.0.update.surge"]),
        ("kind: daemon, update: {unavailable: 0}", &["services.0.update.surge"]),
        ("kind: daemon, update: {unavailable: 2}", &[]),
        ("kind: daemon, update: {surge: 0, unavailable: 2}", &[]),
        ("ordered: true, update: {surge: 3, unavailable: 3}", &["services.0.update"]),
        ("ordered: true, update: {surge: 0, unavailable: 1}", &[]),
        ("ordered: true", &[]),
        ("update: {surge: 3, unavailable: 3}", &[]),
    ];
    for (keys, paths) in cases {
        assert_eq!(noted_paths(&format!("services: [{{name: s, {keys}}}]")), paths, "{keys}");
    }
}

#[test]
fn pools_that_do_not_see_the_waiting_work_get_a_note() {
    let pools =
        "workload: [{tasks: [{work: 1s}]}], autoscale: {pools: [{name: p, node: {}, max: 2}]}";
    for (keys, count) in [
        ("policies: {binding: early}", 1),
        ("policies: {binding: late}", 0),
        ("policies: {binding: late, queue: processor_sharing}", 1),
        (
            "policies: {binding: late}, batch: {jobs: [{name: j, stages: [{tasks: 1, service: 1s}]}]}",
            0,
        ),
        ("services: [{name: s}]", 0),
    ] {
        let paths = noted_paths(&format!("{pools}, {keys}"));
        assert_eq!(paths, vec!["autoscale.pools"; count], "{keys}");
    }
}

#[test]
fn guarantees_under_processor_sharing_get_a_note() {
    let batch = "batch: {queues: [{name: a}, {name: b}], \
                 jobs: [{name: j, queue: a, stages: [{tasks: 1, service: 1s}]}]}";
    for (queue, count) in [("fcfs", 0), ("processor_sharing", 1)] {
        let paths = noted_paths(&format!("{batch}, policies: {{binding: late, queue: {queue}}}"));
        assert_eq!(paths, vec!["batch.queues"; count], "{queue}");
    }
}

#[test]
fn a_warm_up_without_tasks_gets_a_note_only_if_nothing_is_measured() {
    let has_note = |keys: &str| {
        noted_paths(&format!("warm_up: 10s, {keys}")).iter().any(|path| path == "warm_up")
    };
    assert!(has_note("services: [{name: s}]"));
    for keys in [
        "policies: {detect: fixed_timeout}",
        "script: [{at: 1s, set_detect: fixed_timeout}]",
        "control: raft",
    ] {
        assert!(!has_note(keys), "{keys}");
    }
}
