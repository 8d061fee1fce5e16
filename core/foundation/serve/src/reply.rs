//! HTTP responses: a status, headers, and a text or a file. Files are streamed, so their size costs
//! no memory, unless they are compressed on the way.

use flate2::{Compression, read::GzEncoder};
use std::fs::File;
use std::io::Read;
use std::path::Path;
use tiny_http::{Header, Request, Response, ResponseBox};

/// An HTTP response. Pages of other origins cannot read it unless a header allows them to.
pub struct Reply(ResponseBox);

impl Reply {
    /// Creates a text response, with the media type for the file name `name`.
    pub fn text(name: &str, text: &str) -> Self {
        Self(Response::from_data(text).boxed()).with_media_type_of(name)
    }

    /// Streams a file as `application/octet-stream`, which browsers neither run nor display.
    /// Returns `None` if `path` is not a readable file.
    pub fn from_file(path: &Path) -> Option<Self> {
        // Opening a pipe would wait for its writer.
        let file = path.is_file().then(|| File::open(path).ok())??;
        Some(Self(Response::from_file(file).boxed()).with_media_type_of(""))
    }

    /// Compresses a file with gzip. Returns `None` if `path` is not a readable file.
    pub(crate) fn gzipped(path: &Path) -> Option<Self> {
        let mut packed = Vec::new();
        GzEncoder::new(File::open(path).ok()?, Compression::default())
            .read_to_end(&mut packed)
            .ok()?;
        Some(Self(Response::from_data(packed).boxed()).with_header("Content-Encoding: gzip"))
    }

    /// Creates a 404 response.
    pub fn not_found() -> Self {
        Self::refusal(404, "there is no such file")
    }

    /// Creates a temporary redirect to `address`.
    pub fn redirect(address: &str) -> Self {
        Self::text("", "").with_status(307).with_header(&format!("Location: {address}"))
    }

    /// Sets the status code.
    pub fn with_status(self, status: u16) -> Self {
        Self(self.0.with_status_code(status))
    }

    /// Adds a header, such as `Allow: GET`. Returns a 400 response instead if `line` is not a valid
    /// header.
    pub fn with_header(self, line: &str) -> Self {
        match line.parse::<Header>() {
            Ok(header) => Self(self.0.with_header(header)),
            Err(()) => Self::refusal(400, "the request has a character that no header may have"),
        }
    }

    /// Sets the media type from the extension of the file name `name`.
    pub fn with_media_type_of(self, name: impl AsRef<Path>) -> Self {
        self.with_header(&format!("Content-Type: {}", media_type(name.as_ref())))
    }

    /// Returns whether the status is 404.
    pub fn is_not_found(&self) -> bool {
        self.0.status_code() == 404
    }

    pub(crate) fn refusal(status: u16, reason: &str) -> Self {
        Self::text("reason.txt", &format!("{reason}\n")).with_status(status)
    }

    pub(crate) fn send(self, request: Request) {
        // Chunked encoding would omit `Content-Length`, which a browser needs to show progress.
        let response =
            self.with_header("Cache-Control: no-cache").0.with_chunked_threshold(usize::MAX);
        // A client that disconnects during the response is not an error.
        let _ = request.respond(response);
    }
}

fn media_type(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()).unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "json" | "map" => "application/json",
        "webmanifest" => "application/manifest+json",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" | "md" | "yaml" | "csv" | "swf" | "ts" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}
