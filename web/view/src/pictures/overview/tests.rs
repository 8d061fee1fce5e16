//! Tests that the overview and its sentence are true under random crashes and bursts.

use super::*;
use crate::library::OVERVIEW_KEY;
use crate::player::Player;
use crate::text::Lang;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::consensus::{Index, Role};
use switchyard_api::rng::Rng;
use switchyard_api::trace::EventKind;
use switchyard_api::view::{ControlView, Health, WorkerView};
use switchyard_diagram::svg::{Colour, Element};
use switchyard_support::scope::quick_or_full;

const SIZES: [[f64; 2]; 3] = [[1238.0, 322.0], [592.0, 322.0], [288.0, 280.0]];
const STEP: Duration = Duration::from_millis(250);

fn open() -> Player {
    let mut player = Player::new(builtin::scenario(OVERVIEW_KEY).unwrap()).unwrap();
    player.seek(Time(15_000_000));
    player
}

fn step(player: &mut Player) -> Frame {
    player.seek(player.target_time() + STEP);
    player.frame()
}

fn drawing(frame: &Frame, size: [f64; 2]) -> Element {
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    draw(&mut svg, &Canvas::new(frame, Lang::En, size));
    Element { children: svg.take_elements(), ..Element::new("svg") }
}

fn find<'a>(element: &'a Element, id: &str) -> Option<&'a Element> {
    if element.attribute("data-testid") == Some(id) {
        return Some(element);
    }
    element.children.iter().find_map(|child| find(child, id))
}

fn number(element: &Element, name: &str) -> f64 {
    element.attribute(name).unwrap().parse().unwrap()
}

fn assigned_count(frame: &Frame) -> usize {
    let trace = frame.trace();
    let past = trace.until(frame.view.next);
    past.filter(|event| matches!(event.kind, EventKind::TaskAssigned { .. })).count()
}

/// Returns the first claim of `drawn` that is false in `frame`.
fn check_picture(drawn: &Element, frame: &Frame) -> Result<(), String> {
    for node in &frame.view.control {
        check_node(drawn, frame, node).map_err(|claim| format!("{}: {claim}", node.name))?;
    }
    for worker in &frame.view.workers {
        check_track(drawn, worker).map_err(|claim| format!("{}: {claim}", worker.name))?;
    }

    let has_leader = frame.effective_leader().is_some();
    ensure(find(drawn, "trunk").is_some() == has_leader, "the wire to the workers")?;
    let client = &find(drawn, "client-wire").unwrap().children;
    let held = client.iter().find_map(|it| it.text.strip_suffix(" waiting")?.parse().ok());
    let expected = if has_leader { 0 } else { frame.view.tally.submitting };
    ensure(held.unwrap_or(0) == expected, "the held tasks")
}

fn check_node(drawn: &Element, frame: &Frame, node: &ControlView) -> Result<(), String> {
    let disc = find(drawn, &format!("control-{}", node.name)).unwrap();
    let is_down = node.health == Health::Crashed;
    let leads = node.replica.role == Role::Leader && !is_down;
    ensure((disc.attribute("data-health") == Some("crashed")) == is_down, "the health")?;
    ensure(disc.attribute("data-role").unwrap().starts_with("leader") == leads, "the role")?;
    ensure(number(disc, "data-term") == node.replica.current_term.0 as f64, "the term")?;

    let Some(row) = find(drawn, &format!("log-{}", node.name)) else { return Ok(()) };
    let mut terms = Vec::new();
    for run in row.children.iter().filter(|run| run.attribute("data-term").is_some()) {
        let count = run.children[0].attribute("d").unwrap().matches('M').count();
        terms.extend(std::iter::repeat_n(number(run, "data-term") as u64, count));
    }

    // A row without an empty cell is cut off. It then begins at the leader's last entry.
    let mut last_drawn = node.replica.last_index.0;
    if row.children.iter().all(|run| run.attribute("data-term").is_some()) {
        let leader = frame.effective_leader().ok_or("the end of the log")?;
        last_drawn = leader.replica.last_index.0 + terms.len() as u64 - 1;
    }

    let world = frame.world();
    let log = world.replica_log(node.id).unwrap();
    for (distance, term) in terms.iter().rev().enumerate() {
        let index = Index(last_drawn - distance as u64);
        let real = if is_down { log.term_on_disk(index) } else { log.term_in_memory(index) };
        ensure(real.map(|it| it.0) == Some(*term), "a term in the log")?;
    }
    ensure(!leads || frame.effective_leader().is_none() || !terms.is_empty(), "the leader's log")
}

