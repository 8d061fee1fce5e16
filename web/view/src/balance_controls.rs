//! The controls beside the picture of load balancing, as inputs to the running system.

use crate::frame::Frame;
use switchyard_api::dist::Arrivals;
use switchyard_api::scenario::{All, Input, LoadChange, NodeSpec, Slow, Submit};
use switchyard_api::view::{Health, WorkerView};

/// The stops of the slider for the load, in percent of the scenario's arrival rate.
pub const LOAD_PERCENTS: [u32; 10] = [25, 50, 75, 90, 100, 110, 125, 150, 175, 200];
/// The highest number of workers that the slider offers.
pub const WORKERS_MAX: usize = 8;
/// The balancers that have a button of their own.
pub const FEATURED_BALANCERS: [&str; 4] = ["round_robin", "random", "least_connections", "greedy"];
/// The queue disciplines that have a button of their own.
pub const FEATURED_DISCIPLINES: [&str; 3] = ["fcfs", "sjf", "srtf"];

/// The number of tasks in a burst for each worker in service.
const BURST_PER_WORKER: usize = 3;
const BURST_MAX: usize = 200;
/// The speed of a slowed worker, as a factor of its own.
const SLOW_FACTOR: f64 = 0.33;

/// The current load of a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Load {
    /// The mean number of arrivals per second, over the sources that are sending.
    pub rate: f64,
    /// Whether bursts, a cycle or a table make the rate vary around that mean.
    pub is_varying: bool,
    /// Whether any source can still send.
    pub is_adjustable: bool,
    /// The rate in percent of the one that the scenario gives.
    pub percent: u32,
}

impl Load {
    /// Returns the load at `frame`, or `None` if no source has an arrival rate.
    pub fn at(frame: &Frame) -> Option<Self> {
        let session = frame.session();
        let world = session.world();
        let mut load = Self { rate: 0.0, is_varying: false, is_adjustable: false, percent: 100 };
        let mut written = 0.0;
        let mut scaled = 0.0;
        for (index, source) in session.model().sources().enumerate() {
            let Some(written_rate) = source.mean_rate() else { continue };
            let rate = written_rate * f64::from(world.load_percent(index)?) / 100.0;
            written += written_rate;
            scaled += rate;

            let can_send = world.can_source_send(index);
            load.is_adjustable |= can_send;
            if can_send && source.start <= frame.view.now {
                load.rate += rate;
            }
            load.is_varying |= matches!(
                source.arrivals.as_ref()?,
                Arrivals::Table(_) | Arrivals::Bursty { .. } | Arrivals::Diurnal { .. }
            );
        }
        (written > 0.0).then(|| Self { percent: (100.0 * scaled / written + 0.5) as u32, ..load })
    }

    /// Returns the index of the stop of the slider that is nearest to this load.
    pub fn stop(self) -> usize {
        let distance = |index: &usize| LOAD_PERCENTS[*index].abs_diff(self.percent);
        (0..LOAD_PERCENTS.len()).min_by_key(distance).unwrap_or_default()
    }
}

/// Returns the input that sets the load of all sources to the slider's stop with this `index`.
pub fn set_load(index: usize) -> Option<Input> {
    Some(Input::SetLoad(LoadChange { percent: *LOAD_PERCENTS.get(index)?, class: None }))
}

/// Returns the workers that are neither drained nor removed. They may be down.
pub fn workers_in_use(frame: &Frame) -> impl DoubleEndedIterator<Item = &WorkerView> {
    frame.view.workers.iter().filter(|worker| worker.health != Health::Removed && !worker.cordoned)
}

/// Returns the inputs that leave `count` workers in use. The last ones are drained, and so finish
/// their tasks. Drained workers return before new ones are added.
pub fn set_worker_count(frame: &Frame, count: usize) -> Vec<Input> {
    let current = workers_in_use(frame).count();
    if count <= current {
        let surplus = workers_in_use(frame).rev().take(current - count);
        return surplus.map(|worker| Input::Drain(worker.name.clone())).collect();
    }

    let mut inputs = Vec::new();
    for worker in &frame.view.workers {
        if worker.cordoned && worker.health != Health::Removed && current + inputs.len() < count {
            inputs.push(Input::Uncordon(worker.name.clone()));
        }
    }
    let missing = count - current - inputs.len();
    if missing > 0 {
        inputs.push(Input::AddNode(NodeSpec { count: missing as u16, ..like_first_worker(frame) }));
    }
    inputs
}

/// Returns the description of a new worker that is modelled on the first one in service.
pub fn like_first_worker(frame: &Frame) -> NodeSpec {
    let template = frame.view.workers.iter().find(|worker| worker.health != Health::Removed);
    let [cpu, memory, disk] = template.map_or([1.0, 0.0, 0.0], |worker| worker.capacity);
    NodeSpec {
        cpu,
        memory,
        disk,
        speed: template.map_or(1.0, |worker| worker.nominal_speed),
        weight: template.map_or(1, |worker| worker.weight),
        price: template.and_then(|worker| worker.price),
        region: template.map(|worker| worker.region_name.clone()).filter(|name| !name.is_empty()),
        ..NodeSpec::default()
    }
}

/// Returns the input that sends a few typical tasks for each worker at once.
pub fn burst(frame: &Frame) -> Option<Input> {
    let Input::Submit(task) = frame.session().task_input()? else { return None };
    let count = (BURST_PER_WORKER * workers_in_use(frame).count()).clamp(1, BURST_MAX);
    Some(Input::Submit(Submit { count: count as u32, ..task }))
}

/// Returns the input that slows the first healthy worker.
pub fn slow_a_worker(frame: &Frame) -> Option<Input> {
    let worker = workers_in_use(frame).find(|worker| worker.health == Health::Up)?;
    Some(Input::Slow(Slow::worker(worker.name.clone(), SLOW_FACTOR)))
}

/// Returns the inputs that end every fault of a worker or a link. There are none without a fault.
pub fn repair_all(frame: &Frame) -> Vec<Input> {
    let mut inputs = Vec::new();
    for worker in &frame.view.workers {
        let name = || worker.name.clone();
        match worker.health {
            Health::Crashed => inputs.push(Input::Restart(name())),
            Health::Paused => inputs.push(Input::Resume(name())),
            Health::Up | Health::Slow => {}
            Health::Removed => continue,
        }
        // A worker that is down or paused may also be slow.
        if worker.speed < worker.nominal_speed {
            inputs.push(Input::Slow(Slow::worker(name(), 1.0)));
        }
    }
    if !frame.view.cuts.is_empty() {
        inputs.push(Input::Heal(All::All));
    }
    inputs
}
