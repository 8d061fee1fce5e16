//! Fuzz tests of untrusted input: share links, the attributes of embedded figures, messages from
//! the page that hosts them, and scenarios, either random or mutated from valid ones. Each must
//! give a readable error message or a consistent state, and must never cause a panic or inject
//! markup.
//!
//! Each run is simulated only briefly. The limits on long runs are tested where they are
//! implemented.

mod mutations;
mod markup;

use mutations::{decode_link_content, encode_link, mutated_json, mutated_text};
use proptest::collection::{btree_map, vec};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::cell::Cell;
use std::sync::LazyLock;
use switchyard::clock::Time;
use switchyard::scenario::{Input, Policies, Scenario, Step};
use switchyard::session::Session;
use switchyard_api::builtin;
use switchyard_api::link::{self, RunLink};
use switchyard_view::embed::EmbedOptions;
use switchyard_view::embed::host_messages::{self, HostCommand};
use switchyard_view::player::Player;

const CASES: u32 = 10_000;
/// The latest time at which a link or an embedded figure is opened. The scenario matters most at
/// the start.
const RUN_LIMIT: Time = Time(50_000);
/// The limit on the length of an error message, in characters.
const MAX_ERROR_CHARS: usize = 1_000;

/// The result of one test case.
enum Outcome {
    Valid,
    Refused,
}

/// Runs `cases` generated cases under `--all`, and otherwise half as many. Both outcomes must be
/// common, or the test would prove nothing.
fn run_cases<S: Strategy>(
    cases: u32,
    strategy: &S,
    outcome: impl Fn(S::Value) -> Result<Outcome, TestCaseError>,
) {
    let cases = switchyard_support::scope::quick_or_full(cases / 2, cases);
    let valid = Cell::new(0);
    let refused = Cell::new(0);
    let rng_seed = RngSeed::Fixed(1);
    let scenario = Config {
        cases,
        failure_persistence: None,
        max_shrink_iters: 200,
        rng_seed,
        ..Config::default()
    };

    let result = TestRunner::new(scenario).run(strategy, |input| {
        let counter = match outcome(input)? {
            Outcome::Valid => &valid,
            Outcome::Refused => &refused,
        };
        counter.set(counter.get() + 1);
        Ok(())
    });
    if let Err(error) = result {
        panic!("{error}");
    }

    let valid = valid.get();
    let refused = refused.get();
    assert!(valid > cases / 20, "{valid} were valid and {refused} were refused");
    assert!(refused > cases / 20, "{valid} were valid and {refused} were refused");
}

/// Checks that `error` is a readable message, and returns `Outcome::Refused`.
fn check_refusal(error: &str) -> Result<Outcome, TestCaseError> {
    let is_printable = error.chars().all(|ch| ch == '\n' || !ch.is_control());
    prop_assert!(!error.trim().is_empty(), "{:?}", error);
    prop_assert!(error.chars().count() < MAX_ERROR_CHARS, "{:?}", error);
    prop_assert!(is_printable, "{:?}", error);
    Ok(Outcome::Refused)
}

fn session() -> Session {
    let mut session =
        Session::new(builtin::scenario("leader-crash").expect("the scenario is built in"))
            .expect("the scenario is valid");
    session.seek(Time(400_000));
    session
}

/// Valid links of every kind.
static LINKS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let yaml = "version: 1\ntitle: Mine\nnodes: [{count: 2}]\nworkload: [{arrivals: {poisson: {rate: 4}}, service: {fixed: 100ms}, limit: 20}]\n";
    let custom = Scenario::parse(yaml).expect("the scenario is valid");
    let crash = |at| Step { at: Time(at), input: Input::Crash("w1".to_owned()) };
    // An input after a rewind starts a branch, an alternative history.
    let mut branched = session();
    branched.apply_input(Input::Crash("n1".to_owned())).expect("the node is up before its crash");
    branched.seek(Time(450_000));
    branched.seek(Time(100_000));
    branched.apply_input(Input::Crash("w2".to_owned())).expect("the node is up before its crash");
    branched.compare(Some(branched.branches()[0].id));
    // A race compares sets of policies, one in each lane.
    let race = RunLink {
        lanes: vec![custom.policies.clone(), Policies::default()],
        ..RunLink::from_scenario(custom.clone())
    };
    let leader = builtin::scenario("leader-crash").expect("the scenario is built in");
    vec![
        link::encode(&leader, &[], Time(7), Some(9)),
        link::encode(&custom, &[crash(5_000)], Time(20_000), None),
        link::encode(&Scenario { seed: 99, ..leader }, &[crash(1)], Time(20_000), None),
        RunLink::from_session(&branched).encode(),
        race.encode(),
    ]
});

