//! Tests of scenario parsing. Most cases pair a text with the exact error and position that it must
//! produce.

use switchyard_scenario::Scenario;

const NODE: &str = "version: 1\nnodes: [{name: A, cpu: 4}]\n";
const TASK: &str = "workload: [{tasks: [{work: 1s}]}]\n";

fn parse_error(text: &str) -> String {
    match Scenario::parse(text) {
        Ok(scenario) => panic!("this invalid scenario was accepted:\n{text}\nas {scenario:?}"),
        Err(error) => error.to_string(),
    }
}

#[track_caller]
fn assert_error(text: &str, expected: &str) {
    assert_eq!(parse_error(text), expected, "\n{text}");
}

/// Asserts the error for a scenario that has one node with four cores, followed by `rest`.
#[track_caller]
fn assert_error_after_node(rest: &str, expected: &str) {
    assert_error(&format!("{NODE}{rest}"), expected);
}

#[test]
fn small_scenario_parses_from_yaml_and_json() {
    let scenario = Scenario::parse(&format!("{NODE}{TASK}")).unwrap();
    assert_eq!(scenario.nodes.len(), 1);
    assert_eq!(scenario.workload[0].tasks.len(), 1);
    let json = serde_json::to_string(&scenario).unwrap();
    assert_eq!(Scenario::parse(&json).unwrap(), scenario, "JSON is taken too");
}

#[test]
fn error_for_missing_nodes_says_what_to_write() {
    let raft = "version: 1\nuntil: 2s\ncontrol: {raft: {nodes: 7}}\n";
    assert_error(
        raft,
        "line 1, column 1: \"nodes\" is missing at the top level, where it lists the workers: add \
         nodes: [{count: 3}], or nodes: [] to run only the control nodes",
    );
    for advice in ["nodes: [{count: 3}]", "nodes: []"] {
        assert!(Scenario::parse(&format!("{raft}{advice}")).is_ok(), "{advice}");
    }
}

#[test]
fn malformed_documents_are_rejected() {
    assert_error("", "line 1, column 1: there is nothing here");
    assert_error(
        "hello",
        "line 1, column 1: a scenario was expected: a map that begins with version: 1",
    );
    assert_error(
        "nodes: []",
        "line 1, column 1: \"version\" is missing: a scenario begins with version: 1",
    );
    assert_error(
        "version: 2",
        "line 1, column 10, version: this program reads format version 1 only",
    );

    assert_error(
        "a: {b: ]",
        "line 1, column 4, a: this is not YAML: mismatched bracket '{' closed by ']'",
    );
    assert_error(
        "version: 1\n---\nversion: 1\n",
        "line 2, column 1: a second document starts here: expected one only",
    );

    let nested = format!("{}{}", "[".repeat(100), "]".repeat(100));
    assert_error(
        &nested,
        "line 1, column 66, 0.0.0.0.0.0.0.0.0.0.0.0....: nested more than 64 deep",
    );
    assert_error(
        &"[".repeat(2_000),
        "line 1, column 256: this is not YAML: recursion limit exceeded",
    );
    assert_error(
        "version: 1\nversion: 1\n",
        "line 2, column 1: \"version\" is a duplicate key, first in line 1",
    );
    assert_error(&" ".repeat(11_000_000), "the text has 11 MB: expected at most 10 MB");
}

#[test]
fn unknown_names_are_reported_with_the_valid_ones() {
    let unknown = parse_error(&format!("{NODE}policies:\n  queue: fifo\n"));
    let start = "line 4, column 10, policies.queue: there is no queue policy \"fifo\": expected one of fcfs";
    assert!(unknown.starts_with(start), "{unknown}");
    assert_error_after_node(
        "nodez: 3",
        "line 3, column 1: there is no field \"nodez\": expected one of version, title, summary, seed, until, control, compare, logs, disks, nodes, \
         workload, services, policies, network, script, faults, errors, redundancy, alarms, autoscale, data, batch, lanes, expect, notes, \
         context_switch, warm_up, multiprogramming, replace_after_stop \
         (did you mean \"nodes\"?)",
    );
    assert_error_after_node(
        "workload: [{arrivals: {poison: {rate: 1}}}]",
        "line 3, column 24, workload.0.arrivals: there is no kind \"poison\": expected one of poisson, deterministic, \
         uniform, bursty, diurnal, table (did you mean \"poisson\"?)",
    );
    assert_error_after_node(
        "policies: {queue: {fcfs: {quantum: 1}}}",
        "line 3, column 27, policies.queue.fcfs: fcfs has no parameters, so not \"quantum\"",
    );
}

