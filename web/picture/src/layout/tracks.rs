//! The positions on the stage, and the message tracks between them. The page measures the places, a still figure reckons
//! them; the tracks are the same.

use super::geometry::{self, Rect, Track};
use std::collections::BTreeMap;
use switchyard::trace::Site;

/// The space between rows of cards, as in the style sheet.
pub const GAP: f64 = 14.0;

/// Where things stand.
#[derive(Default)]
pub struct StageLayout {
    /// Clients, gateway, control nodes and workers.
    pub rects: BTreeMap<Site, Rect>,
    /// The control plane as a whole: the disc, or the ring.
    pub hub: Rect,
    /// The box of all workers.
    pub grid: Rect,
    /// True when the clients stand in one column.
    pub clients_in_column: bool,
}

impl StageLayout {
    /// The track of messages from one place to another; none where nothing stands.
    pub fn track(&self, from: Site, to: Site) -> Option<Track> {
        let at = |site: Site| {
            self.rects.get(&site).copied().or_else(|| matches!(site, Site::Control(_)).then_some(self.hub))
        };
        let start = at(from)?;
        let end = at(to)?;
        let (track, forward) = match (from, to) {
            (Site::Client(_), _) => (geometry::client_track(start, end, self.clients_in_column), true),
            (_, Site::Client(_)) => (geometry::client_track(end, start, self.clients_in_column), false),
            (_, Site::Worker(_)) => (geometry::worker_track(start, self.grid, end, GAP), true),
            (Site::Worker(_), _) => (geometry::worker_track(end, self.grid, start, GAP), false),
            (Site::Control(_), Site::Control(_)) => (geometry::chord(start, end), true),
            (Site::Gateway, _) => (geometry::straight(start, end), true),
            (Site::Control(_), Site::Gateway) => (geometry::straight(end, start), false),
        };
        Some(if forward { track } else { track.reversed() })
    }

    /// The rails that are always there: from the clients to the gateway, on to the control plane, and to each worker.
    pub fn rails(&self) -> String {
        let StageLayout { hub, grid, ref rects, .. } = *self;
        let gateway = rects.get(&Site::Gateway);
        let mut rails = gateway.map_or_else(String::new, |gateway| geometry::straight(*gateway, hub).path());
        for (site, place) in rects {
            match (site, gateway) {
                (Site::Client(_), Some(gateway)) => {
                    rails.push_str(&geometry::client_track(*place, *gateway, self.clients_in_column).path());
                }
                (Site::Worker(_), _) => rails.push_str(&geometry::worker_track(hub, grid, *place, GAP).path()),
                _ => {}
            }
        }
        rails
    }
}
