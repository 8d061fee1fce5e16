//! An exercise with its words: a built-in one, or a teacher's own from a file or a link.
//!
//! The link is `e1.` and the file as JSON, packed like the link of a run. A teacher's exercise is named `own-` and 12 digits of a
//! hash of its rules, so its codes name it, and hold when its words are improved.

use super::file::{ExerciseFile, INPUTS, parse_goals};
use super::{CODE_EXERCISES, Coding, EXERCISES, Exercise, Grade, Refused, RuleViolation, Solved, code};
use crate::session::{Advanced, Session, Watch};
use crate::{builtin, link};
use serde_json::Value;
use switchyard_base::clock::Time;
use switchyard_base::hint;
use switchyard_scenario::{Additions, RunConfig, Scenario, Step};
use switchyard_trace::predicate::Predicate;
use xxhash_rust::xxh64::xxh64;

/// What a link begins with.
const LINK_PREFIX: &str = "e1.";
/// The key of every teacher's exercise.
const CUSTOM_KEY: &str = "own";
/// The longest file or link, in bytes.
const TEXT_MAX: usize = 1_000_000;
/// The most goals, choices, hints, replaced values, inputs or tests.
const PARTS_MAX: usize = 32;
/// The most characters of a student's id.
const STUDENT_MAX: usize = 100;
/// The most steps of a teacher's run. Every input of a student replays the whole run.
const STEPS_MAX: u64 = 1_000_000;

/// An exercise with its words.
#[derive(Clone, Debug)]
pub struct Assignment {
    name: String,
    file: ExerciseFile,
    exercise: Exercise,
    /// The later keys of its scenario, which only a teacher's own has.
    additions: Additions,
    choices: Vec<Predicate>,
    coding: Option<Coding>,
    student: Option<String>,
    /// That of the scenario without a student.
    seed: u64,
}

impl Assignment {
    /// The built-in exercise with this key.
    pub fn builtin(key: &str) -> Option<Self> {
        if let Some((key, text)) = CODE_EXERCISES.iter().find(|(known, _)| *known == key) {
            let file = ExerciseFile::parse(text).ok()?;
            let exercise = file.to_exercise(key, builtin::SCENARIOS).ok()?;
            let coding = Some(Coding::new(file.write?, &file, &exercise.scenario.clone().into()).ok()?);
            return Some(Self { coding, ..Self::of(exercise, file) });
        }
        let (_, text) = EXERCISES.iter().find(|(known, _)| *known == key)?;
        Some(Self::of(super::exercise(key)?, ExerciseFile::parse(text).ok()?))
    }

    /// A built-in exercise in any of its versions, with the words of the present one, and for no student.
    pub fn released(mut exercise: Exercise) -> Option<Self> {
        let mut file = Self::builtin(exercise.key)?.file;
        if let Some((own, student_seeds)) = super::released::find_version(exercise.key, exercise.version) {
            exercise.scenario.seed = own.scenario.seed;
            file.student_seeds = student_seeds;
        }
        Some(Self::of(exercise, file))
    }

    fn of(exercise: Exercise, file: ExerciseFile) -> Self {
        let name = code::versioned_name(&exercise);
        let seed = exercise.scenario.seed;
        Self {
            name,
            file,
            exercise,
            additions: Additions::default(),
            choices: Vec::new(),
            coding: None,
            student: None,
            seed,
        }
    }

