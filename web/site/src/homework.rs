//! The pages on which students type a question and get its worked answer, and their hub.
//!
//! Each file of `static/homework/en` and `zh` becomes a page. Its `<h1>` is the page's title, and
//! its `<p class="about">` the description. Its script and its own styles are in `static/teach`,
//! beside `question.js` and `question.css`, which all of these pages share.

mod forms;

use crate::book::search::extract_search_sections;
use crate::book::{language_folder, read_static};
use crate::page_template::Page;
use crate::{LANGUAGES, static_folder};
use anyhow::{Context as _, Result};
use std::fs;
use std::path::Path;
use switchyard_navigation::SiteSection;
use switchyard_view::text::Lang;

const SECTION: SiteSection = SiteSection::Homework;
const HUB_FILE: &str = "index.html";
const STYLE_SHEET_TAG: &str = "<link rel=\"stylesheet\" href=\"[[root]]teach/question.css\">\n";

/// Writes the section's pages and their search data into the site at `out`.
///
/// # Errors
/// Returns an error, naming the page, if a source cannot be read or lacks a title or a description,
/// or if a page cannot be written.
pub fn build(out: &Path) -> Result<()> {
    for (lang, folder) in LANGUAGES {
        let mut search_entries = forms::search_entries(lang);
        for file in source_files(folder)? {
            let path = format!("{}/{folder}/{file}", SECTION.folder());
            let source = read_static(&path)?;
            write_page(out, &file, &source, lang).context(path)?;
            for section in extract_search_sections(&file, &searchable_html(&source)) {
                search_entries.push(serde_json::to_value(section)?);
            }
        }

        let search_file = out.join(SECTION.folder()).join(folder).join("search.json");
        fs::write(search_file, serde_json::to_vec(&search_entries)?)?;
    }
    Ok(())
}

/// Returns the sorted names of the pages in a language's folder.
fn source_files(folder: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(static_folder().join(SECTION.folder()).join(folder))? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".html") {
            files.push(name);
        }
    }
    files.sort();
    Ok(files)
}

fn write_page(out: &Path, file: &str, source: &str, lang: Lang) -> Result<()> {
    let heading = between(source, "<h1>", "</h1>").context("the page has no <h1>")?;
    let description = description(source).context("the page has no <p class=\"about\">")?;

    let body = if file == HUB_FILE {
        source.replace("[[forms]]", &forms::cards_html(lang)?)
    } else {
        source.replace(&format!("<h1>{heading}</h1>"), &forms::switcher_html(heading, file, lang))
    };
    Page {
        section: Some(SECTION),
        file,
        lang,
        title: &format!("{heading} · Switchyard"),
        description,
        head: STYLE_SHEET_TAG,
        body: &body.replace("[[folder]]", language_folder(lang)),
    }
    .write(out)
}

/// Returns the title, the description and the help of a page, without the labels of its form.
fn searchable_html(source: &str) -> String {
    let heading = between(source, "<h1>", "</h1>").unwrap_or_default();
    let description = description(source).unwrap_or_default();
    let help = source.split_once("<div class=\"help\">").map_or("", |(_, help)| help);
    let help = help.replace(&format!("<p class=\"about\">{description}</p>"), "");
    format!("<main><h1>{heading}</h1><p>{description}</p>{help}</main>")
}

fn description(source: &str) -> Option<&str> {
    between(source, "<p class=\"about\">", "</p>")
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(start)?;
    let (inner, _) = rest.split_once(end)?;
    Some(inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_languages_have_the_same_pages() {
        assert_eq!(source_files("en").unwrap(), source_files("zh").unwrap());
    }

    #[test]
    fn both_languages_have_the_words_and_parts_that_the_scripts_look_for() {
        let names = |folder: &str, file: &str| {
            let source = read_static(&format!("homework/{folder}/{file}")).unwrap();
            let attributes = source.split(" data-").skip(1);
            attributes.map(|rest| rest.split('"').take(2).collect()).collect::<Vec<String>>()
        };
        for file in source_files("en").unwrap() {
            assert_eq!(names("en", &file), names("zh", &file), "{file}");
        }
    }

    #[test]
    fn the_search_reads_the_help_but_not_the_form() {
        let source = "<h1>Logs</h1><h2>A card</h2><button>Check</button>\
            <div class=\"help\"><p class=\"about\">Who wins?</p><h2 id=\"rules\">Rules</h2><p>Votes</p></div>";
        let sections = extract_search_sections("logs.html", &searchable_html(source));
        let found: Vec<_> = sections.iter().map(|part| [&part.href, &part.text]).collect();
        assert_eq!(found, [["logs.html", "Logs Who wins?"], ["logs.html#rules", "Votes"]]);
    }
}
