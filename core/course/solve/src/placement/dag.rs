//! Exercises on dependency graphs: HEFT scheduling of tasks, and the start order of services.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::{JsonInput, quote_truncated};
use super::amount::AmountUnit;
use super::{DIMENSION_MAX, ITEMS_MAX, read_bounded_list, read_row};
use serde_json::{Map, json};
use std::collections::BTreeMap;
use switchyard_algorithms::optimize::heft::{Dag, Slot};
use switchyard_algorithms::optimize::start_order::{Cycle, start_order as order};
use switchyard_base::order::CollectOrdered as _;

/// The maximum sum of all times, which leaves headroom in 64 bits.
const TOTAL_TIME_MAX: u128 = 1 << 60;

/// The maximum number of edges in a case (one instance of an exercise).
const EDGES_MAX: usize = 100_000;

/// The conditions that a service can require of a dependency before it starts.
const CONDITIONS: [&str; 3] =
    ["service_started", "service_healthy", "service_completed_successfully"];

/// Schedules tasks by Heterogeneous Earliest Finish Time. The inputs are `computation` (times by
/// task and processor) and `edges` (`[from, to, data]`, with tasks numbered from 1 and `data` the
/// transfer time). The outputs are `rank_u` (the upward ranks), `order`, `schedule` (each task's
/// start, finish and processor) and `makespan`. A `Problem` is an error in the input.
pub(in super::super) fn heft(case: &JsonInput) -> Result<Answer, Problem> {
    let computation = read_bounded_list(case, "computation", ITEMS_MAX)?;
    let times = computation.iter().map(read_row).collect::<Result<Vec<_>, _>>()?;
    let processors = times.first().map_or(0, Vec::len);
    for (row, input) in times.iter().zip(&computation) {
        if row.is_empty() || row.len() > DIMENSION_MAX || row.len() != processors {
            let expected = processors.clamp(1, DIMENSION_MAX);
            return Err(input.problem(format!(
                "expected {expected} numbers, one a processor, not {}",
                row.len()
            )));
        }
    }

    let edges = read_bounded_list(case, "edges", EDGES_MAX)?;
    let edges = edges
        .iter()
        .map(|edge| edge_parts(edge, times.len()))
        .collect::<Result<Vec<_>, Problem>>()?;

    // The fixed-point unit in which all times are integers.
    let unit = AmountUnit::for_amounts(
        times.iter().flatten().chain(edges.iter().map(|(_, _, data)| data)),
    );
    let time = times.iter().map(|row| unit.read_all(row)).collect::<Result<Vec<_>, _>>()?;
    let data = edges.iter().map(|(from, to, data)| Ok((*from, *to, unit.read(data)?)));
    let data = data.collect::<Result<Vec<_>, Problem>>()?;
    let longest =
        time.iter().map(|row| u128::from(row.iter().copied().max().unwrap_or(0))).sum::<u128>();
    let longest = longest + data.iter().map(|(_, _, data)| u128::from(*data)).sum::<u128>();
    if longest > TOTAL_TIME_MAX {
        return Err(case.problem("all these times together are too long"));
    }

    let dag = Dag::new(time, &data).map_err(|Cycle(tasks)| {
        let tasks: Vec<_> = tasks.iter().map(|task| (task + 1).to_string()).collect();
        case.problem_at(
            "edges",
            format!("a cycle, these tasks need each other: {}", format_cycle(&tasks)),
        )
    })?;
    let schedule = dag.heft();

    let to_answer = |amount: u64| unit.to_answer(amount as f64);
    let slot_json =
        |slot: &Slot| json!([to_answer(slot.start), to_answer(slot.finish), slot.processor]);
    let slots = schedule
        .slots
        .iter()
        .enumerate()
        .map(|(task, scheduled)| ((task + 1).to_string(), slot_json(scheduled)));
    let order: Vec<usize> = schedule.order.iter().map(|task| task + 1).collect();
    Ok(Answer::Record(vec![
        (
            "rank_u",
            Answer::List(dag.upward_ranks().into_iter().map(|rank| unit.to_answer(rank)).collect()),
        ),
        ("order", super::indices_answer(&order)),
        ("schedule", Answer::Verbatim(slots.collect_ordered::<Map<_, _>>().into())),
        ("makespan", to_answer(schedule.makespan())),
    ]))
}

