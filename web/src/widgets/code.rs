//! The code editor field: a transparent text area on top of a syntax-highlighted copy of its text.
//!
//! Both layers wrap identically and grow with the text, so neither scrolls and nothing has to be
//! synchronised. The text area owns the text, which preserves the browser's undo, selection and
//! input methods.

use crate::browser;
use crate::browser::key_name;
use crate::widgets::icons::icon;
use gloo_timers::callback::Timeout;
use js_sys::{Function, Reflect};
use std::ops::Range;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::script::ScriptError;
use switchyard_view::numbers::format_time;
use switchyard_view::script::describe_script_error;
use switchyard_view::script::edit::{self, Edit, to_byte_offset, to_utf16_offset};
use switchyard_view::script::tokens::{self, Syntax, Token, TokenKind};
use switchyard_view::text::{Lang, Text};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement};
use yew::{Callback, Component, Context, Html, KeyboardEvent, NodeRef, Properties, classes, html};

/// The styles of the field, and of the workspaces around it.
pub const STYLESHEET: &str = include_str!("code.css");

/// Idle time after typing before the script is run, in milliseconds.
const DEBOUNCE_MS: u32 = 450;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The source that was last submitted to be run.
    pub source: Rc<str>,
    /// The script's compile or runtime error.
    #[prop_or_default]
    pub fault: Option<ScriptError>,
    /// The simulated time at which `fault` halted the run, if it did.
    #[prop_or_default]
    pub stopped: Option<Time>,
    /// The language. The owner of JavaScript is told of every edit, and keeps replaced text itself.
    #[prop_or_default]
    pub syntax: Syntax,
    /// The line of `source` to mark and to scroll to.
    #[prop_or_default]
    pub mark: Option<LineMark>,
    #[prop_or_default]
    pub is_read_only: bool,
    pub lang: Lang,
    /// Called with the edited source, to run it.
    pub ontry: Callback<Rc<str>>,
}

/// A line that is to blame, and the reason.
#[derive(Clone, PartialEq)]
pub struct LineMark {
    /// The line's number, from 1.
    pub line: u32,
    pub note: String,
}

pub enum Msg {
    /// The text has changed.
    Input,
    /// Typing has paused, or the focus has left.
    Pause,
    /// Applies the suggested fix for the script's error.
    Fix,
    /// Restores the text that an example or a file replaced.
    Restore,
}

pub struct CodeField {
    area: NodeRef,
    text: Rc<str>,
    /// Whether `text` must be written into the text area.
    has_stale_area: bool,
    /// Whether the marked line must be scrolled into view.
    has_new_mark: bool,
    /// The text before it was replaced, until the next edit. A series of examples keeps the text
    /// before the first.
    replaced: Option<Rc<str>>,
    debounce_timer: Option<Timeout>,
    /// Whether Tab indents. Tab moves the focus instead after Escape, or while the user is just
    /// tabbing through the page.
    tab_indents: Rc<std::cell::Cell<bool>>,
}

