//! Faults in the system builder: creating them, their controls, and their bars on the timeline,
//! which can be dragged and resized.

use super::controls::{Form, SelectOption};
use crate::state::builder::{BuildRequest, BuilderState, SystemPart};
use crate::state::{Command, Scene};
use crate::widgets::width::use_width;
use switchyard::clock::{Duration, Time};
use switchyard_diagram::svg::Font;
use switchyard_picture::builder::{Edit, Fault, FaultKind};
use switchyard_picture::numbers::{format_decimal, format_time};
use switchyard_picture::text::Text;
use web_sys::Element;
use yew::{Callback, Html, KeyboardEvent, PointerEvent, TargetCast, component, html, use_state};

/// The font used to estimate the width of a bar's label, with a margin for wide typefaces.
const FONT: Font = Font { size: 12.5, bold: true };
/// Pointer movement below which a press counts as a click instead of a drag, in CSS pixels.
const CLICK_PX: i32 = 4;
/// Maximum number of fault bars drawn.
const BARS_MAX: usize = 40;

/// Returns the step to which fault times snap, in microseconds: a power of 10 that is at most a
/// 50th of the run.
fn snap_step(end: Time) -> u64 {
    10_u64.pow((end.0 / 50).max(1).ilog10())
}

/// Returns the edit that adds a fault. A slowdown lasts for the whole run, and other faults for
/// about a 30th of it. They start a sixth of the run after the last fault ends, if that is within
/// the first three quarters, and otherwise a quarter into the run.
fn new_fault(form: Form, kind: FaultKind, node: String) -> Edit {
    let end = form.scene.frame.timeline_end;
    let step = snap_step(form.scene.frame.timeline_end);
    let last = form
        .system
        .faults
        .iter()
        .filter_map(|fault| fault.to)
        .max()
        .filter(|last| last.0 < end.0 / 4 * 3);
    let from = last.map_or(end.0 / 4, |last| last.0 + end.0 / 6) / step * step;
    let (from, to) = match kind {
        FaultKind::Slow(_) => (Time::ZERO, None),
        _ => (Time(from), Some(Time(from + (end.0 / 30).next_multiple_of(step)))),
    };
    // `Edit::Fault` takes the index of a fault to remove, and a fault to add.
    Edit::Fault(None, Some(Fault { kind, node, from, to }))
}

pub(super) fn tier_fault_edit(form: Form, tier: usize, kind: FaultKind) -> Option<Edit> {
    Some(new_fault(form, kind, form.system.tiers.get(tier)?.first_replica.clone()?))
}

/// Returns the edit that crashes the control node that leads at the end of the run (and therefore
/// after the last fault), or the first control node if none leads. Returns `None` if the control
/// plane is not replicated.
pub(super) fn leader_crash_edit(form: Form) -> Option<Edit> {
    let frame = form.scene.frame.final_frame.as_ref().unwrap_or(&form.scene.frame);
    let leader = frame
        .leader()
        .or(frame.view.control.first())
        .filter(|_| form.system.scenario().is_replicated())?;
    Some(new_fault(form, FaultKind::Crash, frame.replica_name(leader.id)))
}

/// Renders the "add fault" menu among the playback controls. Faults apply to the selected tier, or
/// else to the first.
pub fn fault_menu(scene: &Scene, state: &BuilderState) -> Html {
    let form = Form { scene, system: &state.system };
    let tier = if let SystemPart::Tier(index) = state.selected { index } else { 0 };
    let title = format!("+ {}", scene.translate(Text::BuildFault));
    let mut choices: Vec<SelectOption> = vec![("", &title, None)];
    let kinds = FaultKind::ALL
        .map(|kind| (kind.key(), scene.translate(kind.label()), tier_fault_edit(form, tier, kind)));
    let leader = ("leader", scene.translate(Text::BuildCrashControl), leader_crash_edit(form));
    choices.extend(kinds.into_iter().chain([leader]).filter(|(.., edit)| edit.is_some()));
    html! { <label class="builder-add-fault"><span class="unseen">{ &title }</span>{ form.select("add-fault", &choices) }</label> }
}

