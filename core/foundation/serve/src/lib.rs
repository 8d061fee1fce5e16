//! The web server of `switchyard serve`, `cargo xtask serve` and the end-to-end tests.
//!
//! The server listens on 127.0.0.1 only, and answers `GET` and `HEAD` through a handler that the
//! caller supplies. Requests for any other host name are refused, because a foreign page could
//! otherwise read the responses through DNS rebinding. There is no TLS and no login. This crate
//! must not depend on the simulator.

mod reply;
mod site;

pub use reply::Reply;
pub use site::{SITE_HEADERS, site_file, uncached_site_file};

use anyhow::{Result, anyhow, bail};
use percent_encoding::percent_decode_str;
use socket2::SockRef;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;
use std::thread;
use tiny_http::{Method, Request};

/// The number of requests handled concurrently; further requests wait. A browser opens 6
/// connections to a host.
const THREADS: usize = 24;
/// The accepted host names. Any port is accepted, since a tunnel may change it.
const HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];

/// A running server. It stops answering when it is dropped; open connections stay until their
/// clients close them.
pub struct Server {
    http: Arc<tiny_http::Server>,
    port: u16,
}

/// The target of an HTTP request.
pub struct RequestTarget<'a> {
    /// Path and query, as they were sent.
    pub url: &'a str,
    /// The decoded, relative path. Invariant: no component leads to a parent directory on any
    /// platform.
    pub path: &'a str,
    /// Whether the client accepts a response in gzip.
    pub accepts_gzip: bool,
}

impl Server {
    /// Answers the requests that come to `listener`, which is from [`listen`].
    ///
    /// # Errors
    /// Returns an error if the socket cannot be configured or a thread cannot be spawned.
    pub fn start(
        listener: TcpListener,
        handler: impl Fn(&RequestTarget) -> Reply + Send + Sync + 'static,
    ) -> Result<Self> {
        let port = listener.local_addr()?.port();
        // Connections inherit this. Without it a body waits up to 40 ms for the acknowledgement of
        // its headers.
        SockRef::from(&listener).set_tcp_nodelay(true)?;
        let http =
            tiny_http::Server::from_listener(listener, None).map_err(|error| anyhow!(error))?;
        let server = Self { http: Arc::new(http), port };
        let handler = Arc::new(handler);
        for _ in 0..THREADS {
            let http = Arc::clone(&server.http);
            let handler = Arc::clone(&handler);
            thread::Builder::new().spawn(move || {
                for request in http.incoming_requests() {
                    reply_to(&request, &*handler).send(request);
                }
            })?;
        }
        Ok(server)
    }

    /// Returns the server's port on 127.0.0.1.
    pub fn port(&self) -> u16 {
        self.port
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        for _ in 0..THREADS {
            self.http.unblock();
        }
    }
}

/// Binds a port on 127.0.0.1. Port 0 means any free one.
///
/// # Errors
/// Returns an error if the port is busy or forbidden.
pub fn listen(port: u16) -> Result<TcpListener> {
    match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
        Ok(listener) => Ok(listener),
        Err(error) if error.kind() == ErrorKind::AddrInUse => {
            bail!(
                "port {port} is busy: another program serves there. Stop it, or choose another with --port"
            )
        }
        Err(error) => bail!("port {port} cannot be used: {error}. Choose another with --port"),
    }
}

/// Opens `address` in the user's browser, or prints a message if there is no browser.
pub fn open_browser(address: &str) {
    if open::that_detached(address).is_err() {
        eprintln!("There is no browser to open here: visit the address yourself.");
    }
}

fn reply_to(request: &Request, handler: &impl Fn(&RequestTarget) -> Reply) -> Reply {
    let host = request.headers().iter().find(|header| header.field.equiv("Host"));
    if !host.is_some_and(|host| is_this_machine(host.value.as_str())) {
        return Reply::refusal(403, "this server answers only as 127.0.0.1 or localhost");
    }
    if !matches!(request.method(), Method::Get | Method::Head) {
        return Reply::refusal(405, "only GET and HEAD").with_header("Allow: GET, HEAD");
    }
    let url = request.url();
    let Some(path) = path_of(url) else { return Reply::not_found() };
    let accepts_gzip = request.headers().iter().any(|header| {
        header.field.equiv("Accept-Encoding")
            && header.value.as_str().split(',').any(|encoding| encoding.trim() == "gzip")
    });
    handler(&RequestTarget { url, path: &path, accepts_gzip })
}

fn is_this_machine(host: &str) -> bool {
    let name = host
        .rsplit_once(':')
        .filter(|(_, port)| port.parse::<u16>().is_ok())
        .map_or(host, |(name, _)| name);
    HOSTS.iter().any(|allowed| allowed.eq_ignore_ascii_case(name))
}

/// Returns the decoded, relative path in `url`, or `None` if it is malformed or could lead to a
/// parent directory, a Windows drive or an alternate data stream.
fn path_of(url: &str) -> Option<String> {
    let path = percent_decode_str(url.strip_prefix('/')?.split('?').next()?).decode_utf8().ok()?;
    let parts: Vec<_> = path.split('/').filter(|part| !part.is_empty() && *part != ".").collect();
    let is_safe = |part: &&str| *part != ".." && !part.contains(['\\', ':', '\0']);
    parts.iter().all(is_safe).then(|| parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_of_rejects_paths_outside_the_root() {
        let cases = [
            ("/", Some("")),
            ("//lessons/./a%20b.html?x=../1", Some("lessons/a b.html")),
            ("/../secret", None),
            ("/a/%2e%2e%2fsecret", None),
            ("/..%5csecret", None),
            ("/C:/secret", None),
            ("/a%00", None),
            ("/%ff", None),
            ("secret", None),
        ];
        for (url, expected) in cases {
            assert_eq!(path_of(url).as_deref(), expected, "{url}");
        }
    }

    #[test]
    fn host_check_matches_the_whole_name() {
        let local = ["127.0.0.1:8080", "LocalHost", "[::1]:9000", "[::1]"];
        let foreign = ["example.org", "localhost.example.org:8080", "127.0.0.1:80@example.org", ""];
        assert_eq!(local.map(is_this_machine), [true; 4]);
        assert_eq!(foreign.map(is_this_machine), [false; 4]);
    }
}
