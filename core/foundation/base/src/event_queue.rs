//! The event queue (pending event set): all future events, earliest first.
//!
//! Entries due at the same time are popped by [`EventRank`], then in insertion order, so ties never
//! depend on the shape of the heap. A cancellable entry owns a slot, and cancelling frees the slot.
//! Entries that have lost their slot are skipped when they reach the top, and removed in bulk when
//! they are the majority.
//!
//! Messages are most of the events of a replicated system, and are due nearly in the order in which
//! they are sent. They are stored in sorted queues (lanes) outside the heap, where adding and
//! removing take constant time. This does not affect the order of removal.
//!
//! There is no decrease-key: moving a timer to an earlier time is a cancel and a push.

mod heap;

use crate::clock::Time;
use crate::order::SliceQueue;
use heap::{Entry, Heap};

/// The tie-breaking order of events that are due at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum EventRank {
    /// An action of a user or a script.
    Input = 0,
    /// The end of a slice, for disciplines that queue the preempted task before one that arrives at
    /// that instant.
    EarlySlice,
    /// An event that reorders a queue by itself, such as a priority boost.
    Boost,
    /// Arrivals and messages.
    Arrival,
    /// Ends of I/O.
    Unblock,
    /// Ends of tasks, and of CPU bursts before an I/O.
    Completion,
    /// Ends of slices.
    Slice,
    /// Heartbeats and timeouts.
    Timer,
}

/// A group of entries with similar delays, which share a sorted queue.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Lane {
    /// Messages in transit.
    Transit,
    /// Lost messages and unacknowledged reports that wait for their retransmission.
    Retransmission,
}

impl Lane {
    /// Returns the rank shared by all entries of this lane.
    const fn rank(self) -> EventRank {
        match self {
            Self::Transit => EventRank::Arrival,
            Self::Retransmission => EventRank::Timer,
        }
    }
}

/// A handle to a cancellable entry. It holds the entry's unique tie-breaking key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerId(u64);

impl TimerId {
    /// A handle to no timer. Cancelling it does nothing.
    pub const NONE: Self = Self(u64::MAX);
}

/// Bit offset of the rank in an entry's `order`. From high to low bits, `order` packs the rank, the
/// insertion number and the slot. The slot never decides a comparison.
const RANK_SHIFT: u32 = 61;
const PUSH_SHIFT: u32 = 24;
const SLOT_MASK: u64 = (1 << PUSH_SHIFT) - 1;

/// The slot of entries that will not be cancelled.
const NO_SLOT: u64 = SLOT_MASK;

/// Limit on the insertion scan in a lane. An entry that belongs before this many others is cheaper
/// to put in the heap.
const LANE_SCAN_MAX: usize = 32;

/// The timer that holds a slot.
#[derive(Clone, Copy, Debug, Default)]
struct SlotOwner {
    /// The timer's due time. Like all other fields, it is 0 in a free slot.
    at: u64,
    order: u64,
    /// Due time of the timer's heap entry. Invariant: `(queued_at, queued_order)` is not later than
    /// `(at, order)`, and equals it unless the timer was reset.
    queued_at: u64,
    queued_order: u64,
}

#[inline]
fn slot_of(order: u64) -> usize {
    (order & SLOT_MASK) as usize
}

/// A priority queue of items, ordered by due time.
#[derive(Clone, Debug)]
pub struct EventQueue<T> {
    /// Invariant: the top entry has been neither cancelled nor reset.
    heap: Heap<T>,
    /// One queue per [`Lane`]. Invariant: each is sorted in ascending order.
    lanes: [SliceQueue<Entry<T>>; 2],
    /// Invariant: no entry outside [`Lane::Transit`] is due before this time. A message that is due
    /// earlier is therefore the earliest entry, without a look at the others.
    others_from: u64,
    /// The lane of the entry last found by [`EventQueue::peek`]; `None` for the heap.
    peeked_lane: Option<Lane>,
    /// Number of pending entries, excluding cancelled ones.
    len: usize,
    /// Number of insertions so far, shifted left by `PUSH_SHIFT`.
    pushes: u64,
    /// The owner of each slot. Invariant: an entry with a slot is live if and only if its `order`
    /// is the owner's `queued_order`.
    owners: Vec<SlotOwner>,
    free_slots: Vec<u32>,
    cancelled_count: usize,
}

impl<T: Copy> Default for EventQueue<T> {
    fn default() -> Self {
        let heap = Heap::EMPTY;
        let lanes = [SliceQueue::EMPTY; 2];
        Self {
            heap,
            lanes,
            others_from: 0,
            peeked_lane: None,
            len: 0,
            pushes: 0,
            owners: Vec::new(),
            free_slots: Vec::new(),
            cancelled_count: 0,
        }
    }
}

