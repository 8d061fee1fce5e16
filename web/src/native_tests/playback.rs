//! Tests of playback, and of changing a policy.

use super::browser::Browser;
use super::watching::{assert_contains, seconds};
use crate::page::Event;
use crate::state::{Command, Layout};
use crate::widgets::headline::scenario_headline_text;
use crate::widgets::knob::parameter_knob;
use switchyard_api::scenario::{Step, from_text};
use switchyard_api::{builtin, link};

#[test]
fn a_page_loaded_in_a_background_tab_plays_when_it_is_shown() {
    let mut browser = Browser::open("play/#playground");
    // Such a page learns that it is visible without having learnt that it was hidden.
    browser.deliver(0, Event::TabHidden(false));
    assert!(browser.moment().is_playing);
}

#[test]
fn a_manual_policy_change_replaces_the_headline_and_hides_the_knob() {
    let scenario = builtin::scenario("two-choices").unwrap();
    let inputs: Vec<Step> = from_text("[{at: 1s, set_balance: round_robin}]").unwrap();
    let fragment = link::encode(&scenario, &inputs, seconds(2), None);
    let scene = Browser::open(&format!("play/#{fragment}")).common().scene();

    assert_contains(&scenario_headline_text(&scene), &["with a policy that you changed"]);
    assert!(scene.ui.shows_picture(&scene.frame) && scene.knob_comparison.knob().is_some());
    assert_eq!(parameter_knob(&scene), yew::Html::default());
}

#[test]
fn the_details_stay_open_in_the_next_scenario_only_if_the_settings_ask_for_that() {
    for prefers_details in [false, true] {
        let mut browser = Browser::open("play/");
        browser.send(Command::SetLayout(Layout { prefers_details, ..browser.ui().layout }));
        browser.send(Command::ShowDetails(true));
        browser.choose("convoy-fcfs");
        assert_eq!(browser.ui().shows_details(), prefers_details);

        browser.send(Command::ShowDetails(true));
        browser.open_tab("play/#stride");
        assert_eq!(browser.ui().shows_details(), prefers_details);
    }
}

#[test]
fn only_a_scenario_with_several_nodes_offers_the_whole_cluster() {
    for (key, is_offered) in [("convoy-fcfs", false), ("two-choices", true)] {
        let browser = Browser::open(&format!("play/#{key}"));
        assert_eq!(browser.ui().offers_stage_switch(&browser.common().frame), is_offered, "{key}");
    }
}
