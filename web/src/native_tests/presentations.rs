//! Presentations: their cues, their links, and the ways in which they end.

use super::browser::Browser;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Command, Direction};
use switchyard_view::cue::CueTopic;

fn present(browser: &mut Browser, request: PresentRequest) {
    browser.send(Command::Present(request));
}

/// Goes to the next cue. The second request skips the playback up to it.
fn next_cue(browser: &mut Browser) {
    present(browser, PresentRequest::Cue(Direction::Forward));
    if browser.moment().is_playing {
        present(browser, PresentRequest::Cue(Direction::Forward));
    }
}

fn asks_for_the_next_leader(browser: &Browser) -> bool {
    let frame = &browser.common().frame;
    let cue = frame.cues.as_ref().and_then(|cues| cues.latest_at(frame.view.now));
    cue.is_some_and(|cue| matches!(cue.topic, CueTopic::LeaderQuestion(..)))
}

#[test]
fn a_presenter_who_crashes_the_leader_poses_a_question_that_the_link_keeps() {
    let mut browser = Browser::open_paused();
    browser.press("present");
    browser.press("crash-leader");
    assert!(asks_for_the_next_leader(&browser));

    next_cue(&mut browser);
    assert!(!asks_for_the_next_leader(&browser));
    present(&mut browser, PresentRequest::Cue(Direction::Back));
    assert!(asks_for_the_next_leader(&browser));

    present(&mut browser, PresentRequest::ToggleDark);
    browser.come_to_rest();
    let mut recipient = Browser::open(browser.url());
    recipient.come_to_rest();
    assert_eq!(recipient.ui().presentation, Some(Presentation { dark: true, blank: false }));
    assert!(asks_for_the_next_leader(&recipient));
}

#[test]
fn a_presentation_replaces_a_race_and_its_next_cue_ends_a_blank_screen() {
    let mut browser = Browser::open_paused();
    browser.press("race");
    browser.press("present");
    assert!(browser.ui().race.is_none());

    browser.press("blank");
    assert!(browser.ui().presentation.unwrap().blank);
    next_cue(&mut browser);
    assert!(!browser.ui().presentation.unwrap().blank);

    browser.send(Command::CloseTopmost);
    assert_eq!(browser.ui().presentation, None);
}
