//! An invalid file is refused with the position of its error, and does not disturb the run.

use super::browser::Browser;
use super::watching::assert_contains;
use crate::state::Command;
use std::fmt::Write as _;
use switchyard_api::rng::Rng;
use switchyard_support::Edited as _;

const MANIFEST: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: front}}
    spec: {containers: [{image: front, resources: {requests: {cpu: 100m, memory: 100Mi}}}]}
---
{kind: Node, metadata: {name: one}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}}
";

/// Invalid CPU requests, each with the expected position, path and part of the error message.
const INVALID_CPU_REQUESTS: [(&str, [&str; 3]); 4] = [
    (
        "cpu: 100x",
        [
            "line 9, column 68",
            "spec.template.spec.containers.0.resources.requests.cpu",
            "no suffix \"x\"",
        ],
    ),
    ("cpu: -1", ["line 9, column 68", "requests.cpu", "-1 is negative"]),
    ("cpu: 1e22", ["line 2, column 1", "Deployment front.requests.cpu", "out of range"]),
    ("cpu: [1]", ["line 9, column 68", "requests.cpu", "a list where a quantity"]),
];

/// Opens a file, and checks that it is refused with these `phrases` and leaves the run as it is.
#[track_caller]
fn assert_refused(browser: &mut Browser, name: &str, bytes: &[u8], phrases: &[&str]) {
    let before = browser.moment();
    browser.open_file(name, bytes);
    assert_contains(&browser.banner_text(), &[&format!("{name} was not opened")]);
    assert_contains(&browser.banner_text(), phrases);
    assert_eq!(browser.moment(), before, "{name}");
    browser.send(Command::DismissBanner);
}

#[test]
fn an_invalid_workload_is_refused_and_the_run_can_go_on() {
    let log = "; Version: 2.2\n; MaxProcs: 64\n\
        1 0 -1 60 4 -1 -1 4 -1 -1 1 1 1 -1 -1 -1 -1 -1\n\
        2 30 -1 90 8 -1 -1 8 -1 -1 1";
    let mut rng = Rng::stream(1, "garbage");
    let garbage: Vec<u8> = (0..1_250_000).flat_map(|_| rng.next_u64().to_le_bytes()).collect();
    let files: [(&str, &[u8], &[&str]); 4] = [
        ("cut.swf", log.as_bytes(), &["line 4, column ", "of 18 columns"]),
        ("garbage.swf", &garbage, &["binary"]),
        ("garbage.yaml", &garbage[..9_000], &["binary"]),
        ("negative.csv", b"arrival,length\n0,2\n1,-4\n", &["line 3, column 2", "length"]),
    ];

    let mut browser = Browser::open_paused();
    for (name, bytes, phrases) in files {
        assert_refused(&mut browser, name, bytes, phrases);
    }
    browser.send(Command::Play(true));
    browser.assert_tasks_complete();
}

#[test]
fn a_manifest_with_an_invalid_quantity_is_refused() {
    let mut browser = Browser::open_paused();
    for (cpu, phrases) in INVALID_CPU_REQUESTS {
        let text = MANIFEST.edited("cpu: 100m", cpu);
        assert_refused(&mut browser, "bad.k8s.yaml", text.as_bytes(), &phrases);
    }
}

#[test]
fn a_manifest_whose_aliases_nest_too_deeply_is_refused() {
    let mut text = String::from("kind: Pod\na0: &a0 [x]\n");
    for level in 1..5_000 {
        writeln!(text, "a{level}: &a{level} [*a{}]", level - 1).unwrap();
    }
    let phrases = ["a63.0", "nested more than 64 deep"];
    assert_refused(&mut Browser::open_paused(), "bombs.k8s.yaml", text.as_bytes(), &phrases);
}

#[test]
fn services_that_depend_on_each_other_are_refused() {
    let text = b"services:\n  a: {image: x, depends_on: [b]}\n  b: {image: x, depends_on: [a]}\n";
    let phrases = ["line 2, column 29", "services.a.depends_on", "a → b → a"];
    assert_refused(&mut Browser::open_paused(), "cycle.compose.yaml", text, &phrases);
}
