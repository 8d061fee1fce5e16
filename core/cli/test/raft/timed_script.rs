//! A student's JavaScript in QuickJS, with a limit on the processor time of each call.
//!
//! The engine's own watchdog counts real time, so a busy or suspended machine can set it off. A call
//! has no lasting effect, and is then repeated in a new engine until the processor time is used up.

use super::limits;
use switchyard_own_raft::{CodeError, CodeErrorKind, Program, Trace};

pub struct TimedScript {
    source: String,
    program: Box<dyn Program>,
}

impl TimedScript {
    pub fn load(source: &str) -> Result<Self, CodeError> {
        let program = limits::with_call_limit(|| start_engine(source))?;
        Ok(Self { source: source.to_owned(), program })
    }
}

impl Program for TimedScript {
    fn call(&mut self, request: &str) -> Result<String, CodeError> {
        limits::with_call_limit(|| {
            loop {
                match self.program.call(request) {
                    Err(error) if error.kind == CodeErrorKind::Watchdog => {
                        self.program = start_engine(&self.source)?;
                    }
                    answer => return answer,
                }
            }
        })
    }

    fn trace(&mut self, request: &str) -> Option<Trace> {
        limits::with_call_limit(|| self.program.trace(request))
    }
}

fn start_engine(source: &str) -> Result<Box<dyn Program>, CodeError> {
    loop {
        match switchyard_quickjs::load(source) {
            Err(error) if error.kind == CodeErrorKind::Watchdog => {}
            result => return result,
        }
    }
}
