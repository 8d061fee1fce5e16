//! Loads a printed question on CPU scheduling as a scenario, under the rules of its sentences.
//!
//! The jobs become a table for the importer, and the rules become overrides. The user's overrides
//! come after them, and so win.

use super::LoadedScenario;
use anyhow::{Error, Result, bail, ensure};
use std::fmt::Write as _;
use switchyard_api::clock::Duration;
use switchyard_api::import::table::ColumnMap;
use switchyard_api::import::table::heading_column;
use switchyard_api::import::{self, Format, Imported};
use switchyard_api::jobs::question::{Question, RuleKind, StatedRules};
use switchyard_api::jobs::table::{Grid, Meaning, read_grid, unit_seconds};
use switchyard_api::jobs::{FeedbackLevel, JobSet, SchedulingMethod};
use switchyard_api::markup::Lang;
use switchyard_api::policy::Value;
use switchyard_api::queue::QueuePolicy;
use switchyard_api::race::Setting;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::override_pairs;

/// The maximum size of a question, in bytes. A longer file is a table or a log.
pub const BYTES_MAX: usize = 20_000;
const QUEUE: &str = "policies.queue";

/// A list of overrides, each a path and a value.
type Sets = Vec<(String, String)>;

/// A question, and the scenario of its jobs without its rules.
pub struct LoadedQuestion {
    question: Question,
    imported: Imported,
}

impl LoadedQuestion {
    /// Returns `None` if the file `name` is another kind of file, or a table without sentences.
    pub fn read(name: &str, text: &str) -> Option<Self> {
        if !may_be_question(name, text) {
            return None;
        }
        let grid = read_grid(text);
        let mut question = Question::from_grid(&grid);
        let import = |text: &str| {
            import::open_table_with_columns(name, text.as_bytes(), &ColumnMap::default()).ok()
        };
        let as_file = import(text);

        // Only the importer reads columns such as processors and periods.
        if has_further_columns(&grid) {
            question.open_rules.retain(|rule| rule.kind != RuleKind::Other);
            let has_rules =
                !question.methods.is_empty() || question.rules != StatedRules::default();
            return if has_rules { Some(Self { question, imported: as_file? }) } else { None };
        }

        let is_certain = grid.has_headings() && !question.table.has_doubts;
        let has_names = |imported: &Imported| {
            let mut tasks = imported.scenario.workload.iter().flat_map(|it| &it.tasks);
            tasks.any(|task| task.name.is_some())
        };
        // With one cell in each line, the importer would take every number for a job.
        let is_misread = as_file
            .as_ref()
            .is_none_or(|it| !has_names(it) && grid.column_of(Meaning::Name).is_some());
        if question.table.rows.is_empty() || !(question.has_rules() || is_certain && is_misread) {
            return None;
        }

        let mut imported = import(&to_csv(&question))?;
        imported.ignored.clone_from(&question.table.notes);
        imported.ignored.retain(|note| !note.starts_with("all times are shown"));
        Some(Self { question, imported })
    }

    /// Applies the question's rules, and then `overrides`. Each of `settings` that chooses another
    /// policy gets the question's rules for that policy.
    pub fn into_scenario(
        self,
        overrides: &[(&str, &str)],
        settings: &mut [Setting],
    ) -> Result<LoadedScenario> {
        self.check_resolution()?;
        let jobs = self.scaled_jobs();
        let mut base = self.imported.scenario.clone();
        if let Some(method) = self.question.methods.first() {
            base.policies.queue = self.queue_policy(&jobs, *method);
        }
        let base = base.into_overridden(&override_pairs(&machine_sets(&jobs)))?;

        let user_sets: Sets = overrides.iter().map(|(a, b)| ((*a).into(), (*b).into())).collect();
        let scenario = apply(&base, &user_sets)?;
        let scenario = apply(&scenario, &self.missing_sets(&jobs, &scenario, &user_sets))?;
        if settings.is_empty() {
            self.check_open_rules(&scenario, &user_sets)?;
        }
        for setting in settings.iter_mut() {
            // The command reports a setting that is invalid, with its name.
            let Ok(lane) = apply(&scenario, &setting.sets) else { continue };
            let all_sets = [user_sets.clone(), setting.sets.clone()].concat();
            self.check_open_rules(&lane, &all_sets)?;
            if setting.sets.iter().any(|(path, _)| path == QUEUE) {
                setting.sets.extend(self.missing_sets(&jobs, &lane, &setting.sets));
            }
        }

        let chooses_policy = user_sets.iter().any(|(path, _)| path == QUEUE);
        let mut loaded = LoadedScenario::new(scenario);
        loaded.notes.clone_from(&self.imported.ignored);
        loaded.notes.extend(self.describe(&user_sets, chooses_policy || !settings.is_empty()));
        if !chooses_policy && self.question.methods.len() > 1 {
            for method in &self.question.methods {
                let policy = serde_json::to_string(&self.queue_policy(&jobs, *method))?;
                let sets = vec![(QUEUE.to_owned(), policy)];
                loaded.lanes.push(Setting { name: method.key().to_owned(), sets });
            }
        }
        Ok(loaded)
    }

