//! The side panel of the scenario builder, shown as a sheet on a phone. It holds the controls of
//! the selected part of the system: the clients, the control plane, a tier, a call or a fault.

use super::controls::Form;
use super::faults;
use super::settings::PartSettings;
use crate::state::builder::{BuildRequest, BuilderState, SystemPart};
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use crate::widgets::setting;
use crate::widgets::stylesheet::Stylesheet;
use std::rc::Rc;
use switchyard::diagnosis::ArithmeticLine;
use switchyard_picture::builder::FaultKind;
use switchyard_picture::text::Text;
use yew::{Html, html};

/// Maximum number of paths listed for scenario settings that the builder preserves but has no
/// control for.
const PRESERVED_PATHS_MAX: usize = 40;

/// The faults that have a button in the panel of a tier, with their test IDs.
const TIER_FAULTS: [(FaultKind, &str); 3] = [
    (FaultKind::Crash, "build-crash"),
    (FaultKind::Slow(0.5), "build-slow"),
    (FaultKind::Flush, "build-flush"),
];

pub(super) fn panel(scene: &Scene, state: &BuilderState) -> Html {
    let form = Form { scene, system: &state.system };
    let part = state.selected;
    let title = title(form, part);
    let body = match part {
        // All faults share one key, so that the fields are not recreated when an edit changes a
        // fault's index.
        SystemPart::Fault(index) => {
            html! { <div class="builder-form" key="fault">{ faults::controls(form, index) }</div> }
        }
        _ => html! {
            <PartSettings key={format!("{part:?}")} {part} system={Rc::clone(&state.system)} previous={state.previous.clone()}
                refusal={state.refusal.clone()} lang={scene.ui.lang} emit={scene.emit.clone()} />
        },
    };
    let preserved_paths = &state.system.uneditable_paths;
    html! {
        <section class="builder-side" id="builder-side" tabindex="-1" data-testid="build-panel" aria-label={title.clone()}>
            <Stylesheet text={include_str!("panel.css")} />
            { setting::styles() }
            <header>
                <h3>{ title }</h3>
                <button class="round" data-testid="build-sheet-close" aria-label={scene.translate(Text::Close)}
                    onclick={scene.command_callback(Command::Build(BuildRequest::CloseSheet))}>{ icon("close") }</button>
            </header>
            <>{ body }</>
            { arithmetic(form, part).unwrap_or_default() }
            if !preserved_paths.is_empty() {
                <p class="builder-note builder-kept" data-testid="build-kept">{ scene.translate(Text::PanelYamlOnly) }{ " " }<code>{ preserved_paths[..preserved_paths.len().min(PRESERVED_PATHS_MAX)].join(", ") }{ (preserved_paths.len() > PRESERVED_PATHS_MAX).then_some(", …") }</code></p>
            }
            <div class="builder-verbs">{ for fault_buttons(form, part) }</div>
        </section>
    }
}

fn title(Form { scene, system }: Form, part: SystemPart) -> String {
    let name = |tier: Option<usize>| {
        tier.map_or(scene.translate(Text::PanelClients), |tier| system.tiers[tier].name.as_str())
    };
    match part {
        SystemPart::Clients => name(None).to_owned(),
        SystemPart::Tier(index) => name(Some(index)).to_owned(),
        SystemPart::Call { caller, callee } => format!("{} → {}", name(caller), name(Some(callee))),
        SystemPart::Control => scene.translate(Text::ControlPlane).to_owned(),
        SystemPart::Fault(_) => scene.translate(Text::BuildFault).to_owned(),
    }
}

/// Renders the arithmetic that explains the load of a tier at the playhead.
fn arithmetic(Form { scene, system }: Form, part: SystemPart) -> Option<Html> {
    let SystemPart::Tier(index) = part else { return None };
    let lang = scene.ui.lang;
    let frame = scene.frame.system()?;
    let endpoint = frame.history().topology.endpoints.get(system.tiers[index].host?)?;
    let arithmetic = &frame.diagnosis.tiers.get(endpoint.tier)?.arithmetic;
    let line = |line: &ArithmeticLine| match line {
        ArithmeticLine::Remark(text) => html! { <small>{ text.get(lang) }</small> },
        ArithmeticLine::Equation { left, right, is_result } => html! {
            <span>{ left.get(lang) }{ " = " }<@{if *is_result { "b" } else { "span" }}>{ right.get(lang) }</@></span>
        },
    };
    (!arithmetic.lines.is_empty()).then(|| html! {
        <p class="builder-note" data-testid="build-why"><b>{ arithmetic.title.get(lang) }</b>{ for arithmetic.lines.iter().map(line) }</p>
    })
}

fn fault_buttons(form: Form, part: SystemPart) -> Vec<Html> {
    let mut buttons = Vec::new();
    if let SystemPart::Tier(index) = part {
        for (kind, id) in TIER_FAULTS {
            let edit = faults::tier_fault_edit(form, index, kind);
            buttons.extend(edit.map(|edit| form.button(kind.label(), id, edit)));
        }
    } else if part == SystemPart::Control {
        let edit = faults::leader_crash_edit(form);
        buttons.extend(
            edit.map(|edit| form.button(Text::BuildCrashControl, "build-crash-leader", edit)),
        );
    }
    buttons
}
