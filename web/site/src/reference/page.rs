//! Generates the Markdown of a policy's reference page and the table of a policy family (such as
//! the load balancers). Figures, which are embedded runs, are expanded later when the book is
//! rendered.

use super::lessons::Lessons;
use super::metrics::{bounds_text, metric_name, value_text};
use super::policy::PolicyInfo;
use super::snapshot_time::representative_time;
use crate::learn::chapter::FIGURE_TAG;
use crate::learn::element::escape_xml;
use crate::learn::figure::PLAYGROUND_URL;
use crate::learn::run_cache::{RunCache, RunSpec};
use anyhow::{Context as _, Result};
use serde_json::Value;
use switchyard_api::builtin::shown::evaluate_expectations;
use switchyard_api::clock::{LONGEST_MICROS, Time};
use switchyard_api::expect::ExpectationResult;
use switchyard_api::link::RunLink;
use switchyard_api::policy::{Param, ParamKind};
use switchyard_api::race::{self, Setting};
use switchyard_api::scenario::Scenario;
use switchyard_api::session::Session;
use switchyard_view::numbers::NO_VALUE;
use switchyard_view::text::{Lang, param_help, param_name, scenario_summary, scenario_title};

/// The family that a policy belongs to.
pub struct FamilyInfo<'a> {
    /// The family's display name.
    pub family: &'a str,
    /// All policies of the family.
    pub policies: &'a [PolicyInfo],
}

/// The inputs for one page: a policy, its demo scenario and the language.
struct Page<'a> {
    policy: &'a PolicyInfo,
    family_info: &'a FamilyInfo<'a>,
    lang: Lang,
    /// The key of the scenario.
    key: &'static str,
    scenario: Scenario,
}

/// Returns the Markdown of the reference page for `policy`.
///
/// # Errors
/// Returns an error if the policy has no demo scenario or that scenario cannot be run.
pub fn markdown(
    policy: &PolicyInfo,
    family_info: &FamilyInfo<'_>,
    lang: Lang,
    runs: &RunCache,
    lessons: &Lessons,
) -> Result<String> {
    let key = policy.demo_scenario().context("no built-in scenario shows it")?;
    let scenario = runs.scenario(&RunSpec { scenario: key.to_owned(), ..RunSpec::default() })?;
    let page = Page { policy, family_info, lang, key, scenario };
    Ok([
        format!("# {}\n\n{}\n", policy.name, policy.summary),
        page.overview_table(lessons),
        page.figure()?,
        page.comparison()?,
        super::protocol::sections(policy.key, lang)?,
        page.params(),
        page.usage()?,
        page.neighbours(),
    ]
    .join("\n"))
}

/// Returns an HTML table of `policies` with their summaries.
pub fn policy_table(policies: &[PolicyInfo], lang: Lang) -> String {
    let head = [lang.pick("Policy", "策略"), lang.pick("What it does", "做什么")];
    let row = |policy: &PolicyInfo| {
        let PolicyInfo { name, key, summary, .. } = policy;
        let link = format!("<a href=\"{}\">{name}</a>", policy.page_file_name());
        format!("<tr><th scope=\"row\">{link}<br><code>{key}</code></th><td>{summary}</td></tr>")
    };
    let rows: String = policies.iter().map(row).collect();
    let head: String = head.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
    format!(
        "<table class=\"entries\"><thead><tr>{head}</tr></thead><tbody>{rows}</tbody></table>\n"
    )
}

