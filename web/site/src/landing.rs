//! The landing page in both languages, which introduces Switchyard through example runs.
//!
//! The text is in `static/landing/en.html` and `zh.html`. Like the lessons, it contains figures
//! (embedded simulations) and markers (placeholders for values measured in a run).

use crate::book::{self, contents};
use crate::learn::chapter::FIGURE_TAG;
use crate::learn::element::{escape_xml, replace_elements};
use crate::learn::run_cache::RunCache;
use crate::learn::{self, figure, history, marker};
use crate::page_template::Page;
use crate::{LANGUAGES, gallery, reference};
use anyhow::{Context as _, Result};
use mdbook_driver::book::BookItem;
use std::path::Path;
use switchyard::builtin;
use switchyard::race::LANE_COUNT_RANGE;
use switchyard::session::Session;
use switchyard_picture::text::Lang;

/// Writes `index.html` in English and `zh/index.html` into the site's folder.
///
/// # Errors
/// Returns an error if a source cannot be read, a scenario cannot be run or a page cannot be
/// written.
pub fn build(out: &Path) -> Result<()> {
    let runs = learn::BOOK.new_run_cache();
    for (lang, folder) in LANGUAGES {
        let body = &body(lang, folder, &runs).with_context(|| format!("landing/{folder}.html"))?;
        let title = lang.pick(
            "Switchyard: watch a cluster agree, schedule, fail and recover",
            "Switchyard：观察集群怎样达成共识、调度任务、发生故障与恢复",
        );
        let description = lang.pick("A deterministic simulator of a distributed scheduler with its consensus, in your browser and on your command line. Break it, rewind it, compare, check and share it.",
            "分布式调度器及其共识协议的确定性模拟器，在浏览器和命令行中运行。可以制造故障、回到过去、比较、检查并分享。",
        );
        Page { section: None, lang, title, description, body }.write(out)?;
    }
    Ok(())
}

fn body(lang: Lang, folder: &str, runs: &RunCache) -> Result<String> {
    let body =
        marker::expand_all(&book::read_static(&format!("landing/{folder}.html"))?, runs, lang)?;
    let mut count = 0;
    let body = replace_elements(&body, FIGURE_TAG, |element| {
        count += 1;
        figure::html(element, &format!("landing-f{count}"), runs, lang)
    })?;
    // These elements show a history of client operations.
    let mut body = replace_elements(&body, history::TAG_NAME, |element| {
        history::html(element, "landing-history", lang)
    })?;
    let replacements = [
        ("fingerprint", fingerprint()?),
        // The maximum number of configurations that can be compared side by side.
        ("lanes", LANE_COUNT_RANGE.end().to_string()),
        ("scenarios", builtin::SCENARIOS.len().to_string()),
        ("policies", reference::all_policies(lang).len().to_string()),
        ("samples", gallery::sample_cards_html(lang)?),
        ("chapters", lessons(lang, folder)?),
        ("address", "https://example.org/switchyard/".to_owned()),
    ];
    for (name, text) in replacements {
        body = body.replace(&format!("[[{name}]]"), &text);
    }
    Ok(body)
}

/// Returns the last line that the command line prints for the page's example run: the hash of all
/// events.
fn fingerprint() -> Result<String> {
    let scenario = builtin::scenario("leader-crash").context("it comes with the program")?;
    let mut session = Session::new(scenario).context("a built-in scenario")?;
    while session.step().is_some() {}
    Ok(format!("fingerprint {} of {} events", session.fingerprint(), session.world().next_seq().0))
}

/// Returns HTML links to the lessons, grouped and ordered as in their table of contents.
fn lessons(lang: Lang, folder: &str) -> Result<String> {
    let book = book::read_chapters(learn::BOOK.source_folder, lang)?;
    let item = |item: &BookItem| match item {
        BookItem::PartTitle(title) => format!("</ol></div><div><h3>{}</h3><ol>", escape_xml(title)),
        BookItem::Chapter(chapter) => {
            let file = contents::page_file_name(chapter);
            let title = escape_xml(&chapter.name);
            format!("<li><a href=\"[[root]]learn/{folder}/{file}\">{title}</a></li>")
        }
        _ => String::new(),
    };
    // Drop the index page, which precedes the first part.
    let html: String = book.items.iter().map(item).collect();
    let (_, parts) = html.split_once("</div>").context("the lessons are in parts")?;
    Ok(format!("<div class=\"parts\">{parts}</ol></div></div>"))
}
