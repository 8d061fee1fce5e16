//! Old anchors of lessons. Courses link to sections, so a heading that is renamed, or that moves to
//! another lesson, leaves its anchor in `learn/anchors.txt`.

use super::labels::UiText;
use switchyard_view::text::Lang;

/// Path of the list of old anchors, relative to the `static` folder.
pub const OLD_ANCHORS_PATH: &str = "learn/anchors.txt";

/// Returns `page` with its old anchors. `path` has the form `en/log.html`.
///
/// The anchor of a renamed section stands before its heading. That of a moved section stands before
/// the title, with a link that the style sheet shows and the page's script follows when an address
/// names the anchor.
pub fn add_old_anchors(list: &str, path: &str, mut page: String, lang: Lang) -> String {
    for line in list.lines() {
        let mut words = line.split(' ');
        let Some(target) =
            words.next().filter(|listed_path| *listed_path == path).and_then(|_| words.next())
        else {
            continue;
        };
        let old: String = words.map(|old| format!("<span id=\"{old}\"></span>")).collect();
        let (position, markup) = if target.contains(".html") {
            let link = format!("<a href=\"{target}\">{}</a>", UiText::Moved.translate(lang));
            (page.find("<h1"), format!("<p class=\"moved\">{old}{link}</p>"))
        } else {
            (page.find(&format!(" id=\"{target}\"")).and_then(|id| page[..id].rfind('<')), old)
        };
        // The heading may be missing in a preview, where a lesson replaces the index. A test
        // catches anchors that are really lost.
        if let Some(position) = position {
            page.insert_str(position, &markup);
        }
    }
    page
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_old_anchor_stands_at_its_heading_or_at_a_link_to_another_lesson() {
        let list = "en/a.html new renamed\nen/a.html b.html#there gone\nzh/a.html new other";
        let page = add_old_anchors(list, "en/a.html", "<h1><h2 id=\"new\">".to_owned(), Lang::En);
        let (before_title, rest) = page.split_once("<h1>").unwrap();
        assert!(before_title.contains("id=\"gone\"></span><a href=\"b.html#there\">"), "{page}");
        assert_eq!(rest, "<span id=\"renamed\"></span><h2 id=\"new\">");
    }
}
