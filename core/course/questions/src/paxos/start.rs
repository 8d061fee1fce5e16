//! Decides whether some run of Paxos leads to the acceptors' starting states.

use super::explain::value_phrase;
use super::history::{Proposal, Search};
use super::run::{Run, ballot_of};
use crate::markup::Lang;
use std::cell::Cell;
use switchyard_base::order::Sort as _;
use switchyard_consensus::Ballot;
use switchyard_text::translate;

/// The answer to whether the starting states can occur.
#[derive(PartialEq, Eq)]
pub enum Verdict {
    Possible,
    /// No run leads to the states, for this reason.
    Impossible(String),
    /// The search reached its limit.
    Undecided,
}

/// Decides whether the starting states can occur. A promise that is not stated may be any.
pub fn decide(run: &Run, lang: Lang) -> Verdict {
    let accepted = run.start.iter().filter_map(|state| state.accepted.as_ref());
    let mut proposals: Vec<_> = accepted.map(|(ballot, value)| (*ballot, value.as_str())).collect();
    proposals.order_by(|a, b| a.cmp(b));
    proposals.dedup();
    if let Some(reason) = contradiction(run, &proposals, lang) {
        return Verdict::Impossible(reason);
    }

    let mut known = Vec::new();
    for &(ballot, value) in &proposals {
        let acceptors =
            run.acceptors_where(|index| ballot_of(&run.start[index].accepted) == ballot);
        known.push(Proposal { ballot, value, acceptors, promisers: None });
    }
    let tried = Cell::new(0);
    let search = Search { run, proposals: &known, openings: &[], has_wishes: false, tried: &tried };
    for &(ballot, value) in &proposals {
        let Some(is_reached) = search.reaches(ballot) else { return Verdict::Undecided };
        if !is_reached {
            let (number, value) = (run.number(ballot), value_phrase(value, lang));
            return Verdict::Impossible(translate!(
                lang,
                "Ballot {number} cannot have {value}: however the lower ballots went, every majority that can have promised it reports another value as its highest.",
                "提案 {number} 不可能带有 {value}：无论更小的提案如何进行，在可能承诺过它的任何多数派中，报告的最大提案都带有别的值。"
            ));
        }
    }
    Verdict::Possible
}

/// Returns whether the states can occur with exactly the promises from which the steps start.
pub fn is_possible_as_assumed(run: &Run) -> bool {
    decide(&run.with_stated_promises(), Lang::En) == Verdict::Possible
}

/// Returns the note on the promises that the steps assume, if the text leaves some open.
pub fn assumption(run: &Run, lang: Lang) -> Option<String> {
    if run.steps.is_empty() || run.unstated_promises.is_empty() {
        return None;
    }

    let mut promises = Vec::new();
    for id in run.unstated_promises.iter() {
        let name = &run.acceptors[id.index()];
        let ballot = run.start[id.index()].promised;
        promises.push(if ballot == Ballot::NONE {
            translate!(lang, "{name} has promised nothing", "{name} 尚未作出承诺")
        } else {
            let number = run.number(ballot);
            translate!(lang, "{name} has promised {number}", "{name} 已承诺 {number}")
        });
    }
    let promises = lang.join_with_and(&promises);
    let mut sentences = vec![translate!(
        lang,
        "Not every promise is stated, so the steps assume that {promises}.",
        "有些承诺没有写明，推演各步骤时假定：{promises}。"
    )];

    if matches!(decide(&run.with_stated_promises(), lang), Verdict::Impossible(_)) {
        sentences.push(translate!(
            lang,
            "These promises are too low for the accepted proposals, so state the real ones, as in “A: promised 3”.",
            "仅凭这些承诺不足以产生已接受的提案，请写明实际的承诺，例如“A: promised 3”。"
        ));
    }
    Some(lang.join_sentences(sentences))
}

/// Returns the sentence that the search reached its limit.
pub fn undecided(lang: Lang) -> String {
    translate!(
        lang,
        "It is not decided whether the starting states can occur, because there are too many histories to search.",
        "需要搜索的过程太多，无法判定这样的初始状态能否出现。"
    )
}

/// Returns a reason against the states that needs no search. `proposals` are in increasing order.
fn contradiction(run: &Run, proposals: &[(Ballot, &str)], lang: Lang) -> Option<String> {
    for (name, state) in run.acceptors.iter().zip(&run.start) {
        if state.promised < ballot_of(&state.accepted) {
            let number = run.number(ballot_of(&state.accepted));
            return Some(translate!(
                lang,
                "{name} has accepted ballot {number}, so it has promised at least that ballot.",
                "{name} 已接受提案 {number}，它承诺的提案号不可能比这更小。"
            ));
        }
    }

    for (index, &(ballot, value)) in proposals.iter().enumerate() {
        let number = run.number(ballot);
        if let Some(&(next, other)) = proposals.get(index + 1)
            && next == ballot
        {
            let (value, other) = (value_phrase(value, lang), value_phrase(other, lang));
            return Some(translate!(
                lang,
                "Ballot {number} has both {value} and {other}, but a ballot has only one value.",
                "提案 {number} 同时带有 {value} 和 {other}，但一个提案只能有一个值。"
            ));
        }
        if run.possible_promisers(ballot).len() < run.majority() {
            return Some(translate!(
                lang,
                "Ballot {number} has been accepted, but no majority has promised it or a higher one.",
                "提案 {number} 已被接受，但承诺过它或更大提案号的接受者不到多数。"
            ));
        }
    }
    None
}
