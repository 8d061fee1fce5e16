//! Divides the breadth of a diagram among slots, each of which spans one or more of its layers.
//! Slots that share a layer keep their order and never overlap.

/// The space between two cards of one layer.
const CARD_GAP: f64 = 8.0;

/// A range on one axis.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Interval {
    pub start: f64,
    pub end: f64,
}

/// The space that a card or an edge needs.
pub(super) struct Slot {
    pub first_layer: usize,
    pub last_layer: usize,
    pub breadth: f64,
    pub is_card: bool,
}

impl Interval {
    pub fn around(middle: f64, length: f64) -> Self {
        Self { start: middle - length / 2.0, end: middle + length / 2.0 }
    }

    pub fn length(self) -> f64 {
        self.end - self.start
    }

    pub fn middle(self) -> f64 {
        self.start.midpoint(self.end)
    }

    /// Returns the position nearest to `position` that is at least `margin` from both ends.
    pub fn nearest(self, position: f64, margin: f64) -> f64 {
        position.min(self.end - margin).max(self.start + margin)
    }

    /// Returns the common part of two intervals, whose length is negative if they are apart.
    pub fn intersection(self, other: Self) -> Self {
        Self { start: self.start.max(other.start), end: self.end.min(other.end) }
    }
}

impl Slot {
    fn shares_layer(&self, other: &Self) -> bool {
        self.first_layer <= other.last_layer && other.first_layer <= self.last_layer
    }
}

/// Returns the cell of each slot and the total breadth, which is at least `min_breadth`. Slots grow
/// in proportion to their breadths. `order` lists the indices of all slots.
pub(super) fn share_evenly(
    slots: &[Slot],
    order: &[usize],
    min_breadth: f64,
) -> (Vec<Interval>, f64) {
    let before = packed_offsets(slots, &mut order.iter());
    let after = packed_offsets(slots, &mut order.iter().rev());
    let needed = |index: usize| before[index] + slots[index].breadth + after[index];
    let total = (0..slots.len()).map(needed).fold(min_breadth, f64::max);
    let cell = |index: usize| {
        let scale = total / needed(index);
        Interval { start: before[index] * scale, end: total - after[index] * scale }
    };
    ((0..slots.len()).map(cell).collect(), total)
}

/// Returns the cell of each slot, where a slot takes all of `total` that later ones do not need.
pub(super) fn share_greedily(slots: &[Slot], order: &[usize], total: f64) -> Vec<Interval> {
    let after = packed_offsets(slots, &mut order.iter().rev());
    let mut cells = vec![Interval::default(); slots.len()];
    for (position, &index) in order.iter().enumerate() {
        let earlier =
            order[..position].iter().filter(|other| slots[**other].shares_layer(&slots[index]));
        let start = earlier.map(|other| cells[*other].end).fold(0.0, f64::max);
        cells[index] = Interval { start, end: total - after[index] };
    }
    cells
}

/// Returns each slot's distance from the side against which all are pushed in this `order`.
fn packed_offsets(slots: &[Slot], order: &mut dyn Iterator<Item = &usize>) -> Vec<f64> {
    let mut offsets = vec![0.0_f64; slots.len()];
    let mut packed: Vec<usize> = Vec::new();
    for &index in order {
        for &other in packed.iter().filter(|other| slots[**other].shares_layer(&slots[index])) {
            let gap = if slots[index].is_card && slots[other].is_card { CARD_GAP } else { 0.0 };
            offsets[index] = offsets[index].max(offsets[other] + slots[other].breadth + gap);
        }
        packed.push(index);
    }
    offsets
}
