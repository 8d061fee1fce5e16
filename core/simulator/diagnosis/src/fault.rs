//! Looks up the faults that concern a replica, a cache or an edge, and when they began.

use crate::demand::{Period, index_of_max};
use crate::report::CauseKind;
use switchyard_base::clock::Time;
use switchyard_scenario::{Input, Step};
use switchyard_world::system::ReplicaWindow;
use switchyard_world::view::Health;

/// The share of a period below which a pause is taken to be harmless.
const PAUSE_SHARE_MIN: f64 = 0.05;

/// A fault or a change of the load.
#[derive(Clone)]
pub struct Trigger {
    pub kind: CauseKind,
    /// The tier that was hit, or `None` for the clients.
    pub tier: Option<usize>,
    /// The name of the tier that was hit, or those of its replicas with `", "` between them.
    pub subject: String,
    pub at: Time,
}

impl Period<'_> {
    /// Creates a trigger that hit a whole tier.
    pub fn tier_trigger(&self, kind: CauseKind, tier: usize, at: Time) -> Trigger {
        Trigger { kind, tier: Some(tier), subject: self.tier_name(tier).into(), at }
    }

    /// Returns the fault that `replica` has at the end of the period, or else an outage during it.
    pub fn replica_fault(&self, tier: usize, replica: &ReplicaWindow) -> Option<Trigger> {
        let subject = &*replica.name;
        let trigger = |kind, at| self.replica_trigger(kind, tier, subject, at);
        let kind = match replica.health {
            Health::Crashed => CauseKind::Crash,
            Health::Paused => CauseKind::Pause,
            Health::Slow => CauseKind::SlowReplica,
            Health::Up | Health::Removed => {
                let mut steps = self.inputs_since(self.window.start).iter().rev();
                return steps.find_map(|step| {
                    let (kind, node) = self.outage(step)?;
                    (node == subject).then(|| trigger(kind, step.at))
                });
            }
        };
        let windows = self.history.windows[..self.range.end].iter().rev();
        let has_fault =
            |other: &ReplicaWindow| other.name == replica.name && other.health == replica.health;
        let first = windows
            .take_while(|window| window.tiers[tier].replicas.iter().any(has_fault))
            .last()?;
        // A container fails without an input, or through one that names its node.
        let step = self.inputs_since(first.start).iter().find(|step| {
            let is_match =
                |(other, node)| other == kind && (node == subject || replica.container.is_some());
            step.at <= first.end && node_fault(&step.input).is_some_and(is_match)
        });
        Some(trigger(kind, step.map_or(first.end, |step| step.at)))
    }

    /// Returns the fault that costs the tier the most capacity.
    pub fn capacity_fault(&self, tier: usize) -> Option<Trigger> {
        let replicas = &self.window.tiers[tier].replicas;
        let worst = index_of_max(replicas.len(), &|index| 1.0 - relative_speed(&replicas[index]))?;
        self.replica_fault(tier, &replicas[worst])
    }

    /// Returns the last flush or outage of a cache tier from `since` on.
    pub fn cache_fault(&self, tier: usize, since: Time) -> Option<Trigger> {
        self.inputs_since(since).iter().rev().find_map(|step| {
            if let Input::Flush(target) = &step.input {
                let is_hit = self.topology.tier_of_class(target) == Some(tier)
                    || self.has_replica(tier, target);
                return is_hit.then(|| self.tier_trigger(CauseKind::Flush, tier, step.at));
            }
            let (kind, node) = self.outage(step)?;
            self.has_replica(tier, node).then(|| self.replica_trigger(kind, tier, node, step.at))
        })
    }

    /// Returns the last fault of the network that may concern `edge` during the period.
    pub fn network_fault(&self, edge: usize) -> Option<Trigger> {
        let edge = &self.topology.edges[edge];
        // Other names stand for the gateway, the control plane, all peers or a container's node.
        let is_other =
            |name: &str| (0..self.topology.tiers.len()).all(|tier| !self.has_replica(tier, name));
        let is_end = |name: &String| {
            self.has_replica(edge.to, name)
                || edge.from.is_some_and(|tier| self.has_replica(tier, name))
                || is_other(name)
        };
        let is_healed =
            |step: &Step| matches!(step.input, Input::Heal(_)) && step.at <= self.window.start;
        let mut steps =
            self.inputs_since(Time::ZERO).iter().rev().take_while(|step| !is_healed(step));
        let step = steps.find(|step| match &step.input {
            Input::Partition(groups) => {
                groups.iter().filter(|group| group.iter().any(is_end)).count() > 1
            }
            Input::Isolate(node) => is_end(node),
            Input::Cut(link) => is_end(&link.from) && is_end(&link.to),
            Input::Impair(link) => is_end(&link.from) && is_end(&link.to),
            _ => false,
        })?;
        Some(self.tier_trigger(CauseKind::Partition, edge.to, step.at))
    }

    /// Creates a trigger for the replica `name` and those that were hit at the same time, or for
    /// their tier if that is all of them.
    fn replica_trigger(&self, kind: CauseKind, tier: usize, name: &str, at: Time) -> Trigger {
        let is_hit = |other: &&str| {
            *other == name || self.inputs_at(at).any(|it| node_fault(it) == Some((kind, *other)))
        };
        let replicas = &self.window.tiers[tier].replicas;
        let names: Vec<&str> =
            replicas.iter().map(|replica| &*replica.name).filter(is_hit).collect();
        let subject = match names.len() {
            0 | 1 => name.into(),
            count if count == replicas.len() => self.tier_name(tier).into(),
            _ => names.join(", "),
        };
        Trigger { kind, tier: Some(tier), subject, at }
    }

    /// Returns the [`node_fault`] of a crash, or of a pause that is long enough to matter.
    fn outage<'s>(&self, step: &'s Step) -> Option<(CauseKind, &'s str)> {
        let (kind, node) = node_fault(&step.input)?;
        let seconds_min = PAUSE_SHARE_MIN * self.window.seconds();
        let is_brief = |input: &Input| match input {
            Input::Stall(stall) => stall.node == node && stall.length.as_secs_f64() < seconds_min,
            _ => false,
        };
        (kind != CauseKind::SlowReplica && !self.inputs_at(step.at).any(is_brief))
            .then_some((kind, node))
    }

    fn inputs_at(&self, at: Time) -> impl Iterator<Item = &Input> {
        self.inputs_since(at).iter().take_while(move |step| step.at == at).map(|step| &step.input)
    }

    fn has_replica(&self, tier: usize, name: &str) -> bool {
        self.window.tiers[tier].replicas.iter().any(|replica| *replica.name == *name)
    }

    /// Returns the inputs from `since` to the end of the period.
    fn inputs_since(&self, since: Time) -> &[Step] {
        let inputs = &self.history.inputs;
        let inputs = &inputs[..inputs.partition_point(|step| step.at <= self.window.end)];
        &inputs[inputs.partition_point(|step| step.at < since)..]
    }
}

/// Returns the speed of `replica` as a share of its normal speed, which is 0 while it is down.
pub fn relative_speed(replica: &ReplicaWindow) -> f64 {
    if replica.is_down() { 0.0 } else { replica.speed / replica.nominal_speed }
}

/// Returns the kind of fault that `input` gives to a node, and the node's name.
fn node_fault(input: &Input) -> Option<(CauseKind, &str)> {
    match input {
        Input::Crash(node) => Some((CauseKind::Crash, node)),
        Input::Pause(node) => Some((CauseKind::Pause, node)),
        Input::Stall(stall) => Some((CauseKind::Pause, &stall.node)),
        Input::Slow(slow) => Some((CauseKind::SlowReplica, &slow.node)),
        _ => None,
    }
}
