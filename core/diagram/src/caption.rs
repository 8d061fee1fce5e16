//! The explanation of a verdict: a headline, a summary, and questions with their answers.

mod mismatch;
mod findings;

pub(crate) use mismatch::likeliest_source;

use crate::labels::Labels;
use crate::time_format::TimeFormat;
use crate::{Language, Recording, definition_of};
use serde::{Deserialize, Serialize};
use switchyard_history::verdict::Caveat;
use switchyard_history::{Consistency, Criterion, Holds, Outcome, Verdict};
use switchyard_text::{capitalised, count, translate};

/// What a recording shows, in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// None when nothing was checked, or the checker cannot tell.
    pub holds: Option<bool>,
    /// The verdict and its plainest reason.
    pub headline: String,
    /// What the headline rests on.
    pub summary: String,
    /// Questions, each with its answer.
    pub reasons: Vec<(String, String)>,
    /// Sentences about the whole.
    pub facts: Vec<String>,
}

/// A violation that the recording itself reports leads; the history's verdict is then one of the facts.
pub(crate) fn of_recording(recording: &Recording, judged: Option<Caption>, language: Language) -> Caption {
    let mut story = match (&recording.broken, judged) {
        (Some(broken), judged) => {
            let moment = TimeFormat::of(recording, language).moment(broken.at);
            let summary = translate!(language, "The violation occurs at {moment}.", "性质在 {moment} 被违反。");
            let (reasons, facts) = judged.map_or_else(Default::default, |story| {
                (story.reasons, [story.headline].into_iter().chain(story.facts).collect::<Vec<_>>())
            });
            let facts = facts
                .into_iter()
                .chain((!recording.lanes.is_empty()).then(|| message_summary(recording, language)))
                .collect();
            Caption { holds: Some(false), headline: broken.text.of(language).to_owned(), summary, reasons, facts }
        }
        (None, Some(story)) => story,
        (None, None) if recording.lanes.is_empty() => Caption {
            headline: translate!(language, "Nothing was recorded.", "没有任何记录。"),
            ..Caption::default()
        },
        (None, None) => {
            let summary = match recording.question {
                Some(_) => translate!(language, "No property is violated in this run.", "这次运行没有违反任何性质。"),
                None => translate!(
                    language,
                    "Nothing was checked: a trace specifies no property.",
                    "未做任何检查：追踪记录本身不含待检查的性质。"
                ),
            };
            Caption { headline: message_summary(recording, language), summary, ..Caption::default() }
        }
    };
    story.facts.splice(0..0, recording.facts.iter().map(|fact| fact.of(language).to_owned()));
    story
}

/// The story of a history alone.
pub(crate) fn of_verdict(words: &Labels, criterion: Criterion, verdict: &Verdict) -> Caption {
    let language = words.language;
    let consistency = criterion.consistency();
    let (name, sentence) = definition_of(criterion);
    let name = name.of(language);
    let called = criterion.words().1;
    // Most models have an adjective in English; the others are satisfied or violated.
    let has_adjective = !matches!(consistency, Consistency::Session([_, ..])) && !called.ends_with("memory");
    let not = if has_adjective {
        translate!(language, "Not {called}", "不满足{name}")
    } else {
        translate!(language, "{name} is violated", "不满足{name}")
    };
    let not =
        if consistency == Consistency::Fencing { translate!(language, "Not fenced", "防护失效") } else { not };
    let mut story = Caption { summary: sentence.of(language).to_owned(), ..Caption::default() };
    let mut because = None;
    if let Some(misfit) = &verdict.misfit {
        because = Some(mismatch::headline(words, misfit));
        story.summary = mismatch::summary(words, consistency, verdict);
        story.reasons = mismatch::reasons(words, consistency, misfit);
    }
    for finding in findings::distinct(&verdict.findings) {
        because.get_or_insert_with(|| findings::headline(words, finding));
        story.reasons.extend(findings::reasons(words, finding));
    }
    story.headline = match (verdict.holds, because) {
        (Holds::Yes, _) if consistency == Consistency::Fencing => translate!(language, "Fenced.", "防护有效。"),
        (Holds::Yes, _) if has_adjective => capitalised(&translate!(language, "{called}.", "满足{name}。")),
        (Holds::Yes, _) => translate!(language, "{name} is satisfied.", "满足{name}。"),
        (Holds::Unknown, _) => translate!(language, "{name}: the checker cannot tell.", "{name}：检查器无法判定。"),
        (Holds::No, Some(because)) => translate!(language, "{not}: {because}.", "{not}：{because}。"),
        (Holds::No, None) => translate!(language, "{not}.", "{not}。"),
    };
    story.holds = (verdict.holds != Holds::Unknown).then_some(verdict.holds == Holds::Yes);
    if let (Holds::Yes, length @ 2..) = (verdict.holds, verdict.order.len()) {
        story.summary = translate!(
            language,
            "One order of {length} operations explains every answer.",
            "{length} 个操作可排成一个顺序，解释所有应答。"
        );
    }
    story.facts = facts(words, consistency, verdict);
    story
}

