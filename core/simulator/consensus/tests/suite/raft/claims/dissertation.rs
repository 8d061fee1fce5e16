//! Tests of the Raft extensions in Ongaro's dissertation, by section: pre-vote (9.6), check-quorum
//! (6.2), leader stickiness (4.2.3), leadership transfer (3.10), leases (6.4.1), pipelining
//! (10.2.1).

use crate::raft::cluster::{Cluster, Message, id, storage_with_log};
use switchyard_consensus::raft::{Params, Reads, Timer, VoteRule, Why};
use switchyard_consensus::{Change, Index, Proposal, Refusal, Request, RequestId, Response, Role};

/// Proposes `count` commands to replica 0, one at a time.
fn propose(cluster: &mut Cluster, count: u32) {
    for command in 0..count {
        cluster.propose(id(0), command);
    }
}

/// 9.6: a server that was cut off does not depose the leader when it comes back.
#[test]
fn pre_vote_a_rejoining_server_disturbs_nobody() {
    for pre_vote in [true, false] {
        let mut cluster = Cluster::new(3, Params { pre_vote, ..Params::without_extensions() });
        cluster.elect(id(0));
        for _ in 0..5 {
            cluster.time_out(id(2));
            cluster.drop_all_messages();
        }
        cluster.propose(id(0), 1);
        cluster.deliver_all();
        cluster.fire_timer(id(0), Timer::Heartbeat);
        cluster.deliver_all();
        assert_eq!(cluster.role(id(0)) == Role::Leader, pre_vote);
        assert_eq!(cluster.term(id(2)) > 5, !pre_vote);
    }
}

/// 9.6: the pre-vote changes no replica's term or vote.
#[test]
fn pre_vote_changes_no_persistent_state() {
    let mut cluster = Cluster::with_disks(
        vec![storage_with_log(3, &[1]), storage_with_log(3, &[1]), storage_with_log(3, &[1, 2])],
        Params { pre_vote: true, ..Params::without_extensions() },
    );
    let before: Vec<_> = cluster.ids().map(|id| cluster.disk(id).clone()).collect();
    cluster.time_out(id(0));
    assert_eq!(cluster.role(id(0)), Role::PreCandidate);
    cluster.deliver_among(&[0, 2]);
    assert_eq!(cluster.ids().map(|id| cluster.disk(id).clone()).collect::<Vec<_>>(), before);
    cluster.time_out(id(0));
    cluster.deliver_all();
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.term(id(0)), 4);
}

/// 6.2: "a leader steps down if an election timeout elapses without a successful round of
/// heartbeats to a majority".
#[test]
fn check_quorum_a_leader_without_a_quorum_steps_down() {
    for check_quorum in [true, false] {
        let mut cluster = Cluster::new(5, Params { check_quorum, ..Params::without_extensions() });
        cluster.elect(id(0));
        for _ in 0..3 {
            cluster.fire_timer(id(0), Timer::Heartbeat);
            cluster.deliver_among(&[0, 1, 2]);
            cluster.fire_timer(id(0), Timer::CheckQuorum);
        }
        assert_eq!(cluster.role(id(0)), Role::Leader);
        for _ in 0..2 {
            cluster.fire_timer(id(0), Timer::Heartbeat);
            cluster.deliver_among(&[0, 1]);
            cluster.fire_timer(id(0), Timer::CheckQuorum);
        }
        assert_eq!(cluster.role(id(0)) == Role::Leader, !check_quorum);
        assert_eq!(cluster.term(id(0)), 1);
    }
}

/// 4.2.3: a server that still hears its leader neither grants a vote nor adopts the candidate's
/// term.
#[test]
fn stickiness_no_vote_while_a_leader_is_heard() {
    let mut cluster =
        Cluster::new(3, Params { leader_stickiness: true, ..Params::without_extensions() });
    cluster.elect(id(0));
    cluster.time_out(id(2));
    cluster.deliver_all();
    assert_eq!(cluster.term(id(1)), 1);
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert!(
        cluster
            .decision_reasons
            .iter()
            .any(|(_, reason)| matches!(reason, Why::Voted { rule: VoteRule::LeaderAlive, .. }))
    );
    // Once the leader is silent for the shortest timeout, votes are given again.
    cluster.fire_timer(id(1), Timer::Stickiness);
    cluster.time_out(id(2));
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.role(id(2)), Role::Leader);
}

