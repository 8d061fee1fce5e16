//! Parsing of kube-scheduler exercises from JSON: labels, selectors, taints, tolerations, affinity
//! terms and resource quantities.

use crate::Problem;
use crate::json_input::JsonInput;
use switchyard_algorithms::kube::{
    Container, Effect, Labels, NodeTerm, Operator, PodTerm, Quantities, Requirement, Selector,
    Taint, Toleration, TolerationOperator, Weighted,
};
use switchyard_base::order::CollectOrdered as _;

/// The maximum capacity or request of a resource.
const QUANTITY_MAX: i64 = 1 << 53;

pub(super) fn labels(input: &JsonInput) -> Result<Labels, Problem> {
    input
        .fields()?
        .into_iter()
        .map(|(key, value)| Ok((key, value.as_text()?.to_owned())))
        .try_collect_ordered()
}

/// Reads the field `labels`, which defaults to no labels.
pub(super) fn labels_field(input: &JsonInput) -> Result<Labels, Problem> {
    input.optional_field("labels")?.map_or_else(|| Ok(Labels::new()), |input| labels(&input))
}

/// Reads a list of `[key, operator, values]`.
pub(super) fn selector(input: &JsonInput) -> Result<Selector, Problem> {
    input.items()?.iter().map(requirement).collect()
}

fn requirement(input: &JsonInput) -> Result<Requirement, Problem> {
    let parts = input.items()?;
    let (key, operator, values) = match &parts[..] {
        [key, operator] => (key, operator, Vec::new()),
        [key, operator, values] => (key, operator, texts(values)?),
        _ => return Err(input.mismatch("[key, operator, values]")),
    };
    let operator = choice(operator, &Operator::ALL)?;
    Requirement::new(key.as_text()?, operator, values)
        .map_err(|invalid| input.problem(invalid.to_string()))
}

pub(super) fn texts(input: &JsonInput) -> Result<Vec<String>, Problem> {
    input.items()?.iter().map(|text| Ok(text.as_text()?.to_owned())).collect()
}

/// Reads a string and returns the value that `options` pairs with it.
pub(super) fn choice<T: Copy>(input: &JsonInput, options: &[(&str, T)]) -> Result<T, Problem> {
    let word = input.as_text()?;
    let found = options.iter().find(|(name, _)| *name == word);
    found.map(|(_, value)| *value).ok_or_else(|| {
        let names: Vec<&str> = options.iter().map(|(name, _)| *name).collect();
        input.mismatch(&format!("one of {}", names.join(", ")))
    })
}

pub(super) fn taints(input: &JsonInput) -> Result<Vec<Taint>, Problem> {
    let taint = |input: &JsonInput| {
        let key = input.text("key")?.to_owned();
        let value = text_or_empty(input, "value")?;
        Ok(Taint { key, value, effect: choice(&input.field("effect", "a text")?, &Effect::ALL)? })
    };
    input.items()?.iter().map(taint).collect()
}

pub(super) fn tolerations(input: &JsonInput) -> Result<Vec<Toleration>, Problem> {
    use TolerationOperator::{Equal, Exists, Gt, Lt};
    let toleration = |input: &JsonInput| {
        let operator = input.optional_field("operator")?;
        let operators = [("Equal", Equal), ("Exists", Exists), ("Lt", Lt), ("Gt", Gt), ("", Equal)];
        let effect = input.optional_field("effect")?.filter(|effect| effect.value() != "");
        let toleration = Toleration {
            key: text_or_empty(input, "key")?,
            operator: operator.map_or(Ok(Equal), |operator| choice(&operator, &operators))?,
            value: text_or_empty(input, "value")?,
            effect: effect.map(|effect| choice(&effect, &Effect::ALL)).transpose()?,
        };
        if toleration.key.is_empty() && toleration.operator != Exists {
            Err(input.problem_at(
                "key",
                "expected the name of a taint: only the operator Exists needs none",
            ))
        } else {
            Ok(toleration)
        }
    };
    input.items()?.iter().map(toleration).collect()
}

fn text_or_empty(input: &JsonInput, key: &str) -> Result<String, Problem> {
    input
        .optional_field(key)?
        .map_or_else(|| Ok(String::new()), |text| Ok(text.as_text()?.to_owned()))
}

/// Reads a list of `{weight, match}`.
pub(super) fn preferred_nodes(input: &JsonInput) -> Result<Vec<Weighted<NodeTerm>>, Problem> {
    let preferred = |input: &JsonInput| {
        let labels = selector(&input.field("match", "a list")?)?;
        Ok(Weighted { weight: weight(input)?, term: NodeTerm { labels, ..NodeTerm::default() } })
    };
    input.items()?.iter().map(preferred).collect()
}

/// Reads a list of selectors.
pub(super) fn node_terms(input: &JsonInput) -> Result<Vec<NodeTerm>, Problem> {
    let term = |input: &JsonInput| Ok(NodeTerm { labels: selector(input)?, ..NodeTerm::default() });
    input.items()?.iter().map(term).collect()
}

fn weight(input: &JsonInput) -> Result<i32, Problem> {
    Ok(input.integer("weight", 0, 100)? as i32)
}

