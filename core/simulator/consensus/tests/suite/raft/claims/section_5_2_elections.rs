//! Tests of section 5.2 of the Raft paper, which the comments quote: leader election.

use crate::raft::cluster::{Cluster, Message, id, replica_set, storage_with_log};
use switchyard_base::clock::Duration;
use switchyard_consensus::Role;
use switchyard_consensus::raft::{Message as Raft, Params, Timer, VoteRule, Why};

/// "When servers start up, they begin as followers."
#[test]
fn servers_start_as_followers() {
    let cluster = Cluster::with_disks(
        vec![storage_with_log(7, &[1, 7]), storage_with_log(7, &[1])],
        Params::without_extensions(),
    );
    assert!(cluster.ids().all(|id| cluster.role(id) == Role::Follower));
}

/// "A server remains in follower state as long as it receives valid RPCs from a leader or
/// candidate."
#[test]
fn a_heartbeat_sets_the_election_timer_anew() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.timer_changes.clear();
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    for follower in [id(1), id(2)] {
        assert!(cluster.timer_changes.iter().any(|(id, timer, range)| {
            (*id, *timer, range.is_some()) == (follower, Timer::Election, true)
        }));
    }
}

/// "To begin an election, a follower increments its current term and transitions to candidate
/// state. It then votes for itself and issues RequestVote RPCs in parallel to each of the other
/// servers."
#[test]
fn a_candidate_increments_its_term_votes_for_itself_and_asks_all() {
    let mut cluster = Cluster::new(5, Params::without_extensions());
    cluster.time_out(id(2));
    let view = cluster.view(id(2));
    assert_eq!(view.role, Role::Candidate);
    assert_eq!(view.current_term.0, 1);
    assert_eq!(view.voted_for, Some(id(2)));
    assert_eq!(view.votes.granted, replica_set(&[2]));
    assert_eq!(
        cluster.network.iter().map(|envelope| envelope.to).collect::<Vec<_>>(),
        [id(0), id(1), id(3), id(4)]
    );
}

/// "A candidate wins an election if it receives votes from a majority of the servers in the full
/// cluster for the same term."
#[test]
fn a_majority_elects() {
    let mut cluster = Cluster::new(5, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.deliver_among(&[0, 1]);
    assert_eq!(cluster.role(id(0)), Role::Candidate);
    cluster.time_out(id(0));
    cluster.deliver_among(&[0, 1, 2]);
    assert_eq!(cluster.role(id(0)), Role::Leader);
}

/// "Each server will vote for at most one candidate in a given term, on a first-come-first-served
/// basis."
#[test]
fn the_first_candidate_gets_the_vote() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.time_out(id(1));
    cluster.deliver_only(|envelope| envelope.to != id(0) && envelope.to != id(1));
    // Each replica notes the reason (`Why`) for each of its decisions.
    let rules = cluster.decision_reasons.iter().filter_map(|(voter, reason)| match reason {
        Why::Voted { candidate, granted, rule, .. } if *voter == id(2) => {
            Some((*candidate, *granted, *rule))
        }
        _ => None,
    });
    let expected = [(id(0), true, VoteRule::FirstCome), (id(1), false, VoteRule::AlreadyVoted)];
    assert_eq!(rules.collect::<Vec<_>>(), expected);
}

/// Figure 2: `votedFor` is persistent.
#[test]
fn a_vote_survives_a_crash() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.deliver_only(|envelope| envelope.to == id(2));
    let surviving_unsynced_writes = 0;
    cluster.crash(id(2), surviving_unsynced_writes);
    cluster.restart(id(2));
    cluster.time_out(id(1));
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.view(id(2)).voted_for, Some(id(0)));
    assert_eq!(cluster.role(id(1)), Role::Candidate);
}

