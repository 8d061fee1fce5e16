//! The states of workers, and the choice of those that a picture has room for.

use crate::frame::Frame;
use crate::numbers::format_percent;
use crate::text::{Lang, Text};
use switchyard_api::ids::NodeId;
use switchyard_api::view::{Health, WorkerView};

/// Returns at most `max_count` workers to draw, in order. Those for which `is_important` is true
/// are preferred, and the first of the others fill the rest.
pub fn visible_workers(
    frame: &Frame,
    max_count: usize,
    is_important: impl Fn(&WorkerView) -> bool,
) -> Vec<&WorkerView> {
    let present = || {
        frame
            .view
            .workers
            .iter()
            .filter(|worker| worker.health != Health::Removed || is_important(worker))
    };
    let mut spare =
        max_count.saturating_sub(present().filter(|worker| is_important(worker)).count());
    let is_drawn = |worker: &&WorkerView| {
        is_important(worker) || spare.checked_sub(1).map(|left| spare = left).is_some()
    };
    present().filter(is_drawn).take(max_count).collect()
}

pub fn is_ejected(frame: &Frame, node: NodeId) -> bool {
    frame.view.metrics.resilience.as_ref().is_some_and(|it| it.ejected.contains(&node))
}

/// Returns the reason why `worker` accepts no tasks, or `None` if it does.
pub fn unavailable_reason(frame: &Frame, worker: &WorkerView) -> Option<Text> {
    match worker.health {
        Health::Crashed => Some(Text::Crashed),
        Health::Paused => Some(Text::Paused),
        Health::Removed => Some(Text::Removed),
        _ if is_ejected(frame, worker.id) => Some(Text::BalanceEjected),
        _ if worker.suspected => Some(Text::Suspected),
        _ => worker.cordoned.then_some(Text::Draining),
    }
}

pub fn worker_label(frame: &Frame, lang: Lang, worker: &WorkerView) -> String {
    let state = unavailable_reason(frame, worker).unwrap_or(if worker.health == Health::Slow {
        Text::Slow
    } else {
        Text::Up
    });
    let [running, waiting] =
        [worker.running.len(), worker.queue.length].map(|count| count.to_string());
    lang.translate_with(
        Text::WorkerLabel,
        &[
            &worker.name,
            lang.translate(state),
            &running,
            &waiting,
            &format_percent(worker.utilisation),
        ],
    )
}

/// Returns whether `worker` has left the picture: it was removed, or it was drained and is empty. A
/// crashed worker stays, because tasks may be stuck on it.
pub fn has_left(worker: &WorkerView) -> bool {
    let is_empty =
        worker.running.is_empty() && worker.queue.length == 0 && worker.health != Health::Crashed;
    worker.health == Health::Removed || worker.cordoned && is_empty
}