#[test]
fn parameter_list_and_io_errors_name_the_entry() {
    assert_error_after_node(
        "workload: [{tasks: [{work: 1s, io: {every: 0s, length: 1s}}]}]",
        "line 3, column 44, workload.0.tasks.0.io.every: 0s is out of range: expected a length of time above 0",
    );
    assert_error_after_node(
        "policies: {queue: {mlfq: {quantum: [1s, x]}}}",
        "line 3, column 41, policies.queue.mlfq.quantum.1: \"x\" is not a time: expected a number of seconds from 0 up, or one \
         with a unit such as 250us, 10ms, 1.5s, 2m, 1h, 3d",
    );
    assert_error_after_node(
        "policies: {queue: {mlfq: {quantum: {a: 1}}}}",
        "line 3, column 36, policies.queue.mlfq.quantum: a map where one value, or a list of them was expected",
    );
    assert_error_after_node(
        "policies: {queue: {mlfq: {quantum: [1s, 0s]}}}",
        "line 3, column 36, policies.queue.mlfq.quantum: quantum of mlfq takes a length of time from 1us up, or a list of them",
    );
    let single =
        Scenario::parse(&format!("{NODE}policies: {{queue: {{mlfq: {{quantum: 10ms}}}}}}\n"))
            .unwrap();
    let listed =
        Scenario::parse(&format!("{NODE}policies: {{queue: {{mlfq: {{quantum: [10ms]}}}}}}\n"))
            .unwrap();
    assert_eq!(single, listed);
}

#[test]
fn wrong_types_are_named_in_plain_words() {
    assert_error_after_node(
        "seed: -1",
        "line 3, column 7, seed: -1 where a whole number from 0 up was expected",
    );
    assert_error(
        "version: 1\nnodes: [[A, 1]]",
        "line 2, column 9, nodes.0: a list where a map was expected",
    );
    assert_error_after_node(
        "workload: {}",
        "line 3, column 11, workload: a map where a list was expected",
    );
    assert_error_after_node(
        "workload: [{tasks: [{work: -1s}]}]",
        "line 3, column 28, workload.0.tasks.0.work: \"-1s\" is not a time: expected a number of seconds from 0 up, or one \
         with a unit such as 250us, 10ms, 1.5s, 2m, 1h, 3d",
    );
    assert_error_after_node(
        "workload: [{tasks: [{arrival: 0}]}]",
        "line 3, column 21, workload.0.tasks.0: \"work\" is missing",
    );

    assert_error(
        "version: 1\nnodes: [{cpu: .nan}]",
        "line 2, column 15, nodes.0.cpu: NaN where a finite number was expected",
    );
    assert_error(
        "version: 1\nnodes: [{cpu: 1e999}]",
        "line 2, column 15, nodes.0.cpu: inf where a finite number was expected",
    );
    assert_error(
        "version: 1\nnodes: [{cpu: NaN}]",
        "line 2, column 15, nodes.0.cpu: the text \"NaN\" where a number was expected",
    );
    assert_error(
        "version: 1\nnodes: [{count: 70000}]",
        "line 2, column 17, nodes.0.count: 70000 where a whole number from 0 to 65535 was expected",
    );
}

