//! Policy tables: entries that describe themselves, parameters with bounds and help,
//! and a policy as a person chose it.
//!
//! A family (queue disciplines, balancers, ...) is a marker type that names one `const` table. Choosers on the page,
//! `switchyard list`, scenario parsing, the schema, the docs and the tests all read that table and nothing else.

mod keyed;
mod param;
mod protocols;
mod read;
#[doc(hidden)]
pub mod script;
mod stack;

pub use keyed::KeyedValues;
pub use param::{LIST_MAX, Param, ParamKind, Value, Values};
#[doc(hidden)]
pub use protocols::Protocols;
pub use stack::{STACK_MAX, Stack};

use crate::hint::hint;
use script::{Script, ScriptSupport};
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use std::fmt;
use std::marker::PhantomData;

/// A table of policies with one kind of object behind it.
pub trait Family: 'static {
    /// What the policies of this family are to the world.
    type Object: ?Sized;
    /// The family's name, as `switchyard list` and the scenario spell it.
    const NAME: &'static str;
    /// Every policy of the family, in the order in which choosers show them.
    const TABLE: &'static [Entry<Self::Object>];
    /// How it takes scripts, if it does.
    #[doc(hidden)]
    const SCRIPTED: Option<&'static ScriptSupport<Self::Object>> = None;

    /// Parameters that its policies have gained since a release. They are written only where they are not the default, so that
    /// the files, links and codes of earlier runs stay the same.
    #[doc(hidden)]
    const LATER_PARAMS: &'static [&'static str] = &[];

    /// Abbreviations that input may use, each with its key. Output has the key.
    #[doc(hidden)]
    const ABBREVIATIONS: &'static [(&'static str, &'static str)] = &[];

    /// The entry of the policy with this [`Policy::index`], that of a script included.
    fn entry_at(index: usize) -> Option<&'static Entry<Self::Object>> {
        Self::TABLE.get(index).or_else(|| Some(&Self::SCRIPTED.filter(|_| index == script::INDEX)?.entry))
    }

    /// The entry of the policy with this key, that of a script included.
    fn entry_of(key: &str) -> Option<&'static Entry<Self::Object>> {
        Self::TABLE.iter().chain(Self::entry_at(script::INDEX)).find(|entry| entry.key == key)
    }
}

/// One policy of a family.
pub struct Entry<T: ?Sized> {
    /// How scenarios spell it.
    pub key: &'static str,
    /// The field's standard name.
    pub name: &'static str,
    /// One sentence for the chooser.
    pub summary: &'static str,
    /// Where it comes from: paper or book, with its section.
    pub source: &'static str,
    /// What its decisions compare, for the reasons it gives.
    pub measure: Measure,
    /// What a person can set.
    pub params: &'static [Param],
    /// Makes it from the values of `params`, in their order.
    pub build: fn(&Values) -> Box<T>,
}

/// What the numbers in a decision's reason are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// A point in time, microseconds.
    Time,
    /// A length of time, microseconds.
    Duration,
    /// A length of time with its sign turned, microseconds: the longest is the smallest.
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
    /// A level and a turn on it; `queue::level_of` tells the level, 0 is the highest.
    Level,
    /// A share, its sign turned so that the largest is the smallest.
    Share,
    /// A response ratio in thousandths, its sign turned so that the highest is the smallest.
    ResponseRatio,
    /// A virtual runtime, microseconds.
    VirtualTime,
    /// The pass of stride scheduling.
    Pass,
    /// A position in a turn or an order.
    Turn,
    /// Kilometres.
    Distance,
    /// Which of its own policies decided, counted from 1.
    Arm,
    /// How long a task has waited, microseconds; with its sign turned where the longest goes first.
    Wait,
}

/// A policy of family `F` with its parameters, as a scenario or a person chose it.
///
/// Invariant: the family has an entry at `index`, and `values` are allowed by its parameters, one for one.
pub struct Policy<F: Family> {
    index: usize,
    values: Values,
    /// Its source at [`script::INDEX`]; at any other index a rider, which it only carries.
    script: Option<Script>,
    family: PhantomData<F>,
}

impl<F: Family> Policy<F> {
    /// The policy called `key` with the defaults of all its parameters; `None` when the table has no such key.
    pub fn new(key: &str) -> Option<Self> {
        let index = F::TABLE.iter().position(|entry| entry.key == key)?;
        let values = Values(F::TABLE[index].params.iter().map(|param| param.kind.default()).collect());
        Some(Self { index, values, script: None, family: PhantomData })
    }

    /// The policy that a script describes; `None` when the family takes no scripts. A script with an error stops the run
    /// when it is first called.
    pub fn scripted(script: Script) -> Option<Self> {
        let index = script::INDEX;
        let values = Values(Vec::new());
        F::SCRIPTED.map(|_| Self { index, values, script: Some(script), family: PhantomData })
    }

