//! A storyboard: the cluster diagram at the key events of a run, each with its time and a caption.
//!
//! The events are chosen from the trace in rounds: the first of each kind of turning point, then
//! the second, and so on until the storyboard is full. They are shown in chronological order. The
//! choice is deterministic.

use super::picture::{HEIGHT_MIN, draw_fitted};
use super::text_fit::wrap;
use crate::frame::Frame;
use crate::numbers::format_time;
use crate::pictures::{Canvas, Picture};
use crate::player::Player;
use crate::text::Lang;
use crate::wording;
use std::collections::BTreeSet;
use switchyard_api::clock::Time;
use switchyard_api::consensus::{DecisionKind, Role};
use switchyard_api::ids::Seq;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{DropReason, Event, EventKind, Trace};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 20.0;
const GAP: f64 = 18.0;
/// The space between a panel's outline and its picture.
const PADDING: f64 = 10.0;
/// The factor by which each picture is reduced.
const SCALE: f64 = 0.8;
const PANEL_HEIGHT: f64 = SCALE * HEIGHT_MIN + 2.0 * PADDING;
/// The height of a panel's caption.
const CAPTION_HEIGHT: f64 = 56.0;
/// The maximum number of events of one kind that are considered.
const PER_KIND_MAX: usize = 32;

/// Returns the rank of the kind of `event`, where 0 is the most informative, or `None` if it is not
/// a turning point.
fn event_rank(event: &EventKind) -> Option<usize> {
    Some(match event {
        // An invariant was violated.
        EventKind::Broken { .. } => 0,
        EventKind::ReplicaCrashed { .. } => 1,
        // `milestone` classifies a replica's decision independently of the protocol.
        EventKind::Consensus { .. } | EventKind::Protocol { .. } => match event.milestone() {
            Some(DecisionKind::Became(Role::Leader, _)) => FIRST_ELECTION_RANK,
            Some(DecisionKind::Became(Role::Candidate, _)) => 7,
            _ => return None,
        },
        EventKind::NetworkCut { .. } => 4,
        EventKind::NodeCrashed { .. } => 5,
        EventKind::TaskCompleted { .. } => COMPLETION_RANK,
        EventKind::NetworkHealed
        | EventKind::NodeRestarted { .. }
        | EventKind::ReplicaRestarted => 8,
        EventKind::MessageDropped { reason: DropReason::Lost | DropReason::Cut, .. } => 9,
        EventKind::NodeDown { .. } | EventKind::TaskRequeued { .. } => 10,
        EventKind::TaskRejected { .. } => 11,
        EventKind::PolicyChanged { .. }
        | EventKind::NodeAdded { .. }
        | EventKind::NodeRemoved { .. } => 12,
        EventKind::TaskPreempted { .. } => FIRST_ROUTINE_RANK,
        EventKind::TaskStarted { .. } => 14,
        _ => return None,
    })
}

const RANK_COUNT: usize = 15;
/// The rank of the first leader election. Later elections, which change the leader, have the next
/// rank.
const FIRST_ELECTION_RANK: usize = 2;
const COMPLETION_RANK: usize = 6;
/// The first rank whose events are so common that a second one adds nothing.
const FIRST_ROUTINE_RANK: usize = 13;

/// Returns up to `max_count` key events of `trace` before `end`, in order. No two have the same
/// time.
pub fn key_events(trace: &Trace, end: Seq, max_count: usize) -> Vec<Seq> {
    let mut by_rank: [Vec<(Time, Seq)>; RANK_COUNT] = Default::default();
    for Event { seq, at, kind: event_kind, .. } in trace.until(end) {
        let Some(mut rank) = event_rank(event_kind) else { continue };
        if rank == FIRST_ELECTION_RANK && !by_rank[rank].is_empty() {
            rank += 1;
        }
        if by_rank[rank].len() < PER_KIND_MAX {
            by_rank[rank].push((*at, *seq));
        }
    }

    let mut times = BTreeSet::new();
    let mut chosen = BTreeSet::new();
    for round in 0..PER_KIND_MAX {
        // One completion is representative of all, so later rounds prefer rarer events.
        let ranks = by_rank.iter().enumerate().filter(|(rank, _)| {
            round == 0 || (*rank != COMPLETION_RANK && *rank < FIRST_ROUTINE_RANK)
        });
        for (at, seq) in ranks.filter_map(|(_, events)| events.get(round)) {
            if chosen.len() < max_count && times.insert(*at) {
                chosen.insert(*seq);
            }
        }
    }
    chosen.into_iter().collect()
}