/// A pod's affinity terms. A term is required if it is marked as such or has no weight.
#[derive(Default)]
pub(super) struct PodAffinityTerms {
    pub(super) affinity: Vec<PodTerm>,
    pub(super) anti_affinity: Vec<PodTerm>,
    pub(super) preferred_affinity: Vec<Weighted<PodTerm>>,
    pub(super) preferred_anti_affinity: Vec<Weighted<PodTerm>>,
}

/// Reads a list of `{kind, weight, match, topology}`.
pub(super) fn pod_affinity_terms(input: &JsonInput) -> Result<PodAffinityTerms, Problem> {
    let mut terms = PodAffinityTerms::default();
    for input in input.items()? {
        let (is_anti, is_required) = term_kind(&input)?;
        let selector_at =
            |key| input.optional_field(key)?.map(|input: JsonInput| selector(&input)).transpose();
        let term = PodTerm {
            selector: selector_at("match")?,
            topology_key: topology_key(&input)?,
            namespaces: input
                .optional_field("namespaces")?
                .map_or_else(|| Ok(Vec::new()), |input| texts(&input))?,
            namespace_selector: selector_at("namespace_selector")?,
            ..PodTerm::default()
        };
        match (is_required || input.optional_field("weight")?.is_none(), is_anti) {
            (true, false) => terms.affinity.push(term),
            (true, true) => terms.anti_affinity.push(term),
            (false, false) => {
                terms.preferred_affinity.push(Weighted { weight: weight(&input)?, term })
            }
            (false, true) => {
                terms.preferred_anti_affinity.push(Weighted { weight: weight(&input)?, term })
            }
        }
    }
    Ok(terms)
}

/// Reads the node label that defines the topology domains.
pub(super) fn topology_key(input: &JsonInput) -> Result<String, Problem> {
    let topology = input.field("topology", "the name of a label")?;
    match topology.as_text()? {
        "" => Err(topology.mismatch("the name of a label")),
        name => Ok(name.to_owned()),
    }
}

/// Returns whether a term is an anti-affinity, and whether it is marked as required.
fn term_kind(input: &JsonInput) -> Result<(bool, bool), Problem> {
    let kind = input.field("kind", "a text")?;
    let word = kind.as_text()?.to_lowercase();
    let contains_any = |words: &[&str]| words.iter().any(|part| word.contains(part));
    let required =
        input.optional_field("required")?.map_or(Ok(false), |required| required.as_flag())?;
    if contains_any(&["affinity", "anti", "required", "hard"]) {
        Ok((contains_any(&["anti"]), required || contains_any(&["required", "hard"])))
    } else {
        Err(kind.mismatch(r#""affinity", "anti", "required_affinity" or "required_anti""#))
    }
}

/// Reads the list `containers`. Without that field, `input` holds the requests of a single
/// container, or of none if it is empty.
pub(super) fn containers(input: &JsonInput) -> Result<Vec<Container>, Problem> {
    let container = |requests| Container { requests, ..Container::default() };
    if let Some(containers) = input.optional_field("containers")? {
        return containers.items()?.iter().map(|input| Ok(container(quantities(input)?))).collect();
    }
    let requests = quantities(input)?;
    Ok(if requests.is_empty() { Vec::new() } else { vec![container(requests)] })
}

pub(super) fn quantities(input: &JsonInput) -> Result<Quantities, Problem> {
    input
        .fields()?
        .into_iter()
        .map(|(resource, amount)| Ok((resource, amount.as_integer(0, QUANTITY_MAX)?)))
        .try_collect_ordered()
}

/// Reads a list of `[utilization, score]` points, the shape of a scoring function.
pub(super) fn shape_points(input: &JsonInput) -> Result<Vec<(i64, i64)>, Problem> {
    let point = |input: &JsonInput| match &input.items()?[..] {
        [x, y] => Ok((x.as_integer(-1_000_000, 1_000_000)?, y.as_integer(-1_000_000, 1_000_000)?)),
        _ => Err(input.mismatch("[utilization, score]")),
    };
    input.items()?.iter().map(point).collect()
}

/// Reads a list of `[resource, weight]`.
pub(super) fn weighted_resources(input: &JsonInput) -> Result<Vec<(String, i64)>, Problem> {
    let resource = |input: &JsonInput| match &input.items()?[..] {
        [resource, weight] => Ok((resource.as_text()?.to_owned(), weight.as_integer(1, 100)?)),
        _ => Err(input.mismatch("[resource, weight]")),
    };
    input.items()?.iter().map(resource).collect()
}

/// Reads the labels of each namespace from the optional field `namespaces`.
pub(super) fn namespaces(input: &JsonInput) -> Result<Vec<(String, Labels)>, Problem> {
    let Some(namespaces) = input.optional_field("namespaces")? else { return Ok(Vec::new()) };
    namespaces.fields()?.into_iter().map(|(name, input)| Ok((name, labels(&input)?))).collect()
}

/// Reads a pod's namespace, or `default` if it has none.
pub(super) fn namespace(input: &JsonInput) -> Result<String, Problem> {
    input
        .optional_field("namespace")?
        .map_or_else(|| Ok("default".to_owned()), |name| Ok(name.as_text()?.to_owned()))
}
