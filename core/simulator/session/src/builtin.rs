//! The built-in scenarios.

// The built-in scenario that demonstrates each policy.
pub mod shown;

use switchyard_base::program;
use switchyard_scenario::Scenario;

/// Defines the tables from scenario keys, which are the stems of the YAML file names.
macro_rules! table {
    ($($key:literal,)+) => {
        /// The key and YAML source of every built-in scenario, in the order of the web page's
        /// scenario chooser.
        pub const SCENARIOS: &[(&str, &str)] = &[
            $(($key, switchyard_base::static_text!("scenarios/", $key, ".yaml")),)+
        ];

        /// The key and title of every built-in scenario, in the order of [`SCENARIOS`]. The
        /// titles are extracted at compile time, so code that only shows titles does not link in
        /// the YAML sources.
        pub const TITLES: &[(&str, &str)] = &[$(($key, {
            const TEXT: &str = switchyard_base::static_text!("scenarios/", $key, ".yaml");
            const BYTES: [u8; title(TEXT).len()] = to_array(title(TEXT));
            match str::from_utf8(&BYTES) {
                Ok(title) => title,
                Err(_) => panic!("a title is a whole line"),
            }
        })),+];
    };
}

table! {
    "playground",
    "raft-sandbox",
    "three-nodes-fcfs",
    "three-nodes-round-robin",
    "dispatcher",
    "random-cluster",
    "convoy-fcfs",
    "convoy-sjf",
    "shortest-remaining-time",
    "round-robin-quantum",
    "starvation",
    "aging",
    "highest-response-ratio",
    "multilevel-feedback",
    "interactive",
    "gaming",
    "feedback",
    "lottery",
    "stride",
    "completely-fair",
    "processor-sharing",
    "rate-monotonic",
    "earliest-deadline-first",
    "domino-effect",
    "least-laxity",
    "weighted-jobs",
    "longest-first",
    "easy-backfilling",
    "conservative-backfilling",
    "noisy-neighbour",
    "shares-of-processors",
    "dominant-resource",
    "true-lengths",
    "wrong-estimates",
    "exaggeration",
    "past-and-present",
    "nine-in-ten",
    "bandit",
    "single-queue",
    "one-queue-for-sixteen",
    "sixteen-queues",
    "sixteen-in-turn",
    "two-choices",
    "fast-and-slow-round-robin",
    "fast-and-slow-greedy",
    "three-regions",
    "by-distance",
    "region-shares",
    "region-failover",
    "uneven-random",
    "uneven-weighted-random",
    "uneven-least-request",
    "turns-in-runs",
    "turns-spread",
    "long-and-short",
    "gray-failure",
    "sessions-modulo",
    "sessions-ketama",
    "sessions-ring",
    "sessions-maglev",
    "sessions-jump",
    "few-keys",
    "hot-key",
    "packing-first-fit",
    "packing-next-fit",
    "packing-best-fit",
    "packing-worst-fit",
    "packing-kube",
    "packing-vector",
    "prices",
    "widths-generalized-assignment",
    "widths-linear-relaxation",
    "kube-funnel",
    "bags-balancer",
    "bags-min-min",
    "bags-max-min",
    "bags-sufferage",
    "bags-assignment",
    "knapsack",
    "graph-first-fit",
    "graph-heft",
    "graph-cpop",
    "crash-and-recovery",
    "slow-node",
    "bursts",
    "day-and-night",
    "start-order",
    "crash-loop",
    "rolling-update",
    "drain-blocked",
    "first-election",
    "split-vote",
    "leader-crash",
    "stale-leader",
    "partition",
    "disruptive-rejoiner",
    "pre-vote",
    "log-repair",
    "figure-8",
    "lying-disk",
    "corrupt-disk",
    "corrupt-result",
    "snapshot",
    "growing",
    "transfer",
    "chained",
    "chained-stable",
    "reads-stale",
    "reads-index",
    "reads-lease",
    "protocols-crash",
    "protocols-minority",
    "protocols-slow-disk",
    "protocols-order",
    "protocols-slow-clock",
    "paxos-lock",
    "paxos-duel",
    "retry-storm",
    "metastable",
    "closed-loop",
    "retry-layers",
    "deadlines",
    "backoff",
    "full-jitter",
    "equal-jitter",
    "decorrelated-jitter",
    "hedging",
    "retry-budget",
    "retry-throttling",
    "retries-in-flight",
    "circuit-breaker",
    "short-queue",
    "newest-first",
    "breaker-or-outage",
    "bulkhead",
    "limit-aimd",
    "limit-gradient",
    "backpressure",
    "token-bucket",
    "leaky-bucket",
    "cell-rate",
    "early-detection",
    "controlled-delay",
    "shed-by-priority",
    "detect-timeout",
    "detect-phi",
    "detect-chen",
    "detect-swim",
    "detect-gossip",
    "alarms",
    "restart-storm",
    "poison-task",
    "replace-node",
    "migration",
    "grey-node",
    "half-ejected",
    "flaky-node",
    "predicted-failure",
    "canary",
    "cold-standby",
    "shared-spares",
    "common-cause",
    "three-zones",
    "autoscaler-oscillates",
    "autoscaler-settles",
    "scale-up-stampede",
    "predictive-scaling",
    "node-pools",
    "spot-and-consolidation",
    "shard-join",
    "shard-crash",
    "mapreduce",
    "gang-deadlock",
    "gang-backfill",
    "team-queues",
    "share-taken-back",
    "live-cluster",
    "cache-stampede",
    "cache-flush",
    "connection-pool",
    "consumer-backlog",
    "calls-without-leader",
    "scheduling-sandbox",
}

