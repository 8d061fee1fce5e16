//! The areas of the cluster picture's parts. They depend only on the size of the canvas and the
//! numbers of nodes, so nothing moves while a run plays.

use super::ring::Ring;
use super::{HEADING_HEIGHT, logs, workers};
use crate::drawing::GAP;
use crate::pictures::Parts;
use crate::pictures::canvas::{Canvas, NARROW_WIDTH};
use switchyard_diagram::svg::Area;

/// The space between the ring's area and the workers, in which their wires branch.
pub const BUS_GAP: f64 = 18.0;
/// The distance by which the ring is off centre, so that a node's card fits before the workers.
const CARD_SHIFT: f64 = 54.0;
const CLIENTS_WIDTH: f64 = 88.0;
const GATEWAY_WIDTH: f64 = 164.0;
const GATEWAY_STRIP_HEIGHT: f64 = 36.0;
const CLIENT_STRIP_HEIGHT: f64 = 40.0;
const WORKER_STRIP_HEIGHT_MIN: f64 = 56.0;
/// The smallest width and height of a ring that shares the canvas with the gateway and the workers.
const RING_SIZE_MIN: [f64; 2] = [300.0, 130.0];
/// The height beyond its minimum that the ring gets before the logs get their full height.
const RING_SPARE_HEIGHT: f64 = 56.0;
/// The counterpart of `RING_SIZE_MIN` for an unreplicated control plane.
const LEDGER_SIZE_MIN: [f64; 2] = [180.0, 84.0];
/// The smallest height of gateway, ring and workers side by side.
const COLUMNS_HEIGHT_MIN: f64 = 190.0;
/// The smallest width of gateway, ring and workers side by side.
const COLUMNS_WIDTH_MIN: f64 = 850.0;
/// The smallest width that also has the clients.
const CLIENTS_FROM_WIDTH: f64 = 1_050.0;
/// The counterpart of `CLIENTS_FROM_WIDTH` for an unreplicated control plane.
const LEDGER_CLIENTS_FROM_WIDTH: f64 = 860.0;
/// The smallest width at which the logs fit beside all the columns.
const SINGLE_ROW_WIDTH_MIN: f64 = 960.0;
/// The share of the width that the logs get beside the stacked parts.
const LOGS_SHARE_BESIDE_ROWS: f64 = 0.48;
/// The share of the width that the logs get beside a ring that is alone.
pub const LOGS_SHARE_BESIDE_RING: f64 = 0.45;
/// The counterpart of `LOGS_SHARE_BESIDE_RING` in a picture that is about the logs.
const LOGS_SHARE_AS_SUBJECT: f64 = 0.58;
/// The height beyond which a ring gives way to logs that are the subject.
const RING_AMPLE_HEIGHT: f64 = 220.0;
/// The share of the height that a strip of workers gets at least, if the ring above it allows.
const WORKER_STRIP_SHARE_MIN: f64 = 0.22;

/// The areas of the parts. A part without an area is not drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Layout {
    /// Whether tasks flow from left to right, under headings. Otherwise they flow downwards.
    pub has_columns: bool,
    /// Whether the area of the gateway has the client that sends the writes instead.
    pub has_client: bool,
    pub clients: Option<Area>,
    pub gateway: Option<Area>,
    pub ring: Area,
    pub workers: Option<Area>,
    pub logs: Option<Area>,
}

