//! Checks the claims of each written result against the run that it describes.

use super::*;
use crate::pictures::Knob;
use crate::pictures::ring_items;
use crate::player::Player;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::failure::Failure;
use switchyard_api::scenario::{Input, Scenario};

fn frame_at(scenario: &Scenario, at: Time) -> Frame {
    let mut player = Player::new(scenario.clone()).unwrap();
    player.seek(at);
    player.frame()
}

fn rewound(run: &Frame, at: Time) -> Frame {
    frame_at(run.session().scenario(), at)
}

/// Asserts that every setting of the scenario `key` has a result that `holds` for its run and the
/// original run, and that `text_count` different texts occur.
fn assert_claims(key: &str, text_count: usize, holds: impl Fn(Text, &Frame, &Frame) -> bool) {
    let results = WrittenResults::for_builtin(key).unwrap();
    assert!(builtin::scenario(results.next).is_some(), "{}", results.next);
    let scenario = builtin::scenario(key).unwrap();
    let original = frame_at(&scenario, Time::NEVER);
    let variants = match Knob::for_scenario(&scenario, Lang::En) {
        Some(knob) => knob.choices.iter().map(|it| it.apply_to(&scenario).unwrap()).collect(),
        None => vec![scenario],
    };
    let mut texts = Vec::new();
    for (index, variant) in variants.iter().enumerate() {
        let run = frame_at(variant, Time::NEVER);
        let (text, _) = (results.wording)(&run, &original).unwrap();
        let result = results.describe(&run, &original, Lang::En).unwrap();
        assert!(holds(text, &run, &original), "setting {index}: {result}");
        assert_eq!(result.split(". ").count(), 2, "{result}");
        if !texts.contains(&text) {
            texts.push(text);
        }
    }
    assert_eq!(texts.len(), text_count, "{texts:?}");
}

fn class_waits(run: &Frame) -> Vec<f64> {
    run.view.classes.iter().map(|class| class.metrics.wait.mean).collect()
}

#[test]
fn a_result_has_the_numbers_of_both_runs() {
    let scenario = builtin::scenario("convoy-fcfs").unwrap();
    let [run, original] = [&scenario.with(&[("policies.queue", "sjf")]).unwrap(), &scenario]
        .map(|it| frame_at(&it.clone(), Time::NEVER));
    let result = WrittenResults::for_builtin("convoy-fcfs")
        .unwrap()
        .describe(&run, &original, Lang::En)
        .unwrap();
    assert!(result.starts_with("The mean wait falls from 17\u{a0}s to 3\u{a0}s."), "{result}");
}

#[test]
fn figure_8_loses_a_committed_entry_only_by_counting() {
    assert_claims("figure-8", 2, |text, run, _| {
        let before_crash = rewound(run, Time(71_000));
        let was_committed = before_crash.view.control[0].replica.commit_index.0 == 2;
        run.leader().unwrap().name == "n5" && was_committed == (text == Text::ResultOldEntryLost)
    });
}

#[test]
fn a_duel_ends_when_an_entry_is_chosen() {
    assert_claims("paxos-duel", 2, |text, run, _| {
        (run.view.control_tally.entries > 0) == (text == Text::ResultDuelEnds)
    });
}

#[test]
fn only_a_lying_disk_leaves_the_leader_incomplete() {
    assert_claims("lying-disk", 3, |text, run, _| {
        let is_honest = run
            .session()
            .model()
            .script
            .iter()
            .any(|step| matches!(step.input, Input::LyingDisk { writes: 0, .. }));
        match text {
            Text::ResultHonestDisk => is_honest && run.view.tally.completed == 80,
            _ => !is_honest && format!("{:?}", run.view.violation).contains("LeaderCompleteness"),
        }
    });
}

#[test]
fn swim_finds_the_crash_and_indirect_probes_cost_messages() {
    assert_claims("detect-swim", 2, |text, run, _| {
        let metrics = run.view.metrics.detector().unwrap();
        // A ping and its answer are two messages.
        (metrics.detected, metrics.false_alarms) == (1, 0)
            && (metrics.messages > 2.0) == (text == Text::ResultIndirectProbes)
    });
}

#[test]
fn each_protection_ends_the_outage_in_its_own_way() {
    assert_claims("metastable", 5, |text, run, original| {
        let [clients, before] = [run, original].map(|end| end.view.metrics.clients().unwrap());
        let reason = match text {
            Text::ResultNoProtection => return !clients.has_recovered() && clients.wasted > 0.8,
            Text::ResultRetryBudget => Failure::BudgetSpent,
            Text::ResultBreaker => Failure::BreakerOpen,
            Text::ResultShortQueue => Failure::Shed,
            _ => Failure::Timeout,
        };
        let main_failure = clients.failures.iter().max_by_key(|count| count.requests).unwrap();
        clients.has_recovered() && clients.failed < before.failed && main_failure.reason == reason
    });
}

