//! Tests of section 7 of the Raft paper, which the comments quote: log compaction.

use crate::raft::cluster::{Cluster, Message, SNAPSHOT_BYTES, id, storage_with_log};
use switchyard_consensus::raft::{Params, Timer, Why};
use switchyard_consensus::{Change, Flow, Index, Role, Term};

fn snapshot_params(interval: u64) -> Params {
    Params { snapshot_entries: interval, snapshot_chunk_bytes: 30, ..Params::without_extensions() }
}

/// Returns a cluster whose leader has committed `commands` commands while replica 2 is down.
fn cluster_with_commits(commands: u32, params: Params) -> Cluster {
    let mut cluster = Cluster::new(3, params);
    cluster.elect(id(0));
    cluster.crash(id(2), 0);
    for command in 0..commands {
        cluster.propose(id(0), command);
        cluster.deliver_all();
    }
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    cluster
}

/// "The entire current system state is written to a snapshot on stable storage, then the entire log
/// up to that point is discarded"; "each server takes snapshots independently".
#[test]
fn snapshot_replaces_the_log_prefix() {
    let cluster = cluster_with_commits(25, snapshot_params(10));
    for replica in [id(0), id(1)] {
        let view = cluster.view(replica);
        assert_eq!(view.snapshot, Some((Index(20), Term(1))));
        assert_eq!(view.first_index, Index(21));
        assert_eq!(view.last_index, Index(26));
    }
}

/// "The last included index and term [...] are preserved to support the AppendEntries consistency
/// check for the first log entry following the snapshot", and the vote's comparison.
#[test]
fn an_empty_log_after_a_snapshot_still_knows_its_last_entry() {
    let mut cluster = cluster_with_commits(9, snapshot_params(10));
    assert_eq!(cluster.log_terms(id(0)).len(), 0);
    assert_eq!(cluster.view(id(0)).last_index, Index(10));
    cluster.propose(id(0), 9);
    cluster.deliver_all();
    assert_eq!(cluster.log_terms(id(1)), [1]);
    cluster.time_out(id(1));
    cluster.deliver_all();
    assert_eq!(cluster.role(id(1)), Role::Leader);
}

/// "The leader must occasionally send snapshots to followers that lag behind", "a sequence of
/// chunks".
#[test]
fn a_lagging_follower_gets_the_snapshot_in_chunks() {
    let mut cluster = cluster_with_commits(25, snapshot_params(10));
    cluster.restart(id(2));
    for _ in 0..3 {
        cluster.fire_timer(id(0), Timer::Heartbeat);
        cluster.deliver_all();
    }
    let offsets = cluster.decision_reasons.iter().filter_map(|(_, reason)| match reason {
        Why::SnapshotSent { peer, offset, length, .. } if *peer == id(2) => {
            Some((*offset, *length))
        }
        _ => None,
    });
    assert_eq!(offsets.collect::<Vec<_>>(), [(0, 30), (30, 30), (60, 30), (90, 10)]);
    assert_eq!(cluster.state_machine(id(2)), cluster.state_machine(id(0)));
    assert_eq!(cluster.log_terms(id(2)), cluster.log_terms(id(0)));
}

/// Lost, doubled and late chunks only cost time.
#[test]
fn chunks_may_be_lost_doubled_and_late() {
    let mut cluster = cluster_with_commits(25, snapshot_params(10));
    cluster.restart(id(2));
    let mut late = Vec::new();
    for round in 0..40 {
        cluster.fire_timer(id(0), Timer::Heartbeat);
        while !cluster.network.is_empty() {
            let envelope = cluster.network.remove(0);
            // Fate 0 loses the message, and fate 3 also replays an earlier one.
            let fate = (late.len() + round) % 4;
            late.push(envelope.clone());
            if fate != 0 {
                cluster.deliver(envelope);
            }
            if fate == 3 {
                let replayed_index = late.len() / 2;
                cluster.deliver(late[replayed_index].clone());
            }
        }
    }
    assert_eq!(cluster.checker.violation, None);
    assert_eq!(cluster.state_machine(id(2)), cluster.state_machine(id(0)));
}