impl Layout {
    /// Lays out all the parts that the run has and that fit.
    pub fn all_parts(canvas: &Canvas) -> Self {
        let (view, area) = (&canvas.frame.view, canvas.area);
        if view.control.is_empty() {
            let arrange = if canvas.is_narrow() { Self::rows } else { Self::columns };
            return arrange(canvas, area, LEDGER_SIZE_MIN);
        }
        if view.workers.is_empty() && view.classes.is_empty() {
            return Self::ring_and_logs(canvas);
        }

        let count = view.control.len();
        let keeps_workers = canvas.interaction.keeps_workers;
        let rows_height =
            GATEWAY_STRIP_HEIGHT + RING_SIZE_MIN[1] + BUS_GAP + WORKER_STRIP_HEIGHT_MIN;
        let columns =
            |(rest, logs)| Self { logs: Some(logs), ..Self::columns(canvas, rest, RING_SIZE_MIN) };
        let rows =
            |(rest, logs)| Self { logs: Some(logs), ..Self::rows(canvas, rest, RING_SIZE_MIN) };

        if area.width >= COLUMNS_WIDTH_MIN
            && let Some(areas) = logs_below(area, count, COLUMNS_HEIGHT_MIN)
        {
            columns(areas)
        } else if area.width >= SINGLE_ROW_WIDTH_MIN {
            columns(logs_beside(area, count, 0.31))
        } else if let Some(areas) = logs_below(area, count, rows_height) {
            rows(areas)
        } else if canvas.is_narrow() {
            Self::ring_and_logs(canvas)
        } else if area.height >= rows_height && (keeps_workers || !canvas.is_short() || count <= 3)
        {
            rows(logs_beside(area, count, LOGS_SHARE_BESIDE_ROWS))
        } else if keeps_workers {
            let (rest, logs) = logs_beside(area, count, LOGS_SHARE_BESIDE_ROWS);
            Self { logs: Some(logs), ..Self::ring_above_workers(canvas, rest, RING_SIZE_MIN) }
        } else {
            Self::ring_and_logs(canvas)
        }
    }

    /// Returns this layout without the parts that `canvas` hides. The ring takes the space of the
    /// logs, and that of the gateway and the workers if both are hidden. An unreplicated control
    /// plane takes that of the gateway. Otherwise nothing moves when a part appears.
    pub fn without_hidden(mut self, canvas: &Canvas) -> Self {
        let (interaction, area) = (canvas.interaction, canvas.area);
        let has_flow = interaction.shows(Parts::GATEWAY) || interaction.shows(Parts::WORKERS);
        let view = &canvas.frame.view;
        if view.control.is_empty() && has_flow {
            if !interaction.shows(Parts::GATEWAY) {
                self = Self::ring_above_workers(canvas, area, LEDGER_SIZE_MIN);
            }
        } else if !interaction.shows(Parts::LOGS) {
            self = if !has_flow || self.gateway.is_none() && self.workers.is_none() {
                Self::ring_only(area)
            } else if self.has_columns {
                Self::columns(canvas, area, RING_SIZE_MIN)
            } else {
                Self::rows(canvas, area, RING_SIZE_MIN)
            };
        } else if !has_flow && self.gateway.is_some() {
            self = Self::ring_and_logs(canvas);
        }

        for (part, area) in [
            (Parts::CLIENTS, &mut self.clients),
            (Parts::GATEWAY, &mut self.gateway),
            (Parts::WORKERS, &mut self.workers),
        ] {
            if !interaction.shows(part) {
                *area = None;
            }
        }

        // In a run without tasks, the gateway only sends writes and reads, as a client would.
        self.has_client = interaction.shows(Parts::CLIENTS)
            && !interaction.shows(Parts::GATEWAY)
            && view.workers.is_empty()
            && view.classes.is_empty();
        if self.has_client {
            let (strip, ring) = self.ring.split_top(CLIENT_STRIP_HEIGHT, 0.0);
            self.gateway = Some(strip);
            self.ring = ring;
        }
        self
    }

    /// Lays out the ring and, if they fit, the logs.
    pub fn ring_and_logs(canvas: &Canvas) -> Self {
        if canvas.frame.view.control.is_empty() {
            return Self::all_parts(canvas);
        }
        Self::ring_with_logs(canvas.area, canvas.frame.view.control.len(), LOGS_SHARE_BESIDE_RING)
    }

    /// Lays out a ring of `count` nodes and, if they fit, their logs: below the ring, or else
    /// beside it with this `share` of the width.
    pub fn ring_with_logs(area: Area, count: usize, share: f64) -> Self {
        let areas = if area.width < NARROW_WIDTH {
            logs_below(area, count, RING_SIZE_MIN[1])
        } else {
            logs_below(area, count, COLUMNS_HEIGHT_MIN)
                .or_else(|| Some(logs_beside(area, count, share)))
        };
        let (ring, logs) = areas.unzip();
        Self { logs, ..Self::ring_only(ring.unwrap_or(area)) }
    }

