//! A page that hands a recording to the laboratory, and other files to the playground, as if they were dropped there. Each of
//! those passes on what belongs to the other. The page may stand in any folder of the site.

use std::path::PathBuf;
use switchyard_serve::Reply;

pub const PAGE: &str = "open.html";
/// At the site's root, since it imports the site's `handover.js`.
pub const SCRIPT: (&str, &str) = ("open.js", include_str!("open.js"));
const HTML: &str =
    "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"color-scheme\" content=\"light dark\">
<title>Switchyard</title><link rel=\"icon\" href=\"/logo.svg\"><script type=\"module\" src=\"/open.js\"></script><body>";

/// The answer for a path from the page's folder. Files that are not there are left out.
pub fn reply(files: &[PathBuf], path: &str) -> Option<Reply> {
    let mut files = files.iter().filter(|file| file.is_file());
    match path {
        PAGE => Some(Reply::text(path, HTML)),
        "open.json" => {
            let names = files.filter_map(|file| file.file_name()).map(|name| name.to_string_lossy());
            Some(Reply::text(path, &names.collect::<serde_json::Value>().to_string()))
        }
        _ => Reply::bytes(files.nth(path.strip_prefix("open/")?.parse().ok()?)?),
    }
}
