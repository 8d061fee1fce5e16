//! The picture of single-decree Paxos: proposers, acceptors, the messages between them, and the
//! list of ballots.
//!
//! Every node is an acceptor, and is drawn a second time as a proposer once it has started a
//! ballot. If a run has several decrees, the latest is shown.

mod decree;
mod message_flow;
mod nodes;
mod ballots;
mod captions;
#[cfg(test)]
mod tests;

use super::metric_reader::{Metric, MetricReader, control_plane_outcome};
use super::{Canvas, Knob, KnobChoice, Picture};
use crate::drawing::GAP;
use crate::numbers::format_duration;
use crate::text::{Lang, Text};
use decree::DecreeHistory;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{AnyParams, CommonParams, ControlPlaneConfig};
use switchyard_api::scenario::Input;
use switchyard_api::scenario::model::Model;
use switchyard_diagram::svg::SvgBuilder;

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: None,
    draw_main_part: main,
    main_height: super::DEFAULT_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    knob,
    outcome_metrics: outcome,
};

/// Returns the time at which the latest decree's value was chosen, if it has been.
pub(super) fn chosen_at(frame: &crate::frame::Frame) -> Option<Time> {
    DecreeHistory::from_frame(frame).chosen()?.chosen_at
}

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let decree = DecreeHistory::from_frame(canvas.frame);
    let area = canvas.area;
    if area.width >= 900.0 {
        let (flow_area, side) =
            area.split_left(area.width - (0.26 * area.width).max(290.0) - 2.0 * GAP, 2.0 * GAP);
        message_flow::draw(svg, canvas, &decree, flow_area);
        ballots::draw_with_verdict(svg, canvas, &decree, side);
        return area.height;
    }
    // The verdict states whether a value has been chosen.
    let (verdict, rest) = area.split_top(if area.height < 440.0 { 28.0 } else { 48.0 }, 6.0);
    ballots::draw_verdict(svg, canvas, &decree, verdict);
    if canvas.is_short() || !canvas.is_narrow() && area.height < 500.0 {
        message_flow::draw(svg, canvas, &decree, rest);
    } else {
        let (flow_area, below) =
            rest.split_top(rest.height - (0.4 * area.height - 92.0).max(86.0), 8.0);
        message_flow::draw(svg, canvas, &decree, flow_area);
        ballots::draw_alone(svg, canvas, &decree, below);
    }
    area.height
}

/// Draws only the nodes and their messages, and returns the height used.
fn main(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    message_flow::draw(svg, canvas, &DecreeHistory::from_frame(canvas.frame), canvas.area);
    canvas.area.height
}

/// Returns the knob: the setting that the user can vary. If the scenario deliberately breaks a
/// protocol rule, the knob toggles that rule. If the scenario's script starts two proposers and the
/// timeouts are random and too long for a duel, it sets the second proposer's start time. Otherwise
/// it sets the random backoff.
fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    let control = model.control.as_ref()?;
    if let Some(bug) = control.injected_bug() {
        return Some(deliberate_bug_knob(control.key(), bug, lang));
    }

    let ControlPlaneConfig::Replicas { params: AnyParams::Paxos(params), .. } = *control.build()
    else {
        return None;
    };
    let [min_timeout, max_timeout] = params.common.timeout;

    let mut starts =
        model.script.iter().enumerate().filter_map(|(index, step)| match &step.input {
            Input::Timeout(name) => Some((index, step.at, name)),
            _ => None,
        });
    if let Some(((_, first_start, _), (index, second_start, name))) =
        starts.next().zip(starts.next())
        && min_timeout < max_timeout
        && min_timeout >= CommonParams::default().timeout[0]
    {
        let presets = [5_000, 15_000, 25_000, 45_000]
            .map(|delay_micros| (first_start + Duration(delay_micros)).0 as f64);
        let presets: Vec<_> = presets
            .into_iter()
            .filter(|at| model.until.is_none_or(|end| *at < end.0 as f64))
            .collect();
        let choice = |at: f64| {
            let at = Time(at as u64).since(Time::ZERO);
            KnobChoice::new(format_duration(at), &format!("script.{index}.at"), at.to_string())
        };
        if presets.len() > 1 {
            return Some(Knob::numeric(
                &lang.translate_with(Text::PaxosKnobStart, &[name]),
                second_start.0 as f64,
                &presets,
                choice,
            ));
        }
    }

    let choice = |wait: f64| {
        let wait = Duration(wait as u64);
        let label = lang.translate_with(
            if wait.is_zero() { Text::PaxosKnobNoWait } else { Text::PaxosKnobWaitUpTo },
            &[&format_duration(wait)],
        );
        KnobChoice::new(
            label,
            "control.paxos.election_timeout_max",
            (min_timeout + wait).to_string(),
        )
    };
    let presets_micros = [0.0, 2_000.0, 5_000.0, 20_000.0, 100_000.0];
    Some(Knob::numeric(
        lang.translate(Text::PaxosKnobWait),
        max_timeout.0.saturating_sub(min_timeout.0) as f64,
        &presets_micros,
        choice,
    ))
}

/// Returns a knob that switches between the correct `protocol` and its variant with the deliberate
/// `bug`.
pub(super) fn deliberate_bug_knob(protocol: &str, bug: &str, lang: Lang) -> Knob {
    Knob::categorical(lang.translate(Text::PaxosKnobRule), bug, &["none", bug], |key| {
        let label = lang.translate(if key == "none" {
            Text::PaxosKnobRuleKept
        } else {
            Text::PaxosKnobRuleBroken
        });
        KnobChoice::new(label, &format!("control.{protocol}.mistake"), key)
    })
}

/// Returns the metrics that sum up a finished run, most important first.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    let chosen_at = chosen_at(metrics.frame);
    let seconds = chosen_at.unwrap_or(metrics.frame.view.now).as_secs_f64();
    let time_to_choose =
        Metric::seconds(Text::MetricTimeToChoose, seconds).at_least_if(chosen_at.is_none());
    let mut outcome = control_plane_outcome(metrics);
    // Only a safety violation matters more.
    outcome.insert(1, Some(time_to_choose));
    outcome
}
