//! A storyboard: a grid of pictures of one run, each with its time and a caption.
//!
//! A story brings its own steps. For any other run, key events are chosen from the trace in rounds:
//! the first of each kind of turning point, then the second, and so on until the storyboard is full.
//! They are shown in chronological order. The choice is deterministic.

use super::STORYBOARD_FRAMES_MAX;
use super::picture::{HEIGHT_MIN, draw_fitted};
use super::sheet::Sheet;
use super::text_fit::wrap;
use crate::frame::Frame;
use crate::numbers::format_time;
use crate::pictures::{Canvas, Picture};
use crate::player::Player;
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
/// The space for a panel's caption of up to two lines.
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
fn key_events(trace: &Trace, end: Seq, max_count: usize) -> Vec<Seq> {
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

/// Adds a panel for each key event up to `end`. Leaves `player` at the last of them.
pub fn draw_key_events(sheet: &mut Sheet, player: &mut Player, end: &Frame) {
    let lang = sheet.request.lang;
    let count = sheet.request.frames.clamp(1, STORYBOARD_FRAMES_MAX);
    let events = key_events(end.session().trace(), end.view.next, count);

    let mut storyboard = Storyboard::new(sheet, TextStyle::new(12.0, Colour::MutedText), 2);
    for seq in events {
        player.session().borrow_mut().seek_to_event(seq);
        let frame = player.frame();
        let caption = (frame.session().trace().get(seq))
            .map_or_else(String::new, |event| wording::sentence(&frame, lang, event));
        storyboard.add_panel(frame.view.now, &caption, &|svg, area| {
            let canvas = Canvas::new(&frame, lang, canvas_size(area));
            draw_fitted(svg, Picture::of_kind(PictureKind::Cluster), &canvas, area);
        });
    }
}

/// Returns the size at which a picture is laid out for the `area` of a panel.
pub fn canvas_size(area: Area) -> [f64; 2] {
    [area.width / SCALE, HEIGHT_MIN]
}

/// A grid of panels that fills a sheet row by row.
pub struct Storyboard<'a> {
    sheet: &'a mut Sheet,
    caption_style: TextStyle,
    caption_lines_max: usize,
    panel_count: usize,
    /// The y of the upper edge of the last row.
    row_top: f64,
}

impl<'a> Storyboard<'a> {
    /// Begins a storyboard on the empty `sheet`.
    pub fn new(sheet: &'a mut Sheet, caption_style: TextStyle, caption_lines_max: usize) -> Self {
        sheet.bottom = MARGIN;
        Self { sheet, caption_style, caption_lines_max, panel_count: 0, row_top: MARGIN }
    }

    /// Adds a panel that `draw` fills, and below it its number, its time and its `caption`.
    pub fn add_panel(&mut self, at: Time, caption: &str, draw: &dyn Fn(&mut SvgBuilder, Area)) {
        let area = self.next_area();
        self.panel_count += 1;
        let Sheet { svg, bottom, transcript, .. } = self.sheet;
        svg.rect(area, 10.0, Style::fill(Colour::StageBackground).with_outline(Colour::Line, 1.0));
        draw(svg, area.inset(PADDING, PADDING));

        let (x, y) = (area.x, area.bottom() + 20.0);
        let (number, time) = (self.panel_count.to_string(), format_time(at));
        svg.circle(x + 9.0, y - 4.0, 9.0, Style::fill(Colour::Text));
        svg.text(x + 9.0, y, TextStyle::new(11.0, Colour::Panel).bold().centred(), &number);
        svg.text(x + 26.0, y, TextStyle::new(12.0, Colour::Text).bold(), &time);

        let style = self.caption_style;
        let line_height = style.size + 4.0;
        let lines = wrap(caption, style.size, area.width - 100.0, self.caption_lines_max);
        for (line, text) in lines.iter().enumerate() {
            svg.text(x + 96.0, y + line as f64 * line_height, style, text);
        }
        let further_lines = lines.len().saturating_sub(2) as f64;
        *bottom = bottom.max(area.bottom() + CAPTION_HEIGHT + further_lines * line_height);
        transcript.push(format!("{time} {caption}"));
    }

    /// Returns the area of the next panel, in a new row if the last one is full.
    fn next_area(&mut self) -> Area {
        let columns = match self.sheet.width {
            ..700.0 => 1,
            ..1_400.0 => 2,
            _ => 3,
        };
        let column = self.panel_count % columns;
        if column == 0 {
            self.row_top = self.sheet.bottom;
        }

        let gaps = (columns - 1) as f64 * GAP;
        let width = (self.sheet.width - 2.0 * MARGIN - gaps) / columns as f64;
        Area::new(MARGIN + column as f64 * (width + GAP), self.row_top, width, PANEL_HEIGHT)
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
