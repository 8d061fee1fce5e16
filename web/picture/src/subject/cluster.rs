//! The picture of the whole cluster.

mod chips;
mod clients;
mod gateway;
mod workers;
pub(crate) mod logs;

use super::metric_reader::control_plane_outcome;
use super::{DEFAULT_MAIN_HEIGHT, Picture};

pub(super) const PICTURE: Picture = Picture {
    draw: |_, canvas| canvas.area.height,
    draw_main_part: |_, canvas| canvas.area.height,
    main_height: DEFAULT_MAIN_HEIGHT,
    caption: crate::wording::caption::caption,
    describe: |_, _| Vec::new(),
    knob: |_, _| None,
    outcome_metrics: control_plane_outcome,
};

pub(super) const RING_ONLY: Picture = PICTURE;
