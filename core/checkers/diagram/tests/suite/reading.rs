//! Tests of parsing logs and traces.

use crate::samples::{GOVECTOR, OTLP, STALE_READ_HISTORY, WRITE_SKEW};
use switchyard_diagram::{
    JudgedRecording, Language, LogSelection, Options, Recording, Severity, View, read, read_with,
};
use switchyard_support::Edited as _;

/// Formats each message as `from@sent>to@arrived`.
fn messages(recording: &Recording) -> Vec<String> {
    let name = |participant: usize| &recording.lanes[participant];
    let arrows = recording.messages.iter();
    arrows
        .map(|message| {
            format!(
                "{}@{}>{}@{}",
                name(message.from),
                message.sent,
                name(message.to),
                message.arrived.unwrap_or(-1)
            )
        })
        .collect()
}

#[test]
fn only_direct_messages_follow_from_vector_clocks() {
    let recording = read(GOVECTOR).unwrap();
    let expected = ["client@2>proxy@3", "proxy@3>server@4", "server@5>proxy@6", "proxy@6>client@7"];
    assert_eq!(messages(&recording), expected);
    // A mark is a single event.
    assert_eq!(recording.marks.last().unwrap().text.en, "INFO Received reply");
}

#[test]
fn every_layout_of_a_log_gives_the_same_events() {
    let (a, b) = (r#"{"a":1}"#, r#"{"a" : 1, "b" : 1}"#);
    let layouts = [
        format!("asks\na {a}\nhears\nb {b}"),
        format!("\n\nasks\r\na {a}\r\nhears\r\nb {b}\r\n"),
        format!("b {b}\nhears\n\na {a}\nasks\n"),
        format!(" \n=== Execution #1 ===\na {a}\nasks\n \n=== Execution #1 ===\nb {b}\nhears"),
        format!("=== one ===\nasks\na {a}\nhears\nb {b}\n=== two ===\nagain\na {a}"),
        format!(
            "(?<event>.*)\\n(?<host>\\S*) (?<clock>{{.*}})\n\nc {{\"c\":1}}\nasks\na {a}\nhears\nb {b}"
        ),
        format!(
            "(?<host>.)\\n-\\n-\\n-\\n(?<clock>.*)\\n(?<event>.*)\n\na\n-\n-\n-\n{a}\nasks\nb\n-\n-\n-\n{b}\nhears"
        ),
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
        assert_eq!(
            recording.marks.iter().map(|mark| &mark.text.en).collect::<Vec<_>>(),
            ["asks", "hears"],
            "{log}"
        );
    }
}

#[test]
fn json_events_in_switchyard_logs_are_flattened() {
    let log = "\n\n1.5ms {\"event\":\"task_started\",\"task\":3}\nclient:web {\"client:web\":1}\n";
    assert_eq!(read(log).unwrap().marks[0].text.en, "1.5ms task started task=3");
}

#[test]
fn services_are_participants_and_calls_between_them_messages() {
    let recording = read(OTLP).unwrap();
    let expected = [
        "shop@10000000>payment@12000000",
        "payment@20000000>unknown_service@20000000",
        "payment@66000000>shop@70000000",
    ];
    assert_eq!(messages(&recording), expected);
    let severities: Vec<_> = recording.spans.iter().map(|span| span.severity).collect();
    assert_eq!(
        severities,
        vec![Severity::Plain, Severity::Plain, Severity::Fault, Severity::Plain]
    );
    assert_eq!(recording.marks.len(), 1);
}

/// A call whose first attempt fails, and whose second one is answered.
const RETRIED_CALL: &str = r#"{"resourceSpans": [
  {"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "web"}}]},
   "scopeSpans": [{"spans": [
    {"spanId": "a", "kind": 3, "startTimeUnixNano": 0, "endTimeUnixNano": 9, "attributes": []}]}]},
  {"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "db"}}]},
   "scopeSpans": [{"spans": [
    {"spanId": "b", "parentSpanId": "a", "startTimeUnixNano": 1, "endTimeUnixNano": 2},
    {"spanId": "c", "parentSpanId": "a", "startTimeUnixNano": 5, "endTimeUnixNano": 8}]}]}]}"#;

#[test]
fn a_retried_call_is_sent_twice_and_answered_once() {
    assert_eq!(messages(&read(RETRIED_CALL).unwrap()), ["web@0>db@1", "web@5>db@5", "db@8>web@9"]);
}

