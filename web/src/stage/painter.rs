//! Draws the pictures into the containers that [`super::picture`] renders.

use super::accessibility::TabStops;
use super::card_position::move_card;
use super::focus::restore_focus;
use super::hint;
use super::hit_test::{bounds, part_of};
use crate::browser::{self, ResizeWatcher};
use crate::state::action::part_command;
use crate::state::{Scene, Ui};
use crate::widgets::reconcile::{RenderedElement, reconcile_children};
use switchyard_api::subject::PictureKind;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, svg_number};
use switchyard_view::frame::{Frame, StageSide};
use switchyard_view::pictures::{Canvas, ClickAction, Interaction, Picture};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};
use yew::Callback;

/// The counterpart of `Canvas::SIZE_MAX` in presentation mode, which magnifies more for the back of
/// a lecture hall.
const PRESENTED_SIZE_MAX: [f64; 2] = [940.0, 380.0];
/// The counterparts of `PRESENTED_SIZE_MAX` for the cluster and for one of three protocols. Their
/// smallest text becomes 20 pixels high on a screen of 1280 × 720.
const PRESENTED_CLUSTER_SIZE_MAX: [f64; 2] = [682.0, 290.0];
const PRESENTED_LANE_SIZE_MAX: [f64; 2] = [204.0, 160.0];
/// Interval between updates of the screen reader description during playback, in milliseconds.
const DESCRIPTION_INTERVAL_MS: f64 = 1_000.0;

/// The painter of all pictures on the page: the run's, a compared branch's and each lane's.
pub struct PicturePainter {
    drawings: Vec<Drawing>,
    on_resize: Callback<()>,
}

impl PicturePainter {
    /// Creates a painter that calls `on_resize` when the container of a picture changes its size.
    pub fn new(on_resize: Callback<()>) -> Self {
        Self { drawings: Vec::new(), on_resize }
    }

    /// Measures the containers again. Painting does not, because measuring forces a browser layout.
    pub fn measure(&mut self) {
        for drawing in &mut self.drawings {
            drawing.bounds = bounds(&drawing.svg);
        }
    }

    /// Returns whether the page had a picture when it was last painted.
    pub fn has_pictures(&self) -> bool {
        !self.drawings.is_empty()
    }

    /// Draws the frame of `scene` and the frames that it is compared with, each if its container is on the page.
    pub fn paint(&mut self, document: &Document, scene: &Scene) {
        let Scene { frame, ui, .. } = scene;
        let mut previous = std::mem::take(&mut self.drawings);
        let compared = frame.compared.as_ref().map(|compared| &compared.frame);
        let lanes = frame.lane_frames();
        for frame in [frame].into_iter().chain(compared).chain(&lanes) {
            let Some(svg) = document.get_element_by_id(&frame.side.element_id("drawing")) else {
                continue;
            };
            let mut drawing = match previous.iter().position(|drawing| drawing.svg == svg) {
                Some(index) => previous.swap_remove(index),
                None => Drawing::new(svg, frame.side, self.on_resize.clone()),
            };
            // Every raced run shares its scales with the first, which is drawn against the second.
            let rival = match frame.side {
                StageSide::Raced(index) => lanes.get(usize::from(index == 0)),
                _ => None,
            };
            drawing.paint(document, frame, rival, scene);
            self.drawings.push(drawing);
        }
        let last_marked = ui.picture.marked.iter().last().map(ClickAction::Replica);
        if let Some(part) = ui.picture.card.or(last_marked) {
            move_card(document, part);
        }
    }
}

/// One picture in the document.
struct Drawing {
    /// The element that holds `content`.
    svg: Element,
    content: Vec<RenderedElement>,
    bounds: Area,
    /// The margin below the container, in pixels.
    space_below: f64,
    tab_stops: TabStops,
    /// The wall-clock time of the last update of the screen reader description.
    described_ms: f64,
    _resize_watcher: Option<ResizeWatcher>,
}

impl Drawing {
    fn new(svg: Element, side: StageSide, on_resize: Callback<()>) -> Self {
        Self {
            bounds: bounds(&svg),
            svg,
            content: Vec::new(),
            space_below: 0.0,
            tab_stops: TabStops::default(),
            described_ms: f64::NEG_INFINITY,
            _resize_watcher: browser::watch_size(&side.element_id("yard"), on_resize),
        }
    }

