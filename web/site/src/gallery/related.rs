//! The lesson and the reference page of a scenario. A scenario that no lesson or policy is about has none.

use crate::book::folder_of;
use crate::reference::lessons::{Lesson, Lessons};
use crate::reference::policies;
use crate::reference::policy::Policy;
use anyhow::{Context as _, Result};
use serde::Serialize;
use serde_json::Value;
use std::cmp::Reverse;
use switchyard::builtin;
use switchyard::lab::Group;
use switchyard::scenario::Scenario;
use switchyard::subject::PictureKind;
use switchyard_picture::subject::Picture;
use switchyard_picture::text::{Lang, scenario_group};
use switchyard_places::Place;

/// A scenario that has the default policy of every family.
const DEFAULT_SCENARIO: &str = "version: 1\nnodes: [{count: 1}]";

/// A link, from the gallery's page.
#[derive(Serialize)]
pub struct Link {
    pub href: String,
    pub label: String,
}

/// The lessons and policies of a language.
pub struct RelatedPages {
    lang: Lang,
    lessons: Lessons,
    policies: Vec<Policy>,
    /// [`DEFAULT_SCENARIO`] with its defaults written out.
    defaults: Value,
}

impl RelatedPages {
    pub fn read(lang: Lang) -> Result<Self> {
        let defaults = serde_json::to_value(Scenario::parse(DEFAULT_SCENARIO)?)?;
        Ok(Self { lang, lessons: Lessons::read(lang)?, policies: policies(lang), defaults })
    }

    /// The lesson that runs the scenario most, or else one that uses its policy, or that of its picture; and the page of that policy.
    pub fn of_scenario(&self, key: &str) -> Result<Vec<Link>> {
        let scenario = builtin::scenario(key).context("a built-in scenario")?;
        let policy = self.policy(key, &scenario)?;
        let most = |runs: &dyn Fn(&Lesson) -> usize| {
            self.lessons.all().filter(|lesson| runs(lesson) > 0).min_by_key(|lesson| Reverse(runs(lesson)))
        };
        let of_topic = |lesson: &Lesson| {
            let topic = builtin::TITLES.iter().filter(|(other, _)| scenario_group(other) == scenario_group(key));
            topic.map(|(other, _)| lesson.run_count(other)).sum()
        };
        let lesson = most(&|lesson| lesson.run_count(key)).or_else(|| {
            // A lesson may use the policy in passing, as the one on the two generals does with retries.
            let first = self.lessons.using_policy(policy?).next()?;
            most(&of_topic).filter(|_| of_topic(first) == 0).or(Some(first))
        });
        let picture = PictureKind::of(&scenario);
        let lesson =
            lesson.or_else(|| Picture::of_kind(picture).and_then(|_| most(&|lesson| lesson.picture_count(picture))));
        let page = policy.map(|policy| {
            self.link(Place::Reference, &policy.file(), self.lang.pick("Reference: ", "参考："), &policy.name)
        });
        Ok(lesson.map(|lesson| self.lesson(lesson)).into_iter().chain(page).collect())
    }

    /// The lesson of a group of experiments.
    pub fn of_experiments(&self, group: Group) -> Vec<Link> {
        let file = match group {
            Group::Consistency => "linearizable.html",
            Group::Coordination => "leases.html",
            Group::BrokenRules => "log.html",
            _ => return Vec::new(),
        };
        self.lessons.all().filter(|lesson| lesson.file == file).map(|lesson| self.lesson(lesson)).collect()
    }

    /// The policy that a scenario is about: of the families of its subject, the one whose page shows this scenario, or else the
    /// first that it chooses. A default counts only where the picture is about that very decision.
    fn policy(&self, key: &str, scenario: &Scenario) -> Result<Option<&Policy>> {
        let (families, default): (&[&str], _) = match PictureKind::of(scenario) {
            PictureKind::Queue => (&["predict", "queue"], "queue"),
            PictureKind::Balance => (&["heal", "balance"], "balance"),
            PictureKind::Ring if scenario.data.is_none() => (&["balance"], ""),
            PictureKind::Packing => (&["place", "queue"], ""),
            PictureKind::Requests => (&["guard", "admit", "retry"], ""),
            PictureKind::Detector => (&["standby", "heal", "detect"], ""),
            PictureKind::Job | PictureKind::Autoscale | PictureKind::Ring => (&[], ""),
            _ => (&["consensus", "heal", "place", "detect"], ""),
        };
        let own = serde_json::to_value(scenario)?;
        let is_chosen = |policy: &&Policy| {
            policy.key != "none" && uses_policy(&own, policy) && !uses_policy(&self.defaults, policy)
        };
        let of = |family| self.policies.iter().filter(move |policy| policy.family == family);
        let chosen = || families.iter().copied().flat_map(of).filter(is_chosen);
        let is_shown = |policy: &&Policy| policy.demo_scenario() == Some(key);
        let shown = || self.policies.iter().filter(is_chosen).find(is_shown);
        Ok(chosen().find(is_shown).or_else(shown).or_else(|| chosen().next()).or_else(|| of(default).next()))
    }

    fn lesson(&self, lesson: &Lesson) -> Link {
        self.link(Place::Lessons, &lesson.file, self.lang.pick("Lesson: ", "课程："), &lesson.title)
    }

    fn link(&self, place: Place, file: &str, kind: &str, title: &str) -> Link {
        Link {
            href: format!("../../{}/{}/{file}", place.folder(), folder_of(self.lang)),
            label: [kind, title].concat(),
        }
    }
}

fn uses_policy(scenario: &Value, policy: &Policy) -> bool {
    scenario.pointer(&format!("/{}", policy.path.replace('.', "/"))).is_some_and(|choice| has_key(choice, policy.key))
}

/// Whether a scenario's choice of policies has this key.
fn has_key(choice: &Value, key: &str) -> bool {
    match choice {
        Value::Array(all) => all.iter().any(|one| has_key(one, key)),
        one => one.as_str() == Some(key) || one.get(key).is_some(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scenario_leads_to_the_page_of_its_own_policy() {
        let related = RelatedPages::read(Lang::En).unwrap();
        let links = |key| related.of_scenario(key).unwrap().into_iter().map(|link| link.href).collect::<Vec<_>>();
        assert_eq!(links("convoy-fcfs"), ["../../learn/en/shortest.html", "../../reference/en/queue-fcfs.html"]);
        assert_eq!(links("detect-swim"), ["../../learn/en/detectors.html", "../../reference/en/detect-swim.html"]);
        assert_eq!(links("paxos-duel").last().unwrap(), "../../reference/en/consensus-paxos.html");
        assert_eq!(
            links("autoscaler-settles"),
            ["../../learn/en/autoscaling.html"],
            "its balancer is beside the point"
        );
    }
}
