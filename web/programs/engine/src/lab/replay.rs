//! Draws one state of a counterexample as the playground draws a cluster: the ring, its messages
//! and the logs.

mod cards;

use switchyard_api::consensus::Datum;
use switchyard_api::ids::Seq;
use switchyard_api::trace::MessageKind;
use switchyard_api::view::ProtocolView;
use switchyard_diagram::svg::{Area, Colour, ColourScheme, Element, FONT_FAMILY, SvgBuilder};
use switchyard_diagram::{Drawing, Language, Stop, Theme};
use switchyard_lab::protocol::DrawOptions;
use switchyard_laboratory::{replay::Replay, replay::ReplayEntry, replay::ReplayMessage};
use switchyard_text::translate;
use switchyard_view::pictures::cluster_state::{ClusterState, Entry, Message, Node, Priority};
use switchyard_view::pictures::recorded::{Leadership, MESSAGES_MAX, progress_by_steps};
use switchyard_view::pictures::{ClickAction, Interaction, is_reply};
use switchyard_view::text::Text;
use switchyard_view::wording::message::{MessageLabel, reply_name};
use switchyard_view::wording::vocabulary::Vocabulary;

/// The smallest width at which the halo around the receiver leaves the labels uncovered.
const HALO_FROM_WIDTH: u32 = 600;
/// The margin of a picture that is saved as a file.
const FILE_MARGIN: f64 = 16.0;

/// One state of a replay, as the page shows it.
pub struct DrawnState {
    /// The picture, whose windows are ranges of states.
    pub drawing: Drawing,
    /// The sentences about the event that led to the state.
    pub event: String,
    /// The content of each stop's card, as HTML.
    pub cards: Vec<String>,
}

/// Returns the label of the arrow for `message` in the diagram of messages.
pub fn arrow_label(message: &ReplayMessage) -> String {
    let name = message_name(message);
    if message.summary.is_empty() { name.to_owned() } else { format!("{name} {}", message.summary) }
}

/// Draws the state at the start of `options.window`, or else the last one.
pub fn draw(replay: &Replay, options: &DrawOptions) -> DrawnState {
    let last = replay.states.len() - 1;
    let index = options.window.map_or(last, |(start, _)| start.clamp(0, last as i64) as usize);
    let language = options.language;
    let state = cluster_state(replay, index, language);
    let event = describe_event(replay, index, language);

    let arrived =
        if options.width >= HALO_FROM_WIDTH { replay.states[index].arrived } else { None };
    let receiver = arrived.map(|serial| replay.messages[serial].to);
    let interaction =
        Interaction { selected: receiver.map(ClickAction::Replica), ..Interaction::default() };
    let width = f64::from(options.width.clamp(288, 4_000));
    let area = Area::new(0.0, 0.0, width, state.preferred_height(width));

    let mut parts = Vec::new();
    let mut stops = Vec::new();
    let mut cards = Vec::new();
    for (id, (part, card)) in cards::cards(replay, &state).into_iter().enumerate() {
        let row = usize::from(matches!(part, ClickAction::Message(_)));
        parts.push(part);
        stops.push(Stop { id, row, at: id as i64, sentence: cards::describe(&card, language) });
        cards.push(cards::to_html(&card));
    }

    let svg = if options.theme == Theme::Page {
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        state.draw(&mut svg, area, interaction);
        let mut root = Element { children: svg.take_elements(), ..Element::new("svg") }
            .with("width", width.to_string())
            .with("height", area.height.to_string())
            .with("viewBox", format!("0 0 {width} {}", area.height))
            .with("font-family", FONT_FAMILY);
        mark_stops(&mut root, &parts);
        let mut text = String::new();
        root.write(&mut text);
        text
    } else {
        let is_dark = options.theme == Theme::Dark;
        let mut svg =
            SvgBuilder::new(if is_dark { ColourScheme::Dark } else { ColourScheme::Light });
        svg.transformed(FILE_MARGIN, FILE_MARGIN, 1.0, |svg| state.draw(svg, area, interaction));
        let size = [width, area.height].map(|length| length + 2.0 * FILE_MARGIN);
        svg.finish(size, Colour::StageBackground, language.tag(), &event, "")
    };

    let legend = translate!(
        language,
        "A solid entry is one that its node knows to be committed. A cross is a message that never arrives.",
        "实心的条目表示所在节点已知它已提交。叉号是永远不会送达的消息。"
    );
    let window = (index as i64, index as i64);
    let drawing = Drawing { svg, stops, window, whole: (0, last as i64), legend };
    DrawnState { drawing, event, cards }
}

