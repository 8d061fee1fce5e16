//! The policies and rules of sheets on jobs: the teacher's options, then the sentences of the
//! question, and then the defaults.

use super::{HomeworkOptions, pages};
use crate::jobs::question::{Question, RuleKind, StatedRules};
use crate::jobs::table::{self, Column};
use crate::jobs::{FeedbackLevel, Job, SchedulingMethod, Settings};
use switchyard_base::clock::Duration;
use switchyard_base::hint::truncate_for_message;
use switchyard_scenario::Multiprogramming;
use switchyard_text::translate;

impl HomeworkOptions {
    /// Lets these options replace the policies and rules of `question`, and settle its open rules.
    /// Returns the rules that still come from its sentences.
    ///
    /// # Errors
    /// Returns an error if an option is invalid, or if a rule stays open. The message then names the
    /// flag that settles it.
    pub fn settle(&self, question: &mut Question) -> Result<StatedRules, String> {
        let lang = self.lang;
        if !self.policies.is_empty() {
            question.methods = self.methods()?;
        }

        for rule in &question.open_rules {
            let (is_settled, flag) = match rule.kind {
                RuleKind::Policy => (!self.policies.is_empty(), "--policy"),
                RuleKind::Preemption => {
                    (!self.policies.is_empty(), "--policy priority | --policy priority-preemptive")
                }
                RuleKind::Quantum => (self.quantum.is_some(), "--quantum"),
                RuleKind::ContextSwitch => (self.context_switch.is_some(), "--context-switch"),
                RuleKind::PriorityOrder => {
                    (self.larger_first.is_some(), "--larger-first | --larger-first=false")
                }
                RuleKind::QuantumEnd => {
                    (self.preempted_first.is_some(), "--preempted-first | --preempted-first=false")
                }
                RuleKind::Levels => (self.levels.is_some(), "--levels"),
                RuleKind::Cpus => (self.cpus.is_some(), "--cpus"),
                RuleKind::MemoryLimit => (self.memory_limit.is_some(), "--memory-limit"),
                RuleKind::Other => (false, ""),
            };
            if !is_settled && rule.kind.affects_any(&question.methods) {
                return Err(rule.to_error(&flag.replace(" | ", lang.pick(" or ", " 或 ")), lang));
            }
        }

        let mut stated = question.rules.clone();
        let rules = &mut question.rules;
        if let Some(quantum) = self.quantum {
            let quantum = table::parse_micros(&quantum.to_string()).filter(|quantum| *quantum > 0);
            let quantum = quantum.ok_or(
                lang.pick("the quantum must be a number above 0", "时间片必须是大于 0 的数"),
            )?;
            rules.quanta = vec![Duration(quantum)];
            stated.quanta.clear();
        }
        if let Some(switch) = self.context_switch {
            let switch = table::parse_micros(&switch.to_string())
                .ok_or(lang.pick("a context switch takes 0 or more", "切换开销不能小于 0"))?;
            rules.context_switch = Some(Duration(switch));
            stated.context_switch = None;
        }
        if let Some(levels) = &self.levels {
            rules.levels = Some(FeedbackLevel::parse_all(levels).ok_or(lang.pick(
                "expected 1 to 8 levels, each a quantum, fcfs or sjf, such as 1 2 fcfs",
                "应有 1 到 8 级，每级写时间片、fcfs 或 sjf，例如 1 2 fcfs",
            ))?);
            stated.levels = None;
        }
        if let Some(cpus) = self.cpus {
            if !Settings::CPU_COUNTS.contains(&cpus) {
                return Err(translate!(lang, "expected 1 to 8 CPUs", "CPU 个数应为 1 到 8"));
            }
            rules.cpus = Some(cpus);
            stated.cpus = None;
        }
        if let Some(limit) = self.memory_limit.or(rules.memory.map(|(limit, _)| limit)) {
            if !Multiprogramming::is_valid_limit(limit) {
                return Err(translate!(
                    lang,
                    "expected 1 to 1000 jobs in memory",
                    "内存中的作业数应为 1 到 1000"
                ));
            }
            let admission = self.admission.or(rules.memory.map(|(_, order)| order));
            rules.memory = Some((limit, admission.unwrap_or_default()));
            if rules.memory != stated.memory {
                stated.memory = None;
            }
        }
        if let Some(larger_first) = self.larger_first {
            rules.larger_first = Some(larger_first);
            stated.larger_first = None;
        }
        if let Some(preempted_first) = self.preempted_first {
            rules.arrival_first = Some(!preempted_first);
            stated.arrival_first = None;
        }
        if self.preempted_to_back {
            rules.preempted_to_back = Some(true);
            stated.preempted_to_back = None;
        }
        if self.equals_take_turns {
            rules.equals_take_turns = Some(true);
            stated.equals_take_turns = None;
        }
        Ok(stated)
    }

    fn methods(&self) -> Result<Vec<SchedulingMethod>, String> {
        let method = |key: &String| {
            SchedulingMethod::from_key(key).ok_or_else(|| {
                let unknown = truncate_for_message(key);
                let keys = SchedulingMethod::ALL.map(SchedulingMethod::key).join(", ");
                translate!(
                    self.lang,
                    "there is no policy {unknown:?}: expected {keys}",
                    "没有调度算法 {unknown:?}，应为 {keys}"
                )
            })
        };
        self.policies.iter().map(method).collect()
    }

    /// Returns an error if one of `methods` needs a column that `jobs` lack.
    pub(super) fn check_columns(
        &self,
        methods: &[SchedulingMethod],
        jobs: &[Job],
    ) -> Result<(), String> {
        // A method needs the same table columns as the basic queue discipline closest to it.
        let Some(method) = methods.iter().find(|it| !it.applies_to(jobs)) else {
            return Ok(());
        };
        let column = if method.has_priorities() { Column::Priority } else { Column::Deadline };
        let name = method.name(self.lang);
        let column = pages::column_heading(column, self.lang);
        Err(translate!(self.lang, "{name} needs the column {column}", "{name}需要“{column}”一列"))
    }
}
