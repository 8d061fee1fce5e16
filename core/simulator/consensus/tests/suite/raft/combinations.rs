//! Raft's optional features together with late messages, slow disks and lost entries.

use crate::raft::cluster::{
    Cluster, Envelope, Message, Replica, entries, id, replica_set, storage_with_log,
};
use switchyard_consensus::raft::{Appended, Campaign, Params, Timer};
use switchyard_consensus::{
    Change, Entries, Entry, Index, Membership, Payload, Protocol, Reads, Response, Role, Term,
};

pub fn deliver(cluster: &mut Cluster, from: u8, to: u8, message: Message) {
    cluster.deliver(Envelope { from: id(from), to: id(to), message });
}

pub fn request_vote(term: u64, last_index: u64) -> Message {
    Message::RequestVote {
        term: Term(term),
        last_log_index: Index(last_index),
        last_log_term: Term(1),
        campaign: Campaign::Election,
    }
}

/// Returns a cluster of three in which replica 0 leads.
pub fn cluster_with_leader(params: Params) -> Cluster {
    let mut cluster = Cluster::new(3, params);
    cluster.elect(id(0));
    cluster
}

/// Commits `count` commands without replica 2.
pub fn commit_without_replica_2(cluster: &mut Cluster, count: u32) {
    let first = cluster.commit_index(id(0)) as u32;
    for command in first..first + count {
        cluster.propose(id(0), command);
        cluster.deliver_among(&[0, 1]);
    }
}

#[test]
fn a_follower_honours_a_lease_after_its_term_was_raised() {
    for restarts in [false, true] {
        let mut cluster = cluster_with_leader(Params { reads: Reads::Lease, ..Params::default() });
        deliver(
            &mut cluster,
            2,
            1,
            Message::RequestVoteReply { term: Term(2), granted: false, pre_vote: true },
        );
        if restarts {
            cluster.crash(id(1), 0);
            cluster.restart(id(1));
        }
        deliver(&mut cluster, 2, 1, request_vote(2, 1));
        assert_eq!(cluster.view(id(1)).voted_for, None);
        // Until this timer fires, a follower sticks to its leader and grants no votes.
        cluster.fire_timer(id(1), Timer::Stickiness);
        deliver(&mut cluster, 2, 1, request_vote(2, 1));
        assert_eq!(cluster.view(id(1)).voted_for, Some(id(2)));
    }
}

#[test]
fn only_a_granted_vote_restarts_the_election_timer() {
    for (last_index, is_granted) in [(1, false), (2, true)] {
        let mut cluster = Cluster::with_disks(
            vec![storage_with_log(1, &[1, 1]); 3],
            Params::without_extensions(),
        );
        cluster.timer_changes.clear();
        deliver(&mut cluster, 2, 1, request_vote(2, last_index));
        assert_eq!(cluster.term(id(1)), 2);
        assert_eq!(
            cluster.timer_changes.iter().any(|(_, timer, _)| *timer == Timer::Election),
            is_granted
        );
    }
}

#[test]
fn a_leader_that_is_deposed_by_a_refused_candidate_campaigns_again() {
    let mut cluster = cluster_with_leader(Params::without_extensions());
    deliver(&mut cluster, 2, 0, request_vote(2, 0));
    assert!(cluster.timer(id(0), Timer::Election).is_some());
}

#[test]
fn a_pre_vote_counts_only_for_the_next_term() {
    for (term, role) in [(1, Role::PreCandidate), (2, Role::Candidate), (3, Role::PreCandidate)] {
        let mut cluster = cluster_with_leader(Params::default());
        cluster.time_out(id(1));
        deliver(
            &mut cluster,
            2,
            1,
            Message::RequestVoteReply { term: Term(term), granted: true, pre_vote: true },
        );
        assert_eq!(cluster.role(id(1)), role, "a grant for term {term}");
    }
}

#[test]
fn only_a_refusal_of_a_later_round_shows_lost_entries() {
    let mut cluster = cluster_with_leader(Params::default());
    commit_without_replica_2(&mut cluster, 3);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    let Message::AppendEntries { round: latest, .. } =
        cluster.take_message_to(id(1)).unwrap().message
    else {
        panic!("a heartbeat")
    };
    for (round, next_index) in [(latest - 1, 5), (latest, 3)] {
        let outcome =
            Appended::Rejected { prev_log_index: Index(4), hint: Some((Index(2), Term(1))) };
        deliver(&mut cluster, 1, 0, Message::AppendEntriesReply { term: Term(1), round, outcome });
        assert_eq!(cluster.view(id(0)).peers[0].next_index, Index(next_index), "round {round}");
    }
}

