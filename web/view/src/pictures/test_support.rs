//! Test support: the invariants of every picture (a topic-specific SVG drawing of a run), and a
//! parsed drawing.

use super::{Canvas, FinalMetrics, Picture};
use crate::frame::Frame;
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_diagram::svg::{Area, Colour, Element, Font, SvgBuilder};

/// The canvas size on a desktop.
pub const DESKTOP_SIZE: [f64; 2] = [1344.0, 560.0];
/// The canvas sizes on a desktop, on a tablet, beside the inspector, on phones and in embeds.
const SIZES: [[f64; 2]; 7] = [
    DESKTOP_SIZE,
    [720.0, 620.0],
    [1000.0, 350.0],
    [358.0, 460.0],
    [288.0, 400.0],
    [680.0, 230.0],
    [334.0, 230.0],
];
/// The maximum number of SVG elements that can be drawn 60 times a second.
const ELEMENTS_MAX: usize = 1_500;

/// The parsed contents of a rendered picture.
#[derive(Debug, Default, PartialEq)]
pub struct RenderedPicture {
    /// The key and the position of each keyed group ("item").
    pub items: Vec<(String, (f64, f64))>,
    /// Each text with its area, and the key of the item that it is in.
    pub texts: Vec<(String, Area, String)>,
    elements: usize,
    height: f64,
}

impl RenderedPicture {
    pub fn render(frame: &Frame, lang: Lang, size: [f64; 2]) -> Self {
        Self::draw(picture(frame), &Canvas::new(frame, lang, size))
    }

    pub fn draw(picture: Picture, canvas: &Canvas) -> Self {
        Self::record(|svg| (picture.draw)(svg, canvas))
    }

    /// Parses the output of `draw`, which returns its height.
    pub fn record(draw: impl FnOnce(&mut SvgBuilder) -> f64) -> Self {
        // Colours are written as CSS variables.
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        let mut drawn = Self { height: draw(&mut svg), ..Self::default() };
        for element in svg.take_elements() {
            drawn.read(&element, (0.0, 0.0), "");
        }
        drawn
    }

    /// Returns the items whose keys start with `prefix`, each as the rest of its key and its
    /// position.
    pub fn items_with_prefix(&self, prefix: &str) -> Vec<(&str, (f64, f64))> {
        self.items.iter().filter_map(|(key, at)| Some((key.strip_prefix(prefix)?, *at))).collect()
    }

    /// Returns the texts inside the item with this `key`.
    pub fn texts_of(&self, key: &str) -> Vec<&str> {
        self.texts
            .iter()
            .filter(|(.., item_key)| item_key == key)
            .map(|(text, ..)| text.as_str())
            .collect()
    }

    fn read(&mut self, element: &Element, (mut x, mut y): (f64, f64), key: &str) {
        self.elements += 1;
        if let Some(transform) = element.attribute("transform") {
            let offset: Vec<f64> =
                transform.split(['(', ' ', ')']).filter_map(|part| part.parse().ok()).collect();
            x += offset[0];
            y += offset[1];
        }

        let item_key = element.attribute("data-key");
        self.items.extend(item_key.map(|key| (key.to_owned(), (x, y))));
        if element.name == "text" {
            let [left, baseline, size] = ["x", "y", "font-size"]
                .map(|name| element.attribute(name).unwrap().parse().unwrap());
            assert!(size >= 11.0, "{} is too small to read", element.text);
            let width = Font { size, bold: element.attribute("font-weight").is_some() }
                .width(&element.text);
            let anchor_fraction = element
                .attribute("text-anchor")
                .map_or(0.0, |anchor| if anchor == "end" { 1.0 } else { 0.5 });
            let area = Area::new(
                x + left - anchor_fraction * width,
                y + baseline - 0.75 * size,
                width,
                0.9 * size,
            );
            self.texts.push((element.text.clone(), area.inset(0.5, 0.5), key.to_owned()));
        }

        for child in &element.children {
            self.read(child, (x, y), item_key.unwrap_or(key));
        }
    }

    pub fn layout_errors(&self, [width, height]: [f64; 2]) -> Vec<String> {
        let mut errors = Vec::new();
        for (index, (text, area, _)) in self.texts.iter().enumerate() {
            if area.x < 0.0
                || area.y < 0.0
                || area.right() > width
                || area.bottom() > self.height.max(height)
            {
                errors.push(format!("{text:?} leaves the picture"));
            }
            let overlapping =
                self.texts[..index].iter().find(|(_, other, _)| other.overlaps(*area));
            errors.extend(overlapping.map(|(other, ..)| format!("{text:?} meets {other:?}")));
        }

        for (index, (key, _)) in self.items.iter().enumerate() {
            if self.items[..index].iter().any(|(other, _)| other == key) {
                errors.push(format!("two of {key}"));
            }
        }

        if !(5..=ELEMENTS_MAX).contains(&self.elements) {
            errors.push(format!("{} elements", self.elements));
        }
        if self.height > 1.35 * height {
            errors.push(format!("{} pixels high", self.height));
        }
        errors
    }
}

