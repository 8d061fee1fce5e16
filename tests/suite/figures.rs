//! Golden tests of static SVG figures: every kind of figure is drawn natively for six runs and
//! compared with a visually checked file. The browser draws the same bytes: the end-to-end tests
//! compare the page's exports with these files.
//!
//! A change shows as a difference between files that any browser opens.
//! `BLESS=1 cargo test -p switchyard-tests --test suite figures::` rewrites the files, which must
//! then be checked visually.

use roxmltree::{Document, Node};
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use switchyard::clock::Time;
use switchyard::scenario::{Scenario, from_text};
use switchyard_api::builtin;
use switchyard_api::subject::PictureKind;
use switchyard_diagram::svg::{Colour, SvgBuilder};
use switchyard_support::scope::quick_or_full;
use switchyard_tests::soak::progress;
use switchyard_view::pictures::{Canvas, Knob, Picture};
use switchyard_view::player::Player;
use switchyard_view::still::{ColourScheme, FigureKind, FigureOptions, draw};
use switchyard_view::text::Lang;

/// The runs to draw: scenario key, time in milliseconds, colour scheme and language.
const RUNS: [(&str, u64, ColourScheme, Lang); 6] = [
    ("playground", 22_500, ColourScheme::Light, Lang::En),
    ("leader-crash", 10_150, ColourScheme::Light, Lang::Zh),
    ("partition", 6_000, ColourScheme::Dark, Lang::En),
    ("convoy-fcfs", 25_000, ColourScheme::Print, Lang::En),
    ("first-election", 180, ColourScheme::Light, Lang::En),
    ("rolling-update", 12_000, ColourScheme::Light, Lang::En),
];

fn figure(key: &str, millis: u64, request: &FigureOptions) -> String {
    let scenario = builtin::scenario(key).expect("the scenario is built in");
    draw(&mut Player::new(scenario).expect("the scenario is valid"), Time(millis * 1_000), request)
}

fn every_figure() -> impl Iterator<Item = (String, String)> {
    let request = FigureOptions { kind: FigureKind::TopicPicture, ..FigureOptions::default() };
    let system =
        ("connection-pool.subject.svg".to_owned(), figure("connection-pool", 9_000, &request));
    let others = RUNS.iter().flat_map(|(key, millis, colour_scheme, lang)| {
        // `FigureKind::TopicPicture` is the picture specific to a scenario's topic, which not every
        // scenario has.
        let has_picture = PictureKind::from_model(&switchyard_api::scenario::model::Model::new(
            &builtin::scenario(key).expect("the scenario is built in"),
        )) != PictureKind::Cluster;
        FigureKind::ALL
            .into_iter()
            .filter(move |kind| has_picture || *kind != FigureKind::TopicPicture)
            .map(move |kind| {
                let request = FigureOptions {
                    kind,
                    colour_scheme: *colour_scheme,
                    lang: *lang,
                    ..FigureOptions::default()
                };
                (format!("{key}.{}.svg", kind.key()), figure(key, *millis, &request))
            })
    });
    others.chain([system])
}

fn golden_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/figures").join(name)
}

#[test]
fn figures_match_the_golden_files() {
    let bless = std::env::var_os("BLESS").is_some();
    let mut mismatches = Vec::new();
    for (name, svg) in every_figure() {
        let path = golden_path(&name);
        if bless {
            fs::create_dir_all(path.parent().expect("the golden file is in a folder"))
                .expect("the folder can be created");
            fs::write(&path, &svg).expect("the file is writable");
        } else if fs::read_to_string(&path).ok().as_ref() != Some(&svg) {
            let actual_path = std::env::temp_dir().join(&name);
            // Ignore a failed write: the message still names the figure that differs.
            let _ = fs::write(&actual_path, &svg);
            mismatches.push(format!("{} is not {}", actual_path.display(), path.display()));
        }
    }
    assert!(mismatches.is_empty(), "look at both, then BLESS=1:\n{}", mismatches.join("\n"));
}

#[test]
fn the_figure_of_a_comparison_has_every_protocol_and_names_a_deliberate_bug() {
    let request = FigureOptions { caption: false, ..FigureOptions::default() };
    let order = figure("protocols-order", 900, &request);
    assert_eq!(
        [">C B D<", ">C D<", ">ballot 3.3<", ">epoch 3<"].map(|text| order.matches(text).count()),
        [1, 2, 1, 1]
    );
    assert!(
        figure("protocols-slow-clock", 100, &request)
            .contains(">Primary-backup B · A rule is broken on purpose.")
    );
}

/// The SVG elements that a figure may contain.
const ELEMENTS: [&str; 11] =
    ["svg", "title", "desc", "style", "g", "a", "rect", "circle", "line", "path", "text"];

