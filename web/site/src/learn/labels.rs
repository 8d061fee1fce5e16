//! The translated labels of the lessons' figures, questions and exercises.

use switchyard_view::text::Lang;

/// A fixed label used in figures, questions and exercises.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UiText {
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
