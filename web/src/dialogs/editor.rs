//! The scenario editor, with line numbers, the first error marked at its line, and links to the
//! manual. Until the text is applied, the run continues and the text is saved as a draft.

use crate::state::draft::Draft;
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
    /// The YAML of the scenario without manual inputs, which identifies the scenario that a draft
    /// belongs to.
    base: String,
    draft_key: String,
    /// Whether the browser stored the last edit.
    is_draft_saved: bool,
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
        let base = session.config().to_yaml();
        let original =
            if session.inputs().is_empty() { base.clone() } else { session.to_config().to_yaml() };
        let draft_key = format!(
            "scenario.{}",
            switchyard_api::hint::truncate_for_message(session.model().title())
        );
        let draft = Draft::find(&draft_key, |draft| draft.base == base);
        let text = draft.map_or_else(|| original.clone(), |draft| draft.text);
        Self {
            text,
            original,
            base,
            draft_key,
            is_draft_saved: true,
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
                Draft::forget(&self.draft_key, &self.base);
                cx.props().emit.emit(Command::OpenText(self.text.clone()));
                return false;
            }
        };
        if text != self.text && text == self.original {
            Draft::forget(&self.draft_key, &self.base);
            self.is_draft_saved = true;
        } else if text != self.text {
            self.is_draft_saved = Draft::save(&self.draft_key, &self.base, &text);
        }
        let field =
            field_at(&text, textarea.selection_start().ok().flatten().unwrap_or_default() as usize);
        let changed = text != self.text || field != self.field;
        self.text = text;
        self.field = field;
        changed
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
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
                    <span class="soft">{ scene.translate(if self.is_draft_saved { Text::EditorHint } else { Text::EditorDraftNotSaved }) }</span>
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
