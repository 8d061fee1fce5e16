//! Draws systems of 2 to 8 tiers whose cores, threads, pools and timeouts suit their load.

use std::fmt::Write;
use switchyard_base::rng::Rng;

/// The length of a run in seconds.
pub const SECONDS: usize = 30;
const NAMES: [&str; 8] = ["web", "api", "cart", "search", "prices", "stock", "users", "orders"];
const KEYS: f64 = 2_000.0;
/// The longest mean work in seconds. A tier with few requests stays nearly idle instead.
const WORK_MAX: f64 = 0.04;

/// A seeded source of choices.
pub struct Dice(pub Rng);

impl Dice {
    pub fn between(&mut self, low: f64, high: f64) -> f64 {
        low + (high - low) * self.0.next_f64()
    }

    pub fn chance(&mut self, probability: f64) -> bool {
        self.0.next_f64() < probability
    }

    pub fn index(&mut self, count: usize) -> usize {
        self.0.below(count as u64) as usize
    }

    pub fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.index(options.len())]
    }
}

#[derive(Clone)]
pub struct System {
    seed: u64,
    /// The tiers, callers first. The clients call the first.
    pub tiers: Vec<Tier>,
    /// The limit on the p99 in seconds.
    pub goal: f64,
    /// Entries of the table of arrival rates after the first.
    pub rates: Vec<String>,
    pub script: Vec<String>,
    /// Whether a caller that gives up cancels its try.
    pub cancels: bool,
    has_detector: bool,
}

#[derive(Clone, Default)]
pub struct Tier {
    pub name: &'static str,
    pub replicas: usize,
    cores: usize,
    /// The requests per second.
    pub rate: f64,
    /// The mean work in seconds.
    work: f64,
    /// The hit ratio of a cache.
    pub hit_ratio: Option<f64>,
    /// The timeout as a multiple of the goal.
    pub timeout: Option<f64>,
    pub attempts: usize,
    pub calls: Vec<Call>,
    /// Further keys of the class, each after a comma.
    keys: String,
}

#[derive(Clone)]
pub struct Call {
    pub callee: usize,
    /// The share of the caller's requests that make the call.
    pub share: f64,
    pub connections: Option<usize>,
    is_async: bool,
    /// Further keys of the call, each after a comma.
    keys: String,
}

impl Tier {
    pub fn utilisation(&self) -> f64 {
        self.rate * self.work / (self.replicas * self.cores) as f64
    }

    pub fn random_replica(&self, dice: &mut Dice) -> String {
        match self.replicas {
            1 => self.name.into(),
            count => format!("{}{}", self.name, 1 + dice.index(count)),
        }
    }
}

impl System {
    pub fn random(dice: &mut Dice) -> Self {
        let mut system = Self {
            seed: dice.0.below(1_000_000),
            tiers: vec![Tier {
                name: NAMES[0],
                rate: dice.between(50.0, 200.0),
                ..Tier::default()
            }],
            goal: 0.0,
            rates: Vec::new(),
            script: Vec::new(),
            cancels: dice.chance(0.4),
            has_detector: dice.chance(0.7),
        };

        let count = 2 + dice.index(NAMES.len() - 2);
        while system.tiers.len() < count {
            system.grow(dice);
        }

        for caller in 0..system.tiers.len() {
            for call in system.tiers[caller].calls.clone() {
                system.tiers[call.callee].rate += system.tiers[caller].rate * call.share;
            }
        }
        for index in (0..system.tiers.len()).rev() {
            system.size_tier(index, dice);
        }

        let longest_work = system.tiers.iter().map(|tier| tier.work).fold(0.0, f64::max);
        system.goal = dice.between(4.0, 6.0) * (system.latency(0) + longest_work);
        system
    }

    /// Returns the mean seconds that a request to a tier takes if nothing waits.
    pub fn latency(&self, tier: usize) -> f64 {
        let awaited = self.tiers[tier].calls.iter().filter(|call| !call.is_async);
        let calls: f64 = awaited.map(|call| call.share * self.latency(call.callee)).sum();
        0.001 + self.tiers[tier].work + calls
    }

    pub fn yaml(&self) -> String {
        let Self { seed, goal, cancels, .. } = self;
        let detect =
            if self.has_detector { ", detect: {heartbeat: 200ms, timeout: 600ms}" } else { "" };
        let mut yaml = format!(
            "version: 1\nseed: {seed}\nuntil: {SECONDS}s\nnetwork: {{latency: 500us}}\n\
             policies: {{client: {{cancel: {cancels}}}{detect}}}\n\
             expect: {{requests.latency.p99: {{max: {goal:.3}}}}}\nscript: [{}]\nnodes:\n",
            self.script.join(", ")
        );
        for Tier { name, replicas, cores, .. } in &self.tiers {
            writeln!(yaml, "- {{name: {name}, count: {replicas}, cpu: {cores}}}").unwrap();
        }
        yaml += "workload:\n";
        for index in 0..self.tiers.len() {
            writeln!(yaml, "- {{{}}}", self.class_keys(index)).unwrap();
        }
        yaml
    }

