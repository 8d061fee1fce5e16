//! The mode: the one view that fills the page between its bars.
//!
//! The mode is derived rather than stored, because one mode may cover another: a race opened behind
//! the job table appears when the table is closed. Presenting and embedding are not modes; they
//! wrap one.

use super::builder::BuilderState;
use super::cluster::ClusterDump;
use super::jobs::JobTable;
use super::race::Race;
use super::script::EditorState;
use super::ui::Ui;
use switchyard_picture::frame::{ComparedBranch, Frame};

/// The view that fills the page, with its state. Earlier variants take precedence over later ones.
#[derive(Clone, Copy)]
pub enum Mode<'a> {
    /// A Kubernetes cluster.
    Cluster(&'a ClusterDump),
    /// The table of jobs.
    Jobs(&'a JobTable),
    /// A race, which runs the same tasks under several policies.
    Race(&'a Race),
    /// Two branches side by side.
    Compare(&'a ComparedBranch),
    /// The editor of a script beside the stage.
    Script(&'a EditorState),
    /// The visual system builder.
    Builder(&'a BuilderState),
    /// Protocols side by side.
    Protocols,
    /// The stage, with inspector and panels.
    Run,
}

impl<'a> Mode<'a> {
    /// Returns the mode that is currently shown.
    pub fn current(frame: &'a Frame, ui: &'a Ui) -> Self {
        (ui.cluster.as_ref().map(Self::Cluster))
            .or(ui.jobs.as_ref().map(Self::Jobs))
            .or(ui.race.as_ref().map(Self::Race))
            .or(frame.compared.as_ref().map(Self::Compare))
            .or(ui.editor.as_ref().map(Self::Script))
            .or(ui.builder.as_ref().map(Self::Builder))
            .unwrap_or(if ui.shows_protocols(frame) { Self::Protocols } else { Self::Run })
    }

    /// Returns whether the run is visible, along with its playback and parameter controls.
    pub fn shows_run(self) -> bool {
        !matches!(self, Self::Cluster(_) | Self::Jobs(_))
    }
}
