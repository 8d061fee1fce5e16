//! Fit heuristics for bin packing, which place one item at a time; items and bins are vectors of
//! resources.
//!
//! Next, first, best and worst fit, in input order or with the largest items first: Johnson,
//! *Near-Optimal Bin Packing Algorithms* (1973). With several resources, an item's size is the sum
//! or the maximum of its shares of the capacity: Panigrahy, Talwar, Uyeda and Wieder, *Heuristics
//! for Vector Bin Packing* (2011). Their dot product rule prefers the bin whose free capacity is
//! best aligned with the item. For one resource, next fit provably needs at most 2 OPT − 1 bins,
//! first fit ⌊1.7 OPT⌋, and first fit decreasing 11/9 OPT + 6/9. None of these heuristics
//! reconsiders an item once it is placed.

use switchyard_base::numbers::gcd;
use switchyard_base::order::Sort as _;

/// The rule for choosing among the bins where an item fits. A new bin is opened only if the rule
/// finds none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// The bin opened last, or a new one.
    Next,
    /// The bin opened first.
    First,
    /// The bin with the least free capacity left, as a sum of shares. Ties go to the lowest index.
    Best,
    /// The bin with the most free capacity. Ties go to the lowest index.
    Worst,
    /// The bin whose free capacity has the largest dot product with the item, both as shares. Ties
    /// go to the lowest index.
    DotProduct,
}

/// The order in which items are packed. Ties go to the lowest index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The input order.
    Given,
    /// The largest sum of shares first.
    DecreasingSum,
    /// The largest dominant share first.
    DecreasingDominant,
}

/// A scale that converts resource amounts into shares of a capacity, which can be compared and
/// added without rounding.
///
/// The shares are multiples of one over the least common multiple of the capacities. Where that has
/// more than 64 bits, they are rounded down to multiples of 2⁻⁶⁴.
#[derive(Clone, Debug)]
pub struct ShareScale {
    /// The integer that represents a whole capacity.
    unit: u128,
}

impl ShareScale {
    /// Creates the scale for `capacities`, which must cover all resources of all bins.
    pub fn new(capacities: impl IntoIterator<Item = u64>) -> Self {
        let multiple = capacities.into_iter().filter(|&capacity| capacity > 0).try_fold(
            1,
            |multiple, capacity| {
                let capacity = u128::from(capacity);
                let next = multiple / gcd(multiple, capacity) * capacity;
                (next < 1 << 64).then_some(next)
            },
        );
        Self { unit: multiple.unwrap_or(1 << 64) }
    }

    /// Returns `amount / capacity` on this scale, or 0 if `capacity` is 0.
    pub fn share(&self, amount: u64, capacity: u64) -> u128 {
        if capacity == 0 { 0 } else { u128::from(amount) * self.unit / u128::from(capacity) }
    }

    /// Returns the sum of the shares over all resources.
    pub fn sum(&self, amounts: &[u64], capacity: &[u64]) -> u128 {
        amounts.iter().zip(capacity).map(|(&amount, &capacity)| self.share(amount, capacity)).sum()
    }

    /// Returns the largest share of any resource.
    pub fn dominant(&self, amounts: &[u64], capacity: &[u64]) -> u128 {
        let shares =
            amounts.iter().zip(capacity).map(|(&amount, &capacity)| self.share(amount, capacity));
        shares.max().unwrap_or(0)
    }

    /// Returns the dot product of two vectors of shares, with each share rounded down to a multiple
    /// of 2⁻³⁰.
    pub fn dot(&self, a: &[u64], b: &[u64], capacity: &[u64]) -> u128 {
        let coarse = |amount: u64, capacity: u64| match capacity {
            0 => 0,
            capacity => (u128::from(amount) << 30) / u128::from(capacity),
        };
        let pairs = a.iter().zip(b).zip(capacity);
        pairs.map(|((&a, &b), &capacity)| coarse(a, capacity) * coarse(b, capacity)).sum()
    }
}

/// A bin, or a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bin {
    /// The total capacity of each resource.
    pub capacity: Vec<u64>,
    /// The free amount of each resource.
    pub free: Vec<u64>,
}

impl Bin {
    /// Creates an empty bin with `capacity`.
    pub fn empty(capacity: &[u64]) -> Self {
        Self { capacity: capacity.to_vec(), free: capacity.to_vec() }
    }

