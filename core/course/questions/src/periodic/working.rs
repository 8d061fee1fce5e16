//! The analysis written out, as a student would hand it in.

mod bounds;
mod demand;
mod laxity;
mod notation;
mod response;

pub(super) use laxity::laxities;

use super::{Analysis, Policy, Task};
use crate::markup::{Lang, Markup, text_element};

/// Returns a section for each test of `analysis`.
pub(super) fn sections(
    tasks: &[Task],
    policy: Policy,
    analysis: &Analysis,
    lang: Lang,
) -> Vec<Markup> {
    let working = Working { tasks, policy, analysis, lang };
    let mut sections = vec![working.utilisation_section()];
    if !analysis.responses.is_empty() {
        sections.push(working.response_section());
    }
    if let Some(test) = &analysis.demand {
        sections.push(working.demand_section(test));
    }
    if !analysis.blocking_tests.is_empty() {
        sections.push(working.blocking_section());
    }
    sections
}

struct Working<'a> {
    tasks: &'a [Task],
    policy: Policy,
    analysis: &'a Analysis,
    lang: Lang,
}

impl Working<'_> {
    fn paragraph(&self, english: &str, chinese: &str) -> Markup {
        text_element("p", self.lang.pick(english, chinese))
    }
}
