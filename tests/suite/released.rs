//! Checks that the Rust API of the latest release, which includes that of all earlier ones, still
//! exists. The test passes if it compiles.

#[path = "../released/5/api.rs"]
mod api;

use switchyard::consensus::{Capabilities, ControlPolicy, Numbering};

// `api.rs` is generated and uses every released item. It cannot name the trait bound of these
// methods of a consensus protocol's configuration, so their signatures are checked here.
const _: fn(&ControlPolicy) -> Option<Capabilities> = ControlPolicy::abilities;
const _: fn(&ControlPolicy) -> Option<&'static str> = ControlPolicy::injected_bug;
const _: fn(&ControlPolicy) -> Numbering = ControlPolicy::term_numbering;
const _: fn(ControlPolicy, &ControlPolicy) -> ControlPolicy = ControlPolicy::with_settings_of;
