//! Tests that a healthy system finishes its work, and that a run with unfinished work reports the
//! cause.

mod causes;
mod finishing;

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_session::export::{Report, summary};
use switchyard_trace::trace::{Fingerprint, Sink};
use switchyard_world::world::World;

fn parse(text: &str) -> Scenario {
    Scenario::parse(&format!("version: 1\n{text}"))
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn run_with_sink(text: &str, sink: &mut impl Sink) -> World {
    let mut world = World::new(&parse(text)).unwrap();
    world.run(Time::NEVER, sink);
    world
}

fn run(text: &str) -> World {
    run_with_sink(text, &mut ())
}

fn summary_text(text: &str) -> String {
    let scenario = parse(text);
    let world = run(text);
    let view = world.view();
    // The fingerprint (a hash of the run's events) does not matter here.
    let report = Report::new(&scenario, &view, &world, Fingerprint::default());
    summary::text(&scenario, &view, &report, &world.progress(), &[])
}
