//! The field in which a Raft node, a script or a scenario is edited.
//!
//! The field is a plain text area inside the element `<switchyard-editor>`. Once the script of
//! `static/editor` has loaded, that element shows CodeMirror instead, and copies each edit to the
//! text area. This component therefore reads and writes only the text area, and works alike with
//! and without CodeMirror. Everything else goes down as JSON in the element's attributes.

mod loading;
mod settings;
mod vocabulary;

use super::stylesheet::Stylesheet;
use gloo_events::EventListener;
use serde::Serialize;
use std::ops::Range;
use std::rc::Rc;
use switchyard_api::script::Role;
use switchyard_view::text::{Lang, Text};
use web_sys::{Event, HtmlTextAreaElement};
use yew::{Callback, Component, Context, Html, NodeRef, Properties, html};

const STYLESHEET: &str = include_str!("code.css");

/// The kind of text in a field, which decides its syntax and its completions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    RaftNode,
    Script(Role),
    Scenario,
}

/// A line that is to blame.
#[derive(Clone, Default, PartialEq, Serialize)]
pub struct LineMark {
    /// The line's number, from 1.
    pub line: u32,
    /// The reason, which is shown under the line. It is empty if the field's owner shows it.
    pub note: String,
    /// The lines of the calls that led to this line.
    pub callers: Vec<u32>,
    /// The part of the text to underline, in UTF-16 code units.
    pub culprit: Option<Range<u32>>,
}

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The element ID and test ID of the field.
    pub id: &'static str,
    pub subject: Subject,
    /// The text. A change that does not come from typing replaces the field's text.
    pub text: Rc<str>,
    #[prop_or_default]
    pub mark: Option<LineMark>,
    #[prop_or_default]
    pub is_read_only: bool,
    pub lang: Lang,
    /// Called with the text after each edit.
    pub onedit: Callback<Rc<str>>,
    /// Called with the caret's offset in UTF-16 code units, when it may have moved.
    #[prop_or_default]
    pub oncaret: Callback<usize>,
    #[prop_or_default]
    pub onblur: Callback<()>,
}

pub enum Msg {
    /// The text or the caret may have changed.
    Input,
    Blur,
    /// Selects the marked line of the plain text area.
    SelectMark,
}

pub struct CodeField {
    area: NodeRef,
    /// The text that was last typed or passed in.
    text: Rc<str>,
    /// Whether `text` must be written into the text area.
    has_stale_area: bool,
    _listeners: Vec<EventListener>,
}

impl Component for CodeField {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        loading::load_editor();
        Self {
            area: NodeRef::default(),
            text: Rc::clone(&cx.props().text),
            has_stale_area: true,
            _listeners: Vec::new(),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let Some(area) = self.area.cast::<HtmlTextAreaElement>() else { return false };
        let props = cx.props();
        match msg {
            Msg::Input if self.has_stale_area => {}
            Msg::Input => {
                let text = area.value();
                if *text != *self.text {
                    self.text = text.into();
                    props.onedit.emit(Rc::clone(&self.text));
                }
                props.oncaret.emit(area.selection_start().ok().flatten().unwrap_or(0) as usize);
            }
            Msg::Blur => props.onblur.emit(()),
            Msg::SelectMark => {
                if let Some(mark) = &props.mark {
                    select_line(&area, mark.line);
                }
            }
        }
        false
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        let new = cx.props();
        // Typed text comes back as a property too, and must not be written again.
        if new.text != old.text && new.text != self.text {
            self.text = Rc::clone(&new.text);
            self.has_stale_area = true;
        }
        self.has_stale_area
            || (&new.mark, new.subject, new.lang, new.is_read_only)
                != (&old.mark, old.subject, old.lang, old.is_read_only)
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { id, subject, ref mark, is_read_only, lang, .. } = *cx.props();
        let message = match mark {
            Some(LineMark { line, note, .. }) if !note.is_empty() => {
                lang.translate_with(Text::CodeLine, &[&line.to_string(), note])
            }
            _ => String::new(),
        };
        let link = cx.link();
        let update = link.callback(|()| Msg::Input);

        html! {
            <div class="code">
                <Stylesheet text={STYLESHEET} />
                <switchyard-editor settings={settings::to_json(subject, lang, is_read_only)} mark={serde_json::to_string(mark).ok()}
                    onfocusout={link.callback(|_| Msg::Blur)}>
                    <textarea ref={self.area.clone()} {id} data-testid={id} rows="10" wrap="off" spellcheck="false" autocapitalize="off" autocomplete="off"
                        autocorrect="off" autofocus={subject == Subject::Scenario} readonly={is_read_only}
                        aria-label={lang.translate(settings::label(subject))} aria-describedby={format!("{id}-message")} aria-invalid={mark.is_some().to_string()}
                        oninput={update.reform(drop)} onselect={update.reform(drop)} onkeyup={update.reform(drop)} onclick={update.reform(drop)} />
                </switchyard-editor>
                <div class="code-message" id={format!("{id}-message")} role="status"><p data-testid="code-message">{ message }</p></div>
                if let Some(mark) = mark {
                    <button class="plain code-line" data-testid="code-line" onclick={link.callback(|_| Msg::SelectMark)}>
                        { lang.translate_with(Text::CodeSelectLine, &[&mark.line.to_string()]) }</button>
                }
                <p class="code-keys" id={format!("{id}-keys")}>{ lang.translate(Text::CodeKeys) }</p>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, is_first_render: bool) {
        let Some(area) = self.area.cast::<HtmlTextAreaElement>() else { return };
        // A `value` would be written at every render, which ends a composition and the undo
        // history.
        if std::mem::take(&mut self.has_stale_area) {
            area.set_value(&self.text);
            // A text area changes the line endings of a file, which is no edit.
            self.text = area.value().into();
            if let Ok(event) = Event::new("change") {
                let _ = area.dispatch_event(&event);
            }
        }

        if is_first_render {
            let _ = area.set_selection_range(0, 0);
            area.set_scroll_top(0);
            self._listeners = loading::track_composition(&area);
        }
    }
}

/// Selects the line with this `number`, and scrolls it to the middle.
fn select_line(area: &HtmlTextAreaElement, number: u32) {
    let lengths: Vec<_> =
        area.value().split('\n').map(|line| line.encode_utf16().count() as u32).collect();
    let index = (number as usize).clamp(1, lengths.len()) - 1;
    let start = lengths[..index].iter().map(|length| length + 1).sum();
    let _ = area.focus();
    let _ = area.set_selection_range(start, start + lengths[index]);

    // No line wraps, so all lines have the same height.
    let top = f64::from(area.scroll_height()) * index as f64 / lengths.len() as f64;
    area.set_scroll_top(top as i32 - area.client_height() / 2);
}
