//! Generates machines with the labels that services require, so that every service can be
//! scheduled.
//!
//! There are three identical machines (`NODE_COUNT`), or more if the number of pods, a service's
//! anti-affinities or the `min_domains` of its topology spread constraints require it. If
//! no machine has the labels that a service requires, they are added to every machine, unless the
//! machine has conflicting labels or would no longer match an earlier service. If no machine can
//! accept them, new machines are added. Finally, all machines get the topology labels used by
//! affinity and spread rules, such as zones. If containers are already bound to nodes that no file
//! describes, those nodes are the initial machines.

use super::NODE_COUNT;
use super::labels::{Labels, add_kubelet_labels, canonical_key, label_value_not_in};
use super::rivals::Rivals;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::order::CollectOrdered as _;
use switchyard_scenario::{
    Expression, HOSTNAME, Match, Operator, ServiceKind, ServiceSpec, Unsatisfied,
};

/// The maximum number of machines generated for one service.
const MACHINES_MAX: u16 = 1_000;

/// A generated machine, which no imported file describes.
#[derive(Clone, Debug)]
pub struct Machine {
    /// The name that a service requires. Unnamed machines are called `w1`, `w2`, ... by position.
    pub name: Option<String>,
    /// The labels that services ask for.
    pub labels: Labels,
    /// All labels of the machine: `labels`, the kubelet's defaults and the hostname.
    effective_labels: Labels,
}

impl Machine {
    /// Creates the machine at `index`, with only the default labels.
    fn new(index: usize, name: Option<String>) -> Self {
        let mut machine = Self { name, labels: Labels::new(), effective_labels: Labels::new() };
        machine.refresh_labels(index);
        machine
    }

    fn refresh_labels(&mut self, index: usize) {
        self.effective_labels = self.labels.clone();
        add_kubelet_labels(&mut self.effective_labels);
        let name = self.name.clone().unwrap_or_else(|| format!("w{}", index + 1));
        self.effective_labels.insert(HOSTNAME.to_owned(), name);
    }

    /// Returns whether the machine matches at least one of the node selector `terms`, or `terms` is
    /// empty.
    pub fn matches_terms(&self, terms: &[Match]) -> bool {
        terms.is_empty()
            || terms
                .iter()
                .any(|term| term.iter().all(|expression| expression.holds(&self.effective_labels)))
    }

    /// Returns a copy of this machine (at `index`) relabelled to match `term`, or `None` if its
    /// labels conflict. `taken` holds the hostnames in use.
    fn with_term(
        &self,
        index: usize,
        term: &[Expression],
        taken: &BTreeSet<String>,
    ) -> Option<Self> {
        let mut changed = self.clone();
        for expression in term.iter().filter(|expression| !expression.holds(&self.effective_labels))
        {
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
                Operator::In => values.get(index % values.len().max(1)).cloned(),
                Operator::Exists => Some(String::new()),
                Operator::Gt => {
                    number().and_then(|bound| bound.checked_add(1)).map(|value| value.to_string())
                }
                Operator::Lt => {
                    number().and_then(|bound| bound.checked_sub(1)).map(|value| value.to_string())
                }
                Operator::NotIn => label_value_not_in(&expression.key, values),
                Operator::DoesNotExist => None,
            };
            if changed.labels.insert(canonical_key(&expression.key).to_owned(), value?).is_some() {
                return None;
            }
        }

        changed.refresh_labels(index);
        term.iter().all(|expression| expression.holds(&changed.effective_labels)).then_some(changed)
    }
}

/// Generates machines on which all `services` can be scheduled.
pub fn generate_machines(services: &[ServiceSpec], rivals: &Rivals) -> Vec<Machine> {
    let min_counts: Vec<u16> =
        (0..services.len()).map(|index| min_machine_count(services, index, rivals)).collect();
    let mut machines = initial_machines(services, &min_counts);
    let mut earlier_requirements: Vec<Vec<Match>> = Vec::new();
    for service in services {
        let terms = required_terms(service);
        if terms.is_empty() || earlier_requirements.contains(&terms) {
            continue;
        }

        // `placed_on` names the nodes on which a service's containers start out running.
        let mut is_eligible =
            |machine: &Machine| service.placed_on.is_empty() || is_bound_to(service, machine);
        if !machines
            .iter()
            .filter(|machine| is_eligible(machine))
            .any(|machine| machine.matches_terms(&terms))
        {
            // Later services with the same terms get no machines of their own.
            let alike = services.iter().zip(&min_counts);
            let new_count = alike
                .filter(|(other, count)| **count > NODE_COUNT && required_terms(other) == terms)
                .fold(NODE_COUNT, |max, (_, count)| max.max(*count));
            // The terms are alternatives, so one satisfied term is enough.
            for term in &terms {
                if add_labels_or_nodes(
                    &mut machines,
                    term,
                    &earlier_requirements,
                    new_count,
                    &mut is_eligible,
                ) {
                    break;
                }
            }
        }
        earlier_requirements.push(terms);
    }

    let required_keys: BTreeSet<_> = earlier_requirements
        .iter()
        .flatten()
        .flatten()
        .map(|expression| expression.key.as_str())
        .collect_ordered();
    let domains = domains(services, &min_counts);
    for (index, machine) in machines.iter_mut().enumerate() {
        // Kubelet labels apply implicitly. Make them explicit if a service selects on them.
        let required_labels = machine
            .effective_labels
            .iter()
            .filter(|(key, _)| *key != HOSTNAME && required_keys.contains(key.as_str()));
        machine.labels.extend(required_labels.map(|(key, value)| (key.clone(), value.clone())));

        for (key, count) in &domains {
            let prefix = key.rsplit('/').next().unwrap_or(key);
            let value = || format!("{prefix}-{}", index % usize::from(*count) + 1);
            machine.labels.entry(key.clone()).or_insert_with(value);
        }
        machine.refresh_labels(index);
    }
    machines
}

