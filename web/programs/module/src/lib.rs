//! The simulation as an ES module, for scripts in pages and in Node: scenarios in, plain objects
//! out.
//!
//! [`session::Session`] wraps the core's session with JavaScript names, and free functions cover
//! what needs no session. Results are converted by serde-wasm-bindgen to the same objects as the
//! core's JSON, with times in seconds. Failures are thrown as an `Error` with a location. A test
//! generates `types.d.ts` from the core's types, and wasm-bindgen includes it in its declarations.
//!
//! | module | purpose |
//! | --- | --- |
//! | [`error`] | errors for invalid scenarios, links and inputs, and for panics |
//! | [`convert`] | conversion of results, scenarios, times and options |
//! | `infinity` | the fields in which `Infinity` means "no limit" |
//! | [`session`] | a run that goes forward and back, takes input, and branches |
//! | [`headless`] | complete runs without history; exercises |
//! | [`catalogue`] | the built-in scenarios and policies |
//! | [`teaching`] | homework sheets, and the codes with which students prove that they solved exercises |
//! | [`mod@timestamps`] | Lamport and vector timestamps of typed events, and practice |
//! | `typescript` | in tests: the generator of the TypeScript declarations |

pub mod error;
pub mod convert;
mod infinity;
pub mod session;
pub mod headless;
pub mod catalogue;
pub mod teaching;
pub mod timestamps;
#[cfg(test)]
mod typescript;

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &'static str = include_str!("../types.d.ts");

/// Returns the simulator's version, such as `0.2.0`. Runs of one version are bit-identical on every
/// platform.
#[wasm_bindgen]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").to_owned()
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_package_has_the_version_of_the_program() {
        let package: serde_json::Value =
            serde_json::from_str(include_str!("../package.json")).unwrap();
        assert_eq!(package["version"], env!("CARGO_PKG_VERSION"));
    }
}
