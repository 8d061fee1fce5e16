//! A slab that stores messages in transit under small indices, by which the event queue refers to
//! them.
//!
//! Unlike in the `slab` crate, a value is built directly in its slot. Messages are large, so each
//! move would call `memcpy`.

/// A slab of values indexed by slot number. The most recently freed slot is reused first.
#[derive(Clone, Debug)]
pub(in crate::world) struct Slots<T> {
    slots: Vec<Slot<T>>,
    /// Head of the free list. The list ends with `slots.len()`, the first slot that does not exist
    /// yet.
    free: u32,
}

#[derive(Clone, Debug)]
enum Slot<T> {
    Taken(T),
    Free { next: u32 },
}

/// A reserved slot that has no value yet.
#[must_use]
pub(in crate::world) struct VacantSlot<'a, T> {
    pub slot: u32,
    entry: &'a mut Slot<T>,
}

impl<'a, T> VacantSlot<'a, T> {
    /// Stores `value` and returns the slot number.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn fill(self, value: T) -> u32 {
        let slot = self.slot;
        self.fill_mut(value);
        slot
    }

    /// Stores `value` and returns a reference to it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn fill_mut(self, value: T) -> &'a mut T {
        // A free slot has nothing to drop.
        std::mem::forget(std::mem::replace(self.entry, Slot::Taken(value)));
        let Slot::Taken(value) = self.entry else { unreachable!("the slot has just been filled") };
        value
    }
}

/// A slot that holds a value, which can be removed without another lookup.
pub(in crate::world) struct TakenSlot<'a, T> {
    slot: u32,
    /// Invariant: [`Slot::Taken`].
    entry: &'a mut Slot<T>,
    free: &'a mut u32,
}

impl<T> TakenSlot<'_, T> {
    #[inline]
    pub fn value(&self) -> &T {
        let Slot::Taken(value) = &*self.entry else { unreachable!("the slot is taken") };
        value
    }

    /// Frees the slot, and returns its value.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn remove(self) -> T {
        let next = std::mem::replace(self.free, self.slot);
        match std::mem::replace(self.entry, Slot::Free { next }) {
            Slot::Taken(value) => value,
            Slot::Free { .. } => unreachable!("the slot is taken"),
        }
    }
}

impl<T> Slots<T> {
    pub const EMPTY: Self = Self { slots: Vec::new(), free: 0 };

    /// Reserves a slot. A value that is built after this call is written into the slot without a
    /// copy.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn vacant_slot(&mut self) -> VacantSlot<'_, T> {
        let slot = self.free;
        // After the loop the compiler knows that the slot exists, and drops the bounds check.
        while slot as usize >= self.slots.len() {
            self.grow();
        }
        let entry = &mut self.slots[slot as usize];
        let Slot::Free { next } = *entry else { unreachable!("the list has only free slots") };
        self.free = next;
        VacantSlot { slot, entry }
    }

    #[cold]
    fn grow(&mut self) {
        self.slots.push(Slot::Free { next: self.free + 1 });
    }

    #[inline]
    pub fn get(&mut self, slot: u32) -> Option<&mut T> {
        if let Slot::Taken(value) = &mut self.slots[slot as usize] { Some(value) } else { None }
    }

    /// Returns the slot with this number, unless it is free.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn taken_slot(&mut self, slot: u32) -> Option<TakenSlot<'_, T>> {
        let entry = &mut self.slots[slot as usize];
        matches!(entry, Slot::Taken(_)).then_some(TakenSlot { slot, entry, free: &mut self.free })
    }

    /// Frees a slot, which must be taken.
    #[inline]
    pub fn free(&mut self, slot: u32) {
        let next = std::mem::replace(&mut self.free, slot);
        self.slots[slot as usize] = Slot::Free { next };
    }

    /// Frees a slot, and returns its value.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn remove(&mut self, slot: u32) -> Option<T> {
        self.get(slot)?;
        let next = std::mem::replace(&mut self.free, slot);
        match std::mem::replace(&mut self.slots[slot as usize], Slot::Free { next }) {
            Slot::Taken(value) => Some(value),
            Slot::Free { .. } => None,
        }
    }

    /// Returns the values in slot order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.slots
            .iter()
            .filter_map(|slot| if let Slot::Taken(value) = slot { Some(value) } else { None })
    }

    /// Returns the slot numbers and mutable values in slot order.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (u32, &mut T)> {
        (0..).zip(&mut self.slots).filter_map(|(number, slot)| match slot {
            Slot::Taken(value) => Some((number, value)),
            Slot::Free { .. } => None,
        })
    }
}
