//! Queues of tenants that share the machines: one queue each, first come, first served, and who holds what.
//!
//! The tenant with the smallest share goes first, ties to the lower index. A tenant whose first task fits on no machine now
//! is passed over, and the others go on. So a tenant of large tasks may wait while small ones come and go, and one that comes
//! late waits for tasks to end. With [`RECLAIM`] running tasks make way for it instead, as [`reclaim`] chooses them. What counts
//! as a share is the leaf's to say.

mod reclaim;

use super::{Cluster, EnqueueReason, Held, Item, Machine, QueueDiscipline};
use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{KeyedValues, Param, ParamKind};

pub(super) const RECLAIM: Param = Param {
    key: "reclaim",
    help: "Whether a tenant below its share preempts tasks of tenants above theirs.",
    kind: ParamKind::Flag { default: false },
};

/// Processors, memory and disk, in thousandths.
pub(super) type Amounts = [u64; 3];

/// A fraction; the denominator is above 0.
#[derive(Clone, Copy, Debug)]
pub(super) struct Share {
    pub numerator: u64,
    pub denominator: u128,
}

impl Share {
    fn is_less_than(&self, other: &Self) -> bool {
        u128::from(self.numerator) * other.denominator < u128::from(other.numerator) * self.denominator
    }

    pub fn thousandths(&self) -> i64 {
        i64::try_from(u128::from(self.numerator) * 1_000 / self.denominator).unwrap_or(i64::MAX)
    }
}

/// The share of a tenant that holds `held` of machines that have `total` together, before its weight counts.
pub(super) type ShareOf = fn(held: &Amounts, total: &Amounts) -> Share;

#[derive(Clone)]
pub(super) struct TenantQueues {
    share_of: ShareOf,
    weighted: bool,
    reclaims: bool,
    /// By tenant.
    tenants: Vec<Tenant>,
    waiting: usize,
    machines: Vec<Machine>,
    total: Amounts,
    /// Whose first task runs next.
    next: Option<usize>,
    /// The tasks that have to make way first. Until they have, nothing is given out: it would take the room that they leave.
    victims: Vec<Held>,
}

#[derive(Clone, Default)]
struct Tenant {
    queue: VecDeque<Item>,
    held: Amounts,
    /// That of the task that arrived last; 0 until one is known.
    weight: u32,
}

impl TenantQueues {
    /// `values` are those of a leaf's parameters: `weighted` and [`RECLAIM`].
    pub(super) fn boxed(share_of: ShareOf, values: KeyedValues<'_>) -> Box<dyn QueueDiscipline> {
        Box::new(Self {
            share_of,
            weighted: values.flag("weighted"),
            reclaims: values.flag("reclaim"),
            tenants: Vec::new(),
            waiting: 0,
            machines: Vec::new(),
            total: [0; 3],
            next: None,
            victims: Vec::new(),
        })
    }

    fn tenant(&mut self, item: &Item) -> &mut Tenant {
        let place = item.tenant.index();
        if self.tenants.len() <= place {
            self.tenants.resize(place + 1, Tenant::default());
        }
        &mut self.tenants[place]
    }

    /// The share of the tenant of a task, over the task's weight. Where shares are taken back a tenant has one weight: with
    /// several, two tenants could take the same room from each other for ever.
    fn share(&self, item: &Item) -> Share {
        let tenant = self.tenants.get(item.tenant.index());
        let weight = tenant.filter(|_| self.reclaims).map_or(item.weight, |tenant| tenant.weight);
        self.weigh(tenant.map_or(&[0; 3], |tenant| &tenant.held), weight)
    }

    /// The share that a tenant would have with so much.
    fn share_with(&self, tenant: usize, held: &Amounts) -> Share {
        self.weigh(held, self.tenants[tenant].weight)
    }

    fn weigh(&self, held: &Amounts, weight: u32) -> Share {
        let Share { numerator, denominator } = (self.share_of)(held, &self.total);
        Share { numerator, denominator: denominator * u128::from(if self.weighted { weight.max(1) } else { 1 }) }
    }

