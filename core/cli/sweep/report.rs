//! The result of a parameter sweep as text and as CSV. A sweep's design lists the settings to
//! compare, the seeds and the metrics. A trial is one run of a setting with one seed.

use super::result::{Comparison, GoalResults, Row, SweepResult};
use super::trials::Trials;
use crate::output;
use anyhow::Result;
use switchyard_api::export::database::interval::{format_estimate, mean_and_bounds};
use switchyard_api::export::text_cell;
use switchyard_api::internal::Conclusion;
use switchyard_api::race::{
    BetterDirection, ComparedMetric, Estimate, Percentiles, Unit, WorkCounts,
};

pub fn text(result: &SweepResult) -> String {
    let mut text = format!("{}\n{}\n", result.design.title, provenance_line(result));
    if let Some(sentence) = sizing_sentence(result) {
        text += &format!("\n{sentence}\n");
    }
    if let Some(goals) = &result.goals {
        text += &format!("\n{}", goal_table(result, goals));
    }

    for comparison in &result.comparisons {
        let line = |row: &Row| {
            let note = row_note(row, result.seeds);
            [
                row.setting.to_owned(),
                row.seeds.to_string(),
                format_estimate(row.estimate),
                format_estimate(row.difference),
                note,
            ]
        };
        let header = ["setting", "seeds", "mean", &format!("against {}", comparison.baseline), ""];
        text += &format!(
            "\n{}\n{}",
            headline(comparison),
            output::format_table(header, comparison.rows.iter().map(line))
        );
        if result.has_percentiles {
            text += &format!("\n{}", percentile_table(comparison));
        }
    }

    let notes = unfinished_work_warnings(result);
    if !notes.is_empty() {
        text += &format!("\n{}\n", notes.join("\n"));
    }
    if !result.constant_settings.is_empty() {
        text += &format!(
            "\nThe first metric had the same value with every seed in {}, so a rarer outcome may have been missed.\n",
            result.constant_settings.join(", ")
        );
    }
    if !result.violations.is_empty() {
        text += &format!(
            "\nA violation counts as an unmet expectation. The first of each setting:\n{}\n",
            result.violations.join("\n")
        );
    }
    if result.unmet_trial_count > 0 {
        text += &format!(
            "\nThe scenario's expectations are unmet in {} trials.\n",
            result.unmet_trial_count
        );
    }
    text + &expectation_lines(result) + &format!("\n{}\n", conclusion(result))
}

/// Returns the goals, and a row for each setting that says with how many seeds it meets them all.
fn goal_table(result: &SweepResult, results: &GoalResults) -> String {
    let mut text = String::new();
    for goal in &results.goals {
        let wording = goal.wording();
        text += &format!("goal: {}: {}\n", wording.label, wording.bounds);
    }

    let row = |index: usize| {
        let count = results.passing_seed_counts[index];
        let mark = if count == result.seeds { "✓" } else { "✗" };
        let miss = results.first_misses[index].as_ref();
        [
            result.design.settings[index].name.clone(),
            format!("{mark} {count} of {}", result.seeds),
            miss.map_or_else(String::new, |(seed, unmet)| format!("seed {seed}: {unmet}")),
        ]
    };
    let has_miss = results.first_misses.iter().any(Option::is_some);
    let header = ["setting", "met with seeds", if has_miss { "first miss" } else { "" }];
    text + &output::format_table(header, (0..result.design.settings.len()).map(row))
}

/// Returns the last sentence: which settings meet the goals, and which is best at what.
fn conclusion(result: &SweepResult) -> String {
    // These expectations are no goals, but they have still decided which settings may win.
    let is_gated = !result.passing_seed_counts.is_empty() && result.violations.is_empty();
    if result.goals.is_none() && is_gated {
        return "The expectations of a built-in scenario record what it demonstrates, so remove \
                them to compare the settings freely: add `set: {expect: {}}` to the plan."
            .to_owned();
    }

    let names: Vec<_> =
        result.design.settings.iter().map(|setting| setting.name.as_str()).collect();
    let mut wins = Vec::new();
    for comparison in &result.comparisons {
        if let Some(winner) = names.iter().position(|name| Some(*name) == comparison.winner) {
            let metric = ComparedMetric::from_key(comparison.metric_key);
            wins.push((metric.preferred_key().to_owned(), vec![winner]));
        }
    }

    let passing_seed_counts = result.goals.as_ref().map(|goals| &goals.passing_seed_counts[..]);
    let conclusion = Conclusion::new("setting", names, wins, result.seeds);
    let clauses = conclusion.with_goals(passing_seed_counts.unwrap_or_default()).clauses();
    if result.seeds == 1 {
        format!("{clauses}; one seed cannot rule out chance.")
    } else {
        format!("{clauses}.")
    }
}

