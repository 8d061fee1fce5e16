//! Practice mode. The student fills in the Gantt chart for a job table generated from a seed, and
//! gets an explanation of the first incorrect time slot.

use super::explanation::explanation;
use super::{settings, short_and_full_name};
use crate::browser;
use crate::modes::jobs::input::column_label;
use crate::modes::jobs::practice::{Practice, PracticeRequest};
use crate::modes::jobs::state::{JobTable, JobsRequest};
use crate::state::{Command, Scene, filter_callback};
use switchyard_api::jobs::practice::{GanttSlots, JOB_COUNT};
use switchyard_api::jobs::table::{Column, format_micros};
use switchyard_api::jobs::{JobSet, SchedulingMethod};
use switchyard_view::text::Text;
use yew::{Event, Html, KeyboardEvent, classes, html};

fn command(request: PracticeRequest) -> Command {
    Command::to_mode(JobsRequest::Practice(request))
}

/// Renders the problem and the answer form. `scene` holds the page's state and receives its
/// commands; its `fill` translates a text and fills in the placeholders.
pub(super) fn practice(scene: &Scene, jobs: &JobTable, practice: &Practice) -> Html {
    let job_set = jobs.job_set();
    let Practice { seed, has_io, .. } = *practice;
    let conflict = job_set.conflict(jobs.method, scene.ui.lang);

    let choose = filter_callback(&scene.emit, |event: Event| {
        let key = browser::selected_value(&event)?;
        SchedulingMethod::from_key(&key).map(JobsRequest::ChooseMethod).map(Command::to_mode)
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
            if let (Some(slots), None) = (&practice.slots, conflict) {
                { answer_form(scene, &job_set, jobs, practice, slots) }
            } else {
                <p class="jobs-none" role="status">{ conflict.unwrap_or(scene.translate(Text::PracticeTooManySlots)) }</p>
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
            <thead><tr>{ for columns().map(|column| html! { <th scope="col">{ scene.translate(column_label(column, jobs.method)) }</th> }) }</tr></thead>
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

    // A CPU that switches between jobs runs none, but is not idle.
    let has_switches = !job_set.settings.context_switch.is_zero();
    let no_job = if has_switches { Text::PracticeNoJob } else { Text::PracticeIdle };
    let name = |job: Option<usize>| {
        job.map_or(scene.translate(no_job), |job| job_set.jobs[job].name.as_str())
    };
    let colour = |job: Option<usize>| job.map_or("idle".to_owned(), |job| format!("c-{job}"));
    let cell = |slot: usize| {
        let is_wrong = practice.is_checked && first_mistake == Some(slot);
        html! {
            <div key={slot} id={format!("slot-{slot}")} role="option" aria-selected={(slot == cursor).to_string()}
                class={classes!(answer_at(slot).map(colour), is_wrong.then_some("wrong"))} onclick={scene.command_callback(command(PracticeRequest::MoveTo(slot)))}>
                <small class={classes!((!slot.is_multiple_of(slots.cpus)).then_some("unseen"))}>{ format_micros(slots.start_time(slot).0) }</small><b>{ answer_at(slot).map(name) }</b>
            </div>
        }
    };
    let column = |first: usize| html! { <div role="none">{ for (first..first + slots.cpus).map(cell) }</div> };

    let button = |id: &'static str, class: &'static str, label: Text, request| {
        html! { <button {class} data-testid={id} onclick={scene.command_callback(command(request))}>{ scene.translate(label) }</button> }
    };
    let [check_class, next_class] =
        if is_solved { ["plain boxed", "plain main"] } else { ["plain main", "plain boxed"] };

    html! {
        <div class="jobs-found practice">
            <p><strong>{ scene.translate(short_and_full_name(method)[0]) }</strong>{ " · " }{ scene.translate(if slots.cpus > 1 { Text::PracticeTaskSeveralCpus } else { Text::PracticeTask }) }</p>
            <div class="practice-slots" role="listbox" aria-orientation="horizontal" tabindex="0" data-testid="practice-slots"
                aria-label={scene.translate(Text::Gantt)} aria-activedescendant={format!("slot-{cursor}")} {onkeydown}>
                { for (0..slots.jobs.len()).step_by(slots.cpus).map(column) }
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
                        { explanation(scene, job_set, method, slots, slot, answer_at(slot).flatten()) }
                    } else {
                        <p><strong>{ scene.translate(if is_solved { Text::PracticeRight } else { Text::PracticeRightSoFar }) }</strong></p>
                    }
                }
            </div>
        </div>
    }
}
