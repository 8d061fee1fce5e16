//! The reading and naming of settings, as the command line, links and scenarios write them.
//!
//! `queue=fcfs,sjf` is an axis: a path and the values it takes. Several axes give every
//! combination. Paths that begin with a policy (`queue`, `balance`, `place`, `predict`, `binding`,
//! `detect`, `retry`, ...) need no `policies.` before them.

use super::setting::{LANE_COUNT_RANGE, Setting};
use serde_json::Value;
use switchyard_consensus::ControlPolicy;
use switchyard_scenario::{Policies, Scenario};
use switchyard_text::{Message, message};

/// The maximum number of values that a range expands to, which is more than any race or sweep
/// accepts.
const RANGE_VALUES_MAX: usize = 10_000;

/// The keys under `policies` in a scenario.
const POLICIES: [&str; 14] = [
    "binding",
    "queue",
    "balance",
    "place",
    "predict",
    "detect",
    "queue_limit",
    "client",
    "retry",
    "guard",
    "admit",
    "heal",
    "standby",
    "autoscaler",
];

/// The policies whose value alone is a clear lane name, such as `sjf` for `queue=sjf`.
const NAMED_BY_VALUE: [&str; 6] = ["binding", "queue", "balance", "place", "predict", "standby"];

/// A scenario path and the values that it takes in different lanes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    path: String,
    values: Vec<String>,
}

/// Reads `queue=fcfs,sjf`, or `nodes.web.count=2..5`. Commas within brackets and quotes belong to a
/// value.
///
/// # Errors
/// Returns an error if the path or a value is missing. The message describes the expected form.
pub fn parse_axis(text: &str) -> Result<Axis, Message> {
    let syntax_error = || {
        message!(
            "expected a path and its values, such as queue=fcfs,sjf",
            "应为路径及其取值，如 queue=fcfs,sjf"
        )
    };
    let (path, values) = text.split_once('=').ok_or_else(syntax_error)?;
    let values: Vec<_> = split_commas(values)
        .into_iter()
        .flat_map(|value| expand_range(&value).unwrap_or(vec![value]))
        .collect();
    if path.trim().is_empty() || values.iter().any(String::is_empty) {
        Err(syntax_error())
    } else {
        Ok(Axis { path: path.trim().to_owned(), values })
    }
}

/// Returns the integers in an inclusive range such as `5..9`. A very long range is truncated, but
/// still exceeds what any race or sweep accepts.
pub fn expand_range(text: &str) -> Option<Vec<String>> {
    let (low, high) = text.split_once("..")?;
    let [low, high] = [low, high].map(|end| end.trim().parse::<u32>().ok());
    (low? <= high?)
        .then_some((low?..=high?).take(RANGE_VALUES_MAX).map(|value| value.to_string()).collect())
}

/// Returns every combination of the axes' values, with the last axis changing fastest.
///
/// # Errors
/// Returns an error if there are more combinations than a race can have lanes.
pub fn combine_axes(axes: &[Axis]) -> Result<Vec<Setting>, Message> {
    let mut combinations = vec![Vec::new()];
    for axis in axes {
        let extend = |overrides: &Vec<(String, String)>| {
            let with_value = |value: &String| {
                overrides.iter().cloned().chain([(axis.path.clone(), value.clone())]).collect()
            };
            axis.values.iter().map(with_value).collect::<Vec<_>>()
        };
        combinations = combinations.iter().flat_map(extend).collect();
        if combinations.len() > *LANE_COUNT_RANGE.end() {
            return Err(message!(
                "that gives more than {} lanes: leave some out, or compare them in a sweep",
                "这样会超过 {} 条赛道：请去掉一些，或改用参数扫描来比较",
                LANE_COUNT_RANGE.end()
            ));
        }
    }
    Ok(combinations.into_iter().map(named_setting).collect())
}

/// Parses the setting of one lane, such as `queue=sjf,balance=geo`. The setting `as-is` changes
/// nothing.
///
/// # Errors
/// Returns an error if a path or value is missing. The message describes the expected form.
pub fn parse_setting(text: &str) -> Result<Setting, Message> {
    if text.trim() == AS_IS {
        return Ok(named_setting(Vec::new()));
    }
    let pair = |part: String| match part.split_once('=') {
        Some((path, value)) if !path.trim().is_empty() && !value.trim().is_empty() => {
            Ok((path.trim().to_owned(), value.trim().to_owned()))
        }
        _ => Err(message!(
            "expected paths and values, such as queue=sjf,balance=geo, or {AS_IS}",
            "应为路径和取值，如 queue=sjf,balance=geo，或者 {AS_IS}"
        )),
    };
    Ok(named_setting(split_commas(text).into_iter().map(pair).collect::<Result<_, _>>()?))
}

