//! The sentence above the stage that says what is going on, and the one thing worth doing next.
//!
//! Both follow from the moment alone, so that a link, a lesson and a run of the reader's own have theirs, too.

use crate::boards::resilience;
use crate::state::action::input_command;
use crate::state::{Command, Scene};
use crate::widgets::headline::{line, race, summary};
use switchyard::consensus::{Invariant, Role};
use switchyard::ids::Seq;
use switchyard::scenario::Input;
use switchyard::trace::Violation;
use switchyard::view::{ControlView, Health, WorkerView};
use switchyard_picture::text::Text;
use switchyard_picture::wording::describe_violation;
use switchyard_picture::wording::vocabulary::{mistake_question, profile};
use yew::Html;

/// What is said, and what is offered.
#[derive(Clone, PartialEq)]
struct Headline {
    message: String,
    /// What the button says, and what it does; nothing when it has to wait.
    offer: Option<(String, Option<Command>)>,
}

/// The sentence and its button.
pub fn headline(scene: &Scene) -> Html {
    if scene.frame.view.metrics.resilience.is_some()
        && scene.frame.view.control.is_empty()
        && scene.frame.view.broken.is_none()
    {
        return resilience::headline(scene);
    }
    let Headline { message, offer } = Headline::of(scene);
    line(scene, message, offer)
}

impl Headline {
    fn of(scene: &Scene) -> Self {
        let headline = Self::of_moment(scene);
        let view = &scene.frame.view;
        let asked = [Text::LeadWho, Text::LeadVacant].iter().any(|text| headline.message == scene.translate(*text));
        if scene.frame.playing || scene.frame.at_end() || !(asked || view.next == Seq(0)) {
            return headline;
        }
        // Time stands still before anything happened, or before the answer.
        let run = if asked { Text::LeadRunOn } else { Text::LeadRun };
        Self { offer: Some((scene.translate(run).to_owned(), Some(Command::Play(true)))), ..headline }
    }

    fn of_moment(scene: &Scene) -> Self {
        let view = &scene.frame.view;
        if let Some(violation) = &view.broken {
            return Self::of_violation(scene, violation);
        }
        if let Some(question) = mistake_question(view, scene.ui.lang).filter(|_| view.classes.is_empty()) {
            return Self { message: question.to_owned(), offer: None };
        }
        if scene.ui.shows_picture(&scene.frame) {
            // The picture tells what happens, and its knob is the thing to try.
            Self { message: summary(scene), offer: None }
        } else if view.control.len() > 1 {
            Self::of_ring(scene)
        } else if view.workers.len() > 1 && !view.classes.is_empty() {
            Self::of_workers(scene)
        } else {
            Self { message: summary(scene), offer: race(scene) }
        }
    }

    /// A violated safety property goes before everything else.
    fn of_violation(scene: &Scene, violation: &Violation) -> Self {
        let view = &scene.frame.view;
        let message = describe_violation(&scene.frame, scene.ui.lang, violation) + scene.translate(Text::FullStop);
        Self {
            message,
            offer: Some((scene.translate(Text::SeeWhy).to_owned(), view.broken_at.map(Command::ExplainEvent))),
        }
    }

    /// Control nodes: their leader is there to be crashed, and what is down to be brought back.
    fn of_ring(scene: &Scene) -> Self {
        let frame = &scene.frame;
        let lang = scene.ui.lang;
        let nodes = &frame.view.control;
        let members: Vec<_> = nodes.iter().filter(|node| node.health != Health::Removed).collect();
        let down: Vec<_> = members.iter().filter(|node| node.health == Health::Crashed).collect();
        let up = members.len() - down.len();
        let majority = members.len() / 2 + 1;
        let is_leased = || profile(&frame.view).is_some_and(|profile| profile.promises.contains(&Invariant::OneLease));
        let back = |node: &ControlView| {
            let message = lang.fill(Text::LeadBack, &[&node.name]);
            Some((message, input_command(frame, lang, Input::Restart(node.name.clone())).ok()))
        };
        let crash = |node: Option<&ControlView>, text: Text| {
            let name = node.map_or("", |node| node.name.as_str());
            Some((
                lang.fill(text, &[name]),
                node.and_then(|node| input_command(frame, lang, Input::Crash(node.name.clone())).ok()),
            ))
        };
        match (frame.leader(), down.first()) {
            (leader, None) => Self { message: summary(scene), offer: crash(leader, Text::LeadCrash) },
            (Some(leader), Some(first)) => {
                let text = if frame.view.classes.is_empty() { Text::LeadNew } else { Text::LeadNewWhole };
                Self { message: lang.fill(text, &[&leader.name]), offer: back(first) }
            }
            (None, Some(first)) if up < majority && !is_leased() => {
                let counts = [up, members.len(), majority].map(|count| count.to_string());
                let message = lang.fill(Text::LeadNone, &counts.each_ref().map(String::as_str));
                Self { message, offer: back(first) }
            }
            (None, Some(first)) => {
                // The candidate is the next to be crashed, as long as a majority is left.
                let stands =
                    nodes.iter().find(|node| node.replica.role == Role::Candidate && node.health == Health::Up);
                let next = stands.filter(|_| up > majority);
                let offer = if next.is_some() { crash(next, Text::LeadCrashToo) } else { back(first) };
                // Behind a cut a leader steps down, and the node that is down may have been a follower.
                let text = if frame.view.cuts.is_empty() { Text::LeadWho } else { Text::LeadVacant };
                Self { message: lang.translate(text).to_owned(), offer }
            }
        }
    }

    /// Workers without control nodes: the busiest may crash where its tasks go on elsewhere, and comes back.
    fn of_workers(scene: &Scene) -> Self {
        let frame = &scene.frame;
        let lang = scene.ui.lang;
        let workers = &frame.view.workers;
        let watched = frame.session().scenario().policies.detect.is_some();
        if let Some(down) = workers.iter().find(|worker| worker.health == Health::Crashed) {
            let message =
                lang.fill(if watched { Text::LeadWorkerDown } else { Text::LeadWorkerUnwatched }, &[&down.name]);
            let back = lang.fill(Text::LeadBack, &[&down.name]);
            return Self {
                message,
                offer: Some((back, input_command(frame, lang, Input::Restart(down.name.clone())).ok())),
            };
        }
        let busy = |worker: &&WorkerView| (worker.running.len(), std::cmp::Reverse(worker.id));
        let busiest = workers.iter().filter(|worker| worker.health == Health::Up && watched).max_by_key(busy);
        let offer = busiest.map(|worker| {
            let command = input_command(frame, lang, Input::Crash(worker.name.clone())).ok();
            (lang.fill(Text::LeadCrashWorker, &[&worker.name]), command)
        });
        Self { message: summary(scene), offer: offer.or_else(|| race(scene)) }
    }
}
