//! The page's address as data, and what it names. The fragment encodes the run, so that a copied
//! link opens it at the same simulated time.

use switchyard_text::Message;
use switchyard_view::embed::EmbedOptions;

/// Maximum size of a solution that is read from the URL. The limit equals the longest script that
/// the interpreter accepts.
const SOLUTION_BYTES_MAX: usize = 20_000;
/// Maximum length of an exercise's link in a query string. Servers commonly refuse longer URLs.
const QUERY_LENGTH_MAX: usize = 7_000;

/// The address of the page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The URL up to its fragment.
    pub page: String,
    /// The fragment, without its `#`.
    pub fragment: String,
    /// The root element's attribute `data-embed`, which only an embedded figure has. A figure that
    /// is saved as a single file has its parameters there.
    pub figure: Option<String>,
    /// The site's absolute root URL, with a trailing slash. It may be empty in a single file.
    pub site_root: String,
}

impl Address {
    /// Returns whether the page is a figure, which is shown inside a host page.
    pub fn is_embedded(&self) -> bool {
        self.figure.is_some()
    }

    /// Returns the parameter `name` of the query string.
    pub fn in_query(&self, name: &str) -> Option<String> {
        parameter_in(self.page.split_once('?')?.1, name)
    }

    /// Returns the parameter `name` of the fragment. A bare name has an empty value.
    pub fn in_fragment(&self, name: &str) -> Option<String> {
        parameter_in(&self.fragment, name)
    }

    /// Returns the parameter `name` of the query string or, failing that, of the fragment.
    pub fn parameter(&self, name: &str) -> Option<String> {
        self.in_query(name).or_else(|| self.in_fragment(name))
    }

    /// Returns the key or link of the exercise to open. The fragment takes precedence, because the
    /// page writes it when the user goes on to another exercise.
    pub fn exercise(&self) -> Option<String> {
        self.in_fragment("exercise").or_else(|| self.in_query("exercise"))
    }

    /// Returns the unvalidated scenario key: `#KEY`, `#scenario=KEY`, or `?scenario=KEY` if there
    /// is no fragment.
    pub fn scenario_key(&self) -> Option<String> {
        if self.fragment.is_empty() {
            return self.in_query("scenario");
        }
        Some(self.fragment.strip_prefix("scenario=").unwrap_or(&self.fragment).to_owned())
    }

    /// Returns whether the query string names an exercise or a scenario.
    pub fn query_names_run(&self) -> bool {
        self.in_query("exercise").is_some() || self.in_query("scenario").is_some()
    }

    /// Returns whether the parameter `student` is empty, so that the student must type an ID.
    pub fn prompts_for_student_id(&self) -> bool {
        self.parameter("student").is_some_and(|id| id.is_empty())
    }

    /// Returns `fragment` with the student whom the present fragment names, if it names one.
    pub fn keeping_student(&self, fragment: &str) -> String {
        match self.in_fragment("student") {
            Some(id) => format!("{fragment}&student={}", encode(&id)),
            None => fragment.to_owned(),
        }
    }

    /// Returns the student's earlier solution of a code exercise or a brief, if the page is
    /// embedded and the host page has supplied one.
    pub fn solution(&self) -> Option<String> {
        self.parameter("solution")
            .filter(|source| self.is_embedded() && (1..=SOLUTION_BYTES_MAX).contains(&source.len()))
    }

    /// Reads the figure's options from its attribute, the fragment and the query string, in that
    /// order of precedence.
    ///
    /// # Errors
    /// Returns an error that describes the first invalid parameter.
    pub fn figure_options(&self) -> Result<EmbedOptions, Message> {
        EmbedOptions::read(|name| {
            parameter_in(self.figure.as_deref().unwrap_or_default(), name)
                .or_else(|| self.in_fragment(name))
                .or_else(|| self.in_query(name))
        })
    }

    /// Returns the page's URL with its fragment replaced by `fragment`.
    pub fn with_fragment(&self, fragment: &str) -> String {
        if fragment.is_empty() { self.page.clone() } else { format!("{}#{fragment}", self.page) }
    }

    /// Returns the URL of the playground with `fragment`. It works from any page of the site.
    pub fn playground_url(&self, fragment: &str) -> String {
        format!("{}play/#{fragment}", self.site_root)
    }

    /// Returns the playground's URL that opens the exercise `link` for `student`. The exercise goes
    /// in the query string if it fits, because the run overwrites the fragment.
    pub fn exercise_url(&self, link: &str, student: Option<&str>) -> String {
        let separator = if link.len() > QUERY_LENGTH_MAX { '#' } else { '?' };
        let student = student.map(|id| format!("&student={}", encode(id))).unwrap_or_default();
        format!("{}play/{separator}exercise={link}{student}", self.site_root)
    }

    /// Returns the fragment with which this address opens the exercise `link`. A fragment that
    /// names the exercise already is kept, because it may have other parameters too.
    pub fn exercise_fragment(&self, link: &str) -> String {
        let wanted = format!("exercise={link}");
        if self.fragment.split('&').any(|parameter| parameter == wanted) {
            self.fragment.clone()
        } else if self.in_query("exercise").as_deref() == Some(link) {
            String::new()
        } else {
            self.keeping_student(&wanted)
        }
    }
}

/// Returns `text` as the value of a URL's parameter.
pub fn encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20")
}

fn parameter_in(parameters: &str, name: &str) -> Option<String> {
    let mut pairs = form_urlencoded::parse(parameters.trim_start_matches(['?', '#']).as_bytes());
    pairs.find(|(key, _)| key == name).map(|(_, value)| value.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(page: &str, fragment: &str) -> Address {
        Address { page: page.to_owned(), fragment: fragment.to_owned(), ..Address::default() }
    }

    #[test]
    fn a_student_id_is_read_back_from_the_fragment_that_keeps_it() {
        let first = address("play/", "game=1&student=%E6%9D%8E+a%2Bb%26c");
        let second = address("play/", &first.keeping_student("raft"));
        assert_eq!(second.parameter("student").as_deref(), Some("李 a+b&c"));
    }

    #[test]
    fn the_fragment_names_the_exercise_before_the_query_does() {
        assert_eq!(address("?exercise=a", "exercise=b").exercise().as_deref(), Some("b"));
        assert_eq!(address("?exercise=a", "exercise=b").exercise_fragment("a"), "");
        assert_eq!(address("?exercise=a", "").exercise_fragment("b"), "exercise=b");
    }
}
