//! The caption and the description of the logs.

use super::model::{LOOK_BACK, Logs, Row};
use crate::frame::{Frame, StageSide};
use crate::numbers::format_bytes;
use crate::text::{Lang, Text, unfinished_sentence};
use crate::wording::caption::StageCaption;
use crate::wording::vocabulary::Vocabulary;
use crate::wording::{broken_assumptions, describe_violation, headline, invariant_text};
use switchyard::clock::Duration;
use switchyard::consensus::raft::Why;
use switchyard::consensus::{Flow, Index, Milestone, Role};
use switchyard::trace::{Event, EventKind, Site};
use switchyard::view::Health;
use switchyard_diagram::svg::Colour;

/// A follower under a stream of commands is always a few entries behind.
const LAG_USUAL: u64 = 8;

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let session = frame.session();
    let view = &frame.view;
    let logs = Logs::of(frame, &session);
    if let Some(story) = violation(frame, lang, &logs) {
        return story;
    }
    let commit = logs.rows.iter().map(|row| row.commit).fold(view.control_tally.entries, u64::max);
    let reach = |row: &&Row| row.last >= commit && row.conflict.is_none_or(|first| first > commit);
    let counts =
        [logs.rows.iter().filter(reach).count() as u64, logs.rows.len() as u64, commit].map(|it| it.to_string());
    let counted = |text| lang.fill(text, &[&counts[0], &counts[1], &counts[2]]);
    let noted = |wanted: Colour| {
        let notes = logs.rows.iter().map(|row| (row, note(frame, lang, &logs, row)));
        notes
            .filter(|(_, (colour, _))| *colour == wanted)
            .map(|(row, (_, note))| lang.fill(Text::LogsOf, &[&row.node.name, &note]))
            .next()
    };
    let more = noted(Colour::Bad).or_else(|| noted(Colour::Good)).or_else(|| noted(Colour::Text));
    if view.over {
        let unfinished = (frame.side == StageSide::Shown).then(|| session.world().progress().unfinished).flatten();
        let more = unfinished.map(|unfinished| unfinished_sentence(lang, &unfinished)).or(more);
        return StageCaption { text: counted(Text::LogsEnd), detail: more.unwrap_or_default() };
    }
    let said = event_caption(frame, lang).unwrap_or_else(|| match logs.leader() {
        Some(leader) => lang.fill(Text::LogsSaysCommitted, &[&leader.node.name, &leader.commit.to_string()]),
        None if commit == 0 => lang.translate(Text::LogsSaysStart).to_owned(),
        None => lang.fill(Text::LogsSaysLeaderless, &[&counts[2]]),
    });
    StageCaption {
        text: said,
        detail: more.unwrap_or_else(|| counted(if commit == 0 { Text::LogsRule } else { Text::LogsHeld })),
    }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let words = Vocabulary::of(&frame.view, lang);
    let logs = Logs::of(frame, &session);
    let row = |row: &Row| {
        let [last, durable, commit] = [row.last, row.durable, row.commit].map(|index| index.to_string());
        let note = note(frame, lang, &logs, row).1;
        lang.fill(Text::LogsRow, &[&row.node.name, role_label(words, row), &last, &durable, &commit, &note])
    };
    violation(frame, lang, &logs).map(|story| story.text).into_iter().chain(logs.rows.iter().map(row)).collect()
}

fn violation(frame: &Frame, lang: Lang, logs: &Logs) -> Option<StageCaption> {
    let broken = frame.view.broken?;
    let words = Vocabulary::of(&frame.view, lang);
    let what = match logs.violation_range {
        Some((first, last)) if logs.is_lost && first < last => {
            let values =
                [frame.replica_name(broken.replica), words.term_label(broken.term), range_label(lang, first, last)];
            words.fill(Text::LogsSaysLost, &[&values[0], &values[1], &values[2]])
        }
        _ => describe_violation(frame, lang, &broken),
    };
    let property = || lang.fill(Text::LogsProperty, &[lang.translate(invariant_text(broken.invariant))]);
    let detail = broken_assumptions(frame, lang).into_iter().next().unwrap_or_else(property);
    Some(StageCaption { text: lang.fill(Text::LogsSaysViolated, &[&what]), detail })
}

/// The weightiest of the recent events. Without a stream of commands nothing else happens, so the last one stays.
fn event_caption(frame: &Frame, lang: Lang) -> Option<String> {
    let trace = frame.trace();
    let view = &frame.view;
    let is_quiet = view.classes.is_empty();
    let fresh = Duration::from_millis(if is_quiet { 25 } else { 800 });
    let past = || trace.until(view.next).rev().take(LOOK_BACK).filter(|event| weight(event) > u8::from(!is_quiet));
    let recent = past().take_while(|event| view.now.since(event.at) <= fresh);
    let event = recent.min_by_key(|event| u8::MAX - weight(event)).or_else(|| past().next().filter(|_| is_quiet))?;
    if let (EventKind::Consensus { note }, Site::Control(id)) = (&event.kind, event.site)
        && let Why::CommitHeldBack { quorum_index, entry_term, term } = **note
    {
        let [index, old, own] = [quorum_index.0, entry_term.0, term.0].map(|number| number.to_string());
        return Some(lang.fill(Text::LogsSaysHeld, &[&frame.replica_name(id), &index, &old, &own]));
    }
    Some(headline(frame, lang, event))
}

