//! The captions and the descriptions of detectors and of redundant services.

use super::lanes::StateStyle;
use super::model::{DetectorModel, Method, is_down};
use super::units::{self, DAY};
use crate::frame::Frame;
use crate::numbers::{format_decimal, format_duration, format_seconds, format_trimmed};
use crate::subject::past;
use crate::subject::requests::words::truncate_name;
use crate::text::{Lang, Text, unfinished_sentence};
use crate::wording::caption::StageCaption;
use crate::wording::sentence;
use switchyard::clock::{Duration, Time};
use switchyard::detect::Opinion;
use switchyard::detect::swim::Status;
use switchyard::trace::{Event, EventKind, Incident};
use switchyard::view::{AvailabilityFigures, DetectorFigures};
use switchyard::world::UnitState;

pub fn caption(frame: &Frame, lang: Lang) -> StageCaption {
    let metrics = &frame.view.metrics;
    let story = match (metrics.availability(), DetectorModel::of(frame).zip(metrics.detector())) {
        (Some(figures), _) => of_service(frame, lang, figures),
        (None, Some((watch, figures))) if frame.view.over => result(frame, lang, &watch, figures),
        (None, Some((watch, figures))) => of_detector(frame, lang, &watch, figures),
        (None, None) => {
            StageCaption { text: lang.translate(Text::DetectorNoWorkers).to_owned(), detail: String::new() }
        }
    };
    let unfinished = frame.view.over.then(|| past::world(frame).progress().unfinished).flatten();
    match unfinished.filter(|it| it.stuck > 0) {
        Some(stuck) => StageCaption { detail: unfinished_sentence(lang, &stuck), ..story },
        None => story,
    }
}

/// A length of time that changes no faster than it can be read.
fn format_rounded(span: Duration) -> String {
    format_duration(if span.0 < 100_000 { span } else { Duration(span.0 - span.0 % 100_000) })
}

fn result(frame: &Frame, lang: Lang, watch: &DetectorModel, figures: &DetectorFigures) -> StageCaption {
    let [detected, wrong] = [figures.detected, figures.false_alarms].map(|count| count.to_string());
    let text =
        [Text::DetectorResultNone, Text::DetectorResultOne, Text::DetectorResult][figures.detected.min(2) as usize];
    let said = lang.fill(text, &[&format_seconds(figures.time_to_detect), &wrong, &detected]);
    let missed = frame.view.workers.iter().filter(|it| is_down(it) && !it.suspected && watch.fault().is_some()).count();
    let detail = match missed {
        0 => lang.fill(Text::DetectorCost, &[&format_trimmed(figures.messages, 1)]),
        count => lang.fill(Text::DetectorMissed, &[&count.to_string()]),
    };
    StageCaption { text: said, detail }
}

/// What the monitor and the other workers that are up think of the worker in question.
fn opinions(frame: &Frame, watch: &DetectorModel) -> Vec<Opinion> {
    let world = past::world(frame);
    let others = frame.view.workers.iter().filter(|it| it.id != watch.focus.id && !is_down(it)).map(|it| Some(it.id));
    [None].into_iter().chain(others).filter_map(|member| world.opinion(member, watch.focus.id)).collect()
}

/// How the members are divided, or how long the monitor will wait.
fn beliefs(frame: &Frame, lang: Lang, watch: &DetectorModel) -> String {
    let name = truncate_name(&watch.focus.name);
    let opinions = opinions(frame, watch);
    let count = |status| opinions.iter().filter(|it| it.status() == status).count().to_string();
    let all = opinions.len().to_string();
    let dead = count(Status::Confirm);
    let world = past::world(frame);
    let now = frame.view.now;
    match watch.method {
        Method::Swim => lang.fill(Text::DetectorSaySwim, &[&all, &count(Status::Suspect), &name, &dead]),
        Method::Gossip => {
            let highest = opinions.iter().filter_map(Opinion::counter).max().unwrap_or(0);
            lang.fill(Text::DetectorSayGossip, &[&name, &highest.to_string(), &dead, &all])
        }
        Method::Heartbeats => {
            let heard = world.silences(watch.focus.id).last().map(|silence| silence[0].0);
            let Some((heard, deadline)) = heard.zip(world.heartbeat_deadline(watch.focus.id)) else {
                return lang.translate(Text::DetectorNoMonitor).to_owned();
            };
            lang.fill(
                Text::DetectorSaySilent,
                &[&name, &format_rounded(now.since(heard)), &format_duration(deadline.since(heard))],
            )
        }
    }
}

