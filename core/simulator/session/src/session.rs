//! A session: an interactive run of a scenario that can go forward and back, take input, and
//! branch.
//!
//! Going back restores a checkpoint and simulates forward, so the state at a given time does not
//! depend on how it was reached. Checkpoints are sparse and bounded in number: when there are too
//! many, every other one is dropped. A branch's trace extends to the furthest time simulated, and
//! simulating that range again only hashes the events.
//!
//! A user input takes effect at the next microsecond, after all events of the current one. A run is
//! therefore determined by its scenario and its timed inputs, and a scenario with those inputs in
//! its script gives the same run. Undo stores only that much of a branch; everything else is still
//! cached or is simulated again.

mod branch;
mod spans;
mod tree;
mod history;
mod comparison;
mod request_spans;
mod search;
mod diff;
mod world_access;
mod task_input;
mod watch;
mod shared;
mod source;

pub use comparison::BranchPoint;
pub use diff::{MetricDiff, ViewDiff, diff_views};

pub use history::{UNDO_MAX, UserAction};
pub(crate) use shared::OPENING_STEPS_MAX;
pub use shared::{
    BranchTree, INTERMEDIATE_HASHES_MAX, IntermediateHash, ReplayDivergence, SharedBranch,
};
pub use source::ScenarioSource;
pub(crate) use task_input::typical_submit;
pub use tree::{BRANCH_NAME_MAX, BRANCHES_MAX, BranchId, BranchView};
pub use watch::{AdvanceOutcome, BreakpointHit, Watch};

use branch::{Branch, Snapshot};
use comparison::Comparison;
use history::UndoHistory;
use std::fmt;
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, ContainerId, NodeId, Seq, ServiceId, TaskId};
use switchyard_scenario::model::{Model, SharedModel};
use switchyard_scenario::{Input, Problem, RunConfig, Scenario, Step};
use switchyard_text::Message;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Fingerprint, Trace};
use switchyard_world::view::{FunnelView, Span, TaskDetail, VertexProgress, VertexView, View};
use switchyard_world::world::CutLog;
#[cfg(doc)]
use switchyard_world::world::World;

/// The maximum number of events that the trace of a branch retains.
pub const EVENTS_MAX: usize = 200_000;

/// A run of a scenario with its past and its branches.
///
/// ```
/// # mod switchyard { pub use {switchyard_scenario as scenario, switchyard_session::session}; }
/// use switchyard::scenario::{Input, RunConfig};
/// use switchyard::session::Session;
///
/// let config = RunConfig::parse(
///     "{version: 1, nodes: [{name: cpu}], workload: [{tasks: [{work: 8s}, {work: 2s}]}]}",
/// )?;
/// let mut session = Session::from_config(config)?;
/// session.seek("9s".parse()?);
/// assert_eq!(session.view().tally.completed, 1);
///
/// // An input in the past opens a second branch.
/// session.seek("5s".parse()?);
/// session.apply_input(Input::Crash("cpu".to_owned()))?;
/// session.seek("9s".parse()?);
/// assert_eq!(session.view().tally.completed, 0);
/// assert_eq!(session.branches().len(), 2);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub struct Session {
    scenario: Rc<Scenario>,
    /// Invariant: this is a text of `scenario`.
    source: Option<ScenarioSource>,
    /// Invariant: this is the model of `scenario`.
    model: SharedModel,
    /// The ID of the current run. Each replacement of the scenario gets a new one.
    run_id: u32,
    branches: Vec<Branch>,
    /// The counters for branch IDs, trace revisions and run IDs.
    next_ids: NextIds,
    /// The index of the current branch in `branches`.
    current: usize,
    /// The state of the current branch at the current time.
    snapshot: Snapshot,
    history: UndoHistory,
    /// The branch that the current one is compared with.
    comparison: Option<Comparison>,
    /// The maximum number of events that each branch retains.
    events_max: usize,
}

/// Counters for allocating IDs.
#[derive(Clone, Copy, Debug, Default)]
struct NextIds {
    branch: u32,
    revision: u64,
    run: u32,
}

impl NextIds {
    fn next_revision(&mut self) -> u64 {
        self.revision += 1;
        self.revision
    }
}

/// The reason why an action was rejected, as a message for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionRejected(pub Message);

impl fmt::Display for ActionRejected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ActionRejected {}

impl Session {
    /// Creates a session at the start of `scenario`.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid. The error is the first problem found, with its
    /// path.
    pub fn new(scenario: Scenario) -> Result<Self, Problem> {
        Self::with_event_limit(scenario, EVENTS_MAX)
    }

    /// Creates a session at the start of a scenario that was read from a text.
    ///
    /// # Errors
    /// Returns an error if an edit has made the scenario invalid, as for [`Session::new`].
    pub fn from_config(config: RunConfig) -> Result<Self, Problem> {
        Self::new(config.scenario)
    }

