//! A session: an interactive run of a scenario that can go forward and back, take input, and branch.
//!
//! Going back is restoring a checkpoint and simulating forward, so a moment is the same however it was reached.
//! Checkpoints are sparse and bounded in number: when there are too many, every other one goes. What was seen once
//! stays known: the trace of a branch reaches to the furthest moment simulated, and simulating it again only hashes.
//!
//! An input given by hand happens at the next microsecond, after everything of this one. So a run is told by its
//! scenario and its inputs with their times, and a scenario with the inputs written into its script is the same run.
//! That is also all that undo remembers of a branch: everything else is simulated again, or still known.

mod branch;
mod spans;
mod tree;
mod history;
mod comparison;
mod search;
mod contrast;
mod motion;
mod watch;
mod shared;

pub use comparison::BranchPoint;
pub use contrast::{Contrast, Differs, contrast};

// The released names.
pub use self::{BranchPoint as Parting, SharedBranch as Offshoot};
/// The released name of [`UserAction`].
pub use history::UserAction as Deed;
pub use history::{UNDO_MAX, UserAction};
pub use shared::{Departure, MARKS_MAX, Mark, SharedBranch, Tree};
pub use tree::{BRANCHES_MAX, BranchId, BranchView, NAME_MAX};
pub use watch::{Advanced, Hit, Watch};

use branch::{Branch, Snapshot};
use comparison::Comparison;
use history::UndoHistory;
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, ContainerId, NodeId, Seq, ServiceId, TaskId};
use switchyard_scenario::{Input, Problem, RunConfig, Scenario, Step};
use switchyard_trace::trace::{Event, EventKind, Fingerprint, Trace};
use switchyard_world::view::{FunnelView, Span, TaskDetail, VertexProgress, VertexView, View};

/// The most events that the trace of a branch keeps.
pub const EVENTS_MAX: usize = 200_000;

/// A run of a scenario with its past and its branches.
pub struct Session {
    config: Rc<RunConfig>,
    /// The number of the scenario: another one for each that was put in its place.
    run: u32,
    branches: Vec<Branch>,
    /// The numbers of the next branch, the next edition and the next run.
    next: NextIds,
    /// The place of the present branch among `branches`.
    current: usize,
    /// The present moment of the present branch.
    snapshot: Snapshot,
    history: UndoHistory,
    /// The branch that the present one is compared with.
    comparison: Option<Comparison>,
    /// How many events each branch keeps.
    events_max: usize,
}

/// Numbers that were not yet given.
#[derive(Clone, Copy, Debug, Default)]
struct NextIds {
    branch: u32,
    edition: u64,
    run: u32,
}

impl NextIds {
    fn edition(&mut self) -> u64 {
        self.edition += 1;
        self.edition
    }
}

/// Why something was not done: in words for the person who wanted it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejected(pub String);

impl Session {
    /// A session at the start of a scenario.
    ///
    /// # Errors
    /// The first thing that is wrong with the scenario, with its path.
    pub fn new(scenario: Scenario) -> Result<Self, Problem> {
        Self::keeping(scenario, EVENTS_MAX)
    }

    /// A session that keeps no more than so many events of each branch: the newest that were seen.
    ///
    /// # Errors
    /// As for [`Session::new`].
    pub fn keeping(scenario: Scenario, events: usize) -> Result<Self, Problem> {
        Self::from_config_keeping(scenario.into(), events)
    }

    /// A session at the start of all that a scenario file can say.
    ///
    /// # Errors
    /// As for [`Session::new`].
    pub fn from_config(config: RunConfig) -> Result<Self, Problem> {
        Self::from_config_keeping(config, EVENTS_MAX)
    }

    /// The same, with the bound of [`Session::keeping`].
    ///
    /// # Errors
    /// As for [`Session::new`].
    pub fn from_config_keeping(config: RunConfig, events_max: usize) -> Result<Self, Problem> {
        let snapshot = Snapshot::start(&config)?;
        let first = Branch::new(BranchId(0), 0, snapshot.clone(), events_max);
        Ok(Self {
            config: Rc::new(config),
            run: 0,
            branches: vec![first],
            next: NextIds { branch: 1, edition: 0, run: 1 },
            current: 0,
            snapshot,
            history: UndoHistory::default(),
            comparison: None,
            events_max,
        })
    }

    /// The present moment.
    pub fn now(&self) -> Time {
        self.snapshot.world.now()
    }

    /// Why the kube-scheduler's rules placed something where they did, or could not, by the event that told so; see
    /// [`switchyard_world::world::World::funnel`].
    pub fn funnel(&self, seq: Seq) -> Option<FunnelView> {
        self.snapshot.world.funnel(seq)
    }

    /// True when [`Session::funnel`] knows the reasons of this event.
    pub fn has_funnel(&self, seq: Seq) -> bool {
        self.snapshot.world.has_funnel(seq)
    }

    /// The events that [`Session::funnel`] knows the reasons of, oldest first.
    pub fn funnels(&self) -> impl DoubleEndedIterator<Item = Seq> {
        self.snapshot.world.funnels()
    }

    /// What the kube-scheduler's rules would make of a waiting task now; see [`World::prospect`].
    pub fn prospect(&self, task: TaskId) -> Option<FunnelView> {
        self.snapshot.world.prospect(task)
    }

    /// The tasks that wait for others, or others for them; see [`World::graph`].
    pub fn graph(&self) -> Vec<VertexView> {
        self.snapshot.world.graph()
    }

    /// True when some task waits for another.
    pub fn has_graph(&self) -> bool {
        self.snapshot.world.has_graph()
    }

