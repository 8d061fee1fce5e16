//! The caption of the stage, the animated picture of the whole cluster. An election is narrated
//! step by step: the timeout, the votes and the new leader. So is the way of a followed task.
//!
//! A step of an election is reported only while it is consistent with the current state. After
//! that, the caption comes from [`status`]. Other events are told with their time.

pub use super::StageCaption;
use super::end_summary::end_caption;
use super::past::dated_event;
use super::status::{self, describe_crash_effect, describe_cuts, describe_leadership};
use super::task_step::step_caption;
use super::{caption_duration, describe_disk_faults, event_headline, narrate, task_summary};
use crate::frame::{Frame, TaskStep};
use crate::numbers::format_duration;
use crate::quorum::{are_connected, is_participating, reaches_majority, uses_lease_election};
use crate::text::{Lang, Text};
use crate::timeline::{MarkKind, affected_worker, timeline_mark_kind};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::raft::{Campaign, TransferStep, Why};
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_api::trace::{Event, EventKind, MessageKind, Site};
use switchyard_api::view::{ControlView, Health, View};

/// The number of recent events that are searched for the steps of an election.
const EVENT_WINDOW: usize = 20_000;
/// The number of seconds of playback for which an election result takes priority over worker
/// events.
const RESULT_SECONDS: u64 = 4;

/// Returns the caption for `frame`, a snapshot of the run.
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    if frame.view.over {
        return end_caption(frame, lang);
    }
    let caption = if frame.view.control.len() > 1 {
        followed_caption(frame, lang)
            .or_else(|| rivals_caption(frame, lang))
            .or_else(|| rejoin_caption(frame, lang))
            .unwrap_or_else(|| control_plane_caption(frame, lang))
    } else {
        worker_caption(frame, lang)
    };
    let is_safety_violated = frame.view.violation.is_some();
    if is_safety_violated { with_violation(frame, lang, caption) } else { caption }
}

/// Adds a safety violation to `caption`. A recent violation replaces the caption, and an older one
/// replaces only its second line.
fn with_violation(frame: &Frame, lang: Lang, caption: StageCaption) -> StageCaption {
    let violation = status::describe_current_violation(frame, lang).unwrap_or_default();
    let at = frame.view.broken_at.and_then(|seq| Some(frame.trace().get(seq)?.at));
    if at.is_some_and(|at| frame.view.now.since(at) <= caption_duration(frame)) {
        StageCaption {
            text: violation,
            detail: describe_disk_faults(frame, lang).into_iter().next().unwrap_or_default(),
        }
    } else {
        StageCaption { detail: violation, ..caption }
    }
}

fn worker_caption(frame: &Frame, lang: Lang) -> StageCaption {
    let narration = narrate(frame, lang);
    let view = &frame.view;
    let has_tasks_only =
        view.tally.arrived > 0 && view.metrics.clients().is_none() && view.services.is_empty();
    match status::describe_worker_status(view, lang) {
        _ if narration.reports_event => {
            StageCaption { text: narration.text, detail: task_summary(frame, lang) }
        }
        Some(text) if has_tasks_only && !frame.cannot_keep_up => {
            StageCaption { text, detail: task_summary(frame, lang) }
        }
        _ => StageCaption { text: narration.text, detail: String::new() },
    }
}

/// Returns the caption for the followed task. An election that can succeed takes precedence,
/// until its winner serves.
fn followed_caption(frame: &Frame, lang: Lang) -> Option<StageCaption> {
    let step = frame.followed_step()?;
    let view = &frame.view;
    let is_electing = match frame.effective_leader() {
        Some(leader) => !leader.serving,
        None => viable_candidates(view).next().is_some(),
    };
    (!is_electing || step == TaskStep::Arriving).then(|| step_caption(frame, lang, step))
}

