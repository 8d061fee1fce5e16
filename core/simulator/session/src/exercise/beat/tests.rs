use super::*;
use crate::exercise::student_id_in_code;
use crate::session::Session;
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_support::scope::is_full_run;

fn random_play<'a>(level: &'a Level, rng: &mut Rng) -> Play<'a> {
    let mut play = Play::new(level);
    while let Some(Decision { options, .. }) = play.decision() {
        play = play.with_move(options[rng.below(options.len() as u64) as usize]).unwrap();
    }
    play
}

/// Visits every finished play after `play`, except below those that `is_hopeless` gives up.
fn enumerate(play: &Play, is_hopeless: &dyn Fn(&Play) -> bool, visit: &mut dyn FnMut(&Play)) {
    match play.decision() {
        _ if is_hopeless(play) => {}
        None => visit(play),
        Some(decision) => {
            for option in &decision.options {
                enumerate(&play.with_move(*option).unwrap(), is_hopeless, visit);
            }
        }
    }
}

/// Returns the moves with which a player makes the schedule of `rival`.
fn imitate<'a>(level: &'a Level, rival: &Rival) -> Play<'a> {
    let bars = &rival.schedule.bars;
    let mut play = Play::new(level);
    while let Some(Decision { at, options }) = play.decision() {
        let choice = match level.move_kind {
            MoveKind::Deal => rival.schedule.bars_of(play.moves().len()).next().unwrap().worker,
            MoveKind::Turns => bars.iter().find(|bar| bar.end > *at).unwrap().task,
            MoveKind::Order => bars.iter().find(|bar| options.contains(&bar.task)).unwrap().task,
        };
        play = play.with_move(choice).unwrap();
    }
    play
}

fn times(schedule: &Schedule) -> Vec<(usize, u32, u32)> {
    let mut times: Vec<_> = schedule.bars.iter().map(|it| (it.task, it.start, it.end)).collect();
    times.sort_unstable();
    times
}

#[test]
fn no_play_beats_the_optimum_and_each_mark_is_as_designed() {
    // The marks, the number of legal plays, and the number of optimal ones.
    let expected = [
        ([Some(47), Some(21), Some(21)], 120, 1),
        ([None, Some(34), Some(31)], 554, 1),
        ([Some(23), Some(12), Some(12)], 942, 1),
        ([Some(42), Some(29), Some(26)], 10_725, 2),
        ([Some(4), Some(3), Some(1)], 40_320, 1),
        ([Some(17), Some(10), Some(4)], 6_561, 6),
        ([Some(21), Some(17), Some(16)], 5_040, 144),
        ([Some(17), Some(15), Some(14)], 260, 8),
        ([Some(16), Some(12), Some(11)], 5_040, 20),
    ];
    for (level, (marks, play_count, optimal_count)) in levels().iter().zip(expected) {
        assert_eq!(level.marks(), marks, "{}", level.key);
        let optimum = marks[2].unwrap();
        let mut counts = (0, 0);
        // A score never falls, so the quick run leaves out the plays that have passed the optimum.
        let is_hopeless = |play: &Play| !is_full_run() && play.score() > optimum;
        enumerate(&Play::new(level), &is_hopeless, &mut |play| {
            counts.0 += 1;
            if level.starved_task(play.schedule(), play.now()).is_none() {
                assert!(play.score() >= optimum, "{}: {}", level.key, play.text());
                counts.1 += usize::from(play.stars() == 3);
            }
        });
        assert_eq!(counts.1, optimal_count, "{}", level.key);
        assert!(!is_full_run() || counts.0 == play_count, "{}: {}", level.key, counts.0);
    }
}

#[test]
fn a_rival_has_the_score_that_the_metrics_of_its_run_give() {
    for level in levels() {
        for rival in [&level.naive, &level.scheduler] {
            let path = format!("policies.{}", rival.family);
            let mut session =
                Session::new(level.scenario.with(&[(&path, &rival.key)]).unwrap()).unwrap();
            session.seek(Time::NEVER);
            let metrics = session.world().metrics();
            let score = match level.score_kind {
                ScoreKind::Wait => metrics.all.wait.mean * level.tasks.len() as f64,
                ScoreKind::Late => metrics.all.late as f64,
                ScoreKind::End => metrics.makespan,
            };
            assert_eq!(level.final_score(&rival.schedule), score.round() as u32, "{}", level.key);
        }
    }
}

