//! Policy tables: self-describing entries, parameters with bounds and help texts, and configured
//! policies.
//!
//! A family (queue disciplines, balancers, ...) is a marker type with one `const` table. The web
//! page's menus, `switchyard list`, scenario parsing, the schema, the docs and the tests all read
//! that table and nothing else. A program adds a policy of its own with [`Policy::custom`].

mod builtin;
mod custom;
mod keyed;
mod param;
mod protocols;
mod read;
pub mod script;
mod stack;

pub use custom::{CUSTOM_INDEX, Extensible};
pub use keyed::KeyedValues;
pub use param::{LIST_MAX, Param, ParamKind, Value, Values};
pub use protocols::Protocols;
// A stack is a list of policies that are consulted in order.
pub use stack::{STACK_MAX, Stack};

use crate::custom_keys::{self, CustomEntry};
use crate::hint::spelling_hint;
use crate::program;
use script::{Script, ScriptSupport};
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use std::fmt;
use switchyard_text::{Message, message};

/// A table of policies that all build the same type of object.
pub trait Family: 'static {
    /// The type through which the simulation uses the policies of this family.
    type Object: ?Sized;
    /// The family's name in `switchyard list` and in scenario files.
    const NAME: &'static str;
    /// Every policy of the family, in menu order.
    const TABLE: &'static [Entry<Self::Object>];
    /// The first entries of [`Self::TABLE`], which are the only ones in the site's small program.
    #[doc(hidden)]
    const SMALL_TABLE: &'static [Entry<Self::Object>] = &[];
    /// The family's support for scripted policies, if any.
    #[doc(hidden)]
    const SCRIPTED: Option<&'static ScriptSupport<Self::Object>> = None;

    /// Keys of parameters that were added after a release. They are serialized only if they differ
    /// from the default, so that the scenario files, shared links and exercise completion codes of
    /// earlier runs stay the same.
    #[doc(hidden)]
    const LATER_PARAMS: &'static [&'static str] = &[];

    /// Pairs of an abbreviation accepted in input and its policy key. Output always uses the key.
    #[doc(hidden)]
    const ABBREVIATIONS: &'static [(&'static str, &'static str)] = &[];

    /// Returns the part of [`Self::TABLE`] that this program has.
    #[doc(hidden)]
    fn table() -> &'static [Entry<Self::Object>] {
        if program::is_small() { Self::SMALL_TABLE } else { Self::TABLE }
    }

    /// Returns [`Self::SCRIPTED`], unless this program has no scripts.
    #[doc(hidden)]
    fn script_support() -> Option<&'static ScriptSupport<Self::Object>> {
        if program::is_small() { None } else { Self::SCRIPTED }
    }

    /// Returns the entry with this [`Policy::index`], which may be the entry for scripts. A custom
    /// policy has none here; use [`Policy::entry`].
    fn entry_at(index: usize) -> Option<&'static Entry<Self::Object>> {
        match Self::table().get(index) {
            None if index == script::INDEX => Some(&Self::script_support()?.entry),
            entry => entry,
        }
    }

    /// Returns the entry with this key, which may be the entry for scripts.
    fn entry_of(key: &str) -> Option<&'static Entry<Self::Object>> {
        Self::table().iter().chain(Self::entry_at(script::INDEX)).find(|entry| entry.key == key)
    }
}

/// One policy of a family.
pub struct Entry<T: ?Sized> {
    /// The policy's key in scenario files.
    pub key: &'static str,
    /// The policy's standard name in the literature.
    pub name: &'static str,
    /// A one-sentence description for menus.
    pub summary: &'static str,
    /// The paper or book that describes the policy, with its section.
    pub source: &'static str,
    /// The quantity that the policy compares, used to explain its decisions.
    pub measure: ScoreUnit,
    /// The configurable parameters.
    pub params: &'static [Param],
    /// The constructor, which takes the values of `params` in declaration order. [`Values::by_key`]
    /// reads them by key.
    pub build: fn(&Values) -> Box<T>,
}

