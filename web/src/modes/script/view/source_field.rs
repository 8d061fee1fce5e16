//! The field with a script's source. It runs the script when typing pauses, shows its error with
//! the suggested fix, and offers the text back that an example has replaced.

use crate::browser;
use crate::widgets::code::{CodeField, LineMark, Subject};
use crate::widgets::icons::icon;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::script::{Role, ScriptError};
use switchyard_view::numbers::format_time;
use switchyard_view::script::describe_script_error;
use switchyard_view::script::fix::{error_range, fixed_source};
use switchyard_view::text::{Lang, Text};
use yew::{Callback, Component, Context, Html, Properties, html};

/// Idle time after typing before the script is run, in milliseconds.
const DEBOUNCE_MS: u32 = 450;
/// The element ID of the field.
const FIELD_ID: &str = "script";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub role: Role,
    /// The source that was last submitted to be run.
    pub source: Rc<str>,
    /// The script's compile or runtime error.
    pub fault: Option<ScriptError>,
    /// The simulated time at which `fault` halted the run, if it did.
    pub stopped: Option<Time>,
    pub lang: Lang,
    /// Called with the text after each key, to store it.
    pub ontype: Callback<Rc<str>>,
    /// Called with the edited source, to run it.
    pub ontry: Callback<Rc<str>>,
}

pub enum Msg {
    Edited(Rc<str>),
    /// Typing has paused, or the focus has left.
    Pause,
    /// Applies the suggested fix for the script's error.
    Fix,
    /// Restores the text that an example or a file replaced.
    Restore,
}

pub struct SourceField {
    text: Rc<str>,
    /// The text before it was replaced, until the next edit. A series of examples keeps the text
    /// before the first.
    replaced: Option<Rc<str>>,
    debounce_timer: Option<Timeout>,
}

impl Component for SourceField {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        Self { text: Rc::clone(&cx.props().source), replaced: None, debounce_timer: None }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let new_text = match msg {
            Msg::Edited(text) => {
                cx.props().ontype.emit(Rc::clone(&text));
                self.text = text;
                self.replaced = None;
                let link = cx.link().clone();
                self.debounce_timer =
                    Some(Timeout::new(DEBOUNCE_MS, move || link.send_message(Msg::Pause)));
                return true;
            }
            Msg::Pause => None,
            Msg::Fix => {
                let fault = cx.props().fault.as_ref();
                fault.and_then(|fault| fixed_source(&self.text, fault)).map(Rc::from)
            }
            Msg::Restore => self.replaced.clone(),
        };

        if let Some(text) = new_text {
            self.text = text;
            self.replaced = None;
            // The button that was pressed disappears.
            browser::focus(FIELD_ID);
        }
        self.debounce_timer = None;
        if self.text != cx.props().source {
            cx.props().ontry.emit(Rc::clone(&self.text));
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        let new = cx.props();
        // The source was replaced by an example, a file or an undo, and is not just the typed text
        // coming back as a property.
        if new.source != old.source && new.source != self.text {
            let replaced = self.replaced.take().unwrap_or_else(|| Rc::clone(&self.text));
            self.replaced = (replaced != new.source).then_some(replaced);
            self.text = Rc::clone(&new.source);
            self.debounce_timer = None;
        }
        (&new.source, &new.fault, new.stopped, new.lang)
            != (&old.source, &old.fault, old.stopped, old.lang)
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { role, ref fault, lang, .. } = *cx.props();
        let link = cx.link();
        html! {
            <>
                <CodeField id={FIELD_ID} subject={Subject::Script(role)} text={Rc::clone(&self.text)} mark={self.mark(cx.props())} {lang}
                    onedit={link.callback(Msg::Edited)} onblur={link.callback(|()| Msg::Pause)} />
                <div id="script-fault" role="status">{ for fault.iter().map(|fault| self.error_message(cx, fault)) }</div>
                if self.replaced.is_some() {
                    <button class="plain boxed desk-restore" data-testid="script-restore" onclick={link.callback(|_| Msg::Restore)}>
                        { icon("undo") }{ lang.translate(Text::ScriptRestore) }</button>
                }
            </>
        }
    }
}

impl SourceField {
    fn mark(&self, props: &Props) -> Option<LineMark> {
        // Once the text has been edited, the error's position is no longer valid.
        let fault = props.fault.as_ref().filter(|it| it.line > 0 && self.text == props.source)?;
        let utf16_offset = |bytes| self.text[..bytes].encode_utf16().count() as u32;
        let culprit = error_range(&self.text, fault)
            .map(|range| utf16_offset(range.start)..utf16_offset(range.end));
        Some(LineMark { line: fault.line, culprit, ..LineMark::default() })
    }

    fn error_message(&self, cx: &Context<Self>, fault: &ScriptError) -> Html {
        let Props { lang, stopped, .. } = cx.props();
        let mut message = describe_script_error(*lang, fault);
        if let Some(at) = stopped {
            message = lang.translate_with(Text::ScriptHalted, &[&format_time(*at), &message]);
        }
        html! {
            <div class="desk-fault">
                <p data-testid="script-fault">{ message }</p>
                if fixed_source(&self.text, fault).is_some() {
                    <button class="plain main" data-testid="script-fix" onclick={cx.link().callback(|_| Msg::Fix)}>{ lang.translate(Text::ScriptFix) }</button>
                }
            </div>
        }
    }
}
