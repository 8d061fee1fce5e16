//! Imports CSV files and other tables that have a header row and one task per row.
//!
//! [`table`](super::table) reads the columns: `arrival` and `length` under all their common names,
//! and optionally `id` or `name`, `class`, `priority` (smaller runs first), `cpu`, `memory`,
//! `disk`, `deadline` (relative to the arrival), `estimate` (of the length), `weight`, `period`,
//! `io_every` with `io_length` (an I/O wait of `io_length` after each `io_every` of work),
//! `tenant`, `region`, `key`, `after` (names separated by semicolons) and `output`. Times are in
//! seconds unless they have a unit. A table does not describe machines, so one node is generated
//! (or one in each region that a task names), which `nodes` sizes. It runs the tasks in
//! arrival order, with ties in row order. A job's CPU and I/O bursts have a column each, or are
//! written in its length as `3 (2) 2`. If a table has estimates, size-based policies use them, as
//! with a Standard Workload Format (SWF) log.

mod nodes;
mod periodic;

use super::Imported;
use super::machine::MachineSize;
use super::table::{self, ColumnMap, ParsedTable, Purpose, TableError, TableKind};
use switchyard_base::policy::Policy;
use switchyard_scenario::{Policies, Scenario, ScenarioError, Source, TaskSpec, VERSION};
use switchyard_text::{Message, message, phrase};

/// The maximum number of task classes. Each class needs a colour and a line in every list.
const CLASSES_MAX: usize = 100;

pub(super) fn read(
    name: &str,
    text: &str,
    map: &ColumnMap,
    size: MachineSize,
) -> Result<Imported, TableError> {
    let mut table = table::parse_table(text, map, Purpose::Scenario)?;
    let nodes = nodes::generate(&mut table, size)?;
    let count = switchyard_text::count_with_noun(table.tasks.len(), "task");
    let summary = match (table.kind, table.processors) {
        (TableKind::Log, _) => format!("{count} of a log, as they were recorded."),
        (_, Some(_)) => format!("{count} of a table."),
        (_, None) => format!("{count} of a table, on a machine that just holds the largest."),
    };

    // Notes tell the user what the import guessed or left out.
    let ParsedTable { tasks, mut notes, kind, trailing_note, .. } = table;
    if kind == TableKind::Periodic {
        notes.extend(periodic::overload_note(&tasks, &nodes));
    }

    let policies = policies(&tasks, &mut notes);
    let (until, workload) = match kind {
        TableKind::Periodic => {
            let until = periodic::end_time(&tasks, &mut notes);
            (Some(until), periodic::sources(tasks, until)?)
        }
        TableKind::Tasks | TableKind::Log => (None, sources(tasks)?),
    };
    notes.extend(trailing_note);

    let scenario = Scenario {
        version: VERSION,
        title: name.to_owned(),
        summary,
        seed: 1,
        nodes,
        until,
        workload,
        policies,
        ..Scenario::default()
    };
    Ok(Imported::new(scenario, notes))
}

/// Returns the scenario's policies. If any task has an estimate, predictions use the estimates,
/// because a real scheduler does not know the true lengths.
fn policies(tasks: &[TaskSpec], notes: &mut Vec<Message>) -> Policies {
    let without_estimate = tasks.iter().filter(|task| task.estimate.is_none()).count();
    let total = tasks.len();
    if without_estimate == total {
        return Policies::default();
    }
    notes.push(message!(
        "size-based policies use the time limits or estimates: policies.predict = exact gives \
         them the true lengths",
        "按时长调度的策略以时限或估计时长为准：要改用实际时长，请设置 policies.predict = exact"
    ));
    if without_estimate > 0 {
        let description = phrase!(
            "had no time limit or estimate: the true length is used",
            "没有时限或估计时长：改用实际时长"
        );
        notes.push(message!(
            "{without_estimate} of {total} jobs {description}",
            "{total} 个作业中有 {without_estimate} 个{description}"
        ));
    }
    Policies {
        predict: Policy::new("estimate").expect("`estimate` is a predictor"),
        ..Policies::default()
    }
}

/// Groups the tasks into one source per class, in order of first appearance. Uses a single source
/// if a task has I/O bursts, or if tasks of different classes arrive at the same time, since ties
/// keep their order only within a source.
fn sources(mut tasks: Vec<TaskSpec>) -> Result<Vec<Source>, ScenarioError> {
    let has_bursts = tasks.iter().any(|task| !task.io_bursts.is_empty());
    let mut classes: Vec<String> = Vec::new();
    let mut arrivals = Vec::with_capacity(tasks.len());
    for task in &mut tasks {
        let class = task.class.take().unwrap_or_else(|| "tasks".to_owned());
        let class_index =
            classes.iter().position(|existing| *existing == class).unwrap_or_else(|| {
                classes.push(class);
                classes.len() - 1
            });
        if class_index == CLASSES_MAX {
            let message = message!(
                "more than {CLASSES_MAX} classes: expected a few kinds of tasks",
                "类别超过 {CLASSES_MAX} 个：任务应只有少数几类"
            );
            return Err(ScenarioError {
                path: "class".to_owned(),
                ..ScenarioError::without_position(message)
            });
        }
        arrivals.push((task.arrival, class_index as u8));
    }

    let class_indices: Vec<u8> = arrivals.iter().map(|(_, class)| *class).collect();
    arrivals.sort_unstable();
    let has_ties = arrivals.windows(2).any(|pair| {
        let (time, class) = pair[0];
        let (next_time, next_class) = pair[1];
        time == next_time && class != next_class
    });
    if has_ties || has_bursts {
        for (task, class_index) in
            tasks.iter_mut().zip(class_indices).filter(|(_, class_index)| *class_index > 0)
        {
            task.class = Some(classes[usize::from(class_index)].clone());
        }
        return Ok(vec![Source::from_tasks(classes.swap_remove(0), tasks)]);
    }

    let mut sources: Vec<_> =
        classes.into_iter().map(|class| Source::from_tasks(class, Vec::new())).collect();
    for (task, class_index) in tasks.into_iter().zip(class_indices) {
        sources[usize::from(class_index)].tasks.push(task);
    }
    Ok(sources)
}