    /// Its script, if it is one.
    pub fn script(&self) -> Option<&Script> {
        self.script.as_ref().filter(|_| self.index == script::INDEX)
    }

    /// The script that it is or carries. The released types of a scenario can gain no field, so a script for which they have
    /// none rides in a policy of a family that takes no scripts.
    #[doc(hidden)]
    pub fn script_slot(&self) -> Option<&Script> {
        self.script.as_ref()
    }

    #[doc(hidden)]
    pub fn script_slot_mut(&mut self) -> &mut Option<Script> {
        &mut self.script
    }

    /// Its parameters, each with its value.
    #[doc(hidden)]
    pub fn params(&self) -> impl Iterator<Item = (&'static Param, &Value)> + Clone {
        self.entry().params.iter().zip(&self.values.0)
    }

    /// Sets one parameter.
    ///
    /// # Errors
    /// When there is no such parameter, or when it does not take this value; the error says what it takes.
    pub fn set(&mut self, key: &str, value: Value) -> Result<(), String> {
        let place = self.position(key)?;
        let kind = self.entry().params[place].kind;
        if !kind.allows(&value) {
            return Err(format!("{key} of {} takes {kind}", self.key()));
        }
        self.values.0[place] = value;
        Ok(())
    }

    /// Where the parameter called `key` stands among its parameters, or an error that says which there are.
    fn position(&self, key: &str) -> Result<usize, String> {
        let params = self.entry().params;
        params.iter().position(|param| param.key == key).ok_or_else(|| {
            let known: Vec<_> = params.iter().map(|param| param.key).collect();
            if known.is_empty() {
                format!("{} has no parameters, so not {key:?}", self.key())
            } else {
                let hint = hint(key, &known);
                format!("{} has no parameter {key:?}: expected one of {}{hint}", self.key(), known.join(", "))
            }
        })
    }

    /// The same, for policies written in the program itself.
    #[must_use]
    pub fn with(mut self, key: &str, value: Value) -> Self {
        self.set(key, value).expect("the program sets parameters that exist to values they take");
        self
    }

    /// Its table entry.
    pub fn entry(&self) -> &'static Entry<F::Object> {
        F::entry_at(self.index).expect("a policy is made of an entry")
    }

    /// Its place in the table; 255 for a script.
    pub fn index(&self) -> usize {
        self.index
    }

    /// How scenarios spell it.
    pub fn key(&self) -> &'static str {
        self.entry().key
    }

    /// Its parameters' values, in the order of the table entry.
    pub fn values(&self) -> &Values {
        &self.values
    }

    /// Returns a view that reads the values of the policy's parameters by key.
    pub fn keyed_values(&self) -> KeyedValues<'_> {
        self.values.by_key(self.entry().params)
    }

    /// Makes it.
    pub fn build(&self) -> Box<F::Object> {
        match F::SCRIPTED.zip(self.script()) {
            Some((scripted, script)) => (scripted.build)(script),
            None => (self.entry().build)(&self.values),
        }
    }
}

impl<F: Family> Clone for Policy<F> {
    fn clone(&self) -> Self {
        Self { index: self.index, values: self.values.clone(), script: self.script.clone(), family: PhantomData }
    }
}

impl<F: Family> PartialEq for Policy<F> {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index && self.values == other.values && self.script == other.script
    }
}

impl<F: Family> fmt::Debug for Policy<F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut shown = f.debug_struct(self.key());
        for (param, value) in self.params() {
            shown.field(param.key, value);
        }
        if let Some(script) = &self.script {
            shown.field(script::KEY, script);
        }
        shown.finish()
    }
}

impl<F: Family> Serialize for Policy<F> {
    /// The bare key when it has no parameters, else `{key: {param: value, ...}}`.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if let Some(script) = self.script() {
            return serializer.collect_map([(script::KEY, script)]);
        }
        let is_written =
            |(param, value): &(&Param, &Value)| !(F::LATER_PARAMS.contains(&param.key) && param.is_default(value));
        let written: Vec<_> = self.params().filter(is_written).collect();
        if written.is_empty() {
            return serializer.serialize_str(self.key());
        }
        let mut map = serializer.serialize_map(Some(1))?;
        map.serialize_entry(self.key(), &ParamsOut(written))?;
        map.end()
    }
}

struct ParamsOut<'a>(Vec<(&'a Param, &'a Value)>);

impl Serialize for ParamsOut<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.0.len()))?;
        for &(param, value) in &self.0 {
            match (&param.kind, value) {
                (ParamKind::Choice { options, .. }, Value::Choice(place)) => {
                    map.serialize_entry(param.key, options[*place])?;
                }
                _ => map.serialize_entry(param.key, value)?,
            }
        }
        map.end()
    }
}
