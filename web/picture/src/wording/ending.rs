//! The result of a run that is over, with its numbers.
//!
//! What is rare goes first, since a scenario that has it is most likely about it: a violated safety property, stuck work,
//! stale reads, remedies, containers, elections. What became of the tasks is always said.

use super::StageCaption;
use super::status::{leadership, violation};
use super::{broken_assumptions, fill_text, incident};
use crate::frame::{Frame, StageSide};
use crate::numbers::{format_decimal, format_duration, format_seconds};
use crate::text::{Lang, Text, unfinished_sentence};
use switchyard::clock::{Duration, Time};
use switchyard::scenario::Input;
use switchyard::view::View;

/// The most findings that are told, besides the tasks.
const FINDINGS_MAX: usize = 2;

/// What stands below the stage at the end.
pub fn end_caption(frame: &Frame, lang: Lang) -> StageCaption {
    // Other stages share the session and have views of their own, so its progress is not theirs.
    let unfinished = (frame.side == StageSide::Shown).then(|| frame.session().world().progress().unfinished).flatten();
    let (stuck, under_way) =
        if unfinished.as_ref().is_some_and(|it| it.stuck > 0) { (unfinished, None) } else { (None, unfinished) };
    let mut all = Vec::new();
    if let Some(violation) = violation(frame, lang) {
        all.push(violation);
        all.extend(broken_assumptions(frame, lang).into_iter().take(1));
    }
    if let Some(stuck) = stuck {
        all.push(unfinished_sentence(lang, &stuck));
        all.extend(stuck.broken.then(|| lang.translate(Text::NoProgress).to_owned()));
    }
    let room = FINDINGS_MAX.saturating_sub(all.len());
    all.extend(findings(frame, lang).into_iter().take(room));
    let cancelled = if frame.side == StageSide::Shown { frame.session().world().cancelled() } else { 0 };
    all.extend(tasks(&frame.view, cancelled, lang));
    all.extend(under_way.map(|unfinished| unfinished_sentence(lang, &unfinished)));
    match all.split_first() {
        Some((said, more)) => StageCaption { text: said.clone(), detail: join_sentences(lang, more) },
        None => {
            let said = lang.fill(Text::EndEmpty, &[&format_duration(frame.view.now.since(Time::ZERO))]);
            StageCaption { text: said, detail: String::new() }
        }
    }
}

/// What sets this run apart, the rarest first.
fn findings(frame: &Frame, lang: Lang) -> Vec<String> {
    let view = &frame.view;
    let control = &frame.view.control_tally;
    let disks = view.metrics.disks.unwrap_or_default();
    let healing = view.metrics.resilience.as_ref().and_then(|it| it.healing).unwrap_or_default();
    let counted = [
        (control.stale_reads, Text::EndStaleOne, Text::EndStale),
        (control.refused, Text::EndRefusedOne, Text::EndRefused),
        (disks.wrong_results, Text::EndWrongOne, Text::EndWrong),
        (disks.discarded_results, Text::EndDiscardedOne, Text::EndDiscarded),
        (disks.repaired, Text::EndRepairedOne, Text::EndRepaired),
        (healing.quarantines, Text::EndQuarantinedOne, Text::EndQuarantined),
        (healing.restarts, Text::EndRestartsOne, Text::EndRestarts),
        (healing.replacements, Text::EndReplacedOne, Text::EndReplaced),
        (healing.migrations, Text::EndMigratedOne, Text::EndMigrated),
        (view.container_tally.evicted, Text::EndEvictedOne, Text::EndEvicted),
    ];
    let was_read = frame.session().scenario().script.iter().any(|step| matches!(step.input, Input::Read(_)));
    let mut found = Vec::new();
    found.extend((was_read && control.stale_reads == 0).then(|| lang.fill(Text::EndStale, &["0"])));
    found.extend(counted.iter().filter(|it| it.0 > 0).map(|&(count, one, many)| lang.count(count, one, many)));
    found.extend(incident::answers(frame, lang));
    found.extend(view.metrics.availability().map(|figures| {
        fill_text(lang, Text::EndAvailable, &[&format_decimal(figures.measured * 100.0, 3), &figures.outages])
    }));
    found.extend(containers(view, lang));
    if view.control.len() > 1 {
        found.push(elections(frame, lang));
    }
    found
}

/// How many containers are ready; when all were stopped, how long their start had taken.
fn containers(view: &View, lang: Lang) -> Option<String> {
    let tally = &view.container_tally;
    let ready = view.services.iter().filter_map(|service| Some((service.time_to_ready?, &service.name)));
    match ready.max_by(|one, other| one.0.total_cmp(&other.0)) {
        Some((after, name)) if tally.present == 0 => Some(lang.fill(Text::EndStopped, &[name, &format_seconds(after)])),
        _ if view.services.is_empty() => None,
        _ => Some(fill_text(lang, Text::NarrateContainers, &[&(tally.ready + tally.completed), &tally.desired])),
    }
}

/// The leader, the number of leaders elected, and the time without one.
fn elections(frame: &Frame, lang: Lang) -> String {
    let tally = &frame.view.control_tally;
    let text = if tally.offices == 1 { Text::EndOfficesOne } else { Text::EndOffices };
    let course = lang.fill(text, &[&tally.offices.to_string(), &format_duration(Duration(tally.leaderless_us))]);
    join_sentences(lang, &[leadership(frame, lang), course])
}

/// What became of the tasks, where there were any. The tally counts the `cancelled` ones as rejected.
fn tasks(view: &View, cancelled: u64, lang: Lang) -> Option<String> {
    let tally = &view.tally;
    let metrics = &view.metrics;
    let span = format_seconds(metrics.makespan);
    let wait = format_seconds(metrics.all.wait.mean);
    let mut all = vec![match tally.completed {
        _ if tally.arrived == 0 => return None,
        0 => fill_text(lang, Text::EndNoneDone, &[&tally.arrived]),
        done => fill_text(lang, Text::EndTasks, &[&done, &tally.arrived, &span, &wait]),
    }];
    let rejected = tally.rejected.saturating_sub(cancelled);
    all.extend((rejected > 0).then(|| lang.count(rejected, Text::EndRejectedOne, Text::EndRejected)));
    all.extend((tally.requeued > 0).then(|| lang.count(tally.requeued, Text::EndRequeuedOne, Text::EndRequeued)));
    Some(join_sentences(lang, &all))
}

/// Sentences in a row. Chinese has no space after its full stop.
fn join_sentences(lang: Lang, sentences: &[String]) -> String {
    sentences.join(if lang == Lang::Zh { "" } else { " " })
}