/// The meaning of the scores in the explanation of a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScoreUnit {
    /// A point in time, microseconds.
    Time,
    /// A length of time, microseconds.
    Duration,
    /// A negated duration in microseconds, so that the longest has the smallest score.
    Longest,
    /// Time to spare, microseconds; negative when it is too late already.
    Laxity,
    /// A length of time for each unit of weight, thousandths of a microsecond.
    PerWeight,
    /// A number of things.
    Count,
    /// A number without a unit, in thousandths.
    Ratio,
    /// A priority: the smaller number goes first.
    Priority,
    /// A queue level and a position within it. `queue::level_of` extracts the level, where 0 is the
    /// highest.
    Level,
    /// A negated share, so that the largest has the smallest score.
    Share,
    /// A negated response ratio in thousandths, so that the highest has the smallest score.
    ResponseRatio,
    /// A virtual runtime, microseconds.
    VirtualTime,
    /// The pass of stride scheduling.
    Pass,
    /// A position in a rotation or an order.
    Turn,
    /// Kilometres.
    Distance,
    /// The bandit arm (inner policy) that made the decision, counted from 1.
    Arm,
    /// A task's waiting time in microseconds, negated if the longest wait goes first.
    Wait,
}

/// A policy of family `F` with the parameter values that a scenario or a user chose.
///
/// Invariant: `values` holds one valid value for each parameter of the entry.
pub struct Policy<F: Family> {
    index: usize,
    values: Values,
    /// Invariant: there is a script if and only if `index` is [`script::INDEX`].
    script: Option<Script>,
    entry: &'static Entry<F::Object>,
}

impl<F: Family> Policy<F> {
    /// Creates the policy `key` with default parameters. Returns `None` if the table has no such
    /// key.
    pub fn new(key: &str) -> Option<Self> {
        let index = F::table().iter().position(|entry| entry.key == key)?;
        Some(Self::with_defaults(index, &F::table()[index]))
    }

    /// Creates the policy of `entry` with default parameters. `index` is its [`Policy::index`].
    #[doc(hidden)]
    pub fn with_defaults(index: usize, entry: &'static Entry<F::Object>) -> Self {
        let values = Values(entry.params.iter().map(|param| param.kind.default()).collect());
        Self { index, values, script: None, entry }
    }

    /// Creates a scripted policy, or returns `None` if the family does not support scripts. A
    /// script with an error stops the run when it is first called.
    pub fn scripted(script: Script) -> Option<Self> {
        let index = script::INDEX;
        let values = Values(Vec::new());
        Some(Self { index, values, script: Some(script), entry: &F::script_support()?.entry })
    }

    /// Returns the script, if this is a scripted policy.
    pub fn script(&self) -> Option<&Script> {
        self.script.as_ref()
    }

    /// Returns the script for editing, if this is a scripted policy.
    pub fn script_mut(&mut self) -> Option<&mut Script> {
        self.script.as_mut()
    }

    /// Returns each parameter with its value.
    pub fn params(&self) -> impl Iterator<Item = (&'static Param, &Value)> + Clone {
        self.entry().params.iter().zip(&self.values.0)
    }

    /// Sets one parameter.
    ///
    /// # Errors
    /// Returns an error if there is no such parameter or `value` is invalid for it. The message
    /// describes what is accepted.
    pub fn set(&mut self, key: &str, value: Value) -> Result<(), Message> {
        let index = self.param_index(key)?;
        let kind = self.entry().params[index].kind;
        if !kind.allows(&value) {
            return Err(message!("{key} of {} takes {kind}", "{} 的 {key} 应为{kind}", self.key()));
        }
        self.values.0[index] = value;
        Ok(())
    }

    /// Returns the index of the parameter `key`, or an error that lists the valid keys.
    fn param_index(&self, key: &str) -> Result<usize, Message> {
        let params = self.entry().params;
        params.iter().position(|param| param.key == key).ok_or_else(|| {
            let valid_keys: Vec<_> = params.iter().map(|param| param.key).collect();
            if valid_keys.is_empty() {
                message!(
                    "{} has no parameters, so not {key:?}",
                    "{} 没有参数，所以也没有“{key}”",
                    self.key()
                )
            } else {
                let hint = spelling_hint(key, &valid_keys);
                message!(
                    "{} has no parameter {key:?}: expected one of {}{hint}",
                    "{} 没有参数“{key}”：可用的有 {}{hint}",
                    self.key(),
                    valid_keys.join(", ")
                )
            }
        })
    }

