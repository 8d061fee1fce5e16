//! The suspects among the changes of load: rises of a rate, fluctuation, and sources that start
//! late. The rate at which the first source begins belongs to the design.

use super::{Removal, Suspect};
use crate::goal::Goal;
use crate::names::name;
use crate::report::CauseKind;
use crate::template::Template;
use switchyard_base::clock::Time;
use switchyard_scenario::{Arrivals, RateRow, RunConfig, Source, SourceAdditions};

/// The most rises of one table that are tested one by one. More count as its fluctuation.
const RISES_MAX: usize = 8;

pub fn suspects(config: &RunConfig) -> Vec<Suspect> {
    let starts: Vec<_> = config.sources().map(|(source, added)| start(source, added)).collect();
    let earliest = starts.iter().flatten().min().copied();
    let (rise, fluctuation): (Template, Template) = if starts.iter().flatten().count() > 1 {
        (
            &["the rise in {0} traffic at {1}", "{0} 的流量从 {1} 起上升"],
            &["the fluctuation of {0} traffic", "{0} 的流量起伏不定"],
        )
    } else {
        (name(CauseKind::Spike), &["the fluctuation of traffic", "流量起伏不定"])
    };
    let goals = Goal::all(&config.scenario);

    let mut suspects = Vec::new();
    for (index, (source, added)) in config.sources().enumerate() {
        let Some(start) = starts[index] else { continue };
        let mut push = |name, at, removal| {
            let suspect = Suspect::new(name, &source.class, at, removal);
            suspects.push(Suspect { kind: Some(CauseKind::Spike), ..suspect });
        };

        let rises = added.arrivals.as_ref().map_or(Vec::new(), |table| rises(&table.rows));
        if let Some(arrivals) = &source.arrivals
            && (rises.len() > RISES_MAX
                || matches!(arrivals, Arrivals::Bursty { .. } | Arrivals::Diurnal { .. }))
        {
            push(fluctuation, start, Removal::Steady(index, arrivals.mean_rate()));
        } else {
            for (at, rates) in rises {
                push(rise, at, Removal::Rates(index, rates));
            }
        }

        // A goal about a class has no value without the requests of that class.
        let is_measured = goals.iter().any(|goal| goal.class() == Some(&source.class));
        if Some(start) > earliest && source.tasks.is_empty() && !is_measured {
            let name = &["the start of {0} traffic at {1}", "{0} 的流量从 {1} 起涌入"];
            push(name, start, Removal::Source(index));
        }
    }
    suspects
}

/// Returns the time at which a source begins, or `None` if it is only called.
fn start(source: &Source, added: &SourceAdditions) -> Option<Time> {
    if let Some(table) = &added.arrivals {
        return Some(table.rows.iter().find(|row| row.rate > 0.0)?.at.max(source.start));
    }
    let sends = source.arrivals.is_some() || source.think.is_some() || !source.tasks.is_empty();
    sends.then_some(source.start)
}

/// Returns the rises above the first rate of a table: the time of each, and the rate that it adds
/// to every row. A rise lasts until the rate is back where it began. The list ends once it has
/// more than [`RISES_MAX`] entries.
fn rises(rows: &[RateRow]) -> Vec<(Time, Vec<f64>)> {
    let first = rows.iter().position(|row| row.rate > 0.0).unwrap_or(0);
    let mut rises = Vec::new();
    let mut index = first + 1;
    while index < rows.len() && rises.len() <= RISES_MAX {
        let floor = rows[index - 1].rate.max(rows[first].rate);
        if rows[index].rate <= floor {
            index += 1;
            continue;
        }

        // Consecutive ramps are one rise.
        let begin = index;
        index += 1;
        while rows.get(index).is_some_and(|row| row.ramp && row.rate > rows[index - 1].rate) {
            index += 1;
        }

        let mut added = vec![0.0; rows.len()];
        let mut top = f64::INFINITY;
        for (row, added) in added.iter_mut().enumerate().skip(begin) {
            top = if row < index { rows[row].rate } else { top.min(rows[row].rate) };
            *added = (top - floor).max(0.0);
        }
        rises.push((rows[begin - usize::from(rows[begin].ramp)].at, added));
    }
    rises
}
