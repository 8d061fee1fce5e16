//! The playground: a web page on which a user watches a simulated cluster, injects faults, rewinds
//! the run and shares it.
//!
//! State has one owner, and data flows in one direction. [`page::Page`] is a state machine that
//! needs no browser. It owns the [`Player`](switchyard_view::player::Player), which turns real time
//! into simulated time, the UI state and the open mode. [`app::App`] passes it events, performs its
//! effects, and renders it as an immutable [`state::Scene`]. Components send [`state::Command`]s up.
//! They render text and controls at most 10 times per second, and [`stage::painter`] draws the
//! picture. A paused page does not modify the DOM. Texts, layouts and still figures are in
//! [`switchyard_view`].
//!
//! # Layers
//!
//! A layer uses only the layers listed before it, and the modules within a layer form no cycle.
//! `tests/suite/layers.rs` checks both rules.
//!
//! | layer | what it is |
//! | --- | --- |
//! | [`address`], [`browser`], [`page_url`], [`panic_report`], [`background`] | the address as data; document and storage; the address bar; the report of a panic; the background worker |
//! | [`design_check`] | the runs of a design with all seeds of its brief |
//! | [`state`] | the UI state, commands, the availability of actions, links, drafts and saved runs |
//! | [`widgets`] | components that several parts share |
//! | [`boards`] | dashboards of resilience, autoscaling and batch jobs, for the stage (the animated picture of the run) and the panels |
//! | [`stage`] | the picture of the run, its cards, and clicks, strokes and keys on it |
//! | [`panels`], [`inspector`] | the tabs under the stage; the details of what is selected |
//! | [`dialogs`] | modal dialogs |
//! | [`shell`] | top bar, headline, playback controls, tooltips, keyboard, files |
//! | [`overlays`] | race of policies on the same tasks, comparison, consensus protocols, exercise, presentation, recorder |
//! | [`page`] | the state machine: what each event changes, and which effects it has |
//! | [`modes`] | story, game, job table, script editor, system builder, design brief, a student's own Raft, Kubernetes cluster |
//! | [`app`] | the root component, which connects the state machine to the browser |
//! | [`programs`] | the playground and the small program, as lists of modes |

pub mod address;
pub mod browser;
pub mod page_url;
pub mod panic_report;
pub mod background;
pub mod design_check;
pub mod state;
pub mod widgets;
pub mod boards;
pub mod stage;
pub mod panels;
pub mod inspector;
pub mod dialogs;
pub mod shell;
pub mod overlays;
pub mod page;
pub mod modes;
pub mod app;
pub mod programs;
#[cfg(test)]
mod native_tests;