fn check_track(drawn: &Element, worker: &WorkerView) -> Result<(), String> {
    if worker.health == Health::Crashed {
        return Ok(());
    }
    let track = find(drawn, &format!("track-{}", worker.id.0)).unwrap();
    let bars = track.children.iter().filter(|bar| bar.attribute("data-touch").is_some());
    let widths: Vec<_> = bars.map(|bar| number(&bar.children[0], "width")).collect();
    let tasks: Vec<_> = worker.running.iter().chain(&worker.queue.tasks).collect();
    let is_cut_off = find(track, "overflow").is_some();
    ensure(is_cut_off || widths.len() == tasks.len(), "the number of bars")?;

    // A bed is 12 px longer than its track, whose first 14 px hold no bars. It holds 10 s of work.
    let bed = number(&find(drawn, "beds").unwrap().children[0], "width");
    let scale = (bed - 26.0) / 10.0;
    let whole_count = widths.len() - usize::from(is_cut_off);
    for (width, task) in widths.iter().zip(tasks).take(whole_count) {
        ensure((width - scale * task.remaining.as_secs_f64()).abs() < 0.2, "a bar's length")?;
    }
    Ok(())
}

/// Returns the first claim of `sentence` that is false in `frame`.
fn check_sentence(sentence: &str, frame: &Frame) -> Result<(), String> {
    let view = &frame.view;
    let up: Vec<_> = view.control.iter().filter(|node| node.health == Health::Up).collect();
    let leader = up.iter().filter(|node| node.replica.role == Role::Leader);
    let leader = leader.max_by_key(|node| node.replica.current_term);
    let is_led = up.len() >= 3 && leader.is_some();
    let down: Vec<_> = view.workers.iter().filter(|it| it.health == Health::Crashed).collect();
    let name = sentence.split(' ').next().unwrap();

    let is_true = match &sentence[name.len()..] {
        " is a live run." => is_led && up.len() == 5 && down.is_empty(),
        // The second sentence says that the workers go on.
        " cluster has lost its leader." => {
            up.len() >= 3 && leader.is_none_or(|it| it.stale) && down.len() < 3
        }
        " is taken for dead." => {
            let is_named = |worker: &&WorkerView| &*worker.name == name;
            view.workers
                .iter()
                .find(is_named)
                .is_some_and(|it| it.suspected && it.health == Health::Up)
        }
        rest if rest.ends_with(" are down.") => {
            is_led && up.len() == 3 && up.iter().all(|node| !sentence.contains(&node.name))
        }
        " nodes have no majority." => up.len() < 3,
        " worker is down." => down.len() == 3,
        " is down." => {
            let is_node = name.starts_with('n') && up.iter().all(|node| node.name != name);
            is_led
                && (is_node && up.len() == 4 && down.is_empty()
                    || down.iter().any(|it| &*it.name == name))
        }
        _ => leader.is_some_and(|it| {
            is_led && sentence == format!("{} leads in term {}.", it.name, it.replica.current_term)
        }),
    };
    ensure(is_true, sentence)
}

fn ensure(holds: bool, claim: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(claim.to_owned()) }
}

/// Returns the input of a click on a random node, worker or button.
fn random_click(frame: &Frame, rng: &mut Rng) -> Option<Input> {
    let view = &frame.view;
    let nodes = view.control.iter().map(|node| (node.name.clone(), node.health));
    let workers = view.workers.iter().map(|worker| (worker.name.to_string(), worker.health));
    match nodes.chain(workers).nth(rng.below(11) as usize) {
        Some((name, Health::Crashed)) => Some(Input::Restart(name)),
        Some((name, _)) => Some(Input::Crash(name)),
        None if rng.below(2) == 0 => overview_burst(frame),
        None => Some(Input::Crash(frame.leader()?.name.clone())),
    }
}

