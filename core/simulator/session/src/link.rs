//! Shareable links that encode a run: the scenario, the user's inputs in each branch (alternative
//! timeline), and the time being viewed.
//!
//! A link such as `v3.640.eNqd...` consists of the format version, the payload's length and the
//! payload, which is zlib-compressed JSON in base64url. The zlib checksum detects an altered link,
//! and the length detects a truncated one. An unchanged built-in scenario is referenced by its key,
//! which keeps its links short. A scenario that the user wrote is stored as that text. The link is
//! stored in a URL's fragment, so it is never sent to a server.

pub use switchyard_base::limit::LINK_LIMIT;

use crate::session::{
    BranchTree, IntermediateHash, OPENING_STEPS_MAX, ReplayDivergence, ScenarioSource, Session,
};
use payload::{LinkPayload, format_of, invalid_content, read};
use std::collections::BTreeMap;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_base::program;
use switchyard_scenario::{Policies, Problem, Scenario, Step};
use switchyard_text::Message;

mod payload;
mod v2;

/// The key in [`RunLink::view`] of an editor's text that does not run, such as a script with an
/// error. Only the size of a link limits its value.
#[doc(hidden)]
pub const DRAFT_PARAM: &str = "draft";

/// The contents of a link.
///
/// ```
/// # mod switchyard { pub use {switchyard_scenario as scenario, switchyard_session::*}; }
/// use switchyard::{link::RunLink, scenario::RunConfig, session::Session};
///
/// let config = RunConfig::parse(
///     "{version: 1, nodes: [{name: cpu}], workload: [{tasks: [{work: 8s}, {work: 2s}]}]}",
/// )?;
/// let mut session = Session::from_config(config)?;
/// session.seek("9s".parse()?);
/// // The playground opens this text after `play/#`.
/// let text = RunLink::from_session(&session).try_encode()?;
///
/// let (replayed, _divergence) = RunLink::decode(&text)?.open()?;
/// assert_eq!(replayed.fingerprint(), session.fingerprint());
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, PartialEq)]
pub struct RunLink {
    /// The scenario.
    pub scenario: Scenario,
    /// The user's text of the scenario. It is left out of the link if `scenario` has changed since.
    pub source: Option<ScenarioSource>,
    /// The branches of the run, with the user's inputs in each.
    pub tree: BranchTree,
    /// The simulated time being viewed.
    pub at: Time,
    /// The hash of the trace at time `at`, if the link's creator included it. A replay with another
    /// hash is not the run that was shared.
    pub fingerprint: Option<u64>,
    /// Intermediate hashes, which locate the point at which a replay diverges from the shared run.
    pub marks: Vec<IntermediateHash>,
    /// The policies of each lane (competing configuration) of a race. Empty if there was no race.
    pub lanes: Vec<Policies>,
    /// Each lane's `(path, value)` overrides other than its policies. Empty if no lane has any.
    pub lane_sets: Vec<Vec<(String, String)>>,
    /// The state of the user interface, as keys and values that the web page defines.
    pub view: BTreeMap<String, String>,
    /// The version of the program that made the link.
    pub engine: String,
}

impl RunLink {
    /// Creates a link to the start of `scenario`.
    pub fn from_scenario(scenario: Scenario) -> Self {
        Self {
            scenario,
            source: None,
            tree: BranchTree::single_branch(Vec::new()),
            at: Time::ZERO,
            fingerprint: None,
            marks: Vec::new(),
            lanes: Vec::new(),
            lane_sets: Vec::new(),
            view: BTreeMap::new(),
            engine: env!("CARGO_PKG_VERSION").to_owned(),
        }
    }

    /// Creates a link to the current time of `session`, with its text, branches and hashes.
    pub fn from_session(session: &Session) -> Self {
        Self {
            source: session.source().cloned(),
            tree: session.tree(),
            at: session.now(),
            fingerprint: Some(session.fingerprint().value()),
            marks: session.intermediate_hashes(),
            ..Self::from_scenario(session.scenario().clone())
        }
    }

    /// Creates a link to only the current branch of `session`, at time `at` with the given
    /// `fingerprint`.
    pub fn from_branch(session: &Session, at: Time, fingerprint: Option<u64>) -> Self {
        Self {
            tree: BranchTree::single_branch(session.inputs().to_vec()),
            at,
            fingerprint,
            ..Self::from_scenario(session.scenario().clone())
        }
    }