#[test]
fn numbers_out_of_range_are_refused() {
    assert_error(
        "version: 1\nnodes: []",
        "line 2, column 8, nodes: a scenario needs at least one node",
    );
    assert_error(
        "version: 1\nnodes: [{cpu: 0}]",
        "line 2, column 15, nodes.0.cpu: 0 is out of range: expected 0.001 to 4000000",
    );
    assert_error(
        "version: 1\nnodes: [{speed: -1}]",
        "line 2, column 17, nodes.0.speed: -1 is out of range: expected 0.001 to 1000",
    );
    assert_error(
        "version: 1\nnodes: [{speed: 2000}]",
        "line 2, column 17, nodes.0.speed: 2000 is out of range: expected 0.001 to 1000",
    );
    assert_error(
        "version: 1\nnodes: [{weight: 0}]",
        "line 2, column 18, nodes.0.weight: 0 is out of range: expected 1 to 1000000",
    );
    assert_error(
        "version: 1\nnodes: [{count: 0}]",
        "line 2, column 17, nodes.0.count: 0 nodes: expected at least 1, or leave the entry out",
    );
    assert_error(
        "version: 1\nnodes: [{count: 10001}]",
        "line 2, column 17, nodes.0.count: more than 10000 nodes in all",
    );
    assert_error(
        "version: 1\nnodes: [{name: w2}, {}]",
        "line 2, column 21, nodes.1.name: two nodes are called \"w2\"",
    );

    assert_error_after_node(
        "workload: [{tasks: [{work: 1, cpu: 8}]}]",
        "line 3, column 36, workload.0.tasks.0.cpu: no node can ever hold 8: the largest has 4; \
         a task runs on one node, so use a larger node, or split the task into a gang under \
         batch.jobs",
    );
    assert_error_after_node(
        "workload: [{tasks: [{work: 1, priority: 2000000}]}]",
        "line 3, column 41, workload.0.tasks.0.priority: 2000000 is out of range: expected -1000000 to 1000000",
    );

    assert_error_after_node(
        "network: {loss: 1}",
        "line 3, column 17, network.loss: 1 is out of range: expected 0 to 0.9",
    );
    assert_error_after_node(
        "until: 0",
        "line 3, column 8, until: a run must end after its start, and within 285 years",
    );
}

#[test]
fn incomplete_or_contradictory_sources_are_rejected() {
    let source = |text: &str| format!("workload:\n- {{{text}}}\n");
    let exponential = "service: {exponential: {mean: 1}}";

    assert_error_after_node(
        &source("class: web"),
        "line 4, column 3, workload.0: a source has tasks, or arrivals and service: this one has neither",
    );
    assert_error_after_node(
        &source("tasks: [{work: 1}], arrivals: {poisson: {rate: 1}}"),
        "line 4, column 34, workload.0.arrivals: a source has tasks or arrivals, not both: write two sources",
    );

    assert_error_after_node(
        &source("arrivals: {poisson: {rate: 1}}"),
        "line 4, column 3, workload.0: \"service\" is missing: how much work is a task? such as service: {exponential: {mean: 1s}}",
    );
    assert_error_after_node(
        &source(&format!("arrivals: {{poisson: {{rate: 0}}}}, {exponential}")),
        "line 4, column 31, workload.0.arrivals.poisson.rate: rate is 0: expected a number of tasks per second above 0 and at most 1000000",
    );
    assert_error_after_node(
        &source(&format!("arrivals: {{poisson: {{rate: 1}}}}, {exponential}")),
        "line 4, column 3, workload.0: this source never ends: set its limit or end, or set until for the scenario",
    );
    assert_error_after_node(
        &source(&format!("arrivals: {{poisson: {{rate: 1}}}}, limit: 0, {exponential}")),
        "line 4, column 43, workload.0.limit: 0 tasks: expected at least 1, or leave the source out",
    );
    assert_error_after_node(
        &source("tasks: [{work: 1}], limit: 3"),
        "line 4, column 31, workload.0.limit: limit belongs to arrivals, and this source has its tasks written out",
    );
}

