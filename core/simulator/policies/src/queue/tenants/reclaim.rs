//! Reclaiming of borrowed shares: the running tasks that are preempted for the first task of a
//! tenant.
//!
//! A task is preempted only if its tenant has a larger share than the waiting tenant will have, and
//! at least as large a share without the task. This is Kueue's fair-sharing strategy
//! `LessThanOrEqualToFinalShare`, which ensures that a preemption is never reversed by another.
//! Victims come from the largest share first, most recently started task first. A second pass, in
//! reverse order, spares every unnecessary victim. The machine with the fewest victims is chosen,
//! and ties go to the one whose first victim has the largest share.

use super::{Amounts, Share, TenantQueues, add_amounts};
use crate::queue::{Cluster, Item, Machine, PlacedTask};

impl TenantQueues {
    /// Returns the indices in `cluster.held` (the tasks that hold resources) of the tasks to
    /// preempt for `head`, or `None` if it cannot reclaim enough.
    pub(super) fn victims(&self, head: &Item, cluster: &Cluster) -> Option<Vec<usize>> {
        let tenant = head.tenant.index();
        // The tenant's share with the resources that it holds, plus those of `head`.
        let final_share = self
            .share_with(tenant, &add_amounts(&self.tenants[tenant].held, &head.demand.amounts()));
        let share = |held: &PlacedTask| self.share(&held.item);

        let node_count = cluster.machines.iter().map(|machine| machine.node.index() + 1).max()?;
        let mut by_node = vec![Vec::new(); node_count];
        for (index, held) in cluster.held.iter().enumerate() {
            if final_share.is_less_than(&share(held)) {
                by_node[held.node.index()].push(index);
            }
        }

        let mut best: Option<Vec<usize>> = None;
        for machine in cluster.machines.iter().filter(|machine| machine.up) {
            let candidates = std::mem::take(&mut by_node[machine.node.index()]);
            let Some(victims) =
                self.victims_on_machine(machine, candidates, (head, final_share), cluster.held)
            else {
                continue;
            };
            let is_better = |best: &Vec<usize>| {
                if victims.len() == best.len() {
                    share(&cluster.held[best[0]]).is_less_than(&share(&cluster.held[victims[0]]))
                } else {
                    victims.len() < best.len()
                }
            };
            if !victims.is_empty() && best.as_ref().is_none_or(is_better) {
                best = Some(victims);
            }
        }
        best
    }

    /// Returns the `candidates` to preempt so that `head` fits on `machine`. `final_share` is the
    /// share that its tenant will then have.
    fn victims_on_machine(
        &self,
        machine: &Machine,
        mut candidates: Vec<usize>,
        (head, final_share): (&Item, Share),
        held: &[PlacedTask],
    ) -> Option<Vec<usize>> {
        let mut free = machine.free;
        let mut victims = Vec::new();
        while !free.fits(&head.demand) {
            let mut next: Option<(usize, Share)> = None;
            // The candidates are in dispatch order, so this visits the newest first.
            for (position, &index) in candidates.iter().enumerate().rev() {
                let item = &held[index].item;
                let tenant = item.tenant.index();
                let preempted = victims
                    .iter()
                    .map(|&index: &usize| &held[index].item)
                    .filter(|victim| victim.tenant == item.tenant);
                let holdings = preempted.fold(self.tenants[tenant].held, |holdings, victim| {
                    subtract_demand(&holdings, victim)
                });
                let share = self.share_with(tenant, &holdings);
                let share_after = self.share_with(tenant, &subtract_demand(&holdings, item));

                // If the victim's tenant ended up tied with the waiting one, it could win the freed
                // capacity back.
                let keeps_enough = !share_after.is_less_than(&final_share)
                    && self.share(head).is_less_than(&share_after);
                if keeps_enough && next.is_none_or(|(_, max_share)| max_share.is_less_than(&share))
                {
                    next = Some((position, share));
                }
            }

            let (position, _) = next?;
            let index = candidates.remove(position);
            free.release(&held[index].item.demand);
            victims.push(index);
        }

        // A later victim may have freed so much that an earlier one can be spared.
        for position in (0..victims.len()).rev() {
            let mut free_if_spared = free;
            free_if_spared.reserve(&held[victims[position]].item.demand);
            if free_if_spared.fits(&head.demand) {
                free = free_if_spared;
                victims.remove(position);
            }
        }
        Some(victims)
    }
}

fn subtract_demand(held: &Amounts, item: &Item) -> Amounts {
    let demand: Amounts = item.demand.amounts();
    [0, 1, 2].map(|resource| held[resource] - demand[resource])
}
