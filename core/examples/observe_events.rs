//! Follows the events of a run with a sink, to list when each task starts.

use std::error::Error;
use switchyard::clock::Time;
use switchyard::ids::TaskId;
use switchyard::scenario::RunConfig;
use switchyard::trace::{DecisionCandidate, Event, EventKind, Fingerprint, Sink};
use switchyard::world::World;

const SCENARIO: &str = "
version: 1
nodes: [{name: cpu}]
policies: {queue: sjf}
workload:
  - tasks: [{name: backup, work: 24s}, {name: report, work: 6s}, {name: query, work: 3s}]
";

#[derive(Default)]
struct Starts(Vec<(Time, TaskId)>);

impl Sink for Starts {
    // If the event is a decision, the candidates are the tasks or nodes that the policy compared.
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        if let EventKind::TaskStarted { task, .. } = event.kind {
            self.0.push((event.at, task));
        }
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut world = World::from_config(&RunConfig::parse(SCENARIO)?)?;
    let mut starts = Starts::default();
    // A second sink, which hashes all events.
    let mut fingerprint = Fingerprint::default();
    // A pair of sinks passes each event to both.
    world.run(Time::NEVER, &mut (&mut starts, &mut fingerprint));

    // Events carry IDs, and the world knows the names.
    let lines: Vec<_> =
        starts.0.iter().map(|&(at, task)| format!("{} at {at}", world.task_name(task))).collect();
    println!("{}\nfingerprint {fingerprint}", lines.join("\n"));
    assert_eq!(lines, ["query at 0s", "report at 3s", "backup at 9s"]);
    Ok(())
}

#[test]
fn sink_sees_each_start() -> Result<(), Box<dyn Error>> {
    main()
}
