//! Top-k selection from a queue that lists its tasks in any order: one pass, keeping at most 2k tasks.

use super::Item;
use switchyard_base::order::{QueueKey, Sort as _};

/// Shows waiting tasks until one is so, as [`super::QueueDiscipline::any`] does.
type Any<'a> = &'a dyn Fn(&mut dyn FnMut(&Item) -> bool) -> bool;

/// The first `count` in the order of key, arrival and id.
pub(super) fn first(count: usize, key: &dyn Fn(&Item) -> i64, any: Any) -> Vec<Item> {
    let cut = |kept: &mut Vec<(QueueKey, Item)>| {
        kept.order_by_key(|(claim, _)| *claim);
        kept.truncate(count);
        kept.last().map(|(claim, _)| *claim)
    };
    let mut kept = Vec::new();
    let mut last = None;
    any(&mut |item| {
        let claim = (key(item), item.arrival, item.task);
        if last.is_none_or(|last| claim < last) {
            kept.push((claim, *item));
            if kept.len() > 2 * count {
                last = cut(&mut kept);
            }
        }
        false
    });
    cut(&mut kept);
    kept.into_iter().map(|(_, item)| item).collect()
}

#[cfg(test)]
mod tests {
    use crate::queue::one_worker::{item, parse_policy};
    use crate::queue::{EnqueueReason, Item, Queue};
    use switchyard_base::clock::Time;
    use switchyard_base::ids::TaskId;
    use switchyard_base::policy::Family;
    use switchyard_base::rng::Rng;

    #[test]
    fn the_first_of_every_discipline_are_those_of_the_sorted_queue() {
        for entry in Queue::TABLE {
            let mut queue = parse_policy(entry.key).build();
            let mut rng = Rng::stream(1, "window");
            for turn in 0..150_u32 {
                let now = Time(10 + u64::from(turn / 4));
                // Some tasks come back after they ran: they arrived before others that were queued at the same moment.
                let arrival = now.0 - if turn % 37 == 5 { 3 } else { 0 };
                let new = Item { queued: now, ..item(turn, arrival, 1 + rng.below(5), rng.below(3) as i32) };
                queue.enqueue(now, new, EnqueueReason::Arrived);
                match rng.below(4) {
                    0 => drop(queue.dequeue(now)),
                    1 => drop(queue.remove(TaskId(turn.saturating_sub(rng.below(9) as u32)))),
                    _ => {}
                }
                let mut all = Vec::new();
                queue.for_each(&mut |item| all.push(*item));
                all.sort_by_key(|item| (queue.key(now, item), item.arrival, item.task));
                all.truncate(1 + rng.below(12) as usize);
                assert_eq!(queue.first(now, all.len()), all, "{} at turn {turn}", entry.key);
            }
        }
    }
}
