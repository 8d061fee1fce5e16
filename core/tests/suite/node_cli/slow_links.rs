//! Recovery and traffic on links of 10 Mbit/s, which a full store needs several election timeouts
//! to cross. With `--nocapture`, the tests print the figures of the contributors' book.

use super::PROTOCOLS;
use super::network::{MILLISECOND, Network, SECOND};
use super::process::{read_body, write_body};
use serde_json::{Value, json};

/// The number of keys in a full store, each of which takes 1,000 bytes with its value.
const KEYS: u64 = 1_000;
/// The interval between the client's writes during a recovery.
const WRITE_INTERVAL: u64 = 100 * MILLISECOND;

#[test]
fn every_protocol_recovers_with_a_full_store() {
    for protocol in PROTOCOLS {
        check_recoveries(protocol, 3, KEYS, 1);
    }
}

#[test]
#[ignore = "with --all"]
fn five_nodes_recover_with_a_long_log_after_the_snapshot() {
    for protocol in PROTOCOLS {
        check_recoveries(protocol, 5, 1_900, 2);
    }
}

#[test]
fn transfers_survive_the_loss_of_messages() {
    let mut network = started("--protocol zab", 3, &[], 1);
    fill(&mut network, 300);
    network.filter = |_, number| number % 7 != 0;
    network.kill(network.leader());
    assert!(observe(&mut network, 5 * SECOND).outage < 3 * SECOND);
}

#[test]
fn a_peer_of_an_earlier_release_is_sent_whole_messages() {
    let mut network = started("--protocol zab", 3, &[], 1);
    network.filter = |message, _| {
        let frame = message["body"]["content"].as_object_mut().unwrap();
        let released = ["sender_start", "receiver_start", "ack", "oldest", "data"];
        frame.retain(|field, _| released.contains(&field.as_str()));
        assert!(frame["data"][1].get("part").is_none());
        true
    };
    fill(&mut network, 30);
    network.kill(network.leader());
    assert!(observe(&mut network, 2 * SECOND).outage < SECOND);
}

#[test]
fn reads_send_no_old_data_to_a_dead_peer() {
    let protocols = PROTOCOLS.map(|protocol| format!("--protocol {protocol}"));
    for flags in protocols.iter().map(String::as_str).chain(["--set snapshot_entries=10"]) {
        let mut network = started(flags, 3, &[], 1);
        let dead = network.leader();
        network.kill(dead);
        network.run_for(2 * SECOND);
        let leader = network.leader();
        for key in 0..40 {
            network.call(leader, write_body(key, u64::MAX));
        }

        network.bytes_to[dead] = 0;
        for _ in 0..50 {
            assert_eq!(network.call(leader, read_body(0))["value"], u64::MAX);
        }
        // A read costs at most the three messages of Paxos, each of about 200 bytes.
        assert!(network.bytes_to[dead] < 50 * 700, "{flags}: {}", network.bytes_to[dead]);
    }
}

/// Fills the store while a minority is down. Then starts that minority and kills the leader,
/// restarts the killed node, and kills the next leader.
fn check_recoveries(protocol: &str, servers: usize, writes: u64, seed: u64) {
    // The view service of primary-backup is a further node, which holds no data.
    let node_count = servers + usize::from(protocol == "primary_backup");
    let behind = Vec::from_iter(1..=servers / 2);
    let mut network = started(&format!("--protocol {protocol}"), node_count, &behind, seed);
    fill(&mut network, writes);
    let first_leader = network.leader();
    assert_eq!(network.call(first_leader, write_body(0, 0))["code"], 14, "the store is full");

    // With its JSON, a write takes at most 1,300 bytes. Zab and VR need the most: a history travels
    // from each follower to the new leader, and then back.
    let history_bytes = writes * 1_300;
    let outage_max = SECOND + 2 * history_bytes * 8 / 10;
    let bytes_max = 2 * history_bytes * (servers as u64 - 1);
    let check = |network: &mut Network, event: &str| {
        let Recovery { outage, bytes } = observe(network, outage_max.next_multiple_of(SECOND));
        println!("{protocol}, {event}: {} ms, {} kB", outage / MILLISECOND, bytes / 1_000);
        assert!(outage < outage_max, "{protocol}, {event}");
        assert!(bytes < bytes_max, "{protocol}, {event}");
    };

    network.kill(first_leader);
    for node in behind {
        network.start(node);
    }
    check(&mut network, "leader killed, follower empty");
    network.start(first_leader);
    check(&mut network, "killed node returns");
    network.kill(network.leader());
    check(&mut network, "leader killed");

    let last = large_write(KEYS - 1);
    let reply = network.call(network.leader(), json!({"type": "read", "key": last["key"]}));
    assert_eq!(reply["value"], last["value"], "{protocol}");
}

/// Starts all nodes except those in `down`, and gives them time to elect a leader.
fn started(flags: &str, node_count: usize, down: &[usize], seed: u64) -> Network {
    let mut network = Network::new(node_count, flags, seed);
    for node in (0..node_count).filter(|node| !down.contains(node)) {
        network.start(node);
    }
    network.run_for(2 * SECOND);
    network
}

/// Returns a write whose key has 4 bytes, and whose value has 996 with its quotes.
fn large_write(index: u64) -> Value {
    json!({"type": "write", "key": KEYS + index % KEYS, "value": "é".repeat(497)})
}

fn fill(network: &mut Network, writes: u64) {
    let leader = network.leader();
    for index in 0..writes {
        assert_eq!(network.call(leader, large_write(index))["type"], "write_ok");
    }
}

struct Recovery {
    /// The longest time without an acknowledged write.
    outage: u64,
    /// The traffic between the nodes.
    bytes: u64,
}

/// Runs for `duration` while a client writes to the latest leader.
fn observe(network: &mut Network, duration: u64) -> Recovery {
    network.bytes_to.fill(0);
    network.replies.clear();
    let mut last_success = network.now;
    let mut outage = 0;
    for elapsed in (0..duration).step_by(MILLISECOND as usize) {
        if elapsed % WRITE_INTERVAL == 0 {
            network.send(network.leader(), large_write(0));
        }
        network.run_for(MILLISECOND);
        outage = outage.max(network.now - last_success);
        if network.replies.drain(..).any(|reply| reply["type"] == "write_ok") {
            last_success = network.now;
        }
    }
    Recovery { outage, bytes: network.bytes_to.iter().sum() }
}
