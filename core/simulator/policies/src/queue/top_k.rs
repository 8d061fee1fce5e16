//! Top-k selection from a queue that lists its tasks in any order: one pass, pruning to k tasks
//! whenever more than 2k are kept.

use super::Item;
use switchyard_base::order::{QueueKey, Sort as _};

/// A function that visits waiting tasks until one satisfies a predicate, like
/// [`super::QueueDiscipline::any`].
type VisitTasks<'a> = &'a dyn Fn(&mut dyn FnMut(&Item) -> bool) -> bool;

/// Returns the first `count` tasks, ordered by key, arrival and ID.
pub(super) fn smallest_by_key(
    count: usize,
    key: &dyn Fn(&Item) -> i64,
    visit_tasks: VisitTasks,
) -> Vec<Item> {
    let prune = |best: &mut Vec<(QueueKey, Item)>| {
        best.order_by_key(|(sort_key, _)| *sort_key);
        best.truncate(count);
        best.last().map(|(sort_key, _)| *sort_key)
    };
    let mut best = Vec::new();
    let mut cutoff = None;
    visit_tasks(&mut |item| {
        let sort_key = (key(item), item.arrival, item.task);
        if cutoff.is_none_or(|cutoff| sort_key < cutoff) {
            best.push((sort_key, *item));
            if best.len() > 2 * count {
                cutoff = prune(&mut best);
            }
        }
        false
    });
    prune(&mut best);
    best.into_iter().map(|(_, item)| item).collect()
}

#[cfg(test)]
mod tests {
    use crate::queue::worker_harness::{parse_policy, queue_item};
    use crate::queue::{EnqueueReason, Item, Queue};
    use switchyard_base::clock::Time;
    use switchyard_base::ids::TaskId;
    use switchyard_base::policy::Family;
    use switchyard_base::rng::Rng;

    #[test]
    fn first_matches_the_sorted_queue_for_every_discipline() {
        for entry in Queue::TABLE {
            let mut queue = parse_policy(entry.key).build();
            let mut rng = Rng::stream(1, "window");
            for step in 0..150_u32 {
                let now = Time(10 + u64::from(step / 4));
                // Some tasks come back after they ran: they arrived before others that were queued
                // at the same moment.
                let arrival = now.0 - if step % 37 == 5 { 3 } else { 0 };
                let new_item = Item {
                    queued: now,
                    ..queue_item(step, arrival, 1 + rng.below(5), rng.below(3) as i32)
                };
                queue.enqueue(now, new_item, EnqueueReason::Arrived);
                match rng.below(4) {
                    0 => drop(queue.dequeue(now)),
                    1 => drop(queue.remove(TaskId(step.saturating_sub(rng.below(9) as u32)))),
                    _ => {}
                }

                let mut expected = Vec::new();
                queue.for_each(&mut |item| expected.push(*item));
                expected.sort_by_key(|item| (queue.key(now, item), item.arrival, item.task));
                expected.truncate(1 + rng.below(12) as usize);
                assert_eq!(
                    queue.first(now, expected.len()),
                    expected,
                    "{} at turn {step}",
                    entry.key
                );
            }
        }
    }
}
