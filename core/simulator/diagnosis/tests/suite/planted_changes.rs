//! Measures how often the experiments name all planted problems, and how often a harmless fault.
//!
//! The truth follows from how a system is built, and no run selects the systems. A problem gives a
//! tier at least 1.3 times the work that it can do for 10 s or more, or fails many requests. A
//! harmless fault leaves its tier at most 60 % busy. Each takes a tier of its own, except that
//! network delays and brief pauses may hit any tier.

use crate::random_system::Dice;
use std::fmt::Write;
use std::ops::Range;
use switchyard_base::rng::Rng;
use switchyard_diagnosis::{Budget, confirm_causes};
use switchyard_scenario::Scenario;

const NAMES: [&str; 5] = ["web", "cart", "search", "prices", "stock"];
/// The number of kinds of problem. The last is a flaw of the design, which comes alone because it
/// leaves no request for a second problem to harm.
const PROBLEM_KINDS: usize = 9;

#[test]
fn one_problem_of_each_kind_is_confirmed() {
    check(0..PROBLEM_KINDS as u64);
}

#[test]
#[ignore = "with --all"]
fn problems_in_200_random_systems_are_confirmed() {
    check(70_000..70_200);
}

fn check(seeds: Range<u64>) {
    let count = seeds.clone().count();
    let mut complete = 0;
    let mut with_bystander = 0;
    let mut runs = 0;
    for seed in seeds {
        let system = System::new(seed);
        let yaml = system.yaml();
        let scenario = Scenario::parse(&yaml).unwrap_or_else(|error| panic!("{error}\n{yaml}"));
        let mut named = Vec::new();
        for verdict in confirm_causes(&scenario, Budget::default()) {
            runs += verdict.run_count;
            for cause in verdict.causes {
                if cause.changes.is_empty() {
                    named.push(cause.account.headline.en);
                }
                named.extend(cause.changes.into_iter().map(|(name, _)| name.en));
            }
        }

        let is_complete = system.problems.iter().all(|problem| named.contains(problem));
        let has_bystander = named.iter().any(|name| !system.problems.contains(name));
        complete += usize::from(is_complete);
        with_bystander += usize::from(has_bystander);
        if !is_complete || has_bystander {
            println!("seed {seed}: {named:?} instead of {:?}\n{yaml}", system.problems);
        }
    }
    println!("of {count}: all causes in {complete}, a bystander in {with_bystander}; {runs} runs");
    assert!(complete * 100 >= count * 95);
    assert!(with_bystander * 100 <= count);
}

struct System {
    dice: Dice,
    seed: u64,
    /// The clients' requests per second, each of which reaches every tier.
    rate: f64,
    tiers: Vec<Tier>,
    /// The tiers that no problem or fault has taken.
    free: Vec<usize>,
    script: Vec<String>,
    /// The rows of the clients' table after the first, each after a comma.
    rates: String,
    /// Further entries of the workload.
    endpoints: String,
    /// The names of the planted problems.
    problems: Vec<String>,
}

struct Tier {
    name: &'static str,
    caller: usize,
    replicas: usize,
    cores: usize,
    utilisation: f64,
    /// The update strategy, if the replicas are containers.
    update: Option<String>,
    /// The size of the pool of each calling replica.
    connections: Option<usize>,
}

impl System {
    fn new(seed: u64) -> Self {
        let mut dice = Dice(Rng::stream(seed, "changes"));
        let kind = seed as usize % PROBLEM_KINDS;
        let problem_count = if kind < PROBLEM_KINDS - 2 { 1 + dice.index(2) } else { 1 };
        let fault_count = 1 + dice.index(2);
        let tier_count = problem_count + fault_count + dice.index(2);
        let mut tiers = Vec::new();
        for (index, name) in NAMES.into_iter().enumerate().take(tier_count) {
            tiers.push(Tier {
                name,
                caller: dice.index(index.max(1)),
                replicas: 4 + dice.index(2),
                cores: 1,
                utilisation: dice.between(0.2, 0.35),
                update: None,
                connections: None,
            });
        }

        let mut system = Self {
            rate: dice.between(40.0, 70.0).round(),
            dice,
            seed,
            tiers,
            free: (0..tier_count).collect(),
            script: Vec::new(),
            rates: String::new(),
            endpoints: String::new(),
            problems: Vec::new(),
        };
        system.plant_problem(kind);
        if problem_count > 1 {
            let other = (kind + 1 + system.dice.index(PROBLEM_KINDS - 3)) % (PROBLEM_KINDS - 2);
            system.plant_problem(other);
        }
        for _ in 0..fault_count {
            system.add_harmless_fault();
        }
        system
    }

