//! Runs the trials that are missing: workers take them in the order of their seeds, and the calling thread keeps them.

use super::Part;
use super::conclusion::StoppingRule;
use super::plan::LoadedSweep;
use super::trials::{Trial, Trials};
use crate::cli::{backlog, progress};
use anyhow::{Context as _, Result};
use rusqlite::Connection;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;
use switchyard::clock::Time;
use switchyard::expect;
use switchyard::race::Work;
use switchyard::trace::Fingerprint;
use switchyard::world::World;

/// How long trials gather for one transaction, and how many may wait for it.
const BATCH_WINDOW: Duration = Duration::from_millis(20);
const BACKLOG: usize = 4_096;
/// Steps of a trial between two looks at whether it is still wanted.
const STEPS: u64 = 20_000;
const THREADS_MAX: usize = 1_024;

/// How many trials it ran.
pub fn run(
    sweep: &LoadedSweep,
    trials: &mut Trials,
    db: &mut Connection,
    part: Option<Part>,
    threads: usize,
) -> Result<usize> {
    let design = &sweep.design;
    let mut looks = StoppingRule::new(design);
    // A part lacks the seeds of the others, so it cannot know when there are enough.
    let mut is_enough = |trials: &Trials| part.is_none() && looks.sufficient_seeds(trials).is_some();
    if is_enough(trials) {
        return Ok(0);
    }
    let is_due = |place: &usize| {
        trials.all[*place].is_none()
            && part.is_none_or(|part| part.has_replication(trials.replication_and_setting(*place).0))
    };
    let due: Vec<_> =
        (0..design.trials()).filter(is_due).map(|place| (place, trials.replication_and_setting(place))).collect();
    let next = AtomicUsize::new(0);
    let is_over = AtomicBool::new(false);
    let bar = progress::bar(due.len() as u64);
    let mut ran = 0;
    let kept = thread::scope(|scope| {
        let (sender, done) = mpsc::sync_channel(BACKLOG);
        for _ in 0..threads.min(due.len()).min(THREADS_MAX) {
            let sender = sender.clone();
            let due = &due;
            let next = &next;
            let is_over = &is_over;
            thread::Builder::new().spawn_scoped(scope, move || {
                while let Some(&(place, (replication, setting))) = due.get(next.fetch_add(1, Relaxed))
                    && let Some(trial) = trial(sweep, setting, design.seed(replication), is_over).transpose()
                    && sender.send(trial.map(|trial| (place, trial))).is_ok()
                {}
            })?;
        }
        drop(sender);
        let mut keep = || -> Result<()> {
            while let Ok(first) = done.recv() {
                thread::sleep(BATCH_WINDOW);
                let new: Vec<_> = [first].into_iter().chain(done.try_iter().take(BACKLOG)).collect::<Result<_>>()?;
                ran += new.len();
                trials.add(db, design, new)?;
                progress::show(&bar, ran as u64, String::new);
                if is_enough(trials) {
                    break;
                }
            }
            Ok(())
        };
        let kept = keep();
        is_over.store(true, Relaxed);
        kept
    });
    bar.finish_and_clear();
    kept.map(|()| ran)
}

/// `None` when the sweep is over before the trial is.
fn trial(sweep: &LoadedSweep, setting: usize, seed: u64, is_over: &AtomicBool) -> Result<Option<Trial>> {
    let mut config = sweep.configs[setting].clone();
    config.scenario.seed = seed;
    let named = || format!("{}, seed {seed}", sweep.design.settings[setting].name);
    let mut world = World::from_config(&config).with_context(named)?;
    backlog::check_offered(&config.scenario).with_context(named)?;
    let mut fingerprint = Fingerprint::default();
    while !world.run_some(Time::NEVER, STEPS, &mut fingerprint) {
        if is_over.load(Relaxed) {
            return Ok(None);
        }
        backlog::check_waiting(&world).with_context(named)?;
    }
    world.check_scripts().with_context(named)?;
    let view = world.view();
    let claims = expect::claims(&config.scenario, &view, &world);
    let unmet: Vec<_> = claims.iter().filter(|claim| !claim.is_met()).map(ToString::to_string).collect();
    // SQLite keeps neither NaN nor the sign of zero, and a trial has to read back as it was.
    let storable = |value: f64| (!value.is_nan()).then_some(value + 0.0);
    Ok(Some(Trial {
        fingerprint: fingerprint.value(),
        unmet_claims: (!unmet.is_empty()).then(|| unmet.join("; ")),
        values: sweep.metrics.iter().map(|metric| metric.value(&view, &world).and_then(storable)).collect(),
        work: Some(Work::of(&view)),
    }))
}
