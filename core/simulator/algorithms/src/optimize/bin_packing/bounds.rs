//! Lower bounds on the number of bins.

use super::ItemKinds;

/// Returns the total size divided by `capacity`, rounded up, and at least 1 if there are any items.
/// Every item must fit in a bin.
pub fn area_bound(capacity: u64, items: &[u64]) -> usize {
    let total = items.iter().map(|&item| u128::from(item)).sum::<u128>();
    total.div_ceil(u128::from(capacity.max(1))).max(u128::from(!items.is_empty())) as usize
}

/// Returns the lower bound L2 of Martello and Toth, *Lower Bounds and Reduction Procedures for the
/// Bin Packing Problem* (1990). Items larger than half a bin need one bin each. For each size
/// threshold, the medium items (from the threshold to half a bin) need further bins for the volume
/// that does not fit beside the large ones. Every item must fit in a bin.
pub fn martello_toth_bound(capacity: u64, items: &[u64]) -> usize {
    let kinds = ItemKinds::new(capacity, items);
    martello_toth_bound_for_counts(&kinds, &kinds.count).max(usize::from(!items.is_empty()))
}

/// Returns the L2 bound for `count[i]` items of each kind `i`. The kinds are the distinct item
/// sizes, in decreasing order.
pub(super) fn martello_toth_bound_for_counts(kinds: &ItemKinds, count: &[u32]) -> usize {
    let capacity = i128::from(kinds.capacity.max(1));
    let kind = |kind: usize| (i128::from(kinds.size[kind]), i128::from(count[kind]));
    let above_half = kinds.size.partition_point(|&size| size > kinds.capacity - size);
    let large_count: i128 = (0..above_half).map(|index| i128::from(count[index])).sum();
    // Lower the threshold one size at a time. `free` is the space beside the large items that can
    // share a bin with an item of that size.
    let mut bound = large_count;
    let mut medium_volume = 0;
    let mut free = 0;
    let mut unshared_kinds = above_half;
    for index in above_half..kinds.size.len() {
        let (size, items) = kind(index);
        medium_volume += size * items;
        while unshared_kinds > 0 && i128::from(kinds.size[unshared_kinds - 1]) + size <= capacity {
            unshared_kinds -= 1;
            let (size, items) = kind(unshared_kinds);
            free += (capacity - size) * items;
        }
        bound = bound.max(large_count + (medium_volume - free + capacity - 1).div_euclid(capacity));
    }
    bound as usize
}
