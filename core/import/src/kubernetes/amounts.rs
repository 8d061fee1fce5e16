//! Resource requests and limits, per container and summed for the pod.

use super::read_list;
use super::spec::OnError;
use super::value::{at, condition, list_at, quantities, text_at};
use crate::tree::{field, read, read_each, required, text};
use switchyard_algorithms::kube::{Container, PodTemplate};
use switchyard_base::yaml::{Node, ReadError};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Main,
    Init,
    /// An init container that runs beside the containers, and beside the init containers that follow it.
    Sidecar,
}

/// A container with its name.
#[derive(Clone, Debug, PartialEq)]
pub struct NamedContainer {
    pub name: String,
    pub amounts: Container,
    role: Role,
}

/// The containers of a pod, and its pod-level resources.
#[derive(Clone, Debug, PartialEq)]
pub struct Amounts {
    /// The containers, then the init containers.
    pub containers: Vec<NamedContainer>,
    pub pod_level: Option<Container>,
}

impl Amounts {
    /// With the API server's defaults: a limit is also the request where none is stated, for the pod where no container
    /// states one.
    pub(super) fn of(spec: &Node, on_error: OnError) -> Result<Self, ReadError> {
        let mut containers = required(spec, "containers", |list| read_each(list, |it| read_container(it, Role::Main)))?;
        containers.extend(read_list(spec, "initContainers", |it| {
            read_container(
                it,
                if text_at(it, &["restartPolicy"]) == Some("Always") { Role::Sidecar } else { Role::Init },
            )
        })?);
        let pod_level = read(spec, "resources", resources).or_else(|error| on_error(error).map(|()| None))?;
        let mut pod_level = pod_level.filter(|it| *it != Container::default());
        if let Some(Container { requests, limits, .. }) = &mut pod_level {
            for (name, limit) in limits.iter() {
                if !containers.iter().any(|part| part.amounts.requests.contains_key(name)) {
                    requests.entry(name.clone()).or_insert(*limit);
                }
            }
        }
        Ok(Self { containers, pod_level })
    }

    /// During a resize in place a container holds the larger of what it asks for and what it has. What the kubelet has found
    /// infeasible does not count.
    pub fn resize(&mut self, pod: &Node) -> Result<(), ReadError> {
        let is_infeasible = condition(pod, "PodResizePending").and_then(|it| text_at(it, &["reason"]))
            == Some("Infeasible")
            || text_at(pod, &["status", "resize"]) == Some("Infeasible");
        for status in
            ["containerStatuses", "initContainerStatuses"].iter().flat_map(|key| list_at(pod, &["status", key]))
        {
            let part = self
                .containers
                .iter_mut()
                .find(|it| it.role != Role::Init && text_at(status, &["name"]) == Some(&it.name));
            let (Some(part), Some(actual)) = (part, at(status, &["resources"])) else { continue };
            if is_infeasible {
                part.amounts.requests.clear();
            }
            for requests in [quantities(actual, "requests")?, quantities(status, "allocatedResources")?] {
                merge(&mut part.amounts, &Container { requests, ..Container::default() }, i64::max);
            }
        }
        Ok(())
    }

    /// Whether each container of a template is here, with all that it states.
    pub fn covers(&self, template: &Self) -> bool {
        let has = |own: &Container, stated: &Container| {
            let mut both = own.clone();
            merge(&mut both, stated, |_, stated| stated);
            both == *own
        };
        let is_here = |(place, stated): (usize, &NamedContainer)| {
            let mut own = self.containers.iter().skip(if stated.name.is_empty() { place } else { 0 });
            own.find(|own| own.name == stated.name).is_some_and(|own| has(&own.amounts, &stated.amounts))
        };
        template.containers.iter().enumerate().all(is_here)
            && template
                .pod_level
                .as_ref()
                .is_none_or(|stated| self.pod_level.as_ref().is_some_and(|own| has(own, stated)))
    }

    /// Puts the containers into a template, and gives their requests and limits together, without the overhead.
    pub fn apply_to_template(&self, pod: &mut PodTemplate) -> Container {
        let mut sidecars = Container::default();
        let mut total = Container::default();
        for NamedContainer { amounts, role, .. } in &self.containers {
            let mut amounts = amounts.clone();
            match role {
                Role::Main => {}
                Role::Sidecar => merge(&mut sidecars, &amounts, i64::saturating_add),
                Role::Init => merge(&mut amounts, &sidecars, i64::saturating_add),
            }
            (if *role == Role::Init { &mut pod.init_containers } else { &mut pod.containers }).push(amounts);
        }
        // Resources of the pod as a whole are at least those of its containers, so they count like an init container's.
        pod.init_containers.extend(self.pod_level.clone());
        pod.containers.iter().for_each(|container| merge(&mut total, container, i64::saturating_add));
        pod.init_containers.iter().for_each(|container| merge(&mut total, container, i64::max));
        pod.containers.iter_mut().chain(&mut pod.init_containers).for_each(|container| container.limits.clear());
        total
    }

    /// The names in the order in which [`Self::apply_to_template`] leaves the containers and then the init containers.
    pub fn container_names(&self) -> Vec<String> {
        let of = |is_init| self.containers.iter().filter(move |part| (part.role == Role::Init) == is_init);
        let whole = self.pod_level.as_ref().map(|_| "spec.resources".to_owned());
        of(false).chain(of(true)).map(|part| part.name.clone()).chain(whole).collect()
    }
}

fn read_container(node: &Node, role: Role) -> Result<NamedContainer, ReadError> {
    let mut amounts = read(node, "resources", resources)?.unwrap_or_default();
    amounts.image = read(node, "image", text)?.unwrap_or_default();
    let implied = Container { requests: amounts.limits.clone(), ..Container::default() };
    merge(&mut amounts, &implied, |own, _| own);
    Ok(NamedContainer { name: field(node, "name").and_then(|it| text(it).ok()).unwrap_or_default(), amounts, role })
}

fn resources(node: &Node) -> Result<Container, ReadError> {
    Ok(Container { image: String::new(), requests: quantities(node, "requests")?, limits: quantities(node, "limits")? })
}

pub(super) fn merge(into: &mut Container, other: &Container, both: fn(i64, i64) -> i64) {
    for (own, more) in [(&mut into.requests, &other.requests), (&mut into.limits, &other.limits)] {
        for (name, amount) in more {
            own.entry(name.clone()).and_modify(|own| *own = both(*own, *amount)).or_insert(*amount);
        }
    }
}
