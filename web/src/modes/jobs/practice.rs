//! Practice mode. The student fills in the Gantt chart for a job table generated from a seed, and
//! gets an explanation of the first incorrect time slot.

use super::{grid, settings, short_and_full_name};
use crate::browser;
use crate::state::jobs::{JobTable, JobsRequest};
use crate::state::practice::{Practice, PracticeRequest};
use crate::state::{Command, Scene, filter_callback};
use switchyard::clock::Time;
use switchyard::jobs::practice::{GanttSlots, JOB_COUNT, QueueSnapshot, RankedJob};
use switchyard::jobs::table::{Column, format_micros};
use switchyard::jobs::{Discipline, JobSet, SchedulingMethod};
use switchyard_picture::numbers::format_trimmed;
use switchyard_picture::text::Text;
use yew::{Event, Html, KeyboardEvent, classes, html};

fn command(request: PracticeRequest) -> Command {
    Command::Jobs(JobsRequest::Practice(request))
}

/// Renders the problem and the answer form. `scene` holds the page's state and receives its
/// commands; its `fill` translates a text and fills in the placeholders.
pub(super) fn practice(scene: &Scene, jobs: &JobTable, practice: &Practice) -> Html {
    let (job_set, _) = jobs.job_set();
    let Practice { seed, has_io, .. } = *practice;
    let choose = filter_callback(&scene.emit, |event: Event| {
        let key = browser::selected_value(&event)?;
        SchedulingMethod::from_key(&key).map(JobsRequest::ChooseMethod).map(Command::Jobs)
    });
    let option = |method: SchedulingMethod| {
        html! { <option value={method.key()} selected={method == jobs.method}>{ scene.translate(short_and_full_name(method)[0]) }</option> }
    };
    html! {
        <>
            <div class="jobs-given">
                <h2>{ scene.translate(Text::PracticeTitle) }</h2>
                { table(scene, jobs, seed) }
                <div class="jobs-rules">
                    <label class="jobs-rule">
                        <span>{ scene.translate(Text::PracticeMethod) }</span>
                        <select data-testid="practice-method" onchange={choose}>{ for SchedulingMethod::ALL.map(option) }</select>
                    </label>
                    <label class="jobs-rule">
                        <span>{ scene.translate(Text::PracticeWithIo) }</span>
                        <input type="checkbox" data-testid="practice-io" checked={has_io}
                            onchange={scene.emit.reform(move |_| command(PracticeRequest::Begin(seed, !has_io)))} />
                    </label>
                </div>
                { settings::settings(scene, jobs, &job_set, &[jobs.method]) }
            </div>
            if let Some(slots) = &practice.slots {
                { answer_form(scene, &job_set, jobs, practice, slots) }
            } else {
                <p class="jobs-none" role="status">{ scene.translate(Text::PracticeTooManySlots) }</p>
            }
        </>
    }
}

/// Renders the job table, without its empty columns.
fn table(scene: &Scene, jobs: &JobTable, seed: u32) -> Html {
    let is_used = |column: &Column| jobs.rows.iter().any(|row| !row[column.index()].is_empty());
    let columns = || Column::ALL.into_iter().filter(is_used);
    html! {
        <table class="practice-table" data-testid="practice-table">
            <caption>{ scene.translate_with(Text::PracticeTable, &[&seed.to_string()]) }</caption>
            <thead><tr>{ for columns().map(|column| html! { <th scope="col">{ scene.translate(grid::column_label(column)) }</th> }) }</tr></thead>
            <tbody>
                { for jobs.rows.iter().map(|row| html! { <tr>{ for columns().map(|column| html! { <td>{ &row[column.index()] }</td> }) }</tr> }) }
            </tbody>
        </table>
    }
}

