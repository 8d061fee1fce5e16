//! The switch between the whole simulator and the site's small program.
//!
//! The small program has only what the cluster picture needs. It is compiled from the same crates,
//! and any code that it lacks stands behind a test of [`is_small`]. With the feature `starts-small`,
//! a program that never turns the switch off leaves it constant, so link-time optimisation removes
//! that code. Without the feature nothing is removed, but the program behaves in the same way.

use std::cell::Cell;

thread_local! {
    static IS_SMALL: Cell<bool> = const { Cell::new(cfg!(feature = "starts-small")) };
}

/// Returns whether this thread runs the small program.
#[inline(always)]
pub fn is_small() -> bool {
    IS_SMALL.get()
}

/// Chooses whether this thread runs the small program. A program calls this before anything else.
#[inline(always)]
pub fn set_small(is_small: bool) {
    IS_SMALL.set(is_small);
}
