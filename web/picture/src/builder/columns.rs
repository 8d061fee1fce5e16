//! Lays out the system builder's diagram of service tiers and the calls between them. Each call
//! depth gets a column of evenly spaced slots, and wires (the lines that show calls) connect only
//! neighbouring columns.
//!
//! A call that skips a column gets a slot in that column, so no wire passes behind a tier's card.
//! Positions are fractions of the diagram's height, so nothing has to be measured, and the phone
//! layout only swaps the axes.

use super::system::TieredSystem;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Slot {
    /// The card of the tier with this index.
    Tier(usize),
    /// A wire that passes through the column, with its [`Wire::weight`].
    Passing(f64),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    /// The positions at which the wire leaves the previous column and enters this one, from 0 to 1.
    pub ends: [f64; 2],
    /// The wire's request rate relative to the highest rate, from 0 to 1. It is 0.5 if the rate is
    /// unknown.
    pub weight: f64,
    /// The requests per second, if known, and the probability of the call. Set only on the last
    /// segment of a call between tiers.
    pub label: Option<(Option<f64>, f64)>,
    /// The index of the workload source that the clients call. Set only on the first segment from
    /// the clients.
    pub entry_source: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    /// The wires that arrive from the previous column, or from the clients.
    pub wires: Vec<Wire>,
    pub slots: Vec<Slot>,
}

pub fn layout_columns(system: &TieredSystem) -> Vec<Column> {
    let depth = |tier: usize| system.tiers[tier].depth;
    let mut columns = vec![
        Column::default();
        (0..system.tiers.len()).map(|tier| depth(tier) + 1).max().unwrap_or(0)
    ];
    let mut rows = Vec::new();
    for tier in 0..system.tiers.len() {
        rows.push(columns[depth(tier)].slots.len());
        columns[depth(tier)].slots.push(Slot::Tier(tier));
    }
    // Each edge is (calling source, called source, rate, probability).
    let mut edges: Vec<_> = system
        .entry_sources()
        .map(|source| (None, source, system.arrival_rate(source), 1.0))
        .collect();
    edges.dedup_by(|(_, later_source, later_rate, _), (_, source, rate, _)| {
        let is_same_tier = system.tier_of(*later_source) == system.tier_of(*source);
        *rate = if is_same_tier { rate.zip(*later_rate).map(|(a, b)| a + b) } else { *rate };
        is_same_tier
    });
    for (source, rate) in system.rates.iter().enumerate() {
        edges.extend(
            system
                .graph
                .callees(source)
                .map(|(to, p)| (Some(source), to, rate.map(|rate| rate * p), p)),
        );
    }
    let max_rate =
        edges.iter().filter_map(|(_, _, rate, _)| *rate).fold(f64::MIN_POSITIVE, f64::max);
    for (caller, callee, rate, probability) in edges {
        let from = caller.map(|source| system.tier_of(source));
        let to = system.tier_of(callee);
        let first = from.map_or(0, |tier| depth(tier) + 1);
        let weight = rate.map_or(0.5, |rate| rate / max_rate);
        let mut row = from.map_or(0, |tier| rows[tier]);
        for (index, column) in columns.iter_mut().enumerate().take(depth(to) + 1).skip(first) {
            let is_last = index == depth(to);
            let next = if is_last { rows[to] } else { column.slots.len() };
            column.slots.extend((!is_last).then_some(Slot::Passing(weight)));
            let has_label = is_last && caller.is_some();
            let is_entry = caller.is_none() && index == 0;
            let label = has_label.then_some((rate, probability));
            let entry = is_entry.then_some(callee);
            column.wires.push(Wire {
                ends: [row as f64, next as f64],
                weight,
                label,
                entry_source: entry,
            });
            row = next;
        }
    }
    // Row indexes can be converted to fractions only once every column has all of its slots.
    let mut previous_slot_count = 1;
    for Column { wires, slots } in &mut columns {
        for Wire { ends, .. } in wires {
            *ends = [
                (ends[0] + 0.5) / previous_slot_count as f64,
                (ends[1] + 0.5) / slots.len() as f64,
            ];
        }
        previous_slot_count = slots.len();
    }
    columns
}