    /// Reads the key of a built-in exercise, a link or an address that holds one, or a file.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(text: &str) -> Result<Self, String> {
        let word = text.trim();
        if text.len() > TEXT_MAX {
            return Err(format!("an exercise has at most {TEXT_MAX} bytes"));
        }
        if Self::is_key(word) {
            let key = hint::short(word);
            return Self::builtin(word).ok_or_else(|| format!("there is no exercise {key:?}"));
        }
        match Self::packed_in(word) {
            Some(packed) => {
                let json = link::unpack(packed).ok().filter(|json| json.len() <= TEXT_MAX);
                Self::new(ExerciseFile::parse(&json.ok_or("the link of the exercise was cut or changed")?)?)
            }
            None => Self::new(ExerciseFile::parse(text)?),
        }
    }

    /// True when [`Self::parse`] takes a text for a key, known or not.
    #[doc(hidden)]
    pub fn is_key(text: &str) -> bool {
        !text.contains(':') && Self::packed_in(text.trim()).is_none()
    }

    /// The packed file of a link, or of an address that holds one.
    fn packed_in(word: &str) -> Option<&str> {
        let value = word.rsplit("exercise=").next()?.split(['&', '#']).next()?;
        value.strip_prefix(LINK_PREFIX).filter(|_| !word.contains('\n'))
    }

    /// True when a document is meant as an exercise, even a wrong one: no scenario has a field `scenario`.
    pub fn is_file(text: &str) -> bool {
        let has = |key: &str| text.lines().any(|line| line.trim_start_matches('\u{feff}').starts_with(key));
        has("scenario:") && ["task:", "may:", "choices:", "write:"].into_iter().any(has)
    }

    /// A teacher's own exercise, code exercise or prediction.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn new(mut file: ExerciseFile) -> Result<Self, String> {
        without_fractions(&mut file.scenario);
        let counts = [file.goals().count(), file.choices.len(), file.hints.len(), file.set.len(), file.inputs_max];
        if counts.iter().any(|count| *count > PARTS_MAX) {
            return Err(format!(
                "an exercise has at most {PARTS_MAX} goals, choices, hints, replaced values and inputs"
            ));
        }
        if file.tests.len() > PARTS_MAX {
            return Err(format!("an exercise has at most {PARTS_MAX} tests"));
        }
        if file.write.is_none()
            && (!file.tests.is_empty() || !file.start.is_empty() || file.seeds > 0 || !file.variants.is_empty())
        {
            return Err("start, seeds and tests need write: queue, balance, place, retry or autoscaler".to_owned());
        }
        if let Some(name) = file.may.iter().find(|name| !INPUTS.contains(&name.as_str())) {
            let name = hint::short(name);
            let known = INPUTS.join(", ");
            return Err(format!("may names {name:?}: expected {known}"));
        }
        let is_exercise = counts[0] > 0 && counts[1] == 0 && !file.may.is_empty() && file.inputs_max > 0;
        if !is_exercise && file.write.is_none() && (counts[0] > 0 || counts[1] < 2) {
            return Err("expected a goal with may and inputs_max, or 2 or more choices and no goal".to_owned());
        }
        let (exercise, additions) = file.to_rules(CUSTOM_KEY, builtin::SCENARIOS)?;
        let config = RunConfig::new(exercise.scenario.clone(), additions);
        let coding = file.write.map(|role| Coding::new(role, &file, &config)).transpose()?;
        let mut world = crate::start::world(&config).map_err(|problem| problem.to_string())?;
        if !world.run_some(Time::NEVER, STEPS_MAX, &mut ()) {
            return Err(format!("the run of an exercise has at most {STEPS_MAX} steps: let it end earlier"));
        }
        world.check_scripts().map_err(|problem| problem.to_string())?;
        let choices = parse_goals(&file.choices, &exercise.scenario)?;
        let whens =
            [&file.reach, &file.never, &file.end].map(|goals| goals.iter().map(|goal| &goal.when).collect::<Vec<_>>());
        let mut rules = serde_json::json!([file.scenario, file.set, file.may, file.inputs_max, whens]);
        if let Some(coding) = &coding {
            let tests = file.tests.iter().map(|it| serde_json::json!([it.metric, it.min, it.max, it.reference]));
            rules = serde_json::json!([rules, file.write, coding.seeds().len(), tests.collect::<Value>()]);
            without_fractions(&mut rules);
        }
        let guards: Vec<_> = file.tests.iter().map(|test| test.guard).collect();
        if !file.variants.is_empty() || !file.student_seeds.is_empty() || guards.contains(&true) {
            rules = serde_json::json!([rules, file.variants, file.student_seeds, guards]);
        }
        rules.sort_all_objects();
        let name = format!("{CUSTOM_KEY}-{:012x}", xxh64(rules.to_string().as_bytes(), 0) >> 16);
        let assignment = Self { name, choices, coding, additions: config.additions, ..Self::of(exercise, file) };
        if is_exercise || assignment.coding.is_some() || assignment.answer().is_some() {
            Ok(assignment)
        } else {
            Err("no choice becomes true after the moment of the question".to_owned())
        }
    }

    /// What its codes call it: `queues`, or `own-1f3a…`.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Whether it is a teacher's own.
    pub fn is_own(&self) -> bool {
        self.exercise.key == CUSTOM_KEY
    }

    /// Its scenario with all keys.
    pub fn config(&self) -> RunConfig {
        RunConfig::new(self.exercise.scenario.clone(), self.additions.clone())
    }

    /// The later keys of its scenario.
    #[doc(hidden)]
    pub fn additions(&self) -> &Additions {
        &self.additions
    }

    /// How far these inputs come.
    ///
    /// # Errors
    /// Why they are not looked at.
    pub fn grade(&self, inputs: &[Step]) -> Result<Grade, RuleViolation> {
        self.exercise.grade_with(&self.additions, inputs)
    }

    /// Its rules. Their scenario lacks the later keys: see [`Assignment::config`] and [`Assignment::grade`].
    pub fn exercise(&self) -> &Exercise {
        &self.exercise
    }

    /// Its role and its tests, if it asks for a script.
    pub fn coding(&self) -> Option<&Coding> {
        self.coding.as_ref()
    }

    /// As it is written.
    pub fn file(&self) -> &ExerciseFile {
        &self.file
    }

    /// What stands after `exercise=` in an address.
    pub fn link(&self) -> String {
        if self.is_own() {
            LINK_PREFIX.to_owned() + &link::pack(&serde_json::to_vec(&self.file).expect("a file has text keys"))
        } else {
            self.exercise.key.to_owned()
        }
    }

    /// The place of the right choice of a prediction, and when it comes true.
    pub fn answer(&self) -> Option<(usize, Time)> {
        let mut session = Session::from_config(self.config()).ok().filter(|_| !self.choices.is_empty())?;
        session.seek(self.file.at);
        match session.advance_until(session.until(), u64::MAX, &mut Watch::new(self.choices.clone())) {
            Advanced::Stopped(hit) => Some((hit.sentence, session.now())),
            _ => None,
        }
    }

    /// The same for one student: its codes carry the id, which chooses among the file's `student_seeds`. An id is cut to 100
    /// characters, and an empty one is none.
    #[must_use]
    pub fn for_student(mut self, id: &str) -> Self {
        let id: String = id.trim().chars().filter(|letter| !letter.is_control()).take(STUDENT_MAX).collect();
        self.student = Some(id).filter(|id| !id.is_empty());
        let seed =
            self.student().filter(|_| self.has_codes()).and_then(|id| code::seed_of(id, &self.file.student_seeds));
        self.exercise.scenario.seed = seed.unwrap_or(self.seed);
        self
    }

    /// The id that its codes carry.
    pub fn student(&self) -> Option<&str> {
        self.student.as_deref()
    }

    /// Its rules for a run of `scenario`, if that is its own with any student's seed.
    pub fn exercise_in(&self, scenario: &Scenario) -> Option<Exercise> {
        super::for_run(self.exercise.clone(), &self.file.student_seeds, scenario)
    }

    fn has_codes(&self) -> bool {
        self.choices.is_empty() && self.coding.is_none()
    }

    /// The completion code for inputs that solve it.
    ///
    /// # Errors
    /// How far the inputs come, when they do not solve it, or why they do not count. A code exercise has no code, and is
    /// [`Refused::Unknown`].
    pub fn code(&self, inputs: &[Step]) -> Result<String, Refused> {
        if self.coding.is_some() {
            return Err(Refused::Unknown(self.name.clone()));
        }
        code::make_code(&self.name, (&self.exercise, &self.additions), self.student(), inputs)
    }

    /// Replays a code of this exercise, or of an earlier version of a built-in one.
    ///
    /// # Errors
    /// Why it is no proof; the code of another exercise is [`Refused::Unknown`], and so is any for a prediction or a code
    /// exercise.
    pub fn verify(&self, text: &str) -> Result<Solved, Refused> {
        let rules = || (self.clone().for_student("").exercise, self.file.student_seeds.clone());
        let earlier =
            |name: &str| code::find_exercise(name).filter(|(of, _)| !self.is_own() && of.key == self.exercise.key);
        code::verify_among(text, &self.additions, |name| {
            if name == self.name { self.has_codes().then(rules) } else { earlier(name) }
        })
    }
}

/// Writes `1.0` as `1`. YAML and JSON spell whole numbers differently, and the file and the link of an exercise have one name.
fn without_fractions(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(without_fractions),
        Value::Object(fields) => fields.values_mut().for_each(without_fractions),
        _ => {
            if let Some(whole) = value.as_f64().filter(|number| value.is_f64() && *number == (*number as i64) as f64) {
                *value = (whole as i64).into();
            }
        }
    }
}
