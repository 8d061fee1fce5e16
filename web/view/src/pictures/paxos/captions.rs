//! The caption, the labels and the text description of the Paxos picture.

use super::decree::{
    ACCEPT_PHASE, BallotAttempt, BallotEvent, DecreeHistory, LastEvent, PREPARE_PHASE,
    ProposedValue,
};
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::pictures::{Canvas, Parts};
use crate::text::{Lang, Text};
use crate::wording::caption::StageCaption;
use crate::wording::past::{dated, past_sentence};
use crate::wording::unfinished_work::unfinished_sentence;
use crate::wording::vocabulary;
use switchyard_api::clock::Time;
use switchyard_api::consensus::paxos::inspect::lock_value_name;
use switchyard_api::consensus::{Ballot, Datum};
use switchyard_api::ids::ReplicaId;
use switchyard_diagram::svg::Colour;

/// Returns the caption for the stage (the animated picture of the run).
pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let decree = DecreeHistory::from_frame(frame);
    if let Some(text) = violation(frame, lang, &decree) {
        return StageCaption {
            text,
            detail: vocabulary::injected_bug_description(&frame.view, lang)
                .unwrap_or_default()
                .to_owned(),
        };
    }

    let count = decree.ballots().count().to_string() + if decree.is_truncated { "+" } else { "" };
    let since_start = |at: Time| format_duration(at.since(Time::ZERO));
    let holder = lock_holder(frame).map(|(node, count)| {
        lang.translate_with(Text::PaxosCaptionHolder, &[&frame.replica_name(node), &count])
    });
    let text = match (decree.chosen(), holder) {
        (_, Some(text))
            if decree.attempts.is_empty()
                || frame.view.over && frame.view.control_tally.entries > 1 =>
        {
            text
        }
        (Some(chosen), _) if frame.view.over => {
            let ballot = chosen.ballot.to_string();
            let at = since_start(chosen.chosen_at.unwrap_or_default());
            lang.translate_with(
                Text::PaxosEndChosen,
                &[&value_label(lang, chosen.value), &ballot, &at, &count],
            )
        }
        (_, Some(text)) if frame.view.over => text,
        _ if frame.view.over => {
            lang.translate_with(Text::PaxosEndNothing, &[&since_start(frame.view.now), &count])
        }
        _ => event_caption(frame, lang, &decree)
            .unwrap_or_else(|| lang.translate(Text::PaxosCaptionIdle).to_owned()),
    };

    let node_count = frame.view.control.len().to_string();
    let outbid = decree.ballots().filter(|attempt| attempt.outbid_by.is_some()).count();
    let unfinished = if frame.view.over { frame.world().progress().unfinished } else { None };
    let detail = match (unfinished, decree.chosen()) {
        (Some(unfinished), _) => unfinished_sentence(lang, &unfinished),
        (_, Some(chosen)) if vocabulary::injected_bug_description(&frame.view, lang).is_none() => {
            lang.translate_with(
                Text::PaxosSettled,
                &[&learned_count(frame, &decree), &node_count, &value_label(lang, chosen.value)],
            )
        }
        (_, None) if outbid > 2 => lang.translate_with(Text::PaxosLivelock, &[&outbid.to_string()]),
        _ => lang.translate_with(
            Text::PaxosBallotsSoFar,
            &[&count, &decree.majority.to_string(), &node_count],
        ),
    };
    StageCaption { text, detail }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let decree = DecreeHistory::from_frame(frame);
    let mut sentences = Vec::from(
        verdict(frame, lang, &decree).1.map(|text| text + lang.translate(Text::FullStop)),
    );
    for node in &frame.view.control {
        let [promised, accepted] = decree.acceptor_ballots(node);
        let nothing = || lang.translate(Text::PaxosNothing).to_owned();
        let accepted =
            accepted.map_or_else(nothing, |ballot| proposal_label(lang, &decree, ballot));
        let promised = promised.map_or_else(nothing, |ballot| ballot.to_string());
        sentences.push(
            lang.translate_with(Text::PaxosAcceptorState, &[&node.name, &promised, &accepted]),
        );
    }
    sentences.extend(
        decree
            .ballots()
            .rev()
            .take(4)
            .map(|attempt| describe_attempt(frame, lang, &decree, attempt)),
    );
    sentences
}

