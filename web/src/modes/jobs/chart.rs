//! The Gantt chart of typed jobs: a row for each job with its waiting times, and all jobs in one strip.
//!
//! Bars have their places as parts of the width, so that a chart fits every column without being measured.

use super::{figure, names, rule_of};
use crate::state::Scene;
use crate::widgets::glossary::term;
use switchyard::clock::{Duration, Time};
use switchyard::jobs::table::number;
use switchyard::jobs::{Bar, Plan, Schedule, Times};
use switchyard_picture::numbers::{decimal, short};
use switchyard_picture::still::width_of;
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{AttrValue, Html, classes, html};

/// The narrowest chart that a page has room for, in pixels: texts that fit there fit everywhere.
const NARROWEST: f64 = 300.0;
/// How many colours there are.
const COLOURS: usize = 8;

/// The axis that all charts share.
pub(super) struct Axis {
    end: Time,
}

impl Axis {
    pub fn to(end: Time) -> Self {
        Self { end: end.max(Time(1)) }
    }

    fn part(&self, time: u64) -> f64 {
        time as f64 / self.end.0 as f64 * 100.0
    }

    fn ticks(&self) -> impl Iterator<Item = (Time, String)> {
        ticks::times(Time::ZERO, self.end, 8).into_iter().map(|(at, _)| (at, number(at.0)))
    }
}

fn percent(part: f64) -> AttrValue {
    format!("{}%", decimal(part, 3)).into()
}

/// The colour of the job in this row of the table.
fn colour(row: usize) -> String {
    format!("c-{}", row % COLOURS)
}

/// A bar with its text, where that fits.
fn bar(axis: &Axis, bar: &Bar, row: usize, text: &str, [top, height]: [f64; 2]) -> Html {
    let (x, width) = (axis.part(bar.start.0), axis.part(bar.end.since(bar.start).0));
    let fits = width_of(text, 12.0) + 6.0 < width / 100.0 * NARROWEST;
    html! {
        <g class={colour(row)}>
            <rect class="job" x={percent(x)} width={percent(width)} y={top.to_string()} height={height.to_string()} rx="3" />
            if fits {
                <text class="on" x={percent(x + width / 2.0)} y={(top + height / 2.0 + 4.0).to_string()}>{ text.to_owned() }</text>
            }
        </g>
    }
}

/// The heads of the columns that both tables have. With a schedule the axis stands above the charts.
pub(super) fn head(scene: &Scene, axis: Option<&Axis>) -> Html {
    // The formula stands below the names of the upper table; the lower one has it where the name is pointed at.
    let figure = |name: Text, formula: Text| {
        html! {
            <th scope="col" class="figure">{ term(scene, name) }if axis.is_some() { <small>{ scene.translate(formula) }</small> }</th>
        }
    };
    html! {
        <>
        <colgroup><col class="jobs-name" /><col /><col class="jobs-end" /><col class="jobs-time" /><col class="jobs-time" /><col class="jobs-time" /></colgroup>
        <thead class={classes!(axis.is_none().then_some("jobs-quiet"))}><tr>
            <th scope="col"><span class="unseen">{ scene.translate(Text::JobsJob) }</span></th>
            <td class="jobs-axis">
                if let Some(axis) = axis {
                    <svg width="100%" height="18" aria-hidden="true">
                        { for axis.ticks().map(|(at, label)| html! { <text x={percent(axis.part(at.0))} y="13">{ label }</text> }) }
                    </svg>
                }
            </td>
            <th scope="col" class="figure">{ scene.translate(Text::JobsEnd) }</th>
            { figure(Text::JobsWaiting, Text::JobsWaitingIs) }
            { figure(Text::JobsTurnaround, Text::JobsTurnaroundIs) }
            { figure(Text::JobsResponse, Text::JobsResponseIs) }
        </tr></thead>
        </>
    }
}

/// The formulas, where there is no room for them in the heads of the columns.
pub(super) fn formulas(scene: &Scene) -> Html {
    let all = [
        (Text::JobsWaiting, Text::JobsWaitingIs),
        (Text::JobsTurnaround, Text::JobsTurnaroundIs),
        (Text::JobsResponse, Text::JobsResponseIs),
    ];
    html! { <p class="jobs-formulas">{ for all.map(|(name, is)| html! { <span>{ format!("{} = {}", scene.translate(name), scene.translate(is)) }</span> }) }</p> }
}

