//! Rewrites Markdown links for the site. In the sources they point to repository files, so that
//! they work in a clone.
//!
//! A chapter's URL is derived from its file. For any other page, the link's title gives the path
//! from the site root: `[playground](../../site.md "play/")`.

use super::{BOOKS, Book};
use mdbook_markdown::pulldown_cmark::{Event, LinkType, Tag};
use mdbook_markdown::{MarkdownOptions, new_cmark_parser};

/// Returns the `markdown` of a chapter with its links and images rewritten for the site. mdBook
/// then turns `.md` into `.html`.
pub fn rewrite_for_site(book: &Book, markdown: &str) -> String {
    let mut out = String::new();
    let mut copied = 0;
    for (event, range) in new_cmark_parser(markdown, &MarkdownOptions::default()).into_offset_iter()
    {
        let (target, title) =
            match event {
                Event::Start(Tag::Link {
                    link_type: LinkType::Inline, dest_url, title, ..
                }) => (dest_url, title),
                // An image's title is only its tooltip. An image in a rewritten link is already copied.
                Event::Start(Tag::Image {
                    link_type: LinkType::Inline, dest_url, title, ..
                }) if title.is_empty() && range.start >= copied => (dest_url, title),
                _ => continue,
            };

        if let Some(address) = site_path(book, &target, &title)
            && let Some(text_end) = markdown[..range.end].rfind("](")
        {
            out +=
                &format!("{}]({})", &markdown[copied..text_end], relative_to_book(book, &address));
            copied = range.end;
        }
    }
    out + &markdown[copied..]
}

/// Returns a link's target relative to the site root, or `None` if it needs no rewriting.
fn site_path(book: &Book, target: &str, title: &str) -> Option<String> {
    if target.contains(':') {
        return None;
    }
    if !title.is_empty() {
        return Some(title.to_owned());
    }
    if let Some(chapter) = target.strip_prefix("../en/") {
        return Some(format!("{}/en/{chapter}", book.section.folder()));
    }
    let (folder, rest) = target.strip_prefix("../../")?.split_once('/')?;
    let other = BOOKS.iter().find(|other| other.source_folder == folder)?;
    Some(format!("{}/{rest}", other.section.folder()))
}

/// Makes `address` relative to the pages of `book`. Links within the book keep the reader's
/// language, since even an English-only chapter has a page in both.
fn relative_to_book(book: &Book, address: &str) -> String {
    let path_in_book = address.strip_prefix(book.section.folder());
    let page =
        path_in_book.and_then(|rest| rest.strip_prefix("/en/").or(rest.strip_prefix("/zh/")));
    page.map_or_else(|| book.root_path() + address, str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{guide, manual};

    #[test]
    fn a_link_to_a_file_becomes_the_address_of_its_page() {
        for (book, source, expected) in [
            (
                manual::BOOK,
                "[a](../../guide/en/hall.md#keys)",
                "[a](../../embed/guide/en/hall.md#keys)",
            ),
            (guide::BOOK, "[a](../../manual/zh/scripts.md)", "[a](../../../manual/zh/scripts.md)"),
            (guide::BOOK, "![a](../../manual/a.webp)", "![a](../../../manual/a.webp)"),
            (manual::BOOK, "[a](../en/limits.md#scenarios)", "[a](limits.md#scenarios)"),
            (guide::BOOK, "[`a`](../../site.md \"play/#jobs\").", "[`a`](../../../play/#jobs)."),
            (
                manual::BOOK,
                "[a](../fields.md#data \"manual/en/fields-data.html\")",
                "[a](fields-data.html)",
            ),
        ] {
            assert_eq!(rewrite_for_site(&book, source), expected);
        }
    }

    #[test]
    fn code_and_other_links_stay() {
        let text = "`[a](../en/a.md)` [b](b.md) [c](https://example.org \"C\")\n\n```\n[a](../en/a.md)\n```\n";
        assert_eq!(rewrite_for_site(&manual::BOOK, text), text);
    }
}
