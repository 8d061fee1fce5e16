//! Gestures on the map of many workers. A pinch or Ctrl and the wheel zoom it, and a sideways drag
//! turns its pages.

use super::hit_test::{ZOOMABLE, enclosing, nearest_worker, position};
use crate::state::picture::PictureRequest;
use switchyard_api::ids::NodeId;
use switchyard_api::view::View;
use switchyard_view::drawing::{Point, lerp};
use switchyard_view::layout::map_zoom::ZoomStep;
use switchyard_view::pictures::distance;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, PointerEvent, WheelEvent};

/// The factor by which the distance between two fingers changes in one step.
const PINCH_FACTOR: f64 = 1.5;
/// The movement of the wheel that makes one step, in pixels.
const WHEEL_STEP: f64 = 50.0;
/// The sideways distance from which a drag turns the page, in pixels.
const DRAG_LENGTH_MIN: f64 = 40.0;

/// The gesture in progress.
#[derive(Default)]
pub(super) struct ZoomGesture {
    /// The first two pointers that are pressed on the map.
    contacts: [Option<Contact>; 2],
    /// The movement of the wheel since the last step, in pixels.
    wheel_distance: f64,
    /// The worker to zoom towards. A gesture keeps it, since each step moves its tile.
    anchor: Option<NodeId>,
}

#[derive(Clone, Copy)]
struct Contact {
    pointer_id: i32,
    /// The position at the press or at the last step.
    start: Point,
    current: Point,
}

/// Returns whether `event` is a turn of the wheel that zooms the map instead of the page. A pinch
/// on a trackpad arrives as such an event too.
pub(super) fn is_zooming_wheel(event: &Event) -> bool {
    event.dyn_ref::<WheelEvent>().is_some_and(|wheel| wheel.ctrl_key())
        && enclosing(event, ZOOMABLE).is_some()
}

impl ZoomGesture {
    /// Follows an `event` on `drawing`, and returns the request for the step that it completes.
    pub(super) fn follow(
        &mut self,
        drawing: &Element,
        view: &View,
        event: &Event,
    ) -> Option<PictureRequest> {
        let (step, point) = if is_zooming_wheel(event) {
            self.on_wheel(event.unchecked_ref())?
        } else {
            self.on_pointer(event.dyn_ref()?)?
        };
        self.anchor = self.anchor.or_else(|| nearest_worker(drawing, view, point));
        Some(PictureRequest::Zoom(step, self.anchor))
    }

    fn on_wheel(&mut self, event: &WheelEvent) -> Option<(ZoomStep, Point)> {
        self.wheel_distance += event.delta_y();
        if self.wheel_distance.abs() < WHEEL_STEP {
            return None;
        }
        let is_upwards = std::mem::take(&mut self.wheel_distance) < 0.0;
        Some((if is_upwards { ZoomStep::In } else { ZoomStep::Out }, position(event)))
    }

    fn on_pointer(&mut self, event: &PointerEvent) -> Option<(ZoomStep, Point)> {
        let pointer_id = event.pointer_id();
        let point = position(event);
        match event.type_().as_str() {
            "pointerdown" => {
                let contact = Contact { pointer_id, start: point, current: point };
                self.contacts[usize::from(!event.is_primary())] =
                    enclosing(event, ZOOMABLE).map(|_| contact);
                self.anchor = None;
                None
            }
            "pointermove" if event.buttons() != 0 => {
                let mut contacts = self.contacts.iter_mut().flatten();
                contacts.find(|contact| contact.pointer_id == pointer_id)?.current = point;
                self.pinch_step()
            }
            "pointerup" => {
                let [Some(contact), None] = std::mem::take(&mut self.contacts) else { return None };
                let length = point.0 - contact.start.0;
                let step = if length < 0.0 { ZoomStep::Next } else { ZoomStep::Previous };
                (length.abs() >= DRAG_LENGTH_MIN).then_some((step, point))
            }
            "pointermove" | "pointercancel" => {
                *self = Self::default();
                None
            }
            _ => None,
        }
    }

    fn pinch_step(&mut self) -> Option<(ZoomStep, Point)> {
        let [Some(first), Some(second)] = &mut self.contacts else { return None };
        let before = distance(first.start, second.start);
        let after = distance(first.current, second.current);
        if before.max(after) <= PINCH_FACTOR * before.min(after) {
            return None;
        }
        let middle = lerp(first.start, second.start, 0.5);
        first.start = first.current;
        second.start = second.current;
        Some((if after > before { ZoomStep::In } else { ZoomStep::Out }, middle))
    }
}
