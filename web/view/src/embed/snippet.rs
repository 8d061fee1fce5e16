//! The HTML snippet that embeds a figure (an interactive view of a simulation run) in another page.
//!
//! The snippet is one block of HTML without empty lines, and uses only what editors and Markdown
//! converters preserve. Attributes are quoted and empty elements are closed, because MDX reads them
//! as JSX (where `style` could not be a string either). The options are in the `data-` attributes
//! of a `<div>`. The snippet degrades in steps that need only standard HTML:
//! 1. If our script runs, the reader gets a live figure. It shows the static picture until the
//!    reader starts it, and also, with the reason, if the figure cannot run. The script is a
//!    classic one, because a module would need a CORS header that not every host sends.
//! 2. If the script is blocked, removed or never loads, the reader gets the picture with an
//!    explanatory `<details>` element below it. That element holds a lazy iframe, which is not
//!    fetched while it is closed, or if the script runs and hides it. (`noscript` would not help:
//!    it is inert when scripts are merely blocked, and a browser that runs no scripts in a page
//!    runs none in its frames.)
//! 3. If iframes are blocked as well, the reader gets the picture, linked to the run in the
//!    playground.
//!
//! All text from outside this module is escaped with [`escape_attribute`].

use super::EmbedOptions;
use super::variants::Variants;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use std::fmt::Write as _;

/// The maximum length, in characters, of a picture that is inlined in the snippet by default.
pub const INLINE_PICTURE_CHARS_MAX: usize = 32_000;

/// The attribute that keeps Pandoc's `--embed-resources` from copying a script or a frame into the
/// page, where it would no longer find the site's other files.
const EXTERNAL: (&str, &str) = ("data-external", "1");
/// The usual height of the bar with a figure's control and numbers, in CSS pixels.
const VARIANT_BAR_HEIGHT: u32 = 72;

/// The kind of markup that embeds a figure in a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnippetForm {
    /// A `<div>` with a script, which falls back to the other forms.
    Element,
    /// An iframe, for sites that do not allow scripts.
    Iframe,
    /// The picture alone.
    Picture,
}

impl SnippetForm {
    /// All forms.
    pub const ALL: [Self; 3] = [Self::Element, Self::Iframe, Self::Picture];

    /// Returns the form's string identifier.
    pub fn key(self) -> &'static str {
        match self {
            Self::Element => "element",
            Self::Iframe => "frame",
            Self::Picture => "picture",
        }
    }
}

/// The inputs from which a snippet is generated.
#[derive(Clone, Debug, PartialEq)]
pub struct Snippet<'a> {
    /// The kind of markup to generate.
    pub form: SnippetForm,
    /// The options of the embedded figure.
    pub options: &'a EmbedOptions,
    /// The height in CSS pixels. If `None`, the element is as tall as it needs to be.
    pub height: Option<u32>,
    /// The site's absolute URL, with a trailing slash.
    pub site: &'a str,
    /// The figure's accessible name.
    pub title: &'a str,
    /// The URL of the static picture.
    pub picture_url: &'a str,
    /// The URL of the run in the playground. Empty if the link would be too long.
    pub playground_url: &'a str,
    /// The label of the `<details>` element that starts the figure when the script does not run.
    pub start_label: &'a str,
}

impl Snippet<'_> {
    /// Returns the snippet's HTML.
    pub fn markup(&self) -> String {
        match self.form {
            SnippetForm::Element => self.element(),
            SnippetForm::Iframe => self.iframe() + "\n",
            SnippetForm::Picture => self.picture() + "\n",
        }
    }

    /// Returns the iframe's URL. The options are in the fragment, so no server sees or truncates
    /// them.
    pub fn iframe_url(&self) -> String {
        format!("{}embed/#{}", self.site, self.options.query())
    }

    fn element(&self) -> String {
        let params = self.options.params();
        let scenario = params
            .iter()
            .find(|(name, _)| *name == "scenario")
            .map_or("", |(_, value)| value.as_str());
        let others = params.iter().filter(|(name, _)| *name != "scenario");
        let mut attributes = vec![("data-switchyard".to_owned(), scenario.to_owned())];
        attributes.extend(others.map(|(name, value)| (format!("data-{name}"), value.clone())));
        attributes.extend(self.height.map(|height| ("data-height".to_owned(), height.to_string())));
        let attributes: Vec<_> =
            attributes.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        // An iframe cannot fetch a file whose path is relative to the host page.
        let frame = if self.options.scenario.starts_with("./") {
            String::new()
        } else {
            format!(
                "<details><summary>{}</summary>{}</details>\n",
                escape_attribute(self.start_label),
                self.iframe()
            )
        };
        let script = tag("script async", &[("src", &format!("{}embed.js", self.site)), EXTERNAL])
            + "</script>";
        format!("{}\n{}\n{frame}{script}\n</div>\n", tag("div", &attributes), self.picture())
    }

    fn iframe(&self) -> String {
        // The host page's width is unknown, so assume a text column of 720 pixels.
        let has_bar = self.options.variants.as_ref().is_some_and(Variants::has_bar);
        let bar = if has_bar { VARIANT_BAR_HEIGHT } else { 0 };
        let height =
            self.height.unwrap_or_else(|| self.options.height(720.0, None, None) + bar).to_string();
        let address = self.iframe_url();
        let attributes = [
            ("src", &*address),
            ("title", self.title),
            ("width", "100%"),
            ("height", &height),
            ("loading", "lazy"),
            ("frameborder", "0"),
            EXTERNAL,
        ];
        // Students need the clipboard to copy their script, or the code that proves an exercise
        // solved.
        let allowed = self.options.exercise.as_ref().map(|_| ("allow", "clipboard-write"));
        tag("iframe", &attributes.into_iter().chain(allowed).collect::<Vec<_>>()) + "</iframe>"
    }

    fn picture(&self) -> String {
        let picture =
            tag("img", &[("src", self.picture_url), ("alt", self.title), ("width", "100%")]);
        let picture = picture.trim_end_matches('>').to_owned() + " />";
        if self.playground_url.is_empty() {
            picture
        } else {
            format!("{}{picture}</a>", tag("a", &[("href", self.playground_url)]))
        }
    }
}

