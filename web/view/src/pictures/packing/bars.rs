//! A bar chart with a row for each task class, job, tenant or team. A row shows a waiting time, or
//! a share of the cluster compared with the equal or guaranteed share.

use super::model::{CPU, EPSILON, MEMORY, Model, Topic, job_colour, tenant_colour};
use crate::drawing::{
    draw_card_background, draw_headline_metric, draw_label, heading_style, small_style, text_width,
};
use crate::numbers::{NO_VALUE, format_percent, format_seconds, format_trimmed};
use crate::pictures::canvas::keyed_group;
use crate::text::{Lang, Text};
use switchyard_api::view::{BatchJobView, BatchQueueView, BatchStatus, ClassView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

pub struct Bars {
    pub title: &'static str,
    /// The explanation of the marks on the bars.
    legend: &'static str,
    pub rows: Vec<Row>,
    /// The utilisation of all processors, shown below the rows if there is space.
    utilisation: f64,
    utilisation_label: String,
    lang: Lang,
}

pub struct Row {
    pub name: String,
    pub value: String,
    /// The detail text below the bar.
    note: String,
    colour: Colour,
    /// The length of the bar, from 0 to 1.
    pub fraction: f64,
    /// The position of the mark for the equal or guaranteed share, from 0 to 1.
    pub mark: Option<f64>,
}

/// The maximum number of rows to build.
const ROWS_MAX: usize = 64;
/// The number of recent spans of execution that are searched for a task of a class.
const SPANS_SEARCH_MAX: usize = 1_000;

pub fn build(model: &Model) -> Bars {
    let lang = model.lang;
    // Shares say nothing once no task is left to compete for them, but the waits still do.
    let view = &model.frame.view;
    let topic = match model.topic {
        Topic::Tenants if view.over && view.tally.waiting == 0 => Topic::Placement,
        Topic::Teams if model.is_drained() => Topic::Gangs,
        topic => topic,
    };
    let (title, legend, mut rows) = match topic {
        Topic::Placement | Topic::Backfilling => (Text::PackingWaits, None, class_rows(model)),
        Topic::Gangs | Topic::GangHoldAndWait => (Text::PackingJobWaits, None, job_rows(model)),
        Topic::Tenants => (Text::PackingShares, Some(Text::PackingEqualMark), tenant_rows(model)),
        Topic::Teams => (Text::PackingShares, Some(Text::PackingGuaranteeMark), team_rows(model)),
    };
    if legend.is_none() {
        let longest = rows.iter().map(|row| row.fraction).fold(1.0, f64::max);
        for row in &mut rows {
            row.fraction /= longest;
        }
    }

    // The schedule ends with the last task, but the utilisation also counts the idle time after it.
    let utilisation_label = if model.is_drained() {
        lang.translate_with(
            Text::PackingUtilisationOver,
            &[&format_seconds(model.measured_seconds())],
        )
    } else {
        lang.translate(Text::PackingUtilisation).to_owned()
    };
    Bars {
        utilisation_label,
        title: lang.translate(title),
        legend: legend.map_or("", |legend| lang.translate(legend)),
        rows,
        utilisation: model.frame.view.metrics.utilisation,
        lang,
    }
}

fn class_rows(model: &Model) -> Vec<Row> {
    let lang = model.lang;

    let row = |class: &ClassView| {
        let done = class.metrics.tasks;
        let wait = if done > 0 { Some(class.metrics.wait.mean) } else { wait_so_far(model, class) };
        let source = model.session.model().source_of_class(&class.name);
        let note = match source.and_then(|source| source.weight.zip(source.cpu)) {
            Some((weight, cpu)) => lang.translate_with(
                Text::PackingWeightAndCpu,
                &[&weight.to_string(), &format_trimmed(cpu, 1)],
            ),
            None => lang.translate_with(Text::PackingDone, &[&done.to_string()]),
        };
        let name = model.translate_name(&class.name);
        let value = wait.map_or_else(|| NO_VALUE.to_owned(), format_seconds);
        Row {
            name,
            value,
            note,
            colour: class_colour(model, class),
            fraction: wait.unwrap_or_default(),
            mark: None,
        }
    };
    model.frame.view.classes.iter().take(ROWS_MAX).map(row).collect()
}

/// Returns the colour of the tasks of `class`, which is that of their tenant if tenants compete.
fn class_colour(model: &Model, class: &ClassView) -> Colour {
    let mut spans = model.spans().iter().rev().take(SPANS_SEARCH_MAX);
    if model.topic == Topic::Tenants
        && let Some(span) = spans.find(|span| span.class == class.id)
    {
        return model.task_colour(span.task, class.id);
    }
    Colour::for_class(class.id.0)
}

/// Returns the mean wait in seconds of the waiting and running tasks of `class`. Used while the
/// class has no completed task.
fn wait_so_far(model: &Model, class: &ClassView) -> Option<f64> {
    let running = model.running_tasks().map(|(_, task)| task);
    let present = model.frame.view.central.tasks.iter().chain(running);
    let waits = present
        .filter(|task| task.class == class.id)
        .filter_map(|task| model.world.time_waited(task.id));
    let (count, sum) =
        waits.fold((0.0, 0.0), |(count, sum), wait| (count + 1.0, sum + wait.as_secs_f64()));
    (count > 0.0).then(|| sum / count)
}

fn job_rows(model: &Model) -> Vec<Row> {
    let row = |(index, job): (usize, &BatchJobView)| Row {
        name: model.job_name(index),
        value: if job.status == BatchStatus::Expected {
            NO_VALUE.to_owned()
        } else {
            format_seconds(job.wait)
        },
        note: job_status_label(model.lang, job),
        colour: job_colour(index),
        fraction: job.wait,
        mark: None,
    };
    model.jobs().iter().enumerate().take(ROWS_MAX).map(row).collect()
}

pub fn job_status_label(lang: Lang, job: &BatchJobView) -> String {
    let text = match job.status {
        BatchStatus::Expected => Text::JobNotSubmitted,
        BatchStatus::Waiting => Text::JobWaits,
        BatchStatus::Running => Text::JobRuns,
        BatchStatus::Done => Text::JobDone,
        BatchStatus::Failed => Text::JobFailed,
    };
    lang.translate_with(text, &[&format_seconds(job.turnaround.unwrap_or_default())])
}

/// Returns a row for each tenant. The bar is always the tenant's dominant (largest) share, which
/// reveals resources that the queue discipline ignores.
fn tenant_rows(model: &Model) -> Vec<Row> {
    let lang = model.lang;
    let holdings = model.world.tenant_holdings();
    // Entry 0 holds the resources of the tasks that have no tenant.
    let named_tenants = holdings.len().saturating_sub(1);
    let total = [0, 1, 2].map(|resource| model.total_capacity(resource).max(EPSILON));

    let row = |(index, (name, held)): (usize, &(&str, [f64; 3]))| {
        let shares = [0, 1, 2].map(|resource| held[resource] / total[resource]);
        let fraction = shares.into_iter().fold(0.0, f64::max);
        let note = if model.has_memory {
            lang.translate_with(
                Text::PackingCpuAndMemoryShares,
                &[&format_percent(shares[CPU]), &format_percent(shares[MEMORY])],
            )
        } else {
            super::model::format_processors(lang, held[CPU])
        };
        let name = if index == 0 {
            lang.translate(Text::PackingNoTenant).to_owned()
        } else {
            model.translate_name(name)
        };
        let value = lang.translate_with(Text::PackingPercent, &[&format_percent(fraction)]);
        Row {
            name,
            value,
            note,
            colour: tenant_colour(index),
            fraction,
            mark: Some(1.0 / named_tenants.max(1) as f64),
        }
    };

    let is_shown = |(index, (_, held)): &(usize, &(&str, [f64; 3]))| {
        *index > 0 || named_tenants == 0 || held[CPU] > 0.0
    };
    holdings.iter().enumerate().filter(is_shown).take(ROWS_MAX).map(row).collect()
}

/// Returns a row for each team, in the colour of the team's first job.
fn team_rows(model: &Model) -> Vec<Row> {
    let lang = model.lang;
    let specs = model.session.model().batch.as_ref().map_or(&[][..], |batch| &batch.jobs);
    let row = |queue: &BatchQueueView| Row {
        name: "› ".repeat(queue.depth.min(3) as usize) + &model.translate_name(&queue.name),
        value: lang.translate_with(Text::PackingPercent, &[&format_percent(queue.share)]),
        note: lang.translate_with(Text::PackingGuaranteed, &[&format_percent(queue.guaranteed)]),
        colour: specs
            .iter()
            .position(|job| job.queue.as_ref() == Some(&queue.name))
            .map_or(Colour::StrongLine, job_colour),
        fraction: queue.share,
        mark: Some(queue.guaranteed),
    };
    model
        .frame
        .view
        .metrics
        .batch
        .iter()
        .flat_map(|batch| &batch.queues)
        .take(ROWS_MAX)
        .map(row)
        .collect()
}

pub fn draw(svg: &mut SvgBuilder, bars: &Bars, area: Area) {
    let (head, body) = draw_card_background(svg, area).inset(0.0, -4.0).split_top(18.0, 2.0);
    let shown_count = bars.rows.len().min(((body.height + 1.0) / 16.0) as usize);
    let overflow_note = bars
        .lang
        .translate_with(Text::PictureOmittedCount, &[&(bars.rows.len() - shown_count).to_string()]);
    let legend = if shown_count < bars.rows.len() { &overflow_note } else { bars.legend };
    draw_label(svg, (head.x, head.y + 12.0), heading_style(), head.width, bars.title);
    if text_width(heading_style(), bars.title) + text_width(small_style(), legend) + 6.0
        <= head.width
    {
        svg.text(head.right(), head.y + 12.0, small_style().right_aligned(), legend);
    }

    let row_height = (body.height / shown_count.max(1) as f64).min(90.0);
    let rest = body.split_top(row_height * shown_count as f64, 8.0).1;
    if rest.height >= 56.0 {
        let busy =
            bars.lang.translate_with(Text::PackingPercent, &[&format_percent(bars.utilisation)]);
        draw_headline_metric(
            svg,
            Area { y: rest.bottom() - 56.0, ..rest },
            Colour::Text,
            [&bars.utilisation_label, &busy, ""],
        );
    }

    for (index, row) in bars.rows[..shown_count].iter().enumerate() {
        let cell = Area::new(0.0, 0.0, body.width, row_height);
        keyed_group(
            svg,
            &format!("bar-{index}"),
            (body.x, body.y + row_height * index as f64),
            |svg| {
                if row_height < 36.0 {
                    draw_compact_row(svg, row, cell)
                } else {
                    draw_row(svg, row, cell)
                }
            },
        );
    }
}

/// Draws a row's name, bar and value side by side.
fn draw_compact_row(svg: &mut SvgBuilder, row: &Row, cell: Area) {
    let y = cell.height / 2.0;
    let style = TextStyle::new(12.0, Colour::Text);
    let name_width = (0.36 * cell.width).min(110.0);
    draw_label(svg, (0.0, y + 4.0), style, name_width - 4.0, &row.name);
    let value_width = if row.mark.is_some() { 46.0 } else { 72.0 };
    draw_bar(svg, row, Area::new(name_width, y - 5.0, cell.width - name_width - value_width, 10.0));
    draw_label(
        svg,
        (cell.width, y + 4.0),
        style.bold().right_aligned(),
        value_width - 2.0,
        &row.value,
    );
}

/// Draws a row's name and value above its bar, and its note below if there is space.
fn draw_row(svg: &mut SvgBuilder, row: &Row, cell: Area) {
    let (size, thickness) = if cell.height >= 74.0 { (22.0, 16.0) } else { (14.0, 9.0) };
    let value_style = TextStyle::new(size, Colour::Text).bold().right_aligned();
    let y = size + 3.0;
    draw_label(svg, (cell.width, y), value_style, 0.6 * cell.width, &row.value);
    let name_width = cell.width - text_width(value_style, &row.value).min(0.6 * cell.width) - 6.0;
    draw_label(svg, (0.0, y), TextStyle::new(14.0, Colour::Text).bold(), name_width, &row.name);
    draw_bar(svg, row, Area::new(0.0, y + 7.0, cell.width, thickness));
    if cell.height >= 52.0 {
        draw_label(svg, (0.0, y + thickness + 23.0), small_style(), cell.width, &row.note);
    }
}

fn draw_bar(svg: &mut SvgBuilder, row: &Row, area: Area) {
    svg.rect(area, 3.0, Style::fill(Colour::Line));
    // An empty bar keeps a stub, because the rows also serve as the colour legend.
    svg.rect(
        Area { width: (area.width * row.fraction.min(1.0)).max(5.0), ..area },
        3.0,
        Style::fill(row.colour),
    );
    if let Some(mark) = row.mark {
        let mark =
            Area::centred_at((area.x + area.width * mark, area.middle().1), 4.0, area.height + 7.0);
        svg.rect(mark, 1.0, Style::fill(Colour::Text).with_outline(Colour::Panel, 1.0));
    }
}
