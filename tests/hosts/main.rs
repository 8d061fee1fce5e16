//! Determinism across hosts: each test here runs natively and in the browser.
//!
//! Equal trace fingerprints show that the core's other tests would give the same results in wasm;
//! `cargo xtask test --all` runs them there. Fingerprints do not cover parsing, which is tested
//! separately because in wasm `usize` has 32 bits, the stack is small, and memory ends at 4 GB.

mod limits;
mod parsing;
mod scripts;

use std::fmt::Write as _;
use switchyard::builtin::SCENARIOS;
use switchyard::clock::Time;
use switchyard::policy::Family as _;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard::trace::{Discard, Fingerprint};
use switchyard::world::World;
use switchyard_api::consensus::{Consensus, profile};
use wasm_bindgen_test::wasm_bindgen_test;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);

#[wasm_bindgen_test(unsupported = test)]
fn random_stream_has_the_same_bits_on_every_host() {
    let mut rng = Rng::stream(1, "arrivals");
    assert_eq!([rng.next_u64(), rng.next_u64()], [0x6906_a3ab_d9ba_c918, 0x3333_aa27_57be_1db7]);
}

/// Both hosts compare with one file, written natively with
/// `BLESS=1 cargo test -p switchyard-tests --test hosts`.
#[wasm_bindgen_test(unsupported = test)]
fn every_built_in_scenario_leaves_the_same_trace() {
    let mut actual = String::new();
    // A protocol's profile lists its mistakes: injectable bugs, each with an example scenario.
    let protocol_bugs = Consensus::TABLE
        .iter()
        .filter_map(|entry| profile(entry.key))
        .flat_map(|profile| profile.mistakes);
    for (key, text) in
        SCENARIOS.iter().copied().chain(protocol_bugs.map(|bug| (bug.key, bug.example)))
    {
        let scenario = Scenario::parse(text).expect("built-in scenarios read");
        let mut world = World::new(&scenario).expect("built-in scenarios are sound");
        let mut fingerprint = Fingerprint::default();
        let mut whole_events = Fingerprint::default();
        // A fingerprint alone hashes each event from its parts, but beside a sink it hashes it
        // whole.
        world.clone().run(Time::NEVER, &mut whole_events.wrap_sink(&mut Discard));
        world.run(Time::NEVER, &mut fingerprint);
        assert_eq!(fingerprint, whole_events, "{key}");

        let events = world.next_seq().0;
        writeln!(actual, "{key} {fingerprint} of {events} events")
            .expect("a string takes anything");
    }
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("BLESS").is_some() {
        let golden = concat!(env!("CARGO_MANIFEST_DIR"), "/golden/fingerprints.txt");
        std::fs::write(golden, &actual).expect("the golden file can be written");
        return;
    }
    assert_eq!(actual, include_str!("../golden/fingerprints.txt"));
}
