//! The engine: the program that the web workers of the playground and the laboratory run. It
//! contains the whole core, so the pages only need the code for what they display, and a user of
//! both downloads it once.

mod worker_scope;
mod playground;
mod lab;

fn main() {
    switchyard_interpreter::install(switchyard_interpreter::source_beside_worker);
    if worker_scope::name() == switchyard_picture::worker::PLAYGROUND_WORKER_NAME {
        playground::serve()
    } else {
        lab::serve()
    }
}