    /// Returns an error if the simulation's clock would round a time of the question.
    fn check_resolution(&self) -> Result<()> {
        let jobs = self.question.job_set(self.question.rules.to_settings());
        let mut times = vec![jobs.tick(), jobs.settings.quantum, jobs.settings.context_switch];
        for level in &jobs.settings.levels {
            if let FeedbackLevel::Quantum(quantum) = level {
                times.push(*quantum);
            }
        }

        let seconds = self.question.table.unit.map_or(1.0, unit_seconds);
        for time in times {
            let micros = time.0 as f64 * seconds;
            ensure!(
                (micros - micros.round()).abs() <= micros * 1e-9,
                "the times are finer than the simulation's clock, which counts microseconds: use \
                 switchyard solve for this question"
            );
        }
        Ok(())
    }

    /// Returns the jobs and the rules, with the times of the rules in seconds.
    fn scaled_jobs(&self) -> JobSet {
        let scale = |time: &mut Duration| *time = self.to_seconds(*time);
        let mut jobs = self.question.job_set(self.question.rules.to_settings());
        scale(&mut jobs.settings.quantum);
        scale(&mut jobs.settings.context_switch);
        for level in &mut jobs.settings.levels {
            if let FeedbackLevel::Quantum(quantum) = level {
                scale(quantum);
            }
        }
        jobs
    }

    /// Returns the queue policy of `method`, for the result of [`Self::scaled_jobs`].
    fn queue_policy(&self, jobs: &JobSet, method: SchedulingMethod) -> QueuePolicy {
        let policy = jobs.policy(method);
        match policy.key() {
            "priority" => policy.with("larger_first", Value::Flag(jobs.settings.larger_first)),
            "lpt" => policy.with("preempt_every", Value::Duration(self.to_seconds(jobs.tick()))),
            _ => policy,
        }
    }

    /// Converts a time from the unit of the table.
    fn to_seconds(&self, time: Duration) -> Duration {
        let seconds = self.question.table.unit.map_or(1.0, unit_seconds);
        Duration((time.0 as f64 * seconds).round() as u64)
    }

    /// Returns the stated rules that the queue policy of `scenario` takes, unless `sets` give them.
    fn missing_sets(&self, jobs: &JobSet, scenario: &Scenario, sets: &Sets) -> Sets {
        let rules = &self.question.rules;
        let policy = scenario.policies.queue.key();
        let stated = match policy {
            "round_robin" => vec![
                ("quantum", rules.quanta.first().map(|_| jobs.settings.quantum.to_string())),
                ("arrival_first", rules.arrival_first.map(|flag| flag.to_string())),
            ],
            "priority" => vec![("larger_first", rules.larger_first.map(|flag| flag.to_string()))],
            _ => Vec::new(),
        };

        let mut missing = Vec::new();
        for (param, value) in stated {
            if let Some(value) = value
                && !mentions(sets, param)
            {
                missing.push((format!("{QUEUE}.{policy}.{param}"), value));
            }
        }
        missing
    }

    /// Returns an error that names the flag for the first rule that `sets` leave open.
    fn check_open_rules(&self, scenario: &Scenario, sets: &Sets) -> Result<()> {
        let chooses_policy = sets.iter().any(|(path, _)| path == QUEUE);
        let policy = scenario.policies.queue.key();
        for rule in &self.question.open_rules {
            let (is_needed, key, flag) = match rule.kind {
                RuleKind::Policy => (!chooses_policy, QUEUE, "--set queue=POLICY"),
                RuleKind::Preemption => (
                    !chooses_policy && policy == "priority",
                    "preemptive",
                    "--set queue.priority.preemptive=true or false",
                ),
                RuleKind::Quantum => (
                    policy == "round_robin" || self.question.rules.equals_take_turns.is_some(),
                    "quantum",
                    "--set queue.round_robin.quantum=TIME",
                ),
                RuleKind::QuantumEnd => (
                    policy == "round_robin",
                    "arrival_first",
                    "--set queue.round_robin.arrival_first=true or false",
                ),
                RuleKind::PriorityOrder => (
                    policy == "priority",
                    "larger_first",
                    "--set queue.priority.larger_first=true or false",
                ),
                RuleKind::Levels => {
                    (policy == "mlfq", "quantum", "--set queue.mlfq.quantum=[TIME,...]")
                }
                RuleKind::ContextSwitch => (true, "context_switch", "--set context_switch=TIME"),
                RuleKind::Cpus => (true, "nodes", "--set nodes.0.cpu=NUMBER"),
                RuleKind::MemoryLimit => {
                    (true, "multiprogramming", "--set multiprogramming.limit=NUMBER")
                }
                RuleKind::Other => bail!(rule.to_error("", Lang::En)),
            };
            if is_needed && !mentions(sets, key) {
                return Err(Error::msg(rule.to_error(flag, Lang::En)));
            }
        }

        let settings = self.question.rules.to_settings();
        ensure!(
            !settings.admits_by_priority() || !settings.larger_first,
            "a scenario admits the smaller priority first: use switchyard solve for this question"
        );
        Ok(())
    }

