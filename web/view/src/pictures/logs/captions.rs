//! The caption and the text description of the picture of replicated logs.

use crate::frame::Frame;
use crate::pictures::cluster::log_status::{log_status_note, range_label};
use crate::pictures::cluster::run_logs::{Logs, RECENT_EVENTS_MAX, Row};
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::past::dated_event;
use crate::wording::unfinished_work::unfinished_sentence;
use crate::wording::vocabulary::Vocabulary;
use crate::wording::{describe_disk_faults, describe_violation, invariant_text};
use switchyard_api::clock::Duration;
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{DecisionKind, Index, Role};
use switchyard_api::trace::{Event, EventKind};
use switchyard_api::view::Health;
use switchyard_diagram::svg::Colour;

/// The time for which the caption mentions a crash.
const CRASH_NEWS_AGE: Duration = Duration::from_millis(45);

/// Returns the caption for the stage (the animated picture of the run).
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let world = frame.world();
    let view = &frame.view;
    let logs = Logs::new(frame, &world);
    if let Some(caption) = violation_caption(frame, lang, &logs) {
        return caption;
    }

    let commit =
        logs.rows.iter().map(|row| row.commit_index).fold(view.control_tally.entries, u64::max);
    let counts = [logs.count_complete(commit) as u64, logs.rows.len() as u64, commit]
        .map(|it| it.to_string());
    let with_counts = |text| lang.translate_with(text, &[&counts[0], &counts[1], &counts[2]]);

    let first_note_in = |target_colour: Colour| {
        let notes = logs.rows.iter().map(|row| (row, log_status_note(frame, lang, &logs, row)));
        notes
            .filter(|(_, (colour, _))| *colour == target_colour)
            .map(|(row, (_, note))| {
                lang.translate_with(Text::LogsNodeStatus, &[&row.node.name, &note])
            })
            .next()
    };
    let detail = first_note_in(Colour::Bad)
        .or_else(|| first_note_in(Colour::Good))
        .or_else(|| first_note_in(Colour::Text));

    if view.over {
        let unfinished = world.progress().unfinished;
        let detail = unfinished.map(|unfinished| unfinished_sentence(lang, &unfinished)).or(detail);
        return StageCaption {
            text: with_counts(Text::LogsFinalSummary),
            detail: detail.unwrap_or_default(),
        };
    }

    let summary = event_caption(frame, lang).unwrap_or_else(|| match logs.leader() {
        Some(leader) => lang.translate_with(
            Text::LogsCaptionCommitted,
            &[&leader.node.name, &leader.commit_index.to_string()],
        ),
        None if commit == 0 => lang.translate(Text::LogsCaptionStart).to_owned(),
        None => lang.translate_with(Text::LogsCaptionLeaderless, &[&counts[2]]),
    });
    // A more important event may have taken the first line just before a crash.
    let crash = recent_crash(frame, lang).filter(|crash| *crash != summary);
    StageCaption {
        text: summary,
        detail: first_note_in(Colour::Bad).or(crash).or(detail).unwrap_or_else(|| {
            with_counts(if commit == 0 {
                Text::LogsLeaderOverwritesRule
            } else {
                Text::LogsReplicatedCount
            })
        }),
    }
}

/// Describes each log in a sentence, for a screen reader.
pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let world = frame.world();
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let logs = Logs::new(frame, &world);
    let row = |row: &Row| {
        let [last, durable, commit] =
            [row.last_index, row.durable, row.commit_index].map(|index| index.to_string());
        let note = log_status_note(frame, lang, &logs, row).1;
        lang.translate_with(
            Text::LogsRow,
            &[&row.node.name, role_label(vocabulary, row), &last, &durable, &commit, &note],
        )
    };
    violation_caption(frame, lang, &logs)
        .map(|caption| caption.text)
        .into_iter()
        .chain(logs.rows.iter().map(row))
        .collect()
}

