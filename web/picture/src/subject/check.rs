//! Test support: the invariants of every picture, and a parsed drawing.

use super::{Canvas, Picture};
use crate::frame::Frame;
use crate::player::Player;
use crate::text::Lang;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::scenario::RunConfig;
use switchyard::subject::PictureKind;
use switchyard_diagram::svg::{Area, Colour, Element, Font, SvgBuilder};

/// The room on a desk, on a tablet, beside the inspector, on phones and in embeds.
pub const DESKTOP_SIZE: [f64; 2] = [1344.0, 560.0];
const SIZES: [[f64; 2]; 7] =
    [DESKTOP_SIZE, [720.0, 620.0], [1000.0, 350.0], [358.0, 460.0], [288.0, 400.0], [680.0, 230.0], [334.0, 230.0]];
/// More elements cannot be drawn 60 times a second.
const ELEMENTS_MAX: usize = 1_500;

/// A picture as it was drawn.
#[derive(Debug, Default, PartialEq)]
pub struct Drawn {
    /// The key and the point of each item.
    pub items: Vec<(String, (f64, f64))>,
    /// Each text with its area, and the key of the item that it is in.
    pub texts: Vec<(String, Area, String)>,
    elements: usize,
    height: f64,
}

impl Drawn {
    pub fn of(frame: &Frame, lang: Lang, size: [f64; 2]) -> Self {
        let mut pen = SvgBuilder::painting(Colour::variable);
        let picture = picture(frame);
        let mut drawn = Self { height: (picture.draw)(&mut pen, &Canvas::new(frame, lang, size)), ..Self::default() };
        pen.take().iter().for_each(|element| drawn.read(element, (0.0, 0.0), ""));
        drawn
    }

    /// The items whose keys begin so: the rest of the key, and the point.
    pub fn items_with_prefix(&self, prefix: &str) -> Vec<(&str, (f64, f64))> {
        self.items.iter().filter_map(|(key, at)| Some((key.strip_prefix(prefix)?, *at))).collect()
    }

    /// The texts of an item.
    pub fn texts_of(&self, key: &str) -> Vec<&str> {
        self.texts.iter().filter(|(.., own)| own == key).map(|(text, ..)| text.as_str()).collect()
    }

    fn read(&mut self, element: &Element, (mut x, mut y): (f64, f64), key: &str) {
        self.elements += 1;
        if let Some(moved) = element.attribute("transform") {
            let by: Vec<f64> = moved.split(['(', ' ', ')']).filter_map(|part| part.parse().ok()).collect();
            x += by[0];
            y += by[1];
        }
        let own = element.attribute("data-key");
        self.items.extend(own.map(|key| (key.to_owned(), (x, y))));
        if element.name == "text" {
            let [left, baseline, size] =
                ["x", "y", "font-size"].map(|name| element.attribute(name).unwrap().parse().unwrap());
            assert!(size >= 11.0, "{} is too small to read", element.text);
            let width = Font { size, bold: element.attribute("font-weight").is_some() }.width(&element.text);
            let before = element.attribute("text-anchor").map_or(0.0, |anchor| if anchor == "end" { 1.0 } else { 0.5 });
            let area = Area::new(x + left - before * width, y + baseline - 0.75 * size, width, 0.9 * size);
            self.texts.push((element.text.clone(), area.inset(0.5, 0.5), key.to_owned()));
        }
        element.children.iter().for_each(|child| self.read(child, (x, y), own.unwrap_or(key)));
    }

    fn layout_errors(&self, [width, height]: [f64; 2]) -> Vec<String> {
        let mut faults = Vec::new();
        for (place, (text, area, _)) in self.texts.iter().enumerate() {
            if area.x < 0.0 || area.y < 0.0 || area.right() > width || area.bottom() > self.height.max(height) {
                faults.push(format!("{text:?} leaves the picture"));
            }
            let met = self.texts[..place].iter().find(|(_, other, _)| other.meets(*area));
            faults.extend(met.map(|(other, ..)| format!("{text:?} meets {other:?}")));
        }
        for (place, (key, _)) in self.items.iter().enumerate() {
            faults.extend(self.items[..place].iter().any(|(other, _)| other == key).then(|| format!("two of {key}")));
        }
        faults.extend((!(5..=ELEMENTS_MAX).contains(&self.elements)).then(|| format!("{} elements", self.elements)));
        faults.extend((self.height > 1.35 * height).then(|| format!("{} pixels high", self.height)));
        faults
    }
}

