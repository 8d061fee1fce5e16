//! Extracts the text of an answer that was typed into a learning management system, which saves it
//! as HTML.

use html5ever::tokenizer::states::RawKind;
use html5ever::tokenizer::{BufferQueue, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer};
use std::cell::{Cell, RefCell};

/// Tags whose content is not part of the answer. Canvas puts the assignment's name in an `h1`
/// heading.
const SKIPPED_TAGS: [&str; 4] = ["title", "style", "script", "h1"];
const LINE_BREAK_TAGS: [&str; 6] = ["br", "p", "div", "li", "pre", "tr"];

#[derive(Default)]
struct TextExtractor {
    text: RefCell<String>,
    is_skipped: Cell<bool>,
}

impl TokenSink for TextExtractor {
    type Handle = ();

    fn process_token(&self, token: Token, _: u64) -> TokenSinkResult<()> {
        let mut text = self.text.borrow_mut();
        match token {
            Token::TagToken(tag) if SKIPPED_TAGS.contains(&&*tag.name) => {
                self.is_skipped.set(tag.kind == TagKind::StartTag);
                if self.is_skipped.get() {
                    return TokenSinkResult::RawData(RawKind::Rawtext);
                }
            }
            Token::TagToken(tag)
                if LINE_BREAK_TAGS.contains(&&*tag.name) && !text.ends_with('\n') =>
            {
                text.push('\n')
            }
            Token::TagToken(tag) => {
                let links = tag.attrs.iter().filter(|attribute| {
                    &*attribute.name.local == "href" && attribute.value.contains('#')
                });
                text.extend(links.map(|link| format!("\n{}\n", link.value)));
            }
            Token::CharacterTokens(part) if !self.is_skipped.get() => text.push_str(&part),
            _ => {}
        }
        TokenSinkResult::Continue
    }
}

pub fn extract_text(html: &str) -> String {
    let input = BufferQueue::default();
    input.push_back(html.into());
    let tokenizer = Tokenizer::new(TextExtractor::default(), Default::default());
    let _ = tokenizer.feed(&input);
    tokenizer.end();
    tokenizer.sink.text.into_inner()
}