fn message_kind(message: &ReplayMessage) -> MessageKind {
    MessageKind::from_consensus_message(message.name)
}

/// Returns the name of a message as its protocol's literature spells it.
fn message_name(message: &ReplayMessage) -> &'static str {
    message_kind(message).protocol_name().unwrap_or_default()
}

/// Fills the picture's data from the state at `index`.
fn cluster_state(replay: &Replay, index: usize, language: Language) -> ClusterState {
    let replicas = &replay.states[index].replicas;
    let has_details = replicas[0].details.is_some();
    let protocol =
        ProtocolView { key: replay.protocol, numbering: replay.numbering, mistake: None };
    let vocabulary = Vocabulary::new(Some(protocol), has_details, language);

    let mut leadership = Leadership::default();
    for replica in replay.states[..=index].iter().flat_map(|state| &state.replicas) {
        let view = &replica.view;
        leadership.observe(view.role, view.current_term, view.commit_index);
    }

    let mut nodes = Vec::new();
    for replica in replicas {
        let view = replica.view.clone();
        let stale = leadership.is_stale(&view);
        let details = replica.details.as_ref();
        let mut node = Node::new(vocabulary, replica.name.clone(), view, details, stale);
        node.log_note =
            replica.note.as_ref().map(|note| (Colour::Text, note.get(language).to_owned()));
        nodes.push(node);
    }

    let mut state = leadership.cluster_state(vocabulary, nodes);
    state.is_raft = !has_details;
    state.elects_by_lease = replay.protocol == "primary_backup";
    let serials = (0..replay.messages.len()).rev();
    let in_flight = serials.filter_map(|serial| message(replay, serial, index, &state));
    state.messages = in_flight.take(MESSAGES_MAX).collect();
    state.messages.reverse();

    let find = |node: usize, index: u64| replicas[node].log.iter().find(|it| it.index.0 == index);
    state.read_logs(&|node, index| Some(find(node, index)?.term), &mut |node, index| {
        let (replica, entry) = (&replicas[node], find(node, index)?);
        let is_chosen = replica.details.as_ref().is_some_and(|it| it.chosen.contains(&entry.index));
        let is_committed = is_chosen || entry.index <= replica.view.commit_index;
        Some(Entry::recorded(vocabulary, index, entry.term, entry.value.clone(), is_committed))
    });
    state
}

fn entry_label(entry: &ReplayEntry, vocabulary: Vocabulary) -> String {
    Entry::recorded(vocabulary, entry.index.0, entry.term, entry.value.clone(), false).label
}

/// Returns the message with this `serial` if it is in flight in the state at `index`.
fn message(replay: &Replay, serial: usize, index: usize, state: &ClusterState) -> Option<Message> {
    let message = &replay.messages[serial];
    let progress = progress_by_steps(message.sent, message.arrived, index)?;

    let language = state.vocabulary.lang;
    let name_of = |node: usize| replay.states[0].replicas[node].name.clone();
    let mut fields = Vec::new();
    for (name, datum) in &message.fields {
        let value = match datum {
            Datum::Text(text) => text.clone(),
            Datum::Replicas(set) => language
                .join_with_and(&set.iter().map(|id| name_of(id.index())).collect::<Vec<_>>()),
        };
        fields.push((*name, value));
    }

    let ends = [message.from, message.to].map(|id| &state.nodes[id.index()]);
    let label = message_label(message, state.vocabulary);
    let is_next = message.arrived == Some(index + 1);
    Some(Message {
        progress,
        fields,
        priority: if is_next { Priority::ArrivesNext } else { Priority::Routine },
        is_reply: is_reply(message_kind(message)),
        granted: message.granted,
        // The messages of the last event had no chance to arrive.
        lost: message.arrived.is_none() && index + 1 < replay.states.len(),
        ..Message::recorded(Seq(serial as u64), ends, message_name(message), label, language)
    })
}

