//! Conversion between JavaScript values and the core's types: scenarios, inputs, times and options
//! in, plain objects out.
//!
//! 64-bit integers are converted to JavaScript numbers, which are exact below 2^53. A run's
//! counters stay far below that, and a larger seed is rejected.

use crate::error::{JsException, remember_seed};
use crate::infinity::{InfiniteFields, PLACEHOLDER};
use js_sys::{JSON, Map, Object, Reflect};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_test::Configure as _;
use std::collections::BTreeMap;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::hint::{spelling_hint, truncate_for_message};
use switchyard_api::link;
use switchyard_api::link::RunLink;
use switchyard_api::scenario::{Input, Scenario, ScenarioError, from_text, override_pairs};
use switchyard_api::session::Session;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast as _, JsValue};

/// The largest seed, equal to JavaScript's `Number.MAX_SAFE_INTEGER`.
const SEED_MAX: u64 = (1 << 53) - 1;

/// The keys of a scenario whose values are prose or code.
const FREE_TEXT_KEYS: [&str; 3] = ["source", "title", "summary"];

/// Overrides that are applied to a scenario before it runs.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Options {
    /// The random seed.
    pub seed: Option<u64>,
    /// The time at which the run ends.
    pub until: Option<Time>,
    /// Values by their paths: `{ "policies.queue": "sjf", "nodes.0.count": 4 }`.
    pub set: BTreeMap<String, serde_json::Value>,
}

/// Limits on how much one call may simulate.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Limits {
    /// The limit on events, 10 million by default. A run stops shortly after it reaches this
    /// number, or after eight times as many steps, since some steps emit no event.
    pub max_events: Option<u64>,
}

/// The default limit on events.
const EVENTS_DEFAULT: u64 = 10_000_000;
/// The number of steps allowed per allowed event.
const STEPS_PER_EVENT: u64 = 8;

impl Limits {
    /// Calls `advance` until it reaches its target or a limit is hit, and returns whether it
    /// reached the target. `advance` takes a number of steps, and returns whether it has arrived
    /// and the total number of events, which starts at `events_before`.
    pub fn run_within(
        self,
        events_before: u64,
        mut advance: impl FnMut(u64) -> (bool, u64),
    ) -> bool {
        let max_events = self.max_events.unwrap_or(EVENTS_DEFAULT);
        let mut steps_left = max_events.saturating_mul(STEPS_PER_EVENT);
        let mut new_events = 0_u64;
        while steps_left > 0 && new_events < max_events {
            // Take fewer steps near the limit, so as not to overshoot it by much.
            let steps = ((max_events - new_events) / 16).clamp(1, 100_000).min(steps_left);
            let (arrived, events) = advance(steps);
            if arrived {
                return true;
            }
            steps_left -= steps;
            new_events = events.saturating_sub(events_before);
        }
        false
    }
}

/// Converts `data` to plain JavaScript values: absent values become `null`, maps become objects,
/// and times become seconds.
///
/// # Errors
/// Returns an error if JavaScript cannot represent a number exactly.
pub fn to_js(data: &impl Serialize) -> Result<JsValue, JsException> {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    // `compact` selects serde's non-human-readable form, in which times are numbers.
    let converted = data.compact().serialize(&serializer);
    converted.map_err(|error| JsException::invalid_argument(&error.to_string()))
}

/// Parses an options object, or returns the defaults for `undefined` and `null`. Uses the core's
/// parser, which rejects unknown fields.
///
/// # Errors
/// Returns an error if a field is unknown or has the wrong type.
pub fn parse_options<T: DeserializeOwned + Default>(argument: &JsValue) -> Result<T, JsException> {
    if argument.is_undefined() || argument.is_null() {
        return Ok(T::default());
    }
    let endless = without_end(argument);
    let (text, is_text) = argument_text(endless.as_ref().unwrap_or(argument), "options")?;
    from_text(&text).map_err(|error| keep_position_if_text(error, is_text).into())
}

/// Returns a copy of `options` that removes the scenario's end, if their `until` is `Infinity`.
fn without_end(options: &JsValue) -> Option<JsValue> {
    let until_key = JsValue::from("until");
    let set_key = JsValue::from("set");
    if Reflect::get(options, &until_key).ok()?.as_f64() != Some(f64::INFINITY) {
        return None;
    }

    let copy = |object: &JsValue| Object::assign(&Object::new(), object.unchecked_ref::<Object>());
    let set = copy(&Reflect::get(options, &set_key).ok()?);
    Reflect::set(&set, &until_key, &JsValue::NULL).ok()?;
    let options = copy(options);
    Reflect::set(&options, &set_key, &set).ok()?;
    Some(options.into())
}

