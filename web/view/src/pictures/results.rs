//! The written results of the featured scenarios, for every setting of their knobs, and the
//! scenario that follows each.
//!
//! The numbers in a result come from the run. The tests check its other claims against the run.

#[cfg(test)]
mod tests;

use super::gantt_helpers::seconds_label;
use super::outcome::non_breaking;
use super::paxos::chosen_at;
use super::recent_events::new_circuit;
use crate::frame::Frame;
use crate::numbers::{format_seconds, format_trimmed};
use crate::text::{Lang, Text};
use switchyard_api::guard::Circuit;
use switchyard_api::scenario::GangAdmission;

/// A text and the values for its placeholders.
type Wording = (Text, Vec<String>);

/// The results of one built-in scenario.
pub struct WrittenResults {
    key: &'static str,
    /// Words the result from the last frames of a run and of the scenario as it was written.
    wording: fn(&Frame, &Frame) -> Option<Wording>,
    /// The key of the scenario to watch next.
    pub next: &'static str,
}

static RESULTS: [WrittenResults; 12] = [
    WrittenResults { key: "figure-8", wording: figure_8, next: "lying-disk" },
    WrittenResults { key: "paxos-duel", wording: duel, next: "paxos-lock" },
    WrittenResults { key: "lying-disk", wording: lying_disk, next: "corrupt-disk" },
    WrittenResults { key: "detect-swim", wording: swim, next: "detect-timeout" },
    WrittenResults { key: "metastable", wording: metastable, next: "circuit-breaker" },
    WrittenResults { key: "circuit-breaker", wording: breaker, next: "retry-layers" },
    WrittenResults { key: "sessions-ketama", wording: sessions, next: "hot-key" },
    WrittenResults { key: "kube-funnel", wording: preemption, next: "node-pools" },
    WrittenResults { key: "convoy-fcfs", wording: convoy, next: "multilevel-feedback" },
    WrittenResults { key: "easy-backfilling", wording: backfilling, next: "gang-deadlock" },
    WrittenResults { key: "gang-deadlock", wording: gangs, next: "gang-backfill" },
    WrittenResults { key: "mapreduce", wording: speculation, next: "hedging" },
];

impl WrittenResults {
    /// Returns the results of the built-in scenario `key`, if it has any.
    pub fn for_builtin(key: &str) -> Option<&'static Self> {
        RESULTS.iter().find(|results| results.key == key)
    }

    /// Returns two sentences about a run: its result and the reason. `run` is its last frame, and
    /// `original` is that of the scenario as it was written.
    pub fn describe(&self, run: &Frame, original: &Frame, lang: Lang) -> Option<String> {
        let (text, mut values) = (self.wording)(run, original)?;
        for value in &mut values {
            *value = non_breaking(value);
        }
        Some(lang.translate_with(text, &values.iter().map(String::as_str).collect::<Vec<_>>()))
    }
}

fn figure_8(run: &Frame, _: &Frame) -> Option<Wording> {
    Some(match run.view.control_tally.violations {
        0 => (Text::ResultOldEntryUncommitted, Vec::new()),
        violations => (Text::ResultOldEntryLost, vec![violations.to_string()]),
    })
}

fn duel(run: &Frame, _: &Frame) -> Option<Wording> {
    let (text, at) = match chosen_at(run) {
        Some(at) => (Text::ResultDuelEnds, at),
        None => (Text::ResultDuelGoesOn, run.view.now),
    };
    Some((text, vec![format_seconds(at.as_secs_f64())]))
}

fn lying_disk(run: &Frame, _: &Frame) -> Option<Wording> {
    let tally = &run.view.tally;
    let lost = tally.arrived.saturating_sub(tally.completed);
    let text = match (&run.view.violation, lost) {
        (None, _) => Text::ResultHonestDisk,
        (Some(_), 0) => Text::ResultLyingDiskLucky,
        (Some(_), _) => Text::ResultLyingDiskLosesTasks,
    };
    Some((text, vec![lost.to_string(), tally.arrived.to_string()]))
}

fn swim(run: &Frame, _: &Frame) -> Option<Wording> {
    let probes =
        run.session().model().policies.detector.as_ref()?.keyed_values().integer("indirect");
    let text = if probes == 0 { Text::ResultDirectProbes } else { Text::ResultIndirectProbes };
    let metrics = run.view.metrics.detector()?;
    Some((text, vec![format_seconds(metrics.time_to_detect), format_trimmed(metrics.messages, 1)]))
}

