//! A decision in words: its rule, and the numbers that it compared.

use super::sentence;
use crate::frame::Frame;
use crate::numbers::{format_duration, format_script_score, format_time, format_trimmed};
use crate::text::{Lang, Text, policy_name};
use switchyard::balance::Balance;
use switchyard::clock::{Duration, Time};
use switchyard::ids::Seq;
use switchyard::place::Place;
use switchyard::policy::{Family, Measure};
use switchyard::queue::{Queue, level_of};
use switchyard::script;
use switchyard::trace::{CandidateId, DecisionReason, Event, EventKind, Rule, Verdict};

/// The most candidates that are told in a line.
const BRIEF_CANDIDATES_MAX: usize = 4;

/// The decision in an event, if it holds one.
pub fn decision_reason(kind: &EventKind) -> Option<DecisionReason> {
    match kind {
        EventKind::TaskAssigned { why, .. }
        | EventKind::TaskStarted { why, .. }
        | EventKind::TaskPreempted { why, .. }
        | EventKind::ContainerPlaced { why, .. }
        | EventKind::ContainerUnplaced { why, .. } => Some(*why),
        _ => None,
    }
}

/// The decision of the event `seq` in two lines: what was decided, and the rule with what it compared.
pub fn brief_explanation(frame: &Frame, lang: Lang, seq: Seq) -> Option<(String, String)> {
    let session = frame.session();
    let event = session.trace().get(seq)?;
    let why = decision_reason(&event.kind)?;
    let rule = RuleText::of(lang, why.rule);
    let weighed = session.trace().candidates(seq).filter(|it| matches!(it.verdict, Verdict::Chosen | Verdict::Passed));
    let compared = weighed.take(BRIEF_CANDIDATES_MAX).filter_map(|candidate| {
        let sign = if candidate.verdict == Verdict::Chosen { " ✓" } else { "" };
        let name = candidate_name(frame, lang, candidate.who);
        Some(format!("{name} {}{sign}", rule.score_kind?.format(candidate.score)))
    });
    let compared = compared.collect::<Vec<_>>().join(" · ");
    let parts = [format!("{}{}", rule.name, among_text(lang, why.among)), compared];
    let told = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(": ");
    Some((title(frame, lang, event), told))
}

/// The name of a candidate.
pub fn candidate_name(frame: &Frame, lang: Lang, who: CandidateId) -> String {
    match who {
        CandidateId::Task(task) => frame.task_name(task),
        CandidateId::Node(node) => frame.node_name(node),
        CandidateId::Container(container) => frame.container_name(container),
        CandidateId::Bound => lang.translate(Text::SearchBound).to_owned(),
    }
}

/// A rule in the reader's words.
pub struct RuleText {
    /// Empty where an event has no rule.
    pub name: &'static str,
    /// The paper or book that has it.
    pub source: &'static str,
    /// `None` where it compares nothing.
    pub score_kind: Option<ScoreKind>,
}

/// What the numbers of a decision are.
#[derive(Clone, Copy)]
pub enum ScoreKind {
    /// Those of a policy of the tables.
    Measured(Measure),
    /// Plain numbers of a script, with their name.
    Scripted(Text),
}

impl ScoreKind {
    /// One of them, with its unit.
    pub fn format(self, number: i64) -> String {
        match self {
            Self::Measured(measure) => format_score(measure, number),
            Self::Scripted(_) => format_script_score(number),
        }
    }

    /// What they are called.
    pub fn name(self) -> Text {
        match self {
            Self::Measured(measure) => measure_text(measure),
            Self::Scripted(name) => name,
        }
    }
}

impl RuleText {
    /// The policy at a place of its family; `numbers` is what a script of the family compares.
    fn of_policy<F: Family>(lang: Lang, place: u8, numbers: Text) -> Option<Self> {
        let entry = F::entry_at(place.into())?;
        let scale =
            if entry.key == script::KEY { ScoreKind::Scripted(numbers) } else { ScoreKind::Measured(entry.measure) };
        Some(Self { name: policy_name::<F>(lang, entry), source: entry.source, score_kind: Some(scale) })
    }

    /// That of a rule.
    pub fn of(lang: Lang, rule: Rule) -> Self {
        let plain = |text: Text| Self { name: lang.translate(text), source: "", score_kind: None };
        let known = |ruling: Option<Self>| ruling.unwrap_or(plain(Text::RuleOrder));
        match rule {
            Rule::Queue(place) => known(Self::of_policy::<Queue>(lang, place, Text::ScriptKey)),
            Rule::Balance(place) => known(Self::of_policy::<Balance>(lang, place, Text::ScriptActive)),
            Rule::Place(place) => known(Self::of_policy::<Place>(lang, place, Text::ScriptScore)),
            Rule::Slice => plain(Text::RuleSlice),
            Rule::Order => plain(Text::RuleOrder),
            Rule::Inherited => plain(Text::RuleInherited),
            Rule::Batch => plain(Text::RuleBatch),
            Rule::Kube => Self {
                name: lang.translate(Text::RuleKube),
                source: "kubernetes/kubernetes 1.33, pkg/scheduler",
                score_kind: Some(ScoreKind::Measured(Measure::Count)),
            },
        }
    }
}