    /// Returns this policy with one parameter set. It is meant for hard-coded policies, and panics
    /// if [`Policy::set`] fails.
    #[must_use]
    pub fn with(mut self, key: &str, value: Value) -> Self {
        self.set(key, value).expect("the program sets parameters that exist to values they take");
        self
    }

    /// Returns the policy's table entry.
    pub fn entry(&self) -> &'static Entry<F::Object> {
        self.entry
    }

    /// Returns the policy's index in the family's table, [`CUSTOM_INDEX`] for a custom policy, or
    /// 255 for a script.
    pub fn index(&self) -> usize {
        self.index
    }

    /// Returns the [`index`](Self::index) of the built-in policy called `key`, for use in constants.
    ///
    /// # Panics
    /// Panics if there is no such policy.
    pub const fn index_of(key: &str) -> usize {
        let mut index = 0;
        while !F::TABLE[index].key.eq_ignore_ascii_case(key) {
            index += 1;
        }
        index
    }

    /// Returns the policy's key in scenario files.
    pub fn key(&self) -> &'static str {
        self.entry().key
    }

    /// Returns the parameter values, in the order of the table entry.
    pub fn values(&self) -> &Values {
        &self.values
    }

    /// Returns a view that reads the values of the policy's parameters by key.
    pub fn keyed_values(&self) -> KeyedValues<'_> {
        self.values.by_key(self.entry().params)
    }

    /// Builds the object that implements the policy.
    pub fn build(&self) -> Box<F::Object> {
        match F::script_support().zip(self.script()) {
            Some((scripted, script)) => (scripted.build)(script),
            None => (self.entry().build)(&self.values),
        }
    }
}

impl<F: Family> Clone for Policy<F> {
    fn clone(&self) -> Self {
        Self {
            index: self.index,
            values: self.values.clone(),
            script: self.script.clone(),
            entry: self.entry,
        }
    }
}

impl<F: Family> PartialEq for Policy<F> {
    fn eq(&self, other: &Self) -> bool {
        // A table is a constant, so the addresses of built-in entries may differ between uses.
        self.index == other.index
            && (!self.is_custom() || std::ptr::eq(self.entry, other.entry))
            && self.values == other.values
            && self.script == other.script
    }
}

impl<F: Family> fmt::Debug for Policy<F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut debug = f.debug_struct(self.key());
        for (param, value) in self.params() {
            debug.field(param.key, value);
        }
        if let Some(script) = &self.script {
            debug.field(script::KEY, script);
        }
        debug.finish()
    }
}

impl<F: Family> Serialize for Policy<F> {
    /// Serializes a scripted policy as `{script: ...}`. Any other policy is its bare key if there
    /// are no parameters to write, and otherwise `{key: {param: value, ...}}`.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if let Some(script) = self.script() {
            return serializer.collect_map([(script::KEY, script)]);
        }
        let is_written = |(param, value): &(&Param, &Value)| {
            !(F::LATER_PARAMS.contains(&param.key) && param.is_default(value))
        };
        let written: Vec<_> = self.params().filter(is_written).collect();
        let custom = CustomEntry { family: F::NAME, key: self.key(), entry: self.entry };
        let custom_key = self.is_custom().then(|| custom_keys::write(custom));
        let key = custom_key.as_deref().unwrap_or(self.key());
        if written.is_empty() {
            return serializer.serialize_str(key);
        }
        let mut map = serializer.serialize_map(Some(1))?;
        map.serialize_entry(key, &ParamsOut(written))?;
        map.end()
    }
}

/// Parameters with their values, which serialize as a map.
struct ParamsOut<'a>(Vec<(&'a Param, &'a Value)>);

impl Serialize for ParamsOut<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.0.len()))?;
        for &(param, value) in &self.0 {
            match (&param.kind, value) {
                (ParamKind::Choice { options, .. }, Value::Choice(index)) => {
                    map.serialize_entry(param.key, options[*index])?;
                }
                _ => map.serialize_entry(param.key, value)?,
            }
        }
        map.end()
    }
}
