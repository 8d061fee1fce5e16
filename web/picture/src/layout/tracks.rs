//! The positions on the stage (the diagram of the cluster), and the message tracks between them.
//! The live page measures the positions and a static image computes them; both derive the same
//! tracks.

use super::geometry::{self, Rect, Track};
use std::collections::BTreeMap;
use switchyard::trace::Site;

/// The space between rows of cards, as in the style sheet.
pub const CARD_ROW_GAP: f64 = 14.0;

/// The positions of the elements on the stage.
#[derive(Default)]
pub struct StageLayout {
    /// The rectangles of the clients, gateway, control nodes and workers.
    pub rects: BTreeMap<Site, Rect>,
    /// The rectangle of the whole control plane, which is a single disc or a ring of nodes.
    pub control_plane: Rect,
    /// The bounding box of all workers.
    pub worker_grid: Rect,
    /// Whether the clients are arranged in one column.
    pub clients_in_column: bool,
}

impl StageLayout {
    /// Returns the track for messages between two sites, or `None` if either has no position.
    pub fn track(&self, from: Site, to: Site) -> Option<Track> {
        let rect_of = |site: Site| {
            self.rects
                .get(&site)
                .copied()
                .or_else(|| matches!(site, Site::Control(_)).then_some(self.control_plane))
        };
        let start = rect_of(from)?;
        let end = rect_of(to)?;
        let (track, forward) = match (from, to) {
            (Site::Client(_), _) => {
                (geometry::client_track(start, end, self.clients_in_column), true)
            }
            (_, Site::Client(_)) => {
                (geometry::client_track(end, start, self.clients_in_column), false)
            }
            (_, Site::Worker(_)) => {
                (geometry::worker_track(start, self.worker_grid, end, CARD_ROW_GAP), true)
            }
            (Site::Worker(_), _) => {
                (geometry::worker_track(end, self.worker_grid, start, CARD_ROW_GAP), false)
            }
            (Site::Control(_), Site::Control(_)) => (geometry::peer_track(start, end), true),
            (Site::Gateway, _) => (geometry::straight_track(start, end), true),
            (Site::Control(_), Site::Gateway) => (geometry::straight_track(end, start), false),
        };
        Some(if forward { track } else { track.reversed() })
    }

    /// Returns SVG path data for the permanently drawn tracks: from the clients to the gateway, on
    /// to the control plane, and to each worker.
    pub fn static_tracks_path(&self) -> String {
        let StageLayout { control_plane: hub, worker_grid: grid, ref rects, .. } = *self;
        let gateway = rects.get(&Site::Gateway);
        let mut path = gateway
            .map_or_else(String::new, |gateway| geometry::straight_track(*gateway, hub).svg_path());
        for (site, rect) in rects {
            match (site, gateway) {
                (Site::Client(_), Some(gateway)) => {
                    path.push_str(
                        &geometry::client_track(*rect, *gateway, self.clients_in_column).svg_path(),
                    );
                }
                (Site::Worker(_), _) => path
                    .push_str(&geometry::worker_track(hub, grid, *rect, CARD_ROW_GAP).svg_path()),
                _ => {}
            }
        }
        path
    }
}
