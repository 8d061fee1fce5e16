//! The translated labels of the lessons' figures, questions and exercises, and the display names of
//! parameter values.

use super::marker::format_value;
use super::run_cache::parse_time;
use switchyard_api::balance::Balance;
use switchyard_api::place::Place;
use switchyard_api::policy::Family;
use switchyard_api::queue::Queue;
use switchyard_view::text::{Lang, policy_name};

/// A fixed label used in figures, questions and exercises.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UiText {
    /// The legend of a figure's parameter control.
    ParameterLegend,
    /// The label before the step numbers.
    Step,
    /// The link below a figure.
    OpenInPlayground,
    /// The heading of the list of recent events.
    Transcript,
    /// The heading of a question.
    Predict,
    /// The control that reveals the answer.
    Reveal,
    /// The button that reveals the text after a question without showing the answer.
    Skip,
    /// The label before the correct choice.
    Answer,
    /// The heading of an answer's explanation.
    ExplanationHeading,
    /// The heading of an exercise.
    Exercise,
    /// The label before a completion code, which proves that an exercise was solved.
    CompletionCode,
    /// The link to a section that is now in another lesson.
    Moved,
}

impl UiText {
    /// Returns the label in `lang`.
    pub fn translate(self, lang: Lang) -> &'static str {
        let (english, chinese) = match self {
            Self::ParameterLegend => ("Try", "试一试"),
            Self::Step => ("Step", "步骤"),
            Self::OpenInPlayground => ("Open in Switchyard", "在 Switchyard 中打开"),
            Self::Transcript => ("What happened last", "刚刚发生的事"),
            Self::Predict => ("Predict", "先猜一猜"),
            Self::Reveal => ("Continue", "继续运行"),
            Self::Skip => ("Skip it and read on", "跳过，继续阅读"),
            Self::Answer => ("Answer:", "答案："),
            Self::ExplanationHeading => ("The events that led to this", "导致这一结果的事件"),
            Self::Exercise => ("Exercise", "练习"),
            Self::CompletionCode => ("Solved. Your completion code:", "完成了。你的完成码："),
            Self::Moved => (
                "This section is now in another lesson. Read it there.",
                "这一节已移到另一课，点此前往。",
            ),
        };
        if lang == Lang::Zh { chinese } else { english }
    }
}

/// Returns the display name of `value` for the scenario setting at `path`.
pub fn setting_value_label(path: &str, value: &str, lang: Lang) -> String {
    let key = value.trim_start_matches('{').split([':', '}']).next().unwrap_or_default().trim();
    let to_owned = |found: Option<&'static str>| found.map(str::to_owned);
    let named = match path {
        "policies.queue" => to_owned(
            Queue::TABLE
                .iter()
                .find(|entry| entry.key == key)
                .map(|entry| policy_name::<Queue>(lang, entry)),
        ),
        "policies.balance" => to_owned(
            Balance::TABLE
                .iter()
                .find(|entry| entry.key == key)
                .map(|entry| policy_name::<Balance>(lang, entry)),
        ),
        "policies.place" => to_owned(
            Place::TABLE
                .iter()
                .find(|entry| entry.key == key)
                .map(|entry| policy_name::<Place>(lang, entry)),
        ),
        _ if value.ends_with('s') => {
            parse_time(value).and_then(|at| format_value(at.as_secs_f64(), "s", lang)).ok()
        }
        _ => None,
    };
    named.unwrap_or_else(|| value.to_owned())
}