impl Component for CodeField {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let text = Rc::clone(&cx.props().source);
        Self {
            area: NodeRef::default(),
            text,
            has_stale_area: true,
            has_new_mark: true,
            replaced: None,
            debounce_timer: None,
            tab_indents: Rc::default(),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let Some(area) = self.area.cast::<HtmlTextAreaElement>() else { return false };
        let fix =
            cx.props().fault.as_ref().and_then(|fault| edit::suggested_fix(&area.value(), fault));
        if let (Msg::Fix, Some(fix)) = (&msg, fix) {
            apply(&area, &fix);
        }
        match (&msg, self.replaced.take()) {
            (Msg::Restore, Some(text)) => {
                area.set_value(&text);
                let _ = area.focus();
            }
            (Msg::Pause, replaced) => self.replaced = replaced,
            _ => {}
        }
        self.text = area.value().into();
        let link = cx.link().clone();
        self.debounce_timer = (matches!(msg, Msg::Input) && cx.props().syntax == Syntax::Rhai)
            .then(|| Timeout::new(DEBOUNCE_MS, move || link.send_message(Msg::Pause)));
        if self.debounce_timer.is_none() && self.text != cx.props().source {
            cx.props().ontry.emit(Rc::clone(&self.text));
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        let new = cx.props();
        // The source was replaced by an example, a file or an undo, and is not just the typed text
        // coming back as a property.
        if new.source != old.source && new.source != self.text {
            self.replaced = self
                .replaced
                .take()
                .or(Some(Rc::clone(&self.text)))
                .filter(|text| *text != new.source && new.syntax == Syntax::Rhai);
            self.text = Rc::clone(&new.source);
            self.has_stale_area = true;
            self.debounce_timer = None;
        }
        self.has_new_mark |= new.mark != old.mark;
        self.has_new_mark
            || (&new.source, &new.fault, new.stopped, new.lang, new.is_read_only)
                != (&old.source, &old.fault, old.stopped, old.lang, old.is_read_only)
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { fault, lang, syntax, mark, is_read_only, .. } = cx.props();
        let label = if *syntax == Syntax::Rhai { Text::ScriptSource } else { Text::OwnRaftSource };
        let message = match (fault, mark) {
            (Some(fault), _) => self.error_message(cx, fault),
            (_, Some(LineMark { line, note })) => {
                let text = lang.translate_with(Text::OwnRaftLine, &[&line.to_string(), note]);
                html! { <div class="code-fault"><p data-testid="script-fault">{ text }</p></div> }
            }
            _ => Html::default(),
        };
        let link = cx.link();
        let tab_indents = Rc::clone(&self.tab_indents);
        let onblur = link.callback(move |_| {
            tab_indents.set(false);
            Msg::Pause
        });
        let tab_indents = Rc::clone(&self.tab_indents);
        html! {
            <div class={classes!("code", mark.is_some().then_some("has-note"))}>
                <div class="code-sheet">
                    <div class="code-lines" aria-hidden="true" translate="no">{ self.lines(cx.props()) }</div>
                    <textarea ref={self.area.clone()} id="script" data-testid="script" spellcheck="false" autocapitalize="off" autocomplete="off"
                        autocorrect="off" readonly={*is_read_only} aria-label={lang.translate(label)} aria-describedby="script-fault script-keys"
                        aria-invalid={fault.is_some().to_string()} oninput={link.callback(|_| Msg::Input)} onkeydown={self.keydown_callback(cx)}
                        onclick={move |_| tab_indents.set(true)} {onblur} />
                </div>
                <div id="script-fault" role="status">{ message }</div>
                if self.replaced.is_some() {
                    <button class="plain boxed code-restore" data-testid="script-restore" onclick={link.callback(|_| Msg::Restore)}>
                        { icon("undo") }{ lang.translate(Text::ScriptRestore) }</button>
                }
                <p id="script-keys" class="code-keys">{ lang.translate(Text::ScriptKeys) }</p>
            </div>
        }
    }

    fn rendered(&mut self, cx: &Context<Self>, _: bool) {
        // A `value` would be written at every render, which ends a composition and the undo
        // history.
        if let Some(area) = self.area.cast::<HtmlTextAreaElement>()
            && std::mem::take(&mut self.has_stale_area)
        {
            area.set_value(&self.text);
        }
        if std::mem::take(&mut self.has_new_mark) && cx.props().mark.is_some() {
            self.reveal_mark();
        }
    }
}

impl CodeField {
    /// Scrolls the marked line to the middle. The browser's own method would scroll the page too.
    fn reveal_mark(&self) -> Option<()> {
        let field = self.area.cast::<Element>()?.closest(".code").ok()??;
        let line = field.query_selector(".wrong").ok()??.get_bounding_client_rect();
        let bounds = field.get_bounding_client_rect();
        field.scroll_by_with_x_and_y(0.0, line.top() - bounds.top() - 0.45 * bounds.height());
        Some(())
    }

