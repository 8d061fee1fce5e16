//! Finds source positions for errors from validating an imported scenario, by looking up the
//! service or manifest by name. Errors in a table or graph get the task's name instead.

use super::Format;
use switchyard_base::yaml::{self, Node, SourcePosition, Value};
use switchyard_scenario::{Problem, Scenario, ScenarioError};

/// Converts a validation `problem` of `scenario` to an error located in `text`, from which the
/// scenario was imported.
pub(super) fn locate_problem(
    format: Format,
    text: &str,
    scenario: &Scenario,
    problem: Problem,
) -> ScenarioError {
    let unlocated = |problem: Problem| ScenarioError {
        path: problem.path,
        ..ScenarioError::without_position(problem.message)
    };
    if let Some(path) = task_path(scenario, &problem.path) {
        return unlocated(Problem { path, ..problem });
    }

    let Some((name, rest)) = split_named_path(scenario, &problem.path) else {
        return unlocated(problem);
    };
    let Ok(documents) = yaml::parse_documents(text) else { return unlocated(problem) };
    let found = match format {
        Format::Compose => documents.first().map(|file| {
            let path = format!("services.{name}.{rest}");
            (file.position_at(&path), path)
        }),
        Format::Kubernetes => manifests(&documents)
            .into_iter()
            .find(|manifest| name_of(manifest) == Some(name))
            .map(|manifest| {
                let kind = manifest.get("kind").and_then(text_of).unwrap_or("object");
                let position = manifest.mark;
                (position, format!("{kind} {name}.{rest}"))
            }),
        _ => None,
    };

    let Some((SourcePosition { line, column }, path)) = found else { return unlocated(problem) };
    ScenarioError {
        line,
        column,
        path: path.trim_end_matches('.').to_owned(),
        message: problem.message,
    }
}

/// Replaces the indices in a path such as `workload.0.tasks.3.after` with the task's name, since
/// they do not appear in the file.
fn task_path(scenario: &Scenario, path: &str) -> Option<String> {
    let (source, rest) = path.strip_prefix("workload.")?.split_once(".tasks.")?;
    let (task, rest) = rest.split_once('.')?;
    let task = scenario
        .workload
        .get(source.parse::<usize>().ok()?)?
        .tasks
        .get(task.parse::<usize>().ok()?)?;
    Some(format!("{}.{rest}", switchyard_base::hint::truncate_for_message(task.name.as_ref()?)))
}

/// Splits a path such as `services.0.requests.cpu` into the name of the service or node and the
/// rest of the path.
fn split_named_path<'a>(scenario: &'a Scenario, path: &'a str) -> Option<(&'a str, &'a str)> {
    let (list, rest) = path.split_once('.')?;
    let (index, rest) = rest.split_once('.').unwrap_or((rest, ""));
    let index: usize = index.parse().ok()?;
    let name = match list {
        "services" => &scenario.services.get(index)?.name,
        "nodes" => scenario.nodes.get(index)?.name.as_ref()?,
        _ => return None,
    };
    Some((name, rest))
}

/// Returns all objects in `documents`, including the items of Lists.
fn manifests<'n, 'a>(documents: &'n [Node<'a>]) -> Vec<&'n Node<'a>> {
    let mut objects = Vec::new();
    for document in documents {
        match document.get("items").map(|items| &items.value) {
            Some(Value::List(items)) => objects.extend(items),
            _ => objects.push(document),
        }
    }
    objects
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
