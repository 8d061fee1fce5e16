//! Finds the lesson and the reference page related to a scenario, if any.

use crate::book::language_folder;
use crate::reference::all_policies;
use crate::reference::lessons::{Lesson, Lessons};
use crate::reference::policy::PolicyInfo;
use anyhow::{Context as _, Result};
use serde::Serialize;
use serde_json::Value;
use std::cmp::Reverse;
use switchyard_api::builtin;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_laboratory::Group;
use switchyard_navigation::SiteSection;
use switchyard_view::text::{Lang, scenario_group};

/// A scenario that has the default policy of every family (queueing, balancing and so on).
const DEFAULT_SCENARIO: &str = "version: 1\nnodes: [{count: 1}]";

/// The lessons that teach the topics of these scenarios with examples of their own, so that the
/// lessons' figures do not reveal the connection.
const LESSONS_BY_TOPIC: [(&str, &[&str]); 16] = [
    ("choices.html", &["scheduling-sandbox", "live-cluster"]),
    ("shares.html", &["lottery", "stride", "completely-fair"]),
    ("shortest.html", &["past-and-present", "exaggeration", "weighted-jobs"]),
    ("turns.html", &["processor-sharing"]),
    ("hashing.html", &["sessions-ring", "few-keys", "hot-key"]),
    ("retries.html", &["newest-first", "deadlines"]),
    ("queues.html", &["connection-pool"]),
    ("consumers.html", &["consumer-backlog", "backpressure"]),
    ("failover.html", &["calls-without-leader"]),
    ("spares.html", &["three-zones"]),
    ("alerts.html", &["alarms", "grey-node"]),
    (
        "election.html",
        &["split-vote", "pre-vote", "disruptive-rejoiner", "chained", "chained-stable", "transfer"],
    ),
    ("partition.html", &["reads-stale", "reads-index"]),
    ("leases.html", &["reads-lease"]),
    ("monitoring.html", &["crash-loop", "restart-storm", "poison-task", "replace-node"]),
    (
        "deadlines.html",
        &["rate-monotonic", "earliest-deadline-first", "domino-effect", "least-laxity"],
    ),
];

/// A link whose `href` is relative to the gallery page.
#[derive(Serialize)]
pub struct Link {
    pub href: String,
    pub label: String,
}

/// The lessons and policies of a language.
pub struct RelatedPages {
    lang: Lang,
    lessons: Lessons,
    policies: Vec<PolicyInfo>,
    /// [`DEFAULT_SCENARIO`] with its defaults written out.
    defaults: Value,
}

impl RelatedPages {
    pub fn read(lang: Lang) -> Result<Self> {
        let defaults = serde_json::to_value(Scenario::parse(DEFAULT_SCENARIO)?)?;
        Ok(Self { lang, lessons: Lessons::read(lang)?, policies: all_policies(lang), defaults })
    }

    /// Returns links to a lesson and to the reference page of the scenario's main policy. Prefers
    /// the lesson in [`LESSONS_BY_TOPIC`], then the one that runs the scenario most often, then one
    /// that uses the policy, then one that draws its runs with the same kind of picture.
    pub fn for_scenario(&self, key: &str) -> Result<Vec<Link>> {
        let config = builtin::config(key).context("a built-in scenario")?;
        let picture = PictureKind::from_model(&Model::new(&config));
        let policy = self.main_policy(key, &config.scenario, picture)?;

        let best_lesson = |score: &dyn Fn(&Lesson) -> usize| {
            self.lessons
                .all()
                .filter(|lesson| score(lesson) > 0)
                .min_by_key(|lesson| Reverse(score(lesson)))
        };
        let topic_run_count = |lesson: &Lesson| {
            let topic = builtin::ALL_TITLES
                .iter()
                .filter(|(other, _)| scenario_group(other) == scenario_group(key));
            topic.map(|(other, _)| lesson.run_count(other)).sum()
        };

        let listed = self.lessons.all().find(|lesson| {
            LESSONS_BY_TOPIC.iter().any(|(file, keys)| *file == lesson.file && keys.contains(&key))
        });
        let lesson =
            listed.or_else(|| best_lesson(&|lesson| lesson.run_count(key))).or_else(|| {
                // A lesson may use the policy only incidentally, as the Two Generals lesson uses
                // retries.
                let first = self.lessons.using_policy(policy?).next()?;
                if topic_run_count(first) > 0 {
                    return Some(first);
                }
                best_lesson(&topic_run_count).or(Some(first))
            });

        let lesson = match lesson {
            None if picture != PictureKind::Cluster => {
                best_lesson(&|lesson| lesson.picture_count(picture))
            }
            lesson => lesson,
        };

        let page = policy.map(|policy| {
            self.link(
                SiteSection::Reference,
                &policy.page_file_name(),
                self.lang.pick("Reference: ", "参考："),
                &policy.name,
            )
        });
        Ok(lesson.map(|lesson| self.lesson_link(lesson)).into_iter().chain(page).collect())
    }

