//! Scripted policies. With the feature `script`, a program calls `install` once to run them.

pub use switchyard_api::script::{PrintedLine, Role, Script, ScriptError, ScriptFailure};

#[cfg(feature = "script")]
pub use switchyard_script::install;
