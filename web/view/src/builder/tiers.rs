//! Structural edits in the scenario builder: removing and renaming service tiers, and
//! setting their calls and autoscalers. A tier serves the tasks of one or more workload sources,
//! each named by its task class.

use super::fault::Fault;
use super::setting::quoted;
use super::system::{TIER_LABEL, Tier, TieredSystem, is_builder_service};
use switchyard_api::scenario::{
    Autoscale, Call, Input, LoadChange, Scenario, Shared, Source, from_text,
};

/// The value of every node label that the builder creates.
const TIER_LABEL_VALUE: &str = "member";

/// Sets the calls of `source`, in their shortest form.
pub(super) fn set_calls(scenario: &mut Scenario, source: usize, mut calls: Vec<Call>) {
    // A call is always made once the call to its cache is gone.
    let classes: Vec<_> = calls.iter().map(|call| call.class.clone()).collect();
    for call in &mut calls {
        call.on_miss.take_if(|cache| !classes.contains(cache));
    }
    let edited = &mut scenario.workload[source];
    // Only a task that makes calls can occupy its worker while it waits for them.
    edited.holds_worker &= !calls.is_empty();
    edited.calls = None;

    // A further source of a class has the calls of the first, unless it declines them.
    if !calls.is_empty() || !scenario.calls_of(source).is_empty() {
        scenario.workload[source].calls = Some(calls.into());
    }
}

/// Replaces each call to `class` with the calls that `replacement` returns for it.
fn replace_calls(scenario: &mut Scenario, class: &str, replacement: &dyn Fn(Call) -> Vec<Call>) {
    for source in 0..scenario.workload.len() {
        let calls = scenario.calls_of(source).to_vec();
        if calls.iter().any(|call| call.class == class) {
            let replace =
                |call: Call| if call.class == class { replacement(call) } else { vec![call] };
            set_calls(scenario, source, calls.into_iter().flat_map(replace).collect());
        }
    }
}

/// Adds a tier label to the node groups of `tier`, and returns the label's key.
fn add_tier_label(scenario: &mut Scenario, tier: &Tier) -> String {
    let key = format!("{TIER_LABEL}{}", tier.name.replace(['=', ' '], "-"));
    for group in &tier.groups {
        scenario.nodes[*group].labels.insert(key.clone(), TIER_LABEL_VALUE.to_owned());
    }
    key
}

/// Removes tier selectors that match all nodes, and then the tier labels that no selector uses.
fn tidy_labels(scenario: &mut Scenario) {
    let Scenario { nodes, workload, services, .. } = scenario;
    let key_of = |selector: &String| {
        Some(selector.split_once('=')?.0.to_owned()).filter(|it| it.starts_with(TIER_LABEL))
    };
    for source in workload.iter_mut() {
        let is_everywhere = |key: String| nodes.iter().all(|spec| spec.labels.contains_key(&key));
        if let Some(selectors) = source.nodes.as_mut().filter(|selectors| !selectors.is_empty()) {
            selectors.retain(|selector| !key_of(selector).is_some_and(is_everywhere));
            source.nodes.take_if(|selectors| selectors.is_empty());
        }
    }

    let selected = workload.iter().flat_map(Source::listed_nodes).filter_map(key_of);
    let used_keys: Vec<_> =
        selected.chain(services.iter().flat_map(|it| it.node_selector.keys().cloned())).collect();
    for spec in nodes {
        spec.labels.retain(|key, _| !key.starts_with(TIER_LABEL) || used_keys.contains(key));
    }
}

/// Confines the tiers that run on every node to the present nodes, so that a new tier has its nodes
/// to itself.
pub(super) fn pin_to_present_nodes(scenario: &mut Scenario, system: &TieredSystem) {
    for tier in system.tiers.iter().filter(|tier| tier.runs_on_every_node) {
        let selector = format!("{}={TIER_LABEL_VALUE}", add_tier_label(scenario, tier));
        for source in &tier.sources {
            scenario.workload[*source].nodes = Some(vec![selector.clone()]);
        }
    }
}

