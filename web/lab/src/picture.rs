//! An interactive drawing. Its stops are selectable items, each with a description that is
//! reachable by keyboard, mouse, touch or a list.

use crate::browser;
use crate::controls::icon_button;
use crate::playback::pause_for_card;
use std::rc::Rc;
use switchyard_diagram::{Drawing, Language, Stop};
use switchyard_text::translate;
use web_sys::Element;
use yew::{
    AttrValue, Callback, Event, Html, KeyboardEvent, MouseEvent, NodeRef, PointerEvent, Properties,
    TargetCast, component, html, use_effect_with, use_node_ref, use_state_eq,
};

/// The width of a card with its tail, in CSS pixels.
const CARD_SPACE: f64 = 264.0;

/// The properties of [`Picture`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The picture's test ID, which is also the prefix of its parts' IDs.
    pub id: AttrValue,
    /// A one-sentence accessible label.
    pub label: String,
    /// The drawing. Its SVG comes from the web worker, which escapes all text taken from a file.
    pub drawing: Rc<Drawing>,
    /// The content of each stop's card, as HTML from the web worker. With cards, a stop is selected
    /// by a click instead of by pointing.
    #[prop_or_default]
    pub cards: Vec<String>,
    /// The language of the hints.
    pub language: Language,
    /// The content between the picture and its legend.
    #[prop_or_default]
    pub children: Html,
}

/// Renders the picture, the selected stop's description, the legend, and a list of all
/// descriptions.
#[component]
pub fn Picture(Props { id, label, drawing, cards, language, children }: &Props) -> Html {
    let node = use_node_ref();
    let selected = use_state_eq(|| None::<usize>);
    let is_list_open = use_state_eq(|| false);
    let reset = selected.setter();
    use_effect_with(drawing.stops.clone(), move |_| reset.set(None));

    let stop = selected.and_then(|index| drawing.stops.get(index));
    let has_cards = !cards.is_empty();
    let picture_ref = node.clone();
    use_effect_with((stop.map(|stop| stop.id), Rc::clone(drawing)), move |(id, _)| {
        if has_cards && id.is_some() {
            pause_for_card();
        }
        let classes =
            id.and_then(|id| element_of(&picture_ref, id)).map(|element| element.class_list());
        let _ = classes.as_ref().map(|classes| classes.add_1("at"));
        move || drop(classes.map(|classes| classes.remove_1("at")))
    });

    let select_target = {
        let selected = selected.setter();
        let drawing = Rc::clone(drawing);
        move |event: &Event| {
            selected.set(
                target_stop(event)
                    .and_then(|id| drawing.stops.iter().position(|stop| stop.id == id)),
            )
        }
    };
    let onclick = {
        let select_target = select_target.clone();
        move |event: MouseEvent| select_target(&event)
    };
    // Avoid `pointerover`, which also fires when the keys scroll the picture under a stationary
    // pointer.
    let onpointermove = move |event: PointerEvent| {
        if !has_cards {
            select_target(&event);
        }
    };
    let leave = selected.setter();
    // Only a mouse clears the selection, because a touch fires `pointerleave` right after the tap.
    let onpointerleave = move |event: PointerEvent| {
        if event.pointer_type() == "mouse" && !has_cards {
            leave.set(None);
        }
    };

    let onkeydown = {
        let node = node.clone();
        let selected = selected.clone();
        let drawing = Rc::clone(drawing);
        move |event: KeyboardEvent| {
            let has_no_modifier = !(event.alt_key() || event.ctrl_key() || event.meta_key());
            if event.key() == "Escape" {
                selected.set(None);
            } else if has_no_modifier
                && let Some(next) = stop_after_key(&drawing.stops, *selected, &event.key())
            {
                event.prevent_default();
                selected.set(Some(next));
                element_of(&node, drawing.stops[next].id).inspect(browser::scroll_into_view);
            }
        }
    };

    let set_list_open = is_list_open.setter();
    let ontoggle = move |event: Event| {
        set_list_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
    };

    let hint = if has_cards {
        translate!(
            language,
            "Click a node or a message, or walk through them with the arrow keys.",
            "点击节点或消息，也可以用方向键逐项查看。"
        )
    } else {
        translate!(
            language,
            "Point at a part of the picture, or walk through it with the arrow keys.",
            "指向或点按图中的任一部分，也可以用方向键逐项查看。"
        )
    };
    let close = selected.setter();
    let close = Callback::from(move |_| close.set(None));
    let card = stop.and_then(|stop| card(&node, stop.id, cards.get(stop.id)?, *language, close));
    html! {
        <>
            <div ref={node} class="picture" data-testid={id} role="application" tabindex="0" aria-label={label.clone()}
                aria-describedby={format!("{id}-hint")} {onkeydown} {onclick} {onpointermove} {onpointerleave}>
                <div aria-hidden="true">{ Html::from_html_unchecked(drawing.svg.clone().into()) }</div>
                { card }
            </div>
            if !drawing.stops.is_empty() {
                <div class="caption">
                    <p id={format!("{id}-hint")} class="soft" hidden={stop.is_some()}>{ hint }</p>
                    <p role="status" data-testid={format!("{id}-sentence")}>{ stop.map_or("", |stop| &stop.sentence) }</p>
                </div>
            }
            { children.clone() }
            <p class="legend">{ &drawing.legend }</p>
            if !drawing.stops.is_empty() {
                <details class="transcript" {ontoggle}>
                    <summary data-testid={format!("{id}-words")}>{ translate!(language, "The picture in words", "图的文字版") }</summary>
                    if *is_list_open {
                        <ol tabindex="0" data-testid={format!("{id}-list")}>
                            { for drawing.stops.iter().map(|stop| html! { <li>{ &stop.sentence }</li> }) }
                        </ol>
                    }
                </details>
            }
        </>
    }
}

