//! Experiments, as files and as shareable links. They are the scenarios of the laboratory, which
//! checks the correctness of distributed systems.
//!
//! A link is `x1.` followed by the base64url encoding of zlib-compressed text. The text may be any
//! input that the laboratory can open.

use super::model::TextbookModel;
use super::replicas::Step;
use super::schedule::Schedule;
use super::store::Store;
use super::threat::ThreatScenario;
use serde::{Deserialize, Serialize};
use switchyard_base::packing::{pack, unpack};
use switchyard_scenario::is_default;
use switchyard_scenario::{Problem, ScenarioError, read_checked, to_yaml};
use switchyard_session::link::LINK_LIMIT;

/// The keys that distinguish an experiment from a scenario of the scheduler. A file has one of
/// them.
pub(super) const SYSTEM_KEYS: [&str; 4] = ["store", "schedule", "model", "threat"];
const LINK_PREFIX: &str = "x1.";
/// The maximum length of a text that gets a link: browsers accept URLs of about 2 MB.
const LINK_TEXT_MAX: usize = 1_000_000;

/// A scenario of the laboratory.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Experiment {
    /// Format version: 1.
    pub version: u32,
    /// The display title.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub title: String,
    /// A description in one or two sentences.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub summary: String,
    /// The random seed of a `store` or `threat` experiment.
    #[serde(default, skip_serializing_if = "is_default")]
    pub seed: u64,
    /// A replicated key-value store with its clients.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub store: Option<Store>,
    /// A consensus protocol's replicas, driven by an explicit sequence of steps.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub schedule: Option<Schedule>,
    /// A model from a textbook.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub model: Option<TextbookModel>,
    /// A scheduler and its attacker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub threat: Option<ThreatScenario>,
}

/// The system that an experiment runs.
#[derive(Clone, Copy)]
pub(super) enum System<'a> {
    Store(&'a Store),
    Schedule(&'a Schedule),
    Model(&'a TextbookModel),
    Threat(&'a ThreatScenario),
}

impl Experiment {
    /// Reads and checks YAML or JSON, with some values replaced as in
    /// [`switchyard_scenario::Scenario::parse_with`].
    ///
    /// # Errors
    /// Returns an error if the text is invalid, with the first problem and its location.
    pub fn parse_with(text: &str, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        read_checked(text, overrides, Self::check)
    }

    fn check(&self) -> Result<(), Problem> {
        match self.system()? {
            System::Store(store) => store.check().map_err(|error| {
                let (path, message) = error.split_once(": ").unwrap_or(("", &error));
                Problem {
                    path: format!("store.{path}"),
                    message: switchyard_text::Message::verbatim(message),
                }
            }),
            System::Schedule(schedule) => schedule.check(),
            System::Model(model) => model.check(),
            System::Threat(threat) => threat.check(),
        }
    }

    pub(super) fn system(&self) -> Result<System<'_>, Problem> {
        let systems = [
            self.store.as_ref().map(System::Store),
            self.schedule.as_ref().map(System::Schedule),
            self.model.as_ref().map(System::Model),
            self.threat.as_ref().map(System::Threat),
        ];
        let mut systems = systems.into_iter().flatten();
        match (systems.next(), systems.next()) {
            (Some(only), None) => Ok(only),
            _ => Err(Problem {
                path: String::new(),
                message: switchyard_text::Message::verbatim(format!(
                    "expected exactly one of {}",
                    SYSTEM_KEYS.join(", ")
                )),
            }),
        }
    }

    /// Serialises the experiment as YAML.
    pub fn to_yaml(&self) -> String {
        to_yaml(self)
    }

    /// Returns an experiment with this one's schedule, but with `steps` as its steps.
    pub(super) fn with_steps(&self, steps: Vec<Step>) -> Self {
        Self {
            schedule: self.schedule.clone().map(|schedule| Schedule { steps, ..schedule }),
            ..self.empty_copy()
        }
    }

    /// Returns a copy with only the version and title, as a template for another run. The summary
    /// is dropped because it describes this run.
    pub(super) fn empty_copy(&self) -> Self {
        Self { version: self.version, title: self.title.clone(), ..Self::default() }
    }
}

pub(super) fn encode_link(text: &str) -> Option<String> {
    (text.len() <= LINK_TEXT_MAX).then(|| format!("{LINK_PREFIX}{}", pack(text.as_bytes())))
}

/// Decodes the text in a laboratory link, or in a URL that ends in one. Returns `None` for any
/// other input.
pub(super) fn decode_link(link: &str) -> Option<Result<String, String>> {
    if link.contains(char::is_whitespace) {
        return None;
    }

    let payload = link.rsplit('#').next()?.strip_prefix(LINK_PREFIX)?;
    let text = if payload.len() <= LINK_LIMIT { unpack(payload).ok() } else { None };
    Some(text.ok_or_else(|| "the link was cut or changed, or holds too much".to_owned()))
}
