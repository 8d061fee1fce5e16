//! Files of unsupported tools: the tables suggested by the errors can be imported, and files that
//! only resemble those formats are accepted.

use switchyard_import::{UnsupportedFormat, open};

#[test]
fn the_advised_tables_are_read() {
    for (kind, rows) in [
        (UnsupportedFormat::Zipkin, "1700000000000000,120000\n1700000002000000,80000"),
        (
            UnsupportedFormat::K6Points,
            "2026-03-01T10:00:00.250000000+01:00,120\n2026-03-01T10:00:02.25+01:00,80",
        ),
        (UnsupportedFormat::K6Table, "1700000000,120.000000\n1700000002,80.000000"),
        (UnsupportedFormat::AccessLog, "1700000000.125,0.000\n1700000002.125,0.080"),
        (UnsupportedFormat::JmeterResults, "1700000000125,120\n1700000002125,80"),
        (UnsupportedFormat::Haproxy, "1700000000.125,120\n1700000002.125,80"),
    ] {
        let message = kind.to_string();
        let header = message.split('"').nth(1).unwrap();
        let scenario =
            open("requests.csv", format!("{header}\n{rows}").as_bytes()).unwrap().scenario;
        let task = &scenario.workload[0].tasks[1];
        assert_eq!(task.arrival.to_string(), "2s", "{kind:?}");
        assert_eq!(task.work.to_string(), "80ms", "{kind:?}");
    }
}

#[test]
fn files_that_quote_another_program_are_accepted() {
    let log = include_str!("../foreign/nginx-access.txt");
    let span = include_str!("../foreign/zipkin.json");
    for text in [
        format!("version: 1\nsummary: |\n{}", format!("  {log}").repeat(50)),
        format!("arrival,length,line\n{}", format!("0,1,{log}").repeat(50)),
        format!("{log}{log}web {{\"web\":1}}\n"),
        format!(r#"[{{"process": 0, "type": "invoke", "f": "write", "value": {span}}}]"#),
        format!(r#"{{"apiVersion": "v1", "kind": "Example", "spec": {span}}}"#),
        "Name,Request Count,Failure Count,length\n/items,600,0,90ms".to_owned(),
        "# TYPE of job, arrival, burst\nP1 0 8\nP2 1 4".to_owned(),
    ] {
        assert_eq!(UnsupportedFormat::reject_if_detected(text.as_bytes()), Ok(()), "{text}");
    }
}

#[test]
fn a_compressed_file_is_recognised() {
    use std::io::Write as _;
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder
        .write_all(include_str!("../foreign/haproxy-http.txt").repeat(1_000).as_bytes())
        .unwrap();
    assert_eq!(
        open("log.gz", &encoder.finish().unwrap()).unwrap_err().message,
        UnsupportedFormat::Haproxy.to_string().as_str()
    );
}
