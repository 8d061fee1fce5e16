//! The mode: the one view that fills the page between its bars.
//!
//! It is derived and not stored, because a mode may cover another: a race that is opened under the table of jobs shows when
//! the table is closed. Presenting and embedding are no modes; they frame one.

use super::builder::BuilderState;
use super::cluster::ClusterDump;
use super::jobs::JobTable;
use super::race::Race;
use super::script::EditorState;
use super::ui::Ui;
use switchyard_picture::frame::{ComparedBranch, Frame};

/// What fills the page, with its state. An earlier variant covers a later one.
#[derive(Clone, Copy)]
pub enum Mode<'a> {
    /// A Kubernetes cluster.
    Cluster(&'a ClusterDump),
    /// The table of jobs.
    Jobs(&'a JobTable),
    /// The same tasks under several policies.
    Race(&'a Race),
    /// Two branches side by side.
    Compare(&'a ComparedBranch),
    /// The editor of a script beside the stage.
    Script(&'a EditorState),
    /// The builder.
    Builder(&'a BuilderState),
    /// Protocols side by side.
    Protocols,
    /// The stage, with inspector and panels.
    Run,
}

impl<'a> Mode<'a> {
    /// The mode that is shown.
    pub fn of(frame: &'a Frame, ui: &'a Ui) -> Self {
        (ui.cluster.as_ref().map(Self::Cluster))
            .or(ui.jobs.as_ref().map(Self::Jobs))
            .or(ui.race.as_ref().map(Self::Race))
            .or(frame.compared.as_ref().map(Self::Compare))
            .or(ui.editor.as_ref().map(Self::Script))
            .or(ui.builder.as_ref().map(Self::Builder))
            .unwrap_or(if ui.shows_protocols(frame) { Self::Protocols } else { Self::Run })
    }

    /// False where the run is hidden, and with it the transport and the knob.
    pub fn shows_run(self) -> bool {
        !matches!(self, Self::Cluster(_) | Self::Jobs(_))
    }
}
