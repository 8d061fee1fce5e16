//! Conservation in tiers: no request, call, thread or connection comes from nothing or is lost.

use super::observation::{Request, Run, Task};
use crate::soak::laws::{Law, Verdict, check_at_most, check_close};
use switchyard::clock::Time;
use switchyard::view::{CallCounts, LayerView, ResourceUsage};

pub const LAWS: [Law<Run>; 17] = [
    ("the order of events", order_of_events),
    ("the end of all work", all_work_ends),
    ("the return of resources", |run| each_layer(run, resources_return)),
    ("the recovery", recovery),
    ("the capacity of tiers", capacity),
    ("the balance of calls", balance_of_calls),
    ("the counts of a class", |run| each_layer(run, counts)),
    ("the latency of a class", |run| each_layer(run, latency)),
    ("the count of lookups", |run| each_layer(run, lookups)),
    ("Little's law for the backlog", |run| each_layer(run, backlog_time)),
    ("Little's law for threads", |run| each_layer(run, thread_time)),
    ("Little's law for connections", |run| each_layer(run, connection_time)),
    ("the CPU time of a tier", |run| each_layer(run, cpu_time)),
    ("a copy that runs unobserved", unobserved_copy),
    ("critical paths", super::spans::critical_paths_add_up),
    ("flows on edges", super::flows::flows_add_up),
    ("waterfalls", super::flows::waterfalls_add_up),
];

/// The time by which the system has recovered from every fault and finished its earlier requests.
const RECOVERED: Time = Time(8_000_000);

/// The metrics of a class at the end of a run, and what the events say of the class.
struct Layer<'a> {
    view: &'a LayerView,
    requests: Vec<&'a Request>,
    tasks: Vec<&'a Task>,
    /// The length of the run in seconds.
    duration: f64,
}

impl Layer<'_> {
    /// Returns the latency of each answered request, in seconds.
    fn latencies(&self) -> impl Iterator<Item = f64> {
        let answered = self.requests.iter().filter(|request| request.is_answered);
        answered.filter_map(|request| Some(request.end?.since(request.start).as_secs_f64()))
    }

    /// Checks that the busy time of a resource is the sum of `time` over the tasks that started. The
    /// law applies only if all of them finished on their first replica.
    fn check_busy_time(
        &self,
        usage: Option<&ResourceUsage>,
        time: fn(&Task) -> Option<f64>,
    ) -> Verdict {
        let started = self.tasks.iter().filter(|task| task.start.is_some());
        let total: Option<f64> =
            started.map(|task| if task.was_interrupted { None } else { time(task) }).sum();
        let Some((usage, total)) = usage.zip(total) else { return Ok(false) };
        check_close("the busy time", usage.mean_busy * self.duration, total)
    }
}

fn each_layer(Run { world, history, layers, .. }: &Run, law: fn(&Layer) -> Verdict) -> Verdict {
    layers.iter().try_fold(false, |applied, view| {
        let layer = Layer {
            view,
            requests: history
                .requests
                .iter()
                .filter(|request| request.class == view.class)
                .collect(),
            tasks: history.tasks.values().filter(|task| task.class == view.class).collect(),
            duration: world.now().as_secs_f64(),
        };
        Ok(law(&layer).map_err(|error| format!("{}: {error}", view.name))? || applied)
    })
}

fn resources(view: &LayerView) -> impl Iterator<Item = (String, &ResourceUsage)> {
    [("CPU", &view.cpu), ("threads", &view.threads), ("connections", &view.connections)]
        .into_iter()
        .filter_map(|(name, usage)| {
            Some((format!("the use of {name} in {}", view.name), usage.as_ref()?))
        })
}

fn order_of_events(Run { world, history, .. }: &Run) -> Verdict {
    if let Some(violation) = world.violation() {
        return Err(format!("{violation:?}"));
    }
    history
        .impossible_event
        .as_ref()
        .map_or(Ok(true), |event| Err(format!("{event:?} is impossible")))
}

fn all_work_ends(Run { midway, world, history, .. }: &Run) -> Verdict {
    if let Some(lost) = midway.progress().unfinished.filter(|unfinished| unfinished.is_violation) {
        return Err(lost.sentence);
    }
    if let Some(task) = history.tasks.iter().find(|(_, task)| task.end.is_none()) {
        return Err(format!("{task:?} is open"));
    }
    if let Some(request) = history.requests.iter().find(|request| request.end.is_none()) {
        return Err(format!("{request:?} is open"));
    }
    let tally = world.view().tally;
    check_close("open tasks", (tally.submitting + tally.waiting + tally.running) as f64, 0.0)?;
    check_close(
        "ended tasks",
        (tally.completed + tally.rejected) as f64,
        history.tasks.len() as f64,
    )
}