    fn keydown_callback(&self, cx: &Context<Self>) -> Callback<KeyboardEvent> {
        let area = self.area.clone();
        let tab_indents = Rc::clone(&self.tab_indents);
        let can_restore = self.replaced.is_some();
        let Props { syntax, is_read_only, .. } = *cx.props();
        cx.link().batch_callback(move |event: KeyboardEvent| {
            if can_restore && (event.ctrl_key() || event.meta_key()) && event.key() == "z" {
                event.prevent_default();
                return Some(Msg::Restore);
            }

            let key = key_name(&event.key(), event.shift_key());
            let area = area.cast::<HtmlTextAreaElement>()?;
            if is_read_only
                || event.is_composing()
                || event.ctrl_key()
                || event.meta_key()
                || event.key() == "Shift"
            {
                return None;
            }

            // After Escape, Tab moves the focus, so that the editor does not trap the keyboard.
            if key == "Escape" && tab_indents.replace(false) {
                event.prevent_default();
            }
            if key == "Escape" || key.ends_with("Tab") && !tab_indents.get() {
                return None;
            }
            tab_indents.set(true);

            let text = area.value();
            let [from, to] = [area.selection_start(), area.selection_end()]
                .map(|position| position.ok().flatten().unwrap_or(0));
            let edit = edit::edit_for_key(
                &key,
                &text,
                to_byte_offset(&text, from)..to_byte_offset(&text, to),
                syntax,
            )?;
            event.prevent_default();
            apply(&area, &edit);
            Some(Msg::Input)
        })
    }

    fn lines(&self, props: &Props) -> Html {
        // Once the text has been edited, the error's position is no longer valid.
        let fault = if self.text == props.source { props.fault.as_ref() } else { None };
        let error_range =
            fault.and_then(|fault| edit::error_range(&self.text, fault)).unwrap_or_default();

        let mut offset = 0;
        let line = |(index, tokens): (usize, Vec<Token>)| {
            let mark = props.mark.as_ref().filter(|mark| mark.line as usize == index + 1);
            let has_error =
                mark.is_some() || fault.is_some_and(|fault| fault.line as usize == index + 1);
            let note = mark.map(|mark| html! { <span class="code-note">{ &mark.note }</span> });
            let spans: Html =
                tokens.iter().map(|token| span(token, &mut offset, &error_range)).collect();
            offset += 1;
            html! { <div class={classes!(has_error.then_some("wrong"))} data-line={(index + 1).to_string()}>{ spans }{ note }</div> }
        };
        tokens::tokenise_lines(&self.text, props.syntax).into_iter().enumerate().map(line).collect()
    }

    fn error_message(&self, cx: &Context<Self>, fault: &ScriptError) -> Html {
        let Props { lang, stopped, .. } = cx.props();
        let message = describe_script_error(*lang, fault);
        let message = stopped.map_or_else(
            || message.clone(),
            |at| lang.translate_with(Text::ScriptHalted, &[&format_time(at), &message]),
        );
        html! {
            <div class="code-fault">
                <p data-testid="script-fault">{ message }</p>
                if edit::suggested_fix(&self.text, fault).is_some() {
                    <button class="plain main" data-testid="script-fix" onclick={cx.link().callback(|_| Msg::Fix)}>{ lang.translate(Text::ScriptFix) }</button>
                }
            </div>
        }
    }
}

/// Renders `token`, which starts at byte `offset`, and advances `offset` past it.
fn span(token: &Token, offset: &mut usize, error_range: &Range<usize>) -> Html {
    let is_in_error = *offset < error_range.end && error_range.start < *offset + token.text.len();
    *offset += token.text.len();
    let kind = match token.kind {
        TokenKind::Plain => None,
        TokenKind::Keyword => Some("code-keyword"),
        TokenKind::Literal => Some("code-literal"),
        TokenKind::Field => Some("code-field"),
        TokenKind::Comment => Some("code-comment"),
    };
    html! { <span class={classes!(kind, is_in_error.then_some("code-culprit"))}>{ token.text }</span> }
}

fn apply(area: &HtmlTextAreaElement, edit: &Edit) {
    let old = area.value();
    let select = |text: &str, range: &Range<usize>| {
        let _ = area.set_selection_range(
            to_utf16_offset(text, range.start),
            to_utf16_offset(text, range.end),
        );
    };
    let new = edit.apply(&old);
    let _ = area.focus();
    select(&old, &edit.range);
    insert_as_typed(&edit.text);
    if area.value() != new {
        area.set_value(&new);
    }
    select(&new, &edit.selection);
}

/// Inserts `text` at the selection. `execCommand` is deprecated, but is the only kind of edit that
/// enters the browser's undo history.
fn insert_as_typed(text: &str) -> Option<()> {
    let document = browser::document()?;
    let command: Function = Reflect::get(&document, &"execCommand".into()).ok()?.dyn_into().ok()?;
    command.call3(&document, &"insertText".into(), &false.into(), &text.into()).ok().map(drop)
}