pub(super) fn controls(form: Form, index: usize) -> Html {
    let Form { scene, system } = form;
    let fault = &system.faults[index];
    let field = |label: Text,
                 id: &str,
                 value: String,
                 change: fn(&mut Fault, &str) -> Option<()>| {
        let old = fault.clone();
        let edit = move |text: &str| {
            let mut new = old.clone();
            change(&mut new, text.trim()).map(|()| Edit::Fault(Some(index), Some(new)))
        };
        let hint =
            if label == Text::BuildDuration { scene.translate(Text::BuildToTheEnd) } else { "" };
        form.row(label, form.input(id, value, hint, Box::new(edit)))
    };
    let start = |fault: &mut Fault, text: &str| {
        let from = Time(text.parse::<Duration>().ok()?.0);
        fault.to = fault.to.map(|to| from + to.since(fault.from));
        fault.from = from;
        Some(())
    };
    let length = |fault: &mut Fault, text: &str| {
        fault.to =
            if text.is_empty() { None } else { Some(fault.from + text.parse::<Duration>().ok()?) };
        Some(())
    };
    let speed = |fault: &mut Fault, text: &str| {
        fault.kind = FaultKind::Slow(text.parse().ok().filter(|factor| *factor != 1.0)?);
        Some(())
    };
    let view = &scene.frame.view;
    let control_nodes = view
        .control
        .iter()
        .filter(|_| system.scenario().is_replicated() && fault.kind.key() != "slow");
    let mut names = system.scenario().node_names();
    names.extend(control_nodes.map(|node| scene.frame.replica_name(node.id)));
    names.extend((!names.contains(&fault.node)).then(|| fault.node.clone()));
    let moved_to = |node: &String| {
        Edit::Fault(Some(index), Some(Fault { node: node.clone(), ..fault.clone() }))
    };
    let nodes: Vec<SelectOption> = names
        .iter()
        .map(|name| (&**name, &**name, (*name != fault.node).then(|| moved_to(name))))
        .collect();
    html! {
        <>
            <h4>{ fault.describe(scene.ui.lang) }</h4>
            { form.row(Text::BuildNode, form.select("fault-node", &nodes)) }
            if let FaultKind::Slow(factor) = fault.kind { { field(Text::BuildSpeed, "fault-speed", factor.to_string(), speed) } }
            { field(Text::BuildStart, "fault-start", fault.from.to_string(), start) }
            { field(Text::BuildDuration, "fault-length", fault.to.map(|to| to.since(fault.from).to_string()).unwrap_or_default(), length) }
            <div class="builder-verbs">{ form.button(Text::Remove, "fault-remove", Edit::Fault(Some(index), None)) }</div>
            <small>{ scene.translate(Text::BuildFaultHint) }</small>
        </>
    }
}

/// The state of a fault bar that is being dragged.
#[derive(Clone, Copy, PartialEq)]
struct Drag {
    index: usize,
    is_resizing: bool,
    /// Horizontal position at which the drag started, in CSS pixels.
    from_px: i32,
    /// Current horizontal position of the pointer, in CSS pixels.
    to_px: i32,
}

