//! Computes the owner of each key: the node to which a new instance of the current balancer sends
//! it when all nodes are idle.

use super::owners::{
    AssignmentMethod, ITEMS_MAX, ItemState, Owners, RingItem, collect_ring_points,
};
use crate::frame::Frame;
use crate::pictures::balance::workers::is_ejected;
use crate::text::Text;
use crate::timeline::periods::Condition;
use std::cell::RefCell;
use std::rc::Rc;
use switchyard_api::balance::{BalancePolicy, Context, Key, NodeState, Request};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::{NodeId, RegionId, Resources, TaskId};
use switchyard_api::policy_internals::RingLayout;
use switchyard_api::rng::Rng;
use switchyard_api::view::{Health, WorkerView};

/// The balancers that hash.
pub const HASHING_BALANCERS: [&str; 7] =
    ["modulo_hash", "ketama", "ring_hash", "jump_hash", "maglev", "rendezvous", "bounded_load"];

/// Everything that the owners depend on.
#[derive(PartialEq)]
struct OwnersQuery {
    policy: BalancePolicy,
    keys: u32,
    /// The nodes before the last membership change, and now.
    nodes: [Vec<NodeState>; 2],
}

thread_local! {
    /// The last two results, one for each of two compared runs. Filling a Maglev table takes longer
    /// than one animation frame.
    static CACHE: RefCell<Vec<(OwnersQuery, Rc<Owners>)>> = const { RefCell::new(Vec::new()) };
}

pub fn owners(frame: &Frame) -> Option<Rc<Owners>> {
    let view = &frame.view.balance_policy;
    if !HASHING_BALANCERS.contains(&view.key) {
        return None;
    }

    let mut policy = BalancePolicy::new(view.key)?;
    for (key, value) in &view.params {
        policy.set(key, value.clone()).ok()?;
    }

    let keys = frame
        .session()
        .model()
        .sources()
        .filter_map(|source| Some(source.keys().as_ref()?.count))
        .max()?;
    // The keys of a source that names only some nodes are not spread over all workers.
    let workers = &frame.view.workers;
    let session = frame.session();
    if session.model().sources().any(|it| it.keys().is_some() && !it.tier().nodes.is_empty())
        && frame.world().clients().any(|group| (1..workers.len()).contains(&group.nodes().len()))
    {
        return None;
    }

    let mut memberships: Vec<_> = workers.iter().map(|it| Membership::new(frame, it)).collect();
    let now = node_states(workers, &memberships);
    now.iter().find(|node| node.eligible)?;
    undo_last_change(frame, &mut memberships);
    let mut before = node_states(workers, &memberships);
    if !before.iter().any(|node| node.eligible) {
        before.clone_from(&now);
    }
    let query = OwnersQuery { policy, keys, nodes: [before, now] };

    CACHE.with_borrow_mut(|cache| {
        if let Some((_, cached)) = cache.iter().find(|(cached_query, _)| *cached_query == query) {
            return Some(Rc::clone(cached));
        }
        let owners = Rc::new(query.compute_owners()?);
        cache.truncate(1);
        cache.insert(0, (query, Rc::clone(&owners)));
        Some(owners)
    })
}

/// The reasons for which a node may own no keys.
struct Membership {
    is_absent: bool,
    is_suspected: bool,
    is_cordoned: bool,
    is_ejected: bool,
}

impl Membership {
    fn new(frame: &Frame, worker: &WorkerView) -> Self {
        Self {
            is_absent: worker.health == Health::Removed,
            is_suspected: worker.suspected,
            is_cordoned: worker.cordoned,
            is_ejected: is_ejected(frame, worker.id),
        }
    }

    /// Records whether `condition` holds.
    fn set(&mut self, condition: Condition, holds: bool) {
        match condition {
            Condition::Added => self.is_absent = !holds,
            Condition::Removed => self.is_absent = holds,
            Condition::DeclaredDead { .. } => self.is_suspected = holds,
            Condition::Cordoned => self.is_cordoned = holds,
            Condition::Ejected => self.is_ejected = holds,
            _ => {}
        }
    }
}

