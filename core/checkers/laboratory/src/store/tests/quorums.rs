//! Tests of sloppy quorums, and of the counts of lost and replaced writes.

use super::{marks_containing, operation_results, parse_store, summary_contains};
use switchyard_diagram::Recording;

/// Writes and then reads x, with a sloppy quorum of 3 in a ring of `nodes`, while the nodes with
/// the numbers in `dead` are down.
fn run_sloppy(nodes: u32, write_back: bool, dead: impl IntoIterator<Item = u32>) -> Recording {
    let mut script: Vec<_> =
        dead.into_iter().map(|number| format!("{{at: 0s, crash: n{number}}}")).collect();
    script.push("{at: 100ms, client: A, write: {x: 1}}, {at: 1s, client: B, read: x}".to_owned());
    parse_store(&format!(
        "{{quorum: {{n: 3, r: 3, w: 3, nodes: {nodes}, sloppy: true, write_back: {write_back}}},
          network: {{latency: {{fixed: 5ms}}}}, until: 2s, script: [{}]}}",
        script.join(", ")
    ))
    .run(1)
}

/// Returns the numbers of lost writes and of writes that a concurrent write replaced.
fn lost_and_replaced(quorum: &str, script: &str) -> [u32; 2] {
    let run =
        parse_store(&format!("{{quorum: {{n: 3, r: 2, w: 2, {quorum}}}, network: {{latency: {{fixed: 5ms}}}}, script: [{script}]}}")).run(1);
    ["were lost: ", "write replaced: "].map(|label| {
        let (_, count) = run.facts.iter().find_map(|fact| fact.en.split_once(label)).unwrap();
        count.trim_end_matches('.').parse().unwrap()
    })
}

#[test]
fn a_dead_substitute_is_replaced_by_the_next_node_only() {
    let run = run_sloppy(7, false, [2, 3, 4]);
    assert_eq!(marks_containing(&run, "keeps"), ["n5 keeps x = 1 for n3", "n6 keeps x = 1 for n2"]);
    assert_eq!(operation_results(&run, "write"), ["nil"]);
}

#[test]
fn a_sloppy_quorum_answers_exactly_if_enough_nodes_are_healthy() {
    for write_back in [false, true] {
        for dead_bits in 0..1_u32 << 6 {
            let dead = (1..=6).filter(|number| dead_bits >> (number - 1) & 1 == 1);
            let run = run_sloppy(6, write_back, dead);
            let case = format!("write_back: {write_back}, dead: {dead_bits:06b}");
            if dead_bits.count_ones() <= 3 {
                assert!(!summary_contains(&run, "timed out"), "{case}");
                assert_eq!(operation_results(&run, "read"), ["1"], "{case}");
            } else {
                assert_eq!(operation_results(&run, "write"), ["?"], "{case}");
            }
        }
    }
}

#[test]
fn a_sloppy_quorum_reaches_the_end_of_the_longest_ring_in_time() {
    for write_back in [false, true] {
        let run = run_sloppy(9, write_back, 3..=8);
        assert_eq!(operation_results(&run, "write"), ["nil"], "{write_back}");
        assert_eq!(operation_results(&run, "read"), ["1"], "{write_back}");
    }
}

#[test]
fn a_write_that_its_successor_knew_is_not_concurrent() {
    let first = "{at: 0s, client: A, write: {x: 1}}";
    let second = "{at: 1s, client: B, write: {x: 2}}";
    let read = "{at: 500ms, client: B, read: x}";
    let third = "{at: 2s, client: C, write: {x: 3}}";
    assert_eq!(lost_and_replaced("write_back: true", &format!("{first}, {second}")), [0, 0]);
    assert_eq!(lost_and_replaced("", &format!("{first}, {read}, {second}")), [0, 0]);
    // C knows of neither write, but only the second is left for it to replace.
    assert_eq!(lost_and_replaced("", &format!("{first}, {read}, {second}, {third}")), [0, 1]);
}

#[test]
fn a_write_that_its_successor_did_not_know_is_concurrent() {
    let script = "{at: 0s, client: A, write: {x: 1}}, {at: 1ms, client: B, write: {x: 2}}";
    assert_eq!(lost_and_replaced("", script), [0, 1]);
    assert_eq!(lost_and_replaced("write_back: true", script), [0, 1]);
    assert_eq!(lost_and_replaced("versions: vectors", script), [0, 0]);
}

#[test]
fn a_write_that_reaches_no_node_replaces_nothing() {
    let script = "{at: 0s, client: A, write: {x: 1}}, {at: 1s, isolate: B}, \
        {at: 1s, client: B, write: {x: 2}}";
    assert_eq!(lost_and_replaced("", script), [0, 0]);
}

#[test]
fn a_write_that_is_lost_to_clock_skew_is_counted_once() {
    let script = "{at: 0s, client: A, write: {x: 1}}, {at: 40ms, client: B, write: {x: 2}}";
    assert_eq!(lost_and_replaced("ahead: {A: 100ms}", script), [1, 0]);
}
