//! Faults of all links of one site: its isolation, or an impairment whose other end is `all`.
//!
//! A site gains peers when a node is added, or when a membership protocol makes the workers talk to
//! each other. Its faults then spread to the new links.

use super::link::{LinkImpairment, Network};
use crate::world::World;
use switchyard_base::ids::Seq;
use switchyard_trace::trace::Site;

/// A fault of the links between a site and all its peers.
#[derive(Clone, Debug)]
pub(super) struct SiteFault {
    pub site: Site,
    pub kind: SiteFaultKind,
    /// The event that reports the fault.
    event: Seq,
    /// The peers whose links have been given the fault. Invariant: sorted in ascending order.
    peers: Vec<Site>,
}

/// The effect of a [`SiteFault`] on a link. The peer replaces one end of an impairment.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) enum SiteFaultKind {
    Isolation,
    Outbound(LinkImpairment),
    Inbound(LinkImpairment),
}

impl World {
    /// Gives the links of `site` a fault until the network heals. Returns the number of directed
    /// links that this has cut.
    pub(in crate::world) fn add_site_fault(&mut self, site: Site, kind: SiteFaultKind) -> u32 {
        let event = self.timeline.next_seq;
        self.network.site_faults.push(SiteFault { site, kind, event, peers: Vec::new() });
        self.spread_site_fault(self.network.site_faults.len() - 1)
    }

    /// Extends the faults of sites to the peers that those have gained.
    pub(in crate::world) fn spread_site_faults(&mut self) {
        for index in 0..self.network.site_faults.len() {
            self.spread_site_fault(index);
        }
    }

    /// Applies the fault at `index` to the links that lack it. Returns the number of new cuts.
    fn spread_site_fault(&mut self, index: usize) -> u32 {
        let SiteFault { site, kind, event, .. } = self.network.site_faults[index];
        let mut cut_links = 0;
        for peer in self.sites().peers_of(site, &self.active_policies) {
            let peers = &mut self.network.site_faults[index].peers;
            if let Err(position) = peers.binary_search(&peer) {
                peers.insert(position, peer);
                cut_links += self.network.apply_site_fault(site, peer, kind, event);
            }
        }
        cut_links
    }
}

impl Network {
    /// Applies a fault of `site` to its links with `peer`. Returns the number of new cuts.
    fn apply_site_fault(&mut self, site: Site, peer: Site, kind: SiteFaultKind, event: Seq) -> u32 {
        match kind {
            SiteFaultKind::Isolation => {
                return u32::from(self.cut(site, peer, event))
                    + u32::from(self.cut(peer, site, event));
            }
            SiteFaultKind::Outbound(link) => self.impair(LinkImpairment { to: peer, ..link }),
            SiteFaultKind::Inbound(link) => self.impair(LinkImpairment { from: peer, ..link }),
        }
        0
    }
}
