//! Random faults: expands the fault rates of a scenario into the steps of a script.
//!
//! All faults are drawn before the run begins. Each kind has its own random stream, so changing the
//! rate of one kind does not move the others. Every fault ends after a while, and everything is
//! repaired at the end of the fault period, so that later failures cannot be blamed on an active
//! fault. Only corrupted log entries are not repaired.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::program;
use switchyard_base::rng::Rng;
use switchyard_consensus::ControlPlaneConfig;
use switchyard_scenario::{
    All, DirectedLink, Faults, Impair, Input, MembershipMethod, Scenario, Slow, Step,
};

/// The maximum number of faults of one kind.
const FAULTS_MAX: usize = 2_000;

// A drifting clock runs at one of `CLOCK_RATE_COUNT` evenly spaced rates.
const MIN_CLOCK_RATE: f64 = 0.8;
const CLOCK_RATE_STEP: f64 = 0.05;
const CLOCK_RATE_COUNT: u64 = 10;

const MAX_DISK_SYNC_MS: u64 = 100;
const MAX_NODE_DELAY_MS: u64 = 50;

/// The maximum number of writes that a lying disk falsely reports as durable.
const MAX_LOST_WRITES: u64 = 16;

/// The number of entries at the end of a log from which the one to corrupt is chosen.
const CORRUPTION_WINDOW: u64 = 16;

/// Returns the random faults of `scenario` in chronological order, or nothing if it configures
/// none. `controls` and `workers` are the names of the control and worker nodes.
pub fn random_fault_steps(
    scenario: &Scenario,
    controls: &[String],
    workers: &[String],
) -> Vec<Step> {
    let Some(faults) = &scenario.faults else { return Vec::new() };

    let mut normal_sync = Duration::ZERO;
    if let Some(control) = &scenario.control
        && let ControlPlaneConfig::Replicas { sync, .. } = *control.build()
    {
        normal_sync = sync;
    }
    let builder =
        FaultScriptBuilder { faults, seed: scenario.seed, normal_sync, steps: Vec::new() };
    draw_faults(builder, controls, workers)
}

/// Draws the faults of every kind. Not inlined, because most scenarios have no random faults.
#[inline(never)]
fn draw_faults(
    mut builder: FaultScriptBuilder,
    controls: &[String],
    workers: &[String],
) -> Vec<Step> {
    program::never_in_small("random faults");
    let FaultScriptBuilder { faults, normal_sync, .. } = builder;
    let rates = &faults.random;
    let pick_one =
        |names: &[String], rng: &mut Rng| names[rng.below(names.len() as u64) as usize].clone();

    if !controls.is_empty() {
        builder.draw("crash", rates.crash, |rng| {
            let name = pick_one(controls, rng);
            (Input::Crash(name.clone()), Some(Input::Restart(name)))
        });
        builder.draw("pause", rates.pause, |rng| {
            let name = pick_one(controls, rng);
            (Input::Pause(name.clone()), Some(Input::Resume(name)))
        });
        builder.draw("drift", rates.drift, |rng| {
            let node = pick_one(controls, rng);
            let rate = MIN_CLOCK_RATE + CLOCK_RATE_STEP * rng.below(CLOCK_RATE_COUNT) as f64;
            (Input::Drift { node: node.clone(), rate }, Some(Input::Drift { node, rate: 1.0 }))
        });
        builder.draw("fill_disk", rates.fill_disk, |rng| {
            let name = pick_one(controls, rng);
            (Input::FillDisk(name.clone()), Some(Input::FreeDisk(name)))
        });
        builder.draw("slow_disk", rates.slow_disk, |rng| {
            let node = pick_one(controls, rng);
            let sync = Duration::from_millis(1 + rng.below(MAX_DISK_SYNC_MS)).max(normal_sync);
            (
                Input::SlowDisk { node: node.clone(), sync },
                Some(Input::SlowDisk { node, sync: normal_sync }),
            )
        });
        builder.draw("slow", rates.slow, |rng| {
            let node = pick_one(controls, rng);
            let delay = Duration::from_millis(1 + rng.below(MAX_NODE_DELAY_MS));
            let no_delay = Slow::control(node.clone(), Duration::ZERO);
            (Input::Slow(Slow::control(node, delay)), Some(Input::Slow(no_delay)))
        });
        builder.draw("lying_disk", rates.lying_disk, |rng| {
            let node = pick_one(controls, rng);
            let writes = 1 + rng.below(MAX_LOST_WRITES) as u32;
            (
                Input::LyingDisk { node: node.clone(), writes },
                Some(Input::LyingDisk { node, writes: 0 }),
            )
        });
        builder.draw("corrupt_disk", rates.corrupt_disk, |rng| {
            (
                Input::CorruptDisk {
                    node: pick_one(controls, rng),
                    // The entry's distance from the end of the log.
                    back: rng.below(CORRUPTION_WINDOW) as u32,
                },
                None,
            )
        });
        builder.draw("snapshot", rates.snapshot, |rng| {
            (Input::Snapshot(pick_one(controls, rng)), None)
        });
        builder
            .draw("timeout", rates.timeout, |rng| (Input::Timeout(pick_one(controls, rng)), None));
        // A transfer of leadership.
        builder.draw("transfer", rates.transfer, |rng| {
            (Input::Transfer(pick_one(controls, rng)), None)
        });
    }

    if controls.len() > 1 {
        builder.draw("partition", rates.partition, |rng| {
            (Input::Partition(random_partition(controls, rng)), Some(Input::Heal(All::All)))
        });
        builder.draw("impair", rates.impair, |rng| {
            let (from, to) = pick_two(controls, rng);
            let impair =
                Impair { from, to, loss: 0.2, duplicate: 0.3, delay: Duration::from_millis(80) };
            (Input::Impair(impair), Some(Input::Heal(All::All)))
        });
        builder.draw("membership", rates.membership, |rng| {
            // Joint consensus, or one member at a time.
            let method =
                if rng.below(2) == 0 { MembershipMethod::Joint } else { MembershipMethod::Single };
            let first = rng.below(controls.len() as u64) as usize;
            let count = controls.len().div_ceil(2).max(1);
            let voters = controls.iter().cycle().skip(first).take(count).cloned().collect();
            let restore_voters = Input::SetReplicas { voters: controls.to_vec(), mode: method };
            (Input::SetReplicas { voters, mode: method }, Some(restore_voters))
        });
        builder.draw("cut", rates.cut, |rng| {
            let (from, to) = pick_two(controls, rng);
            let link = DirectedLink { from, to };
            (Input::Cut(link), Some(Input::Heal(All::All)))
        });
    }

    let nodes: Vec<_> = controls.iter().chain(workers).cloned().collect();
    if !nodes.is_empty() {
        builder.draw("isolate", rates.isolate, |rng| {
            (Input::Isolate(pick_one(&nodes, rng)), Some(Input::Heal(All::All)))
        });
    }
    if !workers.is_empty() {
        builder.draw("worker_crash", rates.worker_crash, |rng| {
            let name = pick_one(workers, rng);
            (Input::Crash(name.clone()), Some(Input::Restart(name)))
        });
    }

    builder.heal_all(controls, workers)
}

