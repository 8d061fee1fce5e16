//! What stands around the written pages: the header of all, and the whole frame of those that are no chapter of a book.
//!
//! The frame is `static/landing/frame.html`. As in the books, `[[root]]` is the way to the site's root.

use crate::{book, csp};
use anyhow::{Result, ensure};
use std::fs;
use std::path::Path;
use switchyard_picture::text::Lang;
use switchyard_places::{Place, header};

/// The words of the frame, by the names that stand there in double brackets.
const WORDS: [book::Translation; 2] = [
    ("skip", "Skip to the content", "跳到正文"),
    (
        "footer",
        "<p>Free software, under the MIT licence or Apache-2.0. Nothing is loaded from elsewhere, nothing is counted, and what you do stays in your browser.</p>",
        "<p>自由软件，采用 MIT 或 Apache-2.0 许可证。本站不加载任何外部资源，不做统计，你的操作只留在你的浏览器里。</p>",
    ),
];

/// The header of a written page, whose twin in the other language is at `other`.
pub fn header(place: Option<Place>, lang: Lang, other: &str) -> String {
    let tag = lang.other().tag();
    let name = lang.pick("中文", "English");
    let theme = lang.pick("Light or dark", "浅色或深色");
    format!(
        "<header class=\"top\">{}{}<div class=\"tools\"><a href=\"{other}\" hreflang=\"{tag}\" lang=\"{tag}\" data-lang=\"{tag}\">{name}</a>\
         <button type=\"button\" data-theme-button title=\"{theme}\" aria-label=\"{theme}\" hidden><svg viewBox=\"0 0 16 16\" aria-hidden=\"true\">\
         <path d=\"M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zm0 1.5v9a4.5 4.5 0 0 1 0-9z\"/></svg></button></div></header>",
        header::places("[[root]]", lang, place),
        header::search(lang),
    )
}

/// A page within the frame.
pub struct Page<'a> {
    /// Its place; none for the site's first page.
    pub place: Option<Place>,
    /// Its language.
    pub lang: Lang,
    /// For the browser's tab.
    pub title: &'a str,
    /// For search engines.
    pub description: &'a str,
    /// Its HTML.
    pub body: &'a str,
}

impl Page<'_> {
    /// Writes it into the site at `out`, with its style sheet and its scripts.
    ///
    /// # Errors
    /// A file that cannot be read or written, or a name in double brackets that is not known.
    pub fn write(&self, out: &Path) -> Result<()> {
        let folder = |lang| match self.place {
            Some(place) => format!("{}/{}/", place.folder(), book::folder_of(lang)),
            None => lang.pick("", "zh/").to_owned(),
        };
        let lang = self.lang;
        let here = folder(self.lang);
        let root = if here.is_empty() { "./".to_owned() } else { "../".repeat(here.matches('/').count()) };
        let other = format!("{root}{}", folder(lang.other()));
        let mut page = book::link_assets(&book::read_static("landing/frame.html")?, &write_assets(&out.join("book"))?);
        let header = header(self.place, lang, &other);
        let parts = [
            ("header", header.as_str()),
            ("body", self.body),
            ("title", self.title),
            ("description", self.description),
            ("lang", lang.tag()),
            ("other-lang", lang.other().tag()),
            ("other", &other),
            ("root", &root),
        ];
        let words = WORDS.map(|(name, english, chinese)| (name, lang.pick(english, chinese)));
        for (name, text) in parts.into_iter().chain(words) {
            page = page.replace(&format!("[[{name}]]"), text);
        }
        let left = page.split("[[").nth(1).and_then(|part| part.split_once("]]"));
        ensure!(left.is_none(), "the page has an unknown name: {:?}", left.map(|(word, _)| word));
        fs::create_dir_all(out.join(&here))?;
        Ok(fs::write(out.join(here).join("index.html"), csp::add_style_hashes(&page)?)?)
    }
}

/// Writes the frame's style sheet and scripts, and tells their names.
fn write_assets(out: &Path) -> Result<Vec<(&'static str, String)>> {
    fs::create_dir_all(out)?;
    let files = [
        ("landing.css", book::style("landing/landing.css")? + &book::read_static("landing/gallery.css")?),
        (
            "landing.js",
            ["landing/landing.js", "landing/filter.js", "book/knob.js"]
                .map(book::read_static)
                .into_iter()
                .collect::<Result<_>>()?,
        ),
        ("early.js", book::read_static("book/early.js")?),
    ];
    book::write_all_hashed(out, &files)
}
