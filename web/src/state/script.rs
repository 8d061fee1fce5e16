//! The state of the script editor, and the requests that change it.
//!
//! The active script is stored in the scenario, so shared links, undo and races (comparisons of
//! policies) do not depend on this state. The editor's source differs from it only while the source
//! has an error or the interpreter is loading.

use super::draft::Draft;
use super::exercise::ActiveExercise;
use crate::{browser, page_url};
use std::rc::Rc;
use switchyard_api::scenario::model::Model;
use switchyard_api::script::{Role, ScriptError};
use switchyard_view::effective;
use switchyard_view::script::scripted_role;

/// The state of the open script editor.
#[derive(Clone, Debug, PartialEq)]
pub struct EditorState {
    /// The kind of policy that the script implements.
    pub role: Role,
    /// The text at the last pause in typing.
    pub source: Rc<str>,
    /// The result of trying `source`.
    pub status: ScriptStatus,
}

/// The result of trying a script's source.
#[derive(Clone, Debug, PartialEq)]
pub enum ScriptStatus {
    /// The source will be tried once the interpreter has loaded.
    Untried,
    /// The source is the active script.
    Running,
    /// The source has an error, and the previous version remains active.
    Faulty(ScriptError),
}

impl EditorState {
    /// Returns the editor state for a coding exercise or for a run that has a script.
    pub fn for_run(model: &Model, exercise: Option<&ActiveExercise>) -> Option<Self> {
        match exercise {
            Some(exercise) => Self::for_exercise(model, exercise),
            None => scripted_role(model).map(|role| Self::for_role(model, role)),
        }
    }

    /// Returns the editor state with the newest draft (source saved in the browser) for `role`. If
    /// the scenario has a script, only a draft that is based on it and differs from it counts.
    /// Falls back to that script, and then to the role's first example.
    pub fn for_role(model: &Model, role: Role) -> Self {
        let script = effective::script(model, role).map(|script| script.source());
        let is_applicable = |draft: &Draft| {
            script.is_none_or(|script| script == draft.base && script != draft.text)
        };
        match (Draft::find(role.key(), is_applicable), script) {
            (Some(draft), _) => Self::untried(role, &draft.text),
            (None, Some(script)) => {
                Self { role, source: script.into(), status: ScriptStatus::Running }
            }
            (None, None) => {
                Self::untried(role, role.examples().next().map_or("", |example| example.source))
            }
        }
    }

    /// Returns the editor state for a source that has not been applied yet.
    pub fn untried(role: Role, source: &str) -> Self {
        Self { role, source: source.into(), status: ScriptStatus::Untried }
    }

    /// Returns the editor state for a coding exercise. At its start, the student's stored source is
    /// restored.
    fn for_exercise(model: &Model, exercise: &ActiveExercise) -> Option<Self> {
        let coding_rules = exercise.assignment.coding()?;
        if model.written_scenario() != exercise.scenario() {
            return Some(Self::for_role(model, coding_rules.role()));
        }
        // Released versions kept the bare text under the key itself.
        let stored = Draft::find(&exercise.draft_key(), |_| true)
            .map(|draft| draft.text)
            .or_else(|| browser::load_stored(&exercise.draft_key()))
            .or_else(page_url::solution_parameter);
        let source = stored.unwrap_or_else(|| coding_rules.starter_script().source().to_owned());
        Some(Self::untried(coding_rules.role(), &source))
    }
}

/// A request about the script.
#[derive(Clone, PartialEq)]
pub enum ScriptRequest {
    /// Opens the editor on this run, or on a sample scenario if the role has no effect in this run.
    Open(Role),
    /// Opens the editor on the role's sample scenario.
    OpenSample(Role),
    /// Closes the editor. The script remains active.
    Close,
    /// Applies the given source if it has no errors.
    TrySource(Rc<str>),
    /// Gives a parameter a value.
    SetParam(String, f64),
    /// Shows the exercise's run with this seed.
    ShowSeed(u64),
    /// Every test of the exercise has passed.
    Solved,
}
