//! Tests of section 6 of the Raft paper, which the comments quote: membership changes by joint
//! consensus. Single-server changes are from section 4.1 of Ongaro's dissertation.

use crate::raft::cluster::{Cluster, id, replica_set, storage_with_log};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::{Params, Timer, Why, Write};
use switchyard_consensus::{
    Change, Entries, Entry, Index, Membership, Payload, Refusal, ReplicaSet, Response, Role, Term,
};

/// Returns a cluster of three voters led by replica 0, plus `spares` replicas that are not members.
fn cluster_with_spares(spares: usize, params: Params) -> Cluster {
    let mut cluster = Cluster::new(3, params);
    for _ in 0..spares {
        cluster.add_node();
    }
    cluster.elect(id(0));
    cluster
}

fn joint(voters: &[u8]) -> Change {
    Change::Joint { voters: replica_set(voters), learners: ReplicaSet::EMPTY }
}

fn refusal(response: Option<Response>) -> Option<Refusal> {
    match response {
        Some(Response::Refused { reason, .. }) => Some(reason),
        _ => None,
    }
}

fn heartbeat(cluster: &mut Cluster, leader: ReplicaId) {
    cluster.fire_timer(leader, Timer::Heartbeat);
    cluster.deliver_all();
}

/// "Once a given server adds the new configuration entry to its log, it uses that configuration for
/// all future decisions (regardless of whether the entry is committed)."
#[test]
fn a_configuration_counts_from_when_it_is_in_the_log() {
    let mut cluster = cluster_with_spares(2, Params::without_extensions());
    cluster.change_membership(id(0), joint(&[2, 3, 4]));
    let view = cluster.view(id(0));
    assert!(view.membership.is_joint());
    assert!(view.membership_index > view.commit_index);
    assert_eq!(
        view.peers.iter().map(|peer| peer.id).collect::<ReplicaSet>(),
        replica_set(&[1, 2, 3, 4])
    );
}

/// "Agreement (for elections and entry commitment) requires separate majorities from both the old
/// and new configurations."
#[test]
fn joint_consensus_commits_by_both_majorities() {
    for (connected, commits) in
        [(vec![0, 1, 2], false), (vec![0, 2, 3, 4], true), (vec![0, 3, 4], false)]
    {
        let mut cluster = cluster_with_spares(2, Params::without_extensions());
        let before = cluster.commit_index(id(0));
        cluster.change_membership(id(0), joint(&[2, 3, 4]));
        for _ in 0..4 {
            cluster.deliver_among(&connected);
            cluster.fire_timer(id(0), Timer::Heartbeat);
        }
        assert_eq!(cluster.commit_index(id(0)) > before, commits, "{connected:?}");
    }
}

/// A candidate with C-old,new in its log needs a majority of both configurations.
#[test]
fn joint_consensus_elects_by_both_majorities() {
    let membership = Membership {
        voters: replica_set(&[2, 3, 4]),
        outgoing: replica_set(&[0, 1, 2]),
        learners: ReplicaSet::EMPTY,
    };
    let mut joint = storage_with_log(1, &[1]);
    let entry = Entry { term: Term(1), payload: Payload::Membership(membership) };
    joint.write(Write::Append { previous: Index(1), entries: Entries::one(entry) });
    for (votes, wins) in [(vec![0, 1, 2], false), (vec![1, 2, 3, 4], true), (vec![2, 3, 4], false)]
    {
        let mut cluster = Cluster::with_disks(vec![joint.clone(); 5], Params::without_extensions());
        cluster.time_out(id(2));
        cluster.deliver_among(&votes);
        assert_eq!(cluster.role(id(2)) == Role::Leader, wins, "{votes:?}");
    }
}

/// "Once C-old,new has been committed [...] it is now safe for the leader to create a log entry
/// describing C-new."
#[test]
fn the_leader_goes_on_to_the_new_configuration() {
    let mut cluster = cluster_with_spares(2, Params::without_extensions());
    cluster.change_membership(id(0), joint(&[0, 1, 2, 3, 4]));
    cluster.deliver_all();
    heartbeat(&mut cluster, id(0));
    heartbeat(&mut cluster, id(0));
    for replica in cluster.ids() {
        let view = cluster.view(replica);
        assert_eq!(view.membership.voters, replica_set(&[0, 1, 2, 3, 4]));
        assert!(!view.membership.is_joint());
        assert_eq!(cluster.state_machine(replica), cluster.state_machine(id(0)));
    }
}

