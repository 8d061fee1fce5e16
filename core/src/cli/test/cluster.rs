//! The nodes as processes, under either clock.
//!
//! In real time all run at once. In virtual time the host hands a node a line and reads until the node says that it is idle. A
//! node asks for that with its first line; until it has, it gets nothing but `init`. `static/manual/en/nodes.md` has the protocol.

use super::log::Log;
use super::preload::Preloads;
use super::process::{Process, poll};
use super::program::Program;
use crate::cli::wall::Stopwatch;
use serde_json::Value;
use std::collections::VecDeque;
use std::process::Command;
use std::time::Duration;
use switchyard::clock::{self, Time};
use switchyard::hint::cut;
use switchyard::lab::workbench::{Abort, Input, Nodes, Output};

pub struct Cluster<'a> {
    program: &'a Program,
    /// None in real time.
    preloads: Option<&'a Preloads>,
    hang_timeout: clock::Duration,
    cores: usize,
    stopwatch: Stopwatch,
    /// When the latest input was written.
    written: Duration,
    pub members: Vec<Member>,
    /// In virtual time, the node that has not become idle after its input, and that input's time. In real time, the nodes that
    /// have lines, and when those were read.
    speakers: VecDeque<(usize, Time)>,
    /// In real time, when the pipes were last read.
    polled: Option<Time>,
    /// True when the run was aborted for a reason that real time would not have.
    pub needs_real_time: bool,
}

pub struct Member {
    /// What starts its process, until that is done.
    command: Option<Command>,
    process: Option<Process>,
    pub log: Log,
    /// The beginning of the latest message that it was given.
    pub last_input: Option<String>,
    has_joined: bool,
}

impl<'a> Cluster<'a> {
    pub fn new(program: &'a Program, preloads: Option<&'a Preloads>, hang: clock::Duration, logs: Vec<Log>) -> Self {
        let member = |log| Member { process: None, log, last_input: None, command: None, has_joined: false };
        Self {
            program,
            preloads,
            hang_timeout: hang,
            cores: crate::cli::cores(),
            stopwatch: Stopwatch::start(),
            members: logs.into_iter().map(member).collect(),
            speakers: VecDeque::new(),
            polled: None,
            written: Duration::ZERO,
            needs_real_time: false,
        }
    }

    /// Kills all nodes, and completes their logs.
    pub fn stop(&mut self) {
        self.members.iter().flat_map(|member| &member.process).for_each(|process| process.signal(libc::SIGKILL));
        self.members.iter_mut().for_each(Member::stop);
    }

    /// The end of a node whose output is kept open by a child of its own.
    pub fn unnoticed_exit(&mut self) -> Option<Abort> {
        let mut members = self.members.iter_mut().enumerate();
        members.find_map(|(node, member)| Some(Abort::by(node, member.process.as_mut()?.exit()?)))
    }

    fn prepare(&mut self, now: Time, node: usize, seed: u64) {
        let mut command = self.program.command();
        self.preloads.inspect(|preloads| preloads.offer(&mut command, now, seed));
        (self.members[node].command, self.members[node].has_joined) = (Some(command), false);
    }

    /// Starts a node for its first line, and 1 more for each further core. In virtual time the others would only keep it from
    /// answering in time, and may turn out not to be needed.
    fn start_from(&mut self, node: usize) -> Result<(), String> {
        for member in self.members[node..].iter_mut().take(self.cores) {
            if let Some(command) = member.command.take() {
                member.process = Some(Process::start(command).map_err(|error| self.program.why_not_started(&error))?);
            }
        }
        Ok(())
    }

    fn write(&mut self, now: Time, node: usize, line: Option<&str>) -> Result<(), String> {
        self.start_from(node)?;
        let member = &mut self.members[node];
        line.inspect(|line| member.last_input = Some(cut(line, 300)));
        self.written = self.stopwatch.elapsed();
        self.speakers.extend(self.preloads.map(|_| (node, now)));
        let process = member.process.as_mut().expect("the host tells nothing to a node that is down");
        match (line, member.has_joined) {
            (Some(line), false) => process.write(&[line]),
            (Some(line), true) => process.write(&[&format!("{{\"now\":{},", now.0), &line[1..]]),
            (None, _) => process.write(&[&format!("{{\"now\":{}}}", now.0)]),
        }
    }