    /// Returns the scenario with the inputs of the current branch appended to its script.
    pub fn to_scenario(&self) -> Scenario {
        scenario_with_inputs(&self.scenario, self.inputs())
    }

    /// Returns the user's inputs in the branch being viewed.
    pub fn inputs(&self) -> &[Step] {
        self.tree.branches.get(self.tree.current).map_or(&[], |branch| &branch.inputs)
    }

    /// Replays the shared session. Also returns where the replay diverged from the run of the
    /// link's creator, or `None` if it did not.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid. The error is the first problem found.
    pub fn open(self) -> Result<(Session, Option<ReplayDivergence>), Problem> {
        self.open_within(OPENING_STEPS_MAX)
    }

    /// Returns whether any of the link's branches or lanes uses a scripted policy.
    pub fn has_script(&self) -> bool {
        let mut inputs = self.tree.branches.iter().flat_map(|branch| &branch.inputs);
        self.scenario.has_script()
            || inputs.any(|step| step.input.has_script())
            || self.lanes.iter().any(Policies::has_script)
    }

    /// Replays the shared session like [`RunLink::open`], taking at most `steps_max` steps.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid, or if the link's time is not reached.
    pub fn open_within(
        self,
        steps_max: u64,
    ) -> Result<(Session, Option<ReplayDivergence>), Problem> {
        let Self { scenario, source, tree, at, fingerprint, marks, .. } = self;
        let mut session = Session::from_tree(scenario, tree, at, steps_max)?;
        if let Some(source) = program::unless_trimmed(source) {
            session.set_source(source);
        }

        let is_same_run = fingerprint.is_none_or(|hash| session.seek_fingerprint(hash));
        let divergence = (!is_same_run).then(|| session.find_divergence(&marks));
        Ok((session, divergence))
    }

    /// Returns the link's text, without `#`.
    pub fn encode(&self) -> String {
        LinkPayload::new(self).text()
    }

    /// Returns the text of [`RunLink::encode`], after checking that it can be decoded.
    ///
    /// # Errors
    /// Returns an error if the link is too long, if its scenario is invalid, or if it has a
    /// [custom policy](switchyard_base::policy::Policy::custom).
    pub fn try_encode(&self) -> Result<String, LinkError> {
        // The link would have `null` for a number that is not finite, and could then be valid.
        self.scenario.check().map_err(invalid_content)?;

        let text = self.encode();
        Self::decode(&text)?;
        Ok(text)
    }

    /// Decodes a link from its text, with or without `#`, or from a whole URL.
    ///
    /// # Errors
    /// Returns an error if the link is truncated, altered or of an unknown version, or if its
    /// scenario is invalid.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        read(text)
    }
}

/// An error in decoding a link, as a message for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkError(pub Message);

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for LinkError {}

/// Returns the text of a link to a run with a single branch, without `#`.
pub fn encode(scenario: &Scenario, inputs: &[Step], at: Time, fingerprint: Option<u64>) -> String {
    RunLink {
        tree: BranchTree::single_branch(inputs.to_vec()),
        at,
        fingerprint,
        ..RunLink::from_scenario(scenario.clone())
    }
    .encode()
}

/// Returns whether `text` looks like a link, even a damaged one: a fragment with or without `#`, or
/// a URL that ends in one, possibly after a few words. A YAML or JSON document is not a link, even
/// if it begins with a comment or quotes a link.
pub fn is_link(text: &str) -> bool {
    let text = text.trim();
    let starts_with_length =
        |rest: &str| rest.split_once('.').is_some_and(|(count, _)| count.parse::<usize>().is_ok());
    if let Some(fragment) = text.strip_prefix('#') {
        // Email wraps a long link over several lines. A document would have a colon after its first
        // key.
        let is_wrapped = !text.contains(':')
            && format_of(fragment).is_some_and(|(_, rest)| starts_with_length(rest));
        return is_wrapped || !text.contains(char::is_whitespace);
    }
    let (before, fragment) = text.rsplit_once('#').unwrap_or(("", text));
    // A Windows shortcut file has one line before its URL.
    let is_document =
        text.starts_with('{') || before.contains('#') || before.matches('\n').count() > 1;
    text.starts_with("http://")
        || text.starts_with("https://")
        || !is_document && format_of(fragment).is_some_and(|(_, rest)| starts_with_length(rest))
}

fn scenario_with_inputs(scenario: &Scenario, inputs: &[Step]) -> Scenario {
    let mut extended = scenario.clone();
    extended.script.extend_from_slice(inputs);
    extended
}
