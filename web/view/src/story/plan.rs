//! Looking ahead: finds the point of a step in a copy of the run, so that a step which never comes
//! leaves no trace in the reader's session.

use super::file::StoryStep;
use crate::budget::Budget;
use crate::frame::Frame;
use crate::pictures::ClickAction;
use crate::quorum::{is_participating, reaches_majority, uses_lease_election};
use crate::text::Lang;
use serde::{Deserialize, Serialize};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::Role;
use switchyard_api::ids::{Seq, TaskId};
use switchyard_api::link::RunLink;
use switchyard_api::predicate::EventCategories;
use switchyard_api::scenario::Step;
use switchyard_api::session::{AdvanceOutcome, Session, Watch};
use switchyard_api::view::{ControlView, EntryKind};

/// The number of simulation steps after which a step's condition is tested even without an event.
const TEST_INTERVAL_STEPS: u64 = 100;
/// The number of most recent tasks among which a step's `point` is sought.
const SEARCHED_TASKS_MAX: usize = 1_000;

/// The words that stand for something in the run: in braces in a sentence, and bare in `point`.
pub(super) const PLACEHOLDERS: [&str; 3] = ["leader", "candidate", "task"];

/// The point in a run at which a step's sentence is shown.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Stop {
    pub at: Time,
    /// The first event that has not happened yet.
    pub next: Seq,
    /// The value of each of the [`PLACEHOLDERS`], which is empty if the run has none.
    pub names: [String; 3],
    pub pointed: Option<ClickAction>,
}

/// The search for one step.
pub(super) struct Search<'a> {
    pub step: &'a StoryStep,
    /// The inputs that are still to be made, each with the time at which to make it.
    pub inputs: &'a [Step],
    /// The first event after the previous step.
    pub since: Seq,
    /// The longest wait for the condition.
    pub patience: Option<Duration>,
    pub is_out_of_time: &'a dyn Fn() -> bool,
}

impl Search<'_> {
    /// Returns the step's point after the present of `run`, or `None` if there is none within the
    /// limits.
    ///
    /// # Errors
    /// Returns an error with the reason if the run refuses one of the inputs.
    pub fn find(&self, run: &Session) -> Result<Option<Stop>, String> {
        let link = RunLink::from_branch(run, Time::ZERO, None);
        let (mut session, _) = link.open().map_err(|problem| problem.message)?;
        let mut is_out_of_time = self.is_out_of_time;
        let budget = &mut Budget::wait().or_until(&mut is_out_of_time);
        if !advance(&mut session, run.now(), budget) {
            return Ok(None);
        }

        for Step { at, input } in self.inputs {
            if !advance(&mut session, *at, budget) {
                return Ok(None);
            }
            session.apply_input(input.clone()).map_err(|rejected| rejected.0)?;
        }
        Ok(self.await_condition(&mut session, budget))
    }

    fn await_condition(&self, session: &mut Session, budget: &mut Budget) -> Option<Stop> {
        let deadline = self.patience.map_or(Time::NEVER, |patience| later(session.now(), patience));
        let mut watch = Watch::new(self.step.when.clone());

        // The condition must hold once everything that is due at that time has happened.
        while session.now() <= deadline && advance(session, session.now(), budget) {
            if !self.holds(session) {
                let before = session.world().steps();
                let outcome = session.advance_until(deadline, TEST_INTERVAL_STEPS, &mut watch);
                budget.spend(session.world().steps().saturating_sub(before));
                if outcome == AdvanceOutcome::Arrived {
                    return None;
                }
                continue;
            }

            let to = later(session.now(), self.step.after);
            if !advance(session, to, budget) {
                return None;
            }
            // A sentence waits for everything that it names.
            if let Some(stop) = stop_for(self.step, session) {
                return Some(stop);
            }
            session.step()?;
            budget.spend(1);
        }
        None
    }

    /// Returns whether the condition holds, counting all events of the current microsecond.
    fn holds(&self, session: &Session) -> bool {
        let trace = session.trace();
        let mut latest = EventCategories::default();
        for event in trace.since(trace.first_seq_at_or_after(session.now()).max(self.since)) {
            latest = latest.union(EventCategories::from_event(event));
        }
        self.step.when.as_ref().is_none_or(|when| when.holds(session.world(), latest))
    }
}

/// Advances to `to` or to the end of the run, but never backwards. Returns whether `budget` allowed
/// that.
fn advance(session: &mut Session, to: Time, budget: &mut Budget) -> bool {
    let to = to.min(session.until()).max(session.now());
    !budget.is_spent() && budget.advance(session, to)
}

/// Returns the time `delay` after `at`. Delays come from files, and may be huge.
pub(super) fn later(at: Time, delay: Duration) -> Time {
    Time(at.0.saturating_add(delay.0))
}

/// Returns the present of `session` as the point of `step`, unless a name of the step has no value.
fn stop_for(step: &StoryStep, session: &Session) -> Option<Stop> {
    let view = session.view();
    let leader = Frame::leader_in(&view).filter(|node| {
        is_participating(node)
            && !node.stale
            && (reaches_majority(&view, node) || uses_lease_election(&view))
    });
    let candidate = (view.control.iter())
        .filter(|node| is_participating(node) && node.replica.role == Role::Candidate)
        .max_by_key(|node| node.replica.current_term);
    let submission =
        leader.and_then(|node| node.log.iter().rfind(|entry| entry.what == EntryKind::Submit));

    let name_of = |node: Option<&ControlView>| node.map(|it| it.name.clone()).unwrap_or_default();
    let task = submission.and_then(|entry| entry.task).map(|task| session.task_name(task));
    let names = [name_of(leader), name_of(candidate), task.unwrap_or_default()];

    let mut point = step.point.as_str();
    for (placeholder, name) in PLACEHOLDERS.into_iter().zip(&names) {
        let braced = format!("{{{placeholder}}}");
        let is_said =
            [Lang::En, Lang::Zh].iter().any(|it| step.say.translate(it.tag()).contains(&braced));
        if name.is_empty() && (is_said || step.point == placeholder) {
            return None;
        }
        if step.point == placeholder {
            point = name;
        }
    }

    let pointed = if let Some(node) = view.control.iter().find(|node| node.name == point) {
        Some(ClickAction::Replica(node.id))
    } else if let Some(worker) = view.workers.iter().find(|worker| worker.name == point) {
        Some(ClickAction::Worker(worker.id))
    } else {
        let mut tasks = (0..view.tally.arrived as u32).rev().take(SEARCHED_TASKS_MAX).map(TaskId);
        tasks.find(|task| session.task_name(*task) == point).map(ClickAction::Task)
    };
    Some(Stop { at: session.now(), next: view.next, names, pointed })
}
