//! The caption and the text description of the load balancing picture: the comparison with the ghost,
//! the state of the workers, and the final result. Decisions come too fast to be read, so a caption
//! never tells of one task.

use super::reason::{PickExplanation, balancer_name};
use super::recent::RecentPicks;
use super::waits::{format_total, policy_names, totals_in_line};
use super::workers::{has_left, is_ejected, unavailable_reason, visible_workers, worker_label};
use super::yard::track_span;
use crate::balance_controls::workers_in_use;
use crate::follow::unfinished::stranded_tasks;
use crate::frame::{Frame, Ghost};
use crate::numbers::{format_percent, format_seconds};
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::fill_text;
use crate::wording::past::{dated, past_sentence};
use crate::wording::unfinished_work::unfinished_sentence;
use switchyard_api::progress::Cause;
use switchyard_api::scenario::Binding;
use switchyard_api::trace::{Event, EventKind, ReconfiguredPart, ResilienceEvent};
use switchyard_api::view::{Health, WorkerView};
use switchyard_diagram::svg::Font;

/// The real seconds for which the caption mentions an event that the picture cannot show.
const CAPTION_SECONDS: u64 = 3;
/// The number of characters after which a caption is truncated.
const CAPTION_CHARS_MAX: usize = 125;
/// The share by which two total waits must differ before one run is called the better.
const NOTABLE_SHARE: f64 = 0.05;
/// The time after a change of policy before the caption judges it, as a share of the work that a
/// track holds.
const VERDICT_DELAY: f64 = 0.4;

/// Returns the caption of the stage (the animated picture) for `frame`, a snapshot of the run.
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    if frame.view.over {
        return final_caption(frame, lang);
    }

    // A pick is the balancer's choice of a worker for one task.
    let recent = RecentPicks::from_frame(frame);
    let trouble = trouble_text(frame, lang, &recent);
    let event = recent_event_text(frame, lang, &recent);
    let (text, detail) = match (&frame.ghost, trouble) {
        (Some(ghost), trouble) => {
            let detail = trouble.or(event).or_else(|| discipline_note(frame, ghost, lang));
            (verdict(frame, ghost, lang), detail.unwrap_or_else(|| queue_text(frame, lang)))
        }
        (None, Some(trouble)) => (trouble, event.unwrap_or_else(|| queue_text(frame, lang))),
        (None, None) => (queue_text(frame, lang), event.unwrap_or_else(|| advice(frame, lang))),
    };
    StageCaption { text: truncate_caption(&text), detail }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let recent = RecentPicks::from_frame(frame);
    let mut lines = vec![policy_text(frame, lang), queue_text(frame, lang)];
    lines.extend(trouble_text(frame, lang, &recent));
    if let Some(ghost) = &frame.ghost {
        lines.push(verdict(frame, ghost, lang));
        lines.push(totals_in_line(frame, ghost, lang) + lang.translate(Text::FullStop));
    }
    if let Some(pick) = recent.picks.first() {
        let sentence = PickExplanation::new(frame, lang, pick).sentence;
        lines.push(dated(lang, pick.at, &sentence));
    }
    if frame.view.metrics.all.tasks > 0 {
        lines.push(latency_text(frame, lang));
    }

    for worker in visible_workers(frame, 24, |_| false) {
        if !has_left(worker) {
            lines.push(worker_label(frame, lang, worker));
        }
    }
    lines
}

/// Says whether the run does better or worse than its ghost. Failures matter more than waits, which
/// a run can shorten by failing its tasks.
fn verdict(frame: &Frame, ghost: &Ghost, lang: Lang) -> String {
    let grey = match policy_names(frame, ghost, lang) {
        Some([_, name]) => fill_text(lang, Text::BalanceNamedGhost, &[&name]),
        None => lang.translate(Text::BalanceUnnamedGhost).to_owned(),
    };
    let is_too_early = ghost.changed_at.is_some_and(|at| {
        frame.view.now.since(at).as_secs_f64() < VERDICT_DELAY * track_span(frame.session().model())
    });
    if is_too_early && !frame.view.over {
        return fill_text(lang, Text::BalanceGhostBegins, &[&grey]);
    }

    let [played, other] = ghost.totals(frame);
    if played.failed != other.failed {
        return fill_text(lang, Text::BalanceFailures, &[&played.failed, &other.failed, &grey]);
    }

    let [alike, less, longer] = if ghost.compares_waits(frame) {
        [Text::BalanceWaitedAlike, Text::BalanceWaitedLess, Text::BalanceWaitedLonger]
    } else {
        [Text::BalanceTookAlike, Text::BalanceTookLess, Text::BalanceTookLonger]
    };
    let [played, other] = ghost.compared_seconds(frame);
    let difference = played - other;
    if difference.abs() <= NOTABLE_SHARE * other || format_total(played) == format_total(other) {
        return fill_text(lang, alike, &[&grey]);
    }
    if difference < 0.0 {
        return fill_text(lang, less, &[&format_percent(-difference / other), &grey]);
    }

    // A percentage would be meaningless beside a ghost in which hardly any task has waited.
    let sentence = fill_text(lang, longer, &[&format_total(difference), &grey]);
    // A scenario may be about a bad policy, which the reader has not chosen.
    if ghost.changed_at.is_some() {
        fill_text(lang, Text::BalanceWorse, &[&sentence])
    } else {
        sentence
    }
}

