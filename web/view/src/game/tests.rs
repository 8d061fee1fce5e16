//! Tests that play the built-in levels: by their solutions, and by random moves.

use super::*;
use crate::text::Lang;
use crate::wording::caption::caption;
use crate::wording::game::{describe_difference, erased_entries};
use switchyard_api::consensus::raft::{VoteRule, Why};
use switchyard_api::exercise::{LEVELS, verify};
use switchyard_api::scenario::{All, from_text};
use switchyard_api::trace::{Event, EventKind};
use switchyard_api::view::Health;

/// The turns that solve each level: `send` sends a task, and `on` lets time go on.
const SOLUTIONS: [&str; 10] = [
    "crash: n1; crash: n2; crash: n3",
    "partition: [[n1, n2], [n3, n4, n5]]; timeout: n4",
    "partition: [[n1], [n2, n3]]; send; timeout: n2; heal: all",
    "partition: [[n3], [n1, n2]]; timeout: n3; heal: all",
    "timeout: n1; timeout: n3; on",
    "crash: n5; send; restart: n5; timeout: n5",
    "partition: [[n1], [n2, n3]]; timeout: n2; send; read: n1",
    "timeout: n1; crash: n2; restart: n2; timeout: n3",
    "timeout: n1; partition: [[n1], [n5]]; partition: [[n1], [n2, n3, n4, n5]]; timeout: n5; on",
    "send; isolate: w1; on; on",
];

fn assignment(number: usize) -> Assignment {
    Assignment::builtin(LEVELS[number - 1].0).unwrap()
}

fn start(assignment: Assignment) -> Game {
    Game::new(Rc::new(assignment)).unwrap()
}

fn parse_turn(game: &Game, text: &str) -> Option<Input> {
    match text {
        "on" => None,
        "send" => game.replay().task_input(),
        _ => Some(from_text::<Step>(&format!("{{at: 0s, {text}}}")).unwrap().input),
    }
}

fn play(number: usize, turns: &str) -> Game {
    let mut game = start(assignment(number));
    for turn in turns.split("; ") {
        let refusal = game.take_turn(parse_turn(&game, turn)).err();
        assert_eq!(refusal, None, "level {number}: {turn}");
    }
    game
}

#[test]
fn every_solution_wins_at_par_and_its_code_is_valid() {
    for (number, solution) in (1..).zip(SOLUTIONS) {
        let game = play(number, solution);
        assert_eq!(game.outcome(), Outcome::Won, "level {number}: {:?}", game.grade);
        assert_eq!(game.moves().len(), game.level().par, "level {number}");

        let code = game.assignment.completion_code(&game.moves()).unwrap();
        assert_eq!(verify(&code).unwrap().exercise.key, LEVELS[number - 1].0);
        // A teacher can start from the file of a level.
        assert!(Assignment::parse(LEVELS[number - 1].1).unwrap().level().is_some());
    }
}

#[test]
fn a_dead_end_is_announced() {
    for number in [8, 9] {
        assert_eq!(play(number, "timeout: n1").outcome(), Outcome::Open, "level {number}");
        let mut game = play(number, "timeout: n1; on");
        // Level 9 also waits at the commit.
        _ = game.take_turn(None);
        assert_eq!(game.outcome(), Outcome::Lost, "level {number}");
    }
}

#[test]
fn the_rule_stops_every_solution_and_gives_its_reason() {
    let expected = [
        (4, 2, "n3 has not heard from a leader and asks whether it could win term 2."),
        (5, 2, "n3 refuses to vote for n1, because it has already voted for itself in term 1."),
        (6, 4, "for n5, whose log ends at entry 1 while its own ends at entry 3."),
        (7, 4, "n1 answers a read up to index 1, though the log had reached 5: a stale read."),
        (8, 4, "n2 refuses to vote for n3, because it has already voted for n1 in term 1."),
        (9, 2, "n1 does not commit index 2 although a majority has stored it"),
    ];
    for (number, move_number, reason) in expected {
        let game = play(number, SOLUTIONS[number - 1]);
        let ending = game.ending().unwrap();
        assert!(ending.prevented_goal.is_some(), "level {number}");

        let mut player = game.ending_player(Some(&ending));
        player.finish_turn();
        let frame = player.frame();
        let difference = ending.difference.unwrap();
        let [_, decision] = describe_difference(&frame, Lang::En, &difference);
        assert!(decision.contains(reason), "level {number}: {decision}");
        assert_eq!(difference.move_index + 1, move_number, "level {number}");
        let violations: Vec<_> = frame.protocol_frames.iter().map(|it| it.view.violation).collect();
        assert_eq!(violations, [frame.view.violation, None], "level {number}");
    }
}