#[test]
fn references_to_unknown_names_are_rejected() {
    assert_error_after_node(
        "script:\n- {at: 1, crash: B}\n",
        "line 4, column 18, script.0.crash: at 1s there is no node \"B\": the nodes are A",
    );
    assert_error_after_node(
        "script:\n- {at: 1, crash: B}\n- {at: 2, add_node: {name: B}}\n",
        "line 4, column 18, script.0.crash: B joins only at 2s",
    );

    assert_error_after_node(
        "script: [{at: 1, submit: {class: web, work: 1}}]",
        "line 3, column 34, script.0.submit.class: there is no class \"web\": the classes are none",
    );
    assert_error_after_node(
        "script: [{at: 1}]",
        "line 3, column 10, script.0: a step needs something to do beside `at`, such as crash: w1",
    );

    assert_error_after_node(
        "workload: [{region: eu, tasks: [{work: 1}]}]",
        "line 3, column 21, workload.0.region: there is no region \"eu\": the regions are none: no node has one",
    );
    assert_error_after_node(
        "network: {regions: {eu: {us: 80ms}}}",
        "line 3, column 25, network.regions.eu: there is no region \"eu\": the regions are none: no node has one",
    );

    assert_error_after_node(
        "expect: {all.turnaround: {max: 3}}",
        "line 3, column 26, expect.all.turnaround: turnaround has several statistics: write turnaround.mean, or another of mean, \
         p50, p90, p95, p99, p999, max",
    );
    assert_error_after_node(
        "expect: {makespan: {min: 3, max: 2}}",
        "line 3, column 20, expect.makespan: min 3 is above max 2: nothing lies between them",
    );
}

#[test]
fn routing_keys_and_coordinates_are_checked() {
    const GENERATED: &str = "arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}, limit: 9";
    assert_error_after_node(
        &format!("workload: [{{{GENERATED}, keys: {{count: 0}}}}]"),
        "line 3, column 91, workload.0.keys.count: 0 is out of range: expected 1 to 100000",
    );
    assert_error_after_node(
        &format!("workload: [{{{GENERATED}, keys: {{count: 5, skew: -1}}}}]"),
        "line 3, column 100, workload.0.keys.skew: -1 is out of range: expected 0 to 10",
    );
    assert_error_after_node(
        &format!("workload: [{{{GENERATED}, key: a, keys: {{count: 5}}}}]"),
        "line 3, column 91, workload.0.keys: each task draws one of keys, or all have the same key: write one of the two",
    );
    assert_error_after_node(
        "workload: [{keys: {count: 5}, tasks: [{work: 1}]}]",
        "line 3, column 19, workload.0.keys: keys belongs to arrivals, and this source has its tasks written out",
    );
    assert_error_after_node(
        "workload: [{tasks: [{work: 1, key: \"\"}]}]",
        "line 3, column 36, workload.0.tasks.0.key: a name has 1 to 4000 characters, none of them a control character",
    );

    assert_error(
        "version: 1\nnodes: [{region: eu}]\nnetwork: {places: {us: {latitude: 1, longitude: 2}}}",
        "line 3, column 24, network.places.us: there is no region \"us\": the regions are eu",
    );
    assert_error(
        "version: 1\nnodes: [{region: eu}]\nnetwork: {places: {eu: {latitude: 91, longitude: 2}}}",
        "line 3, column 35, network.places.eu.latitude: 91 is out of range: expected -90 to 90",
    );
    assert_error(
        "version: 1\nnodes: [{region: eu}]\nnetwork: {places: {eu: {latitude: 50}}}",
        "line 3, column 24, network.places.eu: \"longitude\" is missing",
    );
}

