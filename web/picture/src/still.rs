//! Still figures: one moment of a run, or its course until then, as SVG that stands by itself.
//!
//! Pure: a player goes in, text comes out, the same natively and in the browser to the last byte. What is drawn is what the
//! page draws, with the page's own places, tracks, faces and words; only the pen is another. A figure has its title and a
//! transcript in words inside, no script, and nothing that it would load.

mod text_fit;
mod legend;
mod ring;
mod card;
mod stage;
mod protocols;
mod lanes;
mod gantt;
mod log;
mod charts;
mod storyboard;
mod transcript;
mod export;

pub use export::{DataExport, ExportRequest};
pub use switchyard_diagram::svg::ColourScheme;
pub use text_fit::width_of;

use crate::frame::Frame;
use crate::layout::protocols::{headline, lane_names};
use crate::layout::ring::centre_label;
use crate::numbers::format_time;
use crate::player::Player;
use crate::subject::{Canvas, Picture};
use crate::text::{Lang, Text, scenario_title};
use crate::wording;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard_diagram::svg::{Colour, Element, Style, SvgBuilder, TextStyle};
use text_fit::{truncate, wrap};

/// What a figure shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// The stage at one moment.
    #[default]
    Stage,
    /// The messages from lane to lane, over the time before.
    Lanes,
    /// What ran when.
    Gantt,
    /// The logs of the control nodes.
    Log,
    /// Figures over time.
    Charts,
    /// The stage at the moments that tell the run.
    Storyboard,
    /// The picture of the scenario's subject; the stage where that is the whole cluster.
    Subject,
}

impl Kind {
    /// All of them.
    pub const ALL: [Self; 7] =
        [Self::Stage, Self::Lanes, Self::Gantt, Self::Log, Self::Charts, Self::Storyboard, Self::Subject];

    /// Its name on the command line and in files.
    pub fn key(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Lanes => "lanes",
            Self::Gantt => "gantt",
            Self::Log => "log",
            Self::Charts => "charts",
            Self::Storyboard => "storyboard",
            Self::Subject => "subject",
        }
    }

    /// What it is called.
    pub fn label(self) -> Text {
        match self {
            Self::Stage => Text::Stage,
            Self::Lanes => Text::Lanes,
            Self::Gantt => Text::Gantt,
            Self::Log => Text::Log,
            Self::Charts => Text::Metrics,
            Self::Storyboard => Text::Storyboard,
            Self::Subject => Text::Picture,
        }
    }
}

/// The widths that a figure can have, in CSS pixels.
pub const WIDTHS: std::ops::RangeInclusive<u32> = 480..=3_000;
/// The picture of a subject adapts to a phone, and can be narrower.
const PICTURE_WIDTH_MIN: u32 = 360;
/// The room of a picture's main part: the least in which it is laid out as on a desktop.
const MAIN_HEIGHT: f64 = 340.0;
/// The most frames of a storyboard.
pub const FRAMES_MAX: usize = 24;

/// A figure that is asked for.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    /// What it shows.
    pub kind: Kind,
    /// Whether the picture of a subject is limited to its main part.
    pub main_only: bool,
    /// In which language.
    pub lang: Lang,
    /// For which ground.
    pub colour_scheme: ColourScheme,
    /// How wide it is, in CSS pixels; what is beyond [`WIDTHS`] is not taken.
    pub width: u32,
    /// How many frames a storyboard has, at most [`FRAMES_MAX`].
    pub frames: usize,
    /// Whether title, moment and a sentence stand below it.
    pub caption: bool,
    /// Where the run can be opened: an address that begins with `https://` or `http://`. Others are left out.
    pub link: Option<String>,
}

impl Default for Request {
    fn default() -> Self {
        Self {
            kind: Kind::Stage,
            main_only: false,
            lang: Lang::En,
            colour_scheme: ColourScheme::Light,
            width: 960,
            frames: 6,
            caption: true,
            link: None,
        }
    }
}

