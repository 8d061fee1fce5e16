//! Tests of section 5.3 of the Raft paper, which the comments quote: log replication.

use crate::raft::cluster::{Cluster, Message, id, storage_with_log};
use switchyard_consensus::Role;
use switchyard_consensus::raft::{AppendRule, Params, Timer, Why};

/// "The leader appends the command to its log as a new entry, then issues AppendEntries RPCs in
/// parallel to each of the other servers to replicate the entry. When the entry has been safely
/// replicated, the leader applies the entry."
#[test]
fn a_command_is_appended_sent_on_and_applied_once_a_majority_has_it() {
    let mut cluster = Cluster::new(5, Params::without_extensions());
    cluster.elect(id(0));
    cluster.propose(id(0), 7);
    assert_eq!(cluster.network.len(), 4);
    assert_eq!(cluster.log_terms(id(0)).len(), 2);
    assert_eq!(cluster.commit_index(id(0)), 1);
    cluster.deliver_among(&[0, 1]);
    assert!(cluster.state_machine(id(0)).executed_commands.is_empty());
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_among(&[0, 1, 2]);
    assert!(cluster.state_machine(id(0)).executed_commands.contains(&7));
}

/// "Once a follower learns that a log entry is committed, it applies the entry to its local state
/// machine (in log order)"; it learns it with "future AppendEntries RPCs (including heartbeats)".
#[test]
fn followers_learn_of_commits_with_the_next_append() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.propose(id(0), 7);
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(0)), 2);
    assert_eq!(cluster.commit_index(id(1)), 1);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.commit_index(id(1)), 2);
    assert_eq!(cluster.state_machine(id(1)), cluster.state_machine(id(0)));
}

/// "If followers crash or run slowly, or if network packets are lost, the leader retries
/// AppendEntries RPCs indefinitely."
#[test]
fn the_leader_retries_until_a_follower_has_everything() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    let surviving_writes = 0;
    cluster.crash(id(2), surviving_writes);
    for command in 0..20 {
        cluster.propose(id(0), command);
        cluster.fire_timer(id(0), Timer::Heartbeat);
        cluster.deliver_all();
    }
    cluster.restart(id(2));
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.log_terms(id(2)), cluster.log_terms(id(0)));
}

/// "This also commits all preceding entries in the leader's log, including entries created by
/// previous leaders."
#[test]
fn committing_an_entry_commits_all_earlier_entries() {
    let mut cluster = Cluster::with_disks(
        vec![storage_with_log(2, &[1, 2, 2]), storage_with_log(2, &[1]), storage_with_log(2, &[1])],
        Params::without_extensions(),
    );
    cluster.time_out(id(0));
    cluster.deliver_all();
    assert_eq!(cluster.log_terms(id(0)), vec![1, 2, 2, 3]);
    assert_eq!(cluster.commit_index(id(0)), 4);
}

/// "If the follower does not find an entry in its log with the same index and term, then it refuses
/// the new entries."
#[test]
fn consistency_check_rejects_an_append_without_a_matching_previous_entry() {
    for (follower, rule) in
        [(vec![1], AppendRule::LogTooShort), (vec![1, 1, 1], AppendRule::TermDiffers)]
    {
        let disks = vec![
            storage_with_log(2, &[1, 2, 2]),
            storage_with_log(2, &follower),
            storage_with_log(2, &[]),
        ];
        let mut cluster = Cluster::with_disks(disks, Params::without_extensions());
        cluster.time_out(id(0));
        cluster.deliver_all();
        // `notes` holds every decision that a replica reported, with its reason (`Why`).
        let refused = cluster.decision_reasons.iter().find_map(|(replica, reason)| match reason {
            Why::AppendRejected { rule, prev_log_index, .. } if *replica == id(1) => {
                Some((*rule, prev_log_index.0))
            }
            _ => None,
        });
        assert_eq!(refused, Some((rule, 3)));
        assert_eq!(cluster.log_terms(id(1)), [1, 2, 2, 3]);
    }
}

