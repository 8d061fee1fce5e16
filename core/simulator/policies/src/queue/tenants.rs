//! Fair sharing among tenants: one first-come, first-served queue per tenant, and the resources
//! that each tenant holds.
//!
//! The tenant with the smallest share goes first, and ties go to the lower index. A tenant whose
//! first task fits on no machine is skipped. So a tenant with large tasks may wait while small ones
//! come and go, and a late tenant waits for tasks to end. With [`RECLAIM`], running tasks chosen by
//! [`reclaim`] are preempted for it instead. Each policy defines how a share is computed.

mod reclaim;

use super::task_deque::TaskDeque;
use super::{Cluster, EnqueueReason, Item, Machine, PlacedTask, QueueDiscipline, QueueMemory};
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
        u128::from(self.numerator) * other.denominator
            < u128::from(other.numerator) * self.denominator
    }

    pub fn thousandths(&self) -> i64 {
        i64::try_from(u128::from(self.numerator) * 1_000 / self.denominator).unwrap_or(i64::MAX)
    }
}

/// A function that returns the unweighted share of a tenant that holds `held` out of the cluster's
/// `total`.
pub(super) type ShareOf = fn(held: &Amounts, total: &Amounts) -> Share;

#[derive(Clone)]
pub(super) struct TenantQueues {
    share_of: ShareOf,
    weighted: bool,
    reclaims: bool,
    /// The state of each tenant, by tenant index.
    tenants: Vec<Tenant>,
    waiting_count: usize,
    machines: Vec<Machine>,
    total: Amounts,
    /// Index of the tenant whose first task runs next.
    next: Option<usize>,
    /// The tasks that must be preempted first. Nothing is dispatched until then, since it could
    /// take the capacity that they free.
    victims: Vec<PlacedTask>,
}

#[derive(Clone, Default)]
struct Tenant {
    queue: TaskDeque,
    held: Amounts,
    /// Weight of the tenant's most recently arrived task; 0 until one is known.
    weight: u32,
}

impl TenantQueues {
    /// Creates the discipline. `values` must include the parameters `weighted` and [`RECLAIM`].
    pub(super) fn boxed(share_of: ShareOf, values: KeyedValues<'_>) -> Box<dyn QueueDiscipline> {
        Box::new(Self {
            share_of,
            weighted: values.flag("weighted"),
            reclaims: values.flag("reclaim"),
            tenants: Vec::new(),
            waiting_count: 0,
            machines: Vec::new(),
            total: [0; 3],
            next: None,
            victims: Vec::new(),
        })
    }

    fn tenant(&mut self, item: &Item) -> &mut Tenant {
        let index = item.tenant.index();
        if self.tenants.len() <= index {
            self.tenants.resize(index + 1, Tenant::default());
        }
        &mut self.tenants[index]
    }

    /// Returns the share of the task's tenant, divided by the task's weight if `weighted` is set.
    /// With reclaiming, the tenant's single weight is used instead; otherwise two tenants could
    /// preempt each other for ever.
    fn share(&self, item: &Item) -> Share {
        let tenant = self.tenants.get(item.tenant.index());
        let weight = match tenant {
            Some(tenant) if self.reclaims => tenant.weight,
            _ => item.weight,
        };
        self.weighted_share(tenant.map_or(&[0; 3], |tenant| &tenant.held), weight)
    }

    /// Returns the weighted share that `tenant` would have if it held `held`.
    fn share_with(&self, tenant: usize, held: &Amounts) -> Share {
        self.weighted_share(held, self.tenants[tenant].weight)
    }

    fn weighted_share(&self, held: &Amounts, weight: u32) -> Share {
        let Share { numerator, denominator } = (self.share_of)(held, &self.total);
        Share {
            numerator,
            denominator: denominator * u128::from(if self.weighted { weight.max(1) } else { 1 }),
        }
    }

    /// Returns the tasks to preempt for the tenant with the smallest share that can reclaim, if
    /// that tenant ranks before `self.next`.
    fn reclaim_victims(&self, cluster: &Cluster) -> Vec<PlacedTask> {
        let heads = self.tenants.iter().filter_map(|tenant| tenant.queue.front());
        let mut heads: Vec<_> = heads.map(|head| (self.share(head), head)).collect();
        heads.order_by(|(a, _), (b, _)| b.is_less_than(a).cmp(&a.is_less_than(b)));
        let mut passed_over =
            heads.iter().take_while(|(_, head)| Some(head.tenant.index()) != self.next);
        let indices =
            passed_over.find_map(|(_, head)| self.victims(head, cluster)).unwrap_or_default();
        indices.into_iter().map(|index| cluster.held[index]).collect()
    }

