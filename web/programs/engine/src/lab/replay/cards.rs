//! The cards of the nodes and messages of a counterexample. They are written here as HTML, so that
//! the laboratory's page needs none of their words.

use super::message_kind;
use switchyard_diagram::{Language, escape_xml};
use switchyard_laboratory::replay::Replay;
use switchyard_text::translate;
use switchyard_view::pictures::ClickAction;
use switchyard_view::pictures::cluster_state::{ClusterState, Message, Node};
use switchyard_view::text::Text;
use switchyard_view::wording::card::{CardText, RecordedDelivery, add_recorded_decision};

/// Returns the card of each node and each message of `state`, which is a state of `replay`.
pub fn cards(replay: &Replay, state: &ClusterState) -> Vec<(ClickAction, CardText)> {
    let mut cards = Vec::new();
    for node in &state.nodes {
        cards.push((ClickAction::Replica(node.id), node_card(state, node)));
    }
    for message in &state.messages {
        let card = message_card(replay, message, state.vocabulary.lang);
        cards.push((ClickAction::Message(message.id), card));
    }
    cards
}

/// Returns the content of `card` with the elements that the playground's cards have.
pub fn to_html(card: &CardText) -> String {
    let [title, subtitle, verdict, detail] =
        [&card.title, &card.subtitle, &card.verdict, &card.detail].map(|text| escape_xml(text));
    let mut fields = String::new();
    for (name, value) in &card.fields {
        fields += &format!("<div><dt>{name}</dt><dd>{}</dd></div>", escape_xml(value));
    }
    if !fields.is_empty() {
        fields = format!("<dl>{fields}</dl>");
    }
    let accepted = card.is_accepted.map_or_else(String::new, |it| it.to_string());
    format!(
        "<p id=\"card-title\"><strong>{title}</strong> {subtitle}</p>\
         <div id=\"card-text\">{fields}\
         <p><strong data-accepted=\"{accepted}\">{verdict}</strong> {detail}</p></div>"
    )
}

/// Returns the content of `card` as plain text, for a screen reader.
pub fn describe(card: &CardText, language: Language) -> String {
    let mut heading = language.translate_with(Text::LabelAndValue, &[&card.title, &card.subtitle]);
    for (name, value) in &card.fields {
        heading += &format!(" · {name} {value}");
    }
    heading += language.pick(".", "。");
    language.join_sentences([heading, card.verdict.clone(), card.detail.clone()])
}

fn node_card(state: &ClusterState, node: &Node) -> CardText {
    let (vocabulary, replica) = (state.vocabulary, &node.replica);
    let language = vocabulary.lang;

    let mut sentences = Vec::new();
    if let Some(candidate) = replica.voted_for.filter(|id| *id != node.id) {
        let name = &state.nodes[candidate.index()].name;
        sentences.push(language.translate_with(Text::NodeCardVoted, &[name]));
    }
    let [commit, last] = [replica.commit_index, replica.last_index].map(|index| index.to_string());
    sentences.push(language.translate_with(Text::NodeCardLog, &[&commit, &last]));
    sentences.extend(node.log_note.iter().map(|(_, note)| note.clone()));

    let term = vocabulary.term_label(replica.current_term);
    CardText {
        title: node.name.clone(),
        subtitle: vocabulary.fill(Text::RoleInTerm, &[node.role_label, &term]),
        detail: language.join_sentences(sentences),
        ..CardText::default()
    }
}

fn message_card(replay: &Replay, drawn: &Message, language: Language) -> CardText {
    let message = &replay.messages[drawn.id.0 as usize];
    let [from, to] = &drawn.end_names;
    let mut card = CardText {
        title: drawn.kind.to_owned(),
        subtitle: language.translate_with(Text::MessageRoute, &[from, to]),
        fields: drawn.fields.clone(),
        ..CardText::default()
    };
    if !message.entries.is_empty() && !drawn.label.content.is_empty() {
        card.fields.push(("entries", drawn.label.content.clone()));
    }

    let Some(arrived) = message.arrived else {
        if drawn.lost {
            card.verdict = language.translate_with(Text::WillNotArrive, &[to]);
            card.is_accepted = Some(false);
        }
        card.detail = translate!(
            language,
            "No step of this run delivers it.",
            "这次运行中没有哪一步会送达它。"
        );
        return card;
    };
    let step = replay.states[arrived].step;
    card.detail = translate!(language, "It arrives in step {step}.", "它在第 {step} 步送达。");

    // In a long replay, one state may hold the effects of several deliveries.
    if replay.messages.iter().filter(|other| other.arrived == Some(arrived)).count() == 1 {
        let [before, after] = [arrived - 1, arrived]
            .map(|index| &replay.states[index].replicas[message.to.index()].view);
        let mut sent = replay.messages.iter().filter(|other| other.sent == arrived);
        let reply = sent.find(|other| (other.from, other.to) == (message.to, message.from));
        let reply = reply.map(|reply| (message_kind(reply), reply.granted));
        let kind = message_kind(message);
        let delivery = RecordedDelivery { kind, from: message.from, before, after, reply };
        add_recorded_decision(&mut card, language, &drawn.end_names, &delivery);
    }
    card
}
