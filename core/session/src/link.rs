//! Links that carry a run: the scenario, what was done to it in each branch, and the moment that was looked at.
//!
//! `v2.640.eNqd...`: the format's version, how many characters follow, and those characters: base64url of JSON packed
//! by zlib, whose checksum tells a changed link from a good one, as the count tells a cut one. A built-in scenario
//! that is unchanged goes by its key, which keeps its links short. The link stands in a page's fragment, so no
//! server ever sees it.

pub use switchyard_base::limit::LINK_LIMIT;

use crate::builtin;
use crate::session::{BRANCHES_MAX, Departure, MARKS_MAX, Mark, NAME_MAX, Session, SharedBranch, Tree};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_base::hint;
use switchyard_base::ids::Seq;
use switchyard_scenario::{Additions, Policies, Problem, RunConfig, Scenario, Step, TEXT_LIMIT, from_text};

/// The format's version, as links spell it ...
const FORMAT: &str = "v2";
/// ... and the older one that is read, too.
const FORMAT_1: &str = "v1";

/// The most words about the view, and the longest of them in bytes.
const VIEW_MAX: (usize, usize) = (16, 64);

/// The most paths that one lane sets: each has the scenario read anew.
const SETS_MAX: usize = 32;

/// What a link of version 0.1.0 carries; [`RunLink`] has the rest.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The scenario.
    pub scenario: Scenario,
    /// What was done by hand: every branch.
    pub tree: Tree,
    /// The moment that was looked at.
    pub at: Time,
    /// The trace's hash at that moment, when the maker of the link gave one: a run that comes to another is not the
    /// run that was shared.
    pub fingerprint: Option<u64>,
    /// Hashes on the way there, by which a run that comes to another one sees since when.
    pub marks: Vec<Mark>,
    /// The policies of the lanes that raced; none when there was no race.
    pub lanes: Vec<Policies>,
    /// By lane, the paths and values that it sets beside its policies; empty when no lane does.
    pub lane_sets: Vec<Vec<(String, String)>>,
    /// What was shown of it, in the page's own words.
    pub view: BTreeMap<String, String>,
    /// The version of the program that made the link.
    pub engine: String,
}

impl Link {
    /// A link to the start of a scenario.
    pub fn to(scenario: Scenario) -> Self {
        Self {
            scenario,
            tree: Tree::lone(Vec::new()),
            at: Time::ZERO,
            fingerprint: None,
            marks: Vec::new(),
            lanes: Vec::new(),
            lane_sets: Vec::new(),
            view: BTreeMap::new(),
            engine: env!("CARGO_PKG_VERSION").to_owned(),
        }
    }

    /// A link to the present moment of a session, with everything that is known of it.
    pub fn of(session: &Session) -> Self {
        Self {
            tree: session.tree(),
            at: session.now(),
            fingerprint: Some(session.fingerprint().value()),
            marks: session.marks(),
            ..Self::to(session.scenario().clone())
        }
    }

    /// What was done by hand in the branch that was looked at.
    pub fn inputs(&self) -> &[Step] {
        self.tree.branches.get(self.tree.present).map_or(&[], |branch| &branch.inputs)
    }

    /// The session that was shared, and where it left the one that the maker of the link had; `None` when it is the same.
    ///
    /// # Errors
    /// The first thing that is wrong with the scenario.
    pub fn open(self) -> Result<(Session, Option<Departure>), Problem> {
        RunLink::from(self).open()
    }

    /// Whether a script decides in any of its branches or lanes.
    pub fn has_script(&self) -> bool {
        let mut inputs = self.tree.branches.iter().flat_map(|branch| &branch.inputs);
        self.scenario.has_script()
            || inputs.any(|step| step.input.has_script())
            || self.lanes.iter().any(Policies::has_script)
    }

    /// The link's text, without `#`.
    pub fn encode(&self) -> String {
        Packed::of(self).text()
    }
}

/// All that a link carries.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct RunLink {
    /// The scenario, and what was done and shown.
    pub link: Link,
    /// The later keys of the scenario.
    pub additions: Additions,
}

impl From<Link> for RunLink {
    fn from(link: Link) -> Self {
        Self { link, additions: Additions::default() }
    }
}

impl RunLink {
    /// A link to the start of a run.
    pub fn to(config: RunConfig) -> Self {
        Self { link: Link::to(config.scenario), additions: config.additions }
    }

