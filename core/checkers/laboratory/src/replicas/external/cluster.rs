//! A student's replicas and their network. Each step calls one handler, or a few, and the rules are
//! checked after each call.

use super::answer::{Answer, TimerEffect};
use super::call::{Call, Input, Packet};
use super::finding::{Blame, Checked, Finding};
use super::handlers::Handlers;
use super::message_rules::MessageRules;
use super::state_rules::StateRules;
use super::verified::VerifiedIndexes;
use crate::replicas::network::{Envelope, Network};
use crate::replicas::step::{MessageRef, replica_name};
use crate::replicas::{Host, Step};
use std::rc::Rc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::ReplicaSet;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{NodeState, Role, Rule, Stage, Timer};

/// The number of commands after which a walk offers no more. A correct node that repairs one entry
/// per heartbeat must still be able to catch up.
const COMMANDS_MAX: u64 = 24;

/// The checks that stop a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Checks {
    /// The rules of the stage, and its safety properties.
    Rules,
    /// All checks but the rules of speed.
    RequiredRules,
    /// The safety properties alone.
    Properties,
}

#[derive(Clone, Default)]
pub(super) struct Node {
    pub json: Rc<str>,
    saved: Option<Rc<str>>,
    /// The range of each running timer's timeout, indexed by [`Timer`].
    pub timers: [Option<[Duration; 2]>; 2],
}

#[derive(Clone)]
pub(super) struct Cluster<'a> {
    pub handlers: &'a Handlers,
    pub stage: Stage,
    pub checks: Checks,
    pub names: Rc<[String]>,
    pub nodes: Vec<Node>,
    network: Network<Packet>,
    state_rules: StateRules,
    pub message_rules: MessageRules,
    verified: VerifiedIndexes,
    /// The number of commands so far, which is also the value of the last one.
    pub command_count: u64,
    /// Every call so far, beginning with the start of each node.
    pub calls: Vec<Call>,
    /// The steps that were taken.
    pub steps: Vec<Step>,
    /// The rule that the last call broke.
    pub finding: Option<Box<Finding>>,
}

impl<'a> Cluster<'a> {
    /// Starts `count` nodes. One of them may already break a rule.
    pub fn start(handlers: &'a Handlers, stage: Stage, checks: Checks, count: usize) -> Self {
        let names: Rc<[String]> = ReplicaSet::first_n(count).iter().map(replica_name).collect();
        let mut cluster = Self {
            handlers,
            stage,
            checks,
            nodes: vec![Node::default(); count],
            network: Network::new(false),
            state_rules: StateRules::new(stage, Rc::clone(&names)),
            message_rules: MessageRules::new(count),
            verified: VerifiedIndexes::new(count),
            names,
            command_count: 0,
            calls: Vec::new(),
            steps: Vec::new(),
            finding: None,
        };

        for id in 0..count {
            if cluster.finding.is_none() {
                cluster.call(id, Input::Start);
            }
        }
        cluster
    }

    pub fn state(&self, id: usize) -> &NodeState {
        &self.state_rules.states[id]
    }

    /// Returns the number of calls after the starts.
    pub fn event_count(&self) -> usize {
        self.calls.len().saturating_sub(self.nodes.len())
    }

    /// Returns the words with which a sentence about the call at `position` begins.
    pub fn describe_time(&self, position: usize) -> Text {
        if matches!(self.calls[position].input, Input::Start) {
            return text!("At the start", "启动时");
        }
        let step = position + 1 - self.nodes.len();
        text!("In step {step}", "在第 {step} 步")
    }

    /// Returns whether a walk may give a leader further commands.
    pub fn accepts_commands(&self) -> bool {
        self.stage >= Stage::Replication && self.command_count < COMMANDS_MAX
    }

    /// Applies `step`. Returns false if it is not enabled, or a rule is already broken.
    pub fn take_step(&mut self, step: &Step) -> bool {
        let is_taken = self.finding.is_none() && self.try_to_take(step).is_some();
        if is_taken {
            self.steps.push(step.clone());
        }
        is_taken
    }

