//! The event queue (pending event set): all future events, earliest first.
//!
//! Entries due at the same moment come out by [`Rank`], then in the order in which they went in, so ties never depend on the shape of
//! the heap. An entry that may be cancelled holds a slot; cancelling takes the slot away, and entries without their slot are skipped
//! when they surface and swept out when they are the majority.
//!
//! Messages are most of the events of a replicated system, and are due nearly in the order in which they are sent. They stand in
//! sorted queues beside the heap, where adding and removing take constant time. The order of removal is the same.
//!
//! There is no decrease-key: setting a timer to an earlier moment is a cancel and a push.

mod heap;

use crate::clock::Time;
use crate::order::SliceQueue;
use heap::{Entry, Heap};

// The released name.
pub use self::EventQueue as Pending;

/// What comes first among things due at the same moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Rank {
    /// What a person or a script does.
    Input = 0,
    /// The end of a slice, for disciplines that queue the preempted task before one that arrives at that instant.
    EarlySlice,
    /// What changes the order of a queue by itself.
    Boost,
    /// Arrivals and messages.
    Arrival,
    /// Ends of I/O.
    Unblock,
    /// Ends of tasks, and where they leave for an I/O.
    Completion,
    /// Ends of slices.
    Slice,
    /// Heartbeats and timeouts.
    Timer,
}

/// A group of entries with similar delays, which share a sorted queue.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Lane {
    /// Messages in transit.
    Transit,
    /// Lost messages and unacknowledged reports that wait for their retransmission.
    Retransmission,
}

impl Lane {
    /// The rank of all its entries.
    const fn rank(self) -> Rank {
        match self {
            Self::Transit => Rank::Arrival,
            Self::Retransmission => Rank::Timer,
        }
    }
}

/// Names an entry that can be cancelled: the order of its push, which no other push has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerId(u64);

impl TimerId {
    /// Names nothing; cancelling it does nothing.
    pub const NONE: Self = Self(u64::MAX);
}

/// An order is the rank, the number of the push, and the slot: ranks and numbers decide, the slot rides along.
const RANK_SHIFT: u32 = 61;
const PUSH_SHIFT: u32 = 24;
const SLOT_MASK: u64 = (1 << PUSH_SHIFT) - 1;

/// The slot of entries that will not be cancelled.
const NO_SLOT: u64 = SLOT_MASK;

/// An entry that belongs before so many others of its lane costs less in the heap.
const LANE_SCAN_MAX: usize = 32;

/// The timer that holds a slot.
#[derive(Clone, Copy, Debug, Default)]
struct SlotOwner {
    /// When it is due, and its order; all 0 in a free slot.
    at: u64,
    order: u64,
    /// The same of its entry in the heap. Invariant: that is not later, and it is the same unless the timer was reset.
    queued_at: u64,
    queued_order: u64,
}

#[inline]
fn slot_of(order: u64) -> usize {
    (order & SLOT_MASK) as usize
}

/// A set of things due at moments.
#[derive(Clone, Debug)]
pub struct EventQueue<T> {
    /// Invariant: its top is alive and was not reset.
    heap: Heap<T>,
    /// By [`Lane`]. Invariant: each ascends.
    lanes: [SliceQueue<Entry<T>>; 2],
    /// The lane of the entry that [`EventQueue::peek`] showed last; `None` for the heap.
    peeked_lane: Option<Lane>,
    /// How many entries are alive.
    len: usize,
    /// How many there were, at their place in an order.
    pushes: u64,
    /// By slot. Invariant: an entry with a slot is alive if and only if its holder has queued it.
    owners: Vec<SlotOwner>,
    free: Vec<u32>,
    cancelled_count: usize,
}

impl<T: Copy> Default for EventQueue<T> {
    fn default() -> Self {
        let heap = Heap::EMPTY;
        let lanes = [SliceQueue::EMPTY; 2];
        Self {
            heap,
            lanes,
            peeked_lane: None,
            len: 0,
            pushes: 0,
            owners: Vec::new(),
            free: Vec::new(),
            cancelled_count: 0,
        }
    }
}

impl<T: Copy> EventQueue<T> {
    /// Adds something that will not be cancelled.
    #[inline]
    pub fn push(&mut self, at: Time, rank: Rank, item: T) {
        let order = self.next_order(rank) | NO_SLOT;
        self.heap.insert(Entry { at: at.0, order, item });
    }

