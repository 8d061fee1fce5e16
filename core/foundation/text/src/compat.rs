//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::{Language, Template, Text};

#[doc(hidden)]
impl Text {
    pub fn of(&self, language: Language) -> &str {
        self.get(language)
    }
}

#[doc(hidden)]
impl Language {
    pub fn of_tag(tag: &str) -> Self {
        Self::from_tag(tag)
    }

    pub fn say(self, text: impl Template) -> &'static str {
        self.translate(text)
    }

    pub fn fill(self, text: impl Template, values: &[&str]) -> String {
        self.translate_with(text, values)
    }

    pub fn count<T: Template>(self, count: u64, singular: T, plural: T) -> String {
        self.translate_count(count, singular, plural)
    }

    pub fn list(self, names: &[String]) -> String {
        self.join_with_and(names)
    }
}