/// Picks two different names at random.
fn pick_two(names: &[String], rng: &mut Rng) -> (String, String) {
    let from = rng.below(names.len() as u64) as usize;
    let to = (from + 1 + rng.below(names.len() as u64 - 1) as usize) % names.len();
    (names[from].clone(), names[to].clone())
}

/// Splits `names` at random into two non-empty groups.
fn random_partition(names: &[String], rng: &mut Rng) -> Vec<Vec<String>> {
    loop {
        let (left, right): (Vec<_>, Vec<_>) =
            names.iter().cloned().partition(|_| rng.below(2) == 0);
        if !left.is_empty() && !right.is_empty() {
            return vec![left, right];
        }
    }
}

struct FaultScriptBuilder<'a> {
    faults: &'a Faults,
    seed: u64,
    /// The time that a write to a healthy control node's disk takes.
    normal_sync: Duration,
    steps: Vec<Step>,
}

impl FaultScriptBuilder<'_> {
    /// Adds faults of one kind at a mean `rate` per second. `fault` returns the input that injects
    /// a fault and, if there is one, the input that ends it.
    fn draw(
        &mut self,
        kind: &str,
        rate: f64,
        mut fault: impl FnMut(&mut Rng) -> (Input, Option<Input>),
    ) {
        if rate <= 0.0 {
            return;
        }
        let mut rng = Rng::stream(self.seed, &format!("faults/{kind}"));
        let mut at = Time::ZERO;
        for _ in 0..FAULTS_MAX {
            at = at + seconds(exponential(&mut rng) / rate);
            if at >= self.faults.until {
                return;
            }
            let (injection, recovery) = fault(&mut rng);
            self.steps.push(Step { at, input: injection });
            let fault_seconds = exponential(&mut rng) * self.faults.length.0 as f64 / 1e6;
            if let Some(input) = recovery {
                let at = (at + seconds(fault_seconds)).min(self.faults.until);
                self.steps.push(Step { at, input });
            }
        }
    }

    /// Appends steps that repair everything at the end of the fault period, and returns all steps
    /// sorted by time. The repairs have no effect on healthy nodes.
    fn heal_all(mut self, controls: &[String], workers: &[String]) -> Vec<Step> {
        let at = self.faults.until;
        self.steps.push(Step { at, input: Input::Heal(All::All) });
        for name in controls.iter().chain(workers) {
            self.steps.push(Step { at, input: Input::Resume(name.clone()) });
            self.steps.push(Step { at, input: Input::Restart(name.clone()) });
        }

        for node in controls {
            self.steps.push(Step { at, input: Input::FreeDisk(node.clone()) });
            self.steps.push(Step {
                at,
                input: Input::SlowDisk { node: node.clone(), sync: self.normal_sync },
            });
            self.steps.push(Step { at, input: Input::Drift { node: node.clone(), rate: 1.0 } });
        }

        if self.faults.random.slow > 0.0 {
            for node in controls {
                let no_delay = Slow::control(node.clone(), Duration::ZERO);
                self.steps.push(Step { at, input: Input::Slow(no_delay) });
            }
        }
        if self.faults.random.lying_disk > 0.0 {
            for node in controls {
                self.steps
                    .push(Step { at, input: Input::LyingDisk { node: node.clone(), writes: 0 } });
            }
        }
        if self.faults.random.membership > 0.0 {
            let restore_voters =
                Input::SetReplicas { voters: controls.to_vec(), mode: MembershipMethod::Joint };
            self.steps.push(Step { at, input: restore_voters });
        }

        switchyard_base::order::sort_by_key(&mut self.steps, |step| (step.at.0, 0));
        self.steps
    }
}

/// Samples the exponential distribution with mean 1.
fn exponential(rng: &mut Rng) -> f64 {
    -libm::log(1.0 - rng.next_f64())
}

/// Converts `seconds` to a duration of at least one microsecond, capped so that adding it to a time
/// cannot overflow.
fn seconds(seconds: f64) -> Duration {
    Duration((seconds * 1e6).clamp(1.0, 1e15) as u64)
}
