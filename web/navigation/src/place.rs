//! The four places that the header names, each of which groups some sections of the site.

use crate::SiteSection;
use switchyard_diagram::Language;

/// The fragment of the playground's address that offers the system builder's templates.
pub const BUILD_FRAGMENT: &str = "build";

/// A top-level entry of the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The gallery, the playground and the laboratory.
    Play,
    /// The system builder, which is a mode of the playground.
    Build,
    /// The lessons, the forms for homework and the guide for teachers.
    Learn,
    /// The manual and the reference.
    Docs,
}

impl Place {
    pub(crate) const ALL: [Self; 4] = [Self::Play, Self::Build, Self::Learn, Self::Docs];

    /// Returns the place that contains `section`.
    pub fn of(section: SiteSection) -> Self {
        match section {
            SiteSection::Scenarios | SiteSection::Playground | SiteSection::Laboratory => {
                Self::Play
            }
            SiteSection::Lessons | SiteSection::Homework | SiteSection::Guide => Self::Learn,
            SiteSection::Manual | SiteSection::Reference | SiteSection::Development => Self::Docs,
        }
    }

    pub(crate) fn sections(self) -> impl Iterator<Item = SiteSection> {
        SiteSection::ALL.into_iter().filter(move |section| Self::of(*section) == self)
    }

    pub(crate) fn name(self, language: Language) -> &'static str {
        match self {
            Self::Play => language.pick("Play", "演练"),
            Self::Build => language.pick("Build", "搭建"),
            Self::Learn => language.pick("Learn", "学习"),
            Self::Docs => language.pick("Docs", "文档"),
        }
    }

    /// Returns the URL of the place's first section, or of the builder, relative to the site's root.
    pub(crate) fn relative_url(self, language: Language) -> String {
        match self.sections().next() {
            Some(section) => section.relative_url(language),
            None => [&SiteSection::Playground.relative_url(language), "#", BUILD_FRAGMENT].concat(),
        }
    }
}
