//! Gantt charts for the job table: one with a row for each job and its waiting times, and one with
//! all jobs in a single strip.

use super::metrics::Metric;
use super::{setting_summary, short_and_full_name};
use crate::modes::jobs::clock::Origin;
use crate::state::Scene;
use crate::widgets::drawing::{drawing, scrolling_drawing};
use crate::widgets::glossary::glossary_term;
use crate::widgets::gradual::gradual;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::jobs::table::format_micros;
use switchyard_api::jobs::{GanttBar, JobSet, JobTimes, Schedule, SchedulingMethod, Solution};
use switchyard_diagram::svg::{Area, Colour, Style, TextStyle};
use switchyard_view::chart::Scale;
use switchyard_view::chart::bars::{BarRenderer, bar_area, caption_bar};
use switchyard_view::chart::strip::{Strip, StripSize, job_colour};
use switchyard_view::drawing::{draw_centred_label, small_style};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::Text;
use yew::{Html, classes, html};

/// The width up to which the strips at the top of the page grow to label all their bars.
const WIDE_STRIP_WIDTH_MAX: f64 = 4_000.0;

/// The time axis that all charts share.
#[derive(Clone, Copy)]
pub(super) struct Axis {
    start: Time,
    end: Time,
}

impl Axis {
    pub fn new(start: Time, end: Time) -> Self {
        Self { start, end: end.max(start + Duration(1)) }
    }

    fn scale(self, area: Area) -> Scale {
        Scale::new(area, (self.start, self.end))
    }

    fn ticks(self, area: Area) -> Vec<(Time, String)> {
        switchyard_view::ticks::time_ticks(
            self.start,
            self.end,
            (area.width / 40.0).clamp(2.0, 8.0) as u64,
        )
    }

    /// Renders the tick labels above the charts.
    fn labels(self) -> Html {
        drawing(None, Some(18.0), move |svg, area| {
            for (at, _) in self.ticks(area) {
                svg.text(
                    self.scale(area).x(at),
                    13.0,
                    small_style().centred(),
                    &format_micros(at.0),
                );
            }
        })
    }
}

/// Renders the column headings shared by the Gantt table and the comparison table, in the language
/// of `scene` (the page's state). If `axis` is given, its labels appear above the charts.
pub(super) fn table_head(scene: &Scene, job_set: &JobSet, axis: Option<&Axis>) -> Html {
    // The Gantt table shows each formula below its heading. The comparison table only has it in the
    // heading's tooltip.
    let metric_heading = |metric: Metric| {
        html! {
            <th scope="col" class="figure">{ glossary_term(scene, metric.name()) }if axis.is_some() { <small>{ scene.translate(metric.formula(job_set)) }</small> }</th>
        }
    };
    html! {
        <>
        <colgroup><col class="jobs-name" /><col /><col class="jobs-end" /><col class="jobs-time" span="4" /></colgroup>
        <thead class={classes!(axis.is_none().then_some("jobs-quiet"))}><tr>
            <th scope="col"><span class="unseen">{ scene.translate(Text::JobsJob) }</span></th>
            <td class="jobs-axis">{ for axis.map(|axis| axis.labels()) }</td>
            <th scope="col" class="figure">{ scene.translate(Text::JobsEnd) }</th>
            { for Metric::ALL.map(metric_heading) }
        </tr></thead>
        </>
    }
}

/// Renders a cell with the `text` of each metric. `waiting_id` is the test ID of the main one.
pub(super) fn metric_cells(
    scene: &Scene,
    text: &dyn Fn(Metric) -> String,
    waiting_id: Option<&'static str>,
) -> Html {
    let cell = |metric: Metric| {
        let is_main = metric == Metric::Waiting;
        let test_id = if is_main { waiting_id } else { None };
        html! {
            <td class={classes!(is_main.then_some("main"))} data-testid={test_id} data-label={scene.translate(metric.name())}>{ text(metric) }</td>
        }
    };
    Metric::ALL.into_iter().map(cell).collect()
}

