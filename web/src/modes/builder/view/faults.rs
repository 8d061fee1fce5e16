//! Faults in the system builder: the edits that add them, and their controls.

use super::controls::{Form, SelectOption};
use super::menu::edit_menu;
use crate::modes::builder::state::BuilderState;
use crate::state::Scene;
use crate::widgets::fault_bars::snap_step;
use crate::widgets::setting::refusal_message;
use switchyard_api::clock::{Duration, Time};
use switchyard_view::builder::{Edit, Fault, FaultField, FaultKind, Refusal};
use switchyard_view::frame::Frame;
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Returns the edit that adds a fault. A slowdown lasts for the whole run. Other faults start a
/// quarter into the run, or later if that puts them after the playhead and well after the other
/// faults, but not in the last quarter.
fn new_fault(form: Form, kind: FaultKind, node: String) -> Edit {
    let frame = &form.scene.frame;
    let end = frame.timeline_end.0;
    let step = snap_step(frame.timeline_end);
    let after_others = form.system.faults.iter().filter_map(Fault::end).map(|at| at.0 + end / 6);
    let starts = after_others.chain([frame.playhead().0]).filter(|at| *at <= end / 4 * 3);
    let from = Time(starts.fold(end / 4, u64::max) / step * step);
    let after = |length: u64| Some(from + Duration(length.next_multiple_of(step)));
    let (from, to) = match kind {
        FaultKind::Slow(_) => (Time::ZERO, None),
        FaultKind::Flush => (from, None),
        FaultKind::Spike(_) => (from, after(end / 6)),
        FaultKind::Crash | FaultKind::Pause => (from, after(end / 30)),
    };
    // `Edit::Fault` takes the index of a fault to remove, and a fault to add.
    Edit::Fault(None, Some(Fault { kind, node, from, to }))
}

/// Returns the edit that adds a fault to `tier`, if that kind of fault can strike it.
pub(super) fn tier_fault_edit(form: Form, tier: usize, kind: FaultKind) -> Option<Edit> {
    let system = form.system;
    let tier = system.tiers.get(tier)?;
    let target = match kind {
        FaultKind::Flush | FaultKind::Spike(_) => {
            let source =
                kind.sources(&system.scenario).into_iter().find(|it| tier.sources.contains(it))?;
            &system.scenario().workload[source].class
        }
        _ => tier.first_replica.as_ref()?,
    };
    Some(new_fault(form, kind, target.clone()))
}

/// Returns the edit that crashes the control node that leads at the end of the run (and therefore
/// after the last fault), or the first control node if none leads. Returns `None` if the control
/// plane is not replicated.
pub(super) fn leader_crash_edit(form: Form) -> Option<Edit> {
    if !form.system.scenario().is_replicated() {
        return None;
    }

    let frame = &form.scene.frame;
    let end = frame.system().and_then(|system| system.run.end.as_ref());
    let leader = end
        .map_or(frame.leader(), |end| Frame::leader_in(&end.view))
        .or(frame.view.control.first())?;
    Some(new_fault(form, FaultKind::Crash, frame.replica_name(leader.id)))
}

/// Renders the menu of faults among the playback controls. A fault strikes the current tier, or
/// else the first that it can strike.
pub fn fault_menu(scene: &Scene, state: &BuilderState) -> Html {
    let form = Form { scene, system: &state.system };
    let mut choices = Vec::new();
    for kind in FaultKind::ALL {
        let first = || Some(state.system.tier_of(*kind.sources(&state.system.scenario).first()?));
        let edit = tier_fault_edit(form, state.current_tier(), kind)
            .or_else(|| tier_fault_edit(form, first()?, kind));
        choices.push((kind.key(), scene.translate(kind.label()), edit));
    }
    choices.push(("leader", scene.translate(Text::BuildCrashControl), leader_crash_edit(form)));
    edit_menu(form, "add-fault", Text::BuildAddFault, choices)
}

/// Renders the controls of the fault at `index`, with the `refusal` of the last entry at its field.
pub(super) fn controls(form: Form, index: usize, refusal: Option<&Refusal>) -> Html {
    let Form { scene, system } = form;
    let fault = &system.faults[index];
    let lang = scene.ui.lang;
    let until = system.scenario().until;
    let field = |field: FaultField, value: String| {
        let (label, id, hint) = match field {
            FaultField::Speed => (Text::BuildFaultSpeed, "fault-speed", ""),
            FaultField::Factor => (Text::BuildSpikeFactor, "fault-factor", ""),
            FaultField::Start => (Text::BuildStart, "fault-start", ""),
            FaultField::Length => {
                (Text::BuildDuration, "fault-length", lang.translate(Text::BuildToTheEnd))
            }
        };
        let old = fault.clone();
        let edit = move |text: &str| {
            Ok(Edit::Fault(Some(index), Some(old.with_entry(field, text, until, lang)?)))
        };
        let refusal = refusal.filter(|refusal| refusal.path == id);
        html! {
            <>
                { form.row(label, form.input(id, value, hint, Box::new(edit))) }
                if let Some(refusal) = refusal {
                    { refusal_message(lang, lang.translate(label), refusal) }
                }
            </>
        }
    };

    let strength = match fault.kind {
        FaultKind::Slow(factor) => field(FaultField::Speed, format_trimmed(factor * 100.0, 2)),
        FaultKind::Spike(factor) => field(FaultField::Factor, format_trimmed(factor, 2)),
        _ => Html::default(),
    };
    let seconds = |seconds: f64| format!("{} s", format_trimmed(seconds, 6));
    let length = fault.to.map(|to| seconds(to.since(fault.from).as_secs_f64()));

    html! {
        <>
            <h3>{ fault.describe(scene.ui.lang) }</h3>
            { form.row(Text::BuildFaultTarget, target_select(form, index)) }
            { strength }
            { field(FaultField::Start, seconds(fault.from.as_secs_f64())) }
            if fault.kind != FaultKind::Flush { { field(FaultField::Length, length.unwrap_or_default()) } }
            <small>{ scene.translate(Text::BuildFaultHint) }</small>
            <div class="builder-verbs">{ form.button(Text::Remove, "fault-remove", Edit::Fault(Some(index), None)) }</div>
        </>
    }
}

/// Renders the choice of the node or class that the fault at `index` strikes.
fn target_select(form: Form, index: usize) -> Html {
    let Form { scene, system } = form;
    let scenario = system.scenario();
    let fault = &system.faults[index];
    let mut names = match fault.kind {
        FaultKind::Flush | FaultKind::Spike(_) => {
            let sources = fault.kind.sources(&system.scenario);
            sources.iter().map(|source| scenario.workload[*source].class.clone()).collect()
        }
        _ => scenario.node_names(),
    };
    if scenario.is_replicated() && matches!(fault.kind, FaultKind::Crash | FaultKind::Pause) {
        names.extend(scene.frame.view.control.iter().map(|node| scene.frame.replica_name(node.id)));
    }
    names.dedup();
    if !names.contains(&fault.node) {
        names.push(fault.node.clone());
    }
    let moved_to = |node: &String| {
        Edit::Fault(Some(index), Some(Fault { node: node.clone(), ..fault.clone() }))
    };
    let nodes: Vec<SelectOption> = names
        .iter()
        .map(|name| (&**name, &**name, (*name != fault.node).then(|| moved_to(name))))
        .collect();
    form.select("fault-node", &nodes)
}
