//! Logs and traces from files.

use crate::samples::{GOVECTOR, OTLP, STALE, WRITE_SKEW};
use switchyard_diagram::{Recording, Tone, read};

/// Each message as `from@sent>to@arrived`.
fn messages(recording: &Recording) -> Vec<String> {
    let name = |lane: usize| &recording.lanes[lane];
    let arrows = recording.messages.iter();
    arrows.map(|it| format!("{}@{}>{}@{}", name(it.from), it.sent, name(it.to), it.arrived.unwrap_or(-1))).collect()
}

#[test]
fn only_direct_messages_follow_from_vector_clocks() {
    let recording = read(GOVECTOR).unwrap();
    let expected = ["client@2>proxy@3", "proxy@3>server@4", "server@5>proxy@6", "proxy@6>client@7"];
    assert_eq!(messages(&recording), expected);
    assert_eq!(recording.marks.last().unwrap().text.en, "INFO Received reply");
}

#[test]
fn every_layout_of_a_log_gives_the_same_events() {
    let (a, b) = (r#"{"a":1}"#, r#"{"a" : 1, "b" : 1}"#);
    let layouts = [
        format!("asks\na {a}\nhears\nb {b}"),
        format!("\n\nasks\r\na {a}\r\nhears\r\nb {b}\r\n"),
        format!("b {b}\nhears\n\na {a}\nasks\n"),
        format!("1700 a {a}\nasks\n1701 b {b}\nhears"),
        format!("[INFO] [akka://app/user/a] {a} asks\n[INFO] [akka://app/user/b] {b} hears"),
        format!("(?<host>\\S*) (?<clock>{{.*}})\\n(?<event>.*)\n\na {a}\nasks\nb {b}\nhears"),
        format!("(?<host>\\S*) (?<clock>{{.*}})\\n(?<event>.*)\na {a}\nasks\nb {b}\nhears"),
        format!(
            "\\d{{2}}:(?<event>\\w+)\\/(?<clock>.*\\}})@(?<host>.)\n^=== .* ===$\n=== 1 ===\n10:asks/{a}@a\nnoise\n11:hears/{b}@b\n=== 2 ===\n10:asks/{a}@a"
        ),
    ];
    for log in layouts {
        let recording = read(&log).unwrap_or_else(|error| panic!("{error}\n{log}"));
        assert_eq!(messages(&recording), ["a@1>b@2"], "{log}");
        assert_eq!(recording.marks.iter().map(|mark| &mark.text.en).collect::<Vec<_>>(), ["asks", "hears"], "{log}");
    }
}

#[test]
fn the_events_of_our_own_log_lose_their_braces() {
    let log = "\n\n1.5ms {\"event\":\"task_started\",\"task\":3}\nclient:web {\"client:web\":1}\n";
    assert_eq!(read(log).unwrap().marks[0].text.en, "1.5ms task started task=3");
}

#[test]
fn services_are_lanes_and_calls_between_them_messages() {
    let recording = read(OTLP).unwrap();
    let expected = [
        "shop@10000000>payment@12000000",
        "payment@20000000>unknown_service@20000000",
        "payment@66000000>shop@70000000",
    ];
    assert_eq!(messages(&recording), expected);
    let tones: Vec<_> = recording.spans.iter().map(|span| span.tone).collect();
    assert_eq!((tones, recording.marks.len()), (vec![Tone::Plain, Tone::Plain, Tone::Fault, Tone::Plain], 1));
}

#[test]
fn histories_are_not_taken_for_logs() {
    let json = r#"{"process":0,"type":"invoke","f":"read"} {"process":0,"type":"ok","f":"read","value":1}"#;
    assert!([STALE, WRITE_SKEW, json].iter().all(|text| read(text).unwrap().history.is_some()));
}

#[test]
fn an_error_has_its_line_and_column() {
    let spans = |span: &str| format!("{{\"resourceSpans\":[{{\"scopeSpans\":[{{\"spans\":[\n{span}]}}]}}]}}");
    let cases = [
        ("a {\"a\":1}\nx\na {\"a\":2,}\ny".to_owned(), "line 3, column 10: trailing comma"),
        ("a {\"a\":1}\nx\na {\"a\":1}\ny".to_owned(), "line 3, column 3: a has counted 1 in line 1 already"),
        ("a {\"a\":1}\nx\na {\"b\":1}\ny".to_owned(), "line 3, column 3: the clock lacks its own host"),
        (
            "a {\"a\":1,\"b\":1}\nx\nb {\"a\":1,\"b\":1}\ny".to_owned(),
            "line 1, column 3: this event follows that of line 3",
        ),
        (
            "(?<host>.*) (?<clock>{.*})\n\n".to_owned(),
            "line 1, column 1: the expression lacks a group: expected (?<event>",
        ),
        ("(?<host>.* (?<clock>\n".to_owned(), "line 1, column 1: expected a regular expression"),
        ("(?<host>a)(?<clock>b)(?<event>c)\n\nnothing".to_owned(), "line 1, column 1: no event matches"),
        (
            format!("(?<host>.{{400}})(?<clock>b)(?<event>c)\n\n{}", "x".repeat(2_000_000)),
            "line 1, column 1: matching would take too long",
        ),
        (spans(r#"{"name":"结账","startTimeUnixNano":"1"}"#), "line 2, column 37: missing field `endTimeUnixNano`"),
        (spans(r#"{"startTimeUnixNano":"soon"}"#), "line 2, column 28: expected a whole number of nanoseconds"),
        (spans(""), "line 1, column 1: there is no span here"),
    ];
    for (text, expected) in cases {
        let error = read(&text).unwrap_err().to_string();
        assert!(error.starts_with(expected), "{error}, expected {expected}");
    }
}

#[test]
fn every_beginning_of_a_file_gives_a_recording_or_an_error_within_it() {
    for text in [GOVECTOR, OTLP] {
        for end in (0..text.len()).step_by(7) {
            let line = read(&text[..end]).err().map_or(1, |error| error.place.line);
            assert!((1..=text[..end].lines().count() + 1).contains(&line), "{}", &text[..end]);
        }
    }
}
