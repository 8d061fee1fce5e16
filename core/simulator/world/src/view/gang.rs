//! The view of a gang (tasks of a job that must start together) that waits for capacity.

use switchyard_base::clock::Time;
use switchyard_base::ids::NodeId;

/// The capacity that a job needs all at once, and the part of it that the job already holds.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct GangView {
    pub(crate) job: usize,
    pub(crate) members: usize,
    pub(crate) demand: [f64; 3],
    pub(crate) held_nodes: Vec<NodeId>,
    pub(crate) reservation: Option<Time>,
}

impl GangView {
    /// Returns the index of the job in the scenario.
    pub fn job(&self) -> usize {
        self.job
    }

    /// Returns the number of tasks that must start together.
    pub fn members(&self) -> usize {
        self.members
    }

    /// Returns the resources that each member needs: processors, memory, disk.
    pub fn demand(&self) -> [f64; 3] {
        self.demand
    }

    /// Returns the nodes on which capacity is held, with one entry for each member that has some.
    pub fn held_nodes(&self) -> &[NodeId] {
        &self.held_nodes
    }

    /// Returns the start time of the job's reservation. Only one job has a reservation, and only
    /// with backfilling.
    pub fn reservation(&self) -> Option<Time> {
        self.reservation
    }
}