    /// Returns the note on the rules that come from the question, and not from `sets`.
    fn describe(&self, sets: &Sets, chooses_policy: bool) -> Option<String> {
        let mut rules = self.question.rules.clone();
        if mentions(sets, "quantum") {
            rules.quanta.clear();
            rules.levels = None;
        }
        rules.quanta.truncate(1);
        for (key, rule) in
            [("larger_first", &mut rules.larger_first), ("arrival_first", &mut rules.arrival_first)]
        {
            if mentions(sets, key) {
                *rule = None;
            }
        }
        if mentions(sets, "context_switch") {
            rules.context_switch = None;
        }

        let methods = if chooses_policy { &[] } else { self.question.methods.as_slice() };
        let mut phrases = Vec::new();
        if let Some(method) = methods.first() {
            phrases.push(method.name(Lang::En).to_owned());
            let is_round_robin = *method == SchedulingMethod::RoundRobin;
            if is_round_robin && self.question.rules.quanta.is_empty() && !mentions(sets, "quantum")
            {
                phrases.push("no quantum, so that of 2 applies".to_owned());
            }
        }
        phrases.extend(rules.describe(Lang::En));
        if phrases.is_empty() {
            return None;
        }

        let mut note = format!("the question states: {}", phrases.join("; "));
        if let Some(unit) = self.question.table.unit {
            note += &format!("; times in {unit}");
        }
        if methods.len() > 1 || self.question.rules.quanta.len() > 1 {
            note += ". It asks for more than one schedule, and switchyard solve gives them all";
        }
        Some(note)
    }
}

/// Returns whether neither the name nor the content of a file shows another format.
fn may_be_question(name: &str, text: &str) -> bool {
    const SCENARIO_STARTS: [&str; 5] = ["version:", "nodes:", "workload:", "control:", "{"];
    let is_scenario_line = |line: &str| SCENARIO_STARTS.iter().any(|it| line.starts_with(it));
    // The notes of a scenario may quote the header of a table.
    !text.lines().any(is_scenario_line)
        && matches!(import::format_of(name, ""), None | Some(Format::Csv))
        && matches!(import::format_of(name, text), None | Some(Format::Csv | Format::Scenario))
}

/// Returns whether the importer reads a column that the table of jobs lacks.
fn has_further_columns(grid: &Grid) -> bool {
    const OF_JOBS: [&str; 5] = ["name", "id", "start", "end", "result"];
    let unused = grid.columns.iter().filter(|column| column.meaning == Meaning::Unused);
    unused.filter_map(|column| heading_column(&column.heading)).any(|it| !OF_JOBS.contains(&it))
}

/// Writes the jobs of `question` as a table for the importer.
fn to_csv(question: &Question) -> String {
    let unit = question.table.unit.unwrap_or("s");
    let mut text =
        format!("Name,Arrival ({unit}),Burst ({unit}),Priority,Absolute deadline ({unit})\n");
    for [name, arrival, burst, priority, deadline] in &question.table.rows {
        let name = name.replace('"', "\"\"");
        let arrival = if arrival.is_empty() { "0" } else { arrival };
        let [arrival, burst, deadline] = [arrival, burst, deadline].map(|it| it.replace(',', "."));
        let _ = writeln!(text, "\"{name}\",{arrival},{burst},{priority},{deadline}");
    }
    text
}

/// Returns the overrides for the processors, the memory and the cost of a context switch.
fn machine_sets(jobs: &JobSet) -> Sets {
    let settings = &jobs.settings;
    let mut sets = Vec::new();
    if !settings.context_switch.is_zero() {
        sets.push(("context_switch".to_owned(), settings.context_switch.to_string()));
    }
    if settings.cpus > 1 {
        sets.push(("nodes.0.cpu".to_owned(), settings.cpus.to_string()));
    }
    if let Some(limit) = settings.memory_limit {
        let value = format!("{{limit: {limit}, admission: {}}}", settings.admission.key());
        sets.push(("multiprogramming".to_owned(), value));
    }
    sets
}

fn apply(scenario: &Scenario, sets: &Sets) -> Result<Scenario> {
    super::with_overrides(scenario.clone(), &override_pairs(sets))
}

/// Returns whether one of `sets` has `key` in its path or in its value.
fn mentions(sets: &Sets, key: &str) -> bool {
    sets.iter().any(|(path, value)| path.contains(key) || value.contains(key))
}
