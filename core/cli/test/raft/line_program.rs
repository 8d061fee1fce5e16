//! A student's program in any language: one process that answers the line protocol of
//! [`switchyard_own_raft::Program`] on its standard input and output.

use super::limits;
use crate::output::signal::scratch_folder;
use crate::test::contention::CpuWaits;
use crate::test::log::NodeLog;
use crate::test::process::{self, Process};
use crate::test::program::{self, Executable};
use crate::wall_clock::Stopwatch;
use anyhow::{Result, anyhow, ensure};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::cell::OnceCell;
use std::path::Path;
use std::rc::Rc;
use std::time::Duration;
use switchyard_api::hint::truncate_chars;
use switchyard_own_raft::{CodeError, CodeErrorKind, Program};
use tempfile::TempDir;

/// The interval at which a silent program is checked against its time limit.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The number of characters of a request or an answer that a message quotes.
const QUOTE_CHARS: usize = 300;

/// The way in which a program has stopped following the protocol.
pub struct Breakdown {
    /// The rest of a sentence that begins with "Your program".
    pub reason: String,
    /// Whether the program ran out of time, which says nothing about its correctness.
    pub is_timeout: bool,
    /// The signal that ended the program, if one did.
    pub signal: Option<libc::c_int>,
    /// Indented lines with the last request and the end of the program's standard error.
    pub details: String,
}

pub struct LineProgram {
    /// The process, until it has broken down.
    process: Option<Process>,
    log: NodeLog,
    call_limit: Duration,
    /// The cell through which the owner learns of a breakdown, since the checker keeps the program.
    breakdown: Rc<OnceCell<Breakdown>>,
    /// The files that the process needs while it runs.
    _files: (program::Program, TempDir),
}

/// The reason why a request got no answer.
enum NoAnswer {
    Timeout(String),
    Fault(String),
}

impl LineProgram {
    pub fn start(
        executable: &Executable,
        call_limit: Duration,
        breakdown: Rc<OnceCell<Breakdown>>,
    ) -> Result<Self> {
        let path = Path::new(&executable.path);
        ensure!(
            path != "go" && path.extension().is_none_or(|extension| extension != "go"),
            "build the program first: go build -o raft raft.go, then --bin ./raft"
        );
        let program = program::Program::new(executable)?;
        let folder = scratch_folder()?;
        let mut command = program.command(folder.path(), None);
        // The limits are part of the task, so the user's own program has them too.
        limits::limit_program(&mut command);
        // Python would otherwise order a set of strings differently in each test.
        command.env("PYTHONHASHSEED", "0");

        let process = Process::start(command)
            .map_err(|error| anyhow!("the program {}", program.describe_start_error(&error)))?;
        Ok(Self {
            process: Some(process),
            log: NodeLog::default(),
            call_limit,
            breakdown,
            _files: (program, folder),
        })
    }

    fn exchange(&mut self, process: &mut Process, request: &str) -> Result<String, NoAnswer> {
        process.write_line(&[request]).map_err(NoAnswer::Fault)?;
        let answer = self.read_line(process)?;

        for line in [&answer].into_iter().chain(&process.lines) {
            if !is_answer(line) {
                return Err(NoAnswer::Fault(format!(
                    "printed a line that is not an answer: {:?}. Standard output is only for \
                     answers, so print anything else to standard error",
                    truncate_chars(line, QUOTE_CHARS)
                )));
            }
        }
        if !process.lines.is_empty() {
            return Err(NoAnswer::Fault("printed several answers to one request".to_owned()));
        }
        Ok(answer)
    }

    fn read_line(&mut self, process: &mut Process) -> Result<String, NoAnswer> {
        let stopwatch = Stopwatch::start();
        let mut initial_waits = None;
        loop {
            let ready = process::poll([&*process].into_iter(), POLL_INTERVAL)[0];
            process.service_pipes(ready, &mut self.log).map_err(NoAnswer::Fault)?;
            if let Some(line) = process.lines.pop_front() {
                return Ok(line);
            }
            if process.is_output_drained() {
                return Err(NoAnswer::Fault(process.wait_for_exit() + " before it answered"));
            }
            if stopwatch.elapsed() < POLL_INTERVAL {
                continue;
            }

            // The time that the program waits for a processor is not its fault.
            let waits = CpuWaits::for_process(process.id());
            let waited = waits.since(*initial_waits.get_or_insert(waits)).total;
            if stopwatch.elapsed().saturating_sub(waited) > self.call_limit {
                return Err(NoAnswer::Timeout(self.describe_silence(process)));
            }
        }
    }

    fn describe_silence(&self, process: &Process) -> String {
        let advice = match process.unfinished_line() {
            Some(line) => {
                format!("It printed {:?} without a line break", truncate_chars(&line, QUOTE_CHARS))
            }
            None => "Look for an endless loop, and flush the output after each answer".to_owned(),
        };
        format!("did not answer within {} s. {advice}", self.call_limit.as_secs_f64())
    }

    /// Kills the process, and records why.
    fn break_down(&mut self, mut process: Process, request: &str, cause: NoAnswer) {
        let signal = process.exit_signal();
        process.stop(&mut self.log);

        let (reason, is_timeout) = match cause {
            NoAnswer::Timeout(reason) => (reason, true),
            NoAnswer::Fault(reason) => (reason, false),
        };
        let request = truncate_chars(request, QUOTE_CHARS);
        let details = format!("  the request: {request}{}", self.log.tail_section());
        self.breakdown.get_or_init(|| Breakdown { reason, is_timeout, signal, details });
    }
}

impl Program for LineProgram {
    fn call(&mut self, request: &str) -> Result<String, CodeError> {
        if let Some(mut process) = self.process.take() {
            match self.exchange(&mut process, request) {
                Ok(answer) => {
                    self.process = Some(process);
                    return Ok(answer);
                }
                Err(cause) => self.break_down(process, request, cause),
            }
        }
        // This kind of error ends the search. The report then gives the breakdown as the reason.
        Err(CodeError::of(CodeErrorKind::Watchdog))
    }
}

/// Returns whether `line` has the form of an answer or of an error. The checker judges its content.
fn is_answer(line: &str) -> bool {
    #[derive(Deserialize)]
    struct HandlerError {
        #[serde(rename = "error")]
        _error: String,
    }

    if line.trim_start().starts_with('{') {
        return serde_json::from_str::<HandlerError>(line).is_ok();
    }
    serde_json::from_str::<[IgnoredAny; 3]>(line).is_ok()
}
