//! Where the additions stand in a file's tree: they are taken out of it for reading, and merged into it for writing.

use super::scale_up::parse_large_percent;
use crate::ServiceTime;
use switchyard_base::yaml::{Mark, Node, Pair, Value};

/// The added keys of a map, or of each map in a list.
pub(crate) struct AddedKeys {
    keys: &'static [&'static str],
    /// Released keys that take further forms.
    forms: &'static [(&'static str, AddedForm)],
    /// Released keys below which there are more.
    parts: &'static [(&'static str, AddedKeys)],
}

enum AddedForm {
    List,
    /// A map with one of these keys.
    Kinds(&'static [&'static str]),
    /// A percentage above 255. The released key is required, so it keeps the largest value that it can hold.
    LargePercent,
}

pub(crate) const ROOT: AddedKeys = AddedKeys {
    keys: &["context_switch", "warm_up"],
    forms: &[],
    parts: &[("workload", SOURCE), ("autoscale", AUTOSCALE)],
};
const SOURCE: AddedKeys = AddedKeys {
    keys: &["holds_worker", "served_by", "patience"],
    forms: &[("calls", AddedForm::List), ("service", AddedForm::Kinds(ServiceTime::KINDS))],
    parts: &[("tasks", TASK)],
};
const TASK: AddedKeys = AddedKeys { keys: &["io_bursts"], forms: &[], parts: &[] };
const AUTOSCALE: AddedKeys = AddedKeys { keys: &[], forms: &[], parts: &[("services", SCALER)] };
const SCALER: AddedKeys = AddedKeys { keys: &[], forms: &[], parts: &[("up", PACE)] };
const PACE: AddedKeys = AddedKeys { keys: &[], forms: &[], parts: &[("policies", PACE_POLICY)] };
const PACE_POLICY: AddedKeys = AddedKeys { keys: &[], forms: &[("by", AddedForm::LargePercent)], parts: &[] };

impl AddedKeys {
    /// Takes the additions out of `node`, as a tree with the same paths; `None` when it has none.
    pub fn split<'a>(&self, node: &mut Node<'a>) -> Option<Node<'a>> {
        let value = match &mut node.value {
            Value::List(items) => {
                let mut taken = Vec::new();
                for (index, item) in items.iter_mut().enumerate() {
                    if let Some(own) = self.split(item) {
                        taken.resize(index, Node { mark: Mark::default(), value: Value::Map(Vec::new()) });
                        taken.push(own);
                    }
                }
                (!taken.is_empty()).then_some(Value::List(taken))
            }
            Value::Map(pairs) => {
                let mut taken: Vec<_> = pairs.extract_if(.., |pair| self.is_added(pair)).collect();
                for pair in taken.iter().filter(|pair| matches!(self.form(&pair.key), Some(AddedForm::LargePercent))) {
                    let node = Node { mark: pair.node.mark, value: Value::Text("255%".into()) };
                    pairs.push(Pair { node, ..pair.clone() });
                }
                for Pair { key, key_mark, node } in pairs {
                    let below = self.part(key).and_then(|level| level.split(node));
                    taken.extend(below.map(|node| Pair { key: key.clone(), key_mark: *key_mark, node }));
                }
                (!taken.is_empty()).then_some(Value::Map(taken))
            }
            _ => None,
        };
        value.map(|value| Node { mark: node.mark, value })
    }

    /// The first added key of what [`Self::split`] took.
    pub fn first_added_key<'n, 'a>(&self, taken: &'n Node<'a>) -> Option<&'n Pair<'a>> {
        let below =
            |pair: &'n Pair<'a>| self.part(&pair.key).map_or(Some(pair), |level| level.first_added_key(&pair.node));
        match &taken.value {
            Value::List(items) => items.iter().find_map(|item| self.first_added_key(item)),
            Value::Map(pairs) => pairs.iter().find_map(below),
            _ => None,
        }
    }

    /// Puts back what [`Self::split`] took, in the place of what a released key has there.
    pub fn merge<'a>(&self, node: &mut Node<'a>, additions: Node<'a>) {
        match (&mut node.value, additions.value) {
            (Value::List(items), Value::List(more)) => {
                items.iter_mut().zip(more).for_each(|(item, own)| self.merge(item, own))
            }
            (Value::Map(pairs), Value::Map(more)) => {
                for own in more {
                    match (pairs.iter_mut().find(|pair| pair.key == own.key), self.part(&own.key)) {
                        (Some(pair), Some(level)) => level.merge(&mut pair.node, own.node),
                        (Some(pair), None) => *pair = own,
                        (None, _) => pairs.push(own),
                    }
                }
            }
            _ => {}
        }
    }

    /// The added keys of the map at `path`.
    pub fn keys_at(&self, path: &str) -> &'static [&'static str] {
        let mut level = self;
        let mut keys = path.split_terminator('.').filter(|key| key.parse::<usize>().is_err());
        while let Some(key) = keys.next() {
            match (level.part(key), level.form(key)) {
                (Some(below), _) => level = below,
                (None, Some(AddedForm::Kinds(kinds))) if keys.next().is_none() => return kinds,
                _ => return &[],
            }
        }
        level.keys
    }

    fn is_added(&self, pair: &Pair) -> bool {
        match self.form(&pair.key) {
            Some(AddedForm::List) => matches!(pair.node.value, Value::List(_)),
            Some(AddedForm::Kinds(kinds)) => kinds.iter().any(|kind| pair.node.get(kind).is_some()),
            Some(AddedForm::LargePercent) => {
                matches!(&pair.node.value, Value::Text(text) if parse_large_percent(text).is_some())
            }
            None => self.keys.contains(&&*pair.key),
        }
    }

    fn form(&self, key: &str) -> Option<&AddedForm> {
        self.forms.iter().find(|(known, _)| *known == key).map(|(_, form)| form)
    }

    fn part(&self, key: &str) -> Option<&Self> {
        self.parts.iter().find(|(known, _)| *known == key).map(|(_, level)| level)
    }
}
