//! Positions for errors that only the check of the imported scenario finds: the service or the manifest in the file, by its
//! name. Of a table or a graph, the task is named.

use super::Format;
use switchyard_base::yaml::{self, Mark, Node, Value};
use switchyard_scenario::{Problem, Scenario, ScenarioError};

/// The problem of a scenario that `text` became.
pub(super) fn locate(format: Format, text: &str, scenario: &Scenario, problem: Problem) -> ScenarioError {
    let plain =
        |problem: Problem| ScenarioError { path: problem.path, ..ScenarioError::without_position(problem.message) };
    if let Some(path) = task_path(scenario, &problem.path) {
        return plain(Problem { path, ..problem });
    }
    let Some((name, rest)) = split_named_path(scenario, &problem.path) else { return plain(problem) };
    let Ok(documents) = yaml::documents(text) else { return plain(problem) };
    let found = match format {
        Format::Compose => documents.first().map(|file| {
            let path = format!("services.{name}.{rest}");
            (file.mark_at(&path), path)
        }),
        Format::Kubernetes => manifests(&documents).into_iter().find(|one| name_of(one) == Some(name)).map(|one| {
            let kind = one.get("kind").and_then(text_of).unwrap_or("object");
            (one.mark, format!("{kind} {name}.{rest}"))
        }),
        _ => None,
    };
    let Some((Mark { line, column }, path)) = found else { return plain(problem) };
    ScenarioError { line, column, path: path.trim_end_matches('.').to_owned(), message: problem.message }
}

/// A path such as `workload.0.tasks.3.after` with the name of its task in place of the numbers, which no file has.
fn task_path(scenario: &Scenario, path: &str) -> Option<String> {
    let (source, rest) = path.strip_prefix("workload.")?.split_once(".tasks.")?;
    let (task, rest) = rest.split_once('.')?;
    let task = scenario.workload.get(source.parse::<usize>().ok()?)?.tasks.get(task.parse::<usize>().ok()?)?;
    Some(format!("{}.{rest}", switchyard_base::hint::short(task.name.as_ref()?)))
}

/// The name of the service or node that a path such as `services.0.requests.cpu` is about, and what of the path is left.
fn split_named_path<'a>(scenario: &'a Scenario, path: &'a str) -> Option<(&'a str, &'a str)> {
    let (list, rest) = path.split_once('.')?;
    let (place, rest) = rest.split_once('.').unwrap_or((rest, ""));
    let place: usize = place.parse().ok()?;
    let name = match list {
        "services" => &scenario.services.get(place)?.name,
        "nodes" => scenario.nodes.get(place)?.name.as_ref()?,
        _ => return None,
    };
    Some((name, rest))
}

/// Every object, those in lists too.
fn manifests<'n, 'a>(documents: &'n [Node<'a>]) -> Vec<&'n Node<'a>> {
    let mut all = Vec::new();
    for document in documents {
        match document.get("items").map(|items| &items.value) {
            Some(Value::List(items)) => all.extend(items),
            _ => all.push(document),
        }
    }
    all
}

fn name_of<'n>(manifest: &'n Node) -> Option<&'n str> {
    manifest.get("metadata")?.get("name").and_then(text_of)
}

fn text_of<'n>(node: &'n Node) -> Option<&'n str> {
    match &node.value {
        Value::Text(text) => Some(text),
        _ => None,
    }
}
