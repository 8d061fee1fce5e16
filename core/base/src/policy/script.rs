//! A policy that is written as a script: `{script: {source: "fn key(task, now) { task.work }"}}`.
//!
//! It stands beside its family's table and not in it, since it is nothing without a source.

use super::Entry;
use crate::interpreter::Fault;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The key of every scripted policy.
pub const KEY: &str = "script";
/// Its index, which traces hash: one that no table reaches as it grows.
pub const INDEX: usize = 255;

/// How a family takes scripts.
#[doc(hidden)]
pub struct ScriptSupport<T: ?Sized> {
    /// Describes it as the table describes the others. Its `build` is not called.
    pub entry: Entry<T>,
    /// Compiles a script, and looks for the family's function in it.
    pub check: fn(&Script) -> Result<(), Fault>,
    /// Makes the policy.
    pub build: fn(&Script) -> Box<T>,
}

/// The source of a policy in Rhai, and the values of its parameters.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(from = "ScriptSpec", into = "ScriptSpec")]
pub struct Script {
    source: Arc<str>,
    /// In the order of their names.
    params: Arc<[(String, f64)]>,
    /// The names of the classes of a run, by their ids.
    classes: Arc<[String]>,
    /// The same for its tenants.
    tenants: Arc<[String]>,
}

/// Policy written as a script in Rhai.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename = "Script")]
pub(crate) struct ScriptSpec {
    /// Source text, which defines the function of the policy's family.
    source: String,
    /// Values of the parameters that the script declares with `param`. Default: the declared defaults.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    params: BTreeMap<String, f64>,
}

impl Script {
    /// A script whose parameters have their defaults.
    pub fn new(source: &str) -> Self {
        Self { source: source.into(), ..Self::default() }
    }

    /// The same with a value for one parameter.
    #[must_use]
    pub fn with(&self, name: &str, value: f64) -> Self {
        let mut written = ScriptSpec::from(self.clone());
        written.params.insert(name.to_owned(), value);
        written.into()
    }

    /// Its text.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// The values that were given to its parameters.
    pub fn params(&self) -> &[(String, f64)] {
        &self.params
    }

    /// The same for a run with these classes and tenants: a policy sees ids, and a script their names.
    #[doc(hidden)]
    #[must_use]
    pub fn with_names(&self, classes: &[String], tenants: &[String]) -> Self {
        Self { classes: classes.into(), tenants: tenants.into(), ..self.clone() }
    }

    #[doc(hidden)]
    pub fn class(&self, index: usize) -> &str {
        self.classes.get(index).map_or("", String::as_str)
    }

    #[doc(hidden)]
    pub fn tenant(&self, index: usize) -> &str {
        self.tenants.get(index).map_or("", String::as_str)
    }
}

impl PartialEq for Script {
    fn eq(&self, other: &Self) -> bool {
        self.source == other.source && self.params == other.params
    }
}

impl From<ScriptSpec> for Script {
    fn from(ScriptSpec { source, params }: ScriptSpec) -> Self {
        Self { params: params.into_iter().collect(), ..Self::new(&source) }
    }
}

impl From<Script> for ScriptSpec {
    fn from(script: Script) -> Self {
        let mut params = BTreeMap::new();
        params.extend(script.params.iter().cloned());
        Self { source: script.source().to_owned(), params }
    }
}
