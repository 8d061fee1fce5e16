//! An SVG container whose content is drawn by a callback and redrawn on resize. The style sheet or
//! the caller sets the size.

use super::reconcile::{RenderedElement, reconcile_children};
use crate::browser;
use std::rc::Rc;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, svg_number};
use web_sys::Element;
use yew::{Component, Context, Html, NodeRef, Properties, html};

/// Renders a container that `draw` fills. `height` is in pixels and defaults to the style sheet's.
/// Without a `label`, the drawing is hidden from screen readers.
pub fn drawing(
    label: Option<String>,
    height: Option<f64>,
    draw: impl Fn(&mut SvgBuilder, Area) + 'static,
) -> Html {
    let draw: Draw = Rc::new(move |svg: &mut SvgBuilder, area| {
        draw(svg, area);
        [area.width, area.height]
    });
    html! { <Drawing {label} {height} {draw} scrolls=false /> }
}

/// Renders a container that scrolls if the width and height that `draw` returns exceed its own.
/// Screen readers and the keyboard can reach the drawing's parts.
pub fn scrolling_drawing(
    label: &str,
    draw: impl Fn(&mut SvgBuilder, Area) -> [f64; 2] + 'static,
) -> Html {
    let draw: Draw = Rc::new(draw);
    html! { <Drawing label={Some(label.to_owned())} height={None::<f64>} {draw} scrolls=true /> }
}

type Draw = Rc<dyn Fn(&mut SvgBuilder, Area) -> [f64; 2]>;

#[derive(Properties)]
struct Props {
    label: Option<String>,
    height: Option<f64>,
    draw: Draw,
    scrolls: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.draw, &other.draw)
    }
}

#[derive(Default)]
struct Drawing {
    node: NodeRef,
    content: Vec<RenderedElement>,
    /// The drawing area, measured only after a resize because measuring forces a browser layout.
    area: Area,
    observer: Option<browser::ResizeWatcher>,
    /// The part that was last scrolled into view, with the sizes of the drawing and its container.
    revealed: (Option<String>, [f64; 4]),
}

impl Component for Drawing {
    /// The size has changed.
    type Message = ();
    type Properties = Props;

    fn create(_cx: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, _cx: &Context<Self>, (): ()) -> bool {
        let size =
            self.node.cast::<Element>().map(|node| [node.client_width(), node.client_height()]);
        let [width, height] = size.unwrap_or_default().map(f64::from);
        self.area = Area::new(0.0, 0.0, width, height);
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { label, height, scrolls, .. } = cx.props();
        let role = if *scrolls { "group" } else { "img" };
        html! {
            <div ref={&self.node} class="drawing" ~style={height.map(|height| format!("height:{height}px")).unwrap_or_default()}
                role={label.is_some().then_some(role)} aria-label={label.clone()}><svg aria-hidden={(!*scrolls).then_some("true")} /></div>
        }
    }

    fn rendered(&mut self, cx: &Context<Self>, is_first: bool) {
        let Some((node, document)) = self.node.cast::<Element>().zip(browser::document()) else {
            return;
        };
        if is_first {
            let link = cx.link().clone();
            self.observer = browser::ResizeWatcher::new(&node, move || link.send_message(()));
        }

        if self.area.width > 0.0
            && let Some(svg) = node.first_element_child()
        {
            // Colours are written as CSS variables, so that they follow the theme.
            let mut builder = SvgBuilder::with_palette(Colour::variable);
            let size = (cx.props().draw)(&mut builder, self.area);
            if cx.props().scrolls {
                self.resize(&node, &svg, size);
            }
            self.content = reconcile_children(
                &document,
                &svg,
                std::mem::take(&mut self.content),
                builder.take_elements(),
            );
            if cx.props().scrolls {
                self.reveal_selection(&node, size);
            }
        }
    }
}

impl Drawing {
    /// Scrolls `container` to the selected part, if that or the layout has changed. The user may
    /// then scroll away. The browser's own method would also scroll the page around a figure.
    fn reveal_selection(&mut self, container: &Element, [width, height]: [f64; 2]) {
        let selected = container.query_selector("[aria-pressed=true]").ok().flatten();
        let layout = [width, height, self.area.width, self.area.height];
        let state = (selected.as_ref().and_then(|part| part.get_attribute("data-touch")), layout);
        if state == self.revealed {
            return;
        }

        if let Some(part) = selected {
            let outer = container.get_bounding_client_rect();
            let inner = part.get_bounding_client_rect();
            // A part that is too large shows its start.
            let offset = |start: f64, end: f64| end.max(0.0).min(start);
            container.scroll_by_with_x_and_y(
                offset(inner.left() - outer.left(), inner.right() - outer.left() - self.area.width),
                offset(inner.top() - outer.top(), inner.bottom() - outer.top() - self.area.height),
            );
        }
        self.revealed = state;
    }

    /// Gives `svg` its size, and lets the keyboard scroll `container` if that is smaller.
    fn resize(&self, container: &Element, svg: &Element, [width, height]: [f64; 2]) {
        let overflows = width > self.area.width || height > self.area.height;
        // The measured size is rounded, so a drawing that fits may exceed it by half a pixel.
        let width = if width > self.area.width { svg_number(width) } else { "100%".to_owned() };
        // The calls fail only for a malformed attribute name.
        let _ = svg.set_attribute("width", &width);
        let _ = svg.set_attribute("height", &svg_number(height));
        let _ = container.set_attribute("tabindex", if overflows { "0" } else { "-1" });
    }
}
