//! A search that crashes or isolates the leader just after it has appended or committed an entry.
//!
//! Faults at random times seldom hit the round trip in which a command is half handled. So a seed
//! first runs a random cluster (`cluster`) to learn when each entry is appended and committed, and
//! then adds a fault at such a time. Runs are deterministic, so the fault hits that entry. The
//! cluster has to converge afterwards (`convergence`).
//!
//! Consecutive seeds go through all combinations of a protocol, a kind of entry and a stage. A seed
//! fails if it cannot hit its combination.

mod cluster;
mod convergence;

use super::Random;
use super::record::{Record, STEPS_MAX};
use crate::soak::{Report, build_world, run_and_report};
use convergence::LAWS;
use std::ops::Range;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::{Consensus, Index};
use switchyard::ids::ReplicaId;
use switchyard::policy::Family;
use switchyard::predicate::{Facts, NodeGauge};
use switchyard::rng::Rng;
use switchyard::scenario::{All, Input, Scenario, Step};
use switchyard::view::EntryKind;

/// The suite's name on the `soak` command line.
pub const NAME: &str = "failover";

/// The number of consecutive seeds that hit every kind of entry at each stage under every protocol.
pub const SEEDS_PER_CYCLE: u64 = (Consensus::TABLE.len() * KINDS.len() * STAGES.len()) as u64;

/// The limit on the clusters that a seed draws to find one with its kind of entry.
const DRAWS_MAX: usize = 200;

/// The gauges that grow when a node appends an entry and when it commits one.
const STAGES: [NodeGauge; 2] = [NodeGauge::Log, NodeGauge::Commit];

const KINDS: [EntryKind; 30] = {
    use EntryKind::*;
    [
        Noop,
        Membership,
        Submit,
        Reject,
        Assign,
        Finish,
        Return,
        Requeue,
        Join,
        NodeDown,
        NodeUp,
        RemoveNode,
        Register,
        SetPolicy,
        CreateContainer,
        PlaceContainer,
        ReportContainer,
        DisplaceContainer,
        StopContainer,
        ScaleService,
        UpdateService,
        SettleService,
        DrainNode,
        UncordonNode,
        NodeDrained,
        ServicesDown,
        ServicesUp,
        FailJob,
        Write,
        MoveShard,
    ]
};

/// Runs `seeds` on all cores. A law that applies to none of them is a missed coverage goal.
pub fn run_all(seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
    let run = |seed| Record::new(draw(seed)?).check(&LAWS);
    run_and_report(seeds, &LAWS.map(|(name, _)| name), run, on_seed_done)
}

/// Returns the scenario of `seed`. If it fails, the parts that the failure does not need are left
/// out.
pub fn scenario(seed: u64) -> Scenario {
    Record::new(draw(seed).expect("some cluster has each kind of entry")).shrink(&LAWS)
}

/// The instant at which a leader appends or commits an entry.
#[derive(Clone, Copy)]
struct Target {
    at: Time,
    leader: &'static str,
    kind: EntryKind,
}

fn draw(seed: u64) -> Result<Scenario, String> {
    let mut random = Random(Rng::stream(seed, NAME));
    let index = (seed % SEEDS_PER_CYCLE) as usize;
    let protocols = Consensus::TABLE;
    let protocol = protocols[index % protocols.len()].key;
    let kind = KINDS[index / protocols.len() % KINDS.len()];
    let stage = STAGES[index / protocols.len() / KINDS.len()];
    if protocol == cluster::UNREPLICATED {
        return Ok(cluster::draw(protocol, &mut random));
    }

    // Only Raft is sure to write entries without a command. Any entry stands in for them elsewhere.
    let takes_any = protocol != "raft" && matches!(kind, EntryKind::Noop | EntryKind::Membership);
    for _ in 0..DRAWS_MAX {
        let mut scenario = cluster::draw(protocol, &mut random);
        let Some(mut targets) = find_targets(&scenario, stage) else {
            // The run fails even without a fault of its leader.
            return Ok(scenario);
        };
        targets.retain(|target| takes_any || target.kind == kind);
        if targets.is_empty() {
            continue;
        }

        let first = random.pick(&targets);
        add_fault(&mut scenario, first, &mut random);
        if random.one_in(2) {
            add_later_fault(&mut scenario, first.at, &mut random);
        }
        return Ok(scenario);
    }
    Err(format!("no run of {protocol} has an entry {kind:?} at the stage {stage:?}"))
}

/// Runs `scenario` while it has inputs, and returns each entry as it reaches `stage`. The first
/// node on which that happens is the leader. Returns `None` if the run takes too many steps.
fn find_targets(scenario: &Scenario, stage: NodeGauge) -> Option<Vec<Target>> {
    let mut world = build_world(scenario);
    let mut targets = Vec::new();
    let mut last_index = 0;
    while world.now() < Time(cluster::INPUTS_END) && world.step(&mut ()) {
        if world.steps() >= STEPS_MAX {
            return None;
        }
        for (id, leader) in (0..).map(ReplicaId).zip(cluster::CONTROL_NODES) {
            let Some(reached) = world.gauge(stage, leader) else { break };
            while last_index < reached as u64 {
                last_index += 1;
                let entry = world.replica_log(id).and_then(|log| log.entry(Index(last_index)));
                if let Some(entry) = entry {
                    targets.push(Target { at: world.now(), leader, kind: entry.what });
                }
            }
        }
    }
    Some(targets)
}

/// Adds a fault of the leader just after `target`, and its repair.
fn add_fault(scenario: &mut Scenario, target: Target, random: &mut Random) {
    // The longer delay lets the messages that the leader has just sent arrive.
    let start = target.at + Duration(random.pick(&[1, cluster::LATENCY_MAX + 1]));
    let end = start + Duration(random.between(10_000, 1_500_000));
    let leader = target.leader.to_owned();
    let (fault, repair) = if random.one_in(3) {
        (Input::Isolate(leader), Input::Heal(All::All))
    } else {
        (Input::Crash(leader.clone()), Input::Restart(leader))
    };

    scenario.script.extend([Step { at: start, input: fault }, Step { at: end, input: repair }]);
    scenario.script.sort_by_key(|step| step.at);
}

/// Adds a fault at an entry after `time`. Rare kinds of entries are as likely as frequent ones.
fn add_later_fault(scenario: &mut Scenario, time: Time, random: &mut Random) {
    let mut targets = find_targets(scenario, random.pick(&STAGES)).unwrap_or_default();
    targets.retain(|target| target.at > time + Duration(cluster::LATENCY_MAX));
    let mut kinds = KINDS.to_vec();
    kinds.retain(|kind| targets.iter().any(|target| target.kind == *kind));
    if !kinds.is_empty() {
        let kind = random.pick(&kinds);
        targets.retain(|target| target.kind == kind);
        add_fault(scenario, random.pick(&targets), random);
    }
}
