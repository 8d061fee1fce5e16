//! Tests of design briefs: the built-in ones against `tests/solutions/designs.yaml`, and the rules
//! and codes of a teacher's own.

#![cfg(not(target_arch = "wasm32"))]

mod shortcuts;

use serde::Deserialize;
use std::collections::BTreeMap;
use switchyard::clock::Time;
use switchyard::diagnosis::{Goal, diagnose};
use switchyard::scenario::{Input, from_text};
use switchyard::world::World;
use switchyard_api::class::{CodeVerdict, GradedClass};
use switchyard_api::exercise::{
    self, Assignment, BRIEFS, CodeError, Design, DesignBrief, ReplayMatch, SeedResult, SeedRun,
};
use switchyard_api::markup::Lang;
use switchyard_support::Edited as _;
use switchyard_support::scope::quick_or_full;

const OWN: &str = "
task: Survive the crash.
scenario:
  version: 1
  until: 10s
  nodes: [{name: web, count: 2}]
  workload:
    - {class: web, arrivals: {poisson: {rate: 30}}, service: {fixed: 50ms}, timeout: 1s}
  policies: {balance: least_connections, detect: {heartbeat: 100ms, timeout: 300ms}}
  script: [{at: 2s, crash: web2}]
changes:
  - {path: nodes.0.count, range: 1..8}
  - {path: nodes.0.cpu, range: 1..4, whole: true}
  - {path: workload.0.timeout, range: 10ms..2s, choices: [null]}
budget: 5
seeds: 3
tests: [{metric: requests.latency.p90, max: 0.3}]
";
const PASSING: &str = "{nodes.0.count: 5}";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Designs {
    code: String,
    right: [Design; 2],
    over_budget: Design,
    rejecting: Design,
    lucky: Design,
    wrong: Vec<Design>,
}

fn for_each_builtin(check: impl Fn(&str, &DesignBrief, &Designs)) {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/solutions/designs.yaml");
    let table: BTreeMap<String, Designs> =
        from_text(&std::fs::read_to_string(path).unwrap()).unwrap();
    for (key, _) in BRIEFS {
        check(key, Assignment::builtin(key).unwrap().brief().unwrap(), &table[*key]);
    }
}

fn passes(brief: &DesignBrief, design: &Design, seed: u64) -> bool {
    meets_all_goals(brief, &brief.check_seed(design, seed).unwrap())
}

fn meets_all_goals(brief: &DesignBrief, result: &SeedResult) -> bool {
    (0..brief.goals().len()).all(|goal| brief.verdict(goal, result).passed)
}

fn design(text: &str) -> Design {
    from_text(text).unwrap()
}

/// Returns a code that claims the results of a passing design for the design in `text`.
fn code_for(assignment: &Assignment, text: &str) -> String {
    let results = assignment.brief().unwrap().check(&design(PASSING)).unwrap();
    assignment.design_code(&design(text), &results).unwrap()
}

#[test]
fn builtin_briefs_are_valid_files_in_both_languages() {
    for (key, text) in BRIEFS {
        let assignment = Assignment::parse(text).unwrap();
        let file = assignment.file();
        assert!(file.hints.len() >= 2, "{key}");
        let goals = file.tests.iter().map(|test| &test.say);
        for text in [&file.title, &file.task].into_iter().chain(&file.hints).chain(goals) {
            assert_ne!(text.translate("en"), text.translate("zh"), "{key}");
        }
        assert!(assignment.scenario().notes().is_empty(), "{key}");
        assert!(file.student_seeds.is_empty(), "{key}: a class runs each design only once");
    }
}

#[test]
fn builtin_briefs_open_while_a_goal_is_missed() {
    let mut healthy = Vec::new();
    for (key, _) in BRIEFS {
        let assignment = Assignment::builtin(key).unwrap();
        let (scenario, at) = (assignment.scenario(), assignment.file().at);
        let mut world = World::new(scenario).unwrap();
        world.record_system();
        world.run(at, &mut ());

        let history = world.system_history().unwrap();
        let goals = Goal::all(scenario);
        if diagnose(&history, &goals, history.index_at(at).unwrap()).symptom.is_none() {
            healthy.push(key);
        }
    }
    assert!(healthy.is_empty(), "{healthy:?}");
}

