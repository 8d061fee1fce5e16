//! The headline above the stage (the animated picture of the run): a sentence describing the
//! current state, and a button for a suggested next action.
//!
//! Both are derived from the current frame (a snapshot of the run) alone, so they also work for
//! shared links, lessons and the user's own runs.

use crate::state::action::input_command;
use crate::state::{Command, Scene};
use crate::widgets::headline::{
    action_buttons, headline_bar, race_suggestion, scenario_headline_text,
};
use switchyard_api::ids::Seq;
use switchyard_api::scenario::Input;
use switchyard_api::trace::Violation;
use switchyard_api::view::{Health, WorkerView};
use switchyard_view::follow::unfinished::has_available_worker;
use switchyard_view::text::Text;
use switchyard_view::wording::describe_violation;
use switchyard_view::wording::headline::cluster_headline;
use switchyard_view::wording::sandbox::crash_leader_label;
use switchyard_view::wording::vocabulary::injected_bug_description;
use yew::Html;

/// A headline's text and suggested action.
#[derive(Clone, PartialEq)]
struct Headline {
    message: String,
    /// The button's label and command. The command is `None` while the action is unavailable.
    suggested_action: Option<(String, Option<Command>)>,
}

/// Renders the headline and its button from `scene`, the page's shared render state.
pub fn headline(scene: &Scene) -> Html {
    if let Some(headline) = scene.extras.headline(scene) {
        return headline;
    }
    let Headline { message, suggested_action: offer } = Headline::from_scene(scene);
    headline_bar(scene, message, offer)
}

/// Renders the headline's buttons alone.
pub fn actions(scene: &Scene) -> Html {
    action_buttons(scene, Headline::from_scene(scene).suggested_action)
}

/// Returns the label and the command of the button that crashes the leader or, while there is none,
/// restarts a crashed node.
pub(super) fn leader_action(scene: &Scene) -> (String, Option<Command>) {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let down = || frame.view.control.iter().filter(|node| node.health == Health::Crashed);
    let last_input = frame.last_input();
    let crashed_last =
        down().find(|node| matches!(&last_input, Some(Input::Crash(name)) if *name == node.name));
    let (label, input) = match (frame.leader(), crashed_last.or_else(|| down().next())) {
        (None, Some(node)) => (
            lang.translate_with(Text::HeadlineRestartNode, &[&node.name]),
            Some(Input::Restart(node.name.clone())),
        ),
        (leader, _) => (
            lang.translate(crash_leader_label(&frame.view)).to_owned(),
            leader.map(|leader| Input::Crash(leader.name.clone())),
        ),
    };
    let command = input.and_then(|input| input_command(frame, lang, input).ok());
    (label, command)
}

impl Headline {
    fn from_scene(scene: &Scene) -> Self {
        let headline = Self::for_current_state(scene);
        let view = &scene.frame.view;
        let is_paused_at_start =
            view.next == Seq(0) && !scene.frame.playing && !scene.frame.at_end();
        if !is_paused_at_start {
            return headline;
        }
        let label = scene.translate(Text::HeadlineRun).to_owned();
        Self { suggested_action: Some((label, Some(Command::Play(true)))), ..headline }
    }

    fn for_current_state(scene: &Scene) -> Self {
        let view = &scene.frame.view;
        if let Some(violation) = &view.violation {
            return Self::for_violation(scene, violation);
        }
        // A run that has no task classes and breaks a protocol rule on purpose asks "What if ...?".
        if view.classes.is_empty()
            && let Some(question) = injected_bug_description(view, scene.ui.lang)
        {
            return Self { message: question.to_owned(), suggested_action: None };
        }

        if scene.ui.shows_picture(&scene.frame) {
            // The scenario's topic-specific picture explains itself and has its own parameter
            // control, so no action is offered.
            Self { message: scenario_headline_text(scene), suggested_action: None }
        } else if view.control.len() > 1 {
            Self::for_control_nodes(scene)
        } else if view.workers.len() > 1 && !view.classes.is_empty() {
            Self::for_workers(scene)
        } else {
            Self {
                message: scenario_headline_text(scene),
                // A race compares several policies on the same tasks.
                suggested_action: race_suggestion(scene),
            }
        }
    }

    /// Returns the headline for a violated safety property, which takes precedence over all others.
    fn for_violation(scene: &Scene, violation: &Violation) -> Self {
        let view = &scene.frame.view;
        let message = describe_violation(&scene.frame, scene.ui.lang, violation)
            + scene.translate(Text::FullStop);
        Self {
            message,
            suggested_action: Some((
                scene.translate(Text::SeeWhy).to_owned(),
                view.broken_at.map(Command::ExplainEvent),
            )),
        }
    }

    /// Returns the headline for a replicated control plane.
    fn for_control_nodes(scene: &Scene) -> Self {
        Self {
            message: cluster_headline(&scene.frame, scene.ui.lang)
                .unwrap_or_else(|| scenario_headline_text(scene)),
            suggested_action: Some(leader_action(scene)),
        }
    }

    /// Returns the headline for workers without replicated control nodes. Offers to restart a
    /// crashed worker or, if a failure detector lets tasks move elsewhere, to crash the busiest
    /// one.
    fn for_workers(scene: &Scene) -> Self {
        let frame = &scene.frame;
        let lang = scene.ui.lang;
        let workers = &frame.view.workers;
        let has_failure_detector = frame.session().model().policies.detect.is_some();
        if let Some(down) = workers.iter().find(|worker| worker.health == Health::Crashed) {
            let message = lang.translate_with(
                if !has_available_worker(&frame.view) {
                    Text::OutcomeNoWorker
                } else if has_failure_detector {
                    Text::HeadlineWorkerDown
                } else {
                    Text::HeadlineWorkerDownUndetected
                },
                &[&down.name],
            );
            let restart_label = lang.translate_with(Text::HeadlineRestartNode, &[&down.name]);
            return Self {
                message,
                suggested_action: Some((
                    restart_label,
                    input_command(frame, lang, Input::Restart(down.name.clone())).ok(),
                )),
            };
        }

        let load = |worker: &&WorkerView| (worker.running.len(), std::cmp::Reverse(worker.id));
        let busiest = workers
            .iter()
            .filter(|worker| worker.health == Health::Up && has_failure_detector)
            .max_by_key(load);
        let offer = busiest.map(|worker| {
            let command = input_command(frame, lang, Input::Crash(worker.name.clone())).ok();
            (lang.translate_with(Text::HeadlineCrashWorker, &[&worker.name]), command)
        });
        Self {
            message: scenario_headline_text(scene),
            suggested_action: offer.or_else(|| race_suggestion(scene)),
        }
    }
}
