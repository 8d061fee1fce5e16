//! A recorded run, the checking of laws on it, and the shrinking of a scenario that violates one.

use crate::soak::build_world;
use crate::soak::laws::{Law, Verdict};
use switchyard::clock::{Duration, Time};
use switchyard::scenario::{Input, Scenario};
use switchyard::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard::view::{ControlView, View};
use switchyard::world::World;

/// The limit on the steps of a run, so that a livelock cannot stall the search.
pub(super) const STEPS_MAX: u64 = 100_000;

/// The number of times that a run is asked for its own verdict on its progress.
const VERDICTS: u64 = 20;

/// A finished run.
pub(super) struct Record {
    pub scenario: Scenario,
    pub world: World,
    /// The state at the end of the run.
    pub view: View,
    /// The events, except those of messages and of the consensus protocol.
    pub events: Vec<Event>,
    /// The first report of a violation of safety or liveness.
    alarm: Option<String>,
}

impl Record {
    /// Runs `scenario`, which must have an end time.
    pub fn new(scenario: Scenario) -> Self {
        let mut world = build_world(&scenario);
        let interval = Duration(world.end_time().0.div_ceil(VERDICTS));
        let mut recorder = Recorder(Vec::new());
        let mut alarm = None;
        for _ in 0..VERDICTS {
            let steps_left = STEPS_MAX.saturating_sub(world.steps());
            world.run_with_step_limit(world.now() + interval, steps_left, &mut recorder);
            alarm = alarm.or_else(|| describe_alarm(&world));
        }
        Self { scenario, view: world.view(), world, events: recorder.0, alarm }
    }

    /// Checks that the simulator has reported no violation of safety or liveness.
    pub fn raises_no_alarm(&self) -> Verdict {
        self.alarm.clone().map_or(Ok(true), Err)
    }

    pub fn inputs(&self) -> impl DoubleEndedIterator<Item = &Input> {
        self.scenario.script.iter().map(|step| &step.input)
    }

    /// Returns whether the run has a note about the step of its script at `index`.
    pub fn has_note(&self, index: usize) -> bool {
        let path = format!("script.{index}");
        self.world.skipped_steps().iter().any(|note| note.path == path)
    }

    /// Returns the leader at the end of the run.
    pub fn leader(&self) -> Result<&ControlView, String> {
        let leader = self.view.control.iter().find(|node| node.serving && !node.stale);
        leader.ok_or_else(|| "no node leads at the end".to_owned())
    }

    /// Returns the time of the last event that satisfies `predicate`.
    pub fn last_time(&self, predicate: fn(&EventKind) -> bool) -> Option<Time> {
        self.events.iter().rfind(|event| predicate(&event.kind)).map(|event| event.at)
    }

    /// Returns the names of the `laws` that applied, or all violations followed by the scenario.
    pub fn check(&self, laws: &[Law<Self>]) -> Result<Vec<&'static str>, String> {
        check_laws(self, laws).map_err(|message| format!("{message}\n{}", self.scenario.to_yaml()))
    }

    /// Returns the scenario without the steps, services and sources that it does not need in order
    /// to violate the first of the `laws` that it violates.
    pub fn shrink(mut self, laws: &[Law<Self>]) -> Scenario {
        let Some((_, law)) = laws.iter().find(|(_, law)| law(&self).is_err()) else {
            return self.scenario;
        };

        for index in (0..self.scenario.script.len()).rev() {
            let input = &self.scenario.script[index].input;
            if !matches!(input, Input::Restart(_) | Input::Resume(_) | Input::Heal(_)) {
                self.try_edit(*law, |scenario| drop(scenario.script.remove(index)));
            }
        }
        for index in (0..self.scenario.services.len()).rev() {
            self.try_edit(*law, |scenario| drop(scenario.services.remove(index)));
        }
        self.try_edit(*law, |scenario| scenario.workload.clear());
        self.try_edit(*law, |scenario| scenario.data = None);

        // The laws need faults to end, so a repair is removed only now, and only if it is skipped.
        for index in (0..self.scenario.script.len()).rev() {
            if self.has_note(index) {
                self.try_edit(*law, |scenario| drop(scenario.script.remove(index)));
            }
        }
        self.scenario
    }

    /// Applies `edit` to the scenario if the result is valid and still violates `law`.
    fn try_edit(&mut self, law: fn(&Self) -> Verdict, edit: impl FnOnce(&mut Scenario)) {
        let mut scenario = self.scenario.clone();
        edit(&mut scenario);
        if World::new(&scenario).is_ok() {
            let record = Self::new(scenario);
            if law(&record).is_err() {
                *self = record;
            }
        }
    }
}

/// Returns the names of the `laws` that applied to `subject`, or a description of all violations.
pub(super) fn check_laws<T>(subject: &T, laws: &[Law<T>]) -> Result<Vec<&'static str>, String> {
    let mut applied = Vec::new();
    let mut violations = Vec::new();
    for (name, law) in laws {
        match law(subject) {
            Ok(true) => applied.push(*name),
            Ok(false) => {}
            Err(message) => violations.push(format!("[{name}] {message}")),
        }
    }
    if violations.is_empty() { Ok(applied) } else { Err(violations.join("; ")) }
}

/// Parses a generated scenario, given without its version.
pub(super) fn parse(text: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\n{text}"))
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn describe_alarm(world: &World) -> Option<String> {
    if let Some(violation) = world.violation() {
        return Some(format!("safety is violated: {:?}", violation.invariant));
    }
    if world.steps() >= STEPS_MAX {
        return Some(format!("the run takes {STEPS_MAX} steps until {}", world.now()));
    }

    let progress = world.progress();
    if let Some(change) = progress.stuck_changes.iter().find(|change| change.is_violation) {
        return Some(format!("at {}: {}", world.now(), change.sentence));
    }
    let unfinished = progress.unfinished?;
    unfinished.is_violation.then(|| format!("at {}: {}", world.now(), unfinished.sentence))
}

struct Recorder(Vec<Event>);

impl Sink for Recorder {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        match event.kind {
            EventKind::MessageSent { .. }
            | EventKind::MessageDelivered { .. }
            | EventKind::MessageDropped { .. }
            | EventKind::Consensus { .. }
            | EventKind::Protocol { .. } => {}
            _ => self.0.push(event),
        }
    }
}
