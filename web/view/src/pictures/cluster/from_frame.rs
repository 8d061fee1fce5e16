//! Fills a [`ClusterState`] from a frame of a run. This happens in every animation frame, so only a
//! bounded part of the run is read.

use super::log_status::log_status_note;
use super::naming::is_reply;
use super::run_logs::{Logs, Row};
use super::state::{ClusterState, Countdown, DiskMark, Entry, IndexRange, Message, Node, Priority};
use crate::frame::Frame;
use crate::layout::log::{accepted_term, is_committed};
use crate::pictures::{Canvas, ClickAction};
use crate::quorum::{reaches_majority, uses_lease_election};
use crate::text::{Lang, Text};
use crate::wording::entry::{entry_label, is_given};
use crate::wording::message::{describe_message, message_label};
use crate::wording::vocabulary::{Vocabulary, format_datum};
use crate::wording::{message_name, site_name};
use switchyard_api::clock::Time;
use switchyard_api::consensus::Role;
use switchyard_api::ids::TaskId;
use switchyard_api::trace::Site;
use switchyard_api::view::{ControlView, EntryKind, EntryView, Health, MessageView, View};
use switchyard_diagram::svg::Colour;

/// The maximum number of entries of one log that are searched for a task.
const SEARCHED_MAX: usize = 128;
/// The maximum number of corrupt entries that are marked in one log.
const CORRUPT_MAX: usize = 4;

/// Returns the nodes and cuts of `frame`, without logs and messages.
pub fn ring(frame: &Frame, lang: Lang) -> ClusterState {
    let view = &frame.view;
    let vocabulary = Vocabulary::from_view(view, lang);
    let nodes = view.control.iter().map(|control| node(frame, vocabulary, control)).collect();
    let mut state = ClusterState::new(vocabulary, nodes);

    for cut in &view.cuts {
        if let (Site::Control(from), Site::Control(to)) = *cut {
            state.cuts.push((from, to));
        }
    }
    state.can_heal = !view.cuts.is_empty();
    state.followed_name = frame.followed_task.map(|task| frame.task_name(task)).unwrap_or_default();
    // Only Raft needs no `details`.
    state.is_raft = view.control.iter().all(|node| node.details.is_none());
    let mistake = view.protocol.and_then(|protocol| protocol.mistake);
    state.commits_only_own_term = state.is_raft && mistake != Some("commit_old_term");
    state.elects_by_lease = uses_lease_election(view);
    state
}

/// Adds the logs to `state`, with their conflicts and a sentence about each if `has_notes` is set.
pub fn add_logs(state: &mut ClusterState, canvas: &Canvas, has_notes: bool) {
    let (frame, lang) = (canvas.frame, canvas.lang);
    let world = frame.world();
    let logs = Logs::new(frame, &world);

    // A node forgets its commit index in a crash, and a new leader has yet to learn the old one.
    state.commit_index = frame.view.control_tally.entries;
    state.violation = logs.violation_range;
    state.has_lost_commits = logs.has_lost_commits;
    state.has_short_entries = frame.view.classes.is_empty() && frame.view.services.is_empty();
    state.followed_index =
        frame.followed_task.and_then(|task| newest_index_of(&logs, task, frame.follows_scenario));
    state.pinned_index = match canvas.interaction.selected {
        Some(ClickAction::Task(task)) => {
            newest_index_of(&logs, task, false).or(state.followed_index)
        }
        _ => state.followed_index,
    };
    for (node, row) in state.nodes.iter_mut().zip(&logs.rows) {
        node.disk_marks = disk_marks(row);
        if state.violation.is_some() {
            // The mark would hide the entries that have replaced the lost ones.
            node.disk_marks.retain(|(_, mark)| *mark != DiskMark::Cached);
        }
        if has_notes {
            node.log_note = Some(log_status_note(frame, lang, &logs, row));
        }
    }

    // The logs are read index by index, and mostly agree, so that an entry is worded once.
    let vocabulary = state.vocabulary;
    let mut previous: Option<(EntryView, Entry)> = None;
    let mut entry_at = |position: usize, index: u64| {
        let row = &logs.rows[position];
        let view = row.entry(index)?;
        previous.take_if(|(other, _)| *other != view);
        let (_, shared) =
            previous.get_or_insert_with(|| (view, entry(frame, vocabulary, row, &view)));
        Some(Entry {
            term: accepted_term(row.node, index).or_else(|| row.term(index)).unwrap_or_default(),
            is_committed: is_committed(row.node, index),
            conflicts: has_notes && row.first_conflict.is_some_and(|first| index >= first),
            ..shared.clone()
        })
    };
    state.read_logs(&|position, index| logs.rows[position].term(index), &mut entry_at);
}

pub fn message(canvas: &Canvas, message: &MessageView, priority: Priority) -> Message {
    let (frame, lang) = (canvas.frame, canvas.lang);
    let stands_still = canvas.interaction.reduced_motion || message.due == Time::NEVER;
    let fields = frame.world().message_fields(message.id);
    Message {
        id: message.id,
        from: message.from,
        to: message.to,
        end_names: [message.from, message.to].map(|site| site_name(frame, lang, site)),
        // Messages that stand still in opposite directions must not hide each other.
        progress: if stands_still {
            0.4
        } else {
            super::progress(message.sent, message.due, frame.view.now)
        },
        kind: message_name(lang, message.what),
        label: message_label(frame, lang, message),
        description: describe_message(frame, lang, message),
        fields: fields.iter().map(|(name, it)| (*name, format_datum(frame, lang, it))).collect(),
        priority,
        is_reply: is_reply(message.what),
        granted: message.granted,
        lost: message.lost,
    }
}

