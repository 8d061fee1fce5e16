//! Column generation for bin packing: solves the linear relaxation over all bin patterns, and
//! rounds its solution to packings.
//!
//! Gilmore and Gomory, *A Linear Programming Approach to the Cutting-Stock Problem* (1961). A
//! pattern is one way to fill a bin, and a kind is a group of items of equal size. The program
//! starts with a few patterns, and a knapsack over its dual prices finds the most valuable missing
//! one. When no pattern improves it, the program's value, rounded up, is a lower bound. The bound
//! is computed from integer-rounded prices and an exact knapsack (Farley, 1990), so floating-point
//! errors cannot invalidate it. To get a packing, the search fixes the most used patterns and
//! solves again for the remaining items. If that fails, limited discrepancy search tries other
//! patterns (Harvey and Ginsberg, 1995).

use super::bounds::martello_toth_bound_for_counts;
use super::{ItemKinds, Pattern};
use crate::optimize::knapsack::knapsack;
use crate::optimize::{Budget, StepMeter};
use switchyard_base::order::Sort as _;

/// The fixed-point value of a dual price of 1.
const PRICE_SCALE: f64 = (1_u64 << 32) as f64;

/// The fractional part from which a pattern's multiplicity is rounded up.
const ROUND_UP_THRESHOLD: f64 = 0.7;

/// Maximum number of discrepancies: deviations from choosing the most used pattern.
const DISCREPANCIES_MAX: usize = 5;

/// The limit on simplex iterations is `BASE_ITERATIONS` plus this many for each row.
const ITERATIONS_PER_ROW: usize = 100;
const BASE_ITERATIONS: usize = 100;

/// All patterns generated so far. Each is indexed by item kind.
type Pool = Vec<Pattern>;

/// The solution of the linear program over the patterns generated so far.
struct Relaxation {
    /// The patterns in use, each with its fractional number of bins.
    used: Vec<(Pattern, f64)>,
    /// A lower bound on the number of bins.
    bound: usize,
}

/// Returns a packing with fewer than `best_bins` bins, if one was found, and a lower bound on the
/// number of bins. `meter` counts the search's steps against its budget.
pub(super) fn relax_and_round(
    kinds: &ItemKinds,
    best_bins: usize,
    bound: usize,
    meter: &mut StepMeter,
) -> (Option<Vec<Pattern>>, usize) {
    let mut pool = kinds.first_fit_decreasing();
    let Some(relaxation) = relax(kinds, &mut pool, meter) else { return (None, bound) };
    let bound = bound.max(relaxation.bound);
    for max_bins in bound..best_bins {
        for discrepancies in 0..=DISCREPANCIES_MAX {
            let mut bins = Vec::new();
            if dive(kinds.clone(), max_bins, discrepancies, &mut bins, &mut pool, meter) {
                return (Some(bins), bound);
            }
        }
    }
    (None, bound)
}

/// Packs all of `kinds` by appending patterns to `bins`. Returns `false` if it finds no packing
/// within `max_bins` bins.
fn dive(
    mut kinds: ItemKinds,
    max_bins: usize,
    discrepancies: usize,
    bins: &mut Vec<Pattern>,
    pool: &mut Pool,
    meter: &mut StepMeter,
) -> bool {
    let rest = kinds.first_fit_decreasing();
    if rest.len() <= max_bins {
        bins.extend(rest);
        return true;
    }

    if martello_toth_bound_for_counts(&kinds, &kinds.count) > max_bins || !meter.is_within_budget()
    {
        return false;
    }
    let Some(mut relaxation) =
        relax(&kinds, pool, meter).filter(|relaxation| relaxation.bound <= max_bins)
    else {
        return false;
    };
    relaxation.used.order_by(|(_, a_bins), (_, b_bins)| b_bins.total_cmp(a_bins));
    let initial_len = bins.len();

    // Fix all whole and nearly whole bins at once, without branching.
    let mut fixed_bins = 0;
    for (pattern, multiplicity) in &relaxation.used {
        for _ in 0..(multiplicity + 1.0 - ROUND_UP_THRESHOLD) as usize {
            if pattern.iter().zip(&kinds.count).all(|(in_bin, remaining)| in_bin <= remaining) {
                kinds.remove_items(pattern);
                bins.push(pattern.clone());
                fixed_bins += 1;
            }
        }
    }
    if fixed_bins > max_bins {
        bins.truncate(initial_len);
        return false;
    }
    if fixed_bins > 0 {
        let succeeded = dive(kinds, max_bins - fixed_bins, discrepancies, bins, pool, meter);
        if !succeeded {
            bins.truncate(initial_len);
        }
        return succeeded;
    }

    for (rank, (pattern, _)) in relaxation.used.iter().enumerate().take(discrepancies + 1) {
        let mut remaining = kinds.clone();
        remaining.remove_items(pattern);
        bins.push(pattern.clone());
        // Choosing the pattern at `rank` uses up `rank` of the allowed discrepancies.
        if dive(remaining, max_bins - 1, discrepancies - rank, bins, pool, meter) {
            return true;
        }
        bins.truncate(initial_len);
    }
    false
}

