//! Sentences that explain a mismatch, which is an operation that fits into no valid order, and why
//! each possible source of its value is ruled out.

use crate::TimeScale;
use crate::labels::OperationLabels;
use switchyard_history::verdict::{Mismatch, Obstacle, RuledOutSource};
use switchyard_history::{Action, Consistency, Model, Value, Verdict};
use switchyard_text::{count_with_noun, translate};

/// Returns the source of the value that a reader would suspect first: the nearest write that was
/// early enough, else a failed one, else a late one.
pub(crate) fn likeliest_source(mismatch: &Mismatch) -> Option<&RuledOutSource> {
    mismatch.alternatives.iter().max_by_key(|ruled_out_source| match ruled_out_source.obstacle {
        Obstacle::TooLate => 0,
        Obstacle::Failed => 1,
        Obstacle::Between(_) | Obstacle::OtherAnswers => 2,
    })
}

/// Returns a clause for the headline, about the likeliest source of the mismatched operation's
/// value.
pub(super) fn headline(labels: &OperationLabels, mismatch: &Mismatch) -> String {
    let language = labels.language;
    let index = mismatch.operation;
    let client = labels.client_name(index);
    let value = labels.operand(index);
    let name = labels.label_with_client(index);
    let fallback = translate!(language, "{name} fits nowhere", "{name}无处可排");
    if labels.operation(index).action != Action::Read || mismatch.needs.is_none() {
        return fallback;
    }

    match likeliest_source(mismatch).map(|ruled_out_source| ruled_out_source.obstacle) {
        None => {
            translate!(
                language,
                "{client} reads {value}, which no operation writes",
                "{client} 读到了从未写入的 {value}"
            )
        }
        Some(Obstacle::TooLate) => {
            translate!(
                language,
                "{client} reads {value} before it is written",
                "{client} 在 {value} 写入之前就读到了它"
            )
        }
        Some(Obstacle::Failed) => {
            translate!(
                language,
                "{client} reads {value} from a write that failed",
                "{client} 读到的 {value} 来自一次失败的写"
            )
        }
        Some(Obstacle::Between(intervening_operation)) => {
            reads_after(labels, index, intervening_operation)
        }
        Some(Obstacle::OtherAnswers) => fallback,
    }
}

/// Returns a clause such as `B reads 2 after it has read 3`.
fn reads_after(labels: &OperationLabels, read: usize, other: usize) -> String {
    let language = labels.language;
    let client = labels.client_name(read);
    let value = labels.operand(read);
    let other_client = labels.client_name(other);
    let newer = labels.operand(other);
    let name = labels.label_with_client(other);
    let is_same_client = labels.operation(read).client == labels.operation(other).client;

    match (&labels.operation(other).action, is_same_client) {
        (Action::Read, true) => {
            translate!(
                language,
                "{client} reads {value} after it has read {newer}",
                "{client} 读到 {newer} 之后又读到 {value}"
            )
        }
        (Action::Read, false) => translate!(
            language,
            "{client} reads {value} after {other_client} has read {newer}",
            "{other_client} 已读到 {newer}，{client} 随后却读到 {value}"
        ),
        (Action::Write(_), true) => {
            translate!(
                language,
                "{client} reads {value} after it has written {newer}",
                "{client} 写入 {newer} 之后却读到 {value}"
            )
        }
        (Action::Write(_), false) => translate!(
            language,
            "{client} reads {value} after {other_client} has written {newer}",
            "{other_client} 已写入 {newer}，{client} 随后却读到 {value}"
        ),
        _ => translate!(
            language,
            "{client} reads {value} after {name}",
            "{name}之后，{client} 却读到 {value}"
        ),
    }
}

pub(super) fn summary(
    labels: &OperationLabels,
    consistency: Consistency,
    verdict: &Verdict,
) -> String {
    let language = labels.language;
    let length = verdict.order.len();
    match (length, consistency) {
        _ if verdict.caveat.is_some() => {
            translate!(language, "No order explains this answer.", "没有任何顺序能解释这个应答。")
        }
        (0, _) => translate!(
            language,
            "No order explains even the first answer.",
            "连第一个应答都没有顺序能够解释。"
        ),
        (_, Consistency::Sequential) => {
            let length_text = count_with_noun(length, "operation");
            translate!(
                language,
                "The longest order that keeps each client's program order has {length_text}. This one cannot follow.",
                "保持各客户端自身顺序的最长序列有 {length} 个操作，这个操作无法接在其后。"
            )
        }
        (1, _) => translate!(
            language,
            "The first operation is valid. The next fits nowhere.",
            "第一个操作可以排入，下一个无处可排。"
        ),
        _ => translate!(
            language,
            "The first {length} operations have a valid order. The next fits nowhere.",
            "前 {length} 个操作可以排成合法的顺序，下一个无处可排。"
        ),
    }
}

