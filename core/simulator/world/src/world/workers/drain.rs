//! The replicas that finish their requests after they were told to stop.
//!
//! Such a replica is no longer ready, but its cores still count as capacity of its tier. It is
//! never killed, so the run gets a note if its requests outlast the service's `stop`.

use crate::world::setup::Setup;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ServiceId;
use switchyard_scenario::Note;
use switchyard_text::message;

/// The default grace period of Kubernetes, which applies to a service without `stop`.
const DEFAULT_GRACE: Duration = Duration::from_secs(30);

/// The drains of one service's replicas.
#[derive(Clone, Copy, Default)]
pub(super) struct Drains {
    /// The number of replicas that are draining.
    pub count: u32,
    pub total_time: Duration,
    longest_time: Duration,
}

impl Drains {
    fn add_time(&mut self, time: Duration) {
        self.total_time += time;
        self.longest_time = self.longest_time.max(time);
    }
}

impl Workers {
    /// Records the end of the drain of replica `id`, if it has finished or lost its last request.
    pub(super) fn end_drain_if_idle(&mut self, id: ServerId, now: Time) {
        let replica = &mut self[id.node].replicas[usize::from(id.slot) - 1];
        let service = replica.service;
        if !replica.server.has_tasks()
            && let Some(since) = replica.draining_since.take()
        {
            self.ended_drains[service.index()].add_time(now.since(since));
        }
    }

    /// Returns the ended and the ongoing drains of `service` until `at`.
    pub(super) fn drains(&self, service: ServiceId, at: Time) -> Drains {
        let mut drains = self.ended_drains[service.index()];
        for replica in self.iter().flat_map(|worker| &worker.replicas) {
            if let Some(since) = replica.draining_since
                && replica.service == service
            {
                drains.count += 1;
                drains.add_time(at.since(since));
            }
        }
        drains
    }

    /// Returns a note for each service with a request that Kubernetes would have killed.
    pub fn outlived_stop_notes(&self, setup: &Setup, now: Time) -> Vec<Note> {
        let mut notes = Vec::new();
        for (index, service) in setup.services.iter().enumerate() {
            let name = &service.spec.name;
            let grace = if service.spec.stop.is_zero() { DEFAULT_GRACE } else { service.spec.stop };
            let longest = self.drains(ServiceId(index as u16), now).longest_time;
            if longest > grace {
                let reason = message!(
                    "services.{index}.stop: a replica of {name:?} went on with its requests for \
                     {longest} after it was told to stop; the run lets them finish, but Kubernetes \
                     would kill them after a grace period of {grace}",
                    "services.{index}.stop：“{name}”的一个副本收到停止指令后，又用了 {longest} 处理手头的请求；\
                     模拟中这些请求可以做完，而 Kubernetes 会在 {grace} 的宽限期过后强行终止它们"
                );
                notes.push(Note::new("", reason));
            }
        }
        notes
    }
}
