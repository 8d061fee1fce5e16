//! Properties of every diagram of a recorded run. A judged recording includes the verdict of a
//! consistency check.

use crate::samples::{self, Lcg, failure_estimates, read_and_judge};
use crate::svg_helpers::{assert_valid_layout, elements_by_tag, parse, text_contents};
use switchyard_diagram::{
    JudgedRecording, Language, Mark, Message, Options, Recording, Severity, Span, Text, Theme,
    TimeScale, ViolatedProperty,
};
use switchyard_diagram::{View, draw_failure_probability, point_of_no_return, read};
use switchyard_history::Consistency;

#[test]
fn no_text_overlaps_another_or_leaves_the_picture() {
    let settings = [
        (320, Theme::Page, Language::En),
        (390, Theme::Dark, Language::Zh),
        (700, Theme::Light, Language::En),
        (1100, Theme::Page, Language::Zh),
    ];
    let samples = samples::all();
    for (width, theme, language) in settings {
        let options = Options { width, theme, language, ..Options::default() };
        for (name, judged) in &samples {
            assert_valid_layout(
                &judged.draw(&Options { view: judged.views()[0], ..options.clone() }),
                &format!("{name} {width}"),
            );
        }
        assert_valid_layout(
            &draw_failure_probability(
                &failure_estimates(&[40, 3, 9, 40]),
                TimeScale::Nanoseconds,
                &options,
            ),
            "chances",
        );
    }
}

#[test]
fn page_theme_uses_css_variables_and_standalone_themes_use_their_values() {
    let tokens = include_str!("../../../../../static/styles/tokens.css");
    let values = |token: &str| -> Vec<_> {
        tokens.split(&format!(" {token}: ")).skip(1).map(|rest| &rest[..7]).collect()
    };

    for (name, judged) in samples::all().into_iter().filter(|(name, _)| *name != "long") {
        let draw =
            |theme| judged.draw(&Options { view: judged.views()[0], theme, ..Options::default() });
        let page = draw(Theme::Page);
        let light = draw(Theme::Light);
        let dark = draw(Theme::Dark);
        assert!(!page.svg.contains("style"), "{name}");
        assert!(!page.svg.contains("=\"#"), "{name}");
        assert!(!light.svg.contains("var("), "{name}");

        let used: std::collections::BTreeSet<_> =
            page.svg.split("var(").skip(1).filter_map(|rest| rest.split(')').next()).collect();
        for token in used {
            assert!(light.svg.contains(values(token)[0]), "{name}: {token}");
            assert!(dark.svg.contains(values(token)[1]), "{name}: {token}");
        }

        let document = parse(&light);
        let headline = judged.caption(Language::En).headline;
        assert_eq!(
            elements_by_tag(document.root(), "title").next().unwrap().text(),
            Some(&*headline)
        );
        assert!(elements_by_tag(document.root(), "desc").count() == 1);
        assert!(text_contents(document.root()).join(" ").starts_with(&headline));
    }
}

#[test]
fn markup_in_names_and_values_stays_text() {
    let markup = "<b>&\"'\u{1}\u{ffff}]]>";
    let mut recording =
        read_and_judge("<b>&,write,<i>,<u>&amp;,0,1\n<b>&,read,<i>,</text>,2,3", "").recording;
    recording.lanes = vec![markup.into(), "b".into()];
    recording.messages.push(Message {
        from: 0,
        to: 1,
        sent: 0,
        arrived: Some(1),
        label: markup.into(),
    });
    recording.marks.push(Mark {
        lane: 0,
        at: 1,
        text: Text::untranslated(markup),
        severity: Severity::Bad,
    });
    // `promise` is the key of the violated property.
    recording.violated =
        Some(ViolatedProperty { promise: "p", at: 1, text: Text::untranslated(markup) });
    let judged = JudgedRecording::new(recording, None).unwrap();

    for (view, theme) in
        judged.views().into_iter().flat_map(|view| [(view, Theme::Page), (view, Theme::Print)])
    {
        let drawing = judged.draw(&Options { view, theme, ..Options::default() });
        let allowed_tags = ["svg", "title", "desc", "g", "rect", "path", "circle", "text"];
        let document = parse(&drawing);
        assert!(
            document
                .descendants()
                .filter(|node| node.is_element())
                .all(|node| allowed_tags.contains(&node.tag_name().name()))
        );
        assert!(text_contents(document.root()).iter().any(|text| text.starts_with("<b>&")));
    }
}

const TIMES: [i64; 8] = [i64::MIN, -1, 0, 1, 2, 7, i64::MAX - 1, i64::MAX];

fn random_options(rng: &mut Lcg, view: View) -> Options {
    let window =
        (rng.below(3) == 0).then(|| (TIMES[rng.below(8)], [3, 20, i64::MAX][rng.below(3)]));
    let width = [0, 390, 700, u32::MAX][rng.below(4)];
    let language = [Language::En, Language::Zh][rng.below(2)];
    Options {
        view,
        width,
        language,
        window,
        theme: [Theme::Page, Theme::Light][rng.below(2)],
        key: None,
    }
}

