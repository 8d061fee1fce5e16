//! Runs a simulation (`World`) to its end, pausing regularly to update the progress bar, the
//! database and the metrics.

use crate::input::SharedRun;
use crate::monitoring::Monitor;
use crate::store::StoreWriter;
use crate::{backlog, output, progress};
use anyhow::Result;
use indicatif::ProgressBar;
use std::io;
use switchyard_api::clock::Time;
use switchyard_api::export::tasks::Table;
use switchyard_api::predicate::{EventCategories, Predicate};
use switchyard_api::trace::{DecisionCandidate, Event, Fingerprint, Sink};
use switchyard_api::world::World;

/// The number of steps between progress updates. It must be less than the number of steps for which
/// the world retains task names.
const PROGRESS_STEPS: u64 = 1_000;

pub struct RunDriver {
    pub world: World,
    /// The hash of all events so far.
    pub fingerprint: Fingerprint,
    pub progress_bar: ProgressBar,
    /// The run recorded in the share link that was opened, with which this one is compared.
    pub shared_run: Option<SharedRun>,
    /// The `--stop-when` condition, which ends the run early.
    pub stop_condition: Option<Predicate>,
    /// Whether the run has been stopped early.
    pub stopped: bool,
    /// Whether only the output depends on the rest of the run, so that the run may stop when the
    /// output pipe closes.
    pub stops_on_closed_pipe: bool,
    /// The writer that saves the run to a database.
    pub store_writer: Option<StoreWriter>,
    /// The periodic sampler of metrics, for OpenMetrics and Prometheus.
    pub monitor: Monitor,
}

impl RunDriver {
    /// Runs the simulation to its end, calling `on_pause` periodically with the world and the sink.
    pub fn run_to_end<S: Sink>(
        &mut self,
        sink: &mut S,
        mut on_pause: impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        if let Some(SharedRun { at, fingerprint, link }) = self.shared_run.take() {
            self.run_to_shared_time(at, sink, &mut on_pause)?;
            // The hashes also differ if the link was made between two events of one microsecond.
            if !self.stopped
                && self.fingerprint.value() != fingerprint
                && let Ok((_, Some(divergence))) = link.open_within(u64::MAX)
            {
                self.progress_bar.suspend(|| {
                    output::print_note(format_args!(
                        "this version runs the shared scenario differently: {divergence}"
                    ))
                });
            }
        }
        self.run_with_sampling(Time::NEVER, sink, &mut on_pause)?;
        self.monitor.finish(&self.world);
        self.progress_bar.finish_and_clear();
        crate::scripts::show_output(&self.world, None);
        Ok(self.world.check_scripts()?)
    }

    /// Runs the simulation to its end, and adds a row for each task to `table`.
    pub fn record_tasks(&mut self, table: &mut Table) -> Result<()> {
        self.run_to_end(table, |world, table| {
            table.record_task_names(world);
            Ok(())
        })
    }

    /// Returns whether continuing would have no visible effect, because only the output matters and
    /// its pipe is closed.
    pub fn is_abandoned(&self) -> bool {
        self.stops_on_closed_pipe && output::is_pipe_closed()
    }

    fn show_progress(&self) {
        progress::update(&self.progress_bar, self.world.now().0, || self.world.now().to_string());
    }

    /// Runs until the time `at` of a link. If the run has no fixed end, the clock stays at its last
    /// step, because metrics are computed over the run's duration.
    fn run_to_shared_time<S: Sink>(
        &mut self,
        at: Time,
        sink: &mut S,
        on_pause: &mut impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        if self.world.end_time() != Time::NEVER {
            return self.run_with_sampling(at, sink, on_pause);
        }
        while !self.stopped
            && let Some(next) = self.world.next_time().filter(|next| *next <= at)
        {
            self.run_with_sampling(next, sink, on_pause)?;
        }
        Ok(())
    }

    /// Runs until the time `to`, stopping at each of the monitor's sample times on the way.
    fn run_with_sampling<S: Sink>(
        &mut self,
        to: Time,
        sink: &mut S,
        on_pause: &mut impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        while let Some(sample_time) = self
            .monitor
            .wait_for_next_sample()
            .filter(|sample_time| *sample_time < to.min(self.world.end_time()))
        {
            // If the run has no fixed end, the clock must not advance past its last step, because
            // metrics are computed over the run's duration.
            while !self.stopped
                && let Some(next) = self.world.next_time().filter(|next| *next <= sample_time)
            {
                self.run_until(next, sink, on_pause)?;
            }
            if self.stopped
                || (self.world.next_time().is_none() && self.world.end_time() == Time::NEVER)
            {
                break;
            }

            self.run_until(sample_time, sink, on_pause)?;
            if self.world.script_fault().is_some() {
                return Ok(());
            }
            self.monitor.sample(&self.world);
        }

        self.run_until(to, sink, on_pause)
    }

    fn run_until<S: Sink>(
        &mut self,
        to: Time,
        sink: &mut S,
        on_pause: &mut impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        while !self.stopped && self.stop_condition.is_some() {
            if self.step(to, sink)? {
                return Ok(());
            }
            on_pause(&self.world, sink)?;
            if self.world.steps().is_multiple_of(PROGRESS_STEPS) {
                self.show_progress();
            }
        }

        while !self.stopped {
            // Skip the sink once nobody reads the output, because formatting an event costs many
            // times as much as simulating it.
            let reached_target = if output::is_pipe_closed() {
                self.advance(to, PROGRESS_STEPS, &mut ())?
            } else {
                self.advance(to, PROGRESS_STEPS, sink)?
            };
            on_pause(&self.world, sink)?;
            self.stopped = self.is_abandoned();
            self.show_progress();
            if reached_target {
                return Ok(());
            }
        }
        Ok(())
    }

    /// Runs one step and evaluates the stop condition. Returns whether no steps remain up to the
    /// time `to`.
    fn step<S: Sink>(&mut self, to: Time, sink: &mut S) -> Result<bool> {
        let before = self.world.next_seq();
        let mut seen = CategorySink::default();
        let reached_target = self.advance(to, 1, &mut (&mut seen, &mut *sink))?;
        self.stopped = self.world.next_seq() > before
            && self
                .stop_condition
                .as_ref()
                .is_some_and(|condition| condition.holds(&self.world, seen.0));
        Ok(reached_target)
    }

    /// Runs at most `steps` steps. Returns whether no steps remain up to the time `to`.
    fn advance<S: Sink>(&mut self, to: Time, steps: u64, sink: &mut S) -> Result<bool> {
        backlog::check_waiting_tasks(&self.world)?;
        let is_sampling = self.monitor.is_sampling();
        let mut monitored = (&mut self.monitor, &mut *sink);
        let Some(store_writer) = &mut self.store_writer else {
            if is_sampling {
                let sink = &mut self.fingerprint.wrap_sink(&mut monitored);
                return Ok(self.world.run_with_step_limit(to, steps, sink));
            }
            return Ok(self.world.run_with_step_limit(
                to,
                steps,
                &mut self.fingerprint.wrap_sink(sink),
            ));
        };
        let reached_target = self.world.run_with_step_limit(
            to,
            steps,
            &mut self.fingerprint.wrap_sink(&mut (&mut monitored, &mut *store_writer)),
        );
        store_writer.flush_if_due(&self.world, self.fingerprint)?;
        Ok(reached_target)
    }
}

/// A sink that records which categories of events occurred.
#[derive(Default)]
struct CategorySink(EventCategories);

impl Sink for CategorySink {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        self.0 = self.0.union(EventCategories::from_event(&event));
    }
}
