//! The list below the answer to a question: the events of the run that led to that answer.

use crate::learn::element::escape_xml;
use anyhow::{Context as _, Result};
use std::collections::BTreeMap;
use switchyard_api::causality::chain;
use switchyard_api::clock::Time;
use switchyard_api::ids::Seq;
use switchyard_api::predicate::EventCategory;
use switchyard_api::trace::{Event, EventKind, ResilienceEvent};
use switchyard_view::frame::Frame;
use switchyard_view::numbers::format_time;
use switchyard_view::pictures::Picture;
use switchyard_view::text::Lang;
use switchyard_view::timeline::timeline_mark_kind;
use switchyard_view::wording;
use switchyard_view::wording::decision::{brief_explanation, decision_reason};

/// Maximum number of events listed from the causal chain.
const CAUSES_MAX: usize = 5;
/// Maximum number of turning points listed in addition to the causes.
const TURNING_POINTS_MAX: usize = 5;

/// Lists the events from `asked_at` on that led to the event `answer`, at which `frame` stands.
pub fn html(frame: &Frame, asked_at: Time, answer: Seq, lang: Lang) -> Result<String> {
    let session = frame.session();
    let chain = chain(&session, answer).context("the event is kept")?;
    let events = chain.links.iter().filter_map(|link| session.trace().get(link.seq));
    let causes = events
        .filter(|event| event.at >= asked_at && !is_bookkeeping(&event.kind))
        .take(CAUSES_MAX);
    // The causal chain follows a single path and may miss the event that the question is about.
    let since = session.trace().iter().filter(|event| event.at >= asked_at && event.seq <= answer);
    let turning_points =
        since.rev().filter(|event| is_turning_point(event)).take(TURNING_POINTS_MAX);
    let events: BTreeMap<_, _> =
        causes.chain(turning_points).map(|event| (event.seq, event)).collect();
    let mut items: String = events
        .values()
        .filter(|event| !events.values().any(|other| is_restated_by(event, other)))
        .map(|event| list_item(frame, event, lang))
        .collect();
    // No single event explains a gradual change, such as a growing queue. The picture's caption
    // gets no time, because it may speak of an earlier moment.
    if items.is_empty() {
        let caption = (Picture::of_kind(frame.picture_kind).caption)(frame, lang);
        items = format!("<li>{}</li>", escape_xml(&caption.text));
    }
    Ok(format!("<ol class=\"why\">{items}</ol>"))
}

fn list_item(frame: &Frame, event: &Event, lang: Lang) -> String {
    let sentence = escape_xml(&wording::sentence(frame, lang, event));
    // `among` is the number of candidates that the decision had.
    let is_choice = decision_reason(&event.kind).is_some_and(|reason| reason.among > 1);
    let compared = if is_choice && let Some((_, values)) = brief_explanation(frame, lang, event.seq)
    {
        format!("<small>{}</small>", escape_xml(&values))
    } else {
        String::new()
    };
    format!("<li><time>{}</time> {sentence}{compared}</li>", format_time(event.at))
}

/// Returns whether `other` tells a reader the same as `event`.
fn is_restated_by(event: &Event, other: &Event) -> bool {
    match (&event.kind, &other.kind) {
        (
            EventKind::TaskFinished { task, .. },
            EventKind::TaskCompleted { task: completed, .. },
        ) => task == completed,
        (
            EventKind::ContainerExited { container, .. },
            EventKind::ContainerStopping { container: stopping, .. }
            | EventKind::ContainerUnhealthy { container: stopping, .. },
        ) => container == stopping && event.at == other.at,
        (
            EventKind::TookOffice { .. } | EventKind::LeftOffice { .. },
            EventKind::Consensus { .. },
        ) => event.at == other.at,
        _ => false,
    }
}

/// Returns whether `event` is a fault, a configuration change, a won election or an eviction.
fn is_turning_point(event: &Event) -> bool {
    timeline_mark_kind(&event.kind).is_some()
        || EventCategory::LeaderChange.matches(event)
        || matches!(event.kind, EventKind::ContainerStopping { reason, .. } if reason.is_rescheduled())
}

/// Returns whether the event is a routine step of every task or message that involves no decision.
fn is_bookkeeping(kind: &EventKind) -> bool {
    match kind {
        EventKind::TaskAssigned { why: reason, attempt, .. } => reason.among <= 1 && *attempt <= 1,
        EventKind::Resilience(event) => matches!(**event, ResilienceEvent::RequestStarted { .. }),
        EventKind::MessageSent { .. }
        | EventKind::MessageDelivered { .. }
        | EventKind::TaskArrived { .. }
        | EventKind::TaskSubmitted { .. }
        | EventKind::TaskQueued { .. } => true,
        _ => false,
    }
}