/// Returns the caption for several Raft candidates that wait for votes in the latest term.
fn rivals_caption(frame: &Frame, lang: Lang) -> Option<StageCaption> {
    let view = &frame.view;
    let is_correct_raft = view.protocol.is_some_and(|it| it.key == "raft" && it.mistake.is_none());
    let term = view.control_tally.term;
    let rivals: Vec<_> = viable_candidates(view)
        .filter(|node| node.replica.role == Role::Candidate && node.replica.current_term.0 == term)
        .map(|node| node.id)
        .collect();
    (is_correct_raft && rivals.len() > 1 && frame.effective_leader().is_none()).then(|| {
        StageCaption {
            text: lang.translate_with(
                Text::CaptionRivals,
                &[&format_names(frame, lang, &rivals), &term.to_string()],
            ),
            detail: lang.translate(Text::CaptionOneVoteEach).to_owned(),
        }
    })
}

fn viable_candidates(view: &View) -> impl Iterator<Item = &ControlView> {
    view.control.iter().filter(|node| is_candidate(node) && reaches_majority(view, node))
}

/// Returns the caption for a Raft node that the leader reaches again, and that still leads an
/// earlier term or has entries that conflict with the leader's.
fn rejoin_caption(frame: &Frame, lang: Lang) -> Option<StageCaption> {
    let view = &frame.view;
    let leader = frame.effective_leader().filter(|leader| leader.details.is_none())?;
    let term = leader.replica.current_term;
    // A later term deposes the leader instead, and a violation voids Raft's guarantees.
    if view.control_tally.term > term.0 || view.violation.is_some() {
        return None;
    }
    let mut peers = leader.replica.peers.iter().filter_map(|peer| frame.replica(peer.id));
    peers.find_map(|node| {
        if !are_connected(view, leader, node) {
            return None;
        }
        let conflict = node.log.iter().find(|entry| {
            leader.log.iter().any(|other| other.index == entry.index && other.term != entry.term)
        });
        let index = conflict.map(|entry| entry.index.to_string()).unwrap_or_default();
        let fill = |text: Text| {
            lang.translate_with(text, &[&node.name, &leader.name, &index, &term.to_string()])
        };
        let [text, detail] = match (node.stale, conflict) {
            (true, None) => [Text::CaptionWillStepDown, Text::CaptionHigherTerm],
            (true, Some(_)) => [Text::CaptionWillStepDownAndReplace, Text::CaptionHigherTerm],
            (false, Some(_)) => [Text::CaptionWillReplace, Text::CaptionLogsDiffer],
            (false, None) => return None,
        };
        Some(StageCaption { text: fill(text), detail: fill(detail) })
    })
}

/// Returns the caption for a replicated control plane. A notable event, such as a fault, read or
/// refusal, is reported if it is recent and newer than any leadership event, unless an election is
/// in progress. A worker's event also yields to a fresh election result. Otherwise the caption
/// describes the leadership.
fn control_plane_caption(frame: &Frame, lang: Lang) -> StageCaption {
    // `view.next` is the sequence number of the next event, so nothing has happened yet.
    if frame.view.next == Seq(0) {
        return StageCaption { text: narrate(frame, lang).text, detail: String::new() };
    }

    let trace = frame.trace();
    let max_age = caption_duration(frame);
    let past = trace.until(frame.view.next).rev().take(EVENT_WINDOW);
    let mut recent = past.take_while(|event| frame.view.now.since(event.at) <= max_age);
    let notable_event = recent
        .find(|event| leadership_node(event).is_some() || is_notable(event))
        .filter(|event| leadership_node(event).is_none());

    let is_contested = frame.leader().is_none() && frame.view.control.iter().any(is_candidate);
    match notable_event {
        Some(event) if !(is_contested || is_worker_event(event) && is_election_fresh(frame)) => {
            let detail = if is_worker_event(event) {
                task_summary(frame, lang)
            } else {
                describe_leadership(frame, lang)
            };
            let text = match (&event.kind, frame.view.cuts.len()) {
                // Cuts accumulate, but the event counts only the links that it cut.
                (EventKind::NetworkCut { .. }, 2..) => {
                    describe_cuts(frame, lang).unwrap_or_default()
                }
                _ => dated_event(frame, lang, event),
            };
            StageCaption { text, detail }
        }
        _ => election_caption(frame, lang).unwrap_or_else(|| current_state_caption(frame, lang)),
    }
}

fn is_candidate(node: &ControlView) -> bool {
    is_participating(node) && matches!(node.replica.role, Role::Candidate | Role::PreCandidate)
}

