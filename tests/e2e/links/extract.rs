//! Extracts the links and anchors from a file of the site, and detects which application the file
//! hosts.

use std::{cell::RefCell, collections::BTreeSet};

use anyhow::{Result, ensure};
use html5ever::tokenizer::{
    BufferQueue, Tag, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, states::RawKind,
};
use switchyard_api::{builtin, link};

/// HTML and SVG attributes that hold one URL.
const URL_ATTRIBUTES: [&str; 9] =
    ["href", "xlink:href", "src", "action", "formaction", "poster", "data", "cite", "background"];
/// JSON keys that hold a URL in a web app manifest or a search index.
const URL_KEYS: [&str; 4] = ["href", "src", "start_url", "url"];

/// The kind of target that a link has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkKind {
    /// A file that is requested.
    File,
    /// A folder against which other links are resolved.
    Folder,
}

/// An application that interprets its page's URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Application {
    /// The playground, whose URL fragment describes a run.
    Playground,
    /// An embeddable figure, whose URL holds its parameters.
    Embed,
    /// The laboratory, whose URL fragment describes the input to analyse.
    Laboratory,
}

/// The links and anchors of one file.
#[derive(Default)]
pub struct FileLinks {
    /// The file's links, unresolved.
    pub links: Vec<(String, LinkKind)>,
    /// The IDs of the file's elements.
    pub ids: BTreeSet<String>,
    /// The application on this page, or `None` for a static file.
    pub application: Option<Application>,
}

impl FileLinks {
    /// Parses `content` according to the extension of `name`. Other file types have no links.
    pub fn parse(name: &str, content: &[u8]) -> Result<Self> {
        let text = String::from_utf8_lossy(content);
        let mut file = Self::default();
        match name.rsplit_once('.').map_or("", |(_, extension)| extension) {
            "html" | "svg" => file = parse_html(&text),
            "css" => file.scan_css(&text),
            "js" | "mjs" => file.scan_script(&text),
            "json" | "webmanifest" => file.scan_json(&serde_json::from_str(&text)?),
            _ => {}
        }
        ensure!(file.links.iter().all(|(link, _)| !link.contains('\n')), "a link has a line break");
        Ok(file)
    }

    fn add_link(&mut self, link: &str) {
        self.links.push((link.trim().to_owned(), LinkKind::File));
    }

    /// Collects the links of a style sheet, from `url(…)` and `@import`.
    fn scan_css(&mut self, text: &str) {
        let quotes = ['"', '\''];
        for part in text.split("url(").skip(1) {
            let end = |text: &str| text.find(')').unwrap_or(text.len());
            let inner = part.trim_start();
            let link = match inner.strip_prefix(quotes) {
                Some(quoted) => quoted.split(quotes).next().unwrap_or_default(),
                None => &inner[..end(inner)],
            };
            self.add_link(link);
        }
        for part in text.split("@import").skip(1) {
            if let Some(quoted) = part.trim_start().strip_prefix(quotes) {
                self.add_link(quoted.split(quotes).next().unwrap_or_default());
            }
        }
    }

    /// Collects the links of a script: strings that begin with `./` or `../`, except for object
    /// keys and the imports of types in comments.
    fn scan_script(&mut self, text: &str) {
        for quote in ['"', '\''] {
            for (offset, _) in text.match_indices(&format!("{quote}.")) {
                let inner = &text[offset + 1..];
                let Some(end) = inner.find([quote, '\n']) else { continue };
                let link = &inner[..end];
                let after = &inner[end..];
                let is_key = after[1..].trim_start().starts_with(':');
                let line = text[..offset].rsplit('\n').next().unwrap_or_default().trim_start();
                let is_type = line.ends_with("import(") && line.starts_with(['/', '*']);
                if !is_key
                    && !is_type
                    && after.starts_with(quote)
                    && (link.starts_with("./") || link.starts_with("../"))
                {
                    let kind = if link.ends_with('/') { LinkKind::Folder } else { LinkKind::File };
                    self.links.push((link.to_owned(), kind));
                }
            }
        }
    }