    /// As [`Link::of`].
    pub fn of(session: &Session) -> Self {
        Self { link: Link::of(session), additions: session.config().additions.clone() }
    }

    /// A link to the present branch of a session alone, at a moment with its fingerprint.
    pub fn of_branch(session: &Session, at: Time, fingerprint: Option<u64>) -> Self {
        let Self { link, additions } = Self::to(session.config().clone());
        Self { link: Link { tree: Tree::lone(session.inputs().to_vec()), at, fingerprint, ..link }, additions }
    }

    /// The configuration, with the inputs of the present branch at the end of its script.
    pub fn to_config(&self) -> RunConfig {
        config_with_inputs(&self.link.scenario, &self.additions, self.link.inputs())
    }

    /// As [`Link::open`].
    ///
    /// # Errors
    /// As there.
    pub fn open(self) -> Result<(Session, Option<Departure>), Problem> {
        let Link { scenario, tree, at, fingerprint, marks, .. } = self.link;
        let session = Session::from_config_and_tree(RunConfig::new(scenario, self.additions), tree, at)?;
        let same = fingerprint.is_none_or(|hash| hash == session.fingerprint().value());
        let departure = (!same).then(|| session.departure(&marks));
        Ok((session, departure))
    }

    /// The link's text, without `#`.
    pub fn encode(&self) -> String {
        Packed { additions: self.additions.clone(), ..Packed::of(&self.link) }.text()
    }

    /// Reads a link: its text with or without `#`, or a whole address.
    ///
    /// # Errors
    /// As for [`decode`].
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        read(text)
    }
}

/// Why a link cannot be followed, in a sentence for the person who has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkError(pub String);

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for LinkError {}

/// What is packed, in this format and in the older one.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Packed {
    engine: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    builtin: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    scenario: Option<Scenario>,
    #[serde(skip_serializing_if = "Additions::is_empty")]
    additions: Additions,
    /// In format 1 only: what was done in the one branch that its links had.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<Step>,
    /// None stands for one in which nothing was done.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    branches: Vec<PackedBranch>,
    #[serde(skip_serializing_if = "is_first")]
    branch: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    beside: Option<usize>,
    #[serde(skip_serializing_if = "is_start")]
    at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    fingerprint: Option<String>,
    /// Pairs of an event's number and a hash.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    marks: Vec<(u64, u32)>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lanes: Vec<Policies>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    lane_sets: Vec<Vec<(String, String)>>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    view: BTreeMap<String, String>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct PackedBranch {
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    parent: Option<usize>,
    #[serde(skip_serializing_if = "is_start")]
    from: Time,
    #[serde(skip_serializing_if = "is_start")]
    known: Time,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<Step>,
}

fn is_start(at: &Time) -> bool {
    *at == Time::ZERO
}

fn is_first(place: &usize) -> bool {
    *place == 0
}

impl Packed {
    fn of(link: &Link) -> Self {
        let builtin = builtin::key_of(&link.scenario);
        let branch = |branch: &SharedBranch| PackedBranch {
            name: branch.name.clone(),
            parent: branch.parent.map(|(parent, _)| parent),
            from: branch.parent.map_or(Time::ZERO, |(_, from)| from),
            known: branch.known_until,
            inputs: branch.inputs.clone(),
        };
        let bare = link.tree == Tree::lone(Vec::new());
        Self {
            engine: link.engine.clone(),
            scenario: builtin.is_none().then(|| link.scenario.clone()),
            builtin: builtin.map(str::to_owned),
            additions: Additions::default(),
            inputs: Vec::new(),
            branches: link.tree.branches.iter().filter(|_| !bare).map(branch).collect(),
            branch: link.tree.present,
            beside: link.tree.beside,
            at: link.at,
            fingerprint: link.fingerprint.map(|hash| format!("{hash:016x}")),
            marks: link.marks.iter().map(|mark| (mark.seq.0, mark.hash)).collect(),
            lanes: link.lanes.clone(),
            lane_sets: link.lane_sets.clone(),
            view: link.view.clone(),
        }
    }

    fn text(&self) -> String {
        let text = pack(&serde_json::to_vec(self).expect("scenarios have text keys and finite numbers"));
        format!("{FORMAT}.{}.{text}", text.len())
    }

