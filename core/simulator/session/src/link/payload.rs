//! The stored form of a link: its versions, its JSON payload, and the checks of what is read.

use super::{DRAFT_PARAM, LINK_LIMIT, LinkError, RunLink, scenario_with_inputs, v2};
use crate::builtin;
use crate::session::{
    BRANCH_NAME_MAX, BRANCHES_MAX, BranchTree, INTERMEDIATE_HASHES_MAX, IntermediateHash,
    ScenarioSource, SharedBranch,
};
use miniz_oxide::inflate::TINFLStatus;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use switchyard_base::clock::Time;
use switchyard_base::hint;
use switchyard_base::ids::Seq;
use switchyard_base::packing::{pack, unpack};
use switchyard_base::program;
use switchyard_scenario::{Policies, Scenario, Step, TEXT_LIMIT, from_text};
use switchyard_text::{Message, message, phrase};

/// The prefix of the current link format.
const FORMAT: &str = "v3";
/// The prefix of links that have a single branch.
const FORMAT_1: &str = "v1";
/// The prefixes of all formats that can be read.
const FORMATS: [&str; 3] = [FORMAT, "v2", FORMAT_1];

/// The maximum number of entries in a link's view state.
const VIEW_ENTRIES_MAX: usize = 32;
/// The maximum length of a key or value in a link's view state, in bytes.
const VIEW_BYTES_MAX: usize = 4_096;

/// The maximum number of overrides in one lane (competing configuration) of a race, which is a
/// side-by-side comparison. Each causes the scenario to be parsed again.
const OVERRIDES_MAX: usize = 32;

/// The JSON payload of a link, in any format.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct LinkPayload {
    /// The version of the program that made the link.
    engine: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    builtin: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    scenario: Option<Scenario>,
    /// The user's text of the scenario, which takes the place of `builtin` and `scenario`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    source: Option<String>,
    /// The second part of the scenario in format 2.
    #[serde(skip_serializing, deserialize_with = "program::read_unless_small")]
    additions: Option<serde_json::Value>,
    /// The user's inputs in format 1, whose links had a single branch. Unused in the current
    /// format.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<Step>,
    /// The branches. An empty list means one branch without inputs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    branches: Vec<PackedBranch>,
    #[serde(skip_serializing_if = "is_first")]
    branch: usize,
    /// The index of the branch that is compared with the current one.
    #[serde(rename = "beside", skip_serializing_if = "Option::is_none")]
    compared: Option<usize>,
    #[serde(skip_serializing_if = "is_start")]
    at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    fingerprint: Option<String>,
    /// Intermediate hashes, as pairs of an event's sequence number and a hash.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    marks: Vec<(u64, u32)>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(deserialize_with = "program::read_unless_small")]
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
    /// The time at which the branch forks from its parent.
    #[serde(skip_serializing_if = "is_start")]
    from: Time,
    /// The time up to which the branch has been simulated.
    #[serde(skip_serializing_if = "is_start")]
    known: Time,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<Step>,
}

fn is_start(at: &Time) -> bool {
    *at == Time::ZERO
}

fn is_first(index: &usize) -> bool {
    *index == 0
}

impl LinkPayload {
    pub(super) fn new(link: &RunLink) -> Self {
        let source = program::unless_trimmed(link.source.as_ref());
        let source = source.filter(|source| *source.scenario() == link.scenario);
        let builtin = builtin::key_of(&link.scenario).filter(|_| source.is_none());
        let branch = |branch: &SharedBranch| PackedBranch {
            name: branch.name.clone(),
            parent: branch.parent.map(|(parent, _)| parent),
            from: branch.parent.map_or(Time::ZERO, |(_, from)| from),
            known: branch.known_until,
            inputs: branch.inputs.clone(),
        };
        let is_default_tree = link.tree == BranchTree::single_branch(Vec::new());
        let branches = if is_default_tree {
            Vec::new()
        } else {
            link.tree.branches.iter().map(branch).collect()
        };

        Self {
            engine: link.engine.clone(),
            scenario: (builtin.is_none() && source.is_none()).then(|| link.scenario.clone()),
            source: source.map(|source| source.text().to_owned()),
            builtin: builtin.map(str::to_owned),
            additions: None,
            inputs: Vec::new(),
            branches,
            branch: link.tree.current,
            compared: link.tree.compared,
            at: link.at,
            fingerprint: link.fingerprint.map(|hash| format!("{hash:016x}")),
            marks: link.marks.iter().map(|mark| (mark.seq.0, mark.hash)).collect(),
            lanes: link.lanes.clone(),
            lane_sets: link.lane_sets.clone(),
            view: link.view.clone(),
        }
    }

    pub(super) fn text(&self) -> String {
        let text =
            pack(&serde_json::to_vec(self).expect("scenarios have text keys and finite numbers"));
        format!("{FORMAT}.{}.{text}", text.len())
    }

