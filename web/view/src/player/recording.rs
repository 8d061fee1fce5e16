//! The recording of a system's history by a world of its own. Without a trace or checkpoints, that
//! world is several times faster than the session.

use crate::budget::{Budget, WAIT_STEPS};
use crate::frame::{Confirmation, RunEnd, SpanCache, SystemFrame, SystemRun};
use crate::program::Program;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use switchyard_api::clock::{MICROS_PER_SECOND, Time};
use switchyard_api::diagnosis::{Diagnosis, Goal, diagnose, explain_miss};
use switchyard_api::expect::check_expectations;
use switchyard_api::scenario::{Scenario, Step};
use switchyard_api::session::{BranchId, Session};
use switchyard_api::system::Topology;
use switchyard_api::world::World;

/// The number of steps after which a recording only follows the playhead. They take some seconds,
/// and cover one or two million requests.
const STEPS_MAX: u64 = 20_000_000;

/// The time up to which a run is recorded at least, because the first window is shown from time 0.
const FIRST_WINDOW_END: Time = Time(MICROS_PER_SECOND);

/// The entry points of recordings, which a [`Program`] may lack.
pub(crate) struct RecordingTable {
    start: fn(Scenario, Option<&Recording>) -> Option<Recording>,
    run_batch: fn(&mut Recording, Time, u64) -> bool,
    publish: fn(&mut Recording),
    build_frame: fn(&mut Recording, Time, &Rc<RefCell<Session>>, BranchId) -> SystemFrame,
}

pub(crate) static RECORDINGS: RecordingTable = RecordingTable {
    start: Recording::start,
    run_batch: Recording::run_batch,
    publish: Recording::publish,
    build_frame: Recording::build_frame,
};

/// A run that is being recorded, or has been.
pub(super) struct Recording {
    /// The way to the bulk of the code. A direct call would link it into every program.
    table: &'static RecordingTable,
    /// The part of the run that frames show.
    pub run: Rc<SystemRun>,
    /// The user's inputs that the run includes.
    pub inputs: Vec<Step>,
    /// The world, until the run is over.
    world: Option<Box<World>>,
    /// The latest diagnosis, with the index of its window in `run`.
    diagnosis: Option<(usize, Rc<Diagnosis>)>,
    /// The results of the experiments on this run, once they are known.
    confirmations: Option<Rc<Vec<Confirmation>>>,
    span_cache: Rc<SpanCache>,
}

impl Recording {
    /// Starts to record `scenario`. If `replaced` has the same tiers and edges, its history stands in
    /// until the new run reaches the playhead, so that the picture does not flicker. Returns `None`
    /// if `scenario` is invalid or the program has no recordings.
    pub fn new(scenario: Scenario, replaced: Option<&Self>) -> Option<Self> {
        (Program::current().recordings?.start)(scenario, replaced)
    }

    fn start(scenario: Scenario, replaced: Option<&Self>) -> Option<Self> {
        let mut world = Box::new(World::new(&scenario).ok()?);
        world.record_system();
        let mut history = world.system_history()?;
        if let Some(old) = replaced.map(|old| &old.run.history)
            && has_same_shape(&old.topology, &history.topology)
        {
            history = old.clone();
            history.is_complete = false;
        }
        Some(Self {
            table: &RECORDINGS,
            run: Rc::new(SystemRun {
                goals: Goal::all(&scenario),
                scenario: Rc::new(scenario),
                history,
                end: None,
                misses: Vec::new(),
            }),
            inputs: Vec::new(),
            world: Some(world),
            diagnosis: None,
            confirmations: None,
            span_cache: Rc::default(),
        })
    }

    pub fn confirm(&mut self, confirmations: Vec<Confirmation>) {
        self.confirmations = Some(Rc::new(confirmations));
        self.diagnosis = None;
    }

    pub fn is_behind(&self, playhead: Time) -> bool {
        self.world.as_ref().is_some_and(|world| world.now() < playhead.max(FIRST_WINDOW_END))
    }

    /// Returns whether playback still waits for the result of the run.
    pub fn is_awaited(&self) -> bool {
        self.world.as_ref().is_some_and(|world| world.steps() < WAIT_STEPS)
    }

    pub fn can_look_ahead(&self) -> bool {
        self.world.as_ref().is_some_and(|world| world.steps() < STEPS_MAX)
    }

    /// Simulates towards `playhead` within `budget`. Returns whether the recording has arrived.
    pub fn catch_up(&mut self, playhead: Time, budget: &mut Budget) -> bool {
        let until = playhead.max(FIRST_WINDOW_END);
        !self.is_behind(playhead)
            || budget.repeat(|steps| (self.table.run_batch)(self, until, steps))
    }