fn metastable(run: &Frame, original: &Frame) -> Option<Wording> {
    let session = run.session();
    let policies = session.model().main_policies();
    let text = match policies.guard.0.first().map(|guard| guard.key()) {
        Some("circuit_breaker") => Text::ResultBreaker,
        Some(_) => Text::ResultRetryBudget,
        None if !policies.admit.0.is_empty() => Text::ResultShortQueue,
        None if policies.queue.key() == "lifo" => Text::ResultNewestFirst,
        None => Text::ResultNoProtection,
    };
    with_outage(text, run, original)
}

fn breaker(run: &Frame, original: &Frame) -> Option<Wording> {
    let openings = run
        .trace()
        .until(run.view.next)
        .filter(|event| new_circuit(event) == Some(Circuit::Open))
        .count();
    let text = if openings > 1 {
        Text::ResultBreakerReopens
    } else if run.view.metrics.clients()?.failed > original.view.metrics.clients()?.failed {
        Text::ResultBreakerLingers
    } else {
        Text::ResultBreakerCloses
    };
    with_outage(text, run, original)
}

fn sessions(run: &Frame, original: &Frame) -> Option<Wording> {
    let text = match run.view.balance_policy.key {
        "modulo_hash" => Text::ResultModulo,
        "ketama" => Text::ResultKetama,
        "ring_hash" => Text::ResultFixedRing,
        "jump_hash" => Text::ResultJumpHash,
        "maglev" => Text::ResultMaglev,
        "rendezvous" => Text::ResultRendezvous,
        _ => return None,
    };
    Some((text, vec![run.view.tally.moved.to_string(), original.view.tally.moved.to_string()]))
}

fn preemption(run: &Frame, _: &Frame) -> Option<Wording> {
    let tally = run.view.container_tally;
    Some((Text::ResultPreemption, vec![tally.ready.to_string(), tally.desired.to_string()]))
}

fn convoy(run: &Frame, original: &Frame) -> Option<Wording> {
    let text = match run.view.queue_policy.key {
        "fcfs" => Text::ResultConvoy,
        "sjf" => Text::ResultShortestFirst,
        "srtf" => Text::ResultShortestRemaining,
        "hrrn" => Text::ResultResponseRatio,
        "round_robin" => Text::ResultRoundRobin,
        "processor_sharing" => Text::ResultProcessorSharing,
        _ => return None,
    };
    Some(with_mean_times(text, run, original))
}

fn backfilling(run: &Frame, original: &Frame) -> Option<Wording> {
    let text = match run.view.queue_policy.key {
        "fcfs" => Text::ResultNoBackfilling,
        "easy" => Text::ResultEasyBackfilling,
        "conservative" => Text::ResultConservativeBackfilling,
        _ => return None,
    };
    Some(with_mean_times(text, run, original))
}

fn gangs(run: &Frame, _: &Frame) -> Option<Wording> {
    let text = match run.session().model().batch.as_ref()?.gangs {
        GangAdmission::OneByOne => Text::ResultGangDeadlock,
        GangAdmission::Strict => Text::ResultGangsInOrder,
        GangAdmission::Backfill => Text::ResultGangsBackfilled,
        GangAdmission::Skip => Text::ResultGangsSkipped,
    };
    let metrics = &run.view.metrics;
    let held = metrics.batch.as_ref()?.jobs.first()?.held;
    Some((text, vec![seconds_label(metrics.makespan), held.to_string()]))
}

fn speculation(run: &Frame, original: &Frame) -> Option<Wording> {
    let batch = run.view.metrics.batch.as_ref()?;
    let text = if batch.copies == 0 { Text::ResultNoCopies } else { Text::ResultCopies };
    let values = vec![
        seconds_label(run.view.metrics.makespan),
        seconds_label(original.view.metrics.makespan),
        batch.copies_won.to_string(),
        batch.copies.to_string(),
        seconds_label(batch.wasted),
    ];
    Some((text, values))
}

/// Fills `text` with the outage of `run`, and the failed requests of both runs.
fn with_outage(text: Text, run: &Frame, original: &Frame) -> Option<Wording> {
    let clients = run.view.metrics.clients()?;
    let failed_before = original.view.metrics.clients()?.failed;
    Some((
        text,
        vec![format_seconds(clients.outage), clients.failed.to_string(), failed_before.to_string()],
    ))
}

/// Fills `text` with the mean waits of both runs, and then their mean turnarounds.
fn with_mean_times(text: Text, run: &Frame, original: &Frame) -> Wording {
    let [now, before] = [&run.view.metrics.all, &original.view.metrics.all];
    let means = [now.wait.mean, before.wait.mean, now.turnaround.mean, before.turnaround.mean];
    (text, means.map(format_seconds).into())
}