#[test]
fn the_repairs_show_what_the_ending_says() {
    let repaired = |number: usize, turns: &str| {
        let game = play(number, turns);
        let mut player = game.ending_player(None);
        let before = player.view();
        player.finish_turn();
        (before, player.view())
    };

    let (before, after) = repaired(1, "crash: n5; crash: n2; crash: n4");
    assert!(after.control_tally.entries > before.control_tally.entries);
    let (_, after) = repaired(2, SOLUTIONS[1]);
    assert_eq!(after.control[0].replica.current_term.0, 2);
    let (_, after) = repaired(10, SOLUTIONS[9]);
    assert_eq!(after.tally.completed, 1);
}

#[test]
fn a_turn_ends_at_the_same_time_at_every_frame_rate() {
    for frame_time in [Duration(16_667), Duration(100_000)] {
        let mut game = start(assignment(8));
        let mut ends = Vec::new();
        for turn in SOLUTIONS[7].split("; ") {
            let mut player = game.take_turn(parse_turn(&game, turn)).unwrap();
            let mut watched = Duration::ZERO;
            while player.is_playing() {
                player.frame();
                player.advance(frame_time, || false);
                watched += frame_time;
            }
            assert!(watched < Duration::from_secs(5), "{turn}: {watched}");

            // Closing a card resumes playback, which must not pass the end.
            player.set_playing(true);
            player.advance(frame_time, || false);
            assert!(!player.is_playing());
            assert!(player.frame().view.control.iter().all(|node| node.election.is_none()));
            ends.push(player.view().now.0);
        }
        assert_eq!(ends, [2_100_001, 5_100_001, 5_100_002, 5_200_003]);
    }
}

#[test]
fn going_on_ends_with_the_levels_time_and_starts_no_election() {
    let mut game = play(6, "crash: n1");
    while game.take_turn(None).is_ok() {}
    assert_eq!(game.outcome(), Outcome::OutOfTime);
    assert_eq!(game.replay().view().control_tally.term, 1);

    game.undo();
    assert_eq!(game.outcome(), Outcome::Open);
}

#[test]
fn captions_blame_no_timer_for_the_players_moves() {
    let caption = |turns| caption(&play(6, turns).waiting_player().frame(), Lang::En);
    assert_eq!(caption("crash: n1").detail, "Nobody leads until you time out a node.");
    assert_eq!(caption("crash: n1; crash: n2; crash: n3; timeout: n4").text, "n4 asks for votes.");
}

#[test]
fn undo_takes_back_a_loss_and_a_refused_move_changes_nothing() {
    let mut game = play(4, "timeout: n2");
    assert_eq!(game.outcome(), Outcome::Lost);
    assert_eq!(game.take_turn(None).err(), Some(Refusal::Over));

    game.undo();
    let crash = game.take_turn(Some(Input::Crash("n1".to_owned())));
    assert_eq!(crash.err(), Some(Refusal::Violation(RuleViolation::MayNot("crash".to_owned()))));
    assert!(!game.has_begun());
    assert_eq!(game.grade.reached, []);
}

#[test]
fn a_goal_is_not_won_by_missing_its_point() {
    let attempts = [
        // The second leader is elected, but the first one steps down at once.
        (2, "timeout: n2; on"),
        // The lost entry is a no-op, and every node has the task.
        (6, "send; crash: n5; timeout: n2; restart: n5; timeout: n5"),
        // Each worker runs another task.
        (10, "send; send"),
    ];
    for (number, turns) in attempts {
        assert!(!play(number, turns).grade.is_solved(assignment(number).exercise()), "{turns}");
    }
}

