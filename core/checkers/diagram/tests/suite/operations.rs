//! Tests of the diagram that draws a history's operations as bars, once a consistency checker has
//! judged the history. Each bar is a stop: an element that takes keyboard focus and has a
//! descriptive sentence.

use crate::samples::{
    STALE_READ_HISTORY, TWO_KEYS, UNFENCED, WRITE_SKEW, judged_in_microseconds, read_and_judge,
    register_history,
};
use crate::svg_helpers::{
    self, draw_at_width, elements_by_tag, find_focus_stop, find_part, first_rect_bounds,
    numeric_attribute, parse, text_contents,
};
use switchyard_diagram::View::Operations;
use switchyard_diagram::{JudgedRecording, Options, Recording, Severity, Span, text};

#[test]
fn order_numbers_lie_on_their_bars_above_the_matching_value() {
    let drawing = draw_at_width(&judged_in_microseconds(STALE_READ_HISTORY), Operations, 700);
    let document = parse(&drawing);

    // The band shows the register's value over time.
    let band = find_part(&document, "band").unwrap();
    assert_eq!(text_contents(band), ["x", "x = 0", "x = 1", "x = 2", "x = 3"]);

    let numbers: Vec<_> = elements_by_tag(find_part(&document, "order").unwrap(), "text")
        .map(|text| numeric_attribute(text, "x"))
        .collect();
    assert!(numbers.len() == 10, "{numbers:?}");
    assert!(numbers.is_sorted(), "{numbers:?}");
    for (index, x) in numbers.into_iter().enumerate() {
        let bar = find_focus_stop(&document, index);
        let svg_helpers::Bounds { left, right, .. } =
            first_rect_bounds(find_focus_stop(&document, index));
        assert!(left <= x);
        assert!(x <= right);
        assert!(drawing.stops[index].sentence.contains(&format!("Number {} ", index + 1)));
        let value = elements_by_tag(band, "rect")
            .filter(|segment| numeric_attribute(*segment, "x") <= x)
            .count()
            - 1;
        assert!(
            text_contents(bar)[0].ends_with(&value.to_string()),
            "{:?} over {value}",
            text_contents(bar)
        );
    }

    assert_eq!(drawing.stops[10].sentence, "B: read 2, from 71 ms to 83 ms. It fits nowhere.");
    let violation_line_x =
        svg_helpers::first_path_coordinates(find_part(&document, "line").unwrap())[0];
    assert!(
        (violation_line_x - first_rect_bounds(find_focus_stop(&document, 10)).right).abs() < 0.2
    );
}

#[test]
fn narrower_pictures_drop_labels_first_and_then_order_numbers() {
    let judged = judged_in_microseconds(&register_history(5, 100, Some(88)));
    let mut detail_levels = Vec::new();
    for width in [1600, 1100, 700, 600, 500, 390, 320] {
        let drawing = draw_at_width(&judged, Operations, width);
        let document = parse(&drawing);
        assert_eq!(drawing.stops.len(), 100);
        let labelled = (0..100)
            .filter(|&id| !text_contents(find_focus_stop(&document, id)).is_empty())
            .count();
        detail_levels.push((
            labelled > 3,
            !text_contents(find_part(&document, "order").unwrap()).is_empty(),
        ));

        assert!(
            text_contents(find_part(&document, "line").unwrap())
                .contains(&"from here no order is left".to_owned())
        );
        assert!(elements_by_tag(find_part(&document, "band").unwrap(), "rect").count() > 30);
        assert!(find_part(&document, "culprit").is_some());
        assert!(text_contents(document.root()).contains(&"read 1".to_owned()), "{width}");
        assert!(
            (0..100)
                .map(|id| first_rect_bounds(find_focus_stop(&document, id)))
                .all(|svg_helpers::Bounds { left, right, .. }| right - left >= 3.0)
        );
    }

    detail_levels.dedup();
    assert_eq!(detail_levels, [(true, true), (false, true), (false, false)]);
}

