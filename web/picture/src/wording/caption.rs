//! The caption of the whole system. An election is told as it happens: whose timer ran out, who voted for whom, who leads.
//!
//! An event is told only while the state still agrees with it; after that, [`status`] speaks.

pub use super::StageCaption;
use super::ending::end_caption;
use super::status::{self, after_crash, effective_leader, leadership};
use super::{broken_assumptions, caption_duration, headline, narrate, task_summary};
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::quorum::{is_awake, reaches_majority};
use crate::text::{Lang, Text};
use crate::timeline::{MarkKind, mark_of, node_of};
use switchyard::clock::{Duration, Time};
use switchyard::consensus::raft::{Campaign, Why};
use switchyard::consensus::{Milestone, Role};
use switchyard::ids::{ReplicaId, Seq};
use switchyard::trace::{Event, EventKind, MessageKind, Site};
use switchyard::view::{ControlView, Health};

/// How far back the story of an election is looked for, in events.
const LOOK_BACK: usize = 20_000;
/// For how many seconds of watching the result of an election goes before news of workers.
const RESULT_SECONDS: u64 = 4;

/// What stands below the stage at this moment.
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    if frame.view.over {
        return end_caption(frame, lang);
    }
    let story = if frame.view.control.len() > 1 { of_control(frame, lang) } else { of_workers(frame, lang) };
    if frame.view.broken.is_some() { with_violation(frame, lang, story) } else { story }
}

/// A violated safety property goes before everything while it is news, and is repeated below whatever comes after it.
fn with_violation(frame: &Frame, lang: Lang, story: StageCaption) -> StageCaption {
    let violation = status::violation(frame, lang).unwrap_or_default();
    let at = frame.view.broken_at.and_then(|seq| Some(frame.trace().get(seq)?.at));
    if at.is_some_and(|at| frame.view.now.since(at) <= caption_duration(frame)) {
        StageCaption { text: violation, detail: broken_assumptions(frame, lang).into_iter().next().unwrap_or_default() }
    } else {
        StageCaption { detail: violation, ..story }
    }
}

fn of_workers(frame: &Frame, lang: Lang) -> StageCaption {
    let news = narrate(frame, lang);
    let view = &frame.view;
    let has_tasks_only = view.tally.arrived > 0 && view.metrics.clients().is_none() && view.services.is_empty();
    match status::workers(view, lang) {
        _ if news.is_news => StageCaption { text: news.text, detail: task_summary(frame, lang) },
        Some(said) if has_tasks_only && !frame.is_behind => {
            StageCaption { text: said, detail: task_summary(frame, lang) }
        }
        _ => StageCaption { text: news.text, detail: String::new() },
    }
}

/// Faults, reads and refusals are told when they happen, unless an election is under way; then the story
/// of who leads stands again.
fn of_control(frame: &Frame, lang: Lang) -> StageCaption {
    if frame.view.next == Seq(0) {
        return StageCaption { text: narrate(frame, lang).text, detail: String::new() };
    }
    let trace = frame.trace();
    let lasts = caption_duration(frame);
    let past = trace.until(frame.view.next).rev().take(LOOK_BACK);
    let mut recent = past.take_while(|event| frame.view.now.since(event.at) <= lasts);
    let news = recent
        .find(|event| leadership_node(event).is_some() || is_news(event))
        .filter(|event| leadership_node(event).is_none());
    let is_contested = frame.leader().is_none() && frame.view.control.iter().any(is_candidate);
    match news {
        Some(event) if !(is_contested || is_of_worker(event) && is_election_fresh(frame)) => {
            let detail = if is_of_worker(event) { task_summary(frame, lang) } else { leadership(frame, lang) };
            let said = match (&event.kind, frame.view.cuts.len()) {
                // Cuts add up, and the event knows only its own.
                (EventKind::NetworkCut { .. }, ways @ 2..) => lang.fill(Text::StandCut, &[&ways.to_string()]),
                _ => headline(frame, lang, event),
            };
            StageCaption { text: said, detail }
        }
        _ => election_caption(frame, lang).unwrap_or_else(|| current_state_caption(frame, lang)),
    }
}

fn is_candidate(node: &ControlView) -> bool {
    is_awake(node) && matches!(node.replica.role, Role::Candidate | Role::PreCandidate)
}

fn is_news(event: &Event) -> bool {
    match &event.kind {
        EventKind::ReadAnswered { .. } | EventKind::ReadRefused { .. } | EventKind::OrderRefused { .. } => true,
        EventKind::Disk(_) => true,
        EventKind::Consensus { note } => {
            matches!(**note, Why::MembershipCommitted { .. } | Why::SnapshotInstalled { .. })
        }
        other => mark_of(other).is_some_and(|mark| mark != MarkKind::Elected),
    }
}

