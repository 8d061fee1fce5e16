//! One call of a student's handler, with everything that the rules and the recording read.

use super::answer::Answer;
use super::finding::{Blame, Finding};
use super::handlers::Exchange;
use super::message::Message;
use crate::replicas::network::{Envelope, NamedMessage};
use std::rc::Rc;
use switchyard_diagram::Text;
use switchyard_own_raft::{MessageKind, NodeState, Rule, Stage, Timer};

/// A message in the network. A copy has the origin and the position of its original.
#[derive(Clone, Debug)]
pub(super) struct Packet {
    pub content: Rc<Message>,
    /// The position of the call that sent the message, among all calls of the run.
    pub origin: usize,
    /// The position of the message among those of that call.
    pub position: usize,
}

impl NamedMessage for Packet {
    fn kind(&self) -> &'static str {
        self.content.kind.name()
    }
}

/// The reason for a call.
#[derive(Clone, Debug)]
pub(super) enum Input {
    Start,
    Restart,
    Timer(Timer),
    Message(Envelope<Packet>),
    Command(u64),
}

#[derive(Clone, Debug)]
pub(super) struct Call {
    pub node: usize,
    pub input: Input,
    /// The node's state before the call. Before a restart, it is the state that the crash ended.
    pub before: Rc<NodeState>,
    pub exchange: Rc<Exchange>,
    /// The rule of speed that the call broke, if the run went on past it.
    pub delay: Option<Box<Finding>>,
}

/// A call whose handler returned, as the rules about messages and timers see it.
pub(super) struct Reaction<'a> {
    pub call: &'a Call,
    pub answer: &'a Answer,
    pub before: &'a NodeState,
    pub after: &'a NodeState,
    /// Whether the stage has the rules about logs.
    pub checks_logs: bool,
    pub names: &'a [String],
    /// The name of the node that was called.
    pub name: &'a str,
}

impl Call {
    pub fn answer(&self) -> Option<&Answer> {
        self.exchange.answer.as_ref().ok()
    }

    /// Returns the node's state after the call, which is unchanged if the handler failed.
    pub fn after(&self) -> &NodeState {
        self.answer().map_or(&self.before, |answer| &answer.state)
    }

    /// Returns the message that arrived, with its sender.
    pub fn message(&self) -> Option<(usize, &Message)> {
        let Input::Message(envelope) = &self.input else { return None };
        Some((envelope.from.index(), &envelope.message.content))
    }

    /// Returns the message that arrived, with its sender, if it is of this `kind`.
    pub fn message_of(&self, kind: MessageKind) -> Option<(usize, &Message)> {
        self.message().filter(|(_, message)| message.kind == kind)
    }

    /// Returns the replies of this `kind` to the sender of the message that arrived, each with its
    /// position among the call's messages.
    pub fn replies(&self, kind: MessageKind) -> impl Iterator<Item = (usize, &Message)> {
        let sender = self.message().map(|(from, _)| from);
        let messages = self.answer().into_iter().flat_map(|answer| &answer.messages);
        let numbered = messages.map(Rc::as_ref).enumerate();
        numbered.filter(move |(_, message)| message.kind == kind && Some(message.to) == sender)
    }

    /// Returns the position of a reply of this `kind` that grants the request, or that refuses it.
    pub fn find_reply(&self, kind: MessageKind, granted: bool) -> Option<usize> {
        let reply = self.replies(kind).find(|(_, reply)| reply.granted == granted);
        reply.map(|(position, _)| position)
    }

    pub fn reaction<'a>(
        &'a self,
        answer: &'a Answer,
        stage: Stage,
        names: &'a [String],
    ) -> Reaction<'a> {
        Reaction {
            call: self,
            answer,
            before: &self.before,
            after: &answer.state,
            checks_logs: stage >= Stage::Replication,
            names,
            name: &names[self.node],
        }
    }
}

impl Reaction<'_> {
    /// Returns the finding that this call breaks `rule`.
    pub fn breaks(&self, rule: Rule, headline: Text, blame: Blame) -> Finding {
        Finding::new(rule, self.call.node, headline, blame)
    }
}
