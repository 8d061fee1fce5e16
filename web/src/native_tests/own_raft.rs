//! "Write your own Raft": its verdicts, its workers, its code and its links.

pub mod engine;
pub mod screen;

use super::browser::Browser;
use super::work::draft_text;
use crate::modes::own_raft::{RaftRequest, Tab, own_draft_id};
use crate::page::HostMessage;
use crate::state::Command;
use engine::{checking, finish_work, passing, post, work_until};
use screen::{assert_says, shown_code, stage_result, text, verdict};
use switchyard_drafts::draft::DraftEdit;
use switchyard_own_raft::{FreeAction, Stage, limits};
use switchyard_support::Edited as _;
use switchyard_view::actions::Verb;
use switchyard_view::worker::raft::{RaftAnswer, RaftJob};

const STARTER: &str = include_str!("../../../static/own-raft/raft.js");
const CORRECT: &str = include_str!("../../../core/checkers/laboratory/tests/nodes/correct.js");
/// Code that nothing may tidy up or mend.
const UNTIDY: &str = "\t// 任期 é  \r\n\r\nfunction start( {\u{2028}\n\n";

/// Returns a node that fails every batch, so that it fails where the real checker takes over.
fn misspelt() -> String {
    CORRECT.edited("node.votedFor = from;", "node.votedfor = from;")
}

fn type_code(browser: &mut Browser, source: &str) {
    let id = own_draft_id(&browser.ui().student);
    browser.send(Command::Draft(id, DraftEdit::Type(source.into())));
}

/// Opens `url`, types `source` and starts its test.
fn start_test(url: &str, source: &str) -> Browser {
    let mut browser = Browser::open(url);
    type_code(&mut browser, source);
    browser.request(RaftRequest::Test);
    browser
}

fn has_verdict(kind: &str) -> impl Fn(&Browser) -> bool {
    move |browser| verdict(browser) == kind
}

fn passed_so_far(url: &str, source: &str) -> Browser {
    let mut browser = start_test(url, source);
    work_until(&mut browser, passing, has_verdict("provisional"));
    browser
}

fn failed(source: &str) -> Browser {
    let mut browser = start_test("play/#raft=1", source);
    work_until(&mut browser, checking, |browser| verdict(browser) != "testing");
    browser
}

fn go_to_stage_2_and_reload(browser: &mut Browser) {
    browser.request(RaftRequest::NextStage(Stage::Replication));
    browser.wait();
    browser.reload();
}

/// Returns the sources of the batches that wait for an answer.
fn tested_sources(browser: &Browser) -> Vec<&str> {
    let mut sources = Vec::new();
    for job in browser.tab().raft_workers.iter().flat_map(|(_, jobs)| jobs) {
        if let RaftJob::Test(source, ..) = job {
            sources.push(source.as_str());
        }
    }
    sources
}

fn solved_events(browser: &Browser) -> Vec<&Vec<(&'static str, String)>> {
    let mut events = Vec::new();
    for message in &browser.tab().posts {
        if let HostMessage::Event(fields) = message
            && fields[0].1 == "solved"
        {
            events.push(fields);
        }
    }
    events
}

/// Opens the copied link in an empty profile.
fn open_copied_link(browser: &Browser) -> Browser {
    Browser::open(browser.tab().clipboard.strip_prefix("https://example.org/").unwrap())
}

fn wait_seconds(browser: &mut Browser, count: usize) {
    for _ in 0..count {
        browser.wait();
    }
}

#[test]
fn only_the_final_verdict_passes_a_stage_and_reaches_the_host() {
    let mut browser = passed_so_far("embed/#raft=1", CORRECT);
    assert_says(&browser, "raft-verdict", "300 of 3000");
    assert_eq!(stage_result(&browser, 1), "passed so far");
    assert_eq!(solved_events(&browser).len(), 0);

    finish_work(&mut browser, passing);
    assert_says(&browser, "raft-verdict", "Stage 1 is passed.");
    assert_says(&browser, "raft-verdict", "3000 random runs with 12000 events");
    let fields = [("event", "solved"), ("code", ""), ("script", CORRECT), ("stage", "raft-1")];
    assert_eq!(solved_events(&browser), [&fields.map(|(name, value)| (name, value.to_owned()))]);

    browser.follow("play/#raft");
    assert_eq!(stage_result(&browser, 1), "passed");
    assert_says(&browser, "raft-test", "stage 2");
    assert_eq!(tested_sources(&browser), [""; 0]);

    browser.follow("play/#raft&student=bo");
    type_code(&mut browser, CORRECT);
    assert_eq!(stage_result(&browser, 1), "not tested");
}

