//! Test helpers shared by several crates. This crate depends on no other crate of the project, so
//! none is compiled twice because of it.

// Measures how the cost of a policy's decision grows with the queue.
pub mod growth;
// Whether the full test suite was requested, and which required programs are missing.
pub mod scope;

/// A replacement for `#[test]` that runs the same tests in a browser. Import it with
/// `#[macro_use] extern crate`.
#[cfg(target_arch = "wasm32")]
pub use wasm_bindgen_test::wasm_bindgen_test as test;

/// Derives a variant of a fixture.
pub trait Edited {
    /// Returns the text with every `from` replaced by `to`.
    ///
    /// # Panics
    /// Panics if `from` does not occur, where [`str::replace`] would return the text unchanged.
    fn edited(&self, from: &str, to: &str) -> String;
}

impl Edited for str {
    #[track_caller]
    fn edited(&self, from: &str, to: &str) -> String {
        assert!(self.contains(from), "{from:?} does not occur in:\n{self}");
        self.replace(from, to)
    }
}

#[cfg(test)]
mod tests {
    use super::Edited as _;

    #[test]
    #[should_panic(expected = "\"cpu: 2\" does not occur")]
    fn an_edit_that_matches_nothing_fails() {
        "cpu: 1".edited("cpu: 2", "cpu: 4");
    }
}