/// Returns the initial, unlabelled machines: those to which containers are already bound, or else
/// enough for all containers.
fn initial_machines(services: &[ServiceSpec], min_counts: &[u16]) -> Vec<Machine> {
    let names: BTreeSet<&String> =
        services.iter().flat_map(|service| &service.placed_on).collect_ordered();
    if !names.is_empty() {
        let named = names.into_iter().filter(|name| !name.is_empty()).enumerate();
        return named.map(|(index, name)| Machine::new(index, Some(name.clone()))).collect();
    }
    let containers: usize = services.iter().map(|service| usize::from(service.replicas)).sum();
    // Plan for 100 pods per machine, since a Kubernetes node runs at most 110.
    let needed_for_pods =
        u16::try_from(containers.div_ceil(100)).unwrap_or(MACHINES_MAX).min(MACHINES_MAX);
    let count = min_counts.iter().copied().fold(NODE_COUNT.max(needed_for_pods), u16::max);
    (0..count.into()).map(|index| Machine::new(index, None)).collect()
}

/// Returns whether a container of `service` is bound to `machine` from the start.
fn is_bound_to(service: &ServiceSpec, machine: &Machine) -> bool {
    machine.name.as_ref().is_some_and(|name| service.placed_on.contains(name))
}

/// Adds the labels of `term` to every eligible machine that can accept them, or else creates up to
/// `new_count` machines with them. A machine keeps matching the `earlier_requirements` that it
/// matched before. Returns whether any machine got the labels.
fn add_labels_or_nodes(
    machines: &mut Vec<Machine>,
    term: &[Expression],
    earlier_requirements: &[Vec<Match>],
    new_count: u16,
    is_eligible: &mut impl FnMut(&Machine) -> bool,
) -> bool {
    let mut names: BTreeSet<_> =
        machines.iter().map(|machine| machine.effective_labels[HOSTNAME].clone()).collect_ordered();
    let mut has_match = false;
    for (index, machine) in
        machines.iter_mut().enumerate().filter(|(_, machine)| is_eligible(machine))
    {
        let Some(changed) = machine.with_term(index, term, &names) else { continue };
        if earlier_requirements
            .iter()
            .all(|terms| !machine.matches_terms(terms) || changed.matches_terms(terms))
        {
            names.insert(changed.effective_labels[HOSTNAME].clone());
            *machine = changed;
            has_match = true;
        }
    }
    if has_match {
        return true;
    }

    for _ in 0..new_count {
        let index = machines.len();
        let Some(machine) = Machine::new(index, None).with_term(index, term, &names) else { break };
        names.insert(machine.effective_labels[HOSTNAME].clone());
        machines.push(machine);
        has_match = true;
    }
    has_match
}

/// Returns the indices of the machines that `service` may run on, or is already bound to.
pub fn eligible_machines(service: &ServiceSpec, machines: &[Machine]) -> Vec<usize> {
    let terms = required_terms(service);
    let is_eligible = |machine: &Machine| {
        if service.placed_on.is_empty() {
            machine.matches_terms(&terms)
        } else {
            is_bound_to(service, machine)
        }
    };
    (0..machines.len()).filter(|index| is_eligible(&machines[*index])).collect()
}

/// Returns the node selector terms of `service`, of which a node must match one. An empty list
/// allows every node.
pub fn required_terms(service: &ServiceSpec) -> Vec<Match> {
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

/// Returns the number of machines that the service at `index` needs to satisfy its anti-affinity
/// and spread constraints. Each container of a rival that is placed earlier may take one away.
fn min_machine_count(services: &[ServiceSpec], index: usize, rivals: &Rivals) -> u16 {
    let service = &services[index];
    let hard_constraints =
        service.spread.iter().filter(|spread| spread.unsatisfied == Unsatisfied::DoNotSchedule);
    let domains = hard_constraints.filter_map(|spread| spread.min_domains).max().unwrap_or(0);

    let mut count = if rivals.avoid_each_other(index, index) { service.replicas } else { 1 };
    // More machines help neither against a daemon, nor containers that have their nodes.
    let is_movable =
        |service: &ServiceSpec| service.kind != ServiceKind::Daemon && service.placed_on.is_empty();
    if is_movable(service) && service.replicas > 0 {
        for other in rivals.earlier_rivals(index).map(|other| &services[other]) {
            if is_movable(other) {
                count = count.saturating_add(other.replicas);
            }
        }
    }
    count.max(domains).min(MACHINES_MAX)
}

/// Returns the topology keys of the affinity and spread rules, except the hostname, each with the
/// number of distinct values it needs.
fn domains(services: &[ServiceSpec], min_counts: &[u16]) -> BTreeMap<String, u16> {
    let mut domains = BTreeMap::new();
    for (service, min_count) in services.iter().zip(min_counts) {
        let affinity = [&service.affinity.pod, &service.affinity.anti];
        let preferred = affinity
            .iter()
            .flat_map(|rules| rules.preferred.iter().map(|preference| &preference.topology));
        let required =
            affinity.iter().flat_map(|rules| rules.required.iter().map(|term| &term.topology));
        // An `optional` constraint tolerates nodes that lack its topology label.
        let spread =
            service.spread.iter().filter(|spread| !spread.optional).map(|spread| &spread.topology);
        for key in preferred.chain(required).chain(spread).filter(|key| *key != HOSTNAME) {
            let count = domains.entry(key.clone()).or_insert(NODE_COUNT);
            *count = (*min_count).max(*count);
        }
    }
    domains
}
