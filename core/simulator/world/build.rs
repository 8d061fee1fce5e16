//! Names the builds in which speed matters more than code size. `inline_hot_paths` covers plain
//! tasks and consensus, everywhere except in the web pages. `inline_request_paths` covers clients,
//! calls and the sending of messages, whose inlined code would be too large for the ES module too.
//!
//! These names may only choose `inline` attributes. Every build must run the same logic, because
//! the soak tests run only natively.

fn main() {
    cfg_aliases::cfg_aliases! {
        inline_request_paths: { not(target_arch = "wasm32") },
        inline_hot_paths: { any(not(target_arch = "wasm32"), fast_wasm) },
    }
    println!("cargo::rerun-if-changed=build.rs");
}
