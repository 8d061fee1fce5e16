//! Figures of the laboratory: a history as bars, with the checker's verdict.
//!
//! `<history-figure history="stale" consistency="linearizable | sequential" holds="no | yes" label="Promise" names="a | b">
//! Caption.</history-figure>` draws `learn/histories/stale.csv` once for each name. `history` and `consistency` have one value
//! for all names, or one for each. `holds` is what the prose counts on: another verdict stops the build.

use super::element::{Element, escaped};
use super::figure::{BROAD, VALUES_MAX, choice, framed, parts};
use super::sources;
use super::words::Word;
use anyhow::{Context as _, Error, Result, ensure};
use std::fs;
use switchyard::lab::Subject;
use switchyard_diagram::{Judged, Options};
use switchyard_history::Consistency;
use switchyard_picture::text::Lang;

/// The name of the element.
pub const ELEMENT: &str = "history-figure";
/// The width at which stills for narrow screens are drawn.
const NARROW: u32 = 380;

/// The figure as HTML; `place` keeps its knob apart from those of other figures.
///
/// # Errors
/// What is wrong with it, or a verdict that is not the one in `holds`.
pub fn html(element: &Element<'_>, place: &str, lang: Lang) -> Result<String> {
    let names: Vec<_> = parts(element.get("names")).collect();
    ensure!((2..=VALUES_MAX).contains(&names.len()), "a knob has two to {VALUES_MAX} names");
    let (mut choices, mut stills) = (String::new(), String::new());
    for (number, name) in names.iter().enumerate() {
        let value = |attribute| parts(element.get(attribute)).take(number + 1).last();
        let (history, holds) = (value("history").context("no history")?, value("holds").context("no holds")?);
        let still = variant(history, value("consistency").unwrap_or("linearizable"), holds, lang);
        choices += &choice(place, number, name);
        stills += &format!("<div class=\"variant v{number}\">{}</div>", still.with_context(|| (*name).to_owned())?);
    }
    Ok(framed(element, &choices, &stills, lang))
}

/// One history under one promise.
fn variant(history: &str, promise: &str, holds: &str, lang: Lang) -> Result<String> {
    let file = sources().join("histories").join(format!("{history}.csv"));
    let text = fs::read_to_string(file).with_context(|| format!("there is no history {history:?}"))?;
    let subject = Subject::open(&text).map_err(Error::msg)?;
    let recording = subject.recording().map_err(Error::msg)?.context("it is no history")?;
    let consistency = Consistency::named(promise).with_context(|| format!("there is no promise {promise:?}"))?;
    let judged = Judged::new(recording, Some(consistency)).map_err(|error| Error::msg(error.to_string()))?;
    let story = judged.story(lang);
    ensure!(story.holds == Some(holds == "yes"), "holds={holds:?}, but the checker says: {}", story.headline);

    let link = subject.about().link.context("it is too long for a link")?;
    let [broad, narrow] =
        [BROAD, NARROW].map(|width| judged.draw(&Options { width, language: lang, ..Options::default() }));
    let reasons = story.reasons.iter();
    let reasons =
        reasons.map(|(asked, said)| format!("<p class=\"reason\"><b>{}</b> {}</p>", escaped(asked), escaped(said)));
    let stops = broad.stops.iter().map(|stop| format!("<li>{}</li>", escaped(&stop.sentence)));
    let html = format!(
        "<switchyard-figure scenario=\"{link}\" views=\"operations\" consistency=\"{promise}\" language=\"{}\">\
         <p class=\"verdict\">{}</p><div class=\"still broad\">{}</div><div class=\"still narrow\">{}</div>{}\
         <details class=\"transcript\"><summary>{}</summary><p>{}</p><ol>{}</ol></details></switchyard-figure>\
         <p class=\"open\"><a href=\"[[root]]lab/?consistency={promise}#{link}\">{}</a></p>",
        lang.tag(),
        escaped(&story.headline),
        broad.svg,
        narrow.svg,
        reasons.collect::<String>(),
        crate::in_lang(lang, "The picture in words", "图的文字版"),
        escaped(&broad.legend),
        stops.collect::<String>(),
        Word::Open.say(lang),
    );
    // A blank line would end the HTML in Markdown.
    Ok(html.replace('\n', " "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_verdict_that_the_prose_does_not_expect_stops_the_build() {
        let still = variant("stale", "sequential", "yes", Lang::En).unwrap();
        assert!(still.contains("lab/?consistency=sequential#x1.") && still.matches("<svg").count() == 2, "{still}");
        let error = variant("stale", "linearizable", "yes", Lang::En).unwrap_err().to_string();
        assert!(error.contains("the checker says: Not linearizable"), "{error}");
    }
}
