//! The scenario editor, with the first error marked at its line, and links to the manual.
//! Until the text is applied, the run continues and the text is saved as a draft.

use crate::state::{Command, Scene, Ui};
use crate::widgets::code::{CodeField, LineMark, Subject};
use crate::widgets::field_link::field_link;
use crate::widgets::notes;
use std::rc::Rc;
use switchyard_api::hint::truncate_for_message;
use switchyard_api::scenario::Scenario;
use switchyard_api::session::Session;
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_view::caret::field_at;
use switchyard_view::library::{self, describe_error};
use switchyard_view::text::Text;
use yew::{Callback, Component, Context, Html, html};

/// Returns the name of the draft that edits the scenario of `session`. Each text of a scenario has
/// its own edit, whatever the user has done during the run.
pub fn draft_id(session: &Session, ui: &Ui) -> DraftId {
    let scenario = session.scenario();
    let name = format!("scenario.{}", truncate_for_message(&scenario.title));
    let base = session.source().map_or_else(|| scenario.to_yaml(), |it| it.text().to_owned());
    DraftId::edit_of(&name, &ui.lasting_student, &base)
}

/// Returns the text that the editor shows without a draft. That is the user's own, or else the
/// scenario with the user's actions during the run, such as crashes.
pub fn original_text(session: &Session) -> String {
    match session.source() {
        Some(source) => source.text().to_owned(),
        None => session.to_scenario().to_yaml(),
    }
}

/// Returns whether the user has acted during the run, and [`original_text`] does not have that.
pub fn lacks_inputs(session: &Session) -> bool {
    session.source().is_some() && !session.inputs().is_empty()
}

/// The scenario editor component.
pub struct ScenarioEditor {
    text: String,
    /// The text of the current run; see [`original_text`].
    original: String,
    /// The scenario with the user's actions, if `original` lacks them.
    with_inputs: Option<String>,
    draft: Draft,
    /// The path of the scenario field at the caret.
    field: String,
}

/// A message to the editor.
pub enum Msg {
    /// The text was edited.
    Edited(Rc<str>),
    /// The caret is at this offset, in UTF-16 code units.
    Caret(usize),
    /// Discards the draft and restores the text of the current run.
    Discard,
    /// Writes the scenario anew, with the user's actions in its script.
    IncludeInputs,
    /// Starts a run from the edited text.
    Apply,
}

impl Component for ScenarioEditor {
    type Message = Msg;
    /// The page's shared render state, whose `frame` is the current snapshot of the run.
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        // Preload the interpreter: the text may come to contain a script, and is parsed on every
        // keystroke.
        wasm_bindgen_futures::spawn_local(switchyard_script_loader::preload());
        let session = cx.props().frame.session();
        let original = original_text(&session);
        let ui = &cx.props().ui;
        let draft = Draft::read(&ui.storage, draft_id(&session, ui));
        Self {
            text: draft.text().map_or(&*original, |text| text).to_owned(),
            original,
            with_inputs: lacks_inputs(&session).then(|| session.to_scenario().to_yaml()),
            draft,
            field: String::new(),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let text = match &msg {
            Msg::Edited(text) => text.to_string(),
            Msg::Caret(offset) => {
                let field = field_at(&self.text, *offset);
                return std::mem::replace(&mut self.field, field) != self.field;
            }
            Msg::Discard => self.original.clone(),
            Msg::IncludeInputs => self.with_inputs.clone().unwrap_or_default(),
            Msg::Apply => {
                cx.props().emit.emit(Command::OpenText(self.text.clone()));
                return false;
            }
        };
        if text != self.text {
            let is_original = text == self.original;
            let edit = match msg {
                // The button is next to "Apply", so its effect can be taken back.
                Msg::Discard => DraftEdit::SetAside,
                Msg::IncludeInputs => DraftEdit::Replace((*text).into()),
                _ if is_original => DraftEdit::Discard,
                _ => DraftEdit::Type((*text).into()),
            };
            cx.props().send(Command::Draft(self.draft.id().clone(), edit));
        }
        self.text = text;
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        // The draft may come from another tab, or from the earlier versions.
        let draft = Draft::read(&cx.props().ui.storage, self.draft.id().clone());
        if draft.text() != self.draft.text() {
            draft.text().map_or(&*self.original, |text| text).clone_into(&mut self.text);
        }
        self.draft = draft;

        // A new frame must not redraw a text that is being edited.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let parsed = library::parse(&self.text);
        // Notes warn of settings that have no effect or are probably mistakes.
        let notes = parsed.as_ref().map(Scenario::notes).unwrap_or_default();
        let error = parsed.err();
        let bad_line = error.as_ref().and_then(|error| error.position).map(|(line, _)| line);

        let mark = bad_line.map(|line| LineMark { line, ..LineMark::default() });
        let error_field = error.as_ref().filter(|error| !error.path.is_empty());
        let error_field = error_field.map(|error| field_link(scene, &error.path, "error-field"));
        let status = error.as_ref().map_or_else(
            || scene.translate(Text::Valid).to_owned(),
            |error| describe_error(scene.ui.lang, error),
        );
        let apply = match error {
            None => cx.link().callback(|_| Msg::Apply),
            Some(_) => Callback::noop(),
        };

        html! {
            <>
                <div class="editor">
                    <CodeField id="editor-text" subject={Subject::Scenario} text={Rc::from(&*self.text)} {mark} lang={scene.ui.lang}
                        onedit={cx.link().callback(Msg::Edited)} oncaret={cx.link().callback(Msg::Caret)} />
                </div>
                { notes::list(scene.ui.lang, &notes, "editor-notes") }
                <footer>
                    <p class={if bad_line.is_some() || status != scene.translate(Text::Valid) { "bad" } else { "good" }} role="status"
                        data-testid="editor-error">{ &status }</p>
                    <p>{ for error_field }{ field_link(scene, &self.field, "caret-field") }</p>
                    <span class="soft">{ scene.translate(if self.draft.is_unsaved() { Text::EditorDraftNotSaved } else { Text::EditorHint }) }</span>
                    if self.draft.has_earlier(&self.text) {
                        <button class="plain" data-testid="editor-restore"
                            onclick={scene.command_callback(Command::Draft(self.draft.id().clone(), DraftEdit::RestoreEarlier))}>{ scene.translate(Text::DraftRestore) }</button>
                    }
                    if self.with_inputs.as_ref().is_some_and(|text| *text != self.text) {
                        <button class="plain" data-testid="editor-include-inputs"
                            onclick={cx.link().callback(|_| Msg::IncludeInputs)}>{ scene.translate(Text::EditorIncludeInputs) }</button>
                    }
                    <button class="plain" data-testid="editor-discard" disabled={self.text == self.original}
                        onclick={cx.link().callback(|_| Msg::Discard)}>{ scene.translate(Text::EditorDiscard) }</button>
                    <button class="plain main" data-testid="apply" disabled={status != scene.translate(Text::Valid)} onclick={apply}>
                        { scene.translate(Text::Apply) }
                    </button>
                </footer>
            </>
        }
    }
}
