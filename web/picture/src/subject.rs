//! A picture for each [`PictureKind`], with its caption, its description and its knob.
//!
//! A picture is a pure function of one [`Frame`]: it keeps nothing, so it rewinds with the run, and the page, the lecture, an embed
//! and a still draw the same. The page draws it for every animation frame, so it looks at a bounded part of the run, and
//! summarises what is too much to draw. A picture is a leaf here, a file of texts, and a line in [`Picture::of_kind`].

mod canvas;
#[cfg(test)]
mod check;
mod knob;
mod past;
mod lanes;
mod waiting;

mod queue;
mod balance;
mod ring;
mod packing;
mod job;
mod autoscale;
mod requests;
mod detector;
mod paxos;
mod logs;

mod outcome;

pub use canvas::{Canvas, ClickAction};
pub use knob::{Choice, Knob};
pub use outcome::{Change, Outcome};

use crate::frame::Frame;
use crate::text::Lang;
use crate::wording::caption::StageCaption;
use switchyard::scenario::Scenario;
use switchyard::subject::PictureKind;
use switchyard_diagram::svg::SvgBuilder;

/// The usual [`Picture::main_height`], and that of a main part which is a single row.
pub(crate) const MAIN_TALL: u32 = 420;
const MAIN_ROW: u32 = 300;

/// The picture of a subject.
#[derive(Clone, Copy)]
pub struct Picture {
    /// Draws within the canvas, and returns the height that it took: more than the canvas has only where less cannot be read.
    pub draw: fn(&mut SvgBuilder, &Canvas) -> f64,
    /// Draws its main part alone, with which a lesson begins, and returns the height that it took.
    pub main: fn(&mut SvgBuilder, &Canvas) -> f64,
    /// The height of a stage that shows the main part alone, in CSS pixels.
    pub main_height: u32,
    /// What just happened to the subject; at the end of the run its result, with the number.
    pub caption: fn(&Frame, Lang) -> StageCaption,
    /// What is drawn, in sentences for a screen reader.
    pub describe: fn(&Frame, Lang) -> Vec<String>,
    /// The setting that matters most in a scenario.
    pub knob: fn(&Scenario, Lang) -> Option<Knob>,
}

impl Picture {
    /// The picture of a scenario; none where the whole cluster is its subject.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        Self::of_kind(PictureKind::of(scenario))
    }

    /// Itself, or with `is_main_only` its main part.
    #[must_use]
    pub fn main_only_if(self, is_main_only: bool) -> Self {
        if is_main_only { Self { draw: self.main, ..self } } else { self }
    }

    /// The same where the subject is known, as in a frame.
    pub fn of_kind(subject: PictureKind) -> Option<Self> {
        Some(match subject {
            PictureKind::Queue => queue::PICTURE,
            PictureKind::Balance => balance::PICTURE,
            PictureKind::Ring => ring::PICTURE,
            PictureKind::Packing => packing::PICTURE,
            PictureKind::Job => job::PICTURE,
            PictureKind::Autoscale => autoscale::PICTURE,
            PictureKind::Requests => requests::PICTURE,
            PictureKind::Detector => detector::PICTURE,
            PictureKind::Paxos => paxos::PICTURE,
            PictureKind::Logs => logs::PICTURE,
            _ => return None,
        })
    }
}