/// "New servers join the cluster as non-voting members": they get the log and do not count.
#[test]
fn learners_get_the_log_and_do_not_count() {
    let mut cluster = cluster_with_spares(1, Params::without_extensions());
    cluster.change_membership(id(0), Change::AddLearner(id(3)));
    cluster.deliver_all();
    heartbeat(&mut cluster, id(0));
    assert_eq!(cluster.log_terms(id(3)), cluster.log_terms(id(0)));
    let before = cluster.commit_index(id(0));
    cluster.propose(id(0), 1);
    cluster.deliver_among(&[0, 3]);
    assert_eq!(cluster.commit_index(id(0)), before);
    cluster.time_out(id(3));
    assert_eq!(cluster.role(id(3)), Role::Follower);
}

/// "Once the new servers have caught up with the rest of the cluster, the reconfiguration can
/// proceed."
#[test]
fn a_learner_votes_once_it_has_caught_up() {
    let params = Params { catch_up_entries: 0, ..Params::without_extensions() };
    let mut cluster = cluster_with_spares(1, params);
    cluster.change_membership(id(0), Change::AddLearner(id(3)));
    cluster.deliver_among(&[0, 1, 2]);
    assert_eq!(
        refusal(cluster.change_membership(id(0), Change::AddVoter(id(3)))),
        Some(Refusal::NotCaughtUp)
    );
    heartbeat(&mut cluster, id(0));
    assert_eq!(refusal(cluster.change_membership(id(0), Change::AddVoter(id(3)))), None);
    assert!(cluster.view(id(0)).membership.voters.contains(id(3)));
}

/// "The leader steps down (returns to follower state) once it has committed the C-new log entry.
/// [...] there will be a period of time when the leader is managing a cluster that does not include
/// itself; it replicates log entries but does not count itself in majorities."
#[test]
fn a_leader_outside_the_new_configuration_leads_until_it_is_committed() {
    let mut cluster = cluster_with_spares(0, Params::without_extensions());
    cluster.change_membership(id(0), Change::Remove(id(0)));
    assert_eq!(cluster.role(id(0)), Role::Leader);
    let before = cluster.commit_index(id(0));
    // One of the two remaining voters is not a majority, although with the leader it would be two
    // of three.
    cluster.deliver_among(&[0, 1]);
    assert_eq!(cluster.commit_index(id(0)), before);
    assert_eq!(cluster.role(id(0)), Role::Leader);
    heartbeat(&mut cluster, id(0));
    assert_eq!(cluster.commit_index(id(0)), before + 1);
    assert_eq!(cluster.role(id(0)), Role::Follower);
    cluster.time_out(id(0));
    assert_eq!(cluster.role(id(0)), Role::Follower);
    cluster.time_out(id(1));
    cluster.deliver_all();
    assert_eq!(cluster.role(id(1)), Role::Leader);
}

/// "If a server receives a RequestVote RPC within the minimum election timeout of hearing from a
/// current leader, it does not update its term or grant its vote": removed servers cannot disrupt
/// the cluster.
#[test]
fn a_removed_server_disturbs_nobody() {
    for leader_stickiness in [true, false] {
        let mut cluster =
            cluster_with_spares(0, Params { leader_stickiness, ..Params::without_extensions() });
        cluster.change_membership(id(0), Change::Remove(id(2)));
        // Replica 2 never learns that it was removed.
        cluster.deliver_among(&[0, 1]);
        heartbeat(&mut cluster, id(0));
        cluster.time_out(id(2));
        cluster.deliver_all();
        let undisturbed = (cluster.role(id(0)), cluster.term(id(0))) == (Role::Leader, 1);
        assert_eq!(undisturbed, leader_stickiness);
    }
}