    /// The same as [`EventQueue::push`], and faster when the entries of a lane come nearly in the order in which they are due.
    #[doc(hidden)]
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn push_in(&mut self, lane: Lane, at: Time, item: T) {
        let entry = Entry { at: at.0, order: self.next_order(lane.rank()) | NO_SLOT, item };
        // It has the rank of the others and is newer, so times alone decide.
        let is_later = |other: &Entry<T>| other.at > at.0;
        let lane = &mut self.lanes[lane as usize];
        if lane.len() > LANE_SCAN_MAX && lane.get(lane.len() - LANE_SCAN_MAX).is_some_and(is_later) {
            return self.heap.insert(entry);
        }
        lane.push(entry);
        let Some((mut free, others)) = lane.split_last_mut() else { return };
        for later in others.iter_mut().rev().take_while(|other| is_later(other)) {
            *free = *later;
            free = later;
        }
        *free = entry;
    }

    /// Takes back every entry with this item that was pushed, and so has no [`TimerId`]. It looks at all entries.
    #[doc(hidden)]
    pub fn withdraw(&mut self, item: T)
    where
        T: PartialEq,
    {
        let stays = |entry: &Entry<T>| entry.order & SLOT_MASK != NO_SLOT || entry.item != item;
        self.heap.retain(stays);
        self.lanes.iter_mut().for_each(|lane| lane.retain(stays));
        self.sweep();
        self.len = self.heap.len() + self.lanes.iter().map(SliceQueue::len).sum::<usize>();
    }

