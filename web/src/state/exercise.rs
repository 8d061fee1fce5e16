//! The exercise that a run is for, and its grade so far.

use super::draft::Draft;
use crate::{address, browser};
use std::collections::BTreeMap;
use std::rc::Rc;
use switchyard::clock::Time;
use switchyard::exercise::{self, Assignment, Exercise, Grade, RuleViolation};
use switchyard::scenario::{RunConfig, Scenario, Step};
use switchyard_picture::text::Lang;

/// Where the browser keeps codes and guesses, for the lessons' pages.
const STORAGE_KEY: &str = "learn";
/// The kind of storage key for the solution of a code exercise that this browser has seen last.
const SOLUTION_KIND: &str = "solution.v1";

/// The exercise that the run is for, and how far what was done comes.
#[derive(Clone, Debug)]
pub struct ActiveExercise {
    pub(crate) assignment: Rc<Assignment>,
    /// What was done when it was graded last.
    pub(crate) inputs: Vec<Step>,
    /// `None` as long as nothing was done.
    pub(crate) outcome: Option<Result<Grade, RuleViolation>>,
    /// There when the inputs solve it, which the run may not have shown yet.
    code: Option<String>,
    /// Whether the run has come to the moment at which it is solved.
    is_seen: bool,
}

impl PartialEq for ActiveExercise {
    fn eq(&self, other: &Self) -> bool {
        // The rest follows from these.
        Rc::ptr_eq(&self.assignment, &other.assignment) && self.inputs == other.inputs && self.is_seen == other.is_seen
    }
}

/// How a goal stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GoalStatus {
    /// Not yet.
    Open,
    /// Since this moment, where it has one.
    Reached(Option<Time>),
    /// It can no more be reached in this run.
    Missed,
}

impl ActiveExercise {
    /// An exercise, nothing done yet.
    pub fn new(assignment: Assignment) -> Self {
        Self { assignment: Rc::new(assignment), inputs: Vec::new(), outcome: None, code: None, is_seen: false }
    }

