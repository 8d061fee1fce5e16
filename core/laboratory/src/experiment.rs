//! The laboratory's scenarios, as files and as links.
//!
//! A link is `x1.` and base64url of a text packed by zlib. The text is anything that the laboratory opens.

use super::model::Textbook;
use super::replicas::Step;
use super::schedule::Schedule;
use super::store::Store;
use super::threat::Threat;
use serde::{Deserialize, Serialize};
use switchyard_scenario::is_default;
use switchyard_scenario::{Problem, ScenarioError, read_checked, to_yaml};
use switchyard_session::link::{LINK_LIMIT, pack, unpack};

/// The keys that distinguish an experiment from a scenario of the scheduler. A file has one of them.
pub(super) const SYSTEMS: [&str; 4] = ["store", "schedule", "model", "threat"];
const LINK_PREFIX: &str = "x1.";
/// The longest text that gets a link: browsers take addresses of about 2 MB.
const LINK_TEXT_MAX: usize = 1_000_000;

/// A scenario of the laboratory.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Experiment {
    /// Format version: 1.
    pub version: u32,
    /// Its name for readers.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub title: String,
    /// One or two sentences for the reader.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub summary: String,
    /// The random seed of a store or a threat.
    #[serde(default, skip_serializing_if = "is_default")]
    pub seed: u64,
    /// A store with its clients.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub store: Option<Store>,
    /// A protocol's replicas under chosen steps.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub schedule: Option<Schedule>,
    /// A model from a textbook.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub model: Option<Textbook>,
    /// A scheduler and its attacker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub threat: Option<Threat>,
}

/// What an experiment is about.
#[derive(Clone, Copy)]
pub(super) enum System<'a> {
    Store(&'a Store),
    Schedule(&'a Schedule),
    Model(&'a Textbook),
    Threat(&'a Threat),
}

impl Experiment {
    /// Reads and checks YAML or JSON, with some values replaced as in [`switchyard_scenario::Scenario::parse_with`].
    ///
    /// # Errors
    /// The first thing that is wrong, with its place.
    pub fn parse_with(text: &str, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        read_checked(text, sets, Self::check)
    }

    fn check(&self) -> Result<(), Problem> {
        match self.system()? {
            System::Store(store) => store.check().map_err(|error| {
                let (path, message) = error.split_once(": ").unwrap_or(("", &error));
                Problem { path: format!("store.{path}"), message: message.to_owned() }
            }),
            System::Schedule(schedule) => schedule.check(),
            System::Model(model) => model.check(),
            System::Threat(threat) => threat.check(),
        }
    }

    pub(super) fn system(&self) -> Result<System<'_>, Problem> {
        let given = [
            self.store.as_ref().map(System::Store),
            self.schedule.as_ref().map(System::Schedule),
            self.model.as_ref().map(System::Model),
            self.threat.as_ref().map(System::Threat),
        ];
        let mut given = given.into_iter().flatten();
        let only = given.next().filter(|_| given.next().is_none());
        only.ok_or_else(|| Problem {
            path: String::new(),
            message: format!("expected exactly one of {}", SYSTEMS.join(", ")),
        })
    }

    /// As a file.
    pub fn to_yaml(&self) -> String {
        to_yaml(self)
    }

    /// The same schedule with other steps.
    pub(super) fn with_steps(&self, steps: Vec<Step>) -> Self {
        Self { schedule: self.schedule.clone().map(|schedule| Schedule { steps, ..schedule }), ..self.empty_copy() }
    }

    /// The frame for another run of the same system. The summary is about this run, and stays behind.
    pub(super) fn empty_copy(&self) -> Self {
        Self { version: self.version, title: self.title.clone(), ..Self::default() }
    }
}

pub(super) fn to_link(text: &str) -> Option<String> {
    (text.len() <= LINK_TEXT_MAX).then(|| format!("{LINK_PREFIX}{}", pack(text.as_bytes())))
}

/// The text in a link of the laboratory, or in an address that ends in one; `None` for anything else.
pub(super) fn from_link(link: &str) -> Option<Result<String, String>> {
    let payload = link.rsplit('#').next()?.strip_prefix(LINK_PREFIX).filter(|_| !link.contains(char::is_whitespace))?;
    let text = Some(payload).filter(|payload| payload.len() <= LINK_LIMIT).and_then(|payload| unpack(payload).ok());
    Some(text.ok_or_else(|| "the link was cut or changed, or holds too much".to_owned()))
}
