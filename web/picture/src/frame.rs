//! A frame: an immutable snapshot of the run at one moment, which the player hands to everything below it.
//!
//! A frame never changes, and two frames are equal only when they are the same one: a component that gets the frame it
//! already has does nothing.

use crate::cue::Cues;
use crate::race::LaneState;
use crate::speed::Speed;
use crate::text::{Lang, class_name};
use crate::timeline::Timeline;
use std::cell::{Ref, RefCell};
use std::ops::Deref;
use std::rc::Rc;
use switchyard::clock::Time;
use switchyard::consensus::Role;
use switchyard::ids::{ClassId, ContainerId, NodeId, ReplicaId, ServiceId, TaskId};
use switchyard::scenario::{Note, Step};
use switchyard::session::{BranchId, BranchPoint, BranchView, Contrast, Deed, Session};
use switchyard::subject::PictureKind;
use switchyard::trace::Trace;
use switchyard::view::{ClassView, ContainerView, ControlView, Health, ServiceView, View, WorkerView};

/// Which stage a frame is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageSide {
    /// The branch that is shown.
    Shown,
    /// The one that it is compared with.
    Compared,
    /// One of the protocols that are compared.
    Lane(u8),
}

impl StageSide {
    /// The id of an element of which each stage has its own.
    pub fn id(self, name: &str) -> String {
        match self {
            Self::Shown => name.to_owned(),
            Self::Compared => format!("{name}-there"),
            Self::Lane(place) => format!("{name}-lane-{place}"),
        }
    }
}

/// What a frame holds.
pub struct FrameData {
    /// Which stage it is for.
    pub side: StageSide,
    /// Which run this is: a number that changes whenever another scenario is loaded.
    pub run_id: u32,
    /// What its scenario is about.
    pub picture_kind: PictureKind,
    /// The settings that have no effect under the policies in force.
    pub notes: Rc<[Note]>,
    /// The moment as the core shows it.
    pub view: View,
    /// True while time passes.
    pub playing: bool,
    /// How fast.
    pub speed: Speed,
    /// How fast it was told to be: time slows down around an election, and hurries through a quiet stretch.
    pub chosen_speed: Speed,
    /// True when this computer is slower than `speed` asks.
    pub is_behind: bool,
    /// How far the present branch was simulated.
    pub known_until: Time,
    /// How far the timeline reaches.
    pub timeline_end: Time,
    /// The number of what is known of the present branch: another one whenever that does not only grow.
    pub edition: u64,
    /// What would be undone, and done again.
    pub undo_redo: [Option<Deed>; 2],
    /// What stops the run, as it was written.
    pub stop_conditions: Vec<String>,
    /// The branch that is compared, at the same moment.
    pub compared: Option<ComparedBranch>,
    /// What is different in the two branches that are compared; nothing when none are.
    pub contrast: Rc<Contrast>,
    /// The branch that is shown.
    pub branch: BranchId,
    /// All branches, in the order in which they were opened.
    pub branches: Vec<BranchView>,
    /// Density and marks for the scrubber.
    pub timeline: Timeline,
    /// The lanes of a race at a moment that all of them have reached, while there is a race.
    pub race_lanes: Option<Rc<[LaneState]>>,
    /// The same moment under each protocol that the scenario compares.
    pub protocol_frames: Vec<Frame>,
    /// The cues of the run, while it is presented.
    pub cues: Option<Cues>,
    /// True while the run, or the one before it, is computed ahead.
    pub is_looking_ahead: bool,
    /// The end of this run, once it was computed ahead.
    pub final_frame: Option<Frame>,
    /// The end of the run before its knob was turned, while nothing else sets the two apart.
    pub baseline: Option<Frame>,
    pub(crate) session: Rc<RefCell<Session>>,
}

impl FrameData {
    /// The same moment on another stage, which has no controls of its own.
    pub(crate) fn for_side(&self, side: StageSide, view: View, timeline: Timeline) -> Self {
        Self {
            side,
            view,
            timeline,
            notes: Rc::clone(&self.notes),
            undo_redo: [None, None],
            stop_conditions: Vec::new(),
            compared: None,
            contrast: Rc::clone(&self.contrast),
            branches: Vec::new(),
            race_lanes: None,
            protocol_frames: Vec::new(),
            cues: None,
            final_frame: None,
            baseline: None,
            session: Rc::clone(&self.session),
            ..*self
        }
    }
}