/// Renders the utilisation and, for a single CPU, the number of context switches.
pub(super) fn totals(scene: &Scene, job_set: &JobSet, solution: &Solution) -> Html {
    let busy = 100.0 * solution.utilisation(job_set);
    let [busy, idle] = [busy, 100.0 - busy].map(|percent| format_trimmed(percent, 2));
    let mut text = scene.translate_with(Text::JobsUtilisation, &[&busy, &idle]);
    if job_set.settings.cpus == 1 {
        text += " · ";
        text +=
            &scene.translate_with(Text::JobsSwitchCount, &[&solution.switch_count().to_string()]);
    }
    html! { <p class="jobs-totals soft" data-testid="jobs-totals">{ text }</p> }
}

/// Renders the formulas separately, for layouts in which they do not fit into the column headings.
pub(super) fn formulas(scene: &Scene, job_set: &JobSet) -> Html {
    let formulas = Metric::ALL.map(|metric| (metric.name(), metric.formula(job_set)));
    html! { <p class="jobs-formulas">{ for formulas.map(|(name, formula)| html! { <span>{ format!("{} = {}", scene.translate(name), scene.translate(formula)) }</span> }) }</p> }
}

/// Renders the Gantt chart of one discipline, with each job's times and their averages.
/// With an `origin`, each end is also shown as a time of day.
pub(super) fn chart(
    scene: &Scene,
    job_set: &JobSet,
    method: SchedulingMethod,
    solution: &Solution,
    axis: &Axis,
    origin: Option<Origin>,
) -> Html {
    let [name, full_name] = short_and_full_name(method);
    let schedule = &solution.schedule;
    let rule = setting_summary(scene.ui.lang, method, &job_set.settings);

    let row = |(index, times): (usize, &JobTimes)| {
        let job = &job_set.jobs[index];
        let late = job.deadline.is_some_and(|deadline| times.end > deadline);
        let admission = job_set.settings.memory_limit.map(|_| {
            scene.translate_with(Text::JobsAdmitted, &[&format_micros(solution.admitted[index].0)])
        });
        html! {
            <tr key={index} data-testid={format!("job-row-{index}")}>
                <th scope="row" title={job.name.clone()}>{ &job.name }<small>{ admission }</small></th>
                <td class="jobs-bars">{ bars(scene, job_set, solution, axis, index) }</td>
                <td data-testid={format!("job-end-{index}")} data-label={scene.translate(Text::JobsEnd)}>{ format_micros(times.end.0) }
                    if let Some(time) = origin.and_then(|origin| origin.format(times.end)) { <small>{ time }</small> }
                    if late { <small class="bad">{ scene.translate(Text::JobsLate) }</small> }</td>
                { metric_cells(scene, &|metric| metric.format_value(job, times), None) }
            </tr>
        }
    };

    html! {
        <table class="jobs-table jobs-chart" data-testid="jobs-chart">
            <caption><strong>{ scene.translate(name) }</strong>
                <span class="soft">{ scene.translate(full_name) }{ if rule.is_empty() { String::new() } else { format!(" · {rule}") } }</span></caption>
            { table_head(scene, job_set, Some(axis)) }
            <tbody>{ gradual(schedule.times.iter().enumerate().map(row)) }</tbody>
            <tfoot><tr>
                <th scope="row">{ scene.translate(Text::JobsAverage) }</th>
                <td class="jobs-sum" colspan="2">{ mean_waiting_calculation(schedule) }</td>
                { metric_cells(scene, &|metric| metric.format_mean(job_set, schedule), Some("jobs-waiting")) }
            </tr></tfoot>
        </table>
    }
}

/// Returns the calculation of the average waiting time. With more than a few jobs, shows the total
/// instead of each term.
fn mean_waiting_calculation(schedule: &Schedule) -> String {
    const TERMS_MAX: usize = 8;
    let count = schedule.times.len();
    if count > TERMS_MAX {
        let sum: u64 = schedule.times.iter().map(|times| times.waiting.0).sum();
        return format!("{} ÷ {count} =", format_micros(sum));
    }
    let parts: Vec<_> = schedule.times.iter().map(|times| format_micros(times.waiting.0)).collect();
    format!("({}) ÷ {count} =", parts.join(" + "))
}

