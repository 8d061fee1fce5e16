//! Sets `cfg(inline_hot_paths)` for native builds and for WebAssembly built with `cfg(fast_wasm)`.
//! In other WebAssembly builds, code size matters more than speed.

fn main() {
    cfg_aliases::cfg_aliases! { inline_hot_paths: { any(not(target_arch = "wasm32"), fast_wasm) } }
    println!("cargo::rerun-if-changed=build.rs");
}
