//! Conservation: no work, time or request comes from nothing or is lost.

use super::draw::Draw;
use super::record::{Record, Run, Task};
use super::{Law, Verdict, at_most, close};
use switchyard::ids::TaskId;

pub const LAWS: [Law<Record>; 10] = [
    ("the capacity of nodes", node_capacity),
    ("the limits of containers", container_limits),
    ("the start-up time", start_up),
    ("the count of requests", requests),
    ("the outage of a dead service", dead_service),
    ("the count of missed deadlines", deadlines),
    ("Little's law", little),
    ("the utilisation law", utilisation),
    ("the parts of turnaround", parts_of_turnaround),
    ("the waits of the CSV", exported_waits),
];

/// From the start of any run to the end of any later one, the runs between do at most what `cpu` processors can.
fn within(draw: &Draw, runs: &[&Run], cpu: f64) -> Verdict {
    for first in runs.iter().step_by(runs.len() / 40 + 1) {
        let mut work = 0.0;
        for run in runs.iter().filter(|run| run.start >= first.start) {
            work += run.work * draw.width;
            at_most("the work", work, (run.end - first.start) * cpu * draw.speed)?;
        }
    }
    Ok(true)
}

fn node_capacity(Record { draw, events, view, .. }: &Record) -> Verdict {
    for worker in &view.workers {
        at_most("a utilisation", worker.utilisation, 1.0)?;
        within(draw, &events.runs.iter().filter(|run| run.node == worker.id).collect::<Vec<_>>(), draw.cpu)?;
    }
    Ok(true)
}

fn container_limits(Record { draw, events, .. }: &Record) -> Verdict {
    let Some((service, limit)) = draw.service.as_ref().and_then(|it| Some((it, it.limit?))) else { return Ok(false) };
    for run in &events.runs {
        within(draw, &[run], limit)?;
    }
    // A container that is scaled away, evicted or taken for lost finishes its requests beside its successor.
    if service.max > service.replicas || !draw.detect.is_empty() || draw.script.contains("drain") {
        return Ok(false);
    }
    within(draw, &events.runs.iter().collect::<Vec<_>>(), limit * service.replicas as f64)
}

fn start_up(Record { draw, events, .. }: &Record) -> Verdict {
    let first = events.tasks.iter().filter_map(|task| task.first_run).fold(f64::MAX, f64::min);
    draw.service.as_ref().map_or(Ok(false), |service| at_most("the start-up time", service.start, first))
}

fn requests(Record { events, view, world, .. }: &Record) -> Verdict {
    if let Some(lost) = world.progress().unfinished.filter(|unfinished| unfinished.broken) {
        return Err(lost.sentence);
    }
    let tally = view.tally;
    let open = events.tasks.iter().filter(|task| task.end.is_none()).count();
    close("open tasks", (tally.submitting + tally.waiting + tally.running) as f64, open as f64)?;
    close("ended tasks", (tally.completed + tally.rejected) as f64, (events.tasks.len() - open) as f64)?;
    let Some(clients) = view.metrics.clients() else { return Ok(false) };
    let [begun, answered, failed] = events.requests.map(|count| count as f64);
    close("requests", clients.requests as f64, begun)?;
    close("answers", clients.answered as f64, answered)?;
    close("failures", clients.failures.iter().map(|count| count.requests as f64).sum(), failed)?;
    close("open requests", clients.each.iter().map(|client| f64::from(client.open)).sum(), begun - answered - failed)?;
    at_most("the answered share", answered / begun, clients.success)
}

/// All nodes stop for good after 1 s, and requests keep coming.
fn dead_service(Record { draw, view, .. }: &Record) -> Verdict {
    if view.metrics.clients().is_none() {
        return Ok(false);
    }
    let fault = ["crash", "pause", "isolate"][draw.seed as usize % 3];
    let script = (1..=draw.nodes).map(|node| format!("{{at: 1s, {fault}: w{node}}},")).collect();
    let until = draw.tasks.last().map_or(0.0, |task| task.arrival.floor());
    let view = Draw { script, until, ..draw.clone() }.run().view;
    let clients = view.metrics.clients().expect("it had some");
    // A request stalls in the second after the one in which it began.
    let judged = draw.tasks.iter().filter(|task| task.arrival < until - 1.0).count() as f64;
    at_most("the success rate", clients.success, clients.answered as f64 / judged)?;
    at_most("the time without an outage", until - clients.outage, 2.0)
}

fn deadlines(Record { draw, events, view, .. }: &Record) -> Verdict {
    let Some(deadline) = draw.deadline else { return Ok(false) };
    let (rejected, others): (Vec<&Task>, _) = events.tasks.iter().partition(|it| it.end.is_some() && it.node.is_none());
    let lateness = others.iter().map(|task| task.end.unwrap_or(draw.until + 1e-6) - task.arrival - deadline);
    let late: Vec<_> = lateness.filter(|lateness| *lateness > 1e-7).collect();
    close("missed deadlines", view.metrics.missed as f64, (late.len() + rejected.len()) as f64)?;
    close("the maximum lateness", view.metrics.all.max_lateness.max(0.0), late.into_iter().fold(0.0, f64::max))
}

fn little(Record { draw, events, view, world }: &Record) -> Verdict {
    let stays = events.tasks.iter().map(|task| task.end.unwrap_or(draw.until) - task.arrival);
    close("the time in the system", view.metrics.mean_in_system * draw.until, stays.sum())?;
    let waits = (0..events.tasks.len() as u32).filter_map(|task| world.time_waited(TaskId(task)));
    close("the time waited", view.metrics.mean_waiting * draw.until, waits.map(|wait| wait.as_secs_f64()).sum())
}

/// True when every task ran at the speed of its node, and no work was lost.
fn is_undisturbed(Record { draw, view, .. }: &Record) -> bool {
    draw.service.is_none() && draw.script.is_empty() && view.tally.running == 0 && view.tally.requeued == 0
}

fn utilisation(record @ Record { draw, events, view, .. }: &Record) -> Verdict {
    if !is_undisturbed(record) {
        return Ok(false);
    }
    let busy = view.metrics.utilisation * draw.nodes as f64 * draw.cpu * draw.until;
    close("the busy time", busy, events.runs.iter().map(|run| run.work * draw.width / draw.speed).sum())
}

fn parts_of_turnaround(record @ Record { draw, events, view, .. }: &Record) -> Verdict {
    if !is_undisturbed(record) || draw.queue == "processor_sharing" {
        return Ok(false);
    }
    let io = |work: f64| draw.io.map_or(0.0, |[every, length]| ((work / every).ceil() - 1.0) * length);
    let busy =
        events.tasks.iter().filter(|task| task.node.is_some()).map(|task| task.work / draw.speed + io(task.work));
    let all = &view.metrics.all;
    close("turnaround less waiting", (all.turnaround.mean - all.wait.mean) * all.tasks as f64, busy.sum())
}

fn exported_waits(Record { events, view, world, .. }: &Record) -> Verdict {
    let mut csv = Vec::new();
    events.table.write(world, &mut csv).map_err(|error| error.to_string())?;
    let csv = String::from_utf8_lossy(&csv);
    let column = csv.split(',').position(|heading| heading == "wait").ok_or("no column of waits")?;
    let waits = csv.lines().filter_map(|row| row.split(',').nth(column)?.parse::<f64>().ok());
    close("their sum", waits.sum(), view.metrics.all.wait.mean * view.metrics.all.tasks as f64)
}
