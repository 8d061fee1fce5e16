//! Load balancers, which choose the node for each task.
//!
//! Under early binding the balancer chooses among all healthy nodes as soon as a task is recorded.
//! Under late binding it chooses among the nodes with free capacity when a task leaves the central
//! queue. Either way it sees only the dispatcher's view of the nodes ([`NodeState`]) and a stream
//! of random numbers.

mod round_robin;
mod random;
mod weighted_random;
mod smooth_weighted_round_robin;
mod least_connections;
mod greedy;
mod geo;
mod lvs_weighted_round_robin;
mod power_of_d_choices;
mod peak_ewma;
mod weighted_least_request;
mod modulo_hash;
pub(crate) mod ketama;
pub(crate) mod ring_hash;
mod bounded_load;
pub(crate) mod maglev;
mod rendezvous;
pub(crate) mod jump_hash;
pub(crate) mod geoproximity;
mod locality_weighted;
pub(crate) mod priority_failover;
pub(crate) mod bandit;

pub(crate) mod hash;
pub(crate) mod ring;
pub(crate) mod circle;
mod hash_fallback;
mod tiers;
mod eligible;
pub(crate) mod locality;
#[cfg(test)]
mod test_driver;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod growth;

use crate::queue::Item;
use std::fmt;
use std::sync::Arc;
use switchyard_base::candidate::{CandidateId, CandidateVerdict, DecisionCandidate};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::policy::{Entry, Extensible, Family, Policy};
use switchyard_base::rng::Rng;

/// The dispatcher's view of a node, derived from its record of assignments.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeState {
    /// The node's ID. Nodes are passed to policies in ID order.
    pub id: NodeId,
    /// The node's name, which is unique within a run.
    pub name: Arc<str>,
    /// Whether the node was permanently removed from service.
    pub removed: bool,
    /// Whether the node is in service and believed to be up.
    pub up: bool,
    /// Whether the node can be chosen now: it is in service, is believed to be up, and the task
    /// fits into [`Self::free`].
    pub eligible: bool,
    /// Relative share of the work that the node should get; at least 1.
    pub weight: u32,
    /// Number of unfinished tasks assigned to the node.
    pub active: u32,
    /// The predicted work that the node's tasks have left to do, as time on a worker of speed 1.
    pub backlog: Duration,
    /// The node's speed, in thousandths.
    pub speed: u32,
    /// The node's price per hour, in thousandths.
    pub price: u64,
    /// The node's region.
    pub region: RegionId,
    /// The node's total resources.
    pub capacity: Resources,
    /// The resources that are not reserved, into which a task must fit. Containers always reserve
    /// resources, and tasks do so under late binding. [`Self::unused`] counts all tasks.
    pub free: Resources,
    /// The resources that the node's tasks need without reserving them, because they were bound
    /// early or share processors. The amount is set only for a policy that reads backlogs.
    pub unreserved: Resources,
}

impl NodeState {
    /// Creates an idle node of speed 1.
    pub fn idle(id: NodeId, name: impl Into<Arc<str>>, weight: u32) -> Self {
        Self {
            id,
            name: name.into(),
            removed: false,
            up: true,
            eligible: true,
            weight,
            active: 0,
            backlog: Duration::ZERO,
            speed: 1_000,
            price: 0,
            region: RegionId(0),
            capacity: Resources::default(),
            free: Resources::default(),
            unreserved: Resources::default(),
        }
    }

    /// Returns the resources that no container and no unfinished task needs, under either binding.
    pub fn unused(&self) -> Resources {
        let mut unused = self.free;
        unused.reserve(&self.unreserved.min_of_each(self.free));
        unused
    }
}

/// The routing key of a task, such as a session. Hashing balancers hash its text form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key<'a> {
    /// No key was given: the task's own number is used.
    Task(TaskId),
    /// One of the numbered keys that a source draws from.
    Numbered(u32),
    /// A key with a name.
    Named(&'a str),
}

impl fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Task(task) => task.fmt(f),
            Self::Numbered(number) => write!(f, "key-{number}"),
            Self::Named(name) => f.write_str(name),
        }
    }
}

