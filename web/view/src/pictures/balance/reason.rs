//! Explains a load balancer's decision from the scores in the trace, in the terms of the balancer
//! that recorded them.

use super::recent::Pick;
use crate::frame::Frame;
use crate::numbers::{format_duration, format_trimmed};
use crate::text::{Lang, Text, policy_name, policy_name_by_key};
use switchyard_api::balance::{Balance, BalancePolicy};
use switchyard_api::clock::{Duration, LONGEST_MICROS};
use switchyard_api::ids::NodeId;
use switchyard_api::policy::{Family as _, ParamKind, Value};
use switchyard_api::scenario::Binding;

/// The maximum number of scores in an explanation.
const SCORES_MAX: usize = 64;

/// The explanation of one decision.
pub struct PickExplanation {
    /// The workers that were compared, beginning with the chosen one.
    pub scores: Vec<Score>,
    pub sentence: String,
}

/// The reason for or against one worker.
pub struct Score {
    pub node: NodeId,
    /// The reason in words, such as `2 active` or `its turn`. It may be empty.
    pub label: String,
    /// The compared value alone, such as `2`. It is empty if the balancer compares nothing.
    pub value: String,
}

/// The texts for a balancer that compares scores: the sentence template, the template for a
/// worker's label, and the score formatter.
type ComparisonTexts = (Text, Option<Text>, fn(Lang, i64) -> String);

impl PickExplanation {
    /// Explains `pick`, the assignment of one task to a worker. `frame` is the snapshot of the run.
    pub fn new(frame: &Frame, lang: Lang, pick: &Pick) -> Self {
        let key = pick.balancer.and_then(Balance::entry_at).map_or("", |entry| entry.key);
        let candidates = pick.candidates(frame);
        let names = [frame.task_name(pick.task), frame.node_name(pick.node)];
        let simple_reason = |sentence, label: &str, detail: &str| Self {
            scores: vec![Score { node: pick.node, label: label.to_owned(), value: String::new() }],
            sentence: lang.translate_with(sentence, &[&names[0], &names[1], detail]),
        };

        if let Some(from) = pick
            .previous_node
            .filter(|from| *from != pick.node && frame.view.binding == Binding::Early)
        {
            return simple_reason(Text::BalanceRoutedMoved, "", &frame.node_name(from));
        }
        if let Some(compared) = comparison_texts(frame, key)
            .and_then(|texts| from_comparison(frame, lang, texts, &names, &candidates))
        {
            return compared;
        }

        match key {
            _ if frame.view.binding == Binding::Late => simple_reason(
                Text::BalanceRoutedFreeCapacity,
                lang.translate(Text::BalanceFree),
                "",
            ),
            "round_robin" => {
                simple_reason(Text::BalanceRoutedTurn, lang.translate(Text::BalanceTurn), "")
            }
            "lvs_weighted_round_robin" | "weighted_least_request" => {
                simple_reason(Text::BalanceRoutedWeighted, lang.translate(Text::BalanceTurn), "")
            }
            "random" => simple_reason(
                Text::BalanceRoutedRandom,
                lang.translate(Text::BalanceRandomPick),
                "",
            ),
            "weighted_random" => simple_reason(
                Text::BalanceRoutedWeightedRandom,
                lang.translate(Text::BalanceRandomPick),
                "",
            ),
            "bandit" => {
                match bandit_arm_of(frame, pick)
                    .and_then(|arm| bandit_arm_names(frame, lang).get(arm).copied())
                {
                    Some(arm) => simple_reason(Text::BalanceRoutedByBandit, arm, arm),
                    None => simple_reason(Text::BalanceRouted, "", ""),
                }
            }
            _ => simple_reason(Text::BalanceRouted, "", ""),
        }
    }
}

/// Returns the display name of the balancer with this `key`.
pub fn balancer_name(lang: Lang, key: &str) -> &'static str {
    policy_name_by_key::<Balance>(lang, key)
}

/// Returns the names of the balancers among which the multi-armed bandit chooses. Empty for any
/// other balancer.
pub fn bandit_arm_names(frame: &Frame, lang: Lang) -> Vec<&'static str> {
    let active_balancer = &frame.view.balance_policy;
    let params = Balance::TABLE
        .iter()
        .filter(|entry| entry.key == active_balancer.key)
        .flat_map(|entry| entry.params);
    let chosen = params.zip(&active_balancer.params).filter_map(|(param, (_, value))| {
        match (&param.kind, value) {
            (ParamKind::Choice { options, .. }, Value::Choice(index)) => {
                BalancePolicy::new(options.get(*index)?)
            }
            _ => None,
        }
    });
    chosen.map(|policy| policy_name::<Balance>(lang, policy.entry())).collect()
}

