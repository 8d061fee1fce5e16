//! The checker's answers: the verdict of a test, and a run under the student's control.

use crate::{CodeError, Rule, Run, Stage};
use serde::{Deserialize, Serialize};
use switchyard_text::Text;

/// The result of testing one stage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// No walk broke a rule.
    Passed {
        /// The number of walks.
        walks: u32,
        /// The number of events in all of them.
        events: u64,
    },
    /// A walk broke a rule.
    Failed(Box<Failure>),
    /// The watchdog stopped the program, which says nothing about its rules.
    Unknown(CodeError),
    /// The caller stopped the test before it had a result.
    Cancelled,
}

/// A run whose last step breaks a rule.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// The stage that was tested.
    pub stage: Stage,
    /// The broken rule.
    pub rule: Rule,
    /// A sentence about the fault, such as "n2 deleted entry 1, which its leader still has."
    pub headline: Text,
    /// The node that broke the rule, unless the whole cluster failed to make progress.
    pub node: Option<usize>,
    /// The field of that node which is wrong, such as `log`.
    pub field: Option<String>,
    /// The log index that the failure is about.
    pub index: Option<u64>,
    /// The line of code that is to blame, if the engine can tell.
    pub line: Option<CodeLine>,
    /// Further places that may have caused the failure, the likeliest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clues: Vec<Clue>,
    /// The statements of the last step that read or changed something, in their order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub statements: Vec<Statement>,
    /// The run. It has no steps if a node failed at its start.
    pub run: Run,
    /// The steps that repeat the run.
    pub schedule: Schedule,
    /// The number of events before the run was shortened.
    pub shortened_from: usize,
    /// The number of walks that the search took to find the first failure.
    pub walks: u32,
}

/// A line of a student's file, and its part in a failure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeLine {
    /// The line's number, from 1.
    pub number: u32,
    /// The lines from which its function was called, the innermost first.
    pub callers: Vec<u32>,
    /// A sentence such as "In step 6, this line deleted entry 1 on n2."
    pub note: Text,
}

/// An observation about a failing run, such as a field that was read but does not exist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clue {
    /// The line that it is about, if the engine can tell.
    pub line: Option<u32>,
    /// One or two sentences, which do not name the line.
    pub note: Text,
}

/// A statement that a handler has executed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statement {
    /// The statement's first line.
    pub line: u32,
    /// The values that it read, such as `node.term: 2`.
    pub values: Vec<String>,
}

/// The steps that lead to a failure, which can be tried again after an edit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedule {
    /// The number of nodes.
    pub nodes: usize,
    /// The steps, as the laboratory's schedules write them, such as `deliver RequestVote n1 n2`.
    pub steps: Vec<String>,
    /// The seed of the check of progress that follows the steps, if there is one.
    pub progress_seed: Option<u64>,
}

/// A run with a clock, in which the student causes the faults. The same plan gives the same run, and
/// a later `until` or a later action only extends it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FreePlan {
    /// The stage whose rules are checked.
    pub stage: Stage,
    /// The number of nodes, from 3 to 5.
    pub nodes: usize,
    /// The seed of the delays and timeouts.
    pub seed: u64,
    /// The student's actions with their times in microseconds, in order of time.
    pub actions: Vec<(u64, FreeAction)>,
    /// The time in microseconds at which the run ends.
    pub until: u64,
}

/// An action of the student in a [`FreePlan`]. One that is not possible at its time is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FreeAction {
    /// The node stops. Its timers and the messages that reach it are lost.
    Crash(usize),
    /// The node starts again from what it has saved.
    Restart(usize),
    /// The wire between two nodes loses all messages, in both directions.
    Cut(usize, usize),
    /// The wire between two nodes works again.
    Mend(usize, usize),
    /// The node gets the next command, if it is a leader.
    Command(usize),
    /// The node's election timer fires now.
    Timeout(usize),
}

/// The result of a [`FreePlan`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FreeRun {
    /// The run has reached the end of its plan.
    Running(Run),
    /// The run has reached the limit on its number of events, and cannot be extended.
    Full(Run),
    /// The run's last step broke a rule.
    Failed(Box<Failure>),
}
