use switchyard::{clock::Time, scenario::RunConfig, trace::Fingerprint, world::World};

const SCENARIO: &str = "
version: 1
nodes: [{name: cpu}]
workload:
  - tasks: [{work: 24s}, {work: 3s}, {work: 3s}]
";

fn mean_wait(queue: &str) -> Result<f64, Box<dyn std::error::Error>> {
    let config = RunConfig::parse(SCENARIO)?.into_overridden(&[("policies.queue", queue)])?;
    let mut world = World::from_config(&config)?;
    world.run(Time::NEVER, &mut Fingerprint::default());
    Ok(world.metrics().all.wait.mean)
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    assert_eq!(mean_wait("fcfs")?, 17.0);
    assert_eq!(mean_wait("sjf")?, 3.0);
    Ok(())
}
