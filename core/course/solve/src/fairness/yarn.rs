//! Hadoop's `ComputeFairShares`: integer shares in proportion to weights, each between a minimum
//! and a maximum.
//!
//! A queue's share is weight × r, truncated and clamped to its minimum and maximum. The ratio r is
//! doubled from 1 until the shares reach the total, and then bisected at most 25 times. If no r
//! gives exactly the total, as for 10 over three equal queues, the smallest r found that exceeds it
//! is used. A queue with weight 0 gets its minimum, a queue with maximum 0 gets nothing, and both
//! are excluded from the search.

use super::USERS_MAX;
use crate::Problem;
use crate::answer::Answer;
use crate::json_input::JsonInput;

const ITERATIONS: usize = 25;
/// The maximum amount. Hadoop uses 64-bit integers; amounts up to this limit are exact in an `f64`.
const AMOUNT_MAX: i64 = 1_000_000_000_000;

struct Queue {
    min: i64,
    max: i64,
    weight: f64,
}

impl Queue {
    /// Returns the queue's share if it is independent of the other queues.
    fn fixed_share(&self) -> Option<i64> {
        if self.max == 0 {
            Some(0)
        } else if self.weight == 0.0 {
            Some(self.min)
        } else {
            None
        }
    }

    fn share(&self, ratio: f64) -> i64 {
        // As in Hadoop, the maximum takes precedence over the minimum.
        (self.weight * ratio).max(self.min as f64).min(self.max as f64) as i64
    }
}

/// Computes `shares` from the fields `total` and `queues` of an exercise's input, `case`. Each
/// queue has `min`, `max` (null for none) and `weight`.
pub(crate) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let total = case.integer("total", 0, AMOUNT_MAX)?;
    let queues = case.list("queues")?;
    // Queues have the same limit as the users of other fairness exercises.
    if queues.len() > USERS_MAX {
        return Err(case.problem_at(
            "queues",
            format!("expected at most {USERS_MAX} queues, not {}", queues.len()),
        ));
    }
    let queues = queues.iter().map(read).collect::<Result<Vec<_>, _>>()?;
    let fixed: i64 = queues.iter().filter_map(Queue::fixed_share).sum();
    let competing: Vec<&Queue> =
        queues.iter().filter(|queue| queue.fixed_share().is_none()).collect();
    let ratio = find_share_per_weight(&competing, (total - fixed).max(0));
    let shares =
        queues.iter().map(|queue| queue.fixed_share().unwrap_or_else(|| queue.share(ratio)));
    let shares = shares.map(|share| Answer::Number(share as f64)).collect();
    Ok(Answer::Record(vec![("shares", Answer::List(shares))]))
}

fn read(queue: &JsonInput) -> Result<Queue, Problem> {
    let min = queue.optional_field("min")?.map_or(Ok(0), |min| min.as_integer(0, AMOUNT_MAX))?;
    let max = queue
        .optional_field("max")?
        .map_or(Ok(i64::from(i32::MAX).max(AMOUNT_MAX)), |max| max.as_integer(0, AMOUNT_MAX))?;
    let weight = queue.field("weight", "a number from 0 up")?;
    match weight.as_number()? {
        number if (0.0..=1e9).contains(&number) => Ok(Queue { min, max, weight: number }),
        _ => Err(weight.mismatch("a number from 0 to 1000000000")),
    }
}

fn find_share_per_weight(queues: &[&Queue], total: i64) -> f64 {
    let max_total = queues.iter().map(|queue| queue.max).fold(0, i64::saturating_add);
    let total = total.min(max_total);
    let used =
        |ratio: f64| queues.iter().map(|queue| queue.share(ratio)).fold(0, i64::saturating_add);
    let mut right = 1.0;
    // Doubling eventually takes any queue with a non-zero weight to its maximum.
    while used(right) < total && right < f64::MAX {
        right *= 2.0;
    }
    let mut left = 0.0;
    for _ in 0..ITERATIONS {
        let middle = (left + right) / 2.0;
        match used(middle).cmp(&total) {
            std::cmp::Ordering::Equal => return middle,
            std::cmp::Ordering::Less => left = middle,
            std::cmp::Ordering::Greater => right = middle,
        }
    }
    right
}
