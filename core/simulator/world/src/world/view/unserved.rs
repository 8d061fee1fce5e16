//! Measures the work that a run leaves unserved and that its counts of tasks and requests do not
//! show: containers, async calls and the writes of the probe client.

use crate::ledger::ContainerRecord;
use crate::stats::max_stable_queue;
use crate::view::{ClientMetrics, ContainerStatus};
use crate::world::World;
use crate::world::containers::orchestrate::ContainerCensus;

/// The share of a run that the control plane may spend on failovers.
const EXCUSED_OUTAGE: f64 = 0.1;

impl World {
    /// Returns the largest unserved share, from 0 to 1, among the containers, the async calls and
    /// the probe's writes.
    #[inline(never)]
    pub(super) fn unserved_share(&self) -> f64 {
        let metrics = self.metrics();
        let calls = metrics.clients().map_or(0.0, |clients| self.unserved_async_share(clients));
        // The probe writes at a constant rate, so its outages are the share of writes not served.
        let outage = metrics.probe.map_or(0.0, |probe| probe.total_outage);
        let writes = share(outage, self.timeline.now.since(self.setup.warm_up_end).as_secs_f64());
        self.unplaced_share().max(calls).max(writes - EXCUSED_OUTAGE)
    }

    /// Returns the share of the desired containers that wait for a node. A service that serves a
    /// class is left out, because the tasks of that class show whether it has enough.
    fn unplaced_share(&self) -> f64 {
        let containers = self.control_plane.ledger().containers();
        let census = ContainerCensus::new(containers, &self.setup.services);
        let is_pending = |record: &ContainerRecord| record.status == ContainerStatus::Pending;

        let mut desired = 0.0;
        let mut unplaced = 0.0;
        for (index, service) in containers.services().iter().enumerate() {
            let mut served = self.setup.tiers.iter().filter_map(|tier| tier.service);
            if served.any(|service| service.index() == index) {
                continue;
            }
            // The extra containers of a rolling update are not missing.
            let missing =
                service.replicas.saturating_sub(census.count(index, ContainerRecord::is_ready));
            desired += f64::from(service.replicas);
            unplaced += f64::from(census.count(index, is_pending).min(missing));
        }
        share(unplaced, desired)
    }

    /// Returns the share of the async calls that failed, or wait beyond what a stable queue holds.
    fn unserved_async_share(&self, clients: &ClientMetrics) -> f64 {
        let mut offered = 0.0;
        let mut failed = 0.0;
        let mut open = 0.0;
        for (counts, source) in clients.layers.iter().zip(&self.setup.sources) {
            if source.is_called_async {
                offered += counts.requests as f64;
                failed += counts.failed as f64;
                open += counts.requests.saturating_sub(counts.answered + counts.failed) as f64;
            }
        }
        share(failed + (open - max_stable_queue(offered)).max(0.0), offered)
    }
}

fn share(part: f64, whole: f64) -> f64 {
    if whole > 0.0 { part / whole } else { 0.0 }
}
