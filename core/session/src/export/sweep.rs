//! The curves of a sweep: as text, as CSV with a row for each load and lane, as JSON.

use super::race::{column_headings, estimate, format_cell, interval_cells, mark, seeds, share_undone, trim_lines};
use super::{io_error, text_cell};
use crate::race::{Cell, Crossing, Curves, MEASURES, Measure, Point, Unit, Work};
use serde_json::{Value, json};
use std::fmt::Write as _;
use std::io::{self, Write};
use switchyard_scenario::Scenario;

/// The width of the column with the loads.
const LOAD_WIDTH: usize = 8;
/// The width of a lane's column, without and with intervals.
const COLUMN_WIDTHS: [usize; 2] = [13, 19];

/// The curves for a terminal: a table for each measure with a row for each load, `*` beside the best, and below it where
/// the winner changes.
pub fn text(scenario: &Scenario, curves: &Curves) -> String {
    let mut out = String::new();
    // Writing to a text cannot fail.
    let _ = page(&mut out, scenario, curves);
    trim_lines(&out)
}

fn page(out: &mut String, scenario: &Scenario, curves: &Curves) -> std::fmt::Result {
    if !scenario.title.is_empty() {
        writeln!(out, "{}", scenario.title)?;
    }
    let lanes = curves.lanes.len();
    writeln!(out, "the same tasks in {lanes} lanes at rising load, {}\n", seeds(scenario.seed, curves.seeds))?;
    let names: Vec<_> = curves.lanes.iter().map(String::as_str).collect();
    let width = COLUMN_WIDTHS[usize::from(curves.seeds > 1)];
    let heads = column_headings(out, &names, width)?;
    for measure in MEASURES {
        writeln!(out, "turnaround {}", measure.key())?;
        write!(out, "{:>LOAD_WIDTH$}  ", "rho")?;
        for head in &heads {
            write!(out, "{head:>width$}  ")?;
        }
        for (point, winner) in curves.points.iter().zip(curves.clear_winners(measure)) {
            write!(out, "\n{:>LOAD_WIDTH$}  ", point.rho)?;
            for (place, (lane, shortfall)) in point.lanes.iter().zip(point.shortfalls()).enumerate() {
                let mark = mark(winner == Some(place), shortfall.is_some());
                write!(out, "{:>width$}{mark} ", format_cell(Unit::Seconds, lane.estimate(measure)))?;
            }
        }
        writeln!(out)?;
        for line in crossings(curves, measure, &heads) {
            writeln!(out, "{line}")?;
        }
        writeln!(out)?;
    }
    let means =
        if curves.seeds > 1 { " by a significant margin; ± is the 95 % confidence interval of the mean" } else { "" };
    writeln!(out, "* best{means}")?;
    for (lane, head) in heads.iter().enumerate() {
        let describe = |(rho, work): (f64, Work)| format!("{:.1} % at rho {rho}", work.share_undone() * 100.0);
        let loads: Vec<_> = curves.shortfalls(lane).into_iter().map(describe).collect();
        if !loads.is_empty() {
            writeln!(out, "! {head} leaves work undone, so it cannot win: {}", loads.join(", "))?;
        }
    }
    Ok(())
}

fn crossings(curves: &Curves, measure: Measure, heads: &[String]) -> Vec<String> {
    let crossings = curves.crossings(measure);
    if !crossings.is_empty() {
        return crossings.iter().map(|crossing| describe_crossing(crossing, curves.seeds, heads)).collect();
    }
    let winners: Vec<_> = curves.clear_winners(measure).into_iter().flatten().collect();
    match (winners.first(), curves.are_clear(measure)) {
        (None, true) => Vec::new(),
        (None, false) => vec!["no lane is significantly better at any load".to_owned()],
        (Some(winner), _) if winners.len() == curves.points.len() => {
            vec![format!("{} is best at every load", heads[*winner])]
        }
        (Some(winner), _) => {
            let won = winners.len();
            let loads = curves.points.len();
            vec![format!(
                "{} is best at {won} of {loads} loads; at the others no lane is significantly better",
                heads[*winner]
            )]
        }
    }
}

fn describe_crossing(crossing: &Crossing, seeds: u32, heads: &[String]) -> String {
    let Crossing { rho, between: [low, high], from, to, clear } = *crossing;
    let from = &heads[from];
    let to = &heads[to];
    if clear {
        format!("from rho {rho:.3} on {to} is better than {from} (between {low} and {high})")
    } else if seeds == 1 {
        format!("the curves of {from} and {to} cross at rho {rho:.3}; 1 seed cannot show significance")
    } else {
        format!("the curves of {from} and {to} cross at rho {rho:.3}, where their difference is not significant")
    }
}

/// Writes the curves as CSV: a row for each load and lane; columns that end in `_low` and `_high` hold the ends of intervals.
/// If a lane falls short, a last column `undone` has how much of its work, 0 to 1.
///
/// # Errors
/// What `out` says.
pub fn csv(curves: &Curves, out: impl Write) -> io::Result<()> {
    let mut csv = csv::Writer::from_writer(out);
    let mut head: Vec<_> = ["rho", "lane", "seeds", "completed"].map(str::to_owned).into();
    for measure in MEASURES {
        let key = measure.key();
        head.extend([key.to_owned(), format!("{key}_low"), format!("{key}_high"), format!("best_{key}")]);
    }
    let has_undone = curves.points.iter().flat_map(Point::shortfalls).any(|shortfall| shortfall.is_some());
    head.extend(has_undone.then(|| "undone".to_owned()));
    csv.write_record(head).map_err(io_error)?;
    let winners = MEASURES.map(|measure| curves.clear_winners(measure));
    for (at, point) in curves.points.iter().enumerate() {
        let shortfalls = point.shortfalls();
        for (place, (lane, name)) in point.lanes.iter().zip(&curves.lanes).enumerate() {
            let mut row = vec![
                point.rho.to_string(),
                text_cell(name).into_owned(),
                curves.seeds.to_string(),
                lane.completed.to_string(),
            ];
            for measure in MEASURES {
                row.extend(interval_cells(lane.estimate(measure)));
                row.push((winners[measure as usize][at] == Some(place)).to_string());
            }
            row.extend(has_undone.then(|| share_undone(shortfalls[place])));
            csv.write_record(row).map_err(io_error)?;
        }
    }
    csv.flush()
}

/// The curves as JSON. `winners` has the least mean at each load, and `clear_winners` `null` where that is not significant.
/// A lane that falls short at a load has its work there as `shortfall`, and is no winner.
pub fn json(scenario: &Scenario, curves: &Curves) -> Value {
    let lane = |(lane, shortfall): (&Cell, Option<Work>)| {
        let of = |measure| estimate(lane.estimate(measure));
        json!({"completed": lane.completed, "mean": of(Measure::Mean), "p99": of(Measure::P99), "shortfall": shortfall})
    };
    let point = |point: &Point| {
        let lanes: Vec<_> = point.lanes.iter().zip(point.shortfalls()).map(lane).collect();
        json!({"rho": point.rho, "lanes": lanes})
    };
    let measured = |measure: Measure| {
        json!({
            "winners": curves.winners(measure),
            "clear_winners": curves.clear_winners(measure),
            "crossings": curves.crossings(measure),
        })
    };
    json!({
        "title": scenario.title,
        "seed": scenario.seed,
        "seeds": curves.seeds,
        "lanes": curves.lanes,
        "points": curves.points.iter().map(point).collect::<Vec<_>>(),
        "mean": measured(Measure::Mean),
        "p99": measured(Measure::P99),
    })
}
