//! Starts the playground.

fn main() {
    switchyard_interpreter::install(switchyard_interpreter::beside_worker);
    switchyard_web::start();
}
