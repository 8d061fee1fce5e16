//! The JavaScript API for headless runs, which keep no history, and for textbook exercises.

use crate::convert::{self, Limits, Options, parse_options, to_js};
use crate::error::{JsException, record_call_for_panic_report};
use js_sys::JSON;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use switchyard_api::clock::Time;
use switchyard_api::export::Report;
use switchyard_api::progress::Progress;
use switchyard_api::scenario::{Note, Scenario};
use switchyard_api::spans::SpanError;
use switchyard_api::trace::Fingerprint;
use switchyard_api::view::{LayerView, View};
use switchyard_api::world::{SpanReplay, World};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

const TOO_LONG: &str = "the run is too long: lower until, or raise maxEvents";

/// The result of a run.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Outcome<'a> {
    /// Whether the run has ended. False if a limit was reached first.
    over: bool,
    /// Whether the run has ended and meets every expectation of the scenario.
    met: bool,
    #[serde(flatten)]
    report: Report<'a>,
    /// The work that is left undone, with the reasons.
    progress: Progress,
    /// The metrics of each class of requests. Empty in a run without clients.
    layers: Vec<LayerView>,
    /// The settings that have no effect and the steps that were skipped, each with the reason.
    notes: Vec<Note>,
}

/// [`Options`] and [`Limits`] in one object. `#[serde(flatten)]` is avoided, because unknown fields
/// would go unnoticed.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
struct RunOptions {
    seed: Option<u64>,
    until: Option<Time>,
    /// Overrides of scenario fields, by path.
    set: BTreeMap<String, Value>,
    max_events: Option<u64>,
}

/// Registers this module's output types for `types.d.ts`.
#[cfg(test)]
pub fn declare_types(out: &mut crate::typescript::Declarations) {
    out.declare_output::<Outcome>();
    out.declare_output::<switchyard_api::spans::SpanTree>();
}

/// Returns the `Outcome` for the current state of `world` as a JavaScript object. `fingerprint` is
/// the hash of the events so far, and `set_paths` are the paths that the option `set` has replaced.
pub fn outcome_to_js(
    scenario: &Scenario,
    set_paths: &[String],
    view: &View,
    world: &World,
    fingerprint: Fingerprint,
) -> Result<JsValue, JsException> {
    // Fails if an error in a scripted policy has stopped the run.
    world.check_scripts()?;
    let report = Report::new(scenario, view, world, fingerprint);
    let progress = world.progress();
    let overrides: Vec<_> = set_paths.iter().map(|path| (path.as_str(), "")).collect();
    let notes = world.append_run_notes(scenario.notes_after_overrides(&overrides));
    to_js(&Outcome {
        over: view.over,
        met: view.over && report.meets_expectations(),
        report,
        progress,
        layers: world.layers(),
        notes,
    })
}

/// Runs a scenario to its end without keeping its history. This is several times as fast as a
/// session, and suits sweeps.
///
/// Returns the metrics, the workers, the scenario's expectations, and whether the run has ended.
///
/// @throws {ScenarioError} The first problem in the scenario.
#[wasm_bindgen(unchecked_return_type = "Outcome")]
pub fn run(
    #[wasm_bindgen(
        unchecked_param_type = "ScenarioSource",
        param_description = "a built-in scenario's name, YAML or JSON, an object, or a link"
    )]
    scenario: JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "Options & Limits",
        param_description = "what of it is replaced, and how far to go at most"
    )]
    given: JsValue,
) -> Result<JsValue, JsException> {
    record_call_for_panic_report("run".to_owned())?;
    let RunOptions { seed, until, set, max_events } = parse_options(&given)?;
    let set_paths: Vec<_> = set.keys().cloned().collect();
    let parsed = convert::parse_scenario(&scenario, &Options { seed, until, set })?;
    let mut world = World::new(&parsed)?;
    let mut fingerprint = Fingerprint::default();
    let events_before = 0;
    let has_ended = Limits { max_events }.run_within(events_before, |steps| {
        (world.run_with_step_limit(Time::NEVER, steps, &mut fingerprint), world.next_seq().0)
    });
    // Only a caller who has set a limit expects the metrics of a part of the run.
    if !has_ended && max_events.is_none() {
        return Err(JsException::invalid_argument(TOO_LONG));
    }

    outcome_to_js(&parsed, &set_paths, &world.view(), &world, fingerprint)
}

