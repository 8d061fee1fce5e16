//! The container of a picture, which turns clicks, taps and strokes into commands. Yew renders the
//! container, and the [painter](super::painter) draws into it.

use super::card::{MessageText, card, marked_nodes};
use super::hit_test::{
    self, GRID, ZOOMABLE, enclosing, event_part, is_touch, pointed_part, position,
};
use super::keys::{activate, on_key_down, send_gesture};
use super::stroke::separated_nodes;
use super::zoom_gesture::{ZoomGesture, is_zooming_wheel};
use crate::browser;
use crate::state::action::{partition_input, picture_offers};
use crate::state::picture::PictureRequest;
use crate::state::{Command, Scene, SelectedItem};
use crate::widgets::stylesheet::Stylesheet;
use crate::widgets::summary::item_summary;
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::Cell;
use std::rc::Rc;
use switchyard_diagram::svg::{FONT_FAMILY, svg_number};
use switchyard_view::drawing::Point;
use switchyard_view::frame::Frame;
use switchyard_view::pictures::{ClickAction, distance, distance_to_area};
use switchyard_view::text::Text;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, MouseEvent, PointerEvent};
use yew::{Callback, Component, Context, Html, NodeRef, html};

/// The styles of pictures and of their knob.
pub(super) const STYLESHEET: &str = include_str!("picture/style.css");
/// The distance from which a drag is a stroke instead of an unsteady click, in pixels.
const STROKE_LENGTH_MIN: f64 = 24.0;
/// Maximum number of points in a stroke. Later movements are ignored.
const STROKE_POINTS_MAX: usize = 2_000;
/// The events on the drawing that the container handles.
const EVENTS: [&str; 9] = [
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "pointerleave",
    "click",
    "mousedown",
    "touchmove",
    "wheel",
];

/// Renders the container of the picture of `scene.frame`.
pub fn picture(scene: &Scene) -> Html {
    html! { <Container ..scene.clone() /> }
}

/// Renders the container of the picture of `lane`, a raced run or a compared protocol.
pub fn lane_picture(scene: &Scene, lane: &Frame) -> Html {
    let index = lane.side.lane().unwrap_or_default();
    let forward = scene.emit.clone();
    let emit = Callback::from(move |command| {
        // A card opens in the lane that was clicked.
        if let Command::Picture(PictureRequest::Open(_) | PictureRequest::ToggleMark(_)) = command {
            forward.emit(Command::Picture(PictureRequest::EnterLane(index)));
        }
        forward.emit(command);
    });
    picture(&Scene { frame: lane.clone(), emit, ..scene.clone() })
}

/// A press of the mouse button or a finger.
struct Press {
    /// The part that was under the pointer at the start.
    part: Option<ClickAction>,
    is_touch: bool,
    /// Whether the press has had its effect, so that its click is ignored.
    is_handled: bool,
}

#[derive(Default)]
struct Container {
    drawing: NodeRef,
    /// The latest press, until its click.
    press: Option<Press>,
    /// The moving message on which a finger rests. Playback waits for it.
    held_message: Option<ClickAction>,
    /// The path of a press that may partition the ring. It is a stroke from its second point on.
    path: Vec<Point>,
    zoom_gesture: ZoomGesture,
    /// Whether `path` is being recorded, which stops a finger from scrolling the page.
    is_drawing: Rc<Cell<bool>>,
    message_text: MessageText,
    listeners: Vec<EventListener>,
}

