//! Status sentences that are derived only from the current view (a snapshot of the simulation).
//!
//! A status sentence cannot be out of date, so the caption uses it when it has no event to tell.

use super::vocabulary::Vocabulary;
use super::{describe_violation, fill_text, invariant_text, site_name};
use crate::frame::Frame;
use crate::numbers::format_decimal;
use crate::quorum::{
    can_elect, is_participating, is_single_decree_paxos, reaches_majority, uses_lease_election,
};
use crate::text::{Lang, Text};
use switchyard_api::consensus::Role;
use switchyard_api::ids::Seq;
use switchyard_api::view::{ControlView, Health, View};

/// Sums up any run in a sentence whose words seldom change, although its numbers do.
pub fn overview(frame: &Frame, lang: Lang) -> String {
    let view = &frame.view;
    let metrics = &view.metrics;
    if let Some(service) = metrics.availability() {
        let percent = format_decimal(service.measured * 100.0, 3);
        fill_text(lang, Text::StatusAvailability, &[&percent, &service.outages])
    } else if let Some(clients) = metrics.clients() {
        fill_text(lang, Text::RequestsCaptionSoFar, &[&clients.answered, &clients.failed])
    } else if !view.services.is_empty() {
        let tally = &view.container_tally;
        fill_text(
            lang,
            Text::NarrateContainers,
            &[&(tally.ready + tally.completed), &tally.desired],
        )
    } else if view.control.len() > 1 && view.tally.arrived == 0 {
        describe_leadership(frame, lang)
    } else if let Some(detector) = metrics.detector() {
        fill_text(lang, Text::DetectorCaptionSoFar, &[&detector.false_alarms])
    } else {
        let tally = &view.tally;
        fill_text(
            lang,
            Text::NarrateTaskCounts,
            &[&tally.running, &tally.waiting, &tally.completed],
        )
    }
}

/// Describes the current leader, or the reason why there is none.
pub fn describe_leadership(frame: &Frame, lang: Lang) -> String {
    // The protocol's own terminology, such as "ballot" or "view" for a term.
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let Some(leader) = frame.leader() else {
        return lang
            .translate(if awaits_forced_timeout(&frame.view) {
                Text::GameNoTimers
            } else if can_elect(&frame.view) {
                Text::ControlStatusNoLeader
            } else {
                Text::ControlStatusNoMajority
            })
            .to_owned();
    };

    let is_rival_leader = |node: &&ControlView| {
        node.id != leader.id && node.replica.role == Role::Leader && is_participating(node)
    };
    let deposed = frame.view.control.iter().find(is_rival_leader).map(|node| node.name.as_str());
    let text = match deposed {
        _ if leader.health == Health::Paused => Text::ControlStatusLeaderPaused,
        _ if leader.stale => Text::ControlStatusDeposed,
        _ if frame.effective_leader().is_none() => Text::ControlStatusMinority,
        Some(_) => Text::ControlStatusLeadsTwo,
        None if uses_lease_election(&frame.view) => Text::StatusHoldsLease,
        None if is_single_decree_paxos(&frame.view) => Text::StatusHoldsLock,
        None => Text::ControlStatusLeads,
    };

    vocabulary.fill(
        text,
        &[
            &leader.name,
            &vocabulary.term_label(leader.replica.current_term),
            deposed.unwrap_or_default(),
        ],
    )
}

/// Describes the effect of a control node's crash on the remaining nodes.
pub fn describe_crash_effect(frame: &Frame, lang: Lang) -> String {
    let is_leader_expected = frame.view.control.iter().any(|node| node.replica.leader.is_some());
    let text = match frame.effective_leader() {
        Some(_) if uses_lease_election(&frame.view) => Text::CaptionCrashedOther,
        Some(_) => Text::CaptionCrashedFollower,
        None if frame.leader().is_none() && uses_lease_election(&frame.view) => {
            Text::CaptionAwaitsLease
        }
        None if frame.leader().is_none() && awaits_forced_timeout(&frame.view) => {
            Text::GameNoTimers
        }
        None if frame.leader().is_none() && can_elect(&frame.view) && is_leader_expected => {
            Text::CaptionCrashedLeader
        }
        None => return describe_leadership(frame, lang),
    };
    lang.translate(text).to_owned()
}

/// Returns whether Raft could elect a leader, but no election is under way and no timer will start
/// one, as in a level of the game.
fn awaits_forced_timeout(view: &View) -> bool {
    view.protocol.is_some_and(|protocol| protocol.key == "raft")
        && view.next > Seq(0)
        && can_elect(view)
        && view
            .control
            .iter()
            .all(|node| node.election.is_none() && node.replica.role == Role::Follower)
}

/// Describes the links that are cut, or returns `None` if there are none.
pub(super) fn describe_cuts(frame: &Frame, lang: Lang) -> Option<String> {
    let view = &frame.view;
    let minority = minority_names(view);
    Some(match view.cuts[..] {
        [] => return None,
        [(from, to), back] if back == (to, from) => {
            let [from, to] = [from, to].map(|site| site_name(frame, lang, site));
            lang.translate_with(Text::StatusWireCut, &[&from, &to])
        }
        _ if !can_elect(view) => lang.translate(Text::StatusNoMajoritySide).to_owned(),
        _ if minority.is_empty()
            && view.cuts.iter().all(|(from, to)| view.cuts.contains(&(*to, *from))) =>
        {
            fill_text(lang, Text::StatusWiresCut, &[&(view.cuts.len() / 2)])
        }
        _ if minority.is_empty() => fill_text(lang, Text::ControlStatusCut, &[&view.cuts.len()]),
        _ => lang.translate_with(Text::StatusMinorityCutOff, &[&lang.join_with_and(&minority)]),
    })
}

/// Returns the names of the running control nodes that need a majority and reach none.
pub(super) fn minority_names(view: &View) -> Vec<String> {
    if uses_lease_election(view) {
        return Vec::new();
    }
    let running = view.control.iter().filter(|node| is_participating(node));
    running.filter(|node| !reaches_majority(view, node)).map(|node| node.name.clone()).collect()
}

/// Describes how many workers are busy or down. Returns `None` if there are fewer than two workers.
pub(super) fn describe_worker_status(view: &View, lang: Lang) -> Option<String> {
    let members = || view.workers.iter().filter(|worker| worker.health != Health::Removed);
    let down = || members().filter(|worker| worker.health == Health::Crashed);
    let total = members().count();
    let busy = members().filter(|worker| !worker.running.is_empty()).count();
    let paused = members().filter(|worker| worker.health == Health::Paused).count();
    (total > 1).then(|| match (down().next(), down().count()) {
        (_, count) if paused > 0 => {
            fill_text(lang, Text::ControlStatusPaused, &[&(paused + count), &total])
        }
        (None, _) => fill_text(lang, Text::ControlStatusBusy, &[&busy, &total]),
        (Some(worker), 1) => {
            fill_text(lang, Text::ControlStatusOneDown, &[&worker.name, &busy, &(total - 1)])
        }
        (_, count) => fill_text(lang, Text::ControlStatusDown, &[&count, &total]),
    })
}

/// Describes the violated safety property and how it was violated, or returns `None` if there is no
/// violation.
pub fn describe_current_violation(frame: &Frame, lang: Lang) -> Option<String> {
    let violation = frame.view.violation.as_ref()?;
    let property =
        Vocabulary::from_view(&frame.view, lang).translate(invariant_text(violation.invariant));
    Some(lang.translate_with(
        Text::ControlStatusViolated,
        &[&property, &describe_violation(frame, lang, violation)],
    ))
}
