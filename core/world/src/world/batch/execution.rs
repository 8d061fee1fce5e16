//! A job's task on its worker: it fetches its input first, and when it is stopped it falls back to its last checkpoint.
//!
//! Blocks, outputs and checkpoints outlive their nodes, and fetches do not compete for the network. The members of a gang
//! neither wait for each other nor write their checkpoints together.

use super::{Batch, BatchTask};
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, JobEvent, Site};

impl Batch {
    pub(super) fn record_waste(&mut self, member: BatchTask, work: Duration) {
        let cpu = self.plan.stages[member.job][member.stage].attributes.demand.cpu;
        self.counts.wasted += work.as_secs_f64() * f64::from(cpu) / 1_000.0;
    }
}

impl World {
    /// A task of a job has started, as the event `cause` told: for how long it fetches its input.
    #[inline(never)]
    pub(in crate::world) fn fetch_input(
        &mut self,
        task: TaskId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Duration {
        let Some(member) = self.batch().batch_task(task) else { return Duration::ZERO };
        let now = self.now;
        let batch = self.batch_mut();
        let specs = &batch.plan.spec.jobs[member.job].stages;
        let stage = &batch.plan.stages[member.job][member.stage];
        let weight = stage.tasks[member.index].weight;
        let progress = &mut batch.jobs[member.job];
        progress.started.get_or_insert(now);
        let is_local = stage.block_holders(member.index).contains(&node);
        let block = specs[member.stage].input.map_or(0.0, |input| {
            batch.counts.starts_by_locality[usize::from(is_local)] += 1;
            if is_local { 0.0 } else { input.size * weight }
        });
        let output = member.stage.checked_sub(1).map_or(0.0, |before| specs[before].output);
        let shuffled = output * progress.remote_share(node) * weight / stage.tasks.len() as f64;
        let time = self.setup.transfer_time(((block + shuffled) * 1_000.0).min(1e13) as u64).min(Duration::LONGEST);
        if !time.is_zero() {
            self.emit_job_event(
                sink,
                Site::Worker(node),
                cause,
                JobEvent::InputFetching { task, shuffle: shuffled > 0.0, time },
            );
        }
        time
    }

    /// A task is stopped or lost as it is now; returns it as it goes on.
    #[inline(never)]
    pub(in crate::world) fn roll_back_task(
        &mut self,
        node: NodeId,
        item: Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> Item {
        let Some(member) = self.batch().batch_task(item.task) else { return item };
        let kept = self.save_checkpoint(&item);
        let lost = item.done.saturating_sub(kept);
        self.batch_mut().record_waste(member, lost);
        if !lost.is_zero() && self.batch().cancellation(item.task).is_none() {
            self.emit_job_event(sink, Site::Worker(node), cause, JobEvent::WorkLost { task: item.task, lost, kept });
        }
        self.resume_from_checkpoint(item)
    }

    /// Notes the last checkpoint of a task that has come so far, and returns the work up to it.
    fn save_checkpoint(&mut self, item: &Item) -> Duration {
        let batch = self.batch_mut();
        let Some(member) = batch.index_of(item.task).map(|place| &mut batch.tasks[place]) else { return item.done };
        let saved = batch.plan.stages[member.job][member.stage].checkpointed_work(item.done);
        member.checkpointed_work = member.checkpointed_work.max(saved);
        saved
    }

    /// A task as it goes on from its last checkpoint, which a node that was declared dead may have written.
    #[inline(never)]
    pub(in crate::world) fn resume_from_checkpoint(&mut self, item: Item) -> Item {
        if self.tasks.get(item.task).is_some_and(|task| task.running_count > 0) {
            let stray = self.workers.iter().find_map(|worker| {
                let running = worker.own_server.running.iter().find(|running| running.item.task == item.task)?;
                Some(worker.own_server.current_item(running, self.now))
            });
            stray.map(|stray| self.save_checkpoint(&stray));
        }
        let (Some(member), Some(task)) = (self.batch().batch_task(item.task), self.tasks.get(item.task)) else {
            return item;
        };
        Item {
            queued: item.queued,
            ..task.item(item.task, task.work.saturating_sub(member.checkpointed_work), item.attempt)
        }
    }

    /// A worker loses what it runs.
    #[inline(never)]
    pub(in crate::world) fn roll_back_all(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let worker = &self.workers[node.index()];
        let running: Vec<_> = worker
            .own_server
            .running
            .iter()
            .map(|it| (worker.own_server.current_item(it, self.now), it.start_event))
            .collect();
        for (item, started) in running {
            self.roll_back_task(node, item, started, sink);
        }
    }
}