fn violation(frame: &Frame, lang: Lang, decree: &DecreeHistory) -> Option<String> {
    if let Some((first, second)) = decree.chosen().zip(decree.conflicting_choice()) {
        let [[first_value, first_ballot], [second_value, second_ballot]] = [first, second]
            .map(|attempt| [value_label(lang, attempt.value), attempt.ballot.to_string()]);
        return Some(lang.translate_with(
            Text::PaxosCaptionTwoChosen,
            &[&first_value, &first_ballot, &second_value, &second_ballot],
        ));
    }
    let safety_violation = frame.view.violation?;
    let name = frame.replica_name(safety_violation.replica);
    Some(lang.translate_with(Text::PaxosCaptionViolation, &[&name]))
}

fn event_caption(frame: &Frame, lang: Lang, decree: &DecreeHistory) -> Option<String> {
    let attempt_details = |index: usize| {
        let attempt = &decree.attempts[index];
        (
            attempt,
            frame.replica_name(attempt.proposer),
            attempt.ballot.to_string(),
            value_label(lang, attempt.value),
        )
    };

    let sentence = match decree.last_event? {
        LastEvent::Prepared(index) => {
            let (_, proposer, ballot, _) = attempt_details(index);
            lang.translate_with(Text::PaxosCaptionPrepared, &[&proposer, &ballot])
        }
        LastEvent::Proposed(index) => {
            let (attempt, proposer, ballot, value) = attempt_details(index);
            let text = if attempt.adopted.is_some() {
                Text::PaxosCaptionAdopted
            } else {
                Text::PaxosCaptionProposed
            };
            lang.translate_with(
                text,
                &[&proposer, &ballot, &value, &attempt.adopted.unwrap_or_default().to_string()],
            )
        }
        LastEvent::Refused(index, node, promised) => {
            let acceptor = frame.replica_name(node);
            let (_, _, ballot, _) = attempt_details(index);
            lang.translate_with(
                Text::PaxosCaptionRefused,
                &[&acceptor, &ballot, &promised.to_string()],
            )
        }
        LastEvent::Chosen(index) => {
            let (attempt, _, ballot, value) = attempt_details(index);
            let acceptors = vocabulary::format_datum(
                frame,
                lang,
                &Datum::Replicas(attempt.agreed[ACCEPT_PHASE]),
            );
            lang.translate_with(Text::PaxosCaptionChosen, &[&value, &acceptors, &ballot])
        }
        LastEvent::Learned(node) => {
            let chosen = decree.ballots().rfind(|attempt| attempt.chosen_at.is_some())?;
            lang.translate_with(
                Text::PaxosCaptionLearned,
                &[&frame.replica_name(node), &value_label(lang, chosen.value)],
            )
        }
        LastEvent::Fault(seq) => past_sentence(frame, lang, frame.trace().get(seq)?),
    };
    Some(dated(lang, decree.last_event_at, &sentence))
}

/// Returns the holder of the latest lock (a node's claim to leadership) that any node knows of, and
/// the formatted number of chosen entries.
fn lock_holder(frame: &Frame) -> Option<(ReplicaId, String)> {
    let lock = Ballot(frame.view.control.iter().map(|node| node.replica.current_term).max()?);
    (lock != Ballot::NONE).then(|| (lock.owner(), frame.view.control_tally.entries.to_string()))
}

fn learned_count(frame: &Frame, decree: &DecreeHistory) -> String {
    frame.view.control.iter().filter(|node| decree.is_learned_by(node.id)).count().to_string()
}

/// Returns the colour, headline and note of the banner that shows which value, if any, is chosen.
pub fn verdict(frame: &Frame, lang: Lang, decree: &DecreeHistory) -> (Colour, [String; 2]) {
    let node_count = frame.view.control.len().to_string();
    let value_of = |attempt: &BallotAttempt| value_label(lang, attempt.value);
    let rule =
        lang.translate_with(Text::PaxosMajorityRule, &[&decree.majority.to_string(), &node_count]);

    match (decree.chosen(), decree.conflicting_choice(), lock_holder(frame)) {
        (Some(first), Some(second), _) => (
            Colour::Bad,
            [
                lang.translate_with(Text::PaxosTwoChosen, &[&value_of(first), &value_of(second)]),
                rule,
            ],
        ),
        _ if frame.view.violation.is_some() => {
            (Colour::Bad, [lang.translate(Text::PaxosViolated).to_owned(), rule])
        }
        (Some(chosen), ..) => {
            let learned_note = lang
                .translate_with(Text::PaxosKnownTo, &[&learned_count(frame, decree), &node_count]);
            (
                Colour::Good,
                [lang.translate_with(Text::PaxosChosen, &[&value_of(chosen)]), learned_note],
            )
        }
        (.., Some((holder, _))) if decree.attempts.is_empty() => {
            let value = value_label(lang, ProposedValue::Lock(holder));
            (Colour::Good, [lang.translate_with(Text::PaxosChosen, &[&value]), rule])
        }
        (.., Some(_)) => {
            (Colour::Text, [lang.translate(Text::PaxosNextUndecided).to_owned(), rule])
        }
        _ => (Colour::Text, [lang.translate(Text::PaxosUndecided).to_owned(), rule]),
    }
}

