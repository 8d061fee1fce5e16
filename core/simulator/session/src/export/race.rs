//! Formats the results of a race as text, CSV or JSON. A race runs the same workload under several
//! settings, each called a lane.

pub(super) mod cells;
mod verdict;

use super::summary::{RESPONSE_NOTE, format_seconds, format_share};
use super::text_table::{Column, TextTable};
use super::{io_error, text_cell};
use crate::race::{
    ComparedMetric, Estimate, FirstDifference, MetricRow, PairedComparison, Percentiles, Row,
    Table, Unit, WorkCounts,
};
use cells::{describe_violation, format_cell};
use serde_json::{Map, Value, json};
use std::fmt::Write as _;
use std::io::{self, Write};
use switchyard_base::order::CollectOrdered as _;
use switchyard_scenario::Scenario;
use switchyard_scenario::model::Model;
use unicode_width::UnicodeWidthStr as _;

/// The name of the column or field with the number of seeds that meet all goals.
pub(super) const PASSING_SEEDS_KEY: &str = "seeds_that_meet_goals";

/// The width of the column of metric names.
const NAME_WIDTH: usize = 18;
/// The width of a lane's column without confidence intervals.
const COLUMN_WIDTH: usize = 13;
/// The width of a lane's column with confidence intervals.
const INTERVAL_COLUMN_WIDTH: usize = 19;

/// The label of the utilisation row when containers reserve CPU.
const RESERVED_LABEL: &str = "CPU requested";
/// The footnote that explains `RESERVED_LABEL`.
const RESERVED_NOTE: &str = "the utilisation includes the CPU requests of containers, used or not";

/// The footnote of a table with the metrics of tasks, if a lane's setting adds clients.
const ATTEMPTS_NOTE: &str = "in a lane with clients, each task is one attempt, so its turnaround is not the clients' latency";

/// The legend of a table with confidence intervals, in which unequal means can share the star.
const INTERVAL_LEGEND: &str = "* best, or tied with the best because their intervals overlap\n\
                               ± is the 95 % confidence interval of the mean";
/// The footnote that explains why a lane can have a star and a significant paired difference.
const PAIRED_NOTE: &str =
    "pairing compares the same tasks, so it can separate lanes that tie in the table";

/// Returns the results as a text table with a column for each lane. `*` marks the best value, and
/// `!` marks a metric that a lane cannot win because it leaves work undone. Any goals come first,
/// and any percentiles stand below each mean.
pub fn text(scenario: &Scenario, table: &Table) -> String {
    let mut out = String::new();
    // Writing to a `String` cannot fail.
    let _ = write_text(&mut out, scenario, table);
    trim_lines(&out)
}

/// Returns `text` with trailing whitespace removed from each line.
pub(super) fn trim_lines(text: &str) -> String {
    text.lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}

fn write_text(out: &mut String, scenario: &Scenario, table: &Table) -> std::fmt::Result {
    if !scenario.title.is_empty() {
        writeln!(out, "{}", scenario.title)?;
    }
    super::control::write_injected_bug(out, &Model::new(scenario))?;
    writeln!(
        out,
        "the same tasks in {} lanes, {}\n",
        table.lanes.len(),
        describe_seeds(scenario.seed, table.seeds)
    )?;

    let shown = shown_rows(scenario, table);
    if table.goals.is_empty() {
        verdict::write_leaders(out, table, &shown)?;
    }
    let names: Vec<_> = table.lanes.iter().map(|lane| lane.setting.name.as_str()).collect();
    let headings = column_headings(out, &names, column_width(table))?;
    verdict::write_goals(out, table, &headings, column_width(table))?;

    write_metrics(out, scenario, table, &shown, &headings)?;
    if shows_tasks(scenario) {
        write_differences(out, scenario, table, &headings)?;
    }
    writeln!(out, "\n{}", verdict::conclusion(table, &shown))
}

fn column_width(table: &Table) -> usize {
    if table.seeds > 1 { INTERVAL_COLUMN_WIDTH } else { COLUMN_WIDTH }
}

