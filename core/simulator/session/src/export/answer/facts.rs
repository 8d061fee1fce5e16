//! The sentences of a run's answer on the parts of a scenario that its table does not show.

use crate::export::services::describe_pending;
use crate::export::summary::{format_seconds, format_share};
use switchyard_scenario::model::Model;
use switchyard_text::{Language, count_with_noun};
use switchyard_world::progress::Progress;
use switchyard_world::view::{
    AutoscalerView, DiskMetrics, ElasticView, PoolMetrics, ResilienceView, View,
};

/// The largest number of alerts, of autoscalers and of pending containers that get a sentence.
const ITEMS_MAX: usize = 3;

pub(super) fn sentences(model: &Model, view: &View, progress: &Progress) -> Vec<String> {
    let mut facts = Vec::new();
    add_control_plane(&mut facts, model, view, progress);
    add_probe(&mut facts, view, progress);
    if let Some(disks) = view.metrics.disks {
        add_disks(&mut facts, disks);
    }
    if let Some(resilience) = &view.metrics.resilience {
        add_resilience(&mut facts, resilience);
    }
    if let Some(elastic) = &view.metrics.elastic {
        add_elastic(&mut facts, elastic);
    }

    let pending = view.containers.iter().filter(|container| !container.ruled_out.is_empty());
    for container in pending.take(ITEMS_MAX) {
        facts.push(format!("The container {}.", describe_pending(container)));
    }
    if view.metrics.clients().is_none() {
        add_tasks(&mut facts, model, view, progress);
    }
    facts
}

fn add_control_plane(facts: &mut Vec<String>, model: &Model, view: &View, progress: &Progress) {
    let (Some(control), Some(_)) = (&model.control, view.protocol) else { return };
    let protocol = control.entry().name;
    let leaders = count_with_noun(view.control_tally.offices, "leader");
    let unavailable_us = progress.unavailable_us.max(view.control_tally.leaderless_us);
    let unavailable = format_seconds(unavailable_us as f64 / 1e6);
    facts.push(match unavailable_us {
        0 => format!("{protocol} had {leaders}."),
        _ => {
            format!("{protocol} had {leaders}, and could commit nothing for {unavailable} in all.")
        }
    });

    if let Some(time) = progress.leader_failed_at {
        facts.push(format!("The cluster lost its last leader at {time}, and found no other."));
    } else if let Some(times) = &progress.failover {
        let longest = format_seconds(times.max);
        match progress.failovers {
            0 => {}
            1 => facts.push(format!("The leader changed once, which took {longest}.")),
            count => facts
                .push(format!("The leader changed {count} times, which took at most {longest}.")),
        }
    }
}

/// Describes the test writes of a scenario that compares protocols.
fn add_probe(facts: &mut Vec<String>, view: &View, progress: &Progress) {
    let (Some(probe), Some(latency)) = (view.metrics.probe, &progress.write_latency) else {
        return;
    };
    let outage = if probe.total_outage > 0.0 {
        format!("the longest outage lasted {}", format_seconds(probe.longest_outage))
    } else {
        "there was no outage".to_owned()
    };
    facts.push(format!("The median write took {}, and {outage}.", format_seconds(latency.p50)));
}

fn add_disks(facts: &mut Vec<String>, disks: DiskMetrics) {
    let counts = [
        (disks.corrupted, "corrupted"),
        (disks.repaired, "repaired"),
        (disks.truncated, "truncated"),
        (disks.discarded_results, "discarded"),
        (disks.wrong_results, "accepted although wrong"),
    ];
    if let Some(list) = list_nonzero(&counts) {
        facts.push(format!("Among the log entries and results on disk, {list}."));
    }
}