/// A task that needs a node.
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    /// The task's ID.
    pub task: TaskId,
    /// The task's vertex in the dependency graph, if tasks have dependencies.
    pub vertex: Option<u32>,
    /// The task's work, as time on a worker of speed 1.
    pub work: Duration,
    /// The task's routing key.
    pub key: Key<'a>,
    /// The region of the task's client.
    pub region: RegionId,
    /// The resources that the task needs while it runs.
    pub demand: Resources,
    /// The task's weight relative to other tasks.
    pub weight: u32,
}

/// The inputs of a balancer's decision, other than the task and the nodes.
pub struct Context<'a> {
    /// The time of the decision.
    pub now: Time,
    /// The balancer's own stream of random numbers.
    pub rng: &'a mut Rng,
    /// Mean latency between two regions; nearest means smallest.
    pub distance: &'a dyn Fn(RegionId, RegionId) -> Duration,
    /// Great-circle distance between two regions in kilometres; `None` if the scenario lacks their
    /// coordinates.
    pub kilometres: &'a dyn Fn(RegionId, RegionId) -> Option<f64>,
    /// The list that collects the candidates considered; `None` if no explanation is wanted.
    pub candidates: Option<&'a mut Vec<DecisionCandidate>>,
}

impl Context<'_> {
    /// Records `node` as a candidate with this `score`. The caller marks the winner.
    #[inline]
    pub fn record_candidate(&mut self, node: NodeId, score: i64) {
        if let Some(candidates) = &mut self.candidates {
            candidates.push(DecisionCandidate::node(node, score));
        }
    }

    /// Records the result of a search. `node` is part of a plan with objective `value`, no plan is
    /// better than `bound`, and `proved` is whether the plan is known to be optimal.
    pub fn record_search_result(&mut self, node: NodeId, value: i64, bound: i64, proved: bool) {
        if let Some(candidates) = &mut self.candidates {
            let verdict =
                if proved { CandidateVerdict::Proved } else { CandidateVerdict::Unproved };
            candidates
                .insert(0, DecisionCandidate { who: CandidateId::Bound, score: bound, verdict });
            candidates.push(DecisionCandidate::node(node, value));
        }
    }
}

/// The end of an attempt at a request, as its client or caller sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// The answer arrived in time.
    Answered,
    /// An error or a refusal arrived, or the caller's time ran out.
    Failed,
    /// The caller no longer needed the answer, for example because a hedged copy was faster.
    Withdrawn,
}

/// A policy that chooses a node for each task.
///
/// [`Policy::custom`] makes a value for `policies.balance`:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::balance::{BalancePolicy, Balancer, Context, NodeState, Request};
/// use switchyard::{ids::NodeId, policy::Entry};
///
/// struct Cheapest;
///
/// impl Balancer for Cheapest {
///     fn pick(&mut self, _: &mut Context, _: &Request, nodes: &[NodeState]) -> Option<NodeId> {
///         let eligible = nodes.iter().filter(|node| node.eligible);
///         eligible.min_by_key(|node| (node.price, node.active)).map(|node| node.id)
///     }
///     fn boxed_clone(&self) -> Box<dyn Balancer> {
///         Box::new(Self)
///     }
/// }
///
/// static CHEAPEST: Entry<dyn Balancer> = Entry::new("cheapest", &[], |_| Box::new(Cheapest));
/// let balance = BalancePolicy::custom(&CHEAPEST);
/// ```
pub trait Balancer: Send {
    /// Chooses one of the eligible nodes. Returns `None` only if no node is eligible.
    ///
    /// To explain its choice, a balancer calls [`Context::record_candidate`] once for each node
    /// that it compares, including the chosen one. A built-in balancer must do so.
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId>;

    /// Chooses like [`Balancer::pick`], given that only the nodes in `changed` differ from the
    /// previous call. A balancer may use that to maintain an index.
    fn pick_after(
        &mut self,
        cx: &mut Context,
        request: &Request,
        nodes: &[NodeState],
        _changed: &[NodeId],
    ) -> Option<NodeId> {
        self.pick(cx, request, nodes)
    }

