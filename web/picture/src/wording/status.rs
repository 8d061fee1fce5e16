//! The status sentence of a moment, read from the view alone.
//!
//! An event stays in the caption after it happened, and the state may move on meanwhile. What is said here cannot be out
//! of date, so the caption falls back on it.

use super::vocabulary::Vocabulary;
use super::{describe_violation, fill_text, invariant_text};
use crate::frame::Frame;
use crate::quorum::{can_elect, is_awake, is_leased, reaches_majority};
use crate::text::{Lang, Text};
use switchyard::consensus::Role;
use switchyard::view::{ControlView, Health, View};

/// The leader, while it can do a leader's work.
pub(super) fn effective_leader(frame: &Frame) -> Option<&ControlView> {
    let has_support = |leader| reaches_majority(&frame.view, leader) || is_leased(&frame.view);
    frame.leader().filter(|leader| is_awake(leader) && !leader.stale && has_support(leader))
}

/// The leader, or why there is none.
pub fn leadership(frame: &Frame, lang: Lang) -> String {
    let words = Vocabulary::of(&frame.view, lang);
    let Some(leader) = frame.leader() else {
        return lang
            .translate(if can_elect(&frame.view) { Text::StandVacant } else { Text::StandNoMajority })
            .to_owned();
    };
    let believes = |node: &&ControlView| node.id != leader.id && node.replica.role == Role::Leader && is_awake(node);
    let deposed = frame.view.control.iter().find(believes).map(|node| node.name.as_str());
    let text = match deposed {
        _ if leader.health == Health::Paused => Text::StandFrozen,
        _ if leader.stale => Text::StandDeposed,
        _ if effective_leader(frame).is_none() => Text::StandMinority,
        Some(_) => Text::StandLeadsTwo,
        None => Text::StandLeads,
    };
    words.fill(text, &[&leader.name, &words.term_label(leader.replica.current_term), deposed.unwrap_or_default()])
}

/// What the crash of a control node means for the others.
pub fn after_crash(frame: &Frame, lang: Lang) -> String {
    let text = match effective_leader(frame) {
        Some(_) if is_leased(&frame.view) => Text::StoryCrashedOther,
        Some(_) => Text::StoryCrashedFollower,
        None if frame.leader().is_none() && can_elect(&frame.view) => Text::StoryCrashedLeader,
        None => return leadership(frame, lang),
    };
    lang.translate(text).to_owned()
}

/// How the workers are, where there are several.
pub(super) fn workers(view: &View, lang: Lang) -> Option<String> {
    let members = || view.workers.iter().filter(|worker| worker.health != Health::Removed);
    let down = || members().filter(|worker| worker.health == Health::Crashed);
    let all = members().count();
    let busy = members().filter(|worker| !worker.running.is_empty()).count();
    (all > 1).then(|| match (down().next(), down().count()) {
        (None, _) => fill_text(lang, Text::StandBusy, &[&busy, &all]),
        (Some(one), 1) => fill_text(lang, Text::StandOneDown, &[&one.name, &busy, &(all - 1)]),
        (_, count) => fill_text(lang, Text::StandDown, &[&count, &all]),
    })
}

/// The safety property that was violated, if one was, and by what.
pub fn violation(frame: &Frame, lang: Lang) -> Option<String> {
    let violation = frame.view.broken.as_ref()?;
    let property = Vocabulary::of(&frame.view, lang).translate(invariant_text(violation.invariant));
    Some(lang.fill(Text::StandViolated, &[&property, &describe_violation(frame, lang, violation)]))
}
