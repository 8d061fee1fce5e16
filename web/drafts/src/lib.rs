//! The rules by which the playground and the laboratory keep what a user types.
//!
//! The crate knows neither the simulator nor the browser. Stored values come in as data, and leave
//! as writes that `switchyard-browser` makes.
//!
//! The forms that are written in JavaScript must store a key at once, before any wasm has loaded.
//! So `static/teach/draft.js` repeats the rules for a text that stands alone, and both are tested
//! against `cases.json`.

pub mod storage;
pub mod student;
pub mod draft;
#[cfg(test)]
mod tests;
