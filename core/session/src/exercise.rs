//! Exercises: what a learner has to bring about in a scenario, and a short code that proves it.
//!
//! An exercise is a scenario, the inputs that may be given, and sentences ([`switchyard_trace::predicate`]) about the run: those that
//! must become true one after the other, those that never may, and those that must hold at its end. Grading replays the
//! scenario with the inputs, so the answer is the same wherever it is asked.
//!
//! A code exercise ([`Coding`]) asks for a script in place of inputs. It gives no code: the script is what is handed in.
//!
//! # What a code proves
//!
//! A code carries the inputs themselves. The verifier replays them, offline, and sees the exercise solved or not; there
//! is no secret in it, and none is needed. It proves that these inputs solve this exercise. It does not prove who found
//! them: codes can be copied, as answers can. A code with a student's id holds only for that id, which also chooses the seed
//! ([`Assignment::for_student`]).
//!
//! # For how long
//!
//! For ever, though exercises are improved and the simulation is corrected. A forger can write a fingerprint or a hash into a
//! code, so a verifier trusts nothing but what it replays:
//!
//! 1. The inputs are replayed in the version of the exercise that the code names, as it was released. When they solve
//!    that, the code holds, whether the run is the one that the code was given for or not.
//! 2. When they do not, and the run is that one, the code is no proof.
//! 3. When the run is another one, the program has changed since. Its random draws differ, or an event comes a little
//!    earlier. Then the inputs are replayed in runs that are near: the same tasks with other random draws, and the inputs a little
//!    earlier or later. The code holds when they solve one that does not solve itself.
//! 4. `tests/released` keeps codes of every release. When a correction moves a figure so far that one of them does not hold,
//!    the bound in the released version of its exercise moves with the figure.
//!
//! The code is `SY1.EXERCISE.CONTENT`, with `EXERCISE-2` for the second version of an exercise; the content is base64url of
//! four bytes of the fingerprint, the inputs as raw deflated JSON, and four bytes of a hash of all that and the exercise's
//! name. With an id, `@`, the id and a line break stand before the JSON.

mod file;
mod assignment;
mod code;
mod coding;
mod judge;
mod turn_waits;
mod released;
pub mod puzzle;

pub use assignment::Assignment;
pub use code::{Refused, Replayed, Solved, code, is_code, is_intact, name_in, student_in, verify};
pub use coding::{CODE_EXERCISES, Coding};
pub use file::{ExerciseFile, Goal, INPUTS, Test, Words};
pub use judge::{Judge, Judged, Judging};

use crate::builtin;
use switchyard_base::clock::Time;
use switchyard_scenario::{Additions, Input, Problem, RunConfig, Scenario, Step};
use switchyard_trace::predicate::{EventCategories, Predicate};
use switchyard_trace::trace::{Candidate, Event, Fingerprint, Sink};
use switchyard_world::world::World;

// The released name.
pub use self::RuleViolation as Foul;

macro_rules! table {
    ($($key:literal),+ $(,)?) => {
        /// Every exercise, in the order of the lessons: its key and its text.
        pub const EXERCISES: &[(&str, &str)] =
            &[$(($key, switchyard_base::static_text!("learn/exercises/", $key, ".yaml"))),+];
    };
}

table! {
    "queues",
    "shortest",
    "starvation",
    "turns",
    "feedback",
    "shares",
    "choices",
    "hashing",
    "packing",
    "graphs",
    "autoscaling",
    "generals",
    "retries",
    "detectors",
    "failover",
    "log",
    "election",
    "replication",
    "partition",
    "leases",
    "once",
    "paxos",
    "protocols",
    "monitoring",
}

/// Something to bring about.
#[derive(Clone, Debug)]
pub struct Exercise {
    /// Its key in [`EXERCISES`].
    pub key: &'static str,
    /// Counts its releases: codes name the one that they are for.
    pub version: u32,
    /// Where it happens.
    pub scenario: Scenario,
    /// What may be done, by the names of inputs.
    pub may: Vec<String>,
    /// How often, at most.
    pub inputs_max: usize,
    /// What must become true, one after the other.
    pub reach: Vec<Predicate>,
    /// What must never be true.
    pub never: Vec<Predicate>,
    /// What must be true in the end.
    pub end: Vec<Predicate>,
}

/// How far inputs came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// When the sentences of [`Exercise::reach`] became true, as far as they did.
    pub reached: Vec<Time>,
    /// The first sentence of [`Exercise::never`] that was true, by its place, and when.
    pub broken: Option<(usize, Time)>,
    /// Which sentences of [`Exercise::end`] hold in the end.
    pub end: Vec<bool>,
    /// The hash of the whole run.
    pub fingerprint: u64,
}

/// Why inputs are not looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleViolation {
    /// There are more than may be.
    TooMany(usize),
    /// This one is none that may be given.
    MayNot(String),
    /// The scenario does not take them.
    Wrong(Problem),
}

impl std::fmt::Display for RuleViolation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::TooMany(most) => write!(f, "more than {most} inputs"),
            Self::MayNot(name) => write!(f, "the exercise is to be solved without {name}"),
            Self::Wrong(problem) => write!(f, "{problem}"),
        }
    }
}

