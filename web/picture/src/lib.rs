//! What the playground shows, as plain data: words, numbers, frames, layouts and still figures.
//!
//! This crate must not know Yew or a browser. A picture is laid out here once; the live page draws the layout as components,
//! and [`still`] writes it as SVG for embeds, lessons and tests.
//!
//! # The map
//!
//! A module uses only those before it; `tests/suite/layers.rs` holds that.
//!
//! | modules | what they are |
//! | --- | --- |
//! | [`numbers`], [`text`], [`ticks`] | number formats; strings in both languages; the ticks of axes |
//! | [`theme`], [`actions`], [`library`], [`caret`] | colour themes; the table of verbs with their keys; the sources of scenarios |
//! | [`quorum`], [`speed`], [`term_history`], [`timeline`], [`cue`], [`causes`], [`race`] | quorum checks; playback speed; roles, event density and cues, read incrementally from the trace; the causes of a violation; the runs of a race |
//! | [`frame`], [`scan`], [`player`] | one immutable moment; searches in its trace; the owner of the session, which hands frames out |
//! | [`wording`] | events and states as sentences |
//! | [`script`] | the reader's own policy: colours and edits of its source, samples to run it in, its rivals |
//! | [`parts`], [`chart`] | labels and cards that drawings share; the line chart and the Gantt chart |
//! | [`layout`] | positions for the stage, ring, cards and space-time diagram |
//! | [`subject`] | a picture for each subject of a scenario, with its caption and its knob |
//! | [`builder`] | a scenario as tiers, with its edits, its load and the curve of a search |
//! | [`still`] | figures as SVG |
//! | [`panel`], [`views`], [`share`], [`embed`] | the table of panels; the parts of a figure; links; embedding |
//! | [`worker`] | the messages between the page and its background worker |

// The library without `solve` and `lab`, under its usual paths.
extern crate switchyard_playground as switchyard;

pub mod numbers;
pub mod text;
pub mod ticks;
pub mod theme;
pub mod actions;
pub mod library;
pub mod caret;
pub mod quorum;
pub mod speed;
pub mod term_history;
pub mod timeline;
pub mod cue;
pub mod causes;
pub mod race;
pub mod frame;
pub mod scan;
pub mod player;
pub mod wording;
pub mod script;
pub mod parts;
pub mod chart;
pub mod layout;
pub mod subject;
pub mod builder;
pub mod still;
pub mod panel;
pub mod views;
pub mod share;
pub mod embed;
pub mod worker;