/// "If [...] the snapshot describes a prefix of its log, then log entries covered by the snapshot
/// are deleted but entries following the snapshot are still valid and must be retained."
#[test]
fn entries_after_the_snapshot_are_retained() {
    let mut cluster = cluster_with_commits(9, snapshot_params(10));
    let snapshot = Message::InstallSnapshot {
        term: Term(1),
        last_included_index: Index(10),
        last_included_term: Term(1),
        membership: (Index(0), cluster.view(id(0)).membership),
        offset: 0,
        length: SNAPSHOT_BYTES,
        state: Some((std::sync::Arc::new(cluster.state_machine(id(0)).clone()), SNAPSHOT_BYTES)),
        round: 0,
    };

    for (log, retained) in
        [(vec![1; 12], 2), (vec![1; 5], 0), ([vec![1; 8], vec![0; 4]].concat(), 0)]
    {
        let mut other = Cluster::with_disks(
            vec![storage_with_log(1, &[]), storage_with_log(1, &log)],
            snapshot_params(0),
        );
        // The snapshot's state comes from another cluster, so only the log is checked.
        other.deliver(crate::raft::cluster::Envelope {
            from: id(0),
            to: id(1),
            message: snapshot.clone(),
        });

        let view = other.view(id(1));
        assert_eq!(view.snapshot, Some((Index(10), Term(1))));
        assert_eq!(view.commit_index, Index(10));
        assert_eq!(other.log_terms(id(1)).len(), retained, "{log:?}");
    }
    cluster.deliver_all();
}

/// A snapshot of already committed entries, retransmitted or sent by mistake, changes nothing.
#[test]
fn an_old_snapshot_is_ignored() {
    let mut cluster = cluster_with_commits(25, snapshot_params(10));
    cluster.restart(id(2));
    cluster.fire_timer(id(0), Timer::Heartbeat);
    let mut chunks = Vec::new();
    while !cluster.network.is_empty() {
        let envelope = cluster.network.remove(0);
        if matches!(envelope.message, Message::InstallSnapshot { .. }) {
            chunks.push(envelope.clone());
        }
        cluster.deliver(envelope);
    }
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    let before = cluster.view(id(2));
    for chunk in chunks {
        cluster.deliver(chunk);
    }
    assert_eq!(cluster.view(id(2)), before);
    assert!(
        cluster
            .decision_reasons
            .iter()
            .any(|(_, reason)| matches!(reason, Why::SnapshotIgnored { .. }))
    );
}

/// A restarted replica resumes from its snapshot, whose entries are known to be committed.
#[test]
fn a_restart_goes_on_from_the_snapshot() {
    let mut cluster = cluster_with_commits(25, snapshot_params(10));
    cluster.crash(id(1), 0);
    cluster.restart(id(1));
    let view = cluster.view(id(1));
    assert_eq!(view.commit_index, Index(20));
    assert_eq!(view.last_applied, Index(20));
    assert_eq!(cluster.state_machine(id(1)).applied, Index(20));
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.state_machine(id(1)), cluster.state_machine(id(0)));
}

/// "Snapshotting must include the latest configuration in the log as of the last included index."
#[test]
fn a_snapshot_has_the_members() {
    let mut cluster = Cluster::new(3, snapshot_params(10));
    let new = cluster.add_node();
    cluster.elect(id(0));
    cluster.change_membership(id(0), Change::AddLearner(new));
    cluster.deliver_among(&[0, 1, 2]);
    for command in 0..30 {
        cluster.propose(id(0), command);
        cluster.deliver_among(&[0, 1, 2]);
    }
    for _ in 0..8 {
        cluster.fire_timer(id(0), Timer::Heartbeat);
        cluster.deliver_all();
    }
    assert_eq!(cluster.view(new).membership, cluster.view(id(0)).membership);
    assert_eq!(cluster.state_machine(new), cluster.state_machine(id(0)));
    cluster.crash(new, 0);
    cluster.restart(new);
    assert_eq!(cluster.view(new).membership, cluster.view(id(0)).membership);
}

/// Keeping entries that a snapshot covers lets a slightly lagging follower catch up without the
/// snapshot.
#[test]
fn trailing_entries_spare_a_snapshot() {
    for (trailing_entries, sent) in [(0, true), (30, false)] {
        let mut cluster =
            cluster_with_commits(25, Params { trailing_entries, ..snapshot_params(10) });
        cluster.restart(id(2));
        cluster.fire_timer(id(0), Timer::Heartbeat);
        let replication_mode = |cluster: &Cluster| cluster.view(id(0)).peers[1].flow;
        cluster.deliver_only(|envelope| {
            !matches!(envelope.message, Message::InstallSnapshotReply { .. })
        });
        assert_eq!(matches!(replication_mode(&cluster), Flow::Snapshot { .. }), sent);
    }
}
