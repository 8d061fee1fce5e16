//! Tests that the completion code which a student earns in each game counts in the class table.

use super::browser::Browser;
use crate::modes::beat::BeatRequest;
use crate::page::HostMessage;
use crate::state::Command;
use switchyard_api::class::{CodeVerdict, GradedClass};
use switchyard_api::exercise::beat::{self, Play};
use switchyard_api::scenario::Input;
use switchyard_view::text::Lang;

const ADA: &str = "2027001";
const BO: &str = "2027002";

/// Opens the level `key` for Ada, as her course's page embeds it.
fn open_level(key: &str) -> Browser {
    Browser::open(&format!("embed/#exercise={key}&student={ADA}"))
}

/// Returns the last completion code that the level has reported.
fn reported_code(browser: &Browser) -> Option<String> {
    for post in browser.tab().posts.iter().rev() {
        if let HostMessage::Event(fields) = post
            && let Some((_, code)) = fields.iter().find(|(name, _)| *name == "code")
        {
            return Some(code.clone());
        }
    }
    None
}

/// Checks that the code of the level `key` counts for Ada, and not for Bo, who has copied it.
#[track_caller]
fn check_class_table(browser: &Browser, key: &str) {
    let code = reported_code(browser).expect("the level is solved");
    let table = format!("Name,Student ID,Answer\nAda,{ADA},{code}\nBo,{BO},{code}\n");
    let class = GradedClass::new(&table, &[], Lang::En).unwrap();

    let entries = class.entries().iter();
    let verdicts: Vec<_> = entries.map(|it| (&*it.id, &*it.exercise, it.verdict)).collect();
    assert_eq!(verdicts, [(ADA, key, CodeVerdict::Solved), (BO, key, CodeVerdict::OtherStudent)]);
}

#[test]
fn the_code_for_breaking_raft_counts_in_the_class_table() {
    let mut browser = open_level("break-standstill");
    for node in ["n1", "n2", "n3"] {
        assert_eq!(reported_code(&browser), None);
        browser.send(Command::ApplyInput(Input::Crash(node.to_owned())));
        browser.animate(500);
    }
    check_class_table(&browser, "break-standstill");
}

#[test]
fn the_code_for_beating_each_scheduler_counts_in_the_class_table() {
    for level in beat::levels() {
        let mut browser = open_level(level.key);
        let mut play = Play::new(level);
        for symbol in level.optimal_moves.chars() {
            assert_eq!(reported_code(&browser), None);
            let option = play.option_with_symbol(symbol).unwrap();
            browser.request(BeatRequest::Move(option));
            play = play.with_move(option).unwrap();
        }
        check_class_table(&browser, level.key);
    }
}