/// Returns a sentence that names the value at which the expectations begin or cease to be met, if
/// the sweep varies one number. That is the smallest value for a capacity, and the largest for a
/// load.
pub fn sizing_sentence(result: &SweepResult) -> Option<String> {
    let mut passing = Vec::new();
    let mut failing = Vec::new();
    for (setting, count) in result.design.settings.iter().zip(&result.passing_seed_counts) {
        let [(_, value)] = setting.sets.as_slice() else { return None };
        let value: f64 = value.parse().ok()?;
        if *count == result.seeds {
            passing.push((value, setting.name.as_str()));
        } else {
            failing.push(value);
        }
    }
    let smallest = passing.iter().min_by(|a, b| a.0.total_cmp(&b.0))?;
    let largest = passing.iter().max_by(|a, b| a.0.total_cmp(&b.0))?;
    let (name, extreme) = if failing.iter().all(|value| *value > largest.0) {
        (largest.1, "largest")
    } else {
        (smallest.1, "smallest")
    };
    Some(format!("{name} is the {extreme} setting that meets all expectations with every seed."))
}

/// Returns a note that explains why `row` cannot win, or that its difference is not significant.
/// `seeds` is the number of seeds used.
fn row_note(row: &Row, seeds: usize) -> String {
    match row.difference {
        _ if row.unusable_seeds.infinite > 0 => {
            format!("infinite with {} of {seeds} seeds", row.unusable_seeds.infinite)
        }
        _ if row.leaves_work_undone => "leaves work undone".to_owned(),
        _ if row.fails_expectations => "fails expectations".to_owned(),
        _ if row.unusable_seeds.missing > 0 => {
            format!("no value with {} of {seeds} seeds", row.unusable_seeds.missing)
        }
        Some(difference) if !difference.is_significant() => "not significant".to_owned(),
        _ => String::new(),
    }
}

fn percentile_table(comparison: &Comparison) -> String {
    let line = |row: &Row| {
        let [median, p99, max] = Percentiles::values(row.percentiles)
            .map(|value| format_estimate(Estimate::from_values(value.as_slice())));
        [row.setting.to_owned(), median, p99, max]
    };
    let [median, p99, max] = Percentiles::NAMES;
    output::format_table(["setting", median, p99, max], comparison.rows.iter().map(line))
}

/// Returns lines that list the settings that meet the scenario's expectations (its assertions) with
/// every seed, and those that do so with only some.
fn expectation_lines(
    SweepResult { design, seeds, passing_seed_counts: met, .. }: &SweepResult,
) -> String {
    let settings = || design.settings.iter().map(|setting| setting.name.as_str()).zip(met);
    let always: Vec<_> =
        settings().filter(|(_, met)| *met == seeds).map(|(name, _)| name).collect();
    let sometimes = settings().filter(|(_, met)| (1..*seeds).contains(met));
    let borderline_lines = sometimes.map(|(name, met)| {
        format!("{name} meets them with {met} of {seeds} seeds, so it is too close to call.\n")
    });
    let first = if met.is_empty() {
        String::new()
    } else if always.is_empty() {
        "No setting meets them with every seed.\n".to_owned()
    } else {
        format!("These meet them with every seed: {}.\n", always.join(", "))
    };
    [first].into_iter().chain(borderline_lines).collect()
}

/// Returns a sentence for each setting that leaves too much work undone.
pub fn unfinished_work_warnings(result: &SweepResult) -> Vec<String> {
    let mut warnings = Vec::new();
    for (setting, work) in result.shortfalls() {
        let percent = work.share_undone() * 100.0;
        let starvation = if work.starves() { " and starves a class or a tenant" } else { "" };
        warnings.push(format!(
            "{setting} leaves {percent:.1} % of its work undone{starvation}, so it cannot win on times or cost."
        ));
    }
    warnings
}

