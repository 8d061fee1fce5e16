//! A runner holds one policy script and its state. It calls the script's functions, and stops the
//! run on any error. The `meter` module collects the operation count, printed lines and first error
//! of all scripts in one simulation step.

use super::{Role, Script, ScriptError, meter};
use std::borrow::Cow;
use std::cell::Cell;
use std::sync::Arc;
use switchyard_base::hint::{nearest_word, truncate_for_message};
use switchyard_base::interpreter::{
    self, Call, CallResult, Function, Reply, Request, ScriptOutline, ScriptValue, State,
    script_error,
};
use switchyard_text::{Phrase, message};

/// Base limit on the operations of one call.
const OPERATIONS_MAX: u64 = 100_000;
/// Extra operations allowed for each entry of a list argument.
const OPERATIONS_PER_ENTRY: u64 = 200;

#[derive(Clone)]
pub(super) struct Runner {
    /// The kind of policy that the script implements, such as queueing or placement.
    role: Role,
    pub script: Script,
    /// The result of compiling: a summary of the script's functions and top-level code.
    outline: Arc<Result<ScriptOutline, ScriptError>>,
    /// The script's state; `None` after a call that may change it has failed, which ends the run.
    state: Option<State>,
    /// Whether the lines printed by the top-level code have yet to be recorded.
    has_pending_output: Cell<bool>,
    /// The line that produced the last return value, for the error if that value is rejected.
    return_line: Cell<u32>,
}

/// Compiles a script, and checks that it has the functions of its role.
pub(super) fn compile(role: Role, script: &Script) -> Result<ScriptOutline, ScriptError> {
    let outline = match interpreter::run_request(request(script, None)) {
        Reply::Outline(outline) => outline,
        Reply::Failed(fault) => return Err(fault),
        Reply::Returned(_) | Reply::Aborted(..) => unreachable!("no function was called"),
    };

    for (index, (name, arguments)) in role.functions().iter().enumerate() {
        let signature = signature(name, arguments);
        let is_similar = |function: &&Function| nearest_word(&function.name, &[name]).is_some();
        let named = || outline.functions.iter().filter(|function| function.name == *name);
        match named().next() {
            _ if named().any(|function| function.arguments == arguments.len()) => {}
            Some(function) => {
                return Err(script_error(
                    function.line,
                    message!(
                        "this function must begin {signature}",
                        "这个函数的开头应为 {signature}"
                    ),
                ));
            }
            None if index == 0 => {
                let missing = |line| {
                    script_error(
                        line,
                        message!("the script must define {signature}", "脚本必须定义 {signature}"),
                    )
                };
                let misspelt = outline.functions.iter().find(is_similar);
                return Err(misspelt.map_or_else(
                    || missing(1),
                    |function| missing(function.line).with_suggestion(&function.name, Some(name)),
                ));
            }
            None => {}
        }
    }
    Ok(outline)
}

pub(super) fn signature(name: &str, arguments: &[&str]) -> String {
    format!("fn {name}({})", arguments.join(", "))
}

fn request<'a>(script: &'a Script, call: Option<Call<'a>>) -> Request<'a> {
    Request { source: script.source(), params: Cow::Borrowed(script.params()), call }
}

impl Runner {
    pub fn new(role: Role, script: &Script) -> Self {
        let mut outline = compile(role, script);
        let initial_state = outline.as_mut().map(|outline| std::mem::take(&mut outline.state));
        let state = Some(State::new(initial_state.unwrap_or_default()));
        let has_pending_output = Cell::new(true);
        let return_line = Cell::new(0);
        Self {
            role,
            script: script.clone(),
            outline: Arc::new(outline),
            state,
            has_pending_output,
            return_line,
        }
    }

    pub fn has_function(&self, function: &str) -> bool {
        self.definition_line(function).is_some()
    }

    fn definition_line(&self, function: &str) -> Option<u32> {
        Some(
            self.outline
                .as_ref()
                .as_ref()
                .ok()?
                .functions
                .iter()
                .find(|defined| defined.name == function)?
                .line,
        )
    }

