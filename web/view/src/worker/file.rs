//! The encoding in which the background worker sends a parsed file to the page.
//!
//! The page already includes the core's scenario parser, but that accepts at most 10 MB. Explicitly
//! listed tasks, of which a log may have millions, are therefore sent separately from the scenario.

use crate::library::{Imported, OpenError, OpenResult};
use serde::{Deserialize, Serialize};
use switchyard_api::scenario::{Scenario, TaskSpec, from_text};

#[derive(Serialize, Deserialize)]
struct EncodedContents {
    /// The scenario as JSON, without its listed tasks.
    scenario: String,
    /// The listed tasks of each workload source.
    tasks: Vec<Vec<TaskSpec>>,
    /// Notes on the parts of the file that the import left out.
    ignored: Vec<String>,
}

/// Serialises the result of opening a file, to be sent to the page.
pub fn encode(opened: OpenResult) -> String {
    const KEYS_ARE_STRINGS: &str = "the keys of a scenario are texts";
    let parts = opened.map(|Imported { mut scenario, ignored }| {
        let tasks =
            scenario.workload.iter_mut().map(|source| std::mem::take(&mut source.tasks)).collect();
        EncodedContents {
            scenario: serde_json::to_string(&scenario).expect(KEYS_ARE_STRINGS),
            tasks,
            ignored,
        }
    });
    serde_json::to_string(&parts).expect(KEYS_ARE_STRINGS)
}

/// Deserialises an `answer` produced by [`encode`].
///
/// # Errors
/// Returns an error if the worker could not open the file, or if `answer` is malformed.
pub fn decode(answer: &str) -> OpenResult {
    let parts: Result<EncodedContents, OpenError> =
        serde_json::from_str(answer).map_err(|error| error.to_string())?;
    let EncodedContents { scenario, tasks, ignored } = parts?;
    let mut scenario: Scenario = from_text(&scenario)?;
    for (source, tasks) in scenario.workload.iter_mut().zip(tasks) {
        source.tasks = tasks;
    }
    Ok(Imported { scenario, ignored })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library::{self, open};
    use switchyard_api::scenario::TEXT_LIMIT;

    #[test]
    fn encoding_round_trips_every_file_format() {
        let files = [
            ("jobs.csv", "name,arrival,length,cpu,deadline,after\na,0,1.5,0.1,9,\nb,1ms,2,3,,a\n"),
            ("log.swf", "1 0 0 10 1 -1 -1 1 20 -1 1 1 1 1 1 1 -1 -1\n"),
            ("graph.dot", "digraph { a -> b }"),
            (
                "compose.yaml",
                "services: {web: {image: nginx, depends_on: [db]}, db: {image: redis}}",
            ),
            ("shop.yaml", switchyard_api::cluster::EXAMPLE),
        ];
        for (name, text) in files {
            let opened = open(name, text.as_bytes(), None);
            assert!(opened.is_ok(), "{name}: {opened:?}");
            assert_eq!(decode(&encode(opened.clone())), opened, "{name}");
        }
        let refused = open("bad.yaml", b"version: 1\nnodes: 3\n", None);
        assert_eq!(decode(&encode(refused.clone())).unwrap_err(), refused.unwrap_err());
    }

    #[test]
    fn encoding_round_trips_tasks_beyond_the_scenario_size_limit() {
        let text = "{version: 1, context_switch: 1, nodes: [{}], workload: [{tasks: [{work: 1}]}]}";
        let mut scenario = library::parse(text).unwrap();

        let task =
            TaskSpec { name: Some("a".repeat(1_000)), ..scenario.workload[0].tasks[0].clone() };
        scenario.workload[0].tasks = vec![task; TEXT_LIMIT / 1_000];
        let opened = Ok(Imported { scenario, ignored: Vec::new() });
        assert!(decode(&encode(opened.clone())) == opened);
    }
}