/// Returns the caption of the panel for `event`.
pub fn panel_caption(frame: &Frame, lang: Lang, event: Seq) -> String {
    let session = frame.session();
    session
        .trace()
        .get(event)
        .map_or_else(String::new, |event| wording::sentence(frame, lang, event))
}

/// Draws the panels and returns their total height. Leaves `player` at the last panel's event.
pub fn draw(
    svg: &mut SvgBuilder,
    player: &mut Player,
    lang: Lang,
    width: f64,
    events: &[Seq],
) -> f64 {
    let columns = if width < 700.0 {
        1
    } else if width < 1_400.0 {
        2
    } else {
        3
    };
    let panel_width = (width - 2.0 * MARGIN - (columns - 1) as f64 * GAP) / columns as f64;
    let row_top = |row: usize| MARGIN + row as f64 * (PANEL_HEIGHT + CAPTION_HEIGHT);
    for (index, event) in events.iter().enumerate() {
        player.session().borrow_mut().seek_to_event(*event);
        let x = MARGIN + (index % columns) as f64 * (panel_width + GAP);
        let area = Area::new(x, row_top(index / columns), panel_width, PANEL_HEIGHT);
        draw_panel(svg, &player.frame(), lang, area, index + 1, *event);
    }
    row_top(events.len().div_ceil(columns))
}

/// Draws the cluster in `area`, and below it the panel's `number`, its time and its `event`.
fn draw_panel(
    svg: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    area: Area,
    number: usize,
    event: Seq,
) {
    svg.rect(area, 10.0, Style::fill(Colour::StageBackground).with_outline(Colour::Line, 1.0));
    let inner = area.inset(PADDING, PADDING);
    let canvas = Canvas::new(frame, lang, [inner.width / SCALE, HEIGHT_MIN]);
    draw_fitted(svg, Picture::of_kind(PictureKind::Cluster), &canvas, inner);

    let x = area.x;
    let y = area.bottom() + 20.0;
    svg.circle(x + 9.0, y - 4.0, 9.0, Style::fill(Colour::Text));
    svg.text(x + 9.0, y, TextStyle::new(11.0, Colour::Panel).bold().centred(), &number.to_string());
    svg.text(x + 26.0, y, TextStyle::new(12.0, Colour::Text).bold(), &format_time(frame.view.now));
    let lines = wrap(&panel_caption(frame, lang, event), 12.0, area.width - 100.0, 2);
    for (line, text) in lines.iter().enumerate() {
        svg.text(x + 96.0, y + line as f64 * 16.0, TextStyle::new(12.0, Colour::MutedText), text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;

    #[test]
    fn a_storyboard_of_a_leader_crash_has_the_crash_and_both_leaders() {
        let mut player = Player::new(builtin::scenario("leader-crash").unwrap()).unwrap();
        player.seek(Time(30_000_000));
        let session = player.session().borrow();
        let events = key_events(session.trace(), session.view().next, 6);
        let ranks: Vec<_> =
            events.iter().map(|seq| event_rank(&session.trace().get(*seq).unwrap().kind)).collect();
        assert_eq!(events.len(), 6);
        assert!(events.is_sorted(), "{events:?}");
        let leaders = ranks.iter().filter(|rank| **rank == Some(FIRST_ELECTION_RANK)).count();
        assert!(leaders == 2, "{ranks:?}");
        assert!(ranks.contains(&Some(1)), "{ranks:?}");
        assert!(ranks.contains(&Some(COMPLETION_RANK)), "{ranks:?}");
        assert_eq!(key_events(session.trace(), session.view().next, 6), events);
    }

    #[test]
    fn a_short_trace_has_a_short_storyboard() {
        let mut player = Player::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        player.seek(Time(100_000_000));
        let session = player.session().borrow();
        let events = key_events(session.trace(), session.view().next, 6);
        assert!((2..6).contains(&events.len()), "{events:?}");
        assert!(key_events(session.trace(), Seq(0), 6).is_empty());
    }
}