/// Returns whether the text has the metrics of tasks. A scenario with clients shows their metrics
/// instead. There may be no tasks at all if it compares consensus protocols or is supervised (has
/// failure detection, healing, alarms or redundancy).
fn shows_tasks(scenario: &Scenario) -> bool {
    !scenario.has_clients()
        && (scenario.compare.is_none() && !scenario.is_supervised()
            || !scenario.workload.is_empty())
}

fn shown_rows<'a>(scenario: &Scenario, table: &'a Table) -> Vec<&'a MetricRow> {
    let rows = table.rows.iter().filter(|row| is_row_shown(row, shows_tasks(scenario)));
    rows.chain(&table.harm_rows).collect()
}

fn has_clients(table: &Table) -> bool {
    table.lanes.iter().any(|lane| lane.mean("clients_goodput").is_some())
}

/// Writes the table of `rows` with its footnotes.
fn write_metrics(
    out: &mut String,
    scenario: &Scenario,
    table: &Table,
    rows: &[&MetricRow],
    headings: &[String],
) -> std::fmt::Result {
    let labels = Column::name(NAME_WIDTH).max_width(NAME_WIDTH);
    let values = Column::right(column_width(table) + 1);
    let mut lines = TextTable::new(&[labels, values.gap(0), values]);
    lines.labelled_row("", headings.iter().map(unmarked));
    let reserves_cpu =
        scenario.reserves_cpu() && rows.iter().any(|row| row.metric.key() == "utilisation");
    for row in rows {
        let is_reserved = reserves_cpu && row.metric.key() == "utilisation";
        let label = if is_reserved { RESERVED_LABEL } else { row.metric.label() };
        add_metric_rows(&mut lines, table, row, label);
    }
    writeln!(out, "{lines}\n{}", if table.seeds > 1 { INTERVAL_LEGEND } else { "* best" })?;

    write_shortfalls(out, table, headings)?;
    // `probe` is the interval of the test writes that measure outages.
    if let Some(compare) = scenario.compare.as_ref().filter(|compare| !compare.probe.is_zero()) {
        writeln!(out, "outage: writes took over {} (compare.timeout)", compare.timeout)?;
    }
    if scenario.has_clients() {
        writeln!(
            out,
            "outage: over 10 % of a second's requests failed or stalled; recovered: no outage in the last 5 s"
        )?;
    }
    let has_tasks = shows_tasks(scenario);
    if has_tasks && has_clients(table) {
        writeln!(out, "{ATTEMPTS_NOTE}")?;
    } else if has_tasks {
        writeln!(out, "{RESPONSE_NOTE}")?;
    }
    if reserves_cpu {
        writeln!(out, "{RESERVED_LABEL}: {RESERVED_NOTE}")?;
    }
    if scenario.autoscale.is_some() {
        write_cost_against_p99(out, table, headings)?;
    }
    Ok(())
}

/// Writes how the tasks of each lane differ from those of the first.
fn write_differences(
    out: &mut String,
    scenario: &Scenario,
    table: &Table,
    headings: &[String],
) -> std::fmt::Result {
    let other_lanes = || table.lanes.iter().zip(headings).skip(1);
    // The tasks of jobs are not paired: later stages and copies differ between lanes. Nor are the
    // attempts of clients, which a lane or a shared queue may add.
    if scenario.batch.is_none() && !has_clients(table) {
        writeln!(out, "\npaired difference in turnaround time from {}", headings[0])?;
        for (lane, heading) in other_lanes() {
            let text = lane.paired.map_or_else(
                || "no task completed in both lanes".to_owned(),
                |paired| describe_paired(&paired),
            );
            writeln!(out, "  {heading}: {text}")?;
        }
        if table.seeds > 1 {
            writeln!(out, "{PAIRED_NOTE}")?;
        }
    }

    // Only the runs with the first seed are compared step by step.
    let (seed, none) = match table.seeds {
        1 => (String::new(), "none"),
        _ => (format!(" with seed {}", scenario.seed), "none with this seed"),
    };
    writeln!(out, "\nfirst difference from {}{seed}", headings[0])?;
    for (lane, heading) in other_lanes() {
        // `parted` is the lane's first difference from the first lane.
        let text = lane.first_difference.as_ref().map_or_else(
            || none.to_owned(),
            |divergence| describe_difference(divergence, &headings[0]),
        );
        writeln!(out, "  {heading}: {text}")?;
    }
    Ok(())
}