/// What was decided.
pub fn title(frame: &Frame, lang: Lang, event: &Event) -> String {
    let names = |task, node| [frame.task_name(task), frame.node_name(node)];
    match event.kind {
        EventKind::TaskAssigned { task, node, .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyAssigned, &[&task, &node])
        }
        EventKind::TaskStarted { task, node, .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyStarted, &[&task, &node])
        }
        EventKind::TaskPreempted { task, node, by: Some(by), .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyPreemptedBy, &[&task, &node, &frame.task_name(by)])
        }
        EventKind::TaskPreempted { task, node, by: None, .. } => {
            let [task, node] = names(task, node);
            lang.fill(Text::WhyPreempted, &[&task, &node])
        }
        _ => sentence(frame, lang, event),
    }
}

/// Among how many, to stand behind the name of a rule.
pub fn among_text(lang: Lang, among: u32) -> String {
    let said = match among {
        0 => return String::new(),
        1 => lang.translate(Text::OnlyChoice).to_owned(),
        count => lang.fill(Text::Among, &[&count.to_string()]),
    };
    format!(" · {said}")
}

/// A compared number as its measure means it.
pub fn format_score(measure: Measure, score: i64) -> String {
    match measure {
        Measure::Time => format_time(Time(score.max(0) as u64)),
        Measure::Duration => format_duration(Duration(score.max(0) as u64)),
        Measure::Longest | Measure::Wait => format_duration(Duration(score.unsigned_abs())),
        Measure::Laxity if score < 0 => format!("−{}", format_duration(Duration(score.unsigned_abs()))),
        Measure::Laxity => format_duration(Duration(score.unsigned_abs())),
        Measure::PerWeight => format_duration(Duration(score.unsigned_abs() / 1_000)),
        Measure::Count | Measure::Priority | Measure::Turn | Measure::Pass => score.to_string(),
        Measure::Level => (level_of(score) + 1).to_string(),
        Measure::Share => score.unsigned_abs().to_string(),
        Measure::ResponseRatio => format_trimmed(score.unsigned_abs() as f64 / 1_000.0, 3),
        Measure::VirtualTime => format_duration(Duration(score.max(0) as u64)),
        Measure::Ratio => format_trimmed(score as f64 / 1_000.0, 3),
        Measure::Distance => format!("{score} km"),
        Measure::Arm => format!("#{score}"),
    }
}

fn measure_text(measure: Measure) -> Text {
    match measure {
        Measure::Time => Text::MeasureTime,
        Measure::Duration | Measure::Longest => Text::MeasureDuration,
        Measure::Laxity => Text::MeasureLaxity,
        Measure::PerWeight => Text::MeasurePerWeight,
        Measure::Level => Text::MeasureLevel,
        Measure::Share => Text::MeasureShare,
        Measure::ResponseRatio => Text::MeasureResponseRatio,
        Measure::VirtualTime => Text::MeasureVirtualTime,
        Measure::Pass => Text::MeasurePass,
        Measure::Count => Text::MeasureCount,
        Measure::Ratio => Text::MeasureRatio,
        Measure::Priority => Text::MeasurePriority,
        Measure::Turn => Text::MeasureTurn,
        Measure::Distance => Text::MeasureDistance,
        Measure::Wait => Text::MeasureWait,
        Measure::Arm => Text::MeasureArm,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scores_are_shown_in_their_measure() {
        assert_eq!(format_score(Measure::Time, 12_413_000), "0:12.413");
        assert_eq!(format_score(Measure::Duration, 213_000), "213 ms");
        assert_eq!(format_score(Measure::Laxity, -213_000), "−213 ms");
        assert_eq!(format_score(Measure::PerWeight, 213_000_000), "213 ms");
        assert_eq!(format_score(Measure::Ratio, -1_500), "−1.5");
        assert_eq!(format_score(Measure::Priority, -3), "-3");
        assert_eq!(format_score(Measure::Level, 2 << 40 | 7), "3");
        assert_eq!(format_score(Measure::Share, -84), "84");
        assert_eq!(format_score(Measure::ResponseRatio, -2_333), "2.333");
    }
}
