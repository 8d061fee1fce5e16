//! The table in which jobs are typed, and what becomes of them at every keystroke: a Gantt chart with waiting times, and the
//! same jobs under the other disciplines.
//!
//! It stands where the stage and the panels stood. The run of the page is the run of these jobs under the chosen discipline,
//! so that its link, its figures and its data are those of any run.

mod chart;
mod grid;

use crate::state::jobs::{Jobs, JobsRequest};
use crate::state::{self, Command, Scene};
use crate::widgets::icons::icon;
use crate::widgets::stylesheet;
use chart::Axis;
use switchyard::clock::Duration;
use switchyard::jobs::table::{self, Fault, number};
use switchyard::jobs::{Discipline, Plan, Rules, Schedule, Times};
use switchyard_picture::numbers::short;
use switchyard_picture::text::{Lang, Text};
use switchyard_places::Place;
use yew::{Html, classes, html};

/// What textbooks call a discipline, and what that stands for.
pub fn names(discipline: Discipline) -> [Text; 2] {
    match discipline {
        Discipline::Fcfs => [Text::JobsFcfs, Text::JobsFcfsLong],
        Discipline::Sjf => [Text::JobsSjf, Text::JobsSjfLong],
        Discipline::Srtf => [Text::JobsSrtf, Text::JobsSrtfLong],
        Discipline::RoundRobin => [Text::JobsRr, Text::JobsRrLong],
        Discipline::Priority => [Text::JobsByPriority, Text::JobsByPriorityLong],
        Discipline::PreemptivePriority => [Text::JobsPreemptive, Text::JobsPreemptiveLong],
        Discipline::Edf => [Text::JobsEdf, Text::JobsEdfLong],
    }
}

/// What stands small below a discipline's name: the choice that decides its chart.
pub fn rule_of(lang: Lang, discipline: Discipline, rules: &Rules) -> String {
    match discipline {
        Discipline::RoundRobin => lang.fill(Text::JobsQuantumOf, &[&number(rules.quantum.0)]),
        Discipline::Priority | Discipline::PreemptivePriority => {
            lang.translate(if rules.larger_first { Text::JobsLargerFirst } else { Text::JobsSmallerFirst }).to_owned()
        }
        _ => String::new(),
    }
}

/// A figure of the table.
pub fn figure(time: Duration) -> String {
    short(time.as_secs_f64(), 2)
}

/// The view.
pub fn jobs(scene: &Scene, jobs: &Jobs) -> Html {
    let (plan, places) = jobs.plan();
    let schedule = |discipline| Plan { discipline, ..plan.clone() }.schedule().ok().flatten();
    let shown: Vec<_> = Discipline::ALL
        .into_iter()
        .filter(|discipline| discipline.suits(&plan.jobs))
        .map(|one| (one, schedule(one)))
        .collect();
    let chosen = shown.iter().find(|(one, _)| *one == jobs.discipline).and_then(|(_, schedule)| schedule.as_ref());
    let end = shown.iter().filter_map(|(_, schedule)| Some(schedule.as_ref()?.end())).max().unwrap_or_default();
    let axis = Axis::to(end);
    html! {
        <section class="jobs" id="stage" data-testid="jobs-view" aria-label={scene.translate(Text::JobsTitle)} tabindex="-1">
            <stylesheet::Stylesheet text={include_str!("jobs/style.css")} />
            <div class="jobs-given">
                <h2>{ scene.translate(Text::JobsTitle) }</h2>
                { grid::grid(scene, jobs) }
                { grid::rules(scene, jobs, &plan) }
                { files(scene, jobs) }
            </div>
            if plan.jobs.is_empty() {
                <p class="jobs-none soft">{ scene.translate(Text::JobsNone) }</p>
            } else {
                <div class="jobs-found">
                    if let Some(schedule) = chosen {
                        { chart::chart(scene, &plan, &places, schedule, &axis) }
                        { chart::formulas(scene) }
                    } else {
                        <p class="jobs-none" role="status">{ scene.translate(Text::JobsTooMany) }</p>
                    }
                    { compare(scene, jobs, &plan, &places, &shown, &axis) }
                </div>
            }
        </section>
    }
}

fn files(scene: &Scene, jobs: &Jobs) -> Html {
    let button = |key: &'static str, label: Text, command: Command| {
        html! { <button class="plain boxed" data-testid={key} onclick={scene.on(command)}>{ scene.translate(label) }</button> }
    };
    html! {
        <div class="jobs-files">
            { button("jobs-link", Text::JobsLink, Command::Share) }
            { button("jobs-picture", Text::JobsPicture, Command::ToggleDialog(state::Dialog::Export)) }
            { button("jobs-copy", Text::JobsCopy, Command::Jobs(JobsRequest::Copy)) }
            <button class="plain boxed" data-testid="jobs-watch" onclick={scene.on(Command::Jobs(JobsRequest::Close))}>
                { icon("play") }{ scene.translate(Text::JobsWatch) }</button>
            <a data-testid="jobs-homework" href={homework(scene.ui.lang, jobs)} target="_blank">{ scene.translate(Text::JobsHomework) }</a>
        </div>
    }
}