    /// Adds a service, a queue, or a cache with the tier behind it, or shares the last tier.
    fn grow(&mut self, dice: &mut Dice) {
        let last = self.tiers.len() - 1;
        let caller = dice.index(last + 1);
        if self.tiers[caller].hit_ratio.is_some() {
            return;
        }

        match dice.index(7) {
            0 | 1 if self.tiers.iter().all(|tier| tier.hit_ratio.is_none()) => {
                let hit_ratio = dice.between(0.7, 0.9);
                self.add_call(caller, last + 1, 1.0, String::new());
                self.tiers[last + 1].hit_ratio = Some(hit_ratio);
                if dice.chance(0.5) {
                    self.add_call(last + 1, last + 2, 1.0 - hit_ratio, String::new());
                } else {
                    self.add_call(
                        caller,
                        last + 2,
                        1.0 - hit_ratio,
                        format!(", on_miss: {}", NAMES[last + 1]),
                    );
                }
            }
            2 => {
                self.add_call(caller, last + 1, 0.3, ", probability: 0.3, async: true".into());
                self.tiers[last + 1].keys += ", binding: late";
            }
            3 if caller < last
                && self.tiers[caller].calls.iter().all(|call| call.callee != last) =>
            {
                self.add_call(caller, last, 0.2, ", probability: 0.2".into());
            }
            _ => {
                let share = dice.pick(&[1.0, 1.0, 0.6, 0.25]);
                let keys = format!(", probability: {share}, parallel: {}", dice.chance(0.4));
                self.add_call(caller, last + 1, share, keys);
            }
        }
    }

    /// Adds a call, and its callee if that is new.
    fn add_call(&mut self, caller: usize, callee: usize, share: f64, keys: String) {
        if callee == self.tiers.len() {
            self.tiers.push(Tier { name: NAMES[callee], ..Tier::default() });
        }
        let is_async = keys.contains("async");
        self.tiers[caller].calls.push(Call { callee, share, connections: None, is_async, keys });
    }

    /// Draws the size and the settings of a tier whose callees already have theirs.
    fn size_tier(&mut self, index: usize, dice: &mut Dice) {
        let tier = &mut self.tiers[index];
        let is_cache = tier.hit_ratio.is_some();
        tier.replicas = if is_cache { 1 } else { dice.pick(&[1, 2, 2, 3, 4]) };
        tier.cores = dice.pick(&[1, 1, 2]);
        let utilisation = if is_cache { 0.1 } else { dice.between(0.15, 0.6) };
        tier.work = WORK_MAX.min(utilisation * (tier.replicas * tier.cores) as f64 / tier.rate);
        tier.timeout = dice.chance(0.5).then(|| dice.between(1.0, 4.0));
        tier.attempts = dice.pick(&[1, 1, 1, 2]);
        let service = match dice.index(4) {
            0 => format!("fixed: {:.5}", tier.work),
            _ => format!("exponential: {{mean: {:.5}}}", tier.work),
        };
        let balance = dice.pick(&["round_robin", "least_connections", "random"]);
        write!(tier.keys, ", service: {{{service}}}, balance: {balance}").unwrap();
        tier.keys += dice.pick(&["", "", ", queue_limit: 100"]);
        let replica_rate = tier.rate / tier.replicas as f64;
        let ample = |seconds: f64| (4.0 * replica_rate * seconds) as usize + 4;
        if dice.chance(0.5) {
            let threads = ample(self.latency(index));
            write!(self.tiers[index].keys, ", threads: {threads}").unwrap();
        }
        for (position, call) in self.tiers[index].calls.clone().iter().enumerate() {
            let connections = ample(call.share * self.latency(call.callee));
            self.tiers[index].calls[position].connections =
                (!call.is_async && dice.chance(0.4)).then_some(connections);
        }
    }

    fn class_keys(&self, index: usize) -> String {
        let Tier { name, rate, hit_ratio, timeout, attempts, calls, keys, .. } = &self.tiers[index];
        let mut keys = format!("class: {name}, nodes: [{name}]{keys}");
        if index == 0 {
            let table = format!("{{at: 0, rate: {rate:.0}}}, {}", self.rates.join(", "));
            write!(keys, ", on_crash: fail, keys: {{count: {KEYS}}}").unwrap();
            write!(keys, ", arrivals: {{table: [{table}]}}").unwrap();
        }
        if let Some(hit_ratio) = hit_ratio {
            write!(keys, ", cache: {{capacity: {:.0}, warm: true}}", hit_ratio * KEYS).unwrap();
        }
        if let Some(timeout) = timeout {
            write!(keys, ", timeout: {:.3}", timeout * self.goal).unwrap();
        }
        if *attempts > 1 {
            write!(keys, ", retry: {{full_jitter: {{attempts: {attempts}, base: 10ms}}}}").unwrap();
        }
        let format_call = |call: &Call| {
            let pool = call.connections.map(|count| format!(", connections: {count}"));
            format!("{{class: {}{}{}}}", NAMES[call.callee], call.keys, pool.unwrap_or_default())
        };
        if !calls.is_empty() {
            write!(keys, ", calls: [{}]", Vec::from_iter(calls.iter().map(format_call)).join(", "))
                .unwrap();
        }
        keys
    }
}