impl Page<'_> {
    fn translate(&self, english: &'static str, chinese: &'static str) -> &'static str {
        self.lang.pick(english, chinese)
    }

    fn find(&self, key: &str) -> Option<&PolicyInfo> {
        self.family_info.policies.iter().find(|policy| policy.key == key)
    }

    /// Renders the overview table: family, key, source and related lessons.
    fn overview_table(&self, lessons: &Lessons) -> String {
        let PolicyInfo { family, key, path, source, .. } = self.policy;
        let mut rows = vec![
            (
                self.translate("Family", "类别"),
                format!("<a href=\"{family}.html\">{}</a>", escape_xml(self.family_info.family)),
            ),
            (self.translate("Key", "键"), format!("<code>{path}: {key}</code>")),
        ];
        if !source.is_empty() {
            rows.push((self.translate("Source", "出处"), escape_xml(source)));
        }

        let folder = crate::book::language_folder(self.lang);
        let link = |lesson: &super::lessons::Lesson| {
            format!(
                "<a href=\"[[root]]learn/{folder}/{}\">{}</a>",
                lesson.file,
                escape_xml(&lesson.title)
            )
        };
        let lesson_links: Vec<_> = lessons.using_policy(self.policy).map(link).collect();
        if !lesson_links.is_empty() {
            rows.push((self.translate("Lessons", "课程"), lesson_links.join("<br>")));
        }

        let row = |(name, value): &(&str, String)| {
            format!("<tr><th scope=\"row\">{name}</th><td>{value}</td></tr>")
        };
        format!(
            "<table class=\"facts\"><tbody>{}</tbody></table>\n",
            rows.iter().map(row).collect::<String>()
        )
    }

    /// Returns the figure element for the demo scenario.
    fn figure(&self) -> Result<String> {
        let at = representative_time(&self.scenario.clone())?;
        let mut session = Session::new(self.scenario.clone())?;
        session.seek(at);
        // Placement that filters and scores nodes is best shown by the funnel view, which charts
        // those steps. The stage is the diagram of the cluster, and the lanes are the space-time
        // diagram.
        let views = match self.policy.views() {
            _ if session.funnels().next().is_some() => "stage funnel",
            "stage lanes"
                if self.scenario.control.is_none()
                    || !self.scenario.compared_protocols().is_empty() =>
            {
                "stage"
            }
            views => views,
        };
        let title = scenario_title(self.lang, self.key).unwrap_or(&self.scenario.title);
        let summary = scenario_summary(self.lang, self.key).unwrap_or(&self.scenario.summary);
        Ok(format!(
            "<{FIGURE_TAG} scenario=\"{}\" at=\"{}\" views=\"{views}\"><strong>{}</strong> {}</{FIGURE_TAG}>\n",
            self.key,
            at.since(Time::ZERO),
            escape_xml(&format!("{title}{}", self.translate(".", "。"))),
            escape_xml(summary),
        ))
    }

    /// Renders the scenario's claims (its expected bounds on metrics) under this policy and under
    /// its neighbours, the adjacent policies in the family's table.
    fn comparison(&self) -> Result<String> {
        let policy_claims =
            evaluate_expectations(&self.scenario, &[]).context("the scenario runs")?;
        let others: Vec<_> =
            self.policy.neighbours.iter().filter_map(|key| self.find(key)).collect();
        let neighbour_claims = others
            .iter()
            .map(|other| evaluate_expectations(&self.scenario, &[(other.path, other.key)]));
        let neighbour_claims: Vec<Option<Vec<ExpectationResult>>> = neighbour_claims.collect();

        let names = others
            .iter()
            .map(|other| format!("<a href=\"{}\">{}</a>", other.page_file_name(), other.name));
        let head = [
            self.translate("Metric", "指标").to_owned(),
            self.translate("Expected", "预期").to_owned(),
            self.policy.name.clone(),
        ];
        let head: String = head
            .into_iter()
            .chain(names)
            .map(|name| format!("<th scope=\"col\">{name}</th>"))
            .collect();

        let row = |claim: &ExpectationResult| {
            let name = metric_name(&claim.name, self.lang).map(|name| escape_xml(&name));
            let name = name.unwrap_or_else(|| format!("<code>{}</code>", escape_xml(&claim.name)));
            let expected = bounds_text(&claim.name, claim.bounds, self.lang);
            let neighbour_cells = neighbour_claims.iter().map(|claims| {
                let claim = claims
                    .as_ref()
                    .and_then(|claims| claims.iter().find(|other| other.name == claim.name));
                claim.map_or_else(
                    || format!("<td>{}</td>", self.translate("does not apply", "不适用")),
                    |claim| self.cell(claim),
                )
            });
            let neighbour_cells: String = neighbour_cells.collect();
            format!(
                "<tr><th scope=\"row\">{name}</th><td>{expected}</td>{}{neighbour_cells}</tr>",
                self.cell(claim)
            )
        };
        let rows: String = policy_claims.iter().map(row).collect();

        let [title, text] = [
            self.translate("Results of the run", "运行的结果"),
            self.translate(
                "These values were measured when this page was built. Each policy runs the same tasks, and the related policies use their default parameters. Values that miss the scenario's expectations are marked.",
                "这些数值是生成本页时实测的。各策略运行相同的任务，用于对比的策略取默认参数。不符合场景预期的数值带有标记。",
            ),
        ];
        let anchor = self.old_anchor("what-the-run-comes-to");
        Ok(format!(
            "{anchor}## {title}\n\n{text}\n\n<div class=\"table-wrapper\" role=\"region\" aria-label=\"{title}\" tabindex=\"0\"><table class=\"compared\"><thead><tr>{head}</tr></thead><tbody>{rows}</tbody></table></div>\n"
        ))
    }

    /// Renders a table cell with the measured value, marked if the claim is not met.
    fn cell(&self, claim: &ExpectationResult) -> String {
        let text = claim
            .value
            .map_or_else(|| NO_VALUE.to_owned(), |value| value_text(&claim.name, value, self.lang));
        if claim.is_met() {
            format!("<td>{text}</td>")
        } else {
            let label = self.translate("not as expected", "不符合预期");
            format!(
                "<td class=\"off\">{text} <span role=\"img\" aria-label=\"{label}\">✗</span></td>"
            )
        }
    }

    fn params(&self) -> String {
        let title = self.translate("Parameters", "参数");
        if self.policy.params.is_empty() {
            return format!(
                "## {title}\n\n{}\n",
                self.translate("This policy has no parameters.", "没有参数。")
            );
        }

        let head = [
            self.translate("Name", "名称"),
            self.translate("Default", "默认值"),
            self.translate("Values", "取值"),
            self.translate("What it does", "作用"),
        ];
        let head: String =
            head.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();

        let row = |param: &'static Param| {
            let name = match self.lang {
                Lang::En => String::new(),
                Lang::Zh => format!("{}<br>", param_name(self.lang, self.policy.key, param)),
            };
            format!(
                "<tr><th scope=\"row\">{name}<code>{}</code></th><td>{}</td><td>{}</td><td>{}</td></tr>",
                param.key,
                default_text(param.kind, self.lang),
                escape_xml(&describe_range(param.kind, self.lang)),
                escape_xml(param_help(self.lang, self.policy.key, param)),
            )
        };
        let rows: String = self.policy.params.iter().map(row).collect();

        format!(
            "## {title}\n\n<div class=\"table-wrapper\" role=\"region\" aria-label=\"{title}\" tabindex=\"0\"><table class=\"params\"><thead><tr>{head}</tr></thead><tbody>{rows}</tbody></table></div>\n"
        )
    }

    /// Renders how to select the policy in a scenario and on the command line, and a link to a race
    /// (a side-by-side run on the same tasks) against its neighbours.
    fn usage(&self) -> Result<String> {
        let mut out = format!(
            "## {}\n\n{}\n\n```yaml\n{}```\n\n{}\n\n```sh\nswitchyard run {}\n",
            self.translate("How to choose it", "怎样选用"),
            self.translate("In a scenario:", "在场景里："),
            yaml_snippet(self.policy, &self.scenario),
            self.translate(
                "From the command line, with the scenario above and with one of yours:",
                "在命令行上，用上面的场景，或者你自己的："
            ),
            self.key,
        );
        let PolicyInfo { path, key, .. } = self.policy;
        out += &format!("switchyard run my.yaml --set {path}={key}\n");

        let raced_keys = self.raceable_keys();
        if raced_keys.len() > 1 {
            let axis = path.trim_start_matches("policies.");
            out +=
                &format!("switchyard race {} --policy {axis}={}\n", self.key, raced_keys.join(","));
        }
        out += "```\n";

        if raced_keys.len() > 1 {
            let link = race_link(&self.scenario, path, &raced_keys)?;
            let label = self.translate(
                "Race it against related policies in the playground",
                "在演练场里与相关策略竞赛",
            );
            out += &format!(
                "\n<p class=\"race\"><a href=\"{PLAYGROUND_URL}#{link}\">{label}</a></p>\n"
            );
        }
        Ok(out)
    }

    /// Returns the keys of this policy and then its neighbours, limited to those that can race in
    /// the demo scenario.
    fn raceable_keys(&self) -> Vec<&'static str> {
        let keys: Vec<_> = std::iter::once(self.policy.key)
            .chain(self.policy.neighbours.iter().copied())
            .collect();
        let can_race = |key: &&str| {
            self.policy.path.starts_with("policies.")
                && self.scenario.with(&[(self.policy.path, key)]).is_ok()
        };
        keys.into_iter().filter(can_race).collect()
    }

    fn neighbours(&self) -> String {
        let line = |policy: &PolicyInfo| {
            format!("- [{}]({}.md): {}\n", policy.name, policy.page_stem(), policy.summary)
        };
        let lines: String =
            self.policy.neighbours.iter().filter_map(|key| self.find(key)).map(line).collect();
        let family_link = format!("- [{}]({}.md)\n", self.family_info.family, self.policy.family);
        let title = self.translate("Related policies", "相邻的策略");
        let anchor = self.old_anchor("beside-it");
        format!("{anchor}## {title}\n\n{lines}{family_link}")
    }

    /// Returns a block that keeps links to the former `id` of an English heading working.
    fn old_anchor(&self, id: &str) -> String {
        match self.lang {
            Lang::En => format!("<div id=\"{id}\"></div>\n\n"),
            Lang::Zh => String::new(),
        }
    }
}

