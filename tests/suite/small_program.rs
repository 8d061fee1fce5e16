//! Tests that the small program runs and draws its scenarios as the playground does, and that the
//! loader knows which those are. The end-to-end tests compare the two programs in a browser.
//!
//! `BLESS=1 cargo test -p switchyard-tests --test suite small_program::the_loader` writes the lists
//! of scenarios into `static/loader/choice.js`.

use std::fs;
use switchyard_api::balance::Balance;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::Consensus;
use switchyard_api::detect::Detection;
use switchyard_api::ids::Seq;
use switchyard_api::link::RunLink;
use switchyard_api::place::Place;
use switchyard_api::policy::Family;
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Input, Step, from_text};
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{Event, EventKind};
use switchyard_api::{builtin, program};
use switchyard_diagram::svg::{Colour, SvgBuilder};
use switchyard_support::scope::quick_or_full;
use switchyard_view::embed::EmbedOptions;
use switchyard_view::pictures::{Canvas, Picture};
use switchyard_view::player::Player;
use switchyard_view::program::Program;
use switchyard_view::text::Lang;

const LOADER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/loader/choice.js");
/// The lines of the loader between which its lists are generated.
const LISTS_START: &str = "// Start of the lists that tests/suite/small_program.rs generates from web/view/src/program.rs.\n";
const LISTS_END: &str = "// End of the generated lists.\n";

fn in_small_program<T>(work: impl FnOnce() -> T) -> T {
    program::set_small(true);
    let result = work();
    program::set_small(false);
    result
}

fn fits(pairs: &[(&str, &str)]) -> bool {
    let value = |key: &str| pairs.iter().find(|pair| pair.0 == key).map(|pair| pair.1.to_owned());
    in_small_program(|| EmbedOptions::read(value).is_ok_and(|it| it.fits_small_program()))
}

/// Returns the JavaScript that declares the array `name` of `keys`, in alphabetical order.
fn declare_list(comment: &str, name: &str, mut keys: Vec<&str>) -> String {
    keys.sort_unstable();
    let lines: Vec<_> = keys.iter().map(|key| format!("  \"{key}\",\n")).collect();
    format!("/** {comment} */\nconst {name} = [\n{}];\n", lines.concat())
}

/// Returns the loader's lists of the scenarios that the small program shows.
fn generate_lists() -> String {
    let mut with_picture = Vec::new();
    let mut stage_only = Vec::new();
    for (key, _) in builtin::TITLES {
        if fits(&[("scenario", key), ("views", "subject")]) {
            with_picture.push(*key);
        } else if fits(&[("scenario", key)]) {
            stage_only.push(*key);
        }
    }

    let with_picture = declare_list(
        "The built-in scenarios that the small program runs, and whose own picture is the cluster picture.",
        "CLUSTER_PICTURE_SCENARIOS",
        with_picture,
    );
    let stage_only = declare_list(
        "The built-in scenarios that it runs, but whose own picture it lacks.",
        "STAGE_ONLY_SCENARIOS",
        stage_only,
    );
    with_picture + &stage_only
}

#[test]
fn the_loader_lists_the_scenarios_that_the_small_program_shows() {
    let loader = fs::read_to_string(LOADER).expect("the loader is readable");
    let (before, rest) = loader.split_once(LISTS_START).expect("the lists have their first line");
    let (stored, after) = rest.split_once(LISTS_END).expect("the lists have their last line");
    let generated = generate_lists();

    if std::env::var_os("BLESS").is_some() {
        let loader = [before, LISTS_START, &generated, LISTS_END, after].concat();
        fs::write(LOADER, loader).expect("the loader is writable");
    } else {
        assert_eq!(stored, generated, "choice.js is out of date: run this test with BLESS=1");
    }
}

#[test]
fn the_small_program_opens_nothing_that_needs_a_check() {
    let sandbox = builtin::scenario("raft-sandbox").expect("the scenario is built in");
    let plain = RunLink::from_scenario(sandbox.clone());
    let mut with_input = plain.clone();
    let crash = Step { at: Time(1), input: Input::Crash("n1".to_owned()) };
    with_input.tree.branches[0].inputs.push(crash);
    let mut changed = plain.clone();
    changed.scenario.seed += 1;

    assert!(fits(&[("story", "raft")]));
    assert!(fits(&[("scenario", &plain.encode())]));
    assert!(fits(&[("scenario", "raft-sandbox"), ("views", "headline,stage")]));
    for scenario in [with_input.encode(), changed.encode(), sandbox.to_yaml()] {
        assert!(!fits(&[("scenario", &scenario)]), "{scenario}");
    }
    for option in
        [("views", "stage,log"), ("exercise", "election"), ("story", "zab"), ("raft", "1")]
    {
        assert!(!fits(&[("scenario", "raft-sandbox"), option]), "{option:?}");
    }
}

