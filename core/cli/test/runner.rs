//! Runs the program under test: chooses virtual or real time, checks that runs are deterministic,
//! and describes crashes.

use super::cluster::{Clock, Cluster, ClusterSetup};
use super::log::NodeLog;
use super::process::{Process, poll};
use super::program::Program;
use super::progress::Progress;
use crate::output::signal::scratch_folder;
use crate::wall_clock::Stopwatch;
use anyhow::{Context as _, Result};
use serde_json::json;
use std::fs::File;
use std::path::Path;
use std::time::Duration;
use switchyard_laboratory::{
    workbench::Abort, workbench::Run, workbench::Script, workbench::TestSettings,
};

/// The time within which a node that cannot take a second `init` is expected to exit.
const EXIT_WAIT: Duration = Duration::from_secs(1);

pub struct ProgramRunner {
    pub program: Program,
    /// The clock mode. `Auto` changes permanently to `Real` if virtual time fails.
    pub clock: Clock,
    pub copies_logs_to_console: bool,
    pub progress: Option<Progress>,
}

/// A test run, with diagnostics from its node processes.
pub struct ProcessRun {
    pub run: Run,
    /// The reason why the run was aborted, with the node, the offending line and the tail of the
    /// node's log.
    pub crash: Option<String>,
    /// Notes about nodes that stopped answering and logs that were truncated.
    pub notes: Vec<String>,
    /// The reason why the program cannot run in virtual time, if this run revealed one.
    real_time_reason: Option<String>,
    /// A description of where a second run of the same script diverged from this one.
    pub divergence: Option<String>,
}

impl ProgramRunner {
    /// Runs `script` (the client operations, faults and seed), in virtual time if that is allowed
    /// and works. Before falling back to real time, calls `on_fallback` with the reason. If
    /// `check_determinism` is set, a second, concurrent run checks that the seed reproduces the
    /// run. The nodes' logs are written to the folder `logs`.
    pub fn run_with_fallback(
        &mut self,
        (test, script): (&TestSettings, &Script),
        logs: Option<&Path>,
        check_determinism: bool,
        on_fallback: &mut dyn FnMut(&str),
    ) -> Result<ProcessRun> {
        let (outcome, second) = std::thread::scope(|threads| {
            let second = (check_determinism && self.clock != Clock::Real)
                .then(|| threads.spawn(|| self.run_once(test, script, None)));
            (
                self.run_once(test, script, logs),
                second.map(|second| second.join().expect("a run ends without a panic")),
            )
        });

        let mut outcome = outcome?;
        if let Some(second) = second.transpose()?
            && outcome.real_time_reason.is_none()
        {
            outcome.divergence =
                second.real_time_reason.or_else(|| outcome.run.divergence_from(&second.run));
        }

        match outcome.real_time_reason.as_ref().or(outcome.divergence.as_ref()) {
            Some(reason) if self.clock == Clock::Auto => {
                on_fallback(reason);
                self.clock = Clock::Real;
                self.run_once(test, script, logs)
            }
            _ => Ok(outcome),
        }
    }

    /// Returns the description of a crash if the program cannot handle two lines that arrive in one
    /// read. That happens in real time, but never in virtual time.
    pub fn check_line_splitting(&self, test: &TestSettings) -> Result<Option<String>> {
        if self.clock == Clock::Real || test.concurrency == 1 && test.nodes.len() == 1 {
            return Ok(None);
        }
        let name = &test.nodes[0];
        let init = |id| json!({"src": "c0", "dest": name, "body": {"type": "init", "msg_id": id, "node_id": name, "node_ids": test.nodes}});
        let timeout = Duration::from_micros(test.init_timeout.0);
        let start = |folder: &Path| Process::start(self.program.command(folder, None));

        let folder = scratch_folder()?;
        let mut log = NodeLog::default();
        let mut process = start(folder.path())?;
        if is_answered(&mut process, &format!("{}\n{}", init(1), init(2)), timeout, &mut log) {
            return Ok(None);
        }
        process.stop(&mut log);

        // The protocol has only one `init`, so a correct node may exit at the second. The failure
        // counts only if the node copes with the same lines when they arrive one by one.
        let folder = scratch_folder()?;
        let mut other_log = NodeLog::default();
        let mut process = start(folder.path())?;
        if !is_answered(&mut process, &init(1).to_string(), timeout, &mut other_log) {
            return Ok(None);
        }
        if !is_answered(&mut process, &init(2).to_string(), EXIT_WAIT, &mut other_log)
            && process.is_output_drained()
        {
            return Ok(None);
        }
        Ok(Some(format!(
            "in real time {name} does not answer when 2 lines arrive in one read: input has to be split at line breaks{}",
            log.tail_section()
        )))
    }

