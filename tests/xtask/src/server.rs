//! A web server for a folder of static files, on this machine only: readers get the built site from it, and so do the
//! end-to-end tests. It does what a static host does and no more: no fallback pages, no injected scripts; other pages may
//! load its files, as those of GitHub Pages. But what a browser
//! keeps of the site for times without a network is kept only of a server that was asked for it. A file that has a twin
//! ending in `.gz` is sent as that.

use std::{
    fs,
    io::{BufRead, BufReader, ErrorKind, Read, Write},
    net::{Ipv4Addr, TcpListener, TcpStream},
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread,
    time::Duration,
};

use anyhow::{Result, bail};

/// Connections at the same time. A browser opens six to a host, and some of them only to have them.
const THREADS: usize = 24;
/// How long a connection may take to say what it wants, and to take it.
const PATIENCE: Duration = Duration::from_secs(5);
/// The longest head of a request, in bytes.
const HEAD: u64 = 64_000;

/// What a server for development says in the place of the site's service worker: nothing is kept for later, and what
/// another server on this port had kept is forgotten. So a reader of a new build never sees the one before.
const FORGETTING: &str = "addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil(Promise.all([
  registration.unregister(),
  caches.keys().then((names) => Promise.all(names.filter((name) => name.startsWith('switchyard ')).map((name) => caches.delete(name)))),
])));
";

/// The headers of every file. The first lets other pages load modules. The content security policy is within each page, and
/// nothing forbids frames, since figures run in them.
pub const SENT: [&str; 4] = [
    "Access-Control-Allow-Origin: *",
    "X-Content-Type-Options: nosniff",
    "Referrer-Policy: strict-origin-when-cross-origin",
    "Permissions-Policy: camera=(), microphone=(), geolocation=()",
];

/// The file that says what pages are still being made; [`crate::serve`] writes it.
pub const COMING: &str = "coming.json";
/// What is shown in the place of such a page until it is there.
const WAIT: &str = include_str!("server/coming.html");

/// What a server does beside serving files.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Manner {
    /// Has the site's own service worker.
    Hosting,
    /// The same, and leaves `index.html` and `.html` out of addresses: it redirects to the ones without, as Netlify and
    /// Cloudflare Pages do.
    Shortening,
    /// Lets browsers keep nothing.
    Forgetting,
}

/// A running server. It stops when it is dropped.
///
/// Each of its threads takes one connection, answers one request, and closes it: no connection waits behind an idle one.
pub struct Server {
    port: u16,
    over: Arc<AtomicBool>,
}

impl Server {
    /// Serves `folder` on 127.0.0.1, and lets browsers keep nothing of it. Port 0 means any free one.
    ///
    /// # Errors
    /// When the port is taken.
    pub fn start(folder: &Path, port: u16) -> Result<Self> {
        Self::with(folder, port, Manner::Forgetting)
    }

    /// The same as a static host does it: with the site's own service worker, which keeps the site in the browser.
    ///
    /// # Errors
    /// When the port is taken.
    pub fn hosting(folder: &Path, port: u16) -> Result<Self> {
        Self::with(folder, port, Manner::Hosting)
    }

    /// The same as those hosts do it that redirect from the names of pages to shorter ones.
    ///
    /// # Errors
    /// When the port is taken.
    pub fn shortening(folder: &Path, port: u16) -> Result<Self> {
        Self::with(folder, port, Manner::Shortening)
    }

    fn with(folder: &Path, port: u16, manner: Manner) -> Result<Self> {
        let listener = Arc::new(listen(port)?);
        let port = listener.local_addr()?.port();
        let over = Arc::new(AtomicBool::new(false));
        for _ in 0..THREADS {
            let (listener, over, folder) = (Arc::clone(&listener), Arc::clone(&over), folder.to_owned());
            thread::spawn(move || {
                while let Ok((stream, _)) = listener.accept() {
                    if over.load(Ordering::Relaxed) {
                        break;
                    }
                    // A reader who goes away in the middle of an answer is no fault of ours.
                    let _ = answer(stream, &folder, manner, &over);
                }
            });
        }
        Ok(Self { port, over })
    }

    /// The address of the site.
    pub fn address(&self) -> String {
        format!("http://127.0.0.1:{}/", self.port)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.over.store(true, Ordering::Relaxed);
        for _ in 0..THREADS {
            // Wakes a thread, which then ends.
            let _ = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port));
        }
    }
}

/// Takes a port on 127.0.0.1, or says that it is taken.
pub fn listen(port: u16) -> Result<TcpListener> {
    match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
        Err(error) if error.kind() == ErrorKind::AddrInUse => {
            bail!("port {port} is busy: another program serves there. Stop it, or choose another with --port")
        }
        bound => Ok(bound?),
    }
}

