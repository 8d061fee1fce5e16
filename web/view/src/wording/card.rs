//! The texts of the cards that open on a control node or a message in the cluster picture.

use super::fill_text;
use super::message::{carried_entries, describe_route, message_label};
use super::verdict::Verdict;
use super::vocabulary::{Vocabulary, format_datum};
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::text::{Lang, Text};
use switchyard_api::consensus::Role;
use switchyard_api::view::{ControlView, Health, MessageView};

pub use super::verdict::RecordedDelivery;

/// The text of a card.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CardText {
    /// The name of the node or message.
    pub title: String,
    /// The node's role and term, or the message's sender and receiver.
    pub subtitle: String,
    /// The names and values of the message's fields.
    pub fields: Vec<(&'static str, String)>,
    /// The sentence that predicts the receiver's decision. Empty for a node.
    pub verdict: String,
    /// Whether the message will succeed, or `None` if the verdict is neutral.
    pub is_accepted: Option<bool>,
    /// The reason for the verdict, or the state of the node.
    pub detail: String,
}

/// Returns the card of the control node `node`.
pub fn node_card(frame: &Frame, lang: Lang, node: &ControlView) -> CardText {
    let replica = &node.replica;
    let vote = (replica.voted_for.filter(|id| *id != node.id))
        .map(|id| lang.translate_with(Text::NodeCardVoted, &[&frame.replica_name(id)]));
    let state = match (node.health, node.election) {
        (Health::Crashed, _) => fill_text(lang, Text::NodeCardOnDisk, &[&replica.last_index]),
        (Health::Up | Health::Slow, Some(timer)) if replica.role != Role::Leader => {
            let left = format_duration(timer.due.since(frame.view.now));
            lang.translate_with(Text::NodeCardTimeout, &[&left])
        }
        _ => fill_text(lang, Text::NodeCardLog, &[&replica.commit_index, &replica.last_index]),
    };
    CardText {
        title: node.name.clone(),
        subtitle: describe_role(frame, lang, node),
        detail: lang.join_sentences([vote.unwrap_or_default(), state]),
        ..CardText::default()
    }
}

/// Returns the card of `message`. The prediction clones the world, so this is too slow to call for
/// every message.
pub fn message_card(frame: &Frame, lang: Lang, message: &MessageView) -> CardText {
    let world = frame.world();
    let fields = world.message_fields(message.id);
    let fields = fields.iter().map(|(name, value)| (*name, format_datum(frame, lang, value)));
    let entries = carried_entries(frame, lang, message)
        .map(|(summary, indexes)| ("entries", if indexes.is_empty() { summary } else { indexes }));
    let name = message.what.protocol_name();
    let card = CardText {
        title: name.map_or_else(|| message_label(frame, lang, message).name, str::to_owned),
        subtitle: describe_route(frame, lang, message),
        fields: fields.chain(entries).collect(),
        ..CardText::default()
    };

    let prediction = world.predict_delivery(message.id);
    let verdict = match &prediction {
        Some(prediction) => Some(Verdict::from_prediction(frame, lang, message, prediction)),
        None => Verdict::for_detector(frame, message),
    };
    let Some(verdict) = verdict else { return card };
    let events = prediction.as_ref().map_or(&[][..], |prediction| &prediction.events);
    let [decision, detail] = verdict.sentences(frame, lang, message, events);
    CardText { verdict: decision, is_accepted: verdict.is_accepted, detail, ..card }
}

/// Adds the receiver's decision in a recorded `delivery` to the `card` of its message.
pub fn add_recorded_decision(
    card: &mut CardText,
    lang: Lang,
    [from, to]: &[String; 2],
    delivery: &RecordedDelivery,
) {
    if let Some(verdict) = Verdict::from_record(lang, delivery) {
        card.verdict = verdict.decision(lang, to, from);
        card.is_accepted = verdict.is_accepted;
    }
}

/// Names the role of `node`, or its fault, and its term.
pub fn describe_role(frame: &Frame, lang: Lang, node: &ControlView) -> String {
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let role = match node.health {
        Health::Crashed => lang.translate(Text::Crashed),
        Health::Paused => lang.translate(Text::Paused),
        _ => vocabulary.role_label(node),
    };
    vocabulary.fill(Text::RoleInTerm, &[role, &vocabulary.term_label(node.replica.current_term)])
}
