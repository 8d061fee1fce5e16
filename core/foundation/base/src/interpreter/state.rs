//! The state of a script: its top-level variables, which a call changes entry by entry.
//!
//! Clones share their values until one of them is edited, so a checkpoint costs one copy, and a
//! call none.

use super::ScriptValue;
use crate::rng::{FNV_OFFSET_BASIS, fnv};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The values of a script's top-level variables.
#[derive(Clone, Debug, Default)]
pub struct State {
    variables: Arc<[ScriptValue]>,
    /// Invariant: the sum of the variables' [`ScriptValue::size`].
    size: u64,
    /// Identifier of these values in a remote interpreter's cache; 0 for the script's initial
    /// state.
    pub(super) version: u64,
}

/// The key of an entry in a list or map. A path of keys starts with the index of a variable.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Key {
    Index(usize),
    Name(String),
}

/// A change of one variable or entry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Edit {
    /// Path of the variable or entry.
    pub path: Vec<Key>,
    /// The operation to apply at `path`.
    pub change: Change,
}

/// The operation of an [`Edit`].
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Change {
    /// Replaces the entry, or adds it to a map or to the end of a list.
    Set(ScriptValue),
    /// Removes the entry from a map or from the end of a list.
    Unset,
    /// Inserts the value into a list, shifting later entries.
    Insert(ScriptValue),
    /// Removes the entry from a list, shifting later entries.
    Remove,
}

impl State {
    /// Creates a state from `variables`, given in declaration order.
    pub fn new(variables: Vec<ScriptValue>) -> Self {
        Self {
            size: variables.iter().map(ScriptValue::size).sum(),
            variables: variables.into(),
            version: 0,
        }
    }

    /// Returns the variables' values in declaration order.
    pub fn variables(&self) -> &[ScriptValue] {
        &self.variables
    }

    /// Returns the total [`ScriptValue::size`] of all variables.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// Returns the variable or entry at `path`.
    pub fn get(&self, path: &[Key]) -> Option<&ScriptValue> {
        let [Key::Index(variable), keys @ ..] = path else { return None };
        keys.iter().try_fold(self.variables.get(*variable)?, |parent, key| match (parent, key) {
            (ScriptValue::List(list), Key::Index(index)) => list.get(*index),
            (ScriptValue::Map(map), Key::Name(name)) => map.get(name),
            _ => None,
        })
    }

    /// Applies an edit and returns the value that it replaced or removed. A value set or inserted
    /// beyond the end of a list is appended. Any other invalid path changes nothing.
    pub fn apply(&mut self, Edit { path, change }: Edit) -> Option<ScriptValue> {
        let [Key::Index(variable), keys @ ..] = &path[..] else { return None };
        let variable = Arc::make_mut(&mut self.variables).get_mut(*variable)?;
        let size = |value: &ScriptValue| keys.last().map_or(0, Key::size) + value.size();
        let added =
            if let Change::Set(value) | Change::Insert(value) = &change { size(value) } else { 0 };

        let old = match (keys.split_last(), change) {
            (None, Change::Set(value)) => Some(std::mem::replace(variable, value)),
            (None, _) => return None,
            (Some((key, parents)), change) => {
                match (parents.iter().try_fold(variable, entry_mut)?, key, change) {
                    (ScriptValue::Map(map), Key::Name(name), Change::Set(value)) => {
                        map.insert(name.clone(), value)
                    }
                    (ScriptValue::Map(map), Key::Name(name), Change::Unset) => map.remove(name),
                    (
                        ScriptValue::List(list),
                        Key::Index(index),
                        Change::Unset | Change::Remove,
                    ) => list.remove(*index),
                    (ScriptValue::List(list), Key::Index(index), Change::Set(value))
                        if *index < list.len() =>
                    {
                        Some(std::mem::replace(&mut list[*index], value))
                    }
                    (
                        ScriptValue::List(list),
                        Key::Index(index),
                        Change::Set(value) | Change::Insert(value),
                    ) => {
                        list.insert(list.len().min(*index), value);
                        None
                    }
                    _ => return None,
                }
            }
        };

        self.size = self.size + added - old.as_ref().map_or(0, size);
        old
    }
}

fn entry_mut<'a>(parent: &'a mut ScriptValue, key: &Key) -> Option<&'a mut ScriptValue> {
    match (parent, key) {
        (ScriptValue::List(list), Key::Index(index)) => list.get_mut(*index),
        (ScriptValue::Map(map), Key::Name(name)) => map.get_mut(name),
        _ => None,
    }
}

impl Key {
    /// Returns how much an entry with this key adds to [`ScriptValue::size`], excluding its value.
    pub fn size(&self) -> u64 {
        match self {
            Self::Index(_) => 1,
            Self::Name(name) => 2 + name.len() as u64 / 8,
        }
    }
}

impl ScriptValue {
    /// Returns the number of list and map entries at all depths. Map entries count twice, and every
    /// 8 bytes of text count as 1. The contents of a record (a task, node or set of metrics from
    /// the simulation) are not counted.
    pub fn size(&self) -> u64 {
        match self {
            Self::List(list) => list.iter().map(|entry| 1 + entry.size()).sum(),
            Self::Map(map) => {
                map.iter().map(|(name, entry)| 2 + name.len() as u64 / 8 + entry.size()).sum()
            }
            Self::Text(text) => text.len() as u64 / 8,
            _ => 0,
        }
    }
}

/// The hash that identifies a cell, a part of the state whose reads and writes are tracked. An edit
/// can change what a read saw only if their cells intersect.
///
/// Each path has 2 cells: its content, which changes with every edit at or below it, and its
/// identity, which changes when it is replaced. A read sees the content of its path and the
/// identities of that path's parents. A collision of hashes makes a result be computed again, and
/// never keeps a stale one.
pub type CellHash = u64;

/// Returns the cells that a read of `path` depends on. The empty path reads the whole state.
pub fn cells_read(path: &[Key]) -> impl Iterator<Item = CellHash> {
    prefix_hashes(path)
        .enumerate()
        .map(|(depth, content)| if depth == path.len() { content } else { !content })
}

impl Edit {
    /// Returns the cells that this edit changes.
    pub fn cells_written(&self) -> impl Iterator<Item = CellHash> {
        let moves_entries = matches!(self.change, Change::Insert(_) | Change::Remove);
        let path = &self.path[..self.path.len().saturating_sub(moves_entries.into())];
        prefix_hashes(path).chain(prefix_hashes(path).last().map(|content| !content))
    }
}

/// Returns the FNV-1a hash of each prefix of `path`, starting with the empty prefix.
fn prefix_hashes(path: &[Key]) -> impl Iterator<Item = CellHash> {
    // The tags lie outside the range of a byte, so they cannot be mistaken for part of a name.
    const INDEX_TAG: u64 = 256;
    const NAME_TAG: u64 = 257;
    let longer = path.iter().scan(FNV_OFFSET_BASIS, |hash, key| {
        *hash = match key {
            Key::Index(index) => fnv(fnv(*hash, INDEX_TAG), *index as u64),
            Key::Name(name) => name.bytes().map(u64::from).fold(fnv(*hash, NAME_TAG), fnv),
        };
        Some(*hash)
    });
    std::iter::once(FNV_OFFSET_BASIS).chain(longer)
}
