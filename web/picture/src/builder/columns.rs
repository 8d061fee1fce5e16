//! The diagram's layout: a column for each depth of calls, divided evenly, and wires only between neighbouring columns.
//!
//! A call that skips a column gets a slot in it, so no wire passes behind a card. Positions are shares of the diagram's
//! height, so nothing is measured, and a phone only swaps the axes.

use super::system::System;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Slot {
    Tier(usize),
    /// A wire on its way, with its weight.
    Passing(f64),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    /// Where it leaves the column before, and where it arrives, from 0 to 1.
    pub ends: [f64; 2],
    /// Its rate beside the greatest, from 0 to 1.
    pub weight: f64,
    /// On its last stretch: requests a second, where they are known, and the probability of the call.
    pub label: Option<(Option<f64>, f64)>,
    /// On the first stretch from the clients: their source.
    pub entry: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    /// From the column before, or from the clients.
    pub wires: Vec<Wire>,
    pub slots: Vec<Slot>,
}

pub fn columns(system: &System) -> Vec<Column> {
    let depth = |tier: usize| system.tiers[tier].depth;
    let mut columns = vec![Column::default(); (0..system.tiers.len()).map(|tier| depth(tier) + 1).max().unwrap_or(0)];
    let mut rows = Vec::new();
    for tier in 0..system.tiers.len() {
        rows.push(columns[depth(tier)].slots.len());
        columns[depth(tier)].slots.push(Slot::Tier(tier));
    }
    // The calling source, the called one, the rate and the probability.
    let mut edges: Vec<_> = system.entries().map(|source| (None, source, system.arrival_rate(source), 1.0)).collect();
    edges.dedup_by(|later, first| {
        let is_same = system.tier_of(later.1) == system.tier_of(first.1);
        first.2 = if is_same { first.2.zip(later.2).map(|(a, b)| a + b) } else { first.2 };
        is_same
    });
    for (source, rate) in system.rates.iter().enumerate() {
        edges.extend(system.graph.callees(source).map(|(to, p)| (Some(source), to, rate.map(|rate| rate * p), p)));
    }
    let greatest = edges.iter().filter_map(|edge| edge.2).fold(f64::MIN_POSITIVE, f64::max);
    for (caller, callee, rate, probability) in edges {
        let from = caller.map(|source| system.tier_of(source));
        let to = system.tier_of(callee);
        let first = from.map_or(0, |tier| depth(tier) + 1);
        let weight = rate.map_or(0.5, |rate| rate / greatest);
        let mut row = from.map_or(0, |tier| rows[tier]);
        for (index, column) in columns.iter_mut().enumerate().take(depth(to) + 1).skip(first) {
            let is_last = index == depth(to);
            let next = if is_last { rows[to] } else { column.slots.len() };
            column.slots.extend((!is_last).then_some(Slot::Passing(weight)));
            let label = is_last && caller.is_some();
            let entry = caller.is_none() && index == 0;
            let label = label.then_some((rate, probability));
            let entry = entry.then_some(callee);
            column.wires.push(Wire { ends: [row as f64, next as f64], weight, label, entry });
            row = next;
        }
    }
    // Rows become shares once every column has all of its slots.
    let mut before = 1;
    for Column { wires, slots } in &mut columns {
        for Wire { ends, .. } in wires {
            *ends = [(ends[0] + 0.5) / before as f64, (ends[1] + 0.5) / slots.len() as f64];
        }
        before = slots.len();
    }
    columns
}