fn violation_caption(frame: &Frame, lang: Lang, logs: &Logs) -> Option<StageCaption> {
    let violation = frame.view.violation?;
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let description = match logs.violation_range {
        Some((first, last)) if logs.has_lost_commits && first < last => {
            let values = [
                frame.replica_name(violation.replica),
                vocabulary.term_label(violation.term),
                range_label(lang, first, last),
            ];
            vocabulary.fill(Text::LogsCaptionLost, &[&values[0], &values[1], &values[2]])
        }
        _ => describe_violation(frame, lang, &violation),
    };
    let property = || {
        lang.translate_with(
            Text::LogsProperty,
            &[lang.translate(invariant_text(violation.invariant))],
        )
    };
    let detail = describe_disk_faults(frame, lang).into_iter().next().unwrap_or_else(property);
    Some(StageCaption {
        text: lang.translate_with(Text::LogsCaptionViolated, &[&description]),
        detail,
    })
}

/// Describes the most important recent event. In a run without a workload little else happens, so
/// the last event stays in the caption.
fn event_caption(frame: &Frame, lang: Lang) -> Option<String> {
    let trace = frame.trace();
    let view = &frame.view;
    // A run without task classes has no workload.
    let is_quiet = view.classes.is_empty();
    let max_age = Duration::from_millis(if is_quiet { 25 } else { 800 });
    let past = || {
        trace
            .until(view.next)
            .rev()
            .take(RECENT_EVENTS_MAX)
            .filter(|event| caption_priority(event) > u8::from(!is_quiet))
    };
    let recent = past().take_while(|event| view.now.since(event.at) <= max_age);
    let event = match recent.min_by_key(|event| u8::MAX - caption_priority(event)) {
        Some(event) => event,
        None if is_quiet => past().next()?,
        None => return None,
    };
    Some(dated_event(frame, lang, event))
}

/// Describes a crash that has just happened.
fn recent_crash(frame: &Frame, lang: Lang) -> Option<String> {
    let trace = frame.trace();
    let view = &frame.view;
    let past = trace.until(view.next).rev().take(RECENT_EVENTS_MAX);
    let mut recent = past.take_while(|event| view.now.since(event.at) <= CRASH_NEWS_AGE);
    let crash = recent.find(|event| matches!(event.kind, EventKind::ReplicaCrashed { .. }))?;
    Some(dated_event(frame, lang, crash))
}

/// Returns the importance of `event` for the caption: 0 if it does not concern logs, 1 if a
/// workload causes it constantly, and more for rarer events.
fn caption_priority(event: &Event) -> u8 {
    match &event.kind {
        EventKind::Disk(_)
        | EventKind::DiskLies { .. }
        | EventKind::DiskForgot { .. }
        | EventKind::DiskChanged { .. } => 4,
        EventKind::ReplicaCrashed { .. }
        | EventKind::ReplicaRestarted
        | EventKind::NetworkCut { .. }
        | EventKind::NetworkHealed => 2,
        EventKind::Consensus { note: raft_decision } => match **raft_decision {
            Why::SnapshotInstalled { .. } => 4,
            Why::CommitHeldBack { .. } | Why::CommitAdvanced { from: Index::ZERO, .. } => 3,
            Why::SnapshotSent { .. } | Why::AppendAccepted { cut_after: Some(_), .. } => 3,
            Why::BecameLeader { .. } | Why::LogCompacted { .. } => 2,
            Why::AppendRejected { .. }
            | Why::CommitAdvanced { .. }
            | Why::BecameCandidate { .. } => 1,
            _ => 0,
        },
        // A milestone is the protocol-independent meaning of a decision.
        other => match other.milestone() {
            Some(DecisionKind::Became(Role::Leader, _)) => 2,
            _ => 0,
        },
    }
}

fn role_label(vocabulary: Vocabulary, row: &Row) -> &'static str {
    match row.node.health {
        Health::Crashed => vocabulary.lang.translate(Text::Crashed),
        Health::Paused => vocabulary.lang.translate(Text::Paused),
        _ => vocabulary.role_label(row.node),
    }
}
