//! The landing page's live cluster, the still that stands in for it until its program runs, and the
//! two subjects below it.
//!
//! The picture's layout depends on its size, so a scaled still would jump when it comes alive.
//! The figure therefore takes one of a few fixed sizes, and the page contains a still for each.

use crate::book;
use crate::learn::element::escape_xml;
use crate::miniature::inline_svg;
use crate::subjects::Subject;
use anyhow::{Context as _, Error, Result};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Colour, SvgBuilder};
use switchyard_view::embed_layout::OVERVIEW_PICTURE_HEIGHT;
use switchyard_view::frame::Frame;
use switchyard_view::library::OVERVIEW_KEY;
use switchyard_view::pictures::{Canvas, Picture};
use switchyard_view::player::Player;
use switchyard_view::text::{Lang, Text};

/// The minimum width and height of the window, and the size of the picture in it. The last that
/// applies is chosen. The figure changes from the layout for phones at the same width as the window
/// does. The heights leave room for both subjects on a phone and on a laptop.
const SIZES: [([u32; 2], [u32; 2]); 11] = [
    ([0, 0], [288, 280]),
    ([360, 0], [328, 280]),
    ([388, 0], [354, 280]),
    ([410, 0], [376, 290]),
    ([540, 0], [496, 320]),
    ([640, 0], [592, OVERVIEW_PICTURE_HEIGHT]),
    ([760, 0], [672, OVERVIEW_PICTURE_HEIGHT]),
    ([1000, 0], [904, OVERVIEW_PICTURE_HEIGHT]),
    ([1220, 0], [1128, OVERVIEW_PICTURE_HEIGHT]),
    ([1340, 0], [1238, OVERVIEW_PICTURE_HEIGHT]),
    ([1340, 800], [1238, 370]),
];
/// The time at which the figure opens. The logs then show two terms, and tasks are queued.
const OPENING: Time = Time(15_000_000);

/// Returns the figure, filled in from `static/landing/hero.html`.
pub fn html(lang: Lang) -> Result<String> {
    let frame = first_frame()?;
    let picture = Picture::OVERVIEW;
    let description = (picture.describe)(&frame, lang).join(" ");
    let caption = (picture.caption)(&frame, lang);
    let texts = [
        ("scenario", OVERVIEW_KEY),
        ("at", &OPENING.to_string()),
        ("send", lang.translate(Text::BalanceSendBurst)),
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

    let stills = SIZES.map(|(_, size)| still(&frame, lang, size.map(f64::from)));
    let subjects = Subject::ALL.map(|subject| subject_html(subject, lang));
    Ok(html
        .replace("[[sizes]]", &size_rules())
        .replace("[[stills]]", &stills.concat())
        .replace("[[subjects]]", &subjects.concat()))
}

/// Returns the frame with which the figure opens.
///
/// # Errors
/// Returns an error if the scenario cannot be run.
pub fn first_frame() -> Result<Frame> {
    let scenario = builtin::scenario(OVERVIEW_KEY).context("a built-in scenario")?;
    let mut player = Player::new(scenario).map_err(Error::msg)?;
    player.set_playing(false);
    player.seek(OPENING);
    Ok(player.frame())
}

/// Returns the `<svg>` element of `frame`, as the program draws it at this `size`.
fn still(frame: &Frame, lang: Lang, size: [f64; 2]) -> String {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (Picture::OVERVIEW.draw)(&mut svg, &Canvas::new(frame, lang, size));
    inline_svg(svg, size)
}

/// Returns the heading of `subject`, with the links to its sandbox and its three ways in.
fn subject_html(subject: Subject, lang: Lang) -> String {
    format!(
        "<section><div class=\"heading\"><h2><strong>{}{}</strong>{}</h2><a href=\"[[root]]{}\">\
         <span class=\"wide\">{}</span><span class=\"narrow\">{}</span></a></div>{}</section>",
        subject.name(lang),
        lang.pick(": ", "："),
        subject.tagline(lang),
        subject.sandbox_url(),
        lang.pick("Open the sandbox", "打开沙盒"),
        lang.pick("Sandbox", "沙盒"),
        subject.ways_html(lang),
    )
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