    fn try_to_take(&mut self, step: &Step) -> Option<()> {
        match *step {
            Step::Timeout(id) => self.fire(id.index(), Timer::Election)?,
            Step::Heartbeat(id) => self.fire(id.index(), Timer::Heartbeat)?,
            Step::Write(id) => {
                if self.state_rules.states.get(id.index())?.role != Role::Leader {
                    return None;
                }
                self.command_count += 1;
                self.call(id.index(), Input::Command(self.command_count));
            }
            Step::Restart(id) => {
                self.nodes.get_mut(id.index())?.timers = [None; 2];
                self.call(id.index(), Input::Restart);
            }
            _ => self.take_network_step(step)?,
        }
        Some(())
    }

    fn fire(&mut self, id: usize, timer: Timer) -> Option<()> {
        self.nodes.get_mut(id)?.timers[timer as usize].take()?;
        self.call(id, Input::Timer(timer));
        Some(())
    }

    /// Calls a handler of the node `id`, applies its effects and checks the rules.
    fn call(&mut self, id: usize, input: Input) {
        let last = self.calls.iter().rfind(|call| call.node == id).and_then(Call::answer);
        let exchange = self.handlers.call(self.request(id, &input), id, &self.names, last);
        let before = Rc::clone(&self.state_rules.states[id]);
        let mut call = Call { node: id, input, before, exchange, delay: None };

        self.finding = match &call.exchange.answer {
            Ok(answer) => {
                let has_saved = answer.saved.is_some() && answer.saved != self.nodes[id].saved;
                self.apply(id, answer);
                self.check(&call, answer, has_saved).err()
            }
            Err(finding) => Some(finding.clone()),
        };
        if self.finding.is_none()
            && self.checks != Checks::Properties
            && let Some(answer) = call.answer()
        {
            call.delay = call.reaction(answer, self.stage, &self.names).check_speed().err();
            if self.checks == Checks::Rules {
                self.finding = call.delay.take();
            }
        }
        self.calls.push(call);
    }