/// Returns the encoded link to a race of the policies `keys`.
///
/// # Errors
/// Returns an error if a policy is not valid for the scenario.
fn race_link(scenario: &Scenario, path: &str, keys: &[&str]) -> Result<String> {
    // Each policy runs in one lane of the race, whose setting overrides the field at `path`.
    let setting = |key: &&str| Setting {
        name: (*key).to_owned(),
        sets: vec![(path.to_owned(), (*key).to_owned())],
    };
    let lanes = race::lanes(scenario, &keys.iter().map(setting).collect::<Vec<_>>())?;
    let lanes = lanes.into_iter().map(|lane| lane.scenario.policies).collect();
    Ok(RunLink { lanes, ..RunLink::from_scenario(scenario.clone()) }.encode())
}

/// Returns the scenario YAML that selects `policy`, with all its parameters.
pub fn yaml_snippet(policy: &PolicyInfo, demo: &Scenario) -> String {
    let mut out = String::new();
    let mut path: Vec<&str> = policy.path.split('.').collect();
    // Standby policies need a `redundancy` section with units that fail.
    if let Some(units) = &demo.redundancy {
        out +=
            &format!("redundancy: {{needed: 1, mttf: {}, repair: {}}}\n", units.mttf, units.repair);
    }
    // Policies that need a central queue also need late binding.
    let early = demo.with(&[("policies.binding", "early"), (policy.path, policy.key)]);
    let binding_line =
        if early.is_err() && demo.check().is_ok() { "  binding: late\n" } else { "" };
    let last = path.pop().unwrap_or_default();
    for part in &path {
        out += &format!("{part}:\n{binding_line}");
    }
    let indent = "  ".repeat(path.len());
    match &policy.value {
        Value::Object(map) => {
            out += &format!("{indent}{last}:\n{indent}  {}:\n", policy.key);
            for (key, value) in map.values().filter_map(Value::as_object).flatten() {
                out += &format!("{indent}    {key}: {}\n", inline_yaml(value));
            }
        }
        _ => out += &format!("{indent}{last}: {}\n", policy.key),
    }
    out
}

