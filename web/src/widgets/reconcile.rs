//! Reconciles the children of an SVG DOM element with the output of an `SvgBuilder`, writing only
//! the differences.
//!
//! Keyed elements keep their DOM node, so they animate smoothly and retain the focus. The others
//! are matched in order.

use switchyard_diagram::svg::Element;
use web_sys::{Document, Element as Dom};

const SVG_NAMESPACE: Option<&str> = Some("http://www.w3.org/2000/svg");
/// The attributes that identify a group among its siblings, the most specific first.
const KEY_ATTRIBUTES: [&str; 4] = ["data-key", "data-touch", "data-part", "data-testid"];

/// A DOM element and the content last written to it.
pub struct RenderedElement {
    /// The element as last written, without its children.
    drawn: Element,
    dom: Dom,
    children: Vec<RenderedElement>,
}

fn key(element: &Element) -> Option<&str> {
    (element.name == "g").then(|| KEY_ATTRIBUTES.iter().find_map(|name| element.attribute(name)))?
}

/// Updates the children of `parent` from `old` to `new`, and returns the state for the next call.
/// DOM errors are ignored, because they require malformed names or values, which `SvgBuilder` does
/// not produce.
pub fn reconcile_children(
    document: &Document,
    parent: &Dom,
    old: Vec<RenderedElement>,
    new: Vec<Element>,
) -> Vec<RenderedElement> {
    let mut old: Vec<_> = old.into_iter().map(Some).collect();
    let mut updated: Vec<RenderedElement> = Vec::with_capacity(new.len());
    let mut next_unkeyed = 0;
    let mut next_in_order = 0;
    for mut element in new {
        let has_same_key = |index: &usize| {
            old[*index].as_ref().is_some_and(|child| key(&child.drawn) == key(&element))
        };
        let found = match key(&element) {
            Some(_) => (next_in_order..old.len()).chain(0..next_in_order).find(has_same_key),
            None => (next_unkeyed..old.len())
                .find(has_same_key)
                .inspect(|index| next_unkeyed = index + 1),
        };
        let reused =
            found.and_then(|index| old[index].take_if(|child| child.drawn.name == element.name));
        // A reused element that already follows the previous ones need not be moved in the DOM.
        let in_order = found.filter(|index| reused.is_some() && *index >= next_in_order);

        let create = || {
            let dom = document.create_element_ns(SVG_NAMESPACE, element.name).ok()?;
            Some(RenderedElement { drawn: Element::default(), dom, children: Vec::new() })
        };
        let Some(RenderedElement { drawn, dom, children }) = reused.or_else(create) else {
            continue;
        };
        write(&dom, &drawn, &element);
        let children =
            reconcile_children(document, &dom, children, std::mem::take(&mut element.children));

        match in_order {
            Some(index) => next_in_order = index + 1,
            None => {
                _ = parent.insert_before(
                    &dom,
                    updated
                        .last()
                        .map_or_else(|| parent.first_child(), |child| child.dom.next_sibling())
                        .as_ref(),
                )
            }
        }
        updated.push(RenderedElement { drawn: element, dom, children });
    }

    for unused in old.into_iter().flatten() {
        unused.dom.remove();
    }
    updated
}

fn write(dom: &Dom, old: &Element, new: &Element) {
    if old.attributes != new.attributes {
        for (name, _) in old.attributes.iter().filter(|(name, _)| new.attribute(name).is_none()) {
            let _ = dom.remove_attribute(name);
        }
        for (name, value) in
            new.attributes.iter().filter(|(name, value)| old.attribute(name) != Some(value))
        {
            let _ = dom.set_attribute(name, value);
        }
    }
    if old.text != new.text {
        dom.set_text_content(Some(&new.text));
    }
}
