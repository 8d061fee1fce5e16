//! The background worker's program.

fn main() {
    switchyard_interpreter::install(switchyard_interpreter::beside_worker);
    switchyard_web::background::serve();
}
