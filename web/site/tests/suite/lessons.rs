//! Checks that every lesson passes the lint, has an exercise, and is linked from the table of
//! contents and a learning path.
//!
//! Figures, questions and `{{...}}` markers (which insert computed numbers) are run when the book
//! is built, which `pages.rs` does.

use switchyard_api::exercise::{CODE_EXERCISES, EXERCISES};
use switchyard_books::LANGUAGES;
use switchyard_books::book::read_chapters;
use switchyard_books::learn::element::{Element, replace_elements};
use switchyard_books::learn::lint::{lint_lesson, read_lesson};
use switchyard_books::learn::question::Question;
use switchyard_books::learn::run_cache::{RunCache, RunSpec};
use switchyard_books::learn::{exercise, figure, lessons_folder};
use switchyard_view::budget::Budget;
use switchyard_view::embed::EmbedOptions;
use switchyard_view::embed::measurement::Measurement;
use switchyard_view::text::Lang;

/// The lessons of released versions, whose URLs must not change.
const RELEASED_LESSONS: [&str; 9] = [
    "queues",
    "starvation",
    "choices",
    "packing",
    "log",
    "election",
    "partition",
    "once",
    "linearizable",
];

fn runs() -> RunCache {
    RunCache::new(lessons_folder().join("scenarios"))
}

/// Returns the key and title of each lesson in the table of contents.
fn listed_lessons(lang: Lang) -> Vec<(String, String)> {
    let book = read_chapters("learn", lang).expect("the contents can be read");
    let lessons = book.chapters().filter_map(|chapter| {
        Some((chapter.path.as_ref()?.file_stem()?.to_str()?.to_owned(), chapter.name.clone()))
    });
    lessons.filter(|(key, _)| key != "index").collect()
}

fn keys(lang: Lang) -> Vec<String> {
    listed_lessons(lang).into_iter().map(|(key, _)| key).collect()
}

#[test]
fn every_lesson_passes_the_lint_in_both_languages() {
    let keys = keys(Lang::En);
    assert_eq!(keys.len(), 39);
    assert_eq!(&keys, &self::keys(Lang::Zh));
    assert!(RELEASED_LESSONS.iter().all(|key| keys.contains(&(*key).to_owned())));
    let messages: Vec<_> = keys.iter().flat_map(|key| lint_lesson(key).unwrap()).collect();
    assert!(messages.is_empty(), "{}", messages.join("\n"));
}

#[test]
fn every_lesson_has_an_exercise_that_a_script_solves_and_doing_nothing_does_not() {
    let keys = keys(Lang::En);
    for key in &keys {
        exercise::check(key).unwrap_or_else(|error| panic!("{key}: {error:#}"));
    }
    let with_exercise_file =
        keys.iter().filter(|key| lessons_folder().join(format!("exercises/{key}.yaml")).is_file());
    assert_eq!(
        with_exercise_file.collect::<Vec<_>>(),
        EXERCISES.iter().map(|(key, _)| key).collect::<Vec<_>>()
    );
}

#[test]
fn every_code_exercise_is_linked_from_its_lesson() {
    for (key, _) in CODE_EXERCISES {
        for (_, folder) in LANGUAGES {
            let lesson = read_lesson(folder, key.strip_prefix("write-").unwrap()).unwrap();
            assert!(lesson.contains(&format!("play/?exercise={key}\"")), "{folder}: {key}");
        }
    }
}

#[test]
fn lesson_scenarios_meet_their_expectations() {
    let runs = runs();
    for scenario in runs.local_scenario_names().unwrap() {
        for expectation in runs.evaluate_claims(&scenario).unwrap() {
            assert!(expectation.is_met(), "{scenario}: {expectation}");
        }
    }
}

#[test]
fn every_lesson_is_listed_by_title_and_on_a_learning_path() {
    for (lang, folder) in LANGUAGES {
        let index_page = read_lesson(folder, "index").unwrap();
        let paths: String = index_page
            .split("<div class=\"path\">")
            .skip(1)
            .filter_map(|path| path.split("</div>").next())
            .collect();
        for (key, title) in listed_lessons(lang) {
            assert!(
                read_lesson(folder, &key).unwrap().starts_with(&format!("# {title}\n")),
                "{folder}/{key}.md: {title}"
            );
            assert!(
                paths.contains(&format!("]({key}.md)")),
                "{folder}/index.md: no path has {key}"
            );
        }
    }
}

#[test]
fn the_parts_of_a_figure_hold_for_its_stills_and_its_run_and_must_exist() {
    let render = |parts: &str| {
        let text = format!(
            "<x scenario=\"log-three\" at=\"125ms\" views=\"stage\" parts=\"{parts}\">A.</x>"
        );
        replace_elements(&text, "x", |element| figure::html(element, "f", &runs(), Lang::En))
    };
    let html = render("clients logs").unwrap();
    assert!(html.contains(" parts=\"clients logs\">"));
    assert_eq!(html.matches(">Client<").count(), 2);
    assert!(!html.contains(">term 1<"));
    assert!(render("all").unwrap().contains(">term 1<"));

    let error = format!("{:#}", render("clients log").unwrap_err());
    assert!(error.contains("there is no part \"log\": expected all, nodes, timers"), "{error}");
}

