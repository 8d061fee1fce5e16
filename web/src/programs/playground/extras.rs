//! The playground's views for the pictures of topics.

use crate::boards::{batch, elastic, resilience};
use crate::modes::story::trial_callback;
use crate::overlays::protocols::replica_rings;
use crate::stage::{balance_controls, caption, gateway_controls, system};
use crate::state::{Extras, Scene};
use crate::widgets::next_suggestion::next_suggestion_button;
use crate::widgets::{headline, knob, variants};
use switchyard_diagram::svg::SvgBuilder;
use switchyard_view::frame::ReplayPhase;
use switchyard_view::pictures::{Canvas, Comparison, Picture, draw_raced};
use switchyard_view::wording::caption::StageCaption;
use switchyard_view::wording::replay::replay_headline;
use yew::{Callback, Html, MouseEvent, html};

impl Extras for super::Playground {
    fn system_picture(&self, scene: &Scene) -> Option<Html> {
        scene.ui.shows_system(&scene.frame).then(|| system::picture(scene))
    }

    fn protocol_rings(&self, scene: &Scene) -> Option<Html> {
        (!scene.frame.protocol_frames.is_empty()).then(|| replica_rings(scene))
    }

    fn dashboards(&self, scene: &Scene) -> Html {
        let metrics = &scene.frame.view.metrics;
        html! {
            if !scene.ui.shows_picture(&scene.frame) {
                { metrics.resilience.as_ref().map(|view| resilience::dashboard(scene, view)) }
                if metrics.elastic.is_some() { { elastic::dashboard(scene) } }
                if metrics.batch.is_some() { { batch::dashboard(scene) } }
            }
        }
    }

    fn headline(&self, scene: &Scene) -> Option<Html> {
        // `control` lists the control nodes, and `broken` is the first safety violation.
        let view = &scene.frame.view;
        if view.violation.is_some() || scene.frame.replay == Some(ReplayPhase::LeadIn) {
            None
        } else if scene.ui.shows_system(&scene.frame) {
            Some(system::headline_bar(scene))
        } else {
            let has_only_clients = view.metrics.resilience.is_some() && view.control.is_empty();
            has_only_clients.then(|| resilience::headline(scene))
        }
    }

    fn result_sentences(&self, scene: &Scene) -> Option<[String; 2]> {
        headline::result_sentences(scene)
    }

    fn caption(&self, scene: &Scene, plain: StageCaption) -> StageCaption {
        if scene.ui.shows_system(&scene.frame) { caption::of_system(scene, plain) } else { plain }
    }

    fn picture_buttons(&self, scene: &Scene) -> Html {
        html! { if scene.ui.has_picture(&scene.frame) { { caption::picture_buttons(scene) } } }
    }

    fn next_suggestion(&self, scene: &Scene) -> Html {
        html! { if scene.frame.at_end() && !scene.ui.replaces_knob() { { next_suggestion_button(scene) } } }
    }

    fn replay_headline(&self, scene: &Scene, plain: String) -> String {
        replay_headline(&scene.frame, scene.ui.lang, plain)
    }

    fn story_trial(&self, scene: &Scene, key: &str) -> Option<Callback<MouseEvent>> {
        trial_callback(scene, key)
    }

    fn knob(&self, scene: &Scene) -> Html {
        knob::parameter_knob(scene)
    }

    fn variant_bar(&self, scene: &Scene) -> Html {
        variants::bar(scene)
    }

    fn stage_controls(&self, scene: &Scene) -> Html {
        balance_controls::controls(scene)
    }

    fn policy_selectors(&self, scene: &Scene) -> Html {
        gateway_controls::policy_selectors(scene)
    }

    fn draw_two_runs(
        &self,
        svg: &mut SvgBuilder,
        picture: Picture,
        canvas: &Canvas,
        comparison: Option<&Comparison>,
    ) -> f64 {
        match comparison {
            Some(comparison) => comparison.draw(svg, picture, canvas),
            None => draw_raced(svg, picture, canvas),
        }
    }

    fn describe_comparison(
        &self,
        comparison: &Comparison,
        picture: Picture,
        canvas: &Canvas,
    ) -> Option<String> {
        comparison.describe(picture, canvas)
    }
}
