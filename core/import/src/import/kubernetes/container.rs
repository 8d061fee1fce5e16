//! Containers of a pod: their resources and probes.

use super::rules::Range;
use crate::clock::Duration;
use crate::import::quantity::{MEBIBYTE, quantity};
use crate::import::tree::{entries, field, items, read, text, whole};
use crate::order::Gather as _;
use crate::scenario::{Amounts, Health};
use crate::yaml::{Node, ReadError, Value};
use std::collections::{BTreeMap, BTreeSet};

/// Amounts by the names that manifests use: memory and disk in mebibytes, all else as it is counted.
pub type Resources = BTreeMap<String, f64>;

/// What is read of a container, or has no meaning for where and when it runs.
pub const KEYS: &[&str] = &[
    "args",
    "command",
    "env",
    "envFrom",
    "image",
    "imagePullPolicy",
    "livenessProbe",
    "name",
    "ports",
    "readinessProbe",
    "resizePolicy",
    "resources",
    "restartPolicy",
    "securityContext",
    "startupProbe",
    "stdin",
    "stdinOnce",
    "terminationMessagePath",
    "terminationMessagePolicy",
    "tty",
    "volumeDevices",
    "volumeMounts",
    "workingDir",
];

pub struct Container {
    pub image: String,
    pub requests: Resources,
    pub startup: Option<Health>,
    pub liveness: Option<Health>,
    pub readiness: Option<Health>,
    /// An init container that goes on beside the others.
    pub stays: bool,
    /// Whether it takes ports of its node for itself.
    pub takes_ports: bool,
}

/// A container, which gets from `range` what it does not say.
pub fn container(node: &Node, range: &Range) -> Result<Container, ReadError> {
    let said = read(node, "resources", |said| {
        let mut requests = read(said, "requests", resources)?.unwrap_or_default();
        let limits = read(said, "limits", resources)?.unwrap_or_default();
        for (name, limit) in &limits {
            let request = *requests.entry(name.clone()).or_insert(*limit);
            if request > *limit {
                let at = field(said, "requests").and_then(|requests| field(requests, name)).unwrap_or(said);
                let message = format!("{request} is more than its limit of {limit}");
                return Err(ReadError::at(at.mark, message).within(name).within("requests"));
            }
        }
        Ok((requests, limits))
    })?;
    let (mut requests, limits) = said.unwrap_or_default();
    for (name, request) in &range.requests {
        // What was asked for may be less than a limit that the container got by default, never more.
        let limit = limits.get(name).unwrap_or(&f64::INFINITY);
        requests.entry(name.clone()).or_insert(request.min(*limit));
    }
    let ports = field(node, "ports").map_or(Ok(&[][..]), items)?;
    Ok(Container {
        image: read(node, "image", text)?.unwrap_or_default(),
        requests,
        startup: read(node, "startupProbe", probe)?,
        liveness: read(node, "livenessProbe", probe)?,
        readiness: read(node, "readinessProbe", probe)?,
        stays: read(node, "restartPolicy", text)?.is_some_and(|policy| policy == "Always"),
        takes_ports: ports.iter().filter_map(|port| port.get("hostPort")).any(is_port),
    })
}

fn is_port(node: &Node) -> bool {
    !matches!(node.value, Value::Null | Value::Unsigned(0))
}

/// The amounts that are said, by their names.
pub fn resources(node: &Node) -> Result<Resources, ReadError> {
    let said = entries(node)?.iter().filter(|pair| !matches!(pair.node.value, Value::Null));
    let amount = |name: &str, node: &Node| {
        let amount = quantity(node).map_err(|error| error.within(name))?;
        Ok(if matches!(name, "memory" | "ephemeral-storage") { amount / MEBIBYTE } else { amount })
    };
    said.map(|pair| Ok((pair.key.to_string(), amount(&pair.key, &pair.node)?))).try_gather()
}

/// What a pod holds: its containers together, or its largest init container with those that stay, whichever is more; and
/// what each pod costs on top.
pub fn held(containers: &[Container], init: &[Container], overhead: &Resources) -> Resources {
    let all = containers.iter().chain(init).flat_map(|container| container.requests.keys());
    let names: BTreeSet<&String> = all.chain(overhead.keys()).gather();
    let amount = |name: &String| {
        let of = |container: &Container| container.requests.get(name).copied().unwrap_or(0.0);
        let sum: f64 = containers.iter().map(of).sum();
        let (mut staying, mut most) = (0.0, 0.0);
        for container in init {
            let with = staying + of(container);
            if container.stays {
                staying = with;
            }
            most = f64::max(most, with);
        }
        f64::max(sum + staying, most) + overhead.get(name).copied().unwrap_or(0.0)
    };
    names.into_iter().map(|name| (name.clone(), amount(name))).gather()
}

/// The same as a scenario says it.
pub fn amounts(mut held: Resources) -> Amounts {
    Amounts {
        cpu: held.remove("cpu"),
        memory: held.remove("memory"),
        disk: held.remove("ephemeral-storage"),
        extended: extended(held),
    }
}

/// Resources that are counted: GPUs, huge pages.
pub fn extended(amounts: Resources) -> BTreeMap<String, u64> {
    amounts.into_iter().map(|(name, amount)| (name, amount.ceil() as u64)).gather()
}

/// The first check is made after the initial delay, or at once.
fn probe(probe: &Node) -> Result<Health, ReadError> {
    let number = |key: &str, default: u32| {
        Ok::<_, ReadError>(
            read(probe, key, |it| whole(it, 1_000_000_000))?.filter(|number| *number > 0).unwrap_or(default),
        )
    };
    let seconds = |key: &str, default: u32| Ok::<_, ReadError>(Duration::from_secs(number(key, default)?.into()));
    Ok(Health {
        interval: seconds("periodSeconds", 10)?,
        timeout: seconds("timeoutSeconds", 1)?,
        retries: number("failureThreshold", 3)?.min(1_000_000),
        successes: number("successThreshold", 1)?.min(1_000_000),
        delay: Some(seconds("initialDelaySeconds", 0)?),
        ..Health::default()
    })
}
