//! The laws of a run whose faults and requests ended long before it did.
//!
//! They compare the final state and the events with the scenario. Only the first law uses the
//! simulator's own verdict. The services must have no budgets, dependencies or placement rules.

use crate::soak::laws::{Law, Verdict};
use crate::soak::liveness::membership;
use crate::soak::liveness::record::Record;
use std::collections::{BTreeMap, BTreeSet};
use switchyard::scenario::{EvictionDelay, Input, ServiceKind};
use switchyard::trace::{DisplacementReason, EventKind};
use switchyard::view::{ContainerStatus, ContainerView, Health, View, WorkerView};

pub(super) const LAWS: [Law<Record>; 11] = [
    ("the simulator raises no alarm", Record::raises_no_alarm),
    ("every container settles", containers_settle),
    ("every job ends", jobs_end),
    ("every service reaches its goal", services_reach_goals),
    ("every task ends", tasks_end),
    ("each worker hosts what the ledger says", workers_match_ledger),
    ("the ledger knows which workers are up", ledger_knows_health),
    ("nothing is evicted before its delay", evictions_wait),
    ("the last request wins", last_request_wins),
    ("a membership change happens or has a note", membership::change_happens),
    ("an FCFS worker starts its tasks in order", tasks_start_in_order),
];

/// Checks that each container has ended, is ready on a worker that may host it, or fits nowhere.
/// The containers of a daemon may wait for a crashed worker in any state.
fn containers_settle(record: &Record) -> Verdict {
    let view = &record.view;
    for container in &view.containers {
        let is_daemon = view.services[container.service.index()].kind == ServiceKind::Daemon;
        let worker = container.node.map(|node| &view.workers[node.index()]);
        let is_settled = match container.status {
            _ if is_daemon && worker.map_or(view.workers.iter().any(is_crashed), is_crashed) => {
                true
            }
            ContainerStatus::Ready => is_daemon || worker.is_some_and(accepts_work),
            ContainerStatus::Pending => {
                !is_daemon && !view.workers.iter().any(|worker| fits(container, worker, view))
            }
            status => status.is_terminal(),
        };
        if !is_settled {
            return Err(format!("{} stays {:?}", container.name, container.status));
        }
    }
    Ok(true)
}

/// Checks that each job completes or fails, if the services are up and some worker accepts work.
fn jobs_end(record: &Record) -> Verdict {
    if is_shut_down(record) || !record.view.workers.iter().any(accepts_work) {
        return Ok(false);
    }
    for job in record.view.services.iter().filter(|service| service.kind == ServiceKind::Job) {
        if !job.gave_up && job.completed < job.desired {
            return Err(format!(
                "{} has {} of {} completions",
                job.name, job.completed, job.desired
            ));
        }
    }
    Ok(true)
}

/// Checks that each service has the desired number of containers, all of the desired version. A
/// container that is not ready may hold up its service, and [`containers_settle`] judges it.
fn services_reach_goals(record: &Record) -> Verdict {
    let workers = record.view.workers.iter().filter(|worker| worker.health != Health::Removed);
    for service in &record.view.services {
        let goal = match service.kind {
            ServiceKind::Job => continue,
            _ if service.ready < service.containers => continue,
            _ if is_shut_down(record) => 0,
            ServiceKind::Daemon if workers.clone().any(is_crashed) => continue,
            ServiceKind::Daemon => workers.clone().count() as u16,
            ServiceKind::Service => service.desired,
        };
        if service.containers != goal || service.updated != goal {
            return Err(format!(
                "{} has {} containers, {} of them up to date, instead of {goal}",
                service.name, service.containers, service.updated
            ));
        }
    }
    Ok(true)
}

/// Checks that each task is completed or rejected, if some worker accepts work.
fn tasks_end(record: &Record) -> Verdict {
    if !record.view.workers.iter().any(accepts_work) {
        return Ok(false);
    }
    let tally = record.view.tally;
    match tally.arrived - tally.completed - tally.rejected {
        0 => Ok(true),
        open => Err(format!("{open} tasks stay open")),
    }
}

/// Checks that each worker that is up runs exactly the containers that the ledger has on it, and
/// holds exactly their resources.
fn workers_match_ledger(record: &Record) -> Verdict {
    let view = &record.view;
    let mut running = vec![BTreeSet::new(); view.workers.len()];
    for event in &record.events {
        match event.kind {
            EventKind::ContainerStarted { container, node, .. } => {
                running[node.index()].insert(container);
            }
            EventKind::ContainerExited { container, node, .. } => {
                running[node.index()].remove(&container);
            }
            EventKind::NodeCrashed { node, .. } => running[node.index()].clear(),
            _ => {}
        }
    }

    for worker in view.workers.iter().filter(|worker| worker.health == Health::Up) {
        let actual = &running[worker.id.index()];
        let recorded: BTreeSet<_> = containers_on(worker, view).map(|hosted| hosted.id).collect();
        if *actual != recorded {
            return Err(format!("{} runs {actual:?}, not {recorded:?}", worker.name));
        }
        let reserved = reserved_on(worker, view);
        if worker.used != reserved {
            return Err(format!("{} holds {:?}, not {reserved:?}", worker.name, worker.used));
        }
    }
    Ok(true)
}

