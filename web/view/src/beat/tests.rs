use super::*;
use std::collections::BTreeSet;
use switchyard_api::exercise::beat::{Level, Resemblance, ScoreKind, levels};
use switchyard_api::rng::Rng;
use switchyard_diagram::svg::Area;
use switchyard_support::scope::quick_or_full;

/// Returns the plays on the way to a random end. Half of the moves are the optimum's where those are
/// possible, because uniform moves hardly ever earn two stars.
fn random_plays<'a>(level: &'a Level, rng: &mut Rng) -> Vec<Play<'a>> {
    let care = rng.below(11);
    let mut plays = vec![Play::new(level)];
    while let Some(play) = plays.last().filter(|play| play.decision().is_some()) {
        let options = &play.decision().unwrap().options;
        let good = level.optimal_moves.chars().nth(play.text().len());
        let option = match good.and_then(|symbol| play.option_with_symbol(symbol)) {
            Some(option) if rng.below(10) < care => option,
            _ => options[rng.below(options.len() as u64) as usize],
        };
        plays.push(play.with_move(option).unwrap());
    }
    plays
}

fn numbers(text: &str) -> Vec<usize> {
    text.split(|ch: char| !ch.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect()
}

/// Returns the score as a reader would count it on a card's board.
fn drawn_score(level: &Level, board: &Board) -> usize {
    let count = |class| board.pieces.iter().filter(|piece| piece.class.starts_with(class)).count();
    match level.score_kind {
        ScoreKind::Wait => count("dot"),
        ScoreKind::Late => count("bar late"),
        ScoreKind::End => board.pieces.iter().map(|it| it.area.right() as usize).max().unwrap(),
    }
}

fn check_ending(play: &Play) {
    let level = play.level();
    let context = format!("{}: {}", level.key, play.text());
    let ending = Ending::new(play, true, Lang::En);
    let mut scores = Vec::new();
    for card in &ending.cards {
        let board = card.board.as_ref().unwrap();
        let is_starved = board.pieces.iter().any(|piece| piece.class == "dot bad");
        assert_eq!(card.score.contains("starves"), is_starved, "{context}");
        assert!(is_starved || numbers(&card.score) == [drawn_score(level, board)], "{context}");
        scores.push(if is_starved { usize::MAX } else { drawn_score(level, board) });
    }

    let [naive, scheduler, played] = [scores[0], scores[1], scores[2]];
    let optimum = Play::optimal(level).score() as usize;
    let stars = [played < naive, played <= scheduler, played == optimum];
    assert_eq!(play.stars(), stars.iter().filter(|it| **it).count(), "{context}");
    let verdict = match stars {
        _ if played < scheduler => "You beat the scheduler",
        [_, true, _] => "You matched the scheduler",
        [true, ..] => "You beat “",
        _ => "No star",
    };
    assert!(ending.verdict.starts_with(verdict), "{context}: {}", ending.verdict);
    assert_eq!(ending.remark == level.texts.best.translate("en"), stars[2], "{context}");

    let headline = &ending.headline;
    let in_headline = numbers(headline);
    match play.resemblance() {
        Resemblance::Scheduler => assert_eq!(played, scheduler, "{context}"),
        Resemblance::Naive => assert!(played >= naive, "{context}"),
        Resemblance::MostlyScheduler(departures) => {
            let count = play.text().len();
            assert_eq!(in_headline[..2], [count - departures.len(), count], "{context}");
            assert_eq!(headline.contains("beat it"), played < scheduler, "{context}");
            let is_accounted_for = in_headline.len() >= 2 + departures.len();
            assert!(played == scheduler || played < scheduler && is_accounted_for, "{context}");
        }
        Resemblance::OwnWay => assert!(played <= scheduler, "{context}"),
        Resemblance::None if played == usize::MAX => assert!(in_headline[0] > in_headline[1]),
        Resemblance::None => assert_eq!(in_headline, [played, scheduler], "{context}"),
    }

    let covered = Ending::new(play, false, Lang::En);
    let name = rival_name(&level.scheduler, Lang::En);
    assert_eq!(format!("{covered:?}").contains(name), stars[1], "{context}");
}

#[test]
fn every_sentence_of_an_ending_agrees_with_its_boards() {
    for level in levels() {
        let mut rng = Rng::stream(1, level.key);
        // Careful plays often have the same moves.
        let mut checked = BTreeSet::new();
        for _ in 0..quick_or_full(40, 200) {
            let play = random_plays(level, &mut rng).pop().unwrap();
            if checked.insert(play.text()) {
                check_ending(&play);
            }
        }
    }
}

fn overlaps(first: Area, second: Area) -> bool {
    first.x < second.right()
        && second.x < first.right()
        && first.y < second.bottom()
        && second.y < first.bottom()
}

#[test]
fn a_board_offers_each_option_and_no_two_bars_overlap() {
    for level in levels() {
        let mut rng = Rng::stream(2, level.key);
        // Many plays begin with the same moves.
        let mut checked = BTreeSet::new();
        let plays = (0..20).flat_map(|_| random_plays(level, &mut rng));
        for play in plays.filter(|play| checked.insert(play.text())) {
            let Some(decision) = play.decision() else { continue };
            let context = format!("{}: {}", level.key, play.text());
            let board = board(&play, Lang::En);
            let options: Vec<_> = board.targets.iter().map(|target| target.option).collect();
            assert_eq!(options, decision.options, "{context}");

            for (index, piece) in board.pieces.iter().enumerate() {
                assert!(piece.area.right() <= board.seconds + 1.0, "{context}: {piece:?}");
                assert!(piece.area.bottom() <= board.rows + 1e-9, "{context}: {piece:?}");
                for other in &board.pieces[..index] {
                    let are_bars = piece.class.starts_with("bar") && other.class.starts_with("bar");
                    assert!(piece.key != other.key, "{context}: {piece:?}");
                    assert!(!are_bars || !overlaps(piece.area, other.area), "{context}: {piece:?}");
                }
            }
        }
    }
}

#[test]
fn face_down_tasks_cannot_be_told_apart_until_they_have_run() {
    let level = &levels()[3];
    let play = Play::from_text(level, "BC").unwrap();
    // D is long and E is short.
    let [long, short] = [3, 4].map(|task| {
        let piece =
            board(&play, Lang::En).pieces.into_iter().find(|it| it.key == format!("task-{task}"));
        piece.map(|piece| (piece.area.width, piece.name, piece.detail)).unwrap()
    });
    assert_eq!(long, short);
    assert!(!describe_options(&play, Lang::En).contains("5 s"));
}
