//! The causal past and future of one event: the events that can have caused it, and those that it
//! can have caused.
//!
//! The events at one site (a node or the client) are totally ordered, so there the past is
//! everything up to one event and the future is everything from one event on. A cone is therefore
//! two events per site, found by one pass in each direction. A lost message reaches no site: the
//! loss is in the future of the send event and causes nothing.

use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_base::ids::Seq;
use switchyard_trace::trace::{Event, EventKind, Site, Trace};

/// The causal past and future of one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cone {
    /// The event whose past and future the cone describes.
    pub of: Seq,
    /// The last event in the causal past, for each site that has one.
    pub past: BTreeMap<Site, Seq>,
    /// The first event in the causal future, for each site that has one.
    pub future: BTreeMap<Site, Seq>,
}

impl Cone {
    /// Returns whether `event` is in the causal past of the cone's event.
    pub fn past_contains(&self, event: &Event) -> bool {
        !is_loss(&event.kind) && self.past.get(&event.site).is_some_and(|last| event.seq <= *last)
    }

    /// Returns whether `event` is in the causal future of the cone's event.
    pub fn future_contains(&self, event: &Event, trace: &Trace) -> bool {
        if is_loss(&event.kind)
            && let Some(sent) = send_seq(&event.kind).and_then(|sent| trace.get(sent))
        {
            return sent.seq == self.of || self.future_contains(sent, trace);
        }
        self.future.get(&event.site).is_some_and(|first| event.seq >= *first)
    }
}

/// Returns the cone of the event `target`, restricted to the events in `window`. Returns `None` if
/// `target` is outside `window` or no longer retained. Takes one pass over the window.
pub fn cone(trace: &Trace, target: Seq, window: Range<Seq>) -> Option<Cone> {
    let first = window.start.max(trace.first_seq());
    let event = trace.get(target).filter(|event| event.seq >= first && event.seq < window.end)?;
    let count = (window.end.0 - first.0) as usize;
    let index_of = |seq: Seq| {
        seq.0.checked_sub(first.0).map(|index| index as usize).filter(|index| *index < count)
    };
    let mut marked = vec![false; count];

    let mut past = BTreeMap::new();
    let mark_causes = |event: &Event, marked: &mut [bool]| {
        for earlier in
            [event.cause, send_seq(&event.kind)].into_iter().flatten().filter_map(index_of)
        {
            marked[earlier] = true;
        }
    };
    mark_causes(event, &mut marked);
    if !is_loss(&event.kind) {
        past.insert(event.site, target);
    }
    for earlier in trace.since(first).take((target.0 - first.0) as usize).rev() {
        let is_in_past =
            marked[(earlier.seq.0 - first.0) as usize] || past.contains_key(&earlier.site);
        if is_in_past && !is_loss(&earlier.kind) {
            past.entry(earlier.site).or_insert(earlier.seq);
            mark_causes(earlier, &mut marked);
        }
    }

    let mut future = BTreeMap::new();
    marked.fill(false);
    marked[(target.0 - first.0) as usize] = true;
    if !is_loss(&event.kind) {
        future.insert(event.site, target);
        let later = trace.since(Seq(target.0 + 1)).take((window.end.0 - target.0 - 1) as usize);
        for later in later.filter(|later| !is_loss(&later.kind)) {
            let causes = [later.cause, send_seq(&later.kind)];
            let has_marked_cause =
                causes.into_iter().flatten().filter_map(index_of).any(|cause| marked[cause]);
            if has_marked_cause || future.contains_key(&later.site) {
                future.entry(later.site).or_insert(later.seq);
                marked[(later.seq.0 - first.0) as usize] = true;
            }
        }
    }
    Some(Cone { of: target, past, future })
}

/// Returns the sequence number of the send event, if `kind` is the delivery or loss of a message.
pub(super) fn send_seq(kind: &EventKind) -> Option<Seq> {
    match *kind {
        EventKind::MessageDelivered { message, .. } | EventKind::MessageDropped { message, .. } => {
            Some(message)
        }
        _ => None,
    }
}

