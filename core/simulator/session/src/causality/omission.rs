//! Causes by omission: events that happened because another did not. A timer fired because messages
//! stopped arriving, a node was declared dead because its heartbeats stopped, or a message was lost
//! because a fault blocked it.

use super::chain::EdgeKind;
use super::cone::send_seq;
use super::kinds::is_candidacy;
use switchyard_base::ids::Seq;
use switchyard_consensus::{DecisionKind, MessagePurpose, Role};
use switchyard_trace::trace::{DropReason, Event, EventKind, Site, Trace};
use switchyard_world::world::CutLog;

/// The maximum number of events that one backward search examines.
pub(super) const LOOK_BACK_MAX: usize = 50_000;

/// Returns up to `LOOK_BACK_MAX` events before `seq`, newest first.
pub(super) fn events_before(trace: &Trace, seq: Seq) -> impl Iterator<Item = &Event> {
    trace.until(seq).rev().take(LOOK_BACK_MAX)
}

/// The explanation of an event: the kind of relation, the main cause, and an optional contributing
/// cause.
pub(super) type Explanation = (EdgeKind, Seq, Option<(EdgeKind, Seq)>);

/// Explains a dropped message. The main cause is the fault that blocked it, and the send event
/// contributes.
pub(super) fn explain_message_loss(
    trace: &Trace,
    cuts: &CutLog,
    event: &Event,
) -> Option<Explanation> {
    let EventKind::MessageDropped { message, reason, .. } = event.kind else { return None };
    let sent = trace.get(message)?;
    let obstacle = events_before(trace, event.seq).find(|earlier| match reason {
        DropReason::Cut => is_cut(cuts, earlier, &|from, to| from == sent.site && to == event.site),
        DropReason::ReceiverDown => earlier.site == event.site && is_node_stop(&earlier.kind),
        DropReason::Lost => {
            matches!(earlier.kind, EventKind::LinkImpaired { to } if to == event.site && earlier.site == sent.site)
        }
        // `Taken` means that the user or a script removed the message.
        DropReason::Taken | DropReason::Full | DropReason::Duplicate => false,
    });
    obstacle.map(|obstacle| (EdgeKind::Obstacle, obstacle.seq, Some((EdgeKind::Cause, message))))
}

/// Explains why a node was declared dead.
pub(super) fn explain_node_down(
    trace: &Trace,
    cuts: &CutLog,
    event: &Event,
) -> Option<Explanation> {
    let EventKind::NodeDown { node, .. } = event.kind else { return None };
    let last_received = events_before(trace, event.seq).find(|earlier| {
        let sent =
            matches!(earlier.site, Site::Control(_)).then(|| send_seq(&earlier.kind)).flatten();
        matches!(earlier.kind, EventKind::MessageDelivered { .. })
            && sent
                .and_then(|sent| trace.get(sent))
                .is_some_and(|sent| sent.site == Site::Worker(node))
    });
    explain_silence(trace, cuts, event, Site::Worker(node), last_received)
}

/// Explains why a control node starts an election.
pub(super) fn explain_election_start(
    trace: &Trace,
    cuts: &CutLog,
    event: &Event,
) -> Option<Explanation> {
    if !is_candidacy(&event.kind) {
        return None;
    }
    let timer_reset = events_before(trace, event.seq).find(|earlier| {
        earlier.site == event.site && sets_timer(&earlier.kind) && !keeps_timer(trace, earlier)
    })?;
    let is_leader_message = |event: &&Event| is_from_leader(&event.kind);
    let last_received = Some(timer_reset)
        .filter(is_leader_message)
        .or_else(|| timer_reset.cause.and_then(|cause| trace.get(cause)).filter(is_leader_message));
    if let Some(leader) =
        last_received.and_then(|last_received| trace.get(send_seq(&last_received.kind)?))
    {
        return explain_silence(trace, cuts, event, leader.site, last_received);
    }
    // `milestone` is the protocol-independent meaning of a consensus event. A candidate's timer
    // expires if its election stays undecided.
    let was_candidate = matches!(
        timer_reset.kind.milestone(),
        Some(DecisionKind::Became(Role::PreCandidate | Role::Candidate, _))
    );
    Some((if was_candidate { EdgeKind::Undecided } else { EdgeKind::Timer }, timer_reset.seq, None))
}