    fn choose_tenant(&self) -> Option<usize> {
        let fits = |item: &Item| {
            self.machines.iter().any(|machine| machine.up && machine.free.fits(&item.demand))
        };
        let mut best: Option<(usize, Share)> = None;
        for (index, tenant) in self.tenants.iter().enumerate() {
            let Some(first) = tenant.queue.front().filter(|first| fits(first)) else { continue };
            let share = self.share(first);
            if best.is_none_or(|(_, min_share)| share.is_less_than(&min_share)) {
                best = Some((index, share));
            }
        }
        best.map(|(index, _)| index)
    }
}

impl QueueDiscipline for TenantQueues {
    fn enqueue(&mut self, _now: Time, item: Item, reason: EnqueueReason) {
        self.waiting_count += 1;
        let was_reclaimed = self.reclaims && reason == EnqueueReason::Preempted;
        let tenant = self.tenant(&item);
        if reason == EnqueueReason::Arrived || tenant.weight == 0 {
            tenant.weight = item.weight;
        }
        if was_reclaimed { tenant.queue.push_front(item) } else { tenant.queue.push_back(item) }
    }

    fn peek(&mut self, _now: Time) -> Option<&Item> {
        self.tenants[self.next?].queue.front()
    }

    fn dequeue(&mut self, _now: Time) -> Option<Item> {
        let item = self.tenants[self.next.take()?].queue.pop_front()?;
        self.waiting_count -= 1;
        Some(item)
    }

    fn find(&mut self, task: TaskId) -> Option<Item> {
        self.tenants.iter_mut().find_map(|tenant| tenant.queue.find(task))
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.next = None;
        let item = self.tenants.iter_mut().find_map(|tenant| tenant.queue.remove(task))?;
        self.waiting_count -= 1;
        Some(item)
    }

    fn len(&self) -> usize {
        self.waiting_count
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.tenants.iter().flat_map(|tenant| tenant.queue.iter()).any(predicate)
    }

    /// Returns the share of the task's tenant in thousandths, as of the last [`Self::watch`].
    fn key(&self, _now: Time, item: &Item) -> i64 {
        self.share(item).thousandths()
    }

    /// Returns true, because the order depends on the machines and their running tasks.
    fn watches(&self) -> bool {
        true
    }

    /// Recomputes each tenant's resources from the tasks placed in `cluster`, and chooses the next
    /// tenant.
    fn watch(&mut self, _now: Time, cluster: &Cluster) {
        for tenant in &mut self.tenants {
            tenant.held = [0; 3];
        }
        // The newest task goes first, because it sets the weight of an unknown tenant.
        for placed in cluster.held.iter().rev() {
            let amounts = placed.item.demand.amounts();
            let tenant = self.tenant(&placed.item);
            tenant.held = add_amounts(&tenant.held, &amounts);
            if tenant.weight == 0 {
                tenant.weight = placed.item.weight;
            }
        }

        let up = cluster.machines.iter().filter(|machine| machine.up);
        self.total =
            up.fold([0; 3], |total, machine| add_amounts(&total, &machine.capacity.amounts()));
        self.machines.clear();
        self.machines.extend_from_slice(cluster.machines);

        self.next = self.choose_tenant();
        if self.reclaims {
            self.victims = self.reclaim_victims(cluster);
            if !self.victims.is_empty() {
                self.next = None;
            }
        }
    }

    /// Marks this as one worker's local queue, which reclaims nothing.
    fn set_local(&mut self) {
        self.reclaims = false;
    }

    fn reclaimed(&self) -> &[PlacedTask] {
        &self.victims
    }

    fn memory(&self) -> QueueMemory {
        // Only reclaiming uses the weights of the tenants.
        if self.reclaims && self.weighted { QueueMemory::State } else { QueueMemory::Sequence }
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

fn add_amounts(a: &Amounts, b: &Amounts) -> Amounts {
    [a[0] + b[0], a[1] + b[1], a[2] + b[2]]
}
