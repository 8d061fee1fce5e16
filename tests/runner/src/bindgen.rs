//! The `wasm-bindgen` command, in the version pinned by `Cargo.lock`. The Trunk test puts it on the
//! `PATH`, so that Trunk does not download one.

fn main() -> anyhow::Result<()> {
    wasm_bindgen_cli::wasm_bindgen::run_cli_with_args(std::env::args_os())
}