    /// Takes the scenario of a payload of version `format`, and checks it.
    fn scenario(&mut self, format: &str) -> Result<Scenario, LinkError> {
        let mut scenario = match (self.scenario.take(), &self.builtin) {
            (Some(scenario), _) => scenario,
            (None, Some(key)) if format == FORMAT => find_builtin(key)?,
            (None, Some(key)) => v2::first_part(find_builtin(key)?),
            (None, None) => {
                return Err(LinkError(message!(
                    "there is no scenario in the link",
                    "链接中没有场景"
                )));
            }
        };

        if let Some(additions) = program::unless_trimmed(self.additions.take()) {
            if format == FORMAT {
                return Err(invalid_content(phrase!(
                    "additions: expected in scenario",
                    "additions：应写在 scenario 中"
                )));
            }
            scenario = v2::join(&scenario, additions).map_err(invalid_content)?;
        }
        scenario.normalise();
        scenario.check().map_err(invalid_content)?;
        Ok(scenario)
    }

    /// Moves the inputs of a payload of version `format` to where the current format has them.
    fn migrated(self, format: &str) -> Result<Self, LinkError> {
        match format {
            FORMAT_1 => Ok(Self {
                branches: vec![PackedBranch { inputs: self.inputs, ..PackedBranch::default() }],
                inputs: Vec::new(),
                ..self
            }),
            _ if self.inputs.is_empty() => Ok(self),
            _ => Err(invalid_content(phrase!(
                "inputs: expected in branches",
                "inputs：应写在 branches 中"
            ))),
        }
    }

    /// Takes the branches and checks that they form a valid tree.
    fn tree(&mut self) -> Result<BranchTree, LinkError> {
        let mut branches = Vec::new();
        for (index, packed) in std::mem::take(&mut self.branches).into_iter().enumerate() {
            let path = format!("branches.{index}");
            let is_too_long =
                packed.name.as_ref().is_some_and(|name| name.chars().count() > BRANCH_NAME_MAX);
            if is_too_long {
                return Err(invalid_content(message!(
                    "{path}.name: a branch's name has at most {BRANCH_NAME_MAX} characters",
                    "{path}.name：分支名最多 {BRANCH_NAME_MAX} 个字符"
                )));
            }
            if packed.parent.is_some() != (index > 0)
                || packed.parent.is_some_and(|parent| parent >= index)
            {
                return Err(invalid_content(message!(
                    "{path}.parent: every branch but the first must fork from an earlier one",
                    "{path}.parent：除第一个以外，每个分支都应源自前面的某个分支"
                )));
            }

            let parent = packed.parent.map(|parent| (parent, packed.from));
            branches.push(SharedBranch {
                name: packed.name,
                parent,
                known_until: packed.known,
                inputs: packed.inputs,
            });
        }
        if branches.is_empty() {
            branches.push(SharedBranch::default());
        }

        let count = branches.len();
        if count > BRANCHES_MAX {
            return Err(invalid_content(message!(
                "branches: there are {count}, and at most {BRANCHES_MAX}",
                "branches：有 {count} 个，最多 {BRANCHES_MAX} 个"
            )));
        }
        let compared = self.compared;
        if self.branch >= count
            || compared.is_some_and(|compared| compared >= count || compared == self.branch)
        {
            return Err(invalid_content(message!(
                "branch, beside: two of {count} branches were expected, counted from 0",
                "branch、beside：应为 {count} 个分支中的两个，从 0 开始编号"
            )));
        }
        Ok(BranchTree { branches, current: self.branch, compared })
    }
}

fn find_builtin(key: &str) -> Result<Scenario, LinkError> {
    builtin::scenario(key).ok_or_else(|| {
        let key = hint::truncate_for_message(key);
        LinkError(message!(
            "the link names the built-in scenario {key:?}, which this program does not have",
            "链接使用内置场景“{key}”，而本程序中没有它"
        ))
    })
}

pub(super) fn invalid_content(problem: impl fmt::Display) -> LinkError {
    LinkError(message!("the link's content is wrong: {problem}", "链接的内容有误：{problem}"))
}