/// 0 for what is not about logs, and 1 for what a stream of commands causes all the time.
fn weight(event: &Event) -> u8 {
    match &event.kind {
        EventKind::Disk(_)
        | EventKind::DiskLies { .. }
        | EventKind::DiskForgot { .. }
        | EventKind::DiskChanged { .. } => 4,
        EventKind::ReplicaCrashed { .. }
        | EventKind::ReplicaRestarted
        | EventKind::NetworkCut { .. }
        | EventKind::NetworkHealed => 2,
        EventKind::Consensus { note } => match **note {
            Why::SnapshotInstalled { .. } => 4,
            Why::CommitHeldBack { .. } | Why::CommitAdvanced { from: Index::ZERO, .. } => 3,
            Why::SnapshotSent { .. } | Why::AppendAccepted { cut_after: Some(_), .. } => 3,
            Why::BecameLeader { .. } | Why::LogCompacted { .. } => 2,
            Why::AppendRejected { .. } | Why::CommitAdvanced { .. } | Why::BecameCandidate { .. } => 1,
            _ => 0,
        },
        other => match other.milestone() {
            Some(Milestone::Became(Role::Leader, _)) => 2,
            _ => 0,
        },
    }
}

pub fn role_label(words: Vocabulary, row: &Row) -> &'static str {
    match row.node.health {
        Health::Crashed => words.lang.translate(Text::Crashed),
        Health::Paused => words.lang.translate(Text::Paused),
        _ => words.role_label(row.node),
    }
}

pub fn range_label(lang: Lang, first: u64, last: u64) -> String {
    if first < last { lang.fill(Text::LogsRange, &[&first.to_string(), &last.to_string()]) } else { last.to_string() }
}

/// What matters most about a log. Its colour tells harm, a cure, a difference and the ordinary apart.
pub fn note(frame: &Frame, lang: Lang, logs: &Logs, row: &Row) -> (Colour, String) {
    let node = row.node;
    let one = |text, number: u64| lang.fill(text, &[&number.to_string()]);
    let harm = match node.disk_corrupted.first() {
        Some(index) => Some(one(if node.repairing { Text::LogsRepairing } else { Text::LogsCorrupt }, index.0)),
        None if node.disk_forgot > 0 => Some(one(Text::LogsForgot, node.disk_forgot.into())),
        None if row.durable < row.confirmed => {
            Some(lang.fill(Text::LogsCached, &[&range_label(lang, row.durable + 1, row.confirmed)]))
        }
        None if node.disk_misread > 0 => Some(one(Text::LogsMisread, 0)),
        None if node.disk_truncated > 0 => Some(one(Text::LogsTruncated, node.disk_truncated)),
        None => node.disk_full.then(|| one(Text::LogsFull, 0)),
    };
    // The view service and the spares of primary-backup keep no log.
    let leader = logs.leader_of(row).filter(|_| node.details.is_none() || row.last > 0);
    let usual = if frame.view.classes.is_empty() || row.is_down() { 0 } else { LAG_USUAL };
    match (harm, logs.peer(row).map(|peer| peer.flow), row.conflict, leader, row.repaired) {
        (Some(harm), ..) => (Colour::Bad, harm),
        (_, Some(Flow::Snapshot { received, bytes: all }), .., Some(leader), _)
            if !row.is_down() && row.last < leader.snapshot_index =>
        {
            (
                Colour::Good,
                lang.fill(Text::LogsReceiving, &[&format_bytes(received as usize), &format_bytes(all as usize)]),
            )
        }
        (_, _, Some(first), ..) => (Colour::Text, one(Text::LogsConflict, first)),
        (.., Some(leader), _) if row.last + usual < leader.snapshot_index => {
            (Colour::Text, one(Text::LogsNeedsSnapshot, row.last + 1))
        }
        (.., Some(leader), _) if row.last + usual < leader.last => (Colour::Text, one(Text::LogsBehind, row.last + 1)),
        (.., Some((index, from))) => {
            (Colour::Good, lang.fill(Text::LogsRepaired, &[&index.to_string(), &frame.replica_name(from)]))
        }
        (.., Some(_), _) if !row.is_down() => (Colour::Soft, one(Text::LogsFollows, 0)),
        _ => (Colour::Soft, one(if row.last == 0 { Text::LogsEmpty } else { Text::LogsEnds }, row.last)),
    }
}
