//! A file that the worker has read, on its way to the page.
//!
//! The page has the core's reader of scenarios anyway, but that one is for texts of up to 10 MB. So listed tasks, of which a log
//! has millions, travel beside the scenario.

use crate::library::{Contents, OpenError, OpenResult};
use serde::{Deserialize, Serialize};
use switchyard::scenario::{Additions, RunConfig, Scenario, TaskSpec, from_text};

#[derive(Serialize, Deserialize)]
struct Parts {
    /// In JSON, without its listed tasks.
    scenario: String,
    /// Those of each source.
    tasks: Vec<Vec<TaskSpec>>,
    additions: Additions,
    ignored: Vec<String>,
}

/// The worker's answer.
pub fn encode(opened: OpenResult) -> String {
    const KEYS_ARE_STRINGS: &str = "the keys of a scenario are texts";
    let parts = opened.map(|Contents { config: RunConfig { mut scenario, additions, .. }, ignored }| {
        let tasks = scenario.workload.iter_mut().map(|source| std::mem::take(&mut source.tasks)).collect();
        Parts { scenario: serde_json::to_string(&scenario).expect(KEYS_ARE_STRINGS), tasks, additions, ignored }
    });
    serde_json::to_string(&parts).expect(KEYS_ARE_STRINGS)
}

/// What the worker has read.
///
/// # Errors
/// Its refusal, or what is wrong with the answer.
pub fn decode(answer: &str) -> OpenResult {
    let parts: Result<Parts, OpenError> = serde_json::from_str(answer).map_err(|error| error.to_string())?;
    let Parts { scenario, tasks, additions, ignored } = parts?;
    let mut scenario: Scenario = from_text(&scenario)?;
    scenario.workload.iter_mut().zip(tasks).for_each(|(source, tasks)| source.tasks = tasks);
    Ok(Contents { config: RunConfig::new(scenario, additions), ignored })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library::{self, open};
    use switchyard::scenario::TEXT_LIMIT;

    #[test]
    fn a_file_of_each_format_arrives_as_it_was_read() {
        let files = [
            ("jobs.csv", "name,arrival,length,cpu,deadline,after\na,0,1.5,0.1,9,\nb,1ms,2,3,,a\n"),
            ("log.swf", "1 0 0 10 1 -1 -1 1 20 -1 1 1 1 1 1 1 -1 -1\n"),
            ("graph.dot", "digraph { a -> b }"),
            ("compose.yaml", "services: {web: {image: nginx, depends_on: [db]}, db: {image: redis}}"),
            ("shop.yaml", switchyard::cluster::EXAMPLE),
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
    fn more_tasks_arrive_than_a_scenario_file_holds() {
        let text = "{version: 1, context_switch: 1, nodes: [{}], workload: [{tasks: [{work: 1}]}]}";
        let mut config = library::parse(text).unwrap();
        let scenario = &mut config.scenario;
        let task = TaskSpec { name: Some("a".repeat(1_000)), ..scenario.workload[0].tasks[0].clone() };
        scenario.workload[0].tasks = vec![task; TEXT_LIMIT / 1_000];
        let opened = Ok(Contents { config, ignored: Vec::new() });
        assert!(decode(&encode(opened.clone())) == opened);
    }
}