    /// Creates a session that retains only the newest `events_max` events of each branch.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid, as for [`Session::new`].
    pub fn with_event_limit(scenario: Scenario, events_max: usize) -> Result<Self, Problem> {
        let snapshot = Snapshot::start(&scenario)?;
        let first = Branch::new(BranchId(0), 0, snapshot.clone(), events_max);
        let scenario = Rc::new(scenario);
        Ok(Self {
            model: Model::shared(Rc::clone(&scenario)),
            scenario,
            source: None,
            run_id: 0,
            branches: vec![first],
            next_ids: NextIds { branch: 1, revision: 0, run: 1 },
            current: 0,
            snapshot,
            history: UndoHistory::default(),
            comparison: None,
            events_max,
        })
    }

    /// Returns the current simulated time.
    pub fn now(&self) -> Time {
        self.snapshot.world.now()
    }

    /// Returns the funnel (the kube-scheduler's filter and score results) for the successful or
    /// failed placement in event `seq`; see
    /// [`switchyard_world::world::World::placement_explanation`].
    pub fn funnel(&self, seq: Seq) -> Option<FunnelView> {
        self.snapshot.world.placement_explanation(seq)
    }

    /// Returns whether [`Session::funnel`] has results for event `seq`.
    pub fn has_funnel(&self, seq: Seq) -> bool {
        self.snapshot.world.has_placement_explanation(seq)
    }

    /// Returns the events for which [`Session::funnel`] has results, oldest first.
    pub fn funnels(&self) -> impl DoubleEndedIterator<Item = Seq> {
        self.snapshot.world.explainable_placements()
    }

    /// Returns how the kube-scheduler would place the waiting `task` now; see
    /// [`World::preview_placement`].
    pub fn preview_placement(&self, task: TaskId) -> Option<FunnelView> {
        self.snapshot.world.preview_placement(task)
    }

    /// Returns the tasks that have dependencies or dependants; see [`World::dependency_graph`].
    pub fn graph(&self) -> Vec<VertexView> {
        self.snapshot.world.dependency_graph()
    }

    /// Returns whether any task depends on another.
    pub fn has_graph(&self) -> bool {
        self.snapshot.world.has_graph()
    }

    /// Returns the progress of each task of [`Session::graph`], in the same order; see
    /// [`World::graph_progress`].
    pub fn graph_progress(&self) -> Vec<VertexProgress> {
        self.snapshot.world.graph_progress()
    }

    /// Returns the run's end time, or [`Time::NEVER`] if the scenario sets none.
    pub fn until(&self) -> Time {
        self.snapshot.world.end_time()
    }

    /// Returns whether the run has ended: no events or user inputs remain, or a scripted policy has
    /// stopped it.
    pub fn is_over(&self) -> bool {
        self.branches[self.current].is_over(&self.snapshot)
    }

    /// Advances to the next event and returns its sequence number, or `None` if no events remain.
    pub fn step(&mut self) -> Option<Seq> {
        let before = self.snapshot.world.next_seq();
        while self.snapshot.world.next_seq() == before {
            if !self.branches[self.current].step(&mut self.snapshot) {
                return None;
            }
        }
        self.sync_compared_branch();
        Some(before)
    }

    /// Goes back to just before the latest event and returns the next sequence number, or `None` at
    /// the start.
    pub fn step_back(&mut self) -> Option<Seq> {
        let next_seq = self.snapshot.world.next_seq();
        let branch = &mut self.branches[self.current];
        let target = branch.steps_before(next_seq)?;
        self.snapshot = branch.restore_checkpoint(|snapshot| snapshot.world.steps() <= target);
        while self.snapshot.world.steps() < target && branch.step(&mut self.snapshot) {}
        self.sync_compared_branch();
        Some(self.snapshot.world.next_seq())
    }

    /// Moves forward or back to time `to`. Afterwards, everything due up to and including `to` has
    /// happened. [`Time::NEVER`] is the end of the run: its last step, if the scenario sets no end.
    pub fn seek(&mut self, to: Time) {
        self.advance(to, u64::MAX);
    }

    /// Moves towards `to` like [`Session::seek`], taking at most `steps` steps. Returns whether it
    /// reached `to`.
    pub fn advance(&mut self, to: Time, steps: u64) -> bool {
        let branch = &mut self.branches[self.current];
        let to = if to == Time::NEVER { self.snapshot.world.end_time() } else { to };
        if to < self.snapshot.world.now() {
            self.snapshot = branch.restore_checkpoint(|snapshot| snapshot.world.now() <= to);
        } else if let Some(nearer) = branch.nearer_snapshot(&self.snapshot, to) {
            self.snapshot = nearer;
        }
        let arrived = branch.advance(&mut self.snapshot, to, steps);
        if arrived && to == Time::NEVER {
            // The final metrics must not cover idle time that an earlier seek has added.
            branch.return_to_last_step(&mut self.snapshot);
        }
        self.sync_compared_branch();
        arrived
    }

    /// Moves the clock back to the last step if the run has ended for lack of work, and returns the
    /// current time.
    #[doc(hidden)]
    pub fn drop_idle_time(&mut self) -> Time {
        if self.is_over() && self.snapshot.world.is_idle() {
            self.branches[self.current].return_to_last_step(&mut self.snapshot);
            self.sync_compared_branch();
        }
        self.now()
    }

