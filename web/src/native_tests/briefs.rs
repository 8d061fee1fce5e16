//! Tests of briefs that are not about a system of tiers.

use super::browser::Browser;
use super::watching::seconds;
use crate::address::encode;
use crate::modes::brief::BriefRequest;
use switchyard_api::exercise::Assignment;
use switchyard_api::subject::PictureKind;
use switchyard_view::builder::TieredSystem;
use switchyard_view::builder::brief::allowed_setting;
use switchyard_view::text::Lang;

const QUANTUM: &str = "
task: Find a quantum.
scenario:
  version: 1
  until: 30s
  nodes: [{name: cpu}]
  workload: [{tasks: [{work: 10s}, {work: 5s}, {work: 3s}, {work: 6s}, {work: 1s}]}]
  policies: {queue: {round_robin: {quantum: 8s}}}
changes: [{path: policies.queue.round_robin.quantum, range: 100ms..10s}]
tests: [{metric: all.response.mean, max: 3}]
";
const SETTINGS: &str = "
task: Change anything.
scenario:
  version: 1
  until: 5s
  nodes: [{count: 2}]
  workload: [{tasks: [{work: 2s}]}]
  network: {latency: 10ms}
  control: {raft: {election_timeout_min: 1s, election_timeout_max: 2s}}
changes:
  - {path: control.raft.election_timeout_min, range: 200ms..1s}
  - {path: network.latency, range: 1ms..20ms}
  - {path: workload.0.tasks.0.work, range: 1s..3s}
  - {path: context_switch, range: 0ms..5ms}
tests: [{metric: all.wait.max, max: 0.4}]
";

/// Types `entry` into the field of the brief's change at `index`, and returns the field's new text.
fn enter(browser: &mut Browser, index: usize, entry: &str) -> String {
    let setting = |browser: &Browser| {
        let assignment = &browser.ui().exercise.as_ref().unwrap().assignment;
        let system = TieredSystem::with_listed_tasks(browser.scenario());
        allowed_setting(&system, &assignment.brief().unwrap().changes()[index], Lang::En)
    };
    browser.request(BriefRequest::Change(setting(browser).change(entry, Lang::En)));
    browser.come_to_rest();
    setting(browser).value
}

fn check(browser: &mut Browser) {
    browser.request(BriefRequest::Check);
    browser.come_to_rest();
}

fn earned_code(browser: &Browser) -> Option<String> {
    browser.ui().exercise.as_ref()?.stored_completion_code(&browser.ui().storage)
}

#[test]
fn a_brief_about_a_quantum_shows_the_queue_and_has_no_diagnosis() {
    for page in ["play", "embed"] {
        let link = Assignment::parse(QUANTUM).unwrap().link();
        let mut browser = Browser::open(&format!("{page}/#exercise={link}"));
        check(&mut browser);
        let frame = &browser.common().frame;
        assert_eq!(browser.ui().picture_kind(frame), PictureKind::Queue, "{page}");
        assert!(frame.system().is_none(), "{page}");
        assert!(frame.view.now >= seconds(25), "{page}");
        assert_eq!(earned_code(&browser), None, "{page}");

        enter(&mut browser, 0, "1");
        check(&mut browser);
        assert!(earned_code(&browser).is_some(), "{page}");
    }
}

#[test]
fn every_setting_has_a_field_that_shows_what_was_entered() {
    let mut browser = Browser::open(&format!("embed/#exercise={}", encode(SETTINGS)));
    assert_eq!(browser.ui().picture_kind(&browser.common().frame), PictureKind::Cluster);
    let entries = [("300ms", "300 ms"), ("5", "5 ms"), ("3", "3 s"), ("2ms", "2 ms")];
    for (index, (entry, shown)) in entries.into_iter().enumerate() {
        assert_eq!(enter(&mut browser, index, entry), shown);
    }

    assert_eq!(enter(&mut browser, 1, "30"), "5 ms");
}
