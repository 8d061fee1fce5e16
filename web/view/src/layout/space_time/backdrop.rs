//! The background of the space-time diagram: roles, downtime, running tasks, and each task's class.

use super::axes::{Participant, ParticipantRows, Window};
use super::marks::MessageLine;
use crate::frame::Frame;
use switchyard_api::clock::Time;
use switchyard_api::consensus::Role;
use switchyard_api::ids::{ClassId, Seq, TaskId};
use switchyard_api::trace::{EventKind, Site};
use switchyard_api::view::TaskPhase;

/// The maximum number of bars for running tasks. A window with more has too many events as well,
/// which the diagram announces.
const BARS_MAX: usize = 3_000 + BARS_AHEAD_MAX;
/// The maximum number of bars that start after the window.
const BARS_AHEAD_MAX: usize = 600;

/// The workload class of each task in the part of the trace that has been read.
#[derive(Default)]
pub struct TaskClasses {
    /// The ID of the run and the revision of the trace that was read.
    cache_key: Option<(u32, u64)>,
    /// The sequence number of the first unread event.
    next: Seq,
    pub by_task: Vec<ClassId>,
}

impl TaskClasses {
    /// Reads the new events of the trace. Starts over if the run or its history has changed.
    pub fn update(&mut self, frame: &Frame) {
        let cache_key = Some((frame.run_id, frame.revision));
        if self.cache_key != cache_key {
            *self = Self { cache_key, ..Self::default() };
        }
        for event in frame.session().trace().since(self.next) {
            if let EventKind::TaskArrived { task, class, .. } = event.kind {
                if self.by_task.len() <= task.index() {
                    self.by_task.resize(task.index() + 1, ClassId::default());
                }
                self.by_task[task.index()] = class;
            }
            self.next = Seq(event.seq.0 + 1);
        }
    }
}

/// Returns the intervals of all rows. They reach up to one window length beyond `window`, because
/// time advances before they are recomputed.
pub fn intervals(frame: &Frame, rows: &ParticipantRows, window: Window) -> Vec<Interval> {
    let session = frame.session();
    let from = Time(window.from.0.saturating_sub(window.span.0));
    let to = window.to() + window.span;

    let mut intervals = Vec::new();
    for (row, owner) in rows.participants.iter().enumerate() {
        match *owner {
            Participant::Control(id) => {
                let role_intervals =
                    frame.timeline.term_history().spans_of(id).map(|(span, end)| {
                        let state = span.role.map_or(NodeActivity::Down, |role| {
                            NodeActivity::Role(span.term_ordinal, role)
                        });
                        Interval { row, from: span.from, to: end.unwrap_or(Time::NEVER), state }
                    });
                intervals.extend(
                    role_intervals.filter(|interval| interval.from <= to && interval.to >= from),
                );
            }
            Participant::Worker(id) => {
                let outages = frame.timeline.down_intervals(id).into_iter();
                intervals.extend(outages.map(|(from, to)| Interval {
                    row,
                    from,
                    to: to.unwrap_or(Time::NEVER),
                    state: NodeActivity::Down,
                }));
            }
            Participant::Clients | Participant::Gateway => {}
        }
    }

    let task_spans = session.spans();
    let started_count = task_spans.partition_point(|span| span.start <= to);
    let shown_count = task_spans.partition_point(|span| span.start <= window.to());
    let max_count = intervals.len() + BARS_MAX;
    for span in task_spans[..started_count.min(shown_count + BARS_AHEAD_MAX)].iter().rev() {
        if intervals.len() == max_count {
            break;
        }
        if span.stretch == TaskPhase::Run
            && span.end.is_none_or(|end| end >= window.from)
            && let Some(row) = rows.index_of(Site::Worker(span.node))
        {
            let state = NodeActivity::Run(span.class, span.task);
            intervals.push(Interval {
                row,
                from: span.start,
                to: span.end.unwrap_or(Time::NEVER),
                state,
            });
        }
    }
    intervals
}

/// A time interval in one row of the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    pub row: usize,
    pub from: Time,
    pub to: Time,
    pub state: NodeActivity,
}

/// The state of a row's node during an [`Interval`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NodeActivity {
    /// A control node's term and role.
    Role(u64, Role),
    /// The node was down.
    Down,
    /// A worker ran a task.
    Run(ClassId, TaskId),
}

/// Returns the sender's term at the time that the message `line` was sent. Messages between control
/// nodes are coloured by this term.
pub fn sender_term(intervals: &[Interval], line: &MessageLine) -> Option<u64> {
    let (sender_row, _) = line.rows;
    let (sent, _) = line.times;
    intervals.iter().find_map(|interval| match interval.state {
        NodeActivity::Role(term, _)
            if interval.row == sender_row && interval.from <= sent && sent <= interval.to =>
        {
            Some(term)
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use switchyard_api::clock::Duration;
    use switchyard_api::scenario::{Scenario, Step};

    fn player(scenario: &str) -> Player {
        Player::new(Scenario::parse(scenario).unwrap()).unwrap()
    }

    /// Returns the start and the end of each bar that begins in `window`, the latest first.
    fn bars(frame: &Frame, window: Window) -> Vec<(u64, u64)> {
        let mut intervals = intervals(frame, &ParticipantRows::new(frame, None), window);
        intervals.retain(|it| (window.from..window.to()).contains(&it.from));
        intervals.iter().map(|it| (it.from.0, it.to.0)).collect()
    }

    #[test]
    fn bars_after_the_window_do_not_displace_those_in_it() {
        let mut player = player(
            "{version: 1, until: 8s, nodes: [{count: 4}], workload: [{class: a,
              arrivals: {deterministic: {every: 4ms}}, service: {fixed: 10ms}}]}",
        );
        player.seek(Time::NEVER);
        player.seek(Time(4_000_000));
        let window = Window { from: Time(3_000_000), span: Duration(2_000_000) };
        assert_eq!(bars(&player.frame(), window).len(), 500);
    }

    #[test]
    fn a_task_has_no_bar_during_its_io() {
        let mut player = player(
            "{version: 1, nodes: [{count: 1}], workload: [{class: a,
              tasks: [{name: A, work: 2s, io: {every: 1s, length: 5s}}]}]}",
        );
        player.seek(Time::NEVER);
        let window = Window { from: Time::ZERO, span: Duration(10_000_000) };
        assert_eq!(bars(&player.frame(), window), [(6_000_000, 7_000_000), (0, 1_000_000)]);
    }

    #[test]
    fn the_classes_of_tasks_are_read_again_after_an_undo() {
        let mut player = player(
            "{version: 1, until: 20s, nodes: [{count: 1}], workload: [
              {class: a, tasks: [{work: 1s}]}, {class: b, tasks: [{arrival: 10s, work: 1s}]}]}",
        );
        let mut classes = TaskClasses::default();
        player.seek(Time(5_000_000));
        let submit = r#"{"at": "5s", "submit": {"class": "a", "count": 1, "work": "1s"}}"#;
        player.apply_input(serde_json::from_str::<Step>(submit).unwrap().input).unwrap();
        player.seek(Time(12_000_000));
        classes.update(&player.frame());
        assert_eq!(classes.by_task, [0, 0, 1].map(ClassId));

        player.undo_or_redo(false);
        player.seek(Time(12_000_000));
        classes.update(&player.frame());
        assert_eq!(classes.by_task, [0, 1].map(ClassId));
    }
}
