//! An answer: a status, headers, and a text or a file. Files are streamed, so their size costs no memory.

use std::fs::File;
use std::path::Path;
use tiny_http::{Header, Request, Response, ResponseBox};

/// An answer. Pages of other origins cannot read it unless a header allows them to.
pub struct Reply(ResponseBox);

impl Reply {
    /// A text, with the media type of a file of that name.
    pub fn text(name: &str, text: &str) -> Self {
        Self(Response::from_data(text).boxed()).typed(name)
    }

    /// The bytes of a file, with no type that a browser would run or show; nothing when it is no file that can be read.
    pub fn bytes(path: &Path) -> Option<Self> {
        // Opening a pipe would wait for its writer.
        let file = path.is_file().then(|| File::open(path).ok())??;
        Some(Self(Response::from_file(file).boxed()).typed(""))
    }

    /// The answer 404.
    pub fn missing() -> Self {
        Self::refusal(404, "there is no such file")
    }

    /// A redirection to another address.
    pub fn redirect(address: &str) -> Self {
        Self::text("", "").with_status(307).with(&format!("Location: {address}"))
    }

    /// The same answer with another status.
    pub fn with_status(self, status: u16) -> Self {
        Self(self.0.with_status_code(status))
    }

    /// The same answer with a header, such as `Allow: GET`. A line that is no header makes it the answer 400.
    pub fn with(self, line: &str) -> Self {
        match line.parse::<Header>() {
            Ok(header) => Self(self.0.with_header(header)),
            Err(()) => Self::refusal(400, "the request has a character that no header may have"),
        }
    }

    /// The same answer with the media type of a file of this name.
    pub fn typed(self, name: impl AsRef<Path>) -> Self {
        self.with(&format!("Content-Type: {}", media_type(name.as_ref())))
    }

    /// True for the answer 404.
    pub fn is_missing(&self) -> bool {
        self.0.status_code() == 404
    }

    pub(crate) fn refusal(status: u16, reason: &str) -> Self {
        Self::text("reason.txt", &format!("{reason}\n")).with_status(status)
    }

    pub(crate) fn send(self, request: Request) {
        // Chunks would leave out the length, by which a browser shows progress.
        let response = self.with("Cache-Control: no-cache").0.with_chunked_threshold(usize::MAX);
        // A reader who leaves in the middle of an answer is no fault of ours.
        let _ = request.respond(response);
    }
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