/// True for what happens to a worker and says nothing about who leads.
fn is_of_worker(event: &Event) -> bool {
    node_of(event).is_some() && !matches!(event.kind, EventKind::OrderRefused { .. })
}

fn current_state_caption(frame: &Frame, lang: Lang) -> StageCaption {
    StageCaption { text: leadership(frame, lang), detail: task_summary(frame, lang) }
}

/// True while time passes and the leadership has only just changed: a caption that waits to be read would skip the result.
fn is_election_fresh(frame: &Frame) -> bool {
    let trace = frame.trace();
    let fresh = frame.chosen_speed.simulated_micros(RESULT_SECONDS);
    let past = trace.until(frame.view.next).rev().take(LOOK_BACK);
    frame.playing
        && past
            .take_while(|event| frame.view.now.since(event.at).0 <= fresh)
            .any(|event| leadership_node(event).is_some())
}

/// The last thing that happened to the leadership, where control nodes vote.
pub fn election_caption(frame: &Frame, lang: Lang) -> Option<StageCaption> {
    if frame.view.control.len() < 2 {
        return None;
    }
    let trace = frame.trace();
    let past = || trace.until(frame.view.next).rev().take(LOOK_BACK);
    let (node, event) = past().find_map(|event| Some((frame.replica(leadership_node(event)?)?, event)))?;
    let since = || past().take_while(|later| later.seq > event.seq);
    let story = match event.kind {
        _ if !still_holds(frame, node, event) => match refusal(since(), node.id) {
            Some(refusal) if is_awake(node) && has_lost(frame, node, event) => {
                StageCaption { text: lang.fill(Text::StoryLost, &[&node.name]), detail: headline(frame, lang, refusal) }
            }
            _ => current_state_caption(frame, lang),
        },
        EventKind::ReplicaCrashed { .. } => {
            StageCaption { text: lang.fill(Text::StoryCrashed, &[&node.name]), detail: after_crash(frame, lang) }
        }
        EventKind::Consensus { ref note } => match **note {
            Why::BecameLeader { granted, voters, .. } => elected_caption(frame, lang, event, [granted, voters]),
            _ => candidate_caption(frame, lang, node, event),
        },
        _ => {
            let last = since().take_while(|_| frame.leader().is_none()).find(|later| later.kind.milestone().is_some());
            let detail = last.map_or_else(|| task_summary(frame, lang), |last| headline(frame, lang, last));
            StageCaption { text: headline(frame, lang, event), detail }
        }
    };
    Some(story)
}

/// True while a node is what this event made it, and a leader has no rival.
fn still_holds(frame: &Frame, node: &ControlView, event: &Event) -> bool {
    let leaders = frame.view.control.iter().filter(|node| node.replica.role == Role::Leader && is_awake(node));
    match event.kind.milestone() {
        Some(Milestone::Became(Role::Leader, _)) => {
            effective_leader(frame).is_some_and(|leader| leader.id == node.id)
                && (leaders.count() == 1 || is_recent(frame, event))
        }
        Some(Milestone::Became(role, _)) => node.replica.role == role && is_awake(node),
        _ => node.health == Health::Crashed,
    }
}

/// True when this event began a campaign that has only just failed.
fn has_lost(frame: &Frame, node: &ControlView, event: &Event) -> bool {
    let stood = matches!(event.kind.milestone(), Some(Milestone::Became(Role::Candidate | Role::PreCandidate, _)));
    stood && node.replica.role == Role::Follower && is_recent(frame, event)
}

fn is_recent(frame: &Frame, event: &Event) -> bool {
    frame.view.now.since(event.at) <= caption_duration(frame)
}

/// A node has become the leader with so many votes of so many.
fn elected_caption(frame: &Frame, lang: Lang, event: &Event, [granted, voters]: [u8; 2]) -> StageCaption {
    let name = super::site_name(frame, lang, event.site);
    let voters_for = voters_for(frame, lang, event);
    let said = if voters_for.is_empty() {
        lang.fill(Text::StoryLeadsAlone, &[&name])
    } else {
        lang.fill(Text::StoryLeads, &[&name, &voters_for])
    };
    let majority = lang.fill(Text::StoryMajority, &[&granted.to_string(), &voters.to_string()]);
    StageCaption { text: said, detail: majority + &task_summary(frame, lang) }
}

