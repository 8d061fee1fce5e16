//! The answer to "are all deadlines met?", from the analysis and the simulated schedule together.

use super::{Analysis, Outcome, Policy, Schedule, WorstCase, format_time};
use crate::markup::{Lang, Markup, element, text_element};
use switchyard_text::translate;

/// Whether the tasks are schedulable, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The outcome of the analysis, unless the schedule proves more.
    pub outcome: Outcome,
    /// The main reason, as one or two sentences.
    pub reason: String,
}

impl Verdict {
    /// Combines the analysis of some tasks with their schedule.
    pub fn new(analysis: &Analysis, schedule: &Schedule, lang: Lang) -> Self {
        if let Some(job) = schedule.first_miss() {
            let name = schedule.task_name(job);
            let number = job.release.number;
            let deadline = format_time(job.deadline);
            let reason = match job.finish.map(format_time) {
                Some(finish) => translate!(
                    lang,
                    "Job {number} of {name} misses its deadline at {deadline}, and finishes at {finish}.",
                    "{name} 的第 {number} 个作业错过截止时间 {deadline}，到 {finish} 才完成。"
                ),
                None => translate!(
                    lang,
                    "Job {number} of {name} misses its deadline at {deadline}.",
                    "{name} 的第 {number} 个作业错过截止时间 {deadline}。"
                ),
            };
            return Self { outcome: Outcome::Missed, reason };
        }

        let has_blocking = schedule.plan.tasks.iter().any(|task| task.blocking > 0);
        if analysis.outcome != Outcome::Met && !has_blocking && schedule.repeats() {
            let reason = lang.pick(
                "The tests do not prove it, but the chart has no miss and repeats for ever.",
                "判定条件不足以证明，但图中没有错过截止时间，而且此后的调度不断重复。",
            );
            return Self { outcome: Outcome::Met, reason: reason.to_owned() };
        }
        Self { outcome: analysis.outcome, reason: analysis_reason(analysis, schedule, lang) }
    }

    /// Returns the outcome in a word or two.
    pub(super) fn label(&self, lang: Lang) -> &'static str {
        match self.outcome {
            Outcome::Met => lang.pick("Schedulable.", "可调度。"),
            Outcome::Missed => lang.pick("Not schedulable.", "不可调度。"),
            Outcome::NotGuaranteed => lang.pick("Not guaranteed.", "不能保证可调度。"),
            Outcome::Unknown => lang.pick("Undecided.", "无法判定。"),
        }
    }

    pub(super) fn paragraph(&self, lang: Lang) -> Markup {
        let selector = match self.outcome {
            Outcome::Met => "p.verdict met",
            Outcome::Missed => "p.verdict missed",
            Outcome::NotGuaranteed | Outcome::Unknown => "p.verdict",
        };
        let reason = Markup::Text(format!("{}{}", lang.pick(" ", ""), self.reason));
        element(selector, vec![text_element("strong", self.label(lang)), reason])
    }
}

/// Returns the reason for the outcome of the analysis, when the chart shows no miss.
fn analysis_reason(analysis: &Analysis, schedule: &Schedule, lang: Lang) -> String {
    let tasks = &schedule.plan.tasks;
    if analysis.is_overloaded() {
        let reason = lang.pick(
            "The utilisation exceeds 1, so a deadline is missed after the end of this chart.",
            "利用率大于 1，在图示范围之后必有作业错过截止时间。",
        );
        return reason.to_owned();
    }

    if let Some(task) = tasks.iter().find(|task| task.wcet > task.deadline) {
        let name = &task.name;
        return translate!(
            lang,
            "The execution time of {name} exceeds its deadline, so all its jobs are late.",
            "{name} 的执行时间超过了截止时间，它的每个作业都会逾期。"
        );
    }

    for response in &analysis.responses {
        let task = &tasks[response.task];
        if let WorstCase::Bounded(time) | WorstCase::AtLeast(time) = response.worst
            && time > task.deadline.into()
            && (response.is_exact(tasks) || analysis.outcome == Outcome::NotGuaranteed)
        {
            let name = &task.name;
            let time = format_time(time);
            let deadline = format_time(task.deadline);
            return translate!(
                lang,
                "In the worst case of the analysis, {name} takes {time}, and its deadline is {deadline}.",
                "在分析所取的最坏情况下，{name} 的响应时间达到 {time}，超过截止时间 {deadline}。"
            );
        }
    }

    let fails_blocking_test = analysis.blocking_tests.iter().any(|test| !test.passes);
    let has_blocking = tasks.iter().any(|task| task.blocking > 0);
    let policy = schedule.plan.policy;
    let has_fixed_priorities = !analysis.responses.is_empty();
    let reason = match analysis.outcome {
        Outcome::Met if has_fixed_priorities => lang.pick(
            "Every task's worst response time is within its deadline.",
            "每个任务的最坏响应时间都不超过其截止时间。",
        ),
        Outcome::Met if has_blocking => lang
            .pick("Every task passes the test with blocking.", "计入阻塞后，每个任务都通过判定。"),
        Outcome::Met if analysis.demand.is_some() => lang.pick(
            "The work that is due by any deadline fits before it.",
            "在每个截止时间之前，必须完成的工作都来得及完成。",
        ),
        Outcome::Met => lang.pick("The utilisation is at most 1.", "利用率不超过 1。"),
        Outcome::NotGuaranteed if fails_blocking_test => {
            lang.pick("A task fails the test with blocking.", "计入阻塞后，有任务未通过判定。")
        }
        Outcome::Missed | Outcome::NotGuaranteed => lang.pick(
            "If all tasks start together, more work is due by a deadline than fits before it.",
            "若所有任务同时开始，某个截止时间之前必须完成的工作来不及完成。",
        ),
        Outcome::Unknown if has_blocking && !has_fixed_priorities && policy != Policy::Edf => lang
            .pick(
                "There is no test here for least laxity with blocking.",
                "这里没有适用于带阻塞的最低松弛度优先的判定条件。",
            ),
        Outcome::Unknown if policy == Policy::ZeroLaxity => lang.pick(
            "Only the whole schedule decides under this rule. This part of it has no miss.",
            "这一规则只能靠完整的调度过程来判定。图示部分没有错过截止时间。",
        ),
        Outcome::Unknown => lang.pick(
            "The analysis reached its limit, and the chart has no miss.",
            "分析已达到计算上限，图中没有错过截止时间。",
        ),
    };
    reason.to_owned()
}
