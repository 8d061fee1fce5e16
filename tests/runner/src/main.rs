//! The test runner for `cargo test --target wasm32-unknown-unknown`, configured in
//! `.cargo/config.toml`. It is wasm-bindgen's runner, compiled with the workspace so that it need
//! not be installed.

fn main() -> anyhow::Result<()> {
    wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(std::env::args_os())
}
