//! Two-phase commit, following the lesson's pseudocode. A script drives the run, which is recorded
//! for a diagram.
//!
//! The model checker's version in `switchyard_explore` has no Prepare, Ack, lock or restart. That
//! suits a search, but not a reader who compares a figure with the rules. The script chooses only
//! what the rules leave open. In it, TM is the coordinator and RM1, RM2 and so on are the
//! participants:
//!
//! | Step | What happens |
//! | --- | --- |
//! | `fail RM2` | RM2 will be unable to commit. |
//! | `deliver`, `deliver RM1` | The messages in flight arrive: all, or those from and to RM1. |
//! | `decide` | The coordinator decides, if the votes that it has allow that. |
//! | `timeout` | The coordinator stops waiting for votes. |
//! | `crash TM RM1`, `restart TM` | A node keeps only its disk. Messages in flight from or to it are lost. |

use anyhow::{Context as _, Result, bail, ensure};
use std::mem::take;
use switchyard_diagram::{Mark, Message, Recording, Severity, Span, Text, TimeScale, text};

/// The coordinator's node index.
pub const COORDINATOR: usize = 0;

#[derive(Clone, Copy, Debug, PartialEq)]
enum MessageKind {
    Prepare,
    Yes,
    No,
    Commit,
    Abort,
    Ack,
    DecisionQuery,
}

/// The last record that a node wrote to disk.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DiskRecord {
    Prepared,
    Commit,
    Abort,
}

#[derive(Clone, Default)]
pub struct Node {
    pub disk: Option<DiskRecord>,
    pub is_down: bool,
    /// Index into `recording.spans` of this node's lock period, while it holds locks.
    pub lock_span: Option<usize>,
    cannot_commit: bool,
}

pub struct CommitRun {
    pub nodes: Vec<Node>,
    /// The diagram's contents: messages, marks (labelled moments) and spans (labelled periods).
    pub recording: Recording,
    /// Whether to inject a bug: the coordinator commits on the first Yes.
    commits_early: bool,
    /// The votes and acknowledgements in the coordinator's memory, with their senders.
    replies: Vec<(usize, MessageKind)>,
    /// The undelivered messages, each with its index into `recording.messages`.
    in_flight: Vec<(usize, MessageKind)>,
    now: i64,
}

impl CommitRun {
    /// Runs the comma-separated steps of `script`, starting after the participants have locked
    /// their data and Prepare has been sent.
    pub fn run(names: Vec<String>, commits_early: bool, script: &str) -> Result<Self> {
        let nodes = vec![Node::default(); names.len()];
        let recording = Recording { scale: TimeScale::Steps, lanes: names, ..Recording::default() };
        let mut run = Self {
            nodes,
            recording,
            commits_early,
            replies: Vec::new(),
            in_flight: Vec::new(),
            now: 1,
        };

        for node in run.participants() {
            run.lock(node, text!("locks its data", "给数据加锁"));
        }
        run.now += 1;
        for node in run.participants() {
            run.send(COORDINATOR, node, MessageKind::Prepare);
        }

        for step in script.split(',') {
            run.tick();
            run.step(step).with_context(|| format!("the step {step:?}"))?;
        }

        run.tick();
        for node in run.participants() {
            // Without the mark, a bar that ends with the picture would look like a release.
            if let Some(span) = run.nodes[node].lock_span {
                run.recording.spans[span].to = run.now;
                run.mark(node, text!("still holds its locks", "仍然持有锁"), Severity::Plain);
            }
        }
        Ok(run)
    }

    fn participants(&self) -> std::ops::Range<usize> {
        COORDINATOR + 1..self.nodes.len()
    }

    /// Sets the clock to one past the last recorded event, so that steps with no visible effect
    /// take no time.
    fn tick(&mut self) {
        let Recording { marks, messages, .. } = &self.recording;
        let times = messages
            .iter()
            .map(|message| message.arrived.unwrap_or(message.sent))
            .chain(marks.iter().map(|mark| mark.at));
        self.now = times.max().unwrap_or_default() + 1;
    }

