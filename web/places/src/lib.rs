//! The places of the site. The playground, the laboratory and the written pages all make their [`header`] from this table.
//!
//! This crate must not know the simulation or the browser. Its styles and scripts are in `static/header/`.

pub mod header;
mod node;
mod reader;

pub use node::Node;

use switchyard_diagram::Language;

/// A part of the site that the header leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Place {
    /// Where a scenario runs.
    Playground,
    /// The gallery of scenarios and experiments.
    Scenarios,
    /// Where histories are checked and counterexamples hunted.
    Laboratory,
    /// The course.
    Lessons,
    /// A page for each policy.
    Reference,
    /// Tutorials, how-to guides, commands and scenario fields.
    Manual,
    /// The guide for teachers.
    Guide,
}

impl Place {
    /// In the order of the header.
    pub const ALL: [Self; 7] = [
        Self::Playground,
        Self::Scenarios,
        Self::Laboratory,
        Self::Lessons,
        Self::Reference,
        Self::Manual,
        Self::Guide,
    ];

    /// Its folder, and its name in English and in Chinese.
    const fn folder_and_names(self) -> [&'static str; 3] {
        match self {
            Self::Playground => ["play", "Playground", "演练场"],
            Self::Scenarios => ["scenarios", "Scenarios", "场景库"],
            Self::Laboratory => ["lab", "Laboratory", "实验室"],
            Self::Lessons => ["learn", "Lessons", "课程"],
            Self::Reference => ["reference", "Reference", "参考手册"],
            Self::Manual => ["manual", "Manual", "用户手册"],
            Self::Guide => ["embed/guide", "For teachers", "教师指南"],
        }
    }

    /// Its folder in the site.
    pub const fn folder(self) -> &'static str {
        self.folder_and_names()[0]
    }

    /// What it is called.
    pub fn name(self, language: Language) -> &'static str {
        let [_, english, chinese] = self.folder_and_names();
        language.pick(english, chinese)
    }

    /// Its address from the root of the site. A program has one page for both languages.
    pub fn address(self, language: Language) -> String {
        let page = match self {
            Self::Playground | Self::Laboratory => "/",
            _ => language.pick("/en/index.html", "/zh/index.html"),
        };
        [self.folder(), page].concat()
    }
}
