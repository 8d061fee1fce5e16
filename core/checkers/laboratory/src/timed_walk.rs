//! Long random walks through the states of a consensus protocol, in which most messages arrive
//! soon, and some are held back for several election timeouts.
//!
//! A walk is a series of episodes. An episode usually begins with a calm network, because leases
//! and leader stickiness matter only under a settled leader. Then some links stall, several
//! replicas time out together, and random steps follow.

use super::condition::Condition;
use super::random_walk::{choose_weighted_step, replay_until};
use super::replicas::{Host as _, Replicas, Step};
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;

/// The maximum length of a walk. Together with the steps from `probe_stale_read`, it must fit into
/// a schedule (a list of steps that can be replayed).
const STEPS_MAX: usize = 150;
/// The minimum number of steps from one episode to the next. The actual number is below twice this.
const EPISODE_STEPS: usize = 16;
/// The maximum number of election timeouts for which a message is held back.
const HELD_TIMEOUTS_MAX: u64 = 4;

/// The weights that a walk can give to each kind of step, in the order of [`Step::kind_index`].
const WEIGHTS: [[u64; 4]; Step::KIND_COUNT] = [
    [1, 1, 1, 2],     // campaign
    [0, 0, 1, 4],     // timeout
    [2, 4, 8, 12],    // heartbeat
    [0, 0, 1, 4],     // timer
    [0, 0, 1, 3],     // write
    [0, 0, 1, 3],     // read
    [0, 0, 0, 1],     // restart
    [16, 32, 48, 64], // deliver
    [0, 16, 32, 32],  // exchange: deliver a message and its reply
    [0, 0, 0, 2],     // duplicate
    [0, 0, 1, 2],     // drop
    [0, 0, 0, 0],     // talk: deliver all messages, which would include the held ones
];

/// Returns random steps from `replicas` after which `condition` holds, if this walk finds any.
pub(super) fn timed_walk(
    mut replicas: Replicas,
    condition: &Condition,
    rng: &mut Rng,
) -> Option<Vec<Step>> {
    let weights = WEIGHTS.map(|choices| choices[rng.below(4) as usize]);
    let mut delays = Delays {
        held_eighths: [0, 0, 1, 3][rng.below(4) as usize],
        stalled: Vec::new(),
        timeouts: 0,
        release_at: Vec::new(),
    };

    let mut steps = Vec::new();
    let mut planned = Vec::new().into_iter();
    let mut next_episode = 0;
    while !replicas.meets(condition) {
        if let Some(probe) = replicas.probe_stale_read()
            && replay_until(&replicas, &probe, condition).is_some()
        {
            return Some([steps, probe].concat());
        }
        if steps.len() == STEPS_MAX || replicas.violation.is_some() {
            return None;
        }

        if steps.len() >= next_episode {
            next_episode = steps.len() + EPISODE_STEPS + rng.below(EPISODE_STEPS as u64) as usize;
            planned = episode_opening_steps(replicas.replica_set(), rng).into_iter();
            delays.stall_links(replicas.replica_set(), rng);
        }

        let step = match planned.find(|step| replicas.take_step(step)) {
            Some(step) => step,
            None => {
                let step =
                    choose_weighted_step(&delays.enabled_steps(&replicas, rng), &weights, rng)?
                        .clone();
                replicas.take_step(&step);
                step
            }
        };
        if matches!(step, Step::Campaign(_) | Step::Timeout(_)) {
            delays.timeouts += 1;
        }
        steps.push(step);
    }
    Some(steps)
}

/// Returns the steps that begin an episode: a round of heartbeats and each replica's timeout, each
/// with probability 3/4. The walk skips those that are not possible.
fn episode_opening_steps(all: ReplicaSet, rng: &mut Rng) -> Vec<Step> {
    let mut steps = Vec::new();
    if rng.below(4) > 0 {
        steps.extend(all.iter().map(Step::Heartbeat));
        steps.push(Step::Talk(all));
    }
    for id in all.iter() {
        if rng.below(4) > 0 {
            steps.push(Step::Timeout(id));
        }
    }
    steps
}

/// Decides which messages are held back, and for how long.
struct Delays {
    /// The share of messages that are held back, in eighths.
    held_eighths: u64,
    /// The pairs of replicas between which all messages wait until the episode is over.
    stalled: Vec<ReplicaSet>,
    /// The number of election timeouts so far, at all replicas together.
    timeouts: u64,
    /// The value of `timeouts` from which each message may arrive, by its serial number.
    release_at: Vec<u64>,
}

impl Delays {
    /// Chooses the links that stall in this episode, each with probability 1/4.
    fn stall_links(&mut self, all: ReplicaSet, rng: &mut Rng) {
        self.stalled.clear();
        for second in all.iter() {
            for first in all.iter().take(second.index()) {
                if rng.below(4) == 0 {
                    self.stalled.push(ReplicaSet::from_iter([first, second]));
                }
            }
        }
    }

    fn enabled_steps(&mut self, replicas: &Replicas, rng: &mut Rng) -> Vec<Step> {
        let mut steps = Vec::new();
        replicas.node_steps(&mut steps);
        for (serial, message) in replicas.network().deliverable_messages() {
            if self.stalled.contains(&ReplicaSet::from_iter([message.from, message.to]))
                || !self.is_released(serial, rng)
            {
                continue;
            }
            if !replicas.network().has_ordered_links {
                steps.extend([
                    Step::Drop(message.from, message.to),
                    Step::Duplicate(message.clone()),
                ]);
            }
            steps.extend([Step::Exchange(message.clone()), Step::Deliver(message)]);
        }
        steps
    }

    fn is_released(&mut self, serial: usize, rng: &mut Rng) -> bool {
        while self.release_at.len() <= serial {
            let delay =
                if rng.below(8) < self.held_eighths { 1 + rng.below(HELD_TIMEOUTS_MAX) } else { 0 };
            self.release_at.push(self.timeouts + delay);
        }
        self.release_at[serial] <= self.timeouts
    }
}
