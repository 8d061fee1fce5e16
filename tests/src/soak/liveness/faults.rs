//! Draws the faults of a run: temporary ones, and at most one that lasts. All times are in
//! microseconds.

use super::Random;
use super::system::System;

/// Steps of a script, each with its time and its input as YAML.
pub(super) type Steps = Vec<(u64, String)>;

/// A fault that never ends, and that the protocol is meant to tolerate.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum PermanentFault {
    Crashed,
    /// The faulty control nodes reach each other, the workers and the clients' gateway, but not the
    /// other control nodes.
    Partitioned,
    /// The nodes can send to the other control nodes, but hear none of them.
    Deaf,
    /// One of the nodes is removed from the membership.
    Removed,
    DiskFull,
}

#[derive(Clone, Default)]
pub(super) struct Faults {
    /// The steps that begin and end each temporary fault.
    pub temporary: Vec<Steps>,
    /// The steps that end all temporary faults and begin the lasting one.
    closing: Steps,
    /// The time by which all temporary faults have ended.
    pub end: u64,
    pub lasting: Option<PermanentFault>,
    /// The names of the control nodes that have the lasting fault.
    pub faulty_nodes: Vec<String>,
    /// Whether a disk may lose writes that it has confirmed. No protocol promises safety then.
    pub loses_writes: bool,
    has_fast_clock: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum FaultKind {
    Crash,
    Pause,
    Slow,
    OneWayCut,
    Partition,
    /// A link delays messages for several election timeouts, and duplicates some.
    HeldMessages,
    LossyLink,
    SlowDisk,
    FullDisk,
    LostWrites,
    /// A node's election timeout is forced to fire.
    Timeout,
    Snapshot,
    WorkerCrash,
    NewWorkers,
    LeadershipTransfer,
    MembershipChange,
    Corruption,
}

impl FaultKind {
    fn supported_by(system: &System) -> Vec<Self> {
        let mut kinds = vec![
            Self::Crash,
            Self::Crash,
            Self::Pause,
            Self::Slow,
            Self::WorkerCrash,
            Self::NewWorkers,
        ];
        kinds.extend([Self::OneWayCut, Self::Partition, Self::HeldMessages, Self::LossyLink]);
        kinds.extend([Self::SlowDisk, Self::FullDisk, Self::Snapshot]);
        if system.nodes > 2 && !system.has_param_value("disk", "false") {
            kinds.push(Self::LostWrites);
        }
        // A forced timeout is a jump of the clock, and leases are not safe against that.
        if !system.has_param_value("reads", "lease") {
            kinds.push(Self::Timeout);
        }
        if system.protocol == "raft" && system.nodes > 2 {
            kinds.extend([Self::LeadershipTransfer, Self::Corruption]);
        }
        if system.has_param_value("leader_stickiness", "true") {
            kinds.push(Self::MembershipChange);
        }
        kinds
    }
}

impl Faults {
    pub fn draw(system: &System, random: &mut Random) -> Self {
        let mut nodes: Vec<_> = (1..=system.nodes).map(|node| format!("n{node}")).collect();
        nodes.sort_by_cached_key(|_| random.0.next_u64());
        let mut generator = FaultGenerator { system, random, nodes, faults: Self::default() };
        if !generator.random.one_in(5) {
            generator.temporary_faults();
        }
        if generator.random.one_in(2) {
            generator.lasting_fault();
        }
        generator.faults
    }

    /// Returns whether nothing happens after the start that could depose a leader.
    pub fn cannot_depose_leader(&self) -> bool {
        self.end == 0 && !self.has_fast_clock && self.lasting != Some(PermanentFault::DiskFull)
    }

    pub fn to_yaml(&self) -> String {
        format_script(self.temporary.iter().flatten().chain(&self.closing))
    }
}

/// Returns the `script` section of a scenario, with `steps` in the order of their times.
pub(super) fn format_script<'a>(steps: impl IntoIterator<Item = &'a (u64, String)>) -> String {
    let mut steps: Vec<_> = steps.into_iter().collect();
    steps.sort_by_key(|(time, _)| *time);
    let lines: Vec<_> =
        steps.iter().map(|(time, input)| format!("  {{at: {time}us, {input}}},\n")).collect();
    format!("script: [\n{}]\n", lines.concat())
}

struct FaultGenerator<'a> {
    system: &'a System,
    random: &'a mut Random,
    /// The names of the control nodes, in a random order.
    nodes: Vec<String>,
    faults: Faults,
}