fn answer(mut stream: TcpStream, folder: &Path, manner: Manner, over: &AtomicBool) -> std::io::Result<()> {
    stream.set_read_timeout(Some(PATIENCE))?;
    stream.set_write_timeout(Some(PATIENCE))?;
    let mut request = String::new();
    let mut head = BufReader::new((&stream).take(HEAD));
    head.read_line(&mut request)?;
    // What else a browser says changes nothing here, but a connection with unread words ends in a reset.
    let mut line = String::new();
    while head.read_line(&mut line)? > 2 {
        line.clear();
    }
    // A connection that was opened ahead may say what it wants only after the server has ended.
    if over.load(Ordering::Relaxed) {
        return Ok(());
    }
    let mut words = request.split_ascii_whitespace();
    let (method, url) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    if !matches!(method, "GET" | "HEAD") {
        return respond(&mut stream, "405 Method Not Allowed", "text/plain", b"only GET and HEAD\n");
    }
    let path = path_of(url);
    if manner == Manner::Forgetting && path.as_ref().is_some_and(|path| path.ends_with("sw.js")) {
        return respond(&mut stream, "200 OK", "text/javascript", FORGETTING.as_bytes());
    }
    if manner == Manner::Shortening
        && let Some(short) = shortened(url)
    {
        return write!(
            stream,
            "HTTP/1.1 308 Permanent Redirect\r\nLocation: {short}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
        );
    }
    let path = path.map(|path| match path.with_extension("html") {
        page if manner == Manner::Shortening && path.extension().is_none() && folder.join(&page).is_file() => page,
        _ => path,
    });
    let Some((body, path)) = path.as_ref().and_then(|path| open(&folder.join(path))) else {
        let is_page = path.is_some_and(|path| path.extension().is_none_or(|ending| ending == "html"));
        let more = || fs::read_to_string(folder.join(COMING)).is_ok_and(|told| told.contains("\"more\":true"));
        if manner == Manner::Forgetting && is_page && more() {
            return respond(&mut stream, "503 Service Unavailable", "text/html; charset=utf-8", WAIT.as_bytes());
        }
        return respond(&mut stream, "404 Not Found", "text/plain", b"there is no such file\n");
    };
    match fs::read(path.with_added_extension("gz")) {
        Ok(packed) => respond(&mut stream, "200 OK\r\nContent-Encoding: gzip", media_type(&path), &packed),
        Err(_) => respond(&mut stream, "200 OK", media_type(&path), &body),
    }
}

fn respond(stream: &mut TcpStream, status: &str, media_type: &str, body: &[u8]) -> std::io::Result<()> {
    let (length, headers) = (body.len(), SENT.join("\r\n"));
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {media_type}\r\nContent-Length: {length}\r\nCache-Control: no-cache\r\n{headers}\r\nConnection: close\r\n\r\n"
    )?;
    stream.write_all(body)
}

/// The shorter address of a page, where there is one.
fn shortened(url: &str) -> Option<String> {
    let (path, rest) = url.split_at(url.find('?').unwrap_or(url.len()));
    let short = path.strip_suffix("index.html").or_else(|| path.strip_suffix(".html"))?;
    Some(format!("{short}{rest}"))
}

fn open(path: &Path) -> Option<(Vec<u8>, PathBuf)> {
    let path = if path.is_dir() { path.join("index.html") } else { path.to_owned() };
    Some((fs::read(&path).ok()?, path))
}

/// The path below the folder that a request names; nothing when it points outside.
fn path_of(url: &str) -> Option<PathBuf> {
    let path = url.split(['?', '#']).next()?;
    let mut decoded = Vec::new();
    let mut bytes = path.bytes();
    while let Some(byte) = bytes.next() {
        decoded.push(match byte {
            b'%' => u8::try_from(hex(bytes.next()?)? * 16 + hex(bytes.next()?)?).ok()?,
            byte => byte,
        });
    }
    let path = String::from_utf8(decoded).ok()?;
    let parts = path.split('/').filter(|part| !part.is_empty() && *part != ".");
    let outside = |part: &str| part == ".." || part.contains(['\\', ':', '\0']);
    parts.map(|part| (!outside(part)).then_some(part)).collect()
}

fn hex(digit: u8) -> Option<u32> {
    char::from(digit).to_digit(16)
}

fn media_type(path: &Path) -> &'static str {
    match path.extension().and_then(|ending| ending.to_str()).unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "json" | "map" => "application/json",
        "webmanifest" => "application/manifest+json",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" | "md" | "yaml" | "csv" | "swf" | "ts" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_names_a_file_below_the_folder_or_nothing() {
        let cases = [
            ("/", Some("")),
            ("/lessons/a%20b.html?x=1", Some("lessons/a b.html")),
            ("/../secret", None),
            ("/%2e%2e/secret", None),
            ("/%zz", None),
        ];
        for (url, expected) in cases {
            assert_eq!(path_of(url), expected.map(PathBuf::from), "{url}");
        }
    }

    #[test]
    fn some_hosts_have_shorter_addresses() {
        assert_eq!(shortened("/play/index.html?x=1").as_deref(), Some("/play/?x=1"));
        assert_eq!(shortened("/learn/en/queues.html").as_deref(), Some("/learn/en/queues"));
        assert_eq!(shortened("/play/"), None);
    }

    #[test]
    fn files_are_served_and_a_busy_port_is_named() -> Result<()> {
        let server = Server::start(Path::new(env!("CARGO_MANIFEST_DIR")), 0)?;
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, server.port))?;
        stream.write_all(b"GET /Cargo.toml HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer)?;
        assert!(answer.starts_with("HTTP/1.1 200 OK"), "{answer}");
        assert!(answer.contains("name = \"xtask\""), "{answer}");

        // Connections that say nothing do not block other requests.
        let idle: Vec<_> = (0..8).map(|_| TcpStream::connect((Ipv4Addr::LOCALHOST, server.port))).collect();
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, server.port))?;
        stream.set_read_timeout(Some(PATIENCE / 2))?;
        stream.write_all(b"GET /nothing HTTP/1.1\r\n\r\n")?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer)?;
        assert!(answer.starts_with("HTTP/1.1 404"), "{answer}");
        drop(idle);

        let second = Server::start(Path::new("."), server.port).err().map(|error| error.to_string());
        assert!(second.is_some_and(|error| error.contains(&format!("port {} is busy", server.port))));
        Ok(())
    }
}
