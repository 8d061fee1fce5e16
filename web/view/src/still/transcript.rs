//! The transcript (text alternative) of a figure, which is a static picture of a run.

use super::{FigureKind, charts, protocols};
use crate::chart::gantt::visible_spans;
use crate::frame::Frame;
use crate::layout::card::{describe_worker, workers_in_service};
use crate::numbers::format_time;
use crate::text::{Lang, Text};
use crate::wording;
use switchyard_api::trace::EventKind;

/// The maximum number of items of one kind that are listed.
const ITEMS_MAX: usize = 24;

/// Describes the figure of this `kind` that shows `frame`.
pub fn describe(frame: &Frame, kind: FigureKind, lang: Lang) -> Vec<String> {
    match kind {
        FigureKind::Stage | FigureKind::TopicPicture => match kind.picture(frame) {
            Some(picture) => {
                let mut sentences = (picture.describe)(frame, lang);
                if kind == FigureKind::Stage {
                    sentences.extend(describe_workers_and_messages(frame, lang));
                }
                sentences
            }
            None => protocols::describe(&frame.protocol_frames, lang),
        },
        // The space-time diagram.
        FigureKind::Lanes => describe_latest_events(frame, lang),
        FigureKind::Gantt => describe_bars(frame, lang),
        FigureKind::Log => describe_logs(frame, lang),
        FigureKind::Charts => charts::describe(frame, lang),
        // Each panel of a storyboard describes itself.
        FigureKind::Storyboard => Vec::new(),
    }
}

/// Joins `sentences` into a transcript, and ends each with a full stop unless it has one.
pub fn join(sentences: &[String], lang: Lang) -> String {
    let full_stop = lang.translate(Text::FullStop);
    let sentence = |text: &String| {
        if text.ends_with(['.', '。', '?', '？', '!', '！']) {
            text.clone()
        } else {
            format!("{text}{full_stop}")
        }
    };
    lang.join_sentences(sentences.iter().map(sentence))
}

/// Describes the workers and the messages in flight, which have their own labels only on the page.
fn describe_workers_and_messages(frame: &Frame, lang: Lang) -> Vec<String> {
    let view = &frame.view;
    let trace = frame.trace();
    let sent = view.messages.iter().filter_map(|message| trace.get(message.id));
    workers_in_service(view)
        .take(ITEMS_MAX)
        .map(|worker| describe_worker(worker, view, lang))
        .chain(sent.take(ITEMS_MAX).map(|event| wording::sentence(frame, lang, event)))
        .collect()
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
    let describe = |span: &&switchyard_api::view::Span| {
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
    let describe = |node: &switchyard_api::view::ControlView| {
        let [last, committed] =
            [node.replica.last_index.0, node.replica.commit_index.0].map(|index| index.to_string());
        lang.translate_with(Text::LogAltText, &[&node.name, &last, &committed])
    };
    frame.view.control.iter().map(describe).collect()
}
