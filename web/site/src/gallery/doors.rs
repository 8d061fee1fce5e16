//! The cards that open the Play page: one for each subject, with a still of its sandbox and its
//! three ways in.

use crate::miniature::inline_svg;
use crate::subjects::Subject;
use anyhow::{Context as _, Error, Result};
use switchyard_api::builtin;
use switchyard_diagram::svg::{Colour, SvgBuilder};
use switchyard_view::library::{OPENING_KEY, SCHEDULING_SANDBOX_KEY};
use switchyard_view::pictures::{Canvas, Parts, Picture};
use switchyard_view::player::Player;
use switchyard_view::text::Lang;

/// The size of a still, in CSS pixels. The narrowest phone shows it almost unscaled.
const STILL_SIZE: [f64; 2] = [296.0, 224.0];

/// Returns the cards of both subjects.
pub fn html(lang: Lang) -> Result<String> {
    let mut doors = String::new();
    for subject in Subject::ALL {
        let name = subject.name(lang);
        let label = lang.pick("Open the sandbox", "打开沙盒");
        let separator = lang.pick(": ", "：");
        doors += &format!(
            "<section class=\"door\"><h2>{name} <small>{}</small></h2>\
             <a class=\"sandbox\" href=\"[[root]]{}\">{}<strong>{label}<span>{separator}{name}</span></strong></a>{}</section>",
            subject.tagline(lang),
            subject.sandbox_url(),
            draw_sandbox(subject, lang)?,
            subject.ways_html(lang),
        );
    }
    Ok(format!("<div class=\"doors\">{doors}</div>"))
}

/// Returns the main part of the sandbox's picture, at the time at which the sandbox opens.
fn draw_sandbox(subject: Subject, lang: Lang) -> Result<String> {
    let (key, hidden) = match subject {
        Subject::Consensus => (OPENING_KEY, Parts::ALL.without(Parts::RING)),
        Subject::Scheduling => (SCHEDULING_SANDBOX_KEY, Parts::NONE),
    };
    let scenario = builtin::scenario(key).with_context(|| format!("there is no scenario {key}"))?;
    let frame = Player::new(scenario).map_err(Error::msg)?.frame();

    let mut canvas = Canvas::new(&frame, lang, STILL_SIZE);
    canvas.interaction.hidden = hidden;
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (Picture::of_kind(frame.picture_kind).main_only_if(true).draw)(&mut svg, &canvas);
    Ok(inline_svg(svg, STILL_SIZE))
}
