//! Sentences for an operation that fits in no order, and for what rules out each alternative.

use crate::Scale;
use crate::labels::Labels;
use switchyard_history::verdict::{Alternative, Mismatch, Obstacle};
use switchyard_history::{Action, Consistency, Model, Value, Verdict};
use switchyard_text::{count, translate};

/// The source that a reader would suspect: the nearest that happened in time, else a failed one, else a late one.
pub(crate) fn likeliest_source(misfit: &Mismatch) -> Option<&Alternative> {
    misfit.alternatives.iter().max_by_key(|alternative| match alternative.obstacle {
        Obstacle::TooLate => 0,
        Obstacle::Failed => 1,
        Obstacle::Between(_) | Obstacle::OtherAnswers => 2,
    })
}

/// A clause about the likeliest source of the misfit's value.
pub(super) fn headline(words: &Labels, misfit: &Mismatch) -> String {
    let language = words.language;
    let index = misfit.operation;
    let client = words.client(index);
    let value = words.object(index);
    let name = words.name(index);
    let nowhere = translate!(language, "{name} fits nowhere", "{name}无处可排");
    if words.operation(index).action != Action::Read || misfit.needs.is_none() {
        return nowhere;
    }
    match likeliest_source(misfit).map(|alternative| alternative.obstacle) {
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
        Some(Obstacle::Between(other)) => reads_after(words, index, other),
        Some(Obstacle::OtherAnswers) => nowhere,
    }
}

/// Such as `B reads 2 after it has read 3`.
fn reads_after(words: &Labels, read: usize, other: usize) -> String {
    let language = words.language;
    let client = words.client(read);
    let value = words.object(read);
    let who = words.client(other);
    let newer = words.object(other);
    let name = words.name(other);
    let same = words.operation(read).client == words.operation(other).client;
    match (&words.operation(other).action, same) {
        (Action::Read, true) => {
            translate!(
                language,
                "{client} reads {value} after it has read {newer}",
                "{client} 读到 {newer} 之后又读到 {value}"
            )
        }
        (Action::Read, false) => translate!(
            language,
            "{client} reads {value} after {who} has read {newer}",
            "{who} 已读到 {newer}，{client} 随后却读到 {value}"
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
            "{client} reads {value} after {who} has written {newer}",
            "{who} 已写入 {newer}，{client} 随后却读到 {value}"
        ),
        _ => translate!(language, "{client} reads {value} after {name}", "{name}之后，{client} 却读到 {value}"),
    }
}

pub(super) fn summary(words: &Labels, consistency: Consistency, verdict: &Verdict) -> String {
    let language = words.language;
    let length = verdict.order.len();
    match (length, consistency) {
        _ if verdict.caveat.is_some() => {
            translate!(language, "No order explains this answer.", "没有任何顺序能解释这个应答。")
        }
        (0, _) => translate!(language, "No order explains even the first answer.", "连第一个应答都没有顺序能够解释。"),
        (_, Consistency::Sequential) => {
            let fit = count(length, "operation");
            translate!(
                language,
                "The longest order that keeps each client's program order has {fit}. This one cannot follow.",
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

pub(super) fn reasons(words: &Labels, consistency: Consistency, misfit: &Mismatch) -> Vec<(String, String)> {
    let language = words.language;
    let key = &words.operation(misfit.operation).key;
    let Some(needs) = &misfit.needs else {
        let states: Vec<_> = misfit.states.iter().take(4).map(|state| words.state(key, state)).collect();
        let states = states.join(&translate!(language, ", or ", "，或 "));
        let name = words.name(misfit.operation);
        let answer = translate!(
            language,
            "Orders that come this far end with {states}. None of them explains {name}.",
            "能排到这里的顺序结束于 {states}，都无法解释 {name}。"
        );
        let question = translate!(language, "What is the state by then?", "此时的状态是什么？");
        return Vec::from_iter((!misfit.states.is_empty()).then_some((question, answer)));
    };
    let value = words.state(&Value::Nil, needs);
    let value = if words.history.model == Model::Lock { format!("“{value}”") } else { value };
    let reason = |alternative: &Alternative| {
        let called = |source| words.clock.moment(words.operation(source).called);
        let question = match alternative.source.map(|source| (words.name(source), called(source))) {
            Some((source, at)) if misfit.alternatives.len() > 1 => {
                translate!(language, "{value} from {source} at {at}?", "{value} 来自 {source}（{at}）？")
            }
            Some((source, _)) => translate!(language, "{value} from {source}?", "{value} 来自 {source}？"),
            None => translate!(language, "{value} from the initial state?", "{value} 是初始值？"),
        };
        (question, counterargument(words, consistency, misfit.operation, alternative))
    };
    let mut reasons: Vec<_> = misfit.alternatives.iter().map(reason).collect();
    if reasons.is_empty() {
        let answer = translate!(language, "No operation produces it.", "没有任何操作产生这个值。");
        reasons.push((translate!(language, "Where is {value} from?", "{value} 从何而来？"), answer));
    } else if misfit.alternatives.iter().all(|it| it.source.is_none()) {
        let answer =
            translate!(language, "No: no operation writes that value again.", "不可能：没有任何操作再次产生这个值。");
        reasons.push((translate!(language, "{value} from a write?", "{value} 来自某次写？"), answer));
    } else if names_every_source(words, misfit, needs) {
        let answer =
            translate!(language, "No: no other operation writes {value}.", "不可能：没有别的操作写入 {value}。");
        reasons.push((translate!(language, "{value} from another write?", "{value} 来自别的写？"), answer));
    }
    reasons
}

fn counterargument(words: &Labels, consistency: Consistency, misfit: usize, alternative: &Alternative) -> String {
    let language = words.language;
    match alternative.obstacle {
        Obstacle::Failed => translate!(language, "No: that one failed.", "不可能：那个操作失败了。"),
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
        Obstacle::Between(other) => {
            let name = words.name(other);
            let client = words.client(misfit);
            let gap = words.operation(other).answered.map(|at| words.operation(misfit).called.saturating_sub(at));
            let is_timed = consistency == Consistency::Linearizable && words.clock.scale != Scale::Plain;
            match gap.filter(|gap| is_timed && *gap > 0).map(|gap| words.clock.duration(gap)) {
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

/// A verdict has only the nearest sources of a value that is written often.
fn names_every_source(words: &Labels, misfit: &Mismatch, needs: &Value) -> bool {
    let key = &words.operation(misfit.operation).key;
    let is_named = |index| misfit.alternatives.iter().any(|alternative| alternative.source == Some(index));
    let is_plain = words.history.model == Model::Register || matches!(needs, Value::Int(_) | Value::Text(_));
    is_plain
        && words.history.operations.iter().enumerate().all(|(index, other)| match &other.action {
            Action::Write(value) | Action::Cas(_, value) => other.key != *key || value != needs || is_named(index),
            _ => true,
        })
}
