//! Compose files: the services of an application, their dependencies and their health checks.
//!
//! The importer follows the Compose specification for `depends_on` (a list, or a map with
//! conditions), `links` and other implicit dependencies, `healthcheck`, `restart`, `deploy`
//! (replicas, mode, resources, restart policy, update order, placement), the older `cpus`,
//! `mem_limit` and `mem_reservation`, `profiles`, `jobs`, and services of a `provider`. It
//! supports merge keys, `extends`, `!reset`, `!override`, `x-` fields and version 1 files, whose
//! services are at the top level. It also reads `.env`, `compose.override.yaml` and the files named
//! by `include` and `extends`. An unset variable is empty. Limits reserve no resources, and a
//! container that fails its health checks is only marked unhealthy.
//!
//! A service becomes a job if another waits for it to complete. If another waits for it to become
//! healthy and it has no `healthcheck`, its image is assumed to have one. Compose files do not
//! describe machines, image sizes or start-up times, so these are assumed and reported in the
//! summary. Notes list the unused fields that could affect scheduling.

mod depends;
mod deploy;
mod dotenv;
mod extends;
mod files;
mod health;
mod jobs;
mod keys;
mod merge;
mod profiles;
mod project;
mod restart;
mod scalars;
mod variables;

pub use dotenv::{EnvVariable, parse_env_file};
pub use files::{join_path, parent_folder};
pub use scalars::{parse_bool, parse_duration, parse_integer};
pub use variables::Variables;

use super::defaults;
use super::quantity::parse_memory;
use super::tree::{
    ImportNotes, field, format_names, map_entries, note_unused_keys, read_each, read_optional,
    read_required, read_string, unexpected_value_error,
};
use super::{FileLoader, Imported};
use files::Files;
use keys::{FILE_KEYS, IRRELEVANT_FILE_KEYS, IRRELEVANT_SERVICE_KEYS, SERVICE_KEYS};
use project::Project;
use std::collections::BTreeSet;
use switchyard_base::clock::Duration;
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::yaml::{self, Node, Pair, ReadError, Value};
use switchyard_scenario::{
    Condition, Expression, Image, Operator, RestartPolicy, Scenario, ScenarioError, ServiceKind,
    ServiceSpec,
};
use switchyard_text::{message, phrase};

/// A parsed service, with the Compose settings that `ServiceSpec` does not hold.
struct Service {
    spec: ServiceSpec,
    profiles: Vec<String>,
    /// The names of the dependencies marked `required: false`.
    optional: BTreeSet<String>,
    /// Whether the service is an entry of `jobs`.
    has_triggers: bool,
    /// The notes that matter only if the service starts.
    notes: ImportNotes,
}

pub(super) fn read_file(
    name: &str,
    text: &str,
    loader: FileLoader,
) -> Result<Imported, ScenarioError> {
    let mut files = Files::new(loader);
    read_all(name, text, &mut files).map_err(|error| files.locate_error(error))
}

fn read_all(name: &str, text: &str, files: &mut Files) -> Result<Imported, ScenarioError> {
    let mut project = Project::for_root_file(name, files)?;
    let mut root = project.read_root_file(name, text, files)?;
    merge::strip_merge_tags(&mut root);

    let mut services = match field(&root, "services") {
        None if root.get("services").or(root.get("include")).is_some() => Vec::new(),
        _ => read_required(&root, "services", read_services)?,
    };
    if services.is_empty() {
        return Err(ScenarioError::without_position(phrase!(
            "there are no services in this file",
            "这个文件中没有服务"
        )));
    }

    profiles::apply_profiles(
        &mut services,
        project.variables.get("COMPOSE_PROFILES").unwrap_or_default(),
        &mut files.notes,
    );
    project.variables.note_unset(&mut files.notes);
    note_jobs(&services, &mut files.notes);
    let known_keys = [&FILE_KEYS[..], &IRRELEVANT_FILE_KEYS].concat();
    note_unused_keys(&root, &known_keys, phrase!("the file", "该文件"), &mut files.notes)?;

    let mut services: Vec<_> = services.into_iter().map(|service| service.spec).collect();
    let nodes = defaults::generate_nodes(&services, defaults::HOST_CAPACITY);
    if let Some(note) = defaults::generated_nodes_note(&nodes) {
        files.notes.add(note);
    }
    let count = nodes.iter().map(|node| node.count).sum();
    for service in &mut services {
        deploy::cap_replicas_per_node(service, count);
    }

    let title = read_optional(&root, "name", read_string)?.unwrap_or_else(|| name.to_owned());
    let count = switchyard_text::count_with_noun(services.len(), "service");
    let summary = format!(
        "{count} of a Compose file. It says nothing of machines, sizes of images and times to start: {}.",
        defaults::ASSUMPTIONS_NOTE
    );
    let scenario = Scenario { title, summary, nodes, ..defaults::base_scenario(services) };
    // Docker waits for a stopping container before it starts the replacement.
    let scenario = Scenario { replace_after_stop: true, ..scenario };
    Ok(Imported::new(scenario, std::mem::take(&mut files.notes).into_notes()))
}

