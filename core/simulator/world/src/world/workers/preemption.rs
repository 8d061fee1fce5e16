//! Preemption: the choice of the running tasks that make room for a waiting one, which all kinds of
//! queues share, and its use on a server (a queue with its processors).

use crate::world::World;
use crate::world::network::message::ReturnReason;
use crate::world::workers::server::{Server, ServerId};
use switchyard_base::clock::Time;
use switchyard_base::ids::Resources;
use switchyard_base::order::{QueueKey, sort_descending};
use switchyard_policies::queue::{Item, QueueDiscipline};
use switchyard_trace::trace::{AnySink, CandidateVerdict, DecisionCandidate};

/// The rank of a running task, and its index in the caller's list.
pub(in crate::world) type Victim = (QueueKey, usize);

/// Returns the rank of a running task, whose progress in `item` is as of `now`.
#[inline]
pub(in crate::world) fn running_rank(
    queue: &dyn QueueDiscipline,
    mut item: Item,
    now: Time,
) -> QueueKey {
    // The discipline cannot tell a task that another one started from a waiting task.
    if item.mark == 0 && queue.ages() {
        item.queued = now;
    }
    (queue.key(now, &item), item.arrival, item.task)
}

/// Returns the tasks to preempt so that `need` fits on a node, or none if all `candidates` are not
/// enough. Both lists begin with the task that ranks last. `demand_of` returns the resources that
/// the task with an index holds.
pub(in crate::world) fn choose_victims(
    mut candidates: Vec<Victim>,
    demand_of: &dyn Fn(usize) -> Resources,
    mut free: Resources,
    need: &Resources,
) -> Vec<Victim> {
    // A placement rule may let a task wait although it fits.
    if free.fits(need) {
        return Vec::new();
    }

    let last = candidates.iter().position(|(_, index)| {
        free.release(&demand_of(*index));
        free.fits(need)
    });
    let Some(last) = last else { return Vec::new() };
    candidates.truncate(last + 1);

    // A later victim may free so much that an earlier one can be spared.
    for position in (0..last).rev() {
        let (_, index) = candidates[position];
        let mut free_if_spared = free;
        free_if_spared.reserve(&demand_of(index));
        if free_if_spared.fits(need) {
            free = free_if_spared;
            candidates.remove(position);
        }
    }
    candidates
}

impl Server {
    /// Returns the running tasks to preempt for a waiting one with `demand` and the queue key `key`.
    pub(super) fn victims(&self, demand: &Resources, key: i64, now: Time) -> Vec<Victim> {
        let mut candidates = Vec::new();
        for (index, running) in self.running.iter().enumerate() {
            let rank @ (running_key, ..) =
                running_rank(&*self.queue, self.current_item(running, now), now);
            if running_key > key {
                candidates.push((rank, index));
            }
        }
        if candidates.is_empty() {
            return candidates;
        }
        let demand_of = |index: usize| self.running[index].item.demand;
        choose_victims(sort_descending(candidates), &demand_of, self.free, demand)
    }
}

impl World {
    /// Preempts running tasks that rank behind `head`, if that frees enough capacity for it.
    /// Returns whether it did.
    #[inline(never)]
    pub(super) fn preempt(&mut self, id: ServerId, head: &Item, sink: &mut AnySink<'_>) -> bool {
        let now = self.timeline.now;
        let server = &self.workers[id];
        let head_key = server.queue.key(server.queue.comparison_time(now), head);
        let victims = server.victims(&head.demand, head_key, now);
        if victims.is_empty() {
            return false;
        }

        let rule = self.active_policies.rule_of(server);
        for ((key, _, task), _) in &victims {
            let index =
                self.workers[id].running.iter().position(|running| running.item.task == *task);
            if sink.is_enabled {
                self.timeline.decisions.candidates.push(DecisionCandidate {
                    verdict: CandidateVerdict::Chosen,
                    ..DecisionCandidate::task(head.task, head_key)
                });
                self.timeline.decisions.candidates.push(DecisionCandidate::task(*task, *key));
            }
            if let Some(index) = index {
                self.stop_task(
                    id,
                    index,
                    Some(head.task),
                    rule,
                    ReturnReason::Recalled,
                    None,
                    sink,
                );
            }
        }
        true
    }
}