    fn listen_in_real_time(&mut self, until: Time) -> Result<Option<(Time, usize, Output)>, Abort> {
        loop {
            while let Some(&(node, at)) = self.speakers.front() {
                match self.members[node].next_line(node)? {
                    Some(line) => return Ok(Some((at, node, Output::Line(line)))),
                    None => drop(self.speakers.pop_front()),
                }
            }
            if self.polled >= Some(until) {
                return Ok(None);
            }
            let timeout = Duration::from_micros(until.0).saturating_sub(self.stopwatch.elapsed());
            let ready = poll(self.members.iter().flat_map(|member| &member.process), timeout);
            let now = *self.polled.insert(Time(self.stopwatch.elapsed().as_micros() as u64));
            let running = self.members.iter_mut().enumerate().filter(|(_, member)| member.process.is_some());
            for ((node, member), ready) in running.zip(ready).filter(|(_, ready)| ready.contains(&true)) {
                member.exchange(node, ready)?;
                self.speakers.push_back((node, now));
            }
        }
    }

    fn listen_in_virtual_time(&mut self) -> Result<Option<(Time, usize, Output)>, Abort> {
        let deadline = self.written + Duration::from_micros(self.hang_timeout.0);
        while let Some(&(node, now)) = self.speakers.front() {
            let member = &mut self.members[node];
            let Some(line) = member.next_line(node)? else {
                let Some(timeout) = deadline.checked_sub(self.stopwatch.elapsed()) else {
                    let what = format!("did not become idle within {}", self.hang_timeout);
                    return Err(self.give_up(node, what));
                };
                let ready = poll(member.process.iter(), timeout);
                member.exchange(node, ready[0])?;
                continue;
            };
            // A message has a body, and is the host's to parse.
            let control = (!line.contains("\"body\"")).then(|| serde_json::from_str::<Value>(&line).ok());
            let control = control.flatten().unwrap_or_default();
            match (control["clock"].as_str(), control.get("idle")) {
                (Some("virtual"), _) => member.has_joined = true,
                (Some(_), _) => {
                    let why = cut(control["why"].as_str().unwrap_or("it gives no reason"), 200);
                    return Err(self.give_up(node, format!("asks for real time: {why}")));
                }
                _ if !member.has_joined => {
                    let what = "does not ask for virtual time, which is built in only for Python and Node";
                    return Err(self.give_up(node, what.to_owned()));
                }
                (_, Some(idle)) if idle.is_null() || idle.is_u64() => {
                    self.speakers.pop_front();
                    return Ok(Some((now, node, Output::Alarm(idle.as_u64().map(Time)))));
                }
                _ => return Ok(Some((now, node, Output::Line(line)))),
            }
        }
        Ok(None)
    }

    fn give_up(&mut self, node: usize, what: String) -> Abort {
        self.needs_real_time = true;
        Abort::by(node, what)
    }
}

impl Nodes for Cluster<'_> {
    fn tell(&mut self, now: Time, node: usize, input: Input) -> Result<(), Abort> {
        let process = self.members[node].process.as_ref();
        match input {
            Input::Start(seed) => self.prepare(now, node, seed),
            Input::Line(line) => self.write(now, node, Some(line)).map_err(|what| Abort::by(node, what))?,
            Input::Alarm => self.write(now, node, None).map_err(|what| Abort::by(node, what))?,
            Input::Pause => process.into_iter().for_each(|process| process.signal(libc::SIGSTOP)),
            Input::Resume => process.into_iter().for_each(|process| process.signal(libc::SIGCONT)),
            Input::Kill => self.members[node].stop(),
            _ => unreachable!("the host has no other input"),
        }
        Ok(())
    }

    fn listen(&mut self, until: Time) -> Result<Option<(Time, usize, Output)>, Abort> {
        if self.preloads.is_some() { self.listen_in_virtual_time() } else { self.listen_in_real_time(until) }
    }
}

impl Member {
    fn next_line(&mut self, node: usize) -> Result<Option<String>, Abort> {
        let Some(process) = &mut self.process else { return Ok(None) };
        if process.is_over() {
            let what = process.ending();
            return Err(self.abort(node, what));
        }
        Ok(process.lines.pop_front())
    }

    fn exchange(&mut self, node: usize, ready: [bool; 3]) -> Result<(), Abort> {
        let exchanged = self.process.as_mut().map_or(Ok(()), |process| process.exchange(ready, &mut self.log));
        exchanged.map_err(|what| self.abort(node, what))
    }

    fn abort(&self, node: usize, what: String) -> Abort {
        let line = self.process.as_ref().and_then(Process::unfinished_line);
        line.iter().fold(Abort::by(node, what), |abort, line| abort.in_line(line))
    }

    fn stop(&mut self) {
        self.command = None;
        self.process.take().into_iter().for_each(|process| process.stop(&mut self.log));
    }
}
