//! Starts the playground, the simulator's web page.

fn main() {
    // The interpreter of policy scripts is a separate file, next to the web worker's.
    switchyard_script_loader::install(switchyard_script_loader::source_beside_worker);
    wasm_bindgen_futures::spawn_local(switchyard_web::programs::playground::start());
}
