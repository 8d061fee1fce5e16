//! Conservation: no work, time or request comes from nothing or is lost.

use super::record::{ExecutionInterval, RunRecord, Task};
use super::setup::Setup;
use super::{Law, Verdict, check_at_most, check_close};
use switchyard::ids::TaskId;

/// The named checks of a finished run. Each returns a `Verdict`: whether the law applied to the
/// run, or else an error that describes the violation.
pub const LAWS: [Law<RunRecord>; 10] = [
    ("the capacity of nodes", node_capacity),
    ("the limits of containers", container_limits),
    ("the start-up time", start_up),
    ("the count of requests", requests),
    ("the outage of a dead service", dead_service),
    ("the count of missed deadlines", deadlines),
    ("Little's law", littles_law),
    ("the utilisation law", utilisation),
    ("the parts of turnaround", parts_of_turnaround),
    ("the waits of the CSV", exported_waits),
];

/// Checks that the execution intervals between the start of one and the end of a later one do no
/// more work than `cpu` processors can. At most 40 starts are sampled.
fn check_capacity(setup: &Setup, runs: &[&ExecutionInterval], cpu: f64) -> Verdict {
    for first in runs.iter().step_by(runs.len() / 40 + 1) {
        let mut work = 0.0;
        for run in runs.iter().filter(|run| run.start >= first.start) {
            work += run.work * setup.task_cpu;
            check_at_most("the work", work, (run.end - first.start) * cpu * setup.speed)?;
        }
    }
    Ok(true)
}

fn node_capacity(RunRecord { setup, events, view, .. }: &RunRecord) -> Verdict {
    for worker in &view.workers {
        check_at_most("a utilisation", worker.utilisation, 1.0)?;
        check_capacity(
            setup,
            &events.runs.iter().filter(|run| run.node == worker.id).collect::<Vec<_>>(),
            setup.cpu,
        )?;
    }
    Ok(true)
}

fn container_limits(RunRecord { setup, events, .. }: &RunRecord) -> Verdict {
    let Some((service, limit)) =
        setup.service.as_ref().and_then(|service| Some((service, service.cpu_limit?)))
    else {
        return Ok(false);
    };
    for run in &events.runs {
        check_capacity(setup, &[run], limit)?;
    }
    // A container that is scaled down, evicted or presumed lost finishes its requests while its
    // replacement already runs.
    if service.max_replicas > service.replicas
        || !setup.failure_detector.is_empty()
        || setup.script.contains("drain")
    {
        return Ok(false);
    }
    check_capacity(setup, &events.runs.iter().collect::<Vec<_>>(), limit * service.replicas as f64)
}

fn start_up(RunRecord { setup, events, .. }: &RunRecord) -> Verdict {
    let first = events.tasks.iter().filter_map(|task| task.first_run).fold(f64::MAX, f64::min);
    setup.service.as_ref().map_or(Ok(false), |service| {
        check_at_most("the start-up time", service.startup_time, first)
    })
}

fn requests(RunRecord { events, view, world, .. }: &RunRecord) -> Verdict {
    // `broken` means that the unfinished work violates liveness.
    if let Some(lost) = world.progress().unfinished.filter(|unfinished| unfinished.is_violation) {
        return Err(lost.sentence);
    }

    let task_counts = view.tally;
    let open = events.tasks.iter().filter(|task| task.end.is_none()).count();
    check_close(
        "open tasks",
        (task_counts.submitting + task_counts.waiting + task_counts.running) as f64,
        open as f64,
    )?;
    check_close(
        "ended tasks",
        (task_counts.completed + task_counts.rejected) as f64,
        (events.tasks.len() - open) as f64,
    )?;

    let Some(clients) = view.metrics.clients() else { return Ok(false) };
    let individual_clients = &clients.each;
    let begun = events.requests_started as f64;
    let answered = events.requests_answered as f64;
    let failed = events.requests_failed as f64;
    check_close("requests", clients.requests as f64, begun)?;
    check_close("answers", clients.answered as f64, answered)?;
    check_close(
        "failures",
        clients.failures.iter().map(|count| count.requests as f64).sum(),
        failed,
    )?;
    check_close(
        "open requests",
        individual_clients.iter().map(|client| f64::from(client.open)).sum(),
        begun - answered - failed,
    )?;
    check_at_most("the answered share", answered / begun, clients.success)
}

