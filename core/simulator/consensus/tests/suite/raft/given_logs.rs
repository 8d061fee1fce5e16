//! Tests the check for impossible logs against the logs of random runs.

use crate::raft::chaos::Chaos;
use switchyard_consensus::raft::Rules;
use switchyard_consensus::raft::given_logs::{self, GivenLog};

/// Returns the logs on all disks, at many times of one run.
fn logs_of_run(seed: u64, rules: Rules) -> Vec<GivenLog> {
    let mut chaos = Chaos::new(seed, rules);
    let mut logs = Vec::new();
    for _ in 0..50 {
        let outcome = (0..20).try_for_each(|_| chaos.step());
        for id in chaos.cluster.ids() {
            let disk = chaos.cluster.disk(id);
            let base = disk.log.base_index();
            let mut log =
                GivenLog::new(&id.to_string(), disk.log.iter().map(|entry| entry.term).collect());
            log.previous = (base, disk.log.term_at(base).unwrap());
            log.current_term = Some(disk.current_term);
            logs.push(log);
        }
        if outcome.is_err() {
            break;
        }
    }
    logs
}

#[test]
fn logs_of_random_runs_are_never_called_impossible() {
    for seed in 0..500 {
        let verdict = given_logs::check(&logs_of_run(seed, Rules::ALL));
        assert!(verdict.is_ok(), "seed {seed}: {verdict:?}");
    }
}

#[test]
fn runs_without_the_consistency_check_produce_impossible_logs() {
    let rules = Rules { consistency_check: false, ..Rules::ALL };
    assert!((0..500).any(|seed| given_logs::check(&logs_of_run(seed, rules)).is_err()));
}