/// A linear congruential generator, whose seed a failing test prints.
struct Random(u64);

impl Random {
    fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as usize % count
    }
}

/// Returns one of the turns that the page offers in `game`.
fn random_turn(game: &Game, random: &mut Random) -> Option<Input> {
    let session = game.replay();
    let nodes = session.view().control;
    let may = &game.assignment.exercise().may;
    let node = &nodes[random.below(nodes.len())];
    let name = node.name.clone();

    match may.get(random.below(may.len() + 1))?.as_str() {
        "crash" => Some(Input::Crash(name)),
        "restart" => {
            let crashed = nodes.iter().find(|node| node.health == Health::Crashed)?;
            Some(Input::Restart(crashed.name.clone()))
        }
        "timeout" => Some(Input::Timeout(name)),
        "read" => Some(Input::Read(name)),
        "heal" => Some(Input::Heal(All::All)),
        "submit" => session.task_input(),
        _ => {
            let mut others: Vec<_> = nodes.iter().map(|node| node.name.clone()).collect();
            others.retain(|other| *other != name);
            let other = others.remove(random.below(others.len()));
            Some(Input::Partition(match random.below(3) {
                0 => vec![vec![name], vec![other]],
                1 => vec![vec![name, other], others],
                _ => vec![vec![name], [others, vec![other]].concat()],
            }))
        }
    }
}

/// Plays the solution of level `number` in `assignment`, with random turns among and after its own.
/// Purely random turns would hardly ever come near a win.
fn play_randomly(assignment: &Assignment, number: usize, seed: u64) -> Game {
    let mut random = Random(seed);
    let mut game = start(assignment.clone());
    let mut solution = SOLUTIONS[number - 1].split("; ");
    let random_quarters = 1 + random.below(4);

    for _ in 0..10 {
        let planned = if random.below(4) < random_quarters { None } else { solution.next() };
        let input = match planned {
            Some(turn) => parse_turn(&game, turn),
            None => random_turn(&game, &mut random),
        };
        if game.take_turn(input).err() == Some(Refusal::Over) {
            break;
        }
    }
    game
}

fn assert_that_the_rules_hold(games_per_level: u64) {
    for number in 5..=9 {
        let with_rule = assignment(number).with_rule().unwrap();
        for seed in 0..games_per_level {
            let game = play_randomly(&with_rule, number, seed);
            assert!(!game.grade.is_solved(with_rule.exercise()), "level {number}, seed {seed}");
        }
    }
}

#[test]
fn random_moves_win_no_level_with_its_rule_on() {
    assert_that_the_rules_hold(24);
}

#[test]
#[ignore = "plays 5,000 games"]
fn a_thousand_random_games_win_no_level_with_its_rule_on() {
    assert_that_the_rules_hold(1_000);
}

#[test]
fn a_goal_counts_although_it_was_met_before_the_one_above_it() {
    // The new leader's first entry is the one that misses a node.
    let game = play(3, "partition: [[n1], [n2, n3]]; timeout: n2");
    assert_eq!(game.grade.reached.len(), 2);

    // The entry is erased before the new leader has committed anything.
    let turns = "partition: [[n1], [n2, n3]]; send; partition: [[n2], [n1, n3]]; timeout: n2; \
                 heal: all; partition: [[n1], [n3]]; on; timeout: n3; timeout: n2";
    assert_eq!(play(3, turns).outcome(), Outcome::Won);
}

#[test]
#[ignore = "plays 1,000 games"]
fn moves_that_do_what_the_task_says_win() {
    // In these levels, the last goal is the whole task.
    for number in [1, 2, 3, 5, 8] {
        let level = assignment(number);
        let mut file = level.file().clone();
        file.reach.drain(..file.reach.len() - 1);
        let task_alone = Assignment::new(file).unwrap();

        for seed in 0..200 {
            let moves = play_randomly(&task_alone, number, seed).moves();
            let solves = |it: &Assignment| it.grade(&moves).unwrap().is_solved(it.exercise());
            assert_eq!(solves(&level), solves(&task_alone), "level {number}: {moves:?}");
        }
    }
}

