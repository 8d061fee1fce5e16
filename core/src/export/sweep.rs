//! The curves of a sweep: as a page of text, as CSV with a row for each load and lane, as JSON.

use super::io_error;
use super::race::{cell, estimate, heads, seeds, spread, trimmed};
use crate::race::{Cell, Crossing, Curves, MEASURES, Measure, Point, Unit};
use crate::scenario::Scenario;
use serde_json::{Value, json};
use std::fmt::Write as _;
use std::io::{self, Write};

/// The width of the column with the loads.
const LOADS: usize = 8;
/// The width of a lane's column, without and with intervals.
const COLUMN: [usize; 2] = [13, 19];

/// The curves for a terminal: a table for each measure with a row for each load, `*` beside the best, and below it where
/// the winner changes.
#[must_use]
pub fn text(scenario: &Scenario, curves: &Curves) -> String {
    let mut out = String::new();
    // Writing to a text cannot fail.
    let _ = page(&mut out, scenario, curves);
    trimmed(&out)
}

fn page(out: &mut String, scenario: &Scenario, curves: &Curves) -> std::fmt::Result {
    if !scenario.title.is_empty() {
        writeln!(out, "{}", scenario.title)?;
    }
    let lanes = curves.lanes.len();
    writeln!(out, "the same tasks in {lanes} lanes at rising load, {}\n", seeds(scenario.seed, curves.seeds))?;
    let names: Vec<_> = curves.lanes.iter().map(String::as_str).collect();
    let width = COLUMN[usize::from(curves.seeds > 1)];
    let heads = heads(out, &names, width)?;
    for measure in MEASURES {
        writeln!(out, "turnaround {}", measure.key())?;
        write!(out, "{:>LOADS$}  ", "rho")?;
        for head in &heads {
            write!(out, "{head:>width$}  ")?;
        }
        for (point, winner) in curves.points.iter().zip(curves.clear_winners(measure)) {
            write!(out, "\n{:>LOADS$}  ", point.rho)?;
            for (place, lane) in point.lanes.iter().enumerate() {
                let mark = if winner == Some(place) { '*' } else { ' ' };
                write!(out, "{:>width$}{mark} ", cell(Unit::Seconds, lane.estimate(measure)))?;
            }
        }
        writeln!(out)?;
        for told in crossings(curves, measure, &heads) {
            writeln!(out, "{told}")?;
        }
        writeln!(out)?;
    }
    let means = if curves.seeds > 1 { " beyond chance; ± half of the 95 % interval of the mean" } else { "" };
    writeln!(out, "* best{means}")
}

fn crossings(curves: &Curves, measure: Measure, heads: &[String]) -> Vec<String> {
    let crossings = curves.crossings(measure);
    if !crossings.is_empty() {
        return crossings.iter().map(|crossing| change(crossing, curves.seeds, heads)).collect();
    }
    let winners: Vec<_> = curves.clear_winners(measure).into_iter().flatten().collect();
    match (winners.first(), curves.are_clear(measure)) {
        (None, true) => Vec::new(),
        (None, false) => vec!["no lane is best beyond chance at any load".to_owned()],
        (Some(winner), true) => vec![format!("{} is best at every load", heads[*winner])],
        (Some(winner), false) => {
            let (won, loads) = (winners.len(), curves.points.len());
            vec![format!(
                "{} is best at {won} of {loads} loads; at the others no lane is, beyond chance",
                heads[*winner]
            )]
        }
    }
}

fn change(crossing: &Crossing, seeds: u32, heads: &[String]) -> String {
    let Crossing { rho, between: [low, high], from, to, clear } = *crossing;
    let (from, to) = (&heads[from], &heads[to]);
    match clear {
        true => format!("from rho {rho:.3} on {to} is better than {from} (between {low} and {high})"),
        false if seeds == 1 => {
            format!("the curves of {from} and {to} cross at rho {rho:.3}; one seed says nothing of chance")
        }
        false => {
            format!("the curves of {from} and {to} cross at rho {rho:.3}, where their difference is within chance")
        }
    }
}

/// Writes the curves as CSV: a row for each load and lane; columns that end in `_low` and `_high` hold the ends of intervals.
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
    csv.write_record(head).map_err(io_error)?;
    let winners = MEASURES.map(|measure| curves.clear_winners(measure));
    for (at, point) in curves.points.iter().enumerate() {
        for (place, (lane, name)) in point.lanes.iter().zip(&curves.lanes).enumerate() {
            let mut row =
                vec![point.rho.to_string(), name.clone(), curves.seeds.to_string(), lane.completed.to_string()];
            for measure in MEASURES {
                row.extend(spread(lane.estimate(measure)));
                row.push((winners[measure as usize][at] == Some(place)).to_string());
            }
            csv.write_record(row).map_err(io_error)?;
        }
    }
    csv.flush()
}

/// The curves as JSON. `winners` has the least mean at each load, and `clear_winners` `null` where that is within chance.
#[must_use]
pub fn json(scenario: &Scenario, curves: &Curves) -> Value {
    let lane = |lane: &Cell| {
        let of = |measure| estimate(lane.estimate(measure));
        json!({"completed": lane.completed, "mean": of(Measure::Mean), "p99": of(Measure::P99)})
    };
    let point = |point: &Point| json!({"rho": point.rho, "lanes": point.lanes.iter().map(lane).collect::<Vec<_>>()});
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