fn is_notable(event: &Event) -> bool {
    match &event.kind {
        EventKind::ReadAnswered { .. }
        | EventKind::ReadRefused { .. }
        | EventKind::OrderRefused { .. } => true,
        EventKind::Disk(_) => true,
        EventKind::Consensus { note: decision } => {
            matches!(**decision, Why::MembershipCommitted { .. } | Why::SnapshotInstalled { .. })
        }
        other => timeline_mark_kind(other).is_some_and(|mark| mark != MarkKind::Elected),
    }
}

/// Returns whether `event` concerns a worker and is unrelated to leadership.
fn is_worker_event(event: &Event) -> bool {
    affected_worker(event).is_some() && !matches!(event.kind, EventKind::OrderRefused { .. })
}

fn current_state_caption(frame: &Frame, lang: Lang) -> StageCaption {
    StageCaption { text: describe_leadership(frame, lang), detail: task_summary(frame, lang) }
}

/// Returns whether playback is running and a control node has just crashed, campaigned or been
/// elected. Captions stay long enough to be read, so showing another event now would hide the
/// result.
fn is_election_fresh(frame: &Frame) -> bool {
    let trace = frame.trace();
    let max_age_micros = frame.chosen_speed.simulated_micros(RESULT_SECONDS);
    let past = trace.until(frame.view.next).rev().take(EVENT_WINDOW);
    frame.playing
        && past
            .take_while(|event| frame.view.now.since(event.at).0 <= max_age_micros)
            .any(|event| leadership_node(event).is_some())
}

/// Returns a caption for the latest leadership event, or `None` if there is none or there are fewer
/// than two control nodes.
pub fn election_caption(frame: &Frame, lang: Lang) -> Option<StageCaption> {
    if frame.view.control.len() < 2 {
        return None;
    }

    let trace = frame.trace();
    let past = || trace.until(frame.view.next).rev().take(EVENT_WINDOW);
    let (node, event) =
        past().find_map(|event| Some((frame.replica(leadership_node(event)?)?, event)))?;
    let since = || past().take_while(|later| later.seq > event.seq);

    let caption = match event.kind {
        _ if !still_holds(frame, node, event) => match latest_vote_refusal(since(), node.id) {
            Some(refusal) if is_participating(node) && has_lost(frame, node, event) => {
                StageCaption {
                    text: lang.translate_with(Text::CaptionElectionLost, &[&node.name]),
                    detail: event_headline(frame, lang, refusal),
                }
            }
            _ => current_state_caption(frame, lang),
        },
        EventKind::ReplicaCrashed { .. } => StageCaption {
            text: lang.translate_with(Text::CaptionCrashed, &[&node.name]),
            detail: describe_crash_effect(frame, lang),
        },
        EventKind::Consensus { note: ref decision } => match **decision {
            Why::BecameLeader { granted, voters, .. } => {
                elected_caption(frame, lang, event, [granted, voters])
            }
            _ => candidate_caption(frame, lang, node, event),
        },
        _ if !reaches_majority(&frame.view, node) && !uses_lease_election(&frame.view) => {
            StageCaption {
                text: event_headline(frame, lang, event),
                detail: lang.translate(Text::CaptionCannotSucceed).to_owned(),
            }
        }
        _ => {
            // An event has a milestone if it is a consensus decision with a protocol-independent
            // meaning.
            let last = match frame.leader() {
                Some(_) => None,
                None => since().find(|later| later.kind.milestone().is_some()),
            };
            let detail = last.map_or_else(
                || task_summary(frame, lang),
                |last| event_headline(frame, lang, last),
            );
            StageCaption { text: event_headline(frame, lang, event), detail }
        }
    };
    Some(caption)
}

/// Returns whether `node` is still in the state into which `event` put it. A leader must also be
/// the effective leader, and its election must be recent.
fn still_holds(frame: &Frame, node: &ControlView, event: &Event) -> bool {
    match event.kind.milestone() {
        Some(DecisionKind::Became(Role::Leader, _)) => {
            frame.effective_leader().is_some_and(|leader| leader.id == node.id)
                && is_recent(frame, event)
        }
        Some(DecisionKind::Became(role, _)) => node.replica.role == role && is_participating(node),
        _ => node.health == Health::Crashed,
    }
}

