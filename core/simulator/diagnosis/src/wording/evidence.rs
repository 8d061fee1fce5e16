//! The account of a cause that experiments have confirmed, and the sentences about those.

use super::{chain, goals, headline, unclear};
use crate::demand::Period;
use crate::finding::{Finding, Phase};
use crate::goal::Goal;
use crate::isolation::Isolation;
use crate::report::CauseKind;
use crate::steady::steady_period;
use crate::suspect::Suspect;
use crate::template::{Template, fill};
use crate::trigger::period_before;
use switchyard_base::clock::Time;
use switchyard_base::numbers::format_seconds;
use switchyard_text::{Language, Text, capitalised};
use switchyard_world::system::SystemHistory;

/// The way from one cause to the symptom.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Account {
    /// A sentence that names the cause and its effect.
    pub headline: Text,
    /// The period and the run that the figures are from, such as "From 20 s to 40 s".
    pub scope: Text,
    /// The clauses that lead to the symptom. There are none if no window misses the goal.
    pub clauses: Vec<Text>,
}

/// Describes how the run in `history` misses `goal` because of `changes`, or else by its design.
/// The run lacks other changes unless it `is_original`. If it `has_flaw`, changes only add to that.
pub fn account(
    history: &SystemHistory,
    goal: &Goal,
    changes: &[&Suspect],
    is_original: bool,
    has_flaw: bool,
) -> Account {
    let mut name = join(changes, "，加上 ");
    if changes.len() > 1 {
        name.en = format!("the combination of {}", name.en);
    }
    let template = match changes {
        [] => &[
            "No part of the run stands out, so the cause is unclear.",
            "运行中没有哪一段特别突出，原因尚不明确。",
        ],
        _ if has_flaw => &["{0} makes it much worse.", "{1}，使情况严重恶化。"],
        _ => &["{0} makes the run miss its goal.", "{1}，导致未达到目标。"],
    };
    let mut account = Account { headline: sentence(template, &name), ..Account::default() };
    let Some(window) = goal.clearest_miss(history) else { return account };
    if has_flaw && !changes.is_empty() {
        // The rules would describe the flaw once more.
        return account;
    }

    let now = Period::of_window(history, window);
    let mut span = [now.window.start, now.window.end];
    if let Some(mut finding) = Finding::new(history, goal, window) {
        let kind = adopt(&mut finding, changes);
        let since = changes.iter().map(|change| change.at).max().unwrap_or(Time::ZERO);
        let period = steady_period(history, goal, &mut finding, window, since);
        account.headline = match changes {
            [] => headline::headline(&period, &finding),
            _ => headline::effect_sentence(&period, &finding, &name, kind),
        };

        let baseline = finding.trigger.as_ref().and_then(|trigger| history.index_at(trigger.at));
        let before = baseline.map(|window| period_before(&period, window + 1));
        let steps = chain::chain(&period, before.as_ref(), &finding);
        account.clauses = steps.into_iter().map(|step| step.text).collect();
        span = [period.window.start, period.window.end];
    } else if changes.is_empty() {
        account.headline = unclear(&now, goal).headline;
    }

    let symptom = goals::symptom(&now, goal);
    let at = format_time(now.window.end);
    account.clauses.push(fill(&["{0} at {2}", "{2} 时，{1}"], &[&symptom.en, &symptom.zh, &at]));
    let scope = match changes {
        _ if is_original => &["From {0} to {1}", "从 {0} 到 {1}"],
        [] => &["Without the changes, from {0} to {1}", "去掉这些变化后，从 {0} 到 {1}"],
        _ => &["With only {2}, from {0} to {1}", "只保留“{3}”时，从 {0} 到 {1}"],
    };
    account.scope =
        fill(scope, &[&format_time(span[0]), &format_time(span[1]), &name.en, &name.zh]);
    account
}