/// Draws the arrival and the waiting, running and I/O intervals of the job at `index`.
fn bars(scene: &Scene, job_set: &JobSet, solution: &Solution, axis: &Axis, index: usize) -> Html {
    let arrival = job_set.jobs[index].arrival;
    let colour = job_colour(index);
    let axis = *axis;
    let lang = scene.ui.lang;
    let all_bars = solution
        .schedule
        .bars
        .iter()
        .map(|bar| (bar, false))
        .chain(solution.io.iter().map(|bar| (bar, true)));
    let mut runs: Vec<_> = all_bars
        .filter(|(bar, _)| bar.job == index)
        .map(|(bar, is_io)| (bar.start, bar.end, is_io))
        .collect();
    switchyard_api::order::sort_by_key(&mut runs, |(start, ..)| (start.0, 0));

    drawing(None, Some(40.0), move |svg, area| {
        let scale = axis.scale(area);
        let mut bars = BarRenderer::default();
        let mut idle_from = arrival;
        for (at, _) in axis.ticks(area) {
            scale.draw_vertical_line(svg, at, Style::line(Colour::Line, 1.0));
        }

        for &(start, end, is_io) in &runs {
            let wait = bar_area(scale, Area { y: 17.0, height: 7.0, ..area }, (idle_from, start));
            if wait.width > 0.0 && wait.width < 3.0 {
                // Thousands of turns must not become thousands of elements.
                bars.add(svg, wait, Style::fill(colour).fill_opacity(0.28));
            } else if wait.width > 0.0 {
                let text = lang
                    .translate_with(Text::JobsWaits, &[&format_micros(start.since(idle_from).0)]);
                svg.rect(wait, 0.0, Style::fill(colour).fill_opacity(0.28));
                draw_centred_label(
                    svg,
                    Area { y: 2.0, height: 14.0, ..wait },
                    TextStyle::new(11.0, Colour::Text),
                    &[&text],
                );
            }

            let run = bar_area(scale, area.inset(0.0, 6.0), (start, end));
            let length = format_micros(end.since(start).0);
            if is_io {
                svg.rect(run.inset(1.0, 3.0), 4.0, Style::line(colour, 1.5));
                draw_centred_label(svg, run, small_style(), &[&format!("I/O {length}"), "I/O"]);
            } else {
                bars.add(svg, run, Style::fill(colour));
                caption_bar(svg, run, Colour::TextOnFill, &[&length]);
            }
            idle_from = end;
        }
        bars.finish(svg);

        axis.scale(area.inset(0.0, 8.0)).draw_vertical_line(
            svg,
            arrival,
            Style::line(Colour::Text, 2.0),
        );
    })
}

/// Draws the bars of one CPU in a strip, labelled with the times at which bars begin and end.
pub(super) fn strip(job_set: &JobSet, bars: &[GanttBar], axis: &Axis) -> Html {
    let names = job_names(job_set);
    let bars = bars.to_vec();
    let span = (axis.start, axis.end);
    let size = StripSize::ROW;
    drawing(None, Some(size.height()), move |svg, area| {
        let strip = Strip { bars: &bars, names: &names, span, now: Time::NEVER, size };
        strip.draw(svg, (0.0, 0.0), area.width);
    })
}

/// Draws a strip for each CPU that is wide enough to label every bar, and scrolls if necessary.
pub(super) fn wide_strips(scene: &Scene, job_set: &JobSet, solution: &Solution) -> Html {
    let names = job_names(job_set);
    let cpus = solution.bars_by_cpu();
    let span = (job_set.first_arrival(), solution.schedule.end());
    let size = StripSize::PAGE;
    scrolling_drawing(scene.translate(Text::JobsGantt), move |svg, area| {
        let strips =
            cpus.iter().map(|bars| Strip { bars, names: &names, span, now: Time::NEVER, size });
        let legible_width = strips.clone().map(|strip| strip.legible_width()).fold(0.0, f64::max);
        let width = legible_width.min(WIDE_STRIP_WIDTH_MAX).ceil().max(area.width);

        let mut y = 0.0;
        for strip in strips {
            strip.draw(svg, (0.0, y), width);
            y += size.height();
        }
        [width, y]
    })
}

fn job_names(job_set: &JobSet) -> Vec<String> {
    job_set.jobs.iter().map(|job| job.name.clone()).collect()
}