/// Returns whether the host name of a URL means the computer on which the URL is opened. The host
/// name of a local file is empty.
pub fn is_local_host(host: &str) -> bool {
    matches!(host, "" | "localhost" | "[::1]" | "0.0.0.0")
        || host.ends_with(".localhost")
        || host.parse::<std::net::Ipv4Addr>().is_ok_and(|address| address.is_loopback())
}

/// Encodes `svg` as a `data:` URL.
pub fn data_url(svg: &str) -> String {
    format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg))
}

fn tag(name: &str, attributes: &[(&str, &str)]) -> String {
    let mut tag = format!("<{name}");
    for (name, value) in attributes {
        // Writing to a string does not fail.
        let _ = write!(tag, " {name}=\"{}\"", escape_attribute(value));
    }
    tag + ">"
}

/// Escapes `text` for use in a quoted attribute. Line breaks become character references, because
/// the editors of other sites reflow pasted text.
pub fn escape_attribute(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for ch in text.chars() {
        match ch {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            '\n' => out.push_str("&#10;"),
            '\r' => out.push_str("&#13;"),
            '\t' => out.push_str("&#9;"),
            other => out.push(other),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use html5ever::tendril::StrTendril;
    use html5ever::tokenizer::{
        BufferQueue, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer,
    };
    use proptest::prelude::*;
    use std::cell::RefCell;

    /// A tag's name and its attributes.
    type Tag = (String, Vec<(String, String)>);

    /// The start tags of a page, and the text between them.
    #[derive(Default)]
    struct ParsedHtml {
        tags: RefCell<Vec<Tag>>,
        text: RefCell<String>,
    }

    impl TokenSink for ParsedHtml {
        type Handle = ();

        fn process_token(&self, token: Token, _line: u64) -> TokenSinkResult<()> {
            match token {
                Token::TagToken(tag) if tag.kind == TagKind::StartTag => {
                    let attributes = tag.attrs.iter().map(|attribute| {
                        (attribute.name.local.to_string(), attribute.value.to_string())
                    });
                    self.tags.borrow_mut().push((tag.name.to_string(), attributes.collect()));
                }
                Token::CharacterTokens(text) => self.text.borrow_mut().push_str(&text),
                _ => {}
            }
            TokenSinkResult::Continue
        }
    }

    fn parse_html(markup: &str) -> ParsedHtml {
        let input = BufferQueue::default();
        input.push_back(StrTendril::from(markup));
        let tokenizer = Tokenizer::new(ParsedHtml::default(), Default::default());
        let _ = tokenizer.feed(&input);
        tokenizer.end();
        tokenizer.sink
    }

    fn options_for(scenario: &str) -> EmbedOptions {
        EmbedOptions::read(|key| (key == "scenario").then(|| scenario.to_owned())).unwrap()
    }

    #[test]
    fn local_addresses_are_recognised() {
        for host in ["127.0.0.1", "localhost", "site.localhost", "[::1]", ""] {
            assert!(is_local_host(host), "{host}");
        }
        for host in ["localhost.example.org", "127.example.org", "192.0.2.1"] {
            assert!(!is_local_host(host), "{host}");
        }
    }

    #[test]
    fn snippet_is_short_and_omits_defaults() {
        let options = options_for("leader-crash");
        let snippet = Snippet {
            form: SnippetForm::Element,
            options: &options,
            height: None,
            site: "https://example.org/",
            title: "The leader crashes",
            picture_url: "figure.svg",
            playground_url: "https://example.org/play/#v2.3.abc",
            start_label: "Start the figure",
        };
        let expected = "<div data-switchyard=\"leader-crash\">
<a href=\"https://example.org/play/#v2.3.abc\"><img src=\"figure.svg\" alt=\"The leader crashes\" width=\"100%\" /></a>
<details><summary>Start the figure</summary><iframe src=\"https://example.org/embed/#scenario=leader-crash\" title=\"The leader crashes\" width=\"100%\" height=\"638\" loading=\"lazy\" frameborder=\"0\" data-external=\"1\"></iframe></details>
<script async src=\"https://example.org/embed.js\" data-external=\"1\"></script>
</div>
";
        assert_eq!(snippet.markup(), expected);
        let picture = Snippet { form: SnippetForm::Picture, playground_url: "", ..snippet.clone() };
        assert_eq!(
            picture.markup(),
            "<img src=\"figure.svg\" alt=\"The leader crashes\" width=\"100%\" />\n"
        );
        let mut relative = options.clone();
        relative.scenario = "./run.txt".to_owned();
        assert!(!Snippet { options: &relative, ..snippet }.markup().contains("iframe"));
        assert_eq!(data_url("<svg/>"), "data:image/svg+xml;base64,PHN2Zy8+");
    }

    fn hostile_text() -> impl Strategy<Value = String> {
        let piece = prop_oneof![
            "[^\\x00]{0,12}",
            "[\"'<>&`= \\r\\n\\t#%+;]{1,8}",
            proptest::sample::select(vec![
                "</switchyard-figure><script>alert(1)</script>",
                "\"><img src=x onerror=alert(1)>",
                "</details>",
                "&quot;&#34;&amp",
                "<!--",
                "]]>",
            ])
            .prop_map(str::to_owned),
        ];
        proptest::collection::vec(piece, 0..6).prop_map(|pieces| pieces.concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(2_000))]
        #[test]
        fn arbitrary_text_is_escaped_and_round_trips(
            scenario in hostile_text(),
            title in hostile_text(),
            open in hostile_text(),
            form in proptest::sample::select(SnippetForm::ALL.to_vec()),
            panel in proptest::sample::select(vec!["stage", "gantt", "stage,lanes"]),
            has_extras in any::<bool>(),
        ) {
            let options = EmbedOptions::read(|key| match key {
                "scenario" => Some(scenario.clone()),
                "views" => Some(panel.to_owned()),
                "autoplay" | "controls" if has_extras => Some(if key == "autoplay" { "true" } else { "no" }.to_owned()),
                "at" if has_extras => Some("12.5s".to_owned()),
                "theme" if has_extras => Some("dark".to_owned()),
                "language" if has_extras => Some("zh".to_owned()),
                _ => None,
            }).unwrap();
            let snippet = Snippet {
                form, options: &options, height: has_extras.then_some(480), site: "https://example.org/s/", title: &title,
                picture_url: "figure.svg", playground_url: &open, start_label: &title,
            };
            let markup = snippet.markup();
            // An empty line would end the block in Markdown.
            prop_assert!(!markup.contains("\n\n") && markup.lines().all(|line| !line.trim().is_empty()), "{}", markup);
            let parsed = parse_html(&markup);
            let text = if form == SnippetForm::Element && !scenario.starts_with("./") { title.trim() } else { "" };
            prop_assert_eq!(parsed.text.borrow().trim().to_owned(), text);
            let tags = parsed.tags.borrow();
            for (tag, attributes) in &*tags {
                let value = |name: &str| attributes.iter().find(|pair| pair.0 == name).map(|pair| pair.1.clone());
                match tag.as_str() {
                    "div" => {
                        let read = EmbedOptions::read(|key| match key {
                            "scenario" => value("data-switchyard"),
                            other => value(&format!("data-{other}")),
                        });
                        prop_assert_eq!(&read, &Ok(options.clone()));
                    }
                    "iframe" => {
                        let address = value("src").unwrap();
                        let (_, query) = address.split_once('#').unwrap();
                        let params: Vec<(String, String)> = form_urlencoded::parse(query.as_bytes()).into_owned().collect();
                        let read = EmbedOptions::read(|key| params.iter().find(|pair| pair.0 == key).map(|pair| pair.1.clone()));
                        prop_assert_eq!(&read, &Ok(options.clone()));
                        prop_assert_eq!(value("title"), Some(title.clone()));
                    }
                    "img" => prop_assert_eq!(value("alt"), Some(title.clone())),
                    "a" => prop_assert_eq!(value("href"), Some(open.clone())),
                    "script" => prop_assert_eq!(value("src"), Some("https://example.org/s/embed.js".to_owned())),
                    "details" | "summary" => prop_assert!(attributes.is_empty()),
                    other => prop_assert!(false, "{} in {}", other, markup),
                }
            }
        }
    }
}
