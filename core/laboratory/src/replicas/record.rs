//! Turns a schedule of steps into a recording (for diagrams) and a storyboard (a step-by-step
//! narrative).

use super::node::{Node, Register};
use super::step::replica_name;
use super::{Replicas, Step};
use crate::guarantee::Guarantee;
use crate::protocol_params::{describe_replica, describe_term, join_sentences, violation_causes};
use std::sync::Arc;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    AnyMessage, ControlPolicy, Index, Payload, Protocol as _, RequestId, Role, Status,
};
use switchyard_diagram::{
    Mark, Message, Recording, Severity, Text, TimeScale, ViolatedProperty, text,
};
use switchyard_history::{Action, History, Model, Operation, Outcome, SourcePosition, Value};

#[derive(Clone, Debug)]
pub(super) enum Event {
    Sent(ReplicaId, ReplicaId, Arc<AnyMessage<u8, Register>>),
    /// The arrival of the message with this serial number.
    Arrived(usize),
    /// A replica's status before and after a handler, and its vote afterwards.
    StatusChanged(ReplicaId, Status, Status, Option<ReplicaId>),
    Restarted(ReplicaId),
    WriteCalled(ReplicaId, u8),
    WriteAnswered(u8),
    ReadCalled(ReplicaId, RequestId),
    /// The reply to a read: the value, or `None` if the read was refused.
    ReadAnswered(RequestId, Option<u8>),
}

struct Recorder<'a> {
    control: &'a ControlPolicy,
    recording: Recording,
    /// The client operations, each with its replica and its request ID, which is 0 for a write.
    operations: Vec<(ReplicaId, RequestId, Operation)>,
    /// The number of the current step, which serves as the time.
    at: i64,
    /// The message that arrived last in this step.
    cause: Option<usize>,
}

/// Replays `steps` on `replicas`, which must have event recording enabled. A step that is not
/// enabled is skipped and noted in the recording's `facts`, its general statements about the run.
pub(crate) fn record_steps(
    mut replicas: Replicas,
    control: &ControlPolicy,
    steps: &[Step],
) -> Recording {
    // The diagram has one lane for each replica.
    let lanes = replicas.replica_set().iter().map(replica_name).collect();
    let recording = Recording { scale: TimeScale::Steps, lanes, ..Recording::default() };
    let mut recorder = Recorder { control, recording, operations: Vec::new(), at: 0, cause: None };
    recorder.record_events(&mut replicas);
    for (at, step) in (1..).zip(steps) {
        recorder.at = at;
        recorder.cause = None;
        if !replicas.take_step(step) {
            let skipped =
                text!("Step {at} cannot be taken: {step}.", "第 {at} 步无法执行：{step}。");
            recorder.recording.facts.push(skipped);
        }
        recorder.record_events(&mut replicas);
        if let Some((guarantee, id)) = replicas.violation {
            recorder.mark(id, guarantee.violation_text(), Severity::Bad);
            // A stale read is left for the history checker to report.
            let violation = ViolatedProperty {
                promise: guarantee.key(),
                at,
                text: guarantee.violation_verdict(Some(&replica_name(id))),
            };
            recorder.recording.broken =
                (guarantee != Guarantee::Linearizability).then_some(violation);
            break;
        }
    }
    recorder.finish(&replicas)
}

/// Describes each step, with the term and the log of every replica that it changes.
pub(crate) fn describe_steps(
    mut replicas: Replicas,
    control: &ControlPolicy,
    steps: &[Step],
) -> Vec<Text> {
    let state = |(id, node): (ReplicaId, &Arc<Node>)| {
        describe_replica(
            control,
            &replica_name(id),
            &node.replica.view(),
            node.replica.details().as_ref(),
            &format_log(control, node),
        )
    };
    let states = |replicas: &Replicas| {
        replicas.replica_set().iter().zip(&replicas.nodes).map(state).collect::<Vec<_>>()
    };
    let line = |step: &Step| {
        let before = states(&replicas);
        replicas.take_step(step);
        join_sentences([step.describe()].into_iter().chain(
            states(&replicas).into_iter().filter(|description| !before.contains(description)),
        ))
    };
    steps.iter().map(line).collect()
}

/// Formats a replica's log as the term and the written value of each entry.
fn format_log(control: &ControlPolicy, node: &Node) -> String {
    let entry = |index| {
        let Some(entry) = node.replica.entry(Index(index)) else { return "?".to_owned() };
        let term = control.term_numbering().label(entry.term);
        match entry.payload {
            Payload::Command { command, .. } => format!("{term}:x={command}"),
            _ => term,
        }
    };
    let Status { base: snapshot_index, last, .. } = node.replica.status();
    let snapshot = (snapshot_index > Index::ZERO).then(|| format!("≤{snapshot_index}"));
    snapshot
        .into_iter()
        .chain((snapshot_index.0 + 1..=last.0).map(entry))
        .collect::<Vec<_>>()
        .join(", ")
}