/// The chart of one discipline, with each job's times and their averages.
pub(super) fn chart(scene: &Scene, plan: &Plan, places: &[usize], schedule: &Schedule, axis: &Axis) -> Html {
    let [name, long] = names(plan.discipline);
    let rule = rule_of(scene.ui.lang, plan.discipline, &plan.rules);
    let row = |(place, times): (usize, &Times)| {
        let job = &plan.jobs[place];
        let late = job.deadline.is_some_and(|deadline| times.end > deadline);
        html! {
            <tr key={place} data-testid={format!("job-row-{place}")}>
                <th scope="row" title={job.name.clone()}>{ &job.name }</th>
                <td class="jobs-bars">{ bars(scene, plan, places, schedule, axis, place) }</td>
                <td data-testid={format!("job-end-{place}")} data-label={scene.translate(Text::JobsEnd)}>{ number(times.end.0) }</td>
                <td class="main" data-label={scene.translate(Text::JobsWaiting)}>{ figure(times.waiting) }</td>
                <td data-label={scene.translate(Text::JobsTurnaround)}>{ figure(times.turnaround) }
                    if late { <small class="bad">{ scene.translate(Text::JobsLate) }</small> }</td>
                <td data-label={scene.translate(Text::JobsResponse)}>{ figure(times.response) }</td>
            </tr>
        }
    };
    let mean = |of: fn(&Times) -> Duration| short(schedule.mean(of), 2);
    html! {
        <table class="jobs-table jobs-chart" data-testid="jobs-chart">
            <caption><strong>{ scene.translate(name) }</strong>
                <span class="soft">{ scene.translate(long) }{ if rule.is_empty() { String::new() } else { format!(" · {rule}") } }</span></caption>
            { head(scene, Some(axis)) }
            <tbody>{ for schedule.times.iter().enumerate().map(row) }</tbody>
            <tfoot><tr>
                <th scope="row">{ scene.translate(Text::JobsAverage) }</th>
                <td class="jobs-sum" colspan="2">{ sum(schedule) }</td>
                <td class="main" data-testid="jobs-waiting" data-label={scene.translate(Text::JobsWaiting)}>{ mean(|job| job.waiting) }</td>
                <td data-label={scene.translate(Text::JobsTurnaround)}>{ mean(|job| job.turnaround) }</td>
                <td data-label={scene.translate(Text::JobsResponse)}>{ mean(|job| job.response) }</td>
            </tr></tfoot>
        </table>
    }
}

/// How the average waiting time comes about, as long as it can be read at a glance.
fn sum(schedule: &Schedule) -> String {
    const MOST: usize = 8;
    let count = schedule.times.len();
    if count > MOST {
        let sum: u64 = schedule.times.iter().map(|times| times.waiting.0).sum();
        return format!("{} ÷ {count} =", number(sum));
    }
    let parts: Vec<_> = schedule.times.iter().map(|times| number(times.waiting.0)).collect();
    format!("({}) ÷ {count} =", parts.join(" + "))
}

/// When one job arrived, waited and ran.
fn bars(scene: &Scene, plan: &Plan, places: &[usize], schedule: &Schedule, axis: &Axis, place: usize) -> Html {
    let job = &plan.jobs[place];
    let own: Vec<_> = schedule.bars.iter().filter(|bar| bar.job == place).collect();
    // It waits from its arrival to its first bar, and from each bar to the next.
    let ends = std::iter::once(job.arrival).chain(own.iter().map(|bar| bar.end));
    let waits = ends.zip(&own).map(|(from, bar)| (from, bar.start)).filter(|(from, to)| to > from);
    let row = places[place];
    let wait = |(from, to): (Time, Time)| {
        let (x, width) = (axis.part(from.0), axis.part(to.since(from).0));
        let text = scene.fill(Text::JobsWaits, &[&number(to.since(from).0)]);
        let fits = width_of(&text, 11.0) + 6.0 < width / 100.0 * NARROWEST;
        html! {
            <>
                <rect class="wait" x={percent(x)} width={percent(width)} y="17" height="7" />
                if fits { <text class="said" x={percent(x + width / 2.0)} y="13">{ text }</text> }
            </>
        }
    };
    html! {
        <svg width="100%" height="40" aria-hidden="true">
            { for axis.ticks().map(|(at, _)| html! { <line x1={percent(axis.part(at.0))} x2={percent(axis.part(at.0))} y1="0" y2="40" /> }) }
            <g class={colour(row)}>{ for waits.map(wait) }</g>
            { for own.iter().map(|one| bar(axis, one, row, &number(one.end.since(one.start).0), [6.0, 28.0])) }
            <line class="arrival" x1={percent(axis.part(job.arrival.0))} x2={percent(axis.part(job.arrival.0))} y1="8" y2="32" />
        </svg>
    }
}

/// All jobs in one strip, with the times at which bars begin and end.
pub(super) fn strip(plan: &Plan, places: &[usize], schedule: &Schedule, axis: &Axis) -> Html {
    html! {
        <svg width="100%" height="42" aria-hidden="true">
            { for schedule.bars.iter().map(|one| bar(axis, one, places[one.job], &plan.jobs[one.job].name, [0.0, 28.0])) }
            { for boundaries(&schedule.bars, axis).map(|(x, time)| html! { <text class="time" x={percent(x)} y="40">{ time }</text> }) }
        </svg>
    }
}

/// The places and times of the bars' boundaries, without those that would run into the one before.
fn boundaries(bars: &[Bar], axis: &Axis) -> impl Iterator<Item = (f64, String)> {
    let mut free = f64::MIN;
    bars.iter().flat_map(|bar| [bar.start, bar.end]).filter_map(move |at| {
        let (x, time) = (axis.part(at.0), number(at.0));
        let half = (width_of(&time, 10.0) + 3.0) / NARROWEST * 50.0;
        (x - half >= free).then(|| {
            free = x + half;
            (x, time)
        })
    })
}
