use super::PICTURE;
use crate::frame::Frame;
use crate::player::Player;
use crate::subject::check::{DESKTOP_SIZE, Drawn, assert_is_sound, for_each_frame, player};
use crate::text::Lang;
use switchyard::builtin;
use switchyard::clock::{SECOND, Time};
use switchyard::subject::PictureKind;
use switchyard::trace::EventKind;

fn at(scenario: &str, seconds: u64) -> Frame {
    let mut player = player(scenario);
    player.seek(Time(seconds * SECOND));
    player.frame()
}

#[test]
fn every_scenario_can_be_read() {
    let tasks = "workload: [{arrivals: {poisson: {rate: 40}}, service: {fixed: 1s}, region: a}]";
    let long = "<b>a name that goes on and on, well beyond the room of any column & any caption</b>";
    let others = [
        format!(
            "nodes: [{{count: 1000, region: a}}]\npolicies: {{balance: least_connections}}\nuntil: 1s\nversion: 1\n{tasks}"
        ),
        format!(
            "nodes: [{{name: '{long}', count: 3, region: a}}]\npolicies: {{balance: greedy}}\nuntil: 9s\nversion: 1\n{tasks}"
        ),
        format!(
            "nodes: [{{region: a}}, {{region: b}}]\nscript: [{{at: 1s, crash: w1}}, {{at: 1s, remove_node: w2}}]\n\
             until: 3s\nversion: 1\n{tasks}"
        ),
    ];
    assert_is_sound(PictureKind::Balance, &others.each_ref().map(String::as_str));
}

#[test]
fn a_column_has_the_tasks_that_the_trace_leaves_there() {
    let mut most = 0;
    for_each_frame(&mut player("fast-and-slow-round-robin"), 6, |frame| {
        let mut waiting = [0; 6];
        for event in frame.trace().until(frame.view.next) {
            match event.kind {
                EventKind::TaskAssigned { node, .. } => waiting[node.index()] += 1,
                EventKind::TaskStarted { node, .. } => waiting[node.index()] -= 1,
                _ => {}
            }
        }
        let drawn = Drawn::of(frame, Lang::En, DESKTOP_SIZE);
        assert!(drawn.items_with_prefix("worker-").is_sorted_by_key(|(_, at)| at.0));
        for (node, count) in waiting.into_iter().enumerate() {
            let shown = drawn.texts_of(&format!("worker-{node}")).iter().find_map(|text| text.parse().ok());
            assert_eq!(shown.unwrap_or(0), count, "{node} at {}", frame.view.now);
            most = most.max(count);
        }
    });
    assert!(most > 30);
}

#[test]
fn the_two_choices_are_told_with_what_they_held() {
    let text = "version: 1\nuntil: 60s\nnodes: [{count: 8}]\npolicies: {balance: power_of_d_choices}\n\
                workload: [{arrivals: {poisson: {rate: 7}}, service: {exponential: {mean: 1s}}}]";
    for_each_frame(&mut player(text), 6, |frame| {
        let mut held = [0; 8];
        let mut last = None;
        for event in frame.trace().until(frame.view.next) {
            match event.kind {
                EventKind::TaskAssigned { node, .. } => {
                    last = Some((node, held[node.index()]));
                    held[node.index()] += 1;
                }
                EventKind::TaskCompleted { node, .. } => held[node.index()] -= 1,
                _ => {}
            }
        }
        let Some((node, count)) = last.filter(|_| !frame.view.over) else { return };
        let drawn = Drawn::of(frame, Lang::En, DESKTOP_SIZE);
        let said = (PICTURE.caption)(frame, Lang::En).text;
        assert_eq!(drawn.texts_of("score-0"), vec![&*format!("held {count} ✓")]);
        assert_eq!(drawn.items_with_prefix("score-").len(), 2);
        let has = |part: String| said.contains(&part);
        assert!(has(format!("went to {}, ", frame.node_name(node))), "{said}");
        assert!(has(format!("held {count}, and not")) || has(format!("(held {count})")), "{said}");
    });
}

#[test]
fn the_central_queue_has_all_that_wait() {
    for_each_frame(&mut player("bursts"), 5, |frame| {
        let title = format!("Central queue: {}", frame.view.tally.waiting);
        assert_eq!(Drawn::of(frame, Lang::En, DESKTOP_SIZE).texts_of("central"), [title]);
    });
}

#[test]
fn what_ails_a_worker_is_drawn_and_said() {
    for (scenario, seconds, drawn, said) in [
        ("slow-node", 60, "speed 0.2×", "w4 runs at 20 % of its speed"),
        ("grey-node", 15, "ejected", "Ejected: w2."),
        ("region-failover", 110, "2 of 5 workers up", "Down: east1, east2 and east3."),
    ] {
        let frame = at(scenario, seconds);
        assert!(Drawn::of(&frame, Lang::En, DESKTOP_SIZE).texts.iter().any(|text| text.0 == drawn), "{scenario}");
        assert!((PICTURE.caption)(&frame, Lang::En).detail.starts_with(said), "{scenario}");
    }
}

#[test]
fn every_kind_of_knob_changes_the_result() {
    for key in ["two-choices", "one-queue-for-sixteen", "bursts", "half-ejected", "migration", "canary", "by-distance"]
    {
        let scenario = builtin::scenario(key).unwrap().with(&[("until", "20s")]).unwrap();
        let knob = (PICTURE.knob)(&scenario, Lang::En).unwrap();
        let [own, last] = [knob.chosen, knob.choices.len() - 1].map(|place| {
            let mut player = Player::new(knob.choices[place].apply_to(&scenario).unwrap()).unwrap();
            player.seek(Time::NEVER);
            (PICTURE.caption)(&player.frame(), Lang::En).text
        });
        assert_ne!(own, last, "{key}");
    }
}
