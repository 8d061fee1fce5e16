//! One branch (alternative timeline) of an interactive simulation: the user's inputs, the trace of
//! events, and checkpoints to go back to.

use super::history::Position;
use super::shared::{IntermediateHash, IntermediateHashes};
use super::spans::Spans;
use super::tree::BranchId;
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_scenario::{Problem, Scenario, Step};
use switchyard_trace::trace::{DecisionCandidate, Event, Fingerprint, Sink, Trace};
use switchyard_world::view::{Span, View};
use switchyard_world::world::{CutLog, World};

/// The maximum number of checkpoints in a branch.
const CHECKPOINTS_MAX: usize = 56;
/// The number of checkpoints that a branch may keep however large the world is.
const CHECKPOINTS_MAX_FLOOR: usize = 12;
/// The approximate memory budget for all checkpoints of a branch.
const CHECKPOINT_BYTES: usize = 96_000_000;

/// The initial number of steps between checkpoints. The spacing doubles when there are too many.
const FIRST_SPACING: u64 = 500;

/// The maximum number of events in [`Record::replayed`].
const REPLAYED_EVENTS_MAX: usize = 65_536;

/// The state of the simulation, with the hash of all events so far.
#[derive(Clone)]
pub(super) struct Snapshot {
    pub world: World,
    pub fingerprint: Fingerprint,
    /// Whether the clock may have been moved past the last step.
    is_past_step: bool,
}

impl Snapshot {
    /// Creates the initial state for `scenario`.
    pub fn start(scenario: &Scenario) -> Result<Self, Problem> {
        let world = crate::start::create_world(scenario)?;
        Ok(Self { world, fingerprint: Fingerprint::default(), is_past_step: false })
    }

    pub fn position(&self) -> Position {
        Position { steps: Some(self.world.steps()), now: self.world.now() }
    }
}

pub(super) struct Branch {
    pub id: BranchId,
    /// A number that changes whenever the trace changes other than by appending.
    pub revision: u64,
    pub name: Option<Rc<str>>,
    /// The branch that this one was forked from, and the time up to which they share their history.
    pub parent: Option<(BranchId, Time)>,
    /// The user's inputs. Invariant: their times ascend.
    pub inputs: Vec<Step>,
    record: Record,
    /// The checkpoints, oldest first. The first is the start of the run.
    checkpoints: Vec<Rc<Checkpoint>>,
    /// The number of simulation steps between checkpoints.
    spacing: u64,
    /// The furthest time that has been simulated.
    simulated_until: Time,
}

struct Checkpoint {
    snapshot: Snapshot,
    /// The number of the branch's inputs that the snapshot has consumed.
    input_count: usize,
}

/// The data recorded from a branch's events: the trace, the Gantt chart's bars and intermediate
/// hashes.
#[derive(Clone)]
struct Record {
    trace: Trace,
    /// The capacity of `trace`.
    events_max: usize,
    /// The latest stretch of events that were simulated again after `trace` had discarded them.
    replayed: Trace,
    /// The links that the events have cut.
    cut_log: CutLog,
    /// The bars of the Gantt chart.
    spans: Spans,
    /// The values that the hash of all events had at points along the run.
    intermediate_hashes: IntermediateHashes,
    /// The sequence number of the first event that has not been simulated yet.
    first_unseen_seq: Seq,
}

impl Record {
    fn new(events_max: usize, first_unseen_seq: Seq) -> Self {
        Self {
            trace: Trace::new(events_max),
            events_max,
            replayed: Trace::new(REPLAYED_EVENTS_MAX),
            cut_log: CutLog::default(),
            spans: Spans::default(),
            intermediate_hashes: IntermediateHashes::default(),
            first_unseen_seq,
        }
    }

    /// Keeps a replayed `event` that the trace no longer has.
    fn keep_replayed(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        if self.replayed.get(event.seq).is_some() {
            return;
        }
        if event.seq.0 != self.replayed.first_seq().0 + self.replayed.len() as u64 {
            self.replayed = Trace::new(REPLAYED_EVENTS_MAX);
        }
        self.replayed.emit(event, candidates);
    }

    /// Removes everything that follows `snapshot`.
    fn truncate(&mut self, snapshot: &Snapshot) {
        let next = snapshot.world.next_seq();
        self.trace.truncate(next);
        self.replayed.truncate(next);
        self.cut_log = snapshot.world.cut_log().clone();
        self.intermediate_hashes.truncate(next);
        self.spans = Spans::before_event(&self.trace, &self.spans, next);
        self.first_unseen_seq = next;
    }
}

/// An event sink that hashes every event and records those that are new.
struct Recorder<'a> {
    record: &'a mut Record,
    fingerprint: &'a mut Fingerprint,
}