fn answer_form(
    scene: &Scene,
    job_set: &JobSet,
    jobs: &JobTable,
    practice: &Practice,
    slots: &GanttSlots,
) -> Html {
    let method = jobs.method;
    let last = slots.jobs.len() - 1;
    let cursor = practice.cursor;
    let answer_at = |slot: usize| practice.answer.get(slot).copied().flatten();
    let first_mistake = slots.first_wrong_slot(&practice.answer);
    let is_solved = practice.is_checked && practice.first_unsolved_slot().is_none();
    let fill_slot = PracticeRequest::Fill;
    let erase = PracticeRequest::Erase;
    let check = PracticeRequest::Check;
    let onkeydown = filter_callback(&scene.emit, move |event: KeyboardEvent| {
        let request = match event.key().as_str() {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return None,
            "ArrowLeft" => PracticeRequest::MoveBy(-1),
            "ArrowRight" => PracticeRequest::MoveBy(1),
            "Backspace" | "Delete" => erase,
            "Enter" => check,
            key => fill_slot(
                key.parse()
                    .ok()
                    .filter(|number| *number <= JOB_COUNT)
                    .map(|number: usize| number.checked_sub(1))?,
            ),
        };
        event.prevent_default();
        event.stop_propagation();
        Some(command(request))
    });
    let name = |job: Option<usize>| {
        job.map_or(scene.translate(Text::PracticeIdle), |job| job_set.jobs[job].name.as_str())
    };
    let colour = |job: Option<usize>| job.map_or("idle".to_owned(), |job| format!("c-{job}"));
    let cell = |slot: usize| {
        let is_wrong = practice.is_checked && first_mistake == Some(slot);
        html! {
            <div key={slot} id={format!("slot-{slot}")} role="option" aria-selected={(slot == cursor).to_string()}
                class={classes!(answer_at(slot).map(colour), is_wrong.then_some("wrong"))} onclick={scene.command_callback(command(PracticeRequest::MoveTo(slot)))}>
                <small>{ format_micros(slots.start_time(slot).0) }</small><b>{ answer_at(slot).map(name) }</b>
            </div>
        }
    };
    let button = |id: &'static str, class: &'static str, label: Text, request| {
        html! { <button {class} data-testid={id} onclick={scene.command_callback(command(request))}>{ scene.translate(label) }</button> }
    };
    let [check_class, next_class] =
        if is_solved { ["plain boxed", "plain main"] } else { ["plain main", "plain boxed"] };
    html! {
        <div class="jobs-found practice">
            <p><strong>{ scene.translate(short_and_full_name(method)[0]) }</strong>{ " · " }{ scene.translate(Text::PracticeTask) }</p>
            <div class="practice-slots" role="listbox" aria-orientation="horizontal" tabindex="0" data-testid="practice-slots"
                aria-label={scene.translate(Text::Gantt)} aria-activedescendant={format!("slot-{cursor}")} {onkeydown}>
                { for (0..=last).map(cell) }
            </div>
            <div class="practice-pad">
                { for (0..JOB_COUNT).map(Some).chain([None]).map(|job| html! {
                    <button class={colour(job)} data-testid={format!("fill-{}", colour(job))} onclick={scene.command_callback(command(fill_slot(job)))}>{ name(job) }</button>
                }) }
                { button("practice-erase", "plain boxed", Text::PracticeErase, erase) }
                <small>{ scene.translate(Text::PracticeKeys) }</small>
            </div>
            <div class="jobs-files">
                { button("practice-check", check_class, Text::PracticeCheck, check) }
                { button("practice-next", next_class, Text::PracticeNext, PracticeRequest::Begin(practice.seed.wrapping_add(1), practice.has_io)) }
                { button("practice-end", "plain", Text::PracticeSolution, PracticeRequest::End) }
                { super::restore_button(scene, jobs) }
            </div>
            <div class={classes!("practice-verdict", first_mistake.map(|_| "wrong"))} role="status" data-testid="practice-verdict">
                if practice.is_checked {
                    if let Some(slot) = first_mistake {
                        { explanation(scene, job_set, method, slots.start_time(slot), slots.jobs[slot], answer_at(slot).flatten()) }
                    } else {
                        <p><strong>{ scene.translate(if is_solved { Text::PracticeRight } else { Text::PracticeRightSoFar }) }</strong></p>
                    }
                }
            </div>
        </div>
    }
}

