//! A snapshot of the processor: the waiting, running and blocked tasks with their sort keys, and
//! the recent history.

use super::order::{QueueOrder, policy_param};
use crate::frame::Frame;
use crate::pictures::gantt_helpers::{RecentBars, listed_tasks};
use crate::text::Lang;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::{ClassId, NodeId, TaskId};
use switchyard_api::order::{sort_by_key, unsigned_key};
use switchyard_api::policy::{ScoreUnit, Value};
use switchyard_api::trace::DecisionCandidate;
use switchyard_api::view::{QueueView, Span, TaskDetail, TaskView};
use switchyard_diagram::svg::Colour;

pub const DRAWN_NODE: NodeId = NodeId(0);
/// The maximum number of tasks that each get a row and a colour. Larger workloads get them per task
/// class.
const FEW_TASKS_MAX: usize = 12;
/// The number of most recent tasks whose details are loaded.
const RECENT_TASKS_MAX: u64 = 150;

pub struct KeyedTask<'a> {
    pub task: &'a TaskView,
    pub key: i64,
}

pub struct Model<'a> {
    pub frame: &'a Frame,
    pub lang: Lang,
    pub order: QueueOrder,
    /// The tasks at the front of the queue, starting with the next to run.
    pub waiting: Vec<KeyedTask<'a>>,
    /// The total number of waiting tasks.
    pub waiting_count: usize,
    pub running: Vec<KeyedTask<'a>>,
    /// The tasks that are blocked on I/O. Each key is the time at which the I/O ends.
    pub blocked: Vec<KeyedTask<'a>>,
    /// The workload's summary, if the scenario lists a few tasks one by one.
    pub listed_tasks: Option<ListedTasks>,
    /// The most recent tasks, plus older ones that are still waiting or running, in order of
    /// arrival.
    pub tasks: Vec<TaskDetail>,
    /// The latest bars of the Gantt chart.
    pub recent_bars: RecentBars,
    pub has_io: bool,
    /// Whether all tasks take part in every round of stride scheduling.
    pub has_whole_rounds: bool,
    /// The number of levels of a feedback queue, or 1 for any other discipline.
    levels: usize,
}

/// A summary of a workload that consists of a few explicitly listed tasks.
#[derive(Clone, Copy)]
pub struct ListedTasks {
    pub count: usize,
    pub work: Duration,
    /// An estimate of the time at which all the tasks are complete. It ignores I/O and assumes that
    /// work is divided evenly among the processors.
    pub end: Time,
}

impl<'a> Model<'a> {
    pub fn from_frame(frame: &'a Frame, lang: Lang) -> Self {
        let session = frame.session();
        let view = &frame.view;
        let queues = || {
            [&view.central].into_iter().chain(frame.worker(DRAWN_NODE).map(|worker| &worker.queue))
        };
        let order = QueueOrder::from_view(view);
        let listed = ListedTasks::from_frame(frame);

        let mut waiting = keyed_entries(frame, queues().flat_map(|queue| &queue.tasks).collect());
        // The view lists ties in the discipline's storage order, which is the service order only
        // for positional queues such as FCFS.
        if !order.is_positional() {
            sort_by_key(&mut waiting, |entry| (unsigned_key(entry.key), entry.task.id.0));
        }
        let mut running = keyed_entries(
            frame,
            frame.worker(DRAWN_NODE).iter().flat_map(|worker| &worker.running).collect(),
        );
        // A running task's key includes its advantage over waiting tasks, so it is not its laxity.
        if order.measure == ScoreUnit::Laxity {
            for entry in &mut running {
                entry.key = laxity(frame, entry.task).unwrap_or(entry.key);
            }
        }
        let blocked = queues().flat_map(|queue: &QueueView| &queue.blocked);
        let blocked: Vec<_> = blocked
            .map(|blocked| KeyedTask { task: &blocked.task, key: blocked.until.0 as i64 })
            .collect();

        let first = view.tally.arrived.saturating_sub(RECENT_TASKS_MAX) as u32;
        let older =
            waiting.iter().chain(&running).map(|entry| entry.task.id).filter(|id| id.0 < first);
        let ids = older.chain((first..view.tally.arrived as u32).map(TaskId));
        let mut tasks: Vec<_> = ids.filter_map(|id| frame.world().task_detail(id)).collect();
        sort_by_key(&mut tasks, |detail| (detail.task.id.0.into(), 0));

        let has_io = !blocked.is_empty()
            || session.model().sources().any(|source| {
                let mut tasks = source.tasks.iter().take(FEW_TASKS_MAX);
                source.io.is_some()
                    || tasks.any(|task| task.io.is_some() || !task.io_bursts.is_empty())
            });

        let recent_bars = RecentBars::collect(frame, 1, if listed.is_some() { 1_500 } else { 250 });
        let waiting_count = queues().map(|queue| queue.length).sum();
        let levels = match policy_param(&view.queue_policy, "num_queues") {
            Some(Value::Integer(count)) => *count as usize,
            _ => 1,
        };
        Self {
            has_whole_rounds: view.queue_policy.key == "stride"
                && would_finish_together(frame, &tasks),
            frame,
            lang,
            order,
            waiting,
            waiting_count,
            running,
            blocked,
            listed_tasks: listed,
            tasks,
            recent_bars,
            has_io,
            levels,
        }
    }

