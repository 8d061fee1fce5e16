//! The context of the current call of a user's script, which the callbacks of the Rhai interpreter
//! and the built-in functions read and modify.

use crate::access::Accesses;
use crate::store::Store;
use rhai::{Dynamic, EvalAltResult, ImmutableString, Position};
use std::cell::RefCell;
use std::rc::Rc;
use switchyard_base::hint::truncate_chars;
use switchyard_base::interpreter::{PRINTED_LINES_MAX, Slider};
use switchyard_base::rng::Rng;

/// The maximum number of characters in a printed line.
const LINE_MAX: usize = 200;

#[derive(Default)]
pub struct Context {
    pub operations_spent: u64,
    pub operations_allowed: u64,
    /// The position of the most recently started statement or expression.
    pub position: Position,
    /// The random stream, or `None` in a call that must have no side effects.
    pub rng: Option<Rng>,
    /// The script's shared tables, or `None` while its top-level code runs.
    pub tables: Option<Rc<ProgramTables>>,
    /// The name of the function's last argument, until the script reads it.
    pub unread_argument: Option<ImmutableString>,
    /// The declarations collected so far. `Some` only while top-level code runs.
    pub top_level: Option<TopLevel>,
    /// The state that the script keeps between calls, with a log of this call's reads and edits.
    pub store: Store,
    /// The printed lines. One more than `PRINTED_LINES_MAX` is kept, so that the caller can detect
    /// truncation.
    pub printed: Vec<String>,
}

impl Context {
    pub fn spend_operations(&mut self, operations: u64) -> Result<(), Box<EvalAltResult>> {
        self.operations_spent += operations;
        if self.operations_spent > self.operations_allowed {
            Err(EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE).into())
        } else {
            Ok(())
        }
    }

    /// Refunds operations that Rhai counts for a call on a `StateProxy` (a stand-in for a list or
    /// map in `store`) but not for the same use of a plain list or map.
    pub fn refund_operations(&mut self, operations: u64) {
        self.operations_spent = self.operations_spent.saturating_sub(operations);
    }

    pub fn print(&mut self, text: &str) {
        if self.printed.len() <= PRINTED_LINES_MAX {
            self.printed.push(truncate_chars(text, LINE_MAX));
        }
    }
}

/// Data shared by all calls of a script.
pub struct ProgramTables {
    /// The top-level constants. Rhai hides them from functions.
    pub constants: Vec<(String, Dynamic)>,
    /// The places in the script that touch single entries of a state variable.
    pub accesses: Accesses,
}

/// The parameter declarations of a script's top-level code.
#[derive(Default)]
pub struct TopLevel {
    /// The constant whose value is being computed.
    pub current_constant: Option<String>,
    /// The parameter values that the caller supplies, by name.
    pub params: Vec<(String, f64)>,
    /// The adjustable parameters that the script has declared with `param(...)`.
    pub sliders: Vec<Slider>,
}

thread_local! {
    static CONTEXT: RefCell<Context> = RefCell::default();
}

pub fn with_current<T>(change: impl FnOnce(&mut Context) -> T) -> T {
    CONTEXT.with_borrow_mut(change)
}

/// Calls `run` with `context` installed, and returns its result and the updated context.
pub fn run_in<T>(context: Context, run: impl FnOnce() -> T) -> (T, Context) {
    CONTEXT.set(context);
    let result = run();
    (result, CONTEXT.take())
}
