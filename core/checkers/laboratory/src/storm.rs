//! Generates storms: scripts of random faults and writes that are about as frequent as messages, to
//! reach the rare interleavings that expose bugs.
//!
//! Each storm uses some kinds of fault and leaves the others out (Groce and others, "Swarm
//! Testing", 2012).

use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_scenario::{All, DirectedLink, Impair, Input, MembershipMethod, Slow, Step};

/// A fault generator, which appends the steps of one fault or client operation (a turn) to a
/// storm's script.
pub type FaultGenerator = fn(&mut FaultStorm);

/// Fault generators that test the safety of a replicated log.
pub const LOG_SAFETY_FAULTS: [FaultGenerator; 11] = [
    |storm| _ = storm.partition_off_majority(),
    |storm| storm.on_random_node(Input::Timeout),
    FaultStorm::campaign_in_majority,
    FaultStorm::campaign_in_shifting_majorities,
    FaultStorm::write,
    FaultStorm::write_while_isolated,
    FaultStorm::reboot,
    FaultStorm::delay,
    |storm| storm.add(Input::Heal(All::All)),
    |storm| {
        let rate = storm.one_of(&[0.8, 1.25]);
        storm.on_random_node(|node| Input::Drift { node, rate });
    },
    |storm| {
        let count = storm.one_of(&[1, 2, 3]).min(storm.nodes.len());
        let voters = storm.shuffled_nodes()[..count].to_vec();
        storm.add(Input::SetReplicas { voters, mode: MembershipMethod::Joint });
    },
];

/// Fault generators that test the reads and the liveness of a replicated log.
pub const READ_AND_LIVENESS_FAULTS: [FaultGenerator; 7] = [
    FaultStorm::cut_link,
    |storm| {
        let drop_incoming = |to| Impair {
            from: "all".to_owned(),
            to,
            loss: 1.0,
            duplicate: 0.0,
            delay: Duration::ZERO,
        };
        storm.on_random_node(|node| Input::Impair(drop_incoming(node)));
    },
    FaultStorm::read_after_timeout,
    |storm| storm.on_random_node(Input::Read),
    |storm| storm.on_random_node(Input::Isolate),
    |storm| storm.temporary_fault(Input::Pause, Input::Resume),
    |storm| storm.temporary_fault(Input::Crash, Input::Restart),
];

/// Fault generators that test the removal of one member at a time.
pub(super) const MEMBERSHIP_FAULTS: [FaultGenerator; 3] = [
    FaultStorm::remove_under_two_leaders,
    |storm| storm.on_random_node(Input::RemoveMember),
    FaultStorm::campaign_in_majority,
];

/// Fault generators for workers.
pub const WORKER_FAULTS: [FaultGenerator; 4] = [
    |storm| storm.temporary_fault(Input::Crash, Input::Restart),
    |storm| storm.temporary_fault(Input::Pause, Input::Resume),
    |storm| storm.temporary_fault(Input::Isolate, |_| Input::Heal(All::All)),
    |storm| {
        storm.temporary_fault(
            |node| Input::Slow(Slow::worker(node, 0.25)),
            |node| Input::Slow(Slow::worker(node, 1.0)),
        )
    },
];

/// A builder of a random fault script.
pub struct FaultStorm {
    rng: Rng,
    /// The names of the nodes that faults can target. Invariant: not empty.
    nodes: Vec<String>,
    now: Time,
    hop_delay: Duration,
    script: Vec<Step>,
    /// The number of client writes so far, modulo 256.
    writes: u8,
}

impl FaultStorm {
    /// Creates a storm on `nodes` that begins at `now`. `hop_delay` is the latency of one message.
    pub fn new(rng: Rng, nodes: Vec<String>, now: Time, hop_delay: Duration) -> Self {
        Self {
            rng,
            nodes,
            now,
            hop_delay: hop_delay.max(Duration::from_millis(1)),
            script: Vec::new(),
            writes: 0,
        }
    }

    /// Runs `turns` turns, each with a generator chosen from `always_enabled` and six random picks
    /// of `kinds`. Returns the script and the time at which the last turn ends.
    pub fn generate(
        mut self,
        kinds: &[FaultGenerator],
        always_enabled: FaultGenerator,
        turns: usize,
    ) -> (Vec<Step>, Time) {
        const KINDS_PER_STORM: usize = 6;
        let kinds: Vec<_> =
            (0..KINDS_PER_STORM).map(|_| self.one_of(kinds)).chain([always_enabled]).collect();
        let max_gap_hops = self.one_of(&[2, 4, 8, 16]);
        for _ in 0..turns {
            self.wait_up_to_hops(max_gap_hops);
            self.one_of(&kinds)(&mut self);
        }
        (self.script, self.now)
    }

