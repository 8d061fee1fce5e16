//! A frame is an immutable snapshot of a run at one time, which the player passes to all UI
//! components.
//!
//! Frames are compared by identity, so a component that receives the frame it already has does not
//! render again.

mod confirmation;
mod ghost;
mod lane;
mod message;
mod system;
mod task_step;

pub use confirmation::Confirmation;
pub use ghost::{Ghost, Totals};
pub use lane::LaneSnapshot;
pub use message::detector_message;
pub(crate) use system::SpanCache;
pub use system::{RunEnd, SystemFrame, SystemRun};
pub(crate) use task_step::TaskStep;

use crate::cue::Cues;
use crate::quorum::{is_participating, reaches_majority, uses_lease_election};
use crate::speed::Speed;
use crate::text::{Lang, class_name};
use crate::timeline::Timeline;
use crate::timeline::periods::{Condition, Period};
use std::cell::{OnceCell, Ref, RefCell};
use std::ops::Deref;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::consensus::Role;
use switchyard_api::ids::{ClassId, ContainerId, NodeId, ReplicaId, ServiceId, TaskId};
use switchyard_api::scenario::{Input, Note, Step};
use switchyard_api::session::{BranchId, BranchPoint, BranchView, Session, UserAction, ViewDiff};
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{Invariant, Trace};
use switchyard_api::view::{
    ClassView, ContainerView, ControlView, Health, ServiceView, Span, TaskDetail, View, WorkerView,
};
use switchyard_api::world::World;

/// The stage (the animated diagram of the cluster) that a frame belongs to, when several are shown
/// side by side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageSide {
    /// The stage of the current branch (alternative history) of the run.
    Current,
    /// The stage of the branch that the current one is compared with.
    Compared,
    /// The stage of one protocol in a protocol comparison, by index.
    Protocol(u8),
    /// The stage of one lane of a race, by index.
    Raced(u8),
}

impl StageSide {
    /// Returns an HTML element ID, based on `name`, that is unique to this stage.
    pub fn element_id(self, name: &str) -> String {
        match self {
            Self::Current => name.to_owned(),
            Self::Compared => format!("{name}-there"),
            Self::Protocol(index) => format!("{name}-lane-{index}"),
            Self::Raced(index) => format!("{name}-racer-{index}"),
        }
    }

    /// Returns the index of the stage's lane in a race or a protocol comparison.
    pub fn lane(self) -> Option<usize> {
        match self {
            Self::Protocol(index) | Self::Raced(index) => Some(index.into()),
            Self::Current | Self::Compared => None,
        }
    }
}

/// A part of the replay with which a shared link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayPhase {
    /// The moments before the first input.
    LeadIn,
    /// The time from the first input to the moment that was shared.
    Inputs,
}

