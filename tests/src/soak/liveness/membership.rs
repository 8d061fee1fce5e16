//! A search for membership changes of Raft that stop a healthy cluster or silently do not happen.
//!
//! A seed draws either one `set_replicas` while some nodes are down, or a series of single steps
//! while all are up. In some runs the leader is also isolated around the first request. A task
//! arrives every 100 ms, so that an outage shows as a gap between commits. All times are in
//! microseconds.

use super::Random;
use super::faults::{Steps, format_script};
use super::record::{Record, parse};
use crate::soak::laws::{Law, Verdict};
use crate::soak::{Report, run_and_report};
use std::collections::BTreeSet;
use std::ops::Range;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::ReplicaSet;
use switchyard::rng::Rng;
use switchyard::scenario::{Input, Scenario};
use switchyard::trace::{EventKind, Site};
use switchyard::view::Health;

/// The suite's name on the `soak` command line.
pub const NAME: &str = "membership";

const NODES_MAX: u64 = 7;

/// The time before which no change is requested.
const CHANGES_START: u64 = 1_000_000;

/// The longest gap between commits under one leader: the time between two tasks, and a few round
/// trips in which a new voter catches up.
const GAP_MAX: Duration = Duration::from_millis(500);

/// The longest gap between commits if the leader is removed. It allows for several split votes, and
/// for the gateway's search for the next leader.
const GAP_WITH_ELECTIONS_MAX: Duration = Duration::from_secs(8);

const LAWS: [Law<Record>; 4] = [
    ("the simulator raises no alarm", Record::raises_no_alarm),
    ("a membership change happens or has a note", change_happens),
    ("a membership change causes no outage", causes_no_outage),
    ("a membership change causes no election", causes_no_election),
];

/// Runs `seeds` on all cores. A law that applies to none of them is a missed coverage goal.
pub fn run_all(seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
    let run = |seed| Record::new(scenario(seed)).check(&LAWS);
    run_and_report(seeds, &LAWS.map(|(name, _)| name), run, on_seed_done)
}

/// Returns the scenario of `seed`.
pub fn scenario(seed: u64) -> Scenario {
    let mut random = Random(Rng::stream(seed, NAME));
    let nodes = random.pick(&[2, 2, 3, 3, 4, 5, 5, NODES_MAX]);
    let leader = random.between(1, nodes);
    let latency = random.pick(&[1_000, 5_000, 20_000]);
    let start = CHANGES_START + random.between(0, 500_000);

    let mut steps = if random.one_in(2) {
        draw_whole_change(nodes, leader, start, &mut random)
    } else {
        draw_single_steps(nodes, start, &mut random)
    };
    steps.push((0, format!("timeout: n{leader}")));
    if random.one_in(4) {
        let time = random.between(start - 4 * latency, start + 8 * latency);
        steps.push((time, format!("isolate: n{leader}")));
        steps.push((time + random.between(1, 1_500_000), "heal: all".to_owned()));
    }

    parse(&format!(
        "seed: {seed}
until: 15s
control: {{raft: {{nodes: {nodes}}}}}
network: {{latency: {{fixed: {latency}us}}}}
nodes: [{{cpu: 4}}]
workload: [{{arrivals: {{deterministic: {{every: 100ms}}}}, service: {{fixed: 1ms}}}}]
{}",
        format_script(&steps)
    ))
}

/// Draws a `set_replicas` and permanent crashes. The old voters that crash are a minority both
/// before and after the change. Any new node may crash as soon as it exists.
fn draw_whole_change(nodes: u64, leader: u64, start: u64, random: &mut Random) -> Steps {
    let mut goal = Vec::new();
    for node in 1..=(nodes + random.between(0, 2)).min(NODES_MAX) {
        if random.one_in(2) {
            goal.push(node);
        }
    }
    if goal.is_empty() {
        goal.push(leader);
    }
    let voters = goal.iter().map(|node| format!("n{node}")).collect::<Vec<_>>().join(", ");
    let method = random.pick(&["joint", "single"]);
    let mut steps = vec![(start, format!("set_replicas: {{voters: [{voters}], way: {method}}}"))];

    let mut crashed: BTreeSet<_> = (0..(nodes - 1) / 2).map(|_| random.between(1, nodes)).collect();
    crashed.remove(&leader);
    if 2 * goal.iter().filter(|node| crashed.contains(node)).count() >= goal.len() {
        crashed.retain(|node| !goal.contains(node));
    }
    for node in crashed {
        // The leader needs an election timeout or two to notice that a node is down.
        steps.push((CHANGES_START / 4, format!("crash: n{node}")));
    }
    for node in goal {
        if node > nodes && random.one_in(3) {
            steps.push((start, format!("crash: n{node}")));
        }
    }
    steps
}