fn node_states(workers: &[WorkerView], memberships: &[Membership]) -> Vec<NodeState> {
    let states = workers.iter().zip(memberships).map(|(worker, it)| {
        let up = !(it.is_absent || it.is_suspected || it.is_cordoned || it.is_ejected);
        NodeState {
            removed: it.is_absent,
            up,
            eligible: up,
            ..NodeState::idle(worker.id, worker.name.as_str(), worker.weight)
        }
    });
    states.collect()
}

/// Sets `memberships` back to the time just before the last instant at which any of them changed.
fn undo_last_change(frame: &Frame, memberships: &mut [Membership]) {
    use Condition::{Added, Cordoned, DeclaredDead, Ejected, Removed};
    let periods = || {
        frame.periods().filter(|period| {
            matches!(period.condition, Added | Removed | DeclaredDead { .. } | Cordoned | Ejected)
        })
    };
    let Some(changed_at) = periods().map(|period| period.to.unwrap_or(period.from)).max() else {
        return;
    };
    // A later balancer cannot tell which keys the change moved.
    if frame.periods().any(|it| it.condition == Condition::BalancerSet && it.from > changed_at) {
        return;
    }

    for period in periods().rev() {
        let Some(membership) = period.node.and_then(|node| memberships.get_mut(node.index()))
        else {
            continue;
        };
        if period.from == changed_at {
            membership.set(period.condition, false);
        } else if period.to == Some(changed_at) {
            membership.set(period.condition, true);
        }
    }
}

impl OwnersQuery {
    fn compute_owners(&self) -> Option<Owners> {
        let Self { policy, keys, nodes } = self;
        // Limit the number of keys, because rendezvous hashing hashes every key with every node.
        let count = (*keys).min((60_000 / nodes[1].len()).clamp(50, ITEMS_MAX) as u32);
        // Compare with modulo hashing, or with Ketama if the policy is modulo hashing itself.
        let other = BalancePolicy::new(
            HASHING_BALANCERS[usize::from(policy.key() == HASHING_BALANCERS[0])],
        )?;
        let [[from, to], [other_from, other_to]] = [policy, &other]
            .map(|policy| nodes.each_ref().map(|nodes| picks(policy, nodes, count)));

        let circles = nodes.each_ref().map(|nodes| RingLayout::from_policy(policy, nodes));
        let to_item = |(number, (from, to))| {
            let position = circles[1]
                .as_ref()
                .map_or(0.0, |circle| circle.key_position(Key::Numbered(number)));
            RingItem { number, position, from, to, state: ItemState::Present }
        };
        let on_ring = |side: usize| {
            let ring_points = circles[side].iter().flat_map(RingLayout::points);
            collect_ring_points(ring_points.filter(|(_, node)| nodes[side][node.index()].eligible))
        };

        Some(Owners {
            method: AssignmentMethod::Balancer(policy.clone()),
            alternative: (
                AssignmentMethod::Balancer(other),
                other_from.iter().zip(&other_to).map(|(a, b)| a != b).collect(),
            ),
            items: (0..).zip(from.into_iter().zip(to)).map(to_item).collect(),
            total: *keys as usize,
            item_noun: Text::RingKeys,
            members: nodes.each_ref().map(|states| {
                states.iter().filter(|node| node.eligible).map(|node| node.id).collect()
            }),
            points: [0, 1].map(on_ring),
            transfers: Vec::new(),
        })
    }
}

/// Returns the node that `policy` picks for each of the first `count` keys.
fn picks(policy: &BalancePolicy, nodes: &[NodeState], count: u32) -> Vec<NodeId> {
    let mut balancer = policy.build();
    let rng = &mut Rng::from_key(0, [0, 0]);
    let mut cx = Context {
        now: Time::ZERO,
        rng,
        distance: &|_, _| Duration::ZERO,
        kilometres: &|_, _| None,
        // The candidates' scores are not recorded.
        candidates: None,
    };
    let request = |number| Request {
        task: TaskId(0),
        // The task is not part of a task graph.
        vertex: None,
        work: Duration::ZERO,
        key: Key::Numbered(number),
        region: RegionId(0),
        demand: Resources::default(),
        weight: 1,
    };
    (0..count)
        .map(|number| balancer.pick(&mut cx, &request(number), nodes).unwrap_or_default())
        .collect()
}