/// Explains a comparison with processor sharing, or why shortest job first gains little.
fn discipline_note(frame: &Frame, ghost: &Ghost, lang: Lang) -> Option<String> {
    if !ghost.compares_waits(frame) {
        return Some(lang.translate(Text::BalanceNoneWaits).to_owned());
    }
    let is_new = frame.view.queue_policy.key == "sjf" && ghost.frame.view.queue_policy.key != "sjf";
    is_new.then(|| lang.translate(Text::BalanceCannotInterrupt).to_owned())
}

/// Returns a thing to try in the sandbox, and otherwise the policy.
fn advice(frame: &Frame, lang: Lang) -> String {
    let view = &frame.view;
    let is_blind = ["round_robin", "random"].contains(&view.balance_policy.key);
    if frame.is_scheduling_sandbox && is_blind && workers_in_use(frame).count() > 1 {
        lang.translate(Text::BalanceTryLooking).to_owned()
    } else {
        policy_text(frame, lang)
    }
}

/// Truncates `sentence` to fit in a caption, however long the names in it are.
pub fn truncate_caption(sentence: &str) -> String {
    match sentence.char_indices().nth(CAPTION_CHARS_MAX) {
        Some((end, _)) => sentence[..end].to_owned() + "…",
        None => sentence.to_owned(),
    }
}

/// Returns a sentence about work left unfinished at the end of the run, unless it was merely in
/// progress.
pub fn unfinished_caption(frame: &Frame, lang: Lang) -> Option<String> {
    let unfinished = frame.world().progress().unfinished?;
    (unfinished.stuck > 0 || unfinished.cause != Cause::InProgress)
        .then(|| unfinished_sentence(lang, &unfinished))
}

fn present_workers(frame: &Frame) -> impl Iterator<Item = &WorkerView> {
    frame.view.workers.iter().filter(|worker| !has_left(worker))
}

fn policy_text(frame: &Frame, lang: Lang) -> String {
    fill_text(
        lang,
        Text::BalanceRule,
        &[&balancer_name(lang, frame.view.balance_policy.key), &present_workers(frame).count()],
    )
}

/// Tells of a recent event of healing or a scripted change, with its time. The state of a worker,
/// and a change that the user has made, speak for themselves.
fn recent_event_text(frame: &Frame, lang: Lang, recent: &RecentPicks) -> Option<String> {
    let event = recent.last_event.as_ref()?;
    let is_fresh =
        frame.view.now.since(event.at).0 <= frame.speed.simulated_micros(CAPTION_SECONDS);
    let is_told = match event.kind {
        EventKind::Resilience(_) => true,
        EventKind::PolicyChanged { .. } => {
            frame.session().inputs().iter().all(|it| it.at != event.at)
        }
        _ => false,
    };
    if !is_fresh || !is_told {
        return None;
    }
    Some(dated(lang, event.at, &event_sentence(frame, lang, event)))
}

fn event_sentence(frame: &Frame, lang: Lang, event: &Event) -> String {
    match (&event.kind, &frame.view.metrics.resilience) {
        // The rate of injected errors was changed.
        (EventKind::Resilience(incident), Some(resilience))
            if **incident == (ResilienceEvent::Reconfigured { part: ReconfiguredPart::Errors })
                && resilience.errors.nodes.is_empty() =>
        {
            lang.translate_with(
                Text::BalanceErrorsBegan,
                &[&format_percent(resilience.errors.rate)],
            )
        }
        _ => past_sentence(frame, lang, event),
    }
}

/// Lists the workers that satisfy `predicate`, if there are any.
fn worker_names(
    frame: &Frame,
    lang: Lang,
    predicate: impl Fn(&WorkerView) -> bool,
) -> Option<String> {
    let mut matching = present_workers(frame).filter(|worker| predicate(worker));
    let mut names = Vec::new();
    for worker in matching.by_ref().take(5) {
        names.push(Font::plain(1.0).truncate(&worker.name, 16.0));
    }
    let omitted = matching.count();
    if omitted > 0 {
        names.push(fill_text(lang, Text::PictureOmittedCount, &[&omitted]));
    }
    (!names.is_empty()).then(|| lang.join_with_and(&names))
}