#[test]
fn a_failure_after_a_provisional_pass_replaces_the_watched_verdict() {
    let mut browser = passed_so_far("play/#raft=1", &misspelt());
    finish_work(&mut browser, checking);
    assert_eq!(verdict(&browser), "failed");
    assert_says(&browser, "raft-verdict", "The first runs passed, but run 30");
    // This key is released.
    assert!(browser.profile.local.contains_key("own-raft.v1.draft.raft-1.failed"));

    browser.reload();
    assert_eq!(stage_result(&browser, 1), "failed");
    assert_eq!(tested_sources(&browser), [""; 0]);
}

#[test]
fn a_failure_after_a_provisional_pass_is_announced_on_the_next_stage() {
    let mut browser = passed_so_far("play/#raft=1", &misspelt());
    browser.request(RaftRequest::NextStage(Stage::Replication));
    finish_work(&mut browser, checking);
    assert_says(&browser, "raft-late", "A later run of stage 1 has found a bug.");
    assert_eq!([verdict(&browser), stage_result(&browser, 1)], ["idle", "failed"]);

    browser.request(RaftRequest::ShowLateDefeat);
    assert_says(&browser, "raft-verdict", "votedFor");
    assert_says(&browser, "raft-test", "stage 1");
    assert_eq!(text(&browser, "raft-late"), "");
}

#[test]
fn a_provisional_pass_returns_after_a_reload_and_is_tested_to_its_end() {
    let mut browser = passed_so_far("play/#raft=1", CORRECT);
    go_to_stage_2_and_reload(&mut browser);
    assert_says(&browser, "raft-test", "stage 2");
    assert_eq!([verdict(&browser), stage_result(&browser, 1)], ["idle", "passed so far"]);

    // An address without a stage opens the first that is not passed.
    browser.follow("play/#raft");
    assert_says(&browser, "raft-verdict", "Stage 1 is passed so far.");
    assert_says(&browser, "raft-verdict", "300 of 3000");
    finish_work(&mut browser, passing);
    assert_says(&browser, "raft-verdict", "3000 random runs with 12000 events");
    assert_eq!(stage_result(&browser, 1), "passed");
}

#[test]
fn a_provisional_pass_can_still_fail_after_an_edit_and_a_reload() {
    let mut browser = passed_so_far("play/#raft=1", &misspelt());
    type_code(&mut browser, CORRECT);
    go_to_stage_2_and_reload(&mut browser);
    assert_eq!(tested_sources(&browser), [misspelt()]);

    finish_work(&mut browser, checking);
    assert_says(&browser, "raft-late", "stage 1 has found a bug");
    assert_eq!(stage_result(&browser, 1), "not tested");
}

#[test]
fn a_provisional_pass_waits_for_its_student_and_its_exercise() {
    let mut browser = passed_so_far("play/#raft=1&student=ada", CORRECT);
    for other in ["raft=1&student=bo", "raft-bug=1&student=ada", "convoy-fcfs"] {
        browser.follow(&format!("play/#{other}"));
        browser.wait();
        assert_eq!(tested_sources(&browser), [""; 0], "{other}");
    }
    assert_eq!(browser.tab().raft_workers.len(), 0);
    browser.follow("play/#raft=1&student=ada");
    assert_eq!(tested_sources(&browser), [CORRECT]);

    let mut browser = Browser::open("play/#raft-bug=4");
    browser.request(RaftRequest::Test);
    work_until(&mut browser, passing, has_verdict("provisional"));
    browser.reload();
    assert_says(&browser, "raft-verdict", "Stage 2 is passed so far.");
}

#[test]
fn a_new_test_takes_the_place_of_a_provisional_pass() {
    let mut browser = passed_so_far("play/#raft=1", CORRECT);
    type_code(&mut browser, STARTER);
    browser.request(RaftRequest::Test);
    assert_eq!(tested_sources(&browser), [STARTER]);
    browser.reload();
    assert_eq!(tested_sources(&browser), [""; 0]);
}

#[test]
fn a_broken_rule_of_speed_is_no_provisional_pass() {
    let mut browser = Browser::open("play/#raft-bug=1");
    browser.request(RaftRequest::Test);
    let checks_first_walk = |mut job| match &mut job {
        RaftJob::Test(_, batch, _) if batch.walks.start == 0 => {
            batch.walks.end = 1;
            batch.total_walks = 1;
            checking(job)
        }
        _ => passing(job),
    };
    work_until(&mut browser, checks_first_walk, |browser| verdict(browser) != "testing");
    assert_says(&browser, "raft-verdict", "The search for a worse bug goes on.");

    browser.reload();
    assert_eq!(verdict(&browser), "idle");
}

