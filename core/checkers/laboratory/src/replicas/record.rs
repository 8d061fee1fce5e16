//! Turns a schedule of steps into a recording (for diagrams) and a storyboard (a step-by-step
//! narrative).

use super::ballots::{BallotHistory, PaxosState};
use super::labels::{describe_role_change, format_log, format_message};
use super::node::{Node, Register};
use super::step::replica_name;
use super::{Host as _, Replicas, Step};
use crate::guarantee::Guarantee;
use crate::protocol_params::{join_sentences, violation_causes};
use crate::replica_text::{describe_replica, describe_role, describe_term};
use std::sync::Arc;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    AnyMessage, ControlPolicy, Invariant, Protocol as _, RequestId, Status,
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
    /// All replicas after the receiver has handled a message.
    Handled(Vec<Arc<Node>>),
    /// A replica's status before and after a handler, and its vote afterwards.
    StatusChanged(ReplicaId, Status, Status, Option<ReplicaId>),
    PaxosChanged(ReplicaId, PaxosState),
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
    ballots: BallotHistory,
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
    let mut recorder = Recorder::new(control, &mut replicas);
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
            recorder.recording.violated =
                (guarantee != Guarantee::Linearizability).then_some(violation);
            break;
        }

        // The replicas' logs disagree only once they have learned both values, which may be never.
        if recorder.recording.violated.is_none()
            && let Some(text) = recorder.ballots.describe_disagreement()
        {
            let promise = Guarantee::Log(Invariant::StateMachineSafety).key();
            recorder.recording.violated = Some(ViolatedProperty { promise, at, text });
        }
    }
    recorder.finish(&replicas)
}

/// Describes each step, with the state of every replica that it changes. `replicas` must have
/// event recording enabled.
pub(crate) fn describe_steps(
    mut replicas: Replicas,
    control: &ControlPolicy,
    steps: &[Step],
) -> Vec<Text> {
    let mut recorder = Recorder::new(control, &mut replicas);
    let mut before = recorder.describe_state(&replicas);
    let mut lines = Vec::new();
    for step in steps {
        replicas.take_step(step);
        recorder.record_events(&mut replicas);

        let after = recorder.describe_state(&replicas);
        let changes = after.iter().filter(|sentence| !before.contains(sentence)).cloned();
        lines.push(join_sentences([step.describe(control)].into_iter().chain(changes)));
        before = after;
    }
    lines
}

impl<'a> Recorder<'a> {
    /// Creates a recorder with a column for each replica, and records their start.
    fn new(control: &'a ControlPolicy, replicas: &mut Replicas) -> Self {
        let participants = replicas.replica_set().iter().map(replica_name).collect();
        let mut recorder = Self {
            control,
            recording: Recording {
                scale: TimeScale::Steps,
                lanes: participants,
                ..Recording::default()
            },
            ballots: BallotHistory::new(replicas.nodes.len()),
            operations: Vec::new(),
            at: 0,
            cause: None,
        };
        recorder.record_events(replicas);
        recorder
    }

    fn is_paxos(&self) -> bool {
        self.control.key() == "paxos"
    }

    /// Returns a sentence for each replica, and for each value that Paxos has chosen.
    fn describe_state(&self, replicas: &Replicas) -> Vec<Text> {
        let mut sentences = Vec::new();
        for (id, node) in replicas.replica_set().iter().zip(&replicas.nodes) {
            let name = replica_name(id);
            let view = node.replica.view();
            let log = format_log(self.control, node, &self.ballots);
            sentences.push(if self.is_paxos() {
                let Text { en: role, zh: zh_role } = describe_role(self.control, view.role, None);
                let Text { en, zh } = self.ballots.describe_acceptor(id, view.last_index);
                text!(
                    "{name}: {role}, {en}, log [{log}].",
                    "{name}：{zh_role}，{zh}，日志 [{log}]。"
                )
            } else {
                describe_replica(self.control, &name, &view, node.replica.details().as_ref(), &log)
            });
        }
        sentences.extend(self.ballots.describe_chosen());
        sentences
    }

    fn record_events(&mut self, replicas: &mut Replicas) {
        let at = self.at;
        for event in replicas.events.iter_mut().flat_map(std::mem::take) {
            match event {
                Event::Sent(from, to, message) => {
                    let from = from.index();
                    let to = to.index();
                    let label = format_message(&message, &self.ballots);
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
                Event::Handled(_) => {}
                Event::StatusChanged(id, before, after, _) => {
                    self.on_status_change(id, before, after)
                }
                Event::PaxosChanged(id, state) => {
                    for (text, severity) in self.ballots.update(id, state) {
                        self.mark(id, text, severity);
                    }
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
        if let Some((text, severity)) = describe_role_change(self.control, before, after) {
            self.mark(id, text, severity);
        }

        let commit = after.commit;
        if commit > before.commit && !self.is_paxos() {
            self.mark(id, text!("commits entry {commit}", "提交条目 {commit}"), Severity::Good);
        }
    }

    /// Adds a labelled event to the timeline of replica `id`.
    fn mark(&mut self, id: ReplicaId, text: Text, severity: Severity) {
        self.recording.marks.push(Mark { lane: id.index(), at: self.at, text, severity });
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

    fn record_final_state(&mut self, replicas: &Replicas) {
        if self.is_paxos() {
            let mut facts = self.describe_state(replicas);
            if self.ballots.describe_chosen().is_empty() {
                facts.push(text!("No value is chosen.", "尚未选定任何值。"));
            }
            facts.push(self.ballots.legend());
            self.recording.facts.extend(facts);
            return;
        }

        for (id, node) in replicas.replica_set().iter().zip(&replicas.nodes) {
            let status = node.replica.status();
            let log = format_log(self.control, node, &self.ballots);
            let Text { en, zh } = describe_term(self.control, status.term);
            let commit = status.commit;
            let id = replica_name(id);
            let fact = text!(
                "{id} ends in {en} with the log [{log}], {commit} committed.",
                "{id} 最后处于{zh}，日志为 [{log}]，已提交 {commit} 条。"
            );
            self.recording.facts.push(fact);
        }
    }

    fn finish(mut self, replicas: &Replicas) -> Recording {
        self.record_final_state(replicas);
        let violation = replicas.violation.map(|(guarantee, _)| guarantee);
        if violation.is_some() || self.recording.violated.is_some() {
            self.recording.facts.extend(violation_causes(self.control, violation));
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