    /// Calls a function that may change the state and draw random numbers. Returns `None` after an
    /// error.
    pub fn call(
        &mut self,
        function: &str,
        arguments: Vec<ScriptValue>,
        random_seed: u64,
    ) -> Option<CallResult> {
        if meter::has_failed() {
            return None;
        }

        // Take the state, because the interpreter edits it in place only if it holds the sole
        // reference.
        let state = self.state.take()?;
        let mut returned = self.run(function, arguments, state, Some(random_seed))?;
        self.state = Some(std::mem::take(&mut returned.state));
        Some(returned)
    }

    /// Calls a function that may neither change the state nor draw random numbers.
    pub fn call_pure(&self, function: &str, arguments: Vec<ScriptValue>) -> Option<CallResult> {
        if meter::has_failed() {
            return None;
        }
        self.run(function, arguments, self.state.clone()?, None)
    }

    fn run(
        &self,
        function: &str,
        arguments: Vec<ScriptValue>,
        state: State,
        random_seed: Option<u64>,
    ) -> Option<CallResult> {
        match &*self.outline {
            Ok(outline) if self.has_pending_output.get() => {
                self.has_pending_output.set(!meter::record_printed(self.role, &outline.printed))
            }
            Ok(_) => {}
            Err(fault) => return self.fail(function, fault.clone()),
        }

        let entries = arguments.iter().map(|argument| {
            if let ScriptValue::List(list) = argument { list.len() as u64 } else { 0 }
        });
        let operations = OPERATIONS_MAX + OPERATIONS_PER_ENTRY * entries.sum::<u64>();
        let call = Call { function, arguments, state, random_seed, operations };
        let reply = interpreter::run_request(request(&self.script, Some(call)));
        if let Reply::Returned(CallResult { printed, .. }) | Reply::Aborted(_, printed) = &reply {
            meter::record_printed(self.role, printed);
        }

        let fault = match reply {
            Reply::Returned(returned) if meter::charge_operations(returned.operations) => {
                self.return_line.set(returned.line);
                return Some(returned);
            }
            Reply::Aborted(fault, _) | Reply::Failed(fault) => fault,
            _ => script_error(
                0,
                message!(
                    "{function} took too many operations at one moment of simulated time",
                    "{function} 在同一模拟时刻的运算次数过多"
                ),
            ),
        };
        self.fail(function, fault)
    }

    /// Stops the run. An error without a line gets that of the function.
    fn fail<T>(&self, function: &str, mut fault: ScriptError) -> Option<T> {
        if fault.line == 0 {
            fault.line = self.definition_line(function).unwrap_or(0);
        }
        meter::record_fault(self.role, fault);
        None
    }

    /// Stops the run because `function` returned an invalid `value`.
    pub fn reject_return_value<T>(
        &self,
        function: &str,
        value: &ScriptValue,
        expected: Phrase,
    ) -> Option<T> {
        let value = match value {
            ScriptValue::Unit => "()".to_owned(),
            ScriptValue::Flag(flag) => flag.to_string(),
            ScriptValue::Integer(number) => number.to_string(),
            ScriptValue::Real(number) => number.to_string(),
            ScriptValue::Text(text) => format!("{:?}", truncate_for_message(text)),
            ScriptValue::List(_) => "[...]".to_owned(),
            ScriptValue::Map(_) => "#{...}".to_owned(),
            ScriptValue::Record(record, _) => record.name().to_owned(),
        };
        self.fail(
            function,
            script_error(
                self.return_line.get(),
                message!(
                    "{function} returned {value}: expected {expected}",
                    "{function} 返回了 {value}：应为{expected}"
                ),
            ),
        )
    }

    /// Returns `value` as a number if it is one and is at least `min`. Otherwise stops the run.
    pub fn require_number(
        &self,
        function: &str,
        value: &ScriptValue,
        min: f64,
        expected: Phrase,
    ) -> Option<f64> {
        match *value {
            ScriptValue::Integer(number) if number as f64 >= min => Some(number as f64),
            // Adding 0 turns −0 into 0, so that the two are equal under every ordering.
            ScriptValue::Real(number) if number >= min => Some(number + 0.0),
            _ => self.reject_return_value(function, value, expected),
        }
    }
}