fn facts(words: &Labels, consistency: Consistency, verdict: &Verdict) -> Vec<String> {
    let language = words.language;
    let is_timeless = matches!(consistency, Consistency::Isolation(_)) && verdict.holds == Holds::Yes;
    let timeless = is_timeless.then(|| {
        translate!(
            language,
            "Real time is left out, so a read may be stale. Strict serializability includes it.",
            "这里不考虑真实时间，因此读到的值可能已经过期；严格可串行化则会考虑。"
        )
    });
    let uncompared = (consistency == Consistency::EVENTUAL && verdict.holds == Holds::Unknown).then(|| {
        translate!(
            language,
            "A history does not show whether the replicas converge.",
            "仅凭历史看不出副本是否最终一致。"
        )
    });
    let caveat = verdict.caveat.map(|it| caveat(it, language));
    [operation_summary(words)].into_iter().chain(caveat).chain(timeless).chain(uncompared).collect()
}

fn message_summary(recording: &Recording, language: Language) -> String {
    let messages = recording.messages.len();
    let lanes = recording.lanes.len();

    let sent = count(messages, "message");
    let nodes = count(lanes, "node");
    match recording.messages.iter().filter(|message| message.arrived.is_none()).count() {
        0 => translate!(language, "{nodes}, {sent}.", "{lanes} 个节点，{messages} 条消息。"),
        open => translate!(
            language,
            "{nodes}, {sent}, {open} not delivered.",
            "{lanes} 个节点，{messages} 条消息，其中 {open} 条未送达。"
        ),
    }
}

fn operation_summary(words: &Labels) -> String {
    let history = words.history;
    let language = words.language;
    let operations = history.operations.len();
    let clients = history.clients.len();
    let all = count(operations, "operation");
    let of = count(clients, "client");
    let mut sentence = translate!(language, "{all} of {of}", "{clients} 个客户端，{operations} 个操作");
    let with = |outcome| history.operations.iter().filter(|operation| operation.outcome == outcome).count();
    if let failed @ 1.. = with(Outcome::Failed) {
        sentence += &translate!(language, ", {failed} failed", "，{failed} 个失败");
    }
    if let open @ 1.. = with(Outcome::Unknown) {
        sentence += &translate!(language, ", {open} without an answer", "，{open} 个没有应答");
    }
    translate!(language, "{sentence}.", "{sentence}。")
}

fn caveat(caveat: Caveat, language: Language) -> String {
    match caveat {
        Caveat::OutOfWork => {
            translate!(
                language,
                "The search ended at its bound, with orders left untried.",
                "搜索达到上限，仍有顺序未尝试。"
            )
        }
        Caveat::VersionsOpen => translate!(
            language,
            "Registers do not show the order of their versions, so an anomaly may be hidden.",
            "寄存器不显示各版本的先后顺序，因此可能有未被发现的异常。"
        ),
        Caveat::WritesByCall => translate!(
            language,
            "This assumes that the store orders writes as they were called.",
            "这里假定存储按调用的先后排列各次写。"
        ),
    }
}
