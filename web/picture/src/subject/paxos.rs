//! Single-decree Paxos: proposers, acceptors, the messages between them, and the ladder of ballots.
//!
//! Every node is an acceptor, and is drawn a second time as a proposer once it has started a ballot. Of a run with many
//! decrees the latest is shown.

mod decree;
mod stage;
mod nodes;
mod ladder;
mod words;
#[cfg(test)]
mod tests;

use super::{Canvas, Choice, Knob, Picture};
use crate::numbers::format_duration;
use crate::parts::GAP;
use crate::text::{Lang, Text};
use decree::Decree;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::{AnyParams, Common, Plan};
use switchyard::scenario::{Input, Scenario};
use switchyard_diagram::svg::SvgBuilder;

pub const PICTURE: Picture =
    Picture { draw, main, main_height: super::MAIN_TALL, caption: words::caption, describe: words::describe, knob };

/// When a value was chosen.
pub fn chosen_at(frame: &crate::frame::Frame) -> Option<Time> {
    Decree::of(frame).chosen()?.chosen_at
}

fn draw(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let decree = Decree::of(canvas.frame);
    let area = canvas.area;
    if area.width >= 900.0 {
        let (stage, side) = area.split_left(area.width - (0.26 * area.width).max(290.0) - 2.0 * GAP, 2.0 * GAP);
        stage::draw(pen, canvas, &decree, stage);
        ladder::draw_with_verdict(pen, canvas, &decree, side);
        return area.height;
    }
    let (verdict, rest) = area.split_top(if area.height < 440.0 { 28.0 } else { 48.0 }, 6.0);
    ladder::verdict(pen, canvas, &decree, verdict);
    if canvas.is_low() || !canvas.is_narrow() && area.height < 500.0 {
        stage::draw(pen, canvas, &decree, rest);
    } else {
        let (stage, below) = rest.split_top(rest.height - (0.4 * area.height - 92.0).max(86.0), 8.0);
        stage::draw(pen, canvas, &decree, stage);
        ladder::draw_alone(pen, canvas, &decree, below);
    }
    area.height
}

/// The nodes and their messages.
fn main(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    stage::draw(pen, canvas, &Decree::of(canvas.frame), canvas.area);
    canvas.area.height
}

/// The rule that is broken; or, where proposers are too patient for a duel, when the second one starts; or the random wait.
fn knob(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let control = scenario.control.as_ref()?;
    if let Some(mistake) = control.mistake() {
        return Some(rule_knob(control.key(), mistake, lang));
    }
    let Plan::Replicas { params: AnyParams::Paxos(params), .. } = *control.build() else { return None };
    let [least, most] = params.common.timeout;
    let mut starts = scenario.script.iter().enumerate().filter_map(|(place, step)| match &step.input {
        Input::Timeout(name) => Some((place, step.at, name)),
        _ => None,
    });
    if let Some(((_, first, _), (place, own, name))) = starts.next().zip(starts.next())
        && least < most
        && least >= Common::default().timeout[0]
    {
        let usual = [5_000, 15_000, 25_000, 45_000].map(|after| (first + Duration(after)).0 as f64);
        let usual: Vec<_> =
            usual.into_iter().filter(|at| scenario.until.is_none_or(|end| *at < end.0 as f64)).collect();
        let choice = |at: f64| {
            let at = Time(at as u64).since(Time::ZERO);
            Choice::new(format_duration(at), &format!("script.{place}.at"), at.to_string())
        };
        if usual.len() > 1 {
            return Some(Knob::numeric(&lang.fill(Text::PaxosKnobStart, &[name]), own.0 as f64, &usual, choice));
        }
    }
    let choice = |wait: f64| {
        let wait = Duration(wait as u64);
        let label = lang
            .fill(if wait.is_zero() { Text::PaxosKnobNone } else { Text::PaxosKnobUpTo }, &[&format_duration(wait)]);
        Choice::new(label, "control.paxos.election_timeout_max", (least + wait).to_string())
    };
    let usual = [0.0, 2_000.0, 5_000.0, 20_000.0, 100_000.0];
    Some(Knob::numeric(lang.translate(Text::PaxosKnobWait), most.0.saturating_sub(least.0) as f64, &usual, choice))
}

/// A knob that keeps a rule of a protocol, or breaks it by `mistake`.
pub(super) fn rule_knob(protocol: &str, mistake: &str, lang: Lang) -> Knob {
    Knob::categorical(lang.translate(Text::PaxosKnobRule), mistake, &["none", mistake], |key| {
        let label = lang.translate(if key == "none" { Text::PaxosKnobKept } else { Text::PaxosKnobBroken });
        Choice::new(label, &format!("control.{protocol}.mistake"), key)
    })
}
