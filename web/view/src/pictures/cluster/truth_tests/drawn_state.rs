//! Compares the drawn logs, terms, commit indexes and backlog with the simulation.

use super::Check;
use crate::frame::Frame;
use std::collections::BTreeSet;
use switchyard_api::consensus::{Index, Term};
use switchyard_api::ids::TaskId;
use switchyard_api::trace::{EventKind, MessageKind, Site};
use switchyard_api::view::{ControlView, EntryKind, EntryView};
use switchyard_api::world::ReplicaLog;
use switchyard_diagram::svg::{Colour, Element};

/// The indexes of a column, and the x of its middle.
#[derive(Clone, Copy, Debug)]
struct Column {
    first: u64,
    last: u64,
    x: f64,
}

pub(super) fn check(picture: &Element, frame: &Frame) -> Check {
    let headings = children(find(picture, "log-indexes")[0], "text").skip(1);
    let read_column = |heading: &Element| {
        let (first, last) = parse_range(&heading.text);
        Column { first, last, x: number(heading, "x") }
    };
    let columns: Vec<Column> = headings.map(read_column).collect();
    ensure!(columns.windows(2).all(|it| it[0].last + 1 == it[1].first), "gaps in {columns:?}");
    let newest =
        frame.view.control.iter().map(|node| node.replica.last_index.0.max(1)).max().unwrap();
    ensure!(
        columns.iter().any(|it| (it.first, it.last) == (newest, newest)),
        "entry {newest} has none of {columns:?}"
    );
    let rows = find(picture, "log-row");
    let left_out: String = children(find(picture, "log-rows")[0], "text").map(text).collect();
    for node in &frame.view.control {
        let is_named = |names: &str| names.split(' ').any(|name| name == node.name);
        check_term(picture, frame, node)?;
        let Some(row) = rows.iter().find(|row| is_named(row.attribute("data-nodes").unwrap()))
        else {
            ensure!(is_named(&left_out), "{} has no row", node.name);
            continue;
        };
        check_row(row, &columns, frame, node).map_err(|error| format!("{}: {error}", node.name))?;
    }
    check_commit_line(picture, &columns, frame)?;
    check_backlog(find(picture, "backlog")[0], frame)
}

fn check_term(picture: &Element, frame: &Frame, node: &ControlView) -> Check {
    let disc = find(picture, &format!("control-{}", node.name))[0];
    let term = frame.view.protocol.unwrap().numbering.label(node.replica.current_term);
    // Small discs have room only for the name.
    let Some(line) = children(disc, "text").nth(1) else {
        ensure!(frame.view.control.len() > 5, "{} shows no term", node.name);
        return Ok(());
    };
    ensure!(line.text.rsplit(' ').next() == Some(&term), "{:?} for term {term}", line.text);
    Ok(())
}

fn check_row(row: &Element, columns: &[Column], frame: &Frame, node: &ControlView) -> Check {
    let world = frame.world();
    let log = world.replica_log(node.id).unwrap();
    let cells = find(row, "log-cell");
    ensure!(cells.len() == columns.len(), "{} cells under {columns:?}", cells.len());
    for (cell, column) in cells.iter().zip(columns) {
        check_cell(cell, *column, frame, node, &log)
            .map_err(|error| format!("{:?} in {column:?}: {error}", text(cell)))?;
    }

    let leader = frame.leader();
    let Some(peer) = leader.and_then(|it| it.replica.peers.iter().find(|peer| peer.id == node.id))
    else {
        return Ok(());
    };
    let is_shared = row.attribute("data-nodes") != Some(&node.name);
    for (position, (shape, Index(index))) in
        [("circle", peer.match_index), ("path", peer.next_index)].into_iter().enumerate()
    {
        if !is_shared {
            for (cell, column) in cells.iter().zip(columns) {
                let is_marked = children(cell, shape).next().is_some();
                ensure!(
                    !is_marked || (column.first..=column.last).contains(&index),
                    "the mark for {index} is in {column:?}"
                );
            }
        }
        for progress in find(row, "log-progress") {
            let (min, max) = parse_range(&progress.children[position].text);
            ensure!((min..=max).contains(&index), "{min} to {max} for {index}");
        }
    }
    Ok(())
}