/// Returns whether YAML `text`, which is not a scenario, is a Compose file. `keys` are its
/// top-level keys.
pub(super) fn is_compose(keys: &[String], text: &str) -> bool {
    let has = |key: &str| keys.iter().any(|candidate| candidate == key);
    if has("nodes") {
        false
    } else if has("services") || has("include") {
        true
    } else if has("version") && !has("jobs") {
        false
    } else {
        let has_containers =
            |root: &Node| jobs::has_jobs(root) || project::is_version_1_format(root);
        yaml::parse_documents(text)
            .is_ok_and(|documents| documents.first().is_some_and(has_containers))
    }
}

/// Adds a note that names the entries of `jobs` that run.
fn note_jobs(services: &[Service], notes: &mut ImportNotes) {
    let jobs = services.iter().filter(|service| service.has_triggers && service.spec.replicas > 0);
    let names: Vec<_> = jobs.map(|job| job.spec.name.clone()).collect();
    if !names.is_empty() {
        notes.add(message!(
            "triggers have no effect, and each job runs once when the run begins: {}",
            "triggers 不起作用，每个作业在运行开始时执行一次：{}",
            format_names(&names)
        ));
    }
}

fn read_services(node: &Node) -> Result<Vec<Service>, ReadError> {
    // An `x-` entry with nothing to run is a fragment that other services reuse.
    let is_service = |pair: &&Pair| {
        !pair.key.starts_with("x-")
            || ["image", "build", "provider"].iter().any(|key| pair.node.get(key).is_some())
    };
    let pairs: Vec<&Pair> = map_entries(node)?.iter().filter(is_service).collect();
    let names: BTreeSet<&str> = pairs.iter().map(|pair| pair.key.as_ref()).collect_ordered();
    let read =
        |pair: &&Pair| read_service(pair, &names).map_err(|error| error.with_parent_key(&pair.key));
    let mut services = pairs.iter().map(read).collect::<Result<Vec<_>, _>>()?;

    // A service must terminate if another waits for it to complete, so it becomes a job.
    let awaited = |service: &Service| {
        let completions = service
            .spec
            .depends_on
            .iter()
            .filter(|(_, condition)| **condition == Condition::Completed);
        completions.map(|(name, _)| name.clone()).collect::<Vec<_>>()
    };
    let jobs: BTreeSet<String> = services.iter().flat_map(awaited).collect_ordered();
    for Service { spec, has_triggers, .. } in &mut services {
        if jobs.contains(&spec.name) || spec.kind == ServiceKind::Job || *has_triggers {
            spec.kind = ServiceKind::Job;
            spec.work = Some(defaults::JOB_DURATION);
            if spec.restart.policy == Some(RestartPolicy::Always) {
                spec.restart.policy = Some(RestartPolicy::OnFailure);
            }
        }
    }

    add_health_checks(&mut services, &pairs)?;
    Ok(services)
}

