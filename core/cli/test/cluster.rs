//! Runs the nodes under test as child processes, in real or virtual time.
//!
//! In real time, all nodes run concurrently. In virtual time, the test harness (the host) sends one
//! node a line and reads its output until it reports that it is idle. A node requests virtual time
//! in its first line; until then it receives only `init`. The protocol is described in
//! `static/manual/en/nodes.md`.

use super::contention::CpuWaits;
use super::log::NodeLog;
use super::process::{Process, ReadyPipes, poll};
use super::program::Program;
use super::progress::Progress;
use crate::output;
use crate::wall_clock::Stopwatch;
use clap::ValueEnum;
use serde_json::Value;
use std::collections::VecDeque;
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use switchyard_api::clock::{self, Time};
use switchyard_api::hint::truncate_chars;
use switchyard_laboratory::{
    workbench::Abort, workbench::Input, workbench::MachineLag, workbench::Nodes, workbench::Output,
    workbench::RunNotification,
};

/// The approximate number of node inputs per simulated second above which virtual time is slower
/// than real time. Inputs are counted rather than timed, so that the choice of clock does not
/// depend on the machine's load.
const INPUTS_PER_SECOND_MAX: u64 = 20_000;
/// The minimum number of simulated seconds over which the input rate is averaged.
const INPUT_RATE_SECONDS_MIN: u64 = 10;

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub enum Clock {
    /// Virtual time if the program can run in it, else real time
    Auto,
    /// The nodes get their clock and random numbers from the test, so a run can be repeated
    Virtual,
    /// Works with any executable, but a run is not repeatable
    Real,
}

/// The configuration shared by all nodes of a run.
pub struct ClusterSetup<'a> {
    pub program: &'a Program,
    /// The nodes' working folder.
    pub folder: &'a Path,
    pub clock: Clock,
    pub hang_timeout: clock::Duration,
    pub seed: u64,
    pub progress: Option<&'a Progress>,
}

pub struct Cluster<'a> {
    setup: ClusterSetup<'a>,
    cores: usize,
    /// The number of lines and timer wake-ups sent to the nodes so far.
    input_count: u64,
    /// The elapsed real time at which client operations began.
    operations_start: Option<Duration>,
    /// The longest time by which the host has missed a deadline since operations began.
    max_lateness: Duration,
    stopwatch: Stopwatch,
    /// The elapsed real time at which the latest input was written.
    last_input_at: Duration,
    pub nodes: Vec<ClusterNode>,
    /// The nodes with output to read. In virtual time, this is the node that is still handling an
    /// input, with that input's time. In real time, these are the nodes with buffered lines, with
    /// the times at which those were read.
    nodes_to_read: VecDeque<(usize, Time)>,
    /// The time at which the pipes were last polled. Used only in real time.
    last_poll_at: Option<Time>,
    /// Whether the run was aborted for a reason that applies only in virtual time.
    pub needs_real_time: bool,
}

pub struct ClusterNode {
    /// The command that starts the node's process, until it has been spawned.
    command: Option<Command>,
    process: Option<Process>,
    pub log: NodeLog,
    /// The beginning of the latest message sent to the node.
    pub last_input: Option<String>,
    uses_virtual_time: bool,
    /// The process's CPU wait counters at the start of client operations.
    initial_waits: CpuWaits,
}

impl<'a> Cluster<'a> {
    pub fn new(setup: ClusterSetup<'a>, logs: Vec<NodeLog>) -> Self {
        let member = |log| ClusterNode {
            process: None,
            log,
            last_input: None,
            command: None,
            uses_virtual_time: false,
            initial_waits: CpuWaits::default(),
        };
        Self {
            setup,
            input_count: 0,
            operations_start: None,
            max_lateness: Duration::ZERO,
            cores: crate::available_cores(),
            stopwatch: Stopwatch::start(),
            nodes: logs.into_iter().map(member).collect(),
            nodes_to_read: VecDeque::new(),
            last_poll_at: None,
            last_input_at: Duration::ZERO,
            needs_real_time: false,
        }
    }

