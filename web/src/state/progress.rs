//! The best results in the levels of a game, which the browser keeps.

use switchyard_drafts::storage::Storage;

/// The best score in each level of a game. A lower score is better.
///
/// It is stored as `KEY=SCORE` for each level that has one, with spaces between.
#[derive(Clone, Debug)]
pub struct Progress {
    storage_key: &'static str,
    /// The key and the source of each level.
    levels: &'static [(&'static str, &'static str)],
}

impl Progress {
    /// Names the progress in `levels` that is kept under `storage_key`.
    pub const fn new(
        storage_key: &'static str,
        levels: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self { storage_key, levels }
    }

    /// Returns the best score in the level at `index`, if it has one.
    pub fn best(&self, index: usize, storage: &Storage) -> Option<usize> {
        let (key, _) = self.levels[index];
        let mut items = storage.get(self.storage_key)?.split(' ');
        items.find_map(|item| item.strip_prefix(key)?.strip_prefix('=')?.parse().ok())
    }

    /// Stores a `score` in the level at `index`, unless a better one is stored.
    pub fn record(&self, index: usize, score: usize, storage: &mut Storage) {
        let mut stored = String::new();
        for (other, (key, _)) in self.levels.iter().enumerate() {
            let scores =
                self.best(other, storage).into_iter().chain((other == index).then_some(score));
            if let Some(best) = scores.min() {
                stored += &format!("{key}={best} ");
            }
        }
        storage.set(self.storage_key, stored.trim_end());
    }

    /// Returns the index of the first level without a score.
    pub fn first_unsolved(&self, storage: &Storage) -> Option<usize> {
        (0..self.levels.len()).find(|index| self.best(*index, storage).is_none())
    }

    /// Returns the `requested` index if there is such a level, and otherwise that of the first level
    /// without a score.
    pub fn level_to_open(&self, requested: Option<usize>, storage: &Storage) -> usize {
        let existing = requested.filter(|index| *index < self.levels.len());
        existing.or_else(|| self.first_unsolved(storage)).unwrap_or(0)
    }

    /// Returns the index of the level that follows the one at `index`. After the last, that is the
    /// first without a score. None follows once all have one.
    pub fn next_level(&self, index: usize, storage: &Storage) -> Option<usize> {
        let first_unsolved = self.first_unsolved(storage)?;
        Some(if index + 1 < self.levels.len() { index + 1 } else { first_unsolved })
    }
}
