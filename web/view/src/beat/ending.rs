//! The ending of a play: its schedule beside those of the rivals, and the name of the policy that it
//! resembles.

use super::board::{AXIS_HEIGHT, Board, Piece, span};
use super::lanes::bars;
use super::words::{format_score, move_labels, rival_name};
use crate::text::{Lang, Text};
use crate::wording::fill_text;
use switchyard_api::exercise::beat::{
    Level, MoveKind, Play, Resemblance, STARS_TO_SOLVE, Schedule, ScoreKind,
};

/// The height of a dot of waiting, in rows. Several lanes make the rows lower.
const DOT_HEIGHT_UNDER_ONE_LANE: f64 = 0.24;
const DOT_HEIGHT_UNDER_MORE_LANES: f64 = 0.55;

/// Everything that the page shows of a finished play.
#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    /// The policy that the play resembles, or else its score.
    pub headline: String,
    /// The explanation of the scheduler, unless that is still covered.
    pub explanation: String,
    /// The place of the play among its rivals, in a few words.
    pub verdict: String,
    /// The distance to the next star, or the remark on an optimal play.
    pub remark: String,
    /// The flaw of the scheduler, unless that is still covered.
    pub flaw: String,
    /// The indices in [`Play::moves`] of the moves with which the player has beaten the scheduler.
    pub better_moves: Vec<usize>,
    /// The schedules, on one scale.
    pub cards: Vec<Card>,
    /// The time axis of that scale.
    pub axis: Board,
}

/// One schedule of an ending.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// The maker of the schedule: `naive`, `scheduler`, `you` or `optimum`.
    pub key: &'static str,
    /// The maker's name.
    pub title: String,
    /// The score, or the task that starves.
    pub score: String,
    /// The schedule, or `None` while it is covered.
    pub board: Option<Board>,
    /// The schedule in words, for a reader who cannot see it.
    pub description: String,
}

impl Ending {
    /// Returns the ending of `play`. Unless `is_revealed` is set, the schedules that the player has
    /// not matched stay covered.
    pub fn new(play: &Play, is_revealed: bool, lang: Lang) -> Self {
        let level = play.level();
        let resemblance = play.resemblance();
        let has_beaten =
            play.stars() > 0 && play.score() < level.final_score(&level.scheduler.schedule);
        let better_moves = match &resemblance {
            Resemblance::MostlyScheduler(departures) if has_beaten => {
                play.moves_that_help(departures)
            }
            _ => Vec::new(),
        };

        let shows_scheduler = is_revealed || play.stars() >= STARS_TO_SOLVE;
        let [explanation, flaw] = [&level.texts.say, &level.texts.flaw]
            .map(|text| if shows_scheduler { text.translate(lang.tag()) } else { "" }.to_owned());
        let [verdict, remark] = verdict(play, has_beaten, lang);
        let (cards, axis) = cards(play, [shows_scheduler, is_revealed], &better_moves, lang);
        let headline = headline(play, &resemblance, &better_moves, lang);
        // Under another headline, "that policy" would seem to mean the player's.
        let explanation = match resemblance {
            Resemblance::Naive | Resemblance::None if shows_scheduler => {
                let name = rival_name(&level.scheduler, lang);
                fill_text(lang, Text::BeatSchedulerIs, &[&name, &explanation])
            }
            _ => explanation,
        };
        Self { headline, explanation, verdict, remark, flaw, better_moves, cards, axis }
    }
}

fn headline(play: &Play, resemblance: &Resemblance, better_moves: &[usize], lang: Lang) -> String {
    let level = play.level();
    let scheduler = rival_name(&level.scheduler, lang);
    let labels = move_labels(play);
    match resemblance {
        Resemblance::Scheduler => fill_text(lang, Text::BeatReinvented, &[&scheduler]),
        Resemblance::Naive => {
            fill_text(lang, Text::BeatPlayedNaive, &[&rival_name(&level.naive, lang)])
        }
        Resemblance::MostlyScheduler(departures) => {
            let numbers_of = |indices: &[usize]| {
                let mut numbers = Vec::new();
                for (number, (index, _)) in (1..).zip(&labels) {
                    if indices.contains(index) {
                        numbers.push(format!("{number}"));
                    }
                }
                lang.join_with_and(&numbers)
            };

            // The other moves are listed, unless the second sentence accounts for them all.
            let names_others = !better_moves.is_empty() && better_moves.len() < departures.len();
            let text = if names_others { Text::BeatMostlyExcept } else { Text::BeatMostly };
            let followed_count = labels.len() - departures.len();
            let others = numbers_of(departures);
            let mut sentences =
                vec![fill_text(lang, text, &[&followed_count, &labels.len(), &scheduler, &others])];
            if !better_moves.is_empty() {
                let is_one = better_moves.len() == 1;
                let text = if is_one { Text::BeatBetterMove } else { Text::BeatBetterMoves };
                sentences.push(fill_text(lang, text, &[&numbers_of(better_moves)]));
            }
            lang.join_sentences(sentences)
        }
        Resemblance::OwnWay => fill_text(lang, Text::BeatOwnWay, &[&scheduler]),
        Resemblance::None => match level.starved_task(play.schedule(), play.now()) {
            Some((task, wait)) => {
                let limit = level.wait_limit.unwrap_or_default();
                fill_text(lang, Text::BeatStarved, &[&level.tasks[task].name, &wait, &limit])
            }
            None => {
                let scores = [play.score(), level.final_score(&level.scheduler.schedule)];
                let [played, other] = scores.map(|score| format_score(level, score, lang));
                fill_text(lang, Text::BeatScoreOnly, &[&played, &other])
            }
        },
    }
}

