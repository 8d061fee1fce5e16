//! Describes how a queue discipline orders tasks: its rule, and the sort key that it compares.

use crate::numbers::{format_script_score, format_trimmed};
use crate::pictures::gantt_helpers::duration_label;
use crate::text::{Lang, Text};
use switchyard_api::clock::{Duration, LONGEST_MICROS};
use switchyard_api::policy::{Family, ScoreUnit, Value};
use switchyard_api::queue::{Queue, level_of_key};
use switchyard_api::script;
use switchyard_api::view::{PolicyView, TaskView, View};

#[derive(Clone, Copy)]
pub struct QueueOrder {
    /// The description of which task runs first.
    pub rule: Text,
    /// The name of the sort key.
    pub key_name: Text,
    /// The quantity that the sort key represents.
    pub measure: ScoreUnit,
    /// Whether the sort key is the negation of the number in the scenario.
    is_negated: bool,
}

impl QueueOrder {
    pub fn from_view(view: &View) -> Self {
        let key = view.queue_policy.key;
        let measure = Queue::entry_of(key).map_or(ScoreUnit::Time, |entry| entry.measure);
        let is_set = |flag| policy_param(&view.queue_policy, flag) == Some(&Value::Flag(true));
        let is_negated = is_set("larger_first");
        let is_lrtf = policy_param(&view.queue_policy, "preempt_every")
            .is_some_and(|interval| *interval != Value::Duration(Duration::ZERO));

        let (rule, key_name) = match (key, measure) {
            (script::KEY, _) => (Text::ScriptOrder, Text::ScriptKey),
            ("edf", _) => (Text::QueueByDeadline, Text::QueueKeyDeadline),
            ("rate_monotonic", _) => (Text::QueueByPeriod, Text::QueueKeyPeriod),
            ("round_robin", _) => (Text::QueueByTurn, Text::QueueKeyJoined),
            ("processor_sharing", _) => (Text::QueueBySharing, Text::QueueKeyArrived),
            _ if is_set("next_burst") => (Text::QueueByBurst, Text::PracticeNextBurst),
            _ if is_negated => (Text::JobsLargerFirst, Text::ScorePriority),
            _ if is_lrtf => (Text::QueueByMostRemaining, Text::QueueKeyRemaining),
            ("srtf", _) => (Text::QueueByRemaining, Text::QueueKeyRemaining),
            (_, ScoreUnit::Duration) if view.predict_policy.key != "exact" => {
                (Text::QueueByEstimate, Text::QueueKeyEstimate)
            }
            (_, ScoreUnit::Duration) => (Text::QueueByShortest, Text::QueueKeyLength),
            (_, ScoreUnit::Longest) => (Text::QueueByLongest, Text::QueueKeyLength),
            (_, ScoreUnit::Laxity) => (Text::QueueByLaxity, Text::QueueKeyLaxity),
            // The task's length divided by its weight.
            (_, ScoreUnit::PerWeight) => (Text::QueueByPerWeight, Text::QueueKeyPerWeight),
            (_, ScoreUnit::Priority) => (Text::QueueByPriority, Text::ScorePriority),
            (_, ScoreUnit::Level) => (Text::QueueByLevel, Text::QueueKeyJoined),
            (_, ScoreUnit::Share) => (Text::QueueByLottery, Text::ScoreShare),
            (_, ScoreUnit::ResponseRatio) => (Text::QueueByRatio, Text::ScoreResponseRatio),
            (_, ScoreUnit::VirtualTime) => (Text::QueueByVirtualTime, Text::QueueKeyVirtualTime),
            // The pass value of stride scheduling.
            (_, ScoreUnit::Pass) => (Text::QueueByPass, Text::ScorePass),
            (_, ScoreUnit::Wait) => (Text::QueueByNewest, Text::QueueKeyWaited),
            (_, ScoreUnit::Time) => (Text::QueueByArrival, Text::QueueKeyArrived),
            _ => (Text::QueueByScore, Text::ScoreRatio),
        };
        Self { rule, key_name, measure, is_negated }
    }

    /// Returns whether the key only reflects a position in the queue, which a task loses when it
    /// runs.
    pub fn is_positional(self) -> bool {
        matches!(self.key_name, Text::QueueKeyJoined | Text::QueueKeyArrived | Text::QueueKeyWaited)
    }

    /// Formats a task's sort key with its unit. For a multilevel queue, returns the time at which
    /// the task joined its level.
    pub fn format_key(self, task: &TaskView, key: i64) -> String {
        let magnitude = Duration(key.unsigned_abs());
        match self.measure {
            _ if self.key_name == Text::ScriptKey => format_script_score(key),
            _ if self.is_negated => key.saturating_neg().to_string(),
            ScoreUnit::Level => duration_label(Duration(task.since.0)),
            _ if magnitude.0 >= LONGEST_MICROS => "∞".to_owned(),
            ScoreUnit::Laxity if key < 0 => format!("−{}", duration_label(magnitude)),
            ScoreUnit::PerWeight => duration_label(Duration(magnitude.0 / 1_000)),
            ScoreUnit::VirtualTime if magnitude.0 < 10_000_000 => {
                format!("{} ms", magnitude.0 / 1_000)
            }
            ScoreUnit::Share => magnitude.0.to_string(),
            ScoreUnit::Priority | ScoreUnit::Pass => key.to_string(),
            ScoreUnit::ResponseRatio | ScoreUnit::Ratio => {
                format_trimmed(magnitude.0 as f64 / 1_000.0, 2)
            }
            _ => duration_label(magnitude),
        }
    }

    pub fn key_label(self, lang: Lang, value: &str) -> String {
        format!("{} {value}", lang.translate(self.key_name))
    }

    /// Returns the level encoded in `key`. The highest level is 0, which is also the result for a
    /// discipline without levels.
    pub fn level(self, key: i64) -> usize {
        if self.measure == ScoreUnit::Level { level_of_key(key).max(0) as usize } else { 0 }
    }
}

/// Returns the value of the policy parameter `name`.
pub fn policy_param<'a>(policy: &'a PolicyView, name: &str) -> Option<&'a Value> {
    policy.params.iter().find(|(key, _)| *key == name).map(|(_, value)| value)
}

/// Returns the time slice of `level`, computed from a feedback queue's parameters.
pub fn slice_of_level(policy: &PolicyView, level: usize) -> Option<Duration> {
    match (policy_param(policy, "quantum")?, policy_param(policy, "growth")) {
        (Value::Durations(per_level), _) => per_level.get(level).or(per_level.last()).copied(),
        (Value::Duration(first), Some(Value::Integer(growth))) => Some(Duration(
            first
                .0
                .saturating_mul((*growth as u64).saturating_pow(level as u32))
                .min(LONGEST_MICROS),
        )),
        _ => None,
    }
}
