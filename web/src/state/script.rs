//! The state of the script editor, and the requests that change it.
//!
//! The script in force is the scenario's, so links, undo and races need nothing of this. The editor's source differs from it
//! only while it has a fault, or waits for the interpreter.

use super::draft::Draft;
use super::exercise::ActiveExercise;
use crate::{address, browser};
use std::rc::Rc;
use switchyard::scenario::Scenario;
use switchyard::script::{Fault, Role};
use switchyard_picture::script::scripted_role;

/// The editor, while it is open.
#[derive(Clone, Debug, PartialEq)]
pub struct EditorState {
    /// What the script decides.
    pub role: Role,
    /// The text at the last pause in typing.
    pub source: Rc<str>,
    /// What came of it.
    pub status: Status,
}

/// What came of a source.
#[derive(Clone, Debug, PartialEq)]
pub enum Status {
    /// It is tried when the interpreter is there.
    Untried,
    /// It is in force.
    Running,
    /// It does not work, and the version before it is in force.
    Faulty(Fault),
}

impl EditorState {
    /// The editor of a run that has a script, or of an exercise that asks for one.
    pub fn of(scenario: &Scenario, task: Option<&ActiveExercise>) -> Option<Self> {
        match task {
            Some(task) => Self::of_exercise(scenario, task),
            None => scripted_role(scenario).map(|role| Self::of_role(scenario, role)),
        }
    }

    /// The editor with the role's draft, unless the scenario has another script than it was typed over. Else with that script, or
    /// with the role's first example.
    pub fn of_role(scenario: &Scenario, role: Role) -> Self {
        let script = scenario.policies.script(role).map(|script| script.source());
        let fits = |draft: &Draft| script.is_none_or(|script| script == draft.base && script != draft.text);
        match (Draft::find(role.key(), fits), script) {
            (Some(draft), _) => Self::untried(role, &draft.text),
            (None, Some(script)) => Self { role, source: script.into(), status: Status::Running },
            (None, None) => Self::untried(role, role.examples().next().map_or("", |example| example.source)),
        }
    }

    /// The editor with a source that is not in force yet.
    pub fn untried(role: Role, source: &str) -> Self {
        Self { role, source: source.into(), status: Status::Untried }
    }

    /// At the start of an exercise, the student goes on with what the browser has kept.
    fn of_exercise(scenario: &Scenario, task: &ActiveExercise) -> Option<Self> {
        let coding = task.assignment.coding()?;
        if scenario != task.scenario() {
            return Some(Self::of_role(scenario, coding.role()));
        }
        // Released versions kept the bare text under the key itself.
        let kept = Draft::find(&task.draft_key(), |_| true)
            .map(|draft| draft.text)
            .or_else(|| browser::load(&task.draft_key()))
            .or_else(address::solution);
        let source = kept.unwrap_or_else(|| coding.start().source().to_owned());
        Some(Self::untried(coding.role(), &source))
    }
}

/// A request about the script.
#[derive(Clone, PartialEq)]
pub enum ScriptRequest {
    /// Opens the editor on this run, or on a sample where the role decides nothing in it.
    Open(Role),
    /// Opens the editor on the role's sample.
    Sample(Role),
    /// Closes the editor; the script stays in force.
    Close,
    /// Puts this source in force, if it works.
    Try(Rc<str>),
    /// Gives a parameter a value.
    SetParam(String, f64),
    /// Shows the exercise's run with this seed.
    Seed(u64),
    /// Every test of the exercise has passed.
    Solved,
}
