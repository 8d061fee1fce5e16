//! Built-in policies that are looked up at compile time.
//!
//! [`Policy::new`] searches its family's table at run time, so a program that calls it contains
//! every policy of the family. `builtin_policy!` lets the linker drop the others.

use super::{Entry, Family, Policy};

/// Creates a built-in policy with default parameters, as in `builtin_policy!(QueuePolicy, "fcfs")`.
/// The result equals that of [`Policy::new`], and an unknown key does not compile.
#[doc(hidden)]
#[macro_export]
macro_rules! builtin_policy {
    ($policy:ty, $key:expr) => {{
        const INDEX: usize = <$policy>::index_of($key);
        <$policy>::with_defaults(INDEX, const { &<$policy>::copy_entry(INDEX) })
    }};
}

impl<F: Family> Policy<F> {
    /// Returns a copy of the table's entry at `index`. A reference into the table would keep the
    /// whole table in the program.
    #[doc(hidden)]
    pub const fn copy_entry(index: usize) -> Entry<F::Object> {
        let Entry { key, name, summary, source, measure, params, build } = F::TABLE[index];
        Entry { key, name, summary, source, measure, params, build }
    }
}
