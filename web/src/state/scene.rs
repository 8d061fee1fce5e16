//! The properties of every component: the frame, the choices, and the callback for commands.

use super::command::Command;
use super::tiles::Tiles;
use super::ui::Ui;
use std::rc::Rc;
use switchyard_picture::frame::Frame;
use switchyard_picture::text::Text;
use switchyard_picture::wording::vocabulary::Vocabulary;
use yew::{Callback, Properties};

/// What every part of the page is a function of, and where its commands go.
#[derive(Clone, PartialEq, Properties)]
pub struct Scene {
    /// The moment.
    pub frame: Frame,
    /// The person's choices.
    pub ui: Rc<Ui>,
    /// The knob, and what it compares.
    pub knob_comparison: super::knob::KnobComparison,
    /// Commands go up here.
    pub emit: Callback<Command>,
    /// Where many workers stand, for the painter.
    pub tiles: Tiles,
}

impl Scene {
    /// The words of `text` in the page's language.
    pub fn translate(&self, text: Text) -> &'static str {
        self.ui.lang.translate(text)
    }

    /// The words of `text` with values in their places.
    pub fn fill(&self, text: Text, values: &[&str]) -> String {
        self.ui.lang.fill(text, values)
    }

    /// The words of the protocol that runs.
    pub fn vocabulary(&self) -> Vocabulary {
        Vocabulary::of(&self.frame.view, self.ui.lang)
    }

    /// A callback that sends `command`, whatever the event.
    pub fn on<E>(&self, command: Command) -> Callback<E> {
        self.emit.reform(move |_| command.clone())
    }

    /// Sends `command`.
    pub fn send(&self, command: Command) {
        self.emit.emit(command);
    }
}

/// A callback that passes on what `read` finds in an event, and nothing when it finds nothing.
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
