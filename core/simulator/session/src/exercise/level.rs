//! Levels: exercises that are played in turns, as in the game "Can you break Raft?".
//!
//! Turns only decide when the page accepts an input. A level is graded and verified like any other
//! exercise, so its completion codes hold nothing but the inputs.

use super::file::{ALLOWED_INPUTS, ExerciseFile, LocalisedText};
use super::rules::parse_conditions;
use super::{entry, input_name};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::{Input, Scenario, Step, from_text, is_default};
use switchyard_text::{Message, message};
use switchyard_trace::predicate::Predicate;

/// The key and YAML source of every level of the game "Can you break Raft?", in order.
pub const LEVELS: &[(&str, &str)] = &[
    entry!("break-standstill"),
    entry!("break-two-crowns"),
    entry!("break-pencil"),
    entry!("break-troublemaker"),
    entry!("break-two-votes"),
    entry!("break-lost-task"),
    entry!("break-old-news"),
    entry!("break-short-memory"),
    entry!("break-figure-eight"),
    entry!("break-twice"),
];

const DEFAULT_TURN: Duration = Duration::from_millis(3_000);
const TURN_MIN: Duration = Duration::from_millis(1);
const TURN_MAX: Duration = Duration::from_millis(60_000);
/// The maximum length of each text of a level, in characters.
const TEXT_LENGTH_MAX: usize = 500;

/// The part of an exercise file that says what a level shows once it is solved.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Ending {
    /// The overrides that switch the rule on, each as `path=value`. The player's moves are replayed
    /// with them.
    #[serde(skip_serializing_if = "is_default")]
    pub set: Vec<String>,
    /// The inputs that repair the player's faults, written like steps of a script without `at`.
    #[serde(rename = "do", skip_serializing_if = "is_default")]
    pub repairs: Vec<Value>,
    /// The lesson of the level, which has to be true for every solution.
    #[serde(skip_serializing_if = "is_default")]
    pub say: LocalisedText,
}

/// The checked rules of a level's turns and of its ending.
#[derive(Clone, Debug)]
pub struct Level {
    /// The number of moves of a good solution.
    pub par: usize,
    /// The simulated time that plays after a move.
    pub turn: Duration,
    /// The conditions that end a turn early.
    pub waits: Vec<Predicate>,
    /// The inputs of [`Ending::repairs`].
    pub repairs: Vec<Input>,
    /// The paths and values of [`Ending::set`].
    pub rule_overrides: Vec<(String, String)>,
}

impl Level {
    /// Returns the level that `file` describes in `scenario`, or `None` if the file has no par.
    pub(super) fn new(file: &ExerciseFile, scenario: &Scenario) -> Result<Option<Self>, Message> {
        if file.par == 0 {
            if file.turn.is_some() || !file.wait.is_empty() || !is_default(&file.ending) {
                return Err(message!(
                    "turn, wait and ending need par",
                    "turn、wait 和 ending 需要 par"
                ));
            }
            return Ok(None);
        }

        check_kind(file, scenario)?;
        check_texts(file)?;
        let turn = file.turn.unwrap_or(DEFAULT_TURN);
        if !(TURN_MIN..=TURN_MAX).contains(&turn) {
            return Err(message!(
                "a turn lasts from {TURN_MIN} to {TURN_MAX}",
                "一个回合的时长应在 {TURN_MIN} 到 {TURN_MAX} 之间"
            ));
        }

        let mut rule_overrides = Vec::new();
        for set in &file.ending.set {
            let (path, value) = set.split_once('=').unwrap_or_default();
            if !path.starts_with("control.") {
                return Err(message!(
                    "ending.set changes only the protocol: expected control.PATH=VALUE",
                    "ending.set 只能修改协议：应为 control.路径=值"
                ));
            }
            rule_overrides.push((path.to_owned(), value.to_owned()));
        }

        Ok(Some(Self {
            par: file.par,
            turn,
            waits: parse_conditions(&mut file.wait.iter().map(String::as_str), scenario)?,
            repairs: file.ending.repairs.iter().map(parse_repair).collect::<Result<_, _>>()?,
            rule_overrides,
        }))
    }

    /// Returns `scenario` with the repairs at time `at`, and with time for them to take effect.
    pub fn with_repairs(&self, mut scenario: Scenario, at: Time) -> Scenario {
        for input in &self.repairs {
            scenario.script.push(Step { at, input: input.clone() });
        }
        // A turn takes up to twice its length, and the run must not be over at its end.
        scenario.until = scenario.until.max(Some(at + Duration(3 * self.turn.0)));
        scenario
    }
}

/// Checks that the keys of `file` fit a level.
fn check_kind(file: &ExerciseFile, scenario: &Scenario) -> Result<(), Message> {
    let has_other_goals = !file.end.is_empty() || !file.tests.is_empty();
    if file.reach.is_empty() || has_other_goals || file.par > file.inputs_max {
        return Err(message!(
            "a level has goals under reach and none under end, and its par is at most inputs_max",
            "关卡的目标应写在 reach 下而不是 end 下，且 par 不能大于 inputs_max"
        ));
    }
    let has_time = scenario.until.is_some_and(|until| file.at < until);
    if !scenario.is_replicated() || scenario.compare.is_some() || !has_time {
        return Err(message!(
            "a level needs control nodes under one protocol, and opens before its run ends",
            "关卡需要运行同一种协议的控制节点，且必须在运行结束之前开始"
        ));
    }
    // A level has only the picture, where no single click removes a node or sets a policy.
    if let Some(name) = file.may.iter().find(|it| *it == "remove_node" || it.starts_with("set_")) {
        return Err(message!("a level cannot allow {name}", "关卡不能允许 {name}"));
    }
    if !file.ending.set.is_empty() && !file.ending.repairs.is_empty() {
        return Err(message!("an ending has either set or do", "ending 只能有 set 和 do 之一"));
    }
    Ok(())
}

fn check_texts(file: &ExerciseFile) -> Result<(), Message> {
    let mut texts = vec![&file.title, &file.task, &file.rule, &file.ending.say];
    texts.extend(&file.hints);
    texts.extend(file.goals().map(|goal| &goal.say));
    for text in texts {
        if ["en", "zh"].iter().any(|tag| text.translate(tag).chars().count() > TEXT_LENGTH_MAX) {
            return Err(message!(
                "a text of a level has at most {TEXT_LENGTH_MAX} characters",
                "关卡中的每段文字至多 {TEXT_LENGTH_MAX} 个字符"
            ));
        }
    }
    Ok(())
}

/// Parses a repair, which must be an action on a node or on the network.
fn parse_repair(repair: &Value) -> Result<Input, Message> {
    let mut step = repair.clone();
    if let Some(fields) = step.as_object_mut() {
        fields.insert("at".to_owned(), "0s".into());
    }
    let steps: Vec<Step> = from_text(&format!("[{step}]")).unwrap_or_default();

    let is_repair = |input: &Input| {
        ALLOWED_INPUTS.contains(&input_name(input).as_str())
            && !input.sets_policy()
            && !matches!(input, Input::Submit(_))
    };
    steps.into_iter().map(|step| step.input).find(is_repair).ok_or_else(|| {
        message!(
            "ending.do takes actions on nodes and on the network, such as heal: all",
            "ending.do 只接受对节点和网络的操作，例如 heal: all"
        )
    })
}