/// Returns a setting for each lane's policies, as stored in a shareable link to a race. Each is
/// named after the policies that differ between lanes.
pub fn settings_from_policies(lanes: &[Policies]) -> Vec<Setting> {
    let serialized: Vec<Value> =
        lanes.iter().map(|policies| serde_json::to_value(policies).unwrap_or_default()).collect();
    let differs = |key: &&&str| {
        serialized.iter().any(|policies| policies.get(**key) != serialized[0].get(**key))
    };
    let differing_keys: Vec<&str> = POLICIES.iter().filter(differs).copied().collect();

    let is_unique =
        |names: &[String], name: &String| names.iter().filter(|other| *other == name).count() == 1;
    let short_names = lane_names(&serialized, &differing_keys, true);
    let names = if short_names.iter().all(|name| is_unique(&short_names, name)) {
        short_names
    } else {
        lane_names(&serialized, &differing_keys, false)
    };

    let setting = |(index, policies): (usize, &Value)| {
        let name = &names[index];
        // Lanes with equal names are told apart by a letter from A to Z.
        let prefix = char::from(b'A' + index.min(25) as u8);
        Setting {
            name: if is_unique(&names, name) { name.clone() } else { format!("{prefix} {name}") },
            sets: vec![("policies".to_owned(), policies.to_string())],
        }
    };
    serialized.iter().enumerate().map(setting).collect()
}

/// Names each lane after the values that its serialised policies have for `keys`.
fn lane_names(lanes: &[Value], keys: &[&str], omit_params: bool) -> Vec<String> {
    let describe = |policy: Option<&Value>| match policy {
        None => "default".to_owned(),
        Some(Value::String(key)) => key.clone(),
        // A policy with parameters. Its key is enough if that distinguishes the lanes.
        Some(Value::Object(fields)) if omit_params && fields.len() == 1 => {
            fields.keys().cloned().collect()
        }
        Some(value) => value.to_string(),
    };
    let names = lanes.iter().map(|policies| {
        let values = keys.iter().map(|key| ((*key).to_owned(), describe(policies.get(*key))));
        named_setting(values.collect()).name
    });
    names.collect()
}

/// Returns the settings of a link's lanes, from their policies and each lane's `(path, value)`
/// pairs in `extra_overrides`.
pub fn settings_from_link(
    lanes: &[Policies],
    extra_overrides: &[Vec<(String, String)>],
) -> Vec<Setting> {
    let mut settings = settings_from_policies(lanes);
    let have_equal_policies = lanes.iter().all(|lane| *lane == lanes[0]);
    for (setting, extra_overrides) in settings.iter_mut().zip(extra_overrides) {
        let extra = named_setting(extra_overrides.clone());
        if have_equal_policies {
            setting.name = extra.name;
        } else if !extra_overrides.is_empty() {
            setting.name = format!("{} {}", setting.name, extra.name);
        }
        setting.sets.extend(extra.sets);
    }
    settings
}

/// Returns a setting for each protocol in the scenario's `compare` section, named after the
/// protocol and any injected bug.
pub fn settings_from_protocols(scenario: &Scenario) -> Vec<Setting> {
    let setting = |control: &ControlPolicy| Setting {
        name: control.injected_bug().map_or_else(
            || control.key().to_owned(),
            |mistake| format!("{} with mistake {mistake}", control.key()),
        ),
        sets: vec![("control".to_owned(), serde_json::to_string(control).unwrap_or_default())],
    };
    scenario.compared_protocols().iter().map(setting).collect()
}

/// The name of a lane that changes nothing.
const AS_IS: &str = "as-is";

/// Creates a setting from `overrides`, expanding their paths and deriving a name from them.
fn named_setting(overrides: Vec<(String, String)>) -> Setting {
    let mut names = Vec::new();
    for (path, value) in &overrides {
        let value: String = value.chars().filter(|c| !"{}\"'".contains(*c)).collect();
        if NAMED_BY_VALUE.contains(&path.strip_prefix("policies.").unwrap_or(path)) {
            names.push(value);
            continue;
        }

        // `web.count=2 db.count=1` says more than `count=2 count=1`.
        let key = last_key(path);
        let is_repeated = overrides.iter().filter(|(other, _)| last_key(other) == key).count() > 1;
        let label = match path.split_once('.') {
            Some(("workload" | "nodes" | "services", rest))
                if is_repeated && !rest.starts_with(|c: char| c.is_ascii_digit()) =>
            {
                rest
            }
            _ => key,
        };
        names.push(format!("{label}={value}"));
    }

    Setting {
        name: if names.is_empty() { AS_IS.to_owned() } else { names.join(" ") },
        sets: overrides.into_iter().map(|(path, value)| (full_path(&path), value)).collect(),
    }
}

