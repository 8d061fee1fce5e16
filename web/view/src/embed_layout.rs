//! The parts that an embedded figure (a simulation inside another page) shows, and the height that
//! they need.

use crate::panel::Tab;
use crate::pictures::{DEFAULT_MAIN_HEIGHT, Parts, Picture};
use crate::still::FigureKind;
use switchyard_api::subject::PictureKind;

/// The height of the line of links below a figure, in CSS pixels.
pub const FOOTER_HEIGHT: u32 = row_heights("--footer-row: ")[0];
/// The height of a picture below a headline, in CSS pixels, as in the playground on a laptop.
const HEADLINE_PICTURE_HEIGHT: u32 = 444;
/// The height of the overview's picture, in CSS pixels.
pub const OVERVIEW_PICTURE_HEIGHT: u32 = 322;
/// The usual height of two lanes with their table, in CSS pixels. A running figure measures it.
const RACE_HEIGHT: u32 = 620;
/// The width below which a figure has the layout for phones, in CSS pixels.
pub const PHONE_WIDTH_MAX: f64 = 640.0;

const HEADLINE_ROW: [u32; 2] = row_heights("--headline-row: ");
const CAPTION_ROW: [u32; 2] = row_heights("--caption-row: ");
const ACTIONS_ROW: [u32; 2] = row_heights("--actions-row: ");
const OVERVIEW_WORDS_ROW: [u32; 2] = row_heights("--overview-words: ");
const OVERVIEW_FOOT_ROW: [u32; 2] = row_heights("--overview-foot: ");
const PANEL_ROW: [u32; 2] = row_heights("--panel-row: ");
const TRANSPORT_ROW: [u32; 2] = row_heights("--transport: ");

/// The parts that an embedded figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EmbedLayout {
    /// Whether the stage has the playground's headline and buttons, which replace the footer.
    pub headline: bool,
    /// Whether the stage (the main picture) is shown.
    pub stage: bool,
    /// Whether the stage initially shows the scenario's topic-specific picture instead of the whole
    /// cluster.
    pub starts_with_picture: bool,
    /// Whether the topic-specific picture is limited to its main part.
    pub main_only: bool,
    /// Whether the figure is the overview of a cluster, which has its own sentence and buttons.
    pub overview: bool,
    /// Whether the lanes of a race take the place of the stage.
    pub race: bool,
    /// The panel below the stage, if any.
    pub panel: Option<Tab>,
    /// Whether the playback controls are shown.
    pub controls: bool,
    /// Whether the picture's knob, a control that varies one setting, is shown. The cluster picture
    /// has the headline's buttons in its place.
    pub knob: bool,
    /// The parts that the picture leaves out.
    pub hidden: Parts,
    /// Whether the caption follows the scenario's first task, or the writes of its script.
    pub follows: bool,
}

impl EmbedLayout {
    /// The whole cluster with playback controls. This is the layout for a URL without a `views`
    /// parameter.
    pub const WHOLE_CLUSTER: Self = Self {
        headline: false,
        stage: true,
        starts_with_picture: false,
        main_only: false,
        overview: false,
        race: false,
        panel: None,
        controls: true,
        knob: true,
        hidden: Parts::NONE,
        follows: false,
    };

    /// Returns this layout with the lanes of a race in the place of its views.
    #[must_use]
    pub fn for_race(self) -> Self {
        let Self { controls, knob, hidden, follows, .. } = self;
        Self {
            race: true,
            starts_with_picture: true,
            controls,
            knob,
            hidden,
            follows,
            ..Self::WHOLE_CLUSTER
        }
    }

