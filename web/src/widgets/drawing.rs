//! An SVG container whose content is drawn by a callback and redrawn on resize. The style sheet or
//! the caller sets the size.

use super::reconcile::{RenderedElement, reconcile_children};
use crate::browser;
use std::rc::Rc;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder};
use web_sys::Element;
use yew::{Component, Context, Html, NodeRef, Properties, html};

/// Renders a container that `draw` fills. `height` is in pixels and defaults to the style sheet's.
/// Without a `label`, the drawing is hidden from screen readers.
pub fn drawing(
    label: Option<String>,
    height: Option<f64>,
    draw: impl Fn(&mut SvgBuilder, Area) + 'static,
) -> Html {
    let draw: Draw = Rc::new(draw);
    html! { <Drawing {label} {height} {draw} /> }
}

type Draw = Rc<dyn Fn(&mut SvgBuilder, Area)>;

#[derive(Properties)]
struct Props {
    label: Option<String>,
    height: Option<f64>,
    draw: Draw,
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
        let Props { label, height, .. } = cx.props();
        html! {
            <div ref={&self.node} class="drawing" ~style={height.map(|height| format!("height:{height}px")).unwrap_or_default()}
                role={label.is_some().then_some("img")} aria-label={label.clone()}><svg aria-hidden="true" /></div>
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
        if let Some(svg) = node.first_element_child().filter(|_| self.area.width > 0.0) {
            // Colours are written as CSS variables, so that they follow the theme.
            let mut builder = SvgBuilder::with_palette(Colour::variable);
            (cx.props().draw)(&mut builder, self.area);
            self.content = reconcile_children(
                &document,
                &svg,
                std::mem::take(&mut self.content),
                builder.take_elements(),
            );
        }
    }
}
