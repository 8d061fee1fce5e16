//! Splitters: dividers that are dragged by pointer or moved by arrow keys. A double click resets
//! them.

use crate::browser;
use crate::state::{Command, Layout, Scene};
use switchyard_view::text::Text;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{Html, KeyboardEvent, MouseEvent, PointerEvent, html};

/// Change in panel height per arrow key press, in pixels.
const HEIGHT_STEP: f64 = 24.0;
/// Change in the split position per arrow key press, in thousandths of the total width.
const SPLIT_STEP: f64 = 50.0;

/// Renders the divider between the stage (the animated picture of the run) and the panels below it.
pub fn height_splitter(scene: &Scene) -> Html {
    let layout = scene.ui.layout;
    let move_to = move |event: &PointerEvent| {
        let bottom = splitter_parent(event)?.get_bounding_client_rect().bottom();
        Some(layout.with_height(bottom - f64::from(event.client_y()), browser::window_height()))
    };
    let step = move |event: &KeyboardEvent| {
        let direction = match event.key().as_str() {
            "ArrowUp" => 1.0,
            "ArrowDown" => -1.0,
            _ => return None,
        };
        let target: Element = event.target()?.dyn_into().ok()?;
        let current_height = target.parent_element()?.get_bounding_client_rect().height();
        Some(layout.with_height(current_height + direction * HEIGHT_STEP, browser::window_height()))
    };
    let default = Layout { panel_height: None, ..layout };
    splitter(
        scene,
        "upper",
        Text::PanelsHeight,
        layout
            .panel_height
            .map_or(29, |height| (f64::from(height) / browser::window_height() * 100.0) as u32),
        move_to,
        step,
        default,
    )
}

/// Renders the divider between two side-by-side panels.
pub fn width_splitter(scene: &Scene) -> Html {
    let layout = scene.ui.layout;
    let move_to = move |event: &PointerEvent| {
        let bounds = splitter_parent(event)?.get_bounding_client_rect();
        Some(layout.with_split(
            (f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0) * 1_000.0,
        ))
    };
    let step = move |event: &KeyboardEvent| {
        let direction = match event.key().as_str() {
            "ArrowLeft" => -1.0,
            "ArrowRight" => 1.0,
            _ => return None,
        };
        Some(layout.with_split(f64::from(layout.split) + direction * SPLIT_STEP))
    };
    let default = Layout { split: 500, ..layout };
    splitter(scene, "between", Text::PanelsSplit, layout.split / 10, move_to, step, default)
}

/// Returns the parent element of the divider that received `event`.
fn splitter_parent(event: &PointerEvent) -> Option<Element> {
    let divider: Element = event.target()?.dyn_into().ok()?;
    divider.parent_element()
}

fn splitter(
    scene: &Scene,
    name: &'static str,
    label: Text,
    position_percent: u32,
    move_to: impl Fn(&PointerEvent) -> Option<Layout> + 'static,
    step: impl Fn(&KeyboardEvent) -> Option<Layout> + 'static,
    default: Layout,
) -> Html {
    let emit = scene.emit.clone();
    let onpointermove = move |event: PointerEvent| {
        if event.buttons() & 1 == 1
            && let Some(layout) = move_to(&event)
        {
            emit.emit(Command::SetLayout(layout));
        }
    };
    let onpointerdown = |event: PointerEvent| {
        if let Some(divider) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
            // If pointer capture fails, dragging still works while the pointer stays over the
            // divider.
            let _ = divider.set_pointer_capture(event.pointer_id());
        }
    };

    let emit = scene.emit.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(layout) = step(&event) {
            event.prevent_default();
            emit.emit(Command::SetLayout(layout));
        }
    };

    let orientation = if name == "upper" { "horizontal" } else { "vertical" };
    html! {
        <div class={format!("splitter {name}")} role="separator" tabindex="0" data-testid={format!("splitter-{name}")}
            aria-orientation={orientation} aria-label={scene.translate(label)} title={scene.translate(label)} aria-valuenow={position_percent.to_string()}
            {onpointerdown} {onpointermove} {onkeydown} ondblclick={scene.command_callback::<MouseEvent>(Command::SetLayout(default))} />
    }
}