/// "It is not safe for [...] servers to switch directly": another change waits until this one is
/// committed.
#[test]
fn one_change_at_a_time() {
    let mut cluster = cluster_with_spares(2, Params::without_extensions());
    assert_eq!(refusal(cluster.change_membership(id(0), Change::AddVoter(id(3)))), None);
    assert_eq!(
        refusal(cluster.change_membership(id(0), Change::AddVoter(id(4)))),
        Some(Refusal::ChangeInProgress)
    );
    cluster.deliver_all();
    heartbeat(&mut cluster, id(0));
    assert_eq!(refusal(cluster.change_membership(id(0), Change::AddVoter(id(4)))), None);
}

/// raft-dev, July 2015: single-server changes are unsafe until the leader has committed an entry of
/// its term.
#[test]
fn no_change_before_the_leader_has_committed_in_its_term() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.time_out(id(0));
    while cluster.role(id(0)) != Role::Leader {
        let envelope = cluster.network.remove(0);
        cluster.deliver(envelope);
    }
    let answer = cluster.change_membership(id(0), Change::Remove(id(2)));
    assert_eq!(refusal(answer), Some(Refusal::NothingCommittedInTerm));
}

/// Dissertation section 4.2.2: "a server that is not part of its own latest configuration should
/// still start new elections, as it might still be needed until the C-new entry is committed". It
/// does not count its own vote.
#[test]
fn a_server_outside_its_latest_configuration_still_campaigns_until_that_is_committed() {
    let joint = Membership {
        voters: replica_set(&[3, 4, 5]),
        outgoing: replica_set(&[0, 1, 2]),
        learners: ReplicaSet::EMPTY,
    };
    let mut settled = storage_with_log(1, &[1]);
    let mut append = |membership| {
        let entry = Entry { term: Term(1), payload: Payload::Membership(membership) };
        settled.write(Write::Append {
            previous: settled.log.last_index(),
            entries: Entries::one(entry),
        });
        settled.clone()
    };
    let (joint, settled) = (append(joint), append(joint.without_outgoing()));

    // C-new is on the old servers alone: the new ones cannot win against their logs.
    let disks = [vec![settled; 3], vec![joint; 3]].concat();
    let mut cluster = Cluster::with_disks(disks, Params::without_extensions());
    cluster.time_out(id(4));
    cluster.deliver_all();
    assert_eq!(cluster.leader(), None);

    cluster.time_out(id(0));
    cluster.deliver_among(&[0, 1, 2, 3]);
    assert_eq!(cluster.role(id(0)), Role::Candidate);

    cluster.time_out(id(0));
    cluster.deliver_all();
    heartbeat(&mut cluster, id(0));
    // Replica 0 led until C-new was committed, and then stepped down for good.
    assert_eq!(cluster.leader(), None);
    assert_eq!(cluster.commit_index(id(3)), 4);
    cluster.time_out(id(0));
    assert_eq!(cluster.role(id(0)), Role::Follower);
}

/// A configuration that is truncated from the log no longer applies.
#[test]
fn a_configuration_that_is_overwritten_is_reverted() {
    let mut cluster = cluster_with_spares(2, Params::without_extensions());
    cluster.change_membership(id(0), joint(&[0, 3, 4]));
    cluster.drop_all_messages();
    cluster.time_out(id(1));
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.role(id(1)), Role::Leader);
    heartbeat(&mut cluster, id(1));
    heartbeat(&mut cluster, id(1));
    let view = cluster.view(id(0));
    assert_eq!(view.membership.voters, replica_set(&[0, 1, 2]));
    assert!(!view.membership.is_joint());
    assert!(
        cluster
            .decision_reasons
            .iter()
            .any(|(_, reason)| matches!(reason, Why::MembershipReverted { .. }))
    );
}

/// Changes that make no sense are refused.
#[test]
fn senseless_changes_are_refused() {
    let mut cluster = Cluster::new(1, Params::without_extensions());
    cluster.elect(id(0));
    assert_eq!(
        refusal(cluster.change_membership(id(0), Change::Remove(id(0)))),
        Some(Refusal::NoVoters)
    );
    assert_eq!(
        refusal(cluster.change_membership(id(0), Change::Remove(id(5)))),
        Some(Refusal::NoChange)
    );
    assert_eq!(
        refusal(cluster.change_membership(id(0), Change::AddVoter(id(0)))),
        Some(Refusal::NoChange)
    );
    assert_eq!(refusal(cluster.change_membership(id(0), joint(&[]))), Some(Refusal::NoVoters));
}