/// The contents of a [`Frame`].
pub struct FrameData {
    /// The stage that the frame belongs to.
    pub side: StageSide,
    /// An identifier that changes whenever another scenario is loaded.
    pub run_id: u32,
    /// The kind of picture that suits the scenario's topic.
    pub picture_kind: PictureKind,
    /// The settings that have no effect under the current policies.
    pub unused_setting_notes: Rc<[Note]>,
    /// The state of the simulation at the frame's time. It names the policies that are in effect,
    /// even if the sources set them.
    pub view: View,
    /// The task that the caption follows and the picture highlights.
    pub followed_task: Option<TaskId>,
    /// Whether the caption follows the scenario's first task, or the writes of its script.
    pub(crate) follows_scenario: bool,
    /// The result of [`Frame::followed_step`], once it has been computed.
    pub(crate) step_cache: OnceCell<Option<TaskStep>>,
    /// The tasks that have arrived and not ended, once they have been searched.
    pub(crate) unfinished_cache: OnceCell<Vec<TaskDetail>>,
    /// Whether [`Frame::last_input`] came with a link, so that the viewer may not be its author.
    pub(crate) is_last_input_linked: bool,
    /// The part of a shared link's replay that the frame belongs to.
    pub replay: Option<ReplayPhase>,
    /// Whether playback is running.
    pub playing: bool,
    /// The effective playback speed.
    pub speed: Speed,
    /// The speed that the user chose. The effective speed is lower around an election and higher
    /// while little happens.
    pub chosen_speed: Speed,
    /// The speed that a link to the run stores, if any.
    pub speed_override: Option<Speed>,
    /// Whether the player chooses the speed, because the user has not.
    pub is_speed_auto: bool,
    /// Whether the user can leave the choice of speed to the player.
    pub has_auto_speed: bool,
    /// Whether the computer cannot keep up with `speed`.
    pub cannot_keep_up: bool,
    /// The time up to which the current branch has been simulated.
    pub simulated_until: Time,
    /// The time at the right end of the timeline.
    pub timeline_end: Time,
    /// The revision of the current branch's history. It changes whenever the history is altered
    /// other than by appending.
    pub revision: u64,
    /// The user actions that undo and redo would apply to, in that order.
    pub undo_redo: [Option<UserAction>; 2],
    /// The conditions that pause the run, as the user wrote them.
    pub stop_conditions: Vec<String>,
    /// The compared branch at the same time.
    pub compared: Option<ComparedBranch>,
    /// The differences between the two compared branches. Empty if there is no comparison.
    pub branch_differences: Rc<ViewDiff>,
    /// The branch that is shown.
    pub branch: BranchId,
    /// All branches, in the order in which they were opened.
    pub branches: Vec<BranchView>,
    /// The event density and marks for the timeline slider.
    pub timeline: Timeline,
    /// The state of each competitor in a policy race (one scenario run under several policies), at
    /// a time that all of them have reached. `None` if there is no race.
    pub race_lanes: Option<Rc<[LaneSnapshot]>>,
    /// One frame, at the same time, for each protocol that the scenario compares.
    pub protocol_frames: Vec<Frame>,
    /// The run's cues (points at which to pause), in presentation mode only.
    pub cues: Option<Cues>,
    /// Whether this run, or the previous one, is being simulated ahead of the playhead.
    pub is_looking_ahead: bool,
    /// Whether the run is still on its way to the time of a seek.
    pub is_seeking: bool,
    /// The last frame of this run, once it has been simulated ahead. A design has none.
    pub final_frame: Option<Frame>,
    /// The run that this one is compared with, at the same time, as long as they differ in only
    /// one setting.
    pub baseline: Option<Frame>,
    /// The run that the picture of load balancing draws in grey. It may be the baseline.
    pub ghost: Option<Ghost>,
    /// Whether the scenario is the scheduling sandbox or a variant of it.
    pub is_scheduling_sandbox: bool,
    pub(crate) system: Option<SystemFrame>,
    pub(crate) session: Rc<RefCell<Session>>,
}

impl FrameData {
    /// Returns frame data at the same time for another stage, which has no controls of its own.
    pub(crate) fn for_side(&self, side: StageSide, mut view: View, timeline: Timeline) -> Self {
        timeline.term_history().mark_deposed_leaders(&mut view);
        Self {
            side,
            view,
            timeline,
            unused_setting_notes: Rc::clone(&self.unused_setting_notes),
            followed_task: None,
            follows_scenario: false,
            step_cache: OnceCell::new(),
            unfinished_cache: OnceCell::new(),
            undo_redo: [None, None],
            stop_conditions: Vec::new(),
            compared: None,
            branch_differences: Rc::clone(&self.branch_differences),
            branches: Vec::new(),
            race_lanes: None,
            protocol_frames: Vec::new(),
            cues: None,
            final_frame: None,
            baseline: None,
            ghost: None,
            system: None,
            session: Rc::clone(&self.session),
            ..*self
        }
    }
}

/// Returns the latest input of `session` up to `now`, other than the cancelling of faults.
pub(crate) fn last_step(session: &Session, now: Time) -> Option<&Step> {
    let mut past = session.inputs().iter().filter(|step| step.at <= now);
    past.rfind(|step| step.input != Input::CancelFaults)
}

