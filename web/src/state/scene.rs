//! The properties shared by all components: the frame, the UI state and the callback for commands.

mod extras;

pub use extras::Extras;

use super::command::Command;
use super::ui::Ui;
use std::rc::Rc;
use switchyard_view::frame::Frame;
use switchyard_view::text::Text;
use switchyard_view::wording::vocabulary::Vocabulary;
use yew::{Callback, Properties};

/// The state from which components render, and the callback that receives their commands.
#[derive(Clone, PartialEq, Properties)]
pub struct Scene {
    /// The simulation state being displayed.
    pub frame: Frame,
    /// The UI state.
    pub ui: Rc<Ui>,
    /// The scenario's adjustable parameter (knob) and the run's outcomes under different values of
    /// it.
    pub knob_comparison: super::knob::KnobComparison,
    /// The views that the program has for the pictures of topics.
    pub extras: &'static dyn Extras,
    /// The latest message for screen readers.
    pub announcement: Rc<str>,
    /// The callback that sends commands to the root component.
    pub emit: Callback<Command>,
}

impl Scene {
    /// Returns `text` in the page's language.
    pub fn translate(&self, text: Text) -> &'static str {
        self.ui.lang.translate(text)
    }

    /// Returns the translation of `text` with its placeholders replaced by `values`.
    pub fn translate_with(&self, text: Text, values: &[&str]) -> String {
        self.ui.lang.translate_with(text, values)
    }

    /// Returns the terminology of the running consensus protocol.
    pub fn vocabulary(&self) -> Vocabulary {
        Vocabulary::from_view(&self.frame.view, self.ui.lang)
    }

    /// Returns a callback that ignores its event and sends `command`.
    pub fn command_callback<E>(&self, command: Command) -> Callback<E> {
        self.emit.reform(move |_| command.clone())
    }

    /// Sends `command`.
    pub fn send(&self, command: Command) {
        self.emit.emit(command);
    }
}

/// Returns a callback that maps each event with `read` and forwards the `Some` results to `emit`.
pub fn filter_callback<E: 'static, T: 'static>(
    emit: &Callback<T>,
    read: impl Fn(E) -> Option<T> + 'static,
) -> Callback<E> {
    let emit = emit.clone();
    Callback::from(move |event| {
        if let Some(found) = read(event) {
            emit.emit(found);
        }
    })
}
