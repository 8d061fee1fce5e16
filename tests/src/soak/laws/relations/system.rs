//! Small random systems of services, with failure handling from the tables of policies.
//!
//! The relations observe the tier `main`. Its three replicas take a listed load, either directly
//! or as the calls of the tier `front`.

use super::case::{draw_duration, draw_policy, one_in, pick, policy};
use crate::soak::random_policy_key;
use switchyard::admit::Admit;
use switchyard::balance::Balance;
use switchyard::clock::{Duration, Time};
use switchyard::detect::{DetectPolicy, Detection};
use switchyard::guard::Guard;
use switchyard::heal::Heal;
use switchyard::policy::{Family, ParamKind, Policy, Value};
use switchyard::rng::Rng;
use switchyard_api::scenario::to_inline_yaml;

/// The work of a request in the tier `front`.
pub const FRONT_WORK: Duration = Duration::from_millis(1);
const REQUESTS: usize = 40;

#[derive(Clone)]
pub struct System {
    /// Whether `main` is called by `front`, and not by the clients.
    pub has_front: bool,
    /// Whether the replicas of `main` are containers, and not plain nodes.
    pub has_containers: bool,
    pub front_nodes: usize,
    /// The cores of a replica of `main`, and the further cores of its node.
    pub cores: u32,
    pub spare_cores: u32,
    /// The arrival and the key of each request.
    pub requests: Vec<(Time, u64)>,
    /// The work of a request in `main`.
    pub work: Duration,
    pub balance: Policy<Balance>,
    pub guard: Option<Policy<Guard>>,
    pub admit: Option<Policy<Admit>>,
    pub heal: Option<Policy<Heal>>,
    pub detect: Option<DetectPolicy>,
    pub until: Time,
    /// Further keys of the class `main`, of the call to it, of `policies` and of the scenario.
    pub main_keys: Vec<String>,
    pub call_keys: Vec<String>,
    pub policy_keys: Vec<String>,
    pub scenario_keys: Vec<String>,
    /// Further items of `nodes`, `services`, `workload` and `script`.
    pub nodes: Vec<String>,
    pub services: Vec<String>,
    pub classes: Vec<String>,
    pub script: Vec<String>,
}

impl System {
    /// Draws a system without faults, whose load lasts for about 2 s.
    pub fn draw(rng: &mut Rng) -> Self {
        let mut arrival = Time::ZERO;
        let mut requests = Vec::new();
        for _ in 0..REQUESTS {
            arrival = arrival + draw_off_grid(rng, 1, 100, 0);
            requests.push((arrival, rng.below(20)));
        }

        Self {
            has_front: !one_in(rng, 3),
            has_containers: one_in(rng, 2),
            front_nodes: 1,
            cores: pick(rng, &[1, 2]),
            spare_cores: 0,
            requests,
            work: draw_off_grid(rng, 20, 120, 1),
            balance: draw_policy(rng),
            guard: draw_optional(rng),
            admit: draw_optional(rng),
            heal: draw_optional(rng),
            detect: (!one_in(rng, 3)).then(|| draw_detector(rng, 15_000)),
            until: Time::ZERO + Duration::from_millis(4_000),
            main_keys: Vec::new(),
            call_keys: Vec::new(),
            policy_keys: Vec::new(),
            scenario_keys: Vec::new(),
            nodes: Vec::new(),
            services: Vec::new(),
            classes: Vec::new(),
            script: Vec::new(),
        }
    }

    /// Makes a replica of `main` slow or lets it return errors, and gives its callers a timeout
    /// and perhaps retries.
    pub fn add_trouble(&mut self, rng: &mut Rng) {
        let node = format!("m{}", 1 + rng.below(3));
        let at = draw_duration(rng, 1, 1_000);
        if one_in(rng, 2) {
            self.script.push(format!("{{at: {at}, slow: {{node: {node}, factor: 0.1}}}}"));
        } else {
            self.script.push(format!("{{at: {at}, set_errors: {{nodes: {{{node}: 1}}}}}}"));
        }

        self.main_keys.push(format!("timeout: {}", draw_off_grid(rng, 150, 600, 21)));
        if one_in(rng, 2) {
            self.main_keys.push("retry: {fixed: {attempts: 2}}".to_owned());
        }
        if one_in(rng, 2) {
            self.policy_keys.push("client: {cancel: true}".to_owned());
        }
    }

    /// Returns whether the workers watch each other, so that their number matters.
    pub fn detects_by_peers(&self) -> bool {
        self.detect.as_ref().is_some_and(|detect| matches!(detect.key(), "swim" | "gossip"))
    }