/// The six followers of figure 7, brought to the log of the leader of term 8, with and without fast
/// backtracking.
#[test]
fn figure_7_every_follower_comes_to_the_leaders_log() {
    let leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
    let followers: [&[u64]; 6] = [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];

    for fast_backtracking in [false, true] {
        let params = Params { fast_backtracking, ..Params::without_extensions() };
        let disks = [storage_with_log(7, &leader)]
            .into_iter()
            .chain(followers.map(|terms| storage_with_log(7, terms)))
            .collect();
        let mut cluster = Cluster::with_disks(disks, params);
        cluster.time_out(id(0));
        cluster.deliver_all();

        // (a), (b), (e) and (f) are enough for a majority; (c) and (d) have better logs and refuse.
        let refused = cluster
            .decision_reasons
            .iter()
            .filter(|(_, reason)| matches!(reason, Why::Voted { granted: false, .. }))
            .count();
        assert_eq!(cluster.role(id(0)), Role::Leader);
        assert_eq!(cluster.term(id(0)), 8);
        assert_eq!(refused, 2);
        for follower in cluster.ids() {
            assert_eq!(
                cluster.log_terms(follower),
                [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8],
                "{follower}"
            );
        }
    }
}

/// "When rejecting an AppendEntries request, the follower can include the term of the conflicting
/// entry [...] one AppendEntries RPC will be required for each term with conflicting entries,
/// rather than one RPC per entry."
#[test]
fn fast_backtracking_needs_one_message_per_term_instead_of_per_entry() {
    let rejections = |fast_backtracking| {
        let follower: Vec<u64> = [vec![1], vec![2; 10], vec![3; 10], vec![4; 10]].concat();
        let leader: Vec<u64> = [vec![1], vec![5; 30]].concat();
        let disks = vec![
            storage_with_log(5, &leader),
            storage_with_log(5, &follower),
            storage_with_log(5, &[]),
        ];
        let mut cluster = Cluster::with_disks(
            disks,
            Params { fast_backtracking, ..Params::without_extensions() },
        );
        cluster.time_out(id(0));
        cluster.deliver_all();
        assert_eq!(cluster.log_terms(id(1)), cluster.log_terms(id(0)));
        let is_rejection_by_follower = |(replica, reason): &&_| {
            *replica == id(1) && matches!(reason, Why::AppendRejected { .. })
        };
        cluster.decision_reasons.iter().filter(is_rejection_by_follower).count()
    };
    assert_eq!(rejections(false), 30);
    assert!(rejections(true) <= 3, "{}", rejections(true));
}

/// "A leader never overwrites or deletes entries in its own log (the Leader Append-Only Property)."
#[test]
fn a_leader_never_overwrites_its_log() {
    let disks = vec![
        storage_with_log(3, &[1, 1, 3]),
        storage_with_log(3, &[1, 2, 2, 2, 2]),
        storage_with_log(3, &[1]),
    ];
    let mut cluster = Cluster::with_disks(disks, Params::without_extensions());
    cluster.time_out(id(0));
    cluster.deliver_all();
    assert_eq!(cluster.log_terms(id(0)), [1, 1, 3, 4]);
    assert_eq!(cluster.log_terms(id(1)), [1, 1, 3, 4]);
}

/// Figure 2, AppendEntries rule 3: only "if an existing entry conflicts with a new one" is anything
/// deleted.
#[test]
fn a_late_append_deletes_nothing() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.propose(id(0), 1);
    let late = cluster.take_message_to(id(1)).expect("replica 1 is sent the first append");
    cluster.deliver_all();
    for command in 2..5 {
        cluster.propose(id(0), command);
        cluster.fire_timer(id(0), Timer::Heartbeat);
        cluster.deliver_all();
    }
    let before = cluster.log_terms(id(1));
    assert_eq!(before.len(), 5);
    cluster.deliver(late);
    assert_eq!(cluster.log_terms(id(1)), before);
}

/// "A single slow follower will not impact performance": a round trip to the fastest majority
/// commits.
#[test]
fn one_round_trip_to_a_majority_commits() {
    let mut cluster = Cluster::new(5, Params::without_extensions());
    cluster.elect(id(0));
    cluster.propose(id(0), 1);
    for follower in [id(1), id(2)] {
        let append = cluster.take_message_to(follower).expect("every follower is sent the append");
        cluster.deliver(append);
    }
    cluster.deliver_only(|envelope| matches!(envelope.message, Message::AppendEntriesReply { .. }));
    assert_eq!(cluster.commit_index(id(0)), 2);
}
