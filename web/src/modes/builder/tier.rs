//! The system builder's controls for one service tier: its groups of nodes, and the workload
//! sources that define its requests.

use super::controls::{Form, SelectOption, policy_rows};
use super::faults;
use crate::widgets::icons::icon;
use switchyard::scenario::{Call, Input};
use switchyard_picture::builder::{
    DistributionForm, Edit, FaultKind, Tier, UI_CONTROLS_MAX, explain_load,
};
use switchyard_picture::numbers::format_trimmed;
use switchyard_picture::text::Text;
use yew::{Html, html};

pub(super) fn controls(form: Form, index: usize) -> Html {
    let Form { scene, system } = form;
    let tier = &system.tiers[index];
    let policies = &system.scenario().policies;
    let sole_source = if let [source] = tier.sources[..] { Some(source) } else { None };
    let fault = |kind: FaultKind, id| {
        faults::tier_fault_edit(form, index, kind).map(|edit| form.button(kind.label(), id, edit))
    };
    let service = |source: &usize| {
        html! {
            <>
                if sole_source.is_none() { <h4>{ &system.scenario().workload[*source].class }</h4> }
                { form.distribution_rows(Text::BuildServiceTime, &format!("service-{source}"), DistributionForm::service(system, *source)) }
            </>
        }
    };
    html! {
        <>
            <>{ for tier.groups.iter().take(UI_CONTROLS_MAX).map(|index| group(form, *index, tier.groups.len() > 1)) }</>
            <>{ for tier.sources.iter().take(UI_CONTROLS_MAX).map(service) }</>
            { policy_rows(form, (Text::Balancer, "balance"), &policies.balance, 0, |policy| Edit::Policy(Input::SetBalance(policy))) }
            <>{ for sole_source.map(|source| timeout_and_retries(form, source)) }</>
            <div class="builder-verbs">{ for fault(FaultKind::Crash, "build-crash") }{ for fault(FaultKind::Slow(0.5), "build-slow") }</div>
            if let Some((title, lines)) = explain_load(system, index, scene.ui.lang) {
                <p class="builder-note" data-testid="build-why">
                    <b>{ title }</b>{ for lines.into_iter().filter(|line| !line.is_empty()).map(|line| html! { <span>{ line }</span> }) }
                </p>
            }
            { policy_rows(form, (Text::BuildQueue, "queue"), &policies.queue, 0, |policy| Edit::Policy(Input::SetQueue(policy))) }
            { form.field(Text::BuildQueueLimit, "policies.queue_limit", "") }
            if system.tiers.len() > 1 { <small>{ scene.translate(Text::BuildAppliesToAllTiers) }</small> }
            if let Some(source) = sole_source {
                { autoscaling(form, index, tier) }
                { calls(form, source) }
                { form.row(Text::BuildName, form.input("tier-name", tier.name.clone(), "", Box::new(move |name| Some(Edit::Rename(source, name.to_owned()))))) }
                if system.tiers.len() > 1 { <div class="builder-verbs">{ form.button(Text::BuildRemoveTier, "build-remove", Edit::Remove(source)) }</div> }
            }
        </>
    }
}

fn group(form: Form, index: usize, is_named: bool) -> Html {
    let spec = &form.system.scenario().nodes[index];
    let stepper = |label: Text, key: &str, value: f64| {
        let path = format!("nodes.{index}.{key}");
        form.stepper(form.scene.translate(label), &path.clone(), (value, 1.0), move |new_value| {
            Edit::set_from_text(&path, &new_value.to_string())
        })
    };
    html! {
        <>
            if is_named { <h4>{ form.system.group_name(index) }</h4> }
            { stepper(Text::BuildReplicas, "count", spec.count.into()) }
            { stepper(Text::BuildWorkers, "cpu", spec.cpu) }
            if is_named || spec.speed != 1.0 { { form.field(Text::BuildSpeed, &format!("nodes.{index}.speed"), "1") } }
        </>
    }
}