/// Returns a cluster whose leader has begun to send the snapshot up to index 10 to replica 2.
fn cluster_sending_snapshot() -> Cluster {
    let mut cluster =
        cluster_with_leader(Params { snapshot_entries: 10, ..Params::without_extensions() });
    commit_without_replica_2(&mut cluster, 9);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_only(|envelope| !matches!(envelope.message, Message::InstallSnapshot { .. }));
    cluster
}

#[test]
fn compaction_waits_for_a_transfer_until_its_receiver_falls_silent() {
    let mut cluster = cluster_sending_snapshot();
    cluster.fire_timer(id(0), Timer::CheckQuorum);
    commit_without_replica_2(&mut cluster, 20);
    assert_eq!(cluster.view(id(0)).first_index, Index(11));
    cluster.fire_timer(id(0), Timer::CheckQuorum);
    commit_without_replica_2(&mut cluster, 1);
    assert_eq!(cluster.view(id(0)).first_index, Index(32));
}

#[test]
fn the_entries_after_a_slow_transfer_stay_until_the_receiver_is_twice_as_far_behind() {
    let mut cluster = cluster_sending_snapshot();
    commit_without_replica_2(&mut cluster, 20);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_only(|envelope| !matches!(envelope.message, Message::AppendEntries { .. }));
    commit_without_replica_2(&mut cluster, 20);
    assert_eq!(cluster.view(id(0)).snapshot, Some((Index(41), Term(1))));
    assert_eq!(cluster.view(id(0)).first_index, Index(11));
    commit_without_replica_2(&mut cluster, 1);
    assert_eq!(cluster.view(id(0)).first_index, Index(52));
}

#[test]
fn a_read_is_answered_after_the_last_follower_was_removed() {
    let mut cluster = Cluster::new(2, Params::default());
    cluster.elect(id(0));
    let read = cluster.read(id(0));
    cluster.change_membership(id(0), Change::Remove(id(1)));
    cluster.fire_timer(id(0), Timer::Heartbeat);
    assert_eq!(cluster.response_to(read), Some(Response::ReadAt { id: read, index: Index(1) }));
}

#[test]
fn a_confirmed_read_is_answered_after_its_replica_was_elected() {
    let mut cluster = cluster_with_leader(Params::without_extensions());
    commit_without_replica_2(&mut cluster, 1);
    let read = cluster.read(id(1));
    cluster.deliver_only(|envelope| {
        envelope.to != id(1) || matches!(envelope.message, Message::ReadIndexReply { .. })
    });
    assert_eq!(cluster.response_to(read), None);
    cluster.elect(id(1));
    assert_eq!(cluster.response_to(read), Some(Response::ReadAt { id: read, index: Index(2) }));
}

fn append(entries: Entries<u32>, commit: u64) -> Message {
    let leader_commit = Index(commit);
    Message::AppendEntries {
        term: Term(2),
        prev_log_index: Index(3),
        prev_log_term: Term(2),
        entries,
        leader_commit,
        round: 1,
    }
}

#[test]
fn an_early_append_claims_only_the_commits_that_are_applied() {
    let mut message = append(entries(&[2]), 3);
    // `release_early` says whether a message may be sent while disk writes are pending, given the
    // durable storage and the last applied index.
    assert!(Replica::release_early(&mut message, &storage_with_log(2, &[2]), Index(1)));
    assert_eq!(message, append(entries(&[2]), 1));
}

#[test]
fn an_append_waits_until_its_term_is_durable() {
    assert!(!Replica::release_early(
        &mut append(entries(&[2]), 0),
        &storage_with_log(1, &[]),
        Index(0)
    ));
}

#[test]
fn a_change_of_the_members_waits_while_a_commit_counts_a_pending_write() {
    let change = Entries::one(Entry {
        term: Term(2),
        payload: Payload::Membership(Membership::from_voters(replica_set(&[0, 1]))),
    });
    assert!(!Replica::release_early(
        &mut append(change.clone(), 3),
        &storage_with_log(2, &[2; 2]),
        Index(2)
    ));
    assert!(Replica::release_early(
        &mut append(change, 3),
        &storage_with_log(2, &[2; 3]),
        Index(2)
    ));
}
