//! Tests of playback, and of changing a policy.

use super::browser::Browser;
use super::watching::{assert_contains, seconds};
use crate::page::Event;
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
