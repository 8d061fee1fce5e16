//! Scenarios, share links and other formats are read alike on every host, native or WebAssembly.

use switchyard::builtin::SCENARIOS;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard_api::{import, link};
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test(unsupported = test)]
fn every_built_in_scenario_reads_back_from_its_text() {
    for (key, text) in SCENARIOS {
        let scenario = Scenario::parse(text).expect("built-in scenarios read");
        assert!(
            Scenario::parse(&scenario.to_yaml()).is_ok_and(|reparsed| reparsed == scenario),
            "{key}"
        );
    }
}

#[wasm_bindgen_test(unsupported = test)]
fn a_link_keeps_numbers_of_more_than_32_bits() {
    let scenario = Scenario::parse("version: 1\nseed: 18446744073709551615\nnodes: [{}]")
        .expect("it is sound");
    let at = Time(1 << 40);
    // The fingerprint is the hash of a run's events.
    let fingerprint = Some(u64::MAX);
    let decoded = link::RunLink::decode(&link::encode(&scenario, &[], at, fingerprint))
        .expect("it was written here");
    assert_eq!(decoded.scenario.seed, u64::MAX);
    assert_eq!(decoded.at, at);
    assert_eq!(decoded.fingerprint, fingerprint);
}

#[wasm_bindgen_test(unsupported = test)]
fn a_file_of_each_format_opens() {
    // Pairs each name with the bytes of that sample file from an earlier release.
    macro_rules! released {
        ($($name:literal),+) => { [$(($name, &include_bytes!(concat!("../released/", $name))[..])),+] };
    }
    let files = released![
        "1/imports/compose.yaml",
        "1/imports/deployment.yaml",
        "1/imports/flow.json",
        "1/imports/graph.dot",
        "1/imports/night.swf",
        "1/imports/tasks.csv",
        "1/scenarios/02-ci-runners.json",
        "2/imports/night.swf.gz"
    ];
    for (name, bytes) in files {
        let scenario =
            import::open(name, bytes).unwrap_or_else(|error| panic!("{name}: {error}")).scenario;
        assert!(!scenario.workload.is_empty() || !scenario.services.is_empty(), "{name}");
    }
}

#[wasm_bindgen_test(unsupported = test)]
fn an_error_has_its_line_column_and_path() {
    let error = Scenario::parse("version: 1\nnodes: [{cpu: .nan}]")
        .expect_err("NaN is no count of processors");
    assert_eq!(
        error.to_string(),
        "line 2, column 15, nodes.0.cpu: NaN where a finite number was expected"
    );
}
