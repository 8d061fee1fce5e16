//! The scenario that results from choosing one consensus protocol, or several to compare.

use crate::library::OPENING_KEY;
use crate::player::is_sandbox;
use crate::text::{Lang, Text, policy_name};
use switchyard_api::builtin;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{Consensus, ControlPolicy, MISTAKE_PARAM_KEY};
use switchyard_api::policy::Value;
use switchyard_api::scenario::{Compare, Input, Policies, Scenario};

/// The probe's timeout, in mean times for a message and its disk write. The slowest healthy write
/// takes half as many: under Paxos, it waits for one round of two phases and then has its own.
const PROBE_TIMEOUT_HOPS: u64 = 20;

/// Returns `scenario` under the `chosen` protocols, with a title in `lang` that names them.
pub fn with_protocols(scenario: &Scenario, chosen: &[ControlPolicy], lang: Lang) -> Scenario {
    let names: Vec<_> = chosen.iter().map(|control| protocol_name(control, lang).into()).collect();
    let mut title = lang.join_with_and(&names);
    let mut base = scenario.clone();
    let sandbox = if is_sandbox(scenario) { builtin::scenario(OPENING_KEY) } else { None };
    if let Some(sandbox) = &sandbox {
        undo_earlier_choice(&mut base, sandbox);
        if chosen.len() == 1 {
            title = lang.translate_with(Text::SandboxTitle, &[&title]);
        } else {
            // The lanes draw no tasks. A task that is slow to commit would also turn the gateway,
            // and the probe with it, away from a healthy leader.
            base.workload.clear();
            base.policies = Policies::default();
        }
    }
    if chosen.len() > 1 && base.compare.is_none() {
        base.compare = Some(probe_for(&base));
    }

    let mut chosen = chosen.to_vec();
    // A protocol that is chosen again gets back the settings that it had.
    if let Some(control) = &base.control
        && let Some(again) = chosen.iter_mut().find(|it| it.key() == control.key())
    {
        *again = again.clone().with_settings_of(control);
    }
    let changed = Scenario { title, ..base.with_protocols(&chosen) };

    match sandbox {
        Some(sandbox) if changed == Scenario { title: changed.title.clone(), ..bare(&sandbox) } => {
            sandbox
        }
        _ => changed,
    }
}

/// Returns the name of the protocol of `control`.
pub fn protocol_name(control: &ControlPolicy, lang: Lang) -> &'static str {
    policy_name::<Consensus>(lang, control.entry())
}

/// Returns `scenario` without the summary and the expectations, which a choice removes.
fn bare(scenario: &Scenario) -> Scenario {
    scenario.with_protocols(scenario.control.as_slice())
}

/// Undoes what a comparison changed in a `variant` of the `sandbox`, and restores the settings that
/// its protocol could not carry. Settings that the user has edited stay.
fn undo_earlier_choice(variant: &mut Scenario, sandbox: &Scenario) {
    if variant.workload.is_empty() {
        variant.workload.clone_from(&sandbox.workload);
        variant.policies = sandbox.policies.clone();
    }
    if variant.compare.take().is_some_and(|compare| !compare.with.is_empty()) {
        variant
            .script
            .retain(|step| step.at > Time::ZERO || !matches!(step.input, Input::Timeout(_)));
    }

    if let (Some(current), Some(original)) = (&variant.control, &sandbox.control) {
        let unedited = ControlPolicy::new(current.key()).map(|it| it.with_settings_of(original));
        if unedited == Some(current.clone().with(MISTAKE_PARAM_KEY, Value::Choice(0))) {
            variant.control = Some(original.clone());
        }
    }
}

/// Returns the settings of a probe client that a healthy cluster of `scenario` answers in time.
fn probe_for(scenario: &Scenario) -> Compare {
    let mut hop = scenario.network.latency.as_ref().map_or(Duration::ZERO, |it| it.mean());
    for (param, value) in scenario.control.iter().flat_map(ControlPolicy::params) {
        if let ("sync", Value::Duration(sync)) = (param.key, value) {
            hop += *sync;
        }
    }

    let default = Compare::default();
    let multiple = hop.0.saturating_mul(PROBE_TIMEOUT_HOPS) / default.timeout.0;
    if multiple <= 1 {
        return default;
    }
    // Rare writes do not overtake each other, and leave the picture readable.
    let timeout = Duration(multiple * default.timeout.0);
    Compare { probe: Duration(timeout.0 / 2), timeout, ..default }
}

#[cfg(test)]
pub(crate) mod tests;