impl<T: Copy> EventQueue<T> {
    /// Adds an item that will not be cancelled.
    #[inline]
    pub fn push(&mut self, at: Time, rank: EventRank, item: T) {
        let order = self.next_order(rank) | NO_SLOT;
        self.add_to_heap(Entry { at: at.0, order, item });
    }

    /// Adds an item like [`EventQueue::push`], but faster if the entries of `lane` are added nearly
    /// in the order of their due times.
    #[inline]
    pub fn push_to_lane(&mut self, lane: Lane, at: Time, item: T) {
        let entry = Entry { at: at.0, order: self.next_order(lane.rank()) | NO_SLOT, item };
        // The new entry has the same rank as the others and is newer, so only times need comparing.
        let is_later = |other: &Entry<T>| other.at > at.0;
        if !matches!(lane, Lane::Transit) {
            self.others_from = self.others_from.min(at.0);
        }

        if !self.lanes[lane as usize].try_insert_near_back(entry, is_later) {
            self.scan_into_lane(lane, at, entry.order, item);
        }
    }

    /// Removes every entry that holds `item` and has no [`TimerId`]. This scans all entries.
    pub fn remove_matching(&mut self, item: T)
    where
        T: PartialEq,
    {
        let stays = |entry: &Entry<T>| entry.order & SLOT_MASK != NO_SLOT || entry.item != item;
        self.heap.retain(stays);
        for lane in &mut self.lanes {
            lane.retain(stays);
        }
        self.remove_cancelled();
        self.len = self.heap.len() + self.lanes.iter().map(SliceQueue::len).sum::<usize>();
    }

    /// Adds a cancellable item. At most 16 million of them may be pending at once.
    #[inline]
    pub fn set_timer(&mut self, at: Time, rank: EventRank, item: T) -> TimerId {
        let slot = self.free_slots.pop().unwrap_or_else(|| {
            self.owners.push(SlotOwner::default());
            (self.owners.len() - 1) as u32
        });
        assert!(u64::from(slot) < NO_SLOT, "too many timers are pending");
        let order = self.next_order(rank) | u64::from(slot);
        self.owners[slot as usize] =
            SlotOwner { at: at.0, order, queued_at: at.0, queued_order: order };
        self.add_to_heap(Entry { at: at.0, order, item });
        TimerId(order)
    }

    /// Reschedules a timer, like [`EventQueue::cancel`] followed by [`EventQueue::set_timer`].
    /// `rank` and `item` must be those that `id` was set with. A timeout that is postponed
    /// repeatedly does not move in the heap until it reaches the top.
    #[inline]
    pub fn reset_timer(&mut self, id: TimerId, at: Time, rank: EventRank, item: T) -> TimerId {
        let Some(queued) =
            self.owner(id).filter(|owner| owner.queued_at <= at.0).map(|owner| owner.queued_order)
        else {
            return self.replace_timer(id, at, rank, item);
        };
        self.len -= 1;
        let order = self.next_order(rank) | id.0 & SLOT_MASK;
        let owner = &mut self.owners[slot_of(id.0)];
        owner.at = at.0;
        owner.order = order;
        if self.heap.top().is_some_and(|top| top.order == queued) {
            self.replace_outdated_top();
        }
        TimerId(order)
    }

    #[inline(never)]
    fn replace_timer(&mut self, id: TimerId, at: Time, rank: EventRank, item: T) -> TimerId {
        self.cancel(id);
        self.set_timer(at, rank, item)
    }

    /// Cancels a timer, and returns whether it was still pending.
    #[inline]
    pub fn cancel(&mut self, id: TimerId) -> bool {
        let Some(queued) = self.owner(id).map(|owner| owner.queued_order) else { return false };
        self.free_slot(id.0);
        self.len -= 1;
        self.cancelled_count += 1;
        // Rebuild the heap once most of it is cancelled. For 8 entries or fewer that is not
        // worthwhile.
        if self.cancelled_count > 8 && self.cancelled_count * 2 > self.heap.len() {
            self.remove_cancelled();
        } else if self.heap.top().is_some_and(|top| top.order == queued) {
            self.replace_outdated_top();
        }
        true
    }