    /// The tasks that make way for the tenant with the smallest share that has a claim, if it goes before the chosen one.
    fn reclaim_victims(&self, cluster: &Cluster) -> Vec<Held> {
        let heads = self.tenants.iter().filter_map(|tenant| tenant.queue.front());
        let mut heads: Vec<_> = heads.map(|head| (self.share(head), head)).collect();
        heads.order_by(|(a, _), (b, _)| b.is_less_than(a).cmp(&a.is_less_than(b)));
        let mut before = heads.iter().take_while(|(_, head)| Some(head.tenant.index()) != self.next);
        let places = before.find_map(|(_, head)| self.victims(head, cluster)).unwrap_or_default();
        places.into_iter().map(|place| cluster.held[place]).collect()
    }

    fn choose(&self) -> Option<usize> {
        let fits = |item: &Item| self.machines.iter().any(|machine| machine.up && machine.free.fits(&item.demand));
        let mut best: Option<(usize, Share)> = None;
        for (place, tenant) in self.tenants.iter().enumerate() {
            let Some(first) = tenant.queue.front().filter(|first| fits(first)) else { continue };
            let share = self.share(first);
            if best.is_none_or(|(_, least)| share.is_less_than(&least)) {
                best = Some((place, share));
            }
        }
        best.map(|(place, _)| place)
    }
}

impl QueueDiscipline for TenantQueues {
    fn enqueue(&mut self, _now: Time, item: Item, reason: EnqueueReason) {
        self.waiting += 1;
        let made_way = self.reclaims && reason == EnqueueReason::Preempted;
        let tenant = self.tenant(&item);
        if reason == EnqueueReason::Arrived || tenant.weight == 0 {
            tenant.weight = item.weight;
        }
        if made_way { tenant.queue.push_front(item) } else { tenant.queue.push_back(item) }
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.tenants[self.next?].queue.front()
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let item = self.tenants[self.next.take()?].queue.pop_front()?;
        self.waiting -= 1;
        Some(item)
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.next = None;
        for tenant in &mut self.tenants {
            if let Some(place) = tenant.queue.iter().position(|item| item.task == task) {
                self.waiting -= 1;
                return tenant.queue.remove(place);
            }
        }
        None
    }

    fn len(&self) -> usize {
        self.waiting
    }

    fn any(&self, is: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.tenants.iter().flat_map(|tenant| &tenant.queue).any(is)
    }

    /// The share of the task's tenant, in thousandths, as of the last look.
    fn key(&self, _now: Time, item: &Item) -> i64 {
        self.share(item).thousandths()
    }

    fn watches(&self) -> bool {
        true
    }

    fn watch(&mut self, _now: Time, cluster: &Cluster) {
        self.tenants.iter_mut().for_each(|tenant| tenant.held = [0; 3]);
        for held in cluster.held {
            let amounts = held.item.demand.amounts();
            let tenant = self.tenant(&held.item);
            tenant.held = add(&tenant.held, &amounts);
            if tenant.weight == 0 {
                tenant.weight = held.item.weight;
            }
        }
        let up = cluster.machines.iter().filter(|machine| machine.up);
        self.total = up.fold([0; 3], |total, machine| add(&total, &machine.capacity.amounts()));
        self.machines.clear();
        self.machines.extend_from_slice(cluster.machines);
        self.next = self.choose();
        if self.reclaims {
            self.victims = self.reclaim_victims(cluster);
            self.next = self.next.filter(|_| self.victims.is_empty());
        }
    }

    fn set_local(&mut self) {
        self.reclaims = false;
    }

    fn reclaimed(&self) -> &[Held] {
        &self.victims
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

fn add(a: &Amounts, b: &Amounts) -> Amounts {
    [a[0] + b[0], a[1] + b[1], a[2] + b[2]]
}
