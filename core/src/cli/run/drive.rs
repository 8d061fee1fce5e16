//! Drives a world to its end, with pauses for all that follows it: the progress bar, the database, the metrics.

use crate::cli::input::SharedRun;
use crate::cli::store::StoreWriter;
use crate::cli::watch::Monitor;
use crate::cli::{backlog, output, progress};
use anyhow::Result;
use indicatif::ProgressBar;
use std::io;
use switchyard::clock::Time;
use switchyard::predicate::{EventCategories, Predicate};
use switchyard::trace::{Candidate, Event, Fingerprint, Sink};
use switchyard::world::World;

/// Steps between two looks at the progress bar; fewer than the world keeps names of tasks for.
const PROGRESS_STEPS: u64 = 1_000;

pub struct RunDriver {
    pub world: World,
    pub fingerprint: Fingerprint,
    pub progress_bar: ProgressBar,
    pub shared_run: Option<SharedRun>,
    /// What ends the run early, and whether it did.
    pub stop_condition: Option<Predicate>,
    pub stopped: bool,
    /// True when only its output depends on the rest of the run: then it stops with the reader of that.
    pub is_only_output: bool,
    pub store_writer: Option<StoreWriter>,
    pub monitor: Monitor,
}

impl RunDriver {
    /// Goes to the end. `pause` is called every now and then with the world and the sink.
    pub fn run_to_end<S: Sink>(
        &mut self,
        sink: &mut S,
        mut pause: impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        if let Some(SharedRun { at, fingerprint, link }) = self.shared_run.take() {
            self.run_watched(at, sink, &mut pause)?;
            if !self.stopped && self.fingerprint.value() != fingerprint {
                let departure = link.open().ok().and_then(|(_, departure)| departure);
                let since = departure.map(|departure| format!(": {departure}")).unwrap_or_default();
                self.progress_bar
                    .suspend(|| output::note(format_args!("this version runs the shared scenario differently{since}")));
            }
        }
        self.run_watched(Time::NEVER, sink, &mut pause)?;
        self.monitor.finish(&self.world);
        self.progress_bar.finish_and_clear();
        crate::cli::scripts::show_output(&self.world, None);
        Ok(self.world.check_scripts()?)
    }

    /// True when nothing that the run could still do would be seen.
    pub fn is_abandoned(&self) -> bool {
        self.is_only_output && output::is_pipe_closed()
    }

    fn show_progress(&self) {
        progress::show(&self.progress_bar, self.world.now().0, || self.world.now().to_string());
    }

    /// Goes to a moment, by way of those at which the run is looked at.
    fn run_watched<S: Sink>(
        &mut self,
        to: Time,
        sink: &mut S,
        pause: &mut impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        while let Some(look) = self.monitor.next_sample().filter(|look| *look < to.min(self.world.until())) {
            // The clock must not pass the last step of a run that has no set end: its figures are over its length.
            while !self.stopped
                && let Some(next) = self.world.next_time().filter(|next| *next <= look)
            {
                self.run_until(next, sink, pause)?;
            }
            if self.stopped || (self.world.next_time().is_none() && self.world.until() == Time::NEVER) {
                break;
            }
            self.run_until(look, sink, pause)?;
            if self.world.script_fault().is_some() {
                return Ok(());
            }
            self.monitor.sample(&self.world);
        }
        self.run_until(to, sink, pause)
    }

    fn run_until<S: Sink>(
        &mut self,
        to: Time,
        sink: &mut S,
        pause: &mut impl FnMut(&World, &mut S) -> io::Result<()>,
    ) -> Result<()> {
        while !self.stopped && self.stop_condition.is_some() {
            if self.step(to, sink)? {
                return Ok(());
            }
            pause(&self.world, sink)?;
            if self.world.steps().is_multiple_of(PROGRESS_STEPS) {
                self.show_progress();
            }
        }
        while !self.stopped {
            // Formatting an event costs many times as much as simulating it.
            let arrived = if output::is_pipe_closed() {
                self.advance(to, PROGRESS_STEPS, &mut ())?
            } else {
                self.advance(to, PROGRESS_STEPS, sink)?
            };
            pause(&self.world, sink)?;
            self.stopped = self.is_abandoned();
            self.show_progress();
            if arrived {
                return Ok(());
            }
        }
        Ok(())
    }

    /// One step, and a look at whether the run ends here; true when nothing was left to do until `to`.
    fn step<S: Sink>(&mut self, to: Time, sink: &mut S) -> Result<bool> {
        let before = self.world.next_seq();
        let mut seen = CategorySink::default();
        let arrived = self.advance(to, 1, &mut (&mut seen, &mut *sink))?;
        let stop = self.stop_condition.as_ref().filter(|_| self.world.next_seq() > before);
        self.stopped = stop.is_some_and(|sentence| sentence.holds(&self.world, seen.0));
        Ok(arrived)
    }

    /// At most so many steps; true when nothing was left to do until `to`.
    fn advance<S: Sink>(&mut self, to: Time, steps: u64, sink: &mut S) -> Result<bool> {
        backlog::check_waiting(&self.world)?;
        let Some(store_writer) = &mut self.store_writer else {
            return Ok(self.world.run_some(to, steps, &mut self.fingerprint.before(sink)));
        };
        let arrived = self.world.run_some(to, steps, &mut self.fingerprint.before(&mut (sink, &mut *store_writer)));
        store_writer.flush_if_due(&self.world, self.fingerprint)?;
        Ok(arrived)
    }
}

/// Takes note of what kinds of events there were.
#[derive(Default)]
struct CategorySink(EventCategories);

impl Sink for CategorySink {
    fn emit(&mut self, event: Event, _candidates: &[Candidate]) {
        self.0 = self.0.and(EventCategories::of(&event));
    }
}