/// Swaps the settings for external requests, such as arrivals and think time, between the source at
/// `index` and an `other` source that is not in the workload.
pub(super) fn swap_clients(scenario: &mut Scenario, index: usize, other: &mut Source) {
    use std::mem::swap;
    let source = &mut scenario.workload[index];

    swap(&mut source.arrivals, &mut other.arrivals);
    swap(&mut source.limit, &mut other.limit);
    swap(&mut source.start, &mut other.start);
    swap(&mut source.end, &mut other.end);
    swap(&mut source.clients, &mut other.clients);
    swap(&mut source.think, &mut other.think);

    swap(&mut source.on_crash, &mut other.on_crash);
}

/// Removes `source`, with the nodes and faults that belong only to it. Its callers inherit its
/// calls. If it has no callers, its first callee inherits its clients, unless that callee has
/// arrivals of its own.
pub(super) fn remove(scenario: &mut Scenario, system: &TieredSystem, source: usize) {
    let index = system.tier_of(source);
    let tier = &system.tiers[index];
    let is_whole_tier = tier.sources.len() == 1;
    if is_whole_tier {
        set_autoscaler(scenario, tier, false);
    }

    let class = system.scenario().workload[source].class.clone();
    let calls = scenario.calls_of(source).to_vec();
    replace_calls(scenario, &class, &|outer| {
        // The work behind a queue goes with it, unless that would leave a tier without callers.
        let kept = system
            .calls(source)
            .filter(|it| !outer.is_async || system.callers(it.callee).len() == 1);
        let mut inner: Vec<_> = kept.map(|it| calls[it.position].clone()).collect();
        for call in &mut inner {
            call.probability *= outer.probability;
            call.is_async |= outer.is_async;
            call.optional = (call.optional || outer.optional) && !call.is_async;
        }
        inner
    });

    let mut old = scenario.workload.remove(source);
    let heir = scenario.workload.iter().position(|it| {
        it.arrivals.is_none() && calls.first().is_some_and(|call| call.class == it.class)
    });
    if let Some(heir) = heir
        && is_whole_tier
        && system.graph.depths[source] == 0
    {
        swap_clients(scenario, heir, &mut old);
    }

    scenario.script.retain(|step| with_class_renamed(&step.input, &class, &class).is_none());

    let others = || {
        (0..)
            .zip(&system.tiers)
            .filter(|(other_index, _)| *other_index != index)
            .map(|(_, other)| other)
    };
    if is_whole_tier
        && tier.groups.iter().all(|group| others().all(|other| !other.groups.contains(group)))
    {
        let node_index = scenario.node_index();
        let targets_tier = |fault: &Fault| {
            let first = node_index.select(&fault.node).first();
            first.is_some_and(|worker| tier.workers.contains(&usize::from(*worker)))
        };
        let faults = Fault::from_script(&scenario.script)
            .into_iter()
            .filter(|(fault, _)| targets_tier(fault));
        let steps: Vec<_> = faults.flat_map(|(_, steps)| steps).collect();
        remove_at(&mut scenario.script, &steps);
        remove_at(&mut scenario.nodes, &tier.groups);
    }
    tidy_labels(scenario);
}

pub(super) fn remove_at<T>(items: &mut Vec<T>, indexes: &[usize]) {
    let mut counter = 0..;
    items.retain(|_| counter.next().is_some_and(|index| !indexes.contains(&index)));
}

/// Returns `input` for the class `new`, if it is a flush or a change of the load that names the class `old`.
fn with_class_renamed(input: &Input, old: &str, new: &str) -> Option<Input> {
    match input {
        Input::Flush(class) if class == old => Some(Input::Flush(new.to_owned())),
        Input::SetLoad(change) if change.class.as_deref() == Some(old) => {
            Some(Input::SetLoad(LoadChange {
                percent: change.percent,
                class: Some(new.to_owned()),
            }))
        }
        _ => None,
    }
}

