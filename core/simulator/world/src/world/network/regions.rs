//! The regions of sites, and the latency that their distance adds to a message.

use super::link::Envelope;
use crate::world::clients::source::Tasks;
use crate::world::network::site::Sites;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{RegionId, TaskId};
use switchyard_trace::trace::Site;

impl Sites<'_> {
    /// Returns the latency that the regions of `from` and `to` add to a message.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn region_latency(
        &self,
        from: Site,
        to: Site,
        tasks: &Tasks,
        task: impl Fn() -> Option<TaskId>,
    ) -> Duration {
        match self.setup.region_latencies[..] {
            [local_latency] => local_latency,
            _ => self.setup.region_latency(
                self.region_of(from, task(), tasks),
                self.region_of(to, task(), tasks),
            ),
        }
    }

    /// Returns the region of `site`. A client is in the region of its `task`.
    pub fn region_of(&self, site: Site, task: Option<TaskId>, tasks: &Tasks) -> RegionId {
        match site {
            Site::Client(_) => {
                let task = task.and_then(|task| tasks.get(task));
                task.map_or(self.setup.control_region, |task| task.attributes.region)
            }
            Site::Worker(node) => self.workers[node].region,
            Site::Control(control) => {
                let replica = self.control_plane.nodes[control.index()].replica.as_ref();
                replica.map_or(self.setup.control_region, |replica| replica.region)
            }
            Site::Gateway => self.setup.control_region,
        }
    }

    /// Returns the latency that a message about a task pays if the gateway has no region. The
    /// gateway, and a control node without a region, then count as being beside the task's client.
    #[inline(never)]
    pub(super) fn latency_to_client(&self, envelope: &Envelope, tasks: &Tasks) -> Duration {
        const NO_REGION: RegionId = RegionId(0);
        let task = envelope.body.task();
        let is_beside_client = |site| {
            matches!(site, Site::Gateway | Site::Control(_))
                && self.region_of(site, task, tasks) == NO_REGION
        };
        let other_end = match (envelope.from, envelope.to) {
            (Site::Client(_), _) | (_, Site::Client(_)) => return Duration::ZERO,
            (site, other) | (other, site) if is_beside_client(site) => other,
            _ => return Duration::ZERO,
        };
        let client_region =
            task.and_then(|task| tasks.get(task)).map_or(NO_REGION, |task| task.attributes.region);
        self.setup.region_latency(client_region, self.region_of(other_end, task, tasks))
    }
}
