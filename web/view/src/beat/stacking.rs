//! Assigns the bars of a schedule to lanes, of which each CPU has one.
//!
//! The simulator counts the free CPUs of a worker, but does not say which of them a task holds.

use std::ops::Range;
use switchyard_api::exercise::beat::{Bar, Level, Schedule};

/// Returns the lanes of each bar of `schedule`. A task's lanes are adjacent if that is possible for
/// all tasks at once.
pub(super) fn lanes_of_bars(level: &Level, schedule: &Schedule) -> Vec<Vec<Range<usize>>> {
    let mut blocks = Vec::new();
    if stack_whole(level, &schedule.bars, &mut blocks) {
        return blocks.into_iter().map(|block| vec![block]).collect();
    }

    let mut all = Vec::<Vec<Range<usize>>>::new();
    for bar in &schedule.bars {
        let is_free = |lane: &usize| {
            let mut earlier = schedule.bars.iter().zip(&all);
            !earlier
                .any(|(other, held)| overlap(bar, other) && held.iter().any(|it| it.contains(lane)))
        };
        let mut held = Vec::<Range<usize>>::new();
        for lane in lanes_of_worker(level, bar).filter(is_free).take(level.tasks[bar.task].cpus) {
            match held.last_mut() {
                Some(last) if last.end == lane => last.end += 1,
                _ => held.push(lane..lane + 1),
            }
        }
        all.push(held);
    }
    all
}

/// Searches for adjacent lanes for each of the `bars` that `blocks` lacks, and returns whether there
/// are any.
fn stack_whole(level: &Level, bars: &[Bar], blocks: &mut Vec<Range<usize>>) -> bool {
    let Some(bar) = bars.get(blocks.len()) else { return true };
    let lanes = lanes_of_worker(level, bar);
    let height = level.tasks[bar.task].cpus;
    for first in lanes.start..=lanes.end - height {
        let collides = |(other, held): (&Bar, &Range<usize>)| {
            overlap(bar, other) && held.start < first + height && first < held.end
        };
        if !bars.iter().zip(&*blocks).any(collides) {
            blocks.push(first..first + height);
            if stack_whole(level, bars, blocks) {
                return true;
            }
            blocks.pop();
        }
    }
    false
}

fn lanes_of_worker(level: &Level, bar: &Bar) -> Range<usize> {
    bar.worker * level.cpu_count..(bar.worker + 1) * level.cpu_count
}

fn overlap(first: &Bar, second: &Bar) -> bool {
    first.start < second.end && second.start < first.end
}
