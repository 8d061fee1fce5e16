//! Exercises about gangs, borrowed quota and speculative copies.

use super::{
    Answer, JsonInput, Problem, ResilienceInput as _, SolveResult, list_answer, object_answer,
    text_answer, time_answer,
};
use crate::json_input::fields_by_id;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::Sort as _;
use switchyard_policies::batch::gang::{self, Admission, Gang};
use switchyard_policies::batch::reclaim::{Cohort, PreemptionRule, Workload};
use switchyard_policies::batch::speculate::{LateScheduler, TaskProgress};

/// Computes the gangs' `starts` from `slots`, `gangs` and the admission rule `by`. The rule `pod`
/// also needs `pods`.
pub(crate) fn gang_admit(case: &JsonInput) -> SolveResult {
    let mut names = Vec::new();
    let mut gangs = Vec::new();
    for input in case.bounded_list("gangs")? {
        let name = input.text("name")?;
        if names.contains(&name) {
            return Err(input.problem_at("name", "another gang has this name"));
        }
        names.push(name);
        gangs.push(Gang {
            members: input.read("members", JsonInput::as_positive_count)?,
            runs: input.read("runs", JsonInput::as_millis)?,
            arrives: Time::ZERO + input.read_or("arrives", JsonInput::as_millis, Duration::ZERO)?,
        });
    }

    let mut order = Vec::new();
    let admission = match case.field("by", "a text")?.as_option_index(&["strict", "skip", "pod"])? {
        0 => Admission::Strict,
        1 => Admission::Skip,
        _ => {
            let mut unlisted_members: Vec<_> = gangs.iter().map(|gang| gang.members).collect();
            for pod in case.bounded_list("pods")? {
                let index = name_index(&pod, &names, "the name of a gang")?;
                unlisted_members[index] = unlisted_members[index]
                    .checked_sub(1)
                    .ok_or_else(|| pod.problem("its gang has no more members"))?;
                order.push(index);
            }
            Admission::Members(&order)
        }
    };

    let starts =
        gang::start_times(case.read("slots", JsonInput::as_small_count)?, &gangs, admission);
    let starts = names
        .iter()
        .zip(starts)
        .map(|(name, at)| ((*name).to_owned(), at.map_or(Answer::Null, time_answer)));
    object_answer([("starts", Answer::Map(starts.collect()))])
}

fn name_index(input: &JsonInput, names: &[&str], expected: &str) -> Result<usize, Problem> {
    let name = input.as_text()?;
    names.iter().position(|candidate| *candidate == name).ok_or_else(|| input.mismatch(expected))
}

/// Computes the `outcome` and the `preempted` workloads from `queues`, `running`, `incoming`,
/// `reclaimWithinCohort` and `withinClusterQueue`.
pub(crate) fn reclaim(case: &JsonInput) -> SolveResult {
    // Count in thousandths, so that fractions of a processor add up exactly.
    let size = |input: &JsonInput| {
        Ok::<_, Problem>((input.as_number_within(0.0, 1e9)? * 1e3).round() as u64)
    };
    let queues = case.field("queues", "an object")?.fields()?;
    let queue_names: Vec<_> = queues.iter().map(|(name, _)| name.as_str()).collect();
    let queue = |input: &JsonInput| name_index(input, &queue_names, "the name of a queue");
    let quotas = queues.iter().map(|(_, quota)| size(quota)).collect::<Result<Vec<_>, _>>()?;

    let mut names = Vec::new();
    let mut running = Vec::new();
    for input in case.bounded_list("running")? {
        // Each row is `[name, queue, size, priority, admission time]`.
        let row = input.as_row(5)?;
        names.push(row[0].as_text()?);
        let priority = row[3].as_priority()?;
        let admitted = row[4].as_millis()?.0;
        running.push(Workload { queue: queue(&row[1])?, size: size(&row[2])?, priority, admitted });
    }

    let incoming = case.field("incoming", "an object")?;
    let newcomer = Workload {
        queue: queue(&incoming.field("queue", "a text")?)?,
        size: size(&incoming.field("size", "a number")?)?,
        priority: incoming.read_or("priority", JsonInput::as_priority, 0)?,
        admitted: 0,
    };

    let read_preemption_rule = |key, option_count: usize| {
        let Some(input) = case.optional_field(key)? else { return Ok(PreemptionRule::Never) };
        let index = input.as_option_index(&["Never", "LowerPriority", "Any"][..option_count])?;
        Ok([PreemptionRule::Never, PreemptionRule::LowerPriority, PreemptionRule::Any][index])
    };
    let reclaim = read_preemption_rule("reclaimWithinCohort", 3)?;
    let within = read_preemption_rule("withinClusterQueue", 2)?;

    // As in Kueue, a cohort is a set of queues that lend each other their unused quota.
    let victims = Cohort { quotas: &quotas, running: &running, reclaim, within }.admit(&newcomer);
    let outcome = victims
        .as_ref()
        .map_or("waits", |victims| if victims.is_empty() { "admitted" } else { "preempts" });
    let mut preempted: Vec<_> = victims.into_iter().flatten().map(|index| names[index]).collect();
    preempted.order_by(Ord::cmp);
    object_answer([
        ("outcome", text_answer(outcome)),
        ("preempted", list_answer(preempted, text_answer)),
    ])
}

/// Applies LATE speculative execution to `running`, with `nowS`, `copies`, `copiesMax`, `slowRate`,
/// `askerSlow` (whether the node that asks for work is slow), `minimumAgeS` and `copied`. The
/// outputs are each task's remaining time `leftS` (null without progress) and the task to `copy`.
pub(crate) fn late_speculation(case: &JsonInput) -> SolveResult {
    let now = case.read("nowS", JsonInput::as_non_negative)?;
    let rule = LateScheduler {
        slow_rate: case.read("slowRate", JsonInput::as_non_negative)?,
        minimum_age: case.read_or("minimumAgeS", JsonInput::as_non_negative, 60.0)?,
        copies_max: case.read("copiesMax", JsonInput::as_small_count)?,
    };
    let copied = case.read_or(
        "copied",
        |field| field.items()?.iter().map(JsonInput::as_text).collect(),
        Vec::new(),
    )?;

    let fields = fields_by_id(&case.field("running", "an object")?)?;
    let mut tasks = Vec::new();
    for (name, input) in &fields {
        // Each row is `[start time, progress]`.
        let row = input.as_row(2)?;
        let age = now - row[0].as_number_within(0.0, now)?;
        let progress = row[1].as_proportion()?;
        tasks.push(TaskProgress { age, progress, copied: copied.contains(&name.as_str()) });
    }

    let is_asker_slow = case.read_or("askerSlow", JsonInput::as_flag, false)?;
    let copies = case.read_or("copies", JsonInput::as_small_count, 0)?;
    let copy = if is_asker_slow { None } else { rule.task_to_copy(&tasks, copies) };

    let time_left = |task: &TaskProgress| {
        if task.progress > 0.0 {
            super::number_answer(task.estimated_seconds_left())
        } else {
            Answer::Null
        }
    };
    let time_left =
        fields.iter().zip(&tasks).map(|((name, _), task)| (name.clone(), time_left(task)));
    object_answer([
        ("leftS", Answer::Map(time_left.collect())),
        ("copy", copy.map_or(Answer::Null, |index| text_answer(&fields[index].0))),
    ])
}