/// Adds a default health check, assumed to come from the image, to each service that has none
/// although another service waits for it to become healthy. A wait for a `provider` becomes a wait
/// for its start instead, and a disabled health check is an error.
fn add_health_checks(services: &mut [Service], pairs: &[&Pair]) -> Result<(), ReadError> {
    let mut assumed = BTreeSet::new();
    for (index, pair) in pairs.iter().enumerate() {
        let awaited = services[index]
            .spec
            .depends_on
            .iter()
            .filter(|(_, condition)| **condition == Condition::Healthy);
        let awaited: Vec<String> = awaited.map(|(name, _)| name.clone()).collect();
        for name in awaited {
            let Some(other) = services.iter().position(|other| other.spec.name == name) else {
                continue;
            };
            if services[other].spec.health.is_some() {
                continue;
            }
            if field(&pairs[other].node, "provider").is_some() {
                services[index].spec.depends_on.insert(name, Condition::Started);
                continue;
            }

            if field(&pairs[other].node, "healthcheck").is_some() {
                let error_node = field(&pair.node, "depends_on")
                    .and_then(|node| node.get(&name))
                    .unwrap_or(&pair.node);
                let message = message!(
                    "the healthcheck of {name} is disabled, so it never becomes healthy",
                    "{name} 的健康检查已禁用，所以它永远不会变为健康"
                );
                let source_position = error_node.mark;
                return Err(ReadError::at(source_position, message)
                    .with_parent_key(&name)
                    .with_parent_key("depends_on")
                    .with_parent_key(&pair.key));
            }
            assumed.insert(other);
        }
    }

    for index in assumed {
        let Service { spec, notes, .. } = &mut services[index];
        notes.add(message!(
            "{} has no healthcheck, so that of its image is assumed",
            "{} 没有写健康检查，假定使用其镜像的健康检查",
            spec.name
        ));
        spec.health = Some(health::default_health_check());
    }
    Ok(())
}

fn read_service(pair: &Pair, names: &BTreeSet<&str>) -> Result<Service, ReadError> {
    let mut notes = ImportNotes::default();
    let name = pair.key.as_ref();
    let node = &pair.node;
    let mut spec = ServiceSpec {
        name: name.to_owned(),
        replicas: 1,
        start: defaults::START_DELAY,
        image: read_image(name, node, &mut notes)?,
        update: deploy::default_update_strategy(),
        restart: restart::docker_default(),
        ..ServiceSpec::default()
    };
    if field(node, "provider").is_some() {
        spec.start = Duration::ZERO;
    }

    read_optional(node, "restart", |policy| restart::read_restart(policy, &mut spec.restart))?;
    let dependencies = depends::read_dependencies(pair, names, &mut notes)?;
    spec.depends_on = dependencies.conditions;
    spec.health =
        read_optional(node, "healthcheck", |check| health::read_health_check(check, &mut notes))?
            .flatten();

    spec.limits.cpu = read_optional(node, "cpus", deploy::parse_cpus)?;
    spec.limits.memory = read_optional(node, "mem_limit", parse_memory)?;
    spec.requests.memory = read_optional(node, "mem_reservation", parse_memory)?;
    spec.replicas = read_optional(node, "scale", deploy::replica_count)?.unwrap_or(1);
    read_optional(node, "deploy", |part| deploy::read_deploy(part, &mut spec, &mut notes))?;
    if field(node, "gpus").is_some() {
        deploy::require_node_label(
            &mut spec,
            Expression { key: "gpu".to_owned(), operator: Operator::Exists, values: Vec::new() },
        );
    }
    deploy::clamp_requests(&mut spec);

    let known_keys = [&SERVICE_KEYS[..], IRRELEVANT_SERVICE_KEYS].concat();
    note_unused_keys(node, &known_keys, phrase!("a service", "服务"), &mut notes)?;
    let profiles =
        read_optional(node, "profiles", |list| read_each(list, read_string))?.unwrap_or_default();
    Ok(Service {
        spec,
        profiles,
        optional: dependencies.optional,
        has_triggers: jobs::is_job(node),
        notes,
    })
}

fn read_image(name: &str, node: &Node, notes: &mut ImportNotes) -> Result<Image, ReadError> {
    let named = |name: String| Image { name, size: defaults::IMAGE_MB };
    if field(node, "provider").is_some() {
        notes.add(message!(
            "{name} comes from a provider and is taken to be there at once",
            "{name} 来自提供者，视为立即可用"
        ));
        return Ok(Image { name: format!("{name} (provided)"), size: 0.0 });
    }

    // The image name may have no letters or digits left if its variables are unset.
    if let Some(image) = read_optional(node, "image", read_string)?
        .filter(|image| image.contains(char::is_alphanumeric))
    {
        return Ok(named(image));
    }
    if field(node, "build").is_some() {
        return Ok(named(format!("{name} (built)")));
    }

    match &node.value {
        Value::Map(_) if node.get("image").or(node.get("build")).is_some() => {
            Ok(named(name.to_owned()))
        }
        Value::Map(_) => Err(ReadError::at(
            node.mark,
            phrase!(
                "this service has neither an image nor a build",
                "这个服务既没有 image 也没有 build"
            ),
        )),
        _ => Err(unexpected_value_error(
            node,
            phrase!("a map of a service's settings", "服务各项设置的映射"),
        )),
    }
}