    /// Adds something that may be cancelled. At most 16 million such may be pending at once.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn set(&mut self, at: Time, rank: Rank, item: T) -> TimerId {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.owners.push(SlotOwner::default());
            (self.owners.len() - 1) as u32
        });
        assert!(u64::from(slot) < NO_SLOT, "too many timers are pending");
        let order = self.next_order(rank) | u64::from(slot);
        self.owners[slot as usize] = SlotOwner { at: at.0, order, queued_at: at.0, queued_order: order };
        self.heap.insert(Entry { at: at.0, order, item });
        TimerId(order)
    }

    /// The same as [`EventQueue::cancel`] and [`EventQueue::set`] with the rank and item that `id` was set with. A timeout that is put off
    /// again and again stays where it is in the heap, until it surfaces there.
    #[doc(hidden)]
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn reset(&mut self, id: TimerId, at: Time, rank: Rank, item: T) -> TimerId {
        let Some(queued) = self.owner(id).filter(|holder| holder.queued_at <= at.0).map(|holder| holder.queued_order)
        else {
            self.cancel(id);
            return self.set(at, rank, item);
        };
        self.len -= 1;
        let order = self.next_order(rank) | id.0 & SLOT_MASK;
        let holder = &mut self.owners[slot_of(order)];
        holder.at = at.0;
        holder.order = order;
        if self.heap.top().is_some_and(|top| top.order == queued) {
            self.settle_top();
        }
        TimerId(order)
    }

    /// Takes something back; true when it was still pending.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn cancel(&mut self, id: TimerId) -> bool {
        let Some(queued) = self.owner(id).map(|holder| holder.queued_order) else { return false };
        self.free_slot(id.0);
        self.len -= 1;
        self.cancelled_count += 1;
        if self.cancelled_count > 8 && self.cancelled_count * 2 > self.heap.len() {
            self.sweep();
        } else if self.heap.top().is_some_and(|top| top.order == queued) {
            self.settle_top();
        }
        true
    }

    /// The moment of the earliest.
    #[inline]
    pub fn peek(&mut self) -> Option<Time> {
        let mut earliest = self.heap.top();
        self.peeked_lane = None;
        for lane in [Lane::Transit, Lane::Retransmission] {
            if let Some(first) = self.lanes[lane as usize].first()
                && earliest.is_none_or(|earliest| first.is_before(earliest))
            {
                earliest = Some(first);
                self.peeked_lane = Some(lane);
            }
        }
        earliest.map(|entry| Time(entry.at))
    }

    /// Takes out the earliest.
    #[inline]
    pub fn pop(&mut self) -> Option<(Time, T)> {
        self.peek()?;
        Some(self.pop_seen())
    }

    /// Takes out what [`EventQueue::peek`] just showed; panics when it showed nothing.
    #[inline]
    pub fn pop_seen(&mut self) -> (Time, T) {
        self.len -= 1;
        if let Some(first) = self.peeked_lane.and_then(|lane| self.lanes[lane as usize].advance()) {
            return (Time(first.at), first.item);
        }
        let top = self.heap.remove_top();
        if top.order & SLOT_MASK != NO_SLOT {
            self.free_slot(top.order);
        }
        self.settle_top();
        (Time(top.at), top.item)
    }

    /// How many are pending.
    pub fn len(&self) -> usize {
        self.len
    }

    /// True when nothing is pending.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Counts a new entry, and gives its order without a slot.
    #[inline]
    fn next_order(&mut self, rank: Rank) -> u64 {
        self.pushes += 1 << PUSH_SHIFT;
        self.len += 1;
        assert!(self.pushes >> RANK_SHIFT == 0, "a run of more than a hundred thousand million timers");
        (rank as u64) << RANK_SHIFT | self.pushes
    }

    #[inline]
    fn owner(&self, id: TimerId) -> Option<&SlotOwner> {
        self.owners.get(slot_of(id.0)).filter(|holder| holder.order == id.0)
    }

    /// Frees the slot that this order holds.
    #[inline]
    fn free_slot(&mut self, order: u64) {
        self.owners[slot_of(order)] = SlotOwner::default();
        self.free.push(slot_of(order) as u32);
    }

    /// Removes cancelled entries from the top of the heap, and moves those that were reset to their places.
    #[inline]
    fn settle_top(&mut self) {
        while let Some(&top) = self.heap.top()
            && let Some(holder) = self.owners.get_mut(slot_of(top.order)).filter(|holder| holder.order != top.order)
        {
            if holder.queued_order == top.order {
                let SlotOwner { at, order, .. } = *holder;
                holder.queued_at = at;
                holder.queued_order = order;
                self.heap.replace_top(Entry { at, order, ..top });
            } else {
                self.cancelled_count -= 1;
                self.heap.remove_top();
            }
        }
    }

    /// Removes all cancelled entries.
    #[inline(never)]
    fn sweep(&mut self) {
        let owners = &self.owners;
        self.heap
            .retain(|entry| owners.get(slot_of(entry.order)).is_none_or(|holder| holder.queued_order == entry.order));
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
            (5, Rank::Timer, 'e'),
            (5, Rank::Arrival, 'b'),
            (5, Rank::Completion, 'd'),
            (5, Rank::Arrival, 'c'),
            (4, Rank::Timer, 'a'),
        ] {
            pending.push(Time(at), rank, item);
        }
        let order: String = std::iter::from_fn(|| pending.pop()).map(|(_, item)| item).collect();
        assert_eq!(order, "abcde");
    }

    /// Random pushes, cancels and pops agree with a sorted list of what is alive, in the heap and in the lanes.
    #[test]
    fn agrees_with_a_sorted_list() {
        let mut rng = Rng::stream(1, "pending");
        let mut pending = EventQueue::default();
        let mut alive = Vec::new();
        let mut ids = Vec::new();
        let rank_of = |item: u32| [Rank::Arrival, Rank::Timer][item as usize % 2];
        for item in 0..20_000_u32 {
            // The queue fills and runs empty in turns.
            match rng.below(if item % 4_000 < 2_000 { 10 } else { 30 }) {
                4..=6 => {
                    let lane = [Lane::Transit, Lane::Retransmission][rng.below(2) as usize];
                    let spread = [1, 10, 1_000][rng.below(3) as usize];
                    let at = 500 - spread / 2 + rng.below(spread) + u64::from(item) / 10;
                    pending.push_in(lane, Time(at), item);
                    alive.push(((at, lane.rank()), item));
                }
                8 if !ids.is_empty() => {
                    let place = ids.len() - 1 - rng.below(ids.len().min(20) as u64) as usize;
                    let (earlier, id) = ids[place];
                    let at = rng.below(1_000) + u64::from(item) / 10;
                    ids[place].1 = pending.reset(id, Time(at), rank_of(earlier), earlier);
                    assert!(!pending.cancel(id), "a timer that is reset has a new id");
                    alive.retain(|entry| entry.1 != earlier);
                    alive.push(((at, rank_of(earlier)), earlier));
                }
                7 => {
                    let earlier = item.saturating_sub(rng.below(50) as u32);
                    pending.withdraw(earlier);
                    alive.retain(|entry| entry.1 != earlier || ids.iter().any(|(item, _)| *item == earlier));
                }
                0..=2 => {
                    let at = rng.below(1_000) + u64::from(item) / 10;
                    let rank = rank_of(item);
                    ids.push((item, pending.set(Time(at), rank, item)));
                    alive.push(((at, rank), item));
                }
                3 if !ids.is_empty() => {
                    let (item, id) = ids.swap_remove(rng.below(ids.len() as u64) as usize);
                    assert_eq!(pending.cancel(id), alive.iter().any(|entry| entry.1 == item));
                    alive.retain(|entry| entry.1 != item);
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