/// Renders the card with this `content` next to the stop `id`: away from the middle, where it
/// covers fewest nodes, if it fits there.
fn card(
    picture: &NodeRef,
    id: usize,
    content: &str,
    language: Language,
    close: Callback<MouseEvent>,
) -> Option<Html> {
    let outer = picture.cast::<Element>()?.get_bounding_client_rect();
    let part = element_of(picture, id)?.get_bounding_client_rect();
    let [left, right] = [part.left() - outer.left(), outer.right() - part.right()];
    let goes_left = if left.min(right) >= CARD_SPACE { left < right } else { left > right };
    let (tail, x) = if goes_left { ("right", part.left()) } else { ("left", part.right()) };
    // Integers keep the formatting of floats out of the program.
    let x = (x - outer.left()) as i32;
    let y = (part.top() + part.height() / 2.0 - outer.top()) as i32;
    Some(html! {
        <div class="part-card" data-testid="card" data-tail={tail} ~style={format!("--x:{x}px;--y:{y}px")} onclick={|event: MouseEvent| event.stop_propagation()}>
            { Html::from_html_unchecked(content.to_owned().into()) }
            { icon_button("card-close", translate!(language, "Close", "关闭"), "M4 4l8 8M12 4l-8 8", Some(close)) }
        </div>
    })
}

/// Returns the SVG element of the stop `id`.
fn element_of(picture: &NodeRef, id: usize) -> Option<Element> {
    picture.cast::<Element>()?.query_selector(&format!("[data-stop='{id}']")).ok()?
}

/// Returns the ID of the stop that contains the event's target.
fn target_stop(event: &Event) -> Option<usize> {
    event
        .target_dyn_into::<Element>()?
        .closest("[data-stop]")
        .ok()??
        .get_attribute("data-stop")?
        .parse()
        .ok()
}

/// Returns the index of the stop that `key` selects. Left and right follow the stops' order; up and
/// down go to the stop with the nearest start time (`at`) in the next row that has one.
fn stop_after_key(stops: &[Stop], from: Option<usize>, key: &str) -> Option<usize> {
    let last = stops.len().checked_sub(1)?;
    let nearest_in_next_row = |from: usize, is_in_direction: fn(&usize, &usize) -> bool| {
        let current = &stops[from];
        let others =
            stops.iter().enumerate().filter(|(_, stop)| is_in_direction(&stop.row, &current.row));
        let nearest = others
            .min_by_key(|(_, stop)| (stop.row.abs_diff(current.row), stop.at.abs_diff(current.at)));
        nearest.map_or(from, |(index, _)| index)
    };
    Some(match (key, from.filter(|from| *from <= last)) {
        ("Home", _) | ("ArrowRight" | "ArrowDown", None) => 0,
        ("End", _) | ("ArrowLeft" | "ArrowUp", None) => last,
        ("ArrowRight", Some(from)) => last.min(from + 1),
        ("ArrowLeft", Some(from)) => from.saturating_sub(1),
        ("ArrowDown", Some(from)) => nearest_in_next_row(from, usize::gt),
        ("ArrowUp", Some(from)) => nearest_in_next_row(from, usize::lt),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrow_keys_follow_the_stop_order_and_cross_rows() {
        let stops = [(0, 0), (2, 5), (2, 40), (0, 45)].map(|(row, at)| Stop {
            id: 0,
            row,
            at,
            sentence: String::new(),
        });
        let cases = [
            (None, "ArrowRight", Some(0)),
            (None, "ArrowLeft", Some(3)),
            (Some(3), "ArrowRight", Some(3)),
            (Some(3), "ArrowDown", Some(2)),
            (Some(1), "ArrowUp", Some(0)),
            (Some(1), "ArrowDown", Some(1)),
            (Some(9), "ArrowDown", Some(0)),
            (Some(1), "Tab", None),
        ];
        for (from, key, expected) in cases {
            assert_eq!(stop_after_key(&stops, from, key), expected, "{key} from {from:?}");
        }
        assert_eq!(stop_after_key(&[], None, "End"), None);
    }
}