/// Creates a player from the key of a built-in scenario or from scenario text.
pub fn player(scenario: &str) -> Player {
    Player::new(builtin::scenario(scenario).unwrap_or_else(|| Scenario::parse(scenario).unwrap()))
        .unwrap()
}

/// Returns the metrics of the whole run of `frame` and of its baseline.
pub fn outcomes(frame: &Frame) -> [FinalMetrics; 2] {
    [frame, frame.baseline.as_ref().unwrap()]
        .map(|run| FinalMetrics::from_final_frame(run.final_frame.as_ref().unwrap()))
}

/// Calls `visit` with the run's last frame, and then rewinds through `count` earlier frames, ending
/// at the start.
pub fn for_each_frame(player: &mut Player, count: u64, mut visit: impl FnMut(&Frame)) {
    player.seek(Time::NEVER);
    let end = player.frame().view.now.0;
    visit(&player.frame());
    for part in (0..count).rev() {
        player.seek(Time(end / count * part + part * 137));
        visit(&player.frame());
    }
}

/// Asserts that the picture is legible at every size and has valid texts and a valid knob (the
/// scenario parameter that the user can adjust), for all built-in scenarios with the picture `kind`
/// and for `others`.
pub fn assert_picture_invariants(kind: PictureKind, others: &[&str]) {
    let keys = builtin::SCENARIOS.iter().map(|(key, _)| *key);
    let keys = keys.filter(|key| {
        PictureKind::from_model(&Model::new(&builtin::scenario(key).unwrap())) == kind
    });
    let mut errors = Vec::new();
    for key in keys.chain(others.iter().copied()) {
        let mut player = player(key);
        let mut scenario_errors = Vec::new();
        let mut render_count = 0;
        let first = RenderedPicture::render(&player.frame(), Lang::En, DESKTOP_SIZE);
        scenario_errors.extend(knob_errors(&player.frame(), kind));
        for_each_frame(&mut player, 4, |frame| {
            scenario_errors.extend(text_errors(frame));
            for size in SIZES {
                render_count += 1;
                let lang = [Lang::En, Lang::En, Lang::Zh][render_count % 3];
                let with_context = |fault| format!("{} µs, {size:?}: {fault}", frame.view.now.0);
                scenario_errors.extend(
                    RenderedPicture::render(frame, lang, size)
                        .layout_errors(size)
                        .into_iter()
                        .take(2)
                        .map(with_context),
                );
            }
        });

        let mut fresh = self::player(key);
        if kind == PictureKind::System {
            // The chart of a system keeps all that has been simulated.
            fresh.record_ahead();
        }
        fresh.seek(Time::ZERO);
        let [rewound, fresh] = [player, fresh]
            .map(|mut player| RenderedPicture::render(&player.frame(), Lang::En, DESKTOP_SIZE));
        if rewound != fresh {
            scenario_errors.push("the start is drawn otherwise after rewinding".to_owned());
        }
        scenario_errors.extend(first.layout_errors(DESKTOP_SIZE));

        let name = key.trim().lines().take(2).collect::<Vec<_>>().join(" ");
        errors.extend(scenario_errors.into_iter().take(5).map(|fault| format!("{name}: {fault}")));
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

fn picture(frame: &Frame) -> Picture {
    Picture::for_scenario(frame.session().scenario())
}

fn text_errors(frame: &Frame) -> Vec<String> {
    let mut errors = Vec::new();
    for lang in [Lang::En, Lang::Zh] {
        let caption = (picture(frame).caption)(frame, lang);
        let description = (picture(frame).describe)(frame, lang);
        let has_result = caption.text.contains(|ch: char| ch.is_ascii_digit());
        if caption.text.is_empty()
            || caption.text.chars().count() > 130
            || frame.view.over && !has_result
        {
            errors.push(format!("the caption {:?}", caption.text));
        }
        if !(1..=40).contains(&description.len()) {
            errors.push(format!("{} sentences", description.len()));
        }
    }
    errors
}

fn knob_errors(frame: &Frame, kind: PictureKind) -> Vec<String> {
    let session = frame.session();
    assert_eq!(PictureKind::from_model(session.model()), kind, "{}", session.model().title);
    let Some(knob) = (picture(frame).knob)(session.model(), Lang::En) else {
        return if kind == PictureKind::Funnel { Vec::new() } else { vec!["no knob".to_owned()] };
    };
    assert!((2..=if knob.is_numeric { 80 } else { 9 }).contains(&knob.choices.len()));
    assert!(knob.choices[knob.chosen].overrides.is_empty(), "{knob:?}");
    let fault = |choice: &super::KnobChoice| match choice.apply_to(session.scenario()) {
        Ok(changed) => (PictureKind::from_model(&Model::new(&changed)) != kind)
            .then(|| format!("{} changes the subject", choice.label)),
        Err(error) => Some(format!("{}: {error}", choice.label)),
    };
    let stride = if knob.is_numeric { switchyard_support::scope::quick_or_full(6, 1) } else { 1 };
    knob.choices.iter().step_by(stride).chain(knob.choices.last()).filter_map(fault).collect()
}