/// Renders the fault bars. The scenario only changes when a bar is released, so that a drag is a
/// single undo step.
#[component]
pub fn FaultBars(scene: &Scene) -> Html {
    let drag = use_state(|| None::<Drag>);
    let (node, width) = use_width();
    let Some(state) = scene.ui.mode.builder() else { return html! {} };
    let form = Form { scene, system: &state.system };
    let faults = &state.system.faults;
    let end = scene.frame.timeline_end;
    let step = snap_step(end) as i64;
    let dragged = move |fault: &Fault, active_drag: Drag| {
        let offset = (f64::from(active_drag.to_px - active_drag.from_px) / width * end.0 as f64
            / step as f64)
            .round() as i64
            * step;
        fault.moved_or_resized(
            if active_drag.is_resizing { [0, offset] } else { [offset, offset] },
            end,
        )
    };
    let px = |at: Time| (at.0 as f64 / end.0.max(1) as f64).min(1.0) * width;
    let bar = |(index, stored): (usize, &Fault)| {
        let active_drag = drag.filter(|active_drag| active_drag.index == index);
        let fault =
            active_drag.map_or_else(|| stored.clone(), |active_drag| dragged(stored, active_drag));
        let left = px(fault.from);
        let right = px(fault.to.unwrap_or(end));
        let name = fault.describe(scene.ui.lang);
        let next = faults
            .iter()
            .map(|other| px(other.from))
            .filter(|x| *x > px(stored.from))
            .fold(width, f64::min);
        let earlier_label_ends =
            faults.iter().filter(|other| other.from < stored.from).map(|other| {
                px(other.to.unwrap_or(end)) + FONT.width(&other.describe(scene.ui.lang)) + 36.0
            });
        // The CSS class and available width of a label inside, after and before the bar. The
        // numbers are margins in CSS pixels.
        let label_slots = [
            (None, right.min(next) - left - 24.0),
            (Some("beside"), next - right.max(left + 24.0) - 12.0),
            (Some("before"), left - earlier_label_ends.fold(0.0, f64::max)),
        ];
        // If the full description does not fit, try the node's name alone.
        let label = [&name, &fault.node].into_iter().find_map(|text| {
            let (side, _) =
                label_slots.into_iter().find(|(_, max_width)| FONT.width(text) < *max_width)?;
            Some(html! { <span class={side}>{ text }</span> })
        });
        let drag_state = drag.clone();
        let original = stored.clone();
        let emit = scene.emit.clone();
        let onpointer = Callback::from(move |event: PointerEvent| {
            let (x, Some(target)) = (event.client_x(), event.target_dyn_into::<Element>()) else {
                return;
            };
            match (
                event.type_().as_str(),
                active_drag.map(|active_drag| Drag { to_px: x, ..active_drag }),
            ) {
                ("pointerdown", _) if event.button() == 0 => {
                    // Without the capture a drag still works above the bar.
                    let _ = target.set_pointer_capture(event.pointer_id());
                    drag_state.set(Some(Drag {
                        index,
                        is_resizing: target.tag_name() == "I",
                        from_px: x,
                        to_px: x,
                    }));
                }
                ("pointermove", Some(active_drag)) => drag_state.set(Some(active_drag)),
                ("pointerup", Some(active_drag)) => {
                    drag_state.set(None);
                    let new = Some(dragged(&original, active_drag)).filter(|new| *new != original);
                    emit.emit(Command::Build(
                        match new.filter(|_| (x - active_drag.from_px).abs() >= CLICK_PX) {
                            Some(new) => {
                                BuildRequest::Edit(Box::new(Edit::Fault(Some(index), Some(new))))
                            }
                            None => BuildRequest::Select(SystemPart::Fault(index)),
                        },
                    ));
                }
                ("pointercancel", _) => drag_state.set(None),
                _ => {}
            }
        });
        let original = stored.clone();
        let edit = form.edit_callback();
        let select =
            scene.command_callback(Command::Build(BuildRequest::Select(SystemPart::Fault(index))));
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let moved = |offset: i64| {
                Some(original.moved_or_resized(
                    if event.shift_key() { [0, offset] } else { [offset, offset] },
                    end,
                ))
            };
            match event.key().as_str() {
                "ArrowLeft" => edit.emit(Edit::Fault(Some(index), moved(-step))),
                "ArrowRight" => edit.emit(Edit::Fault(Some(index), moved(step))),
                "Delete" | "Backspace" => edit.emit(Edit::Fault(Some(index), None)),
                "Enter" | " " => select.emit(()),
                _ => return,
            }
            event.prevent_default();
        });
        let percent = |x: f64| format_decimal(x / width * 100.0, 2);
        // Stack shorter bars above longer ones.
        let style = format!(
            "left:{}%;width:{}%;z-index:{}",
            percent(left),
            percent(right - left),
            (width - (right - left)) as i32
        );
        html! {
            <button class="builder-fault" data-kind={fault.kind.key()} data-testid="fault-bar" ~style={style} title={name.clone()}
                aria-label={format!("{name}, {}", format_time(fault.from))} aria-pressed={(state.selected == SystemPart::Fault(index)).to_string()}
                onpointerdown={&onpointer} onpointermove={&onpointer} onpointerup={&onpointer} onpointercancel={&onpointer} {onkeydown}>
                { for label }<i></i>
            </button>
        }
    };
    html! { <div ref={node} class="builder-faults">{ for faults.iter().enumerate().take(BARS_MAX).map(bar) }</div> }
}
