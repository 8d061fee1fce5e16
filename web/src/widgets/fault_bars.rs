//! The marks of faults on the timeline. In the builder they can be dragged and resized.

use crate::state::{Scene, filter_callback};
use crate::widgets::stylesheet::Stylesheet;
use crate::widgets::width::use_width;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::Font;
use switchyard_view::builder::Fault;
use switchyard_view::numbers::format_time;
use switchyard_view::timeline::labels::LabelRow;
use web_sys::Element;
use yew::{
    Callback, Html, KeyboardEvent, PointerEvent, Properties, TargetCast, UseStateHandle, component,
    html, use_state,
};

/// The font used to estimate the width of a bar's label, with a margin for wide typefaces.
const FONT: Font = Font { size: 12.5, bold: true };
/// Pointer movement below which a press counts as a click instead of a drag, in CSS pixels.
const CLICK_PX: i32 = 4;
/// Maximum number of fault bars drawn.
const BARS_MAX: usize = 40;

/// The way in which faults can be changed.
#[derive(Clone, PartialEq)]
pub struct FaultEditing {
    /// The index of the selected fault.
    pub selected: Option<usize>,
    /// Receives the user's requests.
    pub on_request: Callback<FaultRequest>,
}

/// A request about the fault at an index.
pub enum FaultRequest {
    /// Selects the fault.
    Select(usize),
    /// Replaces the fault, or removes it.
    Replace(usize, Option<Fault>),
}

/// Renders `faults` as an overlay for the timeline. Without `editing` they cannot be changed.
pub fn fault_bars(scene: &Scene, faults: &[Fault], editing: Option<FaultEditing>) -> Html {
    html! { <FaultBars scene={scene.clone()} faults={faults[..faults.len().min(BARS_MAX)].to_vec()} {editing} /> }
}

/// Returns the step to which fault times snap, in microseconds: a power of 10 that is at most a
/// 50th of the run.
pub fn snap_step(end: Time) -> u64 {
    10_u64.pow((end.0 / 50).max(1).ilog10())
}

#[derive(PartialEq, Properties)]
struct Props {
    scene: Scene,
    faults: Vec<Fault>,
    editing: Option<FaultEditing>,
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

/// One fault on a timeline that is `width` CSS pixels wide and ends at `end`.
#[derive(Clone)]
struct Bar {
    index: usize,
    fault: Fault,
    width: f64,
    end: Time,
    drag: UseStateHandle<Option<Drag>>,
}

#[component]
fn FaultBars(props: &Props) -> Html {
    let drag = use_state(|| None::<Drag>);
    let (node, width) = use_width();
    let end = props.scene.frame.timeline_end;
    let mut labels = LabelRow::new(width);
    let bars = props.faults.iter().cloned().enumerate().map(|(index, fault)| {
        Bar { index, fault, width, end, drag: drag.clone() }.render(props, &mut labels)
    });
    html! { <div ref={node} class="builder-faults"><Stylesheet text={include_str!("fault_bars.css")} />{ for bars }</div> }
}

impl Bar {
    fn render(self, Props { scene, editing, .. }: &Props, labels: &mut LabelRow) -> Html {
        let fault = self.own_drag().map_or_else(|| self.fault.clone(), |drag| self.dragged(drag));
        let px = |at: Time| (at.0 as f64 / self.end.0.max(1) as f64).min(1.0) * self.width;
        let left = px(fault.from);
        let length = px(fault.end().unwrap_or(self.end)) - left;
        // If the name does not fit, try the target alone.
        let label = [&fault.name(scene.ui.lang), &fault.node].into_iter().find_map(|text| {
            let offset = labels.place_near(left + length / 2.0, FONT.width(text))? + length / 2.0;
            Some(html! { <span ~style={format!("left:{}px", offset as i32)}>{ text }</span> })
        });
        // Stack shorter bars above longer ones.
        let [left, length, level] = [left, length, self.width - length].map(|it| it.round() as i32);
        let style = format!("left:{left}px;--length:{length}px;z-index:{level}");
        let name = format!("{}, {}", fault.describe(scene.ui.lang), format_time(fault.from));
        let is_selected = editing.as_ref().map(|editing| editing.selected == Some(self.index));
        let emit = editing.as_ref().map(|editing| editing.on_request.clone()).unwrap_or_default();
        let bar = self.clone();
        let onpointer = filter_callback(&emit, move |event: PointerEvent| bar.on_pointer(&event));
        let onkeydown = filter_callback(&emit, move |event: KeyboardEvent| self.on_key(&event));
        html! {
            <button class="builder-fault" data-kind={fault.kind.key()} data-testid="fault-bar" ~style={style} title={name.clone()}
                aria-label={name} aria-pressed={is_selected.map(|it| it.to_string())} disabled={is_selected.is_none()}
                onpointerdown={&onpointer} onpointermove={&onpointer} onpointerup={&onpointer} onpointercancel={&onpointer} {onkeydown}>
                { label }<i></i>
            </button>
        }
    }

