//! Causes by omission: an event that happened because another did not. A timer fired since nothing was
//! heard any more, a node was declared dead since its heartbeats stopped, a message was lost since something stood in its way.

use super::chain::EdgeKind;
use super::cone::send_seq;
use super::kinds::is_candidacy;
use switchyard_base::ids::Seq;
use switchyard_consensus::{Milestone, Purpose, Role};
use switchyard_trace::trace::{DropReason, Event, EventKind, Site, Trace};

/// How far back one question looks, in events.
pub(super) const LOOK_BACK_MAX: usize = 50_000;

/// The events before `seq`, the newest first.
pub(super) fn events_before(trace: &Trace, seq: Seq) -> impl Iterator<Item = &Event> {
    trace.until(seq).rev().take(LOOK_BACK_MAX)
}

/// What an absence is explained by: the thing itself, and what else belongs to it.
pub(super) type Reason = (EdgeKind, Seq, Option<(EdgeKind, Seq)>);

/// Why a message did not arrive: what stood in its way, and that it was sent.
pub(super) fn explain_loss(trace: &Trace, event: &Event) -> Option<Reason> {
    let EventKind::MessageDropped { message, reason, .. } = event.kind else { return None };
    let sent = trace.get(message)?;
    let stood = events_before(trace, event.seq).find(|earlier| match reason {
        DropReason::Cut => matches!(earlier.kind, EventKind::NetworkCut { .. }),
        DropReason::ReceiverDown => earlier.site == event.site && is_node_stop(&earlier.kind),
        DropReason::Lost => {
            matches!(earlier.kind, EventKind::LinkImpaired { to } if to == event.site && earlier.site == sent.site)
        }
        DropReason::Taken | DropReason::Full | DropReason::Duplicate => false,
    });
    stood.map(|stood| (EdgeKind::Obstacle, stood.seq, Some((EdgeKind::Cause, message))))
}

/// Why a node was declared dead.
pub(super) fn explain_death(trace: &Trace, event: &Event) -> Option<Reason> {
    let EventKind::NodeDown { node, .. } = event.kind else { return None };
    let heard = events_before(trace, event.seq).find(|earlier| {
        let sent = matches!(earlier.site, Site::Control(_)).then(|| send_seq(&earlier.kind)).flatten();
        matches!(earlier.kind, EventKind::MessageDelivered { .. })
            && sent.and_then(|sent| trace.get(sent)).is_some_and(|sent| sent.site == Site::Worker(node))
    });
    explain_silence(trace, event, Site::Worker(node), heard)
}

/// Why a control node campaigns.
pub(super) fn explain_campaign(trace: &Trace, event: &Event) -> Option<Reason> {
    if !is_candidacy(&event.kind) {
        return None;
    }
    let set = events_before(trace, event.seq)
        .find(|earlier| earlier.site == event.site && sets_timer(&earlier.kind) && !keeps_timer(trace, earlier))?;
    let by_message = |event: &&Event| is_from_leader(&event.kind);
    let heard =
        Some(set).filter(by_message).or_else(|| set.cause.and_then(|cause| trace.get(cause)).filter(by_message));
    if let Some(leader) = heard.and_then(|heard| trace.get(send_seq(&heard.kind)?)) {
        return explain_silence(trace, event, leader.site, heard);
    }
    let again = matches!(set.kind.milestone(), Some(Milestone::Became(Role::PreCandidate | Role::Candidate, _)));
    Some((if again { EdgeKind::Undecided } else { EdgeKind::Timer }, set.seq, None))
}

/// What made `whom` fall silent after it was last heard; when nothing did, a message of its that was lost since, or that
/// it was heard then and not again.
fn explain_silence(trace: &Trace, event: &Event, whom: Site, heard: Option<&Event>) -> Option<Reason> {
    let sent = heard.and_then(|heard| send_seq(&heard.kind));
    let from = sent.map_or(trace.first(), |sent| Seq(sent.0 + 1));
    let since = || trace.until(event.seq).rev().take_while(|later| later.seq >= from).take(LOOK_BACK_MAX);
    let silences = |later: &&Event| match later.kind {
        EventKind::NetworkCut { .. } => true,
        EventKind::LinkImpaired { to } => later.site == whom && to == event.site,
        EventKind::NodeSlowed { .. } | EventKind::ReplicaSlowed { .. } | EventKind::DiskChanged { full: true } => {
            later.site == whom
        }
        ref kind => later.site == whom && is_node_stop(kind),
    };
    let beside = heard.map(|heard| (EdgeKind::LastHeard, heard.seq));
    if let Some(silencer) = since().filter(silences).last() {
        return Some((EdgeKind::Silence, silencer.seq, beside));
    }
    let lost = |later: &&Event| {
        later.site == event.site
            && matches!(later.kind, EventKind::MessageDropped { message, .. }
                if trace.get(message).is_some_and(|sent| sent.site == whom))
    };
    if let Some(lost) = since().filter(lost).last() {
        return Some((EdgeKind::Silence, lost.seq, beside));
    }
    heard.map(|heard| (EdgeKind::LastHeard, heard.seq, None))
}

/// Events after which a node hears and says nothing.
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
    matches!(kind, EventKind::MessageDelivered { what, .. } if what.purpose().is_some_and(Purpose::is_from_leader))
}

/// Returns whether a Raft replica has only taken the term of a candidate that it refuses. A leader starts its timer even then.
fn keeps_timer(trace: &Trace, event: &Event) -> bool {
    let later = |count| trace.get(Seq(event.seq.0 + count));
    let is_refusal = |next: &Event| {
        next.cause == Some(event.seq) && next.kind.milestone() == Some(Milestone::Voted { binds: false })
    };
    matches!(event.kind, EventKind::Consensus { .. })
        && later(1).is_some_and(is_refusal)
        && !later(2).is_some_and(|next| matches!(next.kind, EventKind::LeftOffice { .. }))
}

/// Events at which a replica sets its election timer anew.
fn sets_timer(kind: &EventKind) -> bool {
    match kind.milestone() {
        None => is_from_leader(kind) || matches!(kind, EventKind::ReplicaRestarted),
        Some(Milestone::Became(role, _)) => role != Role::Leader,
        Some(Milestone::Voted { binds }) => binds,
        Some(_) => false,
    }
}