fn of_detector(frame: &Frame, lang: Lang, watch: &DetectorModel, figures: &DetectorFigures) -> StageCaption {
    let now = frame.view.now;
    let name = truncate_name(&watch.focus.name);
    let beliefs = beliefs(frame, lang, watch);
    let so_far = lang.fill(Text::DetectorSaySoFar, &[&figures.false_alarms.to_string()]);
    let fault = watch.fault().filter(|fault| fault.to.is_none());
    let lately = watch.periods_before(now, 2);
    let is_news = |at: Time| at >= lately && fault.is_none_or(|fault| at > fault.from);
    if let Some(wrong) = watch.verdicts.last().filter(|it| it.failed_at.is_none() && is_news(it.from)) {
        let values = [truncate_name(&frame.node_name(wrong.node)), format_duration(wrong.silence)];
        return StageCaption { text: lang.fill(Text::DetectorSayFalse, &[&values[0], &values[1]]), detail: so_far };
    }
    let verdict = watch.verdict().filter(|it| it.to.is_none()).and_then(|it| Some(it.from.since(it.failed_at?)));
    match (fault, verdict) {
        (Some(_), Some(after)) => {
            StageCaption { text: lang.fill(Text::DetectorSayDead, &[&name, &format_duration(after)]), detail: beliefs }
        }
        (Some(fault), None) if !watch.focus.suspected => {
            let said = lang.fill(
                Text::DetectorSayUndetected,
                &[&name, lang.translate(fault.kind), &format_rounded(now.since(fault.from))],
            );
            StageCaption { text: said, detail: beliefs }
        }
        _ => StageCaption { text: beliefs, detail: so_far },
    }
}

fn of_service(frame: &Frame, lang: Lang, figures: &AvailabilityFigures) -> StageCaption {
    let [measured, formula] = [figures.measured, figures.formula].map(|share| format_decimal(share * 100.0, 3));
    if frame.view.over {
        let said = lang.fill(Text::DetectorServiceResult, &[&measured, &figures.outages.to_string()]);
        return StageCaption {
            text: said,
            detail: lang.fill(
                Text::DetectorServiceCosts,
                &[&formula, &format_seconds(figures.mttr), &format_seconds(figures.rpo)],
            ),
        };
    }
    let units = units::all(frame);
    let [serving, needed] = units::serving_counts(frame, &units);
    let matching = |state| units.iter().filter(move |unit| unit.state == state);
    let [common, spares] = [UnitState::CommonCause, UnitState::Spare].map(|state| matching(state).count());
    let said = match (figures.up, matching(UnitState::TakingOver).next()) {
        (false, Some(unit)) => lang.fill(Text::DetectorSayTakeover, &[&truncate_name(&unit.worker.name)]),
        (true, _) if common > 0 => lang.fill(Text::DetectorSaySurvives, &[&common.to_string(), &serving, &needed]),
        (false, _) if common > 0 => lang.fill(Text::DetectorSayCommon, &[&common.to_string()]),
        (false, _) => lang.fill(Text::DetectorSayOutage, &[&serving, &needed]),
        (true, _) if spares == 0 => lang.fill(Text::DetectorSayUp, &[&serving, &needed]),
        (true, _) => lang.fill(Text::DetectorSayUpSpares, &[&serving, &needed, &spares.to_string()]),
    };
    let is_news = |event: &&Event| match &event.kind {
        EventKind::Resilience(it) => matches!(**it, Incident::TookOver { .. } | Incident::OutageEnded { .. }),
        kind => matches!(kind, EventKind::NodeCrashed { .. } | EventKind::NodeRestarted { .. }),
    };
    let last = past::events_since(frame, &frame.trace(), Time::ZERO).rfind(is_news).cloned();
    let more = last.map(|event| {
        let ago = frame.view.now.since(event.at);
        let ago = if ago.0 < 3 * DAY {
            format_duration(ago)
        } else {
            lang.fill(Text::DetectorDays, &[&(ago.0 / DAY).to_string()])
        };
        lang.fill(Text::DetectorSayAgo, &[&ago, &sentence(frame, lang, &event)])
    });
    StageCaption { text: said, detail: more.unwrap_or_default() }
}

pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
    let about = |name: &str, state: Text| lang.fill(Text::RequestsTellState, &[name, lang.translate(state)]);
    let mut sentences = vec![caption(frame, lang).text];
    if frame.view.metrics.availability().is_some() {
        sentences.extend(
            units::all(frame).iter().take(24).map(|unit| about(&unit.worker.name, units::state_label(unit.state))),
        );
    } else if let Some(watch) = DetectorModel::of(frame) {
        let how =
            [Text::DetectorTellHeartbeats, Text::DetectorTellSwim, Text::DetectorTellGossip][watch.method as usize];
        sentences.extend([lang.fill(how, &[&format_duration(watch.period)]), beliefs(frame, lang, &watch)]);
        sentences.extend(
            watch.drawn_workers.iter().map(|it| about(&it.name, StateStyle::of_verdict(is_down(it), it.suspected).0)),
        );
    }
    sentences
}
