//! The exercise that a run is for, and its grade so far.

use crate::browser;
use std::collections::BTreeMap;
use std::rc::Rc;
use switchyard::clock::Time;
use switchyard::exercise::{self, Exercise, Foul, Grade};
use switchyard::scenario::{Scenario, Step};
use switchyard_picture::text::Lang;
use switchyard_picture::wording::exercise::of;

/// Where the browser keeps codes and guesses, for the lessons' pages.
const KEPT: &str = "learn";

/// The exercise that the run is for, and how far what was done comes.
#[derive(Clone, Debug)]
pub struct Task {
    pub(crate) exercise: Rc<Exercise>,
    /// What was done when it was graded last.
    pub(crate) inputs: Vec<Step>,
    /// `None` as long as nothing was done.
    pub(crate) outcome: Option<Result<Grade, Foul>>,
    /// There when it is solved.
    code: Option<String>,
}

impl PartialEq for Task {
    fn eq(&self, other: &Self) -> bool {
        // The rest follows from these.
        self.exercise.key == other.exercise.key && self.inputs == other.inputs
    }
}

/// How a goal stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// Not yet.
    Open,
    /// Since this moment, where it has one.
    Reached(Option<Time>),
    /// It can no more be reached in this run.
    Missed,
}

impl Task {
    /// An exercise, nothing done yet.
    #[must_use]
    pub fn new(exercise: Exercise) -> Self {
        Self { exercise: Rc::new(exercise), inputs: Vec::new(), outcome: None, code: None }
    }

    /// The exercise with this key.
    #[must_use]
    pub fn of_key(key: &str) -> Option<Self> {
        exercise::exercise(key).map(Self::new)
    }

    /// The exercise that takes place in this scenario.
    #[must_use]
    #[inline(never)]
    pub fn of_scenario(scenario: &Scenario) -> Option<Self> {
        exercise::of_scenario(scenario).map(Self::new)
    }

    /// What runs in it, in a few words.
    #[must_use]
    pub fn title(&self, lang: Lang) -> Option<&'static str> {
        of(self.exercise.key).map(|words| words.title(lang))
    }

    /// Its scenario.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.exercise.scenario
    }

    /// True when this is what it was graded for.
    #[must_use]
    pub fn knows(&self, inputs: &[Step]) -> bool {
        self.inputs == inputs
    }

    /// The same after these inputs.
    #[must_use]
    #[inline(never)]
    pub fn graded(&self, inputs: &[Step]) -> Self {
        let outcome = (!inputs.is_empty()).then(|| self.exercise.grade(inputs));
        let solved = matches!(&outcome, Some(Ok(grade)) if grade.is_solved(&self.exercise));
        let code = solved.then(|| exercise::code(&self.exercise, inputs).ok()).flatten();
        Self { exercise: Rc::clone(&self.exercise), inputs: inputs.to_vec(), outcome, code }
    }

    /// The completion code, when it is solved.
    #[must_use]
    pub fn code(&self) -> Option<&str> {
        self.code.as_deref()
    }

    /// Leaves the code where the lessons look for it.
    pub fn keep(&self) {
        let Some(code) = &self.code else { return };
        let kept = browser::stored(KEPT).and_then(|text| serde_json::from_str(&text).ok());
        let mut kept: BTreeMap<String, serde_json::Value> = kept.unwrap_or_default();
        kept.insert(format!("{}-code", self.exercise.key), code.as_str().into());
        browser::store(KEPT, &serde_json::to_string(&kept).unwrap_or_default());
    }

    /// Each goal, in the order of its words: what must become true, what never may, what must hold in the end.
    pub(crate) fn goals(&self, now: Time, over: bool) -> Vec<Mark> {
        let Exercise { reach, never, end, .. } = &*self.exercise;
        let Some(Ok(grade)) = &self.outcome else { return vec![Mark::Open; reach.len() + never.len() + end.len()] };
        let solved = self.code.is_some();
        let reached = (0..reach.len()).map(|place| match grade.reached.get(place) {
            Some(at) if solved || *at <= now => Mark::Reached(Some(*at)),
            _ => Mark::Open,
        });
        let held = (0..never.len()).map(|place| match grade.broken {
            Some((broken, at)) if broken == place && at <= now => Mark::Missed,
            _ if solved || over => Mark::Reached(None),
            _ => Mark::Open,
        });
        let ended = grade.end.iter().map(|holds| match holds {
            true if solved || over => Mark::Reached(None),
            false if over => Mark::Missed,
            _ => Mark::Open,
        });
        reached.chain(held).chain(ended).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::scenario::from_text;

    fn marks(task: &Task, now: u64, over: bool) -> String {
        let sign = |mark: &Mark| match mark {
            Mark::Open => '-',
            Mark::Reached(_) => '+',
            Mark::Missed => 'x',
        };
        task.goals(Time(now * 1_000_000), over).iter().map(sign).collect()
    }

    #[test]
    pub(crate) fn goals_are_ticked_when_they_are_reached() {
        let task = Task::of_key("queues").unwrap();
        assert_eq!(marks(&task, 60, true), "---", "nothing was done");
        let late =
            task.graded(&from_text::<Vec<Step>>("[{at: 5s, pause: server}, {at: 50s, resume: server}]").unwrap());
        assert_eq!([marks(&late, 45, false), marks(&late, 52, false)], ["---", "+--"]);
        assert_eq!(marks(&late, 60, true), "+-x", "the line is too long by then");
        let done =
            task.graded(&from_text::<Vec<Step>>("[{at: 5s, pause: server}, {at: 16s, resume: server}]").unwrap());
        assert_eq!(marks(&done, 16, false), "+++", "what follows leads there");
        assert!(done.code().is_some_and(|code| code.starts_with("SY1.queues.")));
        assert!(!task.knows(&done.inputs) && done != late);
    }
}