/// Generates URL fragments: arbitrary strings, strings shaped like links, valid links with mutated
/// characters, and correctly encoded links with mutated content.
fn fragment() -> impl Strategy<Value = String> {
    let contents: Vec<_> = LINKS.iter().map(|link| decode_link_content(link)).collect();
    let stored: Vec<serde_json::Value> =
        serde_json::from_str(include_str!("../stored/0.1.4/links.json")).expect("it is JSON");
    let stored = stored.iter().filter_map(|entry| entry["link"].as_str());
    let v2_contents: Vec<_> =
        stored.filter(|link| link.starts_with("v2.")).map(decode_link_content).collect();

    prop_oneof![
        1 => any::<String>(),
        1 => "#?v[0-4]\\.[0-9]{1,4}\\.[-_A-Za-z0-9]{0,60}",
        2 => mutated_text(LINKS.clone()),
        4 => mutated_json(contents.clone()).prop_map(|content| encode_link("v3", &content.to_string())),
        1 => mutated_json(v2_contents).prop_map(|content| encode_link("v2", &content.to_string())),
        1 => mutated_json(contents.clone()).prop_map(|content| encode_link("v1", &content.to_string())),
        1 => mutated_text(contents.iter().map(ToString::to_string).collect()).prop_map(|text| encode_link("v3", &text)),
    ]
}

#[test]
fn a_fragment_gives_a_clear_error_or_a_valid_state() {
    run_cases(CASES, &fragment(), |fragment| {
        let link = match RunLink::decode(&fragment) {
            Ok(link) => link,
            Err(error) => return check_refusal(&error.to_string()),
        };
        prop_assert_eq!(link.scenario.check(), Ok(()));
        let round_trip = RunLink::decode(&link.encode());
        prop_assert_eq!(round_trip.as_ref(), Ok(&link));
        match (RunLink { at: link.at.min(RUN_LIMIT), ..link }).open() {
            Ok((session, _)) => {
                prop_assert!(session.now() <= RUN_LIMIT);
                prop_assert!(!session.branches().is_empty());
                Ok(Outcome::Valid)
            }
            Err(problem) => check_refusal(&problem.to_string()),
        }
    });
}

/// Returns the HTML attributes of an embedded figure, each with valid values.
fn attributes() -> Vec<(&'static str, Vec<String>)> {
    let to_strings = |values: &[&str]| values.iter().map(|value| (*value).to_owned()).collect();
    let scenarios = [
        "leader-crash",
        "convoy-fcfs",
        "version: 1\nnodes: [{count: 2}]\nscript: [{at: 1ms, crash: w1}]\n",
    ];
    vec![
        ("scenario", [to_strings(&scenarios), LINKS.clone()].concat()),
        ("views", to_strings(&["stage", "stage,lanes", "gantt", "events stage"])),
        ("parts", to_strings(&["nodes", "clients,logs", "workers names", "all"])),
        ("follow", to_strings(&["", "no"])),
        ("at", to_strings(&["0s", "20ms", "49ms"])),
        ("autoplay", to_strings(&["", "true", "no"])),
        ("controls", to_strings(&["false", "1"])),
        ("theme", to_strings(&["light", "dark"])),
        ("language", to_strings(&["en", "zh", "zh-CN"])),
        ("exercise", to_strings(&["queues", "election"])),
    ]
}

/// Generates a subset of the attributes, with a mix of valid, mutated and arbitrary values.
fn random_attributes() -> impl Strategy<Value = Vec<(&'static str, String)>> {
    let attribute = |(key, valid): (&'static str, Vec<String>)| {
        prop_oneof![
            5 => Just(None),
            2 => select(valid.clone()).prop_map(Some),
            1 => mutated_text(valid).prop_map(Some),
            1 => any::<String>().prop_map(Some),
        ]
        .prop_map(move |value| value.map(|value| (key, value)))
    };
    attributes()
        .into_iter()
        .map(attribute)
        .collect::<Vec<_>>()
        .prop_map(|all| all.into_iter().flatten().collect())
}

#[test]
fn attributes_give_a_clear_error_or_a_valid_state() {
    run_cases(CASES, &random_attributes(), |pairs| {
        let value =
            |key: &str| pairs.iter().find(|(name, _)| *name == key).map(|(_, value)| value.clone());
        let options = match EmbedOptions::read(value) {
            Ok(options) => options,
            Err(error) => return check_refusal(error.english()),
        };
        // A figure shows the stage (the animated diagram of the cluster), a panel, or both.
        prop_assert!(options.layout.stage || options.layout.panel.is_some());
        prop_assert!((44..2_000).contains(&options.layout.height(600.0, None)));
        match (EmbedOptions { at: options.at.map(|at| at.min(RUN_LIMIT)), ..options.clone() })
            .open()
        {
            Ok((player, ui)) => {
                prop_assert!(options.autoplay || !player.is_playing());
                let layout = options.layout;
                let expected = if ui.lanes.is_some() { layout.for_race() } else { layout };
                prop_assert_eq!(ui.embed, Some(expected));
                prop_assert_eq!(player.session().borrow().scenario().check(), Ok(()));
                Ok(Outcome::Valid)
            }
            Err(error) => check_refusal(error.english()),
        }
    });
}

