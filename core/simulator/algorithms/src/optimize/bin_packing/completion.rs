//! Bin completion: decides, bin by bin, whether items fit into a given number of bins.
//!
//! Korf, *An Improved Algorithm for Optimal Bin Packing* (2003). The largest remaining item opens a
//! bin. The search tries every filling of that bin, fullest first, that stays within the total
//! waste allowed. A filling is dominated, and skipped, if a larger remaining item could replace one
//! or two of its items, since that exchange never harms a packing. Failed states are memoised.

use super::bounds::martello_toth_bound_for_counts;
use super::{ItemKinds, Pattern};
use crate::optimize::StepMeter;
use std::collections::BTreeSet;

/// Maximum number of fillings tried for one bin. If it is exceeded, the search can no longer prove
/// infeasibility.
const FILLINGS_MAX: usize = 20_000;

/// Estimated search steps for opening a bin, per item kind (distinct size).
const STEPS_PER_KIND: u64 = 20;

/// Estimated steps for one call of `OpenBin::extend`.
const STEPS_PER_EXTENSION: u64 = 6;

/// Maximum number of memoised failures.
const FAILURES_MAX: usize = 200_000;

/// Decides whether the items fit in `bins` bins. Returns `Some(Some(patterns))` if they do,
/// `Some(None)` if they provably do not, and `None` if the search gave up. A pattern is the number
/// of items of each kind in one bin.
pub(super) fn pack_by_bin_completion(
    kinds: &ItemKinds,
    bins: usize,
    step_budget: &mut StepMeter,
) -> Option<Option<Vec<Pattern>>> {
    let allowed_waste = i128::from(kinds.capacity) * bins as i128 - kinds.total_size();
    let Ok(allowed_waste) = u64::try_from(allowed_waste) else { return Some(None) };
    let allowed_waste = i64::try_from(allowed_waste).unwrap_or(i64::MAX);
    let remaining = kinds.count.clone();
    let mut search = Completion {
        kinds,
        remaining,
        bins: Vec::new(),
        failures: BTreeSet::new(),
        is_exhaustive: true,
    };
    if search.fill(bins, allowed_waste, step_budget) {
        Some(Some(search.bins))
    } else {
        search.is_exhaustive.then_some(None)
    }
}

struct Completion<'a> {
    kinds: &'a ItemKinds,
    /// Number of unpacked items of each kind (size).
    remaining: Vec<u32>,
    bins: Vec<Pattern>,
    /// States known to be infeasible: the number of bins left, and the remaining item counts.
    failures: BTreeSet<(usize, Vec<u32>)>,
    /// Whether the search has been exhaustive so far.
    is_exhaustive: bool,
}

impl Completion<'_> {
    /// Tries to pack the remaining items into `bins_left` bins with at most `allowed_waste` unused
    /// in total. Returns whether it succeeded.
    fn fill(&mut self, bins_left: usize, allowed_waste: i64, step_budget: &mut StepMeter) -> bool {
        let Some(largest) = self.remaining.iter().position(|&count| count > 0) else { return true };
        if !step_budget.spend(STEPS_PER_KIND * self.remaining.len() as u64) {
            self.is_exhaustive = false;
            return false;
        }

        let state = (bins_left, self.remaining.clone());
        if bins_left == 0
            || martello_toth_bound_for_counts(self.kinds, &self.remaining) > bins_left
            || self.failures.contains(&state)
        {
            return false;
        }

        for (waste, pattern) in self.fillings(largest, allowed_waste, step_budget) {
            for (remaining, in_bin) in self.remaining.iter_mut().zip(&pattern) {
                *remaining -= in_bin;
            }
            self.bins.push(pattern);
            if self.fill(bins_left - 1, allowed_waste - waste, step_budget) {
                return true;
            }

            let pattern = self.bins.pop().expect("the pattern was pushed above");
            for (remaining, in_bin) in self.remaining.iter_mut().zip(&pattern) {
                *remaining += in_bin;
            }
            if !step_budget.is_within_budget() {
                self.is_exhaustive = false;
                return false;
            }
        }

        // A search that was cut short does not prove that the state has no packing.
        if self.is_exhaustive && self.failures.len() < FAILURES_MAX {
            self.failures.insert(state);
        }
        false
    }

    /// Returns the fillings of a bin with kind `largest` and smaller kinds, each with its waste.
    /// The fullest come first, and ties go to the filling with larger items.
    fn fillings(
        &mut self,
        largest: usize,
        allowed_waste: i64,
        step_budget: &mut StepMeter,
    ) -> Vec<(i64, Pattern)> {
        let sizes = &self.kinds.size;
        let mut suffix_sizes = vec![0; sizes.len() + 1];
        for kind in (0..sizes.len()).rev() {
            suffix_sizes[kind] =
                suffix_sizes[kind + 1] + i128::from(sizes[kind]) * i128::from(self.remaining[kind]);
        }

        let mut contents = vec![0; sizes.len()];
        contents[largest] = 1;
        let mut bin = OpenBin {
            sizes,
            remaining: &self.remaining,
            suffix_sizes,
            allowed_waste,
            contents,
            fillings: Vec::new(),
        };
        bin.extend(largest, self.kinds.capacity - sizes[largest], step_budget);

        let mut fillings = bin.fillings;
        if fillings.len() > FILLINGS_MAX || !step_budget.is_within_budget() {
            // The list of fillings is incomplete, so it proves nothing if none of them works.
            self.is_exhaustive = false;
        }
        fillings.sort_by(|(a_waste, a_pattern), (b_waste, b_pattern)| {
            a_waste.cmp(b_waste).then_with(|| b_pattern.cmp(a_pattern))
        });
        fillings
    }
}

