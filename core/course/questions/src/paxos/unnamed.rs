//! Finds the values of free proposers that a run names only in a later ballot.

use super::replay::Replay;
use super::rows;
use super::run::{Event, Run, ballot_at};
use crate::markup::Lang;
use switchyard_text::translate;

/// Gives a ballot without a named value the value of an impossible step, wherever that makes more
/// of the run possible.
pub fn infer_values(run: &mut Run, lang: Lang) {
    // Each pass names the value of one more ballot, or is the last.
    while let Some((position, Some(value))) = first_impossible(run, lang) {
        let helps = |index: &usize| {
            if run.ballots[*index].own_value.is_some() || run.names_value(ballot_at(*index)) {
                return false;
            }
            let mut trial = run.clone();
            trial.ballots[*index].own_value = Some(value.clone());
            first_impossible(&trial, lang).is_none_or(|(later, _)| later > position)
        };
        let Some(index) = (0..run.ballots.len()).find(helps) else { return };

        let number = &run.ballots[index].number;
        run.notes.push(translate!(
            lang,
            "The value of ballot {number} is taken to be {value}, because a later step needs that.",
            "根据后面的步骤，这里假定提案 {number} 的值是 {value}。"
        ));
        run.ballots[index].own_value = Some(value);
    }
}

/// Returns the position of the first impossible step, and the value that it names.
fn first_impossible(run: &Run, lang: Lang) -> Option<(usize, Option<String>)> {
    let mut run = run.clone();
    rows::interleave(&mut run, lang);
    let mut replay = Replay::new(&run);
    for (position, step) in run.steps.iter().enumerate() {
        if replay.apply(step).objection.is_some()
            && let Event::Message(message) = &step.event
        {
            return Some((position, message.value.clone()));
        }
    }
    None
}
