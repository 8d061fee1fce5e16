//! The links that each `NetworkCut` event has cut. The event itself only counts them.

use std::sync::Arc;
use switchyard_base::ids::Seq;
use switchyard_trace::trace::Site;

/// The maximum number of logged links. A later event counts as cutting any link.
const LINKS_MAX: usize = 16_384;

/// A log of newly cut links, which is cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct CutLog {
    /// The event, sender and receiver of each cut. Invariant: the events ascend.
    links: Arc<Vec<(Seq, Site, Site)>>,
}

impl CutLog {
    /// Returns whether the `NetworkCut` `event` has cut a link whose sender and receiver satisfy
    /// `is_wanted`.
    pub fn has_cut(&self, event: Seq, is_wanted: &dyn Fn(Site, Site) -> bool) -> bool {
        let is_incomplete = self.links.get(LINKS_MAX - 1).is_some_and(|(last, ..)| *last <= event);
        let first = self.links.partition_point(|(seq, ..)| *seq < event);
        let mut links = self.links[first..].iter().take_while(|(seq, ..)| *seq == event);
        is_incomplete || links.any(|(_, from, to)| is_wanted(*from, *to))
    }

    pub(super) fn record(&mut self, event: Seq, from: Site, to: Site) {
        if self.links.len() < LINKS_MAX {
            // An isolation also cuts the links that its site gains later.
            let position = self.links.partition_point(|(seq, ..)| *seq <= event);
            Arc::make_mut(&mut self.links).insert(position, (event, from, to));
        }
    }
}
