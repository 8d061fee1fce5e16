//! The parts of the stage and the headline that come with the pictures of topics. A program that has
//! only the cluster picture supplies none of them, and the linker then drops their code.

use super::Scene;
use switchyard_diagram::svg::SvgBuilder;
use switchyard_view::pictures::{Canvas, Comparison, Picture};
use switchyard_view::wording::caption::StageCaption;
use yew::{Callback, Html, MouseEvent};

/// The optional views of a program. Each default shows nothing.
pub trait Extras {
    /// Renders the diagram of a system of tiers, if the stage shows one.
    fn system_picture(&self, _: &Scene) -> Option<Html> {
        None
    }

    /// Renders the rings of the protocols that the run compares, if it does.
    fn protocol_rings(&self, _: &Scene) -> Option<Html> {
        None
    }

    /// Renders the dashboards of resilience, autoscaling and batch jobs under the cluster picture.
    fn dashboards(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Renders the headline of a system or of clients, if the run has one of these.
    fn headline(&self, _: &Scene) -> Option<Html> {
        None
    }

    /// Returns a headline and a second line about the whole run, once they are due.
    fn result_sentences(&self, _: &Scene) -> Option<[String; 2]> {
        None
    }

    /// Returns the caption of a system of tiers, or else the picture's `caption`.
    fn caption(&self, _: &Scene, caption: StageCaption) -> StageCaption {
        caption
    }

    /// Renders the buttons beside the caption of a topic's picture.
    fn picture_buttons(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Renders the suggestion of what to try after the run has ended.
    fn next_suggestion(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Returns the headline `plain` as it reads during the replay of a shared link.
    fn replay_headline(&self, _: &Scene, plain: String) -> String {
        plain
    }

    /// Returns the effect of the button with which the built-in story `key` ends.
    fn story_trial(&self, _: &Scene, _key: &str) -> Option<Callback<MouseEvent>> {
        None
    }

    /// Renders the control for the scenario's adjustable parameter.
    fn knob(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Renders the bar with the control and the numbers of an embedded figure.
    fn variant_bar(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Renders the controls above the picture that act on the running system.
    fn stage_controls(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Renders the lists of policies on the gateway's card.
    fn policy_selectors(&self, _: &Scene) -> Html {
        Html::default()
    }

    /// Draws `picture` with the baseline of a comparison, or else with the other run of `canvas`.
    /// Returns the height that it has used.
    fn draw_two_runs(
        &self,
        svg: &mut SvgBuilder,
        picture: Picture,
        canvas: &Canvas,
        _: Option<&Comparison>,
    ) -> f64 {
        (picture.draw)(svg, canvas)
    }

    /// Returns the sentence by which a screen reader describes a comparison.
    fn describe_comparison(&self, _: &Comparison, _: Picture, _: &Canvas) -> Option<String> {
        None
    }
}

// A page has one program for its whole life, so its extras never make two scenes differ.
impl PartialEq for dyn Extras {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
