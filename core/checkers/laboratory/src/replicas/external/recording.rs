//! Turns the calls of a cluster into the plain data that the page and the command line show.

use super::call::{Call, Input};
use super::clock::Times;
use super::clues::Evidence;
use super::cluster::Cluster;
use super::diagnosis::{Diagnosis, diagnose};
use super::message::Message as SentMessage;
use super::search::FailedRun;
use super::summary::{Arrival, summarise};
use std::collections::BTreeMap;
use switchyard_own_raft::{Cause, Event, Failure, Message, MessageKind, Run, Schedule, Timer};

/// Describes `run`, which the search found after this number of `walks`.
pub(super) fn to_failure(run: &FailedRun, walks: u32) -> Failure {
    let FailedRun { cluster, progress, times, .. } = run;
    let finding = run.finding();
    let step_count = progress.map_or(cluster.steps.len(), |progress| progress.step_count);

    let evidence = Evidence::gather(cluster, finding);
    let Diagnosis { headline, line, clues } = diagnose(cluster, finding, &evidence);

    Failure {
        stage: cluster.stage,
        rule: finding.rule,
        headline,
        node: finding.node,
        field: finding.field().map(str::to_owned),
        index: finding.index,
        line,
        clues,
        statements: evidence.statements(),
        run: record(cluster, times),
        schedule: Schedule {
            nodes: cluster.nodes.len(),
            steps: cluster.steps[..step_count].iter().map(ToString::to_string).collect(),
            progress_seed: progress.map(|progress| progress.seed),
        },
        shortened_from: run.original_length.max(cluster.event_count()),
        walks,
    }
}

pub(super) fn record(cluster: &Cluster, times: &Times) -> Run {
    let mut recorder = Recorder {
        cluster,
        times,
        run: Run { nodes: cluster.names.to_vec(), ..Run::default() },
        message_positions: BTreeMap::new(),
        last_events: vec![None; cluster.nodes.len()],
    };
    for (position, call) in cluster.calls.iter().enumerate() {
        recorder.add_call(position, call);
    }
    recorder.run
}

struct Recorder<'a> {
    cluster: &'a Cluster<'a>,
    times: &'a Times,
    run: Run,
    /// The position in the run of each message, by its call and its position in the call.
    message_positions: BTreeMap<(usize, usize), usize>,
    last_events: Vec<Option<Event>>,
}

impl Recorder<'_> {
    fn add_call(&mut self, position: usize, call: &Call) {
        let is_start = matches!(call.input, Input::Start);
        let step = if is_start { 0 } else { self.run.steps.len() + 1 };
        let mut arrival = Arrival::InOrder;
        let cause = match &call.input {
            Input::Start => Cause::Start,
            Input::Restart => Cause::Restart,
            Input::Timer(timer) => Cause::Timer(*timer),
            Input::Command(command) => Cause::Command(*command),
            Input::Message(envelope) => {
                let sent = (envelope.message.origin, envelope.message.position);
                let original = self.message_positions[&sent];
                arrival = self.classify_arrival(original);
                Cause::Message(self.arrive(original, step))
            }
        };

        let last = self.last_events[call.node].take();
        let answer = call.answer();
        let event = Event {
            node: call.node,
            cause,
            summary: summarise(call, &self.cluster.names, arrival),
            time: self.times.calls.get(&position).map(|time| time.0),
            state: call.after().clone(),
            election_timer: self.election_timer(position, call, last.as_ref()),
            json: match call.exchange.json() {
                Some(json) => json.to_owned(),
                None => last.map_or_else(|| "{}".to_owned(), |last| last.json),
            },
            saved: answer.and_then(|answer| answer.saved.as_deref()).map(str::to_owned),
            console: call.exchange.console().to_vec(),
        };
        self.last_events[call.node] = Some(event.clone());
        if is_start { &mut self.run.starts } else { &mut self.run.steps }.push(event);

        for (offset, message) in answer.iter().flat_map(|answer| &answer.messages).enumerate() {
            self.message_positions.insert((position, offset), self.run.messages.len());
            let due = self.times.messages.get(&(position, offset)).map(|time| time.0);
            self.run.messages.push(to_message(message, call.node, step, due));
        }
    }

    /// Returns the times at which the node's election timer was set and is due, after `call`.
    fn election_timer(
        &self,
        position: usize,
        call: &Call,
        last: Option<&Event>,
    ) -> Option<(u64, u64)> {
        if let Some(due) = self.times.election_timers.get(&position) {
            let now = self.times.calls.get(&position).copied().unwrap_or_default();
            return Some((now.0, due.0));
        }

        let has_ended = matches!(call.input, Input::Restart | Input::Timer(Timer::Election))
            || call
                .answer()
                .is_some_and(|answer| answer.timers[Timer::Election as usize].is_some());
        if has_ended { None } else { last?.election_timer }
    }

    /// Records that the message at `position` arrives in `step`, as a copy if it has arrived before.
    /// Returns the position of the one that arrives.
    fn arrive(&mut self, position: usize, step: usize) -> usize {
        let message = &mut self.run.messages[position];
        if message.arrived.is_none() {
            message.arrived = Some(step);
            return position;
        }

        let copy = Message { arrived: Some(step), is_copy: true, ..message.clone() };
        self.run.messages.push(copy);
        self.run.messages.len() - 1
    }

    fn classify_arrival(&self, position: usize) -> Arrival {
        let Message { from, to, kind, arrived, .. } = self.run.messages[position];
        let has_overtaken = |later: &Message| {
            (later.from, later.to, later.kind) == (from, to, kind)
                && later.arrived.is_some()
                && !later.is_copy
        };

        if arrived.is_some() {
            Arrival::Repeated
        } else if self.run.messages[position + 1..].iter().any(has_overtaken) {
            Arrival::Overtaken
        } else {
            Arrival::InOrder
        }
    }
}

fn to_message(message: &SentMessage, from: usize, sent: usize, due: Option<u64>) -> Message {
    let is_reply =
        matches!(message.kind, MessageKind::RequestVoteReply | MessageKind::AppendEntriesReply);
    let has_entries = !message.entries.is_empty();
    Message {
        from,
        to: message.to,
        kind: message.kind,
        term: message.term,
        granted: is_reply.then_some(message.granted),
        entries: has_entries.then(|| (message.log_index + 1, message.last_index())),
        json: message.json.clone(),
        sent,
        arrived: None,
        is_copy: false,
        due,
    }
}
