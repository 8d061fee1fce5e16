//! Runs of one program: which clock it gets, whether its seed can be trusted, and what is said when it crashes. Nothing is printed.

use super::cluster::Cluster;
use super::log::Log;
use super::preload::Preloads;
use super::program::Program;
use anyhow::{Context as _, Result};
use clap::ValueEnum;
use std::fs::File;
use std::path::Path;
use switchyard::lab::workbench::{Abort, Run, Script, Test};

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub enum Clock {
    /// Virtual time if the program can run in it, else real time
    Auto,
    /// The nodes take time and chance from the host, so a seed can be run again
    Virtual,
    /// Any executable, but no 2 runs are the same
    Real,
}

pub struct Bench {
    pub program: Program,
    pub preloads: Preloads,
    /// `Auto` gives way to `Real` for good.
    pub clock: Clock,
    pub copies_logs: bool,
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
    pub parting: Option<String>,
}

impl Bench {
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
            let second = (twice && self.clock != Clock::Real).then(|| threads.spawn(|| self.once(test, script, None)));
            (self.once(test, script, logs), second.map(|second| second.join().expect("a run ends without a panic")))
        });
        let mut played = played?;
        if let Some(second) = second.transpose()?.filter(|_| played.obstacle.is_none()) {
            played.parting = second.obstacle.or_else(|| played.run.parts_from(&second.run));
        }
        match played.obstacle.as_ref().or(played.parting.as_ref()) {
            Some(why) if self.clock == Clock::Auto => {
                fall_back(why);
                self.clock = Clock::Real;
                self.once(test, script, logs)
            }
            _ => Ok(played),
        }
    }

    /// A single run under the present clock.
    pub fn once(&self, test: &Test, script: &Script, logs: Option<&Path>) -> Result<ProcessRun> {
        let log = |name: &String| {
            let path = logs.map(|folder| folder.join(format!("{name}.log")));
            let file =
                path.map(|path| File::create(&path).with_context(|| format!("{} cannot be written", path.display())));
            Ok(Log::new(file.transpose()?, (self.copies_logs && logs.is_some()).then(|| name.clone())))
        };
        let preloads = (self.clock != Clock::Real).then_some(&self.preloads);
        let logs = test.nodes.iter().map(log).collect::<Result<_>>()?;
        let mut cluster = Cluster::new(&self.program, preloads, test.init_timeout, logs);
        let mut run = test.run(script, &mut cluster);
        run.abort = run.abort.or_else(|| cluster.unnoticed_exit());
        cluster.stop();
        let clause = |abort: &Abort| format!("{} {}", test.nodes[abort.node], abort.what);
        let crash = run.abort.as_ref().map(|abort| {
            let (mut message, member) = (clause(abort), &cluster.members[abort.node]);
            message.extend(abort.line.iter().map(|line| format!("\n  the line: {line}")));
            message
                .extend(member.last_input.iter().map(|line| format!("\n  its last input: {line}{}", member.log.end())));
            message
        });
        // The preload may be why a node that has started cannot be initialised.
        let is_obstacle = |abort: &&Abort| {
            cluster.needs_real_time || run.began.is_none() && cluster.members[abort.node].last_input.is_some()
        };
        let obstacle = run.abort.as_ref().filter(|_| preloads.is_some()).filter(is_obstacle).map(clause);
        let silent = run.silent_nodes().into_iter().take(3).map(|(node, request)| {
            let (name, log) = (&test.nodes[node], cluster.members[node].log.end());
            format!("{name} has hung or fallen silent: it has sent nothing since this request\n  {request}{log}")
        });
        let flooded = cluster.members.iter().zip(&test.nodes).filter(|(member, _)| member.log.is_cut());
        let notes = silent.chain(flooded.map(|(_, name)| format!("{name} floods its log, which is cut off"))).collect();
        Ok(ProcessRun { run, crash, notes, obstacle, parting: None })
    }
}