fn check_cell(
    cell: &Element,
    column: Column,
    frame: &Frame,
    node: &ControlView,
    log: &ReplicaLog,
) -> Check {
    let replica = &node.replica;
    let shape = &cell.children[0];
    let label = text(cell);
    let first = column.first.max(replica.first_index.0);
    let last = column.last.min(replica.last_index.0);
    ensure!(
        (number(shape, "x") + number(shape, "width") / 2.0 - column.x).abs() < 6.0,
        "it is elsewhere"
    );
    ensure!(label.is_empty() == (column.first > last), "the log ends at {last}");

    let entry = if first <= last { log.entry(Index(last)) } else { None };
    let Some(entry) = entry else {
        let expected = if first > last { "snapshot" } else { "hole" };
        ensure!(
            label.is_empty() || label == expected || column.first < column.last,
            "expected a {expected}"
        );
        return Ok(());
    };

    // Multi-Paxos may have accepted the entry again in a later ballot.
    let accepted = replica.log_terms.iter().rev().nth((replica.last_index.0 - last) as usize);
    let term: Term = accepted.copied().unwrap_or(entry.term);
    let numbering = frame.view.protocol.unwrap().numbering;
    let colour = Colour::for_term(numbering.ordinal(term)).variable();
    ensure!(shape.attribute("fill") == Some(colour), "it lacks the colour of {term:?}");

    let is_single = column.first == column.last;
    let is_chosen = node.details.as_ref().is_some_and(|it| it.chosen.contains(&entry.index));
    let is_committed = entry.index <= replica.commit_index || is_single && is_chosen;
    ensure!(
        shape.attribute("stroke-dasharray").is_none() == is_committed,
        "the commit index is {}",
        replica.commit_index
    );

    let term = numbering.label(term);
    if !is_single {
        let count = last + 1 - first;
        let is_counted = label == format!("{count} more") || label.ends_with(&format!("+{count}"));
        ensure!(
            is_counted || label.rsplit([' ', '–']).next() == Some(&term),
            "{count} entries up to term {term}"
        );
    } else if let Some(expected) = expected_label(frame, &entry) {
        let is_drawn = |it: &String| label == *it || label == format!("{term}{it}");
        let short = frame.task_name(entry.task.unwrap());
        ensure!(
            is_drawn(&expected) || number(shape, "width") < 80.0 && is_drawn(&short),
            "expected {expected}"
        );
    }
    Ok(())
}

fn expected_label(frame: &Frame, entry: &EntryView) -> Option<String> {
    let task = frame.task_name(entry.task?);
    match entry.what {
        EntryKind::Submit => Some(format!("submit {task}")),
        EntryKind::Assign => Some(format!("{task} to {}", frame.node_name(entry.node?))),
        EntryKind::Finish => Some(format!("{task} done")),
        _ => None,
    }
}

/// Returns the number on the commit line.
pub(super) fn commit_line(picture: &Element) -> u64 {
    text(find(picture, "commit-index")[0]).rsplit(' ').next().unwrap().parse().unwrap()
}

/// Returns the name and the term of each node that is drawn as a leader, and whether it is stale.
pub(super) fn leaders(picture: &Element, frame: &Frame) -> Vec<(String, Term, bool)> {
    let mut leaders = Vec::new();
    for node in &frame.view.control {
        let role = find(picture, &format!("control-{}", node.name))[0].attribute("data-role");
        if let Some(rest) = role.unwrap().strip_prefix("leader") {
            leaders.push((node.name.clone(), node.replica.current_term, rest == " stale"));
        }
    }
    leaders
}

