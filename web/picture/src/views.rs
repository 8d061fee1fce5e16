//! The parts that an embedded figure shows, and the height that they need.

use crate::panel::Tab;
use crate::still::Kind;
use crate::subject::{MAIN_TALL, Picture};

/// The height of the line of links below a figure, in CSS pixels.
pub const FOOTER_HEIGHT: u32 = 44;

/// What a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EmbedLayout {
    /// Whether the stage is there.
    pub stage: bool,
    /// Whether it begins with the picture of the scenario's subject, and not with the whole cluster.
    pub starts_with_picture: bool,
    /// Whether that picture is limited to its main part.
    pub main_only: bool,
    /// The panel below it.
    pub panel: Option<Tab>,
    /// Whether there is a transport.
    pub controls: bool,
    /// Whether the picture's knob stands beside it.
    pub knob: bool,
}

impl EmbedLayout {
    /// The whole cluster with the transport: what an address without `views` shows.
    pub const STAGE: Self =
        Self { stage: true, starts_with_picture: false, main_only: false, panel: None, controls: true, knob: true };

    /// How the `data-embed` attribute spells what is there.
    pub fn embed_attribute(self) -> String {
        let parts = [
            ("stage", self.stage),
            ("subject", self.stage && self.starts_with_picture),
            ("panel", self.panel.is_some()),
            ("controls", self.controls),
        ];
        parts.iter().filter(|(_, there)| *there).map(|(part, _)| *part).collect::<Vec<_>>().join(" ")
    }

    /// The still figure of what is there.
    pub fn figure_kind(self) -> Kind {
        self.panel
            .filter(|_| !self.stage)
            .map_or(if self.starts_with_picture { Kind::Subject } else { Kind::Stage }, Tab::still)
    }

    /// What shows the same as a still figure.
    pub fn of(kind: Kind) -> Self {
        let alone = |panel: Tab| Self { stage: false, panel: Some(panel), ..Self::STAGE };
        let panel = Tab::ALL.into_iter().find(|panel| kind != Kind::Stage && alone(*panel).figure_kind() == kind);
        panel.map_or(Self { starts_with_picture: kind == Kind::Subject, ..Self::STAGE }, alone)
    }

    /// How high it wants to be where it is so wide, in CSS pixels; `picture` is that of its scenario, once that is known.
    pub fn height(self, width: f64, picture: Option<Picture>) -> u32 {
        let stage = match width {
            _ if !self.stage => 0,
            _ if self.main_only => picture.map_or(MAIN_TALL, |picture| picture.main_height),
            // The page's own knob stands above it, and both have to be in sight on a laptop.
            640.0.. if !self.knob => 400,
            ..640.0 => 600,
            ..1024.0 => 540,
            _ => 440,
        };
        let panel = if self.panel.is_some() { 264 } else { 0 };
        // One line, two, or three.
        let controls = match width {
            _ if !self.controls => 0,
            ..480.0 => 142,
            ..640.0 => 108,
            _ => 76,
        };
        stage + panel + controls + FOOTER_HEIGHT
    }
}