impl Sink for Recorder<'_> {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.fingerprint.add_event(&event, candidates);
        if event.seq >= self.record.first_unseen_seq {
            self.record.first_unseen_seq = Seq(event.seq.0 + 1);
            self.record.spans.on_event(&event);
            self.record.intermediate_hashes.record_hash(event.seq, *self.fingerprint);
            self.record.trace.emit(event, candidates);
        } else if event.seq < self.record.trace.first_seq() {
            self.record.keep_replayed(event, candidates);
        }
    }
}

impl Branch {
    pub fn new(id: BranchId, revision: u64, start: Snapshot, events_max: usize) -> Self {
        let record = Record::new(events_max, start.world.next_seq());
        Self {
            id,
            revision,
            name: None,
            parent: None,
            inputs: Vec::new(),
            record,
            checkpoints: vec![Rc::new(Checkpoint { snapshot: start, input_count: 0 })],
            spacing: FIRST_SPACING,
            simulated_until: Time::ZERO,
        }
    }

    /// Returns the length of the common prefix of this branch's inputs and `inputs`.
    pub fn common_prefix_len(&self, inputs: &[Step]) -> usize {
        self.inputs.iter().zip(inputs).take_while(|(left, right)| left == right).count()
    }

    /// Creates a branch with `inputs` that reuses this branch's history up to `until`, or up to the
    /// first differing input if that is earlier. Also returns the state at the end of the reused
    /// history.
    pub fn with_inputs(
        &self,
        id: BranchId,
        revision: u64,
        inputs: Vec<Step>,
        until: Time,
    ) -> (Self, Snapshot) {
        let shared = self.common_prefix_len(&inputs);
        let first_differing = self.inputs.get(shared).into_iter().chain(inputs.get(shared));
        let until = first_differing
            .map(|step| Time(step.at.0 - 1))
            .fold(until.min(self.simulated_until), Time::min);

        let is_past = |checkpoint: &&Rc<Checkpoint>| {
            checkpoint.input_count <= shared && checkpoint.snapshot.world.now() <= until
        };
        let checkpoints = self.checkpoints.iter().filter(is_past).cloned().collect();
        let parent = Some((self.id, until));
        let mut branch = Self {
            id,
            revision,
            parent,
            inputs,
            checkpoints,
            record: self.record.clone(),
            ..self.empty_copy()
        };

        let mut snapshot = branch.restore_checkpoint(|_| true);
        branch.advance(&mut snapshot, until, u64::MAX);
        if snapshot.world.next_seq() <= branch.record.trace.first_seq() {
            // None of the shared events is retained, so record them again.
            snapshot = branch.checkpoints[0].snapshot.clone();
            branch.record = Record::new(self.record.events_max, snapshot.world.next_seq());
            branch.advance(&mut snapshot, until, u64::MAX);
        } else {
            branch.record.truncate(&snapshot);
        }
        branch.simulated_until = until;
        (branch, snapshot)
    }

    /// Creates a branch that shares this one's history up to `now` and has no inputs or events
    /// after it. Also returns its state at `now`.
    pub fn fork(&self, id: BranchId, revision: u64, now: Time) -> (Self, Snapshot) {
        let inputs = self.inputs.iter().filter(|step| step.at <= now).cloned().collect();
        self.with_inputs(id, revision, inputs, now)
    }

    /// Applies the input `step` just after `snapshot`, which must be the furthest simulated state.
    /// Returns the sequence number of the first resulting event.
    pub fn apply_input(&mut self, snapshot: &mut Snapshot, step: Step) -> Seq {
        let at = step.at;
        self.inputs.push(step);
        // A checkpoint can lie after `snapshot` although no event does, and would lack the input.
        self.checkpoints.retain(|checkpoint| checkpoint.snapshot.world.now() < at);
        if snapshot.world.is_idle() {
            // An idle world skips its heartbeats. Now that an input follows, replay them from a
            // checkpoint.
            *snapshot = self.restore_checkpoint(|snapshot| snapshot.world.now() < at);
        }
        self.advance(snapshot, Time(at.0 - 1), u64::MAX);
        let seq = snapshot.world.next_seq();
        self.advance(snapshot, at, u64::MAX);
        seq
    }

    /// Simulates the branch again up to `to`, taking at most `steps` steps.
    pub fn simulate_until(&mut self, to: Time, steps: u64) {
        if self.simulated_until < to {
            let mut snapshot = self.restore_checkpoint(|_| true);
            self.advance(&mut snapshot, to, steps);
        }
    }

