//! Varies a protocol's parameters during a random search, and describes them in the verdict.
//!
//! Pre-votes, leader stickiness and large batches make the interleavings that expose bugs rare.
//! Safety must not depend on any of them, so a search may change them.

use super::guarantee::Guarantee;
use switchyard_base::clock::Duration;
use switchyard_base::policy::{ParamKind, Value};
use switchyard_base::rng::Rng;
use switchyard_consensus::{ControlPolicy, profile};
use switchyard_diagram::{Text, text};

/// The variations: a parameter, an alternative value, and its probability in eighths. If two
/// entries for one parameter are drawn, the later wins.
const VARIATIONS: [(&str, Value, u64); 13] = [
    ("nodes", Value::Integer(4), 2),
    ("nodes", Value::Integer(5), 2),
    ("pre_vote", Value::Flag(false), 7),
    ("leader_stickiness", Value::Flag(false), 7),
    ("append_entries_max", Value::Integer(1), 5),
    ("fast_backtracking", Value::Flag(false), 1),
    ("pipelining", Value::Flag(false), 1),
    ("snapshot_entries", Value::Integer(2), 2),
    ("window", Value::Integer(1), 1),
    ("disk", Value::Flag(true), 4),
    ("sync", Value::Duration(Duration::from_millis(3)), 2),
    ("lease", Value::Duration(Duration::from_millis(60)), 7),
    ("drift", Value::Real(0.25), 7),
];

/// Returns `original` with alternative values for some of the parameters that `can_vary` allows, or
/// unchanged if the values drawn are invalid together.
pub(super) fn vary(
    original: &ControlPolicy,
    can_vary: impl Fn(&str) -> bool,
    rng: &mut Rng,
) -> ControlPolicy {
    let mut control = original.clone();
    for (key, value, eighths) in VARIATIONS {
        if rng.below(8) < eighths
            && original.entry().params.iter().any(|param| param.key == key)
            && can_vary(key)
        {
            control = control.with(key, value);
        }
    }
    if control.build().check().is_ok() { control } else { original.clone() }
}

/// Resets each parameter of `found` to its value in `original`, unless the parameters would become
/// invalid or `holds` would become false.
pub(super) fn revert_unneeded(
    original: &ControlPolicy,
    mut found: ControlPolicy,
    holds: &mut dyn FnMut(&ControlPolicy) -> bool,
) -> ControlPolicy {
    for (param, value) in original.params() {
        let reverted = found.clone().with(param.key, value.clone());
        if reverted != found && reverted.build().check().is_ok() && holds(&reverted) {
            found = reverted;
        }
    }
    found
}

/// Returns whether the protocol answers reads immediately from local state, and so does not
/// guarantee that they are fresh.
pub(super) fn reads_locally(control: &ControlPolicy) -> bool {
    control.params().any(|(param, value)| match (param.kind, value) {
        (ParamKind::Choice { options, .. }, Value::Choice(index)) => {
            param.key == "reads" && options[*index] == "local"
        }
        _ => false,
    })
}

pub(super) fn local_reads_text() -> Text {
    text!(
        "With reads: local a replica answers at once, as in ZooKeeper, and the protocol does not guarantee a fresh value.",
        "在 reads: local 下副本立即作答（ZooKeeper 即是如此），协议并不保证读到最新的值。"
    )
}

pub(super) fn excess_drift_text() -> Text {
    text!(
        "The run leaves the protocol's assumptions: a clock drifts further than the lease allows for.",
        "这次运行超出了协议的假设：时钟的漂移大于租约所容许的范围。"
    )
}

/// Returns the explanations for `violation` that follow from the protocol's parameters.
pub(super) fn violation_causes(control: &ControlPolicy, violation: Option<Guarantee>) -> Vec<Text> {
    // A protocol's mistakes are the bugs that can be injected. Each breaks one rule, and is
    // described by a what-if question.
    let rules = profile(control.key()).map_or(&[][..], |profile| profile.mistakes);
    let rule = rules.iter().find(|rule| Some(rule.key) == control.injected_bug()).map(|rule| {
        let key = rule.key;
        let question = rule.question;
        text!("The injected bug: {key} ({question})", "被故意打破的规则：{key}。")
    });
    let is_allowed = violation == Some(Guarantee::Linearizability) && reads_locally(control);
    rule.into_iter().chain(is_allowed.then(local_reads_text)).collect()
}

/// Returns a sentence that lists `extra_changes` and the parameters in which `found` differs from
/// `original`, if there are any.
pub(super) fn describe_changes(
    original: &ControlPolicy,
    found: &ControlPolicy,
    extra_changes: impl IntoIterator<Item = String>,
) -> Option<Text> {
    let values =
        original.entry().params.iter().zip(original.values().0.iter().zip(&found.values().0));
    let changed =
        values.filter(|(_, (original, found))| original != found).map(|(param, (_, value))| {
            if let (ParamKind::Choice { options, .. }, Value::Choice(index)) = (param.kind, value) {
                return format!("{}: {}", param.key, options[*index]);
            }
            format!(
                "{}: {}",
                param.key,
                serde_json::to_string(value).unwrap_or_default().trim_matches('"')
            )
        });
    let changes = changed.chain(extra_changes).collect::<Vec<_>>().join(", ");
    (!changes.is_empty())
        .then(|| text!("The hunt has set {changes}.", "搜索改动了参数：{changes}。"))
}

/// Joins sentences into one text.
pub(super) fn join_sentences(sentences: impl IntoIterator<Item = Text>) -> Text {
    let (en, zh): (Vec<_>, Vec<_>) = sentences.into_iter().map(|Text { en, zh }| (en, zh)).unzip();
    Text { en: en.join(" "), zh: zh.concat() }
}
