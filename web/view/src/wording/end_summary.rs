//! The caption that summarises a finished run.
//!
//! Rare findings come first, because they are most likely the point of the scenario: a safety
//! violation, stuck work, stale reads, healing actions, containers, elections. The outcome of the
//! tasks is included whenever any arrived.

use super::StageCaption;
use super::metrics::format_measured;
use super::status::{describe_current_violation, describe_leadership};
use super::unfinished_work::{stuck_change_sentence, unfinished_sentence};
use super::{describe_disk_faults, fill_text, incident};
use crate::frame::Frame;
use crate::numbers::{format_decimal, format_duration, format_seconds};
use crate::text::{Lang, Text};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::progress::Progress;
use switchyard_api::scenario::Input;
use switchyard_api::view::View;

/// The number of sentences up to which findings are added before the outcome of the tasks.
/// Sentences about a violation or stuck work count towards it, but are never cut.
const FINDINGS_MAX: usize = 2;

/// Returns the caption that the stage (the animated picture of the run) shows at the end.
pub fn end_caption(frame: &Frame, lang: Lang) -> StageCaption {
    let Progress { unfinished, stuck_changes, .. } = frame.world().progress();
    let (stuck, in_progress) = if unfinished.as_ref().is_some_and(|unfinished| unfinished.stuck > 0)
    {
        (unfinished, None)
    } else {
        (None, unfinished)
    };

    let mut sentences = Vec::new();
    if let Some(violation) = describe_current_violation(frame, lang) {
        sentences.push(violation);
        sentences.extend(describe_disk_faults(frame, lang).into_iter().take(1));
    }
    if let Some(stuck) = stuck {
        sentences.push(unfinished_sentence(lang, &stuck));
        if stuck.is_violation {
            sentences.push(lang.translate(Text::LivenessViolated).to_owned());
        }
    }
    for change in &stuck_changes {
        sentences.push(stuck_change_sentence(lang, change));
        if change.is_violation {
            sentences.push(lang.translate(Text::LivenessViolated).to_owned());
        }
    }
    let remaining_slots = FINDINGS_MAX.saturating_sub(sentences.len());
    sentences.extend(findings(frame, lang).into_iter().take(remaining_slots));
    let cancelled = frame.world().cancelled_count();
    sentences.extend(describe_task_outcome(&frame.view, cancelled, lang));
    sentences.extend(in_progress.map(|unfinished| unfinished_sentence(lang, &unfinished)));

    match sentences.split_first() {
        Some((text, rest)) => {
            StageCaption { text: text.clone(), detail: join_sentences(lang, rest) }
        }
        None => {
            let text = lang.translate_with(
                Text::EndEmpty,
                &[&format_duration(frame.view.now.since(Time::ZERO))],
            );
            StageCaption { text, detail: String::new() }
        }
    }
}