#[test]
fn only_the_playground_has_the_picture_of_every_built_in_scenario() {
    for (key, _) in builtin::TITLES {
        let scenario = builtin::scenario(key).expect("the scenario is built in");
        let kind = PictureKind::from_model(&Model::new(&scenario));
        let has_picture = || Program::current().has_picture(kind);

        assert!(has_picture(), "{key}");
        assert_eq!(in_small_program(has_picture), kind == PictureKind::Cluster, "{key}");
    }
}

#[test]
fn a_policy_has_the_same_index_in_both_programs() {
    fn check<F: Family>() {
        for (small, whole) in F::SMALL_TABLE.iter().zip(F::TABLE) {
            assert_eq!(small.key, whole.key, "{}", F::NAME);
        }
    }
    check::<Queue>();
    check::<Balance>();
    check::<Place>();
    check::<Predict>();
    check::<Detection>();
    check::<Consensus>();
}

/// Plays the scenario `key` under random actions, and returns all that is shown after each.
fn journey(key: &str, seed: u64) -> Vec<String> {
    let scenario = builtin::scenario(key).expect("the scenario is built in");
    let mut player = Player::new(scenario).expect("the scenario is valid");
    let mut rng = Rng::stream(seed, key);
    let mut shown = Vec::new();
    for _ in 0..12 {
        let view = player.view();
        let mut names: Vec<_> = view.control.iter().map(|node| node.name.clone()).collect();
        names.extend(view.workers.iter().map(|worker| worker.name.to_string()));
        names.extend(["nobody", "leader", "follower", "gateway", "all"].map(str::to_owned));
        let node = &names[rng.below(names.len() as u64) as usize];
        // A host may send these verbs to the small program, so it must refuse what the playground does.
        let verbs = ["crash", "restart", "pause", "resume", "isolate", "timeout"];
        let action = match verbs.get(rng.below(8) as usize) {
            Some(verb) => format!("{verb}: {node}"),
            None => "heal: all".to_owned(),
        };
        let input = from_text::<Input>(&action).expect("the action is well formed");
        let result = player.apply_input(input);
        let task = player.session().borrow().task_input();
        let task_result = task.map(|task| player.apply_input(task));

        // One seek in four goes back.
        let distance = Duration::from_millis(rng.below(1_500));
        let now = player.target_time();
        let is_rewind = rng.below(4) == 0;
        player.seek(if is_rewind {
            Time(now.0.saturating_sub(distance.0))
        } else {
            now + distance
        });

        let frame = player.frame();
        // The published small program cannot write these events for a host.
        let is_incident = |event: &Event| matches!(event.kind, EventKind::Resilience(_));
        assert!(!frame.session().trace().since(Seq(0)).any(is_incident), "{key}");
        let picture = Picture::of_kind(PictureKind::Cluster);
        let lang = if rng.below(2) == 0 { Lang::En } else { Lang::Zh };
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        (picture.draw)(&mut svg, &Canvas::new(&frame, lang, [1_000.0, 480.0]));
        let caption = (picture.caption)(&frame, lang);
        shown.push(format!(
            "{action} {result:?} {task_result:?} {} {} {} {:?} {:?}",
            frame.session().fingerprint(),
            caption.text,
            caption.detail,
            (picture.describe)(&frame, lang),
            svg.take_elements(),
        ));
    }
    shown
}

#[test]
fn both_programs_give_equal_fingerprints_and_pictures_under_random_actions() {
    for (key, _) in in_small_program(builtin::scenarios) {
        for seed in 0..quick_or_full(1, 20) {
            let small = in_small_program(|| journey(key, seed));
            let first_difference = small.iter().zip(journey(key, seed)).position(|(a, b)| *a != b);
            assert_eq!(first_difference, None, "{key}, seed {seed}");
        }
    }
    assert_ne!(journey("raft-sandbox", 0), journey("raft-sandbox", 1));
}
