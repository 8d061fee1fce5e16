//! The layout of the yard: the balancer, one track for each worker, and the scale of the tasks.
//!
//! On a wide canvas the balancer stands to the left of the tracks, above the card of the waits. On
//! a narrow one it stands above them, and its routes form a ladder.

use super::workers::{has_left, unavailable_reason};
use crate::drawing::{GAP, Point};
use crate::follow::unfinished::has_central_queue;
use crate::frame::{Frame, Ghost};
use crate::pictures::{Canvas, Parts};
use switchyard_api::ids::NodeId;
use switchyard_api::scenario::Binding;
use switchyard_api::scenario::model::Model;
use switchyard_api::view::{Health, WorkerView};
use switchyard_diagram::svg::{Area, Font};

/// The maximum number of tracks.
const TRACKS_MAX: usize = 24;
/// The range of distances between two tracks.
const PITCH_MIN: f64 = 13.0;
const PITCH_MAX: f64 = 88.0;
/// The distance between tracks from which a worker's box holds two lines, and a bar a label.
const ROOMY_PITCH: f64 = 36.0;
const LEGEND_HEIGHT: f64 = 18.0;
/// The space at the start of a track that no bar enters, because the worker's score covers it.
const ENTRY_WIDTH: f64 = 14.0;
/// The height of the row that holds the balancer on a narrow canvas.
const TOP_ROW_HEIGHT: f64 = 46.0;
/// The heights of the waits below a narrow picture: as a card with two bars, and as one line.
const WAITS_CARD_HEIGHT: f64 = 84.0;
const WAITS_LINE_HEIGHT: f64 = 18.0;

/// The positions of the picture's parts.
pub struct Yard<'a> {
    /// The workers that have a track, from the top.
    pub workers: Vec<&'a WorkerView>,
    /// The workers for which there is no room.
    pub omitted: Vec<&'a WorkerView>,
    /// The ghost, if it is drawn.
    pub ghost: Option<&'a Ghost>,
    /// The area of all tracks, from their entry to the workers' boxes.
    pub tracks: Area,
    /// The width of a worker's box, which stands to the right of `tracks`.
    pub box_width: f64,
    /// The seconds of work that fill a track.
    pub span: f64,
    /// The balancer and the line that leads to it, unless a map replaces them.
    pub switch: Option<Switch>,
    pub legend: Area,
    pub map: Option<Area>,
    pub waits: Option<Area>,
}

/// The position of the balancer.
#[derive(Clone, Copy)]
pub struct Switch {
    pub centre: Point,
    pub radius: f64,
    /// The x of the far end of the line on which tasks come. It is to the right on a ladder.
    pub feed_x: f64,
}

impl Switch {
    /// Returns whether the routes run down from the balancer and branch off to the right.
    pub fn is_ladder(self) -> bool {
        self.feed_x > self.centre.0
    }
}

/// The areas into which the canvas is divided, before the tracks are fitted to the workers.
struct Division {
    /// The area of the tracks, the workers' boxes and the legend.
    rows: Area,
    switch: Option<Switch>,
    map: Option<Area>,
    waits: Option<Area>,
}

impl<'a> Yard<'a> {
    /// Lays out the balancer and the tracks alone.
    pub fn alone(canvas: &Canvas<'a>) -> Self {
        let ghost = drawn_ghost(canvas);
        if canvas.is_narrow() {
            return Self::new(canvas, ghost, divide_ladder(canvas.area));
        }

        let share = if has_long_feed(canvas.frame, ghost) { 0.42 } else { 0.24 };
        let (left, rows) = split_columns(canvas.area, share);
        let mut yard =
            Self::new(canvas, ghost, Division { rows, switch: None, map: None, waits: None });
        yard.switch = Some(switch_in(left, yard.tracks.middle().1));
        yard
    }

    /// Lays out tracks that fill `area`, with the legend below it and without a ghost. They have half
    /// of a picture's width, and so hold half as much work.
    pub fn in_area(canvas: &Canvas<'a>, area: Area, switch: Option<Switch>) -> Self {
        let rows = Area { height: area.height + LEGEND_HEIGHT, ..area };
        let yard = Self::new(canvas, None, Division { rows, switch, map: None, waits: None });
        Self { span: yard.span / 2.0, ..yard }
    }

    /// Lays out the whole picture.
    pub fn with_waits(canvas: &Canvas<'a>, has_map: bool) -> Self {
        let ghost = drawn_ghost(canvas);
        let division = if canvas.is_narrow() {
            divide_narrow(canvas, has_map)
        } else {
            divide_wide(canvas, has_map, has_long_feed(canvas.frame, ghost))
        };
        Self::new(canvas, ghost, division)
    }