    /// Returns how far the machine has lagged behind during a real-time run, or `None` in virtual
    /// time and before client operations begin. Must be called while the nodes are still running.
    pub fn lag(&self) -> Option<MachineLag> {
        if self.is_virtual() {
            return None;
        }

        let length = self.stopwatch.elapsed() - self.operations_start?;
        let waits: Vec<_> = self
            .nodes
            .iter()
            .map(|member| member.current_cpu_waits().since(member.initial_waits))
            .collect();
        let (total, count) = waits.iter().fold((0, 0), |(total, count), wait| {
            (total + wait.total.as_micros() as u64, count + wait.count)
        });

        let lag = MachineLag {
            host_delay_max: clock::Duration(self.max_lateness.as_micros() as u64),
            mean_wait: clock::Duration(total / count.max(1)),
            wait_share_max: waits
                .iter()
                .map(|wait| wait.total.div_duration_f64(length))
                .fold(0.0, f64::max)
                .min(1.0),
        };
        Some(lag)
    }

    fn is_virtual(&self) -> bool {
        self.setup.clock != Clock::Real
    }

    /// Kills all nodes, and completes their logs.
    pub fn stop(&mut self) {
        for member in &self.nodes {
            member.signal(libc::SIGKILL);
        }
        for member in &mut self.nodes {
            member.stop();
        }
    }

    /// Returns an `Abort` for a node that exited unnoticed, because one of its children keeps its
    /// output pipe open.
    pub fn unnoticed_exit(&mut self) -> Option<Abort> {
        let mut members = self.nodes.iter_mut().enumerate();
        members.find_map(|(node, member)| {
            Some(Abort::new(node, member.process.as_mut()?.exit_description()?))
        })
    }

    fn prepare_command(&mut self, now: Time, node: usize, seed: u64) {
        let command =
            self.setup.program.command(self.setup.folder, self.is_virtual().then_some((now, seed)));
        self.nodes[node].command = Some(command);
        self.nodes[node].uses_virtual_time = false;
    }

    /// Spawns `node` for its first input, and one following node for each additional core. In
    /// virtual time, starting all nodes at once would only delay its answer, and they may turn out
    /// not to be needed.
    fn start_from(&mut self, node: usize) -> Result<(), String> {
        for member in self.nodes[node..].iter_mut().take(self.cores) {
            if let Some(command) = member.command.take() {
                member.process = Some(
                    Process::start(command)
                        .map_err(|error| self.setup.program.describe_start_error(&error))?,
                );
            }
        }
        Ok(())
    }

    fn write(&mut self, now: Time, node: usize, line: Option<&str>) -> Result<(), String> {
        self.start_from(node)?;

        self.input_count += 1;
        if self.setup.clock == Clock::Auto
            && self.input_count
                > INPUTS_PER_SECOND_MAX
                    * (now.0 / clock::MICROS_PER_SECOND).max(INPUT_RATE_SECONDS_MIN)
        {
            self.needs_real_time = true;
            return Err(format!(
                "and its peers wake more than {INPUTS_PER_SECOND_MAX} times a second"
            ));
        }

        if self.is_virtual() {
            self.nodes_to_read.push_back((node, now));
        }
        let member = &mut self.nodes[node];
        if let Some(line) = line {
            member.last_input = Some(truncate_chars(line, 300));
        }
        self.last_input_at = self.stopwatch.elapsed();

        let process =
            member.process.as_mut().expect("the host sends no input to a node that is down");
        match (line, member.uses_virtual_time) {
            (Some(line), false) => process.write_line(&[line]),
            // Insert `now` as the first field, in place of the line's opening brace.
            (Some(line), true) => {
                process.write_line(&[&format!("{{\"now\":{},", now.0), &line[1..]])
            }
            (None, _) => process.write_line(&[&format!("{{\"now\":{}}}", now.0)]),
        }
    }