#[test]
fn the_backlog_at_the_first_trial_explains_the_breaker() {
    assert_claims("circuit-breaker", 3, |text, run, _| {
        let changes: Vec<_> = run
            .trace()
            .until(run.view.next)
            .filter_map(|event| Some((event.at, new_circuit(event)?)))
            .collect();
        let [_, (trial_at, Circuit::HalfOpen), (_, verdict), ..] = changes[..] else {
            return false;
        };
        let backlog = rewound(run, Time(trial_at.0 - 1)).view.tally.waiting;
        match text {
            Text::ResultBreakerReopens => verdict == Circuit::Open && backlog > 0,
            Text::ResultBreakerLingers => verdict == Circuit::Closed && backlog == 0,
            _ => verdict == Circuit::Closed && run.view.metrics.clients().unwrap().has_recovered(),
        }
    });
}

#[test]
fn needless_moves_explain_each_way_of_hashing() {
    assert_claims("sessions-ketama", 6, |text, run, original| {
        // At 90 s the second worker has left, and no other has joined.
        let keys = ring_items(&rewound(run, Time(90_000_000)));
        let needless = keys.iter().filter(|key| key.has_moved() && key.from.index() != 1).count();
        let ratio = run.view.tally.moved as f64 / original.view.tally.moved as f64;
        match text {
            Text::ResultKetama | Text::ResultRendezvous => needless == 0 && ratio < 1.2,
            Text::ResultMaglev => needless < keys.len() / 10 && ratio < 1.2,
            Text::ResultModulo => needless > keys.len() / 2 && ratio > 1.2,
            _ => needless > 0 && ratio > 1.2,
        }
    });
}

#[test]
fn the_urgent_container_takes_the_place_of_batch_work() {
    assert_claims("kube-funnel", 1, |_, run, _| {
        let incomplete = |frame: &Frame| -> Vec<_> {
            let services = frame.view.services.iter();
            services.filter(|it| it.ready < it.desired).map(|it| it.name.clone()).collect()
        };
        incomplete(&rewound(run, Time(19_000_000))).is_empty()
            && incomplete(run) == ["batch"]
            && run.view.container_tally.pending == 1
    });
}

#[test]
fn the_waits_of_long_and_short_tasks_explain_the_convoy() {
    assert_claims("convoy-fcfs", 6, |text, run, _| {
        let long_and_short = match text {
            Text::ResultConvoy | Text::ResultResponseRatio => [0.0, 25.5],
            Text::ResultShortestFirst | Text::ResultShortestRemaining => [6.0, 1.5],
            Text::ResultRoundRobin => [6.0, 5.5],
            _ => [0.0, 0.0],
        };
        class_waits(run) == long_and_short
    });
}

#[test]
fn the_wait_of_each_job_explains_backfilling() {
    assert_claims("easy-backfilling", 3, |text, run, _| {
        let first_second_long_and_short = match text {
            Text::ResultNoBackfilling => [9.0, 8.0, 12.0, 11.0],
            Text::ResultEasyBackfilling => [9.0, 13.0, 0.0, 6.0],
            _ => [9.0, 8.0, 12.0, 0.0],
        };
        class_waits(run)[1..] == first_second_long_and_short
    });
}

#[test]
fn gangs_deadlock_or_run_one_after_the_other() {
    assert_claims("gang-deadlock", 4, |text, run, _| {
        let [a, b, _] = &run.view.metrics.batch.as_ref().unwrap().jobs[..] else { return false };
        match text {
            Text::ResultGangDeadlock => a.turnaround.or(b.turnaround).is_none() && a.held == b.held,
            _ => a.turnaround == Some(b.wait) && b.turnaround.is_some(),
        }
    });
}

#[test]
fn without_copies_one_map_task_holds_up_the_job() {
    assert_claims("mapreduce", 2, |text, run, _| {
        let frame = rewound(run, Time(200_000_000));
        let batch = frame.view.metrics.batch.as_ref().unwrap();
        let map = &batch.jobs[0].stages[0];
        match text {
            Text::ResultNoCopies => map.done + 1 == map.tasks && frame.view.tally.running == 1,
            _ => map.done == map.tasks && batch.copies_won > 0,
        }
    });
}