    /// Returns a link to the lesson for a group of experiments, if there is one.
    pub fn for_experiments(&self, group: Group) -> Vec<Link> {
        let file = match group {
            Group::Consistency => "linearizable.html",
            Group::Coordination => "leases.html",
            Group::BrokenRules => "log.html",
            _ => return Vec::new(),
        };
        self.lessons
            .all()
            .filter(|lesson| lesson.file == file)
            .map(|lesson| self.lesson_link(lesson))
            .collect()
    }

    /// Returns the scenario's main policy. Among the policies that it sets, prefers one whose
    /// reference page demonstrates this scenario, then the first in the families relevant to its
    /// picture. A default policy counts only if the picture illustrates that very decision.
    fn main_policy(
        &self,
        key: &str,
        scenario: &Scenario,
        picture: PictureKind,
    ) -> Result<Option<&PolicyInfo>> {
        let (families, fallback_family): (&[&str], _) = match picture {
            PictureKind::Queue => (&["predict", "queue"], "queue"),
            PictureKind::Balance => (&["heal", "balance"], "balance"),
            // Without sharded data, the hash ring shows load balancing.
            PictureKind::Ring if scenario.data.is_none() => (&["balance"], ""),
            PictureKind::Packing => (&["place", "queue"], ""),
            PictureKind::Requests | PictureKind::System => (&["guard", "admit", "retry"], ""),
            PictureKind::Detector => (&["standby", "heal", "detect"], ""),
            PictureKind::Job | PictureKind::Autoscale | PictureKind::Ring => (&[], ""),
            _ => (&["consensus", "heal", "place", "detect"], ""),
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
            .or_else(|| in_family(fallback_family).next()))
    }

    fn lesson_link(&self, lesson: &Lesson) -> Link {
        self.link(
            SiteSection::Lessons,
            &lesson.file,
            self.lang.pick("Lesson: ", "课程："),
            &lesson.title,
        )
    }

    fn link(&self, section: SiteSection, file: &str, kind: &str, title: &str) -> Link {
        Link {
            href: format!("../../{}/{}/{file}", section.folder(), language_folder(self.lang)),
            label: [kind, title].concat(),
        }
    }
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

    #[test]
    fn a_scenario_leads_to_the_page_of_its_own_policy() {
        let related = RelatedPages::read(Lang::En).unwrap();
        let links = |key| {
            related.for_scenario(key).unwrap().into_iter().map(|link| link.href).collect::<Vec<_>>()
        };
        assert_eq!(
            links("convoy-fcfs"),
            ["../../learn/en/shortest.html", "../../reference/en/queue-fcfs.html"]
        );
        assert_eq!(
            links("detect-swim"),
            ["../../learn/en/detectors.html", "../../reference/en/detect-swim.html"]
        );
        for (file, keys) in LESSONS_BY_TOPIC {
            for key in keys {
                assert_eq!(links(key)[0], format!("../../learn/en/{file}"), "{key}");
            }
        }
        assert_eq!(links("paxos-duel").last().unwrap(), "../../reference/en/consensus-paxos.html");
        assert_eq!(
            links("autoscaler-settles"),
            ["../../learn/en/autoscaling.html"],
            "its balancer is beside the point"
        );
    }
}
