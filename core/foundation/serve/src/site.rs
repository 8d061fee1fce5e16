//! Serves a folder like a static host: no listings, no fallback pages, no injected scripts.

use crate::{Reply, RequestTarget};
use std::path::Path;

/// The headers sent with every file of the site. The first lets other origins load modules. Each
/// page contains its own content security policy. Framing is allowed, since embedded figures run in
/// frames.
pub const SITE_HEADERS: [&str; 4] = [
    "Access-Control-Allow-Origin: *",
    "X-Content-Type-Options: nosniff",
    "Referrer-Policy: strict-origin-when-cross-origin",
    "Permissions-Policy: camera=(), microphone=(), geolocation=()",
];

/// The endings of the files that a page waits for. They are compressed on the way.
const COMPRESSED_ENDINGS: [&str; 5] = ["html", "css", "js", "json", "wasm"];
/// The size of the largest file that is compressed on the way, in bytes.
const COMPRESSED_BYTES_MAX: u64 = 1_000_000;

/// A service worker that caches nothing, and deletes what the site's real service worker has cached
/// for this port.
const CACHE_CLEARING_WORKER: &str = "addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil(Promise.all([
  registration.unregister(),
  caches.keys().then((names) => Promise.all(names.filter((name) => name.startsWith('switchyard ')).map((name) => caches.delete(name)))),
])));
";

/// Serves the requested file below `folder`, or a directory's `index.html`. If a `.gz` version of
/// the file exists, that is sent instead, and otherwise a small file is compressed for a client
/// that accepts it. Symbolic links that lead out of `folder` are not followed.
pub fn site_file(folder: &Path, target: &RequestTarget) -> Reply {
    let mut file = folder.join(target.path);
    let is_folder = file.is_dir();
    if is_folder {
        file.push("index.html");
    }
    let (path, query) = target.url.split_at(target.url.find('?').unwrap_or(target.url.len()));
    let gzipped = || {
        Some(
            file_reply_within(folder, &file.with_added_extension("gz"))?
                .with_header("Content-Encoding: gzip"),
        )
    };
    let reply = match file_reply_within(folder, &file) {
        None => Reply::not_found(),
        // The page's relative links need the trailing slash. With two leading slashes the address
        // would name a host.
        Some(_) if is_folder && !path.ends_with('/') => {
            Reply::redirect(&format!("/{}/{query}", path.trim_start_matches('/')))
        }
        Some(uncompressed) => {
            let compressed = gzipped().or_else(|| compress(&file, target));
            compressed.unwrap_or(uncompressed).with_media_type_of(&file)
        }
    };
    SITE_HEADERS.into_iter().fold(reply, Reply::with_header)
}

/// Serves a file like [`site_file`], but disables the site's service worker so that visitors never
/// see a stale version.
pub fn uncached_site_file(folder: &Path, target: &RequestTarget) -> Reply {
    if Path::new(target.path).ends_with("sw.js") {
        Reply::text("sw.js", CACHE_CLEARING_WORKER)
    } else {
        site_file(folder, target)
    }
}

/// Returns `file` in gzip, if it has a fitting type and size and the client accepts that.
fn compress(file: &Path, target: &RequestTarget) -> Option<Reply> {
    let has_fitting_type = COMPRESSED_ENDINGS.contains(&file.extension()?.to_str()?);
    if !target.accepts_gzip
        || !has_fitting_type
        || file.metadata().ok()?.len() > COMPRESSED_BYTES_MAX
    {
        return None;
    }
    Reply::gzipped(file)
}

fn file_reply_within(folder: &Path, file: &Path) -> Option<Reply> {
    let folder = folder.canonicalize().ok()?;
    let file = file.canonicalize().ok()?;
    Reply::from_file(file.starts_with(folder).then_some(&file)?)
}
