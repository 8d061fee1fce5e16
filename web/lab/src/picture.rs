//! A drawing with its stops. Keys, pointer, touch and a list all lead to the same sentences.

use crate::browser;
use std::rc::Rc;
use switchyard_diagram::{Drawing, Language, Stop};
use switchyard_text::translate;
use web_sys::Element;
use yew::{
    AttrValue, Event, Html, KeyboardEvent, MouseEvent, NodeRef, PointerEvent, Properties, TargetCast, component, html,
    use_effect_with, use_node_ref, use_state_eq,
};

/// What is drawn.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// Its name in tests, and the beginning of its parts' names.
    pub id: AttrValue,
    /// What it shows, in a sentence.
    pub label: String,
    /// Its SVG is the worker's, in which all words of a file are escaped.
    pub drawing: Rc<Drawing>,
    /// Of the hints.
    pub language: Language,
    /// What stands between the picture and its legend.
    #[prop_or_default]
    pub children: Html,
}

/// The picture, the sentence of the stop that is pointed at, the legend, and all sentences as a list.
#[component]
pub fn Picture(Props { id, label, drawing, language, children }: &Props) -> Html {
    let node = use_node_ref();
    let place = use_state_eq(|| None::<usize>);
    let listed = use_state_eq(|| false);
    let reset = place.setter();
    use_effect_with(drawing.stops.clone(), move |_| reset.set(None));
    let stop = place.and_then(|place| drawing.stops.get(place));
    let marked = node.clone();
    use_effect_with((stop.map(|stop| stop.id), Rc::clone(drawing)), move |(id, _)| {
        let classes = id.and_then(|id| element_of(&marked, id)).map(|element| element.class_list());
        let _ = classes.as_ref().map(|classes| classes.add_1("at"));
        move || drop(classes.map(|classes| classes.remove_1("at")))
    });
    let point = {
        let place = place.setter();
        let drawing = Rc::clone(drawing);
        move |event: &Event| {
            place.set(target_stop(event).and_then(|id| drawing.stops.iter().position(|it| it.id == id)))
        }
    };
    let onclick = {
        let point = point.clone();
        move |event: MouseEvent| point(&event)
    };
    // Not `pointerover`: that comes also when the keys scroll the picture under a pointer at rest.
    let onpointermove = move |event: PointerEvent| point(&event);
    let leave = place.setter();
    // A finger leaves as soon as it has tapped.
    let onpointerleave = move |event: PointerEvent| {
        if event.pointer_type() == "mouse" {
            leave.set(None);
        }
    };
    let onkeydown = {
        let node = node.clone();
        let place = place.clone();
        let drawing = Rc::clone(drawing);
        move |event: KeyboardEvent| {
            let plain = !(event.alt_key() || event.ctrl_key() || event.meta_key());
            if event.key() == "Escape" {
                place.set(None);
            } else if let Some(next) = stop_after_key(&drawing.stops, *place, &event.key()).filter(|_| plain) {
                event.prevent_default();
                place.set(Some(next));
                element_of(&node, drawing.stops[next].id).inspect(browser::scroll_into_view);
            }
        }
    };
    let list = listed.setter();
    let ontoggle = move |event: Event| list.set(event.target_unchecked_into::<Element>().has_attribute("open"));
    let hint = translate!(
        language,
        "Point at a part of the picture, or walk through it with the arrow keys.",
        "指向或点按图中的任一部分，也可以用方向键逐项查看。"
    );
    html! {
        <>
            <div ref={node} class="picture" data-testid={id} role="application" tabindex="0" aria-label={label.clone()}
                aria-describedby={format!("{id}-hint")} {onkeydown} {onclick} {onpointermove} {onpointerleave}>
                <div aria-hidden="true">{ Html::from_html_unchecked(drawing.svg.clone().into()) }</div>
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
                    if *listed {
                        <ol tabindex="0" data-testid={format!("{id}-list")}>
                            { for drawing.stops.iter().map(|stop| html! { <li>{ &stop.sentence }</li> }) }
                        </ol>
                    }
                </details>
            }
        </>
    }
}

/// What is drawn for a stop.
fn element_of(picture: &NodeRef, id: usize) -> Option<Element> {
    picture.cast::<Element>()?.query_selector(&format!("[data-stop='{id}']")).ok()?
}

/// The id of the stop in which an event began.
fn target_stop(event: &Event) -> Option<usize> {
    event.target_dyn_into::<Element>()?.closest("[data-stop]").ok()??.get_attribute("data-stop")?.parse().ok()
}

/// Where a key leads: left and right through the story, up and down to the nearest stop of the next row that has one.
fn stop_after_key(stops: &[Stop], from: Option<usize>, key: &str) -> Option<usize> {
    let last = stops.len().checked_sub(1)?;
    let across = |from: usize, beyond: fn(&usize, &usize) -> bool| {
        let here = &stops[from];
        let others = stops.iter().enumerate().filter(|(_, stop)| beyond(&stop.row, &here.row));
        let nearest = others.min_by_key(|(_, stop)| (stop.row.abs_diff(here.row), stop.at.abs_diff(here.at)));
        nearest.map_or(from, |(place, _)| place)
    };
    Some(match (key, from.filter(|from| *from <= last)) {
        ("Home", _) | ("ArrowRight" | "ArrowDown", None) => 0,
        ("End", _) | ("ArrowLeft" | "ArrowUp", None) => last,
        ("ArrowRight", Some(from)) => last.min(from + 1),
        ("ArrowLeft", Some(from)) => from.saturating_sub(1),
        ("ArrowDown", Some(from)) => across(from, usize::gt),
        ("ArrowUp", Some(from)) => across(from, usize::lt),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_walk_the_story_and_cross_the_rows() {
        let stops =
            [(0, 0), (2, 5), (2, 40), (0, 45)].map(|(row, at)| Stop { id: 0, row, at, sentence: String::new() });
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
