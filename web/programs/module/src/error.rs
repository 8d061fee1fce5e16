//! Errors: a JavaScript `Error` whose `name` is the kind, with the location where that is known.
//!
//! Panics are thrown too. The module's state is then unreliable, so later calls are refused.

use js_sys::{Error, JsString, Reflect};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use switchyard_api::link::LinkError;
use switchyard_api::scenario::{Problem, ScenarioError};
use switchyard_api::session::ActionRejected;
use wasm_bindgen::JsValue;

/// Number of recent calls to include in a panic report.
const CALLS_MAX: usize = 20;

thread_local! {
    static SEED: Cell<u64> = const { Cell::new(0) };
    static CALLS: RefCell<VecDeque<String>> = const { RefCell::new(VecDeque::new()) };
    static POISONED: Cell<bool> = const { Cell::new(false) };
    static HOOKS_INSTALLED: Cell<bool> = const { Cell::new(false) };
}

#[wasm_bindgen::prelude::wasm_bindgen]
extern "C" {
    /// Returns the source from which the interpreter of scripted policies is loaded. `interpreter`
    /// is an export that the build adds to the module's script.
    #[wasm_bindgen(js_namespace = interpreter)]
    fn source() -> JsValue;
}

/// A JavaScript error to throw to the caller.
pub struct JsException(Error);

impl From<JsException> for JsValue {
    fn from(thrown: JsException) -> Self {
        thrown.0.into()
    }
}

impl JsException {
    /// Creates an error whose `name` identifies its kind.
    fn new(name: &str, message: &str) -> Self {
        let error = Error::new(message);
        error.set_name(name);
        Self(error)
    }

    /// Creates a `TypeError` for an invalid argument.
    pub fn invalid_argument(message: &str) -> Self {
        Self::new("TypeError", message)
    }

    /// Adds the property `field` to the error.
    fn with(self, field: &str, value: impl Into<JsValue>) -> Self {
        // Setting a field of an ordinary object does not fail.
        let _ = Reflect::set(&self.0, &JsString::from(field), &value.into());
        self
    }
}

impl From<ScenarioError> for JsException {
    fn from(error: ScenarioError) -> Self {
        Self::new("ScenarioError", &error.to_string())
            .with("path", error.path)
            .with("line", error.line)
            .with("column", error.column)
            .with("reason", error.message.to_string())
    }
}

impl From<Problem> for JsException {
    /// Converts a scenario's validation error, which has no line or column.
    fn from(Problem { path, message }: Problem) -> Self {
        ScenarioError { line: 0, column: 0, path, message }.into()
    }
}

impl From<LinkError> for JsException {
    fn from(error: LinkError) -> Self {
        Self::new("LinkError", &error.to_string())
    }
}

impl From<ActionRejected> for JsException {
    fn from(ActionRejected(reason): ActionRejected) -> Self {
        Self::new("RejectedError", &reason)
    }
}

/// Records `call` for panic reports. The first call also installs the panic hook and the script
/// interpreter.
///
/// # Errors
/// Returns an error if the module has panicked before.
pub fn record_call_for_panic_report(call: String) -> Result<(), JsException> {
    if POISONED.get() {
        return Err(JsException::new(
            "BrokenError",
            "the simulation broke before: load the module anew",
        ));
    }
    if !HOOKS_INSTALLED.replace(true) {
        throw_panics();
        switchyard_script_loader::install(source);
    }
    CALLS.with_borrow_mut(|calls| {
        if calls.len() == CALLS_MAX {
            calls.pop_front();
        }
        calls.push_back(call);
    });
    Ok(())
}

/// Records the seed of the most recently opened scenario, for panic reports.
pub fn remember_seed(seed: u64) {
    SEED.set(seed);
}

/// Installs a panic hook that throws a `BrokenError` with the version, seed and recent calls needed
/// to reproduce the panic.
fn throw_panics() {
    std::panic::set_hook(Box::new(|info| {
        POISONED.set(true);
        let calls = CALLS.try_with(|calls| {
            calls.try_borrow().map(|calls| calls.iter().cloned().collect::<Vec<_>>())
        });
        let calls = calls.ok().and_then(Result::ok).unwrap_or_default();
        let version = env!("CARGO_PKG_VERSION");
        let message = format!(
            "Switchyard {version} broke: {info}\nseed {}, last calls: {}",
            SEED.get(),
            calls.join(", ")
        );
        let calls: js_sys::Array = calls.into_iter().map(JsValue::from).collect();
        let error = JsException::new("BrokenError", &message)
            .with("seed", SEED.get() as f64)
            .with("calls", calls);
        wasm_bindgen::throw_val(error.into());
    }));
}
