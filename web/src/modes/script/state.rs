//! The state of the script editor, and the requests that change it.
//!
//! The active script is stored in the scenario, so undo and races (comparisons of policies) do not
//! depend on this state. The editor's source differs from it only while the source has an error or
//! the interpreter is loading. A link then holds both.

use crate::page::Common;
use crate::state::Ui;
use crate::state::share::{LinkParams, SENT_PARAM};
use std::rc::Rc;
use switchyard_api::link::DRAFT_PARAM;
use switchyard_api::script::{Role, Script, ScriptError};
use switchyard_api::session::Session;
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_view::effective;
use switchyard_view::player::Player;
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
    /// The text of the draft, as this editor last read or wrote it.
    pub stored: Option<Rc<str>>,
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
    /// Returns the editor state for a coding exercise or for a run that has a script. At the start
    /// of an exercise, the student's stored source is restored.
    pub fn for_run(common: &Common) -> Option<Self> {
        let session = common.player.session().borrow();
        let Some(exercise) = &common.ui.exercise else {
            return scripted_role(session.model()).map(|role| Self::for_role(role, common));
        };
        let coding_rules = exercise.assignment.coding()?;
        let role = coding_rules.role();
        if session.scenario() != exercise.scenario() {
            return Some(Self::for_role(role, common));
        }

        // The first releases kept the bare text, without its base.
        let bare_text = common.ui.storage.get(&exercise.draft_id("script").key(""));
        let stored = draft_of(role, &session, &common.ui).newest().or(bare_text).cloned();
        let source = stored.clone().or_else(|| common.address.solution().map(Rc::from));
        let source = source.unwrap_or_else(|| coding_rules.starter_script().source().into());
        Some(Self { role, source, status: ScriptStatus::Untried, stored })
    }

    /// Returns the editor state with the newest draft for `role`. If the scenario has a script, only
    /// an edit of that script counts. Falls back to that script, and then to the role's first example.
    pub fn for_role(role: Role, common: &Common) -> Self {
        let draft = draft_of(role, &common.player.session().borrow(), &common.ui);
        let first_example = role.examples().next().map_or("", |example| example.source);
        let running = running_script(role, &common.player);
        let source = match &running {
            Some(script) => draft.text().map_or(script.source(), |text| text),
            None => draft.newest().map_or(first_example, |text| text),
        };

        let is_running = running.as_ref().is_some_and(|script| script.source() == source);
        let status = if is_running { ScriptStatus::Running } else { ScriptStatus::Untried };
        Self { role, source: source.into(), status, stored: followed_text(&draft, &common.ui) }
    }

    /// Shows the text that the sender of a link with these `params` saw, if that did not run.
    #[must_use]
    pub fn with_linked_draft(self, params: &LinkParams) -> Self {
        let comes_first = params.contains_key(SENT_PARAM) || self.stored.is_none();
        match params.get(DRAFT_PARAM) {
            Some(text) if comes_first => {
                Self { source: text.as_str().into(), status: ScriptStatus::Untried, ..self }
            }
            _ => self,
        }
    }

    /// Returns the name of the draft with the keys since the last pause in typing, for which a page
    /// that is being left has no time. Other tabs do not follow it.
    pub fn typing_id(&self, session: &Session, ui: &Ui) -> DraftId {
        let name = draft_of(self.role, session, ui).id().key(".keys");
        DraftId::edit_of(&name, "", &self.source)
    }

    /// Adds the keys that were typed right before the page was left.
    #[must_use]
    pub fn with_last_keys(self, common: &mut Common) -> Self {
        let id = self.typing_id(&common.player.session().borrow(), &common.ui);
        let Some(source) = common.draft(id.clone()).text().cloned() else { return self };
        common.edit_draft(id, DraftEdit::Discard);
        let editor = Self { source, status: ScriptStatus::Untried, ..self };
        editor.store(DraftEdit::Type(Rc::clone(&editor.source)), common);
        editor
    }

    /// Returns the editor state for a source that has not been applied yet.
    pub fn untried(role: Role, source: &str) -> Self {
        let source: Rc<str> = source.into();
        Self { role, stored: Some(Rc::clone(&source)), source, status: ScriptStatus::Untried }
    }
}

/// Returns the text of `draft` whose changes in another tab the editor follows: an edit of the same
/// script, or any in the same exercise.
pub fn followed_text(draft: &Draft, ui: &Ui) -> Option<Rc<str>> {
    if ui.exercise.is_some() { draft.newest().cloned() } else { draft.text().cloned() }
}

/// Returns the run's script for `role`.
pub fn running_script(role: Role, player: &Player) -> Option<Script> {
    effective::script(player.session().borrow().model(), role).cloned()
}

/// Reads the draft that edits the run's script for `role`, in the open exercise if there is one.
pub fn draft_of(role: Role, session: &Session, ui: &Ui) -> Draft {
    let base = effective::script(session.model(), role).map_or("", Script::source);
    let id = match &ui.exercise {
        Some(exercise) => exercise.script_draft_id(base),
        None => DraftId::edit_of(role.key(), &ui.lasting_student, base),
    };
    Draft::read(&ui.storage, id)
}

/// A request about the script.
#[derive(Clone, PartialEq)]
pub enum ScriptRequest {
    /// Closes the editor. The script remains active.
    Close,
    /// Applies the given source if it has no errors.
    TrySource(Rc<str>),
    /// Tries an example or the starter, and keeps the user's text as an earlier version.
    Replace(Rc<str>),
    /// Goes back to an earlier version.
    RestoreEarlier,
    /// Gives a parameter a value.
    SetParam(String, f64),
    /// Shows the exercise's run with this seed.
    ShowSeed(u64),
    /// Every test of the exercise has passed.
    Solved,
}