fn node(frame: &Frame, vocabulary: Vocabulary, control: &ControlView) -> Node {
    let view = &frame.view;
    let (name, replica) = (control.name.clone(), control.replica.clone());
    let leads = replica.role == Role::Leader;
    // Of two leaders of one term, neither is the older.
    let rival = rival_of(view, control);
    let is_stale = control.stale && rival.is_none();
    let mut node = Node::new(vocabulary, name, replica, control.details.as_ref(), is_stale);
    node.remark = rival.map(|rival| {
        (Colour::Bad, vocabulary.lang.translate_with(Text::RingSameTermAs, &[&rival.name]))
    });
    node.health = control.health;
    node.has_lease = control.lease.is_some();
    node.lacks_majority = leads && !reaches_majority(view, control) && !uses_lease_election(view);
    node.disk_full = control.disk_full;
    node.repairing = control.repairing;
    node.differs = frame.branch_differences.control.contains(&control.id);

    let election = if leads { None } else { control.election };
    if let Some(timer) = control.lease.or(election)
        && timer.due != Time::NEVER
        && !node.is_down()
    {
        let [left, total] = [view.now, timer.set].map(|from| timer.due.since(from));
        node.timer = Some(Countdown { left, total });
    }
    node
}

/// Returns another leader of the term that `control` leads, if that is the latest term of a Raft
/// cluster. Only a broken rule allows one.
fn rival_of<'a>(view: &'a View, control: &ControlView) -> Option<&'a ControlView> {
    let term = control.replica.current_term;
    let is_latest = view.control.iter().all(|node| node.replica.current_term <= term);
    let leads_term = |node: &ControlView| {
        node.replica.role == Role::Leader
            && node.replica.current_term == term
            && node.health != Health::Crashed
    };
    if !is_latest || control.details.is_some() || !leads_term(control) {
        return None;
    }
    view.control.iter().find(|node| node.id != control.id && leads_term(node))
}

/// Returns the part of an entry that is the same in all logs that have it.
fn entry(frame: &Frame, vocabulary: Vocabulary, row: &Row, view: &EntryView) -> Entry {
    if is_given(frame, view) {
        let label = vocabulary.term_label(view.term);
        return Entry {
            index: view.index.0,
            short_label: label.clone(),
            label,
            ..Entry::default()
        };
    }

    let label = entry_label(frame, vocabulary.lang, view);
    let is_noop = view.what == EntryKind::Noop;
    let short_label = match (view.task, view.container, view.letter) {
        (Some(task), ..) => frame.task_name(task),
        (_, Some(container), _) => frame.container_name(container),
        (.., Some(character)) => character.to_string(),
        _ if is_noop => vocabulary.fill(Text::RingTerm, &[&vocabulary.term_label(view.term)]),
        _ => label.clone(),
    };
    let subject = (view.task.map(ClickAction::Task))
        .or(view.container.map(ClickAction::Container))
        .or(view.service.map(ClickAction::Service))
        .or(view.node.map(ClickAction::Worker));

    Entry {
        index: view.index.0,
        label,
        short_label,
        is_noop,
        is_ignored: is_repeat(row, view),
        is_followed: view.task.is_some() && view.task == frame.followed_task,
        subject,
        ..Entry::default()
    }
}

/// Returns whether `entry` records a submission or a report that its sender has retried, and that
/// the log has already.
fn is_repeat(row: &Row, entry: &EntryView) -> bool {
    if !matches!(entry.what, EntryKind::Submit | EntryKind::Finish) {
        return false;
    }

    let mut has_twin = false;
    let mut assignments = 0;
    let earlier = (1..entry.index.0).rev().take(SEARCHED_MAX).filter_map(|index| row.entry(index));
    for other in earlier.filter(|other| other.task == entry.task) {
        has_twin |= (other.what, other.node) == (entry.what, entry.node);
        assignments += usize::from(other.what == EntryKind::Assign);
    }
    // The reports of a task that was assigned again may be about different attempts.
    has_twin && (entry.what == EntryKind::Submit || assignments <= 1)
}

/// Returns the index of the newest entry about `task`: in the leader's log, or else in any other.
/// With `is_submission`, only an entry that submits the task counts.
fn newest_index_of(logs: &Logs, task: TaskId, is_submission: bool) -> Option<u64> {
    let is_wanted = |entry: EntryView| {
        entry.task == Some(task) && (!is_submission || entry.what == EntryKind::Submit)
    };
    logs.leader().into_iter().chain(&logs.rows).find_map(|row| {
        let mut newest = (1..=row.last_index).rev().take(SEARCHED_MAX);
        newest.find(|index| row.entry(*index).is_some_and(is_wanted))
    })
}

fn disk_marks(row: &Row) -> Vec<(IndexRange, DiskMark)> {
    let mut marks = Vec::new();
    for index in row.node.disk_corrupted.iter().take(CORRUPT_MAX) {
        marks.push(((index.0, index.0), DiskMark::Corrupt));
    }
    if let Some((index, _)) = row.repaired {
        marks.push(((index, index), DiskMark::Repaired));
    }
    if row.durable < row.reported_durable {
        marks.push(((row.durable + 1, row.reported_durable), DiskMark::Cached));
    }
    if row.last_index < row.reported_before_loss {
        marks.push(((row.last_index + 1, row.reported_before_loss), DiskMark::Lost));
    }
    marks
}