/// One bin that is being filled.
struct OpenBin<'a> {
    sizes: &'a [i64],
    remaining: &'a [u32],
    /// The total size of the remaining items of each kind and all smaller kinds.
    suffix_sizes: Vec<i128>,
    allowed_waste: i64,
    contents: Pattern,
    fillings: Vec<(i64, Pattern)>,
}

impl OpenBin<'_> {
    /// Enumerates the fillings that add kinds from index `from` on to a bin with `free` space.
    fn extend(&mut self, from: usize, free: i64, step_budget: &mut StepMeter) {
        if self.fillings.len() > FILLINGS_MAX || !step_budget.spend(STEPS_PER_EXTENSION) {
            return;
        }
        let kind = from + self.sizes[from..].partition_point(|&size| size > free);
        if kind == self.sizes.len() {
            if free <= self.allowed_waste && !self.is_dominated(free) {
                self.fillings.push((free, self.contents.clone()));
            }
            return;
        }
        if i128::from(free) - self.suffix_sizes[kind] > i128::from(self.allowed_waste) {
            return;
        }
        let before = self.contents[kind];
        let max_added =
            (free / self.sizes[kind]).min((self.remaining[kind] - before).into()) as u32;
        for added in (0..=max_added).rev() {
            self.contents[kind] = before + added;
            self.extend(kind + 1, free - i64::from(added) * self.sizes[kind], step_budget);
        }
        self.contents[kind] = before;
    }

    /// Returns whether a remaining item could be added, or could replace one smaller item or two
    /// items of no greater total size.
    fn is_dominated(&self, free: i64) -> bool {
        let packed_kinds = || (0..self.sizes.len()).filter(|&kind| self.contents[kind] > 0);
        let can_replace = |larger: i64, removed: i64| removed <= larger && larger - removed <= free;
        (0..self.sizes.len()).filter(|&kind| self.remaining[kind] > self.contents[kind]).any(
            |kind| {
                let size = self.sizes[kind];
                size <= free
                    || packed_kinds().any(|first| {
                        let first_size = self.sizes[first];
                        // Replacing an item with one of the same size changes nothing.
                        (first != kind && can_replace(size, first_size))
                            || packed_kinds()
                                .filter(|&second| {
                                    second > first || (second == first && self.contents[first] > 1)
                                })
                                .any(|second| can_replace(size, first_size + self.sizes[second]))
                    })
            },
        )
    }
}

#[cfg(test)]
mod tests {
    use super::{ItemKinds, StepMeter, pack_by_bin_completion};
    use crate::optimize::Budget;
    use switchyard_base::rng::Rng;

    /// Returns whether `items` fit in bins with `free` space, by brute force.
    fn fits(items: &[u64], free: &mut [u64]) -> bool {
        let Some((item, rest)) = items.split_first() else { return true };
        (0..free.len()).any(|bin| {
            free[bin] >= *item && {
                free[bin] -= item;
                let fits = fits(rest, free);
                free[bin] += item;
                fits
            }
        })
    }

    /// Runs bin completion directly, because the full solver's linear programming bound would leave
    /// it nothing to refute in small cases.
    #[test]
    fn completion_agrees_with_brute_force() {
        let mut rng = Rng::stream(1, "completion");
        let mut outcome_counts = [0; 2];
        for _ in 0..1_000 {
            let capacity = 10 + rng.below(30);
            let items: Vec<u64> = (0..1 + rng.below(9)).map(|_| 1 + rng.below(capacity)).collect();
            let kinds = ItemKinds::new(capacity, &items);
            for bins in 1..=4 {
                let mut meter = StepMeter::new(Budget::SECONDS);
                let found = pack_by_bin_completion(&kinds, bins, &mut meter);
                let packing = found.expect("small cases are decided");
                assert_eq!(
                    packing.is_some(),
                    fits(&items, &mut vec![capacity; bins]),
                    "{capacity} {items:?} {bins}"
                );
                outcome_counts[usize::from(packing.is_some())] += 1;

                // A search that is cut short may give up, but must not give another verdict.
                let budget = Budget(rng.below(meter.steps + 1));
                let found = pack_by_bin_completion(&kinds, bins, &mut StepMeter::new(budget));
                assert!(
                    found.is_none_or(|found| found.is_some() == packing.is_some()),
                    "{capacity} {items:?} {bins} {budget:?}"
                );
            }
        }
        assert!(outcome_counts.iter().all(|&count| count > 200), "{outcome_counts:?}");
    }
}
