//! The page's user-visible text, in English and Simplified Chinese.
//!
//! This crate must not depend on the state of a run, on layouts or on the browser.
//!
//! | module | contents |
//! | --- | --- |
//! | `page` | the constants of [`Text`], one for each label or sentence of the page |
//! | `glossary` | definitions of labels, shown as tooltips |
//! | `scenario`, `class` | the built-in scenarios' groups, titles, summaries, headlines and task classes |
//! | `expectation`, `policy`, `protocol`, `script` | Chinese for the English in the core's tables |
//! | [`pseudo_locale`] | a pseudo-locale for testing layouts |
//!
//! Placeholders are numbered (`{0}`, `{1}`), so that each language can order them as its grammar
//! requires. User-written names of nodes, tasks and scenarios are not translated.

mod class;
mod expectation;
mod glossary;
mod page;
mod policy;
mod protocol;
mod scenario;
mod script;
pub mod pseudo_locale;

pub use switchyard_text::fill_template;

pub use class::class_name;
pub use expectation::{expectation_label, metric_name};
pub use glossary::glossary_definition;
pub use page::Text;
pub use policy::{param_help, param_name, policy_name, policy_name_by_key, policy_summary};
pub use protocol::{reason_template, translate_protocol_phrase};
pub use scenario::{
    SCENARIO_GROUPS, scenario_group, scenario_headline, scenario_summary, scenario_title,
};
pub use script::{example_title, script_name_help};
pub use switchyard_text::Language as Lang;
