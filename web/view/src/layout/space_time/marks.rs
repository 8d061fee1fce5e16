//! The contents of the space-time diagram in a time range: messages between rows, and events on
//! each row. A row is the horizontal time line of one participant, such as a node.

use super::axes::{ParticipantRows, Window};
use switchyard_api::clock::Time;
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::ids::{Seq, TaskId};
use switchyard_api::trace::{Event, EventKind, MessageKind, Trace};

/// The maximum number of events read for one diagram. The latest events of the window are used.
const EVENTS_MAX: u64 = 6_000;
/// The number of events before the window that are searched for messages still in flight.
const LOOK_BACK: u64 = 600;

/// A message, drawn as a slanted line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageLine {
    /// The event that sent the message.
    pub sent: Seq,
    /// The event that delivered or dropped the message, if known.
    pub end: Option<Seq>,
    /// The times of sending and of arrival.
    pub times: (Time, Time),
    /// The rows of the sender and of the receiver.
    pub rows: (usize, usize),
    /// The kind of message.
    pub kind: MessageKind,
    /// The task that the message concerns.
    pub task: Option<TaskId>,
    /// Whether the message was dropped.
    pub lost: bool,
}

/// The visual emphasis of an event on a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventEmphasis {
    /// A message endpoint or a minor step.
    Light,
    /// An ordinary decision or action.
    Plain,
    /// A node became the leader.
    Elected,
    /// A fault or a safety violation.
    Fault,
    /// A recovery from a fault.
    Recovery,
}

/// An event on a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EventDot {
    /// The event's sequence number.
    pub seq: Seq,
    /// The event's time.
    pub at: Time,
    /// The index of the event's row.
    pub row: usize,
    /// The event's visual emphasis.
    pub emphasis: EventEmphasis,
    /// The task that the event concerns.
    pub task: Option<TaskId>,
}

/// All messages and events of one diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DiagramContents {
    /// The messages.
    pub lines: Vec<MessageLine>,
    /// The events.
    pub dots: Vec<EventDot>,
    /// The half-open range of the sequence numbers of the events shown.
    pub range: (Seq, Seq),
    /// Whether the window contains more events than are shown.
    pub is_truncated: bool,
}

impl DiagramContents {
    /// Collects the messages and events of `trace` that fall in `window`.
    pub fn from_trace(trace: &Trace, window: &Window, rows: &ParticipantRows) -> Self {
        let end = trace.first_seq_at_or_after(window.to() + switchyard_api::clock::Duration(1));
        let begin = trace.first_seq_at_or_after(window.from);
        let first = Seq(begin.0.max(end.0.saturating_sub(EVENTS_MAX)));
        let mut contents =
            Self { range: (first, end), is_truncated: first > begin, ..Self::default() };

        // Add each message once: at its delivery or drop if that is in the window, and otherwise at
        // its send event.
        let base = first.0.saturating_sub(LOOK_BACK);
        let mut ended = vec![false; (end.0 - base) as usize];
        for event in trace.since(first).take((end.0 - first.0) as usize) {
            let Some(row) = rows.index_of(event.site) else { continue };
            if let EventKind::MessageDelivered { message, .. }
            | EventKind::MessageDropped { message, .. } = event.kind
            {
                if let Some(has_ended) =
                    message.0.checked_sub(base).and_then(|offset| ended.get_mut(offset as usize))
                {
                    *has_ended = true;
                }
                contents
                    .lines
                    .extend(trace.get(message).and_then(|sent| line(sent, Some(event), rows)));
            } else if let Some(emphasis) = emphasis_of(&event.kind) {
                contents.dots.push(EventDot {
                    seq: event.seq,
                    at: event.at,
                    row,
                    emphasis,
                    task: event.kind.task(),
                });
            }
        }

        let from = Seq(base.max(trace.first_seq().0));
        for sent in trace.since(from).take(end.0.saturating_sub(from.0) as usize) {
            let is_in_flight = !ended[(sent.seq.0 - base) as usize];
            if let Some(line) =
                line(sent, None, rows).filter(|line| is_in_flight && line.times.1 >= window.from)
            {
                // Skip messages that were both sent and received before the events shown.
                let has_arrived = trace.get(Seq(end.0)).is_some_and(|next| next.at > line.times.1);
                if sent.seq >= first || !has_arrived {
                    contents.lines.push(line);
                }
            }
        }
        contents
    }
}

fn line(sent: &Event, end: Option<&Event>, rows: &ParticipantRows) -> Option<MessageLine> {
    let EventKind::MessageSent { to, due, what: kind, task } = sent.kind else { return None };
    let lost = end.is_some_and(|end| matches!(end.kind, EventKind::MessageDropped { .. }));
    Some(MessageLine {
        sent: sent.seq,
        end: end.map(|end| end.seq),
        times: (sent.at, end.map_or(due, |end| end.at)),
        rows: (rows.index_of(sent.site)?, rows.index_of(to)?),
        kind,
        task,
        lost,
    })
}

