//! The engine: the program of the background workers of both the playground and the laboratory. It has all of the core, so
//! that the pages need only what they show, and a reader of both fetches it once.

mod scope;
mod playground;
mod lab;

fn main() {
    switchyard_interpreter::install(switchyard_interpreter::source_beside_worker);
    if scope::name() == switchyard_picture::worker::NAME { playground::serve() } else { lab::serve() }
}