    fn new(canvas: &Canvas<'a>, ghost: Option<&'a Ghost>, division: Division) -> Self {
        let Division { rows, switch, map, waits } = division;
        let (rows, legend) = rows.split_top(rows.height - LEGEND_HEIGHT, 0.0);
        let track_count = TRACKS_MAX.min((rows.height / PITCH_MIN) as usize).max(1);
        let (workers, omitted) = choose_workers(canvas.frame, ghost, track_count);

        let count = workers.len().max(1) as f64;
        let pitch = (rows.height / count).min(PITCH_MAX);
        let name_width =
            workers.iter().map(|worker| Font::bold(13.0).width(&worker.name)).fold(0.0, f64::max);
        let box_width = if canvas.is_narrow() {
            (name_width + 12.0).clamp(if pitch < ROOMY_PITCH { 56.0 } else { 52.0 }, 84.0)
        } else {
            (name_width + 54.0).clamp(120.0, 150.0).min(rows.width * 0.3)
        };

        // Tracks that do not fill the height stay near a balancer above them, or else in the middle.
        let spare = rows.height - count * pitch;
        let top = if switch.is_some_and(Switch::is_ladder) { rows.y } else { rows.y + spare / 2.0 };
        let tracks = Area::new(rows.x, top, rows.width - box_width - 1.0, count * pitch);
        let legend = Area { y: tracks.bottom(), ..legend };
        let span = track_span(canvas.frame.session().model());
        Self { workers, omitted, ghost, tracks, box_width, span, switch, legend, map, waits }
    }

    /// Returns the distance between two tracks.
    pub fn pitch(&self) -> f64 {
        self.tracks.height / self.workers.len().max(1) as f64
    }

    /// Returns whether there is room for labels on the bars and for two lines in a worker's box.
    pub fn is_roomy(&self) -> bool {
        self.pitch() >= ROOMY_PITCH
    }

    /// Returns the width of one second of work, in pixels.
    pub fn scale(&self) -> f64 {
        (self.tracks.width - ENTRY_WIDTH) / self.span
    }

    /// Returns the index of the track of the worker `node`.
    pub fn index_of(&self, node: NodeId) -> Option<usize> {
        self.workers.iter().position(|worker| worker.id == node)
    }

    /// Returns the background of the track with this `index`.
    pub fn bed(&self, index: usize) -> Area {
        let pitch = self.pitch();
        let gap = (pitch * 0.16).clamp(1.5, 16.0);
        let top = self.tracks.y + pitch * index as f64 + gap / 2.0;
        Area { y: top, height: pitch - gap, ..self.tracks }
    }

    /// Returns the strips of the track with this `index` that hold the run's bars and the ghost's.
    /// The second has no height without a ghost.
    pub fn lanes(&self, index: usize) -> (Area, Area) {
        let bed = self.bed(index);
        let margin = (bed.height * 0.08).min(5.0);
        let inner = Area { x: bed.x + ENTRY_WIDTH, width: bed.width - ENTRY_WIDTH, ..bed }
            .inset(0.0, margin);
        if self.ghost.is_none() {
            let height = inner.height.min(44.0);
            let bars = Area::centred_at(inner.middle(), inner.width, height);
            return (bars, Area { height: 0.0, ..bars });
        }
        let ghost_height = (inner.height * 0.24).clamp(3.0, 12.0);
        let gap = margin.min(4.0);
        inner.split_top(inner.height - ghost_height - gap, gap)
    }

    /// Returns the y along which tasks reach the track with this `index`.
    pub fn rail_y(&self, index: usize) -> f64 {
        self.lanes(index).0.middle().1
    }
}

/// Returns the frame's ghost, unless the picture is one of a race, whose runs stand side by side.
pub fn drawn_ghost<'a>(canvas: &Canvas<'a>) -> Option<&'a Ghost> {
    if canvas.other_run.is_some() { None } else { canvas.frame.ghost.as_ref() }
}

/// Returns whether the picture draws the balancer, which a story may leave out.
pub fn shows_balancer(canvas: &Canvas) -> bool {
    canvas.interaction.shows(Parts::GATEWAY)
}

/// Returns whether tasks wait in front of the balancer, in the run or in its ghost.
pub fn has_central_track(frame: &Frame, ghost: Option<&Ghost>) -> bool {
    has_central_queue(&frame.view) || ghost.is_some_and(|it| has_central_queue(&it.frame.view))
}

/// Returns whether the line to the balancer needs the room of a track throughout the run.
fn has_long_feed(frame: &Frame, ghost: Option<&Ghost>) -> bool {
    let is_late = |frame: &Frame| frame.view.binding == Binding::Late;
    is_late(frame) || ghost.is_some_and(|ghost| is_late(&ghost.frame))
}

/// Splits `area` into a left column with this `share` of its width, and the area of the rows. The
/// routes fan out between the two.
fn split_columns(area: Area, share: f64) -> (Area, Area) {
    area.split_left((area.width * share).round(), (area.width * 0.085).clamp(56.0, 112.0))
}