    /// The same in the present format.
    fn migrated(self, format: &str) -> Result<Self, LinkError> {
        match format {
            FORMAT_1 => Ok(Self {
                branches: vec![PackedBranch { inputs: self.inputs, ..PackedBranch::default() }],
                inputs: Vec::new(),
                ..self
            }),
            _ if self.inputs.is_empty() => Ok(self),
            _ => Err(invalid_content("inputs: expected in branches")),
        }
    }

    /// Its branches, if they hang together.
    fn tree(&mut self) -> Result<Tree, LinkError> {
        let mut branches = Vec::new();
        for (place, packed) in std::mem::take(&mut self.branches).into_iter().enumerate() {
            let path = format!("branches.{place}");
            let long = packed.name.as_ref().is_some_and(|name| name.chars().count() > NAME_MAX);
            if long {
                return Err(invalid_content(format!("{path}.name: a branch's name has at most {NAME_MAX} characters")));
            }
            if packed.parent.is_some() != (place > 0) || packed.parent.is_some_and(|parent| parent >= place) {
                return Err(invalid_content(format!(
                    "{path}.parent: every branch but the first hangs on an earlier one"
                )));
            }
            let parent = packed.parent.map(|parent| (parent, packed.from));
            branches.push(SharedBranch { name: packed.name, parent, known_until: packed.known, inputs: packed.inputs });
        }
        if branches.is_empty() {
            branches.push(SharedBranch::default());
        }
        let count = branches.len();
        if count > BRANCHES_MAX {
            return Err(invalid_content(format!("branches: there are {count}, and at most {BRANCHES_MAX}")));
        }
        let beside = self.beside;
        if self.branch >= count || beside.is_some_and(|beside| beside >= count || beside == self.branch) {
            return Err(invalid_content(format!(
                "branch, beside: two of {count} branches were expected, counted from 0"
            )));
        }
        Ok(Tree { branches, present: self.branch, beside })
    }
}

fn invalid_content(problem: impl fmt::Display) -> LinkError {
    LinkError(format!("the link's content is wrong: {problem}"))
}

/// The text of a link to a run of one branch, without `#`.
pub fn encode(scenario: &Scenario, inputs: &[Step], at: Time, fingerprint: Option<u64>) -> String {
    Link { tree: Tree::lone(inputs.to_vec()), at, fingerprint, ..Link::to(scenario.clone()) }.encode()
}

/// True when a text is meant as a link, even a damaged one: with or without `#`, or as an address that ends in one, which may
/// have a few words before it. A document is none, although it begins with a comment or cites a link.
pub fn is_link(text: &str) -> bool {
    let text = text.trim();
    let counted = |rest: &str| rest.split_once('.').is_some_and(|(count, _)| count.parse::<usize>().is_ok());
    if let Some(fragment) = text.strip_prefix('#') {
        // Mail breaks a long link into lines. A document has a colon after its first key.
        let is_wrapped = !text.contains(':') && format_of(fragment).is_some_and(|(_, rest)| counted(rest));
        return is_wrapped || !text.contains(char::is_whitespace);
    }
    let (before, fragment) = text.rsplit_once('#').unwrap_or(("", text));
    // A shortcut of Windows has one line before its address.
    let is_document = text.starts_with('{') || before.contains('#') || before.matches('\n').count() > 1;
    text.starts_with("http://")
        || text.starts_with("https://")
        || !is_document && format_of(fragment).is_some_and(|(_, rest)| counted(rest))
}

/// Reads a link: its text with or without `#`, or a whole address.
///
/// # Errors
/// Why the link cannot be followed: cut, changed, of another version, or with a scenario that does not run. It refuses
/// a link that only [`RunLink::decode`] can hold.
pub fn decode(text: &str) -> Result<Link, LinkError> {
    let RunLink { link, additions } = read(text)?;
    if additions.is_empty() {
        Ok(link)
    } else {
        Err(LinkError("the link's scenario has keys that are not supported here".to_owned()))
    }
}

