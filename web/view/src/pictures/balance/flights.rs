//! The flights of recent tasks from the balancer to their tracks.
//!
//! A task is on its track from the moment that it really arrives there, so the balancer always decides
//! on the queues that are drawn. Its disc follows the route after that decision, never before it.

use super::recent::RecentPicks;
use super::yard::Yard;
use crate::pictures::Canvas;
use switchyard_api::clock::Duration;
use switchyard_api::ids::{ClassId, TaskId};
use switchyard_api::trace::MessageKind;

/// The real time that a disc needs to reach its bar, in seconds.
pub const FLIGHT_SECONDS: f64 = 0.35;
/// The fastest speed of playback at which discs fly.
const FLYING_SPEED_MAX: u64 = 2;
const FLIGHTS_MAX: usize = 32;

/// The way of one task from the balancer to its place.
pub struct Flight {
    pub task: TaskId,
    /// The fraction of the way that the disc has covered.
    pub progress: f64,
    pub class: ClassId,
    /// The index of the task's track.
    pub track: usize,
}

/// Returns whether things may move faster than the tasks' own lengths change.
pub fn has_motion(canvas: &Canvas) -> bool {
    let frame = canvas.frame;
    frame.playing
        && !canvas.interaction.reduced_motion
        && frame.speed.simulated_micros(1) <= FLYING_SPEED_MAX * Duration::SECOND.0
}

/// Returns the flights of the newest tasks, which take at least this many real `seconds`. Without
/// motion, only those of tasks that a slow network really holds remain.
pub fn of_recent_tasks(
    canvas: &Canvas,
    yard: &Yard,
    recent: &RecentPicks,
    seconds: f64,
) -> Vec<Flight> {
    let frame = canvas.frame;
    let speed = Duration(frame.speed.simulated_micros(1)).as_secs_f64();
    let shortest = if has_motion(canvas) { seconds * speed } else { 0.0 };

    let mut flights = Vec::new();
    for pick in recent.picks.iter().take(FLIGHTS_MAX) {
        let order = frame.view.messages.iter().find(|message| {
            message.what == MessageKind::Order && message.task.is_some_and(|it| it.0 == pick.task)
        });
        let latency = order.map_or(0.0, |order| order.due.since(pick.at).as_secs_f64());
        let duration = latency.max(shortest);
        let elapsed = frame.view.now.since(pick.at).as_secs_f64();
        let is_superseded = flights.iter().any(|flight: &Flight| flight.task == pick.task);
        if elapsed < duration
            && !is_superseded
            && let Some(track) = yard.index_of(pick.node)
        {
            let progress = if canvas.interaction.reduced_motion { 0.5 } else { elapsed / duration };
            flights.push(Flight { task: pick.task, progress, class: pick.class, track });
        }
    }
    flights
}