    /// Runs `script` once with the current clock mode, giving the nodes a fresh working folder.
    pub fn run_once(
        &self,
        test: &TestSettings,
        script: &Script,
        logs: Option<&Path>,
    ) -> Result<ProcessRun> {
        let log = |name: &String| {
            let path = logs.map(|folder| folder.join(format!("{name}.log")));
            let file = path.map(|path| {
                File::create(&path).with_context(|| format!("{} cannot be written", path.display()))
            });
            Ok(NodeLog::new(
                file.transpose()?,
                (self.copies_logs_to_console && logs.is_some()).then(|| name.clone()),
            ))
        };
        let program = &self.program;
        let folder = scratch_folder()?;
        let clock = self.clock;
        let progress = self.progress.as_ref();
        let setup = ClusterSetup {
            program,
            folder: folder.path(),
            clock,
            hang_timeout: test.init_timeout,
            seed: script.seed,
            progress,
        };
        let logs = test.nodes.iter().map(log).collect::<Result<_>>()?;

        let mut cluster = Cluster::new(setup, logs);
        let mut run = test.run(script, &mut cluster);
        run.abort = run.abort.or_else(|| cluster.unnoticed_exit());
        run.machine_lag = cluster.lag();
        cluster.stop();

        let describe_abort = |abort: &Abort| format!("{} {}", test.nodes[abort.node], abort.reason);
        let crash = run.abort.as_ref().map(|abort| {
            let mut message = describe_abort(abort);
            let member = &cluster.nodes[abort.node];
            if let Some(line) = &abort.line {
                message += &format!("\n  the line: {line}");
            }
            if let Some(line) = &member.last_input {
                message += &format!("\n  its last input: {line}{}", member.log.tail_section());
            }
            message
        });

        // If a node started but initialisation failed, the preloaded virtual-time shim may be the
        // cause.
        let needs_real_time = |abort: &Abort| {
            cluster.needs_real_time
                || run.initialised_at.is_none() && cluster.nodes[abort.node].last_input.is_some()
        };
        let real_time_reason = match &run.abort {
            Some(abort) if clock != Clock::Real && needs_real_time(abort) => {
                Some(describe_abort(abort))
            }
            _ => None,
        };

        // Report at most three silent nodes, because each note quotes a log.
        let silent = run.silent_nodes().into_iter().take(3).map(|(node, request)| {
            let name = &test.nodes[node];
            let log = cluster.nodes[node].log.tail_section();
            format!("{name} has hung or fallen silent: it has sent nothing since this request\n  {request}{log}")
        });
        let flooded =
            cluster.nodes.iter().zip(&test.nodes).filter(|(member, _)| member.log.is_truncated());
        let mut notes: Vec<_> = silent
            .chain(flooded.map(|(_, name)| format!("{name} floods its log, which is cut off")))
            .collect();
        if clock == Clock::Real && cluster.nodes.iter().any(|member| member.log.has_reported) {
            notes.push("the reported Raft states are checked only in virtual time".to_owned());
        }
        Ok(ProcessRun { run, crash, notes, real_time_reason, divergence: None })
    }
}

/// Writes `input` to `process` at once, and returns whether it prints a line within `timeout`.
fn is_answered(process: &mut Process, input: &str, timeout: Duration, log: &mut NodeLog) -> bool {
    let stopwatch = Stopwatch::start();
    process.lines.clear();
    let mut is_healthy = process.write_line(&[input]).is_ok();
    while is_healthy && process.lines.is_empty() {
        let ready = poll([&*process].into_iter(), Duration::from_millis(100))[0];
        is_healthy = process.service_pipes(ready, log).is_ok()
            && !process.is_output_drained()
            && stopwatch.elapsed() < timeout;
    }
    !process.lines.is_empty()
}
