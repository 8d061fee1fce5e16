//! Runs of one program: which clock it gets, whether its seed can be trusted, and what is said when it crashes.

use super::cluster::{Clock, Cluster, ClusterSetup};
use super::log::NodeLog;
use super::preload::scratch_folder;
use super::process::{Process, poll};
use super::program::Program;
use super::progress::Progress;
use crate::cli::wall_clock::Stopwatch;
use anyhow::{Context as _, Result};
use serde_json::json;
use std::fs::File;
use std::path::Path;
use std::time::Duration;
use switchyard::lab::workbench::{Abort, Run, Script, Test};

pub struct ProgramRunner {
    pub program: Program,
    /// `Auto` gives way to `Real` for good.
    pub clock: Clock,
    pub copies_logs: bool,
    pub progress: Option<Progress>,
}

/// A run, with what only its processes know.
pub struct ProcessRun {
    pub run: Run,
    /// Why it was aborted, with the node, the line and the end of its log.
    pub crash: Option<String>,
    /// About nodes that have stopped answering, and logs that are cut off.
    pub notes: Vec<String>,
    /// Why the program cannot run in virtual time, if this run shows that.
    obstacle: Option<String>,
    /// Where a second run of the same script has parted from this one.
    pub divergence: Option<String>,
}

impl ProgramRunner {
    /// Plays a script in virtual time if it may and can; else `fall_back` hears why not, before the run in real time. With
    /// `twice`, a second run beside the first shows whether the seed can be trusted. The nodes' logs go to the folder `logs`.
    pub fn play(
        &mut self,
        (test, script): (&Test, &Script),
        logs: Option<&Path>,
        twice: bool,
        fall_back: &mut dyn FnMut(&str),
    ) -> Result<ProcessRun> {
        let (played, second) = std::thread::scope(|threads| {
            let second =
                (twice && self.clock != Clock::Real).then(|| threads.spawn(|| self.run_once(test, script, None)));
            (self.run_once(test, script, logs), second.map(|second| second.join().expect("a run ends without a panic")))
        });
        let mut played = played?;
        if let Some(second) = second.transpose()?.filter(|_| played.obstacle.is_none()) {
            played.divergence = second.obstacle.or_else(|| played.run.divergence_from(&second.run));
        }
        match played.obstacle.as_ref().or(played.divergence.as_ref()) {
            Some(why) if self.clock == Clock::Auto => {
                fall_back(why);
                self.clock = Clock::Real;
                self.run_once(test, script, logs)
            }
            _ => Ok(played),
        }
    }

    /// A note if the program cannot take 2 lines that arrive in one read. Real time brings such, and virtual time never does.
    pub fn try_two_lines(&self, test: &Test) -> Result<Option<String>> {
        if self.clock == Clock::Real || test.concurrency == 1 && test.nodes.len() == 1 {
            return Ok(None);
        }
        let folder = scratch_folder()?;
        let name = &test.nodes[0];
        let mut log = NodeLog::default();
        let Ok(mut process) = Process::start(self.program.command(folder.path(), None)) else { return Ok(None) };
        let init = |id| json!({"src": "c0", "dest": name, "body": {"type": "init", "msg_id": id, "node_id": name, "node_ids": test.nodes}});
        let began = Stopwatch::start();
        let patience = Duration::from_micros(test.init_timeout.0);
        let mut is_healthy = process.write(&[&format!("{}\n{}", init(1), init(2))]).is_ok();
        while is_healthy && process.lines.is_empty() {
            let ready = poll([&process].into_iter(), Duration::from_millis(100))[0];
            is_healthy =
                process.exchange(ready, &mut log).is_ok() && !process.is_output_drained() && began.elapsed() < patience;
        }
        process.stop(&mut log);
        Ok((!is_healthy).then(|| {
            format!(
                "in real time {name} does not answer when 2 lines arrive in one read: input has to be split at line breaks{}",
                log.tail_section()
            )
        }))
    }

    /// A single run under the present clock. Its nodes have a new working folder.
    pub fn run_once(&self, test: &Test, script: &Script, logs: Option<&Path>) -> Result<ProcessRun> {
        let log = |name: &String| {
            let path = logs.map(|folder| folder.join(format!("{name}.log")));
            let file =
                path.map(|path| File::create(&path).with_context(|| format!("{} cannot be written", path.display())));
            Ok(NodeLog::new(file.transpose()?, (self.copies_logs && logs.is_some()).then(|| name.clone())))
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
        run.lag = cluster.lag();
        cluster.stop();
        let clause = |abort: &Abort| format!("{} {}", test.nodes[abort.node], abort.what);
        let crash = run.abort.as_ref().map(|abort| {
            let mut message = clause(abort);
            let member = &cluster.nodes[abort.node];
            message.extend(abort.line.iter().map(|line| format!("\n  the line: {line}")));
            message.extend(
                member.last_input.iter().map(|line| format!("\n  its last input: {line}{}", member.log.tail_section())),
            );
            message
        });
        // The preload may be why a node that has started cannot be initialised.
        let is_obstacle = |abort: &&Abort| {
            cluster.needs_real_time || run.initialised_at.is_none() && cluster.nodes[abort.node].last_input.is_some()
        };
        let obstacle = run.abort.as_ref().filter(|_| clock != Clock::Real).filter(is_obstacle).map(clause);
        let silent = run.silent_nodes().into_iter().take(3).map(|(node, request)| {
            let name = &test.nodes[node];
            let log = cluster.nodes[node].log.tail_section();
            format!("{name} has hung or fallen silent: it has sent nothing since this request\n  {request}{log}")
        });
        let flooded = cluster.nodes.iter().zip(&test.nodes).filter(|(member, _)| member.log.is_truncated());
        let notes = silent.chain(flooded.map(|(_, name)| format!("{name} floods its log, which is cut off"))).collect();
        Ok(ProcessRun { run, crash, notes, obstacle, divergence: None })
    }
}
