//! What the maker's form holds, and the exercise that follows from it.
//!
//! The exercise carries its whole scenario, never a built-in one's key: a built-in scenario may be improved, and the codes of a
//! class have to hold after that.

use super::code::CodeExercise;
use super::words::fill_bilingual;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use switchyard::clock::Time;
use switchyard::exercise::{Assignment, ExerciseFile, Goal, Judge, Words};
use switchyard::scenario::{RunConfig, Scenario, Step};
use switchyard::script::Script;
use switchyard::session::Session;
use switchyard_picture::text::{Lang, Text, TranslateError as _};

/// How long a run without an end goes on after the moment at which it is taken, in microseconds.
const EXTRA_RUN_US: u64 = 60_000_000;

/// When a condition has to hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum GoalKind {
    /// At some moment, after the one before it.
    #[default]
    Reach,
    /// At no moment.
    Never,
    /// At the end.
    End,
}

/// A goal or a choice.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct GoalRow {
    /// Not used for a choice.
    pub kind: GoalKind,
    pub goal: Goal,
}

/// The run that was on the screen.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct CapturedRun {
    pub title: String,
    pub scenario: Value,
    /// What the teacher did in it.
    pub inputs: Vec<Step>,
    pub now: Time,
    pub until: Time,
}

impl CapturedRun {
    pub fn of(session: &Session, title: String) -> Self {
        let scenario = session.scenario();
        let now = session.now();
        let end = scenario.until.map(|_| session.until());
        Self {
            title,
            scenario: serde_json::to_value(session.config()).expect("scenarios have text keys and finite numbers"),
            inputs: session.inputs().to_vec(),
            now,
            until: end.unwrap_or(Time(now.0.next_multiple_of(1_000_000) + EXTRA_RUN_US)),
        }
    }

    pub fn parsed(&self) -> Option<Scenario> {
        RunConfig::parse(&self.scenario.to_string()).ok().map(|config| config.scenario)
    }

    /// The scenario's own inputs.
    pub fn scenario_inputs(&self) -> &[Value] {
        self.scenario["script"].as_array().map_or(&[], Vec::as_slice)
    }
}

/// The form. The browser keeps it as JSON; a field that is missing there has its default.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Draft {
    pub run: CapturedRun,
    pub is_prediction: bool,
    /// There for a code exercise, which is no prediction.
    pub code: Option<CodeExercise>,
    pub drops_script: bool,
    pub keeps_inputs: bool,
    pub may: Vec<String>,
    pub inputs_max: usize,
    pub goals: Vec<GoalRow>,
    pub choices: Vec<GoalRow>,
    pub title: String,
    pub task: String,
    /// One on each line.
    pub hints: String,
}

/// What the teacher should know of an exercise before handing it out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solvability {
    /// Doing nothing solves it.
    SolvedWithoutInput,
    /// This script, which has no idea in it, passes every test.
    Trivial(String),
    /// What the teacher did solves it.
    Solved,
    /// No solution is known.
    Untried,
    /// The right choice of a prediction, and when it comes true.
    Answer(usize, Time),
}

impl Draft {
    pub fn new(run: CapturedRun) -> Self {
        Self { inputs_max: run.inputs.len().max(2), run, ..Self::default() }
    }

    /// Whether nothing would be lost with it.
    pub fn is_blank(&self) -> bool {
        let texts = [&self.title, &self.task, &self.hints];
        self.code.is_none()
            && self.goals.is_empty()
            && self.choices.is_empty()
            && self.may.is_empty()
            && texts.iter().all(|it| it.is_empty())
    }

    /// The choices of a prediction, the goals of an exercise.
    pub fn goal_rows(&self) -> &[GoalRow] {
        if self.is_prediction { &self.choices } else { &self.goals }
    }

    pub fn goal_rows_mut(&mut self) -> &mut Vec<GoalRow> {
        if self.is_prediction { &mut self.choices } else { &mut self.goals }
    }

    /// The exercise, or what keeps the form from being one.
    pub fn build(&self, lang: Lang) -> Result<(Assignment, Solvability), String> {
        if let Some(code) = &self.code {
            return self.assignment_of(code, lang);
        }
        let file = self.file();
        if self.is_prediction && file.choices.len() < 2 {
            return Err(lang.translate(Text::MakeNeedsChoices).to_owned());
        }
        if !self.is_prediction && (file.goals().next().is_none() || file.may.is_empty()) {
            return Err(lang.translate(Text::MakeNeedsGoal).to_owned());
        }
        let assignment = Assignment::new(file).map_err(|detail| lang.translate_error(&detail))?;
        let exercise = assignment.exercise();
        let solves = |inputs: &[Step]| assignment.grade(inputs).is_ok_and(|grade| grade.is_solved(exercise));
        let finding = match assignment.answer() {
            Some((place, at)) => Solvability::Answer(place, at),
            None if solves(&[]) => Solvability::SolvedWithoutInput,
            None if !self.keeps_inputs && !self.run.inputs.is_empty() && solves(&self.run.inputs) => {
                Solvability::Solved
            }
            None => Solvability::Untried,
        };
        Ok((assignment, finding))
    }