/// Returns whether `event` recently started a campaign that has since failed.
fn has_lost(frame: &Frame, node: &ControlView, event: &Event) -> bool {
    let became_candidate = matches!(
        event.kind.milestone(),
        Some(DecisionKind::Became(Role::Candidate | Role::PreCandidate, _))
    );
    became_candidate && node.replica.role == Role::Follower && is_recent(frame, event)
}

/// Returns whether `event` is still news. It is not once the user has acted since, because the caption
/// would seem to tell of that action's result.
fn is_recent(frame: &Frame, event: &Event) -> bool {
    let now = frame.view.now;
    let has_acted = frame.session().inputs().iter().any(|it| event.at < it.at && it.at <= now);
    now.since(event.at) <= caption_duration(frame) && !has_acted
}

/// Returns the caption for a node that became leader with `granted` of `voters` votes.
fn elected_caption(
    frame: &Frame,
    lang: Lang,
    event: &Event,
    [granted, voters]: [u8; 2],
) -> StageCaption {
    let name = super::site_name(frame, lang, event.site);
    if let Some(previous) = handed_over_by(frame, event) {
        let previous = super::site_name(frame, lang, previous);
        return StageCaption {
            text: lang.translate_with(Text::CaptionLeadsAfterTransfer, &[&name, &previous]),
            detail: lang.translate(Text::CaptionNoTimeoutPassed).to_owned(),
        };
    }

    let voters_for = format_voters(frame, lang, event);
    let text = if voters_for.is_empty() {
        lang.translate_with(Text::CaptionNodeLeads, &[&name])
    } else {
        lang.translate_with(Text::CaptionLeads, &[&name, &voters_for])
    };
    let majority =
        lang.translate_with(Text::CaptionMajority, &[&granted.to_string(), &voters.to_string()]);
    StageCaption { text, detail: majority }
}

/// Returns the earlier leader, if the election that was won in `event` began with its handover.
fn handed_over_by(frame: &Frame, event: &Event) -> Option<Site> {
    let trace = frame.trace();
    for earlier in trace.until(event.seq).rev().take(EVENT_WINDOW) {
        let EventKind::Consensus { note: decision } = &earlier.kind else { continue };
        match **decision {
            Why::BecameCandidate { campaign, .. }
                if earlier.site == event.site && campaign != Campaign::Transfer =>
            {
                return None;
            }
            Why::Transfer { to, step: TransferStep::TimeoutNowSent }
                if Site::Control(to) == event.site =>
            {
                return Some(earlier.site);
            }
            _ => {}
        }
    }
    None
}

/// Returns the caption for a candidate: the reason for its campaign and its progress.
fn candidate_caption(frame: &Frame, lang: Lang, node: &ControlView, event: &Event) -> StageCaption {
    let trace = frame.trace();
    let past = || trace.until(frame.view.next).rev().take(EVENT_WINDOW);
    let is_transfer_target = matches!(&event.kind, EventKind::Consensus { note: decision }
        if matches!(**decision, Why::BecameCandidate { campaign: Campaign::Transfer, .. }));
    // Blame a silent leader only if the silence lasted at least half a timeout, since timeouts
    // usually vary by a factor of two. A shorter silence means that the timer was fired early.
    let is_long = |silence: &Duration| {
        node.election.is_some_and(|timer| silence.0 >= timer.due.since(timer.set).0 / 2)
    };
    let text = match leader_silence(past(), node.id).filter(is_long) {
        _ if is_transfer_target => {
            lang.translate_with(Text::CaptionCampaignsAfterTransfer, &[&node.name])
        }
        Some(silence) => lang.translate_with(
            Text::CaptionCampaignsAfterSilence,
            &[&node.name, &format_duration(silence).replace(' ', "\u{a0}")],
        ),
        None => lang.translate_with(Text::CaptionCampaigns, &[&node.name]),
    };

    let supporters = format_names(frame, lang, &counted_voters(past(), node.id));
    let needed = (node.replica.membership.voters.len() / 2 + 1).to_string();
    let detail =
        match latest_vote_refusal(past().take_while(|later| later.seq > event.seq), node.id) {
            Some(refusal) => event_headline(frame, lang, refusal),
            None if needed == "1" => lang.translate(Text::CaptionOwnVoteSuffices).to_owned(),
            None if !reaches_majority(&frame.view, node) => {
                lang.translate_with(Text::CaptionMajorityUnreachable, &[&needed])
            }
            None if supporters.is_empty() => {
                lang.translate_with(Text::CaptionVotesNeeded, &[&needed])
            }
            None => lang.translate_with(Text::CaptionVotesGranted, &[&supporters, &needed]),
        };
    StageCaption { text, detail }
}

