//! Tests of section 5.4 of the Raft paper, which the comments quote: the restrictions on elections
//! and commits that ensure safety.

use crate::raft::cluster::{Cluster, Message, Storage, id, storage_with_log};
use switchyard_consensus::raft::{Params, PresetRole, Timer, VoteRule, Why};
use switchyard_consensus::{Index, Role};

/// 5.4.1: "the voter denies its vote if its own log is more up-to-date than that of the candidate.
/// [...] the log with the later term is more up-to-date. If the logs end with the same term, then
/// whichever log is longer."
#[test]
fn voter_with_a_more_up_to_date_log_denies_its_vote() {
    for (candidate, voter, granted) in [
        (vec![1], vec![1], true),
        (vec![1, 1], vec![1], true),
        (vec![1], vec![1, 1], false),
        (vec![2], vec![1, 1, 1], true),
        (vec![1, 1, 1], vec![2], false),
        (vec![], vec![1], false),
    ] {
        let mut cluster = Cluster::with_disks(
            vec![storage_with_log(2, &candidate), storage_with_log(2, &voter)],
            Params::without_extensions(),
        );
        cluster.time_out(id(0));
        cluster.deliver_all();
        assert_eq!(cluster.role(id(0)) == Role::Leader, granted, "{candidate:?} {voter:?}");
        let rule = cluster.decision_reasons.iter().find_map(|(_, reason)| match reason {
            Why::Voted { rule, .. } => Some(*rule),
            _ => None,
        });
        assert_eq!(rule, Some(if granted { VoteRule::FirstCome } else { VoteRule::LogBehind }));
    }
}

/// 5.4.1: "all the committed entries from previous terms are present on each new leader from the
/// moment of its election".
#[test]
fn every_later_leader_has_every_committed_entry() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    let mut committed = Vec::new();
    for round in 0..6 {
        let leader = id(round % 3);
        cluster.time_out(leader);
        cluster.deliver_all();
        assert_eq!(cluster.role(leader), Role::Leader);
        assert_eq!(cluster.log_terms(leader)[..committed.len()], committed);
        cluster.propose(leader, u32::from(round));
        // One follower does not receive the entry.
        let unreachable = (round + 2) % 3;
        cluster.deliver_only(|envelope| envelope.to != id(unreachable));
        committed = cluster.log_terms(leader);
        assert_eq!(cluster.commit_index(leader) as usize, committed.len());
    }
    assert_eq!(committed.len(), 12);
}

/// Returns the cluster of figure 8 (c), where S1 to S5 are replicas 0 to 4. S1 leads term 4 with
/// the votes of S2 and S3. Its entry of term 2 has been on S2 since term 2 and now reaches S3; its
/// entry of term 4 is nowhere else. S5 is down and has an entry of term 3, which it led with the
/// votes of S3 and S4.
fn figure_8() -> Cluster {
    let params =
        Params { append_entries_max: 1, pipelining: false, ..Params::without_extensions() };
    let voted = |terms: &[u64]| Storage { voted_for: Some(id(0)), ..storage_with_log(4, terms) };
    let disks = vec![
        voted(&[1, 2, 4]),
        voted(&[1, 2]),
        voted(&[1]),
        storage_with_log(3, &[1]),
        storage_with_log(3, &[1, 3]),
    ];
    let mut cluster = Cluster::with_disks(disks, params);
    cluster.crash(id(4), 0);
    let leader_role =
        PresetRole::Leader { matched: vec![(id(1), Index(2))], next: vec![(id(2), Index(2))] };
    cluster.preset(id(0), leader_role, 0);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_only(|envelope| {
        let has_term_4_entry = match &envelope.message {
            Message::AppendEntries { entries, .. } => entries.iter().any(|entry| entry.term.0 == 4),
            _ => false,
        };
        !has_term_4_entry && [id(0), id(1), id(2)].contains(&envelope.to)
    });
    assert_eq!(cluster.log_terms(id(1)), vec![1, 2]);
    assert_eq!(cluster.log_terms(id(2)), vec![1, 2]);
    cluster
}

/// 5.4.2: "Raft never commits log entries from previous terms by counting replicas."
#[test]
fn figure_8_c_an_old_entry_on_a_majority_is_not_committed() {
    let cluster = figure_8();
    assert_eq!(cluster.commit_index(id(0)), 0);
    assert!(cluster.decision_reasons.iter().any(|(_, reason)| {
        matches!(reason, Why::CommitHeldBack { quorum_index, entry_term, .. } if quorum_index.0 == 2 && entry_term.0 == 2)
    }));
}

/// Figure 8 (d): an entry of an old term on a majority can still be overwritten by a future leader.
#[test]
fn figure_8_d_an_old_entry_on_a_majority_can_be_overwritten() {
    let mut cluster = figure_8();
    cluster.crash(id(0), 0);
    cluster.drop_all_messages();
    cluster.restart(id(4));
    // S5 learns the present term by its first, failed, election; S2, S3 and S4 vote for it in the
    // next.
    cluster.time_out(id(4));
    cluster.deliver_all();
    cluster.time_out(id(4));
    cluster.deliver_all();
    assert_eq!(cluster.role(id(4)), Role::Leader);
    cluster.fire_timer(id(4), Timer::Heartbeat);
    cluster.deliver_all();
    let overwritten = cluster.log_terms(id(2));
    assert_eq!(overwritten[..2].to_vec(), vec![1, 3]);
    assert_eq!(cluster.commit_index(id(2)), 3);
}

/// Figure 8 (e): with an entry of the leader's own term on a majority everything before it is
/// committed, and S5 cannot win any more.
#[test]
fn figure_8_e_an_old_entry_commits_with_an_entry_of_the_current_term() {
    let mut cluster = figure_8();
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_among(&[0, 1, 2]);
    assert_eq!(cluster.commit_index(id(0)), 3);
    cluster.crash(id(0), 0);
    cluster.restart(id(4));
    for _ in 0..3 {
        cluster.time_out(id(4));
        cluster.deliver_all();
        assert_ne!(cluster.role(id(4)), Role::Leader);
    }
}