#[test]
fn picture_and_sentence_are_true_under_random_crashes_and_bursts() {
    for seed in 0..quick_or_full(10, 200) {
        let mut rng = Rng::stream(seed, "overview");
        let mut player = open();
        for index in 0..160 {
            let frame = step(&mut player);
            let drawn = drawing(&frame, SIZES[index % SIZES.len()]);
            let sentence = captions::caption(&frame, Lang::En).text;
            let verdict = check_picture(&drawn, &frame).and(check_sentence(&sentence, &frame));
            assert_eq!(verdict, Ok(()), "seed {seed} at {}", frame.view.now);

            if rng.below(10) == 0
                && let Some(input) = random_click(&frame, &mut rng)
            {
                player.apply_input(input).unwrap();
            }
        }
    }
}

#[test]
fn the_leaders_log_stays_in_sight_beside_the_long_tail_of_a_former_leader() {
    // The leader appends two bursts that no follower receives, and crashes.
    let mut player = open();
    let frame = player.frame();
    let former = frame.leader().unwrap().name.clone();
    let followers: Vec<_> = frame.view.control.iter().filter(|node| node.name != former).collect();
    for node in &followers {
        player.apply_input(Input::Crash(node.name.clone())).unwrap();
    }
    for _ in 0..2 {
        player.apply_input(overview_burst(&frame).unwrap()).unwrap();
    }
    step(&mut player);
    player.apply_input(Input::Crash(former)).unwrap();
    for node in &followers {
        player.apply_input(Input::Restart(node.name.clone())).unwrap();
    }

    let mut lag_max = 0;
    for _ in 0..500 {
        player.seek(player.target_time() + Duration::from_millis(20));
        let frame = player.frame();
        assert_eq!(check_picture(&drawing(&frame, SIZES[1]), &frame), Ok(()));
        if let Some(leader) = frame.effective_leader() {
            for node in &frame.view.control {
                let lag = node.replica.last_index.0.saturating_sub(leader.replica.last_index.0);
                lag_max = lag_max.max(lag);
            }
        }
    }
    // The strip has 6 columns at this size.
    assert!(lag_max > 6, "{lag_max}");
}

#[test]
fn the_checks_refuse_the_picture_and_the_sentence_of_another_moment() {
    let mut player = open();
    let frame = player.frame();
    let drawn = drawing(&frame, SIZES[0]);
    let sentence = captions::caption(&frame, Lang::En).text;
    assert!(check_picture(&drawn, &step(&mut player)).is_err());

    player.apply_input(Input::Crash("leader".to_owned())).unwrap();
    assert!(check_sentence(&sentence, &step(&mut player)).is_err());
}

#[test]
fn new_tasks_wait_for_the_next_leader_while_the_workers_go_on() {
    let mut player = open();
    player.apply_input(Input::Crash("leader".to_owned())).unwrap();
    let mut frame = step(&mut player);
    let assigned_before = assigned_count(&frame);
    let work_left = |frame: &Frame| -> u64 {
        let workers = frame.view.workers.iter();
        let tasks = workers.flat_map(|worker| worker.running.iter().chain(&worker.queue.tasks));
        tasks.map(|task| task.remaining.0).sum()
    };
    let work_before = work_left(&frame);

    let mut held_max = 0;
    while frame.effective_leader().is_none() {
        assert_eq!(captions::caption(&frame, Lang::En).text, "The cluster has lost its leader.");
        assert_eq!(assigned_count(&frame), assigned_before);
        held_max = held_max.max(frame.view.tally.submitting);
        frame = step(&mut player);
    }
    assert!(held_max > 0);
    assert!(work_left(&frame) + Duration::SECOND.0 < work_before);
    assert!(captions::caption(&frame, Lang::En).text.ends_with("leads in term 3."));

    player.seek(frame.view.now + Duration::SECOND);
    assert!(assigned_count(&player.frame()) >= assigned_before + held_max as usize);
}
