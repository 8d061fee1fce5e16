//! Space-time diagrams, which have one column per node, arrows for messages, and marks for local
//! events. A `JudgedRecording` is their input, with its consistency verdict.

use crate::samples::{STALE_READ_HISTORY, election_recording, judged_in_microseconds};
use crate::svg_helpers::{
    draw_at_width, find_focus_stop, find_part, first_path_coordinates, first_rect_bounds, parse,
    text_contents,
};
use switchyard_diagram::View::Messages;
use switchyard_diagram::{
    JudgedRecording, Mark, Message, Recording, Severity, Text, TimeScale, read,
};

fn message(from: usize, to: usize, sent: i64, arrived: Option<i64>) -> Message {
    Message { from, to, sent, arrived, label: "Ping".to_owned() }
}

#[test]
fn cause_is_drawn_above_its_effect_within_one_step() {
    let mark = |participant, label| Mark {
        lane: participant,
        at: 1,
        text: Text::untranslated(label),
        severity: Severity::Plain,
    };
    let recording = Recording {
        scale: TimeScale::Steps,
        lanes: vec!["a".into(), "b".into()],
        messages: vec![message(0, 1, 1, Some(1)), message(1, 0, 1, Some(2))],
        marks: vec![mark(1, "hears"), mark(0, "asks")],
        ..Recording::default()
    };
    let drawing = draw_at_width(&JudgedRecording::new(recording, None).unwrap(), Messages, 390);

    let expected = [
        "At step 1, a: asks.",
        "At step 1, a sends Ping to b; it arrives at step 1.",
        "At step 1, b: hears.",
        "At step 1, b sends Ping to a; it arrives at step 2.",
    ];
    // A stop is a part of the drawing that takes keyboard focus.
    assert_eq!(drawing.stops.iter().map(|stop| &stop.sentence).collect::<Vec<_>>(), expected);

    let document = parse(&drawing);
    let [sender_mark, receiver_mark] =
        [0, 2].map(|id| first_rect_bounds(find_focus_stop(&document, id)));
    let [request, reply] = [1, 3].map(|id| first_path_coordinates(find_focus_stop(&document, id)));
    // Elements 1 and 3 of an arrow's path are the y coordinates of its start and end.
    assert!(
        [
            sender_mark.bottom,
            request[1],
            request[3],
            receiver_mark.top,
            receiver_mark.bottom,
            reply[1],
            reply[3]
        ]
        .is_sorted()
    );
}

#[test]
fn short_recording_is_fully_shown_and_labelled_at_phone_width() {
    let judged = election_recording(5, 16);
    let drawing = draw_at_width(&judged, Messages, 390);
    let Recording { messages, marks, spans, .. } = &judged.recording;
    assert_eq!(drawing.stops.len(), messages.len() + marks.len() + spans.len() + 1);
    assert!(drawing.stops.is_sorted_by_key(|stop| stop.at));
    let document = parse(&drawing);
    let labels = text_contents(document.root());
    assert_eq!(
        ["RequestVote", "Vote"].map(|kind| labels.iter().filter(|label| *label == kind).count()),
        [5, 5]
    );
    assert!(find_part(&document, "line").is_some());
    assert!(labels.contains(&"leads as well".to_owned()));
}

#[test]
fn a_long_run_shows_a_window_up_to_the_violation() {
    let drawing = draw_at_width(&election_recording(5, 3000), Messages, 700);
    assert!(drawing.stops.len() < 130);
    let (shown_from, shown_until) = drawing.window;
    assert!(shown_from > 2900);
    assert!(shown_until == 3000);
    assert_eq!(drawing.stops.last().unwrap().sentence, "Two nodes lead in one term.");
}

#[test]
fn many_undelivered_messages_are_counted_and_omitted() {
    let drawing = draw_at_width(&election_recording(5, 40), Messages, 700);
    assert!(drawing.legend.contains("Undelivered messages left out: "), "{}", drawing.legend);
    assert!(drawing.stops.iter().all(|stop| !stop.sentence.contains("not delivered")));
}

#[test]
fn violating_operation_is_marked_in_the_column_of_its_client() {
    let participants = vec!["B".into(), "n1".into()];
    let messages = vec![message(0, 1, 71_000, Some(75_000))];
    let judged = JudgedRecording::new(
        Recording {
            lanes: participants,
            messages,
            ..judged_in_microseconds(STALE_READ_HISTORY).recording
        },
        None,
    )
    .unwrap();
    assert_eq!(
        draw_at_width(&judged, Messages, 700).stops.last().unwrap().sentence,
        "At 83 ms, B: read 2."
    );
}

#[test]
fn thousands_of_participants_at_one_instant_make_a_small_picture() {
    let participants = (0..3000).map(|participant| format!("node {participant}")).collect();
    let messages = (0..9000).map(|i| message(i % 2, i / 2, 5, Some(5))).collect();
    let drawing = draw_at_width(
        &JudgedRecording::new(
            Recording { lanes: participants, messages, ..Recording::default() },
            None,
        )
        .unwrap(),
        Messages,
        390,
    );
    assert!(drawing.svg.len() < 30_000);
    assert!(drawing.legend.contains("left out for lack of room"));
}

#[test]
fn a_finished_span_of_a_trace_shows_its_duration() {
    let spans = r#"[{"name": "pay", "startTimeUnixNano": 0, "endTimeUnixNano": 12345678},
        {"name": "wait", "startTimeUnixNano": 2000, "status": {"code": 2}}]"#;
    let trace =
        read(&format!(r#"{{"resourceSpans": [{{"scopeSpans": [{{"spans": {spans}}}]}}]}}"#))
            .unwrap();
    let drawing = draw_at_width(&JudgedRecording::new(trace, None).unwrap(), Messages, 700);
    let labels = text_contents(parse(&drawing).root());
    assert!(
        ["12.3 ms · pay", "wait (error) (no end)"]
            .iter()
            .all(|label| labels.contains(&label.to_string())),
        "{labels:?}"
    );
    assert_eq!(drawing.stops[0].sentence, "From 0 to 12.345678 ms, unknown_service: pay, 12.3 ms.");
}