#[test]
fn right_designs_pass_the_seeds_of_the_brief_and_others() {
    for_each_builtin(|key, brief, designs| {
        assert_ne!(designs.right[0], designs.right[1], "{key}");
        for design in &designs.right {
            assert!(brief.is_passed(&brief.check(design).unwrap()), "{key}: {design:?}");
            for seed in (101..).take(quick_or_full(1, 20)) {
                assert!(passes(brief, design, seed), "{key}, seed {seed}: {design:?}");
            }
        }
    });
}

#[test]
fn kept_codes_stay_valid() {
    for_each_builtin(|key, _, designs| {
        assert_eq!(exercise::verify(&designs.code).map(|solved| solved.exercise.key), Ok(key));
    });
}

#[test]
fn starting_wrong_and_expensive_designs_fail() {
    for_each_builtin(|key, brief, designs| {
        for design in designs.wrong.iter().chain([&Design::default()]) {
            assert!(!passes(brief, design, 1), "{key}: {design:?}");
        }
        let problem = brief.check(&designs.over_budget).unwrap_err();
        assert!(problem.message.contains("the budget is"), "{key}: {problem}");
    });
}

#[test]
fn rejecting_most_requests_fails() {
    for_each_builtin(|key, brief, designs| {
        let mut world = World::new(&brief.scenario(&designs.rejecting, 1).unwrap()).unwrap();
        world.run_with_step_limit(Time::NEVER, u64::MAX, &mut ());
        assert!(world.layers().iter().any(|layer| layer.error_rate > Some(0.5)), "{key}");
        assert!(!passes(brief, &designs.rejecting, 1), "{key}");
    });
}

#[test]
fn a_lucky_seed_is_not_enough() {
    for_each_builtin(|key, brief, designs| {
        let results = brief.check(&designs.lucky).unwrap();
        assert!(results.iter().any(|result| meets_all_goals(brief, result)), "{key}");
        assert!(!brief.is_passed(&results), "{key}");
    });
}

#[test]
fn a_code_holds_the_design_and_verifies_with_the_link() {
    let assignment = Assignment::parse(OWN).unwrap();
    let code = code_for(&assignment, PASSING);
    assert_eq!(exercise::design_in_code(&code), Some(design(PASSING)));
    let from_link = Assignment::parse(&assignment.link()).unwrap();
    assert_eq!(from_link.verify(&code).unwrap().replayed, ReplayMatch::Same);
}

#[test]
fn forged_codes_are_refused() {
    let assignment = Assignment::parse(OWN).unwrap();
    for (text, reason) in [
        ("{}", "do not solve"),
        ("{script: []}", "does not allow this change"),
        ("{nodes.0.speed: 10}", "does not allow this change"),
        ("{nodes.0.count: 9}", "expected 1 to 8"),
        ("{nodes.0.count: null}", "expected 1 to 8"),
        ("{nodes.0.cpu: 2.5}", "a whole number"),
        ("{workload.0.timeout: 1m}", "expected 0.01 to 2, null"),
        ("{nodes.0.count: 6}", "6 cores, and the budget is 5"),
        ("{nodes.0.count: 1, nodes.0.cpu: 4}", "must keep web2"),
    ] {
        let error = assignment.verify(&code_for(&assignment, text)).unwrap_err().to_string();
        assert!(error.contains(reason), "{text}: {error}");
    }
}

#[test]
fn a_code_needs_the_results_of_all_seeds() {
    let assignment = Assignment::parse(OWN).unwrap();
    let results = assignment.brief().unwrap().check(&design(PASSING)).unwrap();
    let code = assignment.design_code(&design(PASSING), &results[1..]);
    assert!(matches!(code, Err(CodeError::Unsolved(_))));
    assert!(assignment.completion_code(&[]).is_err());
}

#[test]
fn a_fault_follows_its_replica_when_names_change() {
    for (nodes, before, after) in [("{}, {}", "w2", "w4"), ("{name: web}", "web", "web1")] {
        let text = OWN.edited("{name: web, count: 2}", nodes).edited("web2", before);
        let assignment = Assignment::parse(&text).unwrap();
        let scenario =
            assignment.brief().unwrap().scenario(&design("{nodes.0.count: 3}"), 1).unwrap();
        assert_eq!(scenario.script[0].input, Input::Crash(after.to_owned()));
    }
}

#[test]
fn a_result_is_the_same_in_portions() {
    let assignment = Assignment::parse(OWN).unwrap();
    let brief = assignment.brief().unwrap();
    let mut run = SeedRun::new(&brief.scenario(&Design::default(), 1).unwrap()).unwrap();
    let result = std::iter::repeat_with(|| run.advance(100).unwrap()).flatten().next().unwrap();
    assert_eq!(result, brief.check_seed(&Design::default(), 1).unwrap());
    assert_eq!(brief.verdict(0, &result).value, Some(f64::INFINITY));
    assert!(result.share_within("requests.latency.p90").unwrap() < 0.9);
}

