//! Custom policies. Each family of policies, such as the queue disciplines, has a table of built-in
//! entries. A program defines a custom entry outside that table.

use super::{Entry, Family, Param, Policy, ScoreUnit, Values, script};

/// The [`Policy::index`] of every custom policy. Traces hash the index, so a run's fingerprint (the
/// hash of its events) depends on the policy's decisions, and not on its key, its address or the
/// program's other policies.
pub const CUSTOM_INDEX: usize = 254;

/// The words that have another meaning where a scenario expects the key of a policy.
const RESERVED_KEYS: [&str; 4] = [script::KEY, "none", "heartbeat", "timeout"];

/// A family whose policies a program can implement itself, and run with [`Policy::custom`].
pub trait Extensible: Family {}

impl<T: ?Sized> Entry<T> {
    /// Creates the entry of a [custom policy](Policy::custom), named after its `key` and without a
    /// description. A run calls `build` with the values of `params` whenever it needs a new
    /// instance, for example for each worker's queue.
    pub const fn new(
        key: &'static str,
        params: &'static [Param],
        build: fn(&Values) -> Box<T>,
    ) -> Self {
        Self { key, name: key, summary: "", source: "", measure: ScoreUnit::Count, params, build }
    }
}

impl<F: Extensible> Policy<F> {
    /// Creates a policy that your program implements, with default parameters. [`Policy::with`]
    /// sets a parameter. The trait of each family has an example.
    ///
    /// Declare `entry` as a `static`, because two policies are equal only if they share their
    /// entry. The implementation must keep all its state in the object that `entry.build` returns,
    /// and use no clock or random numbers other than those it is given. Otherwise a run cannot be
    /// repeated or rewound.
    ///
    /// Files and links cannot hold Rust code. They record the policy as `custom/KEY`, and reading
    /// them fails with an error that names it.
    ///
    /// # Panics
    /// Panics if the entry's key is that of a built-in policy of the family, or is `script`,
    /// `none`, `heartbeat` or `timeout`. Also panics if a parameter's default is out of its bounds.
    #[track_caller]
    pub fn custom(entry: &'static Entry<F::Object>) -> Self {
        let key = entry.key;
        assert!(
            F::entry_of(key).is_none() && !RESERVED_KEYS.contains(&key),
            "the {} key {key:?} is taken: give the custom policy another key",
            F::NAME
        );
        for param in entry.params {
            let kind = param.kind;
            assert!(
                kind.allows(&kind.default()),
                "the default for {} of {key} must be {kind}",
                param.key
            );
        }
        Self::with_defaults(CUSTOM_INDEX, entry)
    }
}

impl<F: Family> Policy<F> {
    /// Returns whether the policy was created by [`Policy::custom`].
    pub fn is_custom(&self) -> bool {
        self.index == CUSTOM_INDEX
    }
}