#[test]
fn cancelling_ends_the_workers_and_ignores_their_last_answers() {
    let mut browser = start_test("play/#raft=1", CORRECT);
    work_until(&mut browser, passing, |browser| tested_sources(browser).len() == 2);
    let worker = browser.tab().raft_workers[0].0;
    post(&mut browser, worker, &RaftAnswer::Progress);
    browser.request(RaftRequest::Cancel);
    assert_eq!(tested_sources(&browser), [""; 0]);
    assert_eq!(browser.tab().focus, Some("raft-test"));

    post(&mut browser, worker, &RaftAnswer::Error("late".to_owned()));
    wait_seconds(&mut browser, 20);
    assert_eq!([verdict(&browser), stage_result(&browser, 1)], ["cancelled", "not tested"]);
}

#[test]
fn the_watchdog_ends_a_worker_after_15_seconds_without_progress() {
    let mut browser = start_test("play/#raft=1", CORRECT);
    let worker = browser.tab().raft_workers[0].0;
    // The download of the engine may take any time.
    wait_seconds(&mut browser, 20);
    for _ in 0..2 {
        post(&mut browser, worker, &RaftAnswer::Progress);
        wait_seconds(&mut browser, 14);
    }
    assert_eq!(verdict(&browser), "testing");

    wait_seconds(&mut browser, 2);
    assert_says(&browser, "raft-verdict", "took too long");
    assert_eq!(browser.tab().raft_workers.len(), 0);
    assert_eq!(stage_result(&browser, 1), "not tested");
}

#[test]
fn the_watchdog_leaves_an_idle_worker_alone() {
    let mut browser = start_test("play/#raft=1", CORRECT);
    finish_work(&mut browser, passing);
    wait_seconds(&mut browser, 20);
    assert_eq!(browser.tab().raft_workers.len(), 2);
}

#[test]
fn a_verdict_belongs_to_the_code_from_before_an_edit() {
    let mut browser = start_test("play/#raft=1", CORRECT);
    type_code(&mut browser, STARTER);
    work_until(&mut browser, passing, has_verdict("provisional"));
    assert_eq!(tested_sources(&browser), [CORRECT; 2]);
    assert_eq!(stage_result(&browser, 1), "not tested");

    finish_work(&mut browser, passing);
    assert_says(&browser, "raft-verdict", "You have changed the code since this run.");
    assert_eq!(stage_result(&browser, 1), "passed by earlier code");
    type_code(&mut browser, CORRECT);
    assert_eq!(stage_result(&browser, 1), "passed");
}

#[test]
fn the_best_clue_comes_before_the_fields() {
    let browser = failed(&misspelt());
    let panel = text(&browser, "raft-fields");
    let (before, _) = panel.split_once("Did you mean votedFor?").unwrap();
    assert!(!before.contains("RequestVote"), "{panel}");
}

#[test]
fn an_exception_shows_its_output_and_all_fields() {
    let statements = "console.log('probe', 7); node.log[-2].term;";
    let browser = failed(&CORRECT.edited("node.term += 1;", statements));
    assert_says(&browser, "raft-verdict", "TypeError");
    for words in ["probe 7", "votedFor", "node.log[-2]"] {
        assert_says(&browser, "raft-fields", words);
    }
}

#[test]
fn a_free_run_plays_by_the_frames_and_takes_faults() {
    let mut browser = Browser::open("play/#raft=3");
    type_code(&mut browser, CORRECT);
    browser.request(RaftRequest::RunFreely(3));
    browser.request(RaftRequest::Act(FreeAction::Crash(0)));
    finish_work(&mut browser, checking);
    assert_says(&browser, "raft-crash", "Restart n1");

    // After the first frame, 40 of 51 ms each play a twentieth of their time.
    browser.animate(41);
    assert_says(&browser, "raft-time", "0.102 s");
    browser.request(RaftRequest::Playback(Verb::Start));
    assert_says(&browser, "raft-crash", "Crash n1");
}

#[test]
fn an_embedded_exercise_has_its_hint_and_its_task_in_both_languages() {
    let mut browser = Browser::open("embed/#raft=bug-4");
    assert_eq!(shown_code(&mut browser), include_str!("../../../static/own-raft/bugs/4.js"));
    let title = text(&browser, "raft-notice");
    browser.request(RaftRequest::ToggleHint);
    assert!(text(&browser, "raft-notice").len() > title.len() + 10);

    browser.request(RaftRequest::ShowTab(Tab::Task));
    assert_says(&browser, "raft-text", "Stage 2");
    browser.send(Command::SwitchLanguage);
    browser.wait();
    assert_says(&browser, "raft-text", "任期");
}