    fn assignment_of(&self, code: &CodeExercise, lang: Lang) -> Result<(Assignment, Solvability), String> {
        let lacking = || lang.translate(Text::MakeNeedsTest).to_owned();
        let scenario = self.run.parsed().filter(|_| !code.bounds.is_empty()).ok_or_else(lacking)?;
        let mut file = self.base_file(Text::MakeUsualCode);
        code.fill(&mut file, &scenario);
        let assignment = Assignment::new(file).map_err(|detail| lang.translate_error(&detail))?;
        let coding = assignment.coding().ok_or_else(lacking)?;
        // A judge for each seed, so that a script is dropped at the first that it fails with.
        let judges: Vec<_> = coding.seeds().into_iter().map(|seed| Judge::new(coding, &[seed])).collect();
        let passes = |script: &Script| judges.iter().flat_map(|judge| judge.judge(script)).all(|judged| judged.passed);
        let finding = match (coding.trivial_scripts().into_iter().find(passes), scenario.policies.script(code.role)) {
            (Some(trivial), _) if trivial == coding.start() => Solvability::SolvedWithoutInput,
            (Some(trivial), _) => Solvability::Trivial(trivial.source().to_owned()),
            (None, Some(own)) if passes(own) => Solvability::Solved,
            _ => Solvability::Untried,
        };
        Ok((assignment, finding))
    }

    /// What every kind of exercise has; `usual` is the task where none was written.
    fn base_file(&self, usual: Text) -> ExerciseFile {
        let mut file = ExerciseFile::default();
        file.title = self.title.trim().into();
        file.task = if self.task.trim().is_empty() { fill_bilingual(usual, "") } else { self.task.trim().into() };
        file.scenario = self.scenario();
        if !self.is_prediction {
            file.hints = self.hints.lines().map(str::trim).filter(|hint| !hint.is_empty()).map(Words::from).collect();
        }
        file
    }

    fn file(&self) -> ExerciseFile {
        let written = || self.goal_rows().iter().filter(|line| !line.goal.when.trim().is_empty());
        let of = |kind| written().filter(|line| line.kind == kind).map(|line| line.goal.clone()).collect();
        let mut file = self.base_file(if self.is_prediction { Text::MakeUsualQuestion } else { Text::MakeUsualTask });
        if self.is_prediction {
            file.at = self.run.now;
            file.choices = written().map(|line| line.goal.clone()).collect();
        } else {
            file.may = self.may.clone();
            file.inputs_max = self.inputs_max;
            file.reach = of(GoalKind::Reach);
            file.never = of(GoalKind::Never);
            file.end = of(GoalKind::End);
        }
        file
    }

