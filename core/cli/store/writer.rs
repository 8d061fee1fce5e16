//! Stores a run in the database while it executes: the simulation thread converts events to rows,
//! and a writer thread inserts them.

use super::insert;
use crate::wall_clock::Stopwatch;
use anyhow::{Context as _, Result, anyhow, ensure};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::thread::{self, JoinHandle};
use std::time::Duration;
use switchyard_api::export::database::{Batch, Recorder, RunInputs, RunResults, RunStatus};
use switchyard_api::trace::{DecisionCandidate, Event, Fingerprint, Sink};
use switchyard_api::world::World;

/// The size at which a batch is sent to the writer thread, about 3,000 tasks. It is small, because
/// filling the first batch and writing the last do not overlap with the other thread's work.
const BATCH_BYTES_MAX: usize = 1 << 20;
/// The real time between updates of the stored metrics. Each update sends the batch even if it is
/// not full.
const METRICS_INTERVAL: Duration = Duration::from_millis(500);
/// The maximum number of batches queued for the writer thread. Beyond that, the simulation blocks.
const BACKLOG_MAX: usize = 4;

pub struct StoreWriter {
    file: PathBuf,
    /// The run's ID in the database.
    run: i64,
    /// The converter from events to rows, which holds the current batch.
    recorder: Recorder,
    since_metrics: Stopwatch,
    /// The writer thread, or `None` once it has been joined.
    writer: Option<Writer>,
}

struct Writer {
    batches: SyncSender<(Batch, RunStatus)>,
    /// Written batches, returned empty for reuse. Fresh memory would cost a page fault every twelve
    /// tasks.
    recycled: Receiver<Batch>,
    thread: JoinHandle<Result<()>>,
}

impl StoreWriter {
    /// Adds a run to the database, as unfinished.
    pub fn begin(file: &Path, inputs: &RunInputs) -> Result<Self> {
        let mut db = super::open_or_create(file)?;
        let run =
            insert::insert_run(&mut db, inputs).with_context(|| file.display().to_string())?;

        let (batches, batch_receiver) = mpsc::sync_channel::<(Batch, RunStatus)>(BACKLOG_MAX);
        let (recycle_sender, recycled) = mpsc::channel();
        let write = move || {
            let mut before = RunStatus::start();
            for (mut batch, progress) in batch_receiver {
                ensure!(
                    insert::insert_batch(&mut db, run, &batch, &before, &progress)?,
                    "run {run} was deleted meanwhile"
                );
                before = progress;
                batch.clear();
                // Sending fails only after the run has ended, when the batch is no longer needed.
                let _ = recycle_sender.send(batch);
            }
            Ok(())
        };

        Ok(Self {
            file: file.to_owned(),
            run,
            recorder: Recorder::new(inputs),
            since_metrics: Stopwatch::start(),
            writer: Some(Writer {
                batches,
                recycled,
                thread: thread::Builder::new().spawn(write)?,
            }),
        })
    }

    /// Sends the current batch to the writer if it is full or a metrics update is due. Must be
    /// called between simulation steps, at least once every 1,000 steps. `fingerprint` is the hash
    /// of the events so far.
    pub fn flush_if_due(&mut self, world: &World, fingerprint: Fingerprint) -> Result<()> {
        self.recorder.add_pending_rows(world);
        let are_metrics_due = self.since_metrics.elapsed() >= METRICS_INTERVAL;
        if are_metrics_due {
            self.recorder.add_metrics(world);
            self.since_metrics = Stopwatch::start();
        }
        if are_metrics_due || self.recorder.batch.size_bytes() >= BATCH_BYTES_MAX {
            self.send(RunStatus::from_world(world, fingerprint))?;
        }
        Ok(())
    }

    /// Writes the final rows, waits for the writer thread and returns the run's number.
    pub fn finish(
        mut self,
        world: &World,
        fingerprint: Fingerprint,
        results: &RunResults,
    ) -> Result<i64> {
        let progress = self.recorder.finish(world, fingerprint, results);
        self.send(progress)?;
        self.join()?;
        Ok(self.run)
    }

    fn send(&mut self, progress: RunStatus) -> Result<()> {
        let Some(writer) = &self.writer else { return Ok(()) };
        let batch = std::mem::replace(
            &mut self.recorder.batch,
            writer.recycled.try_recv().unwrap_or_default(),
        );
        // The writer ends early only with an error.
        if writer.batches.send((batch, progress)).is_ok() { Ok(()) } else { self.join() }
    }

    fn join(&mut self) -> Result<()> {
        let Some(Writer { batches, thread, .. }) = self.writer.take() else { return Ok(()) };
        drop(batches);
        let written =
            thread.join().map_err(|_| anyhow!("the thread that writes the database failed"))?;
        written.with_context(|| format!("{} cannot be written", self.file.display()))
    }
}

impl Sink for StoreWriter {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.recorder.emit(event, candidates);
    }
}
