//! The lookup of a list's entry by the name that the path of an override gives it.
//!
//! A number is always a position. Any other text is a name: the `class` of a source or a call, the
//! `service` of an autoscaler, and the `name` of everything else.

use crate::DEFAULT_CLASS;
use crate::check::LISTED_NAMES_MAX;
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_base::yaml::{Node, Value};
use switchyard_text::{Message, message};

/// Returns the index of the entry of `items` whose name begins `path`, and the rest of `path`. The
/// list is at `list_path`, which ends with a dot. `path` must not begin with a valid position.
pub(super) fn find_entry<'p>(
    items: &[Node],
    list_path: &str,
    path: &'p str,
) -> Result<(usize, &'p str), Message> {
    let segment = path.split('.').next().unwrap_or(path);
    if segment.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(describe_wrong_index(segment, items.len()));
    }

    let entries = named_entries(items, list_path);
    // A name may contain dots, so the longest one that fits is meant.
    let fitting = entries.iter().filter_map(|entry| Some((entry, after_name(path, &entry.name)?)));
    let Some((found, rest)) = fitting.min_by_key(|(_, rest)| rest.len()) else {
        return Err(describe_unknown_name(segment, &entries, items, list_path));
    };

    let namesakes = entries.iter().filter(|entry| entry.name == found.name);
    let positions: Vec<_> = namesakes.map(|entry| entry.index.to_string()).collect();
    if positions.len() > 1 {
        return Err(message!(
            "{} entries are called {:?}: write one of their positions instead ({})",
            "有 {} 项都叫“{}”：请改写其中一项的位置（{}）",
            positions.len(),
            truncate_for_message(&found.name),
            join_limited(&positions)
        ));
    }
    Ok((found.index, rest))
}

struct NamedEntry {
    index: usize,
    name: String,
}

fn named_entries(items: &[Node], list_path: &str) -> Vec<NamedEntry> {
    let mut entries = Vec::new();
    let mut node_count = 0_u64;
    for (index, item) in items.iter().enumerate() {
        let name = match list_path {
            "workload." => text_at(item, "class").or_else(|| Some(DEFAULT_CLASS.to_owned())),
            "autoscale.services." => text_at(item, "service"),
            "nodes." => {
                node_count = node_count.saturating_add(count_of(item));
                // An entry of one node without a name has the name that the run gives that node.
                text_at(item, "name")
                    .or_else(|| (count_of(item) == 1).then(|| format!("w{node_count}")))
            }
            _ if list_path.ends_with(".calls.") => text_at(item, "class").or_else(|| text_of(item)),
            _ => text_at(item, "name"),
        };
        if let Some(name) = name {
            entries.push(NamedEntry { index, name });
        }
    }
    entries
}

/// Returns the index of the entry of `nodes` that has the node `name` among several.
fn find_node_group(nodes: &[Node], name: &str) -> Option<usize> {
    let mut earlier_count = 0_u64;
    for (index, entry) in nodes.iter().enumerate() {
        let (prefix, offset) = match text_at(entry, "name") {
            Some(prefix) => (prefix, 0),
            None => ("w".to_owned(), earlier_count),
        };
        let number = name.strip_prefix(&prefix).and_then(|digits| digits.parse::<u64>().ok());
        let count = count_of(entry);
        if count > 1 && number.is_some_and(|number| number > offset && number - offset <= count) {
            return Some(index);
        }
        earlier_count = earlier_count.saturating_add(count);
    }
    None
}

fn describe_unknown_name(
    name: &str,
    entries: &[NamedEntry],
    items: &[Node],
    list_path: &str,
) -> Message {
    let quoted = truncate_for_message(name);
    if list_path == "nodes."
        && let Some(index) = find_node_group(items, name)
    {
        let group = text_at(&items[index], "name").unwrap_or_else(|| index.to_string());
        return message!(
            "{quoted:?} is one of several nodes in one entry: write nodes.{group} to change them \
             all, or give it an entry of its own",
            "“{quoted}”与其他节点同属一项：写 nodes.{group} 可以一起修改，也可以为它单独写一项"
        );
    }
    if entries.is_empty() {
        return describe_wrong_index(name, items.len());
    }

    let names: Vec<_> = entries.iter().map(|entry| truncate_for_message(&entry.name)).collect();
    let hint = spelling_hint(name, &names.iter().map(String::as_str).collect::<Vec<_>>());
    message!(
        "no entry is called {quoted:?}{hint}: expected {}, or a position below {}",
        "没有名为“{quoted}”的项{hint}：应为 {}，或小于 {} 的位置",
        join_limited(&names),
        items.len()
    )
}

fn describe_wrong_index(segment: &str, count: usize) -> Message {
    message!(
        "{:?} is not an index in a list of {count}: indexes start at 0",
        "“{}”不是长度为 {count} 的列表中的位置：位置从 0 开始",
        truncate_for_message(segment)
    )
}

fn join_limited(words: &[String]) -> String {
    if words.len() > LISTED_NAMES_MAX {
        words[..LISTED_NAMES_MAX].join(", ") + ", ..."
    } else {
        words.join(", ")
    }
}

/// Returns the rest of `path`, if its first segments are `name`.
fn after_name<'p>(path: &'p str, name: &str) -> Option<&'p str> {
    let rest = path.strip_prefix(name)?;
    if rest.is_empty() { Some(rest) } else { rest.strip_prefix('.') }
}

/// Returns the number of nodes in an entry of `nodes`.
fn count_of(entry: &Node) -> u64 {
    match entry.get("count").map(|count| &count.value) {
        Some(Value::Unsigned(count)) => *count,
        Some(Value::Text(count)) => count.trim().parse().unwrap_or(1),
        _ => 1,
    }
}

fn text_at(map: &Node, key: &str) -> Option<String> {
    text_of(map.get(key)?)
}

fn text_of(node: &Node) -> Option<String> {
    if let Value::Text(text) = &node.value { Some(text.to_string()) } else { None }
}