/// Returns a line with the seeds, the confidence level and the program version behind the result.
pub fn provenance_line(SweepResult { design, seeds, .. }: &SweepResult) -> String {
    let stopped = match design.stop {
        Some(stopping_rule) if *seeds < design.seeds as usize => {
            format!(" (enough for intervals within {} of their means)", stopping_rule.within)
        }
        _ => String::new(),
    };
    format!(
        "{seeds} seeds starting at {}{stopped}, 95 % confidence intervals, switchyard {}",
        design.first_seed, design.version
    )
}

pub fn headline(comparison: &Comparison) -> String {
    let unit = match comparison.unit {
        Unit::Seconds if comparison.metric_key.contains("response") => {
            " in seconds until a task first runs"
        }
        Unit::Seconds => " in seconds",
        _ if comparison.includes_reserved_cpu => {
            " (includes the CPU requests of containers, used or not)"
        }
        _ => "",
    };
    let verdict = match comparison.winner {
        Some(winner) => format!(": {winner} is best"),
        None if comparison.rows.iter().all(|row| row.estimate.is_none()) => {
            ": no trial has this metric".to_owned()
        }
        None if comparison.better == BetterDirection::Neither || comparison.rows.len() == 1 => {
            String::new()
        }
        None => ": no setting is clearly best".to_owned(),
    };
    format!("{}{unit}{verdict}", ComparedMetric::from_key(comparison.metric_key).preferred_key())
}

/// Returns CSV with a row for each metric and setting. If any setting leaves too much work undone,
/// a final `undone` column holds that fraction, from 0 to 1.
pub fn csv(result: &SweepResult) -> Result<String> {
    let mut csv = csv::Writer::from_writer(Vec::new());
    let header = "figure,setting,seeds,mean,low,high,against,difference,difference_low,difference_high,winner";
    let has_undone = result.shortfalls().next().is_some();
    let mut header: Vec<_> = header.split(',').collect();
    if result.has_percentiles {
        header.extend(Percentiles::NAMES);
    }
    if has_undone {
        header.push("undone");
    }
    csv.write_record(header)?;

    for Comparison { metric_key: metric, baseline, winner, rows, .. } in &result.comparisons {
        for (Row { setting, seeds, estimate, percentiles, difference, .. }, shortfall) in
            rows.iter().zip(&result.shortfalls)
        {
            let wins = *winner == Some(setting);
            let [metric, setting, baseline] =
                [metric, setting, baseline].map(|text| text_cell(text));
            let mut extra = Vec::new();
            if result.has_percentiles {
                extra.extend(Percentiles::values(*percentiles));
            }
            if has_undone {
                extra.push(shortfall.map(WorkCounts::share_undone));
            }
            csv.serialize((
                metric,
                setting,
                seeds,
                mean_and_bounds(*estimate),
                baseline,
                mean_and_bounds(*difference),
                wins,
                extra,
            ))?;
        }
    }
    Ok(String::from_utf8(csv.into_inner()?)?)
}

/// Returns CSV with a row for each trial, including its fingerprint (the hash of its events).
pub fn trials_csv(
    SweepResult { design, seeds, .. }: &SweepResult,
    trials: &Trials,
) -> Result<String> {
    let mut csv = csv::WriterBuilder::new().has_headers(false).from_writer(Vec::new());
    let metrics = design.figures.iter().map(String::as_str);
    csv.write_record(["setting", "seed", "fingerprint", "unmet"].into_iter().chain(metrics))?;
    for (index, trial) in trials.all[..seeds * design.settings.len()].iter().flatten().enumerate() {
        let (seed_index, setting) = trials.replication_and_setting(index);
        let name = &design.settings[setting].name;
        let fingerprint = format!("{:016x}", trial.fingerprint);
        let unmet = trial.unmet_expectations.as_deref().map(text_cell);
        csv.serialize((
            text_cell(name),
            design.seed(seed_index),
            fingerprint,
            unmet,
            &trial.values,
        ))?;
    }
    Ok(String::from_utf8(csv.into_inner()?)?)
}
