//! The end of a stall, when other faults have struck the worker meanwhile.

use crate::measurements::assert_variants;

/// The worker is frozen again from 4 s to 24 s, so the task ends at 25 s.
#[test]
fn a_stall_that_is_over_does_not_end_a_later_pause() {
    let scenario = "until: 40s
nodes: [{}]
workload: [{tasks: [{arrival: 5s, work: 1s}]}]
script: [{at: 1s, stall: {node: w1, for: 9s}}, VARIANT]";
    let steps = [
        "{at: 2s, crash: w1}, {at: 3s, restart: w1}, {at: 4s, stall: {node: w1, for: 20s}}",
        "{at: 3s, resume: w1}, {at: 4s, pause: w1}, {at: 24s, resume: w1}",
    ];
    assert_variants(scenario, &steps, "all.turnaround.max", 20.0);
}