fn last_key(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// Expands a short policy path, such as `queue` to `policies.queue`. Other paths are returned
/// unchanged.
pub fn full_path(path: &str) -> String {
    if POLICIES.contains(&path.split(['.', '[']).next().unwrap_or(path)) {
        format!("policies.{path}")
    } else {
        path.to_owned()
    }
}

/// Splits `text` at the commas that are outside brackets and quotes.
fn split_commas(text: &str) -> Vec<String> {
    let mut parts = vec![String::new()];
    let mut depth = 0_u32;
    let mut quote = None;
    for c in text.chars() {
        match (c, quote) {
            (',', None) if depth == 0 => {
                parts.push(String::new());
                continue;
            }
            ('{' | '[', None) => depth += 1,
            ('}' | ']', None) => depth = depth.saturating_sub(1),
            ('"' | '\'', None) => quote = Some(c),
            (c, Some(open)) if c == open => quote = None,
            _ => {}
        }
        parts.last_mut().expect("`parts` starts with one element").push(c);
    }
    parts.into_iter().map(|part| part.trim().to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(axes: &[&str]) -> Vec<String> {
        let axes: Vec<_> = axes.iter().map(|text| parse_axis(text).unwrap()).collect();
        combine_axes(&axes).unwrap().into_iter().map(|setting| setting.name).collect()
    }

    #[test]
    fn axes_combine_with_the_last_changing_fastest() {
        assert_eq!(names(&["queue=fcfs,sjf"]), ["fcfs", "sjf"]);
        assert_eq!(
            names(&["queue=fcfs,sjf", "balance = geo, greedy"]),
            ["fcfs geo", "fcfs greedy", "sjf geo", "sjf greedy"]
        );
        assert_eq!(
            names(&["queue=fcfs,{round_robin: {quantum: 1s, context_switch: 1ms}}"])[1],
            "round_robin: quantum: 1s, context_switch: 1ms"
        );
        assert_eq!(names(&["nodes.0.count=1,2"]), ["count=1", "count=2"]);
        assert_eq!(names(&["nodes.web.count=1", "workload.db.pool=2"]), ["count=1 pool=2"]);
        assert_eq!(names(&["nodes.web.count=1", "nodes.db.count=2"]), ["web.count=1 db.count=2"]);
        assert_eq!(
            combine_axes(&[parse_axis("seed=1,2,3,4,5,6,7").unwrap()]).unwrap_err(),
            "that gives more than 6 lanes: leave some out, or compare them in a sweep"
        );
    }

    #[test]
    fn policies_have_short_paths() {
        let paths = |text: &str| {
            parse_setting(text).unwrap().sets.into_iter().map(|(path, _)| path).collect::<Vec<_>>()
        };
        assert_eq!(paths("queue=sjf,balance=geo"), ["policies.queue", "policies.balance"]);
        assert_eq!(paths("queue.round_robin.quantum=2s"), ["policies.queue.round_robin.quantum"]);
        assert_eq!(paths("nodes.0.cpu=2,policies.queue=sjf"), ["nodes.0.cpu", "policies.queue"]);
        assert_eq!(
            parse_setting("as-is").unwrap(),
            Setting { name: "as-is".to_owned(), sets: vec![] }
        );
    }

    #[test]
    fn every_policy_of_a_scenario_has_a_short_path() {
        let policies = serde_json::to_value(Policies::default()).unwrap();
        for key in policies.as_object().unwrap().keys() {
            assert_eq!(
                parse_setting(&format!("{key}=1")).unwrap().sets[0].0,
                format!("policies.{key}")
            );
        }
    }

    #[test]
    fn lanes_of_a_link_are_named_after_their_differing_policies() {
        let policies = |text: &str| {
            Scenario::parse(&format!("version: 1\nnodes: [{{}}]\npolicies: {text}\n"))
                .unwrap()
                .policies
        };
        let names = |texts: &[&str]| {
            let lanes: Vec<_> = texts.iter().map(|text| policies(text)).collect();
            settings_from_policies(&lanes)
                .into_iter()
                .map(|setting| setting.name)
                .collect::<Vec<_>>()
        };

        assert_eq!(
            names(&["{queue: sjf}", "{queue: {round_robin: {quantum: 2s}}}"]),
            ["sjf", "round_robin"]
        );

        let quanta = names(&[
            "{queue: {round_robin: {quantum: 2s}}}",
            "{queue: {round_robin: {quantum: 3s}}}",
        ]);
        assert!(quanta[0].contains("quantum:2s"), "{quanta:?}");
        assert!(quanta[1].contains("quantum:3s"), "{quanta:?}");

        assert_eq!(
            names(&["{queue: sjf, balance: geo}", "{queue: fcfs, balance: geo}"]),
            ["sjf", "fcfs"]
        );
        assert_eq!(
            names(&["{binding: late, place: best_fit}", "{binding: late}"]),
            ["best_fit", "default"]
        );
        assert_eq!(names(&["{queue: sjf}", "{queue: sjf}"]), ["A as-is", "B as-is"]);
        assert_eq!(names(&["{}", "{queue_limit: 3}"]), ["queue_limit=default", "queue_limit=3"]);
        assert!(names(&[]).is_empty());
    }

    #[test]
    fn malformed_axes_and_settings_are_rejected() {
        for text in ["queue", "=fcfs", "queue=", "queue=fcfs,,sjf", ""] {
            assert_eq!(
                parse_axis(text).unwrap_err(),
                "expected a path and its values, such as queue=fcfs,sjf",
                "{text}"
            );
        }
        for text in ["", "queue", "queue=sjf,", "queue=sjf,geo", "=1"] {
            assert!(parse_setting(text).is_err(), "{text}");
        }
    }
}
