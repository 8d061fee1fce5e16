//! A bar for each class, job, tenant or team: its wait, or its share against the one that it is due.

use super::model::{EPSILON, Model, Topic, job_colour, tenant_colour};
use crate::numbers::{format_percent, format_seconds, format_trimmed};
use crate::parts::{card, heading_style, headline_metric, label, small_style, text_width};
use crate::subject::canvas::keyed_group;
use crate::text::{Lang, Text};
use switchyard::view::{BatchJobView, BatchQueueView, BatchStatus, ClassView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

pub struct Bars {
    pub title: &'static str,
    /// What the marks mean.
    legend: &'static str,
    pub rows: Vec<Row>,
    /// The utilisation of all processors, which stands where the rows leave room.
    utilisation: f64,
    lang: Lang,
}

pub struct Row {
    pub name: String,
    pub value: String,
    note: String,
    colour: Colour,
    /// The length of its bar and the place of its mark, from 0 to 1.
    pub fraction: f64,
    pub mark: Option<f64>,
}

/// More rows are not read.
const ROWS_MAX: usize = 64;

pub fn of(model: &Model) -> Bars {
    let lang = model.lang;
    let (title, key, mut rows) = match model.topic {
        Topic::Placement | Topic::Backfilling => (Text::PackingWaits, None, classes(model)),
        Topic::Gangs | Topic::Holding => (Text::PackingJobWaits, None, jobs(model)),
        Topic::Tenants => (Text::PackingShares, Some(Text::PackingEqualMark), tenants(model)),
        Topic::Teams => (Text::PackingShares, Some(Text::PackingGuaranteeMark), teams(model)),
    };
    if key.is_none() {
        let longest = rows.iter().map(|row| row.fraction).fold(1.0, f64::max);
        rows.iter_mut().for_each(|row| row.fraction /= longest);
    }
    Bars {
        title: lang.translate(title),
        legend: key.map_or("", |key| lang.translate(key)),
        rows,
        utilisation: model.frame.view.metrics.utilisation,
        lang,
    }
}

fn classes(model: &Model) -> Vec<Row> {
    let lang = model.lang;
    let sources = &model.session.scenario().workload;
    let row = |class: &ClassView| {
        let done = class.metrics.tasks;
        let wait = if done > 0 { Some(class.metrics.wait.mean) } else { wait_so_far(model, class) };
        let source = sources.iter().find(|source| source.class == class.name);
        let note = match source.and_then(|source| source.weight.zip(source.cpu)) {
            Some((weight, cpu)) => lang.fill(Text::PackingWorth, &[&weight.to_string(), &format_trimmed(cpu, 1)]),
            None => lang.fill(Text::PackingDone, &[&done.to_string()]),
        };
        let name = model.translate_name(&class.name);
        let value = wait.map_or_else(|| "–".to_owned(), format_seconds);
        Row { name, value, note, colour: Colour::class(class.id.0), fraction: wait.unwrap_or_default(), mark: None }
    };
    model.frame.view.classes.iter().take(ROWS_MAX).map(row).collect()
}

/// Of a class that has no task done: the mean over those that wait or run.
fn wait_so_far(model: &Model, class: &ClassView) -> Option<f64> {
    let view = &model.frame.view;
    let waiting = view.central.tasks.iter().map(|task| (task, view.now));
    let present = waiting.chain(model.running().map(|(_, task)| (task, task.since)));
    let waits = present.filter(|(task, _)| task.class == class.id).map(|(task, until)| until.since(task.arrival));
    let (count, sum) = waits.fold((0.0, 0.0), |(count, sum), wait| (count + 1.0, sum + wait.as_secs_f64()));
    (count > 0.0).then(|| sum / count)
}

fn jobs(model: &Model) -> Vec<Row> {
    let row = |(place, job): (usize, &BatchJobView)| Row {
        name: model.job_name(place),
        value: if job.status == BatchStatus::Expected { "–".to_owned() } else { format_seconds(job.wait) },
        note: status(model.lang, job),
        colour: job_colour(place),
        fraction: job.wait,
        mark: None,
    };
    model.jobs().iter().enumerate().take(ROWS_MAX).map(row).collect()
}

pub fn status(lang: Lang, job: &BatchJobView) -> String {
    let text = match job.status {
        BatchStatus::Expected => Text::JobExpected,
        BatchStatus::Waiting => Text::JobWaits,
        BatchStatus::Running => Text::JobRuns,
        BatchStatus::Done => Text::JobDone,
        BatchStatus::Failed => Text::JobFailed,
    };
    lang.fill(text, &[&format_seconds(job.turnaround.unwrap_or_default())])
}

/// The bar is the largest of a tenant's shares, whatever the discipline counts: that shows what it overlooks.
fn tenants(model: &Model) -> Vec<Row> {
    let lang = model.lang;
    let all = model.world.tenant_holdings();
    let named = all.len().saturating_sub(1);
    let total = [0, 1, 2].map(|it| model.capacity(it).max(EPSILON));
    let row = |(place, (name, held)): (usize, &(&str, [f64; 3]))| {
        let shares = [0, 1, 2].map(|resource| held[resource] / total[resource]);
        let fraction = shares.into_iter().fold(0.0, f64::max);
        let note = if model.has_memory {
            lang.fill(Text::PackingBoth, &[&format_percent(shares[0]), &format_percent(shares[1])])
        } else {
            super::model::format_processors(lang, held[0])
        };
        let name =
            if place == 0 { lang.translate(Text::PackingNoTenant).to_owned() } else { model.translate_name(name) };
        let value = lang.fill(Text::PackingPercent, &[&format_percent(fraction)]);
        Row { name, value, note, colour: tenant_colour(place), fraction, mark: Some(1.0 / named.max(1) as f64) }
    };
    let is_shown = |(place, (_, held)): &(usize, &(&str, [f64; 3]))| *place > 0 || named == 0 || held[0] > 0.0;
    all.iter().enumerate().filter(is_shown).take(ROWS_MAX).map(row).collect()
}

/// A team has the colour of its first job.
fn teams(model: &Model) -> Vec<Row> {
    let lang = model.lang;
    let specs = model.session.scenario().batch.as_ref().map_or(&[][..], |batch| &batch.jobs);
    let row = |queue: &BatchQueueView| Row {
        name: "› ".repeat(queue.depth.min(3) as usize) + &model.translate_name(&queue.name),
        value: lang.fill(Text::PackingPercent, &[&format_percent(queue.share)]),
        note: lang.fill(Text::PackingGuaranteed, &[&format_percent(queue.guaranteed)]),
        colour: specs.iter().position(|job| job.queue.as_ref() == Some(&queue.name)).map_or(Colour::Strong, job_colour),
        fraction: queue.share,
        mark: Some(queue.guaranteed),
    };
    model.frame.view.metrics.batch.iter().flat_map(|batch| &batch.queues).take(ROWS_MAX).map(row).collect()
}

pub fn draw(pen: &mut SvgBuilder, bars: &Bars, area: Area) {
    let (head, body) = card(pen, area).inset(0.0, -4.0).split_top(18.0, 2.0);
    let shown = bars.rows.len().min(((body.height + 1.0) / 16.0) as usize);
    let more = bars.lang.fill(Text::PictureMore, &[&(bars.rows.len() - shown).to_string()]);
    let key = if shown < bars.rows.len() { &more } else { bars.legend };
    label(pen, (head.x, head.y + 12.0), heading_style(), head.width, bars.title);
    if text_width(heading_style(), bars.title) + text_width(small_style(), key) + 6.0 <= head.width {
        pen.text(head.right(), head.y + 12.0, small_style().end(), key);
    }
    let each = (body.height / shown.max(1) as f64).min(90.0);
    let rest = body.split_top(each * shown as f64, 8.0).1;
    if rest.height >= 56.0 {
        let busy = bars.lang.fill(Text::PackingPercent, &[&format_percent(bars.utilisation)]);
        headline_metric(
            pen,
            Area { y: rest.bottom() - 56.0, ..rest },
            Colour::Text,
            [bars.lang.translate(Text::PackingUtilisation), &busy, ""],
        );
    }
    for (place, row) in bars.rows[..shown].iter().enumerate() {
        let cell = Area::new(0.0, 0.0, body.width, each);
        keyed_group(pen, &format!("bar-{place}"), (body.x, body.y + each * place as f64), |pen| {
            if each < 36.0 { draw_line(pen, row, cell) } else { draw_row(pen, row, cell) }
        });
    }
}

/// Name, bar and value side by side.
fn draw_line(pen: &mut SvgBuilder, row: &Row, cell: Area) {
    let y = cell.height / 2.0;
    let kind = TextStyle::new(12.0, Colour::Text);
    let name = (0.36 * cell.width).min(110.0);
    label(pen, (0.0, y + 4.0), kind, name - 4.0, &row.name);
    let value = if row.mark.is_some() { 46.0 } else { 72.0 };
    draw_bar(pen, row, Area::new(name, y - 5.0, cell.width - name - value, 10.0));
    label(pen, (cell.width, y + 4.0), kind.bold().end(), value - 2.0, &row.value);
}

/// Name and value above the bar, and the note below it if there is room.
fn draw_row(pen: &mut SvgBuilder, row: &Row, cell: Area) {
    let (size, thick) = if cell.height >= 74.0 { (22.0, 16.0) } else { (14.0, 9.0) };
    let value = TextStyle::new(size, Colour::Text).bold().end();
    let y = size + 3.0;
    label(pen, (cell.width, y), value, 0.6 * cell.width, &row.value);
    let room = cell.width - text_width(value, &row.value).min(0.6 * cell.width) - 6.0;
    label(pen, (0.0, y), TextStyle::new(14.0, Colour::Text).bold(), room, &row.name);
    draw_bar(pen, row, Area::new(0.0, y + 7.0, cell.width, thick));
    if cell.height >= 52.0 {
        label(pen, (0.0, y + thick + 23.0), small_style(), cell.width, &row.note);
    }
}

fn draw_bar(pen: &mut SvgBuilder, row: &Row, area: Area) {
    pen.rect(area, 3.0, Style::fill(Colour::Line));
    // A stub is left of an empty bar: the rows are the legend of the colours.
    pen.rect(Area { width: (area.width * row.fraction.min(1.0)).max(5.0), ..area }, 3.0, Style::fill(row.colour));
    if let Some(mark) = row.mark {
        let mark = Area::around((area.x + area.width * mark, area.middle().1), 4.0, area.height + 7.0);
        pen.rect(mark, 1.0, Style::fill(Colour::Text).edge(Colour::Panel, 1.0));
    }
}
