//! Merges the rows of a table, each of which lists what one acceptor sees, into one order of steps.
//!
//! An acceptor's replies depend only on its own row, and a further promise never makes an accept
//! message impossible. So taking any possible step next finds a possible order if there is one.

use super::replay::Replay;
use super::run::{Event, Fault, Phase, Run, Step};
use crate::markup::Lang;
use std::collections::VecDeque;
use switchyard_consensus::Ballot;
use switchyard_text::translate;

/// The harm that a step can do to a proposer. The least harmful step goes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    None,
    /// The step is a crash during which the node misses no promise.
    HarmlessCrash,
    MissesPromisesUntilRestart,
    MissesAllPromises,
}

/// Reorders each block of consecutive rows, and joins equal messages into one step.
pub fn interleave(run: &mut Run, lang: Lang) {
    if !run.steps.iter().any(|step| step.is_in_row) {
        return;
    }

    let mut replay = Replay::new(run);
    let mut ordered = Vec::new();
    for block in run.steps.chunk_by(|first, second| first.is_in_row && second.is_in_row) {
        let mut rows = split_by_acceptor(run, block);
        while let Some(step) = take_next(&mut rows, &replay) {
            replay.apply(&step);
            ordered.push(step);
        }
    }

    run.steps = ordered;
    run.notes.push(translate!(
        lang,
        "A line without “->” lists what one acceptor receives. The steps merge these lines, with lower ballots first.",
        "没有“->”的行表示一个接受者依次收到的消息。各行已合并成一串步骤，提案号小的尽量排在前面。"
    ));
}

fn split_by_acceptor(run: &Run, block: &[Step]) -> Vec<VecDeque<Step>> {
    let mut rows = vec![VecDeque::new(); run.acceptors.len()];
    for step in block {
        let acceptor = match &step.event {
            Event::Message(message) => message.receivers.iter().next().map(|id| id.index()),
            Event::Fault(name, _) => run.acceptors.iter().position(|other| other == name),
        };
        // Only a step that is a block by itself can lack an acceptor.
        rows[acceptor.unwrap_or(0)].push_back(step.clone());
    }
    rows
}

fn take_next(rows: &mut [VecDeque<Step>], replay: &Replay) -> Option<Step> {
    let heads = rows.iter().enumerate().filter_map(|(index, row)| Some((index, row.front()?)));
    let (first, _) = heads.min_by_key(|(index, step)| match &step.event {
        Event::Message(message) => {
            (replay.objection(message).is_some(), Harm::None, message.ballot, message.phase)
        }
        Event::Fault(name, Fault::Crash) => {
            (false, harm(name, &rows[*index], rows, replay.run), Ballot::NONE, Phase::Prepare)
        }
        Event::Fault(..) => (false, Harm::None, Ballot::NONE, Phase::Prepare),
    })?;
    let mut step = rows[first].pop_front()?;

    if let Event::Message(message) = &mut step.event {
        for row in &mut rows[first + 1..] {
            if let Some(Step { event: Event::Message(other), .. }) = row.front()
                && (other.phase, other.ballot) == (message.phase, message.ballot)
                && other.value == message.value
            {
                message.receivers = message.receivers.union(other.receivers);
                message.unheard = message.unheard.union(other.unheard);
                row.pop_front();
            }
        }
    }
    Some(step)
}

/// Returns the harm of the crash at the front of `row`, which is the row of `name`.
fn harm(name: &str, row: &VecDeque<Step>, rows: &[VecDeque<Step>], run: &Run) -> Harm {
    let awaits_promises = rows.iter().flatten().any(|step| {
        matches!(&step.event, Event::Message(message) if message.phase == Phase::Prepare
            && run.info(message.ballot).proposer.as_deref() == Some(name))
    });
    let restart = row.iter().position(|step| matches!(step.event, Event::Fault(_, Fault::Restart)));
    if !awaits_promises || restart == Some(1) {
        Harm::HarmlessCrash
    } else if restart.is_some() {
        Harm::MissesPromisesUntilRestart
    } else {
        Harm::MissesAllPromises
    }
}