pub fn value_label(lang: Lang, value: ProposedValue) -> String {
    match value {
        ProposedValue::Lock(node) => lock_value_name(node).into(),
        ProposedValue::Commands(_) => format!("“{}”", lang.translate(Text::PaxosCommands)),
        ProposedValue::Unknown => "“…”".to_owned(),
    }
}

/// Formats a ballot with its value.
pub fn proposal_label(lang: Lang, decree: &DecreeHistory, ballot: Ballot) -> String {
    format!("{ballot} {}", value_label(lang, decree.value_of(ballot)))
}

/// Returns a short description of a ballot's outcome so far.
pub fn outcome_text(
    frame: &Frame,
    lang: Lang,
    decree: &DecreeHistory,
    attempt: &BallotAttempt,
) -> String {
    let subject = if attempt.phase == PREPARE_PHASE {
        frame.replica_name(attempt.proposer)
    } else {
        value_label(lang, attempt.value)
    };
    let [accepted, needed] =
        [attempt.agreed[ACCEPT_PHASE].len(), decree.majority].map(|count| count.to_string());
    match attempt.outbid_by {
        _ if attempt.chosen_at.is_some() => {
            lang.translate_with(Text::PaxosBallotRowChosen, &[&subject])
        }
        Some(higher) => {
            lang.translate_with(Text::PaxosBallotRowOutbid, &[&subject, &higher.to_string()])
        }
        None if attempt.is_late => lang.translate(Text::PaxosBallotRowLate).to_owned(),
        None if attempt.phase == PREPARE_PHASE => {
            lang.translate_with(Text::PaxosBallotRowAsksForPromises, &[&subject])
        }
        None => lang.translate_with(Text::PaxosBallotRowProposes, &[&subject, &accepted, &needed]),
    }
}

pub fn describe_attempt(
    frame: &Frame,
    lang: Lang,
    decree: &DecreeHistory,
    attempt: &BallotAttempt,
) -> String {
    let ballot = attempt.ballot.to_string();
    let proposer = frame.replica_name(attempt.proposer);
    lang.translate_with(
        Text::PaxosBallotRow,
        &[&ballot, &proposer, &outcome_text(frame, lang, decree, attempt)],
    )
}

/// Returns three texts for a message: its label with the value, its label without it, and a note on
/// anything else it reports.
pub fn message_labels(
    canvas: &Canvas,
    decree: &DecreeHistory,
    ballot_event: BallotEvent,
    name: &str,
) -> [String; 3] {
    let lang = canvas.lang;
    let attempt = &decree.attempts[ballot_event.attempt];
    let shows_ballot = canvas.interaction.shows(Parts::TERMS);
    let short = if shows_ballot { format!("{name} {}", attempt.ballot) } else { name.to_owned() };
    let value = value_label(lang, attempt.value);

    let (long, note) = match (name, ballot_event.reported_ballot) {
        ("Accept", _) => (format!("{short} {value}"), String::new()),
        ("Chosen", _) => return [format!("{name} {value}"), name.to_owned(), String::new()],
        _ if !shows_ballot => (short.clone(), String::new()),
        ("Values", _) => {
            return [
                name.to_owned(),
                name.to_owned(),
                lang.translate(Text::PaxosBallotRowLate).to_owned(),
            ];
        }
        ("Nack", Some(promised)) => (
            format!("× {short}"),
            lang.translate_with(Text::PaxosHasPromised, &[&promised.to_string()]),
        ),
        ("Promise", accepted) => {
            let nothing = || lang.translate(Text::PaxosNothing).to_owned();
            let accepted =
                accepted.map_or_else(nothing, |ballot| proposal_label(lang, decree, ballot));
            (short.clone(), lang.translate_with(Text::PaxosHadAccepted, &[&accepted]))
        }
        _ => (short.clone(), String::new()),
    };
    [long, short, note]
}
