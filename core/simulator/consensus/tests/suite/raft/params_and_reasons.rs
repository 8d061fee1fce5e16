//! Tests of Raft's parameters, the reasons that it reports for its decisions (which the test
//! cluster collects in `notes`), and the messages that it avoids.

use crate::raft::cluster::{Cluster, Message, entries, id, replica_set};
use crate::raft::combinations::{
    cluster_with_leader, commit_without_replica_2, deliver, request_vote,
};
use switchyard_base::clock::Duration;
use switchyard_consensus::raft::{Appended, Params, PresetRole, Rules, Timer, VoteRule, Why};
use switchyard_consensus::{
    Capabilities, Change, DecisionKind, Index, ProtocolParams as _, ProtocolTimer as _, Reads,
    Reason as _, Role, Term, TimerPurpose,
};

/// Takes the next append to `replica`, and returns its previous index and its number of entries.
fn take_append(cluster: &mut Cluster, replica: u8) -> (u64, usize) {
    match cluster.take_message_to(id(replica)).unwrap().message {
        Message::AppendEntries { prev_log_index, entries, .. } => (prev_log_index.0, entries.len()),
        other => panic!("{other:?} is no append"),
    }
}

#[test]
fn paper_params_disable_check_quorum() {
    let mut cluster = cluster_with_leader(Params::without_extensions());
    cluster.fire_timer(id(0), Timer::CheckQuorum);
    cluster.fire_timer(id(0), Timer::CheckQuorum);
    assert_eq!(cluster.role(id(0)), Role::Leader);
}

#[test]
fn paper_params_disable_snapshots() {
    let mut cluster = cluster_with_leader(Params::without_extensions());
    commit_without_replica_2(&mut cluster, Params::default().snapshot_entries as u32);
    assert_eq!(cluster.view(id(0)).snapshot, None);
}

#[test]
fn timers_report_their_purpose() {
    assert_eq!(Timer::Election.alarm(), TimerPurpose::Election);
    assert_eq!(Timer::Heartbeat.alarm(), TimerPurpose::Heartbeat);
    assert_eq!(Timer::Lease(1).alarm(), TimerPurpose::Expiry);
}

#[test]
fn a_voter_that_has_voted_gives_that_as_its_reason() {
    let mut cluster = cluster_with_leader(Params::default());
    cluster.transfer(id(0), id(2));
    cluster.deliver_only(|envelope| !matches!(envelope.message, Message::RequestVoteReply { .. }));
    deliver(&mut cluster, 0, 1, request_vote(2, 1));
    assert!(matches!(
        cluster.decision_reasons.last(),
        Some((_, Why::Voted { rule: VoteRule::AlreadyVoted, .. }))
    ));
}

#[test]
fn vote_counted_note_records_whether_it_was_a_pre_vote() {
    let cluster = cluster_with_leader(Params::default());
    let counted = cluster.decision_reasons.iter().filter_map(|(_, reason)| match reason {
        Why::VoteCounted { pre_vote, .. } => Some(*pre_vote),
        _ => None,
    });
    assert_eq!(counted.collect::<Vec<_>>(), [true, false]);
}

#[test]
fn a_heartbeat_of_the_known_leader_is_no_change_of_role() {
    let mut cluster = cluster_with_leader(Params::default());
    cluster.decision_reasons.clear();
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert!(
        !cluster
            .decision_reasons
            .iter()
            .any(|(_, reason)| matches!(reason, Why::BecameFollower { .. }))
    );
}

#[test]
fn a_new_entry_does_not_skip_those_that_a_follower_was_never_sent() {
    let mut cluster = cluster_with_leader(Params::without_extensions());
    commit_without_replica_2(&mut cluster, 2);
    let matched = vec![(id(1), Index(1)), (id(2), Index(1))];
    // Recreate the leader with these match indices and commit index 3.
    cluster.preset(id(0), PresetRole::Leader { matched, next: Vec::new() }, 3);
    cluster.propose(id(0), 9);
    assert_eq!(take_append(&mut cluster, 2), (1, 3));
}

