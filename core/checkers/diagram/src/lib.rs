//! Diagrams of histories, runs and traces, with their verdicts explained in English and Chinese.
//!
//! ```
//! use switchyard_diagram::{JudgedRecording, Language, Options, read};
//!
//! let recording = read("A,write,x,1,0,10\nA,write,x,2,20,30\nB,read,x,1,40,50").unwrap();
//! let judged = JudgedRecording::new(recording, None).unwrap();
//! assert_eq!(judged.caption(Language::En).headline, "Not linearizable: B reads 1 after A has written 2.");
//! // Each operation is a stop for the keyboard focus.
//! assert_eq!(judged.draw(&Options::default()).stops.len(), 3);
//! ```
//!
//! # Modules
//!
//! The modules are listed in dependency order: each uses only those above it.
//!
//! | module | what it is |
//! | --- | --- |
//! | [`Text`], [`Recording`], [`Drawing`], [`Exploration`] | text in both languages; the input; the output; the result of a model check |
//! | [`read()`] | histories, ShiViz logs, and traces of OpenTelemetry and Jaeger |
//! | `time_format`, `labels`, [`consistency_definition()`], [`Caption`] | times, operations, consistency models and verdicts in words |
//! | `svg`, `canvas`, `frame`, `axis`, `window` | the SVG writer; label placement; title and legend; the time axis; the time window and pages |
//! | `operations`, `messages`, [`draw_failure_probability()`] | the three pictures |
//! | [`RecordedRun`] | a recording with the store's order of writes, if that is known |
//! | [`JudgedRecording`] | a recording with its verdict, which produces captions and pictures |
//! | `execution` | events with logical timestamps, as a space-time diagram |

mod recording;
mod drawing;
mod exploration;
mod read;
mod time_format;
mod labels;
mod definition;
mod caption;
// Public for the playground and the command line; it is not a stable interface.
#[allow(missing_docs, clippy::must_use_candidate, clippy::return_self_not_must_use)]
pub mod svg;
mod canvas;
mod frame;
mod axis;
mod window;
mod operations;
mod messages;
mod failure_probability;
mod judged_recording;
mod execution;

pub use caption::Caption;
pub use definition::{consistency_definition, criterion_definition};
pub use drawing::{Drawing, Options, Stop, Theme, View};
pub use execution::ExecutionDiagram;
pub use exploration::{Exploration, PropertyOutcome};
pub use failure_probability::{draw_failure_probability, point_of_no_return};
pub use judged_recording::{JudgedRecording, RecordedRun};
pub use read::{LogSelection, read, read_with};
pub use recording::{
    FailureEstimate, Mark, Message, Recording, Severity, Span, TimeScale, ViolatedProperty,
};
pub use svg::escape_xml;
pub use switchyard_text::fill_template;
pub use switchyard_text::{Language, Template, Text, text};
