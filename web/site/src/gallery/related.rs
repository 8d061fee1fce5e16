//! Finds the pages that explain a scenario: its lesson, the reference page of its policy, or a
//! chapter of the manual.

mod explanations;

use crate::book::{language_folder, read_chapters};
use crate::reference::all_policies;
use crate::reference::policy::PolicyInfo;
use crate::{learn, manual, reference};
use anyhow::{Context as _, Result};
use explanations::{LESSONS, MANUAL_CHAPTERS, REFERENCE_PAGES};
use mdbook_driver::book::Book as Chapters;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeMap;
use switchyard_api::builtin;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_laboratory::Group;
use switchyard_navigation::SiteSection;
use switchyard_view::text::Lang;

/// A scenario that has the default policy of every family (queueing, balancing and so on).
const DEFAULT_SCENARIO: &str = "version: 1\nnodes: [{count: 1}]";

/// A link whose `href` is relative to the gallery page.
#[derive(Serialize)]
pub struct Link {
    pub href: String,
    pub label: String,
}

/// The pages of a language that a scenario can link to.
pub struct RelatedPages {
    lang: Lang,
    lessons: BookPages,
    manual: BookPages,
    reference: BookPages,
    policies: Vec<PolicyInfo>,
    /// [`DEFAULT_SCENARIO`] with its defaults written out.
    defaults: Value,
}

impl RelatedPages {
    pub fn read(lang: Lang) -> Result<Self> {
        let lessons = BookPages::new(
            SiteSection::Lessons,
            lang.pick("Lesson: ", "课程："),
            &read_chapters(learn::BOOK.source_folder, lang)?,
        );
        // The chapters on the fields of a scenario are generated, and have no files to read.
        let manual = BookPages::new(
            SiteSection::Manual,
            lang.pick("Manual: ", "手册："),
            &(manual::BOOK.load_chapters)(lang, &manual::BOOK.new_run_cache())?,
        );

        let policies = all_policies(lang);
        let mut reference = BookPages::new(
            SiteSection::Reference,
            lang.pick("Reference: ", "参考："),
            &read_chapters(reference::BOOK.source_folder, lang)?,
        );
        for policy in &policies {
            reference.titles.insert(policy.page_file_name(), policy.name.clone());
        }

        let defaults = serde_json::to_value(Scenario::parse(DEFAULT_SCENARIO)?)?;
        Ok(Self { lang, lessons, manual, reference, policies, defaults })
    }

    /// Returns links to the pages that [`explanations`] lists for the scenario `key`. Unless one of
    /// them is in the reference, the page of the scenario's main policy follows.
    pub fn for_scenario(&self, key: &str) -> Result<Vec<Link>> {
        let mut links = Vec::new();
        if let Some(file) = find_page(LESSONS, key) {
            links.push(self.lessons.link(file, self.lang)?);
        }
        if let Some(file) = find_page(MANUAL_CHAPTERS, key) {
            links.push(self.manual.link(file, self.lang)?);
        }
        if let Some(file) = find_page(REFERENCE_PAGES, key) {
            links.push(self.reference.link(file, self.lang)?);
        } else if let Some(policy) = self.main_policy(key)? {
            links.push(self.reference.link(&policy.page_file_name(), self.lang)?);
        }
        Ok(links)
    }

    /// Returns a link to the lesson for a group of experiments, if there is one.
    pub fn for_experiments(&self, group: Group) -> Vec<Link> {
        let file = match group {
            Group::Consistency => "linearizable.html",
            Group::Coordination => "leases.html",
            Group::BrokenRules => "log.html",
            _ => return Vec::new(),
        };
        self.lessons.link(file, self.lang).into_iter().collect()
    }

    /// Returns the main policy of the scenario `key`. Among the policies that it sets, prefers one
    /// whose reference page demonstrates this scenario, then the first in the families relevant to
    /// its picture. A default policy counts only if its page demonstrates this scenario.
    fn main_policy(&self, key: &str) -> Result<Option<&PolicyInfo>> {
        let scenario = builtin::scenario(key).context("a built-in scenario")?;
        let families: &[&str] = match PictureKind::from_model(&Model::new(&scenario)) {
            PictureKind::Queue => &["predict", "queue"],
            PictureKind::Balance => &["heal", "balance"],
            // Without sharded data, the hash ring shows load balancing.
            PictureKind::Ring if scenario.data.is_none() => &["balance"],
            PictureKind::Packing => &["place", "queue"],
            PictureKind::Requests | PictureKind::System => &["guard", "admit", "retry"],
            PictureKind::Detector => &["standby", "heal", "detect"],
            PictureKind::Job | PictureKind::Autoscale | PictureKind::Ring => &[],
            _ => &["consensus", "heal", "place", "detect"],
        };
        let scenario_json = serde_json::to_value(scenario)?;
        let is_chosen = |policy: &&PolicyInfo| {
            policy.key != "none"
                && uses_policy(&scenario_json, policy)
                && !uses_policy(&self.defaults, policy)
        };
        let in_family = |family| self.policies.iter().filter(move |policy| policy.family == family);
        let chosen = || families.iter().copied().flat_map(in_family).filter(is_chosen);
        let is_demonstrated = |policy: &&PolicyInfo| policy.demo_scenario() == Some(key);
        let demonstrated = || self.policies.iter().filter(is_chosen).find(is_demonstrated);
        Ok(chosen()
            .find(is_demonstrated)
            .or_else(demonstrated)
            .or_else(|| chosen().next())
            .or_else(|| {
                self.policies.iter().filter(|policy| policy.key != "none").find(is_demonstrated)
            }))
    }
}