fn verdict(play: &Play, has_beaten: bool, lang: Lang) -> [String; 2] {
    let level = play.level();
    let stars = play.stars();
    let verdict = match stars {
        _ if has_beaten => lang.translate(Text::BeatVerdictBeaten).to_owned(),
        0 => lang.translate(Text::BeatVerdictNone).to_owned(),
        1 => fill_text(lang, Text::BeatVerdictNaive, &[&rival_name(&level.naive, lang)]),
        _ => lang.translate(Text::BeatVerdictMatched).to_owned(),
    };
    let remark = match super::words::goals(level, lang).get(stars) {
        Some((_, bound)) => fill_text(lang, Text::BeatNextStar, &[bound]),
        None => level.texts.best.translate(lang.tag()).to_owned(),
    };
    [verdict, remark]
}

/// Returns the cards and their axis. The flags tell whether the scheduler and the optimum are shown.
fn cards(
    play: &Play,
    [shows_scheduler, shows_optimum]: [bool; 2],
    better_moves: &[usize],
    lang: Lang,
) -> (Vec<Card>, Board) {
    let level = play.level();
    let optimal = Play::optimal(level);
    let scheduler = if shows_scheduler {
        fill_text(lang, Text::BeatSchedulerNamed, &[&rival_name(&level.scheduler, lang)])
    } else {
        lang.translate(Text::BeatScheduler).to_owned()
    };
    let mut makers = vec![
        ("naive", rival_name(&level.naive, lang).to_owned(), &level.naive.schedule, true),
        ("scheduler", scheduler, &level.scheduler.schedule, shows_scheduler),
        ("you", lang.translate(Text::BeatYou).to_owned(), play.schedule(), true),
    ];
    if play.stars() < 3 && optimal.score() < level.final_score(&level.scheduler.schedule) {
        makers.push((
            "optimum",
            lang.translate(Text::BeatOptimum).to_owned(),
            optimal.schedule(),
            shows_optimum,
        ));
    }

    let seconds = makers.iter().map(|(_, _, schedule, _)| schedule.end()).max().unwrap_or(1).into();
    let mut boards: Vec<_> =
        makers.iter().map(|(_, _, it, _)| summary(level, it, seconds, lang)).collect();
    ring_moves(&mut boards[2], play, better_moves);
    let rows = boards.iter().map(|board| board.rows).fold(0.0, f64::max);

    let mut cards = Vec::new();
    for ((key, title, schedule, is_shown), board) in makers.into_iter().zip(boards) {
        let score = match level.starved_task(schedule, schedule.end()) {
            Some((task, wait)) => {
                fill_text(lang, Text::BeatScoreStarved, &[&level.tasks[task].name, &wait])
            }
            None => format_score(level, level.final_score(schedule), lang),
        };
        let description = if is_shown { describe(level, schedule, lang) } else { String::new() };
        cards.push(Card {
            key,
            title,
            score,
            board: is_shown.then_some(Board { rows, ..board }),
            description,
        });
    }

    let mut axis = Board { seconds, rows: AXIS_HEIGHT, ..Board::default() };
    axis.add_axis(0.0, None);
    (cards, axis)
}

/// Returns the board of a whole `schedule`. Below its lanes, each second of waiting is a dot.
fn summary(level: &Level, schedule: &Schedule, seconds: f64, lang: Lang) -> Board {
    let lane_count = (level.worker_count * level.cpu_count) as f64;
    let mut board = Board { seconds, rows: lane_count, ..Board::default() };
    board.pieces = bars(level, schedule, 0.0, "bar solid");
    for piece in &mut board.pieces {
        if piece.task.is_some_and(|task| level.is_late(schedule, task)) {
            piece.class = "bar late";
            lang.translate(Text::BeatLate).clone_into(&mut piece.detail);
        }
    }
    if level.score_kind != ScoreKind::Wait {
        return board;
    }

    let dot_height =
        if lane_count > 1.0 { DOT_HEIGHT_UNDER_MORE_LANES } else { DOT_HEIGHT_UNDER_ONE_LANE };
    let mut heights = vec![0.0; schedule.end() as usize];
    for task in 0..level.tasks.len() {
        for (count, second) in (1..).zip(level.waiting_seconds(schedule, task, schedule.end())) {
            let height = &mut heights[second as usize];
            let area = span(second, second + 1, lane_count + *height, dot_height);
            let class =
                if level.wait_limit.is_some_and(|limit| count > limit) { "dot bad" } else { "dot" };
            board
                .pieces
                .push(Piece::new(format!("dot-{task}-{second}"), class, area).of_task(task));
            *height += dot_height;
            board.rows = board.rows.max(area.bottom());
        }
    }
    board
}

/// Rings the bars in which the moves with these `indices` took effect.
fn ring_moves(board: &mut Board, play: &Play, indices: &[usize]) {
    for &index in indices {
        let chosen = &play.moves()[index];
        let task = if play.level().move_kind == MoveKind::Deal { index } else { chosen.choice };
        let is_its_bar = |piece: &&mut Piece| {
            piece.task == Some(task) && piece.area.right() > chosen.decision.at.into()
        };
        if let Some(piece) = board.pieces.iter_mut().find(is_its_bar) {
            piece.class =
                if piece.class == "bar late" { "bar late ringed" } else { "bar solid ringed" };
        }
    }
}

fn describe(level: &Level, schedule: &Schedule, lang: Lang) -> String {
    let mut sentences = Vec::new();
    for bar in &schedule.bars {
        sentences.push(fill_text(
            lang,
            Text::BeatRuns,
            &[&level.tasks[bar.task].name, &bar.start, &bar.end],
        ));
    }
    lang.join_sentences(sentences)
}
