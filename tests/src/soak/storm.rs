//! A control plane alone, with faults and writes about as often as messages: the orders of events that mistakes hide in.
//!
//! Each seed uses some kinds of fault and leaves the others out (Groce and others, "Swarm Testing", 2012).

use super::Trial;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::ControlPolicy;
use switchyard::rng::Rng;
use switchyard::scenario::{All, ChangeWay, Impair, Input, Scenario, Step};

const TURNS: usize = 40;
/// In microseconds.
const LATENCY: u64 = 5_000;

/// What a turn does.
const KINDS: [fn(&mut Storm); 11] = [
    |storm| _ = storm.split(),
    |storm| storm.on_node(Input::Timeout),
    Storm::lead_a_majority,
    Storm::lead_shifting_majorities,
    Storm::write,
    Storm::write_unheard,
    Storm::reboot,
    Storm::delay,
    |storm| storm.add(Input::Heal(All::All)),
    |storm| {
        let rate = storm.one_of(&[0.8, 1.25]);
        storm.on_node(|node| Input::Drift { node, rate });
    },
    |storm| {
        let count = storm.one_of(&[1, 2, 3]);
        let voters = storm.shuffled()[..count].to_vec();
        storm.add(Input::SetReplicas { voters, way: ChangeWay::Joint });
    },
];

struct Storm {
    rng: Rng,
    nodes: Vec<String>,
    now: Time,
    script: Vec<Step>,
    writes: u8,
}

pub(super) fn scenario(trial: Trial, seed: u64) -> Scenario {
    let mut storm =
        Storm { rng: Rng::stream(seed, "storm"), nodes: Vec::new(), now: Time::ZERO, script: Vec::new(), writes: 0 };
    let control = trial.control(&[
        ("nodes", storm.one_of(&["3", "3", "4", "5", "5"])),
        ("pre_vote", "false"),
        ("leader_stickiness", "false"),
        ("append_entries_max", storm.one_of(&["256", "1"])),
        ("snapshot_entries", storm.one_of(&["1000", "1000", "2"])),
        ("sync", storm.one_of(&["0", "0", "0", "3ms"])),
        ("disk", storm.one_of(&["false", "false", "true"])),
        ("lease", "60ms"),
    ]);
    let text = format!(
        "{{version: 1, seed: {seed}, until: 1s, nodes: [], control: {control}, network: {{latency: {{fixed: 5ms}}}}}}"
    );
    let scenario = Scenario::parse(&text).expect("the scenario reads");
    storm.nodes = scenario.names().control;
    let kinds: Vec<_> = (0..6).map(|_| storm.one_of(&KINDS)).chain([Storm::write as fn(&mut Storm)]).collect();
    let pace = storm.one_of(&[2, 4, 8, 16]);
    for _ in 0..TURNS {
        storm.wait(pace);
        storm.one_of(&kinds)(&mut storm);
    }
    let abilities = scenario.control.as_ref().and_then(ControlPolicy::abilities).expect("it is replicated");
    storm.script.retain(|step| step.input.is_supported(abilities).is_ok());
    Scenario { until: Some(storm.now + Duration::from_millis(400)), script: storm.script, ..scenario }
}

impl Storm {
    fn one_of<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.rng.below(choices.len() as u64) as usize].clone()
    }

    fn shuffled(&mut self) -> Vec<String> {
        let mut nodes = self.nodes.clone();
        nodes.sort_by_cached_key(|_| self.rng.bits());
        nodes
    }

    /// Lets up to so many message delays pass, in whole milliseconds.
    fn wait(&mut self, hops: u64) {
        self.now = self.now + Duration::from_millis(1 + self.rng.below(hops * LATENCY / 1_000));
    }

    fn add(&mut self, input: Input) {
        self.script.push(Step { at: self.now, input });
    }

    fn on_node(&mut self, input: impl FnOnce(String) -> Input) {
        let node = self.shuffled().remove(0);
        self.add(input(node));
    }

    /// Parts a bare majority from the rest, and returns one of its nodes.
    fn split(&mut self) -> String {
        let mut majority = self.shuffled();
        let (rest, one) = (majority.split_off(self.nodes.len() / 2 + 1), majority[0].clone());
        self.add(Input::Heal(All::All));
        self.add(Input::Partition(vec![majority, rest]));
        one
    }

    fn lead_a_majority(&mut self) {
        let node = self.split();
        self.add(Input::Timeout(node));
        self.wait(8);
    }

    /// A campaign meets another majority in each round trip, and then none.
    fn lead_shifting_majorities(&mut self) {
        let node = self.split();
        self.add(Input::Timeout(node.clone()));
        self.now = self.now + Duration::from_millis(1);
        for company in [self.one_of(&[0, self.nodes.len() / 2]), 0] {
            self.now = self.now + Duration(LATENCY);
            self.add(Input::Heal(All::All));
            self.now = self.now + Duration(LATENCY);
            let mut rest: Vec<_> = self.shuffled().into_iter().filter(|other| *other != node).collect();
            let reached = rest.drain(..company).chain([node.clone()]).collect();
            self.add(Input::Partition(vec![reached, rest]));
        }
    }

    fn write(&mut self) {
        self.add(Input::Write(char::from(b'A' + self.writes % 26)));
        self.writes += 1;
    }

    fn write_unheard(&mut self) {
        self.add(Input::Partition(vec![vec!["leader".to_owned()], vec!["others".to_owned()]]));
        self.write();
    }

    fn reboot(&mut self) {
        let node = self.shuffled().remove(0);
        self.add(Input::Crash(node.clone()));
        self.add(Input::Restart(node));
    }

    /// What a node sends or gets is late for a while, and overtaken.
    fn delay(&mut self) {
        let nodes = self.shuffled();
        let (one, other) = (nodes[0].as_str(), nodes[1].as_str());
        let [from, to] = self.one_of(&[[one, "all"], ["all", one], [one, other]]).map(str::to_owned);
        let delay = Duration::from_millis(self.one_of(&[20, 80, 300]));
        self.add(Input::Impair(Impair { from, to, delay, loss: 0.0, duplicate: 0.2 }));
    }
}
