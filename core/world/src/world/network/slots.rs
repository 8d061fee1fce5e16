//! A slab: messages in transit under small numbers, by which the event queue names them.
//!
//! Unlike that of the crate `slab`, a value is built in its slot. Messages are large, and a move is a call of `memcpy`.

/// Values by their slots. The slot that was freed last is used next.
#[derive(Clone, Debug)]
pub(in crate::world) struct Slots<T> {
    values: Vec<Option<T>>,
    free: Vec<u32>,
}

impl<T> Slots<T> {
    pub const EMPTY: Self = Self { values: Vec::new(), free: Vec::new() };

    /// Stores a value, and returns its slot.
    #[cfg_attr(any(not(target_arch = "wasm32"), fast_wasm), inline(always))]
    pub fn insert_with(&mut self, value: impl FnOnce() -> T) -> u32 {
        let slot = self.free.pop().unwrap_or_else(|| self.grow());
        self.values[slot as usize].get_or_insert_with(value);
        slot
    }

    #[cold]
    fn grow(&mut self) -> u32 {
        self.values.push(None);
        (self.values.len() - 1) as u32
    }

    #[inline]
    pub fn get(&mut self, slot: u32) -> Option<&mut T> {
        self.values[slot as usize].as_mut()
    }

    /// Frees a slot that has a value, and returns that.
    #[cfg_attr(any(not(target_arch = "wasm32"), fast_wasm), inline(always))]
    pub fn remove(&mut self, slot: u32) -> Option<T> {
        self.free.push(slot);
        self.values[slot as usize].take()
    }

    /// In the order of their slots.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.values.iter().flatten()
    }

    /// The same, with the slots.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (u32, &mut T)> {
        (0..).zip(&mut self.values).filter_map(|(slot, value)| Some((slot, value.as_mut()?)))
    }
}
