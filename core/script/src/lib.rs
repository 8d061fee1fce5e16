//! The interpreter of scripted policies: Rhai, bounded, and equal on every host.
//!
//! It must not know what a script is for. A script is untrusted input: it has no clock, file, network or module, its random
//! numbers come from the seed of the call, and its mathematics from `libm`.
//!
//! | module | what it is |
//! | --- | --- |
//! | `data` | values between the simulation and Rhai |
//! | `context` | the operations, random stream and constants of the call that runs |
//! | `library` | the functions that a script can call |
//! | `engine` | Rhai with its bounds |
//! | `faults` | Rhai's errors as sentences with a line and a suggestion |
//! | `program` | a compiled script, and its calls |

mod data;
mod context;
mod library;
mod engine;
mod faults;
mod program;

use program::Program;
use std::cell::RefCell;
use switchyard_base::interpreter::{self, Fault, Reply, Request};

/// How many compiled scripts a thread keeps: those of all lanes of a race.
const KEPT: usize = 32;

thread_local! {
    static ENGINE: RefCell<rhai::Engine> = RefCell::new(engine::new());
    /// The one used last comes first.
    static PROGRAMS: RefCell<Vec<Program>> = const { RefCell::new(Vec::new()) };
}

/// Lets the scenarios of this program have scripts.
pub fn install() {
    interpreter::install(serve);
}

/// Answers a request of the simulation.
#[doc(hidden)]
#[must_use]
pub fn serve(request: Request<'_>) -> Reply {
    ENGINE
        .with_borrow_mut(|engine| PROGRAMS.with_borrow_mut(|kept| answer(engine, kept, request)))
        .unwrap_or_else(Reply::Failed)
}

fn answer(engine: &mut rhai::Engine, kept: &mut Vec<Program>, request: Request<'_>) -> Result<Reply, Fault> {
    match kept.iter().position(|program| program.is(request.source, &request.params)) {
        Some(place) => kept[..=place].rotate_right(1),
        None => {
            kept.insert(0, Program::compile(engine, request.source, &request.params)?);
            kept.truncate(KEPT);
        }
    }
    match request.call {
        Some(call) => kept[0].call(engine, call).map(Reply::Returned),
        None => Ok(Reply::Outline(kept[0].outline.clone())),
    }
}
