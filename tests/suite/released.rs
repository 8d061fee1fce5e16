//! Checks that the Rust API of every release still exists. It does if this file compiles.
//!
//! A later `api.rs` omits the old names, which are hidden, so the earlier files must stay.

#[cfg(not(refuse_old_names))]
#[path = "../released/3/api.rs"]
mod api_3;
#[cfg(not(refuse_old_names))]
#[path = "../released/4/api.rs"]
mod api_4;
#[cfg(not(refuse_old_names))]
#[path = "../released/5/api.rs"]
mod api_5;
#[cfg(not(refuse_old_names))]
#[path = "../released/6/api.rs"]
mod api_6;

use switchyard::consensus::{Capabilities, ControlPolicy, Numbering};

// `api.rs` is generated and uses every released item. It cannot name the trait bound of these
// methods of a consensus protocol's configuration, so their signatures are checked here.
const _: fn(&ControlPolicy) -> Option<Capabilities> = ControlPolicy::abilities;
const _: fn(&ControlPolicy) -> Option<&'static str> = ControlPolicy::injected_bug;
const _: fn(&ControlPolicy) -> Numbering = ControlPolicy::term_numbering;
const _: fn(ControlPolicy, &ControlPolicy) -> ControlPolicy = ControlPolicy::with_settings_of;

#[test]
fn the_api_of_every_release_is_compiled() {
    let releases = concat!(env!("CARGO_MANIFEST_DIR"), "/released");
    for entry in std::fs::read_dir(releases).unwrap() {
        let entry = entry.unwrap();
        if entry.path().join("api.rs").is_file() {
            let path = format!("../released/{}/api.rs", entry.file_name().display());
            assert!(include_str!("released.rs").contains(&path), "add {path} to this file");
        }
    }
}
