//! Extracts the text of every section of a book (a set of lesson or documentation pages) for the
//! site search.
//!
//! `static/header/search.js` loads this data when the search opens and matches the query as it is
//! typed. There is no inverted index: a language's text is about 100 kB compressed, and substring
//! search needs no word segmentation, which mdBook lacks for Chinese (rust-lang/mdBook issues 1081
//! and 2393).

use serde::Serialize;

/// A section of a page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Section {
    /// The section's URL, relative to the book's language folder.
    pub href: String,
    /// The title of the page that contains the section.
    pub page: String,
    /// The section's heading. Empty for the text before the first `<h2>`.
    pub title: String,
    /// The section's plain text.
    pub text: String,
}

/// Splits a page into sections at its `<h2>` headings.
pub fn extract_search_sections(file: &str, html: &str) -> Vec<Section> {
    let main = html.split_once("<main").map_or(html, |(_, rest)| rest);
    let main = main.split_once("</main>").map_or(main, |(main, _)| main);
    let main = main.split_once('>').map_or(main, |(_, rest)| rest);

    let page = main
        .split_once("<h1")
        .and_then(|(_, rest)| rest.split_once("</h1>"))
        .map_or("", |(title, _)| title);
    let page = plain_text(&format!("<h1{page}"));

    let section = |(number, part): (usize, &str)| {
        if number == 0 {
            return Section {
                href: file.to_owned(),
                page: page.clone(),
                title: String::new(),
                text: plain_text(part),
            };
        }

        let (opening, rest) = part.split_once('>').unwrap_or_default();
        let id = opening
            .split_once("id=\"")
            .and_then(|(_, rest)| rest.split_once('"'))
            .map_or("", |(id, _)| id);
        let (title, text) = rest.split_once("</h2>").unwrap_or_default();
        Section {
            href: format!("{file}#{id}"),
            page: page.clone(),
            title: plain_text(title),
            text: plain_text(text),
        }
    };
    main.split("<h2").enumerate().map(section).collect()
}

/// Returns the text of `html`, omitting pictures, measured values and the answers to questions.
fn plain_text(html: &str) -> String {
    let mut out = String::new();
    let mut rest = html;
    while let Some((before, after)) = rest.split_once('<') {
        out.push_str(before);
        let hidden = ["svg", "details", "fieldset", "dl", "p class=\"open\""]
            .into_iter()
            .find(|name| after.strip_prefix(name).is_some_and(|rest| rest.starts_with([' ', '>'])));
        let end = hidden.map_or(">".to_owned(), |name| {
            format!("</{}>", name.split(' ').next().unwrap_or_default())
        });
        rest = after.split_once(end.as_str()).map_or("", |(_, rest)| rest);
        let inline = ["a", "em", "strong", "code", "svg", "span", "time"];
        let name: String =
            after.trim_start_matches('/').chars().take_while(char::is_ascii_alphanumeric).collect();
        if !inline.contains(&name.as_str()) {
            out.push(' ');
        }
    }
    out.push_str(rest);
    let text =
        out.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&#39;", "'");
    text.replace("&amp;", "&").split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sections_split_a_page_and_extract_its_text() {
        let html = "<p>menu</p><main id=\"m\"><h1 id=\"a\">Queues &amp; more</h1><p>Why <em>wait</em>?</p>\
            <figure><svg><text>no</text></svg><p class=\"open\"><a>no</a></p><dl><dt>no</dt></dl><figcaption>One.</figcaption></figure>\
            <h2 id=\"b\"><a href=\"#b\">排队</a></h2><p>先来先服务</p><details><p>secret</p></details></main><p>end</p>";
        let found = extract_search_sections("q.html", html);
        let actual: Vec<_> = found
            .iter()
            .map(|part| [part.href.as_str(), &part.page, &part.title, &part.text])
            .collect();
        assert_eq!(
            actual,
            [
                ["q.html", "Queues & more", "", "Queues & more Why wait? One."],
                ["q.html#b", "Queues & more", "排队", "先来先服务"],
            ]
        );
    }
}
