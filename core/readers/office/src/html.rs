//! Extracts an answer that was typed or linked in a learning management system, which saves it as
//! HTML.

use html5ever::tokenizer::states::RawKind;
use html5ever::tokenizer::{
    BufferQueue, Tag, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer,
};
use std::cell::RefCell;

/// The maximum number of addresses that are taken from a page.
const ADDRESSES_MAX: usize = 100;
/// The number of characters that are kept of an image's address, which may hold the whole image.
const SOURCE_LENGTH_MAX: usize = 100;

/// Returns whether `text` begins like a whole HTML page or a table.
pub fn is_page(text: &str) -> bool {
    ["<!doctype html", "<html", "<table"].iter().any(|start| {
        text.trim_start().get(..start.len()).is_some_and(|head| head.eq_ignore_ascii_case(start))
    })
}

/// Returns the text of a page, followed by the addresses of its links and images. A page that
/// redirects, as Canvas's page for a submitted link does, yields only its target.
///
/// An opening heading is left out if it repeats the title, or if the page `is_from_canvas`.
pub fn extract_text(html: &str, is_from_canvas: bool) -> String {
    let input = BufferQueue::default();
    input.push_back(html.into());
    let sink = Sink(RefCell::new(Page { is_from_canvas, ..Page::default() }));
    let tokenizer = Tokenizer::new(sink, Default::default());
    let _ = tokenizer.feed(&input);
    tokenizer.end();

    let Page { mut text, addresses, redirect, .. } = tokenizer.sink.0.into_inner();
    for address in addresses {
        // An editor turns words such as `task.work` into links, which add nothing to the text.
        let target = address.rsplit("://").next().unwrap_or_default();
        if address.contains('#') || !text.contains(target) {
            text.push('\n');
            text += &address;
        }
    }
    redirect.unwrap_or(text).trim().to_owned()
}

#[derive(Default)]
struct Page {
    is_from_canvas: bool,
    text: String,
    title: String,
    addresses: Vec<String>,
    redirect: Option<String>,
    /// The index in `text` at which the content of the latest title, style or script begins.
    hidden_start: Option<usize>,
    heading_count: usize,
    is_in_opening_heading: bool,
    /// The index in `text` at which the open cell of a table begins.
    cell_start: Option<usize>,
    is_between_cells: bool,
}

impl Page {
    fn open(&mut self, tag: &Tag) -> TokenSinkResult<()> {
        let attribute = |name: &str| {
            let found = tag.attrs.iter().find(|attribute| &*attribute.name.local == name);
            found.map_or("", |attribute| &*attribute.value)
        };

        match &*tag.name {
            "title" | "style" | "script" => {
                self.hidden_start = Some(self.text.len());
                return TokenSinkResult::RawData(RawKind::Rcdata);
            }
            "h1" => {
                self.heading_count += 1;
                self.is_in_opening_heading = self.heading_count == 1 && self.text.trim().is_empty();
            }
            "meta" if attribute("http-equiv").eq_ignore_ascii_case("refresh") => {
                self.redirect = attribute("content").split_once('=').map(|(_, url)| url.to_owned());
            }
            "a" => self.addresses.push(attribute("href").to_owned()),
            "object" => self.addresses.push(attribute("data").to_owned()),
            _ if !attribute("src").is_empty() => {
                self.addresses.push(attribute("src").chars().take(SOURCE_LENGTH_MAX).collect());
            }
            _ => {}
        }
        self.addresses.truncate(ADDRESSES_MAX);
        TokenSinkResult::Continue
    }

    fn close(&mut self, name: &str) {
        if let Some(start) = self.hidden_start.take() {
            let hidden = self.text.split_off(start);
            if name == "title" {
                self.title = hidden;
            }
        } else if name == "h1"
            && std::mem::take(&mut self.is_in_opening_heading)
            && (self.is_from_canvas || self.text.trim() == self.title.trim())
        {
            self.text.clear();
            self.cell_start = self.cell_start.and(Some(0));
        }
    }

    /// Writes a table as tab-separated values, however its HTML is laid out. `tag` is that of a
    /// table, a row or a cell, each of which ends the open cell.
    fn separate_cells(&mut self, tag: &Tag) {
        if let Some(start) = self.cell_start.take() {
            let content = self.text.split_off(start);
            let cell = content.trim();
            // A first cell is not quoted, because it may only be a frame around an answer.
            if self.text.ends_with('\t') && cell.contains(['\n', '\t']) {
                self.text += &format!("\"{}\"", cell.replace('"', "\"\""));
            } else {
                self.text += cell;
            }
            self.text.push('\t');
        }

        let is_start = tag.kind == TagKind::StartTag;
        if is_start && matches!(&*tag.name, "td" | "th") {
            self.cell_start = Some(self.text.len());
        }
        self.is_between_cells = self.cell_start.is_none() && (is_start || &*tag.name != "table");
    }
}

struct Sink(RefCell<Page>);

impl TokenSink for Sink {
    type Handle = ();

    fn process_token(&self, token: Token, _: u64) -> TokenSinkResult<()> {
        let mut page = self.0.borrow_mut();
        match token {
            Token::CharacterTokens(part) if page.is_between_cells && part.trim().is_empty() => {}
            Token::CharacterTokens(part) => page.text.push_str(&part),
            Token::TagToken(tag) => {
                if matches!(&*tag.name, "table" | "tr" | "td" | "th") {
                    page.separate_cells(&tag);
                }
                if breaks_line(&tag.name) && !page.text.ends_with('\n') {
                    page.text.push('\n');
                }
                if tag.kind == TagKind::StartTag {
                    return page.open(&tag);
                }
                page.close(&tag.name);
            }
            _ => {}
        }
        TokenSinkResult::Continue
    }
}

fn breaks_line(tag: &str) -> bool {
    "br p div li pre tr hr blockquote dt dd h1 h2 h3 h4 h5 h6".split(' ').any(|name| name == tag)
}
