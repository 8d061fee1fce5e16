//! Tests of removing tasks from long queues, against the standard collections.

use super::task_deque::{End, TaskDeque};
use super::task_heap::{HeapEntry, TaskHeap};
use super::worker_harness::{parse_policy, queue_item};
use super::{EnqueueReason, Item, Queue};
use std::collections::{BinaryHeap, VecDeque};
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;

/// Returns random steps, each with an item, whether to add it, and a choice among 4 operations. The
/// queue grows and drains in turn, and tasks repeat.
fn steps() -> impl Iterator<Item = (Item, bool, u64)> {
    let mut rng = Rng::stream(1, "removal");
    (0..20_000).map(move |step| {
        let item = queue_item(rng.below(200) as u32, step, 1 + rng.below(50), 0);
        let adds_in_ten = if step % 2_000 < 600 { 6 } else { 1 };
        (item, rng.below(10) < adds_in_ten, rng.below(4))
    })
}

#[test]
fn the_deque_behaves_like_the_standard_one() {
    let mut deque = TaskDeque::default();
    let mut model = VecDeque::<Item>::new();
    for (item, adds, choice) in steps() {
        let first = model.iter().position(|other| other.task == item.task);
        let last = model.iter().rposition(|other| other.task == item.task);
        match (adds, choice) {
            (true, 0) => {
                deque.push_front(item);
                model.push_front(item);
            }
            (true, _) => {
                deque.push_back(item);
                model.push_back(item);
            }
            (_, 0) => assert_eq!(deque.pop_front(), model.pop_front()),
            (_, 1) => assert_eq!(deque.pop_back(), model.pop_back()),
            (_, 2) => assert_eq!(deque.remove(item.task), first.and_then(|at| model.remove(at))),
            _ => assert_eq!(
                deque.remove_nearest(End::Back, item.task),
                last.and_then(|at| model.remove(at))
            ),
        }
        assert!(deque.iter().eq(&model), "{item:?}");
        assert!(deque.iter_from_back().eq(model.iter().rev()), "{item:?}");
        assert_eq!([deque.front(), deque.back()], [model.front(), model.back()]);
    }
}

#[test]
fn the_heap_has_the_layout_of_the_standard_one() {
    let mut heap = TaskHeap::<i64>::default();
    let mut model = BinaryHeap::<HeapEntry>::new();
    for (item, adds, choice) in steps() {
        if adds {
            let key = item.work.0 as i64;
            heap.push(key, 0, item);
            model.push(HeapEntry { key, tie_breaker: 0, item });
        } else if choice < 2 {
            assert_eq!(heap.pop(), model.pop().map(|entry| entry.item));
        } else {
            let mut entries = model.into_vec();
            let index = entries.iter().position(|entry| entry.item.task == item.task);
            assert_eq!(heap.remove(item.task), index.map(|index| entries.swap_remove(index).item));
            model = entries.into();
        }
        let items = heap.iter().map(|entry| entry.item);
        assert!(items.eq(model.iter().map(|entry| entry.item)), "{item:?}");
    }
}

#[test]
fn every_discipline_finds_a_task_until_it_is_removed() {
    let aging = r#"{"priority": {"aging_interval": "1s"}}"#;
    for policy in Queue::TABLE.iter().map(|entry| entry.key).chain([aging]) {
        let mut queue = parse_policy(policy).build();
        let mut rng = Rng::stream(1, policy);
        let mut waiting = Vec::new();
        for id in 0..600 {
            queue.enqueue(Time(0), queue_item(id, 0, 1 + rng.below(50), 0), EnqueueReason::Arrived);
            waiting.push(TaskId(id));
            if id % 2 == 1 {
                let task = waiting.swap_remove(rng.below(waiting.len() as u64) as usize);
                assert_eq!(queue.find(task).map(|item| item.task), Some(task), "{policy}");
                assert_eq!(queue.remove(task).map(|item| item.task), Some(task), "{policy}");
                assert_eq!(queue.find(task), None, "{policy}");
            }
        }
        assert_eq!(queue.len(), waiting.len(), "{policy}");
    }
}