/// Draws the figure of a run at `at`, or at its end where it ends before. The player is another afterwards.
pub fn draw(player: &mut Player, at: Time, request: &Request) -> String {
    player.seek(at);
    let frame = player.settled_frame();
    let picture = Picture::of_kind(frame.picture_kind).filter(|_| request.kind == Kind::Subject);
    if request.kind == Kind::Subject && picture.is_none() {
        return draw(player, at, &Request { kind: Kind::Stage, ..request.clone() });
    }
    let least = if picture.is_some() { PICTURE_WIDTH_MIN } else { *WIDTHS.start() };
    let width = f64::from(request.width.clamp(least, *WIDTHS.end()));
    let lang = request.lang;
    let mut pen = SvgBuilder::new(request.colour_scheme);
    let events = match request.kind {
        Kind::Storyboard => {
            let frames = request.frames.clamp(1, FRAMES_MAX);
            storyboard::key_events(frame.session().trace(), frame.view.next, frames)
        }
        _ => Vec::new(),
    };
    let title =
        format!("{} · {} · {}", title(&frame, lang), lang.translate(request.kind.label()), format_time(frame.view.now));
    let sentence = picture.map_or_else(|| sentence(&frame, lang), |picture| (picture.caption)(&frame, lang).text);
    let told = transcript::transcript(player, &frame, request, &events, sentence.clone());
    player.seek(at);
    let mut bottom = match request.kind {
        Kind::Stage if !frame.protocol_frames.is_empty() => protocols::protocols(&mut pen, &frame, lang, width),
        Kind::Stage => stage::stage(&mut pen, &frame, lang, width, true),
        Kind::Subject => picture.map_or(0.0, |picture| draw_picture(&mut pen, picture, &frame, request, width)),
        Kind::Lanes => lanes::lanes(&mut pen, &frame, lang, width),
        Kind::Gantt => gantt::gantt(&mut pen, &frame, lang, width),
        Kind::Log => log::log(&mut pen, &frame, lang, width),
        Kind::Charts => charts::charts(&mut pen, &frame, lang, width),
        Kind::Storyboard => storyboard::storyboard(&mut pen, player, lang, width, &events),
    };
    for line in broken_rules(&frame, lang).iter().flat_map(|said| wrap(said, 13.0, width - 48.0, 3)) {
        bottom += 20.0;
        pen.text(24.0, bottom, TextStyle::new(13.0, Colour::Bad), &line);
    }
    let link = request.link.as_deref().filter(|link| link.starts_with("https://") || link.starts_with("http://"));
    let below =
        if request.caption { caption(&mut pen, lang, &title, &sentence, link, bottom + 12.0, width) } else { bottom };
    let ground = if matches!(request.kind, Kind::Stage | Kind::Subject) { Colour::Stage } else { Colour::Panel };
    pen.finish([width, (below + 16.0).ceil()], ground, lang.tag(), &title, &told)
}

/// Draws a picture within margins; returns where it ends.
fn draw_picture(pen: &mut SvgBuilder, picture: Picture, frame: &Frame, request: &Request, width: f64) -> f64 {
    const MARGIN: f64 = 20.0;
    let room = if request.main_only { MAIN_HEIGHT } else { (width * 0.42).max(460.0) };
    let canvas = Canvas::new(frame, request.lang, [width - 2.0 * MARGIN, room]);
    let mut height = if request.main_only { 0.0 } else { room };
    pen.moved(MARGIN, MARGIN, 1.0, |pen| {
        height = height.max((picture.main_only_if(request.main_only).draw)(pen, &canvas))
    });
    for element in pen.take() {
        pen.gather(pen.count(), strip_interactivity(element));
    }
    MARGIN + height
}

/// The element without what makes its parts controls on the page. In an image such labels are not allowed.
fn strip_interactivity(mut element: Element) -> Element {
    element.attributes.retain(|(name, _)| !["data-touch", "aria-label"].contains(name));
    element.children = element.children.into_iter().map(strip_interactivity).collect();
    element
}

/// The title of the run's scenario, in the figure's language where it is one of those that come with the program.
pub fn title(frame: &Frame, lang: Lang) -> String {
    let session = frame.session();
    let scenario = session.scenario();
    let own = builtin::origin_of(scenario).and_then(|key| scenario_title(lang, key));
    match own {
        Some(title) => title.to_owned(),
        None if scenario.title.is_empty() => lang.translate(Text::OwnScenario).to_owned(),
        None => scenario.title.clone(),
    }
}