    fn step(&mut self, step: &str) -> Result<()> {
        let mut words = step.split_whitespace();
        // A step is empty if a placeholder in the script was replaced by nothing.
        let Some(verb) = words.next() else { return Ok(()) };
        let index_of = |name| {
            self.recording
                .lanes
                .iter()
                .position(|candidate| candidate == name)
                .context("no such node")
        };
        let nodes: Vec<_> = words.map(index_of).collect::<Result<_>>()?;

        let is_down = |node: &usize| self.nodes[*node].is_down;
        ensure!(verb != "crash" || !nodes.iter().any(is_down), "it is down already");
        ensure!(verb != "restart" || nodes.iter().all(is_down), "it is not down");

        match verb {
            "fail" => {
                for node in nodes {
                    self.nodes[node].cannot_commit = true;
                }
            }
            "crash" => {
                for node in nodes {
                    self.crash(node);
                }
            }
            "restart" => {
                for node in nodes {
                    self.restart(node);
                }
            }
            "deliver" => {
                for (message_index, kind) in self.take_messages(&nodes) {
                    self.receive(message_index, kind);
                }
            }
            "decide" | "timeout" => {
                ensure!(!self.nodes[COORDINATOR].is_down, "the coordinator is down");
                let needed = if self.commits_early { 1 } else { self.participants().len() };
                match verb {
                    _ if self.nodes[COORDINATOR].disk.is_some() => {}
                    "timeout" => {
                        self.mark(COORDINATOR, text!("times out", "等待超时"), Severity::Fault);
                        self.decide(DiskRecord::Abort);
                    }
                    _ if self.reply_count(MessageKind::No) > 0 => self.decide(DiskRecord::Abort),
                    _ if self.reply_count(MessageKind::Yes) >= needed => {
                        self.decide(DiskRecord::Commit)
                    }
                    _ => {}
                }
            }
            _ => bail!("there is no such step"),
        }
        Ok(())
    }

    fn receive(&mut self, message_index: usize, kind: MessageKind) {
        let Message { from, to, .. } = self.recording.messages[message_index];
        self.recording.messages[message_index].arrived = Some(self.now);

        match kind {
            MessageKind::Prepare
                if self.nodes[to].cannot_commit || self.nodes[to].disk.is_some() =>
            {
                self.finish(to, DiskRecord::Abort);
                self.send(to, COORDINATOR, MessageKind::No);
            }
            MessageKind::Prepare => {
                self.nodes[to].disk = Some(DiskRecord::Prepared);
                self.mark(
                    to,
                    text!("writes Prepared to disk", "把 Prepared 写入磁盘"),
                    Severity::Plain,
                );
                self.send(to, COORDINATOR, MessageKind::Yes);
            }
            MessageKind::Commit | MessageKind::Abort => {
                self.finish(
                    to,
                    if kind == MessageKind::Commit {
                        DiskRecord::Commit
                    } else {
                        DiskRecord::Abort
                    },
                );
                self.send(to, COORDINATOR, MessageKind::Ack);
            }
            MessageKind::DecisionQuery => self.send_decision(from),
            MessageKind::Yes | MessageKind::No | MessageKind::Ack
                if self.replies.contains(&(from, kind)) => {}
            MessageKind::Yes | MessageKind::No | MessageKind::Ack => {
                self.replies.push((from, kind));
                if kind == MessageKind::Ack && self.reply_count(kind) == self.participants().len() {
                    self.mark(COORDINATOR, text!("has every Ack", "收齐 Ack"), Severity::Plain);
                }
            }
        }
    }

    fn reply_count(&self, kind: MessageKind) -> usize {
        self.replies.iter().filter(|(_, received)| *received == kind).count()
    }

    fn decide(&mut self, decision: DiskRecord) {
        self.nodes[COORDINATOR].disk = Some(decision);
        let severity =
            if decision == DiskRecord::Commit { Severity::Good } else { Severity::Plain };
        self.mark(
            COORDINATOR,
            text!("writes {decision:?} to disk", "把 {decision:?} 写入磁盘"),
            severity,
        );
        for node in self.participants() {
            self.send_decision(node);
        }
    }

