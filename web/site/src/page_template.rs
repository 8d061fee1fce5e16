//! The shared page chrome: the header of all generated pages, and the template of pages that are
//! not chapters of the site's mdBook books.
//!
//! The template is `static/landing/frame.html`. As in the books, `[[root]]` expands to the relative
//! path of the site root.

use crate::{book, csp};
use anyhow::{Result, ensure};
use std::fs;
use std::path::Path;
use switchyard_navigation::{SiteSection, header};
use switchyard_view::text::Lang;

/// The translations of the template's `[[name]]` placeholders.
const TRANSLATIONS: [book::Translation; 2] = [
    ("skip", "Skip to the content", "跳到正文"),
    (
        "licence",
        "MIT or Apache-2.0. What you do here stays in your browser.",
        "MIT 或 Apache-2.0 许可证。你的操作只留在你的浏览器里。",
    ),
];
/// The sections that the footer links to.
const FOOTER_SECTIONS: [SiteSection; 4] =
    [SiteSection::Laboratory, SiteSection::Reference, SiteSection::Manual, SiteSection::Guide];

/// Returns the header of a page whose translation is at `translation_url`.
pub fn header(section: Option<SiteSection>, lang: Lang, translation_url: &str) -> String {
    let tag = lang.other().tag();
    let name = lang.pick("中文", "English");
    let theme = lang.pick("Light or dark", "浅色或深色");
    format!(
        "<header class=\"top\">{}{}<div class=\"tools\"><a href=\"{translation_url}\" hreflang=\"{tag}\" lang=\"{tag}\" data-lang=\"{tag}\">{name}</a>\
         <details class=\"site-menu\">{}<div>{}<button type=\"button\" data-theme-button hidden>{theme}</button></div></details></div></header>",
        header::navigation("[[root]]", lang, section),
        header::search_button(lang),
        header::menu_summary(lang),
        header::site_map("[[root]]", lang),
    )
}

/// The contents of a page that uses the template.
pub struct Page<'a> {
    /// The site section, or `None` for the landing page.
    pub section: Option<SiteSection>,
    /// The name of the page's file in its language's folder.
    pub file: &'a str,
    /// The page's language.
    pub lang: Lang,
    /// The title shown in the browser's tab.
    pub title: &'a str,
    /// The meta description for search engines.
    pub description: &'a str,
    /// The tags that the page adds to the template's `<head>`.
    pub head: &'a str,
    /// The HTML of the page's body.
    pub body: &'a str,
}

impl Page<'_> {
    /// Writes the page, its style sheet and its scripts into the site at `out`.
    ///
    /// # Errors
    /// Returns an error if a file cannot be read or written, or the page has an unknown `[[name]]`
    /// placeholder.
    pub fn write(&self, out: &Path) -> Result<()> {
        let folder = |lang| match self.section {
            Some(section) => format!("{}/{}/", section.folder(), book::language_folder(lang)),
            None => lang.pick("", "zh/").to_owned(),
        };
        let lang = self.lang;
        let page_folder = folder(self.lang);
        let root = if page_folder.is_empty() {
            "./".to_owned()
        } else {
            "../".repeat(page_folder.matches('/').count())
        };
        let file_in_url = if self.file == "index.html" { "" } else { self.file };
        let translation_url = format!("{root}{}{file_in_url}", folder(lang.other()));

        let mut page = book::link_assets(
            &book::read_static("landing/frame.html")?,
            &write_assets(&out.join("book"))?,
        );
        let header = header(self.section, lang, &translation_url);
        let footer_links = FOOTER_SECTIONS
            .map(|section| {
                format!(
                    "<a href=\"{root}{}\">{}</a>",
                    section.relative_url(lang),
                    section.name(lang)
                )
            })
            .concat();
        let parts = [
            ("header", header.as_str()),
            ("footer-links", &footer_links),
            ("head", self.head),
            ("body", self.body),
            ("title", self.title),
            ("description", self.description),
            ("lang", lang.tag()),
            ("other-lang", lang.other().tag()),
            ("other", &translation_url),
            ("root", &root),
        ];

        let translations =
            TRANSLATIONS.map(|(name, english, chinese)| (name, lang.pick(english, chinese)));
        for (name, text) in parts.into_iter().chain(translations) {
            page = page.replace(&format!("[[{name}]]"), text);
        }
        let unresolved = page.split("[[").nth(1).and_then(|part| part.split_once("]]"));
        ensure!(
            unresolved.is_none(),
            "the page has an unknown name: {:?}",
            unresolved.map(|(name, _)| name)
        );

        fs::create_dir_all(out.join(&page_folder))?;
        Ok(fs::write(out.join(page_folder).join(self.file), csp::add_style_hashes(&page)?)?)
    }
}

/// Writes the template's style sheet and scripts. Returns their original and hashed names.
fn write_assets(out: &Path) -> Result<Vec<(&'static str, String)>> {
    fs::create_dir_all(out)?;
    let concat =
        |files: &[&str]| files.iter().copied().map(book::read_static).collect::<Result<String>>();
    let styles = concat(&[
        "styles/rows.css",
        "styles/headline.css",
        "styles/overview.css",
        "landing/landing.css",
        "landing/subjects.css",
        "landing/hero.css",
        "landing/gallery.css",
    ])?;
    let files = [
        ("landing.css", book::page_css("styles/cards.css")? + &styles),
        ("landing.js", concat(&["landing/landing.js", "landing/hero.js", "landing/filter.js"])?),
        ("early.js", book::read_static("book/early.js")?),
    ];
    book::write_all_hashed(out, &files)
}