#[test]
fn a_student_id_selects_the_seeds() {
    let assignment = Assignment::parse(&format!("{OWN}student_seeds: [40]")).unwrap();
    let personal = assignment.clone().for_student("ada");
    assert_eq!(personal.brief().unwrap().seeds(), [40, 41, 42]);
    let solution = assignment.verify(&code_for(&personal, PASSING)).unwrap();
    assert_eq!(solution.replayed, ReplayMatch::Same);
}

#[test]
fn a_class_is_graded_by_its_designs() {
    let assignment = Assignment::parse(OWN).unwrap();
    let rows = [("Ada", PASSING), ("Bob", "{}"), ("Eve", PASSING)].map(|(name, text)| {
        format!("{name} {}\n", code_for(&assignment.clone().for_student(name), text))
    });
    let class = GradedClass::new(&rows.concat(), &[assignment], Lang::En).unwrap();
    let verdicts: Vec<_> = class.entries().iter().map(|entry| entry.verdict).collect();
    assert_eq!(verdicts, [CodeVerdict::Solved, CodeVerdict::Unsolved, CodeVerdict::Solved]);
}

#[test]
fn the_name_depends_on_the_rules_and_not_on_the_wording() {
    let name = |text: &str| Assignment::parse(text).unwrap().name().to_owned();
    assert_eq!(name(&OWN.edited("Survive", "Outlast")), name(OWN));
    for (old, new) in
        [("budget: 5", "budget: 6"), ("1..8", "1..9"), ("0.3", "0.4"), ("seeds: 3", "seeds: 4")]
    {
        assert_ne!(name(&OWN.edited(old, new)), name(OWN), "{new}");
    }
}

#[test]
fn invalid_files_are_refused_with_the_reason() {
    let many = format!("changes:{}", "\n  - {path: nodes.0.speed, range: 1..2}".repeat(30));
    for (old, new, reason) in [
        ("nodes.0.count", "script.0.at", "cannot change"),
        ("nodes.0.count", "'script[0].at'", "cannot change"),
        ("nodes.0.count", "seed", "cannot change"),
        ("budget: 5", "policies: {queue: [fcfs]}", "other kinds"),
        ("nodes.0.count", "nodes.0.cuont", "cuont"),
        ("nodes.0.count", "nodes.0.cpu", "only once"),
        ("1..8", "8..1", "needs a range"),
        (", range: 1..8", "", "needs a range"),
        ("budget: 5", "budget: 0", "above 0"),
        ("budget: 5", "may: [crash]", "other kinds"),
        ("seeds: 3", "seeds: 21", "at most 20 seeds"),
        (", max: 0.3", "", "needs min or max"),
        ("requests.latency.p90", "happiness", "happiness"),
        ("changes:", many.as_str(), "at most 32 changes"),
    ] {
        let error = Assignment::parse(&OWN.edited(old, new)).unwrap_err();
        assert!(error.contains(reason), "{new}: {error}");
    }
}

#[test]
fn a_design_may_change_the_protocol_and_the_network() {
    let assignment = Assignment::parse(
        "
task: Elect a new leader quickly.
scenario:
  version: 1
  until: 5s
  nodes: [{count: 2}]
  workload: [{arrivals: {poisson: {rate: 5}}, service: 100ms}]
  network: {latency: 10ms}
  control: {raft: {nodes: 5, election_timeout_min: 1s, election_timeout_max: 1001ms}}
  script: [{at: 3s, crash: leader}]
changes:
  - {path: control.raft.election_timeout_min, range: 20ms..1s}
  - {path: control.raft.election_timeout_max, range: 20ms..2s}
  - {path: network.latency, range: 1ms..10ms}
  - {path: context_switch, range: 0ms..5ms}
tests: [{metric: all.wait.max, max: 0.4}]
",
    )
    .unwrap();
    let brief = assignment.brief().unwrap();
    assert!(!brief.is_passed(&brief.check(&Design::default()).unwrap()));

    let quick = design(
        "{control.raft.election_timeout_min: 100ms, control.raft.election_timeout_max: 200ms, \
         network.latency: 2ms}",
    );
    let code = assignment.design_code(&quick, &brief.check(&quick).unwrap()).unwrap();
    assert_eq!(assignment.verify(&code).unwrap().replayed, ReplayMatch::Same);
}
