//! The topic-specific picture of a scenario, shown on the stage (the page's main area). Yew renders
//! the container, and a [`PicturePainter`] draws into it on every animation frame.

use super::roving_focus;
use crate::browser;
use crate::state::{Command, Scene, SelectedItem, Ui, data_about_token};
use crate::widgets::reconcile::{RenderedElement, reconcile_children};
use crate::widgets::stylesheet::Stylesheet;
use switchyard_diagram::svg::{Colour, Element, FONT_FAMILY, SvgBuilder, svg_number};
use switchyard_picture::frame::Frame;
use switchyard_picture::subject::{Canvas, ClickAction, Picture};
use switchyard_picture::text::Text;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element as Dom, Event};
use yew::{FocusEvent, Html, KeyboardEvent, MouseEvent, html};

const STYLESHEET: &str = include_str!("picture/style.css");
/// Maximum width and height at which a picture is laid out. In a larger container it is magnified.
const SIZE_MAX: [f64; 2] = [1_400.0, 560.0];
/// The counterpart of `SIZE_MAX` in presentation mode, which magnifies more for the back of a
/// lecture hall.
const PRESENTED_SIZE_MAX: [f64; 2] = [940.0, 380.0];
/// Interval between updates of the screen reader description during playback, in milliseconds.
const DESCRIPTION_INTERVAL_MS: f64 = 1_000.0;

/// Renders the container of the picture.
pub fn picture(scene: &Scene) -> Html {
    let emit_click = scene.emit.clone();
    let emit_key = scene.emit.clone();
    let onclick = move |event: MouseEvent| {
        command(&event).into_iter().for_each(|command| emit_click.emit(command))
    };
    let onkeydown = move |event: KeyboardEvent| match command(&event)
        .filter(|_| ["Enter", " "].contains(&&*event.key()))
    {
        Some(command) => {
            event.prevent_default();
            event.stop_propagation();
            if matches!(command, Command::Select(_)) {
                browser::focus_soon("subject".to_owned());
            }
            emit_key.emit(command);
        }
        None => roving_focus::on_key_down(event),
    };
    html! {
        <div class="picture" id="yard" data-testid="picture" data-subject={scene.frame.picture_kind.key()} data-group="" {onclick} {onkeydown}
            onfocusin={|event: FocusEvent| roving_focus::record_keyboard_focus(&event)}>
            <Stylesheet text={STYLESHEET} />
            <svg id="drawing" role="group" aria-label={scene.translate(Text::Picture)} font-family={FONT_FAMILY} />
            <p class="unseen" id="description" data-testid="description"></p>
        </div>
    }
}

/// Returns the command bound to the picture element that received `event`.
fn command(event: &Event) -> Option<Command> {
    let target = event.target()?.dyn_into::<Dom>().ok()?.closest("[data-touch]").ok()??;
    Some(match ClickAction::parse(&target.get_attribute("data-touch")?)? {
        ClickAction::Seek(at) => Command::Seek(at),
        action => Command::Select(selected(action)?),
    })
}

fn selected(action: ClickAction) -> Option<SelectedItem> {
    Some(match action {
        ClickAction::Worker(id) => SelectedItem::Worker(id),
        ClickAction::Replica(id) => SelectedItem::Replica(id),
        ClickAction::Task(id) => SelectedItem::Task(id),
        ClickAction::Container(id) => SelectedItem::Container(id),
        _ => return None,
    })
}

/// The painter that draws the picture into its container.
#[derive(Default)]
pub struct PicturePainter {
    /// The `svg` element that holds `content`.
    drawing: Option<Dom>,
    content: Vec<RenderedElement>,
    size: [f64; 2],
    /// The wall-clock time of the last update of the screen reader description.
    described_ms: f64,
}

impl PicturePainter {
    /// Draws `frame`. The container is measured only if it is new or `may_have_resized` is set,
    /// because measuring forces a browser layout.
    pub fn paint(&mut self, document: &Document, frame: &Frame, ui: &Ui, may_have_resized: bool) {
        let Some(drawing) = document.get_element_by_id("drawing") else { return };
        let picture = Picture::of_kind(frame.picture_kind);
        let is_new = self.drawing.replace(drawing.clone()).as_ref() != Some(&drawing);
        if is_new {
            self.content.clear();
        }
        if is_new || may_have_resized {
            let bounds = drawing.get_bounding_client_rect();
            let [width, height] =
                if ui.presentation.is_some() { PRESENTED_SIZE_MAX } else { SIZE_MAX };
            let zoom = (bounds.width() / width).min(bounds.height() / height).max(1.0);
            self.size = [bounds.width() / zoom, bounds.height() / zoom];
        }
        let canvas = Canvas::new(frame, ui.lang, self.size);
        // Colours are written as CSS variables, so that they follow the theme.
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        // An embedded figure may show only the main part of the picture.
        let picture = picture.main_only_if(ui.embed.is_some_and(|embed| embed.main_only));
        let height = (picture.draw)(&mut svg, &canvas).max(canvas.area.height);
        let view_box = format!("0 0 {} {}", svg_number(canvas.area.width), svg_number(height));
        if drawing.get_attribute("viewBox").as_ref() != Some(&view_box) {
            let _ = drawing.set_attribute("viewBox", &view_box);
        }
        let mut elements = svg.take_elements();
        annotate(&mut elements, ui.selected, &mut true);
        self.content =
            reconcile_children(document, &drawing, std::mem::take(&mut self.content), elements);
        if !frame.playing || browser::now_ms() - self.described_ms > DESCRIPTION_INTERVAL_MS {
            self.described_ms = browser::now_ms();
            let text = (picture.describe)(frame, ui.lang).join(" ");
            let stale = document
                .get_element_by_id("description")
                .filter(|element| element.text_content().as_ref() != Some(&text));
            stale.inspect(|description| description.set_text_content(Some(&text)));
        }
    }
}

/// Gives clickable elements the button role and makes the first one the tab stop. Other text is
/// hidden from screen readers, which get the description instead.
fn annotate(elements: &mut [Element], chosen: SelectedItem, is_first: &mut bool) {
    for element in elements {
        let action = element.attribute("data-touch").and_then(ClickAction::parse);
        let mut add = |name, value: &str| element.attributes.push((name, value.to_owned()));
        let Some(action) = action else {
            if element.name == "text" {
                add("aria-hidden", "true");
            }
            annotate(&mut element.children, chosen, is_first);
            continue;
        };
        add("role", "button");
        add("data-member", "");
        add("tabindex", roving_focus::tabindex(std::mem::take(is_first)));
        if let Some(item) = selected(action) {
            // `data-about` identifies the item that the element stands for.
            add("data-about", &data_about_token(item).unwrap_or_default());
            add("aria-pressed", if item == chosen { "true" } else { "false" });
        }
        let text = visible_text(&mut element.children);
        if let Some((_, label)) =
            element.attributes.iter_mut().find(|(name, _)| *name == "aria-label")
        {
            *label = format!("{label} {text}").trim_end().to_owned();
        }
    }
}

/// Returns the text inside a button, which its accessible name must contain for speech input.
/// Appends an invisible space to each text element, so that they are read as separate words.
fn visible_text(elements: &mut [Element]) -> String {
    let read = |element: &mut Element| {
        if element.name == "text" {
            element.text.push(' ');
        }
        element.text.clone() + &visible_text(&mut element.children)
    };
    elements.iter_mut().map(read).collect()
}