    fn scan_json(&mut self, value: &serde_json::Value) {
        match value {
            serde_json::Value::Array(items) => {
                for item in items {
                    self.scan_json(item);
                }
            }
            serde_json::Value::Object(fields) => {
                for (key, value) in fields {
                    match value.as_str() {
                        Some(link) if URL_KEYS.contains(&key.as_str()) => self.add_link(link),
                        _ => self.scan_json(value),
                    }
                }
            }
            _ => {}
        }
    }

    fn scan_tag(&mut self, tag: &Tag) {
        let value = |name: &str| {
            let found = tag.attrs.iter().find(|attribute| &*attribute.name.local == name);
            found.map(|attribute| attribute.value.to_string())
        };

        if let Some(id) = value("id") {
            match (&self.application, id.as_str()) {
                (None, "playground") => self.application = Some(Application::Playground),
                (None, "lab") => self.application = Some(Application::Laboratory),
                _ => {}
            }
            self.ids.insert(id);
        }
        if value("data-embed").is_some() && &*tag.name == "html" {
            self.application = Some(Application::Embed);
        }

        for name in URL_ATTRIBUTES {
            if let Some(link) = value(name) {
                self.add_link(&link);
            }
        }
        for list in ["srcset", "imagesrcset"].iter().filter_map(|name| value(name)) {
            for link in list.split(',').filter_map(|part| part.split_whitespace().next()) {
                self.add_link(link);
            }
        }
        if let Some(style) = value("style") {
            self.scan_css(&style);
        }

        match &*tag.name {
            "meta" => {
                let content = value("content").unwrap_or_default();
                if content.starts_with("./") || content.starts_with("../") {
                    self.add_link(&content);
                } else if value("http-equiv")
                    .is_some_and(|kind| kind.eq_ignore_ascii_case("refresh"))
                    && let Some((_, link)) = content.split_once("url=")
                {
                    self.add_link(link);
                }
            }
            "switchyard-figure" => {
                if let Some(scenario) = value("scenario") {
                    self.scan_scenario(&scenario);
                }
            }
            _ => {}
        }
    }

    /// Adds a figure's `scenario` attribute as a file link, unless it is a valid run link, a
    /// built-in name, a laboratory experiment or inline YAML.
    fn scan_scenario(&mut self, scenario: &str) {
        let is_builtin_or_link = builtin::TITLES.iter().any(|(key, _)| *key == scenario)
            || link::RunLink::decode(scenario).is_ok();
        if !is_builtin_or_link
            && !switchyard::lab::LabInput::is_experiment(scenario)
            && !scenario.contains('\n')
        {
            self.add_link(scenario);
        }
    }
}

fn parse_html(text: &str) -> FileLinks {
    let input = BufferQueue::default();
    input.push_back(text.into());
    let tokenizer = Tokenizer::new(LinkSink::default(), Default::default());
    let _ = tokenizer.feed(&input);
    tokenizer.end();
    tokenizer.sink.file.into_inner()
}

/// An HTML token sink that collects links from tags and `<style>` elements.
#[derive(Default)]
struct LinkSink {
    file: RefCell<FileLinks>,
    open_style: RefCell<Option<String>>,
}

impl TokenSink for LinkSink {
    type Handle = ();

    fn process_token(&self, token: Token, _: u64) -> TokenSinkResult<()> {
        match token {
            Token::TagToken(tag) if tag.kind == TagKind::StartTag => {
                self.file.borrow_mut().scan_tag(&tag);
                return match &*tag.name {
                    "script" => TokenSinkResult::RawData(RawKind::ScriptData),
                    "style" => {
                        *self.open_style.borrow_mut() = Some(String::new());
                        TokenSinkResult::RawData(RawKind::Rawtext)
                    }
                    "title" | "textarea" => TokenSinkResult::RawData(RawKind::Rcdata),
                    _ => TokenSinkResult::Continue,
                };
            }
            Token::TagToken(_) => {
                if let Some(style) = self.open_style.borrow_mut().take() {
                    self.file.borrow_mut().scan_css(&style);
                }
            }
            Token::CharacterTokens(text) => {
                if let Some(style) = self.open_style.borrow_mut().as_mut() {
                    style.push_str(&text);
                }
            }
            _ => {}
        }
        TokenSinkResult::Continue
    }
}