/// Returns the index in [`bandit_arm_names`] of the balancer that made `pick`.
pub fn bandit_arm_of(frame: &Frame, pick: &Pick) -> Option<usize> {
    Balance::TABLE.get(pick.balancer?).filter(|entry| entry.key == "bandit")?;
    // The bandit records the number of its arm, counted from 1, as the score.
    let (_, arm_number) = *pick.candidates(frame).first()?;
    usize::try_from(arm_number - 1).ok()
}

fn comparison_texts(frame: &Frame, key: &str) -> Option<ComparisonTexts> {
    let ratio = |_: Lang, score: i64| format_trimmed(score as f64 / 1e3, 2);
    // Peak EWMA gives a worker that has tasks but has never replied a penalty greater than any real
    // duration.
    let time = |lang: Lang, score: i64| match score.unsigned_abs() {
        micros @ 0..LONGEST_MICROS => format_duration(Duration(micros)),
        _ => lang.translate(Text::BalanceNoReply).to_owned(),
    };
    // A worker whose region has no coordinates counts as further away than any place on Earth.
    let distance =
        |_: Lang, km: i64| if km > 20_100 { "? km".to_owned() } else { format!("{km} km") };
    let is_weighted = || frame.view.workers.iter().any(|worker| worker.weight != 1);
    Some(match key {
        "power_of_d_choices" | "least_connections" | "locality_weighted" | "priority_failover" => {
            if is_weighted() {
                (Text::BalanceRoutedLoad, Some(Text::BalancePerWeight), ratio)
            } else {
                (Text::BalanceRoutedFewestTasks, Some(Text::BalanceActiveTasks), ratio)
            }
        }
        "greedy" => (Text::BalanceRoutedEarliestFinish, None, time),
        "peak_ewma" => (Text::BalanceRoutedLowestLatency, None, time),
        "geo" => (Text::BalanceRoutedNearer, None, time),
        "geoproximity" => (Text::BalanceRoutedNearer, None, distance),
        "smooth_weighted_round_robin" => {
            (Text::BalanceRoutedCredit, Some(Text::BalanceCredit), |_, it| it.to_string())
        }
        _ => return None,
    })
}

/// Explains a decision by comparing the chosen worker with the runner-up. Returns `None` if there
/// is no other candidate.
fn from_comparison(
    frame: &Frame,
    lang: Lang,
    texts: ComparisonTexts,
    names: &[String; 2],
    candidates: &[(NodeId, i64)],
) -> Option<PickExplanation> {
    let (sentence, label, score) = texts;
    let (chosen, others) = candidates.split_first()?;
    let (_, chosen_value) = *chosen;
    // Prefer a candidate that lost to one that tied: the wrapping subtraction sorts ties last.
    let runner_up =
        others.iter().min_by_key(|(_, value)| value.abs_diff(chosen_value).wrapping_sub(1))?;
    let (runner_up_node, runner_up_value) = *runner_up;

    let [chosen_score, runner_up_score] =
        [chosen_value, runner_up_value].map(|value| score(lang, value));
    let sentence = match sentence {
        _ if chosen_value == runner_up_value => Text::BalanceRoutedTie,
        Text::BalanceRoutedNearer if chosen_value == 0 => Text::BalanceRoutedLocal,
        _ => sentence,
    };

    let labelled = |&(node, value): &(NodeId, i64)| {
        let value = score(lang, value);
        let label = label.map_or_else(|| value.clone(), |it| lang.translate_with(it, &[&value]));
        Score { node, label, value }
    };
    let chosen_text =
        if sentence == Text::BalanceRoutedTie { labelled(chosen).label } else { chosen_score };
    Some(PickExplanation {
        scores: candidates.iter().take(SCORES_MAX).map(labelled).collect(),
        sentence: lang.translate_with(
            sentence,
            &[
                &names[0],
                &names[1],
                &chosen_text,
                &frame.node_name(runner_up_node),
                &runner_up_score,
            ],
        ),
    })
}
