//! The catalogue of scenarios and policies for JavaScript callers, read from the simulator's
//! tables.

use crate::convert::to_js;
use crate::error::{JsException, record_call_for_panic_report};
use serde::Serialize;
use switchyard_api::admit::Admit;
use switchyard_api::balance::Balance;
use switchyard_api::builtin;
use switchyard_api::consensus::Consensus;
use switchyard_api::detect::Detection;
use switchyard_api::guard::Guard;
use switchyard_api::heal::Heal;
use switchyard_api::place::Place;
use switchyard_api::policy::{Entry, Family, Value};
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::retry::Retry;
use switchyard_api::standby::Standby;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A built-in scenario.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct BuiltinScenario {
    /// The scenario's name, as accepted by `new Session`.
    key: &'static str,
    /// The scenario's title.
    title: String,
    /// A description in one or two sentences.
    summary: String,
}

/// All policies, by their families.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Families {
    /// Queue disciplines.
    queue: Vec<PolicyEntry>,
    /// Balancers.
    balance: Vec<PolicyEntry>,
    /// Placement rules.
    place: Vec<PolicyEntry>,
    /// Predictors of a task's length.
    predict: Vec<PolicyEntry>,
    /// Retry policies.
    retry: Vec<PolicyEntry>,
    /// Client-side guards: retry budgets, circuit breakers and limits.
    guard: Vec<PolicyEntry>,
    /// Admission rules.
    admit: Vec<PolicyEntry>,
    /// Failure detectors.
    detect: Vec<PolicyEntry>,
    /// Healing rules.
    heal: Vec<PolicyEntry>,
    /// Kinds of spares.
    standby: Vec<PolicyEntry>,
    /// Control planes.
    control: Vec<PolicyEntry>,
}

/// A policy.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct PolicyEntry {
    /// The policy's name in scenario files.
    key: &'static str,
    /// The policy's standard name in the literature.
    name: &'static str,
    /// A one-sentence description.
    summary: &'static str,
    /// The paper or book that the policy comes from.
    source: &'static str,
    /// The policy's parameters.
    params: Vec<ParamEntry>,
}

/// A parameter of a policy.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct ParamEntry {
    /// The parameter's name in scenario files.
    key: &'static str,
    /// A description of the parameter's effect.
    help: &'static str,
    /// A description of the accepted values.
    takes: String,
    /// Default value; for a choice, the index of the option.
    default: Value,
}

/// Registers this module's output types for `types.d.ts`.
#[cfg(test)]
pub fn declare_types(out: &mut crate::typescript::Declarations) {
    out.declare_output::<BuiltinScenario>();
    out.declare_output::<Families>();
}

/// Returns the built-in scenarios, in the order in which the playground lists them.
#[wasm_bindgen(unchecked_return_type = "BuiltinScenario[]")]
pub fn scenarios() -> Result<JsValue, JsException> {
    // The call is recorded so that a panic report can name it.
    record_call_for_panic_report("scenarios".to_owned())?;
    let entry = |(key, _): &(&'static str, &str)| {
        let scenario = builtin::scenario(key).unwrap_or_default();
        BuiltinScenario { key, title: scenario.title, summary: scenario.summary }
    };
    to_js(&builtin::SCENARIOS.iter().map(entry).collect::<Vec<_>>())
}

/// Returns every policy with its parameters and its source in the literature.
#[wasm_bindgen(unchecked_return_type = "Families")]
pub fn policies() -> Result<JsValue, JsException> {
    record_call_for_panic_report("policies".to_owned())?;
    to_js(&Families {
        queue: entries::<Queue>(),
        balance: entries::<Balance>(),
        place: entries::<Place>(),
        predict: entries::<Predict>(),
        retry: entries::<Retry>(),
        guard: entries::<Guard>(),
        admit: entries::<Admit>(),
        detect: entries::<Detection>(),
        heal: entries::<Heal>(),
        standby: entries::<Standby>(),
        control: entries::<Consensus>(),
    })
}

fn entries<F: Family>() -> Vec<PolicyEntry> {
    F::TABLE.iter().map(entry).collect()
}

fn entry<T: ?Sized>(entry: &Entry<T>) -> PolicyEntry {
    let param = |param: &switchyard_api::policy::Param| ParamEntry {
        key: param.key,
        help: param.help,
        takes: param.kind.to_string(),
        default: param.kind.default(),
    };
    PolicyEntry {
        key: entry.key,
        name: entry.name,
        summary: entry.summary,
        source: entry.source,
        params: entry.params.iter().map(param).collect(),
    }
}