/// Formats `value` as single-line YAML.
fn inline_yaml(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(list) => {
            format!("[{}]", list.iter().map(inline_yaml).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

fn default_text(kind: ParamKind, lang: Lang) -> String {
    match kind {
        ParamKind::Durations { default: [], .. } => lang.pick("none", "无").to_owned(),
        ParamKind::Integers { default: [], .. } => lang.pick("none", "无").to_owned(),
        kind => format!("<code>{}</code>", escape_xml(&kind.default_text())),
    }
}

/// Describes the values that a parameter accepts.
pub fn describe_range(kind: ParamKind, lang: Lang) -> String {
    if lang == Lang::En {
        return kind.to_string();
    }
    match kind {
        ParamKind::Duration { min, max, .. } if max.0 >= LONGEST_MICROS => {
            format!("时长，至少 {min}")
        }
        ParamKind::Duration { min, max, .. } => format!("时长，{min} 到 {max}"),
        ParamKind::Durations { min, max, .. } if max.0 >= LONGEST_MICROS => {
            format!("一个或一列时长，至少 {min}")
        }
        ParamKind::Durations { min, max, .. } => format!("一个或一列时长，{min} 到 {max}"),
        ParamKind::Integer { min, max, .. } => format!("整数，{min} 到 {max}"),
        ParamKind::Integers { min, max, .. } => format!("一个或一列整数，{min} 到 {max}"),
        ParamKind::Real { min, max, .. } => format!("数，{min} 到 {max}"),
        ParamKind::Flag { .. } => "true 或 false".to_owned(),
        ParamKind::Choice { options, .. } => format!("{} 之一", options.join("、")),
    }
}