/// Returns sentences about the notable results of the run, rarest first.
fn findings(frame: &Frame, lang: Lang) -> Vec<String> {
    let view = &frame.view;
    let control = &frame.view.control_tally;
    let disks = view.metrics.disks.unwrap_or_default();
    let healing = view
        .metrics
        .resilience
        .as_ref()
        .and_then(|resilience| resilience.healing)
        .unwrap_or_default();
    let counted = [
        (control.stale_reads, Text::EndStaleOne, Text::EndStale),
        // `refused` counts the orders of deposed leaders that workers refused.
        (control.refused, Text::EndStaleOrdersOne, Text::EndStaleOrders),
        (disks.wrong_results, Text::EndWrongResultsOne, Text::EndWrongResults),
        (disks.discarded_results, Text::EndDiscardedOne, Text::EndDiscarded),
        (disks.repaired, Text::EndRepairedOne, Text::EndRepaired),
        (healing.quarantines, Text::EndQuarantinedOne, Text::EndQuarantined),
        (healing.restarts, Text::EndRestartsOne, Text::EndRestarts),
        (healing.replacements, Text::EndReplacedOne, Text::EndReplaced),
        (healing.migrations, Text::EndMigratedOne, Text::EndMigrated),
        (view.container_tally.evicted, Text::EndEvictedOne, Text::EndEvicted),
    ];

    let was_read =
        frame.session().model().script.iter().any(|step| matches!(step.input, Input::Read(_)));
    let mut found = Vec::new();
    if was_read && control.stale_reads == 0 {
        found.push(lang.translate_with(Text::EndStale, &["0"]));
    }
    found.extend(
        counted
            .iter()
            .filter(|(count, ..)| *count > 0)
            .map(|&(count, singular, plural)| lang.translate_count(count, singular, plural)),
    );
    found.extend(incident::request_summary(frame, lang));
    found.extend(view.metrics.availability().map(|availability| {
        fill_text(
            lang,
            Text::EndAvailable,
            &[&format_decimal(availability.measured * 100.0, 3), &availability.outages],
        )
    }));
    found.extend(describe_containers(view, lang));
    if view.control.len() > 1 {
        found.push(describe_elections(frame, lang));
    }
    found
}

/// Describes how many containers are ready or, if all were stopped, how long the slowest service
/// took to become ready.
fn describe_containers(view: &View, lang: Lang) -> Option<String> {
    let tally = &view.container_tally;
    let ready =
        view.services.iter().filter_map(|service| Some((service.time_to_ready?, &service.name)));
    match ready.max_by(|(left_secs, _), (right_secs, _)| left_secs.total_cmp(right_secs)) {
        Some((time_to_ready, name)) if tally.present == 0 => {
            Some(lang.translate_with(
                Text::EndContainersStopped,
                &[name, &format_seconds(time_to_ready)],
            ))
        }
        _ if view.services.is_empty() => None,
        _ => Some(fill_text(
            lang,
            Text::NarrateContainers,
            &[&(tally.ready + tally.completed), &tally.desired],
        )),
    }
}

/// Describes the current leader, the number of leaders elected and the time without a leader.
fn describe_elections(frame: &Frame, lang: Lang) -> String {
    let tally = &frame.view.control_tally;
    let leaders_elected = tally.offices;
    let text = if leaders_elected == 1 { Text::EndLeaderCountOne } else { Text::EndLeaderCount };
    let history = lang.translate_with(
        text,
        &[&leaders_elected.to_string(), &format_duration(Duration(tally.leaderless_us))],
    );
    join_sentences(lang, &[describe_leadership(frame, lang), history])
}

/// Describes the outcome of the tasks, or returns `None` if none arrived. `cancelled` is subtracted
/// because the tally counts those tasks as rejected.
fn describe_task_outcome(view: &View, cancelled: u64, lang: Lang) -> Option<String> {
    let tally = &view.tally;
    let metrics = &view.metrics;
    let span = format_seconds(metrics.makespan);
    let wait = format_measured(&metrics.all, format_seconds(metrics.all.wait.mean));
    let mut sentences = vec![match tally.completed {
        _ if tally.arrived == 0 => return None,
        0 => fill_text(lang, Text::EndNoneDone, &[&tally.arrived]),
        done => fill_text(lang, Text::EndTasks, &[&done, &tally.arrived, &span, &wait]),
    }];
    let rejected = tally.rejected.saturating_sub(cancelled);
    if rejected > 0 {
        sentences.push(lang.translate_count(rejected, Text::EndRejectedOne, Text::EndRejected));
    }
    if tally.requeued > 0 {
        sentences.push(lang.translate_count(
            tally.requeued,
            Text::EndRequeuedOne,
            Text::EndRequeued,
        ));
    }
    Some(join_sentences(lang, &sentences))
}

/// Joins sentences with spaces, except in Chinese, which has no space after a full stop.
fn join_sentences(lang: Lang, sentences: &[String]) -> String {
    sentences.join(if lang == Lang::Zh { "" } else { " " })
}