    fn listen_in_real_time(&mut self, until: Time) -> Result<Option<(Time, usize, Output)>, Abort> {
        loop {
            while let Some(&(node, at)) = self.nodes_to_read.front() {
                match self.nodes[node].next_line(node)? {
                    Some(line) => return Ok(Some((at, node, Output::Line(line)))),
                    None => drop(self.nodes_to_read.pop_front()),
                }
            }
            if self.last_poll_at >= Some(until) {
                let lateness = self.operations_start.map(|_| {
                    self.stopwatch.elapsed().saturating_sub(Duration::from_micros(until.0))
                });
                self.max_lateness = self.max_lateness.max(lateness.unwrap_or_default());
                return Ok(None);
            }
            let timeout = Duration::from_micros(until.0).saturating_sub(self.stopwatch.elapsed());
            let ready = poll(self.nodes.iter().flat_map(|member| &member.process), timeout);
            let now = *self.last_poll_at.insert(Time(self.stopwatch.elapsed().as_micros() as u64));
            let running =
                self.nodes.iter_mut().enumerate().filter(|(_, member)| member.process.is_some());
            for ((node, member), ready) in running.zip(ready).filter(|(_, ready)| ready.any()) {
                member.service_pipes(node, ready)?;
                self.nodes_to_read.push_back((node, now));
            }
        }
    }

    fn listen_in_virtual_time(&mut self) -> Result<Option<(Time, usize, Output)>, Abort> {
        let deadline = self.last_input_at + Duration::from_micros(self.setup.hang_timeout.0);
        while let Some(&(node, now)) = self.nodes_to_read.front() {
            let member = &mut self.nodes[node];
            let Some(line) = member.next_line(node)? else {
                let Some(timeout) = deadline.checked_sub(self.stopwatch.elapsed()) else {
                    let reason = format!("did not become idle within {}", self.setup.hang_timeout);
                    return Err(self.abort_virtual_time(node, reason));
                };
                let ready = poll(member.process.iter(), timeout);
                member.service_pipes(node, ready[0])?;
                continue;
            };

            // A line with a body is an ordinary message, which the host parses. Other lines may be
            // clock control messages.
            let control = if line.contains("\"body\"") {
                Value::Null
            } else {
                serde_json::from_str(&line).unwrap_or_default()
            };
            match (control["clock"].as_str(), control.get("idle")) {
                (Some("virtual"), _) => member.uses_virtual_time = true,
                (Some(_), _) => {
                    let reason = truncate_chars(
                        control["why"].as_str().unwrap_or("it gives no reason"),
                        200,
                    );
                    return Err(
                        self.abort_virtual_time(node, format!("asks for real time: {reason}"))
                    );
                }
                _ if !member.uses_virtual_time => {
                    let reason = "does not ask for virtual time, as Python, Node and WASI modules do that wait for standard input";
                    return Err(self.abort_virtual_time(node, reason.to_owned()));
                }
                (_, Some(idle)) if idle.is_null() || idle.is_u64() => {
                    // Only the last report counts, since a state may be half changed before that.
                    if let Some(state) = member.log.reported_state.take() {
                        member.unread_line(line);
                        return Ok(Some((now, node, Output::RaftState(state))));
                    }
                    self.nodes_to_read.pop_front();
                    return Ok(Some((now, node, Output::Alarm(idle.as_u64().map(Time)))));
                }
                _ if has_idle_message_appended(&line) => {
                    return Err(Abort::new(
                        node,
                        "printed a message without a line break and a flush after it",
                    )
                    .with_line(&line));
                }
                _ => return Ok(Some((now, node, Output::Line(line)))),
            }
        }
        Ok(None)
    }