#[test]
fn figures_are_valid_and_load_nothing() {
    for (name, svg) in every_figure() {
        let document = Document::parse(&svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        let root = document.root_element();
        assert_eq!(root.tag_name().namespace(), Some("http://www.w3.org/2000/svg"), "{name}");
        let child = |wanted: &str| {
            root.children().find(|node| node.has_tag_name(("http://www.w3.org/2000/svg", wanted)))
        };
        let text_of = |node: Option<Node>| {
            node.and_then(|node| node.text().map(str::to_owned)).unwrap_or_default()
        };
        assert!(text_of(child("title")).len() > 10, "{name}");
        assert!(text_of(child("desc")).len() > 20, "{name}");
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
        assert!(!text_of(child("style")).contains("@import"), "{name}");
        assert!(!text_of(child("style")).contains("url("), "{name}");
    }
}

/// Text whose coordinates lie outside the figure would be invisible.
#[test]
fn text_lies_within_the_figure() {
    for (name, svg) in
        every_figure().filter(|(name, _)| !name.contains("storyboard") && !name.contains("charts"))
    {
        let document = Document::parse(&svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        let number = |node: Node, name: &str| {
            node.attribute(name).and_then(|text| text.parse::<f64>().ok()).unwrap_or(0.0)
        };
        let width = number(document.root_element(), "width");
        let height = number(document.root_element(), "height");
        let is_transformed =
            |node: &Node| node.ancestors().any(|ancestor| ancestor.has_attribute("transform"));
        for text in document
            .descendants()
            .filter(|node| node.tag_name().name() == "text" && !is_transformed(node))
        {
            let (x, y) = (number(text, "x"), number(text, "y"));
            assert!((0.0..=width).contains(&x), "{name}: {:?} at {x} {y}", text.text());
            assert!((0.0..=height).contains(&y), "{name}: {:?} at {x} {y}", text.text());
        }
    }
}

/// Draws a scenario's picture with its caption and description, before and after user inputs, and
/// for a sample of the values of its adjustable parameter (`knob`).
fn check_picture_renders(scenario: Scenario) {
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

    let picture = Picture::for_scenario(&scenario);
    // Every run can be shown as the whole cluster, too.
    let cluster = Picture::of_kind(PictureKind::Cluster);
    let check_render = |player: &mut Player| {
        let frame = player.frame();
        for (size, lang) in [([1_300.0, 540.0], Lang::En), ([330.0, 230.0], Lang::Zh)] {
            let mut builder = SvgBuilder::new(ColourScheme::Light);
            (picture.draw)(&mut builder, &Canvas::new(&frame, lang, size));
            if frame.picture_kind != PictureKind::Cluster {
                (cluster.draw)(&mut builder, &Canvas::new(&frame, lang, size));
            }
            let description =
                (picture.caption)(&frame, lang).text + &(picture.describe)(&frame, lang).concat();
            assert!(
                !builder
                    .finish(size, Colour::StageBackground, "en", "", &description)
                    .contains("NaN"),
                "{description}"
            );
        }
    };

    let choices =
        Knob::for_scenario(&scenario, Lang::En).map(|knob| knob.choices).unwrap_or_default();
    for variant in choices
        .iter()
        .step_by(choices.len() / 10 * 2 + 1)
        .filter_map(|choice| choice.apply_to(&scenario).ok())
    {
        let mut player = Player::new(variant).expect("the scenario was validated");
        player.seek(Time(700_000));
        check_render(&mut player);
    }

    let mut player = Player::new(scenario).expect("the scenario is valid");
    for (second, input) in (1..).zip(INPUTS) {
        let node =
            player.view().workers.first().map_or_else(String::new, |worker| worker.name.clone());
        // Not every run accepts every input.
        let _ = player.apply_input(
            from_text(&input.replace("NODE", &format!("{node:?}")))
                .expect("the input is valid YAML"),
        );
        check_render(&mut player);
        player.seek(Time(second * 1_300_000));
        check_render(&mut player);
    }
}

#[test]
fn pictures_survive_random_scenarios_and_user_inputs() {
    // Reuse the random scenarios of the soak test for progress (liveness).
    let generated = (0..quick_or_full(40, 1_000))
        .map(|seed| (format!("seed {seed}"), progress::scenario(seed)));
    let keys = builtin::SCENARIOS.iter().map(|(key, _)| *key).step_by(quick_or_full(4, 1));
    let built_in = keys.filter_map(|key| Some((key.to_owned(), builtin::scenario(key)?)));
    let fails = |(name, scenario)| {
        catch_unwind(AssertUnwindSafe(|| check_picture_renders(scenario))).is_err().then_some(name)
    };
    assert_eq!(built_in.chain(generated).filter_map(fails).collect::<Vec<String>>(), [""; 0]);
}