impl FaultGenerator<'_> {
    /// Returns a random one of the first `count` control nodes.
    fn node_among(&mut self, count: u64) -> String {
        self.nodes[self.random.between(0, count - 1) as usize].clone()
    }

    /// Returns the index of the node that the next fault strikes. A distant node (one with the
    /// extra latency `delays.distance`) is preferred, since it recovers most slowly.
    fn victim(&mut self) -> u64 {
        let delays = self.system.delays;
        match self.nodes.iter().position(|node| *node == format!("n{}", delays.distant_node)) {
            Some(index) if delays.distance > 0 && self.random.one_in(2) => index as u64,
            _ => self.random.between(0, self.system.nodes - 1),
        }
    }

    fn minority_size(&self) -> u64 {
        (self.system.nodes - 1) / 2
    }

    /// Draws faults of a few kinds only, so that the kinds do not undo each other's effects in
    /// every run.
    fn temporary_faults(&mut self) {
        let timeout = self.system.timeout;
        let supported = FaultKind::supported_by(self.system);
        let kinds = [(); 3].map(|()| self.random.pick(&supported));
        for _ in 0..self.random.pick(&[1, 2, 4, 12]) {
            let start = self.random.between(0, 14 * timeout);
            let longest = self.random.pick(&[timeout / 4, 3 * timeout, 10 * timeout]);
            let end = start + self.random.between(1, longest);
            let kind = self.random.pick(&kinds);
            let mut steps = self.fault(kind, start, end);
            self.add_requests(start, end, &mut steps);
            self.faults.temporary.push(steps);
            self.faults.end = self.faults.end.max(end + 1);
        }
        self.faults.closing.push((self.faults.end, "heal: all".to_owned()));
    }

    /// Adds writes, reads and, if there is a service, a scaling step around a fault.
    fn add_requests(&mut self, start: u64, end: u64, steps: &mut Steps) {
        for _ in 0..2 {
            steps.push((self.random.between(start / 2, end), "write: A".to_owned()));
            steps.push((
                self.random.between(start, end),
                format!("read: {}", self.node_among(self.system.nodes)),
            ));
        }
        if self.system.has_services {
            let replicas = self.random.between(0, 4);
            steps.push((
                self.random.between(start / 2, end),
                format!("scale: {{service: app, replicas: {replicas}}}"),
            ));
        }
    }

    fn fault(&mut self, kind: FaultKind, start: u64, end: u64) -> Steps {
        let System { nodes, timeout, .. } = *self.system;
        let index = self.victim();
        let node = self.nodes[index as usize].clone();
        let peer =
            self.nodes[((index + self.random.between(1, nodes - 1)) % nodes) as usize].clone();

        let span = |begin: String, finish: String| vec![(start, begin), (end, finish)];
        let crash = |node: &str| span(format!("crash: {node}"), format!("restart: {node}"));
        let until_healed = |input: String| span(input, "heal: all".to_owned());
        // A log in memory survives the crashes of a minority only.
        let may_crash =
            !self.system.has_param_value("disk", "false") || index < self.minority_size();

        match kind {
            FaultKind::Crash if may_crash => crash(&node),
            FaultKind::Crash | FaultKind::Pause => {
                span(format!("pause: {node}"), format!("resume: {node}"))
            }
            FaultKind::Slow => {
                let slow = |delay| format!("slow: {{node: {node}, delay: {delay}us}}");
                span(slow(self.random.between(1, 2 * timeout)), slow(0))
            }
            FaultKind::OneWayCut => until_healed(format!("cut: {{from: {node}, to: {peer}}}")),
            FaultKind::Partition => until_healed(format!("partition: [[{node}], [others]]")),
            FaultKind::HeldMessages => until_healed(format!(
                "impair: {{from: {node}, to: {peer}, delay: {}us, duplicate: 0.3}}",
                8 * timeout
            )),
            FaultKind::LossyLink => {
                until_healed(format!("impair: {{from: all, to: {node}, loss: 0.4}}"))
            }
            FaultKind::SlowDisk => {
                let disk = |sync| format!("slow_disk: {{node: {node}, sync: {sync}us}}");
                span(disk(self.random.between(1, timeout / 2)), disk(self.system.delays.sync))
            }
            FaultKind::FullDisk => span(format!("fill_disk: {node}"), format!("free_disk: {node}")),
            FaultKind::LostWrites | FaultKind::Corruption => {
                [self.damage_disk(kind, start), crash(self.damaged_node())].concat()
            }
            FaultKind::Timeout => vec![(start, format!("timeout: {node}"))],
            FaultKind::Snapshot => vec![(start, format!("snapshot: {node}"))],
            FaultKind::WorkerCrash => {
                crash(&format!("w{}", self.random.between(1, self.system.workers)))
            }
            FaultKind::NewWorkers => {
                let names =
                    ["x", "y"].map(|prefix| format!("{prefix}{}", self.faults.temporary.len()));
                let added = names
                    .iter()
                    .map(|name| (start, format!("add_node: {{name: {name}, cpu: 64}}")));
                added.chain(crash(&names[0])).collect()
            }
            FaultKind::LeadershipTransfer => vec![(start, format!("transfer: {node}"))],
            FaultKind::MembershipChange => {
                let method = self.random.pick(&["joint", "single"]);
                let voters = |nodes: &[String]| {
                    format!("set_replicas: {{voters: [{}], way: {method}}}", nodes.join(", "))
                };
                span(voters(&self.nodes[index as usize..]), voters(&self.nodes))
            }
        }
    }

    /// Returns the only node whose disk may lose writes. The view service of primary-backup has no
    /// second copy, so it is never chosen.
    fn damaged_node(&self) -> &str {
        if self.system.is_primary_backup() { "n2" } else { &self.nodes[self.nodes.len() - 1] }
    }

    fn damage_disk(&mut self, kind: FaultKind, crash_time: u64) -> Steps {
        self.faults.loses_writes = true;
        let count = self.random.pick(&[1, 4, 30]);
        let node = self.damaged_node();
        if kind == FaultKind::Corruption {
            return vec![(crash_time, format!("corrupt_disk: {{node: {node}, back: {count}}}"))];
        }
        let lie = |writes| format!("lying_disk: {{node: {node}, writes: {writes}}}");
        vec![(crash_time / 2, lie(count)), (crash_time + 1, lie(0))]
    }

    fn lasting_fault(&mut self) {
        let system = self.system;
        let mut kinds = vec![
            PermanentFault::Crashed,
            PermanentFault::Crashed,
            PermanentFault::Partitioned,
            PermanentFault::DiskFull,
        ];
        let resists_disruption = ["pre_vote", "check_quorum", "leader_stickiness"]
            .iter()
            .all(|key| system.has_param_value(key, "true"));
        if resists_disruption {
            kinds.extend([PermanentFault::Deaf, PermanentFault::Removed]);
        } else if system.protocol == "zab" {
            kinds.push(PermanentFault::Deaf);
        }
        let kind = self.random.pick(&kinds);

        let faulty = if system.is_primary_backup() {
            (2..system.nodes).map(|node| format!("n{node}")).collect()
        } else {
            self.nodes[..self.minority_size() as usize].to_vec()
        };
        if faulty.is_empty() {
            return;
        }

        let healthy: Vec<_> = self.nodes.iter().filter(|node| !faulty.contains(node)).collect();
        let cuts_towards =
            |node| healthy.iter().map(move |peer| format!("cut: {{from: {peer}, to: {node}}}"));
        let mut inputs = match kind {
            PermanentFault::Crashed => faulty.iter().map(|node| format!("crash: {node}")).collect(),
            PermanentFault::Partitioned => {
                vec![format!("partition: [[{}], [others]]", faulty.join(", "))]
            }
            PermanentFault::Deaf => faulty.iter().flat_map(cuts_towards).collect(),
            PermanentFault::Removed => vec![format!("remove_member: {}", faulty[0])],
            PermanentFault::DiskFull => {
                faulty.iter().map(|node| format!("fill_disk: {node}")).collect()
            }
        };

        // A node with a fast clock campaigns first, and must not keep the others from being
        // elected.
        self.faults.has_fast_clock = system.has_param_value("reads", "read_index")
            && system.delays.round_trip() < system.timeout / 8
            && self.random.one_in(3);
        if self.faults.has_fast_clock {
            inputs.push(format!("drift: {{node: {}, rate: 1.9}}", healthy[0]));
        }

        self.faults.closing.extend(inputs.into_iter().map(|input| (self.faults.end, input)));
        self.faults.lasting = Some(kind);
        self.faults.faulty_nodes = faulty;
    }
}