/// Explains the slot at time `at`: which job runs, why the student's job does not, the ready queue,
/// and the scheduling rule.
fn explanation(
    scene: &Scene,
    job_set: &JobSet,
    method: SchedulingMethod,
    at: Time,
    correct: Option<usize>,
    answered: Option<usize>,
) -> Html {
    let Some(QueueSnapshot { running, ready, in_io }) = QueueSnapshot::new(job_set, method, at)
    else {
        return html! {};
    };
    let name = |job: usize| job_set.jobs[job].name.as_str();
    let time = format_micros(at.0);
    let [ranking_key, rule] = rule_texts(job_set, method);
    let ranked = |(job, value): &RankedJob| match value {
        Some(value) => scene.translate_with(
            Text::PracticeRanked,
            &[name(*job), scene.translate(ranking_key), &format_trimmed(*value, 2)],
        ),
        None => name(*job).to_owned(),
    };
    let correct_text = match (correct, &running) {
        (Some(_), Some(running)) => {
            scene.translate_with(Text::PracticeRuns, &[&time, &ranked(running)])
        }
        (None, Some((job, _))) => {
            scene.translate_with(Text::PracticeSwitches, &[&time, name(*job)])
        }
        (_, None) => scene.translate_with(Text::PracticeNoneRuns, &[&time]),
    };
    let not_ready_text = answered
        .filter(|job| !running.iter().chain(&ready).any(|(other, _)| other == job))
        .map(|job| {
            let reason = if job_set.jobs[job].arrival > at {
                Text::PracticeNotArrived
            } else if in_io.contains(&job) {
                Text::PracticeInIo
            } else {
                Text::PracticeDone
            };
            scene.translate_with(reason, &[name(job)])
        });
    let queue = if ready.is_empty() {
        scene.translate(Text::QueueEmpty).to_owned()
    } else {
        ready.iter().map(ranked).collect::<Vec<_>>().join(" ← ")
    };
    html! {
        <>
            <p><strong>{ correct_text }</strong>{ " " }{ not_ready_text }</p>
            <p>{ scene.translate_with(Text::PracticeQueue, &[&queue]) }</p>
            <p>{ scene.translate(rule) }if !job_set.settings.context_switch.is_zero() { { " " }{ scene.translate(Text::PracticeRuleSwitch) } }</p>
        </>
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
    match method.closest_discipline() {
        _ if method == SchedulingMethod::Hrrn => [Text::ScoreResponseRatio, Text::PracticeRuleHrrn],
        _ if method == SchedulingMethod::Feedback && job_set.settings.preempted_to_back => {
            [Text::PracticeLevel, Text::PracticeRuleMlfqPreemptedToBack]
        }
        _ if method == SchedulingMethod::Feedback => [Text::PracticeLevel, Text::PracticeRuleMlfq],
        Discipline::Fcfs => [Text::QueueKeyArrived, Text::PracticeRuleFcfs],
        Discipline::Sjf => [by_burst(Text::QueueKeyLength), Text::PracticeRuleSjf],
        Discipline::Srtf => [by_burst(Text::QueueKeyRemaining), Text::PracticeRuleSrtf],
        Discipline::RoundRobin if job_set.settings.rules.arrival_first => {
            [Text::QueueKeyJoined, Text::PracticeRuleRr]
        }
        Discipline::RoundRobin => [Text::QueueKeyJoined, Text::PracticeRuleRrAfter],
        Discipline::Priority => [Text::ScorePriority, Text::PracticeRulePriority],
        Discipline::PreemptivePriority => [Text::ScorePriority, Text::PracticeRulePreemptive],
        Discipline::Edf => [Text::QueueKeyDeadline, Text::PracticeRuleEdf],
    }
}