    fn abort_virtual_time(&mut self, node: usize, reason: String) -> Abort {
        self.needs_real_time = true;
        Abort::new(node, reason)
    }
}

impl Nodes for Cluster<'_> {
    fn send_input(&mut self, now: Time, node: usize, input: Input) -> Result<(), Abort> {
        if let Some(progress) = self.setup.progress {
            progress.update(|| {
                format!("seed {} is at {:.1} s of its run", self.setup.seed, now.as_secs_f64())
            });
        }

        match input {
            Input::Start(seed) => self.prepare_command(now, node, seed),
            Input::Line(line) => {
                self.write(now, node, Some(line)).map_err(|reason| Abort::new(node, reason))?
            }
            Input::Alarm => {
                self.write(now, node, None).map_err(|reason| Abort::new(node, reason))?
            }
            Input::Pause => self.nodes[node].signal(libc::SIGSTOP),
            Input::Resume => self.nodes[node].signal(libc::SIGCONT),
            Input::Kill => self.nodes[node].stop(),
            _ => unreachable!("the host has no other input"),
        }
        Ok(())
    }

    fn next_output(&mut self, until: Time) -> Result<Option<(Time, usize, Output)>, Abort> {
        if self.is_virtual() {
            self.listen_in_virtual_time()
        } else {
            self.listen_in_real_time(until)
        }
    }

    fn notify(&mut self, notification: RunNotification) -> Result<(), Abort> {
        match notification {
            // All nodes are initialised, and the client operations begin.
            RunNotification::Operating if !self.is_virtual() => {
                self.operations_start = Some(self.stopwatch.elapsed());
                for member in &mut self.nodes {
                    member.initial_waits = member.current_cpu_waits();
                }
            }
            RunNotification::MessageStorm(node, _) if self.setup.clock == Clock::Auto => {
                return Err(
                    self.abort_virtual_time(node, "takes part in a message storm".to_owned())
                );
            }
            RunNotification::MessageStorm(_, sentence) if self.setup.progress.is_some() => {
                output::print_note(sentence)
            }
            _ => {}
        }
        Ok(())
    }
}

/// Returns whether `line` is unterminated output with the node's `idle` message appended.
fn has_idle_message_appended(line: &str) -> bool {
    line.contains("{\"idle\":") && serde_json::from_str::<Value>(line).is_err()
}

impl ClusterNode {
    fn current_cpu_waits(&self) -> CpuWaits {
        self.process.as_ref().map(|process| CpuWaits::for_process(process.id())).unwrap_or_default()
    }

    fn next_line(&mut self, node: usize) -> Result<Option<String>, Abort> {
        let Some(process) = &mut self.process else { return Ok(None) };
        if process.is_output_drained() {
            let reason = process.wait_for_exit();
            return Err(self.abort(node, reason));
        }
        Ok(process.lines.pop_front())
    }

    /// Makes `line` the next one again.
    fn unread_line(&mut self, line: String) {
        if let Some(process) = &mut self.process {
            process.lines.push_front(line);
        }
    }

    fn service_pipes(&mut self, node: usize, ready: ReadyPipes) -> Result<(), Abort> {
        let exchanged = self
            .process
            .as_mut()
            .map_or(Ok(()), |process| process.service_pipes(ready, &mut self.log));
        exchanged.map_err(|reason| self.abort(node, reason))
    }

    fn abort(&self, node: usize, reason: String) -> Abort {
        let line = self.process.as_ref().and_then(Process::unfinished_line);
        line.iter().fold(Abort::new(node, reason), |abort, line| abort.with_line(line))
    }

    fn stop(&mut self) {
        self.command = None;
        if let Some(process) = self.process.take() {
            process.stop(&mut self.log);
        }
        self.log.clear_reports();
    }

    /// Sends `signal` to the node's process, if it has one.
    fn signal(&self, signal: libc::c_int) {
        if let Some(process) = &self.process {
            process.signal(signal);
        }
    }
}
