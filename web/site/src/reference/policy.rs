//! A type-erased description of a policy of any family (queue disciplines, load balancers and so
//! on), for the site's reference pages.

use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::thread;
use switchyard_api::admit::Admit;
use switchyard_api::balance::Balance;
use switchyard_api::builtin::SCENARIOS;
use switchyard_api::builtin::shown::{PolicySlot, best_example, neighbours};
use switchyard_api::consensus::Consensus;
use switchyard_api::detect::Detection;
use switchyard_api::guard::Guard;
use switchyard_api::heal::Heal;
use switchyard_api::place::Place;
use switchyard_api::policy::{Param, Policy};
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::retry::Retry;
use switchyard_api::standby::Standby;
use switchyard_view::text::{Lang, policy_name, policy_summary};

/// A family of policies.
pub struct Family {
    /// The family's name, as printed by `switchyard list`.
    pub name: &'static str,
    /// Returns the family's policies in a language, in table order.
    pub policies: fn(Lang) -> Vec<PolicyInfo>,
    /// The views of an embedded run that best illustrate the family: `subject` is the picture for
    /// the scenario's topic, `stage` the diagram of the cluster, and `lanes` the space-time
    /// diagram.
    pub views: &'static str,
    /// Returns the demo scenario of each policy, by policy key.
    demo_scenarios: fn() -> BTreeMap<&'static str, &'static str>,
}

/// All families, in the order of the reference pages.
pub const FAMILIES: [Family; 11] = [
    family::<Queue>("subject"),
    family::<Balance>("subject"),
    family::<Place>("subject"),
    family::<Predict>("subject"),
    family::<Consensus>("stage lanes"),
    family::<Retry>("subject"),
    family::<Guard>("subject"),
    family::<Admit>("subject"),
    family::<Detection>("subject"),
    family::<Heal>("subject"),
    family::<Standby>("subject"),
];

/// Describes the family `F`, whose `PolicySlot` gives its place in a scenario.
const fn family<F: PolicySlot>(views: &'static str) -> Family {
    Family {
        name: F::NAME,
        policies: policies::<F>,
        views,
        demo_scenarios: find_demo_scenarios::<F>,
    }
}

/// A policy and the details shown on its reference page.
#[derive(Clone, Debug)]
pub struct PolicyInfo {
    /// The name of the policy's family.
    pub family: &'static str,
    /// The path of the scenario field that selects the policy.
    pub path: &'static str,
    /// The key that selects the policy in a scenario.
    pub key: &'static str,
    /// The localised display name.
    pub name: String,
    /// A one-sentence description.
    pub summary: &'static str,
    /// The citation for the policy, or empty if it has no author.
    pub source: &'static str,
    /// The policy's parameters.
    pub params: &'static [Param],
    /// The policy as written in a scenario, with every parameter at its default.
    pub value: Value,
    /// The keys of the adjacent policies in the family's table.
    pub neighbours: Vec<&'static str>,
    /// Whether this is the family's first policy, which scenarios use by default.
    pub is_default: bool,
}

impl PolicyInfo {
    /// Returns the file name of the policy's page without the extension.
    pub fn page_stem(&self) -> String {
        format!("{}-{}", self.family, self.key)
    }

    /// Returns the file name of the policy's page.
    pub fn page_file_name(&self) -> String {
        format!("{}.html", self.page_stem())
    }

    /// Returns the key of the built-in scenario that demonstrates the policy.
    pub fn demo_scenario(&self) -> Option<&'static str> {
        DEMO_SCENARIOS.get(&(self.family, self.key)).copied()
    }

    /// Returns the figure views that best illustrate the policy.
    pub fn views(&self) -> &'static str {
        FAMILIES
            .iter()
            .find(|family| family.name == self.family)
            .map_or("stage", |family| family.views)
    }
}

fn policies<F: PolicySlot>(lang: Lang) -> Vec<PolicyInfo> {
    let policy =
        |(index, entry): (usize, &'static switchyard_api::policy::Entry<F::Object>)| PolicyInfo {
            family: F::NAME,
            path: F::PATH,
            key: entry.key,
            name: policy_name::<F>(lang, entry).to_owned(),
            summary: policy_summary::<F>(lang, entry),
            source: entry.source,
            params: entry.params,
            value: Policy::<F>::new(entry.key)
                .and_then(|policy| serde_json::to_value(policy).ok())
                .unwrap_or_default(),
            neighbours: neighbours::<F>(index).map(|entry| entry.key).collect(),
            is_default: index == 0,
        };
    F::TABLE.iter().enumerate().map(policy).collect()
}

/// The demo scenario for each family and policy key. Computed once, because the search takes
/// hundreds of runs.
static DEMO_SCENARIOS: LazyLock<BTreeMap<(&'static str, &'static str), &'static str>> =
    LazyLock::new(|| {
        let family_demos = |family: &Family| {
            let name = family.name;
            (family.demo_scenarios)()
                .into_iter()
                .map(move |(key, scenario)| ((name, key), scenario))
        };
        FAMILIES.iter().flat_map(family_demos).collect()
    });

fn find_demo_scenarios<F: PolicySlot>() -> BTreeMap<&'static str, &'static str> {
    let scenario = |index: usize| {
        let names = SCENARIOS.iter().map(|(name, _)| *name);
        Some((F::TABLE[index].key, best_example::<F>(index, names)?))
    };
    // A thread for each policy keeps all cores busy.
    thread::scope(|scope| {
        let handles: Vec<_> =
            (0..F::TABLE.len()).map(|index| scope.spawn(move || scenario(index))).collect();
        handles
            .into_iter()
            .filter_map(|handle| handle.join().expect("runs end without a panic"))
            .collect()
    })
}
