//! The part of a frame that shows a system of tiers: its history, and the diagnosis at the playhead.

use super::Confirmation;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use switchyard_api::clock::Time;
use switchyard_api::diagnosis::{Diagnosis, Goal};
use switchyard_api::scenario::Scenario;
use switchyard_api::session::{BranchId, Session};
use switchyard_api::spans::SpanTree;
use switchyard_api::system::{RequestSample, SystemHistory, Window};
use switchyard_api::view::View;
use switchyard_api::world::World;

/// The recorded run of one design. Frames share it until more of the run is known.
pub struct SystemRun {
    /// The scenario, with the user's inputs in its script.
    pub scenario: Rc<Scenario>,
    /// The scenario's goals.
    pub goals: Vec<Goal>,
    /// The history of the whole run once it has been simulated ahead, and otherwise at least up to
    /// the playhead. Just after a change, the history from before the change stands in.
    pub history: SystemHistory,
    /// The end of the run, once it has been reached.
    pub end: Option<RunEnd>,
    /// The metric and the explanation of each goal that the finished run misses at some time.
    pub(crate) misses: Vec<(String, Diagnosis)>,
}

impl SystemRun {
    /// Returns the diagnosis that best shows why the finished run misses its goal for `metric`.
    pub fn miss(&self, metric: &str) -> Option<&Diagnosis> {
        self.misses.iter().find(|(missed, _)| missed == metric).map(|(_, diagnosis)| diagnosis)
    }

    /// Returns the tiers that explain the missed goals.
    pub fn focus(&self) -> Vec<usize> {
        let is_on_path =
            |tier: &usize| self.misses.iter().any(|(_, miss)| miss.path.contains(tier));
        (0..self.history.topology.tiers.len()).filter(is_on_path).collect()
    }
}

/// The final state of a run.
pub struct RunEnd {
    /// The world.
    pub world: World,
    /// The view of `world`.
    pub view: View,
    /// The share of requests within the limit of each goal, if that bounds a percentile.
    pub goal_shares: Vec<Option<f64>>,
    /// Whether the whole run misses a goal.
    pub misses_goal: bool,
}

/// The request whose spans were last found, with those spans.
pub(crate) type SpanCache = RefCell<Option<(RequestSample, Rc<SpanTree>)>>;

/// A system at the playhead.
#[derive(Clone)]
pub struct SystemFrame {
    /// The run that is shown.
    pub run: Rc<SystemRun>,
    /// The time of the playhead, which is ahead of the frame's view during a seek.
    pub now: Time,
    /// The last window that has ended by `now`, or else the first.
    pub window: Arc<Window>,
    /// The index of `window`, or `None` if that is the initial state.
    pub index: Option<usize>,
    /// The diagnosis of `window`.
    pub diagnosis: Rc<Diagnosis>,
    /// The results of the experiments on the missed goals, once they are known.
    pub confirmations: Option<Rc<Vec<Confirmation>>>,
    /// The run of the previous design.
    pub previous: Option<Rc<SystemRun>>,
    pub(crate) session: Rc<RefCell<Session>>,
    pub(crate) branch: BranchId,
    pub(crate) span_cache: Rc<SpanCache>,
}

impl SystemFrame {
    /// Returns the history of the run.
    pub fn history(&self) -> &SystemHistory {
        &self.run.history
    }

    /// Returns whether the run has missed a goal, and its causes are still a first guess.
    pub fn awaits_confirmation(&self) -> bool {
        self.confirmations.is_none() && self.run.end.as_ref().is_some_and(|end| end.misses_goal)
    }

    /// Returns the result of the experiments on the goal for `metric`.
    pub fn confirmation(&self, metric: &str) -> Option<&Confirmation> {
        self.confirmations.as_ref()?.iter().find(|confirmation| confirmation.metric == metric)
    }

    /// Returns the result of the experiments on the first goal that both the window and the whole
    /// run miss.
    pub fn current_confirmation(&self) -> Option<&Confirmation> {
        let index = self.index?;
        let mut missed = self.run.goals.iter().filter(|goal| goal.is_missed(self.history(), index));
        missed.find_map(|goal| self.confirmation(&goal.metric))
    }

    /// Returns the spans of `request`. Returns `None` if no client waits for it, or a seek has yet
    /// to get to it.
    pub fn spans(&self, request: RequestSample) -> Option<Rc<SpanTree>> {
        let mut cache = self.span_cache.borrow_mut();
        if cache.as_ref().is_none_or(|(cached, _)| *cached != request) {
            let tree = self.session.borrow().request_spans(self.branch, request)?;
            *cache = Some((request, Rc::new(tree)));
        }
        cache.as_ref().map(|(_, tree)| Rc::clone(tree))
    }
}