/// Reads an edge as zero-based source and target tasks and the amount of data.
fn edge_parts<'a>(
    edge: &JsonInput<'a>,
    tasks: usize,
) -> Result<(usize, usize, JsonInput<'a>), Problem> {
    let parts = edge.items()?;
    let [from, to, data] = &parts[..] else { return Err(edge.mismatch("[from, to, data]")) };
    let task = |input: &JsonInput| match tasks {
        0 => Err(input.problem("there are no tasks")),
        tasks => Ok(input.as_integer(1, tasks as i64)? as usize - 1),
    };
    Ok((task(from)?, task(to)?, data.clone()))
}

/// Computes `start_waves` (the groups that can start together) and
/// `lexicographic_topological_order` from `services`, `depends_on` (service → list) and
/// `conditions` (service → service → condition). A dependency cycle is reported as an error that
/// lists its services.
pub(in super::super) fn start_order(case: &JsonInput) -> Result<Answer, Problem> {
    let services = read_bounded_list(case, "services", ITEMS_MAX)?;
    let mut names = BTreeMap::new();
    for service in &services {
        if names.insert(service.as_text()?, 0).is_some() {
            return Err(service.problem(format!(
                "there are two services {}",
                quote_truncated(service.as_text()?)
            )));
        }
    }

    // Number the services alphabetically, so that ties are broken by name.
    for (index, (_, number)) in names.iter_mut().enumerate() {
        *number = index;
    }
    let index_of = |input: &JsonInput, name: &str| {
        names
            .get(name)
            .copied()
            .ok_or_else(|| input.problem(format!("there is no service {}", quote_truncated(name))))
    };

    let mut needs = vec![Vec::new(); names.len()];
    for (name, needed) in fields(case, "depends_on")? {
        let service = index_of(&needed, &name)?;
        for needed in needed.items()? {
            needs[service].push(index_of(&needed, needed.as_text()?)?);
        }
    }

    for (name, conditions) in fields(case, "conditions")? {
        let service = index_of(&conditions, &name)?;
        for (needed, condition) in conditions.fields()? {
            if !needs[service].contains(&index_of(&condition, &needed)?) {
                let message = format!(
                    "{} does not depend on {}",
                    quote_truncated(&name),
                    quote_truncated(&needed)
                );
                return Err(condition.problem(message));
            }
            if !CONDITIONS.contains(&condition.as_text()?) {
                return Err(condition.mismatch(&format!("one of {}", CONDITIONS.join(", "))));
            }
        }
    }

    let names: Vec<&str> = names.into_keys().collect();
    let found = order(&needs).map_err(|Cycle(services)| {
        let services: Vec<_> = services.iter().map(|&service| names[service].to_owned()).collect();
        case.problem_at(
            "depends_on",
            format!("a cycle, these services need each other: {}", format_cycle(&services)),
        )
    })?;

    let name_list = |services: &[usize]| {
        Answer::List(
            services.iter().map(|&service| Answer::Text(names[service].to_owned())).collect(),
        )
    };
    Ok(Answer::Record(vec![
        ("start_waves", Answer::List(found.waves.iter().map(|wave| name_list(wave)).collect())),
        ("lexicographic_topological_order", name_list(&found.order)),
    ]))
}

fn fields<'a>(case: &JsonInput<'a>, key: &str) -> Result<Vec<(String, JsonInput<'a>)>, Problem> {
    case.field(key, "an object")?.fields()
}

/// Formats a cycle as `a → b → a`.
fn format_cycle(names: &[String]) -> String {
    const SHOWN_MAX: usize = 20;
    let first = names.first().map_or("", |name| name);
    if names.len() > SHOWN_MAX {
        format!("{} → ... ({} in all) → {first}", names[..SHOWN_MAX].join(" → "), names.len())
    } else {
        format!("{} → {first}", names.join(" → "))
    }
}
