//! Still figures: what is drawn natively of six runs, each kind, as it was judged by eye. The browser draws the same bytes:
//! the end-to-end tests compare what the page saves with these files.
//!
//! A change shows as a difference of files that any browser opens. `BLESS=1 cargo test -p switchyard-tests --test suite figures::`
//! writes them anew; then they are to be looked at.

use roxmltree::{Document, Node};
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::scenario::{Scenario, from_text};
use switchyard_diagram::svg::{Colour, SvgBuilder};
use switchyard_picture::player::Player;
use switchyard_picture::still::{ColourScheme, Kind, Request, draw};
use switchyard_picture::subject::{Canvas, Picture};
use switchyard_picture::text::Lang;
use switchyard_support::scope::cases;
use switchyard_tests::soak::progress;

/// Runs with their moments in milliseconds, dresses and languages.
const RUNS: [(&str, u64, ColourScheme, Lang); 6] = [
    ("playground", 22_500, ColourScheme::Light, Lang::En),
    ("leader-crash", 10_150, ColourScheme::Light, Lang::Zh),
    ("partition", 6_000, ColourScheme::Dark, Lang::En),
    ("convoy-fcfs", 25_000, ColourScheme::Print, Lang::En),
    ("first-election", 180, ColourScheme::Light, Lang::En),
    ("rolling-update", 12_000, ColourScheme::Light, Lang::En),
];

fn figure(key: &str, millis: u64, request: &Request) -> String {
    let scenario = builtin::scenario(key).expect("it comes with the program");
    draw(&mut Player::new(scenario).expect("it runs"), Time(millis * 1_000), request)
}

fn every_figure() -> impl Iterator<Item = (String, String)> {
    RUNS.iter().flat_map(|(key, millis, colour_scheme, lang)| {
        let has_picture = Picture::of(&builtin::scenario(key).expect("it is built in")).is_some();
        Kind::ALL.into_iter().filter(move |kind| has_picture || *kind != Kind::Subject).map(move |kind| {
            let request = Request { kind, colour_scheme: *colour_scheme, lang: *lang, ..Request::default() };
            (format!("{key}.{}.svg", kind.key()), figure(key, *millis, &request))
        })
    })
}

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/figures").join(name)
}

#[test]
fn figures_are_as_they_were_judged() {
    let bless = std::env::var_os("BLESS").is_some();
    let mut other = Vec::new();
    for (name, drawn) in every_figure() {
        let path = file(&name);
        if bless {
            fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it can be made");
            fs::write(&path, &drawn).expect("it can be written");
        } else if fs::read_to_string(&path).ok().as_ref() != Some(&drawn) {
            let mine = std::env::temp_dir().join(&name);
            // The message says where to look; without the file it still says what differs.
            let _ = fs::write(&mine, &drawn);
            other.push(format!("{} is not {}", mine.display(), path.display()));
        }
    }
    assert!(other.is_empty(), "look at both, then BLESS=1:\n{}", other.join("\n"));
}

#[test]
fn the_figure_of_a_comparison_has_every_lane_and_names_a_broken_rule() {
    let request = Request { caption: false, ..Request::default() };
    let order = figure("protocols-order", 900, &request);
    assert_eq!([">C B D<", ">C D<", ">Ballot 3.3<", ">Epoch 3<"].map(|text| order.matches(text).count()), [1, 2, 1, 1]);
    assert!(figure("protocols-slow-clock", 100, &request).contains(">Primary-backup B · A rule is broken on purpose."));
}

/// What a figure may consist of.
const ELEMENTS: [&str; 11] = ["svg", "title", "desc", "style", "g", "a", "rect", "circle", "line", "path", "text"];

#[test]
fn figures_are_valid_and_load_nothing() {
    for (name, drawn) in every_figure() {
        let document = Document::parse(&drawn).unwrap_or_else(|error| panic!("{name}: {error}"));
        let root = document.root_element();
        assert_eq!(root.tag_name().namespace(), Some("http://www.w3.org/2000/svg"), "{name}");
        let child =
            |wanted: &str| root.children().find(|node| node.has_tag_name(("http://www.w3.org/2000/svg", wanted)));
        let words = |node: Option<Node>| node.and_then(|node| node.text().map(str::to_owned)).unwrap_or_default();
        assert!(words(child("title")).len() > 10, "{name}");
        assert!(words(child("desc")).len() > 20, "{name}");
        for node in document.descendants().filter(Node::is_element) {
            let tag = node.tag_name().name();
            assert!(ELEMENTS.contains(&tag), "{name}: {tag}");
            for attribute in node.attributes() {
                assert!(!attribute.name().starts_with("on"), "{name}: {tag}");
                assert!(!attribute.value().contains("url("), "{name}: {tag}");
                assert!(!attribute.value().contains("NaN"), "{name}: {attribute:?}");
                assert!(!attribute.value().contains('–'), "{name}: {attribute:?}");
            }
        }
        assert!(!words(child("style")).contains("@import"), "{name}");
        assert!(!words(child("style")).contains("url("), "{name}");
    }
}

