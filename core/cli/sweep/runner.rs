//! Runs the missing trials of a sweep, which compares several settings of a scenario over many
//! seeds. A trial is the run of one setting with one seed. Worker threads take the trials in seed
//! order, and the calling thread stores the results.

use super::Part;
use super::plan::LoadedSweep;
use super::result::StoppingRule;
use super::trials::{Trial, Trials};
use crate::{backlog, progress};
use anyhow::{Context as _, Result};
use rusqlite::Connection;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;
use switchyard_api::clock::Time;
use switchyard_api::expect;
use switchyard_api::internal::unexpected_violation;
use switchyard_api::race::WorkCounts;
use switchyard_api::scenario::model::Model;
use switchyard_api::trace::Fingerprint;
use switchyard_api::world::World;

/// The time for which results are collected into one transaction.
const BATCH_WINDOW: Duration = Duration::from_millis(20);
/// The maximum number of results queued for storing.
const BACKLOG_MAX: usize = 4_096;
/// The number of simulation steps between checks for cancellation.
const STEPS_PER_CHECK: u64 = 20_000;
const THREADS_MAX: usize = 1_024;

/// Runs and stores the missing trials of the sweep, or of one `part` (a subset of its seeds). A
/// whole sweep ends early once its stopping rule is met. Returns the number of trials stored.
pub fn run_missing_trials(
    sweep: &LoadedSweep,
    trials: &mut Trials,
    db: &mut Connection,
    part: Option<Part>,
    threads: usize,
) -> Result<usize> {
    let design = &sweep.design;
    let mut stopping_rule = StoppingRule::new(design);
    // A part lacks the other parts' seeds, so it cannot apply the stopping rule.
    let mut is_enough =
        |trials: &Trials| part.is_none() && stopping_rule.sufficient_seeds(trials).is_some();
    if is_enough(trials) {
        return Ok(0);
    }

    let is_pending = |index: &usize| {
        trials.all[*index].is_none()
            && part.is_none_or(|part| {
                let (seed_index, _) = trials.replication_and_setting(*index);
                part.has_replication(seed_index)
            })
    };
    let pending: Vec<_> = (0..design.max_trials())
        .filter(is_pending)
        .map(|index| (index, trials.replication_and_setting(index)))
        .collect();

    let next = AtomicUsize::new(0);
    let is_cancelled = AtomicBool::new(false);
    let bar = progress::bar(pending.len() as u64);
    let mut completed_count = 0;
    let result = thread::scope(|scope| {
        let (sender, receiver) = mpsc::sync_channel(BACKLOG_MAX);
        for _ in 0..threads.min(pending.len()).min(THREADS_MAX) {
            let sender = sender.clone();
            let pending = &pending;
            let next = &next;
            let is_cancelled = &is_cancelled;
            thread::Builder::new().spawn_scoped(scope, move || {
                while let Some(&(index, (seed_index, setting))) =
                    pending.get(next.fetch_add(1, Relaxed))
                    && let Some(trial) =
                        run_trial(sweep, setting, design.seed(seed_index), is_cancelled).transpose()
                    && sender.send(trial.map(|trial| (index, trial))).is_ok()
                {}
            })?;
        }
        drop(sender);

        let mut store_results = || -> Result<()> {
            while let Ok(first) = receiver.recv() {
                thread::sleep(BATCH_WINDOW);
                let mut batch = Vec::new();
                for received in [first].into_iter().chain(receiver.try_iter().take(BACKLOG_MAX)) {
                    batch.push(received?);
                }
                completed_count += batch.len();
                trials.add(db, design, batch)?;
                progress::update(&bar, completed_count as u64, String::new);
                if is_enough(trials) {
                    break;
                }
            }
            Ok(())
        };
        let result = store_results();
        is_cancelled.store(true, Relaxed);
        result
    });

    bar.finish_and_clear();
    result.map(|()| completed_count)
}

/// Runs one trial. Returns `None` if `is_cancelled` is set before it finishes.
fn run_trial(
    sweep: &LoadedSweep,
    setting: usize,
    seed: u64,
    is_cancelled: &AtomicBool,
) -> Result<Option<Trial>> {
    let mut scenario = sweep.scenarios[setting].clone();
    scenario.seed = seed;
    let trial_name = || format!("{}, seed {seed}", sweep.design.settings[setting].name);
    let mut world = World::new(&scenario).with_context(trial_name)?;
    backlog::check_offered_load(&Model::new(&scenario)).with_context(trial_name)?;

    let mut event_hash = Fingerprint::default();
    while !world.run_with_step_limit(Time::NEVER, STEPS_PER_CHECK, &mut event_hash) {
        if is_cancelled.load(Relaxed) {
            return Ok(None);
        }
        backlog::check_waiting_tasks(&world).with_context(trial_name)?;
    }
    world.check_scripts().with_context(trial_name)?;

    let view = world.view();
    let expectations = expect::check_expectations(&scenario, &view, &world);
    let unmet = expectations.iter().filter(|expectation| !expectation.is_met());
    let unmet: Vec<_> = unexpected_violation(&world, &expectations)
        .into_iter()
        .chain(unmet.map(ToString::to_string))
        .collect();

    // A trial's violation is stored among its unmet expectations.
    let mut work = WorkCounts::from_lane(&view, &world);
    work.safety_violated = 0.0;
    work.liveness_violated = 0.0;

    // Normalise NaN and negative zero, which SQLite does not preserve, so that a stored trial reads
    // back unchanged.
    let storable = |value: f64| (!value.is_nan()).then_some(value + 0.0);
    let trial = Trial {
        fingerprint: event_hash.value(),
        unmet_expectations: (!unmet.is_empty()).then(|| unmet.join("; ")),
        values: sweep
            .metrics
            .iter()
            .map(|metric| metric.value(&view, &world).and_then(storable))
            .collect(),
        work: Some(work),
    };
    Ok(Some(trial))
}