    /// A prediction is about the very run that was on the screen; an exercise may leave inputs to the student.
    fn scenario(&self) -> Value {
        let mut script =
            if self.drops_script && !self.is_prediction { Vec::new() } else { self.run.scenario_inputs().to_vec() };
        if self.keeps_inputs || self.is_prediction {
            script.extend(self.run.inputs.iter().map(|step| json!(step)));
        }
        let mut fields = self.run.scenario.as_object().cloned().unwrap_or_default();
        // Both are about the run as it was, and may give the answer away.
        fields.retain(|key, _| key != "expect" && key != "summary");
        fields.insert("script".to_owned(), script.into());
        fields.insert("until".to_owned(), json!(self.run.until));
        fields.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::builtin;
    use switchyard::scenario::{Input, from_text, to_yaml};

    fn line(when: &str) -> GoalRow {
        GoalRow { kind: GoalKind::Reach, goal: Goal::new(when, "") }
    }

    fn leader_crash(at: Time) -> Session {
        let mut session = Session::new(builtin::scenario("leader-crash").unwrap()).unwrap();
        session.seek(at);
        session
    }

    fn without_leader(session: &Session) -> Draft {
        let goals = vec![line("no leader and control.offices >= 1"), line("exactly 1 leader")];
        Draft { goals, may: vec!["crash".to_owned()], ..Draft::new(CapturedRun::of(session, String::new())) }
    }

    #[test]
    fn the_teacher_is_told_who_solves_it() {
        let finding = |draft: &Draft| draft.build(Lang::En).unwrap().1;
        let mut session = leader_crash(Time(3_000_000));
        let scripted = without_leader(&session);
        assert_eq!(finding(&scripted), Solvability::SolvedWithoutInput, "the script crashes the leader");
        assert_eq!(finding(&Draft { drops_script: true, ..scripted }), Solvability::Untried);
        session.act(Input::Crash("n3".to_owned())).unwrap();
        let acted = Draft { drops_script: true, ..without_leader(&session) };
        assert_eq!(finding(&acted), Solvability::Solved);
        assert_eq!(finding(&Draft { keeps_inputs: true, ..acted }), Solvability::SolvedWithoutInput);
    }

    #[test]
    fn form_link_and_file_hold_the_same_exercise() {
        let draft = Draft { hints: "a: b\n\n第二".to_owned(), ..without_leader(&leader_crash(Time::ZERO)) };
        assert_eq!(from_text::<Draft>(&serde_json::to_string(&draft).unwrap()).unwrap(), draft);
        let (made, _) = draft.build(Lang::En).unwrap();
        let yaml = to_yaml(made.file());
        assert!(Assignment::is_file(&yaml), "{yaml}");
        assert!(made.file().hints.len() == 2, "{yaml}");
        for text in [made.link(), yaml] {
            let read = Assignment::parse(&text).unwrap();
            assert_eq!(read.name(), made.name());
            assert_eq!(read.file(), made.file());
        }
    }

    #[test]
    fn the_moment_of_a_prediction_decides_its_answer() {
        let answer = |seconds: u64| {
            let run = CapturedRun::of(&leader_crash(Time(seconds * 1_000_000)), String::new());
            let choices = vec![line("n2 is down"), line("n3 is down")];
            Draft { is_prediction: true, choices, ..Draft::new(run) }.build(Lang::En).map(|(_, finding)| finding)
        };
        assert_eq!(answer(3), Ok(Solvability::Answer(1, Time(6_000_000))));
        assert_eq!(answer(12), Ok(Solvability::Answer(0, Time(16_000_000))));
        assert!(answer(25).unwrap_err().contains("no choice becomes true"));
    }

    #[test]
    fn a_code_exercise_is_tried_with_the_teachers_script_and_does_not_hold_it() {
        switchyard_script::install();
        let role = switchyard::script::Role::Queue;
        let made = |key: &str, max: f64| {
            let script = Script::new(&format!("fn key(task, now) {{ {key} }}"));
            let session =
                Session::new(switchyard_picture::script::sample_scenario(role).0.scripted(role, script)).unwrap();
            let mut code = CodeExercise::new(role);
            code.bounds[0].max = max;
            Draft { code: Some(code), ..Draft::new(CapturedRun::of(&session, String::new())) }.build(Lang::En).unwrap()
        };
        let (assignment, finding) = made("task.work", 1.0);
        assert_eq!(
            [finding, made("1", 1.0).1, made("1", 2.0).1],
            [Solvability::Solved, Solvability::Untried, Solvability::SolvedWithoutInput]
        );
        let yaml = to_yaml(assignment.file());
        assert!(!yaml.contains("task.work"), "{yaml}");
        assert!(yaml.contains("at most 1 × that of “Shortest job first”"), "{yaml}");
        assert_eq!(Assignment::parse(&assignment.link()).unwrap().file(), assignment.file());
    }

    #[test]
    fn a_script_with_no_idea_that_passes_is_named() {
        switchyard_script::install();
        let role = switchyard::script::Role::Queue;
        let mut code = CodeExercise { start: "fn key(task, now) { -task.work }".to_owned(), ..CodeExercise::new(role) };
        code.bounds[0].rival = Some(0);
        code.bounds[0].max = 1.0;
        let run =
            CapturedRun::of(&Session::new(switchyard_picture::script::sample_scenario(role).0).unwrap(), String::new());
        let (_, finding) = Draft { code: Some(code), ..Draft::new(run) }.build(Lang::En).unwrap();
        assert_eq!(finding, Solvability::Trivial("fn key(task, now) { 0 }".to_owned()));
    }

    #[test]
    fn a_wrong_condition_is_named() {
        let draft = Draft { goals: vec![line("n9 leads")], ..without_leader(&leader_crash(Time::ZERO)) };
        assert!(draft.build(Lang::En).unwrap_err().contains("there is no node \"n9\""));
    }
}
