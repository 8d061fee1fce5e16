//! The landing page's live sandbox, and the still that stands in for it until its program runs.
//!
//! The picture's layout depends on its size, so a scaled still would jump when it comes alive.
//! The figure therefore takes one of a few fixed sizes, and the page contains a still for each.

use crate::learn::element::escape_xml;
use crate::{book, poster};
use anyhow::{Context as _, Result, ensure};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::trace::MessageKind;
use switchyard_api::view::MessageView;
use switchyard_view::embed_layout::HEADLINE_PICTURE_HEIGHT;
use switchyard_view::follow::is_followed;
use switchyard_view::frame::Frame;
use switchyard_view::library::OPENING_KEY;
use switchyard_view::pictures::Picture;
use switchyard_view::text::{Lang, Text, scenario_headline};

/// The minimum width and height of the window, and the size of the picture in it. The last that
/// applies is chosen. The figure changes from the layout for phones at the same width as the window
/// does. The heights leave room for the buttons on a phone and for the playback bar on a laptop.
const SIZES: [([u32; 2], [u32; 2]); 11] = [
    ([0, 0], [288, 410]),
    ([360, 0], [328, 410]),
    ([388, 0], [354, 410]),
    ([410, 0], [376, 410]),
    ([540, 0], [496, 426]),
    ([640, 0], [592, 426]),
    ([760, 0], [672, 426]),
    // A lower figure would get the layout of a phone on its side.
    ([1000, 0], [904, 384]),
    ([1220, 0], [1128, 380]),
    ([1340, 0], [1238, 398]),
    ([1340, 740], [1238, HEADLINE_PICTURE_HEIGHT]),
];
/// The step of the search for the first frame, which is shorter than the flight of any message.
const SEARCH_STEP: Duration = Duration(10_000);

/// Returns the figure, filled in from `static/landing/hero.html`.
pub fn html(lang: Lang) -> Result<String> {
    let frame = first_frame()?;
    let picture = Picture::of_kind(frame.picture_kind);
    let at = frame.view.now.to_string();
    let description = (picture.describe)(&frame, lang).join(" ");
    let caption = (picture.caption)(&frame, lang);
    let texts = [
        ("scenario", OPENING_KEY),
        ("at", &at),
        ("headline", scenario_headline(lang, OPENING_KEY).context("no headline")?),
        ("send", lang.translate(Text::SendTask)),
        ("crash", lang.translate(Text::CrashLeaderButton)),
        ("picture-description", &description),
        ("caption", &caption.text),
        ("caption-detail", &caption.detail),
        (
            "kept",
            lang.pick("Your action will run after loading.", "刚才的操作会在加载完成后执行。"),
        ),
    ];
    let mut html = book::read_static("landing/hero.html")?;
    for (name, text) in texts {
        html = html.replace(&format!("[[{name}]]"), &escape_xml(text));
    }
    let stills = SIZES.map(|(_, size)| poster::draw(&frame, lang, size.map(f64::from)));
    Ok(html.replace("[[sizes]]", &size_rules()).replace("[[stills]]", &stills.concat()))
}

/// Returns the first frame in which the entry of the followed task is halfway to a follower.
///
/// # Errors
/// Returns an error if the sandbox has no such frame.
pub fn first_frame() -> Result<Frame> {
    let mut player = poster::open_sandbox()?;
    loop {
        let frame = player.frame();
        let carries_task = |message: &&MessageView| {
            message.what == MessageKind::Append && is_followed(&frame, message)
        };
        if let Some(message) = frame.view.messages.iter().find(carries_task) {
            player.seek(Time(message.sent.0.midpoint(message.due.0)));
            return Ok(player.frame());
        }
        ensure!(!frame.at_end(), "the sandbox follows no task into the log");
        player.seek(frame.view.now + SEARCH_STEP);
    }
}

/// Returns the CSS that chooses the picture's size and its still.
fn size_rules() -> String {
    let rule = |(position, size): (u32, ([u32; 2], [u32; 2]))| {
        let ([min_width, min_height], [width, height]) = size;
        format!(
            "@media (min-width:{min_width}px) and (min-height:{min_height}px){{\
             body{{--picture-width:{width}px;--picture-height:{height}px}}\
             .stills>:nth-child(n){{display:none}}.stills>:nth-child({position}){{display:block}}}}"
        )
    };
    (1..).zip(SIZES).map(rule).collect()
}
