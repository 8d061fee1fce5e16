//! Prunes large cluster dumps. Fields that do not affect placement make up more than half of
//! `kubectl` output, and most of the parsing time.

/// Keys whose values are not needed. The container statuses are an exception while a pod is being
/// resized.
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

/// The minimum size of a text that is pruned, in bytes.
const PRUNE_BYTES_MIN: usize = 1_000_000;

/// Blanks the lines below `UNREAD_KEYS` in block-style YAML, preserving line numbers. Returns
/// `None` for a short text or JSON. Unusual input may yield invalid YAML, in which case the caller
/// must parse the full text.
pub fn prune(text: &str) -> Option<String> {
    if text.len() < PRUNE_BYTES_MIN || text.starts_with('{') {
        return None;
    }
    let mut pruned = String::with_capacity(text.len() / 2);
    let mut skipped_key_indent = None;
    // During a resize, the container statuses hold the actual resources, so they are needed.
    let is_resizing = text.contains("PodResize") || text.contains(" resize: ");
    for line in text.split_inclusive('\n') {
        let indent = line.len() - line.trim_start_matches(' ').len();
        let is_item = line[indent..].starts_with("- ");
        // List items may be indented further than their key, or equally.
        if skipped_key_indent.is_some_and(|key_indent| {
            indent > key_indent || indent == key_indent && is_item || line.trim().is_empty()
        }) {
            pruned.push('\n');
            continue;
        }
        pruned.push_str(line);
        let start = indent + if is_item { "- ".len() } else { 0 };
        let (key, value) = line[start..].split_once(':').unwrap_or_default();
        let is_unread = matches!(value.trim(), "" | "|" | "|-" | ">" | ">-")
            && UNREAD_KEYS.contains(&key)
            && !(is_resizing && key.ends_with("Statuses"));
        skipped_key_indent = is_unread.then_some(start);
    }
    Some(pruned)
}