/// Parses a time from a number of seconds, or from a string such as `12.5s` or `250ms`.
///
/// # Errors
/// Returns an error if `argument` has neither form.
pub fn parse_time(argument: &JsValue) -> Result<Time, JsException> {
    let parsed = match (argument.as_f64(), argument.as_string()) {
        (Some(f64::INFINITY), _) => return Ok(Time::NEVER),
        (Some(seconds), _) => seconds.to_string().parse::<Time>(),
        (None, Some(text)) => text.parse(),
        (None, None) => {
            return Err(JsException::invalid_argument(
                "a time was expected: a number of seconds, or a text such as 250ms",
            ));
        }
    };
    parsed.map_err(|error| JsException::invalid_argument(&error.to_string()))
}

/// Returns a string unchanged or an object as JSON, and whether `argument` was a string. The core
/// parses both and locates errors in them.
fn argument_text(argument: &JsValue, expected: &str) -> Result<(String, bool), JsException> {
    if let Some(text) = argument.as_string() {
        return Ok((text, true));
    }
    let json = if argument.is_object() { stringify(argument) } else { None };
    let json = json.ok_or_else(|| {
        JsException::invalid_argument(&format!("{expected} was expected: a text or an object"))
    })?;
    Ok((json, false))
}

/// Returns an object as JSON, which has no numbers that are not finite. They become texts, which a
/// field for a number refuses. [`InfiniteFields`] admits `Infinity` where it means "no limit".
fn stringify(object: &JsValue) -> Option<String> {
    let replacer =
        Closure::<dyn Fn(String, JsValue) -> JsValue>::new(|key: String, value: JsValue| {
            match (value.as_f64(), key.as_str()) {
                (Some(f64::INFINITY), "maxEvents") => JsValue::from(SEED_MAX as f64),
                (Some(f64::INFINITY), "until") => JsValue::NULL,
                (Some(f64::INFINITY), _) => JsValue::from(PLACEHOLDER),
                (Some(number), _) if !number.is_finite() => JsValue::from(number.to_string()),
                // JSON would write a `Map` as an empty object.
                _ if value.is_instance_of::<Map>() => JsValue::from("a Map"),
                _ => value,
            }
        });
    JSON::stringify_with_replacer(object, replacer.as_ref()).ok()?.as_string()
}

/// Returns an exercise as JSON. An infinite bound or limit becomes `null`, which means "none". Any
/// other number that is not finite becomes a text, so that its case gets an error.
pub fn stringify_exercise(exercise: &JsValue) -> Option<String> {
    const LIMIT_KEYS: [&str; 6] =
        ["capMs", "deadlineMs", "max", "maximum_ring_size", "memory_limit", "room"];
    let replacer =
        Closure::<dyn Fn(String, JsValue) -> JsValue>::new(|key: String, value: JsValue| {
            // The bounds of a linear program are lists of a low and a high end.
            let is_upper_limit = key == "1" || LIMIT_KEYS.contains(&key.as_str());
            match value.as_f64() {
                Some(f64::INFINITY) if is_upper_limit => JsValue::NULL,
                Some(f64::NEG_INFINITY) if key == "0" => JsValue::NULL,
                Some(number) if !number.is_finite() => JsValue::from(number.to_string()),
                _ => value,
            }
        });
    JSON::stringify_with_replacer(exercise, replacer.as_ref()).ok()?.as_string()
}

/// Clears the error's line and column if the input was an object, which has no lines.
fn keep_position_if_text(error: ScenarioError, is_text: bool) -> ScenarioError {
    if is_text { error } else { ScenarioError { line: 0, column: 0, ..error } }
}

/// Parses an input such as `crash: w1` or `{ crash: "w1" }` for a run of `scenario`.
///
/// # Errors
/// Returns an error if `argument` is not a valid input.
pub fn parse_input(argument: &JsValue, scenario: &Scenario) -> Result<Input, JsException> {
    let (text, is_text) = argument_text(argument, "an input such as \"crash: w1\"")?;
    let mut infinite = InfiniteFields::default();
    let text = if is_text { text } else { infinite.take_from_json(&text) };

    let input = from_text::<Input>(&text).map_err(|error| keep_position_if_text(error, is_text))?;
    infinite.check(scenario)?;
    Ok(input)
}