    /// Returns the due time of the earliest entry.
    #[inline]
    pub fn peek(&mut self) -> Option<Time> {
        let Some(message) = self.lanes[Lane::Transit as usize].first() else {
            let (earliest, lane) = self.earliest_other();
            let at = earliest.map(|entry| Time(entry.at));
            self.peeked_lane = lane;
            return at;
        };

        let at = message.at;
        if at >= self.others_from {
            let (other, lane) = self.earliest_other();
            let is_first = other.is_some_and(|other| other.is_before(message));
            self.others_from = other.map_or(u64::MAX, |other| other.at);
            if is_first {
                self.peeked_lane = lane;
                return Some(Time(self.others_from));
            }
        }
        self.peeked_lane = Some(Lane::Transit);
        Some(Time(at))
    }

    /// Returns the due time of the earliest entry, if that is known without a search to be in
    /// [`Lane::Transit`].
    #[inline]
    pub fn peek_message(&self) -> Option<Time> {
        let message = self.lanes[Lane::Transit as usize].first()?;
        (message.at < self.others_from).then_some(Time(message.at))
    }

    /// Removes and returns the item that [`EventQueue::peek_message`] just found. Panics if that
    /// returned `None`.
    #[inline]
    pub fn pop_peeked_message(&mut self) -> T {
        self.len -= 1;
        self.lanes[Lane::Transit as usize].pop_front().expect("a message was found").item
    }

    /// Removes and returns the earliest entry.
    #[inline]
    pub fn pop(&mut self) -> Option<(Time, T)> {
        self.peek()?;
        Some(self.pop_peeked())
    }

    /// Removes and returns the entry that [`EventQueue::peek`] just found. Panics if `peek`
    /// returned `None`.
    #[inline]
    pub fn pop_peeked(&mut self) -> (Time, T) {
        self.len -= 1;
        // Each arm knows the address of its lane.
        let first = match self.peeked_lane {
            Some(Lane::Transit) => self.lanes[Lane::Transit as usize].pop_front().copied(),
            Some(lane) => self.lanes[lane as usize].pop_front().copied(),
            None => None,
        };
        if let Some(first) = first {
            return (Time(first.at), first.item);
        }
        let top = self.heap.remove_top();
        if top.order & SLOT_MASK != NO_SLOT {
            self.free_slot(top.order);
        }
        self.settle_top();
        (Time(top.at), top.item)
    }

    /// Returns the number of pending entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether nothing is pending.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the earliest entry outside [`Lane::Transit`] and its lane, which is `None` for the
    /// heap.
    #[inline]
    fn earliest_other(&self) -> (Option<&Entry<T>>, Option<Lane>) {
        let top = self.heap.top();
        match self.lanes[Lane::Retransmission as usize].first() {
            Some(first) if top.is_none_or(|top| first.is_before(top)) => {
                (Some(first), Some(Lane::Retransmission))
            }
            _ => (top, None),
        }
    }

    #[inline]
    fn add_to_heap(&mut self, entry: Entry<T>) {
        self.others_from = self.others_from.min(entry.at);
        self.heap.insert(entry);
    }

    /// Inserts an entry into `lane`, or into the heap if it belongs too far from the back.
    #[inline(never)]
    fn scan_into_lane(&mut self, lane: Lane, at: Time, order: u64, item: T) {
        let entry = Entry { at: at.0, order, item };
        let is_later = |other: &Entry<T>| other.at > at.0;
        let lane = &mut self.lanes[lane as usize];
        if lane.len() > LANE_SCAN_MAX && lane.get(lane.len() - LANE_SCAN_MAX).is_some_and(is_later)
        {
            return self.add_to_heap(entry);
        }

        lane.push(entry);
        let Some((mut hole, others)) = lane.split_last_mut() else { return };
        for later in others.iter_mut().rev().take_while(|other| is_later(other)) {
            *hole = *later;
            hole = later;
        }
        *hole = entry;
    }

    /// Counts a new entry, and returns its `order` without the slot bits.
    #[inline]
    fn next_order(&mut self, rank: EventRank) -> u64 {
        self.pushes += 1 << PUSH_SHIFT;
        assert!(
            self.pushes >> RANK_SHIFT == 0,
            "a run of more than a hundred thousand million timers"
        );
        self.len += 1;
        (rank as u64) << RANK_SHIFT | self.pushes
    }

    #[inline]
    fn owner(&self, id: TimerId) -> Option<&SlotOwner> {
        self.owners.get(slot_of(id.0)).filter(|owner| owner.order == id.0)
    }

    /// Frees the slot encoded in `order`.
    #[inline]
    fn free_slot(&mut self, order: u64) {
        self.owners[slot_of(order)] = SlotOwner::default();
        self.free_slots.push(slot_of(order) as u32);
    }

