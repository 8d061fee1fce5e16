//! A figure's transcript: its text alternative.

use super::{Kind, Request, charts, protocols, storyboard};
use crate::chart::gantt::visible_spans;
use crate::frame::Frame;
use crate::layout::card::{CardSpace, WorkerModel};
use crate::numbers::format_time;
use crate::player::Player;
use crate::subject::Picture;
use crate::text::{Lang, Text};
use crate::wording;
use crate::wording::vocabulary::Vocabulary;
use switchyard::ids::Seq;
use switchyard::trace::EventKind;
use switchyard::view::Health;

/// The most items of one kind that are listed.
const ITEMS_MAX: usize = 24;

/// The transcript, which begins with the caption's sentence.
pub fn transcript(player: &mut Player, frame: &Frame, request: &Request, events: &[Seq], caption: String) -> String {
    let lang = request.lang;
    let mut said = vec![caption];
    said.extend(super::broken_rules(frame, lang));
    match request.kind {
        Kind::Stage if !frame.protocol_frames.is_empty() => {
            said.extend(protocols::describe(&frame.protocol_frames, lang))
        }
        Kind::Stage => {
            said.extend(control(frame, lang));
            said.extend(workers(frame, lang));
            said.extend(messages(frame, lang));
        }
        Kind::Subject => {
            said.extend(Picture::of_kind(frame.picture_kind).into_iter().flat_map(|it| (it.describe)(frame, lang)))
        }
        Kind::Lanes => said.extend(latest(frame, lang)),
        Kind::Gantt => said.extend(bars(frame, lang)),
        Kind::Log => said.extend(logs(frame, lang)),
        Kind::Charts => said.extend(charts::describe(frame, lang)),
        Kind::Storyboard => {
            for event in events {
                player.session().borrow_mut().visit(*event);
                let frame = player.frame();
                said.push(format!(
                    "{} {}",
                    format_time(frame.view.now),
                    storyboard::panel_caption(&frame, lang, *event)
                ));
            }
        }
    }
    let stop = lang.translate(Text::FullStop);
    let sentence = |words: &String| {
        if words.ends_with(['.', '。', '?', '？', '!', '！']) { words.clone() } else { format!("{words}{stop}") }
    };
    said.iter().map(sentence).collect::<Vec<_>>().join(if lang == Lang::Zh { "" } else { " " })
}

/// Each control node: its role, its term, and its faults.
fn control(frame: &Frame, lang: Lang) -> Vec<String> {
    let nodes = frame.view.control.iter();
    nodes
        .map(|node| {
            let words = Vocabulary::of(&frame.view, lang);
            let state =
                if node.health == Health::Crashed { lang.translate(Text::Crashed) } else { words.role_label(node) };
            let rest = words.fill(Text::ReplicaLabel, &[&words.term_label(node.replica.current_term), state]);
            format!("{}{rest}", node.name)
        })
        .collect()
}

fn workers(frame: &Frame, lang: Lang) -> Vec<String> {
    let workers = frame.view.workers.iter().filter(|worker| worker.health != Health::Removed);
    workers
        .take(ITEMS_MAX)
        .map(|worker| {
            let face = WorkerModel::of(worker, &frame.view, CardSpace::SMALL, None);
            let counts =
                [worker.running.len(), worker.queue.length, usize::from(face.busy_percent)].map(|n| n.to_string());
            let state = lang.translate(face.health_label().1);
            lang.fill(Text::WorkerLabel, &[&worker.name, state, &counts[0], &counts[1], &counts[2]])
        })
        .collect()
}

/// The messages on their way, by the events that sent them.
fn messages(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let sent = frame.view.messages.iter().filter_map(|message| session.trace().get(message.id));
    sent.take(ITEMS_MAX).map(|event| wording::sentence(frame, lang, event)).collect()
}

/// The latest events, without messages, which have lines of their own.
fn latest(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let quiet = |kind: &EventKind| matches!(kind, EventKind::MessageSent { .. } | EventKind::MessageDelivered { .. });
    let events = session.trace().until(frame.view.next).rev().filter(|event| !quiet(&event.kind)).take(ITEMS_MAX);
    let mut said: Vec<String> =
        events.map(|event| format!("{} {}", format_time(event.at), wording::sentence(frame, lang, event))).collect();
    said.reverse();
    said
}

fn bars(frame: &Frame, lang: Lang) -> Vec<String> {
    let session = frame.session();
    let (_, shown) = visible_spans(frame, session.spans());
    let told = |span: &&switchyard::view::Span| {
        let end = span.end.unwrap_or(frame.view.now).min(frame.view.now);
        let task = frame.task_name(span.task);
        let node = frame.node_name(span.node);
        lang.fill(Text::GanttBar, &[&task, &node, &format_time(span.start), &format_time(end)])
    };
    let begun: Vec<_> = shown.iter().filter(|span| span.start < frame.view.now).copied().collect();
    begun[begun.len().saturating_sub(ITEMS_MAX)..].iter().map(told).collect()
}

/// The last index and the commit index of each log.
fn logs(frame: &Frame, lang: Lang) -> Vec<String> {
    let told = |node: &switchyard::view::ControlView| {
        let [last, committed] = [node.replica.last_index.0, node.replica.commit_index.0].map(|index| index.to_string());
        lang.fill(Text::LogAltText, &[&node.name, &last, &committed])
    };
    frame.view.control.iter().map(told).collect()
}