/// Another branch at the same moment.
pub struct ComparedBranch {
    /// The moment there.
    pub frame: Frame,
    /// The first input that both do not have in common, here and there.
    pub inputs: [Option<Step>; 2],
    /// Where both part, as far as is known.
    pub branch_point: Option<BranchPoint>,
}

/// A shared, unchanging [`FrameData`].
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
    /// The session, for questions about the trace, the spans and single tasks. Nothing is changed through it.
    pub fn session(&self) -> Ref<'_, Session> {
        self.session.borrow()
    }

    /// Everything known of the frame's branch.
    pub fn trace(&self) -> Ref<'_, Trace> {
        Ref::map(self.session.borrow(), |session| session.trace_of(self.branch).unwrap_or_else(|| session.trace()))
    }

    /// The worker with this id.
    pub fn worker(&self, id: NodeId) -> Option<&WorkerView> {
        self.view.workers.get(id.index())
    }

    /// The control node with this id.
    pub fn replica(&self, id: ReplicaId) -> Option<&ControlView> {
        self.view.control.iter().find(|node| node.id == id)
    }

    /// The control node that leads in the latest term, if one does.
    pub fn leader(&self) -> Option<&ControlView> {
        let leads = |node: &&ControlView| node.replica.role == Role::Leader && node.health != Health::Crashed;
        self.view.control.iter().filter(leads).max_by_key(|node| node.replica.current_term)
    }

    /// The control node's name.
    pub fn replica_name(&self, id: ReplicaId) -> String {
        self.replica(id).map_or_else(|| id.to_string(), |node| node.name.clone())
    }

    /// The node's name.
    pub fn node_name(&self, id: NodeId) -> String {
        self.worker(id).map_or_else(|| self.session().node_name(id), |worker| worker.name.clone())
    }

    /// The task's name.
    pub fn task_name(&self, id: TaskId) -> String {
        let comes = u64::from(id.0) >= self.view.tally.arrived;
        comes.then(|| self.future_task_name(id)).flatten().unwrap_or_else(|| self.session().task_name(id))
    }

    /// The name that the scenario gives to a task which arrives later, in the known future.
    fn future_task_name(&self, id: TaskId) -> Option<String> {
        let (class, at, before) = self.timeline.arrival(id)?;
        let session = self.session();
        let class = &self.view.classes.get(class.index())?.name;
        let sources = session.scenario().workload.iter();
        let listed = sources
            .flat_map(|source| source.tasks.iter().map(|task| (task.class.as_ref().unwrap_or(&source.class), task)));
        let mut same = listed.filter(|(own, task)| *own == class && task.arrival == at);
        same.nth(before)?.1.name.clone()
    }

    /// The container's name.
    pub fn container_name(&self, id: ContainerId) -> String {
        self.session().container_name(id)
    }

    /// The container with this id, while it is there.
    pub fn container(&self, id: ContainerId) -> Option<&ContainerView> {
        self.view.containers.iter().find(|container| container.id == id)
    }

    /// The service with this id.
    pub fn service(&self, id: ServiceId) -> Option<&ServiceView> {
        self.view.services.get(id.index())
    }

    /// The service's name.
    pub fn service_name(&self, id: ServiceId) -> String {
        self.service(id).map_or_else(|| id.to_string(), |service| service.name.clone())
    }

    /// The class's name, as this language shows it.
    pub fn class_name(&self, lang: Lang, id: ClassId) -> String {
        let session = self.session();
        let shown = |class: &ClassView| class_name(lang, &session.scenario().title, &class.name).to_owned();
        self.view.classes.get(id.index()).map_or_else(|| id.to_string(), shown)
    }

    /// True when nothing can follow: the run is over and all of it is behind.
    pub fn at_end(&self) -> bool {
        self.view.over
            && self.protocol_frames.iter().all(|lane| lane.view.over)
            && self.race_lanes.iter().flat_map(|lanes| lanes.iter()).all(|lane| lane.view.over)
    }
}