/// 3.10: the leader brings the target up to date and asks it to campaign, and leader stickiness
/// does not block the election.
#[test]
fn transfer_the_target_is_brought_up_to_date_and_leads() {
    let mut cluster = Cluster::new(3, Params::default());
    cluster.elect(id(0));
    cluster.propose(id(0), 1);
    cluster.deliver_among(&[0, 1]);
    assert!(matches!(cluster.transfer(id(0), id(2)), Some(Response::Transferring { .. })));
    assert!(
        !cluster
            .network
            .iter()
            .any(|envelope| matches!(envelope.message, Message::TimeoutNow { .. }))
    );
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.leader(), Some(id(2)));
    assert_eq!(cluster.term(id(2)), 2);
}

/// 3.10: the target needs the leader's whole log to win its votes, and not only the committed part.
#[test]
fn transfer_waits_for_the_entries_that_are_not_committed() {
    let mut cluster = Cluster::new(3, Params::default());
    cluster.elect(id(0));
    cluster.deliver_all();
    cluster.propose(id(0), 1);
    assert!(matches!(cluster.transfer(id(0), id(2)), Some(Response::Transferring { .. })));
    for envelope in &cluster.network {
        assert!(!matches!(envelope.message, Message::TimeoutNow { .. }));
    }

    cluster.deliver_all();
    assert_eq!(cluster.leader(), Some(id(2)));
}

/// 3.10: meanwhile the leader takes no proposals; "if [...] not complete after about an election
/// timeout, the prior leader aborts the transfer and resumes accepting client requests".
#[test]
fn transfer_proposals_are_refused_until_it_times_out() {
    let mut cluster = Cluster::new(3, Params::default());
    cluster.elect(id(0));
    cluster.transfer(id(0), id(2));
    cluster.drop_all_messages();
    let refused = cluster.propose(id(0), 1);
    assert!(matches!(refused, Some(Response::Refused { reason: Refusal::Transferring, .. })));
    cluster.fire_timer(id(0), Timer::Transfer);
    assert!(matches!(cluster.propose(id(0), 1), Some(Response::Proposed { .. })));
}

/// 3.10: only a voter can be the target.
#[test]
fn transfer_to_a_learner_is_refused() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    let learner = cluster.add_node();
    cluster.elect(id(0));
    cluster.change_membership(id(0), Change::AddLearner(learner));
    cluster.deliver_all();
    for target in [learner, id(0), id(9)] {
        let answer = cluster.transfer(id(0), target);
        assert!(
            matches!(answer, Some(Response::Refused { reason: Refusal::NotAVoter, .. })),
            "{target}"
        );
    }
}

fn lease_params() -> Params {
    Params { reads: Reads::Lease, leader_stickiness: true, ..Params::without_extensions() }
}

/// 6.4.1: with a lease the leader answers alone, until the lease is over.
#[test]
fn lease_the_leader_answers_alone_while_it_lasts() {
    let mut cluster = Cluster::new(3, lease_params());
    cluster.elect(id(0));
    let read = cluster.read(id(0));
    assert!(cluster.network.is_empty());
    assert_eq!(cluster.response_to(read), Some(Response::ReadAt { id: read, index: Index(1) }));
    for round in 1..=2 {
        assert!(cluster.view(id(0)).lease);
        cluster.fire_timer(id(0), Timer::Lease(round));
    }
    assert!(!cluster.view(id(0)).lease);
    let read = cluster.read(id(0));
    assert_eq!(cluster.response_to(read), None);
    cluster.deliver_all();
    assert!(cluster.response_to(read).is_some());
    assert!(cluster.view(id(0)).lease);
}

/// 6.4.1: a violation of the clock assumption. The leader's clock stops, so its lease never ends,
/// and it answers a read that misses what its successor committed.
#[test]
fn lease_a_clock_that_is_too_slow_reads_stale() {
    let mut cluster = Cluster::new(3, lease_params());
    cluster.elect(id(0));
    // An election timeout elapses on the followers while no time passes on the leader.
    cluster.fire_timer(id(1), Timer::Stickiness);
    cluster.time_out(id(2));
    cluster.deliver_among(&[1, 2]);
    cluster.propose(id(2), 1);
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.checker.violation, None);
    cluster.read(id(0));
    let violation = cluster.checker.violation.take().expect("the read was stale");
    assert!(violation.starts_with("stale read"), "{violation}");
}

