//! A conclusion as text and as tables.

use super::conclusion::{Comparison, Conclusion, Row};
use super::trials::Trials;
use crate::cli::output;
use anyhow::Result;
use switchyard::export::database::interval::{numbers, spread};
use switchyard::race::{Better, Unit};

pub fn text(conclusion: &Conclusion) -> String {
    let mut text = format!("{}\n{}\n", conclusion.design.title, extent(conclusion));
    for comparison in &conclusion.comparisons {
        let line = |row: &Row| {
            let noise = if row.difference.is_some_and(|it| !it.is_clear()) { "within the noise" } else { "" };
            [row.setting.to_owned(), row.seeds.to_string(), spread(row.estimate), spread(row.difference), noise.into()]
        };
        let head = ["setting", "seeds", "mean", &format!("against {}", comparison.against), ""];
        text += &format!("\n{}\n{}", headline(comparison), output::table(head, comparison.rows.iter().map(line)));
    }
    if conclusion.unmet > 0 {
        text += &format!("\nThe scenario's claims do not hold in {} trials.\n", conclusion.unmet);
    }
    text
}

/// What made the result.
pub fn extent(Conclusion { design, seeds, .. }: &Conclusion) -> String {
    let stopped = match design.stop.filter(|_| *seeds < design.seeds as usize) {
        Some(stop) => format!(" (enough for intervals within {} of their means)", stop.within),
        None => String::new(),
    };
    format!("{seeds} seeds from {}{stopped}, 95 % intervals, switchyard {}", design.first_seed, design.version)
}

pub fn headline(comparison: &Comparison) -> String {
    let unit = if comparison.unit == Unit::Seconds { " in seconds" } else { "" };
    let verdict = match comparison.winner {
        Some(winner) => format!(": {winner} is best"),
        None if comparison.rows.iter().all(|row| row.estimate.is_none()) => ": no trial has this figure".to_owned(),
        None if comparison.better == Better::Neither || comparison.rows.len() == 1 => String::new(),
        None => ": no setting is clearly best".to_owned(),
    };
    format!("{}{unit}{verdict}", comparison.figure)
}

pub fn csv(conclusion: &Conclusion) -> Result<String> {
    let mut csv = csv::Writer::from_writer(Vec::new());
    let head = "figure,setting,seeds,mean,low,high,against,difference,difference_low,difference_high,winner";
    csv.write_record(head.split(','))?;
    for Comparison { figure, against, winner, rows, .. } in &conclusion.comparisons {
        for Row { setting, seeds, estimate, difference } in rows {
            let wins = *winner == Some(setting);
            csv.serialize((figure, setting, seeds, numbers(*estimate), against, numbers(*difference), wins))?;
        }
    }
    Ok(String::from_utf8(csv.into_inner()?)?)
}

pub fn trials_csv(Conclusion { design, seeds, .. }: &Conclusion, trials: &Trials) -> Result<String> {
    let mut csv = csv::WriterBuilder::new().has_headers(false).from_writer(Vec::new());
    let figures = design.figures.iter().map(String::as_str);
    csv.write_record(["setting", "seed", "fingerprint", "unmet"].into_iter().chain(figures))?;
    for (place, trial) in trials.all[..seeds * design.settings.len()].iter().flatten().enumerate() {
        let (replication, setting) = trials.at(place);
        let (name, fingerprint) = (&design.settings[setting].name, format!("{:016x}", trial.fingerprint));
        csv.serialize((name, design.seed(replication), fingerprint, &trial.unmet, &trial.values))?;
    }
    Ok(String::from_utf8(csv.into_inner()?)?)
}
