//! The lifecycle of a batch job. A stage submits all its tasks, and the next stage begins when the
//! ledger (the control plane's replicated state) has recorded each of them, or its speculative
//! copy, as completed.

use super::{Batch, BatchTask};
use crate::ledger::Command;
use crate::world::clients::source::Tasks;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_trace::trace::{AnySink, JobEvent, Site};

/// The progress of a batch job.
#[derive(Clone, Default)]
pub(super) struct JobProgress {
    /// The stage that runs or begins next; the last one for a job that has ended.
    pub stage: usize,
    /// One slot per task of the current stage. Empty before the stage begins and after the job has
    /// ended.
    pub slots: Vec<Slot>,
    pub completed_tasks: usize,
    /// The progress rate of each completed task of the stage: the reciprocal of its duration in
    /// seconds.
    pub rates: Vec<f64>,
    /// The amount of the stage's output on each node, in units of one average task's output,
    /// indexed by node.
    outputs: Vec<f64>,
    /// The `outputs` of the previous stage.
    pub previous_outputs: Vec<f64>,
    pub started: Option<Time>,
    pub ended: Option<Time>,
    pub failed: bool,
    /// The event that ended the previous stage.
    cause: Option<Seq>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Slot {
    /// The original task and its speculative copy, indexed by `is_copy`, until they have ended or
    /// are cancelled.
    live: [Option<TaskId>; 2],
    /// Whether a speculative copy was submitted.
    pub is_copied: bool,
}

impl World {
    /// Submits task `index` of the job's current stage, or its speculative copy.
    pub(super) fn submit_batch_task(
        &mut self,
        job: usize,
        index: usize,
        is_copy: bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let task = self.tasks.next_id();
        let batch = self.batch_jobs.expect_jobs_mut();
        let progress = &mut batch.jobs[job];
        let Some(slot) = progress.slots.get_mut(index) else { return };
        slot.live[usize::from(is_copy)] = Some(task);
        slot.is_copied = is_copy;
        batch.tasks.push(BatchTask {
            task,
            job,
            stage: progress.stage,
            index,
            is_copy,
            checkpointed_work: Default::default(),
            checkpointed_time: Default::default(),
        });

        let stage = &batch.plan.stages[job][progress.stage];
        let task_class = stage.class;
        let work = stage.tasks[index].work(is_copy);
        let attributes = stage.attributes;
        self.submit(task_class, work, attributes, None, cause, sink);
    }
}

impl JobProgress {
    /// Returns the amount of the previous stage's output that is not on `node`.
    pub fn remote_output(&self, node: NodeId) -> f64 {
        (self.previous_outputs.iter().sum::<f64>()
            - self.previous_outputs.get(node.index()).unwrap_or(&0.0))
        .max(0.0)
    }
}

impl Batch {
    /// Updates job progress for a command that the control node `control` was the first to apply.
    /// `cause` is the event that reported the command.
    #[inline(never)]
    pub fn update_job_progress(
        &mut self,
        control: ReplicaId,
        command: Command,
        cause: Option<Seq>,
        tasks: &Tasks,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let (task, done_on) = match command {
            Command::Finish { task, node, .. } => (task, Some(node)),
            Command::Reject { task } => (task, None),
            _ => return,
        };
        let Some(batch_task) = self.batch_task(task) else { return };
        let Some(task_state) = tasks.get(task) else { return };
        let duration = timeline.now.since(task_state.progress.since);

        let mut time_spent = batch_task.checkpointed_time;
        if let Command::Finish { attempt, .. } = command {
            time_spent += self.take_finished_run(task, attempt);
        }
        if self.cancellation(task).is_some() {
            self.cancelled.retain(|(cancelled, _)| *cancelled != task);
            return self.record_waste(batch_task, time_spent);
        }

        let progress = &mut self.jobs[batch_task.job];
        let slot =
            progress.slots.get_mut(batch_task.index).filter(|slot| slot.live.contains(&Some(task)));
        // If a disk lost writes that it had acknowledged, the end of a task may be recorded twice.
        let Some(slot) = slot else { return };
        slot.live[usize::from(batch_task.is_copy)] = None;
        let site = Site::Control(control);
        let Some(node) = done_on else {
            if slot.live == [None; 2] {
                self.end_job(site, batch_task.job, true, cause, timeline, sink);
            }
            return;
        };

        let loser = std::mem::take(&mut slot.live).into_iter().flatten().next();
        progress.completed_tasks += 1;
        progress.rates.push(1.0 / duration.as_secs_f64());
        if progress.outputs.len() <= node.index() {
            progress.outputs.resize(node.index() + 1, 0.0);
        }
        progress.outputs[node.index()] +=
            self.plan.stages[batch_task.job][batch_task.stage].tasks[batch_task.index].weight;
        self.counts.copies_won += u32::from(batch_task.is_copy);

        let is_last = progress.completed_tasks == progress.slots.len();
        if let Some(loser) = loser {
            self.cancel_task(site, loser, Some(task), cause, timeline, sink);
        }
        if is_last {
            self.end_stage(site, batch_task.job, cause, timeline, sink);
        }
    }

