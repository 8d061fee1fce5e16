//! The opening story under random interference. Each sentence is judged by what it says, from the
//! trace and the view, without the condition of its step.

use super::*;
use crate::frame::Frame;
use switchyard_api::consensus::Role;
use switchyard_api::consensus::raft::Why;
use switchyard_api::exercise::MESSAGE_DELAY;
use switchyard_api::ids::TaskId;
use switchyard_api::rng::Rng;
use switchyard_api::scenario::{All, Input};
use switchyard_api::trace::{EventKind, Site};
use switchyard_api::view::{ControlView, EntryKind, Health};

/// Returns an input that the picture offers.
fn random_input(rng: &mut Rng, player: &Player) -> Option<Input> {
    let view = player.view();
    let [first, second] = [0; 2].map(|_| format!("n{}", 1 + rng.below(5)));
    let worker = format!("w{}", 1 + rng.below(3));
    Some(match rng.below(19) {
        0 | 1 => Input::Crash(first),
        2 => Input::Crash(Frame::leader_in(&view)?.name.clone()),
        3 => Input::Restart(
            view.control.iter().find(|it| it.health == Health::Crashed)?.name.clone(),
        ),
        4 => Input::Pause(first),
        5 => {
            Input::Resume(view.control.iter().find(|it| it.health == Health::Paused)?.name.clone())
        }
        6 => Input::Timeout(first),
        7 => Input::Isolate(first),
        8 => Input::Partition(vec![vec![first], vec![second]]),
        9 => Input::Heal(All::All),
        10 => Input::Drop(view.messages.first()?.id.0),
        11 => Input::Crash(worker),
        12 => Input::Pause(worker),
        13 => Input::Isolate(worker),
        14 => Input::MendLink(first.to_string(), second.to_string()),
        15 => {
            let message = view.messages.last()?.id.0;
            Input::DelayMessage { message, by: MESSAGE_DELAY }
        }
        16 => {
            let names = view.control.iter().map(|node| node.name.clone());
            let (near, far) = names.partition(|name| *name == first || *name == second);
            Input::Partition(vec![near, far])
        }
        17 => Input::Isolate(Frame::leader_in(&view)?.name.clone()),
        _ => player.session().borrow().task_input()?,
    })
}

/// Returns whether `sentence` is true of `frame`.
fn is_true(sentence: &str, frame: &Frame) -> bool {
    let view = &frame.view;
    let trace = frame.trace();
    let past = || trace.iter().take_while(|event| event.seq < view.next);
    let notes = || {
        past().filter_map(|event| match &event.kind {
            EventKind::Consensus { note } => Some((event, &**note)),
            _ => None,
        })
    };
    let named = view.control.iter().find(|node| sentence.contains(&node.name));
    let task = (0..view.tally.arrived as u32)
        .map(TaskId)
        .rfind(|task| sentence.contains(&frame.task_name(*task)));

    let has_task = |node: &ControlView| {
        node.log.iter().any(|entry| entry.what == EntryKind::Submit && entry.task == task)
    };
    let leads = |node: &ControlView| {
        let term = node.replica.current_term;
        let is_own_vote = |note: &Why| {
            matches!(note, Why::Voted { candidate, term: voted_in, granted: true, .. }
                if *candidate == node.id && *voted_in == term)
        };
        let is_later =
            |note: &Why| matches!(note, Why::BecameLeader { term: it, .. } if *it > term);
        node.health == Health::Up
            && node.replica.role == Role::Leader
            && notes().filter(|(_, note)| is_own_vote(note)).count() >= 2
            && !notes().any(|(_, note)| is_later(note))
    };

    let says = |words: &str| sentence.contains(words);
    if says("These five computers") {
        view.control.len() == 5
    } else if says("only until its timer runs out") {
        let mut running = view.control.iter().filter(|node| node.health == Health::Up);
        running.all(|node| node.replica.role == Role::Leader || node.election.is_some())
    } else if says("asks the others for their votes") {
        named.is_some_and(|node| node.health == Health::Up && node.replica.role == Role::Candidate)
    } else if says("A majority votes for") {
        named.is_some_and(leads)
    } else if says("sends a task to the gateway") {
        view.tally.arrived > 0
    } else if says("in its own first") {
        task.is_some() && named.is_some_and(has_task)
    } else if says("it is committed") {
        let is_committed = |node: &ControlView| {
            let mut entries = node.log.iter().filter(|it| it.index.0 <= view.control_tally.entries);
            entries.any(|entry| entry.what == EntryKind::Submit && entry.task == task)
        };
        view.control.iter().filter(|node| is_committed(node)).count() >= 3
    } else if says("does a worker run") {
        let working = view.workers.iter().filter(|worker| worker.health == Health::Up);
        working.flat_map(|worker| &worker.running).any(|running| Some(running.id) == task)
            && named.is_some_and(leads)
    } else if says("wins a new term") {
        let started = past().find(|event| matches!(event.kind, EventKind::TaskStarted { .. }));
        let elected = notes().filter(|(_, note)| matches!(note, Why::BecameLeader { .. })).last();
        named.is_some_and(|node| {
            leads(node)
                && has_task(node)
                && elected.zip(started).is_some_and(|((elected, _), started)| {
                    elected.site == Site::Control(node.id) && elected.seq > started.seq
                })
        })
    } else {
        panic!("no check for: {sentence}")
    }
}

/// Reads the story with up to five interferences, and returns whether it followed one to its end.
fn read_with_interference(source: &Story, seed: u64) -> bool {
    let mut rng = Rng::stream(seed, "interference");
    let mut reader = Reader::new(source.clone());
    let mut remaining = 1 + rng.below(5);

    for _ in 0..200 {
        let sentence = reader.sentence();
        let progress = reader.reading.progress();
        assert_eq!(sentence.is_empty(), reader.reading.has_left_story(), "seed {seed}");
        if progress == Progress::Telling {
            assert!(is_true(&sentence, &reader.player.frame()), "seed {seed}: {sentence}");
            if reader.reading.is_at_end() && remaining == 0 {
                return reader.player.session().borrow().inputs().len() > 2;
            }
        }

        let may_interfere = rng.below(4) == 0 || reader.reading.is_at_end();
        if remaining > 0 && may_interfere {
            let input = random_input(&mut rng, &reader.player);
            if input.is_some_and(|input| reader.player.apply_input(input).is_ok()) {
                remaining -= 1;
                reader.reading.follow(&mut reader.player, false, PLAY);
            }
        } else if progress == Progress::Stranded {
            reader.back();
            assert_eq!(reader.reading.progress(), Progress::Telling, "seed {seed}");
        } else if progress == Progress::Playing {
            // A sentence that is shown during a motion must be true at its end.
            reader.reading.skip_to(reader.reading.shown_position(), &mut reader.player, PLAY);
            assert!(sentence.is_empty() || sentence == reader.sentence(), "seed {seed}");
        } else {
            reader.reading.next(&mut reader.player, PLAY);
            for _ in 0..rng.below(24) {
                reader.animate();
            }
        }
    }
    panic!("seed {seed}: the reader is stuck at step {}", reader.reading.position());
}

fn check_seeds(count: u64) {
    let source = builtin(OPENING_STORY);
    let followed = (0..count).filter(|seed| read_with_interference(&source, *seed)).count() as u64;
    assert!(2 * followed > count, "only {followed} of {count} readings ended on a branch");
}

#[test]
fn every_sentence_is_true_and_the_reader_is_never_stuck() {
    check_seeds(12);
}

#[test]
#[ignore = "with --all"]
fn every_sentence_is_true_in_200_readings() {
    check_seeds(200);
}
