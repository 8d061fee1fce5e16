//! Comma-separated values and other tables: one task a row, under a row that names the columns.
//!
//! [`table`](super::table) reads the columns: `arrival` and `length` by all their usual names, and where a column is
//! there `id` or `name`, `class`, `priority` (the smaller goes first), `cpu`, `memory`, `disk`, `deadline` (how long after
//! the arrival), `estimate` (of the length), `weight`, `period`, `io_every` with `io_length` (I/O of that length after
//! every so much work), `tenant`, `region`, `key`, `after` (names with semicolons between them) and `output`. Times are
//! seconds, or have a unit. A file of tasks says nothing of machines, so there is one node that holds the largest task (or
//! one in each region that a task names), and it runs them in the order of arrival, that of the rows among equals.
//! A job's CPU and I/O bursts have a column each, or stand in its length as `3 (2) 2`.
//! Where a table has estimates, size-based policies use these, as with a log in SWF.

mod periodic;

use super::Contents;
use super::table::{self, ColumnMap, ParsedTable, Table, TableError, TableKind};
use std::collections::BTreeSet;
use switchyard_base::policy::Policy;
use switchyard_scenario::{
    Additions, NodeSpec, Policies, RunConfig, Scenario, ScenarioError, Source, TaskSpec, VERSION,
};

/// The most classes: each has a colour, and a line in every list.
const CLASSES_MAX: usize = 100;

pub(super) fn read(name: &str, text: &str, map: &ColumnMap) -> Result<Contents, TableError> {
    let ParsedTable { table: Table { tasks, mut notes }, mut additions, kind, last_note, .. } =
        table::parse_table(text, map)?;
    let count = tasks.len();
    let nodes = nodes(&tasks);
    if kind == TableKind::Log {
        let cpu = nodes[0].cpu;
        notes.push(format!(
            "the log does not say how large the machine is: it just holds the largest job, with nodes.0.cpu = {cpu}"
        ));
    }
    if kind == TableKind::Periodic {
        notes.extend(periodic::overload_note(&tasks, &nodes));
        notes.extend((std::mem::take(&mut additions) != Additions::default()).then(|| table::NO_BURSTS.to_owned()));
    }
    let policies = policies(&tasks, &mut notes);
    let (until, workload) = match kind {
        TableKind::Periodic => (Some(periodic::horizon(&tasks, &mut notes)), periodic::sources(tasks)?),
        TableKind::Tasks | TableKind::Log => (None, sources(tasks, !additions.is_empty())?),
    };
    notes.extend(last_note);
    let scenario = Scenario {
        version: VERSION,
        title: name.to_owned(),
        summary: format!(
            "{} of a table, on a machine that just holds the largest.",
            switchyard_text::count(count, "task")
        ),
        seed: 1,
        nodes,
        until,
        workload,
        policies,
        ..Scenario::default()
    };
    Ok(Contents { config: RunConfig::new(scenario, additions), ignored: notes })
}

/// A scheduler knows what owners say of their tasks, not what these will take.
fn policies(tasks: &[TaskSpec], notes: &mut Vec<String>) -> Policies {
    let count = tasks.iter().filter(|task| task.estimate.is_none()).count();
    let all = tasks.len();
    if count == all {
        return Policies::default();
    }
    notes.push(
        "size-based policies use the time limits or estimates: policies.predict = exact gives them the true \
         lengths"
            .to_owned(),
    );
    if count > 0 {
        let what = "had no time limit or estimate: the true length is used";
        notes.push(format!("{count} of {all} jobs {what}"));
    }
    Policies { predict: Policy::new("estimate").expect("the table has estimate"), ..Policies::default() }
}

/// A source for each class, in the order in which they first appear; one for all where tasks of several classes arrive
/// together, since only within a source do those keep their order, and where `keeps_indices`.
fn sources(mut tasks: Vec<TaskSpec>, keeps_indices: bool) -> Result<Vec<Source>, ScenarioError> {
    let mut classes: Vec<String> = Vec::new();
    let mut arrivals = Vec::with_capacity(tasks.len());
    for task in &mut tasks {
        let class = task.class.take().unwrap_or_else(|| "tasks".to_owned());
        let place = classes.iter().position(|known| *known == class).unwrap_or_else(|| {
            classes.push(class);
            classes.len() - 1
        });
        if place == CLASSES_MAX {
            let message = format!("more than {CLASSES_MAX} classes: expected a few kinds of tasks");
            return Err(ScenarioError { path: "class".to_owned(), ..ScenarioError::without_position(message) });
        }
        arrivals.push((task.arrival, place as u8));
    }
    let places: Vec<u8> = arrivals.iter().map(|(_, class)| *class).collect();
    arrivals.sort_unstable();
    let meet = arrivals.windows(2).any(|pair| pair[0].0 == pair[1].0 && pair[0].1 != pair[1].1);
    if meet || keeps_indices {
        for (task, place) in tasks.iter_mut().zip(places).filter(|(_, place)| *place > 0) {
            task.class = Some(classes[usize::from(place)].clone());
        }
        return Ok(vec![Source::written(classes.swap_remove(0), tasks)]);
    }
    let mut sources: Vec<_> = classes.into_iter().map(|class| Source::written(class, Vec::new())).collect();
    for (task, place) in tasks.into_iter().zip(places) {
        sources[usize::from(place)].tasks.push(task);
    }
    Ok(sources)
}

/// A node that holds the largest task; one in each region, when the tasks name some.
fn nodes(tasks: &[TaskSpec]) -> Vec<NodeSpec> {
    let most = |amount: fn(&TaskSpec) -> Option<f64>, least: f64| tasks.iter().filter_map(amount).fold(least, f64::max);
    let regions: BTreeSet<_> = tasks.iter().filter_map(|task| task.region.as_deref()).collect();
    let node = |region: Option<&str>| NodeSpec {
        cpu: most(|task| task.cpu, 1.0),
        memory: most(|task| task.memory, 0.0),
        disk: most(|task| task.disk, 0.0),
        region: region.map(str::to_owned),
        ..NodeSpec::default()
    };
    if regions.is_empty() { vec![node(None)] } else { regions.into_iter().map(|region| node(Some(region))).collect() }
}
