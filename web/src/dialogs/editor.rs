//! The scenario editor, with line numbers, the first error marked at its line, and links to the
//! manual. Until the text is applied, the run continues and the text is saved as a draft.

use crate::state::draft::{Draft, DraftEdit, DraftId};
use crate::state::{Command, Scene};
use crate::widgets::field_link::field_link;
use crate::widgets::notes;
use switchyard_api::scenario::RunConfig;
use switchyard_view::caret::field_at;
use switchyard_view::library::{self, describe_error};
use switchyard_view::text::Text;
use web_sys::{Element, HtmlTextAreaElement};
use yew::{Callback, Component, Context, Event, Html, NodeRef, TargetCast, html};

/// The scenario editor component.
pub struct ScenarioEditor {
    text: String,
    /// The YAML of the current run, including manual inputs (the user's actions during the run,
    /// such as crashes).
    original: String,
    /// The draft of the scenario, which is named by its text without manual inputs.
    draft: Draft,
    /// The path of the scenario field at the caret.
    field: String,
    line_numbers: NodeRef,
    textarea: NodeRef,
}

/// A message to the editor.
pub enum Msg {
    /// The text was edited, or the caret may have moved.
    Edited,
    /// Discards the draft and restores the text of the current run.
    Discard,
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
        let original = if session.inputs().is_empty() {
            session.config().to_yaml()
        } else {
            session.to_config().to_yaml()
        };
        let ui = &cx.props().ui;
        let draft =
            Draft::read(&ui.storage, DraftId::scenario(session.config(), &ui.lasting_student));
        Self {
            text: draft.text().map_or(&*original, |text| text).to_owned(),
            original,
            draft,
            field: String::new(),
            line_numbers: NodeRef::default(),
            textarea: NodeRef::default(),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let Some(textarea) = self.textarea.cast::<HtmlTextAreaElement>() else { return false };
        let text = match msg {
            Msg::Edited => textarea.value(),
            Msg::Discard => self.original.clone(),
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
                _ if is_original => DraftEdit::Discard,
                _ => DraftEdit::Type((*text).into()),
            };
            cx.props().send(Command::Draft(self.draft.id().clone(), edit));
        }
        let field =
            field_at(&text, textarea.selection_start().ok().flatten().unwrap_or_default() as usize);
        let changed = text != self.text || field != self.field;
        self.text = text;
        self.field = field;
        changed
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
        let notes = parsed.as_ref().map(RunConfig::notes).unwrap_or_default();
        let error = parsed.err();
        let bad_line =
            error.as_ref().and_then(|error| error.position).map(|(line, _)| line as usize);

        let lines = self.text.split('\n').count();
        let update = cx.link().callback(|()| Msg::Edited);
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
                    <div class="numbers" ref={self.line_numbers.clone()} aria-hidden="true">
                        { for (1..=lines).map(|line| html! {
                            <span key={line} class={(Some(line) == bad_line).then_some("bad")}>{ line }</span>
                        }) }
                    </div>
                    <textarea ref={self.textarea.clone()} autofocus=true spellcheck="false" wrap="off" data-testid="editor-text"
                        aria-label={scene.translate(Text::EditorTitle)} aria-invalid={bad_line.is_some().to_string()}
                        value={self.text.clone()} onscroll={sync_scroll(&self.line_numbers)}
                        oninput={update.reform(drop)} onkeyup={update.reform(drop)} onclick={update.reform(drop)} />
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
                    <button class="plain" data-testid="editor-discard" disabled={self.text == self.original}
                        onclick={cx.link().callback(|_| Msg::Discard)}>{ scene.translate(Text::EditorDiscard) }</button>
                    <button class="plain main" data-testid="apply" disabled={status != scene.translate(Text::Valid)} onclick={apply}>
                        { scene.translate(Text::Apply) }
                    </button>
                </footer>
            </>
        }
    }

    fn rendered(&mut self, _cx: &Context<Self>, is_first_render: bool) {
        if is_first_render && let Some(textarea) = self.textarea.cast::<HtmlTextAreaElement>() {
            // The caret starts at the end of the text, so move it to the top.
            let _ = textarea.set_selection_range(0, 0);
            textarea.set_scroll_top(0);
        }
    }
}

/// Returns a callback that scrolls the line numbers together with the text.
fn sync_scroll(line_numbers: &NodeRef) -> Callback<Event> {
    let line_numbers = line_numbers.clone();
    Callback::from(move |event: Event| {
        if let Some((line_numbers, textarea)) =
            line_numbers.cast::<Element>().zip(event.target_dyn_into::<HtmlTextAreaElement>())
        {
            line_numbers.set_scroll_top(textarea.scroll_top());
        }
    })
}