fn read(text: &str) -> Result<RunLink, LinkError> {
    let fail = |message: String| Err(LinkError(message));
    if text.len() > LINK_LIMIT {
        return fail(format!("the link has more than {LINK_LIMIT} characters"));
    }
    let (format, payload) = payload(text)?;
    let json = match unpack(payload) {
        Ok(json) => json,
        Err(TINFLStatus::HasMoreOutput) => {
            return fail(format!("the link unpacks to more than {} MB", TEXT_LIMIT / 1_000_000));
        }
        Err(_) => return fail("characters of the link were changed: its checksum does not match".to_owned()),
    };
    let mut packed = from_text::<Packed>(&json).map_err(invalid_content)?.migrated(format)?;
    let tree = packed.tree()?;
    let scenario = match (packed.scenario, packed.builtin) {
        (Some(scenario), _) => scenario,
        (None, Some(key)) => match builtin::scenario(&key) {
            Some(scenario) => scenario,
            None => {
                let key = hint::short(&key);
                return fail(format!("the link names the built-in scenario {key:?}, which this program does not have"));
            }
        },
        (None, None) => return fail("there is no scenario in the link".to_owned()),
    };
    let config = RunConfig::new(scenario, packed.additions);
    config.check().map_err(invalid_content)?;
    let RunConfig { scenario, additions, .. } = config;
    for branch in tree.branches.iter().filter(|branch| !branch.inputs.is_empty()) {
        config_with_inputs(&scenario, &additions, &branch.inputs).check().map_err(invalid_content)?;
    }
    let fingerprint = match packed.fingerprint.map(|hex| u64::from_str_radix(&hex, 16)) {
        None => None,
        Some(Ok(hash)) => Some(hash),
        Some(Err(_)) => return fail("the link's fingerprint is not a number".to_owned()),
    };
    if packed.marks.len() > MARKS_MAX {
        return Err(invalid_content(format!("marks: there are at most {MARKS_MAX}")));
    }
    if packed.lane_sets.iter().any(|sets| sets.len() > SETS_MAX) {
        return Err(invalid_content(format!("lane_sets: there are at most {SETS_MAX}")));
    }
    let (words, length) = VIEW_MAX;
    let long = packed.view.iter().any(|(key, word)| key.len() > length || word.len() > length);
    if packed.view.len() > words || long {
        return Err(invalid_content(format!("view: there are at most {words} words of {length} bytes")));
    }
    let link = Link {
        scenario,
        tree,
        at: packed.at,
        fingerprint,
        marks: packed.marks.into_iter().map(|(seq, hash)| Mark { seq: Seq(seq), hash }).collect(),
        lanes: packed.lanes,
        lane_sets: packed.lane_sets,
        view: packed.view,
        engine: packed.engine,
    };
    Ok(RunLink { link, additions })
}

/// The format that a fragment names, if it is one that is read, and what follows.
fn format_of(fragment: &str) -> Option<(&'static str, &str)> {
    let (version, rest) = fragment.split_once('.')?;
    [FORMAT, FORMAT_1].into_iter().find(|format| *format == version).map(|format| (format, rest))
}

/// The format, and the characters that hold the content.
fn payload(text: &str) -> Result<(&'static str, &str), LinkError> {
    let fail = |message: String| Err(LinkError(message));
    let fragment = text.trim().rsplit('#').next().unwrap_or_default();
    let Some((version, _)) = fragment.split_once('.') else {
        return fail(format!("there is no run in this link: expected #{FORMAT}. and what follows"));
    };
    let Some((format, rest)) = format_of(fragment) else {
        let version: String = version.chars().take(12).collect();
        return fail(format!("the link is of format {version:?}, and this program reads {FORMAT_1} and {FORMAT}"));
    };
    let Some((count, rest)) = rest.split_once('.') else {
        return fail(format!("the link ends after {} characters, before its content", fragment.len()));
    };
    let Ok(count) = count.parse::<usize>() else {
        return fail(format!("the link's length was expected after {format}."));
    };
    match rest.get(..count) {
        Some(payload) => Ok((format, payload)),
        None if rest.len() < count => {
            fail(format!("the link ends after {} of {count} characters: it was cut", rest.len()))
        }
        None => fail("the link has characters that no link has".to_owned()),
    }
}

#[doc(hidden)]
pub fn pack(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(bytes, 9))
}

#[doc(hidden)]
pub fn unpack(payload: &str) -> Result<String, TINFLStatus> {
    let bytes = URL_SAFE_NO_PAD.decode(payload).map_err(|_| TINFLStatus::Failed)?;
    let json = decompress_to_vec_zlib_with_limit(&bytes, TEXT_LIMIT).map_err(|error| error.status)?;
    String::from_utf8(json).map_err(|_| TINFLStatus::Failed)
}

fn config_with_inputs(scenario: &Scenario, additions: &Additions, inputs: &[Step]) -> RunConfig {
    let mut played = scenario.clone();
    played.script.extend_from_slice(inputs);
    RunConfig::new(played, additions.clone())
}
