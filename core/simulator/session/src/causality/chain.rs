//! Causal chains. A chain follows the causes of an event back to the workload, a user input, the
//! scenario's script, a random fault or the start of the run.
//!
//! Most events record their cause. For the others, the cause is inferred from the trace: a task
//! starts because of its previous event; a leader sends heartbeats because it was elected; a timer
//! fires because messages stopped arriving, which has a cause too. A contributing cause is attached
//! to a link but not followed. If two inputs in the same microsecond could both be the cause, they
//! are not distinguished.

use super::cone::send_seq;
use super::kinds::{can_cause, is_arrival, is_fault, is_not_in_transit, may_be_input};
use super::omission::{
    Explanation, events_before, explain_election_start, explain_message_loss, explain_node_down,
};
use crate::session::Session;
use serde::Serialize;
use switchyard_base::ids::{ContainerId, Seq, TaskId};
use switchyard_consensus::{DecisionKind, Role};
use switchyard_scenario::Step;
use switchyard_trace::trace::{Event, EventKind, Site, Trace};
use switchyard_world::world::CutLog;

/// The maximum number of links in a chain. A longer chain is cut off, with the origin
/// [`Origin::Forgotten`].
pub const LINKS_MAX: usize = 256;
/// The number of recent events of a task or container that are searched for one at a particular
/// site (a client, the gateway or a node).
const RECENT_EVENTS_MAX: usize = 16;

/// The relation between an event and the earlier event that is next in its causal chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "How"))]
#[serde(rename_all = "snake_case")]
pub enum EdgeKind {
    /// The earlier event is the direct cause.
    Cause,
    /// The earlier event is the previous event of the same task or container.
    Before,
    /// The earlier event freed the processor.
    Room,
    /// The event has recurred periodically since the earlier event.
    Since,
    /// The event is a retry.
    Again,
    /// A timer that was set at the earlier event expired.
    Timer,
    /// A timer expired because messages stopped arriving.
    Silence,
    /// The earlier event is the last message received from a node that went silent.
    LastHeard,
    /// An election timer expired because no candidate had won.
    Undecided,
    /// The earlier event prevented the delivery of a message.
    Obstacle,
}

/// One event of a chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ChainLink"))]
pub struct Link {
    /// The sequence number of the event.
    pub seq: Seq,
    /// The event's relation to the next link or, for the last link, to the chain's origin.
    pub how: EdgeKind,
    /// A contributing cause, which the chain does not follow.
    #[serde(rename = "beside")]
    pub contributing: Option<(EdgeKind, Seq)>,
}

/// The root cause at which a causal chain ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Origin {
    /// Work submitted by a client.
    Workload,
    /// An input from the user.
    Hand,
    /// A step of the scenario's script.
    Script,
    /// One of the scenario's random faults.
    Fault,
    /// The initial state of the run.
    Start,
    /// An unknown origin, because the earlier events are no longer retained.
    Forgotten,
}

/// The chain of causes that explains an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Chain {
    /// The explained event, followed by its cause, that event's cause, and so on. Invariant:
    /// sequence numbers descend.
    pub links: Vec<Link>,
    /// The origin of the last link.
    pub origin: Origin,
}

/// Returns the causal chain of event `seq` on the session's current timeline, or `None` if the
/// event is no longer retained.
pub fn chain(session: &Session, seq: Seq) -> Option<Chain> {
    CausalHistory::from_session(session).chain(seq)
}

/// Returns the immediate cause of event `seq`, which is the first step of its [`chain`]. Returns
/// `None` if the event is no longer retained, came from outside the simulated system, or has no
/// known cause.
pub fn cause(session: &Session, seq: Seq) -> Option<(EdgeKind, Seq)> {
    let history = CausalHistory::from_session(session);
    let (edge, cause, _) = history.cause_or_origin(history.trace.get(seq)?).ok()?;
    Some((edge, cause))
}

/// The trace and inputs in which causes are looked up.
struct CausalHistory<'a> {
    trace: &'a Trace,
    cuts: &'a CutLog,
    script: &'a [Step],
    user_inputs: &'a [Step],
}

/// The task or container that an event concerns.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Entity {
    Task(TaskId),
    Container(ContainerId),
}

impl<'a> CausalHistory<'a> {
    fn from_session(session: &'a Session) -> Self {
        Self {
            trace: session.trace(),
            cuts: session.cut_log(),
            script: &session.model().script,
            user_inputs: session.inputs(),
        }
    }

    fn chain(&self, seq: Seq) -> Option<Chain> {
        let mut event = self.trace.get(seq)?;
        let mut links = Vec::new();
        loop {
            let (edge, earlier, contributing) = match self.cause_or_origin(event) {
                Ok(reason) => reason,
                Err(origin) => {
                    links.push(Link { seq: event.seq, how: EdgeKind::Cause, contributing: None });
                    return Some(Chain { links, origin });
                }
            };
            links.push(Link { seq: event.seq, how: edge, contributing });
            match self.trace.get(earlier) {
                Some(next) if earlier < event.seq && links.len() < LINKS_MAX => event = next,
                _ => return Some(Chain { links, origin: Origin::Forgotten }),
            }
        }
    }

    /// Returns the cause of `event`, or its origin as `Err` if the chain ends there.
    fn cause_or_origin(&self, event: &Event) -> Result<Explanation, Origin> {
        if event.cause.is_none()
            && let Some(origin) = self.external_origin(event)
        {
            return Err(origin);
        }
        let is_from_start = event.cause.is_none() && self.trace.first_seq() == Seq(0);
        self.reason(event).ok_or(if is_from_start { Origin::Start } else { Origin::Forgotten })
    }