/// Solves the linear relaxation, stopping early at the iteration limit. Returns `None` if the step
/// budget runs out or a knapsack search gives up.
fn relax(kinds: &ItemKinds, pool: &mut Pool, meter: &mut StepMeter) -> Option<Relaxation> {
    let mut program = Program::new(kinds);
    let mut bound = 0;
    for _ in 0..ITERATIONS_PER_ROW * program.rows.len() + BASE_ITERATIONS {
        let rows = program.rows.len() as u64;
        if !meter.spend(rows * rows) {
            return None;
        }
        if let Some(pooled) = program.best_pooled_pattern(pool, meter) {
            program.pivot_into_basis(pooled);
            continue;
        }
        let prices: Vec<u64> =
            program.prices.iter().map(|&price| (price.max(0.0) * PRICE_SCALE) as u64).collect();
        let (value, column) = program.best_pattern(&prices, meter)?;
        bound = bound.max(program.farley_bound(&prices, value));
        let bins: f64 = program.multiplicities.iter().sum();
        // Stop if no pattern is worth more than one bin, or if the bound is reached. The small
        // terms allow for rounding errors.
        if value as f64 <= PRICE_SCALE * (1.0 + 1e-7) || bins <= bound as f64 + 1e-9 {
            break;
        }
        pool.push(program.expand_pattern(&column));
        program.pivot_into_basis(column);
    }
    Some(Relaxation { used: program.used_patterns(), bound })
}

/// The state of the revised simplex method, with an explicit basis inverse.
struct Program<'a> {
    kinds: &'a ItemKinds,
    /// The item kind of each row. Only kinds with remaining items have a row.
    rows: Vec<usize>,
    /// The basic pattern of each row.
    basis: Vec<Pattern>,
    /// The fractional number of bins filled with each basic pattern.
    multiplicities: Vec<f64>,
    inverse: Vec<Vec<f64>>,
    /// The dual price of each row: the value of one item, in bins.
    prices: Vec<f64>,
}

impl<'a> Program<'a> {
    /// Creates the program with an initial basis of single-kind patterns.
    fn new(kinds: &'a ItemKinds) -> Self {
        let rows: Vec<usize> =
            (0..kinds.size.len()).filter(|&kind| kinds.count[kind] > 0).collect();
        let max_per_bin = |&kind: &usize| {
            (kinds.capacity / kinds.size[kind]).min(kinds.count[kind].into()) as u32
        };
        let in_bin: Vec<u32> = rows.iter().map(max_per_bin).collect();
        let basis = in_bin.iter().enumerate().map(|(row, &in_bin)| {
            let mut pattern = vec![0; rows.len()];
            pattern[row] = in_bin;
            pattern
        });
        let basis = basis.collect();
        let prices: Vec<f64> = in_bin.iter().map(|&in_bin| 1.0 / f64::from(in_bin)).collect();
        let multiplicities = rows
            .iter()
            .zip(&prices)
            .map(|(&kind, price)| f64::from(kinds.count[kind]) * price)
            .collect();
        let mut inverse = vec![vec![0.0; rows.len()]; rows.len()];
        for (row, &price) in prices.iter().enumerate() {
            inverse[row][row] = price;
        }
        Self { kinds, rows, basis, multiplicities, inverse, prices }
    }

    /// Returns the pattern in `pool` with the highest dual value that the remaining items can fill,
    /// if that value exceeds one bin.
    fn best_pooled_pattern(&self, pool: &Pool, meter: &mut StepMeter) -> Option<Pattern> {
        // Estimated work: one step per four entries scanned.
        meter.spend((pool.len() * self.rows.len()) as u64 / 4);
        let dual_value = |pattern: &&Pattern| {
            let in_bin = self.rows.iter().map(|&kind| f64::from(pattern[kind]));
            in_bin.zip(&self.prices).map(|(in_bin, price)| in_bin * price).sum::<f64>()
        };
        let fits = |pattern: &&Pattern| {
            pattern.iter().zip(&self.kinds.count).all(|(in_bin, count)| in_bin <= count)
        };
        let best = pool
            .iter()
            .filter(fits)
            .map(|pattern| (dual_value(&pattern), pattern))
            .max_by(|(a_value, _), (b_value, _)| a_value.total_cmp(b_value));
        // The margin keeps a rounding error from counting as an improvement.
        let (_, pattern) = best.filter(|(dual_value, _)| *dual_value > 1.0 + 1e-6)?;
        Some(self.rows.iter().map(|&kind| pattern[kind]).collect())
    }