    /// Removes cancelled entries from the top of the heap, and requeues reset ones at their new
    /// times.
    #[inline]
    fn settle_top(&mut self) {
        if let Some(top) = self.heap.top()
            && self.owners.get(slot_of(top.order)).is_some_and(|owner| owner.order != top.order)
        {
            self.replace_outdated_top();
        }
    }

    /// Does the work of [`Self::settle_top`]. It is out of line, because most calls have none.
    #[inline(never)]
    fn replace_outdated_top(&mut self) {
        while let Some(&top) = self.heap.top()
            && let Some(owner) =
                self.owners.get_mut(slot_of(top.order)).filter(|owner| owner.order != top.order)
        {
            if owner.queued_order == top.order {
                let SlotOwner { at, order, .. } = *owner;
                owner.queued_at = at;
                owner.queued_order = order;
                self.heap.replace_top(Entry { at, order, ..top });
            } else {
                self.cancelled_count -= 1;
                self.heap.remove_top();
            }
        }
    }

    /// Removes all cancelled entries.
    #[inline(never)]
    fn remove_cancelled(&mut self) {
        let owners = &self.owners;
        self.heap.retain(|entry| {
            owners.get(slot_of(entry.order)).is_none_or(|owner| owner.queued_order == entry.order)
        });
        self.cancelled_count = 0;
        self.settle_top();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;

    #[test]
    fn ties_come_out_by_rank_then_in_order() {
        let mut pending = EventQueue::default();
        for (at, rank, item) in [
            (5, EventRank::Timer, 'e'),
            (5, EventRank::Arrival, 'b'),
            (5, EventRank::Completion, 'd'),
            (5, EventRank::Arrival, 'c'),
            (4, EventRank::Timer, 'a'),
        ] {
            pending.push(Time(at), rank, item);
        }
        let order: String = std::iter::from_fn(|| pending.pop()).map(|(_, item)| item).collect();
        assert_eq!(order, "abcde");
    }

    /// Checks random pushes, cancels and pops, in the heap and in the lanes, against a list of the
    /// live entries.
    #[test]
    fn agrees_with_a_sorted_list() {
        let mut rng = Rng::stream(1, "pending");
        let mut pending = EventQueue::default();
        let mut alive = Vec::new();
        let mut ids = Vec::new();
        let rank_of = |item: u32| [EventRank::Arrival, EventRank::Timer][item as usize % 2];

        for item in 0..20_000_u32 {
            // The queue alternately fills and drains.
            match rng.below(if item % 4_000 < 2_000 { 10 } else { 30 }) {
                4..=6 => {
                    let lane = [Lane::Transit, Lane::Retransmission][rng.below(2) as usize];
                    let spread = [1, 10, 1_000][rng.below(3) as usize];
                    let at = 500 - spread / 2 + rng.below(spread) + u64::from(item) / 10;
                    pending.push_to_lane(lane, Time(at), item);
                    alive.push(((at, lane.rank()), item));
                }
                8 if !ids.is_empty() => {
                    let index = ids.len() - 1 - rng.below(ids.len().min(20) as u64) as usize;
                    let (earlier, id) = ids[index];
                    let at = rng.below(1_000) + u64::from(item) / 10;
                    ids[index].1 = pending.reset_timer(id, Time(at), rank_of(earlier), earlier);
                    assert!(!pending.cancel(id), "a timer that is reset has a new id");
                    alive.retain(|&(_, queued)| queued != earlier);
                    alive.push(((at, rank_of(earlier)), earlier));
                }
                7 => {
                    let earlier = item.saturating_sub(rng.below(50) as u32);
                    pending.remove_matching(earlier);
                    alive.retain(|&(_, queued)| {
                        queued != earlier || ids.iter().any(|(item, _)| *item == earlier)
                    });
                }
                0..=2 => {
                    let at = rng.below(1_000) + u64::from(item) / 10;
                    let rank = rank_of(item);
                    ids.push((item, pending.set_timer(Time(at), rank, item)));
                    alive.push(((at, rank), item));
                }
                3 if !ids.is_empty() => {
                    let (item, id) = ids.swap_remove(rng.below(ids.len() as u64) as usize);
                    assert_eq!(pending.cancel(id), alive.iter().any(|&(_, queued)| queued == item));
                    alive.retain(|&(_, queued)| queued != item);
                    assert!(!pending.cancel(id), "a timer is cancelled once");
                }
                _ => {
                    let earliest = alive.iter().min_by_key(|(due, _)| *due).copied();
                    assert_eq!(pending.pop(), earliest.map(|((at, _), item)| (Time(at), item)));
                    alive.retain(|entry| Some(*entry) != earliest);
                }
            }
            assert_eq!(pending.len(), alive.len());
        }
    }
}
