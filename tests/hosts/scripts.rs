//! Scripted policies: equal runs and equal errors on both hosts, native and wasm. A script's `Role`
//! is the kind of policy that it implements.

use std::fmt::Write as _;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::session::Session;
use switchyard_api::script::{Role, Script, compile_and_list_params};
use wasm_bindgen_test::wasm_bindgen_test;

const SCENARIO: &str = "version: 1
nodes: [{count: 3}]
workload: [{arrivals: {poisson: {rate: 4}}, service: {exponential: {mean: 1s}}, limit: 60}]";

const STATEFUL_BALANCER: &str = "let heat = #{};
fn pick(task, nodes) {
    let rated = [];
    for node in nodes { rated.push([(heat[node.name] ?? 0.0) + ln(1.0 + random()), node]); }
    rated.sort(|a, b| a[0] - b[0]);
    heat[rated[0][1].name] = rated[0][0] + pow(task.work, 0.7) + exp(sin(task.arrival));
    rated[0][1]
}";

/// Faulty statements for line 4 of a queue policy's script, which is reached from the task with ID
/// 5 on.
const FAULTY_STATEMENTS: [&str; 21] = [
    "loop {}",
    "let n = 0; while n >= 0 { n += 1; }",
    "key(task, now)",
    r#"let text = "a"; loop { text += text; }"#,
    "let list = [1]; loop { list += list; }",
    "let list = []; loop { list = [list]; }",
    "loop { let list = []; list.pad(19000, 0); }",
    r#""soon""#,
    "task.work - task.class",
    "if task.work { 1 }",
    "0.0 / 0.0",
    "1 / (task.id - task.id)",
    "task.wrok",
    "sqr(task.work)",
    "random()",
    "count += 1; count",
    "if task.work > 1: 2",
    "function size(task) { 1 }",
    "cuont",
    "sleep(100)",
    r#"import "file" as file;"#,
];

fn scenario_with_script(role: Role, source: &str) -> Scenario {
    switchyard_script::install();
    Scenario::parse(SCENARIO).expect("it is sound").with_script(role, Script::new(source))
}

/// Returns the error of a script. A runtime error is prefixed with the number of the event before
/// which it stopped the run.
fn script_error(role: Role, source: &str) -> String {
    let mut session = Session::new(scenario_with_script(role, source)).expect("it is sound");
    // Only compile errors matter here, not the script's adjustable parameters (sliders).
    if let Err(fault) = compile_and_list_params(role, &Script::new(source)) {
        return fault.to_string();
    }
    session.seek(Time::NEVER);
    assert!(session.is_over());
    format!("#{} {}", session.world().next_seq().0, session.world().script_fault().expect(source))
}

#[wasm_bindgen_test(unsupported = test)]
fn stateful_random_scripts_give_the_same_trace_after_rewinding() {
    let shuffle = Role::Queue
        .examples()
        .find(|example| example.key == "shuffle")
        .expect("it is an example")
        .source;
    let mut session = Session::new(
        scenario_with_script(Role::Balance, STATEFUL_BALANCER)
            .with_script(Role::Queue, Script::new(shuffle)),
    )
    .expect("it is sound");
    session.seek(Time::NEVER);
    assert_eq!(session.world().script_fault(), None);
    assert_eq!(session.world().tally().completed, 60);
    for seconds in [9, 0, 4] {
        session.seek(Time(seconds * 1_000_000));
        assert!(!session.view().over);
        while session.step().is_some() {}
        assert_eq!(session.fingerprint().to_string(), "71cb212357424c7b");
    }
}

/// Both hosts compare with one file, written natively with `BLESS=1`.
#[wasm_bindgen_test(unsupported = test)]
fn a_script_error_stops_the_run_at_the_same_event_and_names_its_line() {
    let queue = FAULTY_STATEMENTS.map(|line| (Role::Queue, "key(task, now)", "0", line));
    let balance = [r#""w9""#, "nodes[7]", "nodes.length", "nodes.size()", "task.work.seconds"]
        .map(|line| (Role::Balance, "pick(task, nodes)", "nodes[0]", line));
    let mut actual = String::new();
    for (role, function, valid_result, line) in queue.into_iter().chain(balance) {
        let message = script_error(
            role,
            &format!(
                "let count = 0;\nfn {function} {{\nif task.id < 5 {{ return {valid_result}; }}\n{line}\n}}"
            ),
        );
        assert!(message.contains("line 4 of"), "{line}: {message}");
        writeln!(actual, "{line}\n    {message}").expect("a string takes it");
    }
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("BLESS").is_some() {
        return std::fs::write(
            concat!(env!("CARGO_MANIFEST_DIR"), "/golden/script-errors.txt"),
            actual,
        )
        .unwrap();
    }
    assert_eq!(actual, include_str!("../golden/script-errors.txt"));
}
