//! Probes a state with two leaders for a stale read, so that a search does not have to find the
//! client steps by itself.

use super::{Host as _, Replicas, Step};
use crate::guarantee::Guarantee;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Protocol as _, Role};

impl Replicas {
    /// Writes to the latest leader while an earlier one is cut off, and then reads from the earlier
    /// one. Returns these steps if the read is stale. Only replicas that model time for their
    /// leases (`lease_clock`) are probed.
    pub fn probe_stale_read(&self) -> Option<Vec<Step>> {
        if self.lease_clock.is_none() || self.violation.is_some() {
            return None;
        }
        let status = |id: &ReplicaId| self.nodes[id.index()].replica.status();
        let leaders = || self.replica_set().iter().filter(|id| status(id).role == Role::Leader);
        let latest = leaders().max_by_key(|id| status(id).term)?;
        leaders().filter(|id| *id != latest).find_map(|earlier| {
            let mut steps = vec![
                Step::Write(latest),
                // Deliver the messages among all other replicas.
                Step::Talk(self.replica_set().without(earlier)),
                Step::Read(earlier),
            ];
            let mut replicas = self.clone();
            steps.retain(|step| replicas.take_step(step));
            matches!(replicas.violation, Some((Guarantee::Linearizability, _))).then_some(steps)
        })
    }
}