/// Returns whether `event` is the decision that the rule of level `number` is about.
fn shows_the_rule(number: usize, event: &Event) -> bool {
    let why = match &event.kind {
        EventKind::ReadAnswered { index, recorded } => return number == 7 && index < recorded,
        EventKind::Consensus { note } => **note,
        _ => return false,
    };
    match (number, why) {
        (4, Why::BecamePreCandidate { .. }) => true,
        (5 | 8, Why::Voted { rule: VoteRule::AlreadyVoted, voted_for, candidate, .. }) => {
            voted_for.is_some_and(|other| other != candidate)
        }
        (6, Why::Voted { rule: VoteRule::LogBehind, candidate_last, own_last, .. }) => {
            candidate_last < own_last
        }
        (9, Why::CommitHeldBack { entry_term, term, .. }) => entry_term < term,
        _ => false,
    }
}

#[test]
fn a_win_by_other_moves_gets_a_true_explanation() {
    assert_true_explanations(2);
}

#[test]
#[ignore = "searches for 90 wins"]
fn many_wins_by_other_moves_get_true_explanations() {
    assert_true_explanations(15);
}

fn assert_true_explanations(wins_per_level: usize) {
    for number in 4..=9 {
        let level = assignment(number);
        let games = (0..5_000).map(|seed| (seed, play_randomly(&level, number, seed)));
        let is_other_win =
            |game: &Game| game.outcome() == Outcome::Won && game.moves().len() > game.level().par;
        let wins: Vec<_> =
            games.filter(|(_, game)| is_other_win(game)).take(wins_per_level).collect();
        assert_eq!(wins.len(), wins_per_level, "level {number}");

        for (seed, game) in wins {
            let context = format!("level {number}, seed {seed}: {:?}", game.moves());
            let ending = game.ending().unwrap();
            assert!(ending.prevented_goal.is_some(), "{context}");
            let Difference { event, has_rule, move_index } = ending.difference.clone().unwrap();
            assert!(shows_the_rule(number, &event), "{context}: {event:?}");
            assert!(game.moves()[move_index].at <= event.at, "{context}");

            // The decision is in the run that the page shows for it, and not in the other one.
            let mut player = game.ending_player(Some(&ending));
            player.finish_turn();
            let has_decision = |lane: &crate::frame::Frame| {
                let is_same = |other: &Event| {
                    (other.at, other.site, &other.kind) == (event.at, event.site, &event.kind)
                };
                lane.trace().iter().any(is_same)
            };
            let found: Vec<_> = player.frame().protocol_frames.iter().map(has_decision).collect();
            assert_eq!(found, [!has_rule, has_rule], "{context}");
        }
    }
}

#[test]
fn waiting_is_recommended_only_where_it_reaches_a_goal() {
    for number in [5, 8, 9] {
        assert!(!play(number, "timeout: n1").does_waiting_help(), "level {number}");
    }
    assert!(play(10, "send; isolate: w1").does_waiting_help());
}

#[test]
fn time_waits_in_level_3_before_the_gateway_repeats_its_request() {
    let cut_off = "partition: [[n1], [n2, n3]]";
    let last_index = |turns: &str| play(3, turns).replay().view().control[0].replica.last_index.0;
    assert_eq!(last_index(&format!("{cut_off}; send")), last_index(cut_off) + 1);
}

#[test]
fn a_level_without_a_rule_or_repairs_replays_its_last_move() {
    let game = play(3, SOLUTIONS[2]);
    let mut player = game.ending_player(None);
    assert_eq!(erased_entries(&player.frame(), Lang::En), None);
    player.finish_turn();
    let sentence = erased_entries(&player.frame(), Lang::En).unwrap();
    assert!(sentence.contains("n1 truncated its log"), "{sentence}");
}

#[test]
fn a_move_is_not_answered_with_the_election_that_came_before_the_level() {
    let mut game = start(assignment(10));
    let mut player = game.take_turn(parse_turn(&game, "isolate: w1")).unwrap();
    let caption = caption(&player.frame(), Lang::En);
    assert!(!caption.text.contains("voted"), "{caption:?}");
}
