//! The moves of a game, and the decision at which its rule makes a difference.

use super::exercise::allowed_input_label;
use super::{fill_text, sentence};
use crate::frame::Frame;
use crate::game::Difference;
use crate::text::{Lang, Text};
use switchyard_api::consensus::raft::{VoteRule, Why};
use switchyard_api::predicate::{EventCategories, EventCategory};
use switchyard_api::scenario::Input;
use switchyard_api::trace::{Event, EventKind, Site};

/// Returns the label of the move `input` in the list of moves.
pub fn move_label(lang: Lang, input: &Input) -> String {
    let (text, node) = match input {
        Input::Crash(node) => (Text::GameCrash, node),
        Input::Restart(node) => (Text::GameRestart, node),
        Input::Pause(node) => (Text::GamePause, node),
        Input::Resume(node) => (Text::GameResume, node),
        Input::Timeout(node) => (Text::GameTimeOut, node),
        Input::Isolate(node) => (Text::GameIsolate, node),
        Input::Read(node) => (Text::GameReadFrom, node),
        Input::Partition(groups) => return partition_label(lang, groups),
        other => {
            let kind = match other {
                Input::Submit(_) | Input::Write(_) => "submit",
                Input::Heal(_) => "heal",
                Input::Drop(_) => "drop",
                Input::DelayMessage { .. } => "delay",
                Input::RemoveNode(_) => "remove_node",
                Input::SetQueue(_) => "set_queue",
                Input::SetBalance(_) => "set_balance",
                _ => "set_place",
            };
            return allowed_input_label(kind).map_or("", |text| lang.translate(text)).to_owned();
        }
    };
    lang.translate_with(text, &[node])
}

/// Names the cut wire, or else the smaller side of the partition.
fn partition_label(lang: Lang, groups: &[Vec<String>]) -> String {
    match groups {
        [first, second] if first.len() == 1 && second.len() == 1 => {
            lang.translate_with(Text::GameCutWire, &[&first[0], &second[0]])
        }
        _ => {
            let side = groups.iter().min_by_key(|group| group.len());
            let names = side.map(|side| side.join(lang.translate(Text::ListComma)));
            lang.translate_with(Text::GameCutOff, &[&names.unwrap_or_default()])
        }
    }
}

/// Returns the words that introduce `difference`, and the decision itself with its reason.
pub fn describe_difference(frame: &Frame, lang: Lang, difference: &Difference) -> [String; 2] {
    let introduction =
        if difference.has_rule { Text::GameRuleActs } else { Text::GameRulePrevents };
    let event = &difference.event;
    let decision =
        describe_refused_vote(frame, lang, event).unwrap_or_else(|| sentence(frame, lang, event));
    [
        lang.translate_with(introduction, &[&(difference.move_index + 1).to_string()]),
        decision + lang.translate(Text::FullStop),
    ]
}

/// Describes the two most common refusals of a vote in plainer words than the list of events does.
fn describe_refused_vote(frame: &Frame, lang: Lang, event: &Event) -> Option<String> {
    let (EventKind::Consensus { note }, Site::Control(voter)) = (&event.kind, event.site) else {
        return None;
    };
    let Why::Voted { candidate, term, rule, voted_for, candidate_last, own_last, .. } = **note
    else {
        return None;
    };

    let [voter_name, candidate] = [voter, candidate].map(|id| frame.replica_name(id));
    Some(match rule {
        VoteRule::LogBehind if candidate_last.term == own_last.term => fill_text(
            lang,
            Text::GameShorterLog,
            &[&voter_name, &candidate, &candidate_last.index, &own_last.index],
        ),
        VoteRule::AlreadyVoted => {
            let is_candidate = voted_for == Some(voter);
            let text =
                if is_candidate { Text::GameVotedForItself } else { Text::GameVotedForOther };
            fill_text(
                lang,
                text,
                &[&voter_name, &candidate, &term, &frame.replica_name(voted_for?)],
            )
        }
        _ => return None,
    })
}

/// Tells of the last time that a node has erased entries from its log, if one has.
pub fn erased_entries(frame: &Frame, lang: Lang) -> Option<String> {
    let trace = frame.trace();
    let erases =
        |event: &&Event| EventCategories::from_event(event).contains(EventCategory::Overwrite);
    let event = trace.until(frame.view.next).rev().find(erases)?;
    Some(super::past::dated_event(frame, lang, event))
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::scenario::from_text;

    #[test]
    fn a_move_has_the_label_of_its_kind() {
        for (kind, json) in [
            ("delay", r#"{"stall": {"node": "message/7", "for": "1s"}}"#),
            ("set_queue", r#"{"set_queue": "sjf"}"#),
            ("heal", r#"{"heal": "all"}"#),
        ] {
            let input: Input = from_text(json).unwrap();
            let label = Lang::En.translate(allowed_input_label(kind).unwrap());
            assert_eq!(move_label(Lang::En, &input), label);
        }
    }
}