/// Draws single steps, each of which is possible if all earlier ones have happened.
fn draw_single_steps(nodes: u64, start: u64, random: &mut Random) -> Steps {
    let mut voters: BTreeSet<_> = (1..=nodes).collect();
    let mut learners = BTreeSet::new();
    let mut steps = Vec::new();
    let mut time = start;
    // The steps are about two nodes only, so that they often depend on each other.
    let subjects = [(); 2].map(|()| random.between(1, (nodes + 1).min(NODES_MAX)));
    for _ in 0..random.between(1, 8) {
        let node = random.pick(&subjects);
        let request = if voters.contains(&node) {
            if voters.len() == 1 {
                continue;
            }
            voters.remove(&node);
            "remove_member"
        } else if learners.remove(&node) || (node <= nodes && !random.one_in(3)) {
            voters.insert(node);
            "promote"
        } else {
            learners.insert(node);
            "add_learner"
        };
        steps.push((time, format!("{request}: n{node}")));

        let longest = random.pick(&[0, 50_000, 800_000, 800_000]);
        time += random.between(0, longest);
    }
    steps
}

/// Checks that the last request about each node has taken effect, unless it has a note or makes a
/// voter of a new node that is down. The script must have one `set_replicas` or only single steps.
pub(super) fn change_happens(record: &Record) -> Verdict {
    if record.view.control.is_empty() {
        return Ok(false);
    }
    let members = record.leader()?.replica.membership;
    let voters = names(members.voters, record);
    let learners = names(members.learners, record);
    let is_waiting =
        members.learners.iter().any(|id| record.view.control[id.index()].health == Health::Crashed);

    let mut seen = BTreeSet::new();
    for (index, step) in record.scenario.script.iter().enumerate().rev() {
        let (node, holds) = match &step.input {
            Input::SetReplicas { voters: goal, .. } => (
                None,
                is_waiting || (voters == *goal && learners.is_empty() && !members.is_joint()),
            ),
            Input::AddLearner(name) => (Some(name), learners.contains(name)),
            Input::Promote(name) => (Some(name), voters.contains(name)),
            Input::RemoveMember(name) => {
                (Some(name), !voters.contains(name) && !learners.contains(name))
            }
            _ => continue,
        };
        if seen.insert(node) && !holds && !record.has_note(index) {
            return Err(format!("after {:?}, {voters:?} vote and {learners:?} learn", step.input));
        }
    }
    Ok(!seen.is_empty())
}

/// Checks that tasks are committed throughout the change.
fn causes_no_outage(record: &Record) -> Verdict {
    let gap_max = if keeps_leader(record) { GAP_MAX } else { GAP_WITH_ELECTIONS_MAX };
    let commits = record.events.iter().filter(|event| {
        event.at > Time(CHANGES_START) && matches!(event.kind, EventKind::TaskSubmitted { .. })
    });

    let mut previous = Time(CHANGES_START);
    for time in commits.map(|event| event.at).chain([record.view.now]) {
        if time.since(previous) > gap_max {
            return Err(format!("no task is committed from {previous} to {time}"));
        }
        previous = time;
    }
    Ok(true)
}

/// Checks that the first leader stays, unless it is removed or isolated.
fn causes_no_election(record: &Record) -> Verdict {
    if !keeps_leader(record) {
        return Ok(false);
    }
    match record.last_time(|kind| matches!(kind, EventKind::LeftOffice { .. })) {
        Some(time) => Err(format!("the leader steps down at {time}")),
        None => Ok(true),
    }
}

/// Returns whether no step removes or isolates the first leader.
fn keeps_leader(record: &Record) -> bool {
    let election =
        record.events.iter().find(|event| matches!(event.kind, EventKind::TookOffice { .. }));
    let Some(Site::Control(id)) = election.map(|event| event.site) else { return false };
    let leader = &record.view.control[id.index()].name;
    record.inputs().all(|input| match input {
        Input::SetReplicas { voters, .. } => voters.contains(leader),
        Input::RemoveMember(name) | Input::Isolate(name) => name != leader,
        _ => true,
    })
}

fn names(nodes: ReplicaSet, record: &Record) -> Vec<String> {
    nodes.iter().map(|id| record.view.control[id.index()].name.clone()).collect()
}