impl Component for Container {
    type Message = Event;
    type Properties = Scene;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, cx: &Context<Self>, event: Event) -> bool {
        let scene = cx.props();
        let Some(drawing) = self.drawing.cast::<Element>() else { return false };
        let point_count = self.path.len();

        let pointer = event.dyn_ref::<PointerEvent>().filter(|pointer| pointer.is_primary());
        match (event.type_().as_str(), pointer) {
            ("pointerdown", Some(pointer)) if pointer.button() == 0 => {
                self.on_press(scene, &drawing, pointer);
            }
            ("pointermove", Some(pointer)) => self.on_move(scene, &drawing, pointer),
            ("pointerup", Some(_)) => self.on_release(scene, &drawing),
            ("pointercancel", Some(_)) => {
                self.path.clear();
                self.release_message(scene);
            }
            ("pointerleave", Some(pointer)) if !is_touch(pointer) => {
                self.path.clear();
                set_target(scene, None);
            }
            // A clicked part does not take the focus, so Space and the arrows control playback.
            ("mousedown", _) => browser::focus_page(),
            ("click", _) => self.on_click(scene, event.unchecked_ref()),
            // The request also repaints, which makes the focused part the tab stop of its group.
            ("focusin" | "focusout", _) => {
                let part = browser::focused_element().as_ref().and_then(hit_test::part_of);
                let target = part
                    .filter(|part| matches!(part, ClickAction::Wire(..) | ClickAction::Message(_)));
                scene.send(Command::Picture(PictureRequest::Target(target)));
            }
            _ => {}
        }

        if let Some(request) = self.zoom_gesture.follow(&drawing, &scene.frame.view, &event) {
            self.ignore_click();
            scene.send(Command::Picture(request));
        }

        self.is_drawing.set(!self.path.is_empty());
        self.path.len() != point_count
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        self.message_text.invalidate(old, cx.props());
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let side = scene.frame.side;
        let key_scene = scene.clone();
        let onkeydown = move |event: KeyboardEvent| on_key_down(&key_scene, &event);
        let point = |(x, y): &Point| format!("{},{} ", svg_number(*x), svg_number(*y));
        let onfocusin = cx.link().callback(Event::from);
        html! {
            <div class="picture" id={side.element_id("yard")} data-testid="picture" data-subject={scene.ui.picture_kind(&scene.frame).key()}
                data-policies={super::gateway_controls::offers_policies(scene).then_some("")}
                {onkeydown} onfocusout={onfocusin.clone()} {onfocusin}>
                <Stylesheet text={STYLESHEET} />
                <svg ref={&self.drawing} id={side.element_id("drawing")} role="group" aria-label={scene.translate(Text::Picture)} font-family={FONT_FAMILY} />
                <p class="unseen" id={side.element_id("description")} data-testid="description"></p>
                if scene.ui.has_cards(&scene.frame) {
                    <p class="unseen" role="status" data-testid="picture-status">{ status(scene) }</p>
                    if self.path.len() > 1 {
                        <svg class="stroke" aria-hidden="true"><polyline points={self.path.iter().map(point).collect::<String>()} /></svg>
                    } else {
                        { card(scene, &self.message_text) }
                    }
                }
            </div>
        }
    }

    fn rendered(&mut self, cx: &Context<Self>, is_first_render: bool) {
        if !is_first_render {
            return;
        }
        let Some(drawing) = self.drawing.get() else { return };

        let options = EventListenerOptions::enable_prevent_default();
        for name in EVENTS {
            let link = cx.link().clone();
            let is_drawing = Rc::clone(&self.is_drawing);
            // The default must be prevented here, because Yew may deliver the message too late.
            let forward = move |event: &Event| {
                let prevents_default = match name {
                    "mousedown" => true,
                    // Not every browser applies `touch-action` to the elements inside an SVG.
                    "touchmove" => is_drawing.get(),
                    _ => is_zooming_wheel(event),
                };
                if prevents_default && event.cancelable() {
                    event.prevent_default();
                }
                link.send_message(event.clone());
            };
            self.listeners.push(EventListener::new_with_options(&drawing, name, options, forward));
        }
    }
}

