//! The reason for a balancer's decision: the scores in the trace, in the terms of the balancer that noted them.

use super::recent::Pick;
use crate::frame::Frame;
use crate::numbers::{format_duration, format_trimmed};
use crate::text::{Lang, Text, name_of_key, policy_name};
use switchyard::balance::{Balance, BalancePolicy};
use switchyard::clock::{Duration, LONGEST};
use switchyard::ids::NodeId;
use switchyard::policy::{Family as _, ParamKind, Value};
use switchyard::scenario::Binding;

/// A decision in words.
pub struct Reason {
    /// The workers that were compared, each with its label; the chosen one first, then its closest rival.
    pub labels: Vec<(NodeId, String)>,
    /// The comparison that decided, such as `1 < 4`; empty where none did.
    pub comparison: String,
    pub sentence: String,
}

/// How a balancer that compares is told: the sentence, the label of a worker, and a score.
type ComparisonTexts = (Text, Option<Text>, fn(Lang, i64) -> String);

impl Reason {
    pub fn of(frame: &Frame, lang: Lang, pick: &Pick) -> Self {
        let key = pick.balancer.and_then(Balance::entry_at).map_or("", |entry| entry.key);
        let looked_at = pick.candidates(frame);
        let names = [frame.task_name(pick.task), frame.node_name(pick.node)];
        let plain = |sentence, label: &str, detail: &str| Self {
            labels: vec![(pick.node, label.to_owned())],
            comparison: String::new(),
            sentence: lang.fill(sentence, &[&names[0], &names[1], detail]),
        };
        if let Some(from) = pick.from.filter(|from| *from != pick.node && frame.view.binding == Binding::Early) {
            return plain(Text::BalanceWentMoved, "", &frame.node_name(from));
        }
        if let Some(compared) =
            comparison_texts(frame, key).and_then(|terms| from_comparison(frame, lang, terms, &names, &looked_at))
        {
            return compared;
        }
        match key {
            _ if frame.view.binding == Binding::Late => {
                plain(Text::BalanceWentFree, lang.translate(Text::BalanceFree), "")
            }
            "round_robin" => plain(Text::BalanceWentTurn, lang.translate(Text::BalanceTurn), ""),
            "lvs_weighted_round_robin" | "weighted_least_request" => {
                plain(Text::BalanceWentWeighted, lang.translate(Text::BalanceTurn), "")
            }
            "random" => plain(Text::BalanceWentRandom, lang.translate(Text::BalanceDrawn), ""),
            "weighted_random" => plain(Text::BalanceWentChance, lang.translate(Text::BalanceDrawn), ""),
            "bandit" => match arm_of(frame, pick).and_then(|arm| arms(frame, lang).get(arm).copied()) {
                Some(arm) => plain(Text::BalanceWentArm, arm, arm),
                None => plain(Text::BalanceWent, "", ""),
            },
            _ => plain(Text::BalanceWent, "", ""),
        }
    }
}

/// The name of the balancer with this key.
pub fn balancer_name(lang: Lang, key: &str) -> &'static str {
    name_of_key::<Balance>(lang, key)
}

/// The names of the balancers that a bandit tries; none under another balancer.
pub fn arms(frame: &Frame, lang: Lang) -> Vec<&'static str> {
    let view = &frame.view.balance_policy;
    let params = Balance::TABLE.iter().filter(|entry| entry.key == view.key).flat_map(|entry| entry.params);
    let chosen = params.zip(&view.params).filter_map(|(param, (_, value))| match (&param.kind, value) {
        (ParamKind::Choice { options, .. }, Value::Choice(place)) => BalancePolicy::new(options.get(*place)?),
        _ => None,
    });
    chosen.map(|policy| policy_name::<Balance>(lang, policy.entry())).collect()
}

/// Which of [`arms`] placed a task.
pub fn arm_of(frame: &Frame, pick: &Pick) -> Option<usize> {
    Balance::TABLE.get(pick.balancer?).filter(|entry| entry.key == "bandit")?;
    usize::try_from(pick.candidates(frame).first()?.1 - 1).ok()
}

fn comparison_texts(frame: &Frame, key: &str) -> Option<ComparisonTexts> {
    let ratio = |_: Lang, score: i64| format_trimmed(score as f64 / 1e3, 2);
    // Peak EWMA gives a penalty beyond all time to a worker that has tasks and has never replied.
    let time = |lang: Lang, score: i64| match score.unsigned_abs() {
        micros @ 0..LONGEST => format_duration(Duration(micros)),
        _ => lang.translate(Text::BalanceNoReply).to_owned(),
    };
    let is_weighted = || frame.view.workers.iter().any(|worker| worker.weight != 1);
    Some(match key {
        "power_of_d_choices" | "least_connections" | "locality_weighted" | "priority_failover" => {
            if is_weighted() {
                (Text::BalanceWentLoad, Some(Text::BalancePerWeight), ratio)
            } else {
                (Text::BalanceWentFewer, Some(Text::BalanceHeld), ratio)
            }
        }
        "greedy" => (Text::BalanceWentSooner, None, time),
        "peak_ewma" => (Text::BalanceWentQuicker, None, time),
        "geo" => (Text::BalanceWentNearer, None, time),
        "geoproximity" => (Text::BalanceWentNearer, None, |_, km| format!("{km} km")),
        "smooth_weighted_round_robin" => (Text::BalanceWentCredit, Some(Text::BalanceCredit), |_, it| it.to_string()),
        _ => return None,
    })
}

/// `None` without a rival.
fn from_comparison(
    frame: &Frame,
    lang: Lang,
    terms: ComparisonTexts,
    names: &[String; 2],
    all: &[(NodeId, i64)],
) -> Option<Reason> {
    let (sentence, label, score) = terms;
    let (chosen, others) = all.split_first()?;
    // A rival that lost says more than one that tied.
    let rival = others.iter().min_by_key(|other| other.1.abs_diff(chosen.1).wrapping_sub(1))?;
    let [own, theirs] = [chosen, rival].map(|it| score(lang, it.1));
    let sentence = match sentence {
        _ if chosen.1 == rival.1 => Text::BalanceWentTie,
        Text::BalanceWentNearer if chosen.1 == 0 => Text::BalanceWentLocal,
        _ => sentence,
    };
    let sign = ["<", "=", ">"][(chosen.1.cmp(&rival.1) as i8 + 1) as usize];
    let labelled = |&(node, value): &(NodeId, i64)| {
        let value = score(lang, value);
        (node, label.map_or_else(|| value.clone(), |label| lang.fill(label, &[&value])))
    };
    let told = if sentence == Text::BalanceWentTie { labelled(chosen).1 } else { own.clone() };
    Some(Reason {
        labels: [chosen, rival].into_iter().chain(others.iter().filter(|it| it.0 != rival.0)).map(labelled).collect(),
        comparison: format!("{own} {sign} {theirs}"),
        sentence: lang.fill(sentence, &[&names[0], &names[1], &told, &frame.node_name(rival.0), &theirs]),
    })
}
