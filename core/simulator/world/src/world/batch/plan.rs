//! The precomputed plan of a scenario's jobs: every task's work and input block, and the tree of
//! queues.
//!
//! All random values are drawn here, including whether a speculative copy would straggle, so that
//! runs compared under different policies have identical jobs.

use crate::world::setup::{Setup, TaskAttributes};
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::dist::Sampler;
use switchyard_base::ids::{ClassId, NodeId};
use switchyard_base::order::Sort as _;
use switchyard_base::rng::Rng;
use switchyard_policies::batch::hierarchy::{Hierarchy, Queue};
use switchyard_scenario::{Batch, BatchJob, Checkpoints, Shared};
use switchyard_text::Message;

pub(super) struct BatchPlan {
    pub spec: Shared<Batch>,
    /// The queue hierarchy, which has a single queue if the scenario defines none.
    pub queues: Hierarchy,
    /// The queue of each job, indexed by job.
    pub queue_of: Vec<usize>,
    /// The jobs of each queue in scheduling order, indexed by queue.
    pub jobs_by_queue: Vec<Vec<usize>>,
    /// The stages of each job, indexed by job.
    pub stages: Vec<Vec<StagePlan>>,
}

pub(super) struct StagePlan {
    /// The task class under which the stage's tasks are reported.
    pub class: ClassId,
    pub attributes: TaskAttributes,
    pub gang_size: usize,
    pub tasks: Vec<TaskPlan>,
    /// The work from one checkpoint's end to the next one's.
    checkpoint_period: Option<Duration>,
    /// The nodes that hold the input blocks, with `replicas` consecutive entries per task.
    blocks: Vec<NodeId>,
    /// The number of nodes that hold each input block.
    replicas: usize,
}

/// One task's part of a stage.
pub(super) struct TaskPlan {
    /// The size of the task relative to the mean of its stage.
    pub weight: f64,
    /// The work that the scheduler expects, which is the actual work unless the task straggles.
    pub expected_work: Duration,
    /// The actual work of the original task.
    original_work: Duration,
    /// The actual work of a speculative copy.
    copy_work: Duration,
}

impl TaskPlan {
    /// Returns the actual work of the original task or of its speculative copy.
    pub fn work(&self, is_copy: bool) -> Duration {
        if is_copy { self.copy_work } else { self.original_work }
    }
}

impl BatchPlan {
    /// Builds the plan. Input blocks are placed on the first `node_count` nodes.
    pub fn new(
        spec: Shared<Batch>,
        setup: &Setup,
        node_count: usize,
        seed: u64,
    ) -> Result<Self, Message> {
        let mut queues = Vec::new();
        for queue in &spec.queues {
            queues.push(Queue {
                parent: spec.queue_index(queue.parent.as_deref()),
                weight: queue.weight,
                max: queue.max,
            });
        }
        if queues.is_empty() {
            queues.push(Queue { parent: None, weight: 1, max: 1.0 });
        }

        let queue_of: Vec<_> = spec
            .jobs
            .iter()
            .map(|job| spec.queue_index(job.queue.as_deref()).unwrap_or(0))
            .collect();
        let mut order: Vec<_> = (0..spec.jobs.len()).collect();
        order.order_by_key(|job| (spec.jobs[*job].priority, spec.jobs[*job].arrival));
        let mut jobs_by_queue = vec![Vec::new(); queues.len()];
        for job in order {
            jobs_by_queue[queue_of[job]].push(job);
        }

        let mut stages = Vec::new();
        for job in &spec.jobs {
            let stage =
                |stage_index| StagePlan::new(&spec, (job, stage_index), setup, node_count, seed);
            stages.push((0..job.stages.len()).map(stage).collect::<Result<_, _>>()?);
        }
        Ok(Self { queues: Hierarchy::new(queues), queue_of, jobs_by_queue, stages, spec })
    }
}

impl StagePlan {
    fn new(
        batch: &Batch,
        (job, stage_index): (&BatchJob, usize),
        setup: &Setup,
        node_count: usize,
        seed: u64,
    ) -> Result<Self, Message> {
        let spec = &job.stages[stage_index];
        let [mut service_rng, mut straggler_rng, mut block_rng] =
            ["service", "stragglers", "blocks"]
                .map(|stream| Rng::stream(seed, &format!("{stream}/{}/{stage_index}", job.name)));
        let sampler = Sampler::new(&spec.service)?;
        let zipf = |rank: u32| libm::pow(rank.into(), -spec.skew);
        let mean = (1..=spec.tasks).map(zipf).sum::<f64>() / f64::from(spec.tasks);

        let mut tasks = Vec::new();
        for rank in 1..=spec.tasks {
            let weight = zipf(rank) / mean;
            let base_work = sampler.sample(&mut service_rng).0 as f64 * weight;
            let work = |slowdown: f64| {
                with_checkpoints(
                    ((base_work * slowdown + 0.5) as u64).min(LONGEST_MICROS),
                    spec.checkpoint,
                )
            };
            let mut draw_slowdown = || {
                batch
                    .stragglers
                    .filter(|stragglers| straggler_rng.next_f64() < stragglers.share)
                    .map_or(1.0, |stragglers| stragglers.slowdown)
            };
            tasks.push(TaskPlan {
                weight,
                expected_work: work(1.0),
                original_work: work(draw_slowdown()),
                copy_work: work(draw_slowdown()),
            });
        }

        let replicas = spec.input.map_or(0, |input| usize::from(input.replicas).min(node_count));
        let mut blocks = Vec::new();
        while blocks.len() < tasks.len() * replicas {
            let node = NodeId(block_rng.below(node_count as u64) as u16);
            if !blocks[blocks.len() / replicas * replicas..].contains(&node) {
                blocks.push(node);
            }
        }

        let class = setup.classes.iter().position(|class| class == job.class_of(spec));
        Ok(Self {
            class: ClassId(class.expect("the setup has the classes of jobs") as u16),
            attributes: setup.task_attributes(job.attributes_of(spec), TaskAttributes::DEFAULT),
            gang_size: spec.gang as usize,
            checkpoint_period: spec.checkpoint.map(|checkpoint| checkpoint.every + checkpoint.cost),
            tasks,
            blocks,
            replicas,
        })
    }

    /// Returns the nodes that hold the input block of task `index`. The slice is empty for a stage
    /// without input.
    pub fn block_holders(&self, index: usize) -> &[NodeId] {
        &self.blocks[index * self.replicas..][..self.replicas]
    }

    /// Returns the part of the work `done` that the last completed checkpoint has saved.
    pub fn checkpointed_work(&self, done: Duration) -> Duration {
        self.checkpoint_period
            .map_or(Duration::ZERO, |period| Duration(done.0 / period.0 * period.0))
    }
}

/// Returns `work` plus the cost of the checkpoints within it. No checkpoint is taken at its end.
fn with_checkpoints(work: u64, checkpoints: Option<Checkpoints>) -> Duration {
    let cost = checkpoints
        .map_or(0, |checkpoint| work.saturating_sub(1) / checkpoint.every.0 * checkpoint.cost.0);
    Duration((work + cost).min(LONGEST_MICROS))
}