fn message_label(message: &ReplayMessage, vocabulary: Vocabulary) -> MessageLabel {
    let language = vocabulary.lang;
    let name = reply_name(message_kind(message), message.granted)
        .map_or(message_name(message), |text| language.translate(text));
    // A Zab proposal counts from the start of its epoch, which would contradict the drawn logs.
    let has_indexes = name != "Propose";
    let content = match &message.entries[..] {
        _ if !message.summary.is_empty() => message.summary.clone(),
        [entry] if has_indexes => format!("{}: {}", entry.index, entry_label(entry, vocabulary)),
        [entry] => entry_label(entry, vocabulary),
        [first, .., last] if has_indexes => {
            let [first, last] = [first, last].map(|entry| entry.index.to_string());
            language.translate_with(Text::MessageEntries, &[&first, &last])
        }
        _ => String::new(),
    };
    MessageLabel { name: name.to_owned(), content, brief: String::new() }
}

/// Describes the event that led to the state at `index`, and its effects.
fn describe_event(replay: &Replay, index: usize, language: Language) -> String {
    let state = &replay.states[index];
    let mut sentences = Vec::new();
    let step = state.step;
    sentences.push(if index == 0 {
        translate!(language, "The nodes start.", "各节点启动。")
    } else {
        translate!(language, "Step {step}:", "第 {step} 步：")
    });
    if let Some(message) = state.arrived.map(|serial| &replay.messages[serial]) {
        let [from, to] = [message.from, message.to].map(|id| &state.replicas[id.index()].name);
        let name = message_name(message);
        sentences.push(translate!(
            language,
            "{from}'s {name} reaches {to}.",
            "{from} 的 {name} 到达 {to}。"
        ));
    }
    sentences.extend(state.sentences.iter().map(|sentence| sentence.get(language).to_owned()));
    language.join_sentences(sentences)
}

/// Gives each element that draws one of `parts` the position of that part as its `data-stop`.
fn mark_stops(element: &mut Element, parts: &[ClickAction]) {
    let part = element.attribute("data-touch").and_then(ClickAction::parse);
    if let Some(position) = parts.iter().position(|other| Some(*other) == part) {
        element.attributes.push(("data-stop", position.to_string()));
    }
    for child in &mut element.children {
        mark_stops(child, parts);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_laboratory::LabInput;

    fn replay(steps: &str) -> Replay {
        let text = format!(
            "{{version: 1, schedule: {{control: {{raft: {{nodes: 3, pre_vote: false}}}}, steps: [{steps}]}}}}"
        );
        LabInput::open(&text).unwrap().replay().unwrap()
    }

    #[test]
    fn each_delivery_of_a_step_is_a_state_of_its_own() {
        let replay = replay("campaign n1, exchange RequestVote n1 n2");
        let events: Vec<_> =
            (0..replay.states.len()).map(|it| describe_event(&replay, it, Language::En)).collect();
        assert_eq!(
            events,
            [
                "The nodes start.",
                "Step 1: n1 campaigns. n1: campaigns, term 1.",
                "Step 2: n1's RequestVote reaches n2.",
                "Step 2: n2's RequestVoteReply reaches n1. n1: leads, term 1.",
            ]
        );

        let messages = cluster_state(&replay, 1, Language::En).messages;
        let flights: Vec<_> = messages.iter().map(|it| (&*it.end_names[1], it.lost)).collect();
        assert_eq!(flights, [("n2", false), ("n3", true)]);
    }

    #[test]
    fn a_step_names_its_message_as_the_picture_does() {
        let replay = replay("campaign n1, duplicate request_vote n1 n2");
        let event = describe_event(&replay, 2, Language::En);
        assert_eq!(event, "Step 2: The network duplicates n1's RequestVote to n2.");
    }

    #[test]
    fn a_card_has_the_decision_that_the_replay_records() {
        let replay = replay("campaign n1, exchange RequestVote n1 n2");
        let verdicts = |index| {
            let cards = cards::cards(&replay, &cluster_state(&replay, index, Language::En));
            cards.into_iter().skip(3).map(|(_, card)| card.verdict).collect::<Vec<_>>()
        };
        assert_eq!(verdicts(1), ["n2 will grant its vote.", "n3 will not receive it."]);
        assert_eq!(verdicts(2), ["n1 will take the lead."]);
    }

    #[test]
    fn a_restart_neither_undoes_a_commit_nor_restores_a_deposed_leader() {
        let replay = replay(
            "campaign n1, talk n1 n2 n3, restart n2, restart n3, campaign n2, talk n2 n3, \
             restart n2, restart n3",
        );
        let state = cluster_state(&replay, replay.states.len() - 1, Language::En);
        let known = state.nodes.iter().map(|node| node.replica.commit_index.0).max();
        assert_eq!((state.commit_index, known), (2, Some(1)));
        assert_eq!(state.nodes[0].role_label, "stale leader");
    }
}