    fn one_of<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.rng.below(choices.len() as u64) as usize].clone()
    }

    fn shuffled_nodes(&mut self) -> Vec<String> {
        let mut nodes = self.nodes.clone();
        nodes.sort_by_cached_key(|_| self.rng.next_u64());
        nodes
    }

    /// Advances time by a random number of whole milliseconds, from 1 ms up to `hops` message
    /// delays.
    fn wait_up_to_hops(&mut self, hops: u64) {
        self.now =
            self.now + Duration::from_millis(1 + self.rng.below(hops * self.hop_delay.0 / 1_000));
    }

    fn add(&mut self, input: Input) {
        self.script.push(Step { at: self.now, input });
    }

    fn on_random_node(&mut self, input: impl FnOnce(String) -> Input) {
        let node = self.shuffled_nodes().remove(0);
        self.add(input(node));
    }

    /// Partitions a bare majority from the other nodes, and returns one node of that majority.
    fn partition_off_majority(&mut self) -> String {
        let mut majority = self.shuffled_nodes();
        let rest = majority.split_off(self.nodes.len() / 2 + 1);
        let member = majority[0].clone();
        self.add(Input::Heal(All::All));
        self.add(Input::Partition(vec![majority, rest]));
        member
    }

    fn campaign_in_majority(&mut self) {
        let node = self.partition_off_majority();
        self.add(Input::Timeout(node));
        self.wait_up_to_hops(8);
    }

    /// Starts an election in which the candidate reaches a different majority in each round trip,
    /// and finally none.
    fn campaign_in_shifting_majorities(&mut self) {
        let node = self.partition_off_majority();
        self.add(Input::Timeout(node.clone()));
        self.now = self.now + Duration::from_millis(1);
        for reachable_peers in [self.one_of(&[0, self.nodes.len() / 2]), 0] {
            self.now = self.now + self.hop_delay;
            self.add(Input::Heal(All::All));
            self.now = self.now + self.hop_delay;
            let mut rest: Vec<_> =
                self.shuffled_nodes().into_iter().filter(|other| *other != node).collect();
            let reached = rest.drain(..reachable_peers).chain([node.clone()]).collect();
            self.add(Input::Partition(vec![reached, rest]));
        }
    }

    /// Isolates a leader as it removes a voter, and makes its successor remove another as soon as
    /// it is elected. Then connects the first leader to the voter that the second removed.
    fn remove_under_two_leaders(&mut self) {
        let nodes = self.shuffled_nodes();
        let [first, second, removed, rest @ ..] = &nodes[..] else { return };
        self.add(Input::Heal(All::All));
        self.add(Input::Timeout(first.clone()));
        self.now = self.now + Duration(5 * self.hop_delay.0);
        self.add(Input::Partition(vec![vec![first.clone()], nodes[1..].to_vec()]));
        self.on_random_node(Input::RemoveMember);
        self.add(Input::Timeout(second.clone()));
        self.now = self.now + self.hop_delay + Duration::from_millis(1);
        self.add(Input::Cut(DirectedLink { from: second.clone(), to: removed.clone() }));
        self.now = self.now + self.hop_delay;
        self.add(Input::RemoveMember(removed.clone()));
        self.wait_up_to_hops(8);
        self.add(Input::Heal(All::All));
        let others = [second].into_iter().chain(rest).cloned().collect();
        self.add(Input::Partition(vec![vec![first.clone(), removed.clone()], others]));
        self.wait_up_to_hops(40);
        self.add(Input::Timeout(first.clone()));
        self.wait_up_to_hops(8);
    }

    /// Adds a client write of the next letter of the alphabet.
    pub fn write(&mut self) {
        self.add(Input::Write(char::from(b'A' + self.writes % 26)));
        self.writes = self.writes.wrapping_add(1);
    }

    fn write_while_isolated(&mut self) {
        self.add(Input::Partition(vec![vec!["leader".to_owned()], vec!["others".to_owned()]]));
        self.write();
    }

    /// Crashes a random node and restarts it immediately.
    pub fn reboot(&mut self) {
        let node = self.shuffled_nodes().remove(0);
        self.add(Input::Crash(node.clone()));
        self.add(Input::Restart(node));
    }

    /// Delays a random node's outgoing or incoming messages, so that they are reordered.
    fn delay(&mut self) {
        let nodes = self.shuffled_nodes();
        let first = nodes[0].as_str();
        let second = nodes.get(1).map_or("all", String::as_str);
        let [from, to] =
            self.one_of(&[[first, "all"], ["all", first], [first, second]]).map(str::to_owned);
        let delay = Duration::from_millis(self.one_of(&[20, 80, 300]));
        self.add(Input::Impair(Impair { from, to, delay, loss: 0.0, duplicate: 0.2 }));
    }

    /// Cuts the link between two random nodes in both directions. Their other links are unaffected.
    fn cut_link(&mut self) {
        if let [first, second, ..] = &self.shuffled_nodes()[..] {
            self.add(Input::Cut(DirectedLink { from: first.clone(), to: second.clone() }));
            self.add(Input::Cut(DirectedLink { from: second.clone(), to: first.clone() }));
        }
    }

    /// Forces an election at a random node and reads from it during the next round trips, to hit
    /// the short window after a leader change.
    fn read_after_timeout(&mut self) {
        let node = self.shuffled_nodes().remove(0);
        self.add(Input::Timeout(node.clone()));
        for _ in 0..4 {
            self.now = self.now + self.hop_delay + Duration::from_millis(1);
            self.add(Input::Read(node.clone()));
        }
    }

    /// Adds a fault of one node that ends after up to 200 message delays, overlapping later turns.
    fn temporary_fault(&mut self, begin: fn(String) -> Input, end: fn(String) -> Input) {
        let node = self.shuffled_nodes().remove(0);
        let now = self.now;
        self.add(begin(node.clone()));
        self.wait_up_to_hops(200);
        self.add(end(node));
        self.now = now;
    }
}
