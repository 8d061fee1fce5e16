//! Lamport and vector timestamps of typed events, and practice questions on them.

use crate::convert::{parse_options, to_js};
use crate::error::{JsException, record_call_for_panic_report};
use switchyard_api::timestamps::practice::{TimestampAttempt, TimestampPractice};
use switchyard_api::timestamps::{TimestampOptions, TimestampReport};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Registers this module's input and output types for `types.d.ts`.
#[cfg(test)]
pub fn declare_types(out: &mut crate::typescript::Declarations) {
    out.declare_input::<TimestampOptions>();
    out.declare_input::<TimestampAttempt>();
    out.declare_output::<TimestampReport>();
    out.declare_output::<TimestampPractice>();
}

/// Gives typed events their Lamport and vector timestamps, draws them, and compares two of them.
///
/// @throws {TypeError} The events or the options are invalid.
#[wasm_bindgen(unchecked_return_type = "TimestampReport")]
pub fn timestamps(
    #[wasm_bindgen(
        unchecked_param_type = "TimestampOptions",
        param_description = "the events, and the two to compare"
    )]
    given: JsValue,
) -> Result<JsValue, JsException> {
    record_call_for_panic_report("timestamps".to_owned())?;
    let report = TimestampReport::new(&parse_options::<TimestampOptions>(&given)?)
        .map_err(|error| JsException::invalid_argument(&error))?;
    to_js(&report)
}

/// Returns a seeded question on timestamps, and explains the first wrong entry of an attempt.
///
/// @throws {TypeError} The options are invalid.
#[wasm_bindgen(js_name = timestampPractice, unchecked_return_type = "TimestampPractice")]
pub fn timestamp_practice(
    #[wasm_bindgen(
        unchecked_param_type = "TimestampAttempt",
        param_description = "the seed, and the student's entries"
    )]
    given: JsValue,
) -> Result<JsValue, JsException> {
    record_call_for_panic_report("timestampPractice".to_owned())?;
    to_js(&TimestampPractice::new(&parse_options::<TimestampAttempt>(&given)?))
}