/// A transfer permits an immediate election, so it ends the leader's lease.
#[test]
fn lease_ends_with_a_transfer() {
    let mut cluster = Cluster::new(3, lease_params());
    cluster.elect(id(0));
    cluster.transfer(id(0), id(1));
    assert!(!cluster.view(id(0)).lease);
}

/// A replica that restarts may have promised a lease and forgotten it, so it waits before it votes.
#[test]
fn lease_a_restarted_follower_waits_before_it_votes() {
    let mut cluster = Cluster::new(3, lease_params());
    cluster.elect(id(0));
    cluster.crash(id(1), 0);
    cluster.restart(id(1));
    cluster.time_out(id(2));
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.leader(), Some(id(0)));
    assert_eq!(cluster.role(id(2)), Role::Candidate);
}

/// 10.2.1: entries are sent without waiting for replies; without pipelining only one message is in
/// flight.
#[test]
fn pipelining_entries_do_not_wait_for_answers() {
    for (pipelining, messages) in [(true, 5), (false, 1)] {
        let mut cluster = Cluster::new(2, Params { pipelining, ..Params::without_extensions() });
        cluster.elect(id(0));
        propose(&mut cluster, 5);
        assert_eq!(cluster.network.len(), messages);
        cluster.deliver_all();
        assert_eq!(cluster.commit_index(id(0)), 6);
    }
}

/// Both the number of entries in flight and the number per message are bounded.
#[test]
fn pipelining_is_bounded() {
    let params =
        Params { append_entries_max: 3, in_flight_entries_max: 7, ..Params::without_extensions() };
    let mut cluster = Cluster::new(2, params);
    cluster.elect(id(0));
    propose(&mut cluster, 20);
    let sizes = |cluster: &Cluster| -> Vec<usize> {
        let size = |message: &&Message| match message {
            Message::AppendEntries { entries, .. } => entries.len(),
            _ => 0,
        };
        cluster.sent_to(id(1)).iter().map(size).collect()
    };
    assert_eq!(sizes(&cluster), [1; 7]);
    cluster.drop_all_messages();
    cluster.fire_timer(id(0), Timer::Heartbeat);
    let mut max_size = 0;
    while !cluster.network.is_empty() {
        max_size = max_size.max(sizes(&cluster).into_iter().max().unwrap_or(0));
        let envelope = cluster.network.remove(0);
        cluster.deliver(envelope);
    }
    assert_eq!(max_size, 3);
    assert_eq!(cluster.commit_index(id(0)), 21);
}

/// Reordered messages only cost an extra heartbeat round.
#[test]
fn pipelining_survives_reordering() {
    let mut cluster = Cluster::new(2, Params::without_extensions());
    cluster.elect(id(0));
    propose(&mut cluster, 6);
    while let Some(envelope) = cluster.network.pop() {
        cluster.deliver(envelope);
    }
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(0)), 7);
    assert_eq!(cluster.log_terms(id(1)).len(), 7);
}

/// 10.2.2: commands that arrive together form one batch: one write, one message per follower, one
/// response.
#[test]
fn batching_commands_that_come_together_travel_together() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    // A stamp is a command's client session and serial number.
    let commands = (1..=9).map(|command| (Cluster::stamp(1, command), command)).collect();
    cluster.request(id(0), Request::ProposeBatch(RequestId(77), commands));
    assert_eq!(cluster.network.len(), 2);
    let proposed = cluster.response_to(RequestId(77));
    assert!(matches!(proposed, Some(Response::Proposed { index: Index(2), .. })), "{proposed:?}");
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(0)), 10);
    assert_eq!(cluster.state_machine(id(0)).executed_commands.len(), 9);
    // `ProposeAll` also sends one batch, but responds to each proposal.
    let proposal = |serial| Proposal {
        id: RequestId(80 + u64::from(serial)),
        stamp: Cluster::stamp(1, serial),
        command: serial,
    };
    cluster.request(id(0), Request::ProposeAll((10..=12).map(proposal).collect()));
    assert_eq!(cluster.network.len(), 2);
    for (request, expected_index) in [(90, 11), (91, 12), (92, 13)] {
        let proposed = cluster.response_to(RequestId(request));
        assert!(
            matches!(proposed, Some(Response::Proposed { index, .. }) if index == Index(expected_index)),
            "{proposed:?}"
        );
    }
}
