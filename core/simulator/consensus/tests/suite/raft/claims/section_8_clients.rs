//! Tests of section 8 of the Raft paper, which the comments quote: client interaction.

use crate::raft::cluster::{Cluster, id, storage_with_log};
use switchyard_consensus::raft::{Message, Params, Timer};
use switchyard_consensus::{Index, Refusal, Response, Role, Term};

/// "Raft handles this by having each leader commit a blank no-op entry into the log at the start of
/// its term": from then on the leader knows all committed entries, and emits `Effect::Lead`.
#[test]
fn leader_is_ready_once_an_entry_of_its_term_is_committed() {
    let mut cluster = Cluster::with_disks(
        vec![storage_with_log(1, &[1]), storage_with_log(1, &[1]), storage_with_log(1, &[1])],
        Params::without_extensions(),
    );
    cluster.time_out(id(0));
    cluster.deliver_only(|envelope| !matches!(envelope.message, Message::AppendEntries { .. }));
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.ready_leaders.len(), 0);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.ready_leaders.clone(), vec![(id(0), Term(2))]);
    assert_eq!(cluster.commit_index(id(0)), 2);
}

/// "If the client's first choice is not the leader, that server will reject the client's request
/// and supply information about the most recent leader it has heard from."
#[test]
fn a_follower_names_the_leader() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    assert!(matches!(cluster.propose(id(1), 1), Some(Response::NotLeader { leader: None, .. })));
    cluster.elect(id(0));
    let leader = Some(id(0));
    assert!(
        matches!(cluster.propose(id(1), 1), Some(Response::NotLeader { leader: named, .. }) if named == leader)
    );
}

/// "Clients assign unique serial numbers to every command. [...] If it receives a command whose
/// serial number has already been executed, it responds immediately without re-executing the
/// request."
#[test]
fn a_retried_command_is_executed_once() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    // A stamp is a client's session and the command's serial number.
    cluster.propose_as(id(0), Cluster::stamp(1, 1), 11);
    cluster.deliver_all();
    // The leader fails before it answers, so the client retries with the next leader.
    cluster.crash(id(0), 0);
    cluster.time_out(id(1));
    cluster.deliver_all();
    cluster.propose_as(id(1), Cluster::stamp(1, 1), 11);
    cluster.propose_as(id(1), Cluster::stamp(1, 2), 12);
    cluster.deliver_all();
    // The test cluster's invariant checker would have reported a command that took effect twice.
    assert_eq!(cluster.state_machine(id(1)).applied, Index(5));
    assert_eq!(
        cluster.state_machine(id(1)).executed_commands.iter().copied().collect::<Vec<_>>(),
        [11, 12]
    );
}

/// "Raft handles this by having each leader commit a blank no-op entry into the log at the start of
/// its term."
#[test]
fn a_new_leader_commits_an_empty_entry() {
    let disks =
        vec![storage_with_log(1, &[1, 1]), storage_with_log(1, &[1, 1]), storage_with_log(1, &[1])];
    let mut cluster = Cluster::with_disks(disks, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.deliver_all();
    assert_eq!(cluster.log_terms(id(0)), vec![1, 1, 2]);
    assert_eq!(cluster.commit_index(id(0)), 3);
}

/// "A leader must check whether it has been deposed before processing a read-only request": it
/// exchanges heartbeat messages with a majority first.
#[test]
fn a_read_is_answered_after_a_round_of_heartbeats() {
    let mut cluster = Cluster::new(5, Params::without_extensions());
    cluster.elect(id(0));
    let read = cluster.read(id(0));
    assert_eq!(cluster.response_to(read), None);
    cluster.deliver_among(&[0, 1]);
    assert_eq!(cluster.response_to(read), None);
    let again = cluster.read(id(0));
    cluster.deliver_among(&[0, 1, 2]);
    for read in [read, again] {
        assert_eq!(cluster.response_to(read), Some(Response::ReadAt { id: read, index: Index(1) }));
    }
}

/// Only a heartbeat round sent after the read arrived can confirm it.
#[test]
fn an_earlier_round_does_not_confirm_a_read() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.fire_timer(id(0), Timer::Heartbeat);
    let earlier = cluster.network.len();
    let read = cluster.read(id(0));
    cluster.network.truncate(earlier);
    cluster.deliver_all();
    assert_eq!(cluster.response_to(read), None);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert!(cluster.response_to(read).is_some());
}

/// A stale leader does not answer: the read would miss what its successor committed.
#[test]
fn a_deposed_leader_answers_no_read() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.time_out(id(1));
    cluster.deliver_among(&[1, 2]);
    cluster.propose(id(1), 5);
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.commit_index(id(1)), 3);
    let read = cluster.read(id(0));
    assert_eq!(cluster.response_to(read), None);
    cluster.deliver_all();
    let reason = Refusal::LeadershipLost;
    assert_eq!(cluster.response_to(read), Some(Response::Refused { id: read, reason }));
}

/// "A leader must have the latest information on which entries are committed": a read waits for the
/// empty entry.
#[test]
fn a_read_waits_until_something_is_committed_in_the_term() {
    let disks = vec![
        storage_with_log(1, &[1, 1]),
        storage_with_log(1, &[1, 1]),
        storage_with_log(1, &[1, 1]),
    ];
    let mut cluster = Cluster::with_disks(disks, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.deliver_only(|envelope| !matches!(envelope.message, Message::AppendEntries { .. }));
    let read = cluster.read(id(0));
    assert_eq!(cluster.response_to(read), None);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.response_to(read), Some(Response::ReadAt { id: read, index: Index(3) }));
}

/// Dissertation section 6.4: a follower can serve a read by asking the leader for its read index
/// and waiting until it has applied that index.
#[test]
fn a_follower_reads_at_the_leaders_index() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.propose(id(0), 3);
    cluster.deliver_all();
    // The follower has the entry and does not know that it is committed.
    assert_eq!(cluster.commit_index(id(0)), 2);
    assert_eq!(cluster.commit_index(id(2)), 1);
    let read = cluster.read(id(2));
    cluster.deliver_all();
    assert_eq!(cluster.response_to(read), Some(Response::ReadAt { id: read, index: Index(2) }));
}
