//! Tests of section 5.5 of the Raft paper, which the comments quote: follower and candidate
//! crashes.

use crate::raft::cluster::{Cluster, id};
use switchyard_consensus::Role;
use switchyard_consensus::raft::{Params, Timer};

/// "Raft RPCs are idempotent, so this causes no harm."
#[test]
fn messages_may_come_twice() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.time_out(id(0));
    for command in 0..5 {
        while !cluster.network.is_empty() {
            let envelope = cluster.network.remove(0);
            cluster.deliver(envelope.clone());
            cluster.deliver(envelope);
        }
        cluster.propose(id(0), command);
        cluster.fire_timer(id(0), Timer::Heartbeat);
    }
    cluster.deliver_all();
    assert_eq!(cluster.log_terms(id(0)), [1; 6]);
    assert!(cluster.ids().all(|id| cluster.log_terms(id) == [1; 6]));
}

/// "If a server crashes after completing an RPC but before responding, then it will receive the
/// same RPC again after it restarts."
#[test]
fn a_follower_that_stored_and_did_not_answer_is_asked_again() {
    let mut cluster = Cluster::new(2, Params::without_extensions());
    cluster.elect(id(0));
    cluster.slow_disk(id(1));
    cluster.propose(id(0), 1);
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(0)), 1);
    // The write reached the disk, and the answer was lost.
    let surviving_writes = 1;
    let lost_writes = cluster.crash(id(1), surviving_writes);
    assert_eq!(lost_writes, 0);
    cluster.restart(id(1));
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(0)), 2);
    assert_eq!(cluster.log_terms(id(1)), vec![1, 1]);
}

/// Figure 2: a crash loses the volatile state and keeps the persistent state.
#[test]
fn a_crash_keeps_term_vote_and_log_and_nothing_else() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.propose(id(0), 1);
    cluster.deliver_all();
    let before = cluster.view(id(0));
    cluster.crash(id(0), 0);
    cluster.restart(id(0));
    let after = cluster.view(id(0));
    assert_eq!(after.current_term, before.current_term);
    assert_eq!(after.voted_for, before.voted_for);
    assert_eq!(&after.log_terms, &before.log_terms);
    assert_eq!(after.role, Role::Follower);
    assert_eq!(after.leader, None);
    assert_eq!(after.commit_index.0, 0);
    assert_eq!(after.last_applied.0, 0);
}

/// A write that is not yet durable is lost in a crash, and was never acknowledged.
#[test]
fn a_write_that_is_lost_was_never_acknowledged() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.slow_disk(id(1));
    cluster.slow_disk(id(2));
    cluster.propose(id(0), 1);
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(0)), 1);
    for follower in [id(1), id(2)] {
        assert!(cluster.crash(follower, 0) > 0);
        cluster.restart(follower);
        assert_eq!(cluster.log_terms(follower), [1]);
    }
}
