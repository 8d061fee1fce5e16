//! Aliases of metrics. Each obscure key that files and outputs have (the stored name) has a
//! clearer plain name. Input may use either.

/// The index of the plain name in a pair of spellings.
const PLAIN: usize = 0;
/// The index of the stored name in a pair of spellings.
const RELEASED: usize = 1;

/// The plain and stored spellings of a key's first segment.
const GROUPS: [[&str; 2]; 2] = [["tasks.", "tally."], ["alerts.", "alarms."]];

/// The plain and stored spellings of a key's last segment, each with the prefix of the keys that
/// it applies to.
const ENDINGS: [(&str, [&str; 2]); 13] = [
    ("", ["p99.9", "p999"]),
    ("", ["missed_deadlines", "missed"]),
    ("", ["with_deadline", "due"]),
    ("tally.", ["remapped", "moved"]),
    ("control.", ["leaders_elected", "offices"]),
    ("control.", ["stale_orders", "refused"]),
    ("control.", ["safety_violations", "broken"]),
    ("disks.", ["safety_violations", "broken"]),
    ("clients.", ["time_since_outage", "calm"]),
    ("batch.", ["speculative_copies", "copies"]),
    ("batch.", ["speculative_wins", "copies_won"]),
    ("jobs.", ["reserved", "held"]),
    ("queues.", ["longest_starvation", "starved"]),
];

/// The prefixes of column names in tables that compare runs (races and sweeps), such as
/// `wait_mean`, each with the prefix of the corresponding key.
const COLUMNS: [(&str, &str); 12] = [
    ("turnaround_", "all.turnaround."),
    ("wait_", "all.wait."),
    ("response_", "all.response."),
    ("slowdown_", "all.slowdown."),
    ("failovers", "control.failovers"),
    ("failover_", "control.failover."),
    ("stale_reads", "control.stale_reads"),
    ("probe_latency_", "probe.latency."),
    ("probe_", "probe."),
    ("clients_", "clients."),
    ("detector_", "detector."),
    ("availability_", "availability."),
];

/// Returns the stored key of a metric: `control.offices` for `control.leaders_elected`, and
/// `all.wait.mean` for `wait_mean`. Any other name is returned unchanged.
pub fn canonical_metric_key(name: &str) -> String {
    // A dotted name is not a column, though it may begin with a task class such as `clients_eu`.
    let column_key =
        |(prefix, key): &(&str, &str)| Some(format!("{key}{}", name.strip_prefix(prefix)?));
    let key = if name.contains('.') { None } else { COLUMNS.iter().find_map(column_key) };
    rename_ending(&rename_group(key.as_deref().unwrap_or(name), PLAIN, RELEASED), PLAIN, RELEASED)
}

/// Returns the display name of a stored key. This reverses [`canonical_metric_key`], except that
/// it never returns a column name such as `wait_mean`.
pub fn metric_display_name(key: &str) -> String {
    rename_group(&rename_ending(key, RELEASED, PLAIN), RELEASED, PLAIN)
}

fn rename_group(name: &str, from: usize, to: usize) -> String {
    let renamed =
        GROUPS.iter().find_map(|pair| Some(pair[to].to_owned() + name.strip_prefix(pair[from])?));
    renamed.unwrap_or_else(|| name.to_owned())
}

fn rename_ending(name: &str, from: usize, to: usize) -> String {
    let renamed = ENDINGS.iter().find_map(|(group, pair)| {
        let prefix = name.strip_suffix(pair[from])?;
        (prefix.starts_with(group) && (prefix.is_empty() || prefix.ends_with('.')))
            .then(|| prefix.to_owned() + pair[to])
    });
    renamed.unwrap_or_else(|| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn race_column_maps_to_its_metric_key() {
        let keys = ["wait_mean", "clients_goodput", "clients_eu.late", "cost_used"]
            .map(canonical_metric_key);
        assert_eq!(keys, ["all.wait.mean", "clients.goodput", "clients_eu.late", "cost_used"]);
    }

    #[test]
    fn plain_and_released_names_round_trip() {
        for (plain, key) in [
            ("control.leaders_elected", "control.offices"),
            ("tasks.remapped", "tally.moved"),
            ("alerts.Down.fired", "alarms.Down.fired"),
            ("jobs.held.reserved", "jobs.held.held"),
            ("missed_deadlines", "missed"),
            ("data.moved", "data.moved"),
            ("healing.withheld", "healing.withheld"),
        ] {
            assert_eq!(
                [canonical_metric_key(plain), canonical_metric_key(key), metric_display_name(key)],
                [key, key, plain]
            );
        }
    }
}