/// Renames the task class of `source`, and the node group of the same name.
pub(super) fn rename(scenario: &mut Scenario, source: usize, new: &str) {
    let old = std::mem::replace(&mut scenario.workload[source].class, new.to_owned());
    for other in &mut scenario.workload {
        let calls = other.calls.as_deref_mut().unwrap_or_default();
        let in_calls = calls.iter_mut().filter_map(|call| call.on_miss.as_mut());
        for name in in_calls.chain(&mut other.tier).filter(|name| **name == old) {
            new.clone_into(name);
        }
    }
    for step in &mut scenario.script {
        if let Some(input) = with_class_renamed(&step.input, &old, new) {
            step.input = input;
        }
    }
    replace_calls(scenario, &old, &|mut call| {
        new.clone_into(&mut call.class);
        vec![call]
    });

    if let Some(mut autoscale) = scenario.autoscale.as_deref().cloned() {
        for scaler in autoscale.services.iter_mut().filter(|it| it.class == old) {
            new.clone_into(&mut scaler.class);
        }
        scenario.autoscale = Some(Shared::from(autoscale));
    }

    let index_before = scenario.node_index();
    let Some(spec) = scenario.nodes.iter_mut().find(|spec| spec.name.as_ref() == Some(&old)) else {
        return;
    };
    spec.name = Some(new.to_owned());
    // A name such as `db2` may belong to another group than `db`.
    let members = index_before.select(&old);
    let is_member = |name: &str| {
        name.strip_prefix(&old).is_some_and(|rest| rest.bytes().all(|b| b.is_ascii_digit()))
            && index_before.select(name).iter().all(|worker| members.contains(worker))
    };

    let mut selectors = Vec::new();
    for source in &mut scenario.workload {
        selectors.extend(source.nodes.iter_mut().flatten());
    }
    for step in &mut scenario.script {
        match &mut step.input {
            Input::Partition(sides) => selectors.extend(sides.iter_mut().flatten()),
            Input::Cut(link) => selectors.extend([&mut link.from, &mut link.to]),
            Input::Impair(link) => selectors.extend([&mut link.from, &mut link.to]),
            input => selectors.extend(input.selector_mut(&is_member)),
        }
    }
    for name in selectors {
        if is_member(name) {
            name.replace_range(..old.len(), new);
        }
    }
}

/// Turns autoscaling of `tier` on or off. An autoscaled tier is served by containers, one per node,
/// and the autoscaler starts as many as the load needs.
pub(super) fn set_autoscaler(scenario: &mut Scenario, tier: &Tier, is_on: bool) {
    let mut autoscale: Autoscale = scenario.autoscale.as_deref().cloned().unwrap_or_default();
    match (tier.autoscaler, tier.sources.first(), tier.groups.first()) {
        (Some(index), ..) if !is_on => {
            let name = autoscale.services.remove(index).service;
            if scenario
                .services
                .iter()
                .any(|service| service.name == name && is_builder_service(service))
            {
                scenario.services.retain(|service| service.name != name);
            } else {
                scenario.workload[tier.sources[0]].served_by = Some(name);
            }
            tidy_labels(scenario);
        }
        (None, Some(&source), Some(&group)) if is_on => {
            let existing_service = scenario.workload[source].served_by.take();
            let class = quoted(&scenario.workload[source].class);
            let replicas = tier.workers.len();
            let name = existing_service.as_deref().map_or_else(|| class.clone(), quoted);

            if existing_service.is_none() {
                let key = quoted(&add_tier_label(scenario, tier));
                let cpu = scenario.nodes[group].cpu;
                let text = format!(
                    "{{name: {name}, image: {{name: {name}}}, replicas: {replicas}, requests: {{cpu: {cpu}}}, node_selector: {{{key}: {TIER_LABEL_VALUE}}}}}"
                );
                scenario.services.extend(from_text(&text).ok());
            }

            let max = replicas.max(100);
            let text = format!(
                "{{service: {name}, class: {class}, max: {max}, target: 70, every: 5s, down: {{window: 15s}}}}"
            );
            autoscale.services.extend(from_text(&text).ok());
        }
        _ => return,
    }

    scenario.autoscale = (autoscale != Autoscale::default()).then(|| autoscale.into());
}
