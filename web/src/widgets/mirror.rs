//! Keeps the children of an SVG element equal to what a pen drew, writing only what differs.
//!
//! Elements with a key keep their identity, so they glide and hold the focus; the others are matched in their order.

use switchyard_diagram::svg::Element;
use web_sys::{Document, Element as Dom};

const SVG: Option<&str> = Some("http://www.w3.org/2000/svg");

/// An element in the page, and what was written into it.
pub struct Mirrored {
    /// Without its children.
    drawn: Element,
    dom: Dom,
    children: Vec<Mirrored>,
}

fn key(element: &Element) -> Option<&str> {
    (element.name == "g").then(|| element.attribute("data-key").or_else(|| element.attribute("data-touch")))?
}

/// Makes the children of `parent`, which are `old`, equal to `new`. Names and values come from the pen and are well formed,
/// which is all that a browser could object to.
pub fn mirror(document: &Document, parent: &Dom, old: Vec<Mirrored>, new: Vec<Element>) -> Vec<Mirrored> {
    let mut old: Vec<_> = old.into_iter().map(Some).collect();
    let mut kept: Vec<Mirrored> = Vec::with_capacity(new.len());
    let mut next_plain = 0;
    let mut settled = 0;
    for mut element in new {
        let fits = |place: &usize| old[*place].as_ref().is_some_and(|it| key(&it.drawn) == key(&element));
        let found = match key(&element) {
            Some(_) => (settled..old.len()).chain(0..settled).find(fits),
            None => (next_plain..old.len()).find(fits).inspect(|place| next_plain = place + 1),
        };
        let same = found.and_then(|place| old[place].take_if(|it| it.drawn.name == element.name));
        let in_order = found.filter(|place| same.is_some() && *place >= settled);
        let created = || {
            let dom = document.create_element_ns(SVG, element.name).ok()?;
            Some(Mirrored { drawn: Element::default(), dom, children: Vec::new() })
        };
        let Some(Mirrored { drawn, dom, children }) = same.or_else(created) else { continue };
        write(&dom, &drawn, &element);
        let children = mirror(document, &dom, children, std::mem::take(&mut element.children));
        match in_order {
            Some(place) => settled = place + 1,
            None => {
                _ = parent.insert_before(
                    &dom,
                    kept.last().map_or_else(|| parent.first_child(), |it| it.dom.next_sibling()).as_ref(),
                )
            }
        }
        kept.push(Mirrored { drawn: element, dom, children });
    }
    old.into_iter().flatten().for_each(|gone| gone.dom.remove());
    kept
}

fn write(dom: &Dom, old: &Element, new: &Element) {
    if old.attributes != new.attributes {
        for (name, _) in old.attributes.iter().filter(|(name, _)| new.attribute(name).is_none()) {
            let _ = dom.remove_attribute(name);
        }
        for (name, value) in new.attributes.iter().filter(|(name, value)| old.attribute(name) != Some(value)) {
            let _ = dom.set_attribute(name, value);
        }
    }
    if old.text != new.text {
        dom.set_text_content(Some(&new.text));
    }
}
