//! Generates the faults of a run in advance. Each nemesis (Jepsen's term for a fault injector)
//! alternately starts and ends a fault, independently of the others.

use super::TestSettings;
use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;

/// A source of faults. None of them touches clients or services.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nemesis {
    /// Links are cut in both directions, in one of Maelstrom's four partition shapes.
    Partition,
    /// A node is killed, and later restarts without its memory.
    Kill,
    /// A node is paused, and messages to it wait.
    Pause,
    /// A node cannot send to the others, or cannot receive from them.
    OneWay,
    /// Some messages vanish.
    Loss,
    /// Some messages arrive twice.
    Duplicate,
}

/// A fault with its times, which count from the end of the initialisation. Invariant:
/// `from <= until`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Fault {
    pub from: Time,
    pub until: Time,
    pub effect: FaultEffect,
}

/// The effect of a fault. Nodes are indices into [`TestSettings::nodes`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum FaultEffect {
    /// The cut links, each as a sender and a receiver.
    Cut(Vec<(usize, usize)>),
    Kill(usize),
    Pause(usize),
    Loss,
    Duplicate,
}

impl Nemesis {
    /// Every nemesis by its name.
    pub const ALL: [(&str, Self); 6] = [
        ("partition", Self::Partition),
        ("kill", Self::Kill),
        ("pause", Self::Pause),
        ("one-way", Self::OneWay),
        ("loss", Self::Loss),
        ("duplicate", Self::Duplicate),
    ];

    /// Generates this nemesis's faults. The first partition starts immediately, as in Maelstrom.
    /// Other faults start after a delay, so that there is state to lose.
    fn generate_faults(self, test: &TestSettings, mut rng: Rng) -> Vec<Fault> {
        let gap = |rng: &mut Rng| {
            Duration::from_millis(1 + rng.below(2 * test.nemesis_interval.0 / 1_000))
        };
        let end = Time(test.time_limit.0);
        let mut faults = Vec::new();
        let mut from =
            if self == Self::Partition { Time::ZERO } else { Time::ZERO + gap(&mut rng) };
        while from < end {
            let until = (from + gap(&mut rng)).min(end);
            faults.push(Fault {
                from,
                until,
                effect: self.random_effect(test.nodes.len(), &mut rng),
            });
            from = until + gap(&mut rng);
        }
        faults
    }

    fn random_effect(self, count: usize, rng: &mut Rng) -> FaultEffect {
        let mut order: Vec<_> = (0..count).collect();
        for index in 1..count {
            order.swap(index, rng.below(index as u64 + 1) as usize);
        }

        let cut = |is_cut: &dyn Fn(usize, usize) -> bool| {
            let pairs = (0..count).flat_map(|from| (0..count).map(move |to| (from, to)));
            FaultEffect::Cut(
                pairs.filter(|&(from, to)| from != to && is_cut(order[from], order[to])).collect(),
            )
        };
        let split = |size: usize| cut(&|from, to| (from < size) != (to < size));
        match (self, rng.below(4)) {
            (Self::Partition, 0) => split(1),
            (Self::Partition, 1) => split(((count - 1) / 3).max(1)),
            (Self::Partition, 2) => split(count / 2),
            // Each node on a ring reaches just enough neighbours on both sides for a majority. With
            // up to 3 nodes, that would cut nothing.
            (Self::Partition, _) if count > 3 => cut(&|from, to| {
                from.abs_diff(to).min(count - from.abs_diff(to)) > (count / 2).div_ceil(2)
            }),
            (Self::Partition, _) => split(1),
            (Self::OneWay, 0 | 1) => cut(&|from, _| from == 0),
            (Self::OneWay, _) => cut(&|_, to| to == 0),
            (Self::Kill, _) => FaultEffect::Kill(order[0]),
            (Self::Pause, _) => FaultEffect::Pause(order[0]),
            (Self::Loss, _) => FaultEffect::Loss,
            (Self::Duplicate, _) => FaultEffect::Duplicate,
        }
    }
}

/// Generates the faults of all enabled nemeses, sorted by start time.
pub(super) fn generate_faults(test: &TestSettings, seed: u64) -> Vec<Fault> {
    let chosen = Nemesis::ALL.into_iter().filter(|(_, nemesis)| test.nemeses.contains(nemesis));
    let mut faults: Vec<_> = chosen
        .flat_map(|(name, nemesis)| nemesis.generate_faults(test, Rng::stream(seed, name)))
        .collect();
    faults.sort_by_key(|fault| fault.from);
    faults
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn partitions_of_7_nodes_have_4_shapes() {
        let shape = |seed| {
            let FaultEffect::Cut(links) =
                Nemesis::Partition.random_effect(7, &mut Rng::stream(seed, "test"))
            else {
                panic!()
            };
            assert!(links.iter().all(|&(from, to)| links.contains(&(to, from))));
            let mut reached: Vec<_> = (0..7)
                .map(|node| 7 - links.iter().filter(|&&(from, _)| from == node).count())
                .collect();
            reached.sort_unstable();
            reached
        };
        let expected =
            [[1, 6, 6, 6, 6, 6, 6], [2, 2, 5, 5, 5, 5, 5], [3, 3, 3, 4, 4, 4, 4], [5; 7]];
        assert_eq!((0..50).map(shape).collect::<BTreeSet<_>>(), expected.map(Vec::from).into());
    }
}