#[test]
fn a_call_that_outlasts_its_run_has_no_reply() {
    let text = RETRIED_CALL.edited("[]", r#"[{"key": "switchyard.unfinished"}]"#);
    assert_eq!(messages(&read(&text).unwrap()), ["web@0>db@1", "web@5>db@5"]);
}

/// Returns the messages of a call from 0 to 9 with the further fields `client`. Each child has a
/// service, a start, an end and further fields.
fn messages_of_call(client: &str, children: &[(&str, u8, u8, &str)]) -> Vec<String> {
    let line = |service: &str, from: u8, to: u8, fields: String| {
        format!(
            r#"{{"resourceSpans": [{{
              "resource": {{"attributes": [{{"key": "service.name", "value": {{"stringValue": "{service}"}}}}]}},
              "scopeSpans": [{{"spans": [{{"startTimeUnixNano": {from}, "endTimeUnixNano": {to}, {fields}}}]}}]}}]}}"#
        )
    };
    let mut text = line("web", 0, 9, format!(r#""spanId": "a", "kind": 3{client}"#));
    for &(service, from, to, fields) in children {
        text += &line(service, from, to, format!(r#""parentSpanId": "a"{fields}"#));
    }
    messages(&read(&text).expect("the trace is valid"))
}

const FAILED: &str = r#", "status": {"code": 2}"#;

#[test]
fn each_service_under_a_client_span_is_called_and_replies() {
    assert_eq!(
        messages_of_call("", &[("a", 1, 5, ""), ("b", 2, 8, "")]),
        ["web@0>a@1", "web@0>b@2", "a@5>web@9", "b@8>web@9"]
    );
}

#[test]
fn a_failed_call_has_a_reply_only_with_a_sign_of_one() {
    let with_code = |key, code| {
        format!(r#"{FAILED}, "attributes": [{{"key": "{key}", "value": {{"intValue": {code}}}}}]"#)
    };
    for (client, server, count) in [
        (FAILED, "", 1),
        (FAILED, FAILED, 2),
        (r#", "status": {"code": 2, "message": "Timeout"}"#, FAILED, 1),
        (FAILED, r#", "status": {"code": 2, "message": "cancelled"}"#, 1),
        (&with_code("http.response.status_code", 404), "", 2),
        (&with_code("rpc.grpc.status_code", 5), "", 2),
        (&with_code("rpc.grpc.status_code", 4), FAILED, 1),
    ] {
        assert_eq!(
            messages_of_call(client, &[("db", 1, 8, server)]).len(),
            count,
            "{client}{server}"
        );
    }
}

#[test]
fn neither_a_retried_failure_nor_a_cancelled_hedge_replies() {
    assert_eq!(
        messages_of_call(FAILED, &[("db", 1, 2, FAILED), ("db", 5, 12, "")]),
        ["web@0>db@1", "web@5>db@5"]
    );
    assert_eq!(
        messages_of_call("", &[("db", 1, 7, ""), ("db", 5, 9, FAILED)]),
        ["web@0>db@1", "web@5>db@5", "db@7>web@9"]
    );
}

#[test]
#[cfg(not(target_arch = "wasm32"))]
fn a_trace_may_be_longer_than_a_log_and_gets_advice_at_its_limit() {
    let padded = |bytes| [RETRIED_CALL, &" ".repeat(bytes)].concat();
    assert_eq!(read(&padded(32_000_000)).unwrap().spans.len(), 3);

    let error = read(&padded(100_000_000)).unwrap_err().to_string();
    assert!(error.contains("at most 100 MB; export fewer traces"), "{error}");
}

#[test]
fn histories_are_not_taken_for_logs() {
    let json = r#"{"process":0,"type":"invoke","f":"read"} {"process":0,"type":"ok","f":"read","value":1}"#;
    assert!(
        [STALE_READ_HISTORY, WRITE_SKEW, json]
            .iter()
            .all(|text| read(text).unwrap().history.is_some())
    );
}

#[test]
fn an_error_has_its_line_and_column() {
    let spans = |span: &str| {
        format!("{{\"resourceSpans\":[{{\"scopeSpans\":[{{\"spans\":[\n{span}]}}]}}]}}")
    };
    let cases = [
        ("a {\"a\":1}\nx\na {\"a\":2,}\ny".to_owned(), "line 3, column 10: trailing comma"),
        (
            "a {\"a\":1}\nx\na {\"a\":1}\ny".to_owned(),
            "line 3, column 3: a has counted 1 in line 1 already",
        ),
        (
            "a {\"a\":1}\nx\na {\"b\":1}\ny".to_owned(),
            "line 3, column 3: the clock lacks its own host",
        ),
        (
            "a {\"a\":1,\"b\":1}\nx\nb {\"a\":1,\"b\":1}\ny".to_owned(),
            "line 1, column 3: this event follows that of line 3",
        ),
        (
            "(?<host>.*) (?<clock>{.*})\n\n".to_owned(),
            "line 1, column 1: the expression lacks a group: expected (?<event>",
        ),
        ("(?<host>.* (?<clock>\n".to_owned(), "line 1, column 1: expected a regular expression"),
        (
            "(?<host>a)(?<clock>b)(?<event>c)\n\nnothing".to_owned(),
            "line 1, column 1: no event matches",
        ),
        (
            format!("(?<host>.{{400}})(?<clock>b)(?<event>c)\n\n{}", "x".repeat(2_000_000)),
            "line 1, column 1: matching would take too long",
        ),
        (
            spans(r#"{"name":"结账","endTimeUnixNano":"1"}"#),
            "line 2, column 35: missing field `startTimeUnixNano`",
        ),
        (
            spans(r#"{"startTimeUnixNano":"soon"}"#),
            "line 2, column 28: expected a whole number of nanoseconds",
        ),
        (spans(""), "line 1, column 1: there is no span here"),
    ];

    for (text, expected) in cases {
        let error = read(&text).unwrap_err().to_string();
        assert!(error.starts_with(expected), "{error}, expected {expected}");
    }
}

#[test]
fn truncated_file_gives_a_recording_or_an_error_within_it() {
    for text in [GOVECTOR, OTLP] {
        for end in (0..text.len()).step_by(7) {
            let line = read(&text[..end]).err().map_or(1, |error| error.place.line);
            assert!((1..=text[..end].lines().count() + 1).contains(&line), "{}", &text[..end]);
        }
    }
}

#[test]
fn selection_chooses_execution_and_pattern_and_skipped_lines_are_reported() {
    let log = "=== one ===\nfirst@a@{\"a\":1}\nnoise\n=== two ===\nsecond@a@{\"a\":1}";
    let pattern = Some("(?<event>.*)@(?<host>.*)@(?<clock>.*)".to_owned());
    let mut selection = LogSelection { execution: 1, pattern };
    let caption = JudgedRecording::new(read_with(log, &selection).unwrap(), None)
        .unwrap()
        .caption(Language::En);
    assert_eq!(read_with(log, &selection).unwrap().marks[0].text.en, "second");
    assert_eq!(caption.summary, "Nothing was checked: a trace specifies no property.");
    let facts = [
        "This is execution 2 of the log's 2.",
        "Lines of the file that are left out: 1, of which line 3 is the first.",
    ];
    assert_eq!(caption.facts[1..], facts);
    selection.execution = 2;
    assert!(
        read_with(log, &selection)
            .unwrap_err()
            .to_string()
            .ends_with("there is no execution 3: expected 1 to 2")
    );
}

#[test]
fn jaegers_two_forms_are_read() {
    let download = r#"{"data": [{"processes": {"p1": {"serviceName": "shop"}, "p2": {"serviceName": "bank"}}, "spans": [
        {"traceID": "t", "spanID": "2", "operationName": "pay", "processID": "p2", "startTime": 1002, "duration": 5,
         "references": [{"refType": "CHILD_OF", "spanID": "1"}], "tags": [{"key": "error", "value": true}],
         "logs": [{"timestamp": 1003, "fields": [{"key": "event", "value": "declined"}]}]},
        {"traceID": "t", "spanID": "1", "operationName": "buy", "processID": "p1", "startTime": 1000, "duration": 9,
         "tags": [{"key": "span.kind", "value": "client"}]}]}]}"#;
    let recording = read(download).unwrap();
    assert_eq!(messages(&recording), ["shop@0>bank@2000", "bank@7000>shop@9000"]);
    assert_eq!(&*recording.spans[1].text.en, "pay (error)");
    assert_eq!(&*recording.marks[0].text.en, "declined");
    let spans = r#"[{"name": "open", "startTimeUnixNano": 1}, {"startTimeUnixNano": 2, "endTimeUnixNano": 8}]"#;
    let answer = read(&format!(
        r#"{{"result": {{"resourceSpans": [{{"scopeSpans": [{{"spans": {spans}}}]}}]}}}}"#
    ));
    let open = answer.unwrap().spans.remove(0);
    assert_eq!(&*open.text.en, "open (no end)");
    assert_eq!(open.to, 7);
}

#[test]
fn the_pages_of_a_long_recording_show_all_of_it() {
    let log: String =
        (1..=300).map(|count| format!("event{count}.\na {{\"a\":{count}}}\n")).collect();
    let table: String =
        (1..=100).map(|i| format!("A,write,x,{i},{},{}\n", 2 * i, 2 * i + 1)).collect();
    for (text, view, event_count) in [(log, View::Messages, 300), (table, View::Operations, 100)] {
        let judged = JudgedRecording::new(read(&text).unwrap(), None).unwrap();
        let options = Options { view, ..Options::default() };
        let pages = judged.pages(&options);
        // A drawing has one keyboard focus stop for each event that it shows.
        let stops = pages.iter().flat_map(|page| {
            judged.draw(&Options { window: Some(*page), ..options.clone() }).stops
        });
        let shown: std::collections::BTreeSet<_> = stops.map(|stop| stop.at).collect();
        assert_eq!(pages.len(), 4);
        assert_eq!(shown.len(), event_count);
    }
}

#[test]
fn a_long_log_opens_on_its_first_page() {
    let log: String =
        (1..=300).map(|count| format!("event-{count}-\na {{\"a\":{count}}}\n")).collect();
    let judged = JudgedRecording::new(read(&log).unwrap(), None).unwrap();
    let options = Options { view: View::Messages, ..Options::default() };
    let drawing = judged.draw(&options);
    let pages = judged.pages(&options);
    assert_eq!(pages.len(), 4);
    assert_eq!(drawing.window, pages[0]);
    assert!(drawing.svg.contains(">event-1-<"));
    assert!(
        judged.draw(&Options { window: Some(pages[2]), ..options }).svg.contains(">event-200-<")
    );
}
