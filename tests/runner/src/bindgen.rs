//! The command `wasm-bindgen`, in the version of `Cargo.lock`. The test of trunk puts it on the PATH, or trunk would download one.

fn main() -> anyhow::Result<()> {
    wasm_bindgen_cli::wasm_bindgen::run_cli_with_args(std::env::args_os())
}