    /// Returns whether `item` fits in the free capacity.
    pub fn fits(&self, item: &[u64]) -> bool {
        item.iter().zip(&self.free).all(|(demand, free)| demand <= free)
    }

    /// Adds `item`, which must fit.
    pub fn put(&mut self, item: &[u64]) {
        for (free, demand) in self.free.iter_mut().zip(item) {
            *free -= demand;
        }
    }
}

/// Returns the index of the bin that `fit` chooses for `item`, or `None` if the item fits in none
/// of the bins that the rule considers.
pub fn choose_bin(fit: Fit, item: &[u64], bins: &[Bin], shares: &ShareScale) -> Option<usize> {
    let fitting = bins.iter().enumerate().filter(|(_, bin)| bin.fits(item));
    let free_share = |bin: &Bin| shares.sum(&bin.free, &bin.capacity);
    let largest = |score: &dyn Fn(&Bin) -> u128| {
        fitting.clone().rev().max_by_key(|(_, bin)| score(bin)).map(|(index, _)| index)
    };
    match fit {
        Fit::Next => bins.len().checked_sub(1).filter(|&last| bins[last].fits(item)),
        Fit::First => fitting.clone().next().map(|(index, _)| index),
        // Compare what is free after adding the item, because it takes different shares of bins
        // with different capacities.
        Fit::Best => {
            let free_after = |bin: &Bin| free_share(bin) - shares.sum(item, &bin.capacity);
            fitting.clone().min_by_key(|(_, bin)| free_after(bin)).map(|(index, _)| index)
        }
        Fit::Worst => largest(&free_share),
        Fit::DotProduct => largest(&|bin: &Bin| shares.dot(item, &bin.free, &bin.capacity)),
    }
}

/// Returns the indices of `items`, sorted by `order`.
pub fn packing_order(
    order: Order,
    items: &[Vec<u64>],
    capacity: &[u64],
    shares: &ShareScale,
) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..items.len()).collect();
    let sort_by_size = |size: &dyn Fn(&[u64]) -> u128, indices: &mut Vec<usize>| {
        indices.order_by_key(|&index| (std::cmp::Reverse(size(&items[index])), index));
    };
    match order {
        Order::Given => {}
        Order::DecreasingSum => sort_by_size(&|item| shares.sum(item, capacity), &mut indices),
        Order::DecreasingDominant => {
            sort_by_size(&|item| shares.dominant(item, capacity), &mut indices)
        }
    }
    indices
}

/// Packs `items` into identical bins, and returns the bin of each item.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::fit::{Fit, Order, pack};
/// let items = [[4], [8], [1], [4], [2], [1]].map(Vec::from);
/// assert_eq!(pack(&items, &[10], Fit::First, Order::Given), Ok(vec![0, 1, 0, 0, 1, 0]));
/// assert_eq!(pack(&items, &[10], Fit::Next, Order::DecreasingSum), Ok(vec![1, 0, 2, 1, 1, 2]));
/// assert_eq!(pack(&items, &[7], Fit::Next, Order::Given), Err(1));
/// ```
///
/// # Errors
///
/// Returns the index of the first item that is larger than a bin, if there is one.
pub fn pack(
    items: &[Vec<u64>],
    capacity: &[u64],
    fit: Fit,
    order: Order,
) -> Result<Vec<usize>, usize> {
    let empty = Bin::empty(capacity);
    if let Some(oversized) = items.iter().position(|item| !empty.fits(item)) {
        return Err(oversized);
    }
    let shares = ShareScale::new(capacity.iter().copied());
    let mut bins: Vec<Bin> = Vec::new();
    let mut bin_indices = vec![0; items.len()];
    for item in packing_order(order, items, capacity, &shares) {
        let chosen = choose_bin(fit, &items[item], &bins, &shares).unwrap_or_else(|| {
            bins.push(empty.clone());
            bins.len() - 1
        });
        bins[chosen].put(&items[item]);
        bin_indices[item] = chosen;
    }
    Ok(bin_indices)
}

/// Returns the number of bins that a packing uses, given the bin of each item.
pub fn bin_count(bin_indices: &[usize]) -> usize {
    bin_indices.iter().max().map_or(0, |last| last + 1)
}
