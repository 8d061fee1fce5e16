//! Textbook models of two-phase commit and single-decree Paxos, small enough to explore every
//! interleaving.

use super::Exploration;
use super::report::exploration_from_report;
use serde::{Deserialize, Serialize};
use switchyard_diagram::{
    Mark, Message, Recording, Severity, Text, TimeScale, ViolatedProperty, text,
};
use switchyard_explore::two_phase_commit::{self, TwoPhaseCommit};
use switchyard_explore::{
    Describe, Expect, Progress, SearchLimits, StepDescription, explore, paxos,
};
use switchyard_scenario::Problem;
use switchyard_scenario::is_default;

const STEPS_MAX: usize = 200;

/// A model with its settings, and the steps that it takes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "snake_case")]
pub enum TextbookModel {
    /// Two-phase commit as specified by Gray and Lamport.
    TwoPhaseCommit {
        /// The number of resource managers.
        managers: u8,
        /// Whether states that differ only in the managers' names count as one.
        #[serde(default, skip_serializing_if = "is_default")]
        symmetry: bool,
        /// Whether the coordinator may commit without waiting for every vote.
        #[serde(default, skip_serializing_if = "is_default")]
        hasty: bool,
        /// The steps to replay.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        steps: Vec<String>,
    },
    /// Paxos with three servers, and clients that each write and then read.
    Paxos {
        /// The number of clients.
        clients: u8,
        /// Whether a leader proposes its own value, whatever the promises report.
        #[serde(default, skip_serializing_if = "is_default")]
        own_value: bool,
        /// The steps to replay.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        steps: Vec<String>,
    },
}

/// Evaluates `$work` with the concrete model and the steps of either `TextbookModel` variant.
macro_rules! with_model {
    ($textbook:expr, |$model:ident, $steps:ident| $work:expr) => {
        match *$textbook {
            TextbookModel::TwoPhaseCommit { managers, symmetry, hasty, steps: ref $steps } => {
                let $model = &TwoPhaseCommit { managers, symmetry, hasty };
                $work
            }
            TextbookModel::Paxos { clients, own_value, steps: ref $steps } => {
                let $model = &paxos::Paxos { clients, own_value };
                $work
            }
        }
    };
}

impl TextbookModel {
    pub(super) fn check(&self) -> Result<(), Problem> {
        let (key, count_key, count, max, steps) = match self {
            Self::TwoPhaseCommit { managers, steps, .. } => {
                ("two_phase_commit", "managers", *managers, two_phase_commit::MANAGERS_MAX, steps)
            }
            Self::Paxos { clients, steps, .. } => {
                ("paxos", "clients", *clients, paxos::CLIENTS_MAX, steps)
            }
        };
        let invalid = |path: &str, message| {
            Err(Problem {
                path: format!("model.{key}.{path}"),
                message: switchyard_text::Message::verbatim(message),
            })
        };
        if !(1..=max).contains(&count) {
            invalid(count_key, format!("expected 1 to {max}"))
        } else if steps.len() > STEPS_MAX {
            invalid("steps", format!("expected at most {STEPS_MAX}"))
        } else {
            Ok(())
        }
    }

    pub(super) fn recording(&self) -> Recording {
        with_model!(self, |model, steps| record(model, steps))
    }

    /// Explores the model's states. `to_yaml` serialises a copy of the model whose steps are a path
    /// that was found.
    pub(super) fn explore(
        &self,
        limits: &SearchLimits,
        progress: &mut dyn FnMut(Progress) -> bool,
        to_yaml: impl Fn(Self) -> String,
    ) -> Exploration {
        let with_steps = |path| {
            let mut other = self.clone();
            let (Self::TwoPhaseCommit { steps, .. } | Self::Paxos { steps, .. }) = &mut other;
            *steps = path;
            to_yaml(other)
        };
        with_model!(self, |model, _steps| {
            let report = explore(model, limits, progress);
            let names = report
                .findings
                .iter()
                .map(|finding| property_label(finding.property.name))
                .collect();
            exploration_from_report(report, names, |path| with_steps(step_labels(model, &path)))
        })
    }
}

fn property_label(property: &str) -> Text {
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
    let take_step = |step| {
        let description = model.tell(&state, step);
        let label = description.words;
        state = model.next(&state, step).expect("the steps of a path can be taken");
        label
    };
    path.iter().map(take_step).collect()
}

/// Replays the steps with the given labels and records them as a sequence diagram, with one column
/// per node. Stops at the first violated safety property.
fn record<M: Describe>(model: &M, steps: &[String]) -> Recording {
    let initial_message = |(from, to, label)| Message { from, to, sent: 0, arrived: None, label };
    let messages = model.sent_at_start().into_iter().map(initial_message).collect();
    let mut recording = Recording {
        scale: TimeScale::Steps,
        lanes: model.lanes(),
        messages,
        ..Recording::default()
    };

    let mut state = model.start();
    let properties = model.properties();
    for (at, label) in (1..).zip(steps) {
        let mut enabled = Vec::new();
        model.steps(&state, &mut enabled);
        let mut described = enabled.iter().map(|step| (model.tell(&state, step), step));
        let step = described.find(|(description, _)| description.words == *label);
        let Some((description, next)) =
            step.and_then(|(description, step)| Some((description, model.next(&state, step)?)))
        else {
            recording.facts.push(text!(
                "Step {at} cannot be taken: {label}.",
                "第 {at} 步无法执行：{label}。"
            ));
            continue;
        };
        state = next;
        record_step(&mut recording, description, at);

        let mut always =
            properties.iter().enumerate().filter(|(_, property)| property.expect == Expect::Always);
        if let Some((_, property)) = always.find(|(index, _)| !model.holds(*index, &state)) {
            let Text { en, zh } = property_label(property.name);
            let text = text!(
                "Safety violated at step {at}: expected that {en}.",
                "安全性在第 {at} 步被违反：本应{zh}。"
            );
            recording.violated = Some(ViolatedProperty { promise: property.name, at, text });
            break;
        }
    }
    recording
}

fn record_step(
    recording: &mut Recording,
    StepDescription { lane: participant, received, sent, becomes: change, .. }: StepDescription,
    at: i64,
) {
    if let Some((from, label)) = received {
        let mut matching = recording.messages.iter_mut().filter(|message| {
            (message.from, message.to, &message.label) == (from, participant, &label)
        });
        if let Some(message) = matching.find(|message| message.arrived.is_none()) {
            message.arrived = Some(at);
        }
    }
    let message = |(to, label)| Message { from: participant, to, sent: at, arrived: None, label };
    recording.messages.extend(sent.into_iter().map(message));
    recording.marks.extend(change.map(|(en, zh)| Mark {
        lane: participant,
        at,
        text: Text { en, zh },
        severity: Severity::Plain,
    }));
}