/// Finds the fault that silenced `sender` after the message `last_received`. Falls back to a
/// message from `sender` that was lost since, then to a cut of another link of `sender`, and then
/// to `last_received` itself.
fn explain_silence(
    trace: &Trace,
    cuts: &CutLog,
    event: &Event,
    sender: Site,
    last_received: Option<&Event>,
) -> Option<Explanation> {
    let sent = last_received.and_then(|last_received| send_seq(&last_received.kind));
    let from = sent.map_or(trace.first_seq(), |sent| Seq(sent.0 + 1));
    let events_since =
        || trace.until(event.seq).rev().take_while(|later| later.seq >= from).take(LOOK_BACK_MAX);

    let silences_sender = |later: &&Event| match later.kind {
        EventKind::NetworkCut { .. } => {
            is_cut(cuts, later, &|from, to| from == sender && to == event.site)
        }
        EventKind::LinkImpaired { to } => later.site == sender && to == event.site,
        EventKind::NodeSlowed { .. }
        | EventKind::ReplicaSlowed { .. }
        | EventKind::DiskChanged { full: true } => later.site == sender,
        ref kind => later.site == sender && is_node_stop(kind),
    };
    let contributing = last_received.map(|last_received| (EdgeKind::LastHeard, last_received.seq));
    if let Some(fault) = events_since().filter(silences_sender).last() {
        return Some((EdgeKind::Silence, fault.seq, contributing));
    }

    let is_lost_message = |later: &&Event| {
        later.site == event.site
            && matches!(later.kind, EventKind::MessageDropped { message, .. }
                if trace.get(message).is_some_and(|sent| sent.site == sender))
    };
    if let Some(lost) = events_since().filter(is_lost_message).last() {
        return Some((EdgeKind::Silence, lost.seq, contributing));
    }

    // A leader that is cut off from a majority steps down, and a node cannot answer a probe that
    // does not reach it.
    let affects_sender =
        |later: &&Event| is_cut(cuts, later, &|from, to| from == sender || to == sender);
    if let Some(cut) = events_since().filter(affects_sender).last() {
        return Some((EdgeKind::Silence, cut.seq, contributing));
    }

    last_received.map(|last_received| (EdgeKind::LastHeard, last_received.seq, None))
}

/// Returns whether `event` cuts a link whose sender and receiver satisfy `is_wanted`.
fn is_cut(cuts: &CutLog, event: &Event, is_wanted: &dyn Fn(Site, Site) -> bool) -> bool {
    matches!(event.kind, EventKind::NetworkCut { .. }) && cuts.has_cut(event.seq, is_wanted)
}

/// Returns whether a node stops sending and receiving after an event of `kind`.
fn is_node_stop(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::NodeCrashed { .. }
            | EventKind::NodePaused { .. }
            | EventKind::NodeRemoved { .. }
            | EventKind::ReplicaCrashed { .. }
            | EventKind::ReplicaPaused
    )
}

fn is_from_leader(kind: &EventKind) -> bool {
    matches!(kind, EventKind::MessageDelivered { what, .. } if what.purpose().is_some_and(MessagePurpose::is_from_leader))
}

/// Returns whether a Raft replica leaves its election timer running at `event`, because it only
/// adopted the term of a candidate that it refuses to vote for. A leader that steps down
/// (`LeftOffice`) starts its timer even then.
fn keeps_timer(trace: &Trace, event: &Event) -> bool {
    let later = |count| trace.get(Seq(event.seq.0 + count));
    // A refusal is an answer to a candidate that does not bind the voter.
    let is_refusal = |next: &Event| {
        next.cause == Some(event.seq)
            && next.kind.milestone() == Some(DecisionKind::Voted { binds: false })
    };
    matches!(event.kind, EventKind::Consensus { .. })
        && later(1).is_some_and(is_refusal)
        && !later(2).is_some_and(|next| matches!(next.kind, EventKind::LeftOffice { .. }))
}

/// Returns whether a replica resets its election timer at an event of `kind`.
fn sets_timer(kind: &EventKind) -> bool {
    match kind.milestone() {
        None => is_from_leader(kind) || matches!(kind, EventKind::ReplicaRestarted),
        Some(DecisionKind::Became(role, _)) => role != Role::Leader,
        Some(DecisionKind::Voted { binds }) => binds,
        Some(_) => false,
    }
}