    /// Lays out a ring of `count` nodes with logs that are the subject, and so get the spare space.
    pub fn about_logs(area: Area, count: usize) -> Self {
        let mut layout = Self::ring_with_logs(area, count, LOGS_SHARE_AS_SUBJECT);
        if let Some(logs) = &mut layout.logs
            && logs.y >= layout.ring.bottom()
        {
            let spare = (layout.ring.height - RING_AMPLE_HEIGHT).min(0.35 * logs.height);
            let growth = spare.max(0.0).floor();
            layout.ring.height -= growth;
            logs.y -= growth;
            logs.height += growth;
        }
        layout
    }

    pub fn ring_only(ring: Area) -> Self {
        Self { ring, ..Self::default() }
    }

    /// Arranges `count` control nodes in the ring's area.
    pub fn arrange_ring(&self, count: usize) -> Ring {
        let ring = Ring::new(self.ring, count);
        if self.has_columns { ring.shifted_left(CARD_SHIFT) } else { ring }
    }

    fn columns(canvas: &Canvas, area: Area, [ring_width_min, _]: [f64; 2]) -> Self {
        let view = &canvas.frame.view;
        let under_heading = |column: Area| column.split_top(HEADING_HEIGHT, 0.0).1;
        let clients_from_width =
            if view.control.is_empty() { LEDGER_CLIENTS_FROM_WIDTH } else { CLIENTS_FROM_WIDTH };
        let has_clients = area.width >= clients_from_width && !view.classes.is_empty();
        let (clients, rest) = area.split_left(if has_clients { CLIENTS_WIDTH } else { 0.0 }, 0.0);
        let (gateway, rest) = rest.split_left(GATEWAY_WIDTH, 0.0);
        let shared = rest.width - BUS_GAP;
        // A single disc needs little width, so the workers get more.
        let spare = if view.control.is_empty() { 0.55 * shared } else { 0.0 };
        let ring_width = (shared - workers::width(view).max(spare)).max(ring_width_min);
        let (ring, workers) = rest.split_left(ring_width, BUS_GAP);
        Self {
            has_columns: true,
            has_client: false,
            clients: has_clients.then(|| under_heading(clients)),
            gateway: Some(under_heading(gateway)),
            ring,
            workers: (!view.workers.is_empty()).then(|| under_heading(workers)),
            logs: None,
        }
    }

    fn rows(canvas: &Canvas, area: Area, ring_size_min: [f64; 2]) -> Self {
        let (gateway, rest) = area.split_top(GATEWAY_STRIP_HEIGHT, 0.0);
        Self { gateway: Some(gateway), ..Self::ring_above_workers(canvas, rest, ring_size_min) }
    }

    fn ring_above_workers(canvas: &Canvas, area: Area, [_, ring_height_min]: [f64; 2]) -> Self {
        let view = &canvas.frame.view;
        let mut layout = Self::ring_only(area);
        if !view.workers.is_empty() {
            let shared = area.height - BUS_GAP;
            let spare =
                if view.control.is_empty() { shared } else { WORKER_STRIP_SHARE_MIN * shared };
            let ring_height =
                (shared - workers::strip_height(view).max(spare)).max(ring_height_min);
            let (ring, workers) = area.split_top(ring_height, BUS_GAP);
            layout.ring = ring;
            layout.workers = Some(workers);
        }
        layout
    }
}

/// Splits `area` into an upper part of at least `height_min` and the logs, which may shrink by
/// a fifth. Returns `None` if `area` is too short for that.
fn logs_below(area: Area, count: usize, height_min: f64) -> Option<(Area, Area)> {
    let gap = if area.width < NARROW_WIDTH { 8.0 } else { GAP };
    let wanted = logs::height(count, area.width);
    let shared = area.height - gap;
    let height = (shared - height_min - RING_SPARE_HEIGHT)
        .min(wanted)
        .max(0.84 * wanted)
        .min(shared - height_min);
    (height >= 0.8 * wanted).then(|| area.split_top((shared - height).floor(), gap))
}

/// Splits `area` into a left part and the logs, which get this `share` of the width.
fn logs_beside(area: Area, count: usize, share: f64) -> (Area, Area) {
    let (rest, column) = area.split_left(((1.0 - share) * area.width - GAP).floor(), GAP);
    let height = (1.3 * logs::height(count, column.width)).min(column.height);
    (rest, Area::centred_at(column.middle(), column.width, height))
}
