//! Reads the items of lists.

use crate::{Context, JsonInput, Problem};
use serde_json::Value;

impl<C: Context> JsonInput<'_, C> {
    /// Returns the items of a list.
    pub fn items(&self) -> Result<Vec<Self>, Problem> {
        Ok((0..self.item_count()?).map(|index| self.item(index)).collect())
    }

    /// Returns the items of a list that has at most `limit` of them.
    pub fn items_at_most(&self, limit: usize) -> Result<Vec<Self>, Problem> {
        let length = self.item_count()?;
        if length > limit {
            return Err(self.problem(format!("expected at most {limit} items, not {length}")));
        }
        self.items()
    }

    /// Reads a list of at least `min_len` entries.
    pub fn as_row(&self, min_len: usize) -> Result<Vec<Self>, Problem> {
        if self.item_count()? < min_len {
            return Err(self.problem(format!("expected at least {min_len} entries")));
        }
        self.items()
    }

    /// Reads a list of exactly two items. `expected` describes it in the error.
    pub fn as_pair(&self, expected: &str) -> Result<[Self; 2], Problem> {
        self.items()?.try_into().map_err(|_| self.mismatch(expected))
    }

    /// Returns the first `N` items of a list, padded with nulls.
    pub fn tuple<const N: usize>(&self) -> Result<[Self; N], Problem> {
        self.item_count()?;
        Ok(std::array::from_fn(|index| self.item(index)))
    }

    /// Returns the items of the required list `key`.
    pub fn list(&self, key: &str) -> Result<Vec<Self>, Problem> {
        self.field(key, "a list")?.items()
    }

    /// Parses each item of the required list `key` with `read`.
    pub fn map_list<T>(
        &self,
        key: &str,
        read: impl FnMut(&Self) -> Result<T, Problem>,
    ) -> Result<Vec<T>, Problem> {
        self.list(key)?.iter().map(read).collect()
    }

    fn item_count(&self) -> Result<usize, Problem> {
        self.value.as_array().map(Vec::len).ok_or_else(|| self.mismatch("a list"))
    }

    fn item(&self, index: usize) -> Self {
        let value = self.value.get(index).unwrap_or(&Value::Null);
        Self { value, path: format!("{}[{index}]", self.path), ..*self }
    }
}
