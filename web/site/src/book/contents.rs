//! The table of contents of a book.

use crate::learn::element::escaped;
use mdbook_driver::book::{BookItem, Chapter};

/// The link to the single-page print version.
pub const PRINT_LINK: &str = "<a class=\"print\" href=\"print.html\">[[print]]</a>";

/// Returns the chapters as an HTML list of links. Only the branch that contains the current page,
/// `file`, lists its subchapters.
/*>>toc_html*/ pub fn list(items: &[BookItem], file: &str) -> String {
    let chapter_item = |chapter: &Chapter| {
        let href = address(chapter);
        let current = if href == file { " aria-current=\"page\"" } else { "" };
        let is_expanded = contains_file(chapter, file) && !chapter.sub_items.is_empty();
        let children = if is_expanded { list(&chapter.sub_items, file) } else { String::new() };
        format!("<li><a href=\"{href}\"{current}>{}</a>{children}</li>", escaped(&chapter.name))
    };
    let item = |item: &BookItem| match item {
        BookItem::Chapter(chapter) => chapter_item(chapter),
        BookItem::PartTitle(title) => format!("<li class=\"part\">{}</li>", escaped(title)),
        _ => String::new(),
    };
    format!("<ol>{}</ol>", items.iter().map(item).collect::<String>())
}

fn contains_file(chapter: &Chapter, file: &str) -> bool {
    address(chapter) == file || chapters(&chapter.sub_items).any(|child| contains_file(child, file))
}

/// Returns the chapters among `items`.
pub fn chapters(items: &[BookItem]) -> impl Iterator<Item = &Chapter> {
    items.iter().filter_map(|item| match item {
        BookItem::Chapter(chapter) => Some(chapter),
        _ => None,
    })
}

/// Returns the file name of a chapter's page.
/*>>page_file_name*/ pub fn address(chapter: &Chapter) -> String {
    format!("{}.html", super::stem(chapter))
}