/// Checks the reported outage when all nodes fail permanently at 1 s and requests keep arriving.
fn dead_service(RunRecord { setup, view, .. }: &RunRecord) -> Verdict {
    if view.metrics.clients().is_none() {
        return Ok(false);
    }
    let fault = ["crash", "pause", "isolate"][setup.seed as usize % 3];
    let script = (1..=setup.nodes).map(|node| format!("{{at: 1s, {fault}: w{node}}},")).collect();
    let until = setup.tasks.last().map_or(0.0, |task| task.arrival.floor());
    let view = Setup { script, until, ..setup.clone() }.run().view;
    let clients = view.metrics.clients().expect("the setup has clients");
    // A request only counts as stalled in the second after the one in which it began.
    let judged = setup.tasks.iter().filter(|task| task.arrival < until - 1.0).count() as f64;
    check_at_most("the success rate", clients.success, clients.answered as f64 / judged)?;
    check_at_most("the time without an outage", until - clients.outage, 2.0)
}

fn deadlines(RunRecord { setup, events, view, .. }: &RunRecord) -> Verdict {
    let Some(deadline) = setup.deadline else { return Ok(false) };
    let (rejected, others): (Vec<&Task>, _) =
        events.tasks.iter().partition(|task| task.end.is_some() && task.node.is_none());
    let lateness =
        others.iter().map(|task| task.end.unwrap_or(setup.until + 1e-6) - task.arrival - deadline);
    let late: Vec<_> = lateness.filter(|lateness| *lateness > 1e-7).collect();
    check_close(
        "missed deadlines",
        view.metrics.missed as f64,
        (late.len() + rejected.len()) as f64,
    )?;
    check_close(
        "the maximum lateness",
        view.metrics.all.max_lateness.max(0.0),
        late.into_iter().fold(0.0, f64::max),
    )
}

fn littles_law(RunRecord { setup, events, view, world }: &RunRecord) -> Verdict {
    let times_in_system =
        events.tasks.iter().map(|task| task.end.unwrap_or(setup.until) - task.arrival);
    check_close(
        "the time in the system",
        view.metrics.mean_in_system * setup.until,
        times_in_system.sum(),
    )?;
    let waits = (0..events.tasks.len() as u32).filter_map(|task| world.time_waited(TaskId(task)));
    check_close(
        "the time waited",
        view.metrics.mean_waiting * setup.until,
        waits.map(|wait| wait.as_secs_f64()).sum(),
    )
}

/// Returns whether the run has no service, no scripted input, and no running or requeued task.
/// Every task then ran at the speed of its node, and no work was lost.
fn is_undisturbed(RunRecord { setup, view, .. }: &RunRecord) -> bool {
    setup.service.is_none()
        && setup.script.is_empty()
        && view.tally.running == 0
        && view.tally.requeued == 0
}

fn utilisation(record @ RunRecord { setup, events, view, .. }: &RunRecord) -> Verdict {
    if !is_undisturbed(record) {
        return Ok(false);
    }
    let busy = view.metrics.utilisation * setup.nodes as f64 * setup.cpu * setup.until;
    check_close(
        "the busy time",
        busy,
        events.runs.iter().map(|run| run.work * setup.task_cpu / setup.speed).sum(),
    )
}

fn parts_of_turnaround(record @ RunRecord { setup, events, world, .. }: &RunRecord) -> Verdict {
    if !is_undisturbed(record) || setup.queue == "processor_sharing" {
        return Ok(false);
    }
    let io =
        |work: f64| setup.io.map_or(0.0, |[every, length]| ((work / every).ceil() - 1.0) * length);
    let busy = events
        .tasks
        .iter()
        .filter(|task| task.node.is_some())
        .map(|task| task.work / setup.speed + io(task.work));
    let completed_stats = world.completed_summary();
    check_close(
        "turnaround less waiting",
        (completed_stats.turnaround.mean - completed_stats.wait.mean)
            * completed_stats.tasks as f64,
        busy.sum(),
    )
}

fn exported_waits(RunRecord { events, world, .. }: &RunRecord) -> Verdict {
    let mut csv = Vec::new();
    events.task_table.write(world, &mut csv).map_err(|error| error.to_string())?;
    let csv = String::from_utf8_lossy(&csv);
    let column =
        csv.split(',').position(|heading| heading == "wait").ok_or("no column of waits")?;
    let waits = csv.lines().filter_map(|row| row.split(',').nth(column)?.parse::<f64>().ok());
    let completed = world.completed_summary();
    check_close("their sum", waits.sum(), completed.wait.mean * completed.tasks as f64)
}
