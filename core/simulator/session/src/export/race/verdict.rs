//! The answer of a race in its text: the goals or the leading lanes at the top, and a conclusion at
//! the end.

use crate::export::conclusion::{Conclusion, Win};
use crate::export::race::cells::{describe_violation, format_cell};
use crate::export::text_table::{Column, TextTable};
use crate::race::goals::{LaneGoals, best_lanes};
use crate::race::table::{SeedEffect, TRIED_SEEDS};
use crate::race::{Estimate, MetricRow, Table};
use serde_json::{Value, json};
use std::fmt::{Result, Write as _};
use switchyard_text::Language;
use switchyard_world::expect::ExpectationWording;

/// The metrics that decide a race, from the most important to the least. A metric that the user
/// asked for comes before them, and all others come after them. An entry that begins with a dot
/// is the end of the metric of any class.
const PRIORITIES: [&str; 27] = [
    "probe_lost",
    "stale_reads",
    "disks_wrong_results",
    "clients_failed",
    "clients_outage",
    ".error_rate",
    ".degraded_share",
    "clients_p99",
    ".latency.p99",
    "availability_downtime",
    "detector_false_alarms",
    "detector_time",
    "probe_total_outage",
    "probe_latency_p50",
    "probe_messages",
    "elastic_moved",
    "elastic_reversals",
    "batch_starved",
    "batch_done",
    "batch_turnaround",
    "missed",
    "turnaround_mean",
    "turnaround_p99",
    "response_mean",
    "wait_mean",
    "makespan",
    "completed",
];

/// Writes a table with a row for each goal, which is met or missed in each lane. The columns of the
/// lanes are at least `width` wide.
pub(super) fn write_goals(
    out: &mut String,
    table: &Table,
    headings: &[String],
    width: usize,
) -> Result {
    let Some(first) = table.goals.first() else { return Ok(()) };
    let seeds = table.seeds as usize;

    let mut text = TextTable::new(&[Column::name(0), Column::right(width).gap(2)]);
    let title = if seeds > 1 { "goal (mean, and seeds that meet it)" } else { "goal" };
    text.labelled_row(title, headings.iter().cloned());
    for index in 0..first.goal_count() {
        let ExpectationWording { label, bounds, .. } = first.mean(index).wording();
        let cells = table.goals.iter().map(|lane| goal_cell(lane, index, seeds));
        text.labelled_row(&format!("{label}: {bounds}"), cells);
    }
    writeln!(out, "{text}")
}

fn goal_cell(lane: &LaneGoals, index: usize, seeds: usize) -> String {
    let mean = lane.mean(index);
    let is_infinite = mean.value.is_some_and(f64::is_infinite);
    let value = if is_infinite { "infinite".to_owned() } else { mean.wording().value };
    let met = lane.met_count(index);
    let mark = if met == seeds { "✓" } else { "✗" };
    if seeds > 1 { format!("{value}, {met}/{seeds} {mark}") } else { format!("{value} {mark}") }
}

/// Returns each goal of a lane with its mean value, and the number of seeds that meet it.
pub(super) fn goals_json(lane: &LaneGoals) -> Value {
    let mut goals = Vec::new();
    for index in 0..lane.goal_count() {
        let mut goal = json!(lane.mean(index));
        goal["seeds_met"] = lane.met_count(index).into();
        goals.push(goal);
    }
    goals.into()
}

/// Returns the names of the CSV columns for [`goal_csv_cells`].
pub(super) fn goal_columns(lane: &LaneGoals) -> Vec<String> {
    let mut columns = Vec::new();
    for index in 0..lane.goal_count() {
        let name = lane.mean(index).name;
        columns.extend([format!("goal_{name}"), format!("goal_{name}_seeds_met")]);
    }
    columns
}

/// Returns the mean value of each goal of a lane, and the number of seeds that meet it.
pub(super) fn goal_csv_cells(lane: &LaneGoals) -> Vec<String> {
    let mut cells = Vec::new();
    for index in 0..lane.goal_count() {
        cells.push(lane.mean(index).value.map_or_else(String::new, |value| value.to_string()));
        cells.push(lane.met_count(index).to_string());
    }
    cells
}

/// Writes the opening of a race without goals: the lanes that violate a property, the winner of the
/// most important metric, and the first metric that this winner loses.
pub(super) fn write_leaders(out: &mut String, table: &Table, rows: &[&MetricRow]) -> Result {
    let initial_length = out.len();
    let decided = decided_rows(table, rows);
    for (lane, shortfall) in table.lanes.iter().zip(table.shortfalls()) {
        if let Some(work) = shortfall.filter(|work| work.has_violation()) {
            let violation = describe_violation(work, table.seeds);
            writeln!(out, "The lane {} {violation}.", lane.setting.name)?;
        } else if shortfall.is_some() && decided.is_empty() {
            writeln!(out, "The lane {} leaves too much work undone.", lane.setting.name)?;
        }
    }

    if let Some(first) = decided.first() {
        write_lead(out, table, first)?;
        let is_lost = |row: &&&MetricRow| {
            !row.best.iter().zip(&first.best).any(|(wins, wins_first)| *wins && *wins_first)
        };
        if let Some(row) = decided.iter().find(is_lost) {
            write_lead(out, table, row)?;
        }
    }

    if out.len() > initial_length {
        writeln!(out)?;
    }
    Ok(())
}