    /// Checks whether `input` is possible now, as [`Session::apply_input`] requires.
    ///
    /// # Errors
    /// Returns an error if the input would be rejected, with the reason.
    pub fn check_input(&self, input: &Input) -> Result<(), ActionRejected> {
        let mut input = input.clone();
        self.scenario().resolve(&mut input);
        self.snapshot.world.validate_input(&input).map_err(ActionRejected)
    }

    /// Returns the time up to which the current branch has been simulated, which is the end of the
    /// timeline slider. It is never before [`Session::now`].
    pub fn simulated_until(&self) -> Time {
        self.branches[self.current].simulated_until().max(self.now())
    }

    /// Returns a view of the current state.
    pub fn view(&self) -> View {
        self.branches[self.current].view(&self.snapshot)
    }

    /// Returns the trace of the current branch, including simulated events after the current time.
    /// To distinguish those, compare `event.seq` with `view().next`.
    pub fn trace(&self) -> &Trace {
        self.branches[self.current].trace()
    }

    /// Returns the events from `first` up to `end`, with their candidates. Events that have just
    /// been simulated are included even if the trace no longer retains them.
    #[doc(hidden)]
    pub fn recent_events(
        &self,
        first: Seq,
        end: Seq,
    ) -> impl Iterator<Item = (&Event, impl Iterator<Item = &DecisionCandidate>)> {
        (first.0..end.0).map(Seq).filter_map(move |seq| {
            let trace = self.branches[self.current].trace_with(seq);
            Some((trace.get(seq)?, trace.candidates(seq)))
        })
    }

    /// Returns the links that the events of [`Session::trace`] have cut.
    pub(crate) fn cut_log(&self) -> &CutLog {
        self.branches[self.current].cut_log()
    }

    /// Returns a revision number that stays the same while [`Session::trace`] is only appended to.
    /// Another branch, or a changed future, has another number.
    pub fn revision(&self) -> u64 {
        self.branches[self.current].revision
    }

    /// Returns the bars of the current branch's Gantt chart in order of their start, including
    /// simulated ones after the current time.
    pub fn spans(&self) -> &[Span] {
        self.branches[self.current].spans()
    }

    /// Returns the details of `task`, or `None` if it ended too long ago to be retained.
    pub fn task(&self, task: TaskId) -> Option<TaskDetail> {
        self.snapshot.world.task_detail(task)
    }

    /// Returns the name of `task`.
    pub fn task_name(&self, task: TaskId) -> String {
        self.snapshot.world.task_name(task)
    }

    /// Returns the name of `container`, even if it is only created later in the current branch.
    pub fn container_name(&self, container: ContainerId) -> String {
        let name_from_event = |event: &Event| match event.kind {
            EventKind::ContainerCreated { container: created, service, replica, .. }
                if created == container =>
            {
                Some(self.snapshot.world.replica_name(service, replica))
            }
            _ => None,
        };
        let existing = self.snapshot.world.container_name(container);
        existing
            .or_else(|| self.trace().iter().find_map(name_from_event))
            .unwrap_or_else(|| container.to_string())
    }

    /// Returns the name of `service`.
    pub fn service_name(&self, service: ServiceId) -> String {
        self.snapshot.world.service_name(service)
    }

    /// Returns the name of `node`.
    pub fn node_name(&self, node: NodeId) -> String {
        self.snapshot.world.node_name(node)
    }

    /// Returns the name of the task class `class`.
    pub fn class_name(&self, class: ClassId) -> String {
        self.snapshot.world.class_name(class)
    }

    /// Returns the hash of all events before `view().next`.
    pub fn fingerprint(&self) -> Fingerprint {
        self.snapshot.fingerprint
    }

    /// Returns the user's inputs in the current branch, in order.
    pub fn inputs(&self) -> &[Step] {
        &self.branches[self.current].inputs
    }

    /// Returns the scenario with the current branch's inputs added to its script.
    pub fn to_scenario(&self) -> Scenario {
        self.scenario_with_inputs(self.inputs())
    }

    /// Returns the original scenario with `inputs` added to its script.
    pub fn scenario_with_inputs(&self, inputs: &[Step]) -> Scenario {
        let mut scenario = self.scenario().clone();
        scenario.script.extend_from_slice(inputs);
        scenario.prune_and_sort_script();
        scenario
    }

    /// Returns [`Session::to_scenario`] in the form that [`Session::from_config`] takes.
    pub fn to_config(&self) -> RunConfig {
        RunConfig { scenario: self.to_scenario() }
    }

    /// Returns the original scenario, without the user's inputs.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns the model of the original scenario, which describes the run.
    #[doc(hidden)]
    pub fn model(&self) -> &SharedModel {
        &self.model
    }

    fn set_scenario(&mut self, scenario: Rc<Scenario>) {
        if !Rc::ptr_eq(&self.scenario, &scenario) {
            self.model = Model::shared(Rc::clone(&scenario));
            self.scenario = scenario;
        }
    }

    /// Returns the ID of the current run. It changes when the scenario is replaced, and changes
    /// back when that is undone.
    pub fn run_id(&self) -> u32 {
        self.run_id
    }
}