    /// Sends the coordinator's decision to `to`, if there is one.
    fn send_decision(&mut self, to: usize) {
        match self.nodes[COORDINATOR].disk {
            Some(DiskRecord::Commit) => self.send(COORDINATOR, to, MessageKind::Commit),
            Some(DiskRecord::Abort) => self.send(COORDINATOR, to, MessageKind::Abort),
            _ => {}
        }
    }

    /// Commits or aborts at a participant. The outcome is final, so a repeated decision has no
    /// effect.
    fn finish(&mut self, node: usize, outcome: DiskRecord) {
        if matches!(self.nodes[node].disk, Some(DiskRecord::Commit | DiskRecord::Abort)) {
            return;
        }
        self.nodes[node].disk = Some(outcome);
        self.unlock(node);
        match outcome {
            DiskRecord::Commit => {
                self.mark(node, text!("commits and unlocks", "提交并释放锁"), Severity::Good)
            }
            _ => self.mark(node, text!("aborts and unlocks", "中止并释放锁"), Severity::Plain),
        }
    }

    fn crash(&mut self, node: usize) {
        self.nodes[node].is_down = true;
        self.take_messages(&[node]);
        self.unlock(node);
        if node == COORDINATOR {
            self.replies.clear();
        }
        self.mark(node, text!("crashes", "宕机"), Severity::Fault);
    }

    fn restart(&mut self, node: usize) {
        self.nodes[node].is_down = false;
        self.mark(node, text!("restarts", "重启"), Severity::Plain);
        // Advance the clock, or the lock's label would be drawn above the restart's.
        self.tick();
        match (node, self.nodes[node].disk) {
            (COORDINATOR, None) => self.decide(DiskRecord::Abort),
            (COORDINATOR, Some(record)) => {
                self.mark(
                    COORDINATOR,
                    text!("finds {record:?} on disk", "从磁盘读到 {record:?}"),
                    Severity::Plain,
                );
                for participant in self.participants() {
                    self.send_decision(participant);
                }
            }
            (_, None) => self.finish(node, DiskRecord::Abort),
            (_, Some(DiskRecord::Prepared)) => {
                self.lock(node, text!("finds Prepared, locks again", "读到 Prepared，重新加锁"));
                self.send(node, COORDINATOR, MessageKind::DecisionQuery);
            }
            _ => {}
        }
    }

    fn lock(&mut self, node: usize, text: Text) {
        self.nodes[node].lock_span = Some(self.recording.spans.len());
        self.recording.spans.push(Span {
            lane: node,
            from: self.now,
            to: self.now,
            text,
            severity: Severity::Plain,
        });
    }

    fn unlock(&mut self, node: usize) {
        if let Some(span) = self.nodes[node].lock_span.take() {
            self.recording.spans[span].to = self.now;
        }
    }

    fn send(&mut self, from: usize, to: usize, kind: MessageKind) {
        if !self.nodes[to].is_down {
            self.in_flight.push((self.recording.messages.len(), kind));
        }
        self.recording.messages.push(Message {
            from,
            to,
            sent: self.now,
            arrived: None,
            label: format!("{kind:?}"),
        });
    }

    /// Removes and returns the in-flight messages from or to `nodes`, or all of them if `nodes` is
    /// empty.
    fn take_messages(&mut self, nodes: &[usize]) -> Vec<(usize, MessageKind)> {
        let (taken, remaining) =
            take(&mut self.in_flight).into_iter().partition(|(message_index, _)| {
                let Message { from, to, .. } = &self.recording.messages[*message_index];
                nodes.is_empty() || nodes.contains(from) || nodes.contains(to)
            });
        self.in_flight = remaining;
        taken
    }

    /// Labels the current moment on `node`. The severity sets the label's colour (its `tone`).
    fn mark(&mut self, node: usize, text: Text, severity: Severity) {
        self.recording.marks.push(Mark { lane: node, at: self.now, text, severity });
    }
}