    /// Notifies the balancer that `task` left `node`. `response` is the time from assignment to
    /// completion, or `None` if the task was taken off the node unfinished.
    fn finished(&mut self, _now: Time, _node: NodeId, _task: TaskId, _response: Option<Duration>) {}

    /// Announces that a client or caller waits for `task`, whose node was just picked.
    /// [`Balancer::on_outcome`] will follow, before or after [`Balancer::finished`].
    fn expect_outcome(&mut self, _task: TaskId) {}

    /// Notifies the balancer, once, that the wait for `task` on `node` has ended, `elapsed` after
    /// the pick. Unlike [`Balancer::finished`], this covers the reply's journey and timeouts.
    fn on_outcome(
        &mut self,
        _now: Time,
        _node: NodeId,
        _task: TaskId,
        _elapsed: Duration,
        _outcome: Outcome,
    ) {
    }

    /// Receives the queue's full record of a task, such as its priority and deadline, just before
    /// the balancer picks its node. Built-in balancers do not use it.
    fn set_next_item(&mut self, _item: &Item) {}

    /// Returns whether the balancer may read [`NodeState::backlog`]. Returning `false` saves a pass
    /// over the busy nodes before each pick, but backlogs then include work that is done.
    fn reads_backlog(&self) -> bool {
        true
    }

    /// Receives how long the next task would wait on each node, multiplied by the node's speed.
    #[doc(hidden)]
    fn set_work_ahead(&mut self, _work_ahead: &[Duration]) {}

    /// Returns a boxed copy of the balancer, including its state.
    fn boxed_clone(&self) -> Box<dyn Balancer>;
}

impl Clone for Box<dyn Balancer> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// The policy family (set of interchangeable algorithms) of the balancers.
pub struct Balance;

/// A balancer with its parameters.
pub type BalancePolicy = Policy<Balance>;

/// Returns whether the balancer with this index in the table may read backlogs. Such a balancer
/// also hears of every outcome, and of the end of every task.
///
/// The balancers before `bandit`, except `greedy`, read no backlogs and take a faster path. All
/// later indices answer for themselves in [`Balancer::reads_backlog`]. That covers custom and
/// scripted balancers, and any balancer that is added at the end of the table.
#[inline]
pub fn may_read_backlog(index: usize) -> bool {
    const GREEDY: usize = BalancePolicy::index_of("greedy");
    const BANDIT: usize = BalancePolicy::index_of("bandit");
    matches!(index, GREEDY | BANDIT..)
}

impl Extensible for Balance {}

impl Family for Balance {
    type Object = dyn Balancer;
    const NAME: &'static str = "balance";
    const ABBREVIATIONS: &'static [(&'static str, &'static str)] = &[("rr", "round_robin")];
    const SCRIPTED: Option<&'static ScriptSupport<dyn Balancer>> =
        Some(&crate::script::balance::SCRIPTED);
    const SMALL_TABLE: &'static [Entry<dyn Balancer>] = &[
        round_robin::ENTRY,
        random::ENTRY,
        weighted_random::ENTRY,
        smooth_weighted_round_robin::ENTRY,
        least_connections::ENTRY,
    ];
    const TABLE: &'static [Entry<dyn Balancer>] = &[
        round_robin::ENTRY,
        random::ENTRY,
        weighted_random::ENTRY,
        smooth_weighted_round_robin::ENTRY,
        least_connections::ENTRY,
        greedy::ENTRY,
        geo::ENTRY,
        lvs_weighted_round_robin::ENTRY,
        power_of_d_choices::ENTRY,
        peak_ewma::ENTRY,
        weighted_least_request::ENTRY,
        modulo_hash::ENTRY,
        ketama::ENTRY,
        ring_hash::ENTRY,
        bounded_load::ENTRY,
        maglev::ENTRY,
        rendezvous::ENTRY,
        jump_hash::ENTRY,
        geoproximity::ENTRY,
        locality_weighted::ENTRY,
        priority_failover::ENTRY,
        bandit::ENTRY,
    ];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_balancer_added_at_the_end_of_the_table_gets_current_backlogs() {
        assert!(may_read_backlog(Balance::TABLE.len()));
    }
}