    fn paint(&mut self, document: &Document, frame: &Frame, rival: Option<&Frame>, scene: &Scene) {
        let Scene { ui, knob_comparison: knob, extras, .. } = scene;
        let (picture, mut canvas) = self.picture_and_canvas(frame, ui);
        canvas.interaction = interaction(frame, ui);
        canvas.other_run = rival;
        if frame.side.lane().is_some() {
            canvas.interaction.shows_hint = false;
            if !ui.picture.has_card_on(frame.side) {
                canvas.interaction.selected = None;
            }
        }
        let comparison = if ui.picture_kind(frame) == PictureKind::Cluster || rival.is_some() {
            None
        } else {
            knob.comparison.as_deref()
        };

        // Colours are written as CSS variables, so that they follow the theme.
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        let height = canvas.area.height.max(match comparison {
            _ if rival.is_some() => {
                let excess =
                    extras.draw_two_runs(&mut svg, picture, &canvas, None) - canvas.area.height;
                self.make_space_below(excess.max(0.0).ceil());
                canvas.area.height
            }
            Some(_) => extras.draw_two_runs(&mut svg, picture, &canvas, comparison),
            None => (picture.draw)(&mut svg, &canvas),
        });
        let view_box = format!("0 0 {} {}", svg_number(canvas.area.width), svg_number(height));
        if self.svg.get_attribute("viewBox").as_ref() != Some(&view_box) {
            // The call fails only for a malformed attribute name.
            let _ = self.svg.set_attribute("viewBox", &view_box);
        }

        let mut elements = svg.take_elements();
        let focused = document.active_element().as_ref().and_then(part_of);
        let is_enabled = |part| part_command(frame, ui, part).is_some();
        let selected = if ui.picture.has_card_on(frame.side) { ui.selected_part() } else { None };
        self.tab_stops.annotate(&mut elements, frame, &is_enabled, selected, focused);
        let has_focus = || self.svg.contains(document.active_element().as_deref());
        let had_focus = has_focus();
        self.content =
            reconcile_children(document, &self.svg, std::mem::take(&mut self.content), elements);
        // The focused part may have been replaced, such as a tile by a card, or may be gone.
        if had_focus && !has_focus() {
            restore_focus(&self.svg, focused.or(ui.picture.target));
        }

        if !frame.playing || browser::now_ms() - self.described_ms > DESCRIPTION_INTERVAL_MS {
            self.described_ms = browser::now_ms();
            let mut sentences = (picture.describe)(frame, ui.lang);
            sentences
                .extend(comparison.and_then(|it| extras.describe_comparison(it, picture, &canvas)));
            let text = ui.lang.join_sentences(sentences);
            if let Some(description) =
                document.get_element_by_id(&frame.side.element_id("description"))
                && description.text_content().as_ref() != Some(&text)
            {
                description.set_text_content(Some(&text));
            }
        }
    }

    /// Keeps `pixels` free below the container, for a picture that is taller than its canvas. The
    /// container itself must not grow, because it gives the next canvas its height.
    fn make_space_below(&mut self, pixels: f64) {
        if pixels != self.space_below
            && let Some(container) = self.svg.parent_element()
        {
            self.space_below = pixels;
            let style = container.unchecked_into::<HtmlElement>().style();
            // The call fails only for a read-only style.
            let _ = style.set_property("margin-bottom", &format!("{}px", svg_number(pixels)));
        }
    }

    fn picture_and_canvas<'a>(&self, frame: &'a Frame, ui: &Ui) -> (Picture, Canvas<'a>) {
        let size_within = |max| Canvas::size_within([self.bounds.width, self.bounds.height], max);
        let is_presented = ui.presentation.is_some();
        if let StageSide::Protocol(_) = frame.side {
            let (picture, size_max) = if is_presented {
                (Picture::RING_ONLY, PRESENTED_LANE_SIZE_MAX)
            } else {
                (Picture::of_kind(PictureKind::Cluster).main_only_if(true), Canvas::SIZE_MAX)
            };
            return (picture, Canvas::exact(frame, ui.lang, size_within(size_max)));
        }
        if ui.shows_overview() {
            return (Picture::OVERVIEW, Canvas::new(frame, ui.lang, size_within(Canvas::SIZE_MAX)));
        }
        let kind = ui.picture_kind(frame);
        let size_max = match kind {
            PictureKind::Cluster if ui.hidden_parts(frame).leaves_only_ring() => {
                Canvas::LONE_RING_SIZE_MAX
            }
            _ if !is_presented => Canvas::SIZE_MAX,
            PictureKind::Cluster => PRESENTED_CLUSTER_SIZE_MAX,
            _ => PRESENTED_SIZE_MAX,
        };
        let is_main_only = ui.embed.is_some_and(|embed| embed.main_only);
        let picture = Picture::of_kind(kind).main_only_if(is_main_only);
        (picture, Canvas::new(frame, ui.lang, size_within(size_max)))
    }
}

fn interaction(frame: &Frame, ui: &Ui) -> Interaction {
    let passive = Interaction {
        selected: ui.selected.part(),
        keeps_workers: ui.embed.is_none(),
        zoom: ui.picture.zoom,
        hidden: ui.hidden_parts(frame),
        reduced_motion: browser::prefers_reduced_motion(),
        ..Interaction::default()
    };
    if !ui.has_cards(frame) {
        return passive;
    }
    let state = ui.picture;
    Interaction {
        selected: ui.selected_part().or_else(|| ui.mode.story.as_ref()?.pointed),
        hovered: state.target,
        marked: state.marked,
        shows_hint: !state.is_used && hint::applies(frame, ui),
        is_live: true,
        ..passive
    }
}