/// Where the numbers of marks that have a place go beyond the figure, and so are invisible.
#[test]
fn words_stand_within_the_figure() {
    for (name, drawn) in every_figure().filter(|(name, _)| !name.contains("storyboard") && !name.contains("charts")) {
        let document = Document::parse(&drawn).unwrap_or_else(|error| panic!("{name}: {error}"));
        let number =
            |node: Node, name: &str| node.attribute(name).and_then(|text| text.parse::<f64>().ok()).unwrap_or(0.0);
        let width = number(document.root_element(), "width");
        let height = number(document.root_element(), "height");
        let moved = |node: &Node| node.ancestors().any(|above| above.has_attribute("transform"));
        for text in document.descendants().filter(|node| node.tag_name().name() == "text" && !moved(node)) {
            let (x, y) = (number(text, "x"), number(text, "y"));
            assert!((0.0..=width).contains(&x), "{name}: {:?} at {x} {y}", text.text());
            assert!((0.0..=height).contains(&y), "{name}: {:?} at {x} {y}", text.text());
        }
    }
}

/// Draws a scenario's picture with its words, before and after what a reader may do, and under each value of its knob.
fn try_picture(scenario: Scenario) {
    const INPUTS: [&str; 8] = [
        "add_node: {cpu: 3}",
        "crash: NODE",
        "set_queue: mlfq",
        "set_balance: ketama",
        "restart: NODE",
        "submit: {class: other, work: 2s}",
        "remove_node: NODE",
        "crash: leader",
    ];
    let Some(picture) = Picture::of(&scenario) else { return };
    let look = |player: &mut Player| {
        let frame = player.frame();
        for (size, lang) in [([1_300.0, 540.0], Lang::En), ([330.0, 230.0], Lang::Zh)] {
            let mut pen = SvgBuilder::new(ColourScheme::Light);
            (picture.draw)(&mut pen, &Canvas::new(&frame, lang, size));
            let said = (picture.caption)(&frame, lang).text + &(picture.describe)(&frame, lang).concat();
            assert!(!pen.finish(size, Colour::Stage, "en", "", &said).contains("NaN"), "{said}");
        }
    };
    let choices = (picture.knob)(&scenario, Lang::En).map(|knob| knob.choices).unwrap_or_default();
    for turned in
        choices.iter().step_by(choices.len() / 10 * 2 + 1).filter_map(|choice| choice.apply_to(&scenario).ok())
    {
        let mut player = Player::new(turned).expect("it was checked");
        player.seek(Time(700_000));
        look(&mut player);
    }
    let mut player = Player::new(scenario).expect("it runs");
    for (second, input) in (1..).zip(INPUTS) {
        let node = player.view().workers.first().map_or_else(String::new, |worker| worker.name.clone());
        // Not every run takes every input.
        let _ = player.act(from_text(&input.replace("NODE", &format!("{node:?}"))).expect("it is an input"));
        look(&mut player);
        player.seek(Time(second * 1_300_000));
        look(&mut player);
    }
}

#[test]
fn pictures_bear_features_drawn_together_and_what_readers_do() {
    let drawn = (0..cases(40, 1_000)).map(|seed| (format!("seed {seed}"), progress::scenario(seed)));
    let keys = builtin::SCENARIOS.iter().map(|(key, _)| *key).step_by(cases(4, 1));
    let built_in = keys.filter_map(|key| Some((key.to_owned(), builtin::scenario(key)?)));
    let fails = |(name, scenario)| catch_unwind(AssertUnwindSafe(|| try_picture(scenario))).is_err().then_some(name);
    assert_eq!(built_in.chain(drawn).filter_map(fails).collect::<Vec<String>>(), [""; 0]);
}
