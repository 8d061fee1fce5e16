//! Decides from a file's first lines whether the playground (the scheduler simulator's page) or the
//! laboratory (the page for histories, traces and protocol experiments) should open it, since
//! neither has the other's parsers.
//!
//! A file that matches no rule stays on the page where it was dropped, which reports any error.

use crate::SiteSection;

/// The top-level keys of experiments.
const EXPERIMENT_KEYS: [&str; 4] = ["store", "schedule", "model", "threat"];
/// The top-level keys of scenarios, which both programs read.
const SCENARIO_KEYS: [&str; 3] = ["nodes", "workload", "control"];
/// The top-level keys of Kubernetes objects and of Compose files.
const DEPLOYMENT_KEYS: [&str; 2] = ["apiVersion", "services"];
/// Markers, without whitespace, of the files that Jepsen, Elle, porcupine, ShiViz, OpenTelemetry,
/// Jaeger and `switchyard test` write.
const RECORDING_MARKERS: [&str; 6] = [
    "{\"switchyard_recording\":",
    ":invoke",
    "\"type\":\"invoke\"",
    "(?<clock>",
    "\"resourceSpans\":",
    "\"traceID\":",
];
/// Markers, without whitespace, of the output of `kubectl -o json` and WfCommons.
const WORKLOAD_MARKERS: [&str; 2] = ["\"apiVersion\":", "\"workflow\":"];

impl SiteSection {
    /// Returns the application that reads a file with this `name` and these first bytes, or `None`
    /// if both do or the format is unknown.
    pub fn for_file(name: &str, head: &[u8]) -> Option<Self> {
        // The first signature is that of gzip.
        if head.starts_with(b"\x1f\x8b") || head.starts_with(b"SQLite format 3") {
            return Some(Self::Playground);
        }

        // Dropping NUL and non-ASCII bytes removes a byte order mark and makes UTF-16 read like
        // ASCII.
        let text: String = head
            .iter()
            .filter(|byte| (1..128).contains(*byte))
            .map(|byte| char::from(*byte))
            .collect();

        let lines =
            || text.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#'));
        let has_key = |keys: &[&str]| {
            lines().any(|line| line.split_once(':').is_some_and(|(key, _)| keys.contains(&key)))
        };
        let compact: String = lines().flat_map(str::split_whitespace).collect();
        let has_marker = |markers: &[&str]| markers.iter().any(|marker| compact.contains(marker));
        let first = lines().next()?.to_ascii_lowercase();

        if has_key(&EXPERIMENT_KEYS) {
            Some(Self::Laboratory)
        } else if has_key(&SCENARIO_KEYS) || has_marker(&["\"nodes\":["]) {
            None
        } else if has_key(&DEPLOYMENT_KEYS)
            || has_marker(&WORKLOAD_MARKERS)
            || has_marker(&["digraph"]) && has_marker(&["->"])
            || name.to_ascii_lowercase().ends_with(".swf")
        {
            Some(Self::Playground)
        } else if has_marker(&RECORDING_MARKERS) || lines().take(4).any(has_vector_clock) {
            Some(Self::Laboratory)
        } else {
            section_for_table(&first)
        }
    }
}

/// Returns whether `line` has ShiViz's form `host {"host":1}`.
fn has_vector_clock(line: &str) -> bool {
    line.split_once(" {").is_some_and(|(host, clock)| clock.contains(&format!("\"{host}\":")))
}

/// Returns the application for a table with this header row.
fn section_for_table(header: &str) -> Option<SiteSection> {
    let has_column = |names: &[&str]| {
        header.split([',', ';', '\t']).any(|cell| names.contains(&cell.trim_matches([' ', '"'])))
    };
    if has_column(&["client", "process", "thread", "session"])
        && has_column(&["operation", "op", "f", "action"])
    {
        return Some(SiteSection::Laboratory);
    }
    has_column(&["arrival", "burst", "work"]).then_some(SiteSection::Playground)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn section_for_text(text: &str) -> Option<SiteSection> {
        SiteSection::for_file("file", text.as_bytes())
    }

    #[test]
    fn histories_traces_and_experiments_go_to_the_laboratory() {
        for text in [
            "{:type :invoke, :f :read, :value nil, :process 0}",
            "INFO  jepsen.util - 0\t:invoke\t:read\tnil",
            "[\n  {\n    \"type\": \"invoke\",",
            "\u{feff}Client;Operation;Key;Value;Called;Answered\r\n",
            "sent a vote\nn1 {\"n1\":1}\n",
            "{\"resourceSpans\": []}",
            "# a lock\nversion: 1\nstore: {}",
        ] {
            assert_eq!(section_for_text(text), Some(SiteSection::Laboratory), "{text}");
        }
    }

    #[test]
    fn clusters_workloads_and_databases_go_to_the_playground() {
        for text in [
            "apiVersion: v1\nitems:\n- command: [\":invoke\"]",
            "{\n  \"apiVersion\": \"v1\",",
            "services:\n  web: {}",
            "strict digraph { a -> b }",
            "process,arrival,burst\nP1,0,8",
            "SQLite format 3\0",
        ] {
            assert_eq!(section_for_text(text), Some(SiteSection::Playground), "{text}");
        }
        assert_eq!(SiteSection::for_file("jobs.SWF", b"1 0 0 10 1"), Some(SiteSection::Playground));
    }

    #[test]
    fn scenarios_and_unknown_files_are_not_handed_over() {
        for text in [
            "version: 1\nsummary: the :invoke of a digraph\nnodes: []\nservices: []",
            "{\"nodes\": [",
            "",
            "a,b",
        ] {
            assert_eq!(section_for_text(text), None, "{text}");
        }
    }
}
