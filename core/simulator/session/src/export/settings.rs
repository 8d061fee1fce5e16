//! The section of the text summary that names the policies of a run.

use super::text_table::{Column, TextTable};
use std::fmt::{Result, Write as _};
use switchyard_base::policy::{Family, ParamKind, Policy, Value};
use switchyard_scenario::Binding;
use switchyard_scenario::model::{Effective, Model, SourceModel};
use switchyard_text::count_with_noun;
use switchyard_world::view::{PolicyView, View};

/// Writes the main settings that matter in this run. Those in which the sources differ follow in a
/// line for each source.
pub(super) fn write_settings(out: &mut String, model: &Model, view: &View) -> Result {
    let main = Labels::new(model, None, view);
    let labels: Vec<_> =
        model.sources().map(|source| Labels::new(model, Some(source), view)).collect();
    if view.tally.arrived > 0 {
        let is_uniform = labels.iter().all(|labels| labels.discipline == main.discipline);
        let name = if is_uniform { main.discipline } else { "Several queue disciplines" };
        writeln!(out, "{name} on {}", count_with_noun(view.workers.len(), "worker"))?;
    }

    let (common, differing): (Vec<_>, Vec<_>) = (0..main.settings.len()).partition(|&index| {
        labels.iter().all(|labels| labels.settings[index] == main.settings[index])
    });
    write!(out, "settings: ")?;
    for setting in main.select(&common) {
        write!(out, "{setting}, ")?;
    }
    writeln!(out, "seed {}, until {}", model.seed, view.now)?;

    let mut table = TextTable::new(&[Column::NAME, Column::left(0)]);
    for (source, labels) in model.sources().zip(&labels) {
        let settings = labels.select(&differing);
        if !settings.is_empty() {
            table.row(&[&format!("  {}", source_name(model, source)), &settings.join(", ")]);
        }
    }
    writeln!(out, "{table}")
}

/// The descriptions of the policies that apply to a source now.
struct Labels {
    /// The name of the queue discipline in the literature.
    discipline: &'static str,
    /// The queue discipline, the binding and the choice of nodes, if they matter.
    settings: [Option<String>; 3],
}

impl Labels {
    /// Describes the policies of `source`, or else the main ones of the run.
    fn new(model: &Model, source: Option<SourceModel>, view: &View) -> Self {
        let (queue, binding, balance) = match source {
            Some(source) => (source.queue(), source.binding(), source.balance()),
            None => (model.queue(), model.binding(), model.balance()),
        };
        let active_queue = active_policy(queue, &view.queue_policy);
        let balancer =
            describe_policy(&active_policy(balance, &view.balance_policy), balance.value);

        let has_tasks = view.tally.arrived > 0;
        let has_shared_queue = has_tasks && *binding.value == Binding::Late;
        let chooses_nodes = (has_tasks && view.workers.len() > 1) || !view.services.is_empty();
        let settings = [
            has_tasks.then(|| format!("queue {}", describe_policy(&active_queue, queue.value))),
            has_shared_queue.then(|| "shared queue (late binding)".to_owned()),
            chooses_nodes.then(|| describe_node_selection(model, view, &balancer)),
        ];
        Self { discipline: policy_name(&active_queue, queue.value), settings }
    }

    fn select(&self, indices: &[usize]) -> Vec<&str> {
        indices.iter().filter_map(|index| self.settings[*index].as_deref()).collect()
    }
}

/// Returns a source's own policy, or else the run's `current` one, which an input may have set.
fn active_policy<F: Family>(initial: Effective<&Policy<F>>, current: &PolicyView) -> PolicyView {
    initial.overriding().map_or_else(|| current.clone(), PolicyView::from_policy)
}

/// Returns the class of `source`, with the source's path if the class has several.
fn source_name(model: &Model, source: SourceModel) -> String {
    let class = &source.class;
    if model.sources().filter(|other| &other.class == class).count() > 1 {
        format!("{class} (workload.{})", source.index())
    } else {
        class.to_owned()
    }
}

fn describe_node_selection(model: &Model, view: &View, balancer: &str) -> String {
    if !model.has_sources() && model.batch.is_some() {
        "nodes chosen by the batch scheduler".to_owned()
    } else if view.binding.queue_chooses_nodes(view.queue_policy.key) {
        "nodes chosen by backfilling".to_owned()
    } else if view.place_policy.key == "balancer" {
        format!("balance {balancer}")
    } else {
        format!("place {}", describe_policy(&view.place_policy, &model.policies.place))
    }
}

/// Returns the name of a policy in the literature, or the key of a custom policy that is not the
/// scenario's `initial` one.
fn policy_name<F: Family>(policy: &PolicyView, initial: &Policy<F>) -> &'static str {
    if initial.key() == policy.key {
        return initial.entry().name;
    }
    F::entry_of(policy.key).map_or(policy.key, |entry| entry.name)
}

/// Formats a policy of the family `F`, such as queue disciplines, with its parameters. A custom
/// policy is not in the family's table, so its choices are named only if it is the scenario's
/// `initial` policy, and are numbered otherwise.
pub(super) fn describe_policy<F: Family>(policy: &PolicyView, initial: &Policy<F>) -> String {
    let entry = F::entry_of(policy.key).or((initial.key() == policy.key).then(|| initial.entry()));
    let mut kinds = entry.into_iter().flat_map(|entry| entry.params).map(|param| param.kind);
    let formatted = policy.params.iter().map(|(key, value)| match (kinds.next(), value) {
        (Some(ParamKind::Choice { options, .. }), Value::Choice(index))
            if *index < options.len() =>
        {
            format!("{key} {}", options[*index])
        }
        _ => format!("{key} {}", format_value(value)),
    });
    let params: Vec<_> = formatted.collect();
    if params.is_empty() {
        policy.key.to_owned()
    } else {
        format!("{} ({})", policy.key, params.join(", "))
    }
}

fn format_value(value: &impl serde::Serialize) -> String {
    serde_json::to_value(value).map_or_else(|_| String::new(), |value| unquoted(&value))
}

fn unquoted(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::String(text) => text.clone(),
        serde_json::Value::Array(list) => {
            format!("[{}]", list.iter().map(unquoted).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}
