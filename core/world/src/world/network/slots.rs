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

impl<T> Slots<T> {
    pub const EMPTY: Self = Self { slots: Vec::new(), free: 0 };

    /// Stores a value, and returns its slot.
    #[cfg_attr(any(not(target_arch = "wasm32"), fast_wasm), inline(always))]
    pub fn insert_with(&mut self, value: impl FnOnce() -> T) -> u32 {
        loop {
            if let Some(slot @ &mut Slot::Free { next }) = self.slots.get_mut(self.free as usize) {
                *slot = Slot::Taken(value());
                return std::mem::replace(&mut self.free, next);
            }
            self.grow();
        }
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
    #[cfg_attr(any(not(target_arch = "wasm32"), fast_wasm), inline(always))]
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