#[test]
fn overrides_replace_values_and_name_their_path() {
    let text = format!("{NODE}{TASK}");
    let with = |path: &str, value: &str| Scenario::parse_with(&text, &[(path, value)]);
    assert_eq!(with("nodes.0.count", "4").unwrap().nodes[0].count, 4);
    assert_eq!(with("nodes[0].cpu", "2").unwrap().nodes[0].cpu, 2.0);
    assert_eq!(with("seed", "7").unwrap().seed, 7);
    assert_eq!(
        with("policies.balance", "round_robin").unwrap().policies.balance.key(),
        "round_robin"
    );

    let error = |path, value| with(path, value).unwrap_err().to_string();
    let unknown = error("policies.queue", "fifo");
    assert!(
        unknown
            .starts_with("policies.queue: there is no queue policy \"fifo\": expected one of fcfs"),
        "{unknown}"
    );
    assert_eq!(
        error("nodes.1.cpu", "2"),
        "nodes.1.cpu: \"1\" is not an index in a list of 1: indexes start at 0"
    );
    assert_eq!(
        error("nodes.0.cpu", "-2"),
        "nodes.0.cpu: -2 is out of range: expected 0.001 to 4000000"
    );
    assert_eq!(
        error("nodes.0.cpu", "[1"),
        "nodes.0.cpu: \"[1\": this is not YAML: unclosed bracket '['"
    );
    assert_eq!(error("", "1"), "an override needs a path, such as policies.queue=sjf");
}

#[test]
fn aliases_work_and_cannot_explode() {
    let text = "version: 1\nnodes: [&a {cpu: 2}, *a]\n";
    assert_eq!(Scenario::parse(text).unwrap().nodes.len(), 2);
    let mut bomb = "version: 1\na0: &a0 [0, 0, 0, 0, 0, 0, 0, 0, 0, 0]\n".to_owned();
    for level in 1..12 {
        let below = format!("*a{}", level - 1);
        bomb += &format!("a{level}: &a{level} [{}]\n", vec![below; 10].join(", "));
    }
    assert!(parse_error(&bomb).ends_with("more than 6000000 values"), "{}", parse_error(&bomb));
}

#[test]
fn misplaced_policy_parameter_gets_a_suggestion() {
    for (yaml, suggestion) in [
        (
            "control: {policy: raft}",
            "\"policy\": expected one of none, raft, paxos, multi_paxos, zab, vr, primary_backup (did you mean {raft: {nodes: 3}}?)",
        ),
        (
            "control: {nodes: 5}",
            "\"nodes\": expected one of none, raft, paxos, multi_paxos, zab, vr, primary_backup (did you mean {raft: {nodes: 3}}?)",
        ),
        (
            "control: {heartbeat: 90ms}",
            "none, raft, paxos, multi_paxos, zab, vr, primary_backup (did you mean {raft: {heartbeat: 50ms}}?)",
        ),
        ("policies: {queue: {quantum: 1s}}", "(did you mean {round_robin: {quantum: "),
    ] {
        let message = Scenario::parse(&format!("version: 1\nnodes: [{{}}]\n{yaml}\n"))
            .unwrap_err()
            .to_string();
        assert!(message.contains(suggestion), "{yaml}: {message}");
    }
}

#[test]
fn script_override_matches_set_script() {
    use switchyard_policies::script::{Role, Script};
    let start = Scenario::parse(&format!("{NODE}policies: {{}}")).unwrap();
    let with_placement = start.with(&[("policies", "{place: best_fit, binding: late}")]).unwrap();
    // A role is a kind of policy that a script can implement. `script_override` is the extra
    // setting that such a script needs.
    for (role, start) in
        Role::ALL.into_iter().flat_map(|role| [(role, &start), (role, &with_placement)])
    {
        let mut direct = start.policies.clone();
        direct.set_script(role, Script::new("1"));
        let overridden = start
            .with(switchyard_scenario::Policies::script_override(role).as_slice())
            .unwrap()
            .policies;
        assert_eq!(direct.binding, overridden.binding, "{role:?}");
        assert!(role == Role::Place || direct.place == overridden.place, "{role:?}");
    }
}

#[test]
fn impossible_logs_are_accepted_with_a_note() {
    let notes = |log| {
        let text = format!(
            "{{version: 1, until: 1s, control: raft, nodes: [], logs: {{n1: [1, 2], n2: {log}}}}}"
        );
        Scenario::parse(&text).unwrap().notes()
    };
    assert_eq!(notes("[1, 1, 3]"), []);
    assert_eq!(
        notes("[1, 1, 2]")[0].to_string(),
        "logs: this cannot occur in Raft: n1 has term 2 at index 2, but in n2 that term begins only \
         at index 3, which would need two leaders in one term"
    );
}
