//! A slab: messages in transit under small numbers, by which the event queue names them.
//!
//! Unlike that of the crate `slab`, a value is built in its slot. Messages are large, and a move is a call of `memcpy`.

/// Values by their slots. The slot that was freed last is used next.
#[derive(Clone, Debug)]
pub(in crate::world) struct Slots<T> {
    slots: Vec<Slot<T>>,
    /// The head of the list of free slots, which ends with the first that does not exist yet.
    free: u32,
}

#[derive(Clone, Debug)]
enum Slot<T> {
    Taken(T),
    Free { next: u32 },
}

/// A slot that is to get its value.
#[must_use]
pub(in crate::world) struct VacantSlot<'a, T> {
    pub slot: u32,
    entry: &'a mut Slot<T>,
}

impl<T> VacantSlot<'_, T> {
    /// Returns the slot.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn fill(self, value: T) -> u32 {
        *self.entry = Slot::Taken(value);
        self.slot
    }
}

impl<T> Slots<T> {
    pub const EMPTY: Self = Self { slots: Vec::new(), free: 0 };

    /// Takes a slot. A value that is built after this call is written to its place without a copy.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn vacant_slot(&mut self) -> VacantSlot<'_, T> {
        let slot = self.free;
        if slot as usize == self.slots.len() {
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

    /// In the order of their slots.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.slots.iter().filter_map(|slot| if let Slot::Taken(value) = slot { Some(value) } else { None })
    }

    /// The same, with the slots.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (u32, &mut T)> {
        (0..).zip(&mut self.slots).filter_map(|(number, slot)| match slot {
            Slot::Taken(value) => Some((number, value)),
            Slot::Free { .. } => None,
        })
    }
}
