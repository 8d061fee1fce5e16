//! A dedicated picture for each scenario topic ([`PictureKind`]), with its caption, its text
//! description, its outcome and its knob (the one setting that the user can adjust beside it).
//!
//! A picture is a pure function of one [`Frame`] (a snapshot of the run). It has no state, so it
//! rewinds with the run and looks the same on the page, in presentations, embedded in other pages
//! and in exported images. The page redraws it in every animation frame, so it reads only a bounded
//! part of the run and summarises what is too large to draw. Adding a picture takes a submodule
//! here, a file of texts, and a line in the list of [`crate::program`].

mod parts;
mod canvas;
#[cfg(test)]
mod test_support;
mod knob;
mod metric_reader;
mod names;
mod recent_events;
mod gantt_helpers;
mod waiting_chart;

pub(crate) mod cluster;
pub(crate) mod queue;
pub(crate) mod balance;
pub(crate) mod ring;
pub(crate) mod packing;
pub(crate) mod funnel;
pub(crate) mod job;
pub(crate) mod autoscale;
pub(crate) mod requests;
pub(crate) mod detector;
pub(crate) mod paxos;
pub(crate) mod logs;
pub(crate) mod system;
mod overview;

mod pacing;
mod measures;
mod outcome;
mod comparison;
mod contrast;
mod results;
#[cfg(test)]
mod history_tests;
#[cfg(test)]
mod caption_tests;

pub use canvas::{Canvas, ClickAction, Interaction};
pub use cluster::geometry::{
    distance, distance_to_area, distance_to_segment, project_onto_segment,
};
pub use cluster::{draw_logs, is_reply, logs_height, recorded, state as cluster_state};
pub use comparison::{Comparison, draw_raced};
pub use contrast::Contrast;
pub use job::{GraphColours, TaskGraph, TileState};
pub use knob::{Knob, KnobChoice};
pub use logs::captions::describe as describe_logs;
pub use outcome::{FinalMetrics, MetricChange};
pub use overview::overview_burst;
pub use pacing::{PacedCaption, Stage};
pub use parts::Parts;
pub use results::WrittenResults;
pub use ring::ring_items;
pub use system::{Phase, SystemDiagram, TimeChart, Waterfall, headline_text, run_summary};

use crate::frame::Frame;
use crate::program::Program;
use crate::text::Lang;
use crate::wording::caption::StageCaption;
use comparison::RunPair;
use metric_reader::{Metric, MetricReader};
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_diagram::svg::SvgBuilder;

/// The default [`Picture::main_height`].
pub(crate) const DEFAULT_MAIN_HEIGHT: u32 = 420;
/// The [`Picture::main_height`] of a main part that is a single row.
const SINGLE_ROW_MAIN_HEIGHT: u32 = 300;

/// The functions that draw and describe the picture for one scenario topic.
#[derive(Clone, Copy)]
pub struct Picture {
    /// Draws the picture and returns its height. The height exceeds the canvas only if the picture
    /// would otherwise be illegible.
    pub draw: fn(&mut SvgBuilder, &Canvas) -> f64,
    /// Replaces `draw` in a comparison, for a picture that needs the models of both runs to draw
    /// either.
    draw_pair: Option<fn(&mut SvgBuilder, &RunPair) -> f64>,
    /// Draws only the picture's main part, with which a lesson begins, and returns its height.
    pub draw_main_part: fn(&mut SvgBuilder, &Canvas) -> f64,
    /// The display height for the main part alone, in CSS pixels.
    pub main_height: u32,
    /// Returns the caption under the stage (the area that shows the picture): what has just
    /// happened or, at the end of the run, its result and key metric.
    pub caption: fn(&Frame, Lang) -> StageCaption,
    /// Describes the picture in sentences for a screen reader.
    pub describe: fn(&Frame, Lang) -> Vec<String>,
    /// Returns the control for the scenario's most important setting.
    pub knob: fn(&Model, Lang) -> Option<Knob>,
    /// Selects the metrics by which two finished runs are compared, the most relevant first. A
    /// scenario may name its own choice among them in `measures.rs`.
    outcome_metrics: fn(&MetricReader) -> Vec<Option<Metric>>,
}

impl Picture {
    /// The cluster picture, reduced to its ring of control nodes.
    pub const RING_ONLY: Self = cluster::RING_ONLY;
    /// The ring beside the tracks, as on the landing page.
    pub const OVERVIEW: Self = overview::PICTURE;

    /// Returns the picture for the topic of `scenario`.
    pub fn for_scenario(scenario: &Scenario) -> Self {
        Self::of_kind(PictureKind::from_model(&Model::new(scenario)))
    }

    /// Returns this picture, reduced to its main part if `is_main_only` is set.
    #[must_use]
    pub fn main_only_if(self, is_main_only: bool) -> Self {
        if is_main_only {
            Self { draw: self.draw_main_part, draw_pair: None, ..self }
        } else {
            self
        }
    }

    /// Returns the picture for a topic. If the program lacks it, returns the cluster picture, which
    /// can draw any scenario.
    pub fn of_kind(kind: PictureKind) -> Self {
        Program::current().topic_picture(kind).unwrap_or(cluster::PICTURE)
    }
}
