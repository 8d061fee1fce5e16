//! The URL of the laboratory, the page that checks and draws operation histories:
//! `lab/?view=messages&consistency=causal&key=x#NAME`. The input is in the fragment, which is not
//! sent to the server.
//!
//! `embed`, `theme` and `language` are read by `static/lab/boot.js`, before the first paint.

use switchyard_diagram::{Language, View, escape_xml};

/// The display options in the URL's query string.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Query {
    /// The diagram to show: operations or messages.
    pub view: Option<View>,
    /// The key of a consistency model.
    pub consistency: Option<String>,
    /// The data key whose operations are shown, in a history with several keys.
    pub key: Option<String>,
}

/// Returns the name of `view` in URLs and embed snippets.
pub fn view_key(view: View) -> &'static str {
    match view {
        View::Operations => "operations",
        View::Messages => "messages",
    }
}

/// Returns the parameter `student` of a query string, with or without its `?`.
pub fn student_parameter(query: &str) -> Option<String> {
    let mut pairs = form_urlencoded::parse(query.trim_start_matches('?').as_bytes());
    pairs.find(|(key, _)| key == "student").map(|(_, id)| id.into_owned())
}

/// Returns `url` with the parameter `student`, which the address bar keeps and shared links lack.
pub fn with_student(url: &str, student: &str) -> String {
    let (page, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let separator = if page.contains('?') { '&' } else { '?' };
    let id: String = form_urlencoded::byte_serialize(student.as_bytes()).collect();
    format!("{page}{separator}student={id}{fragment}")
}

impl Query {
    /// Parses a query string, with or without its `?`. Unknown parameters and views are ignored.
    pub fn parse(query: &str) -> Self {
        let value = |name: &str| {
            let mut pairs = form_urlencoded::parse(query.trim_start_matches('?').as_bytes());
            pairs
                .find(|(key, value)| key == name && !value.is_empty())
                .map(|(_, value)| value.into_owned())
        };
        let view = value("view");
        Self {
            view: [View::Operations, View::Messages]
                .into_iter()
                .find(|candidate| view.as_deref() == Some(view_key(*candidate))),
            consistency: value("consistency"),
            key: value("key"),
        }
    }

    fn query_string(&self) -> String {
        let values = [
            ("view", self.view.map(view_key)),
            ("consistency", self.consistency.as_deref()),
            ("key", self.key.as_deref()),
        ];
        let pairs = values.into_iter().filter_map(|(name, value)| Some((name, value?)));
        form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
    }

    /// Returns the URL that opens the input `link` with these options in the laboratory at `page`.
    pub fn to_url(&self, page: &str, link: &str) -> String {
        let part = |prefix: char, text: &str| {
            if text.is_empty() { String::new() } else { format!("{prefix}{text}") }
        };
        format!("{page}{}{}", part('?', &self.query_string()), part('#', link))
    }

    /// Returns HTML that embeds the input `link` in another page: as a figure if the embed script
    /// runs, and as an iframe otherwise.
    pub fn embed_snippet(&self, page: &str, link: &str, title: &str, language: Language) -> String {
        let site = page.rsplit_once("lab/").map_or(page, |(site, _)| site);
        let language_code = language.code();
        let pairs = self.query_string();
        let frame = format!(
            "{page}?embed&language={language_code}{}{pairs}#{link}",
            if pairs.is_empty() { "" } else { "&" }
        );
        let model = self
            .consistency
            .as_deref()
            .map(|key| format!(" data-consistency=\"{}\"", escape_xml(key)));
        let view = view_key(self.view.unwrap_or(View::Operations));
        let model = model.unwrap_or_default();
        let [site, link, title, frame] = [site, link, title, &frame].map(escape_xml);
        format!(
            "<div data-switchyard=\"{link}\" data-views=\"{view}\"{model} data-language=\"{language_code}\" data-autoplay=\"true\">\n\
             <details><summary>{title}</summary><iframe src=\"{frame}\" title=\"{title}\" width=\"100%\" height=\"640\" loading=\"lazy\" data-external=\"1\"></iframe></details>\n\
             <script async src=\"{site}embed.js\" data-external=\"1\"></script>\n</div>"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_reads_back_as_it_was_written() {
        let query = Query {
            view: Some(View::Messages),
            consistency: Some("causal".into()),
            key: Some("a&b #".into()),
        };
        let address = query.to_url("lab/", "x1.a");
        assert_eq!(address, "lab/?view=messages&consistency=causal&key=a%26b+%23#x1.a");
        assert_eq!(Query::parse(&address["lab/".len()..address.len() - "#x1.a".len()]), query);
        assert_eq!(Query::parse("?embed&view=stage&key=").to_url("lab/", ""), "lab/");
    }

    #[test]
    fn a_student_joins_the_query() {
        assert_eq!(with_student("lab/#a?b", ""), "lab/?student=#a?b");
        assert_eq!(with_student("lab/?key=x", "a b"), "lab/?key=x&student=a+b");
        assert_eq!(student_parameter("?key=x&student=a+b").as_deref(), Some("a b"));
    }

    #[test]
    fn a_title_stays_text_in_the_snippet() {
        let snippet = Query::default().embed_snippet(
            "https://example.org/lab/lab/",
            "lock",
            "\"><b>\n\n",
            Language::Zh,
        );
        assert!(snippet.contains("<summary>&quot;&gt;&lt;b&gt;  </summary>"), "{snippet}");
        assert!(
            snippet.contains("src=\"https://example.org/lab/lab/?embed&amp;language=zh#lock\""),
            "{snippet}"
        );
        assert!(snippet.contains("src=\"https://example.org/lab/embed.js\""), "{snippet}");
    }
}
