//! Tests the history that all pictures share against the run: faults, violations and branches.

use super::Picture;
use super::recent_events::faults;
use super::test_support::{DESKTOP_SIZE, RenderedPicture, player};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use crate::wording::caption::caption;
use switchyard_api::clock::Time;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::Step;
use switchyard_api::trace::{EventKind, Invariant};
use switchyard_api::view::Health;

/// Returns a scenario with a random fault or repair in each of `seconds`.
fn random_faults(seed: u64, seconds: u64) -> String {
    let mut rng = Rng::from_key(seed, [0, 0]);
    let steps = (1..seconds).map(|at| {
        let node = 1 + rng.below(2);
        let action = match rng.below(9) {
            _ if at + 1 == seconds => format!("remove_node: w{node}"),
            0 => format!("crash: w{node}"),
            1 | 2 => format!("restart: w{node}"),
            3 => format!("pause: w{node}"),
            4 => format!("resume: w{node}"),
            5 => format!("stall: {{node: w{node}, for: 1200ms}}"),
            6 => format!("slow: {{node: w{node}, factor: {}}}", [0.5, 1.0][rng.below(2) as usize]),
            _ => format!("set_errors: {{rate: {}}}", [0.0, 0.2, 0.9][rng.below(3) as usize]),
        };
        format!("{{at: {at}s, {action}}}")
    });
    format!(
        "{{version: 1, until: {seconds}s, nodes: [{{count: 2}}], errors: {{rate: 0.5}},
          workload: [{{arrivals: {{poisson: {{rate: 1}}}}, service: {{fixed: 10ms}}}}],
          policies: {{client: {{timeout: 500ms}}}}, script: [{}]}}",
        steps.collect::<Vec<_>>().join(", ")
    )
}

#[test]
fn a_fault_covers_exactly_the_times_at_which_the_view_has_it() {
    // The runs are long enough to fill the timeline's marks.
    const SECONDS: u64 = 400;
    for seed in 0..2 {
        let mut player = player(&random_faults(seed, SECONDS));
        player.seek(Time::NEVER);
        let all_faults = faults(&player.frame());
        player.seek(Time::ZERO);

        for second in 0..SECONDS {
            let now = Time(second * 1_000_000 + 500_000);
            player.seek(now);
            let frame = player.frame();
            let covers = |from: Time, to: Option<Time>| from <= now && to.is_none_or(|to| now < to);
            let has = |node, kind| {
                all_faults
                    .iter()
                    .any(|it| (it.node, it.kind) == (node, kind) && covers(it.from, it.to))
            };
            let errors = &frame.view.metrics.resilience.as_ref().unwrap().errors;
            assert_eq!(has(None, Text::RequestsErrors), errors.rate > 0.0, "seed {seed} at {now}");

            for worker in &frame.view.workers {
                let has = |kind| has(Some(worker.id), kind);
                let context = format!("seed {seed}: {} at {now}", worker.name);
                let is_crashed = worker.health == Health::Crashed;
                let outages = frame.timeline.down_intervals(worker.id);
                assert_eq!(has(Text::Crashed), is_crashed, "{context}");
                assert_eq!(outages.iter().any(|it| covers(it.0, it.1)), is_crashed, "{context}");
                assert_eq!(has(Text::Paused), worker.health == Health::Paused, "{context}");
                if !is_crashed && worker.health != Health::Removed {
                    assert_eq!(has(Text::Slow), worker.speed < worker.nominal_speed, "{context}");
                }
            }
        }
    }
}

#[test]
fn the_violated_invariants_are_those_of_the_events_so_far() {
    let mut player = player("lying-disk");
    let mut max_count = 0;
    for at in [Time::NEVER, Time(10_000_000), Time(6_000_000), Time::ZERO] {
        player.seek(at);
        let frame = player.frame();
        for invariant in Invariant::ALL {
            let is_reported = frame.trace().until(frame.view.next).any(|event| {
                matches!(event.kind, EventKind::Broken { violation } if violation.invariant == invariant)
            });
            assert_eq!(frame.is_violated(invariant), is_reported, "{invariant:?} at {at}");
        }
        let violated = Invariant::ALL.into_iter().filter(|it| frame.is_violated(*it));
        max_count = max_count.max(violated.count());
    }
    assert!(max_count > 1);
}

fn all_texts(frame: &Frame) -> Vec<String> {
    let picture = Picture::for_scenario(frame.session().scenario());
    let drawn = RenderedPicture::render(frame, Lang::En, DESKTOP_SIZE);
    let mut texts: Vec<_> = drawn.texts.into_iter().map(|(text, ..)| text).collect();
    texts.extend((picture.describe)(frame, Lang::En));
    if frame.view.over {
        for caption in [(picture.caption)(frame, Lang::En), caption(frame, Lang::En)] {
            texts.extend([caption.text, caption.detail]);
        }
    }
    texts
}

#[test]
fn a_compared_branch_has_the_texts_that_it_has_on_its_own() {
    let tasks = "workload: [{class: a, tasks: [{name: Alpha, work: 2s},
        {name: Beta, arrival: 10s, work: 20s}, {name: Gamma, arrival: 11s, work: 20s}]}]";
    for cluster in [
        "nodes: [{count: 1}], policies: {queue: round_robin}",
        "nodes: [{count: 2}], policies: {binding: late}",
        "nodes: [{count: 2}], script: [{at: 8s, pause: w2}]",
        "nodes: [{count: 2}], control: raft",
    ] {
        let mut player = player(&format!("{{version: 1, until: 60s, {cluster}, {tasks}}}"));
        player.seek(Time::NEVER);
        let original = player.frame().branch;
        player.seek(Time(5_000_000));
        let submit = r#"{"at": "5s", "submit": {"class": "a", "count": 1, "work": "1s"}}"#;
        player.apply_input(serde_json::from_str::<Step>(submit).unwrap().input).unwrap();
        let changed = player.frame().branch;
        assert_ne!(changed, original);

        for at in [Time(12_000_000), Time::NEVER] {
            player.switch_branch(changed);
            player.compare_branch(Some(original));
            player.seek(at);
            let compared = all_texts(&player.frame().compared.as_ref().unwrap().frame);
            player.switch_branch(original);
            player.seek(at);
            assert_eq!(compared, all_texts(&player.frame()), "{cluster} at {at}");
        }
    }
}

#[test]
fn no_role_is_extended_beyond_the_limit_of_the_term_history() {
    // The lone n3 stands for election 3,000 times before n1 returns.
    let mut player = player(
        "{version: 1, until: 100s, nodes: [], control: {raft: {nodes: 3, pre_vote: false,
          election_timeout_min: 20ms, election_timeout_max: 30ms, heartbeat: 5ms}},
          script: [{at: 1s, crash: n1}, {at: 1s, crash: n2}, {at: 99s, restart: n1}]}",
    );
    player.seek(Time::NEVER);
    let frame = player.frame();
    let history = frame.timeline.term_history();
    let limit = history.truncated_at().unwrap();
    assert!(limit < Time(99_000_000));
    for node in &frame.view.control {
        assert_eq!(history.spans_of(node.id).last().unwrap().1, Some(limit), "{}", node.name);
    }
}
