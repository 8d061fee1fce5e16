//! The context of the call that runs, which Rhai's callbacks and the library read and change.

use crate::access::Accesses;
use crate::store::Store;
use rhai::{Dynamic, EvalAltResult, ImmutableString, Position};
use std::cell::RefCell;
use std::rc::Rc;
use switchyard_base::hint::cut;
use switchyard_base::interpreter::{PRINTED_MAX, Slider};
use switchyard_base::rng::Rng;

/// The most characters of a printed line.
const LINE_MAX: usize = 200;

#[derive(Default)]
pub struct Context {
    pub operations_spent: u64,
    pub operations_allowed: u64,
    /// The statement or expression that was begun last.
    pub position: Position,
    /// `None` in a pure call.
    pub rng: Option<Rng>,
    /// `None` while the top level runs.
    pub tables: Option<Rc<ProgramTables>>,
    /// The name of the function's last argument, until that is read.
    pub unread_argument: Option<ImmutableString>,
    /// `Some` while the top level runs.
    pub top_level: Option<TopLevel>,
    pub store: Store,
    /// At most 1 more than a run keeps, which tells it that some are left out.
    pub printed: Vec<String>,
}

impl Context {
    pub fn spend(&mut self, operations: u64) -> Result<(), Box<EvalAltResult>> {
        self.operations_spent += operations;
        if self.operations_spent > self.operations_allowed {
            Err(EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE).into())
        } else {
            Ok(())
        }
    }

    /// Takes back the operations that Rhai counts for a call of a place, and not for the same use of a list or map.
    pub fn refund(&mut self, operations: u64) {
        self.operations_spent = self.operations_spent.saturating_sub(operations);
    }

    pub fn print(&mut self, text: &str) {
        if self.printed.len() <= PRINTED_MAX {
            self.printed.push(cut(text, LINE_MAX));
        }
    }
}

/// What all calls of a script share.
pub struct ProgramTables {
    /// The top-level constants. Rhai hides them from functions.
    pub constants: Vec<(String, Dynamic)>,
    pub accesses: Accesses,
}

/// What the top level declares.
#[derive(Default)]
pub struct TopLevel {
    /// The constant whose value is being computed.
    pub current_constant: Option<String>,
    pub params: Vec<(String, f64)>,
    pub sliders: Vec<Slider>,
}

thread_local! {
    static CONTEXT: RefCell<Context> = RefCell::default();
}

pub fn with<T>(change: impl FnOnce(&mut Context) -> T) -> T {
    CONTEXT.with_borrow_mut(change)
}

/// Runs Rhai in a context, and returns that as it is afterwards.
pub fn run_in<T>(context: Context, run: impl FnOnce() -> T) -> (T, Context) {
    CONTEXT.set(context);
    let result = run();
    (result, CONTEXT.take())
}
