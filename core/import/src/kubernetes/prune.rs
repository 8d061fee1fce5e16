//! Pruning of a large dump: the fields that do not affect placement are more than half of what `kubectl` prints, and most of
//! the time that reading takes.

/// Keys whose values are not read.
const UNREAD_KEYS: [&str; 14] = [
    "addresses",
    "args",
    "command",
    "containerStatuses",
    "env",
    "envFrom",
    "hostIPs",
    "initContainerStatuses",
    "kubectl.kubernetes.io/last-applied-configuration",
    "managedFields",
    "nodeInfo",
    "podIPs",
    "volumeMounts",
    "volumesInUse",
];

/// Texts from this length on are shortened, in bytes.
const PRUNE_BYTES_MIN: usize = 1_000_000;

/// A long text in block style with the lines below such keys left empty, so that all others stay where they are. `None`
/// for a short text. What is left may be no YAML where the text is unusual: then the whole has to be read.
pub fn prune(text: &str) -> Option<String> {
    if text.len() < PRUNE_BYTES_MIN || text.starts_with('{') {
        return None;
    }
    let mut kept = String::with_capacity(text.len() / 2);
    let mut above = None;
    // During a resize the statuses of containers say what they hold.
    let is_resizing = text.contains("PodResize") || text.contains(" resize: ");
    for line in text.split_inclusive('\n') {
        let indent = line.len() - line.trim_start_matches(' ').len();
        let is_item = line[indent..].starts_with("- ");
        // The items of a list may stand below their key, or as far to the left.
        if above.is_some_and(|key| indent > key || indent == key && is_item || line.trim().is_empty()) {
            kept.push('\n');
            continue;
        }
        kept.push_str(line);
        let start = indent + if is_item { 2 } else { 0 };
        let (key, value) = line[start..].split_once(':').unwrap_or_default();
        let is_unread = matches!(value.trim(), "" | "|" | "|-" | ">" | ">-")
            && UNREAD_KEYS.contains(&key)
            && !(is_resizing && key.ends_with("Statuses"));
        above = is_unread.then_some(start);
    }
    Some(kept)
}
