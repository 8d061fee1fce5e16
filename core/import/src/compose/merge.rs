//! Merge rules of Compose, for `extends` and for override files.
//!
//! Maps are merged, lists follow one another, and anything else takes the place of what was there. A value with the tag
//! `!override` does so whatever it is, and one with `!reset` takes away what was there.

use std::borrow::Cow;
use switchyard_base::yaml::{Node, Pair, Value};

/// Lists that are replaced as a whole.
const REPLACED: [&str; 3] = ["command", "entrypoint", "test"];

/// The most entries of a list that is merged as a map: its keys are compared with each other.
const ENTRIES_MAX: usize = 512;

/// Puts `over` above `base`.
pub(super) fn merge<'a>(base: &mut Node<'a>, over: &Node<'a>) {
    match (&mut base.value, &over.value) {
        // What says nothing changes nothing.
        (_, Value::Null) => {}
        (Value::Map(base), Value::Map(over)) => over.iter().for_each(|pair| merge_pair(base, pair)),
        (Value::List(base), Value::List(over)) => base.extend(over.iter().cloned()),
        _ => *base = over.clone(),
    }
}

fn merge_pair<'a>(base: &mut Vec<Pair<'a>>, over: &Pair<'a>) {
    let Some(known) = base.iter_mut().find(|known| known.key == over.key) else {
        base.push(over.clone());
        return;
    };
    if REPLACED.contains(&over.key.as_ref()) || tag(&over.node).is_some() {
        known.node = over.node.clone();
        return;
    }
    let is_list = |node: &Node| matches!(node.value, Value::List(_));
    if is_list(&known.node) == is_list(&over.node) {
        merge(&mut known.node, &over.node);
    } else {
        let mut node = over.node.clone();
        as_map(&over.key, &mut known.node);
        as_map(&over.key, &mut node);
        merge(&mut known.node, &node);
    }
}

/// The tag of a value about merging, which stands there as the only key of a map, and the value.
fn tag<'n, 'a>(node: &'n Node<'a>) -> Option<&'n Pair<'a>> {
    match &node.value {
        Value::Map(pairs) if pairs.len() == 1 => {
            pairs.first().filter(|pair| ["!reset", "!override"].contains(&&*pair.key))
        }
        _ => None,
    }
}

/// Takes the tags about merging away once everything is merged, and what they reset.
pub(super) fn strip_merge_tags(node: &mut Node) {
    if let Some(Pair { key, node: inner, .. }) = tag(node) {
        *node = match key.as_ref() {
            "!reset" => Node { mark: node.mark, value: Value::Null },
            _ => inner.clone(),
        };
    }
    let is_reset = |node: &Node| tag(node).is_some_and(|pair| pair.key == "!reset");
    match &mut node.value {
        Value::List(items) => {
            items.retain(|item| !is_reset(item));
            items.iter_mut().for_each(strip_merge_tags);
        }
        Value::Map(pairs) => {
            pairs.retain(|pair| !is_reset(&pair.node));
            pairs.iter_mut().for_each(|pair| strip_merge_tags(&mut pair.node));
        }
        _ => {}
    }
}

/// A list of names or of `key=value` as the map that says the same: some parts of a service may be either.
fn as_map(key: &str, node: &mut Node) {
    let Value::List(items) = &node.value else { return };
    let mut pairs: Vec<Pair> = Vec::new();
    for item in items.iter().take(ENTRIES_MAX) {
        let (mark, Value::Text(word)) = (item.mark, &item.value) else { return };
        let text = |text: &str| Value::Text(Cow::Owned(text.to_owned()));
        let (name, value) = match word.split_once('=') {
            Some((name, value)) => (name, text(value)),
            None if key == "depends_on" => {
                let started = Node { mark, value: text("service_started") };
                let condition = Pair { key: Cow::Borrowed("condition"), key_mark: mark, node: started };
                (word.as_ref(), Value::Map(vec![condition]))
            }
            None => (word.as_ref(), Value::Null),
        };
        pairs.retain(|pair| pair.key != name);
        pairs.push(Pair { key: Cow::Owned(name.to_owned()), key_mark: mark, node: Node { mark, value } });
    }
    node.value = Value::Map(pairs);
}

/// How many values there are.
pub(super) fn value_count(node: &Node) -> usize {
    1 + match &node.value {
        Value::List(items) => items.iter().map(value_count).sum(),
        Value::Map(pairs) => pairs.iter().map(|pair| value_count(&pair.node)).sum(),
        _ => 0,
    }
}