/// Returns (question, answer) pairs that rule out each source of the value that the operation
/// `needs`.
pub(super) fn reasons(
    labels: &OperationLabels,
    consistency: Consistency,
    mismatch: &Mismatch,
) -> Vec<(String, String)> {
    let language = labels.language;
    let key = &labels.operation(mismatch.operation).key;
    let Some(needed_value) = &mismatch.needs else {
        if mismatch.states.is_empty() {
            return Vec::new();
        }

        // List at most four states, to keep the sentence short.
        let states: Vec<_> =
            mismatch.states.iter().take(4).map(|state| labels.state_label(key, state)).collect();
        let states = states.join(&translate!(language, ", or ", "，或 "));
        let name = labels.label_with_client(mismatch.operation);
        let answer = translate!(
            language,
            "Orders that come this far end with {states}. None of them explains {name}.",
            "能排到这里的顺序结束于 {states}，都无法解释 {name}。"
        );
        let question = translate!(language, "What is the state by then?", "此时的状态是什么？");
        return vec![(question, answer)];
    };

    let value = labels.state_label(&Value::Nil, needed_value);
    let value = if labels.history.model == Model::Lock { format!("“{value}”") } else { value };
    let reason = |ruled_out_source: &RuledOutSource| {
        let called = |source| labels.time_format.timestamp(labels.operation(source).called);
        let question = match ruled_out_source
            .source
            .map(|source| (labels.label_with_client(source), called(source)))
        {
            Some((source, at)) if mismatch.alternatives.len() > 1 => {
                translate!(
                    language,
                    "{value} from {source} at {at}?",
                    "{value} 来自 {source}（{at}）？"
                )
            }
            Some((source, _)) => {
                translate!(language, "{value} from {source}?", "{value} 来自 {source}？")
            }
            None => translate!(language, "{value} from the initial state?", "{value} 是初始值？"),
        };
        (question, counterargument(labels, consistency, mismatch.operation, ruled_out_source))
    };
    let mut reasons: Vec<_> = mismatch.alternatives.iter().map(reason).collect();

    if reasons.is_empty() {
        let answer = translate!(language, "No operation produces it.", "没有任何操作产生这个值。");
        reasons
            .push((translate!(language, "Where is {value} from?", "{value} 从何而来？"), answer));
    } else if mismatch.alternatives.iter().all(|ruled_out_source| ruled_out_source.source.is_none())
    {
        let answer = translate!(
            language,
            "No: no operation writes that value again.",
            "不可能：没有任何操作再次产生这个值。"
        );
        reasons
            .push((translate!(language, "{value} from a write?", "{value} 来自某次写？"), answer));
    } else if names_every_source(labels, mismatch, needed_value) {
        let answer = translate!(
            language,
            "No: no other operation writes {value}.",
            "不可能：没有别的操作写入 {value}。"
        );
        reasons.push((
            translate!(language, "{value} from another write?", "{value} 来自别的写？"),
            answer,
        ));
    }
    reasons
}

fn counterargument(
    labels: &OperationLabels,
    consistency: Consistency,
    mismatch_index: usize,
    ruled_out_source: &RuledOutSource,
) -> String {
    let language = labels.language;
    match ruled_out_source.obstacle {
        Obstacle::Failed => {
            translate!(language, "No: that one failed.", "不可能：那个操作失败了。")
        }
        Obstacle::TooLate => {
            translate!(
                language,
                "No: that one was called only after the answer.",
                "不可能：那个操作在应答之后才被调用。"
            )
        }
        Obstacle::OtherAnswers => translate!(
            language,
            "No: each such order leaves another answer unexplained.",
            "不可能：这样的顺序总有别的应答无法解释。"
        ),
        Obstacle::Between(intervening_operation) => {
            let name = labels.label_with_client(intervening_operation);
            let client = labels.client_name(mismatch_index);
            let gap = labels
                .operation(intervening_operation)
                .answered
                .map(|at| labels.operation(mismatch_index).called.saturating_sub(at));
            let is_timed = consistency == Consistency::Linearizable
                && labels.time_format.scale != TimeScale::Plain;
            match gap.filter(|gap| is_timed && *gap > 0).map(|gap| labels.time_format.duration(gap))
            {
                Some(gap) => translate!(
                    language,
                    "No: {name} comes later, and was answered {gap} before {client} asked.",
                    "不可能：{name}在其之后，且比 {client} 的这次调用早 {gap} 得到应答。"
                ),
                None => translate!(
                    language,
                    "No: {name} comes later, and was answered before {client} asked.",
                    "不可能：{name}在其之后，且在 {client} 这次调用之前已得到应答。"
                ),
            }
        }
    }
}

/// Returns whether `mismatch` is known to list every write of `needed_value`. For a value that is
/// written often, it lists only the nearest writes. Outside the register model, only integers and
/// texts are checked.
fn names_every_source(labels: &OperationLabels, mismatch: &Mismatch, needed_value: &Value) -> bool {
    let key = &labels.operation(mismatch.operation).key;
    let is_named = |index| {
        mismatch.alternatives.iter().any(|ruled_out_source| ruled_out_source.source == Some(index))
    };
    let is_simple_value = labels.history.model == Model::Register
        || matches!(needed_value, Value::Int(_) | Value::Text(_));
    is_simple_value
        && labels.history.operations.iter().enumerate().all(|(index, other)| match &other.action {
            Action::Write(value) | Action::Cas(_, value) => {
                other.key != *key || value != needed_value || is_named(index)
            }
            _ => true,
        })
}