    /// Follows a drag. The scenario changes only on release, so that a drag is one undo step.
    fn on_pointer(&self, event: &PointerEvent) -> Option<FaultRequest> {
        let x = event.client_x();
        match (event.type_().as_str(), self.own_drag().map(|drag| Drag { to_px: x, ..drag })) {
            ("pointerdown", _) if event.button() == 0 => {
                let target = event.target_dyn_into::<Element>()?;
                let is_resizing = target.tag_name() == "I";
                // The label may vanish on the way, so the button captures the pointer. If that
                // fails, a drag still works above the bar.
                let _ = target.closest("button").ok()??.set_pointer_capture(event.pointer_id());
                self.drag.set(Some(Drag { index: self.index, is_resizing, from_px: x, to_px: x }));
            }
            ("pointermove", Some(drag)) => self.drag.set(Some(drag)),
            ("pointerup", Some(drag)) => {
                self.drag.set(None);
                let is_click = (x - drag.from_px).abs() < CLICK_PX;
                return Some(if is_click {
                    self.select()
                } else {
                    self.replace(Some(self.dragged(drag)))
                });
            }
            ("pointercancel", _) => self.drag.set(None),
            _ => {}
        }
        None
    }

    fn on_key(&self, event: &KeyboardEvent) -> Option<FaultRequest> {
        let request = match event.key().as_str() {
            "ArrowLeft" => self.replace(Some(self.shifted(-1, event.shift_key()))),
            "ArrowRight" => self.replace(Some(self.shifted(1, event.shift_key()))),
            "Delete" | "Backspace" => self.replace(None),
            "Enter" | " " => self.select(),
            _ => return None,
        };
        event.prevent_default();
        Some(request)
    }

    fn own_drag(&self) -> Option<Drag> {
        self.drag.filter(|drag| drag.index == self.index)
    }

    fn dragged(&self, drag: Drag) -> Fault {
        let micros = f64::from(drag.to_px - drag.from_px) / self.width * self.end.0 as f64;
        self.shifted((micros / snap_step(self.end) as f64).round() as i64, drag.is_resizing)
    }

    /// Returns the fault moved, or with its end moved, by a number of snapping steps.
    fn shifted(&self, steps: i64, is_resizing: bool) -> Fault {
        let offset = steps * snap_step(self.end) as i64;
        self.fault.moved_or_resized([if is_resizing { 0 } else { offset }, offset], self.end)
    }

    fn select(&self) -> FaultRequest {
        FaultRequest::Select(self.index)
    }

    /// Returns the request that replaces or removes the fault. An unchanged fault is only selected.
    fn replace(&self, new: Option<Fault>) -> FaultRequest {
        if new.as_ref() == Some(&self.fault) {
            return self.select();
        }
        FaultRequest::Replace(self.index, new)
    }
}
