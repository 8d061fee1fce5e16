//! What the page of a protocol has beyond that of a policy: its words, and its mistakes with a run for each.

use crate::learn::element::escaped;
use crate::learn::figure::PLAYGROUND;
use anyhow::Result;
use switchyard::clock::Time;
use switchyard::consensus::{BrokenRule, ROSETTA, profile};
use switchyard::link;
use switchyard::scenario::Scenario;
use switchyard_picture::text::{Lang, Text, phrase};

/// The sections as Markdown; none for a key that is no protocol's.
///
/// # Errors
/// The example of a mistake does not read.
pub fn sections(key: &str, lang: Lang) -> Result<String> {
    let Some(profile) = profile(key) else { return Ok(String::new()) };
    let said = |english| escaped(phrase(lang, english));
    let row =
        |(question, answer)| format!("<tr><th scope=\"row\">{}</th><td>{}</td></tr>", said(question), said(answer));
    let rows: String = ROSETTA.into_iter().zip(profile.rosetta).map(row).collect();
    let item = |rule: &BrokenRule| {
        let link = link::encode(&Scenario::parse(rule.example)?, &[], Time::ZERO, None);
        Ok(format!("- `{}`: <a href=\"{PLAYGROUND}#{link}\">{}</a>\n", rule.key, said(rule.question)))
    };
    let items = profile.mistakes.iter().map(item).collect::<Result<String>>()?;
    let words = lang.pick("Words and costs", "术语与代价");
    let mistakes = lang.translate(Text::BreakRule);
    Ok(format!("## {words}\n\n<table class=\"facts\"><tbody>{rows}</tbody></table>\n\n## {mistakes}\n\n{items}"))
}