#[test]
fn long_history_shows_a_movable_window_around_the_violation() {
    let judged = judged_in_microseconds(&register_history(50, 20_000, Some(15_000)));
    let default_drawing = draw_at_width(&judged, Operations, 700);
    assert!(default_drawing.stops.iter().any(|stop| stop.sentence.ends_with("It fits nowhere.")));
    assert!(default_drawing.stops.len() < 130);
    // `whole` is the history's time range, and `window` the part that is shown.
    assert!(default_drawing.whole.0 < default_drawing.window.0);
    assert!(default_drawing.window.1 < default_drawing.whole.1);
    let draw_window = |window| judged.draw(&Options { window: Some(window), ..Options::default() });
    let early = draw_window((100_000, 120_000));
    assert_eq!(early.window, (100_000, 120_000));
    assert!(find_part(&parse(&early), "band").is_some());
    assert!(find_part(&parse(&early), "line").is_none());
    assert!((20..30).contains(&early.stops.len()));
    assert!(early.legend.contains("Shown: 100 ms to 120 ms"));
    let everything = draw_window((i64::MAX, i64::MIN));
    assert!((390..=460).contains(&everything.stops.len()));
    assert!(everything.svg.len() < 300_000);
}

#[test]
fn thousands_of_operations_at_one_instant_make_a_bounded_picture() {
    let drawing =
        draw_at_width(&read_and_judge(&"A,append,x,word,0,0\n".repeat(2000), ""), Operations, 700);
    assert!(drawing.svg.len() < 250_000, "{}", drawing.legend);
    assert!(drawing.legend.contains("Operations left out: 1540."), "{}", drawing.legend);
}

#[test]
fn operations_after_an_early_violation_are_omitted() {
    let drawing = draw_at_width(
        &judged_in_microseconds(&register_history(5, 100, Some(20))),
        Operations,
        700,
    );
    assert!((21..30).contains(&drawing.stops.len()), "{:?}", drawing.window);
    assert!(drawing.window.0 == drawing.whole.0, "{:?}", drawing.window);
}

#[test]
fn linearizability_shows_one_key_and_sequential_consistency_all() {
    let history = "A,write,a,1,0,1\nB,write,b,1,0,1\nB,write,b,2,2,3\nA,read,b,1,4,5";
    let linearizable = read_and_judge(history, "linearizable");
    assert_eq!(linearizable.keys(), vec!["b".to_owned(), "a".to_owned()]);
    assert!(linearizable.shows_one_key());
    let bars = |key: &str| {
        linearizable.draw(&Options { key: Some(key.to_owned()), ..Options::default() }).stops.len()
    };
    assert_eq!([bars("a"), bars("b"), bars("none")], [1, 3, 3]);
    let drawing = draw_at_width(&read_and_judge(TWO_KEYS, "sequential"), Operations, 700);
    let labels = text_contents(parse(&drawing).root());
    assert!(
        ["write x = 1", "read y = 0"].iter().all(|label| labels.contains(&(*label).to_owned())),
        "{labels:?}"
    );
}

#[test]
fn findings_are_arrows_between_their_operations() {
    let drawing = draw_at_width(&read_and_judge(WRITE_SKEW, "serializable"), Operations, 390);
    assert_eq!(drawing.svg.matches(r#"data-part="arrow""#).count(), 2);
    assert!(drawing.svg.contains(">rw x<"));
    assert!(drawing.svg.contains(">rw y<"));
    let drawing = draw_at_width(&read_and_judge(UNFENCED, "fencing"), Operations, 390);
    assert!(
        text_contents(find_part(&parse(&drawing), "culprit").unwrap())
            .contains(&"token 33".to_owned())
    );
}

#[test]
fn client_pause_is_drawn_in_its_row() {
    // The participants are the server `n1` and the client `A`.
    let pause = |participant| Span {
        lane: participant,
        from: 2,
        to: 8,
        text: text!("paused", "暂停"),
        severity: Severity::Fault,
    };
    let history = read_and_judge("A,write,x,1,0,1\nB,write,x,2,3,6\nA,read,x,2,9,10", "").recording;
    let recording = Recording {
        lanes: vec!["n1".into(), "A".into()],
        spans: vec![pause(0), pause(1)],
        ..history
    };
    let drawing = draw_at_width(&JudgedRecording::new(recording, None).unwrap(), Operations, 700);
    assert_eq!(drawing.stops.len(), 4);
    assert_eq!(drawing.stops[3].row, 0);
    assert!(drawing.stops[3].sentence == "A: paused, from time 2 to time 8.");
    assert!(drawing.svg.contains(">paused<"));
}

#[test]
fn long_pauses_do_not_make_the_bars_too_narrow() {
    let drawing = draw_at_width(
        &read_and_judge("A,write,x,1,0,1\nB,read,x,1,5000,5001\nA,read,x,1,90000,90001", ""),
        Operations,
        390,
    );
    let document = parse(&drawing);
    assert_eq!(
        [0, 1, 2].map(|id| text_contents(find_focus_stop(&document, id)).concat()),
        ["write 1", "read 1", "read 1"]
    );
    assert!(drawing.legend.contains("not to scale"));
}
