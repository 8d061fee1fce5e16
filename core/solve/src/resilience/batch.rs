//! Exercises about gangs, borrowed quota and speculative copies.

use super::{Answer, JsonInput, Problem, SolveResult, list, record, time, word};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::order::Sort as _;
use switchyard_policies::batch::gang::{self, Admission, Gang};
use switchyard_policies::batch::reclaim::{Cohort, Preempts, Workload};
use switchyard_policies::batch::speculate::{Late, Running};

/// `slots`, `gangs`, `by`, and `pods` when that is `pod` → the `starts` of the gangs.
pub(crate) fn gang_admit(case: &JsonInput) -> SolveResult {
    let mut names = Vec::new();
    let mut gangs = Vec::new();
    for given in case.short_list("gangs")? {
        let name = given.text("name")?;
        if names.contains(&name) {
            return Err(given.problem_at("name", "another gang has this name"));
        }
        names.push(name);
        gangs.push(Gang {
            members: given.read("members", JsonInput::as_positive_count)?,
            runs: given.read("runs", JsonInput::as_millis)?,
            arrives: Time::ZERO + given.read_or("arrives", JsonInput::as_millis, Duration::ZERO)?,
        });
    }
    let mut order = Vec::new();
    let admission = match case.field("by", "a text")?.as_one_of(&["strict", "skip", "pod"])? {
        0 => Admission::Strict,
        1 => Admission::Skip,
        _ => {
            let mut left: Vec<_> = gangs.iter().map(|gang| gang.members).collect();
            for pod in case.short_list("pods")? {
                let place = name_index(&pod, &names, "the name of a gang")?;
                left[place] = left[place].checked_sub(1).ok_or_else(|| pod.problem("its gang has no more members"))?;
                order.push(place);
            }
            Admission::Members(&order)
        }
    };
    let starts = gang::starts(case.read("slots", JsonInput::as_quantity)?, &gangs, admission);
    let starts = names.iter().zip(starts).map(|(name, at)| ((*name).to_owned(), at.map_or(Answer::Null, time)));
    record([("starts", Answer::Map(starts.collect()))])
}

fn name_index(given: &JsonInput, names: &[&str], expected: &str) -> Result<usize, Problem> {
    let name = given.as_text()?;
    names.iter().position(|known| *known == name).ok_or_else(|| given.mismatch(expected))
}

/// `queues`, `running`, `incoming`, `reclaimWithinCohort`, `withinClusterQueue` → the `outcome`, and what is `preempted`.
pub(crate) fn reclaim(case: &JsonInput) -> SolveResult {
    // Thousandths, so that halves of a processor add up exactly.
    let size = |given: &JsonInput| Ok::<_, Problem>((given.as_within(0.0, 1e9)? * 1e3).round() as u64);
    let queues = case.field("queues", "an object")?.fields()?;
    let queue_names: Vec<_> = queues.iter().map(|(name, _)| name.as_str()).collect();
    let queue = |given: &JsonInput| name_index(given, &queue_names, "the name of a queue");
    let quotas = queues.iter().map(|(_, quota)| size(quota)).collect::<Result<Vec<_>, _>>()?;
    let mut names = Vec::new();
    let mut running = Vec::new();
    for given in case.short_list("running")? {
        let row = given.as_row(5)?;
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
    let preempts = |key, options: usize| {
        let Some(given) = case.optional(key)? else { return Ok(Preempts::Never) };
        let place = given.as_one_of(&["Never", "LowerPriority", "Any"][..options])?;
        Ok([Preempts::Never, Preempts::LowerPriority, Preempts::Any][place])
    };
    let reclaim = preempts("reclaimWithinCohort", 3)?;
    let within = preempts("withinClusterQueue", 2)?;
    let gone = Cohort { quotas: &quotas, running: &running, reclaim, within }.admit(&newcomer);
    let outcome = gone.as_ref().map_or("waits", |gone| if gone.is_empty() { "admitted" } else { "preempts" });
    let mut preempted: Vec<_> = gone.into_iter().flatten().map(|place| names[place]).collect();
    preempted.order_by(Ord::cmp);
    record([("outcome", word(outcome)), ("preempted", list(preempted, word))])
}

/// `running`, `nowS`, `copies`, `copiesMax`, `slowRate`, `askerSlow`, `minimumAgeS`, `copied` → `leftS` of each task, null
/// without progress, and the task to `copy`.
pub(crate) fn late(case: &JsonInput) -> SolveResult {
    let now = case.read("nowS", JsonInput::as_amount)?;
    let rule = Late {
        slow_rate: case.read("slowRate", JsonInput::as_amount)?,
        minimum_age: case.read_or("minimumAgeS", JsonInput::as_amount, 60.0)?,
        copies_max: case.read("copiesMax", JsonInput::as_quantity)?,
    };
    let copied = case.read_or("copied", |it| it.items()?.iter().map(JsonInput::as_text).collect(), Vec::new())?;
    let fields = case.field("running", "an object")?.fields_by_id()?;
    let mut tasks = Vec::new();
    for (name, given) in &fields {
        let row = given.as_row(2)?;
        let age = now - row[0].as_within(0.0, now)?;
        let progress = row[1].as_share()?;
        tasks.push(Running { age, progress, copied: copied.contains(&name.as_str()) });
    }
    let is_asker_slow = case.read_or("askerSlow", JsonInput::as_flag, false)?;
    let copy = rule.copy(&tasks, case.read_or("copies", JsonInput::as_quantity, 0)?).filter(|_| !is_asker_slow);
    let left = |task: &Running| if task.progress > 0.0 { super::number(task.left()) } else { Answer::Null };
    let left = fields.iter().zip(&tasks).map(|((name, _), task)| (name.clone(), left(task)));
    record([("leftS", Answer::Map(left.collect())), ("copy", copy.map_or(Answer::Null, |at| word(&fields[at].0)))])
}