    /// Returns the origin of an event without a recorded cause, if it comes from outside the
    /// simulated system.
    fn external_origin(&self, event: &Event) -> Option<Origin> {
        if !may_be_input(event) {
            return None;
        }
        let is_caused_by = |steps: &[Step]| {
            steps.iter().any(|step| step.at == event.at && can_cause(&step.input, &event.kind))
        };
        if is_caused_by(self.user_inputs) {
            Some(Origin::Hand)
        } else if is_caused_by(self.script) {
            Some(Origin::Script)
        } else if is_arrival(&event.kind) {
            Some(Origin::Workload)
        } else if is_fault(&event.kind) {
            Some(Origin::Fault)
        } else {
            None
        }
    }

    /// Returns the recorded or inferred cause of `event`.
    fn reason(&self, event: &Event) -> Option<Explanation> {
        let trace = self.trace;
        if let Some(cause) = event.cause {
            // An omission is a cause that consists of something not happening, such as a message
            // not arriving.
            let omission = explain_message_loss(trace, self.cuts, event)
                .or_else(|| explain_node_down(trace, self.cuts, event));
            return Some(omission.unwrap_or((
                EdgeKind::Cause,
                cause,
                self.implicit_cause(event, cause),
            )));
        }
        let omission = explain_election_start(trace, self.cuts, event)
            .or_else(|| explain_node_down(trace, self.cuts, event));
        omission.or_else(|| self.periodic_cause(event)).or_else(|| {
            let earlier = self.previous_event(event, self.subject(event)?)?;
            Some((EdgeKind::Before, earlier, self.processor_release(event)))
        })
    }

    /// Returns a contributing cause that the trace does not record. If a task is assigned because
    /// another task ended, this is the assigned task's own previous event.
    fn implicit_cause(&self, event: &Event, cause: Seq) -> Option<(EdgeKind, Seq)> {
        let EventKind::TaskAssigned { .. } = event.kind else { return None };
        let subject = self.subject(event)?;
        let cause = self.trace.get(cause)?;
        if self.subject(cause) == Some(subject) {
            return None;
        }
        self.previous_event(event, subject).map(|earlier| (EdgeKind::Before, earlier))
    }

    /// Returns the event in which a task released the processor at the instant when the task of
    /// `event` started.
    fn processor_release(&self, event: &Event) -> Option<(EdgeKind, Seq)> {
        let EventKind::TaskStarted { task: started, .. } = event.kind else { return None };
        let simultaneous =
            events_before(self.trace, event.seq).take_while(|earlier| earlier.at == event.at);
        let mut at_same_site = simultaneous.filter(|earlier| earlier.site == event.site);
        let release = at_same_site.find(|earlier| match earlier.kind {
            EventKind::TaskFinished { .. }
            | EventKind::TaskPreempted { .. }
            | EventKind::TaskBlocked { .. } => true,
            // The only event of a task that stops working to wait for a call is that call.
            EventKind::TaskSubmitted { task } => task != started,
            _ => false,
        })?;
        Some((EdgeKind::Room, release.seq))
    }

    /// Returns the cause of an event that recurs on a timer which only the node's state keeps
    /// running, such as a heartbeat.
    fn periodic_cause(&self, event: &Event) -> Option<Explanation> {
        let since_last = |predicate: fn(&EventKind) -> bool| {
            let mut earlier = events_before(self.trace, event.seq);
            let found =
                earlier.find(|earlier| earlier.site == event.site && predicate(&earlier.kind))?;
            Some((EdgeKind::Since, found.seq, None))
        };
        let is_join = |kind: &EventKind| {
            matches!(
                kind,
                EventKind::NodeRestarted { .. }
                    | EventKind::NodeResumed { .. }
                    | EventKind::NodeAdded { .. }
            )
        };

        match (&event.kind, event.site) {
            (EventKind::MessageSent { task: None, .. }, Site::Worker(_)) => since_last(is_join),
            (EventKind::MessageSent { task: Some(task), .. }, _) => {
                let earlier = self.previous_event(event, Entity::Task(*task))?;
                Some((EdgeKind::Again, earlier, None))
            }
            (
                EventKind::MessageSent { .. }
                | EventKind::Consensus { .. }
                | EventKind::Protocol { .. },
                Site::Control(_),
            ) => since_last(|kind| {
                let replica_decision = kind.milestone();
                matches!(replica_decision, Some(DecisionKind::Became(Role::Leader, _)))
            }),
            _ => None,
        }
    }

    /// Returns the previous event of `subject`, preferring a recent one at the same site as
    /// `event`.
    fn previous_event(&self, event: &Event, subject: Entity) -> Option<Seq> {
        let concerns_subject =
            |earlier: &&Event| self.subject(earlier) == Some(subject) && is_not_in_transit(earlier);
        let subject_events = events_before(self.trace, event.seq).filter(concerns_subject);
        let mut at_same_site = None;
        let mut anywhere = None;
        for earlier in subject_events.take(RECENT_EVENTS_MAX) {
            anywhere = anywhere.or(Some(earlier.seq));
            at_same_site =
                at_same_site.or_else(|| (earlier.site == event.site).then_some(earlier.seq));
        }
        at_same_site.or(anywhere)
    }

    fn subject(&self, event: &Event) -> Option<Entity> {
        if let Some(sent) = send_seq(&event.kind) {
            let sent = self.trace.get(sent)?;
            return sent.kind.task().map(Entity::Task);
        }
        let container = || event.kind.container().map(Entity::Container);
        event.kind.task().map(Entity::Task).or_else(container)
    }
}
