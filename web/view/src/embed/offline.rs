//! Exports a figure (an embeddable player of one simulation run) as a single HTML file that works
//! anywhere without a network.
//!
//! The build produces `embed/offline.tpl`: the figure's page with its styles, scripts and program
//! inlined, and placeholders for the run. This module fills the placeholders, for both the web page
//! and the command line. The file's content security policy allows only the build's scripts, by
//! hash, and forbids fetching anything. Without JavaScript the reader sees a static picture and its
//! transcript; otherwise the live figure replaces them.

use super::EmbedOptions;
use super::snippet::{data_url, escape_attribute};
use crate::text::Lang;

/// The path of the template, relative to the site's root.
pub const TEMPLATE_PATH: &str = "embed/offline.tpl";

/// The start of the template line that holds the interpreter of scripted policies. The line is
/// omitted if the figure has no such policy.
const INTERPRETER_LINE_PREFIX: &str = "<script type=\"text/plain\" data-interpreter>";

/// The values for the template's placeholders.
pub struct OfflinePage<'a> {
    /// The options of the embedded figure.
    pub options: &'a EmbedOptions,
    /// The language of the text around the picture.
    pub lang: Lang,
    /// The figure's title.
    pub title: &'a str,
    /// The static SVG picture, which contains its transcript (text alternative).
    pub svg: &'a str,
    /// The site's URL, for the link to the full simulator. Empty if unknown.
    pub site: &'a str,
}

impl OfflinePage<'_> {
    /// Fills the placeholders of `template` and returns the HTML.
    ///
    /// # Errors
    /// Returns an error if a placeholder is missing, which means that the template is from another
    /// version.
    pub fn fill(&self, template: &str) -> Result<String, String> {
        let query = self.options.query();
        let picture = data_url(self.svg);
        // The placeholders are in template order, so inserted text is never searched for
        // placeholders.
        let placeholders = [
            ("{{LANG}}", self.lang.tag().to_owned()),
            ("{{QUERY}}", escape_attribute(&query)),
            ("{{SITE}}", escape_attribute(self.site)),
            ("{{TITLE}}", escape_attribute(self.title)),
            ("{{NAME}}", escape_attribute(self.title)),
            ("{{PICTURE}}", picture),
            ("{{ALT}}", escape_attribute(self.title)),
            ("{{WORDS}}", transcript(self.svg).to_owned()),
        ];

        let mut out = String::with_capacity(template.len() + 2 * self.svg.len());
        let mut rest = template;
        for (placeholder, value) in placeholders {
            let (before, after) = rest
                .split_once(placeholder)
                .ok_or_else(|| format!("{TEMPLATE_PATH} has no {placeholder}"))?;
            out += before;
            out += &value;
            rest = after;
        }

        let lines = rest.split_inclusive('\n');
        out.extend(lines.filter(|line| {
            !line.starts_with(INTERPRETER_LINE_PREFIX) || self.options.has_script()
        }));
        Ok(out)
    }
}

/// Returns the contents of the SVG's `<desc>` element. The text stays escaped, which is valid in
/// HTML as well.
fn transcript(svg: &str) -> &str {
    let description = svg.split_once("<desc>").and_then(|(_, rest)| rest.split_once("</desc>"));
    description.map_or("", |(description, _)| description)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::still::{FigureOptions, draw};
    use switchyard_api::clock::Time;
    use switchyard_api::scenario::Scenario;

    const TEST_TEMPLATE: &str = "<html lang={{LANG}} data-embed=\"{{QUERY}}\" data-site=\"{{SITE}}\"><title>{{TITLE}}</title><h1>{{NAME}}</h1>\
        <img src=\"{{PICTURE}}\" alt=\"{{ALT}}\"><p>{{WORDS}}</p>";

    #[test]
    fn only_a_figure_with_a_script_carries_the_interpreter() {
        let has_interpreter = |field: &str, value: &str| {
            let options =
                EmbedOptions::read(|key| (key == field).then(|| value.to_owned())).unwrap();
            let offline =
                OfflinePage { options: &options, lang: Lang::En, title: "", svg: "", site: "" };
            offline
                .fill(&format!("{TEST_TEMPLATE}\n{INTERPRETER_LINE_PREFIX}</script>\n"))
                .unwrap()
                .contains(INTERPRETER_LINE_PREFIX)
        };
        assert!(has_interpreter("exercise", "write-queues"));
        assert!(!has_interpreter("scenario", "convoy-fcfs"));
    }

    #[test]
    fn inserted_values_are_never_treated_as_placeholders_or_markup() {
        let text = "version: 1\nuntil: 10s\ntitle: \"</title><script>{{ALT}}\"\nnodes: [{name: \"<b>&\", count: 2}]\n";
        let mut player = Player::new(Scenario::parse(text).unwrap()).unwrap();
        let svg = draw(&mut player, Time(1_000_000), &FigureOptions::default());
        let options =
            EmbedOptions::read(|key| (key == "scenario").then(|| text.to_owned())).unwrap();
        let offline = OfflinePage {
            options: &options,
            lang: Lang::Zh,
            title: "</title><b>{{ALT}}\"",
            svg: &svg,
            site: "https://a.b/",
        };
        let file = offline.fill(TEST_TEMPLATE).unwrap();
        assert!(
            file.starts_with("<html lang=zh-CN data-embed=\"scenario=version%3A+1%0A"),
            "{file}"
        );
        assert!(file.contains("<title>&lt;/title&gt;&lt;b&gt;{{ALT}}&quot;</title>"), "{file}");
        assert!(!file.contains("<script"), "{file}");
        assert!(!file.contains("<b>"), "{file}");
        assert!(file.contains("&lt;b&gt;"), "{file}");
        assert_eq!(offline.fill("<p>").unwrap_err(), "embed/offline.tpl has no {{LANG}}");
    }
}
