//! The files of a folder as a static host sends them: no listings, no fallback pages, no injected scripts.

use crate::{Reply, Target};
use std::path::Path;

/// The headers of every file of the site. The first lets other pages load modules. The content security policy is within each
/// page, and nothing forbids frames, since figures run in them.
pub const SITE_HEADERS: [&str; 4] = [
    "Access-Control-Allow-Origin: *",
    "X-Content-Type-Options: nosniff",
    "Referrer-Policy: strict-origin-when-cross-origin",
    "Permissions-Policy: camera=(), microphone=(), geolocation=()",
];

/// A service worker that keeps nothing, and deletes what the site's own has kept for this port.
const FORGETTING: &str = "addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil(Promise.all([
  registration.unregister(),
  caches.keys().then((names) => Promise.all(names.filter((name) => name.startsWith('switchyard ')).map((name) => caches.delete(name)))),
])));
";

/// The file below `folder` that is asked for, or a folder's `index.html`. A file with a twin that ends in `.gz` is sent as that.
/// A link that leads out of the folder is not followed.
pub fn site_file(folder: &Path, target: &Target) -> Reply {
    let mut file = folder.join(target.path);
    let is_folder = file.is_dir();
    if is_folder {
        file.push("index.html");
    }
    let (path, query) = target.url.split_at(target.url.find('?').unwrap_or(target.url.len()));
    let packed = || Some(bytes_within(folder, &file.with_added_extension("gz"))?.with("Content-Encoding: gzip"));
    let reply = match bytes_within(folder, &file) {
        None => Reply::missing(),
        // The page's relative links need the slash. With 2 at its start the address would name a host.
        Some(_) if is_folder && !path.ends_with('/') => {
            Reply::redirect(&format!("/{}/{query}", path.trim_start_matches('/')))
        }
        Some(plain) => packed().unwrap_or(plain).typed(&file),
    };
    SITE_HEADERS.into_iter().fold(reply, Reply::with)
}

/// The same without the site's service worker, so that the reader of a new version never sees the one before.
pub fn uncached_site_file(folder: &Path, target: &Target) -> Reply {
    if Path::new(target.path).ends_with("sw.js") { Reply::text("sw.js", FORGETTING) } else { site_file(folder, target) }
}

fn bytes_within(folder: &Path, file: &Path) -> Option<Reply> {
    let folder = folder.canonicalize().ok()?;
    let file = file.canonicalize().ok()?;
    Reply::bytes(file.starts_with(folder).then_some(&file)?)
}