/// Describes the most serious current fault of the workers, if there is one.
fn trouble_text(frame: &Frame, lang: Lang, recent: &RecentPicks) -> Option<String> {
    // A task that is moved is assigned again, and must not count twice.
    let task_count = recent.count(|pick| pick.is_first);
    let failed = recent.count(|pick| pick.is_first && pick.has_failed);

    if let Some(down) = worker_names(frame, lang, |worker| worker.health == Health::Crashed) {
        let text =
            match (stranded_tasks(frame).is_empty(), &frame.session().model().policies.detect) {
                (true, _) => Text::BalanceNowDown,
                (false, Some(_)) => Text::BalanceNowStuck,
                (false, None) => Text::BalanceNowStuckForGood,
            };
        return Some(fill_text(lang, text, &[&down]));
    }
    if let Some(paused) = worker_names(frame, lang, |worker| worker.health == Health::Paused) {
        return Some(fill_text(lang, Text::BalanceNowPaused, &[&paused]));
    }
    if let Some(ejected) = worker_names(frame, lang, |worker| is_ejected(frame, worker.id)) {
        return Some(fill_text(lang, Text::BalanceNowEjected, &[&ejected, &failed, &task_count]));
    }
    if let Some(slow) = present_workers(frame).find(|worker| worker.health == Health::Slow) {
        let name = Font::plain(1.0).truncate(&slow.name, 16.0);
        let speed = format_percent(slow.speed / slow.nominal_speed);
        return Some(fill_text(lang, Text::BalanceNowSlow, &[&name, &speed, &slow.queue.length]));
    }
    (failed > 0).then(|| fill_text(lang, Text::BalanceNowFailed, &[&failed, &task_count]))
}

/// Counts the tasks in all queues and the idle workers. The sentence keeps its words as the numbers
/// change, so that it can be read during playback.
fn queue_text(frame: &Frame, lang: Lang) -> String {
    let is_idle =
        |it: &&WorkerView| it.running.is_empty() && unavailable_reason(frame, it).is_none();
    let idle = present_workers(frame).filter(is_idle).count();
    let total = present_workers(frame).count();

    let central = frame.view.central.length;
    if frame.view.binding == Binding::Late {
        return fill_text(lang, Text::BalanceNowCentral, &[&central, &idle, &total]);
    }
    let queued: usize = frame.view.workers.iter().map(|worker| worker.queue.length).sum();
    fill_text(lang, Text::BalanceNowQueued, &[&(central + queued), &idle, &total])
}

/// Puts the number of rejected tasks, if there are any, before a `sentence` about the completed
/// ones.
pub fn with_rejections(frame: &Frame, lang: Lang, sentence: String) -> String {
    let tally = &frame.view.tally;
    // The tally counts cancelled tasks, such as the losers of hedges, as rejected.
    match tally.rejected.saturating_sub(frame.world().cancelled_count()) {
        0 => sentence,
        rejected => {
            fill_text(lang, Text::BalanceEndRejected, &[&sentence, &rejected, &tally.arrived])
        }
    }
}

pub fn latency_text(frame: &Frame, lang: Lang) -> String {
    let task_metrics = &frame.view.metrics.all;
    let latency = match task_metrics.tasks {
        0 if frame.view.tally.completed > 0 => fill_text(
            lang,
            Text::JobSomeDone,
            &[&frame.view.tally.completed, &frame.view.tally.arrived],
        ),
        0 => fill_text(lang, Text::BalanceEndNone, &[&frame.view.tally.arrived]),
        _ => lang.translate_with(
            Text::BalanceEnd,
            &[
                &format_seconds(task_metrics.turnaround.mean),
                &format_seconds(task_metrics.turnaround.p99),
            ],
        ),
    };
    with_rejections(frame, lang, latency)
}

fn final_caption(frame: &Frame, lang: Lang) -> StageCaption {
    let metrics = &frame.view.metrics;
    let ejections =
        metrics.resilience.as_ref().and_then(|it| it.healing.as_ref()).map_or(0, |it| it.ejections);
    if let Some(clients) = metrics.clients().filter(|clients| clients.failed > 0) {
        let summary = fill_text(
            lang,
            Text::BalanceEndFailed,
            &[&clients.failed, &clients.requests, &ejections],
        );
        return StageCaption {
            text: summary,
            detail: unfinished_caption(frame, lang).unwrap_or_else(|| latency_text(frame, lang)),
        };
    }

    let busy = |worker: &&WorkerView| (worker.utilisation * 1e6) as u64;
    let spread = present_workers(frame)
        .max_by_key(busy)
        .zip(present_workers(frame).min_by_key(busy))
        .map(|(busiest, idlest)| {
            let shares = [busiest, idlest].map(|worker| format_percent(worker.utilisation));
            lang.translate_with(
                Text::BalanceEndBusy,
                &[&busiest.name, &shares[0], &idlest.name, &shares[1]],
            )
        });
    let comparison = frame.ghost.as_ref().map(|ghost| verdict(frame, ghost, lang));
    StageCaption {
        text: latency_text(frame, lang),
        detail: unfinished_caption(frame, lang).or(comparison).or(spread).unwrap_or_default(),
    }
}
