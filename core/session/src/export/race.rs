//! The results of a race: as text, as CSV with a row for each lane, as JSON.

use super::summary::format_seconds;
use super::{io_error, text_cell};
use crate::race::{
    Estimate, FIGURES, Figure, FirstDifference, LanePercentiles, Paired, Percentiles, Row, Table, Unit, WORK_START,
    Work,
};
use serde_json::{Map, Value, json};
use std::fmt::Write as _;
use std::io::{self, Write};
use switchyard_base::order::Gather as _;
use switchyard_scenario::Scenario;

/// The width of the column with the figures' names.
const NAME_WIDTH: usize = 18;
/// The narrowest column of a lane, and one that has room for intervals.
const COLUMN_WIDTHS: [usize; 2] = [13, 19];

/// What the utilisation is called where containers reserve processors, and what is said of it.
const RESERVED: [&str; 2] = ["CPU requested", "the utilisation includes the CPU requests of containers, used or not"];

/// The table for a terminal: a column for each lane, `*` beside the best, `!` beside what a lane that falls short cannot win.
pub fn text(scenario: &Scenario, table: &Table) -> String {
    text_with_percentiles(scenario, table, &[])
}

/// Returns [`text`] with rows of percentiles below each mean, unless `percentiles` is empty.
#[doc(hidden)]
pub fn text_with_percentiles(scenario: &Scenario, table: &Table, percentiles: &[LanePercentiles]) -> String {
    let mut out = String::new();
    // Writing to a text cannot fail.
    let _ = page(&mut out, scenario, table, percentiles);
    trim_lines(&out)
}

/// The same without blanks at the ends of lines.
pub(super) fn trim_lines(page: &str) -> String {
    page.lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}

fn page(out: &mut String, scenario: &Scenario, table: &Table, percentiles: &[LanePercentiles]) -> std::fmt::Result {
    if !scenario.title.is_empty() {
        writeln!(out, "{}", scenario.title)?;
    }
    super::control::write_mistake(out, scenario)?;
    writeln!(out, "the same tasks in {} lanes, {}\n", table.lanes.len(), seeds(scenario.seed, table.seeds))?;
    // Where clients wait, what counts is what they saw, not what the servers did.
    let has_tasks = !scenario.has_clients()
        && (scenario.compare.is_none() && !scenario.is_supervised() || !scenario.workload.is_empty());
    let names: Vec<_> = table.lanes.iter().map(|lane| lane.setting.name.as_str()).collect();
    let width = COLUMN_WIDTHS[usize::from(table.seeds > 1)];
    let heads = column_headings(out, &names, width)?;
    write!(out, "{:<NAME_WIDTH$}", "")?;
    for head in &heads {
        write!(out, "{head:>width$}  ")?;
    }
    let shortfalls = table.shortfalls();
    let reserves = has_tasks && scenario.reserves_cpu();
    for (place, figure) in metrics(&table.lanes) {
        if is_row_shown(table, place) && (has_tasks || figure.is_optional()) {
            write!(
                out,
                "\n{:<NAME_WIDTH$}",
                if reserves && figure.key == "utilisation" { RESERVED[0] } else { figure.name }
            )?;
            for (lane, shortfall) in table.lanes.iter().zip(&shortfalls) {
                let mark = mark(lane.best[place], figure.bars(*shortfall) && lane.figures[place].is_some());
                write!(out, "{:>width$}{mark} ", format_cell(figure.unit, lane.figures[place]))?;
            }
            let cells: Vec<_> = percentiles.iter().map(|lane| lane[place]).collect();
            write_percentiles(out, &cells, figure.unit, table.seeds, width)?;
        }
    }
    writeln!(
        out,
        "\n\n* best{}",
        if table.seeds > 1 { "; ± is the 95 % confidence interval of the mean" } else { "" }
    )?;
    write_shortfalls(out, table, &heads)?;
    if let Some(compare) = scenario.compare.as_ref().filter(|compare| !compare.probe.is_zero()) {
        writeln!(out, "outage: writes took over {} (compare.timeout)", compare.timeout)?;
    }
    if scenario.has_clients() {
        writeln!(out, "outage: over 10 % of a second's requests failed or stalled; recovered: none in the last 5 s")?;
    }
    if reserves {
        writeln!(out, "{}", RESERVED.join(": "))?;
    }
    if scenario.autoscale.is_some() {
        cost_against_p99(out, table, &heads)?;
    }
    if !has_tasks {
        return Ok(());
    }
    let others = || table.lanes.iter().zip(&heads).skip(1);
    // The tasks of jobs are not paired: later stages and copies differ between lanes.
    if scenario.batch.is_none() {
        writeln!(out, "\npaired difference in turnaround time from {}", heads[0])?;
        for (lane, head) in others() {
            let text = lane
                .paired
                .map_or_else(|| "no task completed in both lanes".to_owned(), |paired| describe_paired(&paired));
            writeln!(out, "  {head}: {text}")?;
        }
    }
    writeln!(out, "\nfirst difference from {}", heads[0])?;
    for (lane, head) in others() {
        let text =
            lane.parted.as_ref().map_or_else(|| "none".to_owned(), |parted| describe_difference(parted, &heads[0]));
        writeln!(out, "  {head}: {text}")?;
    }
    Ok(())
}

