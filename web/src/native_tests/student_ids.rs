//! Tests of exercises that ask for the student's ID.

use super::browser::Browser;
use crate::modes::brief::BriefRequest;
use crate::page::HostMessage;
use crate::state::Command;
use switchyard_api::clock::Time;
use switchyard_api::exercise::student_id_in_code;
use switchyard_api::scenario::Input;
use switchyard_view::builder::Change;

/// Returns the student's ID in each completion code that the figure has reported.
fn reported_ids(browser: &Browser) -> Vec<String> {
    let mut ids = Vec::new();
    for post in &browser.tab().posts {
        if let HostMessage::Event(fields) = post
            && let Some((_, code)) = fields.iter().find(|(name, _)| *name == "code")
        {
            ids.push(student_id_in_code(code).unwrap_or_default());
        }
    }
    ids
}

fn type_id(browser: &mut Browser, id: &str) {
    browser.send(Command::SetStudent(id.to_owned()));
    browser.animate(3);
    browser.come_to_rest();
}

/// Checks that the solved exercise gives a code only for an ID, and another after its correction.
fn check_codes(browser: &mut Browser) {
    assert!(reported_ids(browser).is_empty());
    type_id(browser, "2027010");
    assert_eq!(reported_ids(browser), ["2027010"]);
    type_id(browser, "2027001");
    assert_eq!(reported_ids(browser), ["2027010", "2027001"]);
}

#[test]
fn a_solved_level_gives_its_code_to_the_id_that_is_typed_later() {
    let mut browser = Browser::open("embed/#exercise=break-standstill&student=");
    for node in ["n1", "n2", "n3"] {
        browser.send(Command::ApplyInput(Input::Crash(node.to_owned())));
        browser.wait();
    }
    browser.animate(500);
    check_codes(&mut browser);
}

#[test]
fn a_solved_exercise_gives_its_code_to_the_id_that_is_typed_later() {
    for url in ["embed/#exercise=queues&student=", "embed/?exercise=queues&student="] {
        let mut browser = Browser::open(url);
        for (second, input) in [(5, Input::Pause as fn(_) -> _), (16, Input::Resume)] {
            browser.send(Command::Seek(Time(second * 1_000_000)));
            browser.animate(3);
            browser.send(Command::ApplyInput(input("server".to_owned())));
        }
        browser.send(Command::SeekEnd);
        browser.animate(3);
        assert!(browser.common().playground_url().contains("exercise=queues&student=#"));
        check_codes(&mut browser);
    }
}

#[test]
fn a_design_that_has_passed_gives_its_code_to_the_id_that_is_typed_later() {
    let mut browser = Browser::open("embed/#exercise=design-headroom&student=");
    for (path, value) in [("nodes.0.cpu", "2"), ("nodes.0.count", "4")] {
        let change = Change { path: path.to_owned(), yaml: value.to_owned() };
        browser.request(BriefRequest::Change(Ok(change)));
    }
    browser.request(BriefRequest::Check);
    browser.come_to_rest();
    check_codes(&mut browser);
}

#[test]
fn unfinished_turns_stay_with_their_id() {
    let mut browser = Browser::open("play/#game=1&student=");
    let move_count = |browser: &Browser| browser.common().frame.session().inputs().len();
    browser.send(Command::ApplyInput(Input::Crash("n1".to_owned())));
    type_id(&mut browser, "a");
    assert_eq!(move_count(&browser), 1);

    browser.send(Command::SetStudent("b".to_owned()));
    assert_eq!(move_count(&browser), 0);
    assert!(browser.ui().toast.as_ref().unwrap().contains("stays with the id a"));
    type_id(&mut browser, "a");
    assert_eq!(move_count(&browser), 1);
}

#[test]
fn an_id_that_selects_another_seed_keeps_the_inputs() {
    let mut browser = Browser::open("play/#exercise=election&student=");
    browser.send(Command::ApplyInput(Input::Crash("n1".to_owned())));
    browser.wait();

    let mut seeds = vec![browser.scenario().seed];
    for id in ["a", "b", "c"] {
        type_id(&mut browser, id);
        assert_eq!(browser.ui().exercise.as_ref().unwrap().inputs.len(), 1, "{id}");
        assert_eq!(browser.ui().student_parameter(), Some(id));
        seeds.push(browser.scenario().seed);
    }
    assert!(seeds.iter().any(|seed| *seed != seeds[0]));
}