    /// The exercise of a key, a link or a file, for the student of the address.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(text: &str) -> Result<Self, String> {
        Assignment::parse(text).map(Self::for_student)
    }

    /// The same of an exercise that is read already.
    pub fn for_student(assignment: Assignment) -> Self {
        Self::new(assignment.for_student(&address::student()))
    }

    /// The exercise that takes place in this scenario: the present one, that of the address, or a built-in one.
    pub fn of_config(config: &RunConfig, present: Option<&Self>) -> Option<Self> {
        let scenario = &config.scenario;
        // The title tells an exercise from a scenario whose knob was turned to the same run.
        let is_set_in = |task: &Self| task.scenario().title == scenario.title && task.scenario().runs_like(scenario);
        let fits = |task: &Self| {
            *task.assignment.additions() == config.additions && is_set_in(task) || task.is_attempted_in(config)
        };
        let asked = || Self::parse(&address::exercise()?).ok().filter(fits);
        let builtin = || {
            Assignment::released(exercise::of_scenario(config.as_scenario()?)?).map(Self::for_student).filter(is_set_in)
        };
        present.cloned().filter(fits).or_else(asked).or_else(builtin)
    }

    /// True for the scenario of a code exercise under any script and seed.
    fn is_attempted_in(&self, RunConfig { scenario, additions, .. }: &RunConfig) -> bool {
        let attempt = self.assignment.coding().and_then(|it| Some((it, scenario.policies.script(it.role())?)));
        let own = attempt.map(|(coding, script)| coding.config(script, scenario.seed));
        own.is_some_and(|own| own.scenario.runs_like(scenario) && own.additions == *additions)
    }

    /// Where the browser keeps the student's source.
    pub fn draft_key(&self) -> String {
        self.storage_key("script")
    }

    /// Records that this browser has seen `source` as the student's solution.
    pub fn remember_solution(&self, source: &str) {
        browser::store(&self.storage_key(SOLUTION_KIND), source);
    }

    /// Makes a solution from another computer the latest draft. A solution that this browser has seen leaves later edits alone.
    pub fn adopt_solution(&self, source: &str) {
        let is_new = browser::load(&self.storage_key(SOLUTION_KIND)).as_deref() != Some(source);
        if is_new && Draft::save(&self.draft_key(), source, source) {
            self.remember_solution(source);
        }
    }

    /// Students share computers, so each id has keys of its own.
    fn storage_key(&self, kind: &str) -> String {
        let student = self.assignment.student().map(|id| format!("@{id}")).unwrap_or_default();
        format!("{kind}-{}{student}", self.assignment.name())
    }

    /// The code that this student has earned last in this browser.
    pub fn earlier_code(&self) -> Option<String> {
        browser::load(&self.storage_key("code"))
    }

    /// Keeps a code over a reload, also in a figure, whose address holds no run.
    pub fn store_code(&self, code: &str) {
        browser::store(&self.storage_key("code"), code);
    }

    /// What runs in it, in a few words.
    pub fn title(&self, lang: Lang) -> Option<&str> {
        Some(self.assignment.file().title.say(lang.tag())).filter(|title| !title.is_empty())
    }

    /// Its scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.assignment.exercise().scenario
    }

    /// True when a policy that is applied now applies from the start: where it would be too late, and in a lesson's
    /// exercise that asks for one policy. A teacher's may ask for the right moment.
    pub fn starts_over_for_policy(&self, is_at_end: bool) -> bool {
        let max = self.assignment.exercise().inputs_max;
        self.inputs.len() >= max || is_at_end || max == 1 && !self.assignment.is_own()
    }

    /// True when this is what it was graded for.
    pub fn is_graded_for(&self, inputs: &[Step]) -> bool {
        self.inputs == inputs
    }

    /// The same after these inputs.
    #[must_use]
    pub fn graded(&self, inputs: &[Step]) -> Self {
        let exercise = self.assignment.exercise();
        let outcome = (!inputs.is_empty()).then(|| self.assignment.grade(inputs));
        let solved = matches!(&outcome, Some(Ok(grade)) if grade.is_solved(exercise));
        let code = solved.then(|| self.assignment.code(inputs).ok()).flatten();
        Self { assignment: Rc::clone(&self.assignment), inputs: inputs.to_vec(), outcome, code, is_seen: false }
    }

    /// The same as solved, when the run has just shown the last goal.
    pub fn reveal_solved(&self, now: Time, over: bool) -> Option<Self> {
        let is_due = self.code.is_some() && !self.is_seen;
        let is_seen = is_due && self.goals(now, over).iter().all(|mark| matches!(mark, GoalStatus::Reached(_)));
        is_seen.then(|| Self { is_seen, ..self.clone() })
    }

    /// The completion code, when the run has shown that it is solved.
    pub fn code(&self) -> Option<&str> {
        self.code.as_deref().filter(|_| self.is_seen)
    }

    /// Leaves a completion code where the lessons look for it.
    pub fn store_for_lessons(&self, code: &str) {
        let kept = browser::load(STORAGE_KEY).and_then(|text| serde_json::from_str(&text).ok());
        let mut kept: BTreeMap<String, serde_json::Value> = kept.unwrap_or_default();
        let lesson = if self.assignment.is_own() { self.assignment.name() } else { self.assignment.exercise().key };
        kept.insert(format!("{lesson}-code"), code.into());
        browser::store(STORAGE_KEY, &serde_json::to_string(&kept).unwrap_or_default());
    }

    /// Each goal, in the order of its words: what must become true, what never may, what must hold in the end.
    pub(crate) fn goals(&self, now: Time, over: bool) -> Vec<GoalStatus> {
        let Exercise { reach, never, end, .. } = self.assignment.exercise();
        let Some(Ok(grade)) = &self.outcome else {
            return vec![GoalStatus::Open; reach.len() + never.len() + end.len()];
        };
        let solved = self.is_seen;
        let reached = (0..reach.len()).map(|place| match grade.reached.get(place) {
            Some(at) if solved || *at <= now => GoalStatus::Reached(Some(*at)),
            _ => GoalStatus::Open,
        });
        let held = (0..never.len()).map(|place| match grade.broken {
            Some((broken, at)) if broken == place && at <= now => GoalStatus::Missed,
            _ if solved || over => GoalStatus::Reached(None),
            _ => GoalStatus::Open,
        });
        let ended = grade.end.iter().map(|holds| match holds {
            true if solved || over => GoalStatus::Reached(None),
            false if over => GoalStatus::Missed,
            _ => GoalStatus::Open,
        });
        reached.chain(held).chain(ended).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::scenario::from_text;

    fn marks(task: &ActiveExercise, now: u64, over: bool) -> String {
        let sign = |mark: &GoalStatus| match mark {
            GoalStatus::Open => '-',
            GoalStatus::Reached(_) => '+',
            GoalStatus::Missed => 'x',
        };
        task.goals(Time(now * 1_000_000), over).iter().map(sign).collect()
    }

    #[test]
    pub(crate) fn goals_are_ticked_when_they_are_reached() {
        let task = ActiveExercise::new(Assignment::builtin("queues").unwrap());
        assert_eq!(marks(&task, 60, true), "---", "nothing was done");
        let late =
            task.graded(&from_text::<Vec<Step>>("[{at: 5s, pause: server}, {at: 50s, resume: server}]").unwrap());
        assert_eq!(
            [marks(&late, 12, false), marks(&late, 20, false)],
            ["---", "+--"],
            "the queue grows during the pause"
        );
        assert_eq!(marks(&late, 60, true), "+-x", "the line is too long by then");
        let done =
            task.graded(&from_text::<Vec<Step>>("[{at: 5s, pause: server}, {at: 16s, resume: server}]").unwrap());
        assert_eq!([marks(&done, 16, false), marks(&done, 59, false)], ["+--", "++-"], "nothing is told ahead");
        assert!(done.code().is_none());
        assert!(done.reveal_solved(Time(59_000_000), false).is_none());
        let done = done.reveal_solved(Time(60_000_000), true).unwrap();
        assert_eq!(marks(&done, 0, false), "+++", "what was seen stays");
        assert!(done.code().is_some_and(|code| code.starts_with("SY1.queues.")));
        assert!(!task.is_graded_for(&done.inputs));
        assert!(done != late);
    }
}