    /// Returns a copy of this branch that starts at `snapshot` and has no earlier history.
    pub fn beginning_at(&self, snapshot: &Snapshot, events_max: usize) -> Self {
        let record = Record::new(events_max, snapshot.world.next_seq());
        let input_count = snapshot.world.added_input_count();
        let checkpoints = vec![Rc::new(Checkpoint { snapshot: snapshot.clone(), input_count })];
        // The huge spacing prevents further checkpoints, since this copy is never rewound.
        Self {
            record,
            checkpoints,
            spacing: u64::MAX / 2,
            inputs: self.inputs.clone(),
            ..self.empty_copy()
        }
    }

    /// Returns a branch with the same identity, but no inputs, events or checkpoints.
    fn empty_copy(&self) -> Self {
        let record = Record::new(1, Seq(0));
        Self {
            id: self.id,
            revision: self.revision,
            name: self.name.clone(),
            parent: self.parent,
            inputs: Vec::new(),
            record,
            checkpoints: Vec::new(),
            spacing: self.spacing,
            simulated_until: self.simulated_until,
        }
    }

    pub fn trace(&self) -> &Trace {
        &self.record.trace
    }

    /// Returns the trace that has event `seq`, if that is retained or has just been simulated.
    pub fn trace_with(&self, seq: Seq) -> &Trace {
        let Record { trace, replayed, .. } = &self.record;
        if seq < trace.first_seq() { replayed } else { trace }
    }

    pub fn cut_log(&self) -> &CutLog {
        &self.record.cut_log
    }

    pub fn intermediate_hashes(&self) -> &[IntermediateHash] {
        self.record.intermediate_hashes.all()
    }

    pub fn spans(&self) -> &[Span] {
        self.record.spans.all()
    }

    /// Returns the sequence number of the first event that has not been simulated yet.
    pub fn first_unseen_seq(&self) -> Seq {
        self.record.first_unseen_seq
    }

    pub fn simulated_until(&self) -> Time {
        self.simulated_until
    }

    /// Returns a copy of the latest checkpoint that satisfies `is_early_enough`, falling back to
    /// the start of the run.
    pub fn restore_checkpoint(&self, is_early_enough: impl Fn(&Snapshot) -> bool) -> Snapshot {
        let found =
            self.checkpoints.iter().rev().find(|checkpoint| is_early_enough(&checkpoint.snapshot));
        found.unwrap_or(&self.checkpoints[0]).snapshot.clone()
    }

    /// Returns the latest checkpoint at or before `to`, if it is far enough ahead of `current` to
    /// be worth restoring.
    pub fn nearer_snapshot(&self, current: &Snapshot, to: Time) -> Option<Snapshot> {
        let last = self
            .checkpoints
            .iter()
            .rev()
            .find(|checkpoint| checkpoint.snapshot.world.now() <= to)?;
        let steps_saved = last.snapshot.world.steps().checked_sub(current.world.steps())?;
        (steps_saved >= self.spacing / 2).then(|| last.snapshot.clone())
    }

    /// Advances `snapshot` by one step. Returns `false` if nothing is left to happen.
    pub fn step(&mut self, snapshot: &mut Snapshot) -> bool {
        self.signal_pending_input(snapshot);
        let next = self.next_input(snapshot);
        let next = next
            .filter(|step| snapshot.world.next_time().is_none_or(|due| due >= step.at))
            .cloned();
        if let Some(next) = next {
            // Nothing is due before the input, so this only advances the clock.
            let mut recorder =
                Recorder { record: &mut self.record, fingerprint: &mut snapshot.fingerprint };
            snapshot.world.run(Time(next.at.0 - 1), &mut recorder);
            snapshot.world.schedule(next);
            self.signal_pending_input(snapshot);
        }
        let mut recorder =
            Recorder { record: &mut self.record, fingerprint: &mut snapshot.fingerprint };
        let stepped = snapshot.world.step(&mut recorder);
        if stepped {
            snapshot.is_past_step = false;
            self.record_progress(snapshot);
        }
        stepped
    }

    /// Takes the steps due up to and including `to`, but at most `steps` of them. Returns whether
    /// it reached `to`.
    pub fn advance(&mut self, snapshot: &mut Snapshot, to: Time, mut steps: u64) -> bool {
        loop {
            self.signal_pending_input(snapshot);
            let input = self.next_input(snapshot).filter(|step| step.at <= to).cloned();
            let goal = input.as_ref().map_or(to, |step| Time(step.at.0 - 1));
            let chunk = steps.min(self.spacing);
            let taken = snapshot.world.steps();
            let mut recorder =
                Recorder { record: &mut self.record, fingerprint: &mut snapshot.fingerprint };
            let reached_goal = snapshot.world.run_with_step_limit(goal, chunk, &mut recorder);
            if reached_goal && goal != Time::NEVER {
                snapshot.is_past_step = true;
            } else if snapshot.world.steps() > taken {
                snapshot.is_past_step = false;
            }
            self.record_progress(snapshot);
            steps = steps.saturating_sub(snapshot.world.steps() - taken);
            match (reached_goal, input) {
                (true, Some(input)) => snapshot.world.schedule(input),
                (true, None) => return true,
                (false, _) if steps == 0 => return false,
                (false, _) => {}
            }
        }
    }