#[test]
fn playing_as_a_rival_does_is_recognised() {
    for level in levels() {
        let rivals =
            [(&level.naive, Resemblance::Naive), (&level.scheduler, Resemblance::Scheduler)];
        for (rival, expected) in rivals {
            let play = imitate(level, rival);
            assert_eq!(times(play.schedule()), times(&rival.schedule), "{}", level.key);
            assert_eq!(play.resemblance(), expected, "{}: {}", level.key, play.text());
        }
    }
}

#[test]
fn an_optimal_play_departs_from_the_scheduler_where_it_was_designed_to() {
    let expected: [&[usize]; 9] = [&[], &[2], &[], &[7, 8, 9], &[5, 6], &[3], &[4], &[0], &[1, 2]];
    for (level, departures) in levels().iter().zip(expected) {
        assert_eq!(
            Play::optimal(level).departures_from(&level.scheduler),
            departures,
            "{}",
            level.key
        );
    }
}

/// Returns the level at `index` with random lengths of its tasks.
fn with_random_work(index: usize, rng: &mut Rng) -> Level {
    let (key, text) = SOURCES[index];
    let mut pieces = text.split("work: ");
    let mut varied = pieces.next().unwrap().to_owned();
    for piece in pieces {
        varied += &format!("work: {}{}", 1 + rng.below(6), &piece[1..]);
    }
    Level::read(key, &varied)
}

#[test]
fn on_one_cpu_and_in_a_deal_a_move_follows_the_scheduler_exactly_if_the_textbook_says_so() {
    let mut rng = Rng::stream(1, "naming");
    for level in [0, 1, 2, 4, 5].map(|index| &levels()[index]) {
        for _ in 0..30 {
            let play = random_play(level, &mut rng);
            let mut expected = Vec::new();
            for (index, Move { decision, choice }) in play.moves().iter().enumerate() {
                let before = play.schedule_after(index);
                let rank = |option: usize| {
                    let Task { arrival, work, deadline, .. } = level.tasks[option];
                    let last = before.bars.iter().rfind(|bar| bar.worker == option);
                    match &*level.scheduler.key {
                        "sjf" | "srtf" => i64::from(work - before.work_done(option)),
                        "hrrn" => {
                            i64::from(arrival) - i64::from((decision.at - arrival) * 6_000 / work)
                        }
                        "edf" => deadline.unwrap().into(),
                        _ => last.map_or(0, |bar| bar.end).max(decision.at).into(),
                    }
                };
                if decision.options.iter().any(|option| rank(*option) < rank(*choice)) {
                    expected.push(index);
                }
            }
            assert_eq!(
                play.departures_from(&level.scheduler),
                expected,
                "{}: {}",
                level.key,
                play.text()
            );
        }
    }
}

#[test]
fn the_rule_of_the_longest_chain_agrees_with_heft_on_random_graphs() {
    let mut rng = Rng::stream(1, "heft");
    let (mut move_count, mut departure_count) = (0, 0);
    for _ in 0..60 {
        let level = with_random_work(7, &mut rng);
        let play = imitate(&level, &level.scheduler);
        let departures = play.departures_from(&level.scheduler);
        assert!(!departures.contains(&0), "{:?}", level.tasks);
        move_count += play.text().len();
        departure_count += departures.len();
    }
    // HEFT also keeps a worker for a task that is not ready yet, and fills the gap with a short one.
    assert!(10 * departure_count < move_count, "{departure_count} of {move_count}");
}

#[test]
fn the_rule_of_round_robin_agrees_with_the_real_policies_on_random_tasks() {
    let mut rng = Rng::stream(1, "round robin");
    for index in [3, 5] {
        for _ in 0..30 {
            let level = with_random_work(index, &mut rng);
            let rival =
                [&level.naive, &level.scheduler].into_iter().find(|it| it.key == "round_robin");
            let rival = rival.unwrap();
            assert!(imitate(&level, rival).departures_from(rival).is_empty(), "{:?}", level.tasks);

            let play = random_play(&level, &mut rng);
            if play.departures_from(rival).is_empty() {
                assert_eq!(times(play.schedule()), times(&rival.schedule), "{:?}", level.tasks);
            }
        }
    }
}