/// Returns the label of each cell in the row of `name`, and whether it is struck out.
pub(super) fn row_labels(picture: &Element, name: &str) -> Vec<(String, bool)> {
    let mut rows = find(picture, "log-row").into_iter();
    let row = rows.find(|row| row.attribute("data-nodes") == Some(name)).unwrap();
    let cells = find(row, "log-cell").into_iter();
    cells.map(|cell| (text(cell), children(cell, "line").next().is_some())).collect()
}

fn check_commit_line(picture: &Element, columns: &[Column], frame: &Frame) -> Check {
    let commit = commit_line(picture);
    let known = frame.view.control.iter().map(|node| node.replica.commit_index.0).max().unwrap();
    ensure!(known <= commit, "the line is at {commit}, but {known} is committed");
    let applied = frame.view.control_tally.entries;
    ensure!(commit <= applied.max(known), "the line is at {commit}, beyond any commit");

    let group = find(picture, "commit-index")[0];
    let x = number(&group.children[0], "x1");
    let is_on_its_side =
        |it: &Column| (it.last > commit || it.x < x) && (it.first <= commit || it.x > x);
    ensure!(
        columns.iter().all(is_on_its_side),
        "the line for {commit} is at {x} among {columns:?}"
    );
    Ok(())
}

fn check_backlog(group: &Element, frame: &Frame) -> Check {
    let held: Vec<String> =
        unacknowledged_tasks(frame).into_iter().map(|task| frame.task_name(task)).collect();
    let drawn: Vec<String> = find(group, "backlog-task").into_iter().map(text).collect();
    ensure!(held.starts_with(&drawn), "the backlog {held:?} is drawn as {drawn:?}");
    let mut counted = drawn.len();
    for label in children(group, "text") {
        match label.text.parse::<usize>() {
            Ok(more) if label.text.starts_with('+') => counted += more,
            Ok(total) => {
                ensure!(total == held.len(), "the backlog {held:?} is counted as {total}");
            }
            Err(_) => {}
        }
    }
    ensure!(counted == held.len(), "{counted} tasks stand for the backlog {held:?}");
    Ok(())
}

/// Returns the tasks that, by the trace, have reached the gateway while no acknowledgement has.
fn unacknowledged_tasks(frame: &Frame) -> BTreeSet<TaskId> {
    let trace = frame.trace();
    let mut tasks = BTreeSet::new();
    for event in trace.until(frame.view.next).filter(|event| event.site == Site::Gateway) {
        if let EventKind::MessageDelivered { message, what } = event.kind
            && let EventKind::MessageSent { task: Some(task), .. } =
                trace.get(message).unwrap().kind
        {
            match what {
                MessageKind::Submit => tasks.insert(task),
                MessageKind::Ack => tasks.remove(&task),
                _ => false,
            };
        }
    }
    tasks
}

/// Returns the elements under `root` that have this `test_id`, without entering rows of logs.
fn find<'a>(root: &'a Element, test_id: &str) -> Vec<&'a Element> {
    let mut found = Vec::new();
    for group in children(root, "g") {
        if group.attribute("data-testid") == Some(test_id) {
            found.push(group);
        } else if group.attribute("data-testid") != Some("log-row") {
            found.extend(find(group, test_id));
        }
    }
    found
}

fn children<'a>(parent: &'a Element, name: &'a str) -> impl Iterator<Item = &'a Element> {
    parent.children.iter().filter(move |child| child.name == name)
}

fn text(element: &Element) -> String {
    element.text.clone() + &element.children.iter().map(text).collect::<String>()
}

fn number(element: &Element, attribute: &str) -> f64 {
    element.attribute(attribute).unwrap().parse().unwrap()
}

fn parse_range(text: &str) -> (u64, u64) {
    let (first, last) = text.split_once('–').unwrap_or((text, text));
    (first.parse().unwrap(), last.parse().unwrap())
}
