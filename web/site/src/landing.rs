//! The landing page in both languages: the live cluster, four entrances to the site, the featured
//! scenarios and the command line. Its prose is in `static/landing/en.html` and `zh.html`.

mod entrances;
pub mod hero;

use crate::featured::FeaturedCards;
use crate::learn::element::escape_xml;
use crate::page_template::Page;
use crate::{LANGUAGES, book};
use anyhow::{Context as _, Error, Result};
use std::path::Path;
use switchyard_api::race::{Race, combine_axes, parse_axis};
use switchyard_api::{builtin, export};
use switchyard_view::text::{Lang, Text};

/// Writes `index.html` in English and `zh/index.html` into the site's folder.
///
/// # Errors
/// Returns an error if a source cannot be read, a scenario cannot be run or a page cannot be
/// written.
pub fn build(out: &Path, featured: &FeaturedCards) -> Result<()> {
    for (lang, folder) in LANGUAGES {
        let body =
            &body(lang, folder, featured).with_context(|| format!("landing/{folder}.html"))?;
        let title = lang.pick(
            "Switchyard: watch a cluster agree, schedule, fail and recover",
            "Switchyard：观察集群怎样达成共识、调度任务、发生故障与恢复",
        );
        let description = lang.pick("A deterministic simulator of a distributed scheduler with its consensus, in your browser and on your command line. Break it, rewind it, compare, check and share it.",
            "分布式调度器及其共识协议的确定性模拟器，在浏览器和命令行中运行。可以制造故障、回到过去、比较、检查并分享。",
        );
        Page { section: None, file: "index.html", lang, title, description, head: "", body }
            .write(out)?;
    }
    Ok(())
}

fn body(lang: Lang, folder: &str, featured: &FeaturedCards) -> Result<String> {
    let gallery_link = format!(
        "<a href=\"[[root]]scenarios/{folder}/index.html#featured\">{}</a>",
        lang.translate_with(Text::ChooserGallery, &[&builtin::SCENARIOS.len().to_string()]),
    );
    Ok(book::read_static(&format!("landing/{folder}.html"))?
        .replace("[[hero]]", &hero::html(lang)?)
        .replace("[[entrances]]", &entrances::html(lang)?)
        .replace("[[featured]]", &featured.section_html(lang, &gallery_link))
        .replace("[[race]]", &race_transcript()?))
}

/// Returns a `switchyard race` command as HTML, with the heading and two rows of its output.
fn race_transcript() -> Result<String> {
    const SCENARIO: &str = "convoy-fcfs";
    const POLICIES: &str = "queue=fcfs,sjf";
    let scenario = builtin::scenario(SCENARIO).context("a built-in scenario")?;
    let settings =
        parse_axis(POLICIES).and_then(|axis| combine_axes(&[axis])).map_err(Error::msg)?;
    let table = Race::from_config(&scenario, &settings, 1)?.run_to_end(&|_| {})?;
    let output = export::race::text(&scenario, &table);
    let mut transcript = format!("$ switchyard race {SCENARIO} --policy {POLICIES}");
    // The heading is the first indented line.
    for start in [" ", "turnaround mean", "wait mean"] {
        let line = output.lines().find(|line| line.starts_with(start));
        let line = line.with_context(|| format!("no row starts with {start:?}"))?;
        transcript += &format!("\n{}", escape_xml(line));
    }
    Ok(transcript)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_transcript_has_a_line_for_each_row() {
        let transcript = race_transcript().unwrap();
        let rows: Vec<Vec<_>> =
            transcript.lines().map(|line| line.split_whitespace().collect()).collect();
        assert_eq!(rows[1], ["fcfs", "sjf"]);
        assert_eq!(rows[3], ["wait", "mean", "17.000", "s", "3.000", "s*"]);
    }
}
