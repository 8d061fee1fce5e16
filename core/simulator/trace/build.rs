//! Sets `cfg(inline_hot_paths)` for all builds except the web pages, where code size matters more
//! than speed. `cfg(fast_wasm)` marks a wasm build that is optimised for speed.

fn main() {
    cfg_aliases::cfg_aliases! { inline_hot_paths: { any(not(target_arch = "wasm32"), fast_wasm) } }
    println!("cargo::rerun-if-changed=build.rs");
}
