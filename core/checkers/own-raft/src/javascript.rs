//! Runs a student's JavaScript in QuickJS, as a [`Program`].
//!
//! The command line and the page have different builds of QuickJS. All that decides a verdict is
//! therefore here and in the harness, the JavaScript in the folder `javascript`. A build only
//! implements [`Interpreter`].

use crate::{CodeError, CodeErrorKind, Program, Trace, limits};
use std::{cell::Cell, rc::Rc};

/// The modules of the harness. Each imports only from those before it.
const HARNESS_MODULES: [&str; 13] = [
    include_str!("javascript/lines.js"),
    include_str!("javascript/brackets.js"),
    include_str!("javascript/errors.js"),
    include_str!("javascript/realm.js"),
    include_str!("javascript/json.js"),
    include_str!("javascript/sharing.js"),
    include_str!("javascript/host.js"),
    include_str!("javascript/source.js"),
    include_str!("javascript/culprits.js"),
    include_str!("javascript/globals.js"),
    include_str!("javascript/loops.js"),
    include_str!("javascript/trace.js"),
    include_str!("javascript/main.js"),
];

/// The ticks that one event may take. QuickJS ticks once in 10,000 jumps and calls, and an
/// iteration of a typical loop has five of those.
const TICKS_PER_EVENT: u32 = 100;
/// The ticks of the first attempt at an event. QuickJS carries its count over from earlier calls,
/// so this limit is inexact. Reaching it resets the count, which makes the second attempt exact.
const TICKS_OF_FIRST_ATTEMPT: u32 = 10;
/// The ticks for starting the harness, for loading a file, and for a trace.
const TICKS_OF_HARNESS: u32 = 1_000;
/// The real time after which the watchdog ends a call, in milliseconds.
const WATCHDOG_MS: f64 = 20_000.0;

/// A runtime of QuickJS that has evaluated the harness.
pub trait Interpreter {
    /// Calls the harness with two arguments and returns its result. Returns `None` if the call was
    /// interrupted, or ended with an exception or a trap.
    fn perform(&mut self, operation: u8, text: &str) -> Option<String>;
}

/// A function that starts an [`Interpreter`] with [`limits::MEMORY_BYTES`] of memory. Its first
/// argument is a script whose value is the harness. The interrupt handler must call [`Meter::tick`].
pub type Start = dyn Fn(&str, Rc<Meter>) -> Option<Box<dyn Interpreter>>;

/// The budget of the current call, in ticks and in real time.
pub struct Meter {
    clock_ms: fn() -> f64,
    ticks_left: Cell<u32>,
    deadline_ms: Cell<f64>,
    exceeded: Cell<Option<CodeErrorKind>>,
}

impl Meter {
    /// Counts a call of the interrupt handler, and returns whether the code must be interrupted.
    pub fn tick(&self) -> bool {
        self.ticks_left.set(self.ticks_left.get().saturating_sub(1));
        if self.ticks_left.get() == 0 {
            self.exceeded.set(Some(CodeErrorKind::EndlessLoop));
        } else if (self.clock_ms)() > self.deadline_ms.get() {
            self.exceeded.set(Some(CodeErrorKind::Watchdog));
        }
        self.exceeded.get().is_some()
    }

    fn refill(&self, ticks: u32) {
        self.ticks_left.set(ticks);
        self.deadline_ms.set((self.clock_ms)() + WATCHDOG_MS);
        self.exceeded.set(None);
    }
}

/// Compiles `source` and runs its top level. `clock_ms` returns the real time in milliseconds.
///
/// # Errors
/// Returns an error if the file is too large, is not a valid script, or fails at its top level.
pub fn load(
    source: &str,
    start: Box<Start>,
    clock_ms: fn() -> f64,
) -> Result<Box<dyn Program>, CodeError> {
    if source.len() > limits::SOURCE_BYTES {
        return Err(CodeError::of(CodeErrorKind::SourceTooLarge));
    }

    let meter = Meter {
        clock_ms,
        ticks_left: Cell::new(0),
        deadline_ms: Cell::new(0.0),
        exceeded: Cell::new(None),
    };
    let mut script = Script {
        source: source.to_owned(),
        start,
        meter: Rc::new(meter),
        interpreter: None,
        fatal_error: None,
    };
    match script.restart() {
        Ok(()) => Ok(Box::new(script)),
        Err(error) => Err(script.locate_loop(error, "")),
    }
}

/// An operation of the harness. `perform` in `javascript/main.js` has the same numbers.
#[derive(Clone, Copy)]
enum Operation {
    Call = 0,
    Load = 1,
    Trace = 2,
    CountLoops = 3,
    EndlessLine = 4,
    Remains = 5,
}