/// Writes the percentiles of one metric, and the numbers of seeds behind them if some seeds have no value.
fn write_percentiles(
    out: &mut String,
    lanes: &[Option<Percentiles>],
    unit: Unit,
    seeds: u32,
    width: usize,
) -> std::fmt::Result {
    if lanes.iter().all(Option::is_none) {
        return Ok(());
    }
    for (index, name) in Percentiles::NAMES.iter().enumerate() {
        write!(out, "\n{:<NAME_WIDTH$}", format!("  {name} of seeds"))?;
        for lane in lanes {
            let value = Percentiles::values(*lane)[index];
            write!(out, "{:>width$}  ", format_cell(unit, Estimate::of(value.as_slice())))?;
        }
    }
    let counts = || lanes.iter().map(|lane| lane.map_or(0, |lane| lane.seeds));
    if counts().any(|count| count < seeds as usize) {
        write!(out, "\n{:<NAME_WIDTH$}", "  seeds counted")?;
        counts().try_for_each(|count| write!(out, "{count:>width$}  "))?;
    }
    Ok(())
}

/// The mark beside a value.
pub(super) fn mark(is_best: bool, is_barred: bool) -> char {
    match (is_best, is_barred) {
        (true, _) => '*',
        (_, true) => '!',
        _ => ' ',
    }
}

/// A line for each lane that falls short.
fn write_shortfalls(out: &mut String, table: &Table, heads: &[String]) -> std::fmt::Result {
    let count = |mean: f64| format_cell(Unit::Count, Some(Estimate { mean, interval: None }));
    for ((lane, head), shortfall) in table.lanes.iter().zip(heads).zip(table.shortfalls()) {
        let Some(work) = shortfall else { continue };
        let undone = count(work.undone);
        let offered = count(work.offered);
        let unit = if lane.mean("clients_failed").is_some() { "requests" } else { "tasks" };
        let stuck = if work.is_stuck() { format!(" ({} stuck)", count(work.stuck)) } else { String::new() };
        writeln!(
            out,
            "! {head} leaves {undone} of {offered} {unit} undone{stuck}, so it cannot win the marked metrics"
        )?;
    }
    Ok(())
}

