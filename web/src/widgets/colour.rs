//! Reads the style sheet's colours for painting on a canvas, where CSS classes do not apply.

use crate::browser;
use web_sys::CssStyleDeclaration;

/// The current theme's colours, read from CSS custom properties.
#[derive(Clone, Debug, Default, PartialEq)]
#[allow(missing_docs)]
pub struct Colours {
    pub text: String,
    /// The colour of secondary text.
    pub muted_text: String,
    pub line: String,
    pub panel: String,
    pub accent: String,
    /// The colour of failures.
    pub bad: String,
    /// The colour of successes.
    pub good: String,
    /// The palette for task classes.
    pub classes: Vec<String>,
    /// The palette for consensus terms.
    pub terms: Vec<String>,
    /// The colour of text drawn on a term's colour.
    pub on_term: String,
    pub font_family: String,
}

impl Colours {
    /// Reads the style sheet.
    pub fn read() -> Self {
        let style = browser::window()
            .zip(browser::root_element())
            .and_then(|(window, root)| window.get_computed_style(&root).ok()?);
        let Some(style) = style else { return Self::default() };
        let palette = |name: &str, count: usize| {
            (0..count).map(|n| value(&style, &format!("--{name}-{n}"))).collect()
        };
        Self {
            text: value(&style, "--ink"),
            muted_text: value(&style, "--soft"),
            line: value(&style, "--line"),
            panel: value(&style, "--panel"),
            accent: value(&style, "--accent"),
            bad: value(&style, "--bad"),
            good: value(&style, "--good"),
            classes: palette("class", 8),
            terms: palette("term", 6),
            on_term: value(&style, "--on-term-ink"),
            font_family: value(&style, "--face"),
        }
    }

    /// Returns the colour of a task class.
    pub fn task_class(&self, class: u16) -> &str {
        self.classes.get(usize::from(class % 8)).map_or("", String::as_str)
    }

    /// Returns the term colour at the zero-based palette index `index`, which wraps around.
    /// Consensus term 1 has index 0.
    pub fn term(&self, index: u64) -> &str {
        self.terms.get((index % 6) as usize).map_or("", String::as_str)
    }
}

fn value(style: &CssStyleDeclaration, name: &str) -> String {
    style.get_property_value(name).map_or_else(|_| String::new(), |value| value.trim().to_owned())
}