struct Script {
    source: String,
    start: Box<Start>,
    meter: Rc<Meter>,
    /// The interpreter, or `None` after it has crashed.
    interpreter: Option<Box<dyn Interpreter>>,
    /// The error that answers all further calls.
    fatal_error: Option<CodeError>,
}

impl Program for Script {
    fn call(&mut self, request: &str) -> Result<String, CodeError> {
        if let Some(error) = &self.fatal_error {
            return Err(error.clone());
        }
        if self.interpreter.is_none() {
            self.restart()?;
        }

        let mut result = self.answer(Operation::Call, request, TICKS_OF_FIRST_ATTEMPT);
        if self.meter.exceeded.get() == Some(CodeErrorKind::EndlessLoop) {
            result = self.answer(Operation::Call, request, TICKS_PER_EVENT);
        }

        result.map_err(|error| {
            let error = self.locate_loop(error, request);
            if error.is_fatal() {
                self.fatal_error = Some(error.clone());
            }
            error
        })
    }

    fn trace(&mut self, request: &str) -> Option<Trace> {
        if self.fatal_error.is_some() {
            return None;
        }
        if self.interpreter.is_none() {
            self.restart().ok()?;
        }
        let trace = self.perform(Operation::Trace, request, TICKS_OF_HARNESS).ok()?;
        serde_json::from_str(&trace).ok()
    }
}

impl Script {
    /// Starts a new interpreter, and loads the source into it.
    fn restart(&mut self) -> Result<(), CodeError> {
        self.meter.refill(TICKS_OF_HARNESS);
        self.interpreter = (self.start)(&harness(), Rc::clone(&self.meter));

        let arguments = format!(
            r#"{{"source":{},"stateBytes":{},"messagesPerEvent":{}}}"#,
            serde_json::Value::from(self.source.as_str()),
            limits::STATE_BYTES,
            limits::MESSAGES_PER_EVENT
        );
        self.answer(Operation::Load, &arguments, TICKS_OF_HARNESS).map(drop)
    }

    /// Performs an operation whose result is an object if it is an error.
    fn answer(
        &mut self,
        operation: Operation,
        text: &str,
        ticks: u32,
    ) -> Result<String, CodeError> {
        let answer = self.perform(operation, text, ticks)?;
        if answer.starts_with('{') {
            return Err(serde_json::from_str(&answer)
                .unwrap_or_else(|_| CodeError::of(CodeErrorKind::Exception)));
        }
        Ok(answer)
    }

    fn perform(
        &mut self,
        operation: Operation,
        text: &str,
        ticks: u32,
    ) -> Result<String, CodeError> {
        self.meter.refill(ticks);
        let interpreter = self.interpreter.as_mut();
        let result = interpreter.and_then(|interpreter| interpreter.perform(operation as u8, text));

        if let Some(kind) = self.meter.exceeded.get() {
            return Err(CodeError::of(kind));
        }
        // The harness catches every exception, unless it has no memory left to do so.
        result.ok_or_else(|| {
            self.interpreter = None;
            CodeError::of(CodeErrorKind::Memory)
        })
    }

    /// Adds the line and the output to the `error` of an endless loop. A loop that allocates may run
    /// out of memory first, depending on the build, and is reported as endless too.
    fn locate_loop(&mut self, mut error: CodeError, request: &str) -> CodeError {
        if !matches!(error.kind, CodeErrorKind::EndlessLoop | CodeErrorKind::Memory) {
            return error;
        }
        let remains = self.perform(Operation::Remains, "", TICKS_OF_HARNESS);
        if let Some(remains) =
            remains.ok().and_then(|it| serde_json::from_str::<CodeError>(&it).ok())
            && error.kind == CodeErrorKind::EndlessLoop
        {
            error = CodeError { console: remains.console, node: remains.node, ..error };
        }
        if self.interpreter.is_none() {
            // A failure of the top level leaves enough of the harness to count its loops.
            let _ = self.restart();
        }

        // The counts are valid even if this is interrupted.
        let _ = self.perform(Operation::CountLoops, request, TICKS_PER_EVENT);
        let line = self.perform(Operation::EndlessLine, "", TICKS_OF_HARNESS);
        match line.ok().and_then(|line| line.parse().ok()) {
            Some(line) => CodeError { kind: CodeErrorKind::EndlessLoop, line: Some(line), ..error },
            // The builds differ in what they can still show once their memory is used up.
            None if error.kind == CodeErrorKind::Memory => CodeError::of(CodeErrorKind::Memory),
            None => error,
        }
    }
}

/// Joins the modules of the harness into one script, whose value is the function `perform`.
fn harness() -> String {
    let mut script = String::from("(() => { \"use strict\";\n");
    for line in HARNESS_MODULES.iter().flat_map(|module| module.lines()) {
        if !line.starts_with("import ") {
            script += line.strip_prefix("export ").unwrap_or(line);
            script.push('\n');
        }
    }
    script + "return perform; })()"
}
