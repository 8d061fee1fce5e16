//! Aliases of metrics: a plain name for each released key that is obscure. Input may use either.

/// The places of the two spellings in a pair.
const PLAIN: usize = 0;
const RELEASED: usize = 1;

/// First segments.
const GROUPS: [[&str; 2]; 2] = [["tasks.", "tally."], ["alerts.", "alarms."]];

/// Last segments, each with the start of the keys in which it is renamed.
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

/// The starts of the columns of races and sweeps, such as `wait_mean`, each with the start of its key.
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

/// The released key of a metric: `control.offices` for `control.leaders_elected`, and `all.wait.mean` for `wait_mean`. Any other
/// name is returned as it is.
pub fn released_name(name: &str) -> String {
    // A name with a dot may begin with a class, such as `clients_eu`.
    let of_column = |(start, key): &(&str, &str)| Some(format!("{key}{}", name.strip_prefix(start)?));
    let key = COLUMNS.iter().filter(|_| !name.contains('.')).find_map(of_column);
    rename_ending(&rename_group(key.as_deref().unwrap_or(name), PLAIN, RELEASED), PLAIN, RELEASED)
}

/// The name under which a released key is shown: the inverse of [`released_name`].
pub fn plain_name(key: &str) -> String {
    rename_group(&rename_ending(key, RELEASED, PLAIN), RELEASED, PLAIN)
}

fn rename_group(name: &str, from: usize, to: usize) -> String {
    let renamed = GROUPS.iter().find_map(|pair| Some(pair[to].to_owned() + name.strip_prefix(pair[from])?));
    renamed.unwrap_or_else(|| name.to_owned())
}

fn rename_ending(name: &str, from: usize, to: usize) -> String {
    let renamed = ENDINGS.iter().find_map(|(group, pair)| {
        let start = name.strip_suffix(pair[from])?;
        (start.starts_with(group) && (start.is_empty() || start.ends_with('.'))).then(|| start.to_owned() + pair[to])
    });
    renamed.unwrap_or_else(|| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_column_of_a_race_leads_to_its_key() {
        let keys = ["wait_mean", "clients_goodput", "clients_eu.late", "cost_used"].map(released_name);
        assert_eq!(keys, ["all.wait.mean", "clients.goodput", "clients_eu.late", "cost_used"]);
    }

    #[test]
    fn both_spellings_lead_to_each_other() {
        for (plain, key) in [
            ("control.leaders_elected", "control.offices"),
            ("tasks.remapped", "tally.moved"),
            ("alerts.Down.fired", "alarms.Down.fired"),
            ("jobs.held.reserved", "jobs.held.held"),
            ("missed_deadlines", "missed"),
            ("data.moved", "data.moved"),
            ("healing.withheld", "healing.withheld"),
        ] {
            assert_eq!([released_name(plain), released_name(key), plain_name(key)], [key, key, plain]);
        }
    }
}