/// Calls `inspect` with each figure of the lesson `key`, and with the options of an embedded figure
/// that has the same attributes.
fn for_each_figure(key: &str, mut inspect: impl FnMut(&Element<'_>, EmbedOptions)) {
    let read = |path: String| std::fs::read_to_string(lessons_folder().join(path)).ok();
    let lesson = read(format!("en/{key}.md")).expect("a listed lesson has a file");
    let replaced = replace_elements(&lesson, "switchyard-figure", |element| {
        let options = EmbedOptions::read(|name| match (name, element.attribute(name)) {
            // A lesson has views of its own for its stills.
            ("views", _) | (_, "") => None,
            ("scenario", key) => read(format!("scenarios/{key}.yaml")).or(Some(key.to_owned())),
            (_, text) => Some(text.to_owned()),
        });
        inspect(element, options?);
        Ok(String::new())
    });
    replaced.unwrap_or_else(|error| panic!("{key}: {error:#}"));
}

#[test]
fn an_embedded_figure_accepts_the_attributes_of_every_lesson() {
    switchyard_script::install();
    for key in keys(Lang::En) {
        for_each_figure(&key, |_, options| {
            if let Some(variants) = &options.variants {
                assert_eq!(options.variant_scenarios(variants).err(), None, "{key}");
            }
        });
    }
}

/// Checks that a figure with `options` measures the numbers that the lesson has for its scenario
/// `name`. Returns how many it has compared.
fn compare_numbers(name: &str, options: &EmbedOptions, runs: &RunCache) -> usize {
    let Some(variants) = &options.variants else { return 0 };

    let mut count = 0;
    for (index, variant) in variants.list().iter().enumerate() {
        let (player, _) = options.open_variant(index).expect("a valid figure");
        let session = player.session().borrow();
        let mut run = Measurement::new(session.scenario(), variant, variants.readouts())
            .expect("a valid run");
        let values =
            std::iter::repeat_with(|| run.advance(&mut Budget::slice()).expect("a short run"));
        let values = values.flatten().next().expect("the run ends");

        for (readout, value) in variants.readouts().iter().zip(values) {
            let overrides = variant.overrides.clone();
            let spec = RunSpec { scenario: name.to_owned(), overrides, at: readout.at() };
            assert_eq!(value, runs.metric(&spec, readout.metric()).ok(), "{spec:?}");
            count += 1;
        }
    }
    count
}

#[test]
fn an_embedded_figure_has_the_numbers_of_the_lessons_on_balancing_and_elections() {
    let runs = runs();
    for key in ["choices", "election"] {
        let mut count = 0;
        for_each_figure(key, |element, options| {
            count += compare_numbers(element.attribute("scenario"), &options, &runs);
        });
        assert!(count >= 7, "{key}: {count}");
    }
}

#[test]
fn questions_that_a_run_does_not_decide_are_refused() {
    let solve =
        |text: &str| Question::parse(text).and_then(|question| question.solve(&runs(), Lang::En));
    let question = |first: &str, second: &str| {
        format!(
            "id: q\nscenario: convoy-fcfs\nat: 2s\nask: a\nbecause: b\nchoices:\n  - {{say: a, when: {first}}}\n  - {{say: b, when: {second}}}\n"
        )
    };
    assert_eq!(solve(&question("task P2 finished", "task P1 finished")).unwrap().correct_index, 1);
    let cases = [
        (question("task P2 finished", "task P1 running"), "a choice is true at 2s already"),
        (question("two leaders", "tally.completed > 99"), "no choice ever comes true"),
        (question("task P9 rests", "two leaders"), "task P9 rests"),
    ];
    for (text, expected) in cases {
        let error = format!("{:#}", solve(&text).unwrap_err());
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn the_reasons_for_an_answer_tell_each_event_once_and_none_from_before_the_question() {
    for (scenario, at, condition, phrase, count) in [
        ("alerts-symptom", "5500ms", "alerts.ManyErrors.fired >= 1", "ManyErrors", 1),
        ("monitoring-probe", "4s", "services.web.restarts >= 1", "unhealthy", 1),
        ("convoy-fcfs", "2s", "tally.completed >= 1", "P1", 1),
        ("log-two-down", "160ms", "time > 900ms", "crashes", 0),
    ] {
        let block = format!(
            "{{id: q, scenario: {scenario}, at: {at}, ask: a, because: b, choices: [{{say: a, when: '{condition}'}}]}}"
        );
        let reasons = Question::parse(&block).unwrap().solve(&runs(), Lang::En).unwrap().reasons;
        assert_eq!(reasons.matches(phrase).count(), count, "{reasons}");
    }
}
