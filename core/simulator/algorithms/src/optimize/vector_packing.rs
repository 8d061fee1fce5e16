//! Vector bin packing: items with several resources into the fewest bins of one capacity.
//!
//! Uses bin completion (Korf, 2003). The largest remaining item opens a bin. The search tries every
//! filling of that bin, fullest first, that stays within the total waste allowed for each resource.
//! A filling is skipped if a remaining item could be added, or could replace an item that is no
//! larger in any resource. Failed states are memoised. The number of bins increases from a lower
//! bound until the items fit. That bound combines the bound for each single resource with a set of
//! items of which no two fit in one bin.

use super::bin_packing::martello_toth_bound;
use super::fit::{Fit, Order, ShareScale, bin_count, pack};
use super::{BestSolution, Budget, SearchResult, StepMeter, set_bits};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use switchyard_base::order::Sort as _;

/// Maximum number of items for bin completion. Larger inputs get the best heuristic packing.
pub const ITEMS_MAX: usize = 128;

/// Maximum number of fillings tried for one bin. If it is exceeded, the search can no longer prove
/// infeasibility.
const FILLINGS_MAX: usize = 50_000;

/// Maximum number of memoised failures.
const FAILURES_MAX: usize = 500_000;

/// Packs `items` into the fewest bins. The solution lists the bin of each item. Every item must
/// have as many resources as `capacity`, and the total demand for each resource must fit in 62
/// bits.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, vector_packing};
/// let items = [[3, 1], [1, 3], [2, 2], [2, 2]].map(Vec::from);
/// let found = vector_packing::search(&[4, 4], &items, Budget::SECONDS).unwrap();
/// assert_eq!(found.optimum().unwrap().answer, [0, 0, 1, 1]);
/// ```
///
/// # Errors
///
/// Returns the index of the first item that is larger than a bin, if there is one.
pub fn search(
    capacity: &[u64],
    items: &[Vec<u64>],
    budget: Budget,
) -> Result<SearchResult<Vec<usize>>, usize> {
    let fits = [Fit::First, Fit::Best, Fit::DotProduct];
    let orders = [Order::DecreasingSum, Order::DecreasingDominant, Order::Given];
    let mut best = pack(items, capacity, Fit::First, Order::Given)?;
    for fit in fits {
        for order in orders {
            let packing = pack(items, capacity, fit, order)?;
            if bin_count(&packing) < bin_count(&best) {
                best = packing;
            }
        }
    }

    let mut step_meter = StepMeter::new(budget);
    let mut bound = bin_count_lower_bound(capacity, items);
    if bound < bin_count(&best) && items.len() <= ITEMS_MAX {
        let mut completion = Completion::new(capacity, items);
        while bound < bin_count(&best) {
            match completion.complete(bound, &mut step_meter) {
                Some(Some(packing)) => best = packing,
                Some(None) => bound += 1,
                None => break,
            }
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

/// Returns a lower bound on the number of bins. Every item must fit in a bin.
pub fn bin_count_lower_bound(capacity: &[u64], items: &[Vec<u64>]) -> usize {
    let resource_bound = |(resource, &capacity): (usize, &u64)| {
        let sizes: Vec<u64> = items.iter().map(|item| item[resource]).collect();
        martello_toth_bound(capacity, &sizes)
    };
    let fit_together = |a: &[u64], b: &[u64]| {
        a.iter().zip(b).zip(capacity).all(|((a, b), capacity)| a + b <= *capacity)
    };
    let shares = ShareScale::new(capacity.iter().copied());
    let mut largest_first: Vec<&Vec<u64>> = items.iter().collect();
    largest_first.order_by_key(|item| Reverse(shares.dominant(item, capacity)));
    let mut incompatible: Vec<&Vec<u64>> = Vec::new();
    for item in largest_first {
        if !incompatible.iter().any(|other| fit_together(item, other)) {
            incompatible.push(item);
        }
    }
    capacity
        .iter()
        .enumerate()
        .map(resource_bound)
        .max()
        .unwrap_or(0)
        .max(incompatible.len())
        .max(usize::from(!items.is_empty()))
}

/// A bit set of indices into `Completion::items`.
type Set = u128;

/// The state of the bin completion search.
struct Completion {
    capacity: Vec<u64>,
    /// The demand of each item, largest first.
    items: Vec<Vec<u64>>,
    /// The index of each of `items` in the caller's input.
    input_index: Vec<usize>,
    /// Each item's share of a bin, summed over the resources.
    share: Vec<u128>,
    /// The items that need at least as much of every resource as each item. Among identical items,
    /// the earlier ones dominate the later ones.
    dominators: Vec<Set>,
    /// The contents of the bins filled so far.
    bins: Vec<Set>,
    /// The states known to be infeasible, as (bins left, remaining items).
    failures: BTreeSet<(usize, Set)>,
    /// Whether no part of the search was cut short, so that a failure proves infeasibility.
    is_exhaustive: bool,
}

impl Completion {
    fn new(capacity: &[u64], items: &[Vec<u64>]) -> Self {
        let shares = ShareScale::new(capacity.iter().copied());
        let share = |item: &usize| shares.sum(&items[*item], capacity);
        let mut input_index: Vec<usize> = (0..items.len()).collect();
        input_index.order_by_key(|item| (Reverse(share(item)), *item));
        let share = input_index.iter().map(share).collect();
        let items: Vec<Vec<u64>> = input_index.iter().map(|&item| items[item].clone()).collect();
        let dominates = |a: usize, b: usize| {
            items[a].iter().zip(&items[b]).all(|(a, b)| a >= b) && (items[a] != items[b] || a < b)
        };
        let dominators = |b: usize| {
            (0..items.len()).filter(|&a| a != b && dominates(a, b)).map(|a| 1 << a).sum()
        };
        let dominators = (0..items.len()).map(dominators).collect();
        let failures = BTreeSet::new();
        Self {
            capacity: capacity.to_vec(),
            items,
            input_index,
            share,
            dominators,
            bins: Vec::new(),
            failures,
            is_exhaustive: true,
        }
    }

    /// Decides whether the items fit in `bins` bins. Returns `Some(Some(_))` with the bin of each
    /// input item if they do, `Some(None)` if they provably do not, and `None` if the search gave
    /// up.
    fn complete(&mut self, bins: usize, step_meter: &mut StepMeter) -> Option<Option<Vec<usize>>> {
        let total = |resource: usize| {
            self.items.iter().map(|item| u128::from(item[resource])).sum::<u128>()
        };
        let allowed_waste = |(resource, &capacity): (usize, &u64)| {
            (u128::from(capacity) * bins as u128).checked_sub(total(resource))
        };
        let Some(allowed_waste) =
            self.capacity.iter().enumerate().map(allowed_waste).collect::<Option<Vec<u128>>>()
        else {
            return Some(None);
        };

        self.bins.clear();
        let all_items = (0..self.items.len()).map(|item| 1 << item).sum();
        if !self.fill(all_items, bins, &allowed_waste, step_meter) {
            return self.is_exhaustive.then_some(None);
        }

        let mut packing = vec![0; self.items.len()];
        for (bin, &set) in self.bins.iter().enumerate() {
            for item in set_bits(set) {
                packing[self.input_index[item]] = bin;
            }
        }
        Some(Some(packing))
    }

    /// Tries to pack `remaining` into `bins_left` bins with at most `allowed_waste` of each
    /// resource unused in total. Returns whether it succeeded.
    fn fill(
        &mut self,
        remaining: Set,
        bins_left: usize,
        allowed_waste: &[u128],
        step_meter: &mut StepMeter,
    ) -> bool {
        if remaining == 0 {
            return true;
        }
        // Opening a bin is estimated at 20 steps per remaining item.
        if !step_meter.spend(20 * u64::from(remaining.count_ones())) {
            self.is_exhaustive = false;
            return false;
        }
        if bins_left == 0 || self.failures.contains(&(bins_left, remaining)) {
            return false;
        }

        let largest = remaining.trailing_zeros() as usize;
        let mut bin = OpenBin {
            search: self,
            remaining: remaining & !(1 << largest),
            allowed_waste,
            fillings: Vec::new(),
        };
        let available = bin.subtract_item(&self.capacity, largest);
        bin.extend(1 << largest, largest + 1, available, step_meter);
        let mut fillings = bin.fillings;
        if fillings.len() > FILLINGS_MAX || !step_meter.is_within_budget() {
            // The list of fillings is incomplete, so it proves nothing if none of them works.
            self.is_exhaustive = false;
        }

        fillings.order_by_key(|&(share, set)| (Reverse(share), Reverse(set.reverse_bits())));
        for (_, set) in fillings {
            let used =
                |resource: usize| set_bits(set).map(|item| self.items[item][resource]).sum::<u64>();
            let allowed_waste = allowed_waste.iter().zip(&self.capacity).enumerate();
            let allowed_waste: Vec<u128> = allowed_waste
                .map(|(resource, (allowed_waste, capacity))| {
                    allowed_waste - u128::from(capacity - used(resource))
                })
                .collect();
            self.bins.push(set);
            if self.fill(remaining & !set, bins_left - 1, &allowed_waste, step_meter) {
                return true;
            }
            self.bins.pop();
            if !step_meter.is_within_budget() {
                self.is_exhaustive = false;
                return false;
            }
        }

        if self.is_exhaustive && self.failures.len() < FAILURES_MAX {
            self.failures.insert((bins_left, remaining));
        }
        false
    }
}

/// One bin that is being filled.
struct OpenBin<'a> {
    search: &'a Completion,
    /// The items that may join the one that opened the bin.
    remaining: Set,
    allowed_waste: &'a [u128],
    /// The fillings found so far, each with its total share of the bin.
    fillings: Vec<(u128, Set)>,
}

impl OpenBin<'_> {
    /// Enumerates the fillings that add items from index `from` on to `contents`.
    fn extend(
        &mut self,
        contents: Set,
        from: usize,
        available: Vec<u64>,
        step_meter: &mut StepMeter,
    ) {
        // One call is estimated at 20 steps.
        if self.fillings.len() > FILLINGS_MAX || !step_meter.spend(20) {
            return;
        }

        let candidates = self.remaining & u128::MAX.checked_shl(from as u32).unwrap_or(0);
        let fitting = set_bits(candidates).filter(|&item| self.fits(item, &available));
        let Some(next) = fitting.clone().next() else {
            let wastes_little = available
                .iter()
                .zip(self.allowed_waste)
                .all(|(&available, &allowed_waste)| u128::from(available) <= allowed_waste);
            if wastes_little && !self.is_dominated(contents, &available) {
                let share = set_bits(contents).map(|item| self.search.share[item]).sum();
                self.fillings.push((share, contents));
            }
            return;
        };

        // Prune if the waste is too high even with every item that fits individually.
        let fitting_total = |resource: usize| {
            fitting.clone().map(|item| self.search.items[item][resource]).sum::<u64>()
        };
        let mut capacities = available.iter().zip(self.allowed_waste).enumerate();
        if capacities.any(|(resource, (available, allowed_waste))| {
            u128::from(available.saturating_sub(fitting_total(resource))) > *allowed_waste
        }) {
            return;
        }

        let with_next = self.subtract_item(&available, next);
        self.extend(contents | 1 << next, next + 1, with_next, step_meter);

        // Skip identical items too, since choosing one of them instead would be symmetric.
        let is_identical = |&item: &usize| self.search.items[item] == self.search.items[next];
        let after = (next + 1..self.search.items.len())
            .find(|item| !is_identical(item))
            .unwrap_or(self.search.items.len());
        self.extend(contents, after, available, step_meter);
    }

    fn fits(&self, item: usize, available: &[u64]) -> bool {
        self.search.items[item].iter().zip(available).all(|(demand, available)| demand <= available)
    }

    fn subtract_item(&self, available: &[u64], item: usize) -> Vec<u64> {
        available
            .iter()
            .zip(&self.search.items[item])
            .map(|(available, demand)| available - demand)
            .collect()
    }

    /// Returns whether a remaining item could be added, or could replace a different item that is
    /// no larger in any resource.
    fn is_dominated(&self, contents: Set, available: &[u64]) -> bool {
        let unpacked = self.remaining & !contents;
        set_bits(unpacked).any(|item| self.fits(item, available))
            || set_bits(contents).any(|removed| {
                set_bits(unpacked & self.search.dominators[removed]).any(|larger| {
                    let larger = &self.search.items[larger];
                    let removed = &self.search.items[removed];
                    larger != removed
                        && larger
                            .iter()
                            .zip(removed)
                            .zip(available)
                            .all(|((larger, removed), available)| larger - removed <= *available)
                })
            })
    }
}

#[cfg(test)]
mod tests {
    use super::{Budget, Completion, StepMeter};
    use switchyard_base::rng::Rng;

    /// Returns whether `items` fit in bins with `available` capacity, by brute force.
    fn fits(items: &[Vec<u64>], available: &mut [Vec<u64>]) -> bool {
        let Some((item, rest)) = items.split_first() else { return true };
        (0..available.len()).any(|bin| {
            let before = available[bin].clone();
            item.iter().zip(&before).all(|(demand, available)| demand <= available) && {
                for (available, demand) in available[bin].iter_mut().zip(item) {
                    *available -= demand;
                }
                let fits = fits(rest, available);
                available[bin] = before;
                fits
            }
        })
    }

    /// Calls `complete` directly, because the heuristics and bounds would decide most small cases.
    #[test]
    fn completion_agrees_with_brute_force() {
        let mut rng = Rng::stream(1, "vector packing");
        let mut outcome_counts = [0; 2];
        for _ in 0..300 {
            let capacity: Vec<u64> = (0..1 + rng.below(3)).map(|_| 5 + rng.below(15)).collect();
            let mut item = || {
                capacity.iter().map(|&capacity| rng.below(capacity / 2 + 3).min(capacity)).collect()
            };
            let items: Vec<Vec<u64>> = (0..8).map(|_| item()).collect();
            let mut completion = Completion::new(&capacity, &items);
            for bins in 1..=4 {
                let found = completion.complete(bins, &mut StepMeter::new(Budget::SECONDS));
                let packing = found.expect("small cases are decided");
                let expected = fits(&items, &mut vec![capacity.clone(); bins]);
                assert_eq!(packing.is_some(), expected, "{capacity:?} {items:?} {bins}");
                outcome_counts[usize::from(expected)] += 1;
            }
        }
        assert!(outcome_counts.iter().all(|&count| count > 200), "{outcome_counts:?}");
    }
}