    /// Returns the value of the `data-embed` attribute: the names of the visible parts, separated
    /// by spaces.
    pub fn embed_attribute(self) -> String {
        let parts = [
            ("headline", self.headline),
            ("overview", self.overview),
            ("race", self.race),
            ("stage", self.stage),
            ("panel", self.panel.is_some()),
            ("controls", self.controls),
        ];
        parts
            .iter()
            .filter(|(_, is_shown)| *is_shown)
            .map(|(part, _)| *part)
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// Returns the kind of static figure that corresponds to this layout.
    pub fn figure_kind(self) -> FigureKind {
        match self.panel {
            Some(tab) if !self.stage => tab.still(),
            _ if self.starts_with_picture => FigureKind::TopicPicture,
            _ => FigureKind::Stage,
        }
    }

    /// Returns the layout that shows the same content as a static figure of this `kind`.
    pub fn from_figure_kind(kind: FigureKind) -> Self {
        let panel_only =
            |panel: Tab| Self { stage: false, panel: Some(panel), ..Self::WHOLE_CLUSTER };
        let panel = Tab::ALL
            .into_iter()
            .find(|panel| kind != FigureKind::Stage && panel_only(*panel).figure_kind() == kind);
        panel.map_or(
            Self { starts_with_picture: kind == FigureKind::TopicPicture, ..Self::WHOLE_CLUSTER },
            panel_only,
        )
    }

    /// Returns the preferred height for the given `width`, in CSS pixels. `topic` is the scenario's
    /// topic, if already known.
    pub fn height(self, width: f64, topic: Option<PictureKind>) -> u32 {
        if self.overview {
            let rows = height_at(OVERVIEW_WORDS_ROW, width) + height_at(OVERVIEW_FOOT_ROW, width);
            return rows + OVERVIEW_PICTURE_HEIGHT;
        }

        let panel = if self.panel.is_some() { height_at(PANEL_ROW, width) } else { 0 };
        let controls = if self.controls { height_at(TRANSPORT_ROW, width) } else { 0 };
        let headline_or_footer = if self.headline {
            height_at(HEADLINE_ROW, width) + height_at(ACTIONS_ROW, width)
        } else {
            FOOTER_HEIGHT
        };
        self.stage_height(width, topic) + panel + controls + headline_or_footer
    }

    /// Returns the preferred height of the picture with its caption.
    fn stage_height(self, width: f64, topic: Option<PictureKind>) -> u32 {
        let shows_cluster = !self.starts_with_picture || topic == Some(PictureKind::Cluster);
        match width {
            _ if !self.stage => 0,
            _ if self.race => RACE_HEIGHT,
            // On a phone the tiers of a system stand below each other.
            ..PHONE_WIDTH_MAX if self.main_only && topic == Some(PictureKind::System) => {
                DEFAULT_MAIN_HEIGHT
            }
            _ if self.main_only => {
                topic.map_or(DEFAULT_MAIN_HEIGHT, |topic| Picture::of_kind(topic).main_height)
            }
            _ if self.headline => HEADLINE_PICTURE_HEIGHT + height_at(CAPTION_ROW, width),
            _ if shows_cluster && self.hidden.leaves_only_ring() => DEFAULT_MAIN_HEIGHT,
            ..PHONE_WIDTH_MAX
                if self.hidden.contains(Parts::GATEWAY.with(Parts::WORKERS)) && shows_cluster =>
            {
                480
            }
            ..PHONE_WIDTH_MAX => 600,
            // The host page has its own knob above the figure, and both must fit on a laptop
            // screen.
            _ if !self.knob && shows_cluster => 500,
            _ if !self.knob => 400,
            // A wide picture of a topic has its parts in one row. The cluster has its logs below.
            1024.0.. if !shows_cluster => 440,
            _ => 540,
        }
    }
}

/// Returns the one of a row's two heights that applies in a figure of this `width`.
fn height_at([wide, phone]: [u32; 2], width: f64) -> u32 {
    if width < PHONE_WIDTH_MAX { phone } else { wide }
}

/// Returns the first and the last number that follow `declaration` in the style sheet of the rows:
/// a row's height in a wide window and on a phone.
const fn row_heights(declaration: &str) -> [u32; 2] {
    let mut rest = include_str!("../../../static/styles/rows.css").as_bytes();
    let mut heights: Option<[u32; 2]> = None;
    while let Some((start, mut value)) = rest.split_at_checked(declaration.len()) {
        // Slices have no `==` in a constant.
        if start.eq_ignore_ascii_case(declaration.as_bytes()) {
            let mut height = 0;
            while let [digit @ b'0'..=b'9', next @ ..] = value {
                height = 10 * height + (*digit - b'0') as u32;
                value = next;
            }
            assert!(matches!(value, [b'p', b'x', ..]), "a row's height is in whole pixels");
            heights =
                Some(if let Some([wide, _]) = heights { [wide, height] } else { [height; 2] });
        }
        rest = rest.split_at(1).1;
    }
    heights.expect("rows.css declares the row")
}