/// The address of the guide's homework page with this table in its form: see `static/teach/homework.js`.
fn homework(lang: Lang, jobs: &Jobs) -> String {
    let rows: Vec<_> = table::rows(&jobs.plan().0).iter().map(|row| row.join("\t").trim_end().to_owned()).collect();
    let rows: String = rows.join("\n").bytes().map(|byte| format!("%{byte:02X}")).collect();
    let page = Place::Guide.address(lang).replace("index.html", "homework.html");
    let Rules { quantum, arrival_first, larger_first } = jobs.rules;
    let (policy, quantum) = (jobs.discipline.key(), number(quantum.0));
    format!(
        "../{page}#table={rows}&policies={policy}&quantum={quantum}&preemptedFirst={}&largerFirst={larger_first}",
        !arrival_first
    )
}

/// The same jobs under each discipline: its strip, its averages. A click shows its chart.
fn compare(
    scene: &Scene,
    jobs: &Jobs,
    plan: &Plan,
    places: &[usize],
    shown: &[(Discipline, Option<Schedule>)],
    axis: &Axis,
) -> Html {
    let least = shown
        .iter()
        .filter_map(|(_, schedule)| Some(schedule.as_ref()?.mean(|job| job.waiting)))
        .fold(f64::MAX, f64::min);
    let row = |(discipline, schedule): &(Discipline, Option<Schedule>)| {
        let [name, long] = names(*discipline);
        let current = *discipline == jobs.discipline;
        let mean =
            |of: fn(&Times) -> Duration| schedule.as_ref().map_or("–".to_owned(), |one| short(one.mean(of), 2));
        let best = schedule.as_ref().is_some_and(|one| one.mean(|job| job.waiting) <= least + 1e-9);
        let choose = scene.on(Command::Jobs(JobsRequest::Choose(*discipline)));
        let key = discipline.key();
        html! {
            <tr {key} class={classes!(current.then_some("chosen"))} data-testid={format!("jobs-{key}")}>
                <th scope="row">
                    <button class="link" aria-pressed={current.to_string()} title={scene.translate(long)} onclick={choose.clone()}>{ scene.translate(name) }</button>
                    <small>{ rule_of(scene.ui.lang, *discipline, &jobs.rules) }</small>
                </th>
                <td class="jobs-strip" onclick={choose}>
                    if let Some(schedule) = schedule { { chart::strip(plan, places, schedule, axis) } }
                </td>
                <td data-label={scene.translate(Text::JobsEnd)}>{ schedule.as_ref().and_then(|one| one.bars.last()).map(|bar| number(bar.end.0)) }</td>
                <td class={classes!("main", best.then_some("least"))} data-label={scene.translate(Text::JobsWaiting)}>{ mean(|job| job.waiting) }</td>
                <td data-label={scene.translate(Text::JobsTurnaround)}>{ mean(|job| job.turnaround) }</td>
                <td data-label={scene.translate(Text::JobsResponse)}>{ mean(|job| job.response) }</td>
            </tr>
        }
    };
    html! {
        <table class="jobs-table jobs-compare">
            <caption><strong>{ scene.translate(Text::JobsCompare) }</strong><span class="soft">{ scene.translate(Text::JobsCompareHint) }</span></caption>
            { chart::head(scene, None) }
            <tbody>{ for shown.iter().map(row) }</tbody>
        </table>
    }
}

/// What is wrong with a cell, in words.
fn fault(lang: Lang, fault: Fault) -> &'static str {
    lang.translate(match fault {
        Fault::NoNumber => Text::JobsNoNumber,
        Fault::NoBurst => Text::JobsNoBurst,
        Fault::NotWhole => Text::JobsNotWhole,
        Fault::TooEarly => Text::JobsTooEarly,
    })
}

/// The results as a table for spreadsheets and documents: a row for each job, and the averages.
pub fn copied(lang: Lang, jobs: &Jobs) -> Option<String> {
    let (plan, _) = jobs.plan();
    let schedule = plan.schedule().ok()??;
    let head = [
        Text::JobsJob,
        Text::JobsArrival,
        Text::JobsBurst,
        Text::JobsEnd,
        Text::JobsWaiting,
        Text::JobsTurnaround,
        Text::JobsResponse,
    ];
    let mut lines = vec![head.map(|text| lang.translate(text).to_owned()).join("\t")];
    for (job, times) in plan.jobs.iter().zip(&schedule.times) {
        let figures = [job.arrival.0, job.burst.0, times.end.0, times.waiting.0, times.turnaround.0, times.response.0];
        lines.push(format!("{}\t{}", job.name, figures.map(number).join("\t")));
    }
    let means =
        [schedule.mean(|job| job.waiting), schedule.mean(|job| job.turnaround), schedule.mean(|job| job.response)];
    lines.push(format!("{}\t\t\t\t{}", lang.translate(Text::JobsAverage), means.map(|mean| short(mean, 2)).join("\t")));
    Some(lines.join("\n"))
}