    fn plant_problem(&mut self, kind: usize) {
        // Only a tier that is called can have a pool.
        let first = usize::from(kind == PROBLEM_KINDS - 1);
        let index = self.free.remove(first + self.dice.index(self.free.len() - first));
        let at = 6 + self.dice.index(9);
        let tier = &mut self.tiers[index];
        let Tier { name, replicas, .. } = *tier;
        tier.utilisation = self.dice.between(0.36, 0.4);

        let mut step = |input: String| self.script.push(format!("{{at: {at}s, {input}}}"));
        let problem = match kind {
            0 => {
                tier.update = Some(format!("surge: 0, unavailable: {}", replicas - 1));
                step(format!("update: {{service: {name}, image: v2}}"));
                format!("the rollout of {name} at {at} s")
            }
            1 => {
                tier.update = Some("surge: 1".into());
                step(format!("scale: {{service: {name}, replicas: 1}}"));
                format!("the scale-down of {name} at {at} s")
            }
            2 => {
                let factor = self.dice.between(0.51, 0.55);
                tier.replicas = 1;
                tier.cores = 6;
                tier.utilisation = 0.72;
                step(format!("slow: {{node: {name}, factor: {factor:.2}}}"));
                format!("the slowdown of {name} at {at} s")
            }
            3 => {
                // Each export takes 200 ms, and together they need 1.2 times the tier's cores.
                let table = format!("{{at: 0s, rate: 0.2}}, {{at: {at}s, rate: {}}}", 6 * replicas);
                self.endpoints = format!(
                    "- {{class: export, tier: {name}, service: {{fixed: 200ms}}, \
                     arrivals: {{table: [{table}]}}}}\n"
                );
                format!("the rise in export traffic at {at} s")
            }
            4 => {
                let nodes = Vec::from_iter((2..=replicas).map(|number| format!("{name}{number}")));
                for node in &nodes {
                    step(format!("crash: {node}"));
                }
                format!("the crash of {} at {at} s", nodes.join(", "))
            }
            5 => {
                step(format!("set_errors: {{nodes: {{{name}: 0.5}}}}"));
                format!("the injection of errors into {name} at {at} s")
            }
            6 => {
                step(format!("slow: {{node: {name}, factor: 0.2}}"));
                format!("the slowdown of {name} at {at} s")
            }
            7 => {
                // Either change leaves the tier two thirds busy, and both overload it.
                tier.replicas = 4;
                tier.utilisation = 0.335;
                step(format!("remove_node: {name}3"));
                step(format!("remove_node: {name}4"));
                step(format!("slow: {{node: {name}1, factor: 0.5}}"));
                step(format!("slow: {{node: {name}2, factor: 0.5}}"));
                self.problems.push(format!("the removal of {name}3, {name}4 at {at} s"));
                format!("the slowdown of {name}1, {name}2 at {at} s")
            }
            _ => {
                // The tier needs 8 connections, and its 4 or 5 callers have one each.
                tier.cores = 8;
                tier.utilisation = 1.0 / replicas as f64;
                tier.connections = Some(1);
                format!("The connection pool for {name} is too small.")
            }
        };
        self.problems.push(problem);
    }