fn is_loss(kind: &EventKind) -> bool {
    matches!(kind, EventKind::MessageDropped { .. })
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::clock::Time;
    use switchyard_base::ids::{NodeId, TaskId};
    use switchyard_trace::trace::{DropReason, MessageKind, Sink as _};

    /// Builds a trace from `(site, action)` pairs. Actions are `.` (a local event), `>n` (send to
    /// site n), `<k` (deliver the message sent by event k) and `xk` (lose that message).
    fn trace(steps: &[(u16, &str)]) -> Trace {
        let mut trace = Trace::new(100);
        for (seq, (site, action)) in steps.iter().enumerate() {
            let (sign, number) = action.split_at(1);
            let number: u64 = number.parse().unwrap_or(0);
            let heartbeat = MessageKind::Heartbeat;
            let message = Seq(number);
            let (cause, kind) = match sign {
                ">" => {
                    let to = Site::Worker(NodeId(number as u16));
                    (None, EventKind::MessageSent { to, due: Time(0), what: heartbeat, task: None })
                }
                "<" => (Some(message), EventKind::MessageDelivered { message, what: heartbeat }),
                "x" => (
                    Some(message),
                    EventKind::MessageDropped {
                        message,
                        what: heartbeat,
                        reason: DropReason::Lost,
                    },
                ),
                _ => (None, EventKind::TaskReleased { task: TaskId(0) }),
            };
            let site = Site::Worker(NodeId(*site));
            trace
                .emit(Event { seq: Seq(seq as u64), at: Time(seq as u64), site, cause, kind }, &[]);
        }
        trace
    }

    fn as_pairs(sites: &BTreeMap<Site, Seq>) -> Vec<(u16, u64)> {
        let to_pair = |(site, seq): (&Site, &Seq)| match site {
            Site::Worker(node) => (node.0, seq.0),
            _ => (u16::MAX, seq.0),
        };
        sites.iter().map(to_pair).collect()
    }

    #[test]
    fn cone_extends_across_sites_through_messages() {
        let steps = [
            (0, "."),
            (0, ">1"),
            (2, "."),
            (1, "<1"),
            (1, ">2"),
            (0, "."),
            (2, "<4"),
            (1, "."),
            (0, "."),
        ];
        let trace = trace(&steps);
        let cone = cone(&trace, Seq(4), Seq(0)..Seq(9)).unwrap();
        assert_eq!(as_pairs(&cone.past), [(0, 1), (1, 4)]);
        assert_eq!(as_pairs(&cone.future), [(1, 4), (2, 6)]);
        let event = |seq| trace.get(Seq(seq)).unwrap();
        assert_eq!(
            [0, 1, 2, 3, 5].map(|seq| cone.past_contains(event(seq))),
            [true, true, false, true, false]
        );
        assert_eq!(
            [2, 5, 6, 7, 8].map(|seq| cone.future_contains(event(seq), &trace)),
            [false, false, true, true, false]
        );
    }

    #[test]
    fn a_lost_message_leads_to_nothing() {
        let trace = trace(&[(0, ">1"), (1, "x0"), (1, "."), (1, ">0"), (0, "<3")]);
        let send_cone = cone(&trace, Seq(0), Seq(0)..Seq(5)).unwrap();
        assert_eq!(as_pairs(&send_cone.future), [(0, 0)]);
        assert!(send_cone.future_contains(trace.get(Seq(1)).unwrap(), &trace));
        let loss_cone = cone(&trace, Seq(1), Seq(0)..Seq(5)).unwrap();
        assert_eq!(as_pairs(&loss_cone.past), vec![(0, 0)]);
        assert_eq!(as_pairs(&loss_cone.future), vec![]);
        assert_eq!(as_pairs(&cone(&trace, Seq(4), Seq(0)..Seq(5)).unwrap().past), [(0, 4), (1, 3)]);
    }

    #[test]
    fn a_cone_stays_within_its_window() {
        let trace = trace(&[(0, ">1"), (0, "."), (1, "<0"), (1, ".")]);
        assert_eq!(as_pairs(&cone(&trace, Seq(2), Seq(1)..Seq(3)).unwrap().past), [(1, 2)]);
        assert_eq!(cone(&trace, Seq(3), Seq(1)..Seq(3)), None);
        assert_eq!(cone(&trace, Seq(9), Seq(0)..Seq(99)), None);
    }
}