/// Adds one metric of all lanes, with its percentiles.
fn add_metric_rows(lines: &mut TextTable, table: &Table, row: &MetricRow, label: &str) {
    let (unit, _) = row.metric.unit_and_direction();
    let cells = table.shortfalls().into_iter().enumerate().map(|(lane, shortfall)| {
        let estimate = row.estimates[lane];
        let is_disqualified = row.metric.disqualifies(shortfall) && estimate.is_some();
        let mark = result_marker(row.best[lane], is_disqualified);
        format!("{}{mark}", format_cell(unit, estimate))
    });
    lines.labelled_row(label, cells);
    add_percentile_rows(lines, &row.percentiles, unit, table.seeds);
}

/// Adds the percentiles of one metric, and the numbers of seeds behind them if some seeds have no
/// value.
fn add_percentile_rows(
    lines: &mut TextTable,
    lanes: &[Option<Percentiles>],
    unit: Unit,
    seeds: u32,
) {
    if lanes.iter().all(Option::is_none) {
        return;
    }
    for (index, name) in Percentiles::NAMES.iter().enumerate() {
        let cells = lanes.iter().map(|lane| {
            let value = Percentiles::values(*lane)[index];
            unmarked(format_cell(unit, Estimate::from_values(value.as_slice())))
        });
        lines.labelled_row(&format!("  {name} of seeds"), cells);
    }

    let counts = lanes.iter().map(|lane| lane.map_or(0, |lane| lane.seeds));
    if counts.clone().any(|count| count < seeds as usize) {
        lines.labelled_row("  seeds counted", counts.map(unmarked));
    }
}

/// Returns a cell with a space where others have their [`result_marker`].
pub(super) fn unmarked(value: impl std::fmt::Display) -> String {
    format!("{value} ")
}

/// Returns the marker for a value: `*` for the best, or `!` for one that cannot win because its
/// lane leaves work undone.
pub(super) fn result_marker(is_best: bool, is_disqualified: bool) -> char {
    match (is_best, is_disqualified) {
        (true, _) => '*',
        (_, true) => '!',
        _ => ' ',
    }
}

/// Writes a footnote for each lane that leaves too much work undone, or violates safety or
/// liveness.
fn write_shortfalls(out: &mut String, table: &Table, headings: &[String]) -> std::fmt::Result {
    let count = |mean: f64| format_cell(Unit::Count, Some(Estimate { mean, interval: None }));
    for ((lane, heading), shortfall) in table.lanes.iter().zip(headings).zip(table.shortfalls()) {
        let Some(work) = shortfall else { continue };
        if work.has_violation() {
            let violation = describe_violation(work, table.seeds);
            writeln!(out, "! {heading} cannot win any row: it {violation}")?;
            if work.undone == 0.0 {
                continue;
            }
        } else if work.is_mainly_unserved() {
            let percent = format_share(work.unserved);
            writeln!(
                out,
                "! {heading} cannot win the marked rows: it leaves at least {percent} of its containers, async calls or writes unserved"
            )?;
            continue;
        }

        let undone = count(work.undone);
        let offered = count(work.offered);
        let (unit, detail) = match lane.mean("clients_failed") {
            Some(failed) => {
                let open = count((work.undone - failed).max(0.0));
                ("requests", format!(" ({} failed, {open} still open)", count(failed)))
            }
            None if work.is_stuck() => ("tasks", format!(" ({} stuck)", count(work.stuck))),
            None => ("tasks", String::new()),
        };
        let starvation = if work.starves() { ", and starves a class or a tenant" } else { "" };

        writeln!(
            out,
            "! {heading} cannot win the marked rows: it leaves {undone} of {offered} {unit} undone{detail}{starvation}"
        )?;
    }
    Ok(())
}

