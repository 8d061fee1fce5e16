//! Serves a page that opens local files in the web site as if they had been dragged and dropped:
//! recordings in the laboratory page (the checkers), and other files in the playground page (the
//! simulator). Each of those two forwards files meant for the other. The page works from any folder
//! of the site.

use std::path::PathBuf;
use switchyard_serve::Reply;

pub const PAGE_NAME: &str = "open.html";
/// The name and source of the page's script. It is served at the site's root, because it imports
/// the site's `handover.js`.
pub const SCRIPT: (&str, &str) = ("open.js", include_str!("open.js"));
const HTML: &str =
    "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"color-scheme\" content=\"light dark\">
<title>Switchyard</title><link rel=\"icon\" href=\"/logo.svg\"><script type=\"module\" src=\"/open.js\"></script><body>";

/// Returns the response for `path`, which is relative to the page's folder. Entries of `files` that
/// do not exist are omitted.
pub fn reply(files: &[PathBuf], path: &str) -> Option<Reply> {
    let mut files = files.iter().filter(|file| file.is_file());
    match path {
        PAGE_NAME => Some(Reply::text(path, HTML)),
        "open.json" => {
            let names =
                files.filter_map(|file| file.file_name()).map(|name| name.to_string_lossy());
            Some(Reply::text(path, &names.collect::<serde_json::Value>().to_string()))
        }
        _ => Reply::from_file(files.nth(path.strip_prefix("open/")?.parse().ok()?)?),
    }
}