    /// How far each of them is, in the same order; see [`World::graph_progress`].
    pub fn graph_progress(&self) -> Vec<VertexProgress> {
        self.snapshot.world.graph_progress()
    }

    /// When the run ends; [`Time::NEVER`] when the scenario sets no end.
    pub fn until(&self) -> Time {
        self.snapshot.world.until()
    }

    /// True when nothing is left to happen, by itself or by hand.
    pub fn is_over(&self) -> bool {
        self.branches[self.current].is_over(&self.snapshot)
    }

    /// Goes on to the next event; `None` when nothing is left.
    pub fn step(&mut self) -> Option<Seq> {
        let before = self.snapshot.world.next_seq();
        while self.snapshot.world.next_seq() == before {
            if !self.branches[self.current].step(&mut self.snapshot) {
                return None;
            }
        }
        self.sync_playhead();
        Some(before)
    }

    /// Goes back to just before the last event that happened; `None` at the start.
    pub fn step_back(&mut self) -> Option<Seq> {
        let here = self.snapshot.world.next_seq();
        let branch = &mut self.branches[self.current];
        let target = branch.steps_before(here)?;
        self.snapshot = branch.restore_checkpoint(|moment| moment.world.steps() <= target);
        while self.snapshot.world.steps() < target && branch.step(&mut self.snapshot) {}
        self.sync_playhead();
        Some(self.snapshot.world.next_seq())
    }

    /// Goes to a moment, forward or back: afterwards everything due until and at `to` has happened.
    pub fn seek(&mut self, to: Time) {
        self.advance(to, u64::MAX);
    }

    /// Like [`Session::seek`], but takes at most `steps` steps; true when it arrived.
    pub fn advance(&mut self, to: Time, steps: u64) -> bool {
        let branch = &mut self.branches[self.current];
        let to = if to == Time::NEVER { self.snapshot.world.until() } else { to };
        if to < self.snapshot.world.now() {
            self.snapshot = branch.restore_checkpoint(|moment| moment.world.now() <= to);
        } else if let Some(nearer) = branch.nearer_snapshot(&self.snapshot, to) {
            self.snapshot = nearer;
        }
        let arrived = branch.advance(&mut self.snapshot, to, steps);
        self.sync_playhead();
        arrived
    }

    /// Whether [`Session::act`] would take an input now.
    ///
    /// # Errors
    /// Why not.
    pub fn allows(&self, input: &Input) -> Result<(), Rejected> {
        self.snapshot.world.allows(input).map_err(Rejected)
    }

    /// How far this branch has been simulated: the end of the scrubber. Never before [`Session::now`].
    pub fn known_until(&self) -> Time {
        self.branches[self.current].known_until().max(self.now())
    }

    /// The present moment as a reader sees it.
    pub fn view(&self) -> View {
        self.branches[self.current].view(&self.snapshot)
    }

    /// Everything known of this branch, its known future included: compare `event.seq` with `view().next`.
    pub fn trace(&self) -> &Trace {
        self.branches[self.current].trace()
    }

    /// A number that stays as long as [`Session::trace`] only grows: another branch, or another future, has another.
    pub fn edition(&self) -> u64 {
        self.branches[self.current].edition
    }

    /// The bars of the Gantt chart of this branch in the order of their start, its known future included.
    pub fn spans(&self) -> &[Span] {
        self.branches[self.current].spans()
    }

    /// Everything known of a task; `None` when it ended long ago.
    pub fn task(&self, task: TaskId) -> Option<TaskDetail> {
        self.snapshot.world.task_detail(task)
    }

    /// A task's name.
    pub fn task_name(&self, task: TaskId) -> String {
        self.snapshot.world.task_name(task)
    }

    /// A container's name, also of one that is made later in this branch.
    pub fn container_name(&self, container: ContainerId) -> String {
        let made = |event: &Event| match event.kind {
            EventKind::ContainerCreated { container: made, service, replica, .. } if made == container => {
                Some(self.snapshot.world.replica_name(service, replica))
            }
            _ => None,
        };
        let known = self.snapshot.world.container_name(container);
        known.or_else(|| self.trace().iter().find_map(made)).unwrap_or_else(|| container.to_string())
    }

    /// A service's name.
    pub fn service_name(&self, service: ServiceId) -> String {
        self.snapshot.world.service_name(service)
    }

    /// A node's name.
    pub fn node_name(&self, node: NodeId) -> String {
        self.snapshot.world.node_name(node)
    }

    /// A class's name.
    pub fn class_name(&self, class: ClassId) -> String {
        self.snapshot.world.class_name(class)
    }

    /// The hash of all events before `view().next`.
    pub fn fingerprint(&self) -> Fingerprint {
        self.snapshot.fingerprint
    }

    /// What was done by hand in this branch, in order.
    pub fn inputs(&self) -> &[Step] {
        &self.branches[self.current].inputs
    }

    /// The configuration with everything done in this branch written into its script.
    pub fn to_config(&self) -> RunConfig {
        self.config.with_scenario(self.to_scenario())
    }

    /// The same without the additions.
    pub fn to_scenario(&self) -> Scenario {
        let mut scenario = self.scenario().clone();
        scenario.script.extend(self.inputs().iter().cloned());
        Step::sort_by_time(&mut scenario.script);
        scenario
    }

    /// The configuration as it was given.
    pub fn config(&self) -> &RunConfig {
        &self.config
    }

    /// The same without the additions.
    pub fn scenario(&self) -> &Scenario {
        &self.config.scenario
    }

    /// The number of the scenario: it changes when another one is put in its place, and back when that is undone.
    pub fn run(&self) -> u32 {
        self.run
    }
}