fn add_resilience(facts: &mut Vec<String>, resilience: &ResilienceView) {
    if let Some(detector) = &resilience.detector
        && detector.detected + detector.false_alarms > 0
    {
        let failures = count_with_noun(detector.detected, "failure");
        let delay = detector
            .measured_time_to_detect()
            .map_or_else(String::new, |time| format!(" after {} on average", format_seconds(time)));
        let false_alarms = count_with_noun(detector.false_alarms, "false alarm");
        facts.push(format!("The failure detector found {failures}{delay}, with {false_alarms}."));
    }

    if let Some(healing) = resilience.healing {
        let mut actions = Vec::new();
        for (name, count) in healing.named_counts() {
            if count > 0 {
                actions.push(format!("{name} {count}"));
            }
        }
        if !actions.is_empty() {
            facts.push(format!("The healing rules acted ({}).", actions.join(", ")));
        }
    }

    for alarm in resilience.alarms.iter().filter(|alarm| alarm.fired > 0).take(ITEMS_MAX) {
        let times = count_with_noun(alarm.fired, "time");
        let state = if alarm.firing { "is still firing" } else { "is resolved" };
        facts.push(format!("The alert {} fired {times}, and {state}.", alarm.name));
    }

    if let Some(availability) = &resilience.availability
        && availability.outages > 0
    {
        let outages = count_with_noun(availability.outages, "outage");
        let length = format_seconds(availability.mttr);
        let minutes = availability.downtime;
        facts.push(format!(
            "It had {outages} of {length} on average, which is {minutes:.0} minutes per year."
        ));
    }
}

fn add_elastic(facts: &mut Vec<String>, elastic: &ElasticView) {
    for AutoscalerView { name, replicas, peak, changes, reversals, .. } in
        elastic.autoscalers.iter().take(ITEMS_MAX)
    {
        let changes = count_with_noun(*changes, "change");
        let reversals = count_with_noun(*reversals, "reversal");
        let peak = count_with_noun(*peak, "replica");
        facts.push(format!(
            "The autoscaler of {name} made {changes} with {reversals}, up to {peak}, and ended at \
             {replicas}."
        ));
    }

    if let Some(PoolMetrics { peak, added, removed, .. }) = elastic.pools {
        let added = count_with_noun(added, "node");
        facts.push(format!("The pools added {added}, removed {removed}, and had at most {peak}."));
    }

    if let Some(shards) = elastic.data {
        let moved = format_share(shards.moved_share);
        let lost = count_with_noun(shards.lost, "shard");
        let reads = count_with_noun(shards.failed_reads, "failed read");
        facts.push(format!("The cluster moved {moved} of its data, lost {lost}, and had {reads}."));
    }

    if let Some(total) = elastic.bill.total {
        facts.push(format!("The nodes cost {total:.2}."));
    }
}

fn add_tasks(facts: &mut Vec<String>, model: &Model, view: &View, progress: &Progress) {
    let counts = [
        (view.tally.rejected.saturating_sub(progress.cancelled), "rejected"),
        (view.tally.requeued, "requeued"),
    ];
    if let Some(list) = list_nonzero(&counts) {
        facts.push(format!("Among the tasks, {list}."));
    }

    // The utilisation of nodes with containers counts their requests, and not their work.
    if view.tally.arrived == 0 || view.workers.len() < 2 || model.reserves_cpu() {
        return;
    }
    let mut idlest = &view.workers[0];
    let mut busiest = idlest;
    for worker in &view.workers {
        if worker.utilisation < idlest.utilisation {
            idlest = worker;
        } else if worker.utilisation > busiest.utilisation {
            busiest = worker;
        }
    }

    let count = view.workers.len();
    let [low, high] = [idlest, busiest].map(|worker| format_share(worker.utilisation));
    facts.push(if low == high {
        format!("Each of the {count} workers was {low} busy.")
    } else {
        format!(
            "The {count} workers were from {low} ({}) to {high} ({}) busy.",
            idlest.name, busiest.name
        )
    });
}

/// Returns a clause such as `2 were rejected and 1 was requeued`, or `None` if all counts are 0.
fn list_nonzero(counts: &[(u64, &str)]) -> Option<String> {
    let mut parts = Vec::new();
    for (count, participle) in counts.iter().filter(|(count, _)| *count > 0) {
        let verb = if *count == 1 { "was" } else { "were" };
        parts.push(format!("{count} {verb} {participle}"));
    }
    (!parts.is_empty()).then(|| Language::En.join_with_and(&parts))
}
