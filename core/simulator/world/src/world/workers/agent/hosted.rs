//! The list of a worker's containers, with the totals that every scheduling pass needs.

use super::{HostedContainer, Phase};
use crate::world::setup::Setup;
use std::cell::OnceCell;
use std::ops::{Deref, DerefMut};
use switchyard_base::ids::{ContainerId, Resources};
use switchyard_trace::trace::ExitReason;

/// A worker's containers, in the order of their arrival.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct HostedContainers {
    list: Vec<HostedContainer>,
    /// Invariant: cleared by every mutable access to `list`.
    summary: OnceCell<Summary>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct Summary {
    /// The index of the first container that waits for capacity.
    pub first_waiting: Option<usize>,
    /// The CPU that containers other than jobs have reserved, in thousandths of a processor.
    pub service_cpu: u32,
    /// The resources reserved by the containers that were not told to stop.
    pub lasting: Resources,
}

impl HostedContainers {
    pub fn by_id(&self, container: ContainerId) -> Option<&HostedContainer> {
        self.index_of(container).map(|index| &self.list[index])
    }

    pub fn by_attempt(&self, container: ContainerId, attempt: u32) -> Option<&HostedContainer> {
        self.by_id(container).filter(|hosted| hosted.attempt == attempt)
    }

    pub fn by_id_mut(&mut self, container: ContainerId) -> Option<&mut HostedContainer> {
        self.index_of(container).map(|index| &mut self[index])
    }

    pub fn summary(&self, setup: &Setup) -> &Summary {
        self.summary.get_or_init(|| {
            let first_waiting = self.list.iter().position(|hosted| hosted.phase == Phase::Waiting);
            let mut summary = Summary { first_waiting, ..Summary::default() };
            for hosted in &self.list {
                if matches!(hosted.phase, Phase::Waiting | Phase::Terminated) {
                    continue;
                }
                let service = &setup.services[hosted.service.index()];
                if !service.is_job() {
                    summary.service_cpu += service.demand.cpu;
                }
                if hosted.phase != Phase::Terminating(ExitReason::Told) {
                    summary.lasting.release(&service.demand);
                }
            }
            summary
        })
    }

    fn index_of(&self, container: ContainerId) -> Option<usize> {
        // Containers mostly arrive in the order of their IDs.
        let found = self.list.binary_search_by_key(&container, |hosted| hosted.id).ok();
        found.or_else(|| self.list.iter().position(|hosted| hosted.id == container))
    }
}

impl Deref for HostedContainers {
    type Target = Vec<HostedContainer>;

    #[inline]
    fn deref(&self) -> &Self::Target {
        &self.list
    }
}

impl DerefMut for HostedContainers {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.summary.take();
        &mut self.list
    }
}
