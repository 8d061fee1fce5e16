//! Links to runs: when the page writes one, and what it does with a damaged one.

use super::browser::Browser;
use super::watching::{assert_contains, url_of_run};
use crate::state::{Command, Dialog};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::link::RunLink;
use switchyard_view::text::Lang;
use switchyard_view::wording::narrate;

/// Returns the URL in the address bar with only the first half of its link.
fn truncated_url(browser: &Browser) -> String {
    let fragment = browser.fragment();
    format!("play/#{}", &fragment[..fragment.len() / 2])
}

#[test]
fn a_truncated_link_in_a_new_tab_is_reported_and_the_sandbox_plays() {
    let mut browser = Browser::open(&truncated_url(&Browser::open_paused()));
    assert_contains(&browser.banner_text(), &["could not be opened", "cut"]);
    assert_eq!(browser.title(), "Raft sandbox");
    browser.assert_tasks_complete();
}

#[test]
fn a_truncated_link_in_an_open_page_is_reported_and_leaves_the_run_unchanged() {
    let mut browser = Browser::open_paused();
    let (before, url) = (browser.moment(), browser.url().to_owned());
    browser.follow(&truncated_url(&browser));
    browser.wait();
    assert_contains(&browser.banner_text(), &["could not be opened", "untouched", "cut"]);
    assert_eq!(browser.moment(), before);
    assert_eq!(browser.url(), url);

    browser.send(Command::Play(true));
    browser.assert_tasks_complete();
}

#[test]
fn a_run_that_ends_by_itself_is_in_the_address() {
    let scenario = builtin::scenario("convoy-fcfs").unwrap();
    let mut browser = Browser::open(&url_of_run(scenario, Time::ZERO));
    browser.send(Command::Play(true));
    // The write that the command has scheduled must not be the one that records the end.
    browser.wait();
    browser.animate_until("the end", |browser| !browser.moment().is_playing);
    browser.wait();

    assert_contains(&narrate(&browser.common().frame, Lang::En).text, &["3 of 3 tasks done"]);
    assert_eq!(RunLink::decode(browser.fragment()).unwrap().at, browser.moment().now);
}

#[test]
fn going_to_a_scenario_closes_the_templates() {
    let mut browser = Browser::open("play/#build");
    assert_eq!(browser.ui().dialog, Dialog::Templates);
    browser.follow("play/#chained");
    assert_eq!(browser.ui().dialog, Dialog::None);
}
