//! Bin packing: pack items into the fewest bins of equal capacity.
//!
//! Fit heuristics give an initial packing, and Martello and Toth's L2 gives a lower bound. If they
//! differ, column generation (`column_generation`) solves the linear relaxation over all bin
//! patterns. Its bound is nearly always the optimum, and rounding its solution step by step yields
//! packings. Any remaining gap is closed by a bin-by-bin search (`completion`). Items of equal size
//! are grouped into one *kind* with a count.

mod bounds;
mod column_generation;
mod completion;

use switchyard_base::numbers::gcd;

use super::fit::{Fit, Order, bin_count, pack};
use super::{BestSolution, Budget, SearchResult, StepMeter};

pub use bounds::{area_bound, martello_toth_bound};

/// The items grouped by size, largest first. Every size is positive and fits in a bin.
#[derive(Clone, Debug)]
struct ItemKinds {
    capacity: i64,
    size: Vec<i64>,
    count: Vec<u32>,
    /// The common divisor by which the sizes and the capacity were scaled down.
    unit: u64,
}

/// The contents of one bin: the number of items of each kind.
type Pattern = Vec<u32>;

impl ItemKinds {
    /// Groups `items` by size, ignoring those of size 0.
    fn new(capacity: u64, items: &[u64]) -> Self {
        let unit = items.iter().fold(0, |unit: u128, &item| gcd(unit, item.into())).max(1) as u64;
        let mut sorted: Vec<u64> = items.iter().copied().filter(|&item| item > 0).collect();
        sorted.sort_unstable_by(|a, b| b.cmp(a));

        // The sizes add up to less than `i64::MAX`, so a larger capacity makes no difference.
        let capacity = i64::try_from(capacity / unit).unwrap_or(i64::MAX);
        let mut kinds = Self { capacity, size: Vec::new(), count: Vec::new(), unit };
        for size in sorted.into_iter().map(|item| (item / unit) as i64) {
            if kinds.size.last() == Some(&size) {
                *kinds.count.last_mut().expect("every size has its count") += 1;
            } else {
                kinds.size.push(size);
                kinds.count.push(1);
            }
        }
        kinds
    }

    /// Returns the total size of all items.
    fn total_size(&self) -> i128 {
        self.size
            .iter()
            .zip(&self.count)
            .map(|(&size, &count)| i128::from(size) * i128::from(count))
            .sum()
    }

    /// Removes the items in `pattern` from the counts.
    fn remove_items(&mut self, pattern: &Pattern) {
        for (count, in_bin) in self.count.iter_mut().zip(pattern) {
            *count -= in_bin;
        }
    }

    /// Packs the items, largest first, each into the first bin where it fits.
    fn first_fit_decreasing(&self) -> Vec<Pattern> {
        let mut bins: Vec<(i64, Pattern)> = Vec::new();
        for (kind, (&size, &count)) in self.size.iter().zip(&self.count).enumerate() {
            for _ in 0..count {
                let bin = bins.iter().position(|(free, _)| *free >= size).unwrap_or_else(|| {
                    bins.push((self.capacity, vec![0; self.size.len()]));
                    bins.len() - 1
                });
                let (free, pattern) = &mut bins[bin];
                *free -= size;
                pattern[kind] += 1;
            }
        }
        bins.into_iter().map(|(_, pattern)| pattern).collect()
    }

    /// Returns the bin of each of `items` when the bins are filled with `patterns`. Items of size 0
    /// go to the first bin.
    fn bin_indices(&self, patterns: &[Pattern], items: &[u64]) -> Vec<usize> {
        let mut slots_by_kind: Vec<Vec<usize>> = vec![Vec::new(); self.size.len()];
        for (bin, pattern) in patterns.iter().enumerate().rev() {
            for (slots, &in_bin) in slots_by_kind.iter_mut().zip(pattern) {
                slots.extend(std::iter::repeat_n(bin, in_bin as usize));
            }
        }
        let bin_of = |&item: &u64| {
            let size = (item / self.unit) as i64;
            let kind = self.size.binary_search_by(|other| size.cmp(other));
            kind.map_or(0, |kind| slots_by_kind[kind].pop().expect("every item is in a pattern"))
        };
        items.iter().map(bin_of).collect()
    }
}