pub(super) fn read(text: &str) -> Result<RunLink, LinkError> {
    let fail = |message: Message| Err(LinkError(message));
    if text.len() > LINK_LIMIT {
        return fail(message!(
            "the link has more than {LINK_LIMIT} characters",
            "链接超过 {LINK_LIMIT} 个字符"
        ));
    }

    let (format, payload) = payload(text)?;
    let json = match unpack(payload) {
        Ok(json) => json,
        Err(TINFLStatus::HasMoreOutput) => {
            return fail(message!(
                "the link unpacks to more than {} MB",
                "链接解压后超过 {} MB",
                TEXT_LIMIT / 1_000_000
            ));
        }
        Err(_) => {
            return fail(message!(
                "characters of the link were changed: its checksum does not match",
                "链接有字符被改动：校验和不符"
            ));
        }
    };
    let mut packed = from_text::<LinkPayload>(&json).map_err(invalid_content)?.migrated(format)?;
    let mut tree = packed.tree()?;
    // The small program can neither check inputs nor compare branches.
    let is_plain = matches!(&tree.branches[..], [branch] if branch.inputs.is_empty());
    if program::is_small() && !is_plain {
        return fail(message!("the link needs the playground", "此链接需要完整的演练场"));
    }

    let source = program::unless_trimmed(packed.source.as_deref()).map(ScenarioSource::parse);
    let source = source.transpose().map_err(invalid_content)?;
    let scenario = match &source {
        Some(source) => source.scenario().clone(),
        None => packed.scenario(format)?,
    };
    for branch in tree.branches.iter_mut().filter(|branch| !branch.inputs.is_empty()) {
        scenario.resolve_all(&mut branch.inputs);
        scenario_with_inputs(&scenario, &branch.inputs).check().map_err(invalid_content)?;
    }

    let fingerprint = match packed.fingerprint.map(|hex| u64::from_str_radix(&hex, 16)) {
        None => None,
        Some(Ok(hash)) => Some(hash),
        Some(Err(_)) => {
            return fail(message!("the link's fingerprint is not a number", "链接的指纹不是数字"));
        }
    };
    if packed.marks.len() > INTERMEDIATE_HASHES_MAX {
        return Err(invalid_content(message!(
            "marks: there are at most {INTERMEDIATE_HASHES_MAX}",
            "marks：最多 {INTERMEDIATE_HASHES_MAX} 个"
        )));
    }
    if packed.lane_sets.iter().any(|overrides| overrides.len() > OVERRIDES_MAX) {
        return Err(invalid_content(message!(
            "lane_sets: there are at most {OVERRIDES_MAX}",
            "lane_sets：最多 {OVERRIDES_MAX} 个"
        )));
    }
    let is_too_long = packed
        .view
        .iter()
        .any(|(key, value)| key != DRAFT_PARAM && key.len().max(value.len()) > VIEW_BYTES_MAX);
    if packed.view.len() > VIEW_ENTRIES_MAX || is_too_long {
        return Err(invalid_content(message!(
            "view: there are at most {VIEW_ENTRIES_MAX} words of {VIEW_BYTES_MAX} bytes",
            "view：最多 {VIEW_ENTRIES_MAX} 个词，每个 {VIEW_BYTES_MAX} 字节"
        )));
    }

    Ok(RunLink {
        scenario,
        source,
        tree,
        at: packed.at,
        fingerprint,
        marks: packed
            .marks
            .into_iter()
            .map(|(seq, hash)| IntermediateHash { seq: Seq(seq), hash })
            .collect(),
        lanes: packed.lanes,
        lane_sets: packed.lane_sets,
        view: packed.view,
        engine: packed.engine,
    })
}

/// Splits `fragment` into its format version and the rest, if the version is supported.
pub(super) fn format_of(fragment: &str) -> Option<(&'static str, &str)> {
    let (version, rest) = fragment.split_once('.')?;
    FORMATS.into_iter().find(|format| *format == version).map(|format| (format, rest))
}

/// Returns a link's format version and its encoded payload.
fn payload(text: &str) -> Result<(&'static str, &str), LinkError> {
    let fail = |message: Message| Err(LinkError(message));
    let fragment = text.trim().rsplit('#').next().unwrap_or_default();
    let Some((version, _)) = fragment.split_once('.') else {
        return fail(message!(
            "there is no run in this link: expected #{FORMAT}. and what follows",
            "这个链接中没有运行：应以 #{FORMAT}. 开头，后面是内容"
        ));
    };
    let Some((format, rest)) = format_of(fragment) else {
        let version: String = version.chars().take(12).collect();
        return fail(message!(
            "the link is of format {version:?}, and this program reads {FORMAT_1} to {FORMAT}",
            "链接的格式是“{version}”，而本程序读取 {FORMAT_1} 到 {FORMAT}"
        ));
    };

    let Some((count, rest)) = rest.split_once('.') else {
        return fail(message!(
            "the link ends after {} characters, before its content",
            "链接到第 {} 个字符就结束，没有内容",
            fragment.len()
        ));
    };
    let Ok(count) = count.parse::<usize>() else {
        return fail(message!(
            "the link's length was expected after {format}.",
            "{format}. 之后应为链接的长度"
        ));
    };

    match rest.get(..count) {
        Some(payload) => Ok((format, payload)),
        None if rest.len() < count => fail(message!(
            "the link ends after {} of {count} characters: it was cut",
            "链接不完整：共 {count} 个字符，只有 {} 个",
            rest.len()
        )),
        None => fail(message!("the link contains invalid characters", "链接中有不应出现的字符")),
    }
}