    /// Returns the system as a scenario, whose network has no latency.
    pub fn text(&self, seed: u64) -> String {
        let Self { cores, work, until, .. } = self;
        let mut nodes = vec![format!("{{name: m, count: 3, cpu: {}}}", cores + self.spare_cores)];
        let mut services = Vec::new();
        let mut classes = Vec::new();

        let mut main = vec!["class: main".to_owned()];
        main.extend(self.main_keys.iter().cloned());
        main.extend(key_for("guard", self.guard.as_ref()));
        if self.has_containers {
            main.push("served_by: api".to_owned());
            services.push(format!(
                "{{name: api, replicas: 3, limits: {{cpu: {cores}}}, requests: {{cpu: 0.25}}, \
                  placed_on: [m1, m2, m3]}}"
            ));
        } else {
            main.push("nodes: [m]".to_owned());
        }

        if self.has_front {
            let call = self.call_keys.join(", ");
            let tasks = self.list_requests(Duration::ZERO, FRONT_WORK);
            nodes.push(format!("{{name: f, count: {}, cpu: 64, containers: 0}}", self.front_nodes));
            classes.push(format!(
                "{{class: front, nodes: [f], balance: round_robin, admit: [], tasks: [{tasks}], \
                  calls: [{{class: main, {call}}}]}}"
            ));
            main.push(format!("service: {{fixed: {work}}}"));
        } else {
            main.push(format!("tasks: [{}]", self.list_requests(FRONT_WORK, *work)));
        }
        classes.push(format!("{{{}}}", main.join(", ")));

        let mut policies = self.policy_keys.clone();
        policies.extend(key_for("balance", Some(&self.balance)));
        policies.extend(key_for("admit", self.admit.as_ref()));
        policies.extend(key_for("heal", self.heal.as_ref()));
        policies.extend(key_for("detect", self.detect.as_ref()));

        let list = |first: Vec<String>, more: &[String]| [first, more.to_vec()].concat().join(", ");
        format!(
            "{{version: 1, seed: {seed}, until: {until}, nodes: [{}], services: [{}], \
              workload: [{}], policies: {{{}}}, script: [{}], {}}}",
            list(nodes, &self.nodes),
            list(services, &self.services),
            list(classes, &self.classes),
            policies.join(", "),
            self.script.join(", "),
            self.scenario_keys.join(", "),
        )
    }

    fn list_requests(&self, delay: Duration, work: Duration) -> String {
        let mut tasks = Vec::new();
        for &(arrival, key) in &self.requests {
            tasks.push(format!("{{arrival: {}, work: {work}, key: k{key}}}", arrival + delay));
        }
        tasks.join(", ")
    }
}

/// Draws a time that is `offset` microseconds beyond a multiple of 64. Arrivals, completions and
/// timeouts with different offsets do not coincide, so the order of simultaneous events is no issue.
fn draw_off_grid(rng: &mut Rng, min_millis: u64, max_millis: u64, offset: u64) -> Duration {
    Duration(draw_duration(rng, min_millis, max_millis).0 / 64 * 64 + offset)
}

fn key_for<F: Family>(key: &str, policy: Option<&Policy<F>>) -> Option<String> {
    Some(format!("{key}: {}", to_inline_yaml(policy?)))
}

/// Draws a policy in two cases of three. Its counts and rates are so low that it acts on a load
/// of a few dozen requests.
fn draw_optional<F: Family>(rng: &mut Rng) -> Option<Policy<F>> {
    if one_in(rng, 3) {
        return None;
    }
    let mut policy = draw_policy::<F>(rng);
    for param in policy.entry().params {
        let value = match (param.key, &param.kind) {
            ("min" | "max", _) => continue,
            // The tier `front` would be ejected for the time that it waits for `main`.
            ("slow", _) => Value::Duration(Duration::from_secs(60)),
            ("max_percent", _) => Value::Real(pick(rng, &[10.0, 40.0, 100.0])),
            ("deviations" | "reserve", _) => Value::Real(pick(rng, &[0.5, 1.0])),
            ("rate", _) => Value::Real(pick(rng, &[7.0, 17.0])),
            (_, ParamKind::Integer { .. }) => Value::Integer(pick(rng, &[2, 3, 5])),
            _ => continue,
        };
        if param.kind.allows(&value) {
            policy = policy.with(param.key, value);
        }
    }
    Some(policy)
}

/// Draws a detector that notices a crash within 2 s, or gossip with the timeout `gossip_millis`.
/// Gossip raises false alarms if it is as quick as the others.
pub fn draw_detector(rng: &mut Rng, gossip_millis: u64) -> DetectPolicy {
    let mut policy = policy::<Detection>(random_policy_key::<Detection>(rng));
    for param in policy.entry().params {
        let millis = match param.key {
            "heartbeat" | "period" => 200,
            "timeout" | "pause" | "margin" => 700,
            "fail" => gossip_millis,
            _ => continue,
        };
        policy = policy.with(param.key, Value::Duration(Duration::from_millis(millis)));
    }
    policy
}
