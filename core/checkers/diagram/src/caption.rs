//! The explanation of a checker's verdict on a recorded run: a headline, a summary, and questions
//! with their answers.

mod mismatch;
mod findings;

pub(crate) use mismatch::likeliest_source;

use crate::labels::OperationLabels;
use crate::time_format::TimeFormat;
use crate::{Language, Recording, criterion_definition};
use serde::{Deserialize, Serialize};
use switchyard_history::verdict::Caveat;
use switchyard_history::{Consistency, Criterion, Holds, Outcome, Verdict};
use switchyard_text::{capitalised, count_with_noun, translate};

/// The explanation of a recording's verdict, in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// Whether the checked property holds; `None` if nothing was checked or the checker cannot
    /// decide.
    pub holds: Option<bool>,
    /// The verdict and its most direct reason.
    pub headline: String,
    /// The evidence for the headline.
    pub summary: String,
    /// Questions, each with its answer.
    pub reasons: Vec<(String, String)>,
    /// General statements about the recording.
    pub facts: Vec<String>,
}

/// Builds the caption of a recording. A violation that the recording itself reports becomes the
/// headline, and the headline of `history_caption` then becomes one of the facts.
pub(crate) fn from_recording(
    recording: &Recording,
    history_caption: Option<Caption>,
    language: Language,
) -> Caption {
    // `lanes` lists the nodes, and is empty if only a history of operations was recorded. `broken`
    // is a violation that the history does not show.
    let mut caption = match (&recording.violated, history_caption) {
        (Some(violation), history_caption) => {
            let time = TimeFormat::for_recording(recording, language).timestamp(violation.at);
            let summary =
                translate!(language, "The violation occurs at {time}.", "性质在 {time} 被违反。");

            let mut reasons = Vec::new();
            let mut facts = Vec::new();
            if let Some(caption) = history_caption {
                reasons = caption.reasons;
                facts = caption.facts;
                facts.insert(0, caption.headline);
            }
            if !recording.lanes.is_empty() {
                facts.push(message_summary(recording, language));
            }

            Caption {
                holds: Some(false),
                headline: violation.text.get(language).to_owned(),
                summary,
                reasons,
                facts,
            }
        }
        (None, Some(caption)) => caption,
        (None, None) if recording.lanes.is_empty() => Caption {
            headline: translate!(language, "Nothing was recorded.", "没有任何记录。"),
            ..Caption::default()
        },
        (None, None) => {
            let requested_check = &recording.question;
            let summary = match requested_check {
                Some(_) => translate!(
                    language,
                    "No property is violated in this run.",
                    "这次运行没有违反任何性质。"
                ),
                None => translate!(
                    language,
                    "Nothing was checked: a trace specifies no property.",
                    "未做任何检查：追踪记录本身不含待检查的性质。"
                ),
            };
            Caption {
                headline: message_summary(recording, language),
                summary,
                ..Caption::default()
            }
        }
    };

    caption.facts.splice(0..0, recording.facts.iter().map(|fact| fact.get(language).to_owned()));
    caption
}

