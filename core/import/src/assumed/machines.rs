//! Made-up machines that have the labels which services ask for, so that each service finds a place.
//!
//! There are three machines alike, or more where services keep their own containers apart. Each service in turn asks for
//! labels; every machine takes them on unless it already has others, or a service before would lose its place. Where no
//! machine can take them, new ones are made. In the end all have the labels by which containers are kept near or apart,
//! such as zones. Where containers are said to be on nodes that no file describes, the machines are those.

use super::NODE_COUNT;
use super::labels::{Labels, canonical_key, label_as_kubelet, other_value};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_scenario::{Expression, HOSTNAME, Match, Operator, ServiceSpec, Unsatisfied};

/// The most machines that one service asks for.
const MACHINES_MAX: u16 = 1_000;

/// A machine that no file names.
#[derive(Clone, Debug)]
pub struct Machine {
    /// A name that a service asks for; without it, w1, w2, ... by its place.
    pub name: Option<String>,
    /// The labels that services ask for.
    pub labels: Labels,
    /// Those, and all that it has without being asked.
    effective_labels: Labels,
}

impl Machine {
    /// One at this place, about which nothing is said.
    fn new(place: usize, name: Option<String>) -> Self {
        let mut machine = Self { name, labels: Labels::new(), effective_labels: Labels::new() };
        machine.refresh_labels(place);
        machine
    }

    fn refresh_labels(&mut self, place: usize) {
        self.effective_labels = self.labels.clone();
        label_as_kubelet(&mut self.effective_labels);
        let name = self.name.clone().unwrap_or_else(|| format!("w{}", place + 1));
        self.effective_labels.insert(HOSTNAME.to_owned(), name);
    }

    /// Whether this is a node for a service that wishes for one of these terms.
    pub fn meets(&self, wish: &[Match]) -> bool {
        wish.is_empty()
            || wish.iter().any(|term| term.iter().all(|expression| expression.holds(&self.effective_labels)))
    }

    /// This machine, at `place`, with the labels of a term, unless it has others already. `taken` are the names there are.
    fn with_term(&self, place: usize, term: &[Expression], taken: &BTreeSet<String>) -> Option<Self> {
        let mut changed = self.clone();
        for expression in term.iter().filter(|expression| !expression.holds(&self.effective_labels)) {
            let values = &expression.values;
            if expression.key == HOSTNAME {
                if changed.name.is_some() || expression.operator != Operator::In {
                    return None;
                }
                changed.name = Some(values.iter().find(|name| !taken.contains(*name))?.clone());
                continue;
            }
            let number = || values.first().and_then(|value| value.parse::<i64>().ok());
            let value = match expression.operator {
                Operator::In => values.get(place % values.len().max(1)).cloned(),
                Operator::Exists => Some(String::new()),
                Operator::Gt => number().and_then(|bound| bound.checked_add(1)).map(|value| value.to_string()),
                Operator::Lt => number().and_then(|bound| bound.checked_sub(1)).map(|value| value.to_string()),
                Operator::NotIn => other_value(&expression.key, values),
                Operator::DoesNotExist => None,
            };
            if changed.labels.insert(canonical_key(&expression.key).to_owned(), value?).is_some() {
                return None;
            }
        }
        changed.refresh_labels(place);
        term.iter().all(|expression| expression.holds(&changed.effective_labels)).then_some(changed)
    }
}

/// Machines for these services.
pub fn machines(services: &[ServiceSpec]) -> Vec<Machine> {
    let mut machines = unlabelled(services);
    let mut kept: Vec<Vec<Match>> = Vec::new();
    for service in services {
        let wish = required_terms(service);
        if wish.is_empty() || kept.contains(&wish) {
            continue;
        }
        let mut takes = |machine: &Machine| service.placed_on.is_empty() || is_on(service, machine);
        if !machines.iter().filter(|machine| takes(machine)).any(|machine| machine.meets(&wish)) {
            let more = anti_affinity_count(service).max(NODE_COUNT);
            wish.iter().any(|term| add_labels_or_nodes(&mut machines, term, &kept, more, &mut takes));
        }
        kept.push(wish);
    }
    let asked: BTreeSet<_> = kept.iter().flatten().flatten().map(|expression| expression.key.as_str()).collect();
    let domains = domains(services);
    for (place, machine) in machines.iter_mut().enumerate() {
        // What a kubelet sets holds without being asked for; where it matters, it is written down.
        let known = machine.effective_labels.iter().filter(|(key, _)| *key != HOSTNAME && asked.contains(key.as_str()));
        machine.labels.extend(known.map(|(key, value)| (key.clone(), value.clone())));
        for (key, count) in &domains {
            let word = key.rsplit('/').next().unwrap_or(key);
            let value = || format!("{word}-{}", place % usize::from(*count) + 1);
            machine.labels.entry(key.clone()).or_insert_with(value);
        }
        machine.refresh_labels(place);
    }
    machines
}

