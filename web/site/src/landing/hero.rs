//! The landing page's live sandbox, and the still that stands in for it until its program runs.
//!
//! The picture's layout depends on its width, so a scaled still would jump when it comes alive.
//! The page therefore takes one of a few fixed widths, and contains a still for each.

use crate::learn::element::escape_xml;
use crate::{book, poster};
use anyhow::{Context as _, Result, ensure};
use switchyard::clock::{Duration, Time};
use switchyard::trace::MessageKind;
use switchyard::view::MessageView;
use switchyard_view::embed_layout::HEADLINE_PICTURE_HEIGHT;
use switchyard_view::follow::is_followed;
use switchyard_view::frame::Frame;
use switchyard_view::library::OPENING_KEY;
use switchyard_view::pictures::Picture;
use switchyard_view::text::{Lang, Text, scenario_headline};

/// The minimum width of the window and the width of the picture in it, in ascending order. The
/// figure changes from the layout for phones at the same width as the window does.
const WIDTHS: [(u32, u32); 10] = [
    (0, 288),
    (360, 328),
    (388, 354),
    (410, 376),
    (540, 496),
    (640, 592),
    (760, 672),
    (1000, 904),
    (1220, 1128),
    (1340, 1238),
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
    let stills = WIDTHS.map(|(_, width)| {
        poster::draw(&frame, lang, [width, HEADLINE_PICTURE_HEIGHT].map(f64::from))
    });
    Ok(html.replace("[[widths]]", &width_rules()).replace("[[stills]]", &stills.concat()))
}

/// Returns the first frame in which the entry of the followed task is halfway to a follower.
fn first_frame() -> Result<Frame> {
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
fn width_rules() -> String {
    let rule = |(position, (window, width))| {
        format!(
            "@media (min-width:{window}px){{\
             body{{--picture-width:{width}px;--picture-height:{HEADLINE_PICTURE_HEIGHT}px}}\
             .stills>:nth-child(n){{display:none}}.stills>:nth-child({position}){{display:block}}}}"
        )
    };
    (1..).zip(WIDTHS).map(rule).collect()
}
