//! Reclaiming of borrowed shares: the running tasks that are preempted for the first task of a tenant.
//!
//! A task is taken only from a tenant that has more than the waiting one will have, and at least as much when the task is
//! gone: Kueue's fair-sharing strategy `LessThanOrEqualToFinalShare`. So what was taken back is never taken back again. The
//! largest share gives first, and of its tasks the one that started last. Then, backwards, each task that need not go stays.
//! The machine on which the fewest go is chosen; on ties, that of the largest share.

use super::{Amounts, Share, TenantQueues, add};
use crate::queue::{Cluster, Held, Item, Machine};

impl TenantQueues {
    /// The places in `cluster.held` of the tasks that make way for `head`; `None` when it has no claim to enough.
    pub(super) fn victims(&self, head: &Item, cluster: &Cluster) -> Option<Vec<usize>> {
        let tenant = head.tenant.index();
        let claim = self.share_with(tenant, &add(&self.tenants[tenant].held, &head.demand.amounts()));
        let share = |held: &Held| self.share(&held.item);
        let mut by_node = vec![Vec::new(); cluster.machines.iter().map(|it| it.node.index() + 1).max()?];
        for (place, held) in cluster.held.iter().enumerate().filter(|(_, held)| claim.is_less_than(&share(held))) {
            by_node[held.node.index()].push(place);
        }
        let mut best: Option<Vec<usize>> = None;
        for machine in cluster.machines.iter().filter(|machine| machine.up) {
            let candidates = std::mem::take(&mut by_node[machine.node.index()]);
            let Some(taken) = self.victims_on_machine(machine, candidates, (head, claim), cluster.held) else {
                continue;
            };
            let is_better = |best: &Vec<usize>| {
                if taken.len() == best.len() {
                    share(&cluster.held[best[0]]).is_less_than(&share(&cluster.held[taken[0]]))
                } else {
                    taken.len() < best.len()
                }
            };
            if !taken.is_empty() && best.as_ref().is_none_or(is_better) {
                best = Some(taken);
            }
        }
        best
    }

    /// Those of `candidates` that make room on one machine, for a task whose tenant will have the share `claim`.
    fn victims_on_machine(
        &self,
        machine: &Machine,
        mut candidates: Vec<usize>,
        (head, claim): (&Item, Share),
        held: &[Held],
    ) -> Option<Vec<usize>> {
        let mut free = machine.free;
        let mut taken = Vec::new();
        while !free.fits(&head.demand) {
            let mut next: Option<(usize, Share)> = None;
            // Tasks stand in the order in which they were given out.
            for (at, &place) in candidates.iter().enumerate().rev() {
                let item = &held[place].item;
                let tenant = item.tenant.index();
                let gone = taken.iter().map(|&place: &usize| &held[place].item).filter(|it| it.tenant == item.tenant);
                let has = gone.fold(self.tenants[tenant].held, |has, gone| subtract_demand(&has, gone));
                let share = self.share_with(tenant, &has);
                let kept = self.share_with(tenant, &subtract_demand(&has, item));
                // With a share equal to the waiting tenant's, it could be the one that gets the room.
                let keeps_enough = !kept.is_less_than(&claim) && self.share(head).is_less_than(&kept);
                if keeps_enough && next.is_none_or(|(_, most)| most.is_less_than(&share)) {
                    next = Some((at, share));
                }
            }
            let place = candidates.remove(next?.0);
            free.give(&held[place].item.demand);
            taken.push(place);
        }
        for at in (0..taken.len()).rev() {
            let mut with_it = free;
            with_it.take(&held[taken[at]].item.demand);
            if with_it.fits(&head.demand) {
                free = with_it;
                taken.remove(at);
            }
        }
        Some(taken)
    }
}

fn subtract_demand(held: &Amounts, item: &Item) -> Amounts {
    let demand: Amounts = item.demand.amounts();
    [0, 1, 2].map(|resource| held[resource] - demand[resource])
}
