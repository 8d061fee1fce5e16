//! Outages: intervals in which a node was crashed or paused, or there was no leader.

use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Time;
use switchyard_base::ids::ReplicaId;
use switchyard_trace::trace::{Event, EventKind, Site};

#[derive(Clone, Copy)]
pub struct Outage {
    /// The zero-based position of the outage, in order of starting.
    pub number: u32,
    /// The affected node, or `None` for the control plane as a whole.
    pub site: Option<Site>,
    pub cause: &'static str,
    pub from: Time,
    pub to: Option<Time>,
}

#[derive(Default)]
pub struct Outages {
    /// Outages whose start or end has not been written yet.
    pub unwritten_changes: Vec<Outage>,
    ongoing: BTreeMap<Option<Site>, Outage>,
    leaders: BTreeSet<ReplicaId>,
    /// The number of outages that have started.
    count: u32,
}

impl Outages {
    /// Creates the state for a replicated control plane, which starts in a `no_leader` outage.
    pub fn without_leader() -> Self {
        let mut outages = Self::default();
        outages.set_outage_cause(None, Some("no_leader"), Time(0));
        outages
    }

    pub fn on_event(&mut self, event: &Event) {
        let (site, cause) = match (&event.kind, event.site) {
            (EventKind::NodeCrashed { node, .. }, _) => (Site::Worker(*node), Some("crashed")),
            (EventKind::NodePaused { node }, _) => (Site::Worker(*node), Some("paused")),
            (
                EventKind::NodeRestarted { node }
                | EventKind::NodeResumed { node }
                | EventKind::NodeRemoved { node },
                _,
            ) => (Site::Worker(*node), None),
            (EventKind::ReplicaPaused, site) => (site, Some("paused")),
            (EventKind::ReplicaRestarted | EventKind::ReplicaResumed, site) => (site, None),
            (EventKind::ReplicaCrashed { .. }, Site::Control(replica)) => {
                self.leaders.remove(&replica);
                (event.site, Some("crashed"))
            }
            // A replica is "in office" while it serves as the leader.
            (EventKind::TookOffice { .. }, Site::Control(replica)) => {
                self.leaders.insert(replica);
                return self.check_leader(event.at);
            }
            (EventKind::LeftOffice { .. }, Site::Control(replica)) => {
                self.leaders.remove(&replica);
                return self.check_leader(event.at);
            }
            _ => return,
        };

        self.set_outage_cause(Some(site), cause, event.at);
        if matches!(site, Site::Control(_)) {
            self.check_leader(event.at);
        }
    }

    fn check_leader(&mut self, at: Time) {
        let has_leader = self
            .leaders
            .iter()
            .any(|replica| !self.ongoing.contains_key(&Some(Site::Control(*replica))));
        self.set_outage_cause(None, (!has_leader).then_some("no_leader"), at);
    }

    fn set_outage_cause(&mut self, site: Option<Site>, cause: Option<&'static str>, at: Time) {
        if self.ongoing.get(&site).map(|outage| outage.cause) == cause {
            return;
        }
        self.unwritten_changes
            .extend(self.ongoing.remove(&site).map(|outage| Outage { to: Some(at), ..outage }));
        if let Some(cause) = cause {
            let outage = Outage { number: self.count, site, cause, from: at, to: None };
            self.count += 1;
            self.ongoing.insert(site, outage);
            self.unwritten_changes.push(outage);
        }
    }
}
