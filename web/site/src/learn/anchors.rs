//! Old anchors of lessons. Courses link to sections, so a heading that is renamed leaves its anchor in `learn/anchors.txt`.

/// The list, among the sources of the site.
pub const LIST: &str = "learn/anchors.txt";

/// The page with its old anchors, each before the heading that has taken its place. `path` is as `en/log.html`.
pub fn add_old_anchors(list: &str, path: &str, mut page: String) -> String {
    for line in list.lines() {
        let mut words = line.split(' ');
        let Some(anchor) = words.next().filter(|own| *own == path).and_then(|_| words.next()) else { continue };
        // A preview has a lesson in place of the index. A test finds an anchor that is lost.
        let Some(id) = page.find(&format!(" id=\"{anchor}\"")) else { continue };
        let old: String = words.map(|old| format!("<span id=\"{old}\"></span>")).collect();
        page.insert_str(page[..id].rfind('<').unwrap_or_default(), &old);
    }
    page
}