    fn add_harmless_fault(&mut self) {
        let index = self.free.remove(self.dice.index(self.free.len()));
        let at = self.dice.between(3.0, 18.0);
        let any = self.tiers[self.dice.index(self.tiers.len())].name;
        let tier = &mut self.tiers[index];
        let Tier { name, replicas, .. } = *tier;

        let input = match self.dice.index(7) {
            0 => {
                tier.update = Some("surge: 1, unavailable: 1".into());
                format!("update: {{service: {name}, image: v2}}")
            }
            1 => {
                tier.update = Some("surge: 1".into());
                format!("scale: {{service: {name}, replicas: {}}}", replicas - 1)
            }
            2 => format!("slow: {{node: {name}, factor: {:.2}}}", self.dice.between(0.6, 0.9)),
            3 => format!("crash: {name}1"),
            4 if self.rates.is_empty() => {
                self.rates = format!(", {{at: {at:.1}s, rate: {:.0}}}", self.rate * 1.05);
                return;
            }
            5 => format!("stall: {{node: on-{any}, for: 30ms}}"),
            _ => format!("impair: {{from: all, to: on-{any}, delay: 1ms}}"),
        };
        self.script.push(format!("{{at: {at:.1}s, {input}}}"));
    }

    fn work(&self, tier: &Tier) -> f64 {
        tier.utilisation * (tier.replicas * tier.cores) as f64 / self.rate
    }

    fn yaml(&self) -> String {
        let mut nodes = String::new();
        let mut services = Vec::new();
        let mut workload = String::new();
        let mut script = self.script.join(", ");
        for (index, tier) in self.tiers.iter().enumerate() {
            let Tier { name, replicas, cores, .. } = tier;
            let mut group = (*name).to_owned();
            let mut keys = format!("nodes: [{name}]");
            if let Some(update) = &tier.update {
                group = format!("host-{name}");
                keys = format!("served_by: {name}");
                services.push(format!(
                    "{{name: {name}, replicas: {replicas}, limits: {{cpu: 1}}, start: 10s, \
                     node_selector: {{tier: {name}}}, placed_on: [{}], update: {{{update}}}}}",
                    vec![group.as_str(); *replicas].join(", ")
                ));
                writeln!(nodes, "- {{name: {group}, cpu: 8, labels: {{tier: {name}}}}}").unwrap();
            } else {
                writeln!(nodes, "- {{name: {name}, count: {replicas}, cpu: {cores}}}").unwrap();
            }
            script = script.replace(&format!("on-{name}"), &group);

            if index == 0 {
                let table = format!("{{at: 0s, rate: {}}}{}", self.rate, self.rates);
                write!(keys, ", arrivals: {{table: [{table}]}}").unwrap();
            }
            let calls = self.calls(index);
            if !calls.is_empty() {
                write!(keys, ", calls: [{calls}]").unwrap();
            }
            let work = self.work(tier);
            let service =
                format!("{{uniform: {{low: {:.4}, high: {:.4}}}}}", work / 2.0, work * 1.5);
            writeln!(workload, "- {{class: {name}, {keys}, service: {service}}}").unwrap();
        }

        let goal = 0.4 + 4.0 * self.tiers.iter().map(|tier| self.work(tier)).sum::<f64>();
        format!(
            "version: 1\nseed: {}\nuntil: 25s\nnetwork: {{latency: 500us}}\n\
             policies: {{detect: {{heartbeat: 100ms, timeout: 300ms}}}}\n\
             expect: {{requests.latency.p99: {{max: {goal:.3}}}}}\n\
             script: [{script}]\nservices: [{}]\nnodes:\n{nodes}workload:\n{workload}{}",
            self.seed,
            services.join(", "),
            self.endpoints
        )
    }

    fn calls(&self, caller: usize) -> String {
        let mut calls = Vec::new();
        for tier in self.tiers.iter().skip(1).filter(|tier| tier.caller == caller) {
            let pool = tier.connections.map(|count| format!(", connections: {count}"));
            calls.push(format!("{{class: {}{}}}", tier.name, pool.unwrap_or_default()));
        }
        calls.join(", ")
    }
}