#[test]
fn typed_and_opened_code_returns_byte_for_byte() {
    let ways: [fn(&mut Browser); 2] = [
        |browser| type_code(browser, UNTIDY),
        |browser| browser.request(RaftRequest::OpenFile(Some(UNTIDY.into()))),
    ];
    for enter in ways {
        let mut browser = Browser::open("play/#raft");
        enter(&mut browser);
        browser.reload();
        browser.choose("convoy-fcfs");
        browser.go(-1);
        assert_eq!(shown_code(&mut browser), UNTIDY);

        browser.request(RaftRequest::StartOver);
        assert_says(&browser, "raft-notice", "Your earlier code is kept.");
        browser.reload();
        assert_eq!(shown_code(&mut browser), STARTER);
        browser.request(RaftRequest::RestoreEarlier);
        assert_eq!(shown_code(&mut browser), UNTIDY);
    }
}

#[test]
fn a_file_that_is_no_text_leaves_the_code() {
    let mut browser = Browser::open("play/#raft");
    for bytes in [None, Some(b"\xff".to_vec()), Some(b"a\0".to_vec())] {
        browser.request(RaftRequest::OpenFile(bytes));
        assert!(browser.ui().toast.as_ref().unwrap().contains("Your code is unchanged."));
        assert_eq!(shown_code(&mut browser), STARTER);
    }
}

#[test]
fn the_editor_says_whether_the_code_is_saved() {
    let mut browser = Browser::open("play/#raft");
    type_code(&mut browser, "// saved");
    assert_says(&browser, "raft-saved", "Saved");
    browser.profile.refuses_writes = true;
    type_code(&mut browser, "// unsaved");
    assert_says(&browser, "raft-notice", "does not save");
    assert_eq!(text(&browser, "raft-saved"), "");
}

#[test]
fn a_link_holds_code_with_an_error_and_leaves_the_draft_alone() {
    for url in ["play/?student=ada#raft=2", "embed/?raft=2"] {
        let mut sender = start_test(url, UNTIDY);
        work_until(&mut sender, checking, has_verdict("problem"));
        sender.send(Command::Share);
        let mut receiver = open_copied_link(&sender);
        assert_eq!(shown_code(&mut receiver), UNTIDY, "{url}");
        assert_says(&receiver, "raft-test", "stage 2");
        assert_eq!(receiver.tab().raft_workers.len(), 0);

        type_code(&mut receiver, "// mine");
        receiver.reload();
        assert_eq!(draft_text(&receiver, &own_draft_id("")), "// mine");
        receiver.request(RaftRequest::AdoptLink);
        receiver.wait();
        receiver.reload();
        assert_eq!(draft_text(&receiver, &own_draft_id("")), UNTIDY);
        receiver.request(RaftRequest::RestoreEarlier);
        assert_eq!(shown_code(&mut receiver), "// mine");
    }
}

#[test]
fn a_link_holds_the_failing_run() {
    let mut sender = failed(&misspelt());
    sender.send(Command::Share);
    let receiver = open_copied_link(&sender);
    for part in ["raft-verdict", "raft-fields", "raft-position"] {
        assert_eq!(text(&receiver, part), text(&sender, part));
    }
}

#[test]
fn a_run_is_left_out_of_a_link_only_after_the_student_agrees() {
    let changes: [fn(&mut Browser); 2] = [
        |browser| type_code(browser, UNTIDY),
        |browser| browser.request(RaftRequest::RunFreely(3)),
    ];
    for change in changes {
        let mut sender = failed(STARTER);
        change(&mut sender);
        sender.send(Command::Share);
        assert_says(&sender, "raft-partial-link", "but not this run");
        sender.request(RaftRequest::ConfirmPartialLink(false));
        assert_eq!([&text(&sender, "raft-partial-link"), &sender.tab().clipboard], ["", ""]);

        sender.send(Command::Share);
        sender.request(RaftRequest::ConfirmPartialLink(true));
        let mut receiver = open_copied_link(&sender);
        assert_eq!(shown_code(&mut receiver), shown_code(&mut sender));
        assert_eq!(verdict(&receiver), "idle");
    }
}

#[test]
fn code_that_is_too_long_for_a_link_is_not_copied() {
    let mut browser = Browser::open("play/#raft");
    type_code(&mut browser, &" ".repeat(limits::SOURCE_BYTES + 1));
    browser.send(Command::Share);
    assert_eq!(browser.tab().clipboard, "");
    assert!(browser.ui().toast.as_ref().unwrap().starts_with("Nothing was copied"));
}