    /// Returns the line of the protocol that asks the node `id` to handle `input`.
    fn request(&self, id: usize, input: &Input) -> String {
        let Node { json, saved, .. } = &self.nodes[id];
        match input {
            Input::Start | Input::Restart => {
                let name = &self.names[id];
                let peers: Vec<_> = self.names.iter().filter(|other| *other != name).collect();
                let saved = saved.as_deref().unwrap_or("null");
                format!(r#"["start",{{"id":"{name}","peers":{peers:?}}},{saved}]"#)
            }
            Input::Timer(timer) => [r#"["onTimer","#, json, ",\"", timer.name(), "\"]"].concat(),
            Input::Message(envelope) => {
                let (from, message) =
                    (&self.names[envelope.from.index()], &envelope.message.content);
                [r#"["onMessage","#, json, ",\"", from, "\",", &message.json, "]"].concat()
            }
            Input::Command(command) => format!(r#"["onCommand",{json},{command}]"#),
        }
    }

    fn apply(&mut self, id: usize, answer: &Answer) {
        let node = &mut self.nodes[id];
        node.json = Rc::clone(&answer.json);
        if answer.saved.is_some() {
            node.saved.clone_from(&answer.saved);
        }
        for (timer, effect) in node.timers.iter_mut().zip(answer.timers) {
            match effect {
                Some(TimerEffect::Set(range)) => *timer = Some(range),
                Some(TimerEffect::Cancel) => *timer = None,
                None => {}
            }
        }

        // Sorting by receiver keeps the walks the same for a program that iterates over a map.
        let mut messages: Vec<_> = answer.messages.iter().enumerate().collect();
        switchyard_base::order::sort_by_key(&mut messages, |(position, message)| {
            (message.to as u64, *position as u32)
        });
        for (position, content) in messages {
            let packet = Packet { content: Rc::clone(content), origin: self.calls.len(), position };
            self.network.send(replica_id(id), replica_id(content.to), packet);
        }
    }

    /// Checks all rules but those of speed. `has_saved` tells whether the saved value has changed.
    fn check(&mut self, call: &Call, answer: &Answer, has_saved: bool) -> Checked {
        let is_restart = matches!(call.input, Input::Restart);
        let change = self.state_rules.update(call.node, Rc::clone(&answer.state), is_restart);

        if self.checks != Checks::Properties {
            if self.stage >= Stage::Replication
                && let Some(problem) = &answer.replication_problem
            {
                return problem.clone().fail();
            }

            // The order decides which rule is reported if several are broken, and so begins with
            // the rules that name a cause rather than its effects.
            let reaction = call.reaction(answer, self.stage, &self.names);
            self.state_rules.check_durability(&change)?;
            reaction.check_old_message()?;
            self.state_rules.check_term_and_vote(&change)?;
            self.message_rules.check_election(&reaction)?;
            reaction.check_refusal_of_entries()?;
            self.state_rules.check_deletion(&change)?;
            reaction.check_log(self.command_count)?;
            self.state_rules.check_replication(&change)?;
            self.verified.check(&reaction)?;
            reaction.check_messages()?;
            reaction.check_timers(self.nodes[call.node].timers)?;
        }
        self.state_rules.check_properties(&change)?;

        if self.checks != Checks::Properties && self.stage == Stage::Persistence && !has_saved {
            self.check_nothing_is_unsaved(call)?;
        }
        Ok(())
    }

    /// Checks that a call which saved nothing new has changed nothing that a restart must keep. A
    /// later call may save it, so a restart rarely comes in time to show the loss.
    fn check_nothing_is_unsaved(&self, call: &Call) -> Checked {
        let (before, after) = (&call.before, call.after());
        let field = match call.input {
            Input::Start | Input::Restart => return Ok(()),
            _ if before.term != after.term => "term",
            _ if before.voted_for != after.voted_for => "votedFor",
            _ if before.log != after.log => "log",
            _ => return Ok(()),
        };

        let name = &self.names[call.node];
        let headline = text!(
            "{name} changed its {field}, but did not save the new value. A restart would now lose it.",
            "{name} 改变了 {field}，却没有保存新的值。如果现在重启，它就会丢失。"
        );
        Finding::new(Rule::Durability, call.node, headline, Blame::Field(field)).fail()
    }
}

impl Host for Cluster<'_> {
    type Message = Packet;

    fn replica_set(&self) -> ReplicaSet {
        ReplicaSet::first_n(self.nodes.len())
    }

    fn network(&self) -> &Network<Packet> {
        &self.network
    }

    fn network_mut(&mut self) -> &mut Network<Packet> {
        &mut self.network
    }

    fn has_stopped(&self) -> bool {
        self.finding.is_some()
    }

    fn node_steps(&self, steps: &mut Vec<Step>) {
        for (id, node) in self.replica_set().iter().zip(&self.nodes) {
            for timer in Timer::ALL {
                if node.timers[timer as usize].is_some() {
                    steps.push(timer_step(id.index(), timer));
                }
            }
            if self.accepts_commands() && self.state(id.index()).role == Role::Leader {
                steps.push(Step::Write(id));
            }
            if self.stage == Stage::Persistence {
                steps.push(Step::Restart(id));
            }
        }
    }

    fn index_of(&self, reference: &MessageRef) -> Option<usize> {
        self.network.index_of(reference, |kind| kind == reference.kind)
    }

    fn deliver(&mut self, index: usize) {
        let envelope = self.network.in_flight.remove(index);
        self.call(envelope.to.index(), Input::Message(envelope));
    }

    fn duplicate(&mut self, index: usize) {
        let Envelope { from, to, message, .. } = self.network.in_flight[index].clone();
        self.network.send(from, to, message);
    }
}

pub(super) fn replica_id(id: usize) -> ReplicaId {
    ReplicaId(id as u8)
}

/// Returns the step that fires `timer` of the node `id`.
pub(super) fn timer_step(id: usize, timer: Timer) -> Step {
    match timer {
        Timer::Election => Step::Timeout(replica_id(id)),
        Timer::Heartbeat => Step::Heartbeat(replica_id(id)),
    }
}
