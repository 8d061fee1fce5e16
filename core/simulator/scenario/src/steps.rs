//! The steps of a scenario: timed inputs such as a crash or a policy change. They occur in its
//! script, and in the `then` list that an alarm runs when it fires.

use super::{Input, Policies, Scenario, Step};
use std::borrow::Borrow;
use std::fmt;
use switchyard_base::order::sort_by_key;

/// The location of a step in a scenario.
#[derive(Clone, Copy)]
pub(super) struct StepPath {
    /// The index of the alarm that contains the step, or `None` for a step in the script.
    alarm: Option<usize>,
    index: usize,
}

impl fmt::Display for StepPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.alarm {
            Some(alarm) => write!(f, "alarms.{alarm}.then.{}", self.index),
            None => write!(f, "script.{}", self.index),
        }
    }
}

impl Scenario {
    pub(super) fn steps(&self) -> impl Iterator<Item = (StepPath, &Input)> {
        self.script_steps(&[]).chain(self.alarm_steps())
    }

    /// Returns the steps of the script, followed by the user's `inputs`.
    pub(super) fn script_steps<'a>(
        &'a self,
        inputs: &'a [Step],
    ) -> impl Iterator<Item = (StepPath, &'a Input)> {
        with_step_paths(None, self.script.iter().chain(inputs))
    }

    pub(super) fn alarm_steps(&self) -> impl Iterator<Item = (StepPath, &Input)> {
        self.alarms
            .iter()
            .enumerate()
            .flat_map(|(index, alarm)| with_step_paths(Some(index), alarm.then.iter()))
    }
}

fn with_step_paths<'a>(
    alarm: Option<usize>,
    steps: impl Iterator<Item = &'a Step>,
) -> impl Iterator<Item = (StepPath, &'a Input)> {
    steps.enumerate().map(move |(index, step)| (StepPath { alarm, index }, &step.input))
}

impl Step {
    /// Sorts `steps` by time. Steps with the same time keep their order.
    pub fn sort_by_time(steps: &mut [impl Borrow<Self>]) {
        sort_by_key(steps, |step| (step.borrow().at.0, 0));
    }
}

impl Input {
    /// Returns whether this input sets a policy, so that [`Policies::apply_input`] applies it.
    pub fn sets_policy(&self) -> bool {
        Policies::default().apply_input(self)
    }
}