/// Renders the controls for the timeout and the retries of requests to the workload source
/// `source`.
fn timeout_and_retries(form: Form, source: usize) -> Html {
    let shared = form.system.text_at("policies.client.timeout");
    let hint = if shared.is_empty() { form.scene.translate(Text::BuildNoLimit) } else { &shared };
    let path = format!("workload.{source}.timeout");
    let retries = f64::from(form.system.retries(source));
    html! {
        <>
            { form.row(Text::BuildTimeout, form.path_input(&path, form.system.text_at(&path), ("", hint))) }
            { form.stepper(form.scene.translate(Text::BuildRetries), "retries", (retries, 0.0), move |count| Edit::Retries(source, count as u32)) }
        </>
    }
}

fn autoscaling(form: Form, index: usize, tier: &Tier) -> Html {
    let is_on = tier.autoscaler.is_some();
    html! {
        <>
            { form.switch(Text::BuildAutoscale, "autoscale", is_on, Edit::Autoscale(index, !is_on)) }
            if let Some(scaler) = tier.autoscaler {
                { form.field(Text::BuildAutoscaleTarget, &format!("autoscale.services.{scaler}.target"), "70") }
                { form.field(Text::BuildMinReplicas, &format!("autoscale.services.{scaler}.min"), "1") }
                <small>{ form.scene.translate(Text::BuildAutoscaleHint) }</small>
            }
        </>
    }
}

fn calls(form: Form, source: usize) -> Html {
    let Form { scene, system } = form;
    // The `additions` are the scenario keys added after the first release.
    let calls = system.config.additions.calls(system.scenario(), source);
    let edit_calls = |change: &dyn Fn(&mut Vec<Call>)| {
        let mut changed = calls.clone();
        change(&mut changed);
        Edit::Calls(source, changed)
    };
    let line = |(index, call): (usize, &Call)| {
        let current_calls = calls.clone();
        let parse_probability = move |text: &str| {
            let mut changed = current_calls.clone();
            changed[index].probability =
                text.trim().trim_end_matches('%').trim().parse::<f64>().ok()? / 100.0;
            Some(Edit::Calls(source, changed))
        };
        let value = format!("{} %", format_trimmed(call.probability * 100.0, 3));
        html! {
            <div class="builder-call">
                <span>{ &call.class }</span>
                <label><span class="unseen">{ scene.translate_with(Text::BuildCallShare, &[&call.class]) }</span>{ form.input(&format!("call-{index}"), value, "", Box::new(parse_probability)) }</label>
                if calls.len() > 1 { { form.switch(Text::BuildParallel, &format!("parallel-{index}"), call.parallel, edit_calls(&|current_calls| current_calls[index].parallel ^= true)) } }
                <button class="plain square" data-testid={format!("drop-call-{index}")} aria-label={scene.translate_with(Text::BuildDropCall, &[&call.class])}
                    onclick={form.apply_on_event(edit_calls(&|current_calls| _ = current_calls.remove(index)))}>{ icon("close") }</button>
            </div>
        }
    };
    let others = system.scenario().workload.iter().enumerate().filter(|(index, other)| {
        *index != source
            && other.service.is_some()
            && calls.iter().all(|call| call.class != other.class)
    });
    let mut choices: Vec<SelectOption> = vec![("", scene.translate(Text::BuildCallAlso), None)];
    choices.extend(others.map(|(_, callee)| {
        (
            &*callee.class,
            &*callee.class,
            Some(edit_calls(&|edited| edited.push(Call::to(&callee.class)))),
        )
    }));
    // Whether a request keeps its worker while it waits for its calls to other tiers.
    let holds_worker = system.holds_worker(source);
    let toggle_hold =
        Edit::Set(format!("workload.{source}.holds_worker"), (!holds_worker).to_string());
    html! {
        <>
            if !calls.is_empty() { <h4>{ scene.translate(Text::BuildCalls) }</h4> }
            <>{ for calls.iter().enumerate().map(line) }</>
            if !calls.is_empty() { { form.switch(Text::BuildHoldsWorker, "holds-worker", holds_worker, toggle_hold) } }
            if choices.len() > 1 { { form.row(Text::BuildCalls, form.select("add-call", &choices)) } }
        </>
    }
}
