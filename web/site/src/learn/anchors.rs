//! Old anchors of lessons. Courses link to sections, so a heading that is renamed leaves its anchor
//! in `learn/anchors.txt`.

/// Path of the list of old anchors, relative to the `static` folder.
pub const OLD_ANCHORS_PATH: &str = "learn/anchors.txt";

/// Returns `page` with each old anchor inserted before the heading that replaced it. `path` has the
/// form `en/log.html`.
pub fn add_old_anchors(list: &str, path: &str, mut page: String) -> String {
    for line in list.lines() {
        let mut words = line.split(' ');
        let Some(anchor) =
            words.next().filter(|listed_path| *listed_path == path).and_then(|_| words.next())
        else {
            continue;
        };
        // The heading may be missing in a preview, where a lesson replaces the index. A test
        // catches anchors that are really lost.
        let Some(id) = page.find(&format!(" id=\"{anchor}\"")) else { continue };
        let old: String = words.map(|old| format!("<span id=\"{old}\"></span>")).collect();
        page.insert_str(page[..id].rfind('<').unwrap_or_default(), &old);
    }
    page
}
