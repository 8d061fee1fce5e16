//! Two-phase commit and single-decree Paxos as the textbooks have them: small enough for every order to be visited.

use super::Exploration;
use super::report::exploration;
use serde::{Deserialize, Serialize};
use switchyard_diagram::{Mark, Message, Recording, Scale, Severity, Text, ViolatedProperty, text};
use switchyard_explore::two_phase_commit::{self, TwoPhaseCommit};
use switchyard_explore::{Describe, Description, Expect, Limits, Progress, explore, paxos};
use switchyard_scenario::Problem;
use switchyard_scenario::is_default;

const STEPS_MAX: usize = 200;

/// A model with its settings, and the steps that it takes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "snake_case")]
pub enum Textbook {
    /// Gray and Lamport's.
    TwoPhaseCommit {
        /// How many resource managers there are.
        managers: u8,
        /// States that differ only in the managers' names count as one.
        #[serde(default, skip_serializing_if = "is_default")]
        symmetry: bool,
        /// The coordinator does not wait for every vote.
        #[serde(default, skip_serializing_if = "is_default")]
        hasty: bool,
        /// What happens.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        steps: Vec<String>,
    },
    /// Three servers, and clients that each write and then read.
    Paxos {
        /// How many clients there are.
        clients: u8,
        /// A leader proposes its own value, whatever the promises report.
        #[serde(default, skip_serializing_if = "is_default")]
        own_value: bool,
        /// What happens.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        steps: Vec<String>,
    },
}

/// Does the same with the model and the steps of either.
macro_rules! with_model {
    ($textbook:expr, |$model:ident, $steps:ident| $work:expr) => {
        match *$textbook {
            Textbook::TwoPhaseCommit { managers, symmetry, hasty, steps: ref $steps } => {
                let $model = &TwoPhaseCommit { managers, symmetry, hasty };
                $work
            }
            Textbook::Paxos { clients, own_value, steps: ref $steps } => {
                let $model = &paxos::Paxos { clients, own_value };
                $work
            }
        }
    };
}

impl Textbook {
    pub(super) fn check(&self) -> Result<(), Problem> {
        let (key, size, count, most, steps) = match self {
            Self::TwoPhaseCommit { managers, steps, .. } => {
                ("two_phase_commit", "managers", *managers, two_phase_commit::MANAGERS_MAX, steps)
            }
            Self::Paxos { clients, steps, .. } => ("paxos", "clients", *clients, paxos::CLIENTS_MAX, steps),
        };
        let wrong = |path: &str, message| Err(Problem { path: format!("model.{key}.{path}"), message });
        if !(1..=most).contains(&count) {
            wrong(size, format!("expected 1 to {most}"))
        } else if steps.len() > STEPS_MAX {
            wrong("steps", format!("expected at most {STEPS_MAX}"))
        } else {
            Ok(())
        }
    }

    pub(super) fn recording(&self) -> Recording {
        with_model!(self, |model, steps| record(model, steps))
    }

    /// `written` makes a file of this model with other steps.
    pub(super) fn explore(
        &self,
        limits: &Limits,
        progress: &mut dyn FnMut(Progress) -> bool,
        written: impl Fn(Self) -> String,
    ) -> Exploration {
        let with_steps = |path| {
            let mut other = self.clone();
            let (Self::TwoPhaseCommit { steps, .. } | Self::Paxos { steps, .. }) = &mut other;
            *steps = path;
            written(other)
        };
        with_model!(self, |model, _steps| {
            let report = explore(model, limits, progress);
            let names = report.findings.iter().map(|finding| name(finding.property.name)).collect();
            exploration(report, names, |path| with_steps(step_labels(model, &path)))
        })
    }
}

fn name(property: &str) -> Text {
    match property {
        "consistent" => text!("no manager commits while another aborts", "不会有的提交、有的中止"),
        "all_commit" => text!("all managers commit", "所有参与者都提交"),
        "all_abort" => text!("all managers abort", "所有参与者都中止"),
        "linearizable" => text!("the answers are linearizable", "答复满足线性一致性"),
        "value_chosen" => text!("a value is chosen and read", "有值被选定并读出"),
        other => Text::untranslated(other.replace('_', " ")),
    }
}

fn step_labels<M: Describe>(model: &M, path: &[M::Step]) -> Vec<String> {
    let mut state = model.start();
    let word = |step| {
        let words = model.tell(&state, step).words;
        state = model.next(&state, step).expect("the steps of a path can be taken");
        words
    };
    path.iter().map(word).collect()
}

fn record<M: Describe>(model: &M, steps: &[String]) -> Recording {
    let first = |(from, to, label)| Message { from, to, sent: 0, arrived: None, label };
    let messages = model.sent_at_start().into_iter().map(first).collect();
    let mut recording = Recording { scale: Scale::Steps, lanes: model.lanes(), messages, ..Recording::default() };
    let mut state = model.start();
    let properties = model.properties();
    for (at, words) in (1..).zip(steps) {
        let mut open = Vec::new();
        model.steps(&state, &mut open);
        let mut told = open.iter().map(|step| (model.tell(&state, step), step));
        let step = told.find(|(telling, _)| telling.words == *words);
        let Some((telling, next)) = step.and_then(|(telling, step)| Some((telling, model.next(&state, step)?))) else {
            recording.facts.push(text!("Step {at} cannot be taken: {words}.", "第 {at} 步无法执行：{words}。"));
            continue;
        };
        state = next;
        draw(&mut recording, telling, at);
        let mut always = properties.iter().enumerate().filter(|(_, property)| property.expect == Expect::Always);
        if let Some((_, property)) = always.find(|(place, _)| !model.holds(*place, &state)) {
            let Text { en, zh } = name(property.name);
            let text =
                text!("Safety violated at step {at}: expected that {en}.", "安全性在第 {at} 步被违反：本应{zh}。");
            recording.broken = Some(ViolatedProperty { promise: property.name, at, text });
            break;
        }
    }
    recording
}

fn draw(recording: &mut Recording, Description { lane, received, sent, becomes, .. }: Description, at: i64) {
    if let Some((from, label)) = received {
        let mut same = recording.messages.iter_mut().filter(|it| (it.from, it.to, &it.label) == (from, lane, &label));
        if let Some(message) = same.find(|message| message.arrived.is_none()) {
            message.arrived = Some(at);
        }
    }
    let message = |(to, label)| Message { from: lane, to, sent: at, arrived: None, label };
    recording.messages.extend(sent.into_iter().map(message));
    recording.marks.extend(becomes.map(|(en, zh)| Mark { lane, at, text: Text { en, zh }, tone: Severity::Plain }));
}