/// Figure 2: storage is updated before responding to RPCs.
#[test]
fn a_vote_that_is_not_durable_is_not_given() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.slow_disk(id(2));
    cluster.time_out(id(0));
    cluster.deliver_only(|envelope| envelope.to == id(2));
    assert!(cluster.network.is_empty());
    cluster.sync(id(2));
    cluster.deliver_among(&[0, 2]);
    assert_eq!(cluster.role(id(0)), Role::Leader);
}

/// "Once a candidate wins an election, it becomes leader. It then sends heartbeat messages to all
/// of the other servers to establish its authority and prevent new elections."
#[test]
fn a_new_leader_is_heard_by_all_at_once() {
    let mut cluster = Cluster::new(5, Params::without_extensions());
    cluster.time_out(id(0));
    while cluster.role(id(0)) != Role::Leader {
        let envelope = cluster.network.remove(0);
        cluster.deliver(envelope);
    }
    let appends = cluster
        .network
        .iter()
        .filter(|envelope| matches!(envelope.message, Message::AppendEntries { .. }));
    assert_eq!(
        appends.map(|envelope| envelope.to).collect::<Vec<_>>(),
        [id(1), id(2), id(3), id(4)]
    );
}

/// "If the leader's term is at least as large as the candidate's current term, then the candidate
/// recognizes the leader as legitimate and returns to follower state."
#[test]
fn a_candidate_recognizes_a_leader_of_its_term() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.time_out(id(1));
    cluster.deliver_only(|envelope| envelope.from != id(1));
    let view = cluster.view(id(1));
    assert_eq!(view.role, Role::Follower);
    assert_eq!(view.leader, Some(id(0)));
    assert_eq!(view.voted_for, Some(id(1)));
}

/// "If the term in the RPC is smaller than the candidate's current term, then the candidate rejects
/// the RPC and continues in candidate state."
#[test]
fn a_candidate_rejects_a_leader_of_an_earlier_term() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.time_out(id(1));
    cluster.drop_all_messages();
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_only(|envelope| envelope.to == id(1));
    assert_eq!(cluster.role(id(1)), Role::Candidate);
    assert_eq!(cluster.term(id(1)), 2);
}

/// "If many followers become candidates at the same time, votes could be split so that no candidate
/// obtains a majority. When this happens, each candidate will time out and start a new election by
/// incrementing its term."
#[test]
fn a_split_vote_elects_nobody_and_is_followed_by_another_election() {
    let mut cluster = Cluster::new(4, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.time_out(id(1));
    // Each candidate gets one of the other two votes.
    cluster.deliver_only(|envelope| (envelope.from.0 + envelope.to.0) % 2 == 0);
    assert_eq!(cluster.leader(), None);
    assert!(cluster.ids().all(|id| cluster.term(id) == 1));
    cluster.time_out(id(0));
    cluster.deliver_all();
    assert_eq!(cluster.leader(), Some(id(0)));
    assert_eq!(cluster.term(id(0)), 2);
}

/// "Election timeouts are chosen randomly from a fixed interval (e.g., 150-300ms). [...] Each
/// candidate restarts its randomized election timeout at the start of an election."
#[test]
fn election_timeouts_are_drawn_from_an_interval_and_drawn_again_for_each_election() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    let interval = Some((Duration::from_millis(150), Duration::from_millis(300)));
    for _ in 0..3 {
        assert_eq!(cluster.timer(id(0), Timer::Election), interval);
        cluster.time_out(id(0));
    }
}

/// "This allows a leader [...] to send heartbeats"; a leader needs no election timeout itself.
#[test]
fn a_leader_has_no_election_timer() {
    let mut cluster = Cluster::new(1, Params::without_extensions());
    cluster.time_out(id(0));
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.timer(id(0), Timer::Election), None);
    cluster.fire_timer(id(0), Timer::Election);
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.term(id(0)), 1);
    assert!(!matches!(cluster.network.first().map(|e| &e.message), Some(Raft::RequestVote { .. })));
}