#[test]
fn random_histories_are_drawn_tidily_under_every_model() {
    let mut rng = Lcg(1);
    let mut verdicts = [0, 0];
    for round in 0..300 {
        let mut table = "client,operation,key,value,called,answered,result\n".to_owned();
        let mut idle_from = [0; 4];
        for written in 1..2 + rng.below(14) {
            let client = rng.below(4);
            let key = ["x", "x", "y"][rng.below(3)];
            let called = idle_from[client] + rng.below(6);
            idle_from[client] = called + rng.below(9);
            let (verb, value) =
                if rng.below(2) == 0 { ("write", written) } else { ("read", rng.below(written)) };
            let end = [",unknown".to_owned(), format!("{},fail", idle_from[client])]
                .get(rng.below(9))
                .cloned();
            table += &format!(
                "c{client},{verb},{key},{value},{called},{}\n",
                end.unwrap_or(format!("{},ok", idle_from[client]))
            );
        }

        let mut recording = read(&table).unwrap();
        if round % 7 == 0 {
            // Spread the times over the whole range of `i64`, preserving their order.
            let stretch = |time: i64| {
                (i128::from(i64::MIN) + i128::from(time) * (1 << 59)).min(i64::MAX.into()) as i64
            };
            for operation in &mut recording.history.as_mut().unwrap().operations {
                operation.called = stretch(operation.called);
                operation.answered = operation.answered.map(stretch);
            }
            recording.scale = TimeScale::Microseconds;
        }

        let consistency = Consistency::ALL[if round % 2 == 0 { 0 } else { rng.below(12) }].1;
        let Ok(judged) = JudgedRecording::new(recording, Some(consistency)) else { continue };
        verdicts[usize::from(judged.caption(Language::En).holds == Some(true))] += 1;
        let options = random_options(&mut rng, View::Operations);
        assert_valid_layout(
            &judged.draw(&options),
            &format!("{consistency:?} {options:?}\n{table}"),
        );
    }

    assert!(verdicts.iter().all(|count| *count > 30), "{verdicts:?}");
}

#[test]
fn disorderly_recordings_with_extreme_times_are_drawn_tidily() {
    let mut rng = Lcg(2);
    for _ in 0..200 {
        let participants = rng.below(14);
        let scale = [TimeScale::Plain, TimeScale::Steps, TimeScale::Microseconds][rng.below(3)];
        let mut recording = Recording {
            scale,
            lanes: (0..participants).map(|i| "lane".repeat(i)).collect(),
            ..Recording::default()
        };
        for _ in 0..rng.below(12) {
            let [from, to] = [(); 2].map(|()| rng.below(participants + 1));
            let [at, end] = [(); 2].map(|()| TIMES[rng.below(8)]);
            let label = ["word ", "字", "W"][rng.below(3)].repeat(rng.below(30));
            let text = Text::untranslated(&*label);
            let severity = [Severity::Plain, Severity::Bad][rng.below(2)];
            match rng.below(5) {
                0 => recording.marks.push(Mark { lane: from, at, text, severity }),
                1 => recording.spans.push(Span { lane: from, from: at, to: end, text, severity }),
                2 => recording.violated = Some(ViolatedProperty { promise: "p", at, text }),
                choice => recording.messages.push(Message {
                    from,
                    to,
                    sent: at,
                    arrived: (choice == 3).then_some(end),
                    label,
                }),
            }
        }

        let options = random_options(&mut rng, View::Messages);
        let name = format!("{recording:?}");
        assert_valid_layout(
            &JudgedRecording::new(recording, None).unwrap().draw(&options),
            &format!("{options:?} {name}"),
        );
    }
}

#[test]
fn point_of_no_return_is_where_failure_becomes_certain_or_rises_most() {
    // Each number counts the failures among 40 continuations of a run, sampled from one point in
    // time.
    let cases: [(&[u32], _); 5] = [
        (&[1, 40, 39, 40, 40], Some(3)),
        (&[40, 40], Some(0)),
        (&[1, 5, 30, 35], Some(2)),
        (&[9, 9, 2], None),
        (&[], None),
    ];
    for (failure_counts, expected_index) in cases {
        assert_eq!(
            point_of_no_return(&failure_estimates(failure_counts)),
            expected_index,
            "{failure_counts:?}"
        );
    }

    let drawing = draw_failure_probability(
        &failure_estimates(&[3, 40, 40]),
        TimeScale::Microseconds,
        &Options::default(),
    );
    let expected = "From 20 ms, 40 of 40 futures go wrong. Just before: n1 crashes. This is the point of no return.";
    // Stops are the keyboard-focusable parts of the drawing.
    assert_eq!(drawing.stops[1].sentence, expected);

    assert!(
        draw_failure_probability(&[], TimeScale::Steps, &Options::default())
            .svg
            .contains("No futures were sampled.")
    );
}