/// Builds the caption for the verdict on a history.
pub(crate) fn from_verdict(
    labels: &OperationLabels,
    criterion: Criterion,
    verdict: &Verdict,
) -> Caption {
    let language = labels.language;
    let consistency = criterion.consistency();
    let (name, sentence) = criterion_definition(criterion);
    let name = name.get(language);
    let (_, adjective) = criterion.name_and_adjective();

    // Most models have an adjective in English; the others are satisfied or violated.
    let has_adjective =
        !matches!(consistency, Consistency::Session([_, ..])) && !adjective.ends_with("memory");
    let negation = if consistency == Consistency::Fencing {
        translate!(language, "Not fenced", "防护失效")
    } else if has_adjective {
        translate!(language, "Not {adjective}", "不满足{name}")
    } else {
        translate!(language, "{name} is violated", "不满足{name}")
    };

    let rule = sentence.get(language);
    let summary = match verdict.holds {
        Holds::No => {
            translate!(language, "The rule that was broken: {rule}", "被违反的规则：{rule}")
        }
        Holds::Yes | Holds::Unknown => rule.to_owned(),
    };
    let mut caption = Caption { summary, ..Caption::default() };

    let mut cause = None;
    // The misfit is the operation that no valid order can include.
    if let Some(mismatch) = &verdict.misfit {
        cause = Some(mismatch::headline(labels, mismatch));
        caption.summary = mismatch::summary(labels, consistency, verdict);
        caption.reasons = mismatch::reasons(labels, consistency, mismatch);
    }
    for finding in findings::distinct(&verdict.findings) {
        cause.get_or_insert_with(|| findings::headline(labels, finding));
        caption.reasons.extend(findings::reasons(labels, finding));
    }

    caption.headline = match (verdict.holds, cause) {
        (Holds::Yes, _) if consistency == Consistency::Fencing => {
            translate!(language, "Fenced.", "防护有效。")
        }
        (Holds::Yes, _) if has_adjective => {
            capitalised(&translate!(language, "{adjective}.", "满足{name}。"))
        }
        (Holds::Yes, _) => translate!(language, "{name} is satisfied.", "满足{name}。"),
        (Holds::Unknown, _) => {
            translate!(language, "{name}: the checker cannot tell.", "{name}：检查器无法判定。")
        }
        (Holds::No, Some(cause)) => {
            translate!(language, "{negation}: {cause}.", "{negation}：{cause}。")
        }
        (Holds::No, None) => translate!(language, "{negation}.", "{negation}。"),
    };

    caption.holds = (verdict.holds != Holds::Unknown).then_some(verdict.holds == Holds::Yes);
    if let (Holds::Yes, length @ 2..) = (verdict.holds, verdict.order.len()) {
        caption.summary = translate!(
            language,
            "One order of {length} operations explains every answer.",
            "{length} 个操作可排成一个顺序，解释所有应答。"
        );
    }
    caption.facts = facts(labels, consistency, verdict);
    caption
}

fn facts(labels: &OperationLabels, consistency: Consistency, verdict: &Verdict) -> Vec<String> {
    let language = labels.language;
    let ignores_real_time =
        matches!(consistency, Consistency::Isolation(_)) && verdict.holds == Holds::Yes;
    let real_time_note = ignores_real_time.then(|| {
        translate!(
            language,
            "Real time is left out, so a read may be stale. Strict serializability includes it.",
            "这里不考虑真实时间，因此读到的值可能已经过期；严格可串行化则会考虑。"
        )
    });
    let convergence_note =
        (consistency == Consistency::EVENTUAL && verdict.holds == Holds::Unknown).then(|| {
            translate!(
                language,
                "A history does not show whether the replicas converge.",
                "仅凭历史看不出副本是否最终一致。"
            )
        });
    let caveat = verdict.caveat.map(|kind| caveat(kind, language));
    [operation_summary(labels)]
        .into_iter()
        .chain(caveat)
        .chain(real_time_note)
        .chain(convergence_note)
        .collect()
}

fn message_summary(recording: &Recording, language: Language) -> String {
    let messages = recording.messages.len();
    let participants = recording.lanes.len();

    let messages_text = count_with_noun(messages, "message");
    let nodes_text = count_with_noun(participants, "node");
    match recording.messages.iter().filter(|message| message.arrived.is_none()).count() {
        0 => translate!(
            language,
            "{nodes_text}, {messages_text}.",
            "{participants} 个节点，{messages} 条消息。"
        ),
        undelivered => translate!(
            language,
            "{nodes_text}, {messages_text}, {undelivered} not delivered.",
            "{participants} 个节点，{messages} 条消息，其中 {undelivered} 条未送达。"
        ),
    }
}

fn operation_summary(labels: &OperationLabels) -> String {
    let history = labels.history;
    let language = labels.language;
    let operations = history.operations.len();
    let clients = history.clients.len();
    let operations_text = count_with_noun(operations, "operation");
    let clients_text = count_with_noun(clients, "client");
    let mut sentence = translate!(
        language,
        "{operations_text} of {clients_text}",
        "{clients} 个客户端，{operations} 个操作"
    );
    let count_with_outcome = |outcome| {
        history.operations.iter().filter(|operation| operation.outcome == outcome).count()
    };
    if let failed @ 1.. = count_with_outcome(Outcome::Failed) {
        sentence += &translate!(language, ", {failed} failed", "，{failed} 个失败");
    }
    if let unanswered @ 1.. = count_with_outcome(Outcome::Unknown) {
        sentence +=
            &translate!(language, ", {unanswered} without an answer", "，{unanswered} 个没有应答");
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
        Caveat::GuardOpen => translate!(
            language,
            "The history does not show which lock guards each key. Give a lock the key that it guards.",
            "仅凭历史看不出每个键由哪把锁保护。请让锁与它保护的键同名。"
        ),
    }
}