/// The lanes from cheap to expensive, and which of them are on the Pareto frontier.
fn cost_against_p99(out: &mut String, table: &Table, heads: &[String]) -> std::fmt::Result {
    let points = table.cost_and_p99();
    let standing = |(is_on, shortfall): (bool, Option<Work>)| match (is_on, shortfall) {
        (true, _) => "Pareto frontier",
        (false, None) => "dominated",
        (false, Some(_)) => "leaves work undone",
    };
    let marked = points.iter().zip(heads).zip(table.frontier().into_iter().zip(table.shortfalls()).map(standing));
    let mut rows: Vec<_> = marked.filter_map(|((point, head), standing)| Some(((*point)?, head, standing))).collect();
    // The bits of numbers that are not negative are in their order.
    switchyard_base::order::sort_by_key(&mut rows, |([cost, _], ..)| (cost.abs().to_bits(), 0));
    if !rows.is_empty() {
        writeln!(out, "\n{:<NAME_WIDTH$}{:>13}{:>13}", "cost against p99", "cost", "p99")?;
    }
    for ([cost, p99], head, standing) in rows {
        writeln!(out, "{head:<NAME_WIDTH$}{cost:>13.2}{:>13}  {standing}", format_seconds(p99))?;
    }
    Ok(())
}

pub(super) fn seeds(first: u64, count: u32) -> String {
    match count {
        1 => format!("seed {first}"),
        _ => format!("{count} seeds starting at {first}"),
    }
}

/// The column headings: the lanes' names, or letters when a name is too long. The letters' legend is written to `out`.
pub(super) fn column_headings(out: &mut String, names: &[&str], width: usize) -> Result<Vec<String>, std::fmt::Error> {
    if names.iter().all(|name| name.chars().count() < width) {
        return Ok(names.iter().map(|name| (*name).to_owned()).collect());
    }
    let letters: Vec<_> = ('A'..='F').map(String::from).take(names.len()).collect();
    for (letter, name) in letters.iter().zip(names) {
        writeln!(out, "{letter}  {name}")?;
    }
    writeln!(out)?;
    Ok(letters)
}

/// The figures with their places: optional ones only where a lane has them.
fn metrics(lanes: &[Row]) -> impl Iterator<Item = (usize, &'static Figure)> {
    FIGURES[..WORK_START]
        .iter()
        .enumerate()
        .filter(|(place, figure)| !figure.is_optional() || lanes.iter().any(|lane| lane.figures[*place].is_some()))
}

/// False for what never happened in any lane, where its absence is no surprise.
fn is_row_shown(table: &Table, place: usize) -> bool {
    let happened = |lane: &Row| lane.figures[place].is_some_and(|estimate| estimate.mean != 0.0);
    !["missed", "rejected", "failovers"].contains(&FIGURES[place].key) || table.lanes.iter().any(happened)
}

/// A figure with its unit, and half of its interval.
pub(super) fn format_cell(unit: Unit, estimate: Option<Estimate>) -> String {
    let Some(Estimate { mean, interval }) = estimate else { return "-".to_owned() };
    let value = match unit {
        Unit::Count if mean as u64 as f64 == mean => format!("{mean}"),
        Unit::Count => format!("{mean:.1}"),
        Unit::Seconds => format_seconds(mean),
        Unit::Ratio => format!("{mean:.3}"),
        Unit::Share => format!("{:.1} %", mean * 100.0),
        Unit::Money => format!("{mean:.4}"),
    };
    match interval {
        None => value,
        Some([low, high]) => {
            let half = (high - low) / 2.0;
            let scale = if unit == Unit::Share { 100.0 } else { 1.0 };
            // In the unit of the mean, which seconds choose by its size.
            let half = match unit {
                Unit::Seconds if mean > 0.0 && mean < 0.001 => half * 1e6,
                Unit::Seconds if mean > 0.0 && mean < 1.0 => half * 1e3,
                _ => half * scale,
            };
            format!("{value} ±{}", format_short(half))
        }
    }
}

/// About 2 significant digits.
fn format_short(value: f64) -> String {
    match value {
        0.0 => "0".to_owned(),
        ..0.0095 => format!("{value:.4}"),
        0.0095..0.095 => format!("{value:.3}"),
        0.095..9.5 => format!("{value:.2}"),
        _ => format!("{value:.0}"),
    }
}