/// Places the balancer at the right edge of `column`.
fn switch_in(column: Area, y: f64) -> Switch {
    let radius = if column.height < 300.0 { 20.0 } else { 26.0 };
    Switch { centre: (column.right() - radius - 4.0, y), radius, feed_x: column.x }
}

fn divide_wide(canvas: &Canvas, has_map: bool, has_long_feed: bool) -> Division {
    let area = canvas.area;
    let share = if has_map || has_long_feed { 0.4 } else { 0.3 };
    let (left, rows) = split_columns(area, share);
    if has_map {
        let waits_height = if area.height < 300.0 { WAITS_LINE_HEIGHT } else { WAITS_CARD_HEIGHT };
        let left = Area { width: rows.x - left.x - 3.0 * GAP, ..left };
        let (map, waits) = left.split_top(left.height - waits_height - 8.0, 8.0);
        return Division { rows, switch: None, map: Some(map), waits: Some(waits) };
    }

    let (top, waits) = left.split_top((area.height * 0.3).clamp(92.0, 150.0), 4.0);
    let switch = switch_in(left, top.middle().1 + 1.0);
    Division { rows, switch: Some(switch), map: None, waits: Some(waits) }
}

fn divide_narrow(canvas: &Canvas, has_map: bool) -> Division {
    let area = canvas.area;
    let worker_count = canvas.frame.view.workers.iter().filter(|worker| !has_left(worker)).count();
    let needed = TOP_ROW_HEIGHT + LEGEND_HEIGHT + (worker_count as f64 * 17.0).max(130.0);
    let has_card = !has_map && area.height >= needed + WAITS_CARD_HEIGHT;
    let waits_height = if has_card { WAITS_CARD_HEIGHT } else { WAITS_LINE_HEIGHT };
    let (main, waits) = area.split_top(area.height - waits_height - 2.0, 2.0);
    if !has_map || main.height < 260.0 {
        return Division { waits: Some(waits), ..divide_ladder(main) };
    }

    let (map, rows) = main.split_top((main.height * 0.48).round(), 6.0);
    let rows = rows.split_left(18.0, 0.0).1;
    Division { rows, switch: None, map: Some(map), waits: Some(waits) }
}

fn divide_ladder(area: Area) -> Division {
    let (top, rows) = area.split_top(TOP_ROW_HEIGHT, 0.0);
    let switch =
        Switch { centre: (top.x + 18.0, top.bottom() - 20.0), radius: 17.0, feed_x: top.right() };
    Division { rows: rows.split_left(46.0, 0.0).1, switch: Some(switch), map: None, waits: None }
}

/// Returns the workers that get one of `track_count` tracks, and the others. Those with a fault and
/// the one with the longest queue are preferred.
fn choose_workers<'a>(
    frame: &'a Frame,
    ghost: Option<&Ghost>,
    track_count: usize,
) -> (Vec<&'a WorkerView>, Vec<&'a WorkerView>) {
    // A drained worker keeps its track until the ghost's tasks have left it too.
    let is_present = |worker: &&WorkerView| {
        let twin = ghost.and_then(|ghost| ghost.frame.worker(worker.id));
        !has_left(worker) || twin.is_some_and(|twin| twin.cordoned && !has_left(twin))
    };
    let present: Vec<_> = frame.view.workers.iter().filter(is_present).collect();
    let longest = present.iter().max_by_key(|worker| worker.queue.length);
    let is_important = |worker: &WorkerView| {
        worker.health == Health::Slow
            || unavailable_reason(frame, worker).is_some()
            || longest.is_some_and(|it| it.id == worker.id && it.queue.length > 0)
    };

    let important_count = present.iter().filter(|worker| is_important(worker)).count();
    let mut spare = track_count.saturating_sub(important_count);
    let mut drawn = Vec::new();
    let mut omitted = Vec::new();
    for &worker in &present {
        if is_important(worker) && drawn.len() < track_count {
            drawn.push(worker);
        } else if spare > 0 {
            spare -= 1;
            drawn.push(worker);
        } else {
            omitted.push(worker);
        }
    }
    (drawn, omitted)
}

/// Returns the seconds of work that fill a track: a round number near eight typical tasks, or enough
/// for the longest listed one. It is fixed for the scenario, so that lengths can be compared over time.
pub fn track_span(model: &Model) -> f64 {
    const LISTED_TASKS_READ: usize = 200;

    let mut wanted = 0.0_f64;
    for source in model.sources() {
        if let Some(service) = source.service.as_ref() {
            wanted = wanted.max(7.0 * service.mean().as_secs_f64());
        }
        for task in source.tasks.iter().take(LISTED_TASKS_READ) {
            wanted = wanted.max(1.5 * task.work.as_secs_f64());
        }
    }
    crate::ticks::axis_max(if wanted > 0.0 { wanted } else { 10.0 })
}
