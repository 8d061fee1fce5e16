//! Unrendered sources of manifests: Helm templates and charts, kustomizations, other templates. Each is refused with the
//! command that renders it.

use super::object::Object;
use switchyard_base::yaml::{Mark, Node, ReadError};
use switchyard_scenario::{ScenarioError, ServiceSpec};

/// Words that begin an action of a Helm template.
const HELM_KEYWORDS: [&str; 16] = [
    "if", "else", "end", "with", "range", "define", "include", "template", "block", "toYaml", "tpl", "printf",
    "default", "quote", "required", "lookup",
];
/// What Helm gives to its templates.
const HELM_OBJECTS: [&str; 6] = [".Values", ".Release", ".Chart", ".Capabilities", ".Template", ".Files"];

/// What is said of a Helm template.
const TEMPLATE_HINT: &str = "this is a Helm template, not yet a manifest: `helm template CHART` renders it, where CHART is \
                        the folder with its Chart.yaml";
/// What is said of other templates.
const UNFILLED_HINT: &str = "{{ ... }} has yet to be filled in here: render this template first";
const KUSTOMIZATION_HINT: &str = "this is a kustomization, which names the files of its manifests: `kubectl kustomize \
                             FOLDER` renders it";
const CHART_HINT: &str = "this describes a Helm chart: `helm template FOLDER` renders its manifests";
const VALUES_HINT: &str =
    "these are the values of a Helm chart: `helm template CHART --values FILE` renders its manifests";

/// Keys of a kustomization.
const KUSTOMIZE_KEYS: [&str; 9] = [
    "resources",
    "bases",
    "patches",
    "patchesStrategicMerge",
    "patchesJson6902",
    "configMapGenerator",
    "secretGenerator",
    "namePrefix",
    "components",
];

/// Whether a text begins as manifests do, so that there is no need to look further.
pub fn starts_as_manifest(text: &str) -> bool {
    let is_content = |line: &&str| !line.trim().is_empty() && !line.starts_with(['#', '-', '%']);
    match text.trim_start().strip_prefix('{') {
        Some(json) => json.trim_start().starts_with("\"apiVersion\""),
        None => text.lines().find(is_content).is_some_and(|line| line.starts_with("apiVersion:")),
    }
}

/// Whether a text that is no scenario by these keys of its first document is about Kubernetes all the same.
pub fn is_kubernetes(text: &str, keys: &[String]) -> bool {
    let has = |key: &str| keys.iter().any(|known| known == key);
    let said = |word: &str| text.contains(&format!("{word}:")) || text.contains(&format!("\"{word}\""));
    let is_comment = |line: &str| line.trim().is_empty() || line.starts_with('#') || line.trim_end() == "---";
    !has("version")
        && (keys.is_empty() && text.lines().all(is_comment)
            || KUSTOMIZE_KEYS.iter().any(|key| has(key))
            || has("replicaCount")
            || said("apiVersion") && said("kind")
            || action(text).is_some_and(|(_, helm)| helm))
}

/// What a map without a kind is.
pub fn explain_map(node: &Node) -> Option<ReadError> {
    let has = |key: &str| node.get(key).is_some();
    let what = if has("apiVersion") && has("name") && has("version") {
        CHART_HINT
    } else if KUSTOMIZE_KEYS.iter().any(|key| has(key)) && !has("image") {
        KUSTOMIZATION_HINT
    } else if has("replicaCount") || has("image") && !has("apiVersion") {
        VALUES_HINT
    } else {
        return None;
    };
    Some(ReadError::at(node.mark, what))
}

/// What an object is from which another program makes manifests.
pub fn explain_object(object: &Object) -> Option<&'static str> {
    (object.kind == "Kustomization" && object.group != "kustomize.toolkit.fluxcd.io").then_some(KUSTOMIZATION_HINT)
}

/// What is wrong with a text that is no YAML: that it is a template, when it is one.
pub fn explain(text: &str, error: ScenarioError) -> ScenarioError {
    match action(text) {
        Some((mark, true)) => error_at(mark, TEMPLATE_HINT),
        _ => explain_value(text, error),
    }
}

/// What is wrong with a value: that it has yet to be filled in, when it has. Other lines of a manifest may well hold the
/// templates of other programs, such as those of alerts.
pub fn explain_value(text: &str, error: ScenarioError) -> ScenarioError {
    let line = (error.line as usize).checked_sub(1).and_then(|line| text.lines().nth(line)).unwrap_or_default();
    match action(line) {
        Some((mark, helm)) => {
            error_at(Mark { line: error.line, ..mark }, if helm { TEMPLATE_HINT } else { UNFILLED_HINT })
        }
        None => error,
    }
}

fn error_at(Mark { line, column }: Mark, message: &str) -> ScenarioError {
    ScenarioError { line, column, ..ScenarioError::without_position(message) }
}

/// Whether a service has its name and image: those of a template may have yet to be filled in, and be YAML all the same.
pub fn check_rendered(service: &ServiceSpec, mark: Mark) -> Result<(), ReadError> {
    match action(&service.name).or_else(|| action(&service.image.name)) {
        Some((_, helm)) => Err(ReadError::at(mark, if helm { TEMPLATE_HINT } else { UNFILLED_HINT })),
        None => Ok(()),
    }
}

/// The first action of a template that stands outside of comments, and whether it is one of Helm: those come first.
fn action(text: &str) -> Option<(Mark, bool)> {
    let mut other = None;
    for (number, line) in text.lines().enumerate().filter(|(_, line)| !line.trim_start().starts_with('#')) {
        for (start, _) in line.match_indices("{{") {
            let mark = Mark { line: number as u32 + 1, column: line[..start].chars().count() as u32 + 1 };
            let inner = line[start + 2..].trim_start_matches('-').trim_start();
            let word: String = inner.chars().take_while(|c| c.is_ascii_alphabetic()).collect();
            let helm = match word.as_str() {
                "" if inner.starts_with("/*") => true,
                "" => HELM_OBJECTS.iter().any(|known| inner.starts_with(known)),
                word => HELM_KEYWORDS.contains(&word),
            };
            if helm {
                return Some((mark, true));
            }
            other.get_or_insert((mark, false));
        }
    }
    other
}