    pub fn colour(&self, task: TaskId, class: ClassId) -> Colour {
        Colour::for_class(if self.listed_tasks.is_some() { task.0 as u16 } else { class.0 })
    }

    /// Returns the number of levels that get a row on a canvas of this `height`. The last row also
    /// represents all lower levels.
    pub fn level_rows(&self, height: f64) -> usize {
        self.levels.min(if height < 440.0 || self.levels > 5 {
            3
        } else {
            5 - usize::from(self.has_io)
        })
    }

    /// Returns the one-based label of `level`, with a `+` if it is the last of `rows` rows and
    /// includes lower levels.
    pub fn level_label(&self, level: usize, rows: usize) -> String {
        format!("{}{}", level + 1, if level + 1 == rows && rows < self.levels { "+" } else { "" })
    }

    /// Returns the level from which the task of `bar` was started, according to the recorded
    /// scheduling decision.
    pub fn level_of(&self, bar: &Span) -> usize {
        let key = DecisionCandidate::chosen_score(self.frame.trace().candidates(bar.started));
        key.map_or(0, |key| self.order.level(key))
    }

    /// Returns the device of a task's current I/O, and whether the task is still queued for that
    /// device.
    pub fn device(&self, entry: &KeyedTask) -> Option<(String, bool)> {
        // The search below is linear, so it is only made in a short list of tasks.
        self.listed_tasks?;

        let session = self.frame.session();
        let task = entry.task;
        let (source, index) = session.model().sources().find_map(|source| {
            Some((
                source,
                source.tasks.iter().position(|spec| spec.name.as_ref() == Some(&task.name))?,
            ))
        })?;

        let done = task.work.saturating_sub(task.remaining);
        let burst = source.tasks[index]
            .io_bursts
            .iter()
            .find(|burst| burst.after == done && !burst.device.is_empty())?;
        Some((burst.device.clone(), Time(entry.key as u64) > self.frame.view.now + burst.length))
    }

    pub fn has_deadlines(&self) -> bool {
        self.tasks.iter().any(|detail| detail.task.deadline != Time::NEVER)
    }

    pub fn waiting_entry(&self, task: TaskId) -> Option<&KeyedTask<'a>> {
        self.waiting.iter().find(|entry| entry.task.id == task)
    }

    pub fn task_detail(&self, task: TaskId) -> Option<&TaskDetail> {
        self.tasks
            .binary_search_by_key(&task, |detail| detail.task.id)
            .ok()
            .map(|index| &self.tasks[index])
    }

    /// Returns the work that a task has received so far.
    pub fn work_received(detail: &TaskDetail) -> Duration {
        let task = &detail.task;
        if detail.completed.is_some() {
            task.work
        } else {
            task.work.saturating_sub(task.remaining)
        }
    }
}

impl ListedTasks {
    fn from_frame(frame: &Frame) -> Option<Self> {
        if frame.view.tally.arrived > FEW_TASKS_MAX as u64 {
            return None;
        }

        let session = frame.session();
        let mut tasks = listed_tasks(session.model(), FEW_TASKS_MAX)?;
        sort_by_key(&mut tasks, |task| (task.arrival.0, 0));

        let (speed, processors) = frame
            .worker(DRAWN_NODE)
            .map_or((1.0, 1.0), |worker| (worker.nominal_speed, worker.capacity[0]));
        let mut busy_until = 0.0_f64;
        let mut latest_end = 0.0_f64;
        for task in &tasks {
            let arrival = task.arrival.0 as f64;
            let run_time = task.work.0 as f64 / speed;
            busy_until = busy_until.max(arrival) + run_time / processors.max(1.0);
            latest_end = latest_end.max(arrival + run_time);
        }

        let count = tasks.len().max(frame.view.tally.arrived as usize);
        Some(Self {
            count,
            work: tasks.iter().map(|task| task.work).sum(),
            end: Time(busy_until.max(latest_end) as u64),
        })
    }
}

/// Returns whether `tasks` arrive together and have work in proportion to their weights.
fn would_finish_together(frame: &Frame, tasks: &[TaskDetail]) -> bool {
    let world = frame.world();
    let arrival_and_work_per_weight = |TaskDetail { task, .. }: &TaskDetail| {
        (task.arrival, task.work.0 as f64 / world.task_weight(task.id).map_or(1.0, f64::from))
    };
    tasks
        .windows(2)
        .all(|pair| arrival_and_work_per_weight(&pair[0]) == arrival_and_work_per_weight(&pair[1]))
}

/// Returns the microseconds that `task` can still wait, or `None` if it has no deadline.
fn laxity(frame: &Frame, task: &TaskView) -> Option<i64> {
    if task.deadline == Time::NEVER {
        return None;
    }
    let run_time = task.remaining.0 as f64 / frame.worker(DRAWN_NODE)?.speed;
    let time_left = task.deadline.0 as f64 - frame.view.now.0 as f64;
    Some((time_left - run_time).round() as i64)
}

fn keyed_entries<'a>(frame: &Frame, tasks: Vec<&'a TaskView>) -> Vec<KeyedTask<'a>> {
    let ids: Vec<_> = tasks.iter().map(|task| task.id).collect();
    let keys = frame.world().queue_keys(DRAWN_NODE, &ids);
    tasks
        .into_iter()
        .zip(keys)
        .map(|(task, key)| KeyedTask { task, key: key.unwrap_or(i64::MAX) })
        .collect()
}
