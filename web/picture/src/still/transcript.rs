//! The transcript (text alternative) of a figure, which is a static picture of a run.

use super::{FigureKind, FigureOptions, charts, protocols, storyboard};
use crate::chart::gantt::visible_spans;
use crate::frame::Frame;
use crate::layout::card::{CardLimits, WorkerModel};
use crate::numbers::format_time;
use crate::player::Player;
use crate::subject::Picture;
use crate::text::{Lang, Text};
use crate::wording;
use crate::wording::vocabulary::Vocabulary;
use switchyard::ids::Seq;
use switchyard::trace::EventKind;
use switchyard::view::Health;

/// The maximum number of items of one kind that are listed.
const ITEMS_MAX: usize = 24;

/// Returns the figure's transcript, which begins with `caption`.
pub fn transcript(
    player: &mut Player,
    frame: &Frame,
    request: &FigureOptions,
    events: &[Seq],
    caption: String,
) -> String {
    let lang = request.lang;
    let mut sentences = vec![caption];
    // The protocol rules that the scenario breaks on purpose.
    sentences.extend(super::broken_rules(frame, lang));
    match request.kind {
        // The diagram of the whole cluster, or of each compared protocol.
        FigureKind::Stage if !frame.protocol_frames.is_empty() => {
            sentences.extend(protocols::describe(&frame.protocol_frames, lang))
        }
        FigureKind::Stage => {
            sentences.extend(describe_control_nodes(frame, lang));
            sentences.extend(describe_workers(frame, lang));
            sentences.extend(describe_messages(frame, lang));
        }
        // The picture that is specific to the scenario's topic.
        FigureKind::TopicPicture => {
            sentences.extend((Picture::of_kind(frame.picture_kind).describe)(frame, lang))
        }
        // The space-time diagram.
        FigureKind::Lanes => sentences.extend(describe_latest_events(frame, lang)),
        FigureKind::Gantt => sentences.extend(describe_bars(frame, lang)),
        FigureKind::Log => sentences.extend(describe_logs(frame, lang)),
        FigureKind::Charts => sentences.extend(charts::describe(frame, lang)),
        FigureKind::Storyboard => {
            for event in events {
                player.session().borrow_mut().seek_to_event(*event);
                let frame = player.frame();
                sentences.push(format!(
                    "{} {}",
                    format_time(frame.view.now),
                    storyboard::panel_caption(&frame, lang, *event)
                ));
            }
        }
    }
    let full_stop = lang.translate(Text::FullStop);
    let sentence = |text: &String| {
        if text.ends_with(['.', '。', '?', '？', '!', '！']) {
            text.clone()
        } else {
            format!("{text}{full_stop}")
        }
    };
    sentences.iter().map(sentence).collect::<Vec<_>>().join(if lang == Lang::Zh { "" } else { " " })
}

/// Describes each control node: its term, and its role or that it has crashed.
fn describe_control_nodes(frame: &Frame, lang: Lang) -> Vec<String> {
    let nodes = frame.view.control.iter();
    nodes
        .map(|node| {
            let vocabulary = Vocabulary::from_view(&frame.view, lang);
            let state = if node.health == Health::Crashed {
                lang.translate(Text::Crashed)
            } else {
                vocabulary.role_label(node)
            };
            let rest = vocabulary.fill(
                Text::ReplicaLabel,
                &[&vocabulary.term_label(node.replica.current_term), state],
            );
            format!("{}{rest}", node.name)
        })
        .collect()
}

fn describe_workers(frame: &Frame, lang: Lang) -> Vec<String> {
    let workers = frame.view.workers.iter().filter(|worker| worker.health != Health::Removed);
    workers
        .take(ITEMS_MAX)
        .map(|worker| {
            let model = WorkerModel::new(worker, &frame.view, CardLimits::SMALL, None);
            let counts =
                [worker.running.len(), worker.queue.length, usize::from(model.busy_percent)]
                    .map(|n| n.to_string());
            let (_css_class, health_label) = model.health_label();
            let state = lang.translate(health_label);
            lang.translate_with(
                Text::WorkerLabel,
                &[&worker.name, state, &counts[0], &counts[1], &counts[2]],
            )
        })
        .collect()
}

/// Describes the messages in flight, using the events that sent them.
fn describe_messages(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let sent = frame.view.messages.iter().filter_map(|message| session.trace().get(message.id));
    sent.take(ITEMS_MAX).map(|event| wording::sentence(frame, lang, event)).collect()
}

/// Describes the latest events, except the sending and delivery of messages, which the diagram
/// shows as lines.
fn describe_latest_events(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let is_message = |kind: &EventKind| {
        matches!(kind, EventKind::MessageSent { .. } | EventKind::MessageDelivered { .. })
    };
    let events = session
        .trace()
        .until(frame.view.next)
        .rev()
        .filter(|event| !is_message(&event.kind))
        .take(ITEMS_MAX);
    let mut sentences: Vec<String> = events
        .map(|event| format!("{} {}", format_time(event.at), wording::sentence(frame, lang, event)))
        .collect();
    sentences.reverse();
    sentences
}

fn describe_bars(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let (_, shown) = visible_spans(frame, session.spans());
    let describe = |span: &&switchyard::view::Span| {
        let end = span.end.unwrap_or(frame.view.now).min(frame.view.now);
        let task = frame.task_name(span.task);
        let node = frame.node_name(span.node);
        lang.translate_with(
            Text::GanttBar,
            &[&task, &node, &format_time(span.start), &format_time(end)],
        )
    };
    let started: Vec<_> =
        shown.iter().filter(|span| span.start < frame.view.now).copied().collect();
    started[started.len().saturating_sub(ITEMS_MAX)..].iter().map(describe).collect()
}

/// Describes the last index and the commit index of each log.
fn describe_logs(frame: &Frame, lang: Lang) -> Vec<String> {
    let describe = |node: &switchyard::view::ControlView| {
        let [last, committed] =
            [node.replica.last_index.0, node.replica.commit_index.0].map(|index| index.to_string());
        lang.translate_with(Text::LogAltText, &[&node.name, &last, &committed])
    };
    frame.view.control.iter().map(describe).collect()
}