    /// Returns the highest value of any pattern at `prices`, and that pattern. Returns `None` if
    /// the knapsack search gives up.
    fn best_pattern(&self, prices: &[u64], meter: &mut StepMeter) -> Option<(u64, Pattern)> {
        let mut weights = Vec::new();
        let mut profits = Vec::new();
        let mut row_of = Vec::new();
        for (row, &kind) in self.rows.iter().enumerate() {
            let size = self.kinds.size[kind];
            for _ in 0..(self.kinds.capacity / size).min(self.kinds.count[kind].into()) {
                weights.push(size as u64);
                profits.push(prices[row]);
                row_of.push(row);
            }
        }
        let steps_left = meter.budget.saturating_sub(meter.steps);
        let found = knapsack(self.kinds.capacity as u64, &weights, &profits, Budget(steps_left));
        // Setting up the knapsack is estimated at 10 steps per item.
        meter.spend(found.steps + 10 * weights.len() as u64);
        let best = found.optimum()?;
        let mut pattern = vec![0; self.rows.len()];
        for (&row, _) in row_of.iter().zip(&best.answer).filter(|(_, taken)| **taken) {
            pattern[row] += 1;
        }
        Some((best.value as u64, pattern))
    }

    /// Returns Farley's lower bound: the total price of all items divided by `value`, the highest
    /// value of any pattern.
    fn farley_bound(&self, prices: &[u64], value: u64) -> usize {
        let counts = self.rows.iter().map(|&kind| u128::from(self.kinds.count[kind]));
        let dual_value: u128 =
            counts.zip(prices).map(|(count, &price)| count * u128::from(price)).sum();
        if value == 0 { 0 } else { dual_value.div_ceil(u128::from(value)) as usize }
    }

    /// Pivots `column` into the basis. It replaces the pattern whose multiplicity reaches 0 first.
    fn pivot_into_basis(&mut self, column: Pattern) {
        let dot_with_column = |inverse: &Vec<f64>| {
            inverse.iter().zip(&column).map(|(a, &in_bin)| a * f64::from(in_bin)).sum()
        };
        let change: Vec<f64> = self.inverse.iter().map(dot_with_column).collect();
        let ratio = |row: &usize| self.multiplicities[*row] / change[*row];
        // Entries up to 1e-9 are rounding errors, and are not used as pivots.
        let leaving = (0..self.rows.len())
            .filter(|&row| change[row] > 1e-9)
            .min_by(|a, b| ratio(a).total_cmp(&ratio(b)).then(change[*b].total_cmp(&change[*a])));
        let Some(leaving) = leaving else { return };

        let pivot = change[leaving];
        self.multiplicities[leaving] /= pivot;
        for value in &mut self.inverse[leaving] {
            *value /= pivot;
        }
        let multiplicity = self.multiplicities[leaving];
        let pivot_row = self.inverse[leaving].clone();
        for row in (0..self.rows.len()).filter(|&row| row != leaving && change[row] != 0.0) {
            self.multiplicities[row] =
                (self.multiplicities[row] - change[row] * multiplicity).max(0.0);
            for (value, pivot) in self.inverse[row].iter_mut().zip(&pivot_row) {
                *value -= change[row] * pivot;
            }
        }

        self.basis[leaving] = column;
        for (column, price) in self.prices.iter_mut().enumerate() {
            *price = self.inverse.iter().map(|row| row[column]).sum();
        }
    }

    /// Converts a pattern indexed by row into one indexed by item kind.
    fn expand_pattern(&self, pattern: &Pattern) -> Pattern {
        let mut expanded = vec![0; self.kinds.size.len()];
        for (&kind, &in_bin) in self.rows.iter().zip(pattern) {
            expanded[kind] = in_bin;
        }
        expanded
    }

    /// Returns the patterns in use, indexed by item kind, with their multiplicities.
    fn used_patterns(&self) -> Vec<(Pattern, f64)> {
        // Multiplicities up to 1e-6 are rounding errors.
        let used = self
            .basis
            .iter()
            .zip(&self.multiplicities)
            .filter(|(_, multiplicity)| **multiplicity > 1e-6);
        used.map(|(pattern, &multiplicity)| (self.expand_pattern(pattern), multiplicity)).collect()
    }
}