/// Writes the lanes in order of ascending cost, and marks those on the Pareto frontier of cost and
/// p99 latency.
fn write_cost_against_p99(
    out: &mut String,
    table: &Table,
    headings: &[String],
) -> std::fmt::Result {
    let points = table.cost_and_p99();
    let status =
        |(is_on_frontier, shortfall): (bool, Option<WorkCounts>)| match (is_on_frontier, shortfall)
        {
            (true, _) => "Pareto frontier",
            (false, None) => "dominated",
            (false, Some(work)) if work.has_violation() => "violates safety or liveness",
            (false, Some(_)) => "leaves work undone",
        };
    let marked = points
        .iter()
        .zip(headings)
        .zip(table.frontier().into_iter().zip(table.shortfalls()).map(status));
    let mut rows: Vec<_> = marked
        .filter_map(|((point, heading), status)| Some(((*point)?, heading, status)))
        .collect();
    // Non-negative floats sort in the same order as their bit patterns.
    switchyard_base::order::sort_by_key(&mut rows, |([cost, _], ..)| (cost.abs().to_bits(), 0));
    if rows.is_empty() {
        return Ok(());
    }

    let mut lines = TextTable::new(&[
        Column::name(NAME_WIDTH),
        Column::right(12),
        Column::right(12),
        Column::left(0).gap(2),
    ]);
    lines.row(&[&"cost against p99", &"cost", &"p99"]);
    for ([cost, p99], heading, status) in rows {
        lines.row(&[heading, &format!("{cost:.2}"), &format_seconds(p99), &status]);
    }
    write!(out, "\n{lines}")
}

pub(super) fn describe_seeds(first: u64, count: u32) -> String {
    match count {
        1 => format!("seed {first}"),
        _ => format!("{count} seeds starting at {first}"),
    }
}

/// Returns the column headings: the lanes' names, or letters if a name is too long. The letters'
/// legend is written to `out`.
pub(super) fn column_headings(
    out: &mut String,
    names: &[&str],
    width: usize,
) -> Result<Vec<String>, std::fmt::Error> {
    if names.iter().all(|name| name.width() < width) {
        return Ok(names.iter().map(|name| (*name).to_owned()).collect());
    }
    let labels: Vec<_> = ('A'..='F').map(String::from).take(names.len()).collect();
    for (label, name) in labels.iter().zip(names) {
        writeln!(out, "{label}  {name}")?;
    }
    writeln!(out)?;
    Ok(labels)
}

/// Returns whether to show `row`. Missed deadlines, rejections and failovers are hidden if no
/// lane has any, and the standard metrics of tasks unless `has_tasks`. A row that the user asked
/// for is always shown.
fn is_row_shown(row: &MetricRow, has_tasks: bool) -> bool {
    let ComparedMetric::Standard(metric) = row.metric else { return true };
    let lacks_prices = metric.unit == Unit::Money && row.estimates.iter().all(Option::is_none);
    let is_relevant = (has_tasks || metric.is_optional())
        && !lacks_prices
        && (row.is_nonzero() || !["missed", "rejected", "failovers"].contains(&metric.key));
    is_relevant || row.is_requested
}

fn describe_paired(paired: &PairedComparison) -> String {
    let Estimate { mean, interval } = paired.difference;
    let signed = |value: f64| {
        format!("{}{}", if value < 0.0 { "-" } else { "+" }, format_seconds(value.abs()))
    };
    let interval_text = interval
        .map(|[low, high]| format!(" (95 %: {} to {})", signed(low), signed(high)))
        .unwrap_or_default();
    let PairedComparison { faster, alike, slower, .. } = paired;
    format!(
        "{}{interval_text}; tasks done: {faster} sooner, {slower} later, {alike} equal",
        signed(mean)
    )
}

fn describe_difference(divergence: &FirstDifference, first: &str) -> String {
    let FirstDifference { difference, here: lane_action, first: first_action } = divergence;
    let description = match (lane_action.is_empty(), first_action.is_empty()) {
        (false, false) => format!("it {lane_action}, and {first} {first_action}"),
        (false, true) => format!("it {lane_action}, and {first} does not"),
        (true, _) => format!("{first} {first_action}, and it does not"),
    };
    format!("at {} {description}", difference.at)
}