/// The pages of one book.
struct BookPages {
    section: SiteSection,
    /// The words before the title in the label of a link.
    prefix: &'static str,
    /// The title of each page, by its file name.
    titles: BTreeMap<String, String>,
}

impl BookPages {
    fn new(section: SiteSection, prefix: &'static str, book: &Chapters) -> Self {
        let titles = book.chapters().filter_map(|chapter| {
            let stem = chapter.path.as_ref()?.file_stem()?.to_str()?;
            Some((format!("{stem}.html"), chapter.name.clone()))
        });
        Self { section, prefix, titles: titles.collect() }
    }

    fn link(&self, file: &str, lang: Lang) -> Result<Link> {
        let folder = self.section.folder();
        let title =
            self.titles.get(file).with_context(|| format!("{folder} has no page {file}"))?;
        Ok(Link {
            href: format!("../../{folder}/{}/{file}", language_folder(lang)),
            label: [self.prefix, title].concat(),
        })
    }
}

/// Returns the file of the page that `table` lists for the scenario `key`.
fn find_page(table: &[(&'static str, &[&str])], key: &str) -> Option<&'static str> {
    table.iter().find(|(_, keys)| keys.contains(&key)).map(|(file, _)| *file)
}

fn uses_policy(scenario: &Value, policy: &PolicyInfo) -> bool {
    scenario
        .pointer(&format!("/{}", policy.path.replace('.', "/")))
        .is_some_and(|choice| has_key(choice, policy.key))
}

/// Returns whether a scenario's policy setting, which may be a list, names the policy `key`.
fn has_key(choice: &Value, key: &str) -> bool {
    match choice {
        Value::Array(entries) => entries.iter().any(|entry| has_key(entry, key)),
        entry => entry.as_str() == Some(key) || entry.get(key).is_some(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reference::lessons::Lessons;
    use std::collections::BTreeSet;
    use std::sync::LazyLock;

    const TABLES: [&[(&str, &[&str])]; 3] = [LESSONS, MANUAL_CHAPTERS, REFERENCE_PAGES];

    /// The English pages, which take seconds to read.
    static ENGLISH: LazyLock<RelatedPages> =
        LazyLock::new(|| RelatedPages::read(Lang::En).unwrap());

    #[test]
    fn every_scenario_is_listed_with_a_page_or_demonstrates_its_policy() {
        let mut unexplained = Vec::new();
        for (key, _) in builtin::TITLES {
            let is_listed = TABLES.iter().any(|table| find_page(table, key).is_some());
            let demo = ENGLISH.main_policy(key).unwrap().and_then(PolicyInfo::demo_scenario);
            if !is_listed && demo != Some(key) {
                unexplained.push(key);
            }
        }
        assert!(unexplained.is_empty(), "add a page to explanations.rs for {unexplained:?}");
    }

    #[test]
    fn every_scenario_links_to_pages_that_exist_in_both_languages() {
        let chinese = RelatedPages::read(Lang::Zh).unwrap();
        for (lang, related) in [(Lang::En, &*ENGLISH), (Lang::Zh, &chinese)] {
            for (key, _) in builtin::TITLES {
                assert!(!related.for_scenario(key).unwrap().is_empty(), "{key}");
            }
            assert!(related.lessons.link("gang.html", lang).is_err());
        }
    }

    #[test]
    fn a_table_lists_only_scenarios_and_each_of_them_once() {
        for table in TABLES {
            let mut seen = BTreeSet::new();
            for key in table.iter().flat_map(|(_, keys)| *keys) {
                assert!(builtin::scenario(key).is_some(), "{key}");
                assert!(seen.insert(key), "{key}");
            }
        }
    }

    #[test]
    fn a_scenario_that_a_lesson_runs_links_to_a_lesson() {
        let lessons = Lessons::read(Lang::En).unwrap();
        for (key, _) in builtin::TITLES {
            if lessons.all().any(|lesson| lesson.run_count(key) > 0) {
                assert!(find_page(LESSONS, key).is_some(), "{key}");
            }
        }
    }

    #[test]
    fn a_scenario_leads_to_its_own_subject_and_not_to_a_similar_one() {
        let cases: [(&str, &[&str]); 7] = [
            ("convoy-fcfs", &["learn/en/shortest.html", "reference/en/queue-fcfs.html"]),
            ("detect-swim", &["learn/en/detectors.html", "reference/en/detect-swim.html"]),
            ("paxos-duel", &["learn/en/paxos.html", "reference/en/consensus-paxos.html"]),
            ("gang-deadlock", &["learn/en/gangs.html"]),
            // The lesson on retries has the same picture, but no rate limits.
            ("token-bucket", &["reference/en/admit-token_bucket.html"]),
            ("rolling-update", &["manual/en/fields-services.html"]),
            // This scenario sets a balancer, which is beside the point.
            ("autoscaler-settles", &["learn/en/autoscaling.html"]),
        ];
        for (key, expected) in cases {
            let links = ENGLISH.for_scenario(key).unwrap();
            let pages: Vec<_> = links.iter().map(|link| &link.href["../../".len()..]).collect();
            assert_eq!(pages, expected, "{key}");
        }
    }
}