impl Grade {
    /// Whether nothing is missing.
    pub fn is_solved(&self, exercise: &Exercise) -> bool {
        self.reached.len() == exercise.reach.len() && self.broken.is_none() && self.end.iter().all(|holds| *holds)
    }
}

/// The exercise with this key.
pub fn exercise(key: &str) -> Option<Exercise> {
    let (key, text) = EXERCISES.iter().find(|(known, _)| *known == key)?;
    Some(read(key, text).expect("a test reads every exercise"))
}

/// The exercise that this scenario belongs to, in its latest version that has it.
pub fn of_scenario(scenario: &Scenario) -> Option<Exercise> {
    released::current().chain(released::all()).find_map(|(exercise, seeds)| for_run(exercise, &seeds, scenario))
}

/// The rules for a run of `scenario`, if that is the exercise's with its own seed or a student's.
fn for_run(mut exercise: Exercise, student_seeds: &[u64], scenario: &Scenario) -> Option<Exercise> {
    if student_seeds.contains(&scenario.seed) {
        exercise.scenario.seed = scenario.seed;
    }
    exercise.scenario.runs_like(scenario).then_some(exercise)
}

/// Reads an exercise.
///
/// # Errors
/// What is wrong with it, in words.
pub fn read(key: &'static str, text: &str) -> Result<Exercise, String> {
    ExerciseFile::parse(text)?.to_exercise(key, builtin::SCENARIOS)
}

/// The kinds of what happened in one step, and the hash of all of them.
#[derive(Default)]
struct StepSink {
    fingerprint: Fingerprint,
    happened: EventCategories,
}

impl Sink for StepSink {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        self.happened = self.happened.and(EventCategories::of(&event));
        self.fingerprint.emit(event, candidates);
    }
}

impl Exercise {
    /// How far these inputs come.
    ///
    /// # Errors
    /// Why they are not looked at.
    pub fn grade(&self, inputs: &[Step]) -> Result<Grade, RuleViolation> {
        self.grade_with(&Additions::default(), inputs)
    }

    /// The same where its scenario has later keys, as that of an [`Assignment`] may.
    #[doc(hidden)]
    pub fn grade_with(&self, additions: &Additions, inputs: &[Step]) -> Result<Grade, RuleViolation> {
        self.grade_in(additions, inputs, crate::start::world)
    }

    /// The same in a world that is made in this way.
    fn grade_in(
        &self,
        additions: &Additions,
        inputs: &[Step],
        world: impl FnOnce(&RunConfig) -> Result<World, Problem>,
    ) -> Result<Grade, RuleViolation> {
        self.check_inputs(inputs)?;
        let mut played = RunConfig::new(self.scenario.clone(), additions.clone());
        played.scenario.script.extend_from_slice(inputs);
        let mut world = world(&played).map_err(RuleViolation::Wrong)?;
        let mut grade = Grade { reached: Vec::new(), broken: None, end: Vec::new(), fingerprint: 0 };
        let mut watch = StepSink::default();
        loop {
            let before = world.next_seq();
            watch.happened = EventCategories::default();
            let over = world.run_some(Time::NEVER, 1, &mut watch);
            // Before the inputs may begin, nothing counts.
            if world.next_seq() > before {
                self.check_goals(&world, watch.happened, &mut grade);
            }
            if over {
                break;
            }
        }
        world.check_scripts().map_err(RuleViolation::Wrong)?;
        grade.end = self.end.iter().map(|sentence| sentence.holds(&world, EventCategories::default())).collect();
        grade.fingerprint = watch.fingerprint.value();
        Ok(grade)
    }

    /// Whether these are inputs that may be given, as often.
    fn check_inputs(&self, inputs: &[Step]) -> Result<(), RuleViolation> {
        if inputs.len() > self.inputs_max {
            return Err(RuleViolation::TooMany(self.inputs_max));
        }
        // A code is untrusted input, and its replay has no bound but the exercise's own length.
        if inputs.iter().any(|step| step.input.has_script()) {
            return Err(RuleViolation::MayNot(switchyard_policies::script::KEY.to_owned()));
        }
        match inputs.iter().map(|step| input_name(&step.input)).find(|name| !self.may.contains(name)) {
            Some(name) => Err(RuleViolation::MayNot(name)),
            None => Ok(()),
        }
    }

    fn check_goals(&self, world: &World, happened: EventCategories, grade: &mut Grade) {
        if let Some(next) = self.reach.get(grade.reached.len())
            && next.holds(world, happened)
        {
            grade.reached.push(world.now());
        }
        if grade.broken.is_none() {
            let broken = self.never.iter().position(|sentence| sentence.holds(world, happened));
            grade.broken = broken.map(|place| (place, world.now()));
        }
    }
}

/// How scripts call an input.
fn input_name(input: &Input) -> String {
    match serde_json::to_value(input) {
        Ok(serde_json::Value::Object(fields)) => fields.keys().next().cloned().unwrap_or_default(),
        Ok(serde_json::Value::String(name)) => name,
        _ => String::new(),
    }
}
