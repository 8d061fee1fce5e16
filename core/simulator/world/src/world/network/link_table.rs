//! A table from a sender and a receiver to the index of their link.
//!
//! One end of a link is a hub: the clients' gateway or a control node, or else the receiver. A hub
//! has a row for each direction and kind of site (network endpoint), with 4 bytes for each site: 40
//! kB for 10,000 workers, and no key is hashed or stored.

use switchyard_base::ids::{ClassId, NodeId, ReplicaId};
use switchyard_trace::trace::Site;

/// Sentinel for a table entry without a link.
const VACANT: u32 = u32::MAX;
/// The bit that is set in a row number if the row's links lead to the hub.
const INBOUND: u32 = 1 << 4;

/// A sender and a receiver, encoded as a position in the table. Create the key where the kinds of
/// both sites are known at compile time; elsewhere it costs a `match` on each.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct LinkKey {
    /// Bit fields: the hub's ID (from bit 5), [`INBOUND`] (bit 4), the hub's kind (bits 2 and 3),
    /// and the other end's kind (bits 0 and 1).
    row: u32,
    /// The other end's id.
    column: u32,
}

impl LinkKey {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn new(from: Site, to: Site) -> Self {
        let is_outbound = matches!(from, Site::Gateway | Site::Control(_));
        let (hub, other, direction) = if is_outbound { (from, to, 0) } else { (to, from, INBOUND) };
        let (hub_kind, hub_id) = kind_and_id(hub);
        let (kind, column) = kind_and_id(other);
        Self { row: hub_id << 5 | direction | hub_kind << 2 | kind, column }
    }

    /// Returns the sender and the receiver.
    pub fn sites(self) -> [Site; 2] {
        self.ends().map(|(kind, id)| match kind {
            0 => Site::Client(ClassId(id as u16)),
            1 => Site::Gateway,
            2 => Site::Control(ReplicaId(id as u8)),
            _ => Site::Worker(NodeId(id as u16)),
        })
    }

    /// Returns the number that identifies the link's random streams. Simulation results depend on
    /// it.
    pub fn rng_stream_id(self) -> u64 {
        self.ends()
            .into_iter()
            .fold(0, |number, (kind, id)| number << 32 | u64::from(kind << 16 | id))
    }

    /// Returns the [`kind_and_id`] of the sender and of the receiver.
    fn ends(self) -> [(u32, u32); 2] {
        let hub = (self.row >> 2 & 3, self.row >> 5);
        let other = (self.row & 3, self.column);
        if self.row & INBOUND == 0 { [hub, other] } else { [other, hub] }
    }
}

#[cfg_attr(inline_hot_paths, inline(always))]
fn kind_and_id(site: Site) -> (u32, u32) {
    match site {
        Site::Client(class) => (0, class.0.into()),
        Site::Gateway => (1, 0),
        Site::Control(control) => (2, control.0.into()),
        Site::Worker(node) => (3, node.0.into()),
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct LinkTable {
    rows: Vec<Vec<u32>>,
}

impl LinkTable {
    #[inline]
    pub fn get(&self, key: LinkKey) -> Option<u32> {
        Some(self.get_or_vacant(key)).filter(|index| *index != VACANT)
    }

    /// Returns the index of the link for `key`, or [`VACANT`] if there is none.
    #[inline]
    pub fn get_or_vacant(&self, key: LinkKey) -> u32 {
        let row = self.rows.get(key.row as usize);
        row.and_then(|row| row.get(key.column as usize)).copied().unwrap_or(VACANT)
    }

    pub fn insert(&mut self, key: LinkKey, link_index: u32) {
        let row = key.row as usize;
        let column = key.column as usize;
        self.rows.resize_with(self.rows.len().max(row + 1), Vec::new);
        let row = &mut self.rows[row];
        row.resize(row.len().max(column + 1), VACANT);
        row[column] = link_index;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_keeps_its_index_and_its_direction() {
        let sites_with_id = |id| {
            [
                Site::Client(ClassId(id)),
                Site::Control(ReplicaId(id as u8)),
                Site::Worker(NodeId(id)),
            ]
        };
        let sites = || [7, 0, 1_000, 1].into_iter().flat_map(sites_with_id).chain([Site::Gateway]);
        let pairs = || (0..).zip(sites().flat_map(|from| sites().map(move |to| (from, to))));
        let mut indices = LinkTable::default();
        for (index, (from, to)) in pairs() {
            let key = LinkKey::new(from, to);
            assert_eq!(key.sites(), [from, to]);
            assert_eq!(indices.get(key), None);
            indices.insert(key, index);
        }
        assert!(
            pairs().all(|(index, (from, to))| indices.get(LinkKey::new(from, to)) == Some(index))
        );
    }

    #[test]
    fn streams_keep_their_released_numbers() {
        let worker = Site::Worker(NodeId(9));
        let control = Site::Control(ReplicaId(1));
        assert_eq!(LinkKey::new(worker, control).rng_stream_id(), 0x0003_0009_0002_0001);
        assert_eq!(LinkKey::new(control, worker).rng_stream_id(), 0x0002_0001_0003_0009);
    }
}