    fn cancel_task(
        &mut self,
        site: Site,
        task: TaskId,
        winner: Option<TaskId>,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let cause =
            timeline.emit_job_event(sink, site, cause, JobEvent::TaskCancelled { task, winner });
        self.cancelled.push((task, cause));
    }

    fn end_stage(
        &mut self,
        site: Site,
        job: usize,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let progress = &mut self.jobs[job];
        if progress.stage + 1 == self.plan.stages[job].len() {
            return self.end_job(site, job, false, cause, timeline, sink);
        }
        let stage = progress.stage + 1;
        let previous_outputs = std::mem::take(&mut progress.outputs);
        *progress = JobProgress {
            stage,
            previous_outputs,
            cause,
            started: progress.started,
            ..JobProgress::default()
        };
        // Use a timer so that the next stage does not submit tasks while a command is still being
        // applied.
        timeline.set_timer_at(timeline.now, Timer::BeginStage(job as u16));
    }

    fn end_job(
        &mut self,
        site: Site,
        job: usize,
        failed: bool,
        cause: Option<Seq>,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let now = timeline.now;
        let progress = &mut self.jobs[job];
        let slots = std::mem::take(&mut progress.slots);
        let JobProgress { stage, completed_tasks: done, started, .. } = *progress;
        *progress = JobProgress {
            stage,
            completed_tasks: done,
            started,
            ended: Some(now),
            failed,
            ..JobProgress::default()
        };

        let turnaround = now.since(self.plan.spec.jobs[job].arrival);
        let cause = timeline.emit_job_event(
            sink,
            site,
            cause,
            JobEvent::JobEnded { job: job as u16, turnaround, failed },
        );
        for task in slots.into_iter().flat_map(|slot| slot.live).flatten() {
            self.cancel_task(site, task, None, cause, timeline, sink);
        }
    }

    /// Returns the first batch task called `name`.
    pub fn task_named(&self, name: &str) -> Option<TaskId> {
        let (_, number) = name.trim_end_matches('\'').rsplit_once('-')?;
        let index = number.parse::<usize>().ok()?.checked_sub(1)?;
        let mut candidates = self.tasks.iter().filter(|member| member.index == index);
        Some(candidates.find(|member| self.task_name(member.task).as_deref() == Some(name))?.task)
    }

    /// Returns the name of a batch task: its class and number, prefixed with the job's name if jobs
    /// may share classes, and followed by `'` for a speculative copy.
    #[inline(never)]
    pub fn task_name(&self, task: TaskId) -> Option<String> {
        let batch_task = self.batch_task(task)?;
        let jobs = &self.plan.spec.jobs;
        let job = &jobs[batch_task.job];
        let prime = if batch_task.is_copy { "'" } else { "" };
        let stage = &job.stages[batch_task.stage];
        let name = format!("{}-{}{prime}", job.class_of(stage), batch_task.index + 1);
        Some(if jobs.len() > 1 && stage.name.is_some() {
            format!("{}/{name}", job.name)
        } else {
            name
        })
    }

    /// Begins the next stage of `job`. Returns the number of tasks to submit, and their cause.
    pub(super) fn begin_stage(
        &mut self,
        job: usize,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) -> (usize, Option<Seq>) {
        let plan = &self.plan;
        let progress = &mut self.jobs[job];
        let stage = progress.stage;
        let cause = progress.cause;
        let task_class = plan.stages[job][stage].class;
        let tasks = plan.stages[job][stage].tasks.len();
        progress.slots = vec![Slot::default(); tasks];

        let began =
            JobEvent::StageBegan { job: job as u16, stage: stage as u8, tasks: tasks as u32 };
        let cause = timeline.emit_job_event(sink, Site::Client(task_class), cause, began);
        (tasks, cause)
    }
}