impl Recorder<'_> {
    fn record_events(&mut self, replicas: &mut Replicas) {
        let at = self.at;
        for event in replicas.events.iter_mut().flat_map(std::mem::take) {
            match event {
                Event::Sent(from, to, message) => {
                    let from = from.index();
                    let to = to.index();
                    let label = message.name().name().to_owned();
                    self.recording.messages.push(Message {
                        from,
                        to,
                        sent: at,
                        arrived: None,
                        label,
                    });
                }
                Event::Arrived(serial) => {
                    self.recording.messages[serial].arrived = Some(at);
                    self.cause = Some(serial);
                }
                Event::StatusChanged(id, before, after, _) => {
                    self.on_status_change(id, before, after)
                }
                Event::Restarted(id) => self.mark(id, text!("restarts", "重启"), Severity::Fault),
                Event::WriteCalled(id, value) => {
                    self.mark(id, text!("write {value}", "写入 {value}"), Severity::Plain);
                    self.call(id, RequestId(0), "write", Action::Write(Value::Int(value.into())));
                }
                Event::ReadCalled(id, request) => {
                    self.mark(id, text!("read", "读取"), Severity::Plain);
                    self.call(id, request, "read", Action::Read);
                }
                Event::WriteAnswered(value) => {
                    let write = Action::Write(Value::Int(value.into()));
                    self.answer(|_, operation| operation.action == write, Outcome::Ok(Value::Nil));
                }
                Event::ReadAnswered(request, value) => {
                    let outcome = value
                        .map_or(Outcome::Failed, |value| Outcome::Ok(Value::Int(value.into())));
                    if let Some((id, value)) =
                        self.answer(|pending, _| pending == request, outcome).zip(value)
                    {
                        self.mark(id, text!("answers {value}", "答复 {value}"), Severity::Plain);
                    }
                }
            }
        }
    }

    fn on_status_change(&mut self, id: ReplicaId, before: Status, after: Status) {
        let Text { en, zh } = describe_term(self.control, after.term);
        match after.role {
            role if (role, after.term) == (before.role, before.term) => {}
            Role::Leader => self.mark(id, text!("leads, {en}", "成为领导者，{zh}"), Severity::Good),
            Role::Candidate => {
                self.mark(id, text!("campaigns, {en}", "竞选，{zh}"), Severity::Plain)
            }
            Role::Follower if before.role == Role::Leader => {
                self.mark(id, text!("steps down", "卸任"), Severity::Plain)
            }
            Role::Follower | Role::PreCandidate => {}
        }
        let commit = after.commit;
        if commit > before.commit {
            self.mark(id, text!("commits entry {commit}", "提交条目 {commit}"), Severity::Good);
        }
    }

    /// Adds a labelled event to the lane of replica `id`.
    fn mark(&mut self, id: ReplicaId, text: Text, severity: Severity) {
        self.recording.marks.push(Mark { lane: id.index(), at: self.at, text, tone: severity });
        self.recording.causes.push(self.cause);
    }

    /// Records the invocation of an operation. Each one gets a new client, because an earlier one
    /// may still be pending.
    fn call(&mut self, id: ReplicaId, request: RequestId, name: &'static str, action: Action) {
        let client = self.operations.len();
        let key = Value::Text("x".to_owned());
        let location = SourcePosition::default();
        let outcome = Outcome::Unknown;
        let called = self.at;
        let operation = Operation {
            client,
            name,
            key,
            action,
            outcome,
            called,
            answered: None,
            place: location,
        };
        self.operations.push((id, request, operation));
    }

    fn answer(
        &mut self,
        matches: impl Fn(RequestId, &Operation) -> bool,
        outcome: Outcome,
    ) -> Option<ReplicaId> {
        let (id, _, operation) = self
            .operations
            .iter_mut()
            .find(|(_, request, operation)| matches(*request, operation))?;
        operation.outcome = outcome;
        operation.answered = Some(self.at);
        Some(*id)
    }

    fn finish(mut self, replicas: &Replicas) -> Recording {
        for (id, node) in replicas.replica_set().iter().zip(&replicas.nodes) {
            let status = node.replica.status();
            let log = format_log(self.control, node);
            let Text { en, zh } = describe_term(self.control, status.term);
            let commit = status.commit;
            let id = replica_name(id);
            let fact = text!(
                "{id} ends in {en} with the log [{log}], {commit} committed.",
                "{id} 最后处于{zh}，日志为 [{log}]，已提交 {commit} 条。"
            );
            self.recording.facts.push(fact);
        }
        if let Some((violation, _)) = replicas.violation {
            self.recording.facts.extend(violation_causes(self.control, Some(violation)));
        }
        let operations: Vec<_> =
            self.operations.into_iter().map(|(.., operation)| operation).collect();
        let clients =
            (1..=operations.len()).map(|number| Value::Text(format!("c{number}"))).collect();
        let has_reads = operations.iter().any(|operation| operation.action == Action::Read);
        let history = History {
            model: Model::Register,
            initial: Value::Int(0),
            clients,
            operations,
            decimals: 0,
        };
        Recording { history: has_reads.then_some(history), ..self.recording }
    }
}
