//! Shrinking by delta debugging (Zeller and Hildebrandt, 2002).

/// Removes contiguous ranges of items, and then pairs of items, for as long as `holds` stays true.
pub(super) fn shrink<T: Clone>(mut items: Vec<T>, holds: &mut dyn FnMut(&[T]) -> bool) -> Vec<T> {
    loop {
        let count = items.len();
        // Ranges of more than 4 items are tried only at multiples of their length, and shorter ones
        // at every position.
        let halves = std::iter::successors(Some(count), |length| (*length > 4).then(|| length / 2));
        for length in halves.chain([3, 2, 1]).filter(|length| *length > 0) {
            for first in (0..count).rev().filter(|first| length <= 4 || first % length == 0) {
                if first + length <= items.len() {
                    let shorter = [&items[..first], &items[first + length..]].concat();
                    if holds(&shorter) {
                        items = shorter;
                    }
                }
            }
        }
        if items.len() == count {
            match without_a_pair(&items, holds) {
                Some(shorter) => items = shorter,
                None => return items,
            }
        }
    }
}

/// Returns `items` without the first pair whose removal keeps `holds` true. A fault and its
/// recovery can only be removed together, however far apart they are.
fn without_a_pair<T: Clone>(items: &[T], holds: &mut dyn FnMut(&[T]) -> bool) -> Option<Vec<T>> {
    /// The maximum length at which pairs are tried, since their number grows quadratically.
    const ITEMS_MAX: usize = 30;
    let count = if items.len() > ITEMS_MAX { 0 } else { items.len() };
    // Adjacent pairs were already tried as ranges.
    let pairs = (0..count).flat_map(|first| (first + 2..count).map(move |second| (first, second)));
    let mut shorter = pairs.map(|(first, second)| {
        [&items[..first], &items[first + 1..second], &items[second + 1..]].concat()
    });
    shorter.find(|shorter| holds(shorter))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shrink_keeps_exactly_the_needed_items() {
        let needed = [7, 40, 93];
        assert_eq!(
            shrink((0..100).collect(), &mut |items| needed.iter().all(|it| items.contains(it))),
            needed
        );
        assert_eq!(shrink(vec![1, 2, 3], &mut |_| true), [0; 0]);
    }

    #[test]
    fn shrink_removes_a_pair_of_interdependent_items() {
        let mut holds =
            |items: &[u8]| items.contains(&2) && items.contains(&1) == items.contains(&3);
        assert_eq!(shrink(vec![1, 2, 3], &mut holds), [2]);
    }
}
