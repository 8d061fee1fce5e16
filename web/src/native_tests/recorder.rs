//! The recorder of stories: what it makes of a run, and how it follows another tab.

use super::browser::Browser;
use super::watching::seconds;
use crate::state::Command;
use crate::state::recorder::{Recorder, RecorderRequest, StoryEdit};
use switchyard_api::scenario::Input;
use switchyard_view::story::Story;

fn edit(browser: &mut Browser, edit: StoryEdit) {
    browser.send(Command::Record(RecorderRequest::Edit(edit)));
}

fn recorder(browser: &Browser) -> &Recorder {
    browser.ui().recorder.as_ref().expect("the recorder is open")
}

fn sentences(browser: &Browser) -> Vec<&str> {
    recorder(browser).recording.story.steps.iter().map(|step| step.say.translate("en")).collect()
}

fn add_step(browser: &mut Browser, sentence: &str) {
    edit(browser, StoryEdit::Add);
    let index = sentences(browser).len() - 1;
    edit(browser, StoryEdit::Reword(Some(index), sentence.to_owned()));
}

/// Records a story of two steps, between which a worker crashes.
fn record_crash() -> Browser {
    let mut browser = Browser::open_paused();
    browser.press("record");
    add_step(&mut browser, "All is well.");
    browser.send(Command::ApplyInput(Input::Crash("w2".to_owned())));
    browser.pause_at(seconds(6));
    add_step(&mut browser, "w2 has crashed.");
    browser
}

#[test]
fn a_recorded_link_leads_to_the_run_of_the_recording_and_can_be_continued() {
    let teacher = record_crash();
    let link = recorder(&teacher).link.as_ref().unwrap();

    let mut reader = Browser::open(&format!("play/#story={link}"));
    assert_eq!(reader.ui().mode.key, "story");
    reader.send(Command::Record(RecorderRequest::Open));
    reader.come_to_rest();
    assert_eq!(sentences(&reader), ["All is well.", "w2 has crashed."]);
    assert_eq!(reader.moment(), teacher.moment());
}

#[test]
fn a_recording_is_saved_as_a_file_of_a_story() {
    let mut browser = record_crash();
    edit(&mut browser, StoryEdit::Point("w2".to_owned()));
    edit(&mut browser, StoryEdit::Save);

    let [(name, text)] = &browser.tab().downloads[..] else { panic!("not one file") };
    assert_eq!(name, "story.yaml");
    let steps = Story::parse(text).unwrap().steps;
    assert_eq!((steps.len(), steps[1].inputs.len(), steps[1].point.as_str()), (2, 1, "w2"));
}

#[test]
fn a_recording_has_no_link_while_a_step_lacks_its_sentence() {
    let mut browser = record_crash();
    browser.pause_at(seconds(7));
    edit(&mut browser, StoryEdit::Add);
    assert_eq!(browser.tab().focus, Some("recorder-say"));
    assert!(recorder(&browser).link.is_err());

    edit(&mut browser, StoryEdit::Remove);
    assert!(recorder(&browser).link.is_ok());
}

#[test]
fn a_recorder_follows_another_tab_and_returns_to_an_earlier_story() {
    let mut browser = record_crash();
    browser.open_tab("play/#convoy-fcfs");
    browser.press("record");
    browser.send(Command::Record(RecorderRequest::StartOver));

    browser.switch_tab();
    assert!(sentences(&browser).is_empty());
    browser.send(Command::Record(RecorderRequest::RestoreEarlier));
    assert_eq!(sentences(&browser), ["All is well.", "w2 has crashed."]);
}