fn resources_return(Layer { view, .. }: &Layer) -> Verdict {
    for (label, usage) in resources(view) {
        check_close(&label, usage.busy, 0.0)?;
    }
    check_close("the backlog", view.backlog.length as f64, 0.0)?;
    check_close("the calls in flight", view.calls.in_flight as f64, 0.0)
}

/// Checks that a request to the idle system succeeds with all its calls. A leaked reservation,
/// permit or fill would refuse it or keep it waiting.
fn recovery(Run { history, .. }: &Run) -> Verdict {
    let mut late_requests = history.requests.iter().filter(|request| request.start >= RECOVERED);
    late_requests.try_fold(false, |_, request| {
        if request.is_answered { Ok(true) } else { Err(format!("{request:?} fails")) }
    })
}

fn capacity(run: &Run) -> Verdict {
    for (label, usage) in run.midway.layers().iter().chain(&run.layers).flat_map(resources) {
        check_at_most(&label, usage.busy, usage.capacity)?;
        check_at_most(&label, usage.utilisation, 1.0)?;
    }
    Ok(true)
}

fn balance_of_calls(run: &Run) -> Verdict {
    run.midway.layers().iter().chain(&run.layers).try_fold(true, |_, view| {
        let CallCounts { sent, received, lost, in_flight, .. } = view.calls;
        let label = format!("{received} + {lost} + {in_flight} calls to {}", view.name);
        check_close(&label, (received + lost + in_flight) as f64, sent as f64)
    })
}

fn counts(layer @ Layer { view, requests, tasks, .. }: &Layer) -> Verdict {
    let answered = layer.latencies().count() as f64;
    let failed = requests.iter().filter(|request| request.end.is_some()).count() as f64 - answered;
    check_close("requests", view.requests as f64, requests.len() as f64)?;
    check_close("answers", view.answered as f64, answered)?;
    check_close("failures", view.failed as f64, failed)?;
    check_close("reasons", view.failures.iter().map(|count| count.requests as f64).sum(), failed)?;
    check_close(
        "calls",
        view.calls.sent as f64,
        tasks.iter().map(|task| f64::from(task.sends)).sum(),
    )?;
    check_at_most("tasks", tasks.len() as f64, view.attempts as f64)?;
    check_at_most("degraded answers", view.degraded as f64, answered)
}

fn latency(layer @ Layer { view, .. }: &Layer) -> Verdict {
    let mean = view.latency.as_ref().map_or(0.0, |latency| latency.mean);
    let total = mean * view.answered as f64;
    // Open requests can only raise the mean.
    if view.answered + view.failed < view.requests {
        return check_at_most("the total latency", layer.latencies().sum(), total);
    }
    check_close("the total latency", total, layer.latencies().sum())
}

fn lookups(Layer { view, tasks, .. }: &Layer) -> Verdict {
    let Some(cache) = &view.cache else { return Ok(false) };
    let lookups = (cache.hits + cache.misses) as f64;
    check_at_most("answers", view.answered as f64, lookups)?;
    check_at_most(
        "lookups",
        lookups,
        tasks.iter().filter(|task| task.start.is_some()).count() as f64,
    )
}

fn backlog_time(Layer { view, tasks, duration, .. }: &Layer) -> Verdict {
    let waits = tasks.iter().map(|task| {
        task.start.into_iter().chain(task.end).fold(*duration, f64::min) - task.arrival
    });
    check_close("the time in the backlog", view.backlog.mean * duration, waits.sum())
}

fn thread_time(layer: &Layer) -> Verdict {
    layer.check_busy_time(layer.view.threads.as_ref(), |task| Some(task.finish? - task.start?))
}

fn cpu_time(layer: &Layer) -> Verdict {
    layer.check_busy_time(layer.view.cpu.as_ref(), |task| task.finish.map(|_| task.work))
}

/// Checks that a call holds its connection from the end of its wait until its answer. The law applies
/// only if every attempt was answered.
fn connection_time(layer @ Layer { view, duration, .. }: &Layer) -> Verdict {
    let (Some(pool), Some(wait)) = (&view.connections, &view.connection_wait) else {
        return Ok(false);
    };
    if view.attempts != view.answered {
        return Ok(false);
    }
    let held = layer.latencies().map(|latency| latency - wait.mean);
    check_close("the busy time", pool.mean_busy * duration, held.sum())
}

/// Checks that a copy of the world reaches the same metrics when it emits no events.
fn unobserved_copy(run: &Run) -> Verdict {
    let mut copy = run.midway.clone();
    copy.run(Time::NEVER, &mut ());
    let mut layers = [run.layers.clone(), copy.layers()];
    // `last` refers to an event.
    for count in layers.iter_mut().flatten().flat_map(|layer| &mut layer.failures) {
        count.last = None;
    }
    match layers[0].iter().zip(&layers[1]).find(|(original, copied)| original != copied) {
        Some((original, copied)) => Err(format!("{original:?} becomes {copied:?}")),
        None => Ok(true),
    }
}