/// Returns a formatted list of the nodes that voted for the leader elected in `event`.
pub fn format_voters(frame: &Frame, lang: Lang, event: &Event) -> String {
    let Site::Control(node) = event.site else { return String::new() };
    let trace = frame.trace();
    format_names(
        frame,
        lang,
        &counted_voters(trace.until(event.seq).rev().take(EVENT_WINDOW), node),
    )
}

/// Returns the control node of `event` if the event may affect leadership: a crash, or a change to
/// a role other than follower.
fn leadership_node(event: &Event) -> Option<ReplicaId> {
    let Site::Control(node) = event.site else { return None };
    let affects_leadership = match &event.kind {
        EventKind::ReplicaCrashed { .. } => true,
        other => {
            matches!(other.milestone(), Some(DecisionKind::Became(role, _)) if role != Role::Follower)
        }
    };
    affects_leadership.then_some(node)
}

/// Returns the latest event in which a vote was refused to `node`. The event's sentence includes
/// the reason.
fn latest_vote_refusal<'a>(
    mut past: impl Iterator<Item = &'a Event>,
    node: ReplicaId,
) -> Option<&'a Event> {
    past.find(|event| match &event.kind {
        EventKind::Consensus { note: decision } => {
            matches!(**decision, Why::Voted { candidate, granted: false, .. } if candidate == node)
        }
        _ => false,
    })
}

/// Returns the other nodes whose votes `node` has counted since it became a candidate, in order of
/// arrival.
fn counted_voters<'a>(past: impl Iterator<Item = &'a Event>, node: ReplicaId) -> Vec<ReplicaId> {
    let mut voters = Vec::new();
    for event in past.filter(|event| event.site == Site::Control(node)) {
        let EventKind::Consensus { note: decision } = &event.kind else { continue };
        match **decision {
            Why::VoteCounted { from, granted: true, pre_vote: false, .. } if from != node => {
                voters.push(from)
            }
            Why::BecameCandidate { .. } | Why::BecamePreCandidate { .. } => break,
            _ => {}
        }
    }
    voters.reverse();
    voters
}

/// Returns the time from the last message that `node` received from a leader until it first became
/// a pre-candidate or candidate. `past` is ordered latest first. Returns `None` if either event is
/// missing, or if the node has restarted or led since that message.
fn leader_silence<'a>(past: impl Iterator<Item = &'a Event>, node: ReplicaId) -> Option<Duration> {
    const FROM_LEADERS: [MessageKind; 3] =
        [MessageKind::LeaderBeat, MessageKind::Append, MessageKind::Snapshot];
    let mut campaign_start = None;
    for event in past.filter(|event| event.site == Site::Control(node)) {
        match (&event.kind, event.kind.milestone()) {
            // A heartbeat without new information produces no consensus event, only a delivery
            // event.
            (EventKind::MessageDelivered { what: message, .. }, _)
                if FROM_LEADERS.contains(message) =>
            {
                return campaign_start.map(|campaign_start: Time| campaign_start.since(event.at));
            }
            (EventKind::ReplicaRestarted, _) | (_, Some(DecisionKind::Became(Role::Leader, _))) => {
                return None;
            }
            (_, Some(DecisionKind::Became(Role::Candidate | Role::PreCandidate, _))) => {
                campaign_start = Some(event.at)
            }
            _ => {}
        }
    }
    None
}

/// Formats the names of the replicas `ids` as a natural-language list.
fn format_names(frame: &Frame, lang: Lang, ids: &[ReplicaId]) -> String {
    lang.join_with_and(&ids.iter().map(|id| frame.replica_name(*id)).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests;
