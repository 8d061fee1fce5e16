//! Tests of the requests that the small program keeps while it waits for the playground.

use super::browser::{Browser, Profile, address_of};
use super::watching::assert_contains;
use crate::page::{Answer, Effect, Event, Page};
use crate::programs::playground::Playground;
use crate::programs::small::Small;
use crate::state::Command;
use crate::state::picture::PictureRequest;
use switchyard_api::ids::NodeId;
use switchyard_api::program::set_small;
use switchyard_api::scenario::Input;
use switchyard_view::embed::host_messages::state_json;
use switchyard_view::library::opening_index;
use switchyard_view::pictures::{ClickAction, Picture};

fn profile() -> Profile {
    Profile { prefers_reduced_motion: true, ..Profile::default() }
}

fn open_small(url: &str) -> Browser {
    set_small(true);
    Browser::with_profile(profile(), &Small, url)
}

fn open_card(browser: &mut Browser, part: ClickAction) {
    browser.send(Command::Picture(PictureRequest::Open(part)));
}

/// Tells the small program that the playground, for which it has asked, could not be downloaded.
fn fail_download(browser: &mut Browser) {
    assert!(std::mem::take(&mut browser.tabs[0].has_asked_for_playground));
    browser.deliver(0, Event::Answer(Answer::PlaygroundFailed));
}

/// Returns the title, the open card, the description of the picture and the state of the run.
fn shown(browser: &Browser) -> [String; 4] {
    let (frame, ui) = (&browser.common().frame, browser.ui());
    let description = (Picture::of_kind(ui.picture_kind(frame)).describe)(frame, ui.lang);
    let state = state_json(&frame.session(), frame.playing);
    [browser.title(), format!("{:?}", ui.picture.card), description.join(" "), state]
}

/// Checks that the small program serves `prepare`, that it hands `request` over, and that the page
/// then shows the same as if the playground had done both. Returns that page.
fn assert_handed_over(url: &str, prepare: fn(&mut Browser), request: fn(&mut Browser)) -> Browser {
    let mut browser = open_small(url);
    prepare(&mut browser);
    assert!(!browser.tab().has_asked_for_playground);
    request(&mut browser);
    assert!(browser.tab().has_asked_for_playground);
    browser.hand_over();

    let mut playground = Browser::with_profile(profile(), &Playground, url);
    prepare(&mut playground);
    request(&mut playground);
    assert_eq!(shown(&browser), shown(&playground));
    browser
}

/// Answers the fetch among `effects` with an error, and returns the effects of that.
fn fail_fetch(page: &mut Page, effects: Vec<Effect>) -> Vec<Effect> {
    let url = effects.into_iter().find_map(|effect| match effect {
        Effect::Fetch(url) => Some(url),
        _ => None,
    });
    let answer = Answer::Fetched(url.expect("the page fetches a file"), Err("404".to_owned()));
    let device = page.common().device;
    page.handle(Event::Shown, device);
    page.handle(Event::Answer(answer), device)
}

#[test]
fn leaving_the_story_opens_the_sandbox_in_the_playground() {
    let mut browser = open_small("play/#story=raft");
    assert!(!browser.tab().has_asked_for_playground);
    browser.send(Command::OpenBuiltin(opening_index()));
    assert!(browser.tab().has_asked_for_playground);

    browser.hand_over();
    assert_eq!((browser.ui().mode.key, &*browser.title()), ("", "Raft sandbox"));
}

#[test]
fn a_key_for_a_missing_part_is_handed_over_with_its_node() {
    let browser = assert_handed_over(
        "embed/#scenario=raft-sandbox&at=10s&views=headline,stage",
        |browser| {
            open_card(browser, ClickAction::Worker(NodeId(0)));
            browser.press("back");
        },
        |browser| browser.press("drain"),
    );
    assert_eq!(browser.inputs(), [Input::Drain("w1".to_owned())]);
}

#[test]
fn a_figure_whose_story_was_left_is_handed_over_with_its_scenario() {
    assert_handed_over(
        "embed/#story=raft&views=headline",
        |browser| browser.send(Command::CloseMode),
        |browser| open_card(browser, ClickAction::Gateway),
    );
}

#[test]
fn a_level_waits_for_the_playground_once_the_address_names_a_student() {
    let mut browser = open_small("play/#game=1");
    browser.follow("play/#game=1&student=s1");
    fail_download(&mut browser);
    browser.send(Command::OpenLevel(Some(1)));
    fail_download(&mut browser);

    browser.hand_over();
    assert_eq!((browser.ui().mode.key, browser.fragment()), ("game", "game=2&student=s1"));
}

#[test]
fn a_waiting_request_does_not_replace_a_level_that_was_opened_later() {
    let mut browser = open_small("play/#story=raft");
    browser.send(Command::OpenBuiltin(opening_index()));
    fail_download(&mut browser);
    browser.follow("play/#game=1");
    assert_eq!(browser.ui().mode.key, "game");

    browser.hand_over();
    let crash = Input::Crash("n1".to_owned());
    browser.send(Command::ApplyInput(crash.clone()));
    assert_eq!((browser.ui().mode.key, browser.inputs()), ("game", vec![crash]));
}

#[test]
fn a_story_that_does_not_load_leads_to_the_playground_with_the_reason() {
    // The model of a browser finds every story, so this test answers the pages itself.
    let device = Browser::open("play/").common().device;
    let new_page =
        |program| Page::new(program, address_of("play/#story=raft"), Vec::new(), "en", device);

    set_small(true);
    let mut small = new_page(&Small);
    let effects = small.start();
    let effects = fail_fetch(&mut small, effects);
    assert!(effects.iter().any(|effect| matches!(effect, Effect::AskForPlayground)));

    let state = small.state_for_playground();
    set_small(false);
    let mut playground = new_page(&Playground);
    let effects = playground.take_over(state);
    fail_fetch(&mut playground, effects);
    let ui = &playground.common().ui;
    assert_contains(&ui.banner.as_ref().expect("the reason is shown").title, &["story"]);
    assert!(ui.mode.is_plain_run() && ui.is_sandbox);
}
