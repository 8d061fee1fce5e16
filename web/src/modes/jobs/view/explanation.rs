//! The reply of practice mode to a wrong slot.

use crate::state::Scene;
use switchyard_api::jobs::practice::{GanttSlots, JobState, QueueSnapshot, RankedJob};
use switchyard_api::jobs::table::format_micros;
use switchyard_api::jobs::{JobSet, SchedulingMethod};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Explains `slot`: which jobs run, why the `answered` job does not, the ready queue, and the
/// scheduling rule.
pub(super) fn explanation(
    scene: &Scene,
    job_set: &JobSet,
    method: SchedulingMethod,
    slots: &GanttSlots,
    slot: usize,
    answered: Option<usize>,
) -> Html {
    let at = slots.start_time(slot);
    let Some(snapshot) = QueueSnapshot::new(job_set, method, at) else { return html! {} };
    let [ranking_key, rule] = rule_texts(job_set, method);
    let ranked = |&(job, value): &RankedJob| match value {
        Some(value) => scene.translate_with(
            Text::PracticeRanked,
            &[&job_set.jobs[job].name, scene.translate(ranking_key), &format_trimmed(value, 2)],
        ),
        None => job_set.jobs[job].name.clone(),
    };
    let list = |jobs: &[RankedJob], separator: &str| {
        jobs.iter().map(ranked).collect::<Vec<_>>().join(separator)
    };

    let running = snapshot.running();
    let time = format_micros(at.0);
    let names = list(&running, scene.ui.lang.pick(" and ", "、"));
    let correct = match running.len() {
        0 => scene.translate_with(Text::PracticeNoneRuns, &[&time]),
        _ if slots.simultaneous(slot) == [None] => {
            scene.translate_with(Text::PracticeSwitches, &[&time, &names])
        }
        1 => scene.translate_with(Text::PracticeRuns, &[&time, &names]),
        _ => scene.translate_with(Text::PracticeSeveralRun, &[&time, &names]),
    };
    let reason = answered.and_then(|job| reason_against(scene, job_set, &snapshot, job));

    let queue_label = if snapshot.chosen_count > 0 {
        Text::PracticeQueueBeforeChoice
    } else {
        Text::PracticeQueue
    };
    let queue = if snapshot.ready.is_empty() {
        scene.translate(Text::QueueEmpty).to_owned()
    } else {
        list(&snapshot.ready, " ← ")
    };

    html! {
        <>
            <p><strong>{ correct }</strong>{ " " }{ reason }</p>
            <p>{ scene.translate_with(queue_label, &[&queue]) }</p>
            <p>{ scene.translate(rule) }if !job_set.settings.context_switch.is_zero() { { " " }{ scene.translate(Text::PracticeRuleSwitch) } }</p>
        </>
    }
}

/// Returns the reason why `job` is the wrong entry, unless the values in the queue show it.
fn reason_against(
    scene: &Scene,
    job_set: &JobSet,
    snapshot: &QueueSnapshot,
    job: usize,
) -> Option<String> {
    let name = |job: usize| job_set.jobs[job].name.as_str();
    let about = |text, job| Some(scene.translate_with(text, &[name(job)]));
    let since = match snapshot.states[job] {
        JobState::NotArrived => return about(Text::PracticeNotArrived, job),
        JobState::OutsideMemory => return about(Text::PracticeOutsideMemory, job),
        JobState::InIo => return about(Text::PracticeInIo, job),
        JobState::Done => return about(Text::PracticeDone, job),
        JobState::ReadySince(since) => since,
    };

    let (chosen, waiting) = snapshot.ready.split_at(snapshot.chosen_count);
    if waiting.iter().all(|(other, _)| *other != job) {
        return if job_set.settings.cpus > 1 { about(Text::PracticeOneCpuEach, job) } else { None };
    }
    let Some(&(winner, value)) = chosen.last() else {
        return about(Text::PracticeNoCpuFree, job);
    };

    match snapshot.states[winner] {
        JobState::ReadySince(earlier) if value.is_none() && earlier < since => {
            Some(scene.translate_with(
                Text::PracticeWaitedLonger,
                &[name(winner), &format_micros(earlier.0), name(job), &format_micros(since.0)],
            ))
        }
        _ => None,
    }
}

/// Returns the name of the value by which `method` ranks jobs, followed by the description of its
/// rule.
fn rule_texts(job_set: &JobSet, method: SchedulingMethod) -> [Text; 2] {
    let by_burst = |whole_job_label| {
        if job_set.settings.next_burst && job_set.has_io() {
            Text::PracticeNextBurst
        } else {
            whole_job_label
        }
    };

    match method {
        SchedulingMethod::Hrrn => [Text::ScoreResponseRatio, Text::PracticeRuleHrrn],
        SchedulingMethod::Feedback if job_set.settings.preempted_to_back => {
            [Text::PracticeLevel, Text::PracticeRuleMlfqPreemptedToBack]
        }
        SchedulingMethod::Feedback => [Text::PracticeLevel, Text::PracticeRuleMlfq],
        SchedulingMethod::Multilevel => [Text::PracticeLevel, Text::PracticeRuleMlq],
        SchedulingMethod::Lrtf => [Text::QueueKeyRemaining, Text::PracticeRuleLrtf],
        SchedulingMethod::Fcfs => [Text::QueueKeyArrived, Text::PracticeRuleFcfs],
        SchedulingMethod::Sjf => [by_burst(Text::QueueKeyLength), Text::PracticeRuleSjf],
        SchedulingMethod::Srtf => [by_burst(Text::QueueKeyRemaining), Text::PracticeRuleSrtf],
        SchedulingMethod::RoundRobin if job_set.settings.arrival_first => {
            [Text::QueueKeyJoined, Text::PracticeRuleRr]
        }
        SchedulingMethod::RoundRobin => [Text::QueueKeyJoined, Text::PracticeRuleRrAfter],
        SchedulingMethod::Priority => [Text::ScorePriority, Text::PracticeRulePriority],
        SchedulingMethod::PreemptivePriority => [Text::ScorePriority, Text::PracticeRulePreemptive],
        SchedulingMethod::Edf => [Text::QueueKeyDeadline, Text::PracticeRuleEdf],
    }
}