/// Packs `items` into the fewest bins. The solution lists the bin of each item. An item of size 0
/// opens a bin only if there is no other bin. The sum of all sizes must fit in 62 bits. `budget`
/// limits the search steps; `Budget::SECONDS` allows a few seconds' worth.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, bin_packing};
/// let found = bin_packing::search(10, &[6, 5, 4, 3, 2], Budget::SECONDS).unwrap();
/// assert_eq!(found.optimum().unwrap().value, 2);
/// assert_eq!(bin_packing::search(10, &[6, 11], Budget::SECONDS), Err(1));
/// ```
///
/// # Errors
///
/// Returns the index of the first item that is larger than a bin, if there is one.
pub fn search(
    capacity: u64,
    items: &[u64],
    budget: Budget,
) -> Result<SearchResult<Vec<usize>>, usize> {
    if let Some(oversized) = items.iter().position(|&item| item > capacity) {
        return Err(oversized);
    }

    let mut step_meter = StepMeter::new(budget);
    let vectors: Vec<Vec<u64>> = items.iter().map(|&item| vec![item]).collect();
    let heuristics = [
        (Fit::First, Order::DecreasingSum),
        (Fit::Best, Order::DecreasingSum),
        (Fit::First, Order::Given),
    ];
    let packings = heuristics.map(|(fit, order)| {
        pack(&vectors, &[capacity], fit, order).expect("every item fits a bin")
    });
    let mut best = packings
        .into_iter()
        .min_by_key(|packing| bin_count(packing))
        .expect("`heuristics` is not empty");

    let mut bound = martello_toth_bound(capacity, items);
    if bound < bin_count(&best) {
        let kinds = ItemKinds::new(capacity, items);
        let (patterns, improved_bound) =
            minimise_bins(&kinds, bin_count(&best), bound, &mut step_meter);
        bound = improved_bound;
        if let Some(patterns) = patterns {
            best = kinds.bin_indices(&patterns, items);
        }
    }

    let value = bin_count(&best) as i64;
    let bound = bound as i64;
    Ok(SearchResult {
        best: Some(BestSolution { value, answer: best }),
        bound,
        proved: value == bound,
        steps: step_meter.steps,
    })
}

/// Decides whether `items`, each of which fits in a bin, fit in `bins` bins. Returns
/// `Some(Some(_))` with the bin of each item if they do, `Some(None)` if they provably do not, and
/// `None` if the search gave up.
pub(super) fn try_pack_into_bins(
    capacity: u64,
    items: &[u64],
    bins: usize,
    step_meter: &mut StepMeter,
) -> Option<Option<Vec<usize>>> {
    if martello_toth_bound(capacity, items) > bins {
        return Some(None);
    }
    let kinds = ItemKinds::new(capacity, items);
    let patterns = kinds.first_fit_decreasing();
    if patterns.len() <= bins {
        return Some(Some(kinds.bin_indices(&patterns, items)));
    }
    match minimise_bins(&kinds, bins + 1, bins, step_meter) {
        (Some(patterns), _) => Some(Some(kinds.bin_indices(&patterns, items))),
        (None, bound) => (bound > bins).then_some(None),
    }
}

/// Returns a packing with fewer than `best_bins` bins, if one was found, and a lower bound on the
/// number of bins.
fn minimise_bins(
    kinds: &ItemKinds,
    best_bins: usize,
    bound: usize,
    step_meter: &mut StepMeter,
) -> (Option<Vec<Pattern>>, usize) {
    let (mut better, mut bound) =
        column_generation::relax_and_round(kinds, best_bins, bound, step_meter);
    // Count up from the lower bound: the first feasible number of bins is the optimum.
    while bound < better.as_ref().map_or(best_bins, Vec::len) {
        match completion::pack_by_bin_completion(kinds, bound, step_meter) {
            Some(Some(patterns)) => better = Some(patterns),
            Some(None) => bound += 1,
            None => break,
        }
    }
    (better, bound)
}