/// The rules that are broken on purpose. Every figure names them, with a caption or without.
fn broken_rules(frame: &Frame, lang: Lang) -> Vec<String> {
    let lanes = if frame.protocol_frames.is_empty() { std::slice::from_ref(frame) } else { &frame.protocol_frames };
    let said = |(lane, name): (&Frame, String)| {
        Some(format!(
            "{name} · {} {}",
            lang.translate(Text::RuleBroken),
            wording::vocabulary::mistake_question(&lane.view, lang)?
        ))
    };
    lanes.iter().zip(lane_names(lanes, lang)).filter_map(said).collect()
}

/// The last thing worth telling, or how things are.
fn sentence(frame: &Frame, lang: Lang) -> String {
    if !frame.protocol_frames.is_empty() {
        let names = || lang.list(&lane_names(&frame.protocol_frames, lang));
        return headline(&frame.protocol_frames, lang).unwrap_or_else(names);
    }
    let told = wording::narrate(frame, lang);
    // Without a workload, task counts mean nothing.
    match centre_label(frame, lang) {
        Some([term, said, committed]) if !told.is_news && frame.view.classes.is_empty() => {
            format!("{term} · {said} · {committed}{}", lang.translate(Text::FullStop))
        }
        _ => told.text,
    }
}

/// What stands below: what it is and when, what happens, and where to open it. Tells where it ends.
fn caption(
    pen: &mut SvgBuilder,
    lang: Lang,
    title: &str,
    sentence: &str,
    link: Option<&str>,
    top: f64,
    width: f64,
) -> f64 {
    const MARGIN: f64 = 24.0;
    let room = width - 2.0 * MARGIN;
    pen.line([MARGIN, top, width - MARGIN, top], Style::line(Colour::Line, 1.0));
    let mut y = top + 24.0;
    for line in wrap(title, 14.0, room, 2) {
        pen.text(MARGIN, y, TextStyle::new(14.0, Colour::Text).bold(), &line);
        y += 20.0;
    }
    for line in wrap(sentence, 13.0, room, 3) {
        pen.text(MARGIN, y, TextStyle::new(13.0, Colour::Soft), &line);
        y += 18.0;
    }
    if let Some(link) = link {
        // The fragment holds the whole run: it is for browsers to read.
        let shown = link.split(['#', '?']).next().unwrap_or_default();
        let shown = shown.split_once("://").map_or(shown, |(_, rest)| rest).trim_end_matches('/');
        let said = lang.fill(Text::FigureOpenIn, &[shown]);
        pen.linked(link, |pen| pen.text(MARGIN, y, TextStyle::new(12.0, Colour::Accent), &truncate(&said, 12.0, room)));
        y += 18.0;
    }
    y - 18.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::scenario::Scenario;

    fn player(key: &str) -> Player {
        Player::new(builtin::scenario(key).unwrap()).unwrap()
    }

    #[test]
    fn a_figure_is_the_same_whatever_was_drawn_before() {
        let mut used = player("leader-crash");
        for kind in Kind::ALL {
            let request = Request { kind, ..Request::default() };
            let fresh = draw(&mut player("leader-crash"), Time(12_500_000), &request);
            assert_eq!(draw(&mut used, Time(12_500_000), &request), fresh, "{kind:?}");
        }
    }

    #[test]
    fn names_with_markup_stay_words() {
        let text = r#"
version: 1
until: 10s
title: "</title><script>alert(1)</script>&\"'"
control: {raft: {nodes: 3}}
nodes: [{name: "<b onload='x'>&\"", count: 2}]
workload: [{class: "<script>&\"'", tasks: [{name: "]]><i>&\"'", arrival: 1s, work: 3s}]}]
"#;
        let mut player = Player::new(Scenario::parse(text).unwrap()).unwrap();
        for kind in Kind::ALL {
            let link = Some("https://example.org/?a=1&b=\"><script>#x'".to_owned());
            let svg = draw(&mut player, Time(3_000_000), &Request { kind, link, ..Request::default() });
            for bad in ["<script", "<b ", "<i>", "]]>", "&\"", "&'"] {
                assert!(!svg.contains(bad), "{kind:?}: {bad}");
            }
        }
    }

    #[test]
    fn only_addresses_of_the_web_are_linked() {
        let mut player = player("first-election");
        let mut linked = |link: &str| {
            let request = Request { link: Some(link.to_owned()), ..Request::default() };
            draw(&mut player, Time(1_000_000), &request).contains("<a ")
        };
        assert!(linked("https://example.org/#1"));
        assert!(!linked("javascript:alert(1)"));
        assert!(!linked("data:text/html,x"));
    }
}
