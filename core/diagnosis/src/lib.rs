//! Finds out why a system of services misses a goal, and explains it in English and Chinese.
//!
//! A diagnosis reads the measurements in a [`SystemHistory`], and never runs the simulation.
//!
//! | Module | Question |
//! | --- | --- |
//! | `demand` | What would each tier have to do if every request got through once? |
//! | `goal` | Does a window miss a goal, and since when? |
//! | `fault` | Which faults concern a tier or an edge? |
//! | `bottleneck` | How full is a resource? |
//! | `search` | Where do the requests wait or fail? |
//! | `trigger` | What has changed since the bottleneck last coped? |
//! | `finding` | Is the cause that change, the retries or the design? |
//! | `wording` | How is that put into sentences? |
//!
//! This crate must not depend on sessions or pictures. Programs use it through the crate
//! `switchyard`; on its own it promises no compatibility.

mod report;
mod demand;
mod goal;
mod fault;
mod bottleneck;
mod search;
mod trigger;
mod finding;
mod wording;

pub use bottleneck::FULL;
pub use goal::{Goal, GoalKind};
pub use report::{
    Arithmetic, ArithmeticLine, Badge, Cause, CauseKind, ChainStep, Diagnosis, Role, TierReport,
};

use demand::Period;
use finding::{Finding, Phase};
use switchyard_world::system::SystemHistory;

/// Diagnoses the window at index `window`, without reading later ones. If several goals are missed,
/// the first with a clear cause is explained. Without `goals`, only plain trouble counts: errors,
/// or a latency or backlog that is many times the work.
pub fn diagnose(history: &SystemHistory, goals: &[Goal], window: usize) -> Diagnosis {
    if window >= history.windows.len() {
        return Diagnosis::default();
    }
    let now = Period::of_window(history, window);
    let implied = Goal::implied(&now, goals);
    let mut unexplained = None;
    for goal in goals.iter().chain(&implied).filter(|goal| goal.is_missed(history, window)) {
        if let Some(finding) = Finding::new(history, goal, window) {
            return wording::explained(&now, goal, &finding);
        }
        unexplained = unexplained.or(Some(goal));
    }
    match unexplained {
        Some(goal) => wording::unclear(&now, goal),
        None => wording::healthy(&now, !goals.is_empty()),
    }
}

/// Diagnoses the window that best shows why `goal` is missed, or returns `None` if no window after
/// the warm-up misses it.
pub fn explain_miss(history: &SystemHistory, goal: &Goal) -> Option<Diagnosis> {
    Some(diagnose(history, std::slice::from_ref(goal), goal.clearest_miss(history)?))
}

impl Goal {
    /// Returns the window that best shows why the goal is missed. That is the middle of the worst
    /// episode, or an earlier window if only a backlog is left of the cause by then.
    pub fn clearest_miss(&self, history: &SystemHistory) -> Option<usize> {
        let middle = self.middle_of_worst_episode(history)?;
        let phase = |window| Some(Finding::new(history, self, window)?.phase);
        let shows_cause = |&window: &usize| {
            self.is_missed(history, window) && !matches!(phase(window), None | Some(Phase::Backlog))
        };
        (self.onset(history, middle)..=middle).rev().find(shows_cause).or(Some(middle))
    }
}