/// Returns the CSV column names: the estimated metrics, followed by the paired differences.
fn columns(rows: &[MetricRow]) -> Vec<String> {
    let names = rows.iter().map(|row| row.metric.key());
    let with_bounds = |key: &str| [key.to_owned(), format!("{key}_low"), format!("{key}_high")];
    let rest = ["sooner", "alike", "later", "first_difference", "fingerprint"].map(str::to_owned);
    let leading = ["lane".to_owned(), "seeds".to_owned()];
    leading
        .into_iter()
        .chain(names.chain(["difference"]).flat_map(with_bounds))
        .chain(rest)
        .collect()
}

/// Writes the table as CSV, with a row for each lane. Columns that end in `_low` and `_high` hold
/// the bounds of the confidence interval. If a lane leaves too much work undone, a final column
/// `undone` holds that fraction of its work, from 0 to 1. If a lane violates safety or liveness, the
/// column `violation` before it says so. Each goal has the columns `goal_NAME` for its mean and
/// `goal_NAME_seeds_met`, which `seeds_that_meet_goals` follows.
///
/// # Errors
/// Returns an error if writing to `out` fails.
pub fn csv(table: &Table, out: impl Write) -> io::Result<()> {
    let rows = &table.rows;
    let mut csv = csv::Writer::from_writer(out);
    let shortfalls = table.shortfalls();
    let has_undone = shortfalls.iter().any(Option::is_some);
    let mut header = columns(rows);
    let with_percentiles = || rows.iter().filter(|row| !row.percentiles.is_empty());
    for row in with_percentiles() {
        header.extend(Percentiles::NAMES.map(|name| format!("{}_{name}", row.metric.key())));
    }
    if let Some(goals) = table.goals.first() {
        header.extend(verdict::goal_columns(goals));
        header.push(PASSING_SEEDS_KEY.to_owned());
    }
    let has_violation = shortfalls.iter().flatten().any(|work| work.has_violation());
    if has_violation {
        header.push("violation".to_owned());
    }
    if has_undone {
        header.push("undone".to_owned());
    }
    csv.write_record(header).map_err(io_error)?;

    for (lane_index, (lane, shortfall)) in table.lanes.iter().zip(shortfalls).enumerate() {
        let estimates = rows
            .iter()
            .map(|row| row.estimates[lane_index])
            .chain([lane.paired.map(|paired| paired.difference)]);
        let mut row = vec![text_cell(&lane.setting.name).into_owned(), table.seeds.to_string()];
        row.extend(estimates.flat_map(interval_cells));

        // `alike` counts the tasks completed at the same time as in the first lane.
        let counts = lane.paired.map(|paired| [paired.faster, paired.alike, paired.slower]);
        row.extend(counts.map_or_else(
            || [(); 3].map(|()| String::new()),
            |counts| counts.map(|count| count.to_string()),
        ));
        row.push(lane.first_difference.as_ref().map_or_else(String::new, |divergence| {
            divergence.difference.at.as_secs_f64().to_string()
        }));
        // The fingerprint is a hash of the lane's events.
        row.push(format!("{:016x}", lane.fingerprint));

        let values =
            with_percentiles().flat_map(|row| Percentiles::values(row.percentiles[lane_index]));
        row.extend(values.map(|value| value.map_or_else(String::new, |value| value.to_string())));
        if let Some(goals) = table.goals.get(lane_index) {
            row.extend(verdict::goal_csv_cells(goals));
            row.push(goals.passing_seed_count().to_string());
        }
        if has_violation {
            row.push(violation_cell(shortfall, table.seeds));
        }
        if has_undone {
            row.push(undone_cell(shortfall));
        }
        csv.write_record(row).map_err(io_error)?;
    }
    csv.flush()
}

/// Returns the cell for the `violation` column, which is empty for a lane without one.
pub(super) fn violation_cell(shortfall: Option<WorkCounts>, seeds: u32) -> String {
    match shortfall {
        Some(work) if work.has_violation() => describe_violation(work, seeds),
        _ => String::new(),
    }
}

/// Returns the cell for the `undone` column, which is empty for a lane without a shortfall.
pub(super) fn undone_cell(shortfall: Option<WorkCounts>) -> String {
    shortfall.map_or_else(String::new, |work| work.share_undone().to_string())
}