/// Returns the emphasis of an event, or `None` for message events, which are drawn as lines.
fn emphasis_of(kind: &EventKind) -> Option<EventEmphasis> {
    Some(match kind {
        EventKind::MessageSent { .. }
        | EventKind::MessageDelivered { .. }
        | EventKind::MessageDropped { .. } => {
            return None;
        }
        // `Broken` reports a violated invariant.
        EventKind::NodeCrashed { .. }
        | EventKind::ReplicaCrashed { .. }
        | EventKind::NodePaused { .. }
        | EventKind::ReplicaPaused
        | EventKind::NetworkCut { .. }
        | EventKind::NodeDown { .. }
        | EventKind::Broken { .. } => EventEmphasis::Fault,
        EventKind::NodeRestarted { .. }
        | EventKind::ReplicaRestarted
        | EventKind::NodeResumed { .. }
        | EventKind::ReplicaResumed
        | EventKind::NetworkHealed
        | EventKind::NodeUp { .. } => EventEmphasis::Recovery,
        // A milestone is the protocol-independent meaning of a replica's decision.
        EventKind::Consensus { .. } | EventKind::Protocol { .. } => match kind.milestone() {
            Some(DecisionKind::Became(Role::Leader, _)) => EventEmphasis::Elected,
            Some(
                DecisionKind::Became(Role::Candidate | Role::PreCandidate, _)
                | DecisionKind::Voted { .. },
            ) => EventEmphasis::Plain,
            _ => EventEmphasis::Light,
        },
        EventKind::TaskQueued { .. } | EventKind::TaskSubmitted { .. } => EventEmphasis::Light,
        _ => EventEmphasis::Plain,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use std::collections::BTreeSet;
    use switchyard_api::builtin;
    use switchyard_api::clock::Duration;

    fn diagram_contents(
        key: &str,
        from: u64,
        span: u64,
        simulated_until: u64,
    ) -> (DiagramContents, Player) {
        let mut player = Player::new(builtin::scenario(key).unwrap()).unwrap();
        player.seek(Time(simulated_until));
        let frame = player.frame();
        let window = Window { from: Time(from), span: Duration(span) };
        let contents = DiagramContents::from_trace(
            frame.session().trace(),
            &window,
            &ParticipantRows::new(&frame, None),
        );
        (contents, player)
    }

    #[test]
    fn every_message_is_one_line_and_every_other_event_one_dot() {
        let (contents, player) = diagram_contents("playground", 8_000_000, 1_000_000, 12_000_000);
        let session = player.session().borrow();
        let sent: Vec<_> = contents.lines.iter().map(|line| line.sent).collect();
        assert_eq!(sent.iter().collect::<BTreeSet<_>>().len(), sent.len());

        let within = |event: &&Event| event.at >= Time(8_000_000) && event.at <= Time(9_000_000);
        let is_message = |event: &&Event| {
            matches!(
                event.kind,
                EventKind::MessageSent { .. }
                    | EventKind::MessageDelivered { .. }
                    | EventKind::MessageDropped { .. }
            )
        };
        let others =
            session.trace().iter().filter(within).filter(|event| !is_message(event)).count();
        assert_eq!(contents.dots.len(), others);

        for event in session.trace().iter().filter(within).filter(is_message) {
            let message = match event.kind {
                EventKind::MessageDelivered { message, .. }
                | EventKind::MessageDropped { message, .. } => message,
                _ => event.seq,
            };
            assert!(sent.contains(&message), "{message}");
        }
        assert!(
            contents
                .lines
                .iter()
                .all(|line| line.times.1 >= line.times.0 && line.rows.0 != line.rows.1)
        );
    }

    #[test]
    fn in_flight_messages_end_when_due_and_lost_ones_are_marked() {
        let (contents, _) = diagram_contents("playground", 5_000_000, 1_000_000, 5_500_000);
        assert!(
            contents.lines.iter().any(|line| line.end.is_none() && line.times.1 > Time(5_500_000))
        );
        assert!(
            contents.lines.iter().all(|line| line.end.is_some() || line.times.1 > Time(5_500_000))
        );
        let (contents, _) = diagram_contents("partition", 6_000_000, 2_000_000, 9_000_000);
        assert!(contents.lines.iter().any(|line| line.lost));
    }

    #[test]
    fn overfull_window_shows_the_latest_events() {
        let (contents, _) = diagram_contents("playground", 0, 60_000_000, 40_000_000);
        assert!(contents.is_truncated);
        assert!(contents.dots.len() as u64 <= EVENTS_MAX);
        assert!(!contents.dots.is_empty());
    }
}