/// A player of a built-in scenario, or of a scenario's text.
pub fn player(scenario: &str) -> Player {
    Player::new(builtin::scenario(scenario).map_or_else(|| RunConfig::parse(scenario).unwrap(), Into::into)).unwrap()
}

/// Frames of a run: its end, then earlier moments by rewinding, then its start.
pub fn for_each_frame(player: &mut Player, count: u64, mut look: impl FnMut(&Frame)) {
    player.seek(Time::NEVER);
    let end = player.frame().view.now.0;
    look(&player.frame());
    for part in (0..count).rev() {
        player.seek(Time(end / count * part + part * 137));
        look(&player.frame());
    }
}

/// Every built-in scenario of a subject, and these others, can be read at every size and has its words and its knob.
pub fn assert_is_sound(subject: PictureKind, others: &[&str]) {
    let keys = builtin::SCENARIOS.iter().map(|(key, _)| *key);
    let keys = keys.filter(|key| PictureKind::of(&builtin::scenario(key).unwrap()) == subject);
    let mut faults = Vec::new();
    for key in keys.chain(others.iter().copied()) {
        let mut player = player(key);
        let mut found = Vec::new();
        let mut turn = 0;
        let first = Drawn::of(&player.frame(), Lang::En, DESKTOP_SIZE);
        found.extend(knob_errors(&player.frame(), subject));
        for_each_frame(&mut player, 4, |frame| {
            found.extend(text_errors(frame));
            for size in SIZES {
                turn += 1;
                let lang = [Lang::En, Lang::En, Lang::Zh][turn % 3];
                let place = |fault| format!("{} µs, {size:?}: {fault}", frame.view.now.0);
                found.extend(Drawn::of(frame, lang, size).layout_errors(size).into_iter().take(2).map(place));
            }
        });
        let mut fresh = self::player(key);
        fresh.seek(Time::ZERO);
        let [rewound, fresh] = [player, fresh].map(|mut player| Drawn::of(&player.frame(), Lang::En, DESKTOP_SIZE));
        found.extend((rewound != fresh).then(|| "the start is drawn otherwise after rewinding".to_owned()));
        found.extend(first.layout_errors(DESKTOP_SIZE));
        let name = key.trim().lines().take(2).collect::<Vec<_>>().join(" ");
        faults.extend(found.into_iter().take(5).map(|fault| format!("{name}: {fault}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn picture(frame: &Frame) -> Picture {
    Picture::of(frame.session().scenario()).expect("the scenario has a picture")
}

fn text_errors(frame: &Frame) -> Vec<String> {
    let mut faults = Vec::new();
    for lang in [Lang::En, Lang::Zh] {
        let caption = (picture(frame).caption)(frame, lang);
        let description = (picture(frame).describe)(frame, lang);
        let has_result = caption.text.contains(|letter: char| letter.is_ascii_digit());
        if caption.text.is_empty() || caption.text.chars().count() > 130 || frame.view.over && !has_result {
            faults.push(format!("the caption {:?}", caption.text));
        }
        faults.extend((!(1..=40).contains(&description.len())).then(|| format!("{} sentences", description.len())));
    }
    faults
}

fn knob_errors(frame: &Frame, subject: PictureKind) -> Vec<String> {
    let session = frame.session();
    assert_eq!(PictureKind::of(session.scenario()), subject, "{}", session.scenario().title);
    let Some(knob) = (picture(frame).knob)(session.scenario(), Lang::En) else { return vec!["no knob".to_owned()] };
    assert!((2..=if knob.is_numeric { 80 } else { 9 }).contains(&knob.choices.len()));
    assert!(knob.choices[knob.chosen].overrides.is_empty(), "{knob:?}");
    let fault = |choice: &super::Choice| match choice.apply_to(session.scenario()) {
        Ok(turned) => (PictureKind::of(&turned) != subject).then(|| format!("{} changes the subject", choice.label)),
        Err(error) => Some(format!("{}: {error}", choice.label)),
    };
    let stride = if knob.is_numeric { switchyard_support::scope::cases(6, 1) } else { 1 };
    knob.choices.iter().step_by(stride).chain(knob.choices.last()).filter_map(fault).collect()
}
