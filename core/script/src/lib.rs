//! The interpreter of scripted policies: Rhai, bounded, and equal on every host.
//!
//! It must not know what a script is for. A script is untrusted input: it has no clock, file, network or module, its random
//! numbers come from the seed of the call, and its mathematics from `libm`.
//!
//! | module | what it is |
//! | --- | --- |
//! | `data` | values between the simulation and Rhai |
//! | `context` | the operations, random stream and constants of the call that runs |
//! | `store` | the state during a call, with its reads and edits |
//! | `access`, `state_proxy` | the uses of single entries of the state, and what serves them without a copy |
//! | `library` | the functions that a script can call |
//! | `engine` | Rhai with its bounds |
//! | `faults` | Rhai's errors as sentences with a line and a suggestion |
//! | `program` | a compiled script, and its calls |
//! | `cache` | the states that it keeps for a caller in another program |

mod data;
mod context;
mod store;
mod access;
mod state_proxy;
mod library;
mod engine;
mod faults;
mod program;
mod cache;

use cache::Cache;
use program::Program;
use std::cell::RefCell;
use switchyard_base::interpreter::remote::{Answer, Message};
use switchyard_base::interpreter::{self, Reply, Request, State};

/// How many compiled scripts a thread keeps: those of all lanes of a race.
const PROGRAMS_MAX: usize = 32;

thread_local! {
    static ENGINE: RefCell<rhai::Engine> = RefCell::new(engine::new());
    /// The one used last comes first.
    static PROGRAMS: RefCell<Vec<Program>> = const { RefCell::new(Vec::new()) };
    static CACHE: RefCell<Cache> = RefCell::default();
}

/// Lets the scenarios of this program have scripts.
pub fn install() {
    interpreter::install(serve);
}

/// Answers a request of the simulation.
#[doc(hidden)]
pub fn serve(request: Request<'_>) -> Reply {
    answer(request, false)
}

/// Answers a request of a simulation in another program.
#[doc(hidden)]
pub fn serve_remote(Message { mut request, version, variables, next }: Message<'_>) -> Answer {
    if let Some(call) = request.call.as_mut().filter(|_| version != 0) {
        let known = variables.map(State::new).or_else(|| CACHE.with_borrow_mut(|cache| cache.take(version)));
        let Some(state) = known else { return Answer::Miss };
        call.state = state;
    }
    let mut reply = answer(request, version == 0);
    if let Reply::Returned(returned) = &mut reply
        && let version @ 1.. = if returned.edits.is_empty() { version } else { next }
    {
        CACHE.with_borrow_mut(|cache| cache.put(version, std::mem::take(&mut returned.state)));
    }
    Answer::Reply(reply)
}

/// With `is_first`, a call gets the script's first state in place of its own.
fn answer(Request { source, params, call }: Request<'_>, is_first: bool) -> Reply {
    let run = |engine: &mut rhai::Engine, kept: &mut Vec<Program>| {
        match kept.iter().position(|program| program.is_compiled_from(source, &params)) {
            Some(place) => kept[..=place].rotate_right(1),
            None => {
                kept.insert(0, Program::compile(engine, source, &params)?);
                kept.truncate(PROGRAMS_MAX);
            }
        }
        let Some(mut call) = call else { return Ok(Reply::Outline(kept[0].outline.clone())) };
        if is_first {
            call.state = kept[0].initial_state.clone();
        }
        Ok(kept[0].call(engine, call))
    };
    ENGINE.with_borrow_mut(|engine| PROGRAMS.with_borrow_mut(|kept| run(engine, kept))).unwrap_or_else(Reply::Failed)
}
