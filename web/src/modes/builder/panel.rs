//! The side panel of the scenario builder, shown as a sheet on a phone. It holds the controls of
//! the selected part of the system: the clients, the control plane, a service tier or a fault.

use super::controls::{Form, policy_rows};
use super::{faults, tier};
use crate::inspector::resilience::ResilienceForm;
use crate::state::builder::{BuildRequest, BuilderState, SystemPart};
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard::consensus::Consensus;
use switchyard::policy::{Family, Policy};
use switchyard::scenario::to_inline_yaml;
use switchyard_picture::builder::{DistributionForm, Edit};
use switchyard_picture::text::Text;
use yew::{Html, html};

/// Maximum number of paths listed for scenario settings that the builder preserves but has no
/// control for.
const PRESERVED_PATHS_MAX: usize = 40;

pub(super) fn panel(scene: &Scene, state: &BuilderState) -> Html {
    let form = Form { scene, system: &state.system };
    let (title, body) = match state.selected {
        SystemPart::Clients => (scene.translate(Text::BuildClients).to_owned(), clients(form)),
        SystemPart::Control => {
            (scene.translate(Text::ControlPlane).to_owned(), control_plane(form))
        }
        SystemPart::Tier(index) => (
            scene.translate_with(Text::BuildTier, &[&state.system.tiers[index].name]),
            tier::controls(form, index),
        ),
        SystemPart::Fault(index) => {
            (scene.translate(Text::BuildFault).to_owned(), faults::controls(form, index))
        }
    };
    // All faults share one key, so that the fields are not recreated when an edit changes a fault's
    // index.
    let key = if let SystemPart::Fault(_) = state.selected {
        "fault".to_owned()
    } else {
        format!("{:?}", state.selected)
    };
    let preserved_paths = &state.system.uneditable_paths;
    html! {
        <section class="builder-side" id="builder-side" tabindex="-1" data-testid="build-panel" aria-label={title.clone()}>
            <header>
                <h3>{ title }</h3>
                <button class="round" data-testid="build-sheet-close" aria-label={scene.translate(Text::Close)}
                    onclick={scene.command_callback(Command::Build(BuildRequest::CloseSheet))}>{ icon("close") }</button>
            </header>
            <><div class="builder-form" {key}>{ body }</div></>
            if !preserved_paths.is_empty() {
                <p class="builder-note" data-testid="build-kept">{ scene.translate(Text::BuildYamlOnlySettings) }{ " " }<code>{ preserved_paths[..preserved_paths.len().min(PRESERVED_PATHS_MAX)].join(", ") }{ (preserved_paths.len() > PRESERVED_PATHS_MAX).then_some(", …") }</code></p>
            }
        </section>
    }
}

fn clients(form: Form) -> Html {
    let Form { scene, system } = form;
    // The workload sources at which requests enter the system.
    let entry_sources: Vec<_> =
        system.entry_sources().filter(|source| system.arrival_rate(*source).is_some()).collect();
    let source = |source: &usize| {
        html! {
            <>
                if entry_sources.len() > 1 { <h4>{ &system.scenario().workload[*source].class }</h4> }
                { form.distribution_rows(Text::BuildArrivals, &format!("arrivals-{source}"), DistributionForm::arrivals(system, *source)) }
            </>
        }
    };
    let resilience_form = ResilienceForm {
        lang: scene.ui.lang,
        prefix: "build-",
        emit: form.edit_callback().reform(Edit::Policy),
    };
    let title = |text: &str| Some(Edit::Set("title".to_owned(), serde_json::to_string(text).ok()?));
    html! {
        <>
            <>{ for entry_sources.iter().map(source) }</>
            { form.field(Text::BuildRunLength, "until", "") }
            { form.field(Text::BuildWarmUp, "warm_up", "0") }
            { form.field(Text::BuildSeed, "seed", "0") }
            { form.row(Text::BuildName, form.input("title", system.scenario().title.clone(), "", Box::new(title))) }
            <details class="builder-more">
                <summary>{ scene.translate(Text::Resilience) }</summary>
                { resilience_form.render_controls(&system.scenario().policies, system.scenario().redundancy.is_some()) }
            </details>
        </>
    }
}

fn control_plane(form: Form) -> Html {
    let set = |policy: Policy<Consensus>| {
        // The first policy in the table is the default, which the scenario leaves unset.
        let text = if policy.index() == 0 { "null".to_owned() } else { to_inline_yaml(&policy) };
        Edit::Set("control".to_owned(), text)
    };
    let default_policy = Policy::new(Consensus::TABLE[0].key);
    let Some(policy) = form.system.scenario().control.as_ref().or(default_policy.as_ref()) else {
        return html! {};
    };
    let visible_param_count = 1;
    html! {
        <>
            { policy_rows(form, (Text::BuildProtocol, "control"), policy, visible_param_count, set) }
            <div class="builder-verbs">{ for faults::leader_crash_edit(form).map(|edit| form.button(Text::BuildCrashControl, "build-crash-leader", edit)) }</div>
        </>
    }
}