/// Returns cells for a mean and the bounds of its confidence interval. Missing values are empty.
pub(super) fn interval_cells(estimate: Option<Estimate>) -> [String; 3] {
    let cell = |value: Option<f64>| value.map_or_else(String::new, |value| value.to_string());
    let bounds = estimate.and_then(|estimate| estimate.interval);
    [
        cell(estimate.map(|value| value.mean)),
        cell(bounds.map(|[low, _]| low)),
        cell(bounds.map(|[_, high]| high)),
    ]
}

/// Returns the table as JSON. If there are autoscalers, `frontier` names the lanes that no other
/// beats in both cost and p99. A lane that leaves too much work undone has its work counts in
/// `shortfall`. `utilisation_is_reserved` is present if containers reserve CPU.
pub fn json(scenario: &Scenario, table: &Table) -> Value {
    let rows = &table.rows;
    let lanes = table.lanes.iter().zip(table.shortfalls()).enumerate();
    let lanes = lanes.map(|(index, (lane, shortfall))| lane_json(lane, index, shortfall, rows));
    let mut document = json!({
        "title": scenario.title,
        "seed": scenario.seed,
        "seeds": table.seeds,
        "lanes": lanes.collect::<Vec<_>>(),
    });
    for (index, goals) in table.goals.iter().enumerate() {
        document["lanes"][index]["goals"] = verdict::goals_json(goals);
        document["lanes"][index][PASSING_SEEDS_KEY] = goals.passing_seed_count().into();
    }
    if scenario.reserves_cpu() {
        document["utilisation_is_reserved"] = true.into();
    }
    if scenario.autoscale.is_some() {
        let marked = table.lanes.iter().zip(table.frontier());
        document["frontier"] = marked
            .filter(|(_, is_on_frontier)| *is_on_frontier)
            .map(|(lane, _)| lane.setting.name.as_str())
            .collect();
    }
    document
}

/// Returns one lane as JSON. `sets` holds the scenario paths that the lane overrides, with their
/// values.
fn lane_json(lane: &Row, index: usize, shortfall: Option<WorkCounts>, rows: &[MetricRow]) -> Value {
    let metric = |row: &MetricRow| {
        let mut value = estimate_json(row.estimates[index]);
        if let Value::Object(fields) = &mut value {
            fields.insert("unit".to_owned(), json!(row.metric.unit_and_direction().0));
            fields.insert("best".to_owned(), row.best[index].into());
            if let Some(percentiles) = row.percentiles.get(index) {
                fields.insert("percentiles".to_owned(), json!(percentiles));
            }
        }
        (row.metric.key().to_owned(), value)
    };
    let rows = rows.iter().filter(|row| !row.is_optional() || row.estimates[index].is_some());

    let paired = lane.paired.map(|paired| {
        let PairedComparison { difference, faster, alike, slower } = paired;
        json!({"turnaround": estimate_json(Some(difference)), "sooner": faster, "alike": alike, "later": slower})
    });
    let divergence = lane.first_difference.as_ref().map(|divergence| {
        let or_null = |action: &str| (!action.is_empty()).then(|| action.to_owned());
        json!({"at": divergence.difference.at, "here": or_null(&divergence.here), "first": or_null(&divergence.first)})
    });

    json!({
        "name": lane.setting.name,
        "sets": lane.setting.sets.iter().cloned().map(|(path, value)| (path, value.into())).collect_ordered::<Map<_, _>>(),
        "figures": rows.map(metric).collect_ordered::<Map<_, _>>(),
        "shortfall": shortfall,
        "against_first": paired,
        "first_difference": divergence,
        "fingerprint": format!("{:016x}", lane.fingerprint),
    })
}

/// Returns `{mean, low, high}`, only `{mean}` for a single run, or `null` if there is no estimate.
pub(super) fn estimate_json(estimate: Option<Estimate>) -> Value {
    match estimate {
        None => Value::Null,
        Some(Estimate { mean, interval: None }) => json!({ "mean": mean }),
        Some(Estimate { mean, interval: Some([low, high]) }) => {
            json!({ "mean": mean, "low": low, "high": high })
        }
    }
}