/// A node asks for votes: why, and how far it is.
fn candidate_caption(frame: &Frame, lang: Lang, node: &ControlView, event: &Event) -> StageCaption {
    let trace = frame.trace();
    let past = || trace.until(frame.view.next).rev().take(LOOK_BACK);
    let is_heir = matches!(&event.kind, EventKind::Consensus { note }
        if matches!(**note, Why::BecameCandidate { campaign: Campaign::Transfer, .. }));
    // A timer that is made to run out early was not waiting for a leader. Timeouts differ by a factor of two as a rule.
    let timeout = node.election.map_or(Duration::ZERO, |timer| timer.due.since(timer.set));
    let said = match silence(past(), node.id).filter(|silence| silence.0 >= timeout.0 / 2) {
        _ if is_heir => lang.fill(Text::StoryStandsAsHeir, &[&node.name]),
        Some(silence) => {
            lang.fill(Text::StoryStandsAfter, &[&node.name, &format_duration(silence).replace(' ', "\u{a0}")])
        }
        None => lang.fill(Text::StoryStands, &[&node.name]),
    };
    let yes = format_names(frame, lang, &votes(past(), node.id));
    let needed = (node.replica.membership.voters.len() / 2 + 1).to_string();
    let detail = match refusal(past().take_while(|later| later.seq > event.seq), node.id) {
        Some(refusal) => headline(frame, lang, refusal),
        None if !reaches_majority(&frame.view, node) => lang.fill(Text::StoryAsksInVain, &[&needed]),
        None if yes.is_empty() => lang.fill(Text::StoryAsks, &[&needed]),
        None => lang.fill(Text::StoryYes, &[&yes, &needed]),
    };
    StageCaption { text: said, detail }
}

/// Who voted for the node that this event made the leader, as people list them.
pub fn voters_for(frame: &Frame, lang: Lang, event: &Event) -> String {
    let Site::Control(at) = event.site else { return String::new() };
    let trace = frame.trace();
    format_names(frame, lang, &votes(trace.until(event.seq).rev().take(LOOK_BACK), at))
}

/// The control node to which something happened that changes who leads.
fn leadership_node(event: &Event) -> Option<ReplicaId> {
    let Site::Control(at) = event.site else { return None };
    let turns = match &event.kind {
        EventKind::ReplicaCrashed { .. } => true,
        other => matches!(other.milestone(), Some(Milestone::Became(role, _)) if role != Role::Follower),
    };
    turns.then_some(at)
}

/// The last vote that was refused to a candidate. Its sentence gives the reason.
fn refusal<'a>(mut past: impl Iterator<Item = &'a Event>, of: ReplicaId) -> Option<&'a Event> {
    past.find(|event| match &event.kind {
        EventKind::Consensus { note } => {
            matches!(**note, Why::Voted { candidate, granted: false, .. } if candidate == of)
        }
        _ => false,
    })
}

/// The votes that a node has counted since it stood for election, in the order in which they came.
fn votes<'a>(past: impl Iterator<Item = &'a Event>, of: ReplicaId) -> Vec<ReplicaId> {
    let mut voters = Vec::new();
    for event in past.filter(|event| event.site == Site::Control(of)) {
        let EventKind::Consensus { note } = &event.kind else { continue };
        match **note {
            Why::VoteCounted { from, granted: true, pre_vote: false, .. } if from != of => voters.push(from),
            Why::BecameCandidate { .. } | Why::BecamePreCandidate { .. } => break,
            _ => {}
        }
    }
    voters.reverse();
    voters
}

/// How long a node that stands for election had heard nothing from a leader when it first stood.
fn silence<'a>(past: impl Iterator<Item = &'a Event>, at: ReplicaId) -> Option<Duration> {
    const FROM_LEADERS: [MessageKind; 3] = [MessageKind::LeaderBeat, MessageKind::Append, MessageKind::Snapshot];
    let mut stood = None;
    for event in past.filter(|event| event.site == Site::Control(at)) {
        match (&event.kind, event.kind.milestone()) {
            // A heartbeat that brings nothing new leaves no note, only its delivery.
            (EventKind::MessageDelivered { what, .. }, _) if FROM_LEADERS.contains(what) => {
                return stood.map(|stood: Time| stood.since(event.at));
            }
            (EventKind::ReplicaRestarted, _) | (_, Some(Milestone::Became(Role::Leader, _))) => return None,
            (_, Some(Milestone::Became(Role::Candidate | Role::PreCandidate, _))) => stood = Some(event.at),
            _ => {}
        }
    }
    None
}

/// Names as people list them.
fn format_names(frame: &Frame, lang: Lang, ids: &[ReplicaId]) -> String {
    lang.list(&ids.iter().map(|id| frame.replica_name(*id)).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests;
