//! Durability on the real clock: all nodes get SIGKILL while writes are in flight, and every
//! acknowledged write must survive.

use super::PROTOCOLS;
use super::process::{
    HANG_TIMEOUT, Process, destination, empty_folder, init_request, node_command, read_body,
    request, write_body,
};
use serde_json::Value;
use std::path::Path;
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;
use std::{fs, thread};
use switchyard::rng::Rng;

const WRITES_IN_FLIGHT: usize = 4;
const RETRY_DELAY: Duration = Duration::from_millis(5);
const ATTEMPTS_MAX: usize = 10_000;

#[test]
fn a_single_node_loses_no_acknowledged_write_in_100_kills() {
    kill_repeatedly("raft", 1, 100);
}

#[test]
fn a_cluster_loses_no_acknowledged_write_when_all_nodes_are_killed() {
    for protocol in PROTOCOLS {
        kill_repeatedly(protocol, 3, 2);
    }
}

#[test]
#[ignore = "with --all"]
fn no_protocol_loses_an_acknowledged_write_in_100_kills_of_all_nodes() {
    for protocol in PROTOCOLS {
        kill_repeatedly(protocol, 3, 100);
    }
}

fn kill_repeatedly(protocol: &str, node_count: usize, kills: usize) {
    let folder = empty_folder();
    let mut rng = Rng::stream(1, protocol);
    let mut keys = 1..;
    let mut acknowledged = Vec::new();
    for round in 0..kills {
        let mut cluster = Cluster::start(&folder, protocol, node_count);
        let first_key = keys.next().unwrap();
        assert_eq!(
            cluster.request_with_retries(&write_body(first_key, first_key))["type"],
            "write_ok"
        );
        acknowledged.push(first_key);

        let replies_before_kill = 1 + rng.below(10) as usize;
        let mut replies = Vec::new();
        for (index, key) in keys.by_ref().take(WRITES_IN_FLIGHT + replies_before_kill).enumerate() {
            if index >= WRITES_IN_FLIGHT {
                replies.push(cluster.next_reply());
            }
            let node = rng.below(node_count as u64) as usize;
            cluster.nodes[node].send(&request(node, key, write_body(key, key)));
        }

        thread::sleep(Duration::from_micros(rng.below(1_000)));
        cluster.nodes.clear();
        replies.extend(cluster.output.iter().map(|mut message| message["body"].take()));
        let successes = replies.iter().filter(|reply| reply["type"] == "write_ok");
        acknowledged.extend(successes.map(|reply| reply["in_reply_to"].as_u64().unwrap()));
        if round % 2 == 0 {
            append_torn_record(&folder.join("n0.log"), &mut rng);
        }
    }

    let mut cluster = Cluster::start(&folder, protocol, node_count);
    for &key in &acknowledged {
        assert_eq!(
            cluster.request_with_retries(&read_body(key))["value"],
            key,
            "{protocol} lost a write; see {}",
            folder.display()
        );
    }

    let torn =
        fs::read_to_string(folder.join("stderr")).unwrap().matches("dropped a torn record").count();
    assert!(torn >= kills / 2, "{protocol} reported {torn} torn records");
    println!(
        "{protocol}: {kills} kills, {torn} torn records, {} acknowledged writes",
        acknowledged.len()
    );
}

/// Appends the partial record that a power failure would leave. SIGKILL alone rarely interrupts a
/// system call.
fn append_torn_record(log: &Path, rng: &mut Rng) {
    let text = fs::read_to_string(log).unwrap();
    let record = text.lines().last().unwrap();
    let length = 1 + rng.below(record.len() as u64) as usize;
    fs::write(log, [&text, &record[..length]].concat()).unwrap();
}

struct Cluster {
    nodes: Vec<Process>,
    /// The JSON messages that the nodes write to standard output.
    output: Receiver<Value>,
}

impl Cluster {
    fn start(folder: &Path, protocol: &str, node_count: usize) -> Self {
        let (sender, output) = mpsc::channel();
        let mut command =
            node_command(folder, &format!("--protocol {protocol} --set snapshot_entries=10"));
        let mut cluster = Self { nodes: Vec::new(), output };
        for index in 0..node_count {
            cluster.nodes.push(Process::start(&mut command, sender.clone()));
            cluster.nodes[index].send(&init_request(index, node_count));
        }
        for _ in 0..node_count {
            assert_eq!(cluster.next_reply()["type"], "init_ok");
        }
        cluster
    }

    /// Carries messages between the nodes until one of them answers the client.
    fn next_reply(&mut self) -> Value {
        for _ in 0..ATTEMPTS_MAX {
            let mut message = self.output.recv_timeout(HANG_TIMEOUT).unwrap();
            match destination(&message) {
                Some(node) => self.nodes[node].send(&message),
                None => return message["body"].take(),
            }
        }
        panic!("no node answers");
    }

    /// Sends a request, and retries after a timeout (error code 0) or while the cluster is
    /// unavailable (11).
    fn request_with_retries(&mut self, body: &Value) -> Value {
        for _ in 0..ATTEMPTS_MAX {
            self.nodes[0].send(&request(0, 0, body.clone()));
            let reply = self.next_reply();
            if !matches!(reply["code"].as_u64(), Some(0 | 11)) {
                return reply;
            }
            thread::sleep(RETRY_DELAY);
        }
        panic!("the cluster stays unavailable");
    }
}
