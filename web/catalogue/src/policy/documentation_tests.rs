//! Tests that the policies of the listed families are documented. Each needs module docs that cite
//! its source, a unit test, a built-in scenario that distinguishes it from its neighbours in the
//! policy table, and a one-sentence summary in both languages.
//!
//! To cover a new policy family, add a line to `every_policy_is_explained`.

use super::{policy_name, policy_summary};
use crate::{Lang, scenario_title};
use std::fs;
use std::path::Path;
use switchyard_api::admit::Admit;
use switchyard_api::balance::Balance;
use switchyard_api::builtin::SCENARIOS;
use switchyard_api::builtin::shown::{PolicySlot, demonstrates_policy, neighbours};
use switchyard_api::detect::Detection;
use switchyard_api::guard::Guard;
use switchyard_api::heal::Heal;
use switchyard_api::place::Place;
use switchyard_api::policy::Entry;
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::retry::Retry;
use switchyard_api::standby::Standby;

/// Descriptions of the unmet requirements found so far.
struct UnmetRequirements(Vec<String>);

impl UnmetRequirements {
    fn require(&mut self, is_met: bool, key: &str, missing: &str) {
        if !is_met {
            self.0.push(format!("{key}: {missing}"));
        }
    }
}

/// Returns the module doc comment of `source`, joined into one line.
fn docs(source: &str) -> String {
    let lines = source.lines().map_while(|line| line.strip_prefix("//!"));
    lines.map(str::trim).collect::<Vec<_>>().join(" ")
}

fn is_one_sentence(summary: &str) -> bool {
    let inner = summary.trim_end_matches('.');
    summary.ends_with('.') && !inner.contains(". ") && (20..=200).contains(&summary.chars().count())
}

/// Checks every policy of `F`, a family (such as queueing) for which a scenario selects a policy.
fn check_family<F: PolicySlot>(unmet: &mut UnmetRequirements) {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../core/simulator/policies/src")
        .join(F::NAME);
    for (index, entry) in F::TABLE.iter().enumerate() {
        let Entry { key, summary, source, .. } = *entry;
        let module_source =
            fs::read_to_string(directory.join(format!("{key}.rs"))).unwrap_or_default();

        let docs = docs(&module_source);
        let author = source.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
        unmet.require(
            !author.is_empty() && docs.contains(author),
            key,
            "its docs do not name its source",
        );
        unmet.require(docs.split(". ").count() > 2, key, "its docs do not say what it does");

        let tests = module_source.split_once("#[cfg(test)]").map_or("", |(_, tests)| tests);
        unmet.require(
            tests.contains("#[test]") && tests.contains("assert"),
            key,
            "it has no case of its own",
        );

        unmet.require(is_one_sentence(summary), key, "its summary is not one sentence");
        let name = policy_name::<F>(Lang::Zh, entry);
        let chinese_summary = policy_summary::<F>(Lang::Zh, entry);
        unmet.require(
            !name.is_empty() && chinese_summary.ends_with('。'),
            key,
            "it has no Chinese",
        );

        let has_chinese_title = |name: &&str| scenario_title(Lang::Zh, name).is_some();
        let names = SCENARIOS.iter().map(|(name, _)| *name).filter(has_chinese_title);
        let neighbour_keys: Vec<_> = neighbours::<F>(index).map(|entry| entry.key).collect();
        let mut demonstrating =
            names.filter(|name| demonstrates_policy::<F>(name, key, &neighbour_keys));
        unmet.require(
            demonstrating.next().is_some(),
            key,
            "no built-in scenario would notice one of its neighbours",
        );
    }
}

#[test]
fn every_policy_is_explained() {
    let mut unmet = UnmetRequirements(Vec::new());
    check_family::<Balance>(&mut unmet);
    check_family::<Queue>(&mut unmet);
    check_family::<Predict>(&mut unmet);
    check_family::<Place>(&mut unmet);
    check_family::<Retry>(&mut unmet);
    check_family::<Guard>(&mut unmet);
    check_family::<Admit>(&mut unmet);
    check_family::<Detection>(&mut unmet);
    check_family::<Heal>(&mut unmet);
    check_family::<Standby>(&mut unmet);
    assert!(unmet.0.is_empty(), "\n{}", unmet.0.join("\n"));
}

#[test]
fn helpers_extract_docs_and_recognise_single_sentences() {
    assert_eq!(docs("//! One.\n//! Two.\nuse x;\n//! Three.\n"), "One. Two.");
    assert!(is_one_sentence("Gives each task to the next node in turn: needs to know nothing."));
    assert!(!is_one_sentence("Gives each task to the next node. Needs to know nothing."));
    assert!(!is_one_sentence("Turns."));
}
