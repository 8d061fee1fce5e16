//! The interface of a tool: the race, the presentation, the recorder or a figure's variants. Unlike
//! a mode, a tool works beside whatever fills the page, and lasts as long as the page does.
//!
//! What a tool shows is a field of the [`Ui`](crate::state::Ui), which anything may clear or replace.
//! The tool follows that field and the run, so nothing has to tell it of a change.

use super::Common;
use super::event::Answer;
use crate::state::Command;

/// The state of a tool that no view needs, such as its worker.
pub trait Tool {
    /// Executes `command` if it is a request of this tool, and returns whether it is.
    fn on_command(&mut self, command: &Command, common: &mut Common) -> bool;

    /// Takes the result of an effect if this tool has asked for it, and returns whether it has.
    fn on_answer(&mut self, _: &Answer, _: &mut Common) -> bool {
        false
    }

    /// Follows what an event has changed, just before a frame is taken.
    fn before_frame(&mut self, _: &mut Common) {}

    /// Reads the frame that has just been taken.
    fn after_frame(&mut self, _: &mut Common) {}
}
