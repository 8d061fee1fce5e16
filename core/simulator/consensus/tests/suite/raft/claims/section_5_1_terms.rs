//! Tests of section 5.1 of the Raft paper, which the comments quote: terms act as a logical clock.

use crate::raft::cluster::{Cluster, id, storage_with_log};
use switchyard_consensus::Role;
use switchyard_consensus::raft::{Appended, Message, Params, Timer};

/// "Each server stores a current term number, which increases monotonically over time."
#[test]
fn terms_only_grow_also_across_crashes() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    let mut before = [0; 3];
    for round in 0..9 {
        cluster.time_out(id(round % 3));
        cluster.deliver_all();
        let crashed = id((round + 1) % 3);
        cluster.crash(crashed, 0);
        cluster.restart(crashed);
        for replica in cluster.ids() {
            assert!(cluster.term(replica) >= before[replica.index()]);
            before[replica.index()] = cluster.term(replica);
        }
    }
    assert_eq!(before[2], 9);
}

/// "If one server's current term is smaller than the other's, then it updates its current term to
/// the larger value."
#[test]
fn the_larger_term_is_taken_over() {
    let mut cluster = Cluster::with_disks(
        vec![storage_with_log(4, &[]), storage_with_log(1, &[]), storage_with_log(1, &[])],
        Params::without_extensions(),
    );
    cluster.time_out(id(0));
    cluster.deliver_all();
    assert_eq!(cluster.ids().map(|id| cluster.term(id)).collect::<Vec<_>>(), [5, 5, 5]);
}

/// "If a candidate or leader discovers that its term is out of date, it immediately reverts to
/// follower state."
#[test]
fn a_deposed_leader_follows() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.time_out(id(1));
    cluster.deliver_among(&[1, 2]);
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.role(id(1)), Role::Leader);
    cluster.fire_timer(id(0), Timer::Heartbeat);
    cluster.deliver_all();
    assert_eq!(cluster.role(id(0)), Role::Follower);
    assert_eq!(cluster.term(id(0)), 2);
}

/// "If a server receives a request with a stale term number, it rejects the request."
#[test]
fn a_stale_request_is_rejected() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    cluster.time_out(id(1));
    cluster.deliver_among(&[1, 2]);
    cluster.propose(id(0), 1);
    let stale = cluster.take_message_to(id(2)).expect("the old leader sends an append");
    let before = cluster.log_terms(id(2));
    cluster.deliver(stale);
    let answer = cluster.sent_to(id(0)).into_iter().find(|message| message.term().0 == 2).cloned();
    assert!(matches!(answer, Some(Message::AppendEntriesReply { outcome: Appended::Stale, .. })));
    assert_eq!(cluster.log_terms(id(2)), before);
}

/// The reply to a stale request must be ignored, even if the requester is the leader again by the
/// time it arrives.
#[test]
fn reply_to_a_stale_append_is_not_mistaken_for_a_current_reply() {
    let mut cluster = Cluster::new(3, Params::without_extensions());
    cluster.elect(id(0));
    for command in 0..5 {
        cluster.propose(id(0), command);
    }
    let late = cluster.network.pop().expect("the last append to the last replica");
    cluster.drop_all_messages();
    // Replica 1, which has none of these entries, is elected and overwrites them. Then replica 0
    // leads again.
    cluster.time_out(id(1));
    cluster.deliver_all();
    cluster.elect(id(0));
    let read = cluster.read(id(0));
    cluster.drop_all_messages();
    cluster.deliver(late);
    cluster.deliver_all();
    assert_eq!(cluster.role(id(0)), Role::Leader);
    assert_eq!(cluster.response_to(read), None);
}