/// Parses a scenario from a built-in's name, YAML or JSON text, an object, or a link, and applies
/// `options`.
///
/// # Errors
/// Returns an error for the first problem in the scenario.
pub fn parse_scenario(argument: &JsValue, options: &Options) -> Result<Scenario, JsException> {
    let (text, is_text) = argument_text(argument, "a scenario")?;
    let mut infinite = InfiniteFields::default();
    let text = if is_text { text } else { infinite.take_from_json(&text) };

    // A whole must be replaced before its parts, in either notation of an index.
    let mut ordered = BTreeMap::new();
    for (path, value) in &options.set {
        ordered.insert(path.replace('[', ".").replace(']', ""), (path, value));
    }

    let mut overrides = Vec::new();
    for (dotted_path, (path, value)) in ordered {
        let mut value = value.clone();
        infinite.take_from_override(&dotted_path, &mut value);
        overrides.push((path.clone(), yaml(path, &value)));
    }
    overrides.extend(options.until.map(|until| ("until".to_owned(), until.to_string())));
    overrides.extend(options.seed.map(|seed| ("seed".to_owned(), seed.to_string())));
    let overrides = override_pairs(&overrides);
    let scenario = if is_text && link::is_link(&text) {
        let scenario = RunLink::decode(&text)?.to_scenario();
        if overrides.is_empty() { scenario } else { scenario.into_overridden(&overrides)? }
    } else {
        let text = if is_text { builtin_text(&text)?.unwrap_or(&text) } else { &text };
        Scenario::parse_with(text, &overrides)
            .map_err(|error| keep_position_if_text(error, is_text))?
    };
    infinite.check(&scenario)?;
    check_and_record_seed(scenario.seed)?;
    Ok(scenario)
}

/// Records `seed` for panic reports, or rejects it if JavaScript cannot represent it exactly.
fn check_and_record_seed(seed: u64) -> Result<(), JsException> {
    if seed > SEED_MAX {
        let message =
            format!("{seed} is more than JavaScript counts exactly: expected at most {SEED_MAX}");
        return Err(ScenarioError {
            path: "seed".to_owned(),
            ..ScenarioError::without_position(switchyard_api::scenario::Message::verbatim(message))
        }
        .into());
    }
    remember_seed(seed);
    Ok(())
}

/// Creates a session (a seekable simulation) at its start, or at a share link's position if
/// `options` overrides nothing. If such a link's run differs in this version, also returns a
/// message about where it diverges.
///
/// # Errors
/// Returns an error in the same cases as [`parse_scenario`].
pub fn open_session(
    argument: &JsValue,
    options: &Options,
) -> Result<(Session, Option<String>), JsException> {
    let has_no_overrides =
        options.set.is_empty() && options.until.is_none() && options.seed.is_none();
    match argument.as_string().filter(|text| has_no_overrides && link::is_link(text)) {
        Some(text) => {
            let shared = RunLink::decode(&text)?;
            check_and_record_seed(shared.scenario.seed)?;
            let (session, divergence) = shared.open_within(EVENTS_DEFAULT * STEPS_PER_EVENT)?;
            Ok((session, divergence.map(|divergence| divergence.to_string())))
        }
        None => Ok((Session::new(parse_scenario(argument, options)?)?, None)),
    }
}

/// Returns the text of the built-in scenario named `text`, or `None` if `text` does not look like a
/// name. An unknown name is an error.
fn builtin_text(text: &str) -> Result<Option<&'static str>, JsException> {
    let looks_like_name =
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let found = builtin::SCENARIOS.iter().find(|(key, _)| *key == text).map(|(_, text)| *text);
    if found.is_some() || !looks_like_name {
        return Ok(found);
    }
    let keys: Vec<_> = builtin::SCENARIOS.iter().map(|(key, _)| *key).collect();
    let message = format!(
        "there is no built-in scenario {:?}{}",
        truncate_for_message(text),
        spelling_hint(text, &keys)
    );
    Err(ScenarioError::without_position(switchyard_api::scenario::Message::verbatim(message))
        .into())
}

/// Formats an override's value as on the command line, where strings are read as YAML. Free text is
/// quoted unless it already is, because YAML would fold its lines and cut it at a `#`.
fn yaml(path: &str, value: &serde_json::Value) -> String {
    let is_free_text = path.rsplit('.').next().is_some_and(|key| FREE_TEXT_KEYS.contains(&key));
    match value.as_str() {
        Some(text) if !is_free_text || text.starts_with(['"', '\'', '|', '>']) => text.to_owned(),
        _ => value.to_string(),
    }
}

/// Converts the argument `name` to the number of a task, an event or a branch. Returns `None` for a
/// number that none can have.
///
/// # Errors
/// Returns an error if JavaScript could not convert the argument to a number.
pub fn parse_number<T: TryFrom<u64>>(number: f64, name: &str) -> Result<Option<T>, JsException> {
    if number.is_nan() {
        return Err(JsException::invalid_argument(&format!("{name}: a number was expected")));
    }
    let whole = number as u64;
    Ok(if whole as f64 == number { T::try_from(whole).ok() } else { None })
}
