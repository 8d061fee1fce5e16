//! Runs one search with either `stateright` or our model checker. The programs in `bin/` measure
//! the search.

mod borrowed;

use borrowed::Borrowed;
use stateright::Checker;
use std::hash::Hash;
use switchyard_explore::paxos::Paxos;
use switchyard_explore::two_phase_commit::TwoPhaseCommit;
use switchyard_explore::{Model, SearchLimits, explore};

/// The compared setups: `stateright` on its example model, our checker on our model, and our
/// checker on the `stateright` model.
pub const CHECKERS: [&str; 3] = ["stateright", "ours", "ours-on-theirs"];

/// Visits all states and returns their number. `case` is a model and its size, such as `commit-7`
/// or `paxos-2`.
pub fn search(checker: &str, case: &str, threads: usize) -> u64 {
    let (model, size) = case.split_once('-').expect("a case such as commit-7");
    let size = size.parse().expect("a size");
    match (checker, model) {
        ("ours", "commit") => run_our_checker(
            &TwoPhaseCommit { managers: size, ..TwoPhaseCommit::default() },
            threads,
        ),
        ("ours", "paxos") => run_our_checker(&Paxos { clients: size, ..Paxos::default() }, threads),
        (_, "commit") => commit::search(checker, size.into(), threads),
        (_, "paxos") => paxos::search(checker, size.into(), threads),
        _ => panic!("expected the model commit or paxos"),
    }
}

fn run_our_checker(model: &impl Model, threads: usize) -> u64 {
    let report =
        explore(model, &SearchLimits { depth: None, states: u64::MAX, threads }, &mut |_| true);
    assert!(report.findings.iter().all(|finding| finding.holds(report.complete) == Some(true)));
    report.states
}

fn check_stateright_model<M>(checker: &str, model: M, threads: usize) -> u64
where
    M: stateright::Model + Send + Sync + 'static,
    M::State: Clone + Hash + PartialEq + Send + Sync + std::fmt::Debug,
    M::Action: Clone + PartialEq + Send + Sync + std::fmt::Debug,
{
    if checker != "stateright" {
        // `Borrowed` adapts a `stateright` model to our `Model` trait.
        return run_our_checker(&Borrowed::new(model), threads);
    }
    let done = model.checker().threads(threads).spawn_bfs().join();
    done.assert_properties();
    done.unique_state_count() as u64
}

#[allow(unused)]
mod commit {
    include!(concat!(env!("OUT_DIR"), "/2pc.rs"));

    /// Searches two-phase commit with `managers` resource managers (`rms`).
    pub fn search(checker: &str, managers: usize, threads: usize) -> u64 {
        super::check_stateright_model(checker, TwoPhaseSys { rms: 0..managers }, threads)
    }
}

#[allow(unused, clippy::collapsible_if)] // stateright's example is of an edition without let chains
mod paxos {
    include!(concat!(env!("OUT_DIR"), "/paxos.rs"));

    pub fn search(checker: &str, client_count: usize, threads: usize) -> u64 {
        let network = Network::new_unordered_nonduplicating([]);
        super::check_stateright_model(
            checker,
            PaxosModelCfg { client_count, server_count: 3, network }.into_model(),
            threads,
        )
    }
}
