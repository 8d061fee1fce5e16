//! Assumptions for what Compose files and manifests leave out: machines, image sizes, start-up times.

mod labels;
mod machines;

use labels::is_default_label;
pub(super) use labels::label_as_kubelet;
use switchyard_base::order::Gather as _;

use machines::{Machine, eligible_machines, machines};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::hint::short;
use switchyard_scenario::{Detect, Network, NodeSpec, Policies, Scenario, ServiceKind, ServiceSpec, VERSION};

/// The machines: so many, alike.
pub(super) const NODE_COUNT: u16 = 3;
/// What one machine has: processors, mebibytes of memory and of disk.
pub(super) const HOST_CAPACITY: [f64; 3] = [4.0, 16_384.0, 102_400.0];
/// The size of an image, in megabytes, and how many of them a node fetches in a second.
pub(super) const IMAGE_MB: f64 = 100.0;
const BANDWIDTH: f64 = 100.0;
/// How long a container takes from its start until it serves.
pub(super) const START_DELAY: Duration = Duration::SECOND;
/// The work of a job.
pub(super) const JOB_DURATION: Duration = Duration::from_secs(5);
/// How long a run is, at least.
const RUN_LENGTH_MIN: Duration = Duration::from_secs(180);

/// These in words.
pub(super) const ASSUMPTIONS_NOTE: &str = "an image is taken to be 100 MB and to be fetched in a second, a container to serve a \
                                second after its start, a job to be 5 s of work, and machines to have 4 processors \
                                and 16 GiB where nothing else is said";

/// Machines on which each service finds a place: with the labels that it asks for, and room for the largest container
/// and for all of them together.
pub(super) fn nodes(services: &[ServiceSpec], host: [f64; 3]) -> Vec<NodeSpec> {
    let machines = machines(services);
    let host = RESOURCES.map(str::to_owned).into_iter().zip(host).collect();
    let sizes = sizes(services, &machines, &host);
    let mut nodes: Vec<NodeSpec> = Vec::new();
    for machine in machines {
        match nodes.last_mut() {
            Some(last) if last.name.is_none() && machine.name.is_none() && last.labels == machine.labels => {
                last.count += 1;
            }
            _ => nodes.push(NodeSpec {
                name: machine.name,
                labels: machine.labels,
                cpu: sizes[RESOURCES[0]],
                memory: sizes[RESOURCES[1]],
                disk: sizes[RESOURCES[2]],
                extended: sizes
                    .iter()
                    .filter(|(name, size)| !RESOURCES.contains(&name.as_str()) && **size > 0.0)
                    .map(|(name, size)| (name.clone(), *size as u64))
                    .gather(),
                ..NodeSpec::default()
            }),
        }
    }
    nodes
}

/// The three resources that every machine has.
const RESOURCES: [&str; 3] = ["cpu", "memory", "disk"];

type Amounts = BTreeMap<String, f64>;

/// What each machine has to have, and no less than `host`.
fn sizes(services: &[ServiceSpec], machines: &[Machine], host: &Amounts) -> Amounts {
    let mut largest = host.keys().map(|name| (name.clone(), 0.0)).gather::<Amounts>();
    let mut held = vec![Amounts::new(); machines.len()];
    for service in services {
        let places = eligible_machines(service, machines);
        let share = match service.kind {
            ServiceKind::Daemon => 1.0,
            _ => f64::from(service.replicas) / places.len() as f64,
        };
        for (name, amount) in amounts(service) {
            for place in &places {
                *held[*place].entry(name.clone()).or_default() += amount * share;
            }
            let most = largest.entry(name).or_default();
            *most = f64::max(*most, amount);
        }
    }
    let size = |(name, largest): (String, f64)| {
        let host = host.get(&name).copied().unwrap_or(0.0);
        let most = held.iter().filter_map(|held| held.get(&name)).copied().fold(0.0, f64::max);
        let needed = if most > host { most + largest } else { largest };
        // Whole units, and no more than a node may have: what is larger waits, and says why.
        let most = if RESOURCES.contains(&name.as_str()) { 4_000_000.0 } else { 1e15 };
        (name, (needed.min(most) + 0.999).floor().max(host.floor()))
    };
    largest.into_iter().map(size).gather()
}

/// What each container of a service holds of a machine.
fn amounts(service: &ServiceSpec) -> Amounts {
    let requests = &service.requests;
    let limits = &service.limits;
    let common = [requests.cpu.or(limits.cpu), requests.memory.or(limits.memory), requests.disk.or(limits.disk)];
    let common = RESOURCES.into_iter().zip(common).map(|(name, amount)| (name.to_owned(), amount.unwrap_or(0.0)));
    common.chain(requests.extended.iter().map(|(name, amount)| (name.clone(), *amount as f64))).gather()
}

/// What these machines are made up with, beside their number and size: a sentence, when there is anything. What every
/// kubelet says is not worth one, and names are those of nodes that the file speaks of.
pub(super) fn assumptions_note(nodes: &[NodeSpec]) -> Option<String> {
    const SHOWN_MAX: usize = 8;
    let mut labels: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (key, value) in nodes.iter().flat_map(|node| &node.labels).filter(|(key, value)| !is_default_label(key, value))
    {
        labels.entry(key).or_default().insert(value);
    }
    for name in nodes.iter().flat_map(|node| node.extended.keys()) {
        labels.entry(name).or_default();
    }
    let shorten = |mut words: Vec<String>, between: &str| {
        if words.len() > SHOWN_MAX {
            words.truncate(SHOWN_MAX);
            words.push("...".to_owned());
        }
        words.join(between)
    };
    let word = |(key, values): (&&str, &BTreeSet<&str>)| {
        let values = values.iter().filter(|value| !value.is_empty()).map(|value| short(value)).collect();
        match shorten(values, "|") {
            values if values.is_empty() => short(key),
            values => format!("{}={values}", short(key)),
        }
    };
    let words = shorten(labels.iter().map(word).collect(), ", ");
    (!words.is_empty()).then(|| format!("machines are made up with what the file asks for: {words}"))
}

/// A scenario of services, its machines left out.
pub(super) fn scenario(services: Vec<ServiceSpec>) -> Scenario {
    let slowest = services.iter().filter_map(|service| service.health.as_ref()).map(|health| {
        let tries = Duration((health.interval.0 + health.timeout.0).saturating_mul(health.retries.into()));
        health.start_period + tries
    });
    let slowest = slowest.max().unwrap_or_default().min(Duration::from_secs(86_400));
    Scenario {
        version: VERSION,
        seed: 1,
        until: Some(Time((RUN_LENGTH_MIN + slowest).0)),
        network: Network { bandwidth: Some(BANDWIDTH), ..Network::default() },
        policies: Policies {
            detect: Some(Detect { heartbeat: Duration::SECOND, timeout: Duration::from_secs(5) }),
            ..Policies::default()
        },
        services,
        ..Scenario::default()
    }
}
