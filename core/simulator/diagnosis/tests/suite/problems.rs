//! Plants one problem in a random system, beside faults that do no harm.
//!
//! Runs decide which draws count, without any diagnosis: the system must meet its goal with the
//! decoys alone, and miss it with the problem, whether or not the decoys are there.

use crate::Run;
use crate::random_system::{Dice, SECONDS, System, Tier};
use switchyard_base::rng::Rng;
use switchyard_diagnosis::{Cause, CauseKind};

pub const KINDS: [CauseKind; 6] = [
    CauseKind::SlowReplica,
    CauseKind::Crash,
    CauseKind::Flush,
    CauseKind::Spike,
    CauseKind::Pool,
    CauseKind::Retries,
];

/// A system with and without its problem.
pub struct Case {
    pub kind: CauseKind,
    /// The replica or tier that the cause must name. It is empty for spikes and retries.
    pub subject: String,
    pub decoy_count: usize,
    /// The run without any fault.
    pub healthy: Run,
    /// The run with the decoys and the problem.
    pub broken: Run,
    /// The scenario of `broken`.
    pub yaml: String,
}

impl Case {
    pub fn new(seed: u64) -> Self {
        let dice = &mut Dice(Rng::stream(seed, "planted"));
        let kind = KINDS[seed as usize % KINDS.len()];
        let decoy_count = dice.pick(&[0, 1, 2, 2]);
        (0..1_000).find_map(|_| Self::draw(kind, decoy_count, dice)).unwrap()
    }

    pub fn is_planted(&self, cause: &Cause) -> bool {
        cause.kind == self.kind && cause.name.en.contains(&self.subject)
    }

    /// Returns whether `headline` names the problem as the event that set off a storm of retries.
    pub fn is_trigger_in(&self, headline: &str) -> bool {
        let name = match self.kind {
            CauseKind::SlowReplica => format!("slowdown of {}", self.subject),
            CauseKind::Crash => format!("crash of {}", self.subject),
            CauseKind::Flush => format!("{} flush", self.subject),
            CauseKind::Spike => "rise in traffic".into(),
            _ => return false,
        };
        headline.contains(&format!("overloaded after the {name}"))
    }

    fn draw(kind: CauseKind, decoy_count: usize, dice: &mut Dice) -> Option<Self> {
        let mut system = System::random(dice);
        let healthy_yaml = system.yaml();
        let at = dice.between(8.0, 14.0);
        for _ in 0..decoy_count {
            add_decoy(&mut system, at, dice);
        }
        let decoy_yaml = system.yaml();
        let subject = plant(&mut system, kind, at, dice)?;
        let yaml = system.yaml();
        let mut alone = system.clone();
        alone.script.drain(..decoy_count);
        let broken = Run::new(&yaml, &[]);
        if broken.meets_goals {
            return None;
        }

        if kind == CauseKind::Retries {
            // The retries are to blame only if the system would recover without them.
            for tier in &mut system.tiers {
                tier.attempts = 1;
            }
            if final_error_rate(&broken) < 0.1
                || final_error_rate(&Run::new(&system.yaml(), &[])) > 0.01
            {
                return None;
            }
        }
        if decoy_count > 0 && (!meets_goal(&decoy_yaml) || meets_goal(&alone.yaml())) {
            return None;
        }
        let healthy = Run::new(&healthy_yaml, &[]);
        if !healthy.meets_goals {
            return None;
        }

        Some(Self { kind, subject, decoy_count, healthy, broken, yaml })
    }
}

/// Adds a fault shortly before or after the time `near`, of a size that its tier should bear.
fn add_decoy(system: &mut System, near: f64, dice: &mut Dice) {
    let tier = &system.tiers[dice.index(system.tiers.len())];
    let node = tier.random_replica(dice);
    let input = match dice.index(3) {
        0 | 1 if tier.hit_ratio.is_some() => format!("flush: {}", tier.name),
        0 | 1 if tier.replicas > 1 && tier.utilisation() < 0.3 => format!("crash: {node}"),
        0 => format!("stall: {{node: {node}, for: 20ms}}"),
        _ => format!("slow: {{node: {node}, factor: {:.2}}}", 0.35 + tier.utilisation()),
    };
    system.script.push(format!("{{at: {:.1}, {input}}}", near + dice.between(-4.0, 3.0)));
}

/// Plants a problem at the time `at` and returns its subject, unless it does not suit the system.
fn plant(system: &mut System, kind: CauseKind, at: f64, dice: &mut Dice) -> Option<String> {
    let index = dice.index(system.tiers.len());
    let tier = system.tiers[index].clone();
    let node = tier.random_replica(dice);
    let end = at + dice.between(4.0, 15.0);
    let mut step = |at: f64, input: String| system.script.push(format!("{{at: {at:.1}, {input}}}"));

    match kind {
        CauseKind::SlowReplica => {
            step(at, format!("slow: {{node: {node}, factor: {:.2}}}", dice.between(0.05, 0.3)));
            Some(node)
        }
        CauseKind::Crash => {
            step(at, format!("crash: {node}"));
            step(end, format!("restart: {node}"));
            Some(node)
        }
        CauseKind::Flush => {
            tier.hit_ratio?;
            step(at, format!("flush: {}", tier.name));
            Some(tier.name.into())
        }
        CauseKind::Spike => {
            let rate = system.tiers[0].rate;
            let busiest = system.tiers.iter().map(Tier::utilisation).fold(0.3, f64::max);
            let peak = rate * dice.between(1.05, 1.6) / busiest;
            system.rates = vec![
                format!("{{at: {at:.1}, rate: {rate:.0}}}"),
                format!("{{at: {:.1}, rate: {peak:.0}, ramp: true}}", at + dice.pick(&[0.2, 3.0])),
                format!("{{at: {end:.1}, rate: {rate:.0}}}"),
            ];
            Some(String::new())
        }
        CauseKind::Pool => {
            let position = dice.index(tier.calls.len().max(1));
            let call = tier.calls.get(position)?;
            let need = tier.rate * call.share * system.latency(call.callee) / tier.replicas as f64;
            let connections = (need * dice.between(0.6, 1.1)) as usize;
            if connections == 0 {
                return None;
            }

            system.tiers[index].calls[position].connections = Some(connections);
            Some(system.tiers[call.callee].name.into())
        }
        _ => {
            // A storm needs a hiccup to set it off, which is one more fault not to blame.
            step(at, format!("stall: {{node: {}, for: {:.1}}}", tier.name, dice.between(0.5, 2.0)));
            let retried = &mut system.tiers[dice.pick(&[0, index])];
            retried.attempts = dice.pick(&[4, 5, 6]);
            retried.timeout = Some(1.0);
            (!system.cancels && tier.utilisation() > 0.25).then(String::new)
        }
    }
}

fn meets_goal(yaml: &str) -> bool {
    Run::new(yaml, &[]).meets_goals
}

fn final_error_rate(run: &Run) -> f64 {
    run.history.merged(SECONDS - 8..SECONDS).clients.error_rate().unwrap_or(1.0)
}
