//! The rules beside the chart: those in force, the other charts that a pasted question asks for,
//! and the page's question about a rule that it cannot read.

use super::{button, setting_summary, settings, short_and_full_name};
use crate::modes::jobs::state::{Demands, JobTable, JobsRequest, SettingField, chart_request};
use crate::state::{Command, Scene};
use switchyard_api::jobs::SchedulingMethod;
use switchyard_api::jobs::question::RuleKind;
use switchyard_api::jobs::table::format_micros;
use switchyard_view::text::{Lang, Text};
use yew::{Html, SubmitEvent, html};

/// Renders the rules of the chart, and a button for each chart if the question asks for several.
pub(super) fn in_force(scene: &Scene, jobs: &JobTable) -> Html {
    let charts = jobs.shown_demands().map(Demands::charts).unwrap_or_default();
    let quantum = format_micros(jobs.settings.quantum.0);
    let chart_button = |(index, (method, asked)): (usize, &(SchedulingMethod, Option<&str>))| {
        let mut label = scene.translate(short_and_full_name(*method)[0]).to_owned();
        if let Some(asked) = asked {
            label += scene.ui.lang.pick(", ", "，");
            label += &scene.translate_with(Text::JobsQuantumOf, &[asked]);
        }
        let is_shown = *method == jobs.method && asked.is_none_or(|asked| asked == quantum);
        html! {
            <button class="plain boxed" data-testid={format!("jobs-asked-{index}")} aria-pressed={is_shown.to_string()}
                onclick={scene.command_callback(Command::to_mode(chart_request(*method, *asked)))}>{ label }</button>
        }
    };

    let label = scene.translate(Text::JobsAsked);
    html! {
        <div class="jobs-in-force">
            <p data-testid="jobs-in-force">{ describe_rules(jobs, scene.ui.lang) }</p>
            if charts.len() > 1 {
                <div class="jobs-choices" role="group" aria-label={label}>
                    <span aria-hidden="true">{ label }</span>
                    { for charts.iter().enumerate().map(chart_button) }
                </div>
            }
        </div>
    }
}

/// Quotes the `sentence` of an open rule, and asks for that rule.
pub(super) fn open_rule(scene: &Scene, jobs: &JobTable, kind: RuleKind, sentence: &str) -> Html {
    let either = |labels: [Text; 2], request: fn(bool) -> JobsRequest| {
        html! {
            <>
                { button(scene, "jobs-settle-0", labels[0], Command::to_mode(request(false))) }
                { button(scene, "jobs-settle-1", labels[1], Command::to_mode(request(true))) }
            </>
        }
    };
    let answers = match kind {
        RuleKind::Policy => {
            SchedulingMethod::ALL.into_iter().map(|it| method_button(scene, it)).collect()
        }
        RuleKind::Preemption => {
            either([Text::JobsNotPreempts, Text::JobsPreempts], JobsRequest::SettlePreemption)
        }
        RuleKind::PriorityOrder => {
            either([Text::JobsSmaller, Text::JobsLarger], JobsRequest::LargerPriorityFirst)
        }
        RuleKind::QuantumEnd => {
            either([Text::JobsTiesAfter, Text::JobsTiesBefore], JobsRequest::ArrivalFirst)
        }
        RuleKind::Quantum => field_form(scene, jobs, kind, SettingField::Quantum),
        RuleKind::ContextSwitch => field_form(scene, jobs, kind, SettingField::ContextSwitch),
        RuleKind::Levels => field_form(scene, jobs, kind, SettingField::Levels),
        RuleKind::Cpus => field_form(scene, jobs, kind, SettingField::Cpus),
        RuleKind::MemoryLimit => field_form(scene, jobs, kind, SettingField::MemoryLimit),
        RuleKind::Other => button(
            scene,
            "jobs-settle",
            Text::JobsWithoutRule,
            Command::to_mode(JobsRequest::Settle(kind)),
        ),
    };

    html! {
        <div class="jobs-obstacle jobs-open-rule" data-testid="jobs-open-rule">
            <blockquote>{ sentence }</blockquote>
            <p id="jobs-prompt"><b>{ kind.prompt(scene.ui.lang) }</b></p>
            <div class="jobs-choices" role="group" aria-labelledby="jobs-prompt">{ answers }</div>
        </div>
    }
}

fn method_button(scene: &Scene, method: SchedulingMethod) -> Html {
    let [name, full_name] = short_and_full_name(method).map(|text| scene.translate(text));
    html! {
        <button class="plain boxed" data-testid={format!("jobs-settle-{}", method.key())} title={full_name}
            onclick={scene.command_callback(Command::to_mode(JobsRequest::ChooseMethod(method)))}>{ name }</button>
    }
}

fn field_form(scene: &Scene, jobs: &JobTable, kind: RuleKind, field: SettingField) -> Html {
    let onsubmit = scene.emit.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Command::to_mode(JobsRequest::Settle(kind))
    });
    html! {
        <form {onsubmit}>
            { settings::field_with_id(scene, jobs, field, "jobs-open-field") }
            <button class="plain boxed" data-testid="jobs-settle" disabled={jobs.is_invalid(field)}>{ scene.translate(Text::JobsUseRule) }</button>
        </form>
    }
}

/// Names the method and each setting that shapes its chart.
fn describe_rules(jobs: &JobTable, lang: Lang) -> String {
    let JobTable { method, settings, .. } = jobs;
    let mut parts = vec![method.name(lang).to_owned(), setting_summary(lang, *method, settings)];
    let has_quantum_ends =
        matches!(method, SchedulingMethod::RoundRobin | SchedulingMethod::Multilevel);
    if has_quantum_ends && !settings.arrival_first {
        parts.push(lang.translate(Text::JobsTiesAfter).to_owned());
    }
    parts.push(if settings.context_switch.is_zero() {
        lang.translate(Text::JobsNoSwitch).to_owned()
    } else {
        lang.translate_with(Text::JobsSwitchOf, &[&format_micros(settings.context_switch.0)])
    });
    if settings.cpus > 1 {
        parts.push(lang.translate_with(Text::JobsCpusOf, &[&settings.cpus.to_string()]));
    }
    if let Some(limit) = settings.memory_limit {
        let [order, _] = short_and_full_name(SchedulingMethod::from_admission(settings.admission));
        parts.push(
            lang.translate_with(Text::JobsMemoryOf, &[&limit.to_string(), lang.translate(order)]),
        );
    }

    parts.retain(|part| !part.is_empty());
    parts.join(" · ")
}