/// Checks that exactly the crashed workers are suspected. Without a detector none may be crashed.
fn ledger_knows_health(record: &Record) -> Verdict {
    for worker in &record.view.workers {
        if worker.health != Health::Removed && worker.suspected != is_crashed(worker) {
            return Err(format!("the ledger misses that {} is {:?}", worker.name, worker.health));
        }
    }
    Ok(true)
}

/// Checks that a container leaves a lost worker only when its eviction delay has passed since the
/// worker was last declared dead.
fn evictions_wait(record: &Record) -> Verdict {
    let mut services = BTreeMap::new();
    let mut declared_dead_at = BTreeMap::new();
    let mut applies = false;
    for event in &record.events {
        match event.kind {
            EventKind::ContainerCreated { container, service, .. } => {
                services.insert(container, &record.scenario.services[service.index()]);
            }
            EventKind::NodeDown { node, .. } => {
                declared_dead_at.insert(node, event.at);
            }
            EventKind::ContainerDisplaced {
                container,
                node,
                reason: DisplacementReason::NodeLost,
                ..
            } => {
                let service = services[&container];
                let waited = event.at.since(declared_dead_at[&node]);
                if service.kind == ServiceKind::Daemon
                    || EvictionDelay::After(waited) < service.eviction_delay
                {
                    return Err(format!(
                        "{} is evicted at {}, after {waited}",
                        service.name, event.at
                    ));
                }
                applies |= service.eviction_delay != EvictionDelay::default();
            }
            _ => {}
        }
    }
    Ok(applies)
}

/// Checks that each setting has the value of the last request about it.
fn last_request_wins(record: &Record) -> Verdict {
    let view = &record.view;
    let service_named = |name: &str| {
        view.services.iter().find(|service| service.name == name).expect("the script is valid")
    };
    let worker_named = |name: &str| {
        view.workers.iter().find(|worker| worker.name == name).expect("the script is valid")
    };

    let mut seen = BTreeSet::new();
    for input in record.inputs().rev() {
        let (setting, subject, holds) = match input {
            Input::Scale { service, replicas } => {
                ("replicas", service.as_str(), service_named(service).desired == *replicas)
            }
            Input::Update(rollout) => {
                let name = rollout.service.as_str();
                ("image", name, service_named(name).image == rollout.image.name)
            }
            Input::Drain(name) => ("cordon", name.as_str(), worker_named(name).cordoned),
            Input::Uncordon(name) => ("cordon", name.as_str(), !worker_named(name).cordoned),
            Input::Down(_) => ("power", "", is_shut_down(record)),
            Input::Up(_) => ("power", "", !is_shut_down(record)),
            Input::SetQueue(policy) => ("queue", "", view.queue_policy.key == policy.key()),
            Input::SetBalance(policy) => ("balance", "", view.balance_policy.key == policy.key()),
            _ => continue,
        };
        if seen.insert((setting, subject)) && !holds {
            return Err(format!("{input:?} has no effect"));
        }
    }
    Ok(!seen.is_empty())
}

/// Checks that a worker starts equal tasks in the order of their assignment, if the discipline is
/// always FCFS. A new leader repeats the open orders in any order, so only the tasks that are
/// assigned and started under one leader are compared.
fn tasks_start_in_order(record: &Record) -> Verdict {
    if record.inputs().any(|input| matches!(input, Input::SetQueue(_))) {
        return Ok(false);
    }

    let mut assignments = BTreeMap::new();
    let mut last_started = BTreeMap::new();
    for event in &record.events {
        match event.kind {
            EventKind::TookOffice { .. } => assignments.clear(),
            EventKind::TaskAssigned { task, attempt, .. } => {
                assignments.insert((task, attempt), event.seq);
            }
            EventKind::TaskStarted { task, node, attempt, .. } => {
                if let Some(assignment) = assignments.remove(&(task, attempt))
                    && last_started.insert(node, assignment) > Some(assignment)
                {
                    return Err(format!("{task} starts at {}, after a later task", event.at));
                }
            }
            _ => {}
        }
    }
    Ok(true)
}

/// Returns whether the last committed switch of the services was `down`.
fn is_shut_down(record: &Record) -> bool {
    record.last_time(|kind| matches!(kind, EventKind::ServicesSwitched { up: false }))
        > record.last_time(|kind| matches!(kind, EventKind::ServicesSwitched { up: true }))
}

fn is_crashed(worker: &WorkerView) -> bool {
    worker.health == Health::Crashed
}

fn accepts_work(worker: &WorkerView) -> bool {
    worker.health == Health::Up && !worker.cordoned
}

fn fits(container: &ContainerView, worker: &WorkerView, view: &View) -> bool {
    let reserved = reserved_on(worker, view);
    let has_enough = |resource: usize| {
        reserved[resource] + container.demand[resource] <= worker.capacity[resource]
    };
    accepts_work(worker) && (0..reserved.len()).all(has_enough)
}

/// Returns the containers that occupy `worker` according to the ledger.
fn containers_on<'a>(
    worker: &WorkerView,
    view: &'a View,
) -> impl Iterator<Item = &'a ContainerView> {
    view.containers.iter().filter(|container| {
        container.node == Some(worker.id)
            && container.status != ContainerStatus::Pending
            && !container.status.is_terminal()
    })
}

/// Returns the processors, memory and disk that the ledger reserves on `worker`.
fn reserved_on(worker: &WorkerView, view: &View) -> [f64; 3] {
    std::array::from_fn(|resource| {
        containers_on(worker, view).map(|container| container.demand[resource]).sum()
    })
}
