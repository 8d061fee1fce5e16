//! The policies that are in effect, for the page's labels and controls.
//!
//! A [`View`] and the `Set*` inputs know only the section `policies`, which a source may override.
//! The page has one control for each family, and gives it the main policy of the [`Model`]: that of
//! `policies`, or that of the first source if every source overrides it.

#[cfg(test)]
mod tests;

use crate::program::Program;
use std::cell::LazyCell;
use switchyard_api::scenario::model::{Model, PolicyKey};
use switchyard_api::scenario::{Input, Policies, Scenario, ScenarioError, override_pairs};
use switchyard_api::script::{Role, Script};
use switchyard_api::session::Session;
use switchyard_api::view::{PolicyView, View};

/// Returns `view` with the main policies of `model` in place of those that no source follows.
pub(crate) fn view(mut view: View, model: &Model) -> View {
    if let Some(queue) = model.queue().overriding() {
        view.queue_policy = PolicyView::from_policy(queue);
    }
    if let Some(balance) = model.balance().overriding() {
        view.balance_policy = PolicyView::from_policy(balance);
    }

    if let Some(resilience) = &mut view.metrics.resilience {
        // The view has the dispatcher's binding, which is early when a tier has a shared queue.
        resilience.policies.binding = *model.binding().value;
        let main_policies = LazyCell::new(|| model.main_policies());
        for key in overridden_keys(model) {
            key.copy(&main_policies, &mut resilience.policies);
        }
    }
    view
}

/// Returns the main policy for `role` if it is a script.
pub fn script<'a>(model: &'a Model, role: Role) -> Option<&'a Script> {
    match role {
        Role::Queue => model.queue().value.script(),
        Role::Balance => model.balance().value.script(),
        Role::Retry => model.retry().value.as_ref()?.script(),
        _ => model.policies.script(role),
    }
}

/// Returns `changed`, which is `scenario` with another policy for `role` under `policies`. If no
/// source would follow that policy, it replaces the main policy instead.
pub fn with_policy_from(scenario: &Scenario, changed: Scenario, role: Role) -> Scenario {
    let model = Model::new(&changed);
    let Some(key) = PolicyKey::for_role(role).filter(|key| model.tiers().is_overridden(*key))
    else {
        return changed;
    };

    let mut moved = changed.clone();
    key.copy(&scenario.policies, &mut moved.policies);
    for index in model.source(0).policy_origins(key).into_iter().flatten() {
        key.set_in_source(&mut moved.workload[index], Some(&model.policies));
    }
    // An invalid script stays under `policies`, where the run's validation reports it.
    if moved.check().is_ok() { moved } else { changed }
}

/// Returns the scenario to run instead of applying `input`, if that would change a policy
/// which every source overrides. No input can change a source's own policy.
pub fn scenario_for_input(
    session: &Session,
    input: &Input,
) -> Option<Result<Scenario, ScenarioError>> {
    Program::current().override_sources?(session, input)
}

/// Implements [`scenario_for_input`] for the programs whose sources can have their own policies.
pub(crate) fn override_sources(
    session: &Session,
    input: &Input,
) -> Option<Result<Scenario, ScenarioError>> {
    let model = session.model();
    let current = model.main_policies();
    let mut changed = current.clone();
    changed.apply_input(input);
    let key = overridden_keys(model).find(|key| key.to_json(&changed) != key.to_json(&current))?;

    // Earlier inputs have copied the source's timeout, and would bring it back once it is removed.
    let mut scenario = session.to_scenario();
    if key == PolicyKey::Timeout {
        for step in &mut scenario.script {
            if let Input::SetClient(client) = &mut step.input {
                client.timeout = None;
            }
        }
    }
    Some(scenario.into_overridden(&override_pairs(&policy_overrides(model, &changed))))
}

/// Returns the overrides that make `policies` the main policies of `model`.
pub(crate) fn policy_overrides(model: &Model, policies: &Policies) -> Vec<(String, String)> {
    let (defaults, mut overrides) = split_policies(model, policies);
    overrides.push(("policies".to_owned(), to_json(&defaults)));
    overrides
}

/// Splits the main `policies` into the section `policies` and the changes to the sources' own.
pub(crate) fn split_policies(
    model: &Model,
    policies: &Policies,
) -> (Policies, Vec<(String, String)>) {
    let current = model.main_policies();
    let mut defaults = policies.clone();
    let mut overrides = Vec::new();
    for key in overridden_keys(model) {
        let json = key.to_json(policies);
        // A source whose key is removed follows `policies`, which must then lack it too.
        if json != "null" {
            key.copy(&model.policies, &mut defaults);
        }
        if json != key.to_json(&current) {
            for path in source_paths(model, key) {
                overrides.push((path, json.clone()));
            }
        }
    }
    (defaults, overrides)
}

/// Returns the main policies of `scenario` with the section `defaults` and with `overrides`. This is
/// the inverse of [`split_policies`].
pub(crate) fn join_policies(
    scenario: &Scenario,
    defaults: Policies,
    overrides: &[(String, String)],
) -> Result<Policies, ScenarioError> {
    if overridden_keys(&Model::new(scenario)).next().is_none() {
        return Ok(defaults);
    }

    let mut all = vec![("policies".to_owned(), to_json(&defaults))];
    all.extend_from_slice(overrides);
    Ok(Model::new(&scenario.clone().into_overridden(&override_pairs(&all))?).main_policies())
}

/// Returns `overrides` without those that set the main policies of `model`.
pub(crate) fn other_overrides(
    model: &Model,
    mut overrides: Vec<(String, String)>,
) -> Vec<(String, String)> {
    let mut prefixes = vec!["policies".to_owned()];
    for key in overridden_keys(model) {
        prefixes.extend(source_paths(model, key));
    }

    let is_subpath = |rest: &str| rest.is_empty() || rest.starts_with(['.', '[']);
    overrides.retain(|(path, _)| {
        !prefixes.iter().any(|prefix| path.strip_prefix(prefix.as_str()).is_some_and(is_subpath))
    });
    overrides
}

/// Returns the paths at which the setting at `path` takes effect. They differ from `path` if that
/// leads to or into a policy which every source overrides.
pub(crate) fn paths(model: &Model, path: &str) -> Vec<String> {
    for key in overridden_keys(model) {
        if let Some(rest) = path.strip_prefix(key.path(None).as_str())
            && (rest.is_empty() || rest.starts_with('.'))
        {
            return source_paths(model, key).into_iter().map(|path| path + rest).collect();
        }
    }
    vec![path.to_owned()]
}

fn overridden_keys(model: &Model) -> impl Iterator<Item = PolicyKey> {
    PolicyKey::ALL.iter().copied().filter(|key| model.tiers().is_overridden(*key))
}

/// Returns the paths that set the main policy for the overridden `key`. Other tiers are left alone
/// even if their policy is equal, so that every change can be reversed.
fn source_paths(model: &Model, key: PolicyKey) -> Vec<String> {
    model.source(0).policy_paths(key)
}

fn to_json(policies: &Policies) -> String {
    serde_json::to_string(policies).unwrap_or_default()
}