fn describe_paired(paired: &Paired) -> String {
    let Estimate { mean, interval } = paired.difference;
    let sign = |value: f64| format!("{}{}", if value < 0.0 { "-" } else { "+" }, format_seconds(value.abs()));
    let sure = interval.map(|[low, high]| format!(" (95 %: {} to {})", sign(low), sign(high))).unwrap_or_default();
    let Paired { faster, alike, slower, .. } = paired;
    format!("{}{sure}; {faster} sooner, {slower} later, {alike} equal", sign(mean))
}

fn describe_difference(parted: &FirstDifference, first: &str) -> String {
    let FirstDifference { difference, here, first: there } = parted;
    let what = match (here.is_empty(), there.is_empty()) {
        (false, false) => format!("it {here}, and {first} {there}"),
        (false, true) => format!("it {here}, and {first} does not"),
        (true, _) => format!("{first} {there}, and it does not"),
    };
    format!("at {} {what}", difference.at)
}

/// The figures that are estimated, and then the paired differences, for the columns of CSV.
fn columns(table: &Table) -> Vec<String> {
    let names = metrics(&table.lanes).map(|(_, figure)| figure.key);
    let spread = |key: &str| [key.to_owned(), format!("{key}_low"), format!("{key}_high")];
    let rest = ["sooner", "alike", "later", "first_difference", "fingerprint"].map(str::to_owned);
    let head = ["lane".to_owned(), "seeds".to_owned()];
    head.into_iter().chain(names.chain(["difference"]).flat_map(spread)).chain(rest).collect()
}

/// Writes the table as CSV: a row for each lane; columns that end in `_low` and `_high` hold the interval's ends. If a
/// lane falls short, a last column `undone` has how much of its work, 0 to 1.
///
/// # Errors
/// What `out` says.
pub fn csv(table: &Table, out: impl Write) -> io::Result<()> {
    csv_with_percentiles(table, &[], out)
}

/// Writes [`csv()`] with further columns that end in `_median`, `_p99` and `_max`, unless `percentiles` is empty.
#[doc(hidden)]
pub fn csv_with_percentiles(table: &Table, percentiles: &[LanePercentiles], out: impl Write) -> io::Result<()> {
    let mut csv = csv::Writer::from_writer(out);
    let shortfalls = table.shortfalls();
    let has_undone = shortfalls.iter().any(Option::is_some);
    let mut header = columns(table);
    if !percentiles.is_empty() {
        for (_, figure) in metrics(&table.lanes) {
            header.extend(Percentiles::NAMES.map(|name| format!("{}_{name}", figure.key)));
        }
    }
    header.extend(has_undone.then(|| "undone".to_owned()));
    csv.write_record(header).map_err(io_error)?;
    for (lane_index, (lane, shortfall)) in table.lanes.iter().zip(shortfalls).enumerate() {
        let estimates = metrics(&table.lanes)
            .map(|(place, _)| lane.figures[place])
            .chain([lane.paired.map(|paired| paired.difference)]);
        let mut row = vec![text_cell(&lane.setting.name).into_owned(), table.seeds.to_string()];
        row.extend(estimates.flat_map(interval_cells));
        let counts = lane.paired.map(|paired| [paired.faster, paired.alike, paired.slower]);
        row.extend(
            counts.map_or_else(|| [(); 3].map(|()| String::new()), |counts| counts.map(|count| count.to_string())),
        );
        row.push(lane.parted.as_ref().map_or_else(String::new, |it| it.difference.at.as_secs_f64().to_string()));
        row.push(format!("{:016x}", lane.fingerprint));
        if let Some(percentiles) = percentiles.get(lane_index) {
            let values = metrics(&table.lanes).flat_map(|(index, _)| Percentiles::values(percentiles[index]));
            row.extend(values.map(|value| value.map_or_else(String::new, |value| value.to_string())));
        }
        row.extend(has_undone.then(|| share_undone(shortfall)));
        csv.write_record(row).map_err(io_error)?;
    }
    csv.flush()
}