#[test]
fn a_random_play_does_all_work_within_the_capacity_and_can_be_read_back() {
    let mut rng = Rng::stream(1, "plays");
    for level in levels() {
        for _ in 0..40 {
            let play = random_play(level, &mut rng);
            let schedule = play.schedule();
            let context = format!("{}: {}", level.key, play.text());
            for (index, task) in level.tasks.iter().enumerate() {
                assert_eq!(schedule.work_done(index), task.work, "{context}");
                let ready = task.after.iter().map(|it| schedule.end_of(*it).unwrap());
                assert!(schedule.start_of(index) >= ready.chain([task.arrival]).max(), "{context}");
            }
            for bar in &schedule.bars {
                let concurrent = schedule.bars.iter().filter(|other| {
                    other.worker == bar.worker && (other.start..other.end).contains(&bar.start)
                });
                let cpus: usize = concurrent.map(|other| level.tasks[other.task].cpus).sum();
                assert!(cpus <= level.cpu_count, "{context}");
            }

            // A later move changes no bar that has been shown.
            let undone = play.undone();
            assert_eq!(undone.text(), play.text()[..play.text().len() - 1]);
            for bar in &undone.schedule().bars {
                let is_kept = |it: &Bar| Bar { end: bar.end, ..*it } == *bar && it.end >= bar.end;
                assert!(schedule.bars.iter().any(is_kept), "{context}");
            }
            assert_eq!(Play::from_text(level, &play.text()).unwrap().schedule(), schedule);
        }
    }
}

#[test]
fn impossible_moves_are_refused_with_their_number() {
    for (index, moves, number) in
        [(0, "DD", 2), (0, "DEBCA", 5), (1, "G", 1), (5, "14", 2), (0, "é", 1)]
    {
        let error = Play::from_text(&levels()[index], moves).unwrap_err();
        assert!(error.starts_with(&format!("move {number} of")), "{error}");
    }
}

#[test]
fn only_the_code_of_a_play_that_matches_the_scheduler_is_valid() {
    for level in levels() {
        let solved = code(&imitate(level, &level.scheduler), "s1").unwrap();
        assert!(verify(&solved).unwrap().stars() >= 2);
        assert_eq!(student_id_in_code(&solved).as_deref(), Some("s1"));
        assert_eq!(verify(&solved[..solved.len() - 1]).unwrap_err(), CodeError::Changed);

        let naive = imitate(level, &level.naive);
        assert_eq!(code(&naive, ""), None);
        for moves in [naive.text(), String::new(), "ZZ".to_owned()] {
            let forged = pack(level.key, 0, None, &moves);
            assert!(matches!(verify(&forged), Err(CodeError::Unsolved(_))), "{moves}");
        }
    }
}

#[test]
fn a_departure_helps_if_it_or_a_later_one_improves_on_the_scheduler() {
    // The last move of the first play makes H wait longer, and that of the second changes nothing.
    // In the third, C gains nothing until E follows.
    let plays: [(_, _, &[usize]); 3] =
        [(5, "12312223", &[3]), (4, "EBGHADF", &[5]), (8, "ACEBFG", &[1, 2])];
    for (index, moves, expected) in plays {
        let play = Play::from_text(&levels()[index], moves).unwrap();
        let departures = play.departures_from(&play.level().scheduler);
        assert_eq!((departures.len(), play.moves_that_help(&departures)), (2, expected.to_vec()));
    }
}

#[test]
fn a_play_that_breaks_ties_its_own_way_is_named_only_if_it_has_the_schedulers_score() {
    let mut unnamed_count = 0;
    for level in levels() {
        let mut plays = vec![Play::new(level)];
        while let Some(play) = plays.pop() {
            if let Some(decision) = play.decision() {
                let next = decision.options.iter().filter_map(|option| play.with_move(*option));
                plays.extend(next.filter(|it| it.departures_from(&level.scheduler).is_empty()));
                continue;
            }

            let is_named = play.resemblance() == Resemblance::Scheduler;
            let has_its_score = play.score() == level.final_score(&level.scheduler.schedule);
            assert_eq!(is_named, has_its_score, "{}: {}", level.key, play.text());
            unnamed_count += usize::from(!is_named);
        }
    }
    assert!(unnamed_count > 0);
}
