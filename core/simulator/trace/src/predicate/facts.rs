//! The interface through which predicates query a run.

/// The state of a run at one time, as queried by predicates.
pub trait Facts {
    /// Returns the simulated time in seconds.
    fn time(&self) -> f64;
    /// Returns the number of events so far.
    fn events(&self) -> u64;
    /// Returns the number of tasks in the central queue.
    fn queue(&self) -> u64;
    /// Returns the number of nodes in `group`, counting only those in `state` if it is given.
    fn count(&self, group: NodeGroup, state: Option<NodeState>) -> u64;
    /// Returns whether node `name` is in `state`, or `None` if the node does not exist or the state
    /// does not apply to its kind.
    fn node(&self, name: &str, state: NodeState) -> Option<bool>;
    /// Returns the value of `gauge` for node `name`, or `None` if it has none.
    fn gauge(&self, gauge: NodeGauge, name: &str) -> Option<f64>;
    /// Returns whether task `name` is in `state`, or `None` if it has not arrived.
    fn task(&self, name: &str, state: TaskState) -> Option<bool>;
    /// Returns the value of a metric by its name in a scenario's `expect` section.
    fn metric(&self, name: &str) -> Option<f64>;
}

/// Nodes of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeGroup {
    /// The nodes that run tasks.
    Workers,
    /// The control plane's nodes, which keep the record of all tasks.
    Control,
}

/// A state of a node that a predicate can test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum NodeState {
    Up,
    Down,
    Paused,
    Slow,
    Removed,
    /// A worker that the failure detector considers dead.
    Suspected,
    /// A worker that receives no new work.
    Draining,
    /// A worker that runs something.
    Busy,
    /// A worker that is up and runs nothing.
    Idle,
    Leader,
    Candidate,
    Follower,
}

impl NodeState {
    /// The keywords for each state. The first for a state is the preferred one.
    pub(super) const KEYWORDS: [(&'static str, Self); 18] = [
        ("up", Self::Up),
        ("down", Self::Down),
        ("crashed", Self::Down),
        ("paused", Self::Paused),
        ("frozen", Self::Paused),
        ("slow", Self::Slow),
        ("removed", Self::Removed),
        ("suspected", Self::Suspected),
        ("draining", Self::Draining),
        ("busy", Self::Busy),
        ("idle", Self::Idle),
        ("leads", Self::Leader),
        ("leader", Self::Leader),
        ("leading", Self::Leader),
        ("campaigns", Self::Candidate),
        ("candidate", Self::Candidate),
        ("follows", Self::Follower),
        ("follower", Self::Follower),
    ];
}

/// A state of a task that a predicate can test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum TaskState {
    /// A client has sent the task. Once true, this stays true.
    Arrived,
    /// The control plane has recorded the task, which has not ended and is not running.
    Waiting,
    /// A worker is running the task.
    Running,
    /// The control plane has recorded the task as completed. Once true, this stays true.
    Finished,
    /// The task was rejected, dropped or cancelled. Once true, this stays true.
    Rejected,
    /// The task is unfinished past its deadline, or was completed after it.
    Late,
}

impl TaskState {
    /// The keywords for each state.
    pub(super) const KEYWORDS: [(&'static str, Self); 8] = [
        ("arrived", Self::Arrived),
        ("waiting", Self::Waiting),
        ("running", Self::Running),
        ("finished", Self::Finished),
        ("completed", Self::Finished),
        ("done", Self::Finished),
        ("rejected", Self::Rejected),
        ("late", Self::Late),
    ];
}

/// A numeric property of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum NodeGauge {
    /// The number of tasks waiting at a worker.
    Queue,
    /// The number of tasks running on a worker.
    Running,
    /// The number of tasks that a worker has finished.
    Finished,
    /// The fraction of time that a worker was busy.
    Utilisation,
    /// A worker's speed, in seconds of work per second.
    Speed,
    /// The latest term that a control node has seen.
    Term,
    /// The index of the last entry in a control node's log.
    Log,
    /// The index of the last entry that a control node knows to be committed.
    Commit,
}

impl NodeGauge {
    /// The keyword for each gauge.
    pub(super) const KEYWORDS: [(&'static str, Self); 8] = [
        ("queue", Self::Queue),
        ("running", Self::Running),
        ("finished", Self::Finished),
        ("utilisation", Self::Utilisation),
        ("speed", Self::Speed),
        ("term", Self::Term),
        ("log", Self::Log),
        ("commit", Self::Commit),
    ];

    /// Returns the kind of node that has this gauge.
    pub(super) fn node_group(self) -> NodeGroup {
        match self {
            Self::Term | Self::Log | Self::Commit => NodeGroup::Control,
            _ => NodeGroup::Workers,
        }
    }
}
