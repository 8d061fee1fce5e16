//! Starts the playground.

fn main() {
    switchyard_interpreter::install(switchyard_interpreter::source_beside_worker);
    wasm_bindgen_futures::spawn_local(switchyard_web::start());
}