/// Lists scenarios by their keys.
macro_rules! sources {
    ($($key:literal,)+) => {
        &[$(($key, switchyard_base::static_text!("scenarios/", $key, ".yaml"))),+]
    };
}

/// The scenarios about Raft that the site's small program can run.
const SMALL_SCENARIOS: &[(&str, &str)] = sources![
    "raft-sandbox",
    "first-election",
    "split-vote",
    "leader-crash",
    "partition",
    "stale-leader",
    "log-repair",
    "figure-8",
    "snapshot",
    "pre-vote",
    "disruptive-rejoiner",
    "transfer",
    "growing",
    "reads-index",
    "reads-lease",
    "reads-stale",
    "lying-disk",
    "corrupt-disk",
    "chained",
    "chained-stable",
    "live-cluster",
];

/// Returns the part of [`SCENARIOS`] that this program has.
pub fn scenarios() -> &'static [(&'static str, &'static str)] {
    if program::is_small() { SMALL_SCENARIOS } else { SCENARIOS }
}

/// Returns the value of `title:` in a scenario's YAML source, without quotes.
const fn title(text: &str) -> &[u8] {
    let mut rest = text.as_bytes();
    while let [_, next @ ..] = rest {
        if let [b't', b'i', b't', b'l', b'e', b':', b' ', title @ ..] = rest {
            let mut end = 0;
            while end < title.len() && title[end] != b'\n' {
                end += 1;
            }
            return match title.split_at(end).0 {
                [b'"', inner @ .., b'"'] | [b'\'', inner @ .., b'\''] => inner,
                unquoted => unquoted,
            };
        }
        rest = next;
    }
    panic!("every built-in scenario has a title")
}

/// Copies `bytes` into an array, so that the result does not refer to the surrounding text.
const fn to_array<const N: usize>(bytes: &[u8]) -> [u8; N] {
    let mut copy = [0; N];
    copy.copy_from_slice(bytes);
    copy
}

/// Returns the built-in scenario named `key`.
pub fn scenario(key: &str) -> Option<Scenario> {
    let (_, text) = scenarios().iter().find(|(entry_key, _)| *entry_key == key)?;
    Some(Scenario::parse(text).expect("a test reads every built-in scenario"))
}

/// Returns the first built-in scenario, `playground`.
pub fn default_scenario() -> Scenario {
    let (key, _) = TITLES[0];
    scenario(key).expect("the scenario is built in")
}

/// Returns the key of the built-in scenario that equals `scenario`, if there is one.
pub fn key_of(scenario: &Scenario) -> Option<&'static str> {
    find(&scenario.title, &|builtin| builtin == scenario)
}

/// Returns the key of the built-in scenario that has the same title as `scenario` and runs
/// identically. Unlike [`key_of`], this accepts a copy with another summary.
pub fn origin_of(scenario: &Scenario) -> Option<&'static str> {
    let title = scenario.title.as_str();
    find(title, &|builtin| builtin.title == title && builtin.eq_ignoring_description(scenario))
}

/// Returns the key of the first built-in scenario that contains `title` and satisfies `is_match`.
pub(crate) fn find(title: &str, is_match: &dyn Fn(&Scenario) -> bool) -> Option<&'static str> {
    let contains_title = |text: &str| !title.is_empty() && text.contains(title);
    let parses_to_match =
        |text: &str| Scenario::parse(text).is_ok_and(|builtin| is_match(&builtin));
    scenarios()
        .iter()
        .find(|(_, text)| contains_title(text) && parses_to_match(text))
        .map(|(key, _)| *key)
}

#[cfg(test)]
mod tests {
    use super::TITLES;

    #[test]
    fn every_title_identifies_its_scenario() {
        for entry @ (_, title) in TITLES {
            assert_eq!(TITLES.iter().find(|(_, other)| other == title), Some(entry));
        }
    }
}
