//! The suspects among the changes of load: rises of a rate, fluctuation, and sources that start
//! late. The rate at which the first source begins belongs to the design.

use super::{Removal, Suspect};
use crate::goal::Goal;
use crate::names::name;
use crate::report::CauseKind;
use crate::template::Template;
use switchyard_base::clock::Time;
use switchyard_scenario::{Arrivals, RateRow, Scenario, Source};

/// The most rises of one table that are tested one by one. More count as its fluctuation.
const RISES_MAX: usize = 8;

pub fn suspects(scenario: &Scenario) -> Vec<Suspect> {
    let starts: Vec<_> = scenario.workload.iter().map(start).collect();
    let earliest = starts.iter().flatten().min().copied();
    let has_others = starts.iter().flatten().count() > 1;
    let (rise, fluctuation): (Template, Template) = if has_others {
        (
            &["the rise in {0} traffic at {1}", "{0} 的流量从 {1} 起上升"],
            &["the fluctuation of {0} traffic", "{0} 的流量起伏不定"],
        )
    } else {
        (name(CauseKind::Spike), &["the fluctuation of traffic", "流量起伏不定"])
    };
    let goals = Goal::all(scenario);

    let mut suspects = Vec::new();
    for (index, source) in scenario.workload.iter().enumerate() {
        let Some(start) = starts[index] else { continue };
        let mut push = |name, at, removal| {
            let suspect = Suspect::new(name, &source.class, at, removal);
            suspects.push(Suspect { kind: Some(CauseKind::Spike), ..suspect });
        };

        let rises = source.rate_table().map_or(Vec::new(), |table| rises(&table.rows));
        if let Some(arrivals) = &source.arrivals
            && let Some(rate) = source.mean_rate(scenario.until)
            && (rises.len() > RISES_MAX
                || matches!(arrivals, Arrivals::Bursty { .. } | Arrivals::Diurnal { .. }))
        {
            push(fluctuation, start, Removal::Steady(index, rate));
        } else {
            for (at, rows) in rises {
                push(rise, at, Removal::Rates(index, rows));
            }
        }

        // A goal about a class has no value without the requests of that class.
        let is_measured = goals.iter().any(|goal| goal.class() == Some(&source.class));
        let ramps_up = starts_at_zero_rate(source) && has_busier_source(scenario, source, start);
        let is_late = Some(start) > earliest || ramps_up;
        if is_late && source.tasks.is_empty() && !is_measured {
            let name = &["the start of {0} traffic at {1}", "{0} 的流量从 {1} 起涌入"];
            push(name, start, Removal::Source(index));
        }
    }
    suspects
}

/// Returns the time at which a source begins, or `None` if it is only called.
fn start(source: &Source) -> Option<Time> {
    if let Some(table) = source.rate_table() {
        let first = table.rows.iter().position(|row| row.rate > 0.0)?;
        let from = first.saturating_sub(table.rows[first].ramp.into());
        return Some(table.rows[from].at.max(source.start));
    }
    let sends = source.arrivals.is_some() || source.think.is_some() || !source.tasks.is_empty();
    sends.then_some(source.start)
}

/// Returns whether a source begins with a ramp from no traffic.
fn starts_at_zero_rate(source: &Source) -> bool {
    let mut rows = source.rate_table().into_iter().flat_map(|table| &table.rows);
    rows.find(|row| row.rate > 0.0).is_some_and(|row| row.ramp)
}

/// Returns whether a source that has begun by the time `at` sends more than `source`. If none does,
/// `source` is the load for which the system is designed, even if it ramps up.
fn has_busier_source(scenario: &Scenario, source: &Source, at: Time) -> bool {
    // The rate of a closed loop or of listed tasks is unknown, so they count as the main load.
    let rate = |source: &Source| source.mean_rate(scenario.until).unwrap_or(f64::MAX);
    scenario
        .workload
        .iter()
        .any(|other| start(other).is_some_and(|start| start <= at) && rate(other) > rate(source))
}

/// Returns the rate above which the row at `index` is a rise: that of the previous row, or the
/// first rate of the table.
pub fn floor(rows: &[RateRow], index: usize) -> f64 {
    let first = rows.iter().find(|row| row.rate > 0.0).map_or(0.0, |row| row.rate);
    rows[index - 1].rate.max(first)
}

/// Returns the rises above the first rate of a table, each as its time and the indices of its rows.
/// A row belongs to the latest rise that is not over, and a rise is over once the rate is back
/// where it began. The list ends once it has more than [`RISES_MAX`] entries.
fn rises(rows: &[RateRow]) -> Vec<(Time, Vec<usize>)> {
    let mut rises: Vec<(Time, Vec<usize>)> = Vec::new();
    // The indices of the rises that are not over.
    let mut open: Vec<usize> = Vec::new();
    let mut was_rising = false;
    for (index, row) in rows.iter().enumerate().skip(1) {
        open.retain(|&rise| row.rate > floor(rows, rises[rise].1[0]));

        // Consecutive ramps are one rise.
        let is_rising = row.rate > floor(rows, index);
        if is_rising && !(was_rising && row.ramp) {
            open.push(rises.len());
            rises.push((rows[index - usize::from(row.ramp)].at, Vec::new()));
        }
        was_rising = is_rising;

        if let Some(&latest) = open.last() {
            rises[latest].1.push(index);
        }
        if rises.len() > RISES_MAX {
            break;
        }
    }
    rises
}
