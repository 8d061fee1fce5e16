//! The page as a state machine, without a browser.
//!
//! [`Page::handle`] takes an [`Event`] and returns [`Effect`]s, which the root component performs.
//! The time, the address, the stored values and the answers of workers all come in as data, so
//! native tests can play the page.
//!
//! A [`Page`] has two parts. [`Common`] is the run with everything that all modes share. Each
//! [`Mode`] has a state of its own, and is given only `Common`, so it cannot reach another mode.
//!
//! | module | what it is |
//! | --- | --- |
//! | `event`, `effect`, `mode`, `program` | what comes in; what goes out; what a mode and a program must supply |
//! | `common` | the shared state |
//! | `machine`, `mode_stack` | the way of an event through the modes |
//! | `runs`, `history`, `opening` | the one way to replace the run; the address that is written; the address that is read |
//! | `autosave`, `recording` | the unsaved run; the recorded story |
//! | `commands`, and the other files | what each command changes |

mod effect;
mod event;
mod program;
mod common;
mod mode;
mod mode_stack;
mod machine;

mod autosave;
mod breadcrumb;
mod builtin;
mod causes;
mod columns;
mod commands;
mod database;
mod embedding;
mod exercises;
mod files;
mod frame_loop;
pub mod hand_over;
mod history;
mod knob;
mod opening;
mod picture;
mod presentation;
mod racing;
mod recording;
mod runs;
mod time_travel;
mod tools;

pub use breadcrumb::describe_command;
pub use common::Common;
pub use effect::{Effect, HostMessage, Job, Timer, WorkerId};
pub use event::{Answer, Device, Event, Focus};
pub use files::summarise_messages;
pub use frame_loop::PANEL_INTERVAL_MIN_MS;
pub use machine::Page;
pub use mode::{Mode, Opened, Opener, Opening, Response};
pub use program::Program;
pub use runs::{NewRun, RunChange};
