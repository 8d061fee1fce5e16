//! A policy that is written as a script: `{script: {source: "fn key(task, now) { task.work }"}}`.
//!
//! Each family (kind of policy, such as queue disciplines) lists its policies in a table. A
//! scripted policy is not in that table, because it cannot be built without source text.

use super::Entry;
use crate::interpreter::ScriptError;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The key of every scripted policy.
pub const KEY: &str = "script";
/// The index of every scripted policy. Traces hash it, so it is fixed at a value that no table will
/// reach.
pub const INDEX: usize = 255;

/// A policy family's support for scripts.
pub struct ScriptSupport<T: ?Sized> {
    /// Description of the scripted policy, in the form of a table entry. Its `build` is not called.
    pub entry: Entry<T>,
    /// A function that compiles a script and checks that it defines the function required by the
    /// family.
    pub check: fn(&Script) -> Result<(), ScriptError>,
    /// The constructor of the policy.
    pub build: fn(&Script) -> Box<T>,
}

/// The source of a policy in Rhai, and the values of its parameters.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(from = "ScriptSpec", into = "ScriptSpec")]
pub struct Script {
    source: Arc<str>,
    /// Parameter values, sorted by name.
    params: Arc<[(String, f64)]>,
    /// Names of the run's task classes, indexed by ID.
    classes: Arc<[String]>,
    /// Names of the run's tenants, indexed by ID.
    tenants: Arc<[String]>,
}

/// Policy written as a script in Rhai.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename = "Script")]
pub(crate) struct ScriptSpec {
    /// Source text, which defines the function of the policy's family.
    source: String,
    /// Values of the parameters that the script declares with `param`. Default: the declared
    /// defaults.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    params: BTreeMap<String, f64>,
}

impl Script {
    /// Creates a script whose parameters have their defaults.
    pub fn new(source: &str) -> Self {
        Self { source: source.into(), ..Self::default() }
    }

    /// Returns a copy with the parameter `name` set to `value`. The copy has no class or tenant
    /// names.
    #[must_use]
    pub fn with(&self, name: &str, value: f64) -> Self {
        let mut spec = ScriptSpec::from(self.clone());
        spec.params.insert(name.to_owned(), value);
        spec.into()
    }

    /// Returns the source text.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the parameter values that were set explicitly.
    pub fn params(&self) -> &[(String, f64)] {
        &self.params
    }

    /// Returns a copy that has a run's class and tenant names. Policies receive IDs, but scripts
    /// see names.
    #[doc(hidden)]
    #[must_use]
    pub fn with_names(&self, classes: &[String], tenants: &[String]) -> Self {
        Self { classes: classes.into(), tenants: tenants.into(), ..self.clone() }
    }

    #[doc(hidden)]
    pub fn class_name(&self, index: usize) -> &str {
        self.classes.get(index).map_or("", String::as_str)
    }

    #[doc(hidden)]
    pub fn tenant_name(&self, index: usize) -> &str {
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
