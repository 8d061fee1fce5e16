//! Tests that the laboratory (the tools that search runs for failures) accepts and keeps the added
//! keys: the scenario keys that `RunConfig` has but `Scenario` lacks.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use switchyard::lab::LabInput;
use switchyard::link::RunLink;
use switchyard::scenario::RunConfig;

/// A scenario of services that call each other, which uses added keys.
const TIERS: &str = include_str!("../../simulator/session/tests/added-keys.yaml");
/// A condition that needs both a fault and the second of the scenario's service calls, which alone
/// reaches the database.
const BACKLOG: &str = "queue of database >= 3";

fn tiers() -> RunConfig {
    RunConfig::parse(TIERS).unwrap()
}

#[test]
fn the_laboratory_keeps_added_keys_of_files_and_links() {
    for input in [TIERS, &RunLink::from_config(tiers()).encode()] {
        let summary = LabInput::open(input).unwrap().about();
        assert_eq!(RunConfig::parse(&summary.text).unwrap(), tiers());
        assert_eq!(RunLink::decode(&summary.link.unwrap()).unwrap().to_config(), tiers());
    }
}

#[test]
fn a_shrunk_counterexample_keeps_added_keys() {
    // Search 200 seeds for faults that make the condition true.
    let counterexample =
        LabInput::open(TIERS).unwrap().hunt(BACKLOG, 0..200, &mut |_| true).unwrap().unwrap();
    assert!(
        (1..counterexample.steps_before).contains(&counterexample.steps),
        "{}",
        counterexample.text
    );
    let shrunk = RunConfig::parse(&counterexample.text).unwrap();
    // The `additions` are the scenario keys added after the first release.
    assert_eq!(shrunk.additions, tiers().additions);
    assert_eq!(RunLink::decode(&counterexample.link).unwrap().to_config(), shrunk);
}

/// A future is a random continuation of the run from some time; a hit is one in which the condition
/// becomes true.
#[test]
fn futures_are_sampled_with_added_keys() {
    let script = [("script", "[{at: 2s, slow: {node: database, factor: 0.01}}]")];
    let (curve, _) =
        LabInput::open_with(TIERS, &script).unwrap().estimate_probabilities(BACKLOG, 4).unwrap();
    assert_eq!(curve[0].hits, 0);
    assert_eq!(curve.iter().find(|point| point.at == 2_000_000).unwrap().hits, 4);
}

#[test]
fn the_commands_of_the_laboratory_keep_added_keys() {
    let folder = TestFolder::new("added_keys_in_lab");
    folder.write("tiers.yaml", TIERS);
    folder.command("hunt tiers.yaml --seeds 200 -o found.yaml").arg(BACKLOG).output().unwrap();
    let found = RunConfig::parse(&folder.read("found.yaml")).unwrap();
    assert_eq!(found.additions, tiers().additions);
    let args = format!("futures {} --samples 2", RunLink::from_config(found).encode());
    let output = folder.command(&args).arg(BACKLOG).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}
