//! Additional sections on a consensus protocol's page: its terminology and costs, and its faulty
//! variants with an example run for each.

use crate::learn::element::escape_xml;
use crate::learn::figure::PLAYGROUND_URL;
use anyhow::Result;
use switchyard_api::clock::Time;
use switchyard_api::consensus::{BrokenRule, COMPARISON_ROWS, profile};
use switchyard_api::link;
use switchyard_api::scenario::Scenario;
use switchyard_view::text::{Lang, Text, translate_protocol_phrase};

/// Returns the sections as Markdown, or an empty string if `key` is not a protocol.
///
/// # Errors
/// Returns an error if the example scenario of a faulty variant cannot be parsed.
pub fn sections(key: &str, lang: Lang) -> Result<String> {
    let Some(profile) = profile(key) else { return Ok(String::new()) };
    let translate = |english| escape_xml(translate_protocol_phrase(lang, english));
    let row = |(question, answer)| {
        format!(
            "<tr><th scope=\"row\">{}</th><td>{}</td></tr>",
            translate(question),
            translate(answer)
        )
    };
    let comparison_answers = profile.rosetta;
    let rows: String = COMPARISON_ROWS.into_iter().zip(comparison_answers).map(row).collect();
    // Each faulty variant (a mistake) breaks one rule of the protocol, and has a "What if ...?"
    // question as its title.
    let item = |rule: &BrokenRule| {
        let link = link::encode(&Scenario::parse(rule.example)?, &[], Time::ZERO, None);
        Ok(format!(
            "- `{}`: <a href=\"{PLAYGROUND_URL}#{link}\">{}</a>\n",
            rule.key,
            translate(rule.question)
        ))
    };
    let items = profile.mistakes.iter().map(item).collect::<Result<String>>()?;
    let terms_heading = lang.pick("Words and costs", "术语与代价");
    let mistakes_heading = lang.translate(Text::BreakRule);
    Ok(format!(
        "## {terms_heading}\n\n<table class=\"facts\"><tbody>{rows}</tbody></table>\n\n## {mistakes_heading}\n\n{items}"
    ))
}
