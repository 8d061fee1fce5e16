//! Random walks through a protocol's replicas, and their shrinking.

use super::condition::Condition;
use super::replicas::{Host, Replicas, Step};
use super::shrink::shrink;
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;

/// The weights that a walk can give to each kind of step, in the order of [`Step::kind_index`].
/// Each walk draws one weight per row, so that some walks omit the steps that would undo the effect
/// of other steps (Groce and others, "Swarm Testing", 2012).
pub(super) type WeightChoices = [[u64; 4]; Step::KIND_COUNT];

const WEIGHTS: WeightChoices = [
    [2, 4, 4, 8],   // campaign
    [0, 0, 0, 1],   // timeout
    [0, 0, 1, 2],   // heartbeat
    [0, 0, 1, 3],   // timer
    [0, 0, 2, 4],   // write
    [0, 0, 0, 4],   // read
    [0, 0, 0, 2],   // restart
    [0, 0, 4, 12],  // deliver
    [2, 8, 12, 16], // exchange: deliver a message and its reply
    [0, 0, 0, 3],   // duplicate
    [0, 0, 0, 1],   // drop
    [0, 0, 3, 8],   // talk: deliver the messages within a group of replicas
];

/// Takes up to `length` random steps from `replicas`, and returns them as soon as `condition`
/// holds.
pub(super) fn random_walk(
    mut replicas: Replicas,
    condition: &Condition,
    length: usize,
    rng: &mut Rng,
) -> Option<Vec<Step>> {
    let mut chooser = StepChooser::new(&WEIGHTS, rng);
    let mut steps = Vec::new();
    while !replicas.meets(condition) {
        if steps.len() == length || replicas.violation.is_some() {
            return None;
        }

        let step = chooser.choose(&replicas, rng)?;
        replicas.take_step(&step);
        steps.push(step);
    }
    Some(steps)
}

/// The chooser of one walk's steps.
pub(super) struct StepChooser {
    weights: [u64; Step::KIND_COUNT],
    /// The probability, in tenths, that a step considers only the latest messages.
    prefer_recent_tenths: u64,
    /// The list of enabled steps, which is kept for its memory.
    enabled: Vec<Step>,
}

impl StepChooser {
    pub fn new(choices: &WeightChoices, rng: &mut Rng) -> Self {
        let weights = choices.map(|choices| choices[rng.below(4) as usize]);
        let prefer_recent_tenths = [0, 6, 9][rng.below(3) as usize];
        Self { weights, prefer_recent_tenths, enabled: Vec::new() }
    }

    /// Returns a random step that is enabled in `host`, if there is one with a weight.
    pub fn choose(&mut self, host: &impl Host, rng: &mut Rng) -> Option<Step> {
        let enabled = &mut self.enabled;
        enabled.clear();
        host.enabled_steps(enabled);

        let mut messages: Vec<_> = host.network().deliverable_messages().collect();
        // Most bugs need an exchange of messages to continue, so prefer the latest messages.
        if rng.below(10) < self.prefer_recent_tenths {
            let latest =
                messages.iter().map(|(send_index, _)| *send_index).max().unwrap_or_default();
            messages.retain(|(send_index, _)| latest - send_index < host.replica_set().len());
            enabled.retain(|step| match step {
                Step::Deliver(target) | Step::Duplicate(target) => {
                    messages.iter().any(|(_, message)| message == target)
                }
                _ => true,
            });
        }

        for (_, message) in messages {
            // Each further replica joins the `Talk` step with probability 1/4.
            let mut talkers = ReplicaSet::EMPTY.with(message.from).with(message.to);
            for id in host.replica_set().iter() {
                if rng.below(4) == 0 {
                    talkers = talkers.with(id);
                }
            }
            let talk = Step::Talk(talkers);
            enabled.extend([talk, Step::Drop(message.from, message.to), Step::Exchange(message)]);
        }

        choose_weighted_step(enabled, &self.weights, rng).cloned()
    }
}

/// Chooses a kind of step by weight, and then one enabled step of that kind uniformly.
pub(super) fn choose_weighted_step<'a>(
    enabled: &'a [Step],
    weights: &[u64; Step::KIND_COUNT],
    rng: &mut Rng,
) -> Option<&'a Step> {
    let mut counts = [0; Step::KIND_COUNT];
    for step in enabled {
        counts[step.kind_index()] += 1;
    }

    let weight = |kind: usize| if counts[kind] > 0 { weights[kind] } else { 0 };
    let mut ticket = rng.below((0..Step::KIND_COUNT).map(weight).sum::<u64>().max(1));
    for (kind, &count) in counts.iter().enumerate() {
        if ticket < weight(kind) {
            let mut steps = enabled.iter().filter(|step| step.kind_index() == kind);
            return steps.nth(rng.below(count) as usize);
        }
        ticket -= weight(kind);
    }
    None
}

/// Replays `steps` until `condition` holds. Returns the resulting replicas and the number of steps
/// used, or `None` if it never holds.
pub(super) fn replay_until(
    start: &Replicas,
    steps: &[Step],
    condition: &Condition,
) -> Option<(Replicas, usize)> {
    let mut replicas = start.clone();
    let mut rest = steps.iter();
    while !replicas.meets(condition) {
        replicas.take_step(rest.next()?);
    }
    Some((replicas, steps.len() - rest.len()))
}

/// Removes steps, and replaces pairs of steps by one `Step::Talk`, for as long as `condition` is
/// still reached.
pub(super) fn shrink_steps(
    start: &Replicas,
    mut steps: Vec<Step>,
    condition: &Condition,
) -> Vec<Step> {
    let mut holds = |steps: &[Step]| replay_until(start, steps, condition).is_some();
    let groups = pairs_and_triples(start.replica_set());
    loop {
        steps = shrink(steps, &mut holds);
        // Only steps that are at most 3 positions apart are merged.
        let pairs = (0..steps.len()).flat_map(|first| {
            (first + 1..steps.len().min(first + 4)).map(move |second| (first, second))
        });
        let mut merged = pairs
            .flat_map(|pair| groups.iter().map(move |group| (pair, *group)))
            .flat_map(|(pair, group)| {
                [pair, (pair.1, pair.0)].map(|(replaced, removed)| {
                    let mut merged = steps.clone();
                    merged[replaced] = Step::Talk(group);
                    merged.remove(removed);
                    merged
                })
            });
        match merged.find(|merged| holds(merged)) {
            Some(shorter) => steps = shorter,
            None => return steps,
        }
    }
}

/// Returns all pairs of replicas, followed by all triples.
fn pairs_and_triples(all: ReplicaSet) -> Vec<ReplicaSet> {
    let larger = |group: ReplicaSet| {
        let highest = group.iter().last();
        all.iter().filter(move |id| Some(*id) > highest).map(move |id| group.with(id))
    };
    let pairs: Vec<_> = larger(ReplicaSet::EMPTY).flat_map(larger).collect();
    pairs.iter().copied().chain(pairs.iter().copied().flat_map(larger)).collect()
}