/// Returns what the experiments have shown. Changes that do no harm are counted but not named.
pub fn evidence(found: &Isolation, suspects: &[Suspect]) -> Text {
    let mut sentences = Vec::new();
    let cure = found.cure.as_deref().unwrap_or_default();
    if found.flaw.is_some() {
        if suspects.len() > found.remedies.len() {
            let template = &[
                "The goal is missed even without the {0|change|changes} during the run.",
                "即使去掉运行中的变化，也达不到目标。",
            ];
            sentences.push(fill(template, &[&suspects.len().to_string()]));
        }
    } else if let ([cause], true) = (&found.causes[..], found.is_complete)
        && cause.len() > 1
    {
        let template = &[
            "They only hurt together: without any one of them, the goal is met.",
            "它们同时出现才有害：去掉其中任何一项，就能达到目标。",
        ];
        sentences.push(fill(template, &[]));
    } else {
        if found.causes.len() > 1 {
            let template = &[
                "Each cause alone is enough to miss the goal.",
                "每个起因单独出现都会导致未达标。",
            ];
            sentences.push(fill(template, &[]));
        }
        if !cure.is_empty() {
            let removed: Vec<&Suspect> = cure.iter().map(|index| &suspects[*index]).collect();
            let template = &["Without {0}, the goal is met.", "去掉“{1}”后，就能达到目标。"];
            sentences.push(sentence(template, &join(&removed, "”和“")));
        }
    }

    let is_bystander = |index: &usize| !found.causes.iter().any(|cause| cause.contains(index));
    let bystanders = (0..suspects.len()).filter(is_bystander).count();
    if found.causes.is_empty() && found.flaw.is_none() {
        let template = &[
            "This is a first guess: the experiments reached their limit before confirming it.",
            "这只是初步判断：实验已达到上限，未能证实。",
        ];
        sentences.push(fill(template, &[]));
    } else if !found.is_complete {
        let template = &[
            "The experiments reached their limit, so there may be more causes.",
            "实验已达到上限，可能还有别的起因。",
        ];
        sentences.push(fill(template, &[]));
    } else if bystanders > 0 && found.flaw.is_none() {
        let template =
            &["The other {0|change is|changes are} not to blame.", "其余的变化都不是起因。"];
        sentences.push(fill(template, &[&bystanders.to_string()]));
    }

    let [en, zh] = [Language::En, Language::Zh].map(|language| {
        language.join_sentences(sentences.iter().map(|it| it.get(language).to_owned()))
    });
    Text { en, zh }
}

/// Drops the trigger that the rules have guessed unless it is the only one of `changes`. Returns
/// the kind of a trigger that stays.
fn adopt(finding: &mut Finding, changes: &[&Suspect]) -> Option<CauseKind> {
    let kind = finding.trigger.as_ref()?.kind;
    match changes {
        [] => Some(kind),
        [change] if change.kind == Some(kind) => Some(kind),
        _ => {
            if finding.phase == Phase::Direct && finding.bottleneck.is_queue() {
                finding.trigger = None;
            }
            None
        }
    }
}

/// Lists the names of `changes`, with `separator` between the Chinese ones.
fn join(changes: &[&Suspect], separator: &str) -> Text {
    let en: Vec<String> = changes.iter().map(|change| change.name.en.clone()).collect();
    let zh: Vec<&str> = changes.iter().map(|change| change.name.zh.as_str()).collect();
    Text {
        en: Language::En.join_with_and(&en),
        zh: switchyard_text::remove_cjk_spaces(&zh.join(separator)),
    }
}

/// Fills a template that has the English `name` for `{0}` and the Chinese one for `{1}`.
fn sentence(template: Template, name: &Text) -> Text {
    let sentence = fill(template, &[&name.en, &name.zh]);
    Text { en: capitalised(&sentence.en), ..sentence }
}

fn format_time(time: Time) -> String {
    format_seconds(time.as_secs_f64())
}