    /// Moves the clock of a finished run back to its last step, and ends the branch there.
    pub fn return_to_last_step(&mut self, snapshot: &mut Snapshot) {
        if snapshot.is_past_step {
            let steps = snapshot.world.steps();
            *snapshot = self.restore_checkpoint(|earlier| earlier.world.steps() < steps);
            // The step limit keeps the clock from moving on to the run's end time.
            let steps_left = steps - snapshot.world.steps();
            self.advance(snapshot, Time::NEVER, steps_left);
        }
        self.simulated_until = snapshot.world.now();
    }

    /// Reconstructs the state of this branch at a previously visited `position`.
    pub fn snapshot_at(&mut self, position: Position) -> Snapshot {
        let Position { steps, now } = position;
        let mut snapshot = self.restore_checkpoint(|snapshot| {
            steps.is_none_or(|steps| snapshot.world.steps() <= steps) && snapshot.world.now() <= now
        });
        while steps.is_some_and(|steps| snapshot.world.steps() < steps) && self.step(&mut snapshot)
        {
        }
        if snapshot.world.now() < now || steps.is_none() {
            self.advance(&mut snapshot, now, u64::MAX);
        }
        snapshot
    }

    /// Returns whether nothing is left to happen, or an error in a user's script has stopped the
    /// run. An idle world is not finished while an input is pending.
    pub fn is_over(&self, snapshot: &Snapshot) -> bool {
        let has_pending_input =
            self.next_input(snapshot).is_some_and(|step| step.at <= snapshot.world.end_time());
        !has_pending_input && snapshot.world.is_over() || snapshot.world.script_fault().is_some()
    }

    pub fn view(&self, snapshot: &Snapshot) -> View {
        View { over: self.is_over(snapshot), ..snapshot.world.view() }
    }

    /// Returns the time of the next event or input after `snapshot`, or `None` if there is none.
    pub fn next_due(&self, snapshot: &mut Snapshot) -> Option<Time> {
        let input = self.next_input(snapshot).map(|step| step.at);
        let due = snapshot.world.next_time();
        due.into_iter().chain(input).min()
    }

    /// Returns the world's step count just before the event that precedes `seq`, or `None` if there
    /// is no such event.
    pub fn steps_before(&mut self, seq: Seq) -> Option<u64> {
        let last = Seq(seq.0.checked_sub(1)?);
        let mut snapshot = self.restore_checkpoint(|snapshot| snapshot.world.next_seq() <= last);
        loop {
            let before = snapshot.world.steps();
            if !self.step(&mut snapshot) {
                return None;
            }
            if snapshot.world.next_seq() > last {
                return Some(before);
            }
        }
    }

    /// Informs the world in `snapshot` whether another input is pending.
    fn signal_pending_input(&self, snapshot: &mut Snapshot) {
        let is_pending = self.next_input(snapshot).is_some();
        snapshot.world.set_expects_input(is_pending);
    }

    /// Returns the first input that the world in `snapshot` has not consumed.
    fn next_input(&self, snapshot: &Snapshot) -> Option<&Step> {
        self.inputs.get(snapshot.world.added_input_count())
    }

    /// Updates the furthest simulated time, and stores `snapshot` as a checkpoint if one is due.
    fn record_progress(&mut self, snapshot: &Snapshot) {
        self.simulated_until = self.simulated_until.max(snapshot.world.now());
        if snapshot.world.next_seq() == self.record.first_unseen_seq {
            self.record.cut_log.clone_from(snapshot.world.cut_log());
        }

        let steps = snapshot.world.steps();
        let last =
            self.checkpoints.last().map_or(0, |checkpoint| checkpoint.snapshot.world.steps());
        // Never checkpoint an idle world: whether it continues depends on later inputs.
        if steps < last + self.spacing || snapshot.world.is_idle() {
            return;
        }
        let checkpoint = Checkpoint {
            snapshot: snapshot.clone(),
            input_count: snapshot.world.added_input_count(),
        };
        self.checkpoints.push(Rc::new(checkpoint));
        let max_checkpoints = (CHECKPOINT_BYTES / snapshot.world.size_bytes().max(1))
            .clamp(CHECKPOINTS_MAX_FLOOR, CHECKPOINTS_MAX);
        if self.checkpoints.len() > max_checkpoints {
            self.spacing *= 2;
            let mut count = 0;
            self.checkpoints.retain(|_| {
                count += 1;
                count % 2 == 1
            });
        }
    }
}
