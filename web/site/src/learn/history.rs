//! Lesson figures on consistency: a history of operations as bars, or a run as a space-time
//! diagram, with the consistency checker's verdict.
//!
//! `<history-figure history="stale" consistency="linearizable | sequential" holds="no | yes"
//! label="Model" names="a | b"> Caption.</history-figure>` draws a case (a history or an
//! experiment) once for each name, or once where there are none. `history`, `values`, `consistency`
//! and `holds` have one value for all names, or one for each. `holds` lists the claims that the
//! prose relies on: a case that violates one stops the build. `view="messages"` draws the messages
//! of a store, and with `steps="yes"` the page's script steps through the picture.

mod case;
mod clocks;
mod commit;
pub mod prediction;
pub mod puzzle;

use super::element::{Element, escape_xml};
use super::figure::{VARIANTS_MAX, WIDE_WIDTH, variant_radio_button, wrap_in_figure};
use super::labels::UiText;
use anyhow::{Context as _, Result, ensure};
use case::{CaseSpec, CheckedCase};
use switchyard_view::embed::variants::split_list;
use switchyard_view::text::{Lang, Text};

/// The name of the element.
pub const TAG_NAME: &str = "history-figure";
const ATTRIBUTES: [&str; 8] =
    ["history", "values", "consistency", "holds", "view", "steps", "label", "names"];
/// The greatest height of a picture that fits a laptop's window with texts above and below it, in
/// pixels. A taller one stays static, and has its texts beside it.
const SHORT_HEIGHT_MAX: f64 = 340.0;

/// Renders the figure as HTML. `figure_id` distinguishes its radio buttons from those of other
/// figures.
///
/// # Errors
/// Returns an error if an attribute is invalid or a claim in `holds` is false.
pub fn html(element: &Element<'_>, figure_id: &str, lang: Lang) -> Result<String> {
    element.check_attributes(&ATTRIBUTES)?;
    let names: Vec<_> = split_list(element.attribute("names")).collect();
    ensure!(
        names.len() != 1 && names.len() <= VARIANTS_MAX,
        "a knob has two to {VARIANTS_MAX} names"
    );

    let choices: String = names
        .iter()
        .enumerate()
        .map(|(number, name)| variant_radio_button(figure_id, number, name))
        .collect();
    let steps = match element.attribute("steps") {
        "" => String::new(),
        _ => format!(
            " data-step=\"{}\" data-play=\"{}\" data-pause=\"{}\"",
            lang.translate(Text::VariantStep),
            lang.pick("Play", "播放"),
            lang.pick("Pause", "暂停")
        ),
    };

    let mut cases = Vec::new();
    for number in 0..names.len().max(1) {
        let value = |attribute| {
            split_list(element.attribute(attribute)).take(number + 1).last().unwrap_or_default()
        };
        let [history, values, consistency, view] =
            ["history", "values", "consistency", "view"].map(value);
        let case = CheckedCase::open(CaseSpec { history, values, consistency, view })?;
        case.ensure_claims(value("holds")).with_context(|| format!("{history} {values}"))?;
        cases.push(case);
    }

    let is_tall = cases.iter().any(is_tall);
    let flag = if is_tall { " data-tall" } else { "" };
    // A figure with steps stays static, because the interactive one would replace the picture being
    // stepped through.
    let is_interactive = steps.is_empty() && !is_tall;
    let variant = |(number, case)| {
        let content = variant_html(case, is_interactive, lang);
        format!("<div class=\"variant v{number}\"{steps}{flag}>{content}</div>")
    };
    let variants_html: String = cases.iter().enumerate().map(variant).collect();
    Ok(wrap_in_figure(element, &choices, &variants_html, lang))
}

/// Returns whether the picture of `case` exceeds [`SHORT_HEIGHT_MAX`]. The English picture decides,
/// so that both languages have the same controls.
fn is_tall(case: &CheckedCase) -> bool {
    let svg = case.draw(WIDE_WIDTH, Lang::En).svg;
    let height =
        svg.split_once(" height=\"").and_then(|(_, rest)| rest.split('"').next()?.parse().ok());
    height.is_some_and(|height: f64| height > SHORT_HEIGHT_MAX)
}

fn variant_html(case: &CheckedCase, is_interactive: bool, lang: Lang) -> String {
    let markup = case.verdict_html(lang)
        + &case.stills_html(lang)
        + &case.reasons_html(lang)
        + &case.transcript_html(lang);
    let Some(link) = &case.link else { return markup };
    let view = case.view_key();
    let consistency = escape_xml(&case.consistency);
    let markup = if is_interactive {
        format!(
            "<switchyard-figure scenario=\"{link}\" views=\"{view}\" consistency=\"{consistency}\" language=\"{}\">{markup}\
             </switchyard-figure>",
            lang.tag()
        )
    } else {
        markup
    };
    let open = UiText::OpenInPlayground.translate(lang);
    format!(
        "{markup}<p class=\"open\"><a href=\"[[root]]lab/?view={view}&amp;consistency={consistency}#{link}\">{open}</a></p>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::element::replace_elements;

    fn figure(attributes: &str) -> Result<String> {
        replace_elements(&format!("<{TAG_NAME} {attributes}></{TAG_NAME}>"), TAG_NAME, |element| {
            html(element, "a", Lang::En)
        })
    }

    #[test]
    fn a_verdict_that_the_prose_does_not_expect_stops_the_build() {
        let markup = figure(r#"history="stale" consistency="sequential" holds="yes""#).unwrap();
        assert!(markup.contains("consistency=sequential#x1."), "{markup}");
        assert!(markup.matches("<svg").count() == 2, "{markup}");
        let error = format!("{:#}", figure(r#"history="stale" holds="yes""#).unwrap_err());
        assert!(error.contains("the checker says: Not linearizable"), "{error}");
        assert!(
            figure(r#"history="stale" holds="not linearisable""#).is_err(),
            "a misspelt fact is not false"
        );
    }
}
