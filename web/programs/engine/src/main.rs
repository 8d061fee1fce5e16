//! The engine: the program that runs in the web workers of two pages, the playground (the scheduler
//! simulator) and the laboratory (the consistency checker). It contains all the core crates, so the
//! pages only need the code for what they display, and a user of both downloads it once.

mod worker_scope;
mod quickjs;
mod playground;
mod lab;

fn main() {
    // The interpreter for user scripts is a separate file, which is served next to the worker's.
    switchyard_script_loader::install(switchyard_script_loader::source_beside_worker);
    if worker_scope::name() == switchyard_view::worker::PLAYGROUND_WORKER_NAME {
        playground::serve()
    } else {
        lab::serve()
    }
}