/// The machines before they have any labels: those on which containers are, or enough for all.
fn unlabelled(services: &[ServiceSpec]) -> Vec<Machine> {
    let names: BTreeSet<&String> = services.iter().flat_map(|service| &service.placed_on).collect();
    if !names.is_empty() {
        let named = names.into_iter().filter(|name| !name.is_empty()).enumerate();
        return named.map(|(place, name)| Machine::new(place, Some(name.clone()))).collect();
    }
    let containers: usize = services.iter().map(|service| usize::from(service.replicas)).sum();
    // A node of Kubernetes takes 110 pods.
    let full = u16::try_from(containers.div_ceil(100)).unwrap_or(MACHINES_MAX).min(MACHINES_MAX);
    let count = services.iter().map(anti_affinity_count).max().unwrap_or(0).max(NODE_COUNT).max(full);
    (0..count.into()).map(|place| Machine::new(place, None)).collect()
}

/// Whether a machine has containers of a service from the start.
fn is_on(service: &ServiceSpec, machine: &Machine) -> bool {
    machine.name.as_ref().is_some_and(|name| service.placed_on.contains(name))
}

/// Gives the labels of a term to every machine that takes them, or makes as many as `more` with them. False when there
/// can be no such machine. The wishes that are `kept` stay met where they are.
fn add_labels_or_nodes(
    machines: &mut Vec<Machine>,
    term: &[Expression],
    kept: &[Vec<Match>],
    more: u16,
    takes: &mut impl FnMut(&Machine) -> bool,
) -> bool {
    let mut names: BTreeSet<_> = machines.iter().map(|machine| machine.effective_labels[HOSTNAME].clone()).collect();
    let mut any = false;
    for (place, machine) in machines.iter_mut().enumerate().filter(|(_, machine)| takes(machine)) {
        let Some(changed) = machine.with_term(place, term, &names) else { continue };
        if kept.iter().all(|wish| !machine.meets(wish) || changed.meets(wish)) {
            names.insert(changed.effective_labels[HOSTNAME].clone());
            *machine = changed;
            any = true;
        }
    }
    for _ in 0..if any { 0 } else { more } {
        let place = machines.len();
        let Some(machine) = Machine::new(place, None).with_term(place, term, &names) else { break };
        names.insert(machine.effective_labels[HOSTNAME].clone());
        machines.push(machine);
        any = true;
    }
    any
}

/// The places of the machines that a service may be on, or is on.
pub fn eligible_machines(service: &ServiceSpec, machines: &[Machine]) -> Vec<usize> {
    let wish = required_terms(service);
    let takes =
        |machine: &Machine| if service.placed_on.is_empty() { machine.meets(&wish) } else { is_on(service, machine) };
    (0..machines.len()).filter(|place| takes(&machines[*place])).collect()
}

/// What a service asks of a node: one of these terms; without any, nothing.
fn required_terms(service: &ServiceSpec) -> Vec<Match> {
    let equals = |(key, value): (&String, &String)| Expression {
        key: key.clone(),
        values: vec![value.clone()],
        ..Expression::default()
    };
    let selector: Match = service.node_selector.iter().map(equals).collect();
    match &service.affinity.node.required[..] {
        [] if selector.is_empty() => Vec::new(),
        [] => vec![selector],
        terms => terms.iter().map(|term| [&selector[..], term].concat()).collect(),
    }
}

/// How many machines a service needs because its containers keep away from each other.
fn anti_affinity_count(service: &ServiceSpec) -> u16 {
    let hard = service.spread.iter().filter(|spread| spread.unsatisfied == Unsatisfied::DoNotSchedule);
    let domains = hard.filter_map(|spread| spread.min_domains).max().unwrap_or(0);
    let mut labels = service.labels.clone();
    labels.entry("service".to_owned()).or_insert_with(|| service.name.clone());
    let mut terms = service.affinity.anti.required.iter();
    let is_apart = terms.any(|term| term.labels.iter().all(|expression| expression.holds(&labels)));
    if is_apart { service.replicas.max(domains) } else { domains }.min(MACHINES_MAX)
}

/// The labels by which containers are kept near or apart, a machine's name left out, and how many values each has to have.
fn domains(services: &[ServiceSpec]) -> BTreeMap<String, u16> {
    let mut domains = BTreeMap::new();
    for service in services {
        let affinity = [&service.affinity.pod, &service.affinity.anti];
        let preferred = affinity.iter().flat_map(|of| of.preferred.iter().map(|preference| &preference.topology));
        let required = affinity.iter().flat_map(|of| of.required.iter().map(|term| &term.topology));
        let spread = service.spread.iter().filter(|spread| !spread.optional).map(|spread| &spread.topology);
        for key in preferred.chain(required).chain(spread).filter(|key| *key != HOSTNAME) {
            let count = domains.entry(key.clone()).or_insert(NODE_COUNT);
            *count = anti_affinity_count(service).max(*count);
        }
    }
    domains
}
