//! The state that all modes share besides the run, the commands that change it, and the [`Scene`]
//! that components get. No markup.

mod direction;
mod selection;
pub mod progress;
mod layout;
// One workload under several sets of policies.
pub mod race;
// A scenario's one adjustable parameter.
pub mod knob;
// The control and the numbers of an embedded figure.
pub mod variants;
pub mod cluster;
pub mod column_mapping;
pub mod database;
pub mod exercise;
// Presentation mode.
pub mod present;
pub mod recorder;
pub mod saved;
// Prompts that offer to restore or export a run.
pub mod offer;
pub mod picture;
pub mod mode;
mod ui;
mod command;
mod scene;
pub mod action;
pub mod share;
pub mod splice;

pub use command::Command;
pub use direction::Direction;
pub use layout::Layout;
pub use scene::{Extras, Scene, filter_callback};
// `data-about` is the HTML attribute that lists the entities that an element concerns.
pub use selection::{
    SelectedItem, Selection, data_about_for_event, data_about_token, parse_data_about_token,
};
pub use ui::{Banner, Dialog, Overlay, Pane, Ui};