#[test]
fn a_heartbeat_repeats_a_lost_probe_unless_an_injected_bug_needs_it_empty() {
    // Without the rule `only_matched_commit`, a follower may commit beyond the last entry of an
    // append.
    for (rules, count) in [(Rules::ALL, 1), (Rules { only_matched_commit: false, ..Rules::ALL }, 0)]
    {
        let mut cluster = Cluster::new(3, Params { rules, ..Params::without_extensions() });
        cluster.time_out(id(0));
        cluster.deliver_among(&[0, 1]);
        cluster.fire_timer(id(0), Timer::Heartbeat);
        assert_eq!(take_append(&mut cluster, 2), (0, count));
    }
}

#[test]
fn an_append_that_begins_within_the_snapshot_is_accepted() {
    let mut cluster =
        cluster_with_leader(Params { snapshot_entries: 3, ..Params::without_extensions() });
    commit_without_replica_2(&mut cluster, 3);
    assert_eq!(cluster.view(id(1)).first_index, Index(4));
    let term = Term(1);
    let entries = entries(&[1]);
    let late = Message::AppendEntries {
        term,
        prev_log_index: Index(1),
        prev_log_term: term,
        entries,
        leader_commit: Index(1),
        round: 1,
    };
    deliver(&mut cluster, 0, 1, late);
    let outcome = Appended::Accepted { match_index: Index(3) };
    assert_eq!(cluster.sent_to(id(0)), [&Message::AppendEntriesReply { term, round: 1, outcome }]);
}

#[test]
fn a_joint_configuration_is_reported_as_committed_once() {
    let mut cluster = cluster_with_leader(Params::without_extensions());
    cluster.change_membership(
        id(0),
        Change::Joint { voters: replica_set(&[0, 1]), learners: replica_set(&[]) },
    );
    cluster.propose(id(0), 1);
    // Replica 2 is left with the joint configuration and the command after it.
    cluster.deliver_all();

    for commit in [2, 3] {
        let term = Term(1);
        let leader_commit = Index(commit);
        let entries = entries(&[]);
        deliver(
            &mut cluster,
            0,
            2,
            Message::AppendEntries {
                term,
                prev_log_index: Index(3),
                prev_log_term: term,
                entries,
                leader_commit,
                round: 1,
            },
        );
    }

    let reports = cluster.decision_reasons.iter().filter(|(replica, reason)| {
        *replica == id(2) && matches!(reason, Why::MembershipCommitted { .. })
    });
    assert_eq!(reports.count(), 1);
}

#[test]
fn an_election_passes_its_milestones() {
    let cluster = cluster_with_leader(Params::default());
    // A milestone is the protocol-independent meaning of a decision. A vote binds the voter, and a
    // pre-vote does not.
    let milestones: Vec<_> =
        cluster.decision_reasons.iter().map(|(_, reason)| reason.milestone()).collect();
    for expected in [
        DecisionKind::Became(Role::PreCandidate, Term(0)),
        DecisionKind::Voted { binds: false },
        DecisionKind::Voted { binds: true },
    ] {
        assert!(milestones.contains(&expected), "{expected:?}");
    }
}

#[test]
fn only_some_reasons_explain_what_follows_them() {
    // `leads_on` says whether a decision causes the effects that follow it.
    assert!(Why::BecamePreCandidate { term: Term(1) }.leads_on());
    assert!(!Why::LeaseEnded { round: 1 }.leads_on());
}

#[test]
fn preset_candidate_has_voted_for_itself() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.preset(id(1), PresetRole::Candidate, 0);
    assert_eq!(cluster.view(id(1)).votes.granted, replica_set(&[1]));
}

#[test]
fn invalid_parameters_are_reported_by_key() {
    let refused_key = |params: Params| params.check().err().map(|(key, _)| key);
    let long = Duration::SECOND;
    let default = Params::default();
    assert_eq!(
        refused_key(Params { election_timeout_min: long, ..default }),
        Some("election_timeout_max")
    );
    assert_eq!(refused_key(Params { heartbeat: long, ..default }), Some("heartbeat"));
    assert_eq!(refused_key(Params { lease: long, reads: Reads::Lease, ..default }), Some("lease"));
    assert_eq!(refused_key(Params { lease: long, ..default }), None);
}

#[test]
fn params_report_the_abilities_of_raft() {
    let expected = Capabilities {
        membership: true,
        transfer: true,
        // Replicas can start from given logs, and corrupted entries can be repaired.
        logs: true,
        corruption: true,
        ..Capabilities::default()
    };
    assert_eq!(Params::default().abilities(), expected);
    assert!(Params { reads: Reads::Lease, ..Params::default() }.abilities().leases);
}