/// The cell of the column `undone`: empty for a lane that does not fall short.
pub(super) fn share_undone(shortfall: Option<Work>) -> String {
    shortfall.map_or_else(String::new, |work| work.share_undone().to_string())
}

/// A mean and the ends of its interval as cells, empty where there is none.
pub(super) fn interval_cells(estimate: Option<Estimate>) -> [String; 3] {
    let cell = |value: Option<f64>| value.map_or_else(String::new, |value| value.to_string());
    let ends = estimate.and_then(|it| it.interval);
    [cell(estimate.map(|it| it.mean)), cell(ends.map(|it| it[0])), cell(ends.map(|it| it[1]))]
}

/// The table as JSON. With autoscalers, `frontier` names the lanes that no other beats in both cost and p99. A lane that
/// falls short has its work as `shortfall`. `utilisation_is_reserved` is there when containers reserve processors.
pub fn json(scenario: &Scenario, table: &Table) -> Value {
    let mut all = json!({
        "title": scenario.title,
        "seed": scenario.seed,
        "seeds": table.seeds,
        "lanes": table.lanes.iter().zip(table.shortfalls()).map(lane).collect::<Vec<_>>(),
    });
    if scenario.reserves_cpu() {
        all["utilisation_is_reserved"] = true.into();
    }
    if scenario.autoscale.is_some() {
        let marked = table.lanes.iter().zip(table.frontier());
        all["frontier"] = marked.filter(|it| it.1).map(|(lane, _)| lane.setting.name.as_str()).collect();
    }
    all
}

/// Returns [`json()`] with `percentiles` in each figure that has them.
#[doc(hidden)]
pub fn json_with_percentiles(scenario: &Scenario, table: &Table, percentiles: &[LanePercentiles]) -> Value {
    let mut document = json(scenario, table);
    for (lane_index, lane) in percentiles.iter().enumerate() {
        for (index, figure) in metrics(&table.lanes).filter(|(index, _)| lane[*index].is_some()) {
            document["lanes"][lane_index]["figures"][figure.key]["percentiles"] = json!(lane[index]);
        }
    }
    document
}

fn lane((lane, shortfall): (&Row, Option<Work>)) -> Value {
    let figure = |(place, figure): (usize, &Figure)| {
        let mut value = estimate(lane.figures[place]);
        if let Value::Object(fields) = &mut value {
            fields.insert("unit".to_owned(), json!(figure.unit));
            fields.insert("best".to_owned(), lane.best[place].into());
        }
        (figure.key.to_owned(), value)
    };
    let paired = lane.paired.map(|paired| {
        let Paired { difference, faster, alike, slower } = paired;
        json!({"turnaround": estimate(Some(difference)), "sooner": faster, "alike": alike, "later": slower})
    });
    let parted = lane.parted.as_ref().map(|parted| {
        let or_null = |what: &str| (!what.is_empty()).then(|| what.to_owned());
        json!({"at": parted.difference.at, "here": or_null(&parted.here), "first": or_null(&parted.first)})
    });
    json!({
        "name": lane.setting.name,
        "sets": lane.setting.sets.iter().cloned().map(|(path, value)| (path, value.into())).gather::<Map<_, _>>(),
        "figures": metrics(std::slice::from_ref(lane)).map(figure).gather::<Map<_, _>>(),
        "shortfall": shortfall,
        "against_first": paired,
        "first_difference": parted,
        "fingerprint": format!("{:016x}", lane.fingerprint),
    })
}

/// `{mean, low, high}`; without ends for a single run, nothing for no run.
pub(super) fn estimate(estimate: Option<Estimate>) -> Value {
    match estimate {
        None => Value::Null,
        Some(Estimate { mean, interval: None }) => json!({ "mean": mean }),
        Some(Estimate { mean, interval: Some([low, high]) }) => json!({ "mean": mean, "low": low, "high": high }),
    }
}
