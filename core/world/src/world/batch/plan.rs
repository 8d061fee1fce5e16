//! The precomputed plan of a scenario's jobs: every task's work and input block, and the tree of queues.
//!
//! All of it is drawn here, a copy's luck included, so that lanes of a race with other rules have the same jobs.

use crate::world::setup::{Setup, TaskAttributes};
use switchyard_base::clock::{Duration, LONGEST};
use switchyard_base::dist::Sampler;
use switchyard_base::ids::{ClassId, NodeId};
use switchyard_base::order::Sort as _;
use switchyard_base::rng::Rng;
use switchyard_policies::batch::hierarchy::{Hierarchy, Queue};
use switchyard_scenario::{Batch, BatchJob, Checkpoints, Shared};

pub(super) struct BatchPlan {
    pub spec: Shared<Batch>,
    /// Of one queue where the scenario has none.
    pub queues: Hierarchy,
    /// By job: its queue.
    pub queue_of: Vec<usize>,
    /// By queue: its jobs in the order in which they are served.
    pub jobs_by_queue: Vec<Vec<usize>>,
    /// By job.
    pub stages: Vec<Vec<StagePlan>>,
}

pub(super) struct StagePlan {
    pub class: ClassId,
    pub attributes: TaskAttributes,
    pub gang_size: usize,
    pub tasks: Vec<Split>,
    /// The work from one checkpoint's end to the next one's.
    period: Option<Duration>,
    /// `replicas` nodes for each task.
    blocks: Vec<NodeId>,
    replicas: usize,
}

/// One task's part of a stage.
pub(super) struct Split {
    /// Its size beside the mean of its stage.
    pub weight: f64,
    /// Its work unless it straggles: what the scheduler expects.
    pub expected_work: Duration,
    /// The work of the original, and of its copy.
    pub work: [Duration; 2],
}

impl BatchPlan {
    /// Blocks lie on the first `nodes` nodes.
    pub fn new(spec: Shared<Batch>, setup: &Setup, nodes: usize, seed: u64) -> Result<Self, String> {
        let mut queues = Vec::new();
        for queue in &spec.queues {
            queues.push(Queue { parent: spec.queue(queue.parent.as_deref()), weight: queue.weight, max: queue.max });
        }
        if queues.is_empty() {
            queues.push(Queue { parent: None, weight: 1, max: 1.0 });
        }
        let queue_of: Vec<_> = spec.jobs.iter().map(|job| spec.queue(job.queue.as_deref()).unwrap_or(0)).collect();
        let mut order: Vec<_> = (0..spec.jobs.len()).collect();
        order.order_by_key(|job| (spec.jobs[*job].priority, spec.jobs[*job].arrival));
        let mut jobs_by_queue = vec![Vec::new(); queues.len()];
        order.into_iter().for_each(|job| jobs_by_queue[queue_of[job]].push(job));
        let mut stages = Vec::new();
        for job in &spec.jobs {
            let stage = |place| StagePlan::new(&spec, (job, place), setup, nodes, seed);
            stages.push((0..job.stages.len()).map(stage).collect::<Result<_, _>>()?);
        }
        Ok(Self { queues: Hierarchy::new(queues), queue_of, jobs_by_queue, stages, spec })
    }
}

impl StagePlan {
    fn new(
        batch: &Batch,
        (job, place): (&BatchJob, usize),
        setup: &Setup,
        nodes: usize,
        seed: u64,
    ) -> Result<Self, String> {
        let spec = &job.stages[place];
        let [mut services, mut luck, mut disks] =
            ["service", "stragglers", "blocks"].map(|what| Rng::stream(seed, &format!("{what}/{}/{place}", job.name)));
        let sampler = Sampler::new(&spec.service)?;
        let zipf = |rank: u32| libm::pow(rank.into(), -spec.skew);
        let mean = (1..=spec.tasks).map(zipf).sum::<f64>() / f64::from(spec.tasks);
        let mut tasks = Vec::new();
        for rank in 1..=spec.tasks {
            let weight = zipf(rank) / mean;
            let plain = sampler.sample(&mut services).0 as f64 * weight;
            let work =
                |slowdown: f64| with_checkpoints(((plain * slowdown + 0.5) as u64).min(LONGEST), spec.checkpoint);
            let mut draw = || batch.stragglers.filter(|it| luck.unit() < it.share).map_or(1.0, |it| it.slowdown);
            tasks.push(Split { weight, expected_work: work(1.0), work: [work(draw()), work(draw())] });
        }
        let replicas = spec.input.map_or(0, |input| usize::from(input.replicas).min(nodes));
        let mut blocks = Vec::new();
        while blocks.len() < tasks.len() * replicas {
            let node = NodeId(disks.below(nodes as u64) as u16);
            if !blocks[blocks.len() / replicas * replicas..].contains(&node) {
                blocks.push(node);
            }
        }
        let class = setup.classes.iter().position(|class| class == job.class_of(spec));
        Ok(Self {
            class: ClassId(class.expect("the setup has the classes of jobs") as u16),
            attributes: setup.task_attributes(job.traits_of(spec), TaskAttributes::NONE),
            gang_size: spec.gang as usize,
            period: spec.checkpoint.map(|checkpoint| checkpoint.every + checkpoint.cost),
            tasks,
            blocks,
            replicas,
        })
    }

    /// The nodes that hold a task's block; none for a stage without input.
    pub fn block_holders(&self, index: usize) -> &[NodeId] {
        &self.blocks[index * self.replicas..][..self.replicas]
    }

    /// How much of so much work a checkpoint has saved.
    pub fn checkpointed_work(&self, done: Duration) -> Duration {
        self.period.map_or(Duration::ZERO, |period| Duration(done.0 / period.0 * period.0))
    }
}

/// Work with the checkpoints within it. There is none at its end.
fn with_checkpoints(work: u64, checkpoints: Option<Checkpoints>) -> Duration {
    let cost = checkpoints.map_or(0, |it| work.saturating_sub(1) / it.every.0 * it.cost.0);
    Duration((work + cost).min(LONGEST))
}
