//! The table of contents of a book.

use crate::learn::element::escaped;
use mdbook_driver::book::{BookItem, Chapter};

/// The link to everything on one page.
pub const PRINT: &str = "<a class=\"print\" href=\"print.html\">[[print]]</a>";

/// The chapters as a list of links, those below another only where it or one of them is `file`: a page carries the names
/// of its own family, not of all.
pub fn list(items: &[BookItem], file: &str) -> String {
    let line = |chapter: &Chapter| {
        let here = address(chapter);
        let current = if here == file { " aria-current=\"page\"" } else { "" };
        let open = contains_file(chapter, file) && !chapter.sub_items.is_empty();
        let below = if open { list(&chapter.sub_items, file) } else { String::new() };
        format!("<li><a href=\"{here}\"{current}>{}</a>{below}</li>", escaped(&chapter.name))
    };
    let item = |item: &BookItem| match item {
        BookItem::Chapter(chapter) => line(chapter),
        BookItem::PartTitle(title) => format!("<li class=\"part\">{}</li>", escaped(title)),
        _ => String::new(),
    };
    format!("<ol>{}</ol>", items.iter().map(item).collect::<String>())
}

fn contains_file(chapter: &Chapter, file: &str) -> bool {
    address(chapter) == file || chapters(&chapter.sub_items).any(|below| contains_file(below, file))
}

/// The chapters among the items.
pub fn chapters(items: &[BookItem]) -> impl Iterator<Item = &Chapter> {
    items.iter().filter_map(|item| match item {
        BookItem::Chapter(chapter) => Some(chapter),
        _ => None,
    })
}

/// The file of a chapter's page.
pub fn address(chapter: &Chapter) -> String {
    format!("{}.html", super::stem(chapter))
}
