//! Runs a student's Raft node in QuickJS, natively.
//!
//! This crate only binds the engine. The harness and the limits, which the page shares, are in
//! [`switchyard_own_raft::javascript`]. This crate has no compatibility guarantee.

use rquickjs::{Context, Function, Persistent, Runtime};
use std::{rc::Rc, sync::LazyLock};
use switchyard_own_raft::javascript::{self, Interpreter, Meter};
use switchyard_own_raft::{CodeError, Program, limits};

/// The stack of the student's code, which allows about as many nested calls as in the page.
const STACK_BYTES: usize = 300 * 1024;

/// Compiles the JavaScript `source` and runs its top level.
///
/// # Errors
/// Returns an error if the file is too large, is not a valid script, or fails at its top level.
pub fn load(source: &str) -> Result<Box<dyn Program>, CodeError> {
    javascript::load(source, Box::new(start), clock_ms)
}

struct NativeInterpreter {
    /// Invariant: this is declared first, because it must be dropped before its runtime.
    harness: Persistent<Function<'static>>,
    context: Context,
}

impl Interpreter for NativeInterpreter {
    fn perform(&mut self, operation: u8, text: &str) -> Option<String> {
        self.context.with(|context| {
            let harness = self.harness.clone().restore(&context).ok()?;
            let result = harness.call((operation, text));
            if result.is_err() {
                // Take the pending exception, so that the next call starts without it.
                context.catch();
            }
            result.ok()
        })
    }
}

fn start(harness: &str, meter: Rc<Meter>) -> Option<Box<dyn Interpreter>> {
    let runtime = Runtime::new().ok()?;
    runtime.set_memory_limit(limits::MEMORY_BYTES);
    runtime.set_max_stack_size(STACK_BYTES);
    runtime.set_interrupt_handler(Some(Box::new(move || meter.tick())));

    let context = Context::full(&runtime).ok()?;
    let harness = context.with(|context| {
        let function: Function = context.eval(harness).ok()?;
        Some(Persistent::save(&context, function))
    })?;
    Some(Box::new(NativeInterpreter { harness, context }))
}

#[allow(clippy::disallowed_types)] // the watchdog measures real time, and its verdict is "unknown"
fn clock_ms() -> f64 {
    use std::time::Instant;

    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed().as_secs_f64() * 1_000.0
}
