//! Tests of storing a run, and of the offer to restore it.

use super::browser::Browser;
use super::watching::{assert_contains, seconds};
use crate::state::Command;
use crate::state::offer::{Offer, SaveCommand};
use std::fmt::Write as _;
use switchyard_api::rng::Rng;

/// Returns the text of the offer at the foot of the page, or an empty string without one.
fn offer_text(browser: &Browser) -> String {
    let ui = browser.ui();
    ui.offer.as_ref().map(|offer| offer.sentence(ui.lang)).unwrap_or_default()
}

/// Opens a run with a crashed worker, plays it, and crashes the leader too.
fn play_with_two_crashes() -> Browser {
    let mut browser = Browser::open_with_crash();
    browser.send(Command::Play(true));
    browser.press("crash-leader");
    browser.wait();
    browser
}

#[test]
fn an_unsaved_run_outlives_the_table_of_jobs() {
    let mut browser = Browser::open_with_crash();
    let shown = browser.moment();
    browser.press("jobs");
    browser.wait();
    browser.close_tab();

    browser.open_tab("play/#playground");
    let [(entry, _)] = browser.unsaved_runs()[..] else { panic!("one run is unsaved") };
    assert_eq!((entry.action_count, entry.at), (1, shown.now));
    assert_eq!(browser.ui().offer, None);

    browser.send(Command::Saved(SaveCommand::Fetch(Box::new(entry.clone()))));
    browser.wait();
    assert_eq!(browser.moment(), shown);
    assert_eq!(browser.ui().banner, None);
}

#[test]
fn an_input_during_playback_survives_a_reload() {
    let mut browser = play_with_two_crashes();
    let inputs = browser.inputs();
    assert_eq!(inputs.len(), 2);
    browser.reload();
    assert_eq!(browser.inputs(), inputs);
}

#[test]
fn a_run_that_is_ahead_of_its_address_is_offered_until_the_address_has_it_all() {
    let mut browser = play_with_two_crashes();
    // Playback goes on to the next autosave, and does not write the address.
    browser.animate(120);
    browser.wait();
    let (url, now) = (browser.url().to_owned(), browser.common().player.playhead());

    // A tab that crashes is not hidden first.
    browser.tabs.clear();
    browser.open_tab(&url);
    assert_contains(&offer_text(&browser), &["Continue where you left"]);
    let Some(Offer::Continue(entry)) = browser.ui().offer.clone() else { panic!("it is offered") };
    browser.send(Command::Saved(SaveCommand::Fetch(entry)));
    browser.wait();
    assert_eq!((browser.inputs().len(), browser.moment().now), (2, now));

    browser.reload();
    assert_eq!((browser.inputs().len(), browser.moment().now), (2, now));
    assert_eq!(browser.ui().offer, None);
    assert_eq!(browser.unsaved_runs().len(), 0);
    assert!(browser.profile.runs.values().all(|(entry, _)| entry.closed_tab.is_some()));
}

#[test]
fn viewing_a_shared_run_stores_nothing() {
    let mut browser = Browser::open(Browser::open_with_crash().url());
    assert_eq!(browser.inputs().len(), 1);
    browser.send(Command::Play(true));
    browser.animate(10);
    browser.pause_at(seconds(7));
    browser.close_tab();

    browser.open_tab("play/#playground");
    assert!(browser.profile.runs.is_empty());
}

#[test]
fn acting_in_a_figure_stores_nothing() {
    let mut browser = Browser::open("embed/?scenario=leader-crash&at=3s");
    browser.press("crash-leader");
    browser.wait();
    assert_eq!(browser.inputs().len(), 1);
    browser.close_tab();

    browser.open_tab("play/#playground");
    assert!(browser.profile.runs.is_empty());
}

#[test]
fn a_run_too_long_for_a_link_is_saved_as_a_file() {
    let mut rng = Rng::stream(1, "long");
    let mut table = String::from("arrival,length\n");
    for row in 0..9_000 {
        writeln!(table, "{row},{}", 1 + rng.next_u64() % 1_000_000).unwrap();
    }
    let mut browser = Browser::open("play/#playground");
    browser.open_file("many.csv", table.as_bytes());
    assert_contains(&browser.title(), &["many.csv"]);
    browser.pause_at(seconds(100));

    browser.send(Command::Share);
    assert_contains(&offer_text(&browser), &["Nothing was copied", " characters", "32000"]);
    assert_eq!(browser.tab().clipboard, "");

    browser.send(Command::Saved(SaveCommand::SaveAsFile));
    browser.wait();
    let (name, text) = &browser.tab().downloads[0];
    assert_eq!(browser.ui().toast, Some(format!("Saved as the file {name}")));
    assert!(text.len() > 32_000, "{} characters", text.len());

    let mut other = Browser::open("play/#playground");
    other.open_file(name, text.as_bytes());
    assert_eq!(other.moment(), browser.moment());
    assert_eq!(other.ui().banner, None);
}