impl Container {
    fn on_press(&mut self, scene: &Scene, drawing: &Element, event: &PointerEvent) {
        let part = pointed_part(scene, drawing, event);
        let is_touch = is_touch(event);
        // A moving message may have arrived by the end of the click, so the mouse opens it at once.
        // A finger may be about to scroll or draw, so it only holds the message until it is lifted.
        let caught =
            part.filter(|part| scene.frame.playing && matches!(part, ClickAction::Message(_)));
        if let Some(message) = caught {
            if is_touch {
                self.held_message = caught;
                set_target(scene, caught);
            } else {
                activate(scene, message);
            }
        }
        self.press = Some(Press { part, is_touch, is_handled: caught.is_some() });
        self.path.clear();
        // Outside the ring, a finger scrolls the page.
        let may_draw = enclosing(event, ZOOMABLE).is_none()
            && hit_test::find_bounds(drawing, "[data-ring]")
                .is_some_and(|ring| !is_touch || distance_to_area(position(event), ring) == 0.0);
        if may_draw && picture_offers(&scene.frame, &scene.ui, "partition") {
            self.path.push(position(event));
        }
    }

    fn on_move(&mut self, scene: &Scene, drawing: &Element, event: &PointerEvent) {
        let point = position(event);
        match self.path.len() {
            0 if !is_touch(event) => {
                let is_on_grid = enclosing(event, GRID).is_some();
                let part = pointed_part(scene, drawing, event);
                set_target(
                    scene,
                    part.filter(|part| is_on_grid || matches!(part, ClickAction::Wire(..))),
                );
            }
            1 if distance(self.path[0], point) >= STROKE_LENGTH_MIN => {
                // If the browser refuses the capture, the stroke ends at the edge of the picture.
                let _ = drawing.set_pointer_capture(event.pointer_id());
                self.path.push(point);
                self.ignore_click();
                set_target(scene, None);
            }
            2..STROKE_POINTS_MAX => self.path.push(point),
            _ => {}
        }
    }

    fn on_release(&mut self, scene: &Scene, drawing: &Element) {
        let path = std::mem::take(&mut self.path);
        if path.len() > 1 {
            match separated_nodes(&path, &hit_test::node_centres(drawing)) {
                Some(side) => {
                    send_gesture(scene, Command::ApplyInput(partition_input(&scene.frame, side)));
                }
                None => scene.send(Command::ShowToast(scene.translate(Text::StrokeMissed))),
            }
        } else if let Some(message) = self.held_message {
            activate(scene, message);
        }
        self.release_message(scene);
    }

    /// Lets playback continue after a finger has held a message, unless its card is open now.
    fn release_message(&mut self, scene: &Scene) {
        if self.held_message.take().is_some() {
            scene.send(Command::Picture(PictureRequest::Target(None)));
        }
    }

    fn ignore_click(&mut self) {
        if let Some(press) = &mut self.press {
            press.is_handled = true;
        }
    }

    fn on_click(&mut self, scene: &Scene, event: &MouseEvent) {
        // A click count of 0 means that the click did not come from a pointer.
        let press = match self.press.take() {
            Some(press) if event.detail() > 0 => press,
            _ => {
                if let Some(part) = event_part(event) {
                    activate(scene, part);
                }
                return;
            }
        };
        if press.is_handled {
            return;
        }

        let state = scene.ui.picture;
        // A finger cannot hover, so its first tap on a wire only shows the scissors.
        let is_first_tap = press.is_touch
            && matches!(press.part, Some(ClickAction::Wire(..)))
            && state.target != press.part;
        set_target(scene, if is_first_tap { press.part } else { None });
        match press.part {
            Some(part) if !is_first_tap => activate(scene, part),
            _ if state.is_dismissible() => scene.send(Command::Picture(PictureRequest::Dismiss)),
            _ => {}
        }
    }
}

fn set_target(scene: &Scene, part: Option<ClickAction>) {
    if scene.ui.picture.target != part {
        scene.send(Command::Picture(PictureRequest::Target(part)));
    }
}

/// Describes for screen readers the choices that do not move the focus: a tile or the marked nodes.
fn status(scene: &Scene) -> String {
    let tile = scene.ui.picture.target.and_then(SelectedItem::from_part);
    match tile.and_then(|worker| item_summary(scene, worker)) {
        Some(summary) => format!("{} {}", summary.title, summary.state),
        None => marked_nodes(scene).unwrap_or_default(),
    }
}
