//! The view of a gang that waits for capacity.

use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;

/// The room that a job asks for at once, and what it has of it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct GangView {
    pub(crate) job: usize,
    pub(crate) members: usize,
    pub(crate) demand: [f64; 3],
    pub(crate) holds: Vec<NodeId>,
    pub(crate) reservation: Option<Time>,
}

impl GangView {
    /// The job's place in the scenario.
    pub fn job(&self) -> usize {
        self.job
    }

    /// How many tasks have to start together.
    pub fn members(&self) -> usize {
        self.members
    }

    /// What each of them needs: processors, memory, disk.
    pub fn demand(&self) -> [f64; 3] {
        self.demand
    }

    /// A node for each member that room is held for.
    pub fn holds(&self) -> &[NodeId] {
        &self.holds
    }

    /// When its reservation begins. Only one job has one, and only with backfilling.
    pub fn reservation(&self) -> Option<Time> {
        self.reservation
    }
}
