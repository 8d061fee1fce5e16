//! Example scripts. An example with the key of a built-in policy makes the same decisions as that
//! policy, unless it draws random numbers.

use super::Role::{self, Autoscaler, Balance, Place, Queue, Retry};

/// An example script that users can start from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// The example's key, which is unique within its role (the kind of policy that it implements).
    pub key: &'static str,
    /// The name of the policy.
    pub title: &'static str,
    /// The script's source text.
    pub source: &'static str,
}

macro_rules! example {
    ($folder:literal, $key:literal, $title:literal) => {
        Example {
            key: $key,
            title: $title,
            source: include_str!(concat!("examples/", $folder, "-", $key, ".rhai")),
        }
    };
}

const EXAMPLES: &[(Role, Example)] = &[
    (Queue, example!("queue", "fcfs", "First come, first served")),
    (Queue, example!("queue", "sjf", "Shortest job first")),
    (Queue, example!("queue", "srtf", "Shortest remaining time first")),
    (Queue, example!("queue", "patience", "Shortest first, with patience")),
    (Queue, example!("queue", "hrrn", "Highest response ratio next")),
    (Queue, example!("queue", "edf", "Earliest deadline first")),
    (Queue, example!("queue", "round_robin", "Round robin")),
    (Queue, example!("queue", "shuffle", "Random order")),
    (Balance, example!("balance", "round_robin", "Round robin")),
    (Balance, example!("balance", "two_choices", "Power of two choices")),
    (Balance, example!("balance", "least_connections", "Least connections")),
    (Place, example!("place", "first_fit", "First fit")),
    (Place, example!("place", "best_fit", "Best fit")),
    (Place, example!("place", "spread", "Spread")),
    (Retry, example!("retry", "fixed", "Fixed delay")),
    (Retry, example!("retry", "full_jitter", "Exponential backoff with full jitter")),
    (Autoscaler, example!("autoscaler", "proportional", "Proportional to the metric")),
    (Autoscaler, example!("autoscaler", "headroom", "Smoothed load with headroom")),
];

impl Role {
    /// Returns the examples for this role, simplest first.
    pub fn examples(self) -> impl Iterator<Item = Example> {
        EXAMPLES.iter().filter(move |(role, _)| *role == self).map(|(_, example)| *example)
    }
}