/// A branch that is compared with the current one at the same time.
pub struct ComparedBranch {
    /// The frame of the compared branch.
    pub frame: Frame,
    /// The first input in which the branches differ: that of the current branch, then that of the
    /// compared one.
    pub differing_inputs: [Option<Step>; 2],
    /// The point at which the branches diverge, if known.
    pub branch_point: Option<BranchPoint>,
}

/// A shared, immutable [`FrameData`].
#[derive(Clone)]
pub struct Frame(pub(crate) Rc<FrameData>);

impl PartialEq for Frame {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Frame {
    type Target = FrameData;
    fn deref(&self) -> &FrameData {
        &self.0
    }
}

impl Frame {
    /// Returns the history and the diagnosis, if the run is shown as a system of tiers.
    pub fn system(&self) -> Option<&SystemFrame> {
        self.system.as_ref()
    }

    /// Returns the time of the playhead. While a system seeks, it is ahead of the view.
    pub fn playhead(&self) -> Time {
        self.system().map_or(self.view.now, |system| system.now)
    }

    /// Borrows the session for read-only queries about the trace, the spans and individual tasks.
    pub fn session(&self) -> Ref<'_, Session> {
        self.session.borrow()
    }

    /// Returns the trace of the frame's branch, as far as it has been simulated.
    pub fn trace(&self) -> Ref<'_, Trace> {
        Ref::map(self.session.borrow(), |session| {
            session.trace_of(self.branch).unwrap_or_else(|| session.trace())
        })
    }

    /// Returns the world that the frame shows. Each of two compared branches has its own.
    pub fn world(&self) -> Ref<'_, World> {
        Ref::map(self.session(), |session| self.world_in(session))
    }

    /// Returns the world of `session` that the frame shows, for callers that hold the session.
    pub(crate) fn world_in<'a>(&self, session: &'a Session) -> &'a World {
        match session.compared_world() {
            Some(compared) if self.side == StageSide::Compared => compared,
            _ => session.world(),
        }
    }

    /// Returns the spans of execution that have started on the frame's branch by its time.
    pub(crate) fn spans(&self) -> Ref<'_, [Span]> {
        Ref::map(self.session(), |session| self.spans_in(session))
    }

    /// Returns [`Self::spans`] for callers that hold the session.
    pub(crate) fn spans_in<'a>(&self, session: &'a Session) -> &'a [Span] {
        let spans = session.spans_of(self.branch).unwrap_or_else(|| session.spans());
        &spans[..spans.partition_point(|span| span.started < self.view.next)]
    }

    /// Returns the periods of faults and other conditions so far, in order of their start.
    pub(crate) fn periods(&self) -> impl DoubleEndedIterator<Item = Period> + '_ {
        self.timeline.periods.before(self.view.next)
    }

    /// Returns whether `invariant` has been violated by the frame's time.
    pub fn is_violated(&self, invariant: Invariant) -> bool {
        self.view.violation.is_some_and(|first| {
            first.invariant == invariant
                || self.periods().any(|it| it.condition == Condition::Violated(invariant))
        })
    }

    /// Returns the user's last input up to the frame's time, on the current branch. Cancelling the
    /// script only answers a question, and does not count.
    pub fn last_input(&self) -> Option<Input> {
        let session = self.session();
        let step = last_step(&session, self.view.now)?;
        (self.side == StageSide::Current).then(|| step.input.clone())
    }

    /// Returns the worker with this `id`.
    pub fn worker(&self, id: NodeId) -> Option<&WorkerView> {
        self.view.workers.get(id.index())
    }

    /// Returns the control node with this `id`.
    pub fn replica(&self, id: ReplicaId) -> Option<&ControlView> {
        self.view.control.iter().find(|node| node.id == id)
    }

    /// Returns the leader with the highest term among the control nodes that have not crashed.
    pub fn leader(&self) -> Option<&ControlView> {
        Self::leader_in(&self.view)
    }

    /// Returns the control node that leads in `view`, like [`Self::leader`].
    pub fn leader_in(view: &View) -> Option<&ControlView> {
        let is_leader = |node: &&ControlView| {
            node.replica.role == Role::Leader && node.health != Health::Crashed
        };
        view.control.iter().filter(is_leader).max_by_key(|node| node.replica.current_term)
    }

    /// Returns the leader if it is running, is not stale (superseded by a later leader), and either
    /// reaches a majority or leads by lease.
    pub fn effective_leader(&self) -> Option<&ControlView> {
        let leader = self.leader().filter(|leader| is_participating(leader) && !leader.stale)?;
        (reaches_majority(&self.view, leader) || uses_lease_election(&self.view)).then_some(leader)
    }

    /// Returns the name of a control node.
    pub fn replica_name(&self, id: ReplicaId) -> String {
        self.replica(id).map_or_else(|| id.to_string(), |node| node.name.clone())
    }

    /// Returns the name of a worker node.
    pub fn node_name(&self, id: NodeId) -> String {
        self.worker(id).map_or_else(|| self.world().node_name(id), |worker| worker.name.clone())
    }

    /// Returns the name of a task.
    pub fn task_name(&self, id: TaskId) -> String {
        let arrives_later = u64::from(id.0) >= self.view.tally.arrived;
        if arrives_later && let Some(name) = self.future_task_name(id) {
            return name;
        }
        self.world().task_name(id)
    }

    /// Returns the name that the scenario gives to a task whose simulated arrival is after the
    /// playhead.
    fn future_task_name(&self, id: TaskId) -> Option<String> {
        let (class, at, earlier_count) = self.timeline.arrival(id)?;
        let session = self.session();
        let class = &self.view.classes.get(class.index())?.name;
        let sources = session.scenario().workload.iter();
        let listed = sources.flat_map(|source| {
            source
                .tasks
                .iter()
                .map(move |task| (task.class.as_deref().unwrap_or(&source.class), task))
        });
        let mut matching =
            listed.filter(|(task_class, task)| *task_class == class && task.arrival == at);
        let (_, task) = matching.nth(earlier_count)?;
        task.name.clone()
    }

    /// Returns the name of a container.
    pub fn container_name(&self, id: ContainerId) -> String {
        if self.side == StageSide::Compared {
            return self.world().container_name(id).unwrap_or_else(|| id.to_string());
        }
        self.session().container_name(id)
    }

    /// Returns the container with this `id`, if it currently exists.
    pub fn container(&self, id: ContainerId) -> Option<&ContainerView> {
        self.view.containers.iter().find(|container| container.id == id)
    }

    /// Returns the service with this `id`.
    pub fn service(&self, id: ServiceId) -> Option<&ServiceView> {
        self.view.services.get(id.index())
    }

    /// Returns the name of a service.
    pub fn service_name(&self, id: ServiceId) -> String {
        self.service(id).map_or_else(|| id.to_string(), |service| service.name.clone())
    }

    /// Returns the name of a task class, translated into `lang`.
    pub fn class_name(&self, lang: Lang, id: ClassId) -> String {
        let session = self.session();
        let translated_name =
            |class: &ClassView| class_name(lang, &session.model().title, &class.name).to_owned();
        self.view.classes.get(id.index()).map_or_else(|| id.to_string(), translated_name)
    }

    /// Returns whether the playhead is at the end of the run, and of its baseline, all compared
    /// protocols and all race competitors.
    pub fn at_end(&self) -> bool {
        self.view.over
            && self.baseline.iter().all(|run| run.view.over || self.view.until == Time::NEVER)
            && self.protocol_frames.iter().all(|frame| frame.view.over)
            && self
                .race_lanes
                .iter()
                .flat_map(|competitors| competitors.iter())
                .all(|competitor| competitor.view.over)
    }
}
