//! The sections of the site. The playground, the laboratory and the static pages all build their
//! [`header`] from this table.
//!
//! The crate must not depend on the simulator, on browser APIs or on Yew. Even an optional
//! dependency on Yew would make the site's generator wait for a native build of it. The header's
//! styles and scripts are in `static/header/`.

pub mod header;
mod node;
mod place;
mod file_routing;

pub use node::HtmlNode;
pub use place::{BUILD_FRAGMENT, Place};

use switchyard_diagram::Language;

/// A section of the site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SiteSection {
    /// The playground, which runs scenarios.
    Playground,
    /// The gallery of sandboxes, games, stories, scenarios and experiments.
    Scenarios,
    /// The laboratory, which checks histories and searches for counterexamples.
    Laboratory,
    /// The course.
    Lessons,
    /// A page for each policy.
    Reference,
    /// Tutorials, how-to guides, commands and scenario fields.
    Manual,
    /// The guide for teachers.
    Guide,
    /// The book for contributors, which the manual links to instead of the header.
    Development,
    /// The forms in which students type a question and get its worked answer.
    Homework,
}

impl SiteSection {
    /// The sections that the header links to, in its order.
    pub const ALL: [Self; 8] = [
        Self::Scenarios,
        Self::Playground,
        Self::Laboratory,
        Self::Lessons,
        Self::Homework,
        Self::Guide,
        Self::Manual,
        Self::Reference,
    ];

    /// Returns the section's folder, English name and Chinese name.
    const fn folder_and_names(self) -> [&'static str; 3] {
        match self {
            Self::Playground => ["play", "Playground", "演练场"],
            Self::Scenarios => ["scenarios", "Scenarios", "场景库"],
            Self::Laboratory => ["lab", "Laboratory", "实验室"],
            Self::Lessons => ["learn", "Lessons", "课程"],
            Self::Homework => ["homework", "Homework", "习题"],
            Self::Reference => ["reference", "Reference", "参考手册"],
            Self::Manual => ["manual", "Manual", "用户手册"],
            Self::Guide => ["embed/guide", "For teachers", "教师指南"],
            Self::Development => ["development", "For contributors", "贡献者指南"],
        }
    }

    /// Returns the section's folder in the site.
    pub const fn folder(self) -> &'static str {
        let [folder, ..] = self.folder_and_names();
        folder
    }

    /// Returns the section's display name.
    pub fn name(self, language: Language) -> &'static str {
        let [_, english, chinese] = self.folder_and_names();
        language.pick(english, chinese)
    }

    /// Returns the section's URL relative to the site's root. The two applications have one page
    /// for both languages.
    pub fn relative_url(self, language: Language) -> String {
        let page = match self {
            Self::Playground | Self::Laboratory => "/",
            _ => language.pick("/en/index.html", "/zh/index.html"),
        };
        [self.folder(), page].concat()
    }
}
