//! Runs a scenario, rewinds it, and tries another queue discipline on a branch.

use std::error::Error;
use switchyard::clock::Time;
use switchyard::queue::QueuePolicy;
use switchyard::scenario::{Input, RunConfig};
use switchyard::session::Session;

const SCENARIO: &str = "
version: 1
until: 40s
nodes: [{name: cpu}]
workload:
  - tasks: [{work: 6s}, {work: 24s}, {work: 3s}]
";

fn mean_wait_at_end(session: &mut Session) -> f64 {
    session.seek(Time::NEVER);
    // `all` covers the tasks of every class.
    session.view().metrics.all.wait.mean
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut session = Session::from_config(RunConfig::parse(SCENARIO)?)?;
    let original_wait = mean_wait_at_end(&mut session);
    let original_branch = session.branch();
    // A hash of all events so far.
    let original_fingerprint = session.fingerprint();
    assert_eq!(original_wait, 12.0);

    session.seek("2s".parse()?);
    assert_eq!(session.view().tally.completed, 0);

    // An input in the past opens a branch, in which the short task overtakes the long one.
    session.apply_input(Input::SetQueue(QueuePolicy::new("sjf").ok_or("unknown policy")?))?;
    let new_wait = mean_wait_at_end(&mut session);
    println!("mean wait: {original_wait} s with fcfs, {new_wait} s after a switch to sjf");
    assert_eq!(new_wait, 5.0);

    // The original branch is unchanged.
    session.switch_branch(original_branch);
    session.seek(Time::NEVER);
    assert_eq!(session.fingerprint(), original_fingerprint);
    Ok(())
}

#[test]
fn branch_leaves_the_original_run_unchanged() -> Result<(), Box<dyn Error>> {
    main()
}
