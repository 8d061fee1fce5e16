//! Random walks through a protocol's replicas, and their shrinking.

use super::condition::Condition;
use super::replicas::{Replicas, Step};
use super::shrink::shrink;
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;

/// The weights that a walk can give to each kind of step, in the order of [`Step::verb_index`]. Each walk has its own, so that some
/// leave out what would undo the others' work (Groce and others, "Swarm Testing", 2012).
const WEIGHTS: [[u64; 4]; Step::VERB_COUNT] = [
    [2, 4, 4, 8],
    [0, 0, 0, 1],
    [0, 0, 1, 2],
    [0, 0, 1, 3],
    [0, 0, 2, 4],
    [0, 0, 0, 4],
    [0, 0, 0, 2],
    [0, 0, 4, 12],
    [2, 8, 12, 16],
    [0, 0, 0, 3],
    [0, 0, 0, 1],
    [0, 0, 3, 8],
];

/// Up to `length` steps from `replicas`, if `condition` holds after the last.
pub(super) fn walk(mut replicas: Replicas, condition: &Condition, length: usize, rng: &mut Rng) -> Option<Vec<Step>> {
    let weights = WEIGHTS.map(|choices| choices[rng.below(4) as usize]);
    let freshness = [0, 6, 9][rng.below(3) as usize];
    let mut steps = Vec::new();
    let mut open = Vec::new();
    while !replicas.meets(condition) {
        if steps.len() == length || replicas.violation.is_some() {
            return None;
        }
        open.clear();
        replicas.enabled_steps(&mut open);
        let mut picks: Vec<_> = replicas.deliverable().collect();
        // Most mistakes need a conversation to go on: the latest messages are preferred.
        if rng.below(10) < freshness {
            let latest = picks.iter().map(|(serial, _)| *serial).max().unwrap_or_default();
            picks.retain(|(serial, _)| latest - serial < replicas.replica_set().len());
            open.retain(|step| !matches!(step, Step::Deliver(it) | Step::Duplicate(it) if picks.iter().all(|(_, pick)| pick != it)));
        }
        for (_, pick) in picks {
            let company = replicas.replica_set().iter().filter(|_| rng.below(4) == 0);
            let talk = Step::Talk(company.chain([pick.from, pick.to]).collect());
            open.extend([talk, Step::Drop(pick.from, pick.to), Step::Exchange(pick)]);
        }
        let step = choose(&open, &weights, rng)?.clone();
        replicas.take_step(&step);
        steps.push(step);
    }
    Some(steps)
}

/// First a kind by its weight, then one of its steps.
pub(super) fn choose<'a>(open: &'a [Step], weights: &[u64; Step::VERB_COUNT], rng: &mut Rng) -> Option<&'a Step> {
    let mut counts = [0; Step::VERB_COUNT];
    open.iter().for_each(|step| counts[step.verb_index()] += 1);
    let weight = |verb: usize| if counts[verb] > 0 { weights[verb] } else { 0 };
    let mut ticket = rng.below((0..Step::VERB_COUNT).map(weight).sum::<u64>().max(1));
    let verb =
        (0..Step::VERB_COUNT).find(|verb| ticket.checked_sub(weight(*verb)).map(|rest| ticket = rest).is_none())?;
    open.iter().filter(|step| step.verb_index() == verb).nth(rng.below(counts[verb]) as usize)
}

/// The replicas after as many of `steps` as it takes for `condition` to hold, and how many that are.
pub(super) fn replay(start: &Replicas, steps: &[Step], condition: &Condition) -> Option<(Replicas, usize)> {
    let mut replicas = start.clone();
    let mut rest = steps.iter();
    while !replicas.meets(condition) {
        replicas.take_step(rest.next()?);
    }
    Some((replicas, steps.len() - rest.len()))
}

/// Leaves steps out, and puts one `talk` in the place of two steps, for as long as `condition` is still reached.
pub(super) fn shorten(start: &Replicas, mut steps: Vec<Step>, condition: &Condition) -> Vec<Step> {
    let mut holds = |steps: &[Step]| replay(start, steps, condition).is_some();
    let groups = groups(start.replica_set());
    loop {
        steps = shrink(steps, &mut holds);
        let pairs = (0..steps.len()).flat_map(|one| (one + 1..steps.len().min(one + 4)).map(move |other| (one, other)));
        let mut merged =
            pairs.flat_map(|pair| groups.iter().map(move |group| (pair, *group))).flat_map(|(pair, group)| {
                [pair, (pair.1, pair.0)].map(|(kept, removed)| {
                    let mut merged = steps.clone();
                    merged[kept] = Step::Talk(group);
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

/// All pairs and triples, the pairs first.
fn groups(all: ReplicaSet) -> Vec<ReplicaSet> {
    let larger = |group: ReplicaSet| {
        let highest = group.iter().last();
        all.iter().filter(move |id| Some(*id) > highest).map(move |id| group.with(id))
    };
    let pairs: Vec<_> = larger(ReplicaSet::EMPTY).flat_map(larger).collect();
    pairs.iter().copied().chain(pairs.iter().copied().flat_map(larger)).collect()
}
