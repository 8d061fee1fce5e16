//! Merge rules of Compose, for `extends` and for override files.
//!
//! Maps are merged, and lists are concatenated, except `command`, `entrypoint` and `test`. Any
//! other value but null replaces the base value. A value tagged `!override` always replaces the
//! base value, and `!reset` removes it.

use std::borrow::Cow;
use switchyard_base::yaml::{Node, Pair, Value};

/// Lists that are replaced as a whole.
const REPLACED_LIST_KEYS: [&str; 3] = ["command", "entrypoint", "test"];

/// The maximum number of list entries converted to a map for merging; further entries are dropped.
/// The conversion takes quadratic time.
const ENTRIES_MAX: usize = 512;

/// Merges `overlay` into `base`. The values of `overlay` take precedence.
pub(super) fn merge<'a>(base: &mut Node<'a>, overlay: &Node<'a>) {
    if tag(overlay).is_some() {
        *base = overlay.clone();
        return;
    }
    let base = tagged_value(base, overlay);
    match (&mut base.value, &overlay.value) {
        // A null value leaves the base unchanged.
        (_, Value::Null) => {}
        (Value::Map(base), Value::Map(overlay)) => {
            for pair in overlay {
                merge_pair(base, pair);
            }
        }
        (Value::List(base), Value::List(overlay)) => base.extend(overlay.iter().cloned()),
        _ => *base = overlay.clone(),
    }
}

fn merge_pair<'a>(base: &mut Vec<Pair<'a>>, overlay: &Pair<'a>) {
    let Some(existing) = base.iter_mut().find(|existing| existing.key == overlay.key) else {
        base.push(overlay.clone());
        return;
    };
    if REPLACED_LIST_KEYS.contains(&overlay.key.as_ref()) || tag(&overlay.node).is_some() {
        existing.node = overlay.node.clone();
        return;
    }
    let existing = tagged_value(&mut existing.node, &overlay.node);
    let is_list = |node: &Node| matches!(node.value, Value::List(_));
    if is_list(existing) == is_list(&overlay.node) || matches!(existing.value, Value::Null) {
        merge(existing, &overlay.node);
    } else {
        let mut node = overlay.node.clone();
        as_map(&overlay.key, existing);
        as_map(&overlay.key, &mut node);
        merge(existing, &node);
    }
}

/// Returns the part of `base` into which `overlay` is merged: the value inside its merge tag, if it
/// has one. The tag stays, because `base` may yet be merged over an earlier file. A value that was
/// reset starts anew, and so overrides.
fn tagged_value<'n, 'a>(base: &'n mut Node<'a>, overlay: &Node) -> &'n mut Node<'a> {
    if tag(base).is_none() || matches!(overlay.value, Value::Null) {
        return base;
    }
    let Value::Map(pairs) = &mut base.value else { unreachable!("a tag is the key of a map") };
    let pair = &mut pairs[0];
    if pair.key == "!reset" {
        pair.key = Cow::Borrowed("!override");
        pair.node.value = Value::Null;
    }
    &mut pair.node
}

/// Returns the merge tag (`!reset` or `!override`) of `node` with its value. The parser represents
/// a tag as the only key of a map.
fn tag<'n, 'a>(node: &'n Node<'a>) -> Option<&'n Pair<'a>> {
    match &node.value {
        Value::Map(pairs) if pairs.len() == 1 => {
            pairs.first().filter(|pair| ["!reset", "!override"].contains(&&*pair.key))
        }
        _ => None,
    }
}

/// Removes the merge tags, and the values tagged `!reset`. Call it after all merging.
pub(super) fn strip_merge_tags(node: &mut Node) {
    if let Some(Pair { key, node: inner, .. }) = tag(node) {
        *node = match key.as_ref() {
            // A node's `mark` is its position in the source text.
            "!reset" => Node { mark: node.mark, value: Value::Null },
            _ => inner.clone(),
        };
    }

    let is_reset = |node: &Node| tag(node).is_some_and(|pair| pair.key == "!reset");
    match &mut node.value {
        Value::List(items) => {
            items.retain(|item| !is_reset(item));
            for item in items {
                strip_merge_tags(item);
            }
        }
        Value::Map(pairs) => {
            pairs.retain(|pair| !is_reset(&pair.node));
            for pair in pairs {
                strip_merge_tags(&mut pair.node);
            }
        }
        _ => {}
    }
}

/// Converts a list of names or `key=value` entries to the equivalent map. Some service settings
/// allow both forms.
fn as_map(key: &str, node: &mut Node) {
    let Value::List(items) = &node.value else { return };
    let mut pairs: Vec<Pair> = Vec::new();
    for item in items.iter().take(ENTRIES_MAX) {
        let (mark, Value::Text(entry)) = (item.mark, &item.value) else { return };
        let text = |text: &str| Value::Text(Cow::Owned(text.to_owned()));
        let (name, value) = match entry.split_once('=') {
            Some((name, value)) => (name, text(value)),
            None if key == "depends_on" => {
                let started = Node { mark, value: text("service_started") };
                let condition =
                    Pair { key: Cow::Borrowed("condition"), key_mark: mark, node: started };
                (entry.as_ref(), Value::Map(vec![condition]))
            }
            None => (entry.as_ref(), Value::Null),
        };
        pairs.retain(|pair| pair.key != name);
        pairs.push(Pair {
            key: Cow::Owned(name.to_owned()),
            key_mark: mark,
            node: Node { mark, value },
        });
    }
    node.value = Value::Map(pairs);
}

/// Returns the number of values in the tree, including `node` itself.
pub(super) fn value_count(node: &Node) -> usize {
    1 + match &node.value {
        Value::List(items) => items.iter().map(value_count).sum(),
        Value::Map(pairs) => pairs.iter().map(|pair| value_count(&pair.node)).sum(),
        _ => 0,
    }
}
