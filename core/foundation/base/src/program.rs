//! The switch between the whole simulator and the site's small program.
//!
//! The small program has only what the cluster picture needs, and is made from the same crates.
//! Where it must behave differently, as by refusing a policy, the code asks [`is_small`]. A
//! development build decides that at run time, so it compiles each crate once, and tests can try both
//! programs. The published small program is compiled with `--cfg small_program`. The answer is then a
//! constant, and the linker drops the code behind it.

use serde::de::{Deserialize, Deserializer, Error};
use std::cell::Cell;

/// Whether this is the published small program. Use it only to drop code that no run of the small
/// program can reach anyway. Unlike [`is_small`], it costs the other programs no time.
pub const IS_TRIMMED: bool = cfg!(small_program);

thread_local! {
    static IS_SMALL: Cell<bool> = const { Cell::new(false) };
}

/// Returns whether this thread runs the small program.
#[inline(always)]
pub fn is_small() -> bool {
    IS_TRIMMED || IS_SMALL.get()
}

/// Chooses whether this thread runs the small program.
pub fn set_small(is_small: bool) {
    IS_SMALL.set(is_small);
}

/// Returns `part`, which no run of the small program has, so that its users can be dropped there.
#[inline(always)]
pub fn unless_trimmed<T>(part: Option<T>) -> Option<T> {
    if IS_TRIMMED { None } else { part }
}

/// Marks code that is about `subject`, which no run of the small program has, so that the rest of
/// that code can be dropped there.
///
/// # Panics
/// Panics in the small program.
#[inline(always)]
pub fn never_in_small(subject: &'static str) {
    if is_small() {
        panic!("the small program has no {subject}");
    }
}

/// Reads a field that the small program lacks.
///
/// # Errors
/// Returns an error if the value is invalid, and always in the small program.
pub fn read_unless_small<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    if is_small() {
        return Err(D::Error::custom(switchyard_text::phrase!(
            "this needs the playground",
            "这需要完整的演练场"
        )));
    }
    T::deserialize(deserializer)
}