/// Writes the best value of `row` beside its worst, and names the lanes that share the win only
/// because their confidence intervals overlap.
fn write_lead(out: &mut String, table: &Table, row: &MetricRow) -> Result {
    let Some((best, worst)) = best_and_worst(row) else { return Ok(()) };
    let [best_value, worst_value] = [best, worst].map(|lane| format_mean(row, lane));

    let mut winners = Vec::new();
    let mut rivals = Vec::new();
    for (index, lane) in table.lanes.iter().enumerate().filter(|(index, _)| row.best[*index]) {
        let value = format_mean(row, index);
        if value == best_value {
            winners.push(lane.setting.name.clone());
        } else {
            rivals.push(format!("{} ({value})", lane.setting.name));
        }
    }

    writeln!(
        out,
        "Best in {}: {best_value} with {}, against {worst_value} with {}.",
        row.metric.label(),
        Language::En.join_with_and(&winners),
        table.lanes[worst].setting.name
    )?;
    if !rivals.is_empty() {
        let rivals = Language::En.join_with_and(&rivals);
        writeln!(out, "Its confidence interval overlaps that of {rivals}, so add more seeds.")?;
    }
    Ok(())
}

fn format_mean(row: &MetricRow, lane: usize) -> String {
    let (unit, _) = row.metric.unit_and_direction();
    let mean = row.estimates[lane].map(|estimate| estimate.mean);
    format_cell(unit, Estimate::from_values(mean.as_slice()))
}

/// Returns the lanes with the best and the worst value of `row`, or `None` if no lane that lost has
/// a visibly worse value than the winner. A disqualified lane may even have a better one.
fn best_and_worst(row: &MetricRow) -> Option<(usize, usize)> {
    let (_, better) = row.metric.unit_and_direction();
    let mut best: Option<(usize, f64)> = None;
    let mut worst: Option<(usize, f64)> = None;
    for (lane, estimate) in row.estimates.iter().enumerate() {
        let Some(Estimate { mean, .. }) = *estimate else { continue };
        if !row.best[lane] {
            if worst.is_none_or(|(_, value)| better.is_better(value, mean)) {
                worst = Some((lane, mean));
            }
        } else if best.is_none_or(|(_, value)| better.is_better(mean, value)) {
            best = Some((lane, mean));
        }
    }

    let ((best, best_value), (worst, worst_value)) = best.zip(worst)?;
    let is_visible = format_mean(row, best) != format_mean(row, worst);
    (is_visible && better.is_better(best_value, worst_value)).then_some((best, worst))
}

/// Returns the `rows` in which a lane beats another, beginning with the most important. A row that
/// only lanes with unfinished work win comes last, because they cannot win the race.
fn decided_rows<'a>(table: &Table, rows: &[&'a MetricRow]) -> Vec<&'a MetricRow> {
    let shortfalls = table.shortfalls();
    let mut decided = rows.to_vec();
    decided.retain(|row| best_and_worst(row).is_some());
    switchyard_base::order::sort_by_key(&mut decided, |row| {
        let mut lanes = row.best.iter().zip(&shortfalls);
        let has_sound_winner = lanes.any(|(is_best, shortfall)| *is_best && shortfall.is_none());
        let key = row.metric.key();
        let position = PRIORITIES
            .iter()
            .position(|entry| *entry == key || (entry.starts_with('.') && key.ends_with(entry)));
        let rank = if row.is_requested { 0 } else { 1 + position.unwrap_or(PRIORITIES.len()) };
        (u64::from(!has_sound_winner), rank as u32)
    });
    decided
}

/// Returns the last sentence of the race.
pub(super) fn conclusion(table: &Table, rows: &[&MetricRow]) -> String {
    let names = table.lanes.iter().map(|lane| lane.setting.name.as_str()).collect();
    let indices = |best: &[bool]| (0..best.len()).filter(|lane| best[*lane]).collect();
    let mut wins = Vec::new();
    if let Some(first) = table.goals.first() {
        for index in 0..first.goal_count() {
            let best = best_lanes(&table.goals, index, &table.shortfalls());
            wins.push((first.mean(index).wording().label, indices(&best)));
        }
    }
    // A metric that no goal names decides only if the goals do not.
    if wins.iter().all(|(_, winners): &Win| winners.is_empty()) {
        for row in decided_rows(table, rows) {
            wins.push((row.metric.label().to_owned(), indices(&row.best)));
        }
    }

    if wins.iter().all(|(_, winners)| winners.is_empty()) {
        let is_sound: Vec<_> = table.shortfalls().iter().map(Option::is_none).collect();
        wins.push(("finishing the work".to_owned(), indices(&is_sound)));
    }

    // As in a sweep, a violation of safety or liveness counts as a missed goal.
    let mut passing_seed_counts = Vec::new();
    for (goals, shortfall) in table.goals.iter().zip(table.shortfalls()) {
        let has_violation = shortfall.is_some_and(|work| work.has_violation());
        passing_seed_counts.push(if has_violation { 0 } else { goals.passing_seed_count() });
    }

    let conclusion = Conclusion::new("lane", names, wins, table.seeds as usize);
    let clauses = conclusion.with_goals(&passing_seed_counts).clauses();
    match table.seed_effect {
        SeedEffect::Differs => {
            format!("{clauses}; one seed cannot rule out chance, so add --seeds 20.")
        }
        SeedEffect::Absent => {
            format!("{clauses}; one seed is enough, as the next {TRIED_SEEDS} give the same runs.")
        }
        SeedEffect::Unknown => format!("{clauses}."),
    }
}
