//! The server of `switchyard serve` in the 3 modes that development and the end-to-end tests need.

mod relay;

use std::{fs, path::Path};

use anyhow::Result;
use switchyard_serve::{Reply, RequestTarget, site_file, uncached_site_file};
pub use switchyard_serve::{SITE_HEADERS, listen};

use relay::Relay;

/// The file that records whether pages are still being built; [`crate::serve`] writes it.
pub const BUILD_STATUS_FILE: &str = "coming.json";
/// The page shown in place of one that is still being built.
const PLACEHOLDER_PAGE: &str = include_str!("server/coming.html");

/// A running server of a folder. It stops when it is dropped.
pub struct Server {
    /// A relay in front of a server that imitates a static host, so that tests can take it offline.
    relay: Option<Relay>,
    http: switchyard_serve::Server,
}

impl Server {
    /// Serves `folder` on 127.0.0.1 with browser caching disabled. Port 0 means any free one.
    ///
    /// # Errors
    /// Returns an error if the port is taken.
    pub fn start(folder: &Path, port: u16) -> Result<Self> {
        Self::with_handler(folder, port, file_or_placeholder)
    }

    /// Serves `folder` as a static host does, with the site's own service worker, which caches the
    /// site in the browser.
    ///
    /// # Errors
    /// Returns an error if the port is taken.
    pub fn static_host(folder: &Path, port: u16) -> Result<Self> {
        Self::with_handler(folder, 0, site_file)?.behind_relay(port)
    }

    /// Serves `folder` as Netlify and Cloudflare Pages do, which redirect to URLs without
    /// `index.html` and `.html`.
    ///
    /// # Errors
    /// Returns an error if the port is taken.
    pub fn with_clean_urls(folder: &Path, port: u16) -> Result<Self> {
        Self::with_handler(folder, 0, file_by_clean_url)?.behind_relay(port)
    }

    /// Returns the URL of the site.
    pub fn address(&self) -> String {
        format!(
            "http://127.0.0.1:{}/",
            self.relay.as_ref().map_or(self.http.port(), |relay| relay.port)
        )
    }

    fn with_handler(
        folder: &Path,
        port: u16,
        handler: fn(&Path, &RequestTarget) -> Reply,
    ) -> Result<Self> {
        let folder = folder.to_owned();
        let http =
            switchyard_serve::Server::start(listen(port)?, move |target| handler(&folder, target))?;
        Ok(Self { relay: None, http })
    }

    fn behind_relay(self, port: u16) -> Result<Self> {
        Ok(Self { relay: Some(Relay::start(port, self.http.port())?), ..self })
    }
}

fn file_or_placeholder(folder: &Path, target: &RequestTarget) -> Reply {
    let reply = uncached_site_file(folder, target);
    let is_page = Path::new(target.path).extension().is_none_or(|extension| extension == "html");
    let has_more_pages = || {
        fs::read_to_string(folder.join(BUILD_STATUS_FILE))
            .is_ok_and(|status| status.contains("\"more\":true"))
    };
    if reply.is_not_found() && is_page && has_more_pages() {
        Reply::text("coming.html", PLACEHOLDER_PAGE).with_status(503)
    } else {
        reply
    }
}

fn file_by_clean_url(folder: &Path, target: &RequestTarget) -> Reply {
    let page = format!("{}.html", target.path);
    match clean_url(target.url) {
        Some(short) => Reply::redirect(&short).with_status(308),
        None if folder.join(&page).is_file() => {
            site_file(folder, &RequestTarget { path: &page, ..*target })
        }
        None => site_file(folder, target),
    }
}

/// Returns `url` without `index.html` or `.html`, or `None` if its path ends in neither.
fn clean_url(url: &str) -> Option<String> {
    let (path, rest) = url.split_at(url.find('?').unwrap_or(url.len()));
    let short = path.strip_suffix("index.html").or_else(|| path.strip_suffix(".html"))?;
    Some(format!("{short}{rest}"))
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read as _, Write as _},
        net::TcpStream,
        time::Duration,
    };

    use super::*;

    #[test]
    fn a_host_that_is_dropped_closes_the_connections_that_a_browser_keeps() -> Result<()> {
        let server = Server::static_host(Path::new(env!("CARGO_MANIFEST_DIR")), 0)?;
        let mut stream = TcpStream::connect(
            server.address().trim_start_matches("http://").trim_end_matches('/'),
        )?;
        stream.set_read_timeout(Some(Duration::from_secs(20)))?;
        stream.write_all(b"HEAD /Cargo.toml HTTP/1.1\r\nHost: localhost\r\n\r\n")?;
        let mut status = [0; 12];
        stream.read_exact(&mut status)?;
        assert_eq!(&status, b"HTTP/1.1 200");
        drop(server);
        stream.read_to_end(&mut Vec::new())?;
        Ok(())
    }

    #[test]
    fn clean_url_strips_html_suffixes() {
        assert_eq!(clean_url("/play/index.html?x=1").as_deref(), Some("/play/?x=1"));
        assert_eq!(clean_url("/learn/en/queues.html").as_deref(), Some("/learn/en/queues"));
        assert_eq!(clean_url("/play/"), None);
    }
}