/// Replays a scenario to show how one request spent its time.
///
/// Returns the request's spans and its critical path.
///
/// @throws {ScenarioError} The first problem in the scenario.
#[wasm_bindgen(js_name = requestSpans, unchecked_return_type = "SpanTree")]
pub fn request_spans(
    #[wasm_bindgen(
        unchecked_param_type = "ScenarioSource",
        param_description = "a built-in scenario's name, YAML or JSON, an object, or a link"
    )]
    scenario: JsValue,
    #[wasm_bindgen(
        unchecked_param_type = "string",
        param_description = "median, p99, slowest, failed, or a request's name such as R17"
    )]
    request: JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "Options & Limits",
        param_description = "the values to replace, and the limit on events"
    )]
    given: JsValue,
) -> Result<JsValue, JsException> {
    record_call_for_panic_report("requestSpans".to_owned())?;
    let to_exception = |error: SpanError| JsException::invalid_argument(&error.to_string());
    let choice = request.as_string().unwrap_or_default().parse().map_err(to_exception)?;
    let RunOptions { seed, until, set, max_events } = parse_options(&given)?;
    let parsed = convert::parse_scenario(&scenario, &Options { seed, until, set })?;

    let mut replay = SpanReplay::new(World::new(&parsed)?, choice).map_err(to_exception)?;
    let limits = Limits { max_events };
    if !limits.run_within(0, |steps| (replay.advance(steps), replay.world().next_seq().0)) {
        return Err(JsException::invalid_argument(TOO_LONG));
    }

    replay.world().check_scripts()?;
    to_js(&replay.finish().map_err(to_exception)?)
}

/// Parses and validates a scenario.
///
/// Returns the scenario as an object, with all defaults filled in.
///
/// @throws {ScenarioError} The first problem in the scenario.
#[wasm_bindgen(unchecked_return_type = "Scenario")]
pub fn scenario(
    #[wasm_bindgen(
        unchecked_param_type = "ScenarioSource",
        param_description = "a built-in scenario's name, YAML or JSON, an object, or a link"
    )]
    source: JsValue,
    #[wasm_bindgen(
        unchecked_optional_param_type = "Options",
        param_description = "what of it is replaced"
    )]
    given: JsValue,
) -> Result<JsValue, JsException> {
    record_call_for_panic_report("scenario".to_owned())?;
    to_js(&convert::parse_scenario(&source, &parse_options(&given)?)?)
}

/// Solves textbook exercises, and returns one answer per case, in order. A case that cannot be
/// solved yields `{ error: { path, message } }` and does not affect the others.
#[wasm_bindgen(unchecked_return_type = "Answer[]")]
pub fn solve(
    #[wasm_bindgen(
        unchecked_param_type = "Exercise",
        param_description = "its kind and its cases"
    )]
    exercise: JsValue,
) -> Result<JsValue, JsException> {
    record_call_for_panic_report("solve".to_owned())?;
    let text = convert::stringify_exercise(&exercise).ok_or_else(|| {
        JsException::invalid_argument("an exercise was expected: { kind, cases }")
    })?;
    let answers = switchyard_solve::solve(&text);
    // The answers are already JSON, and the first line belongs to this exercise.
    JSON::parse(answers.text.lines().next().unwrap_or("[]"))
        .map_err(|_| JsException::invalid_argument("the answers are no JSON"))
}

/// Triggers a panic, to test a page's error handling. Throws a `BrokenError`, as do later calls to
/// the simulation.
#[wasm_bindgen(js_name = breakOnPurpose)]
pub fn break_on_purpose() -> Result<(), JsException> {
    record_call_for_panic_report("breakOnPurpose".to_owned())?;
    panic!("this was on purpose");
}
