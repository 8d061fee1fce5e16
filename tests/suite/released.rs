//! The Rust API of the latest release, which has that of all earlier ones. It passes by compiling.

#[path = "../released/4/api.rs"]
mod api;

use switchyard::consensus::{Abilities, ControlPolicy, Numbering};

// The generated program cannot name the bound of these methods, so it lists them as not covered.
const _: fn(&ControlPolicy) -> Option<Abilities> = ControlPolicy::abilities;
const _: fn(&ControlPolicy) -> Option<&'static str> = ControlPolicy::mistake;
const _: fn(&ControlPolicy) -> Numbering = ControlPolicy::numbering;
const _: fn(ControlPolicy, &ControlPolicy) -> ControlPolicy = ControlPolicy::with_settings_of;