/// Returns valid simulation inputs of every kind, as YAML.
fn valid_inputs() -> Vec<String> {
    [
        "crash: n1",
        "restart: w1",
        "pause: w1",
        "resume: w1",
        "slow: {node: w1, factor: 2}",
        "remove_node: w2",
        "add_node: {cpu: 2, memory: 8}",
        "submit: {class: short, count: 3, work: 10ms}",
        "set_queue: sjf",
        "set_queue: {round_robin: {quantum: 5ms}}",
        "set_balance: least_connections",
        "partition: [[n1, n2], [n3]]",
        "cut: {from: n1, to: n2}",
        "heal: all",
        "timeout: n2",
        "transfer: n3",
        "isolate: n1",
        "drift: {node: n1, rate: 1.1}",
        "impair: {from: n1, to: n2, loss: 0.5, duplicate: 0, delay: 1ms}",
        "fill_disk: n1",
        "free_disk: n1",
        "snapshot: n1",
        "slow_disk: {node: n1, sync: 3ms}",
        "lying_disk: {node: n1, writes: 3}",
        "set_replicas: {voters: [n1, n2, n4]}",
        "add_learner: n6",
        "promote: n6",
        "remove_member: n2",
        "split_vote: all",
        "read: n1",
        "drop: 3",
        "hold: 4",
    ]
    .map(str::to_owned)
    .to_vec()
}

fn message() -> impl Strategy<Value = (String, String)> {
    let verb = |text: &'static str| Just(text.to_owned());
    prop_oneof![
        1 => (any::<String>(), any::<String>()),
        2 => (verb("act"), select(valid_inputs())),
        6 => (verb("act"), mutated_text(valid_inputs())),
        1 => (verb("act"), "(crash|read|isolate|transfer): [a-z]{1200,2000}"),
        2 => (verb("seek"), prop_oneof!["[-0-9.e]{1,12}(s|ms|us|h|d)?", mutated_text(vec!["12.5s".to_owned(), "3ms".to_owned()])]),
        1 => (verb("vary"), mutated_text(vec![RunLink::from_scenario(builtin::scenario("convoy-fcfs").expect("the scenario is built in")).encode()])),
        1 => (mutated_text(["play", "pause", "reset", "state"].map(str::to_owned).to_vec()), any::<String>()),
    ]
}

#[test]
fn inputs_are_valid_before_mutation() {
    for text in valid_inputs() {
        assert!(
            matches!(host_messages::parse_command("act", &text), Ok(HostCommand::ApplyInput(_))),
            "{text}: {:?}",
            host_messages::parse_command("act", &text)
        );
    }
}

/// Executes `messages` in order, as the page does, and returns the outcome of the last one.
fn execute_messages(messages: Vec<(String, String)>) -> Result<Outcome, TestCaseError> {
    let mut player = Player::from_session(session());
    let mut outcome = Outcome::Valid;
    for (verb, argument) in messages {
        let now = player.session().borrow().now();
        outcome = match host_messages::parse_command(&verb, &argument) {
            Ok(HostCommand::ApplyInput(input)) => match player.apply_input(*input) {
                Ok(_) => {
                    player.seek(Time(now.0 + 5_000));
                    Outcome::Valid
                }
                Err(rejected) => check_refusal(&rejected.0)?,
            },
            Ok(HostCommand::Seek(to)) => {
                player.seek(to.min(Time(500_000)));
                Outcome::Valid
            }
            Ok(HostCommand::LoadVariant(link)) => match RunLink::decode(&link) {
                Ok(link) => Player::new(link.to_scenario())
                    .map_or_else(|error| check_refusal(&error), |_| Ok(Outcome::Valid))?,
                Err(error) => check_refusal(&error.to_string())?,
            },
            Ok(
                HostCommand::Play
                | HostCommand::Pause
                | HostCommand::Reset
                | HostCommand::State
                | HostCommand::Theme(_),
            ) => Outcome::Valid,
            Err(error) => check_refusal(&error)?,
        };
    }

    let state = host_messages::state_json(&player.session().borrow(), false);
    let parsed: Result<serde_json::Value, _> = serde_json::from_str(&state);
    prop_assert!(parsed.is_ok_and(|state| state["view"]["workers"].is_array()), "{}", state);
    Ok(outcome)
}

#[test]
fn messages_give_a_clear_error_or_a_valid_state() {
    run_cases(CASES.div_ceil(3), &vec(message(), 3), execute_messages);
}

#[test]
fn figure_of_an_untrusted_scenario_is_well_formed_and_has_no_script() {
    let fields = select(vec!["title", "summary", "note", "class", "node", "region"]);
    run_cases(48, &btree_map(fields, mutations::hostile_string(), 1..5), |texts| {
        match markup::figures(&texts) {
            Ok(figures) => figures
                .iter()
                .try_for_each(|figure| markup::check_inert(figure))
                .map(|()| Outcome::Valid),
            Err(error) => check_refusal(&error),
        }
    });
}