    /// Simulates towards the end within `budget`. Returns whether the lookahead has finished or
    /// given up.
    pub fn look_ahead(&mut self, budget: &mut Budget) -> bool {
        let _ = budget.repeat(|steps| {
            !self.can_look_ahead() || (self.table.run_batch)(self, Time::NEVER, steps)
        });
        !self.can_look_ahead()
    }

    /// Returns the run as far as it is known, once that covers `playhead`.
    pub fn run_at(&mut self, playhead: Time) -> Rc<SystemRun> {
        if !self.is_behind(playhead) {
            (self.table.publish)(self);
        }
        Rc::clone(&self.run)
    }

    /// Returns the system at `now`, without a previous design. The recording is that of `branch`.
    pub fn frame(
        &mut self,
        now: Time,
        session: &Rc<RefCell<Session>>,
        branch: BranchId,
    ) -> SystemFrame {
        (self.table.build_frame)(self, now, session, branch)
    }

    fn build_frame(
        &mut self,
        now: Time,
        session: &Rc<RefCell<Session>>,
        branch: BranchId,
    ) -> SystemFrame {
        let run = self.run_at(now);
        let history = &run.history;
        let index = history.index_at(now).unwrap_or(0);
        let window = history.windows.get(index);
        self.diagnosis.take_if(|(diagnosed, _)| *diagnosed != index);
        let is_new = self.diagnosis.is_none();
        let (_, diagnosis) = self
            .diagnosis
            .get_or_insert_with(|| (index, Rc::new(diagnose(history, &self.run.goals, index))));
        let mut frame = SystemFrame {
            now,
            window: Arc::clone(window.unwrap_or(&history.initial)),
            index: window.map(|_| index),
            diagnosis: Rc::clone(diagnosis),
            confirmations: self.confirmations.clone(),
            previous: None,
            session: Rc::clone(session),
            branch,
            span_cache: Rc::clone(&self.span_cache),
            run,
        };

        if is_new && let Some(confirmation) = frame.current_confirmation() {
            confirmation.correct(Rc::make_mut(diagnosis));
            frame.diagnosis = Rc::clone(diagnosis);
        }
        frame
    }

    /// Takes at most `steps` steps. Returns whether the run has reached `until` or its end.
    fn run_batch(&mut self, until: Time, steps: u64) -> bool {
        let Some(world) = &mut self.world else { return true };
        let has_arrived = world.run_with_step_limit(until, steps, &mut ());
        if has_arrived && world.is_over() {
            // A run that has nothing left to do still lasts until its end time.
            let _ = Budget::slice().run(world, Time::NEVER);
            self.publish();
        }
        has_arrived
    }

    /// Replaces `run` if the world has new windows.
    fn publish(&mut self) {
        let Some(history) = self.world.as_mut().and_then(|world| world.system_history()) else {
            return;
        };
        if Arc::ptr_eq(history.window_at(Time::NEVER), self.run.history.window_at(Time::NEVER)) {
            return;
        }

        let finished = if history.is_complete { self.world.take() } else { None };
        let goals = self.run.goals.clone();
        let end = finished.map(|world| {
            let view = world.view();
            let results = check_expectations(&self.run.scenario, &view, &*world);
            let mut unmet = results.iter().filter(|result| !result.is_met());
            RunEnd {
                goal_shares: goals
                    .iter()
                    .map(|it| world.share_within(&it.metric, it.max))
                    .collect(),
                misses_goal: unmet.any(|result| goals.iter().any(|it| it.metric == result.name)),
                view,
                world: *world,
            }
        });
        let explain = |goal: &Goal| Some((goal.metric.clone(), explain_miss(&history, goal)?));
        let misses = if history.is_complete {
            goals.iter().filter_map(explain).collect()
        } else {
            Default::default()
        };

        self.run = Rc::new(SystemRun {
            scenario: Rc::clone(&self.run.scenario),
            goals,
            history,
            end,
            misses,
        });
        self.diagnosis = None;
    }
}

/// Returns whether two systems have the same endpoints, on the same tiers and edges.
fn has_same_shape(old: &Topology, new: &Topology) -> bool {
    let [old_endpoints, new_endpoints] =
        [old, new].map(|all| all.endpoints.iter().map(|it| (&it.class, it.tier)));
    let [old_edges, new_edges] =
        [old, new].map(|all| all.edges.iter().map(|edge| (edge.from, edge.to)));
    old_endpoints.eq(new_endpoints) && old_edges.eq(new_edges)
}
