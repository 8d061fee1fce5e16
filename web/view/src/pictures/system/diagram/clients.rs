//! The card of a system's clients, with their rate of requests, error rate and p99 latency.

use super::card::Card;
use super::label::{Label, list_facts};
use crate::drawing::{draw_label, small_style};
use crate::frame::SystemFrame;
use crate::numbers::{NO_VALUE, format_duration, format_flow, format_share};
use crate::text::{Lang, Text};
use switchyard_api::diagnosis::{Goal, GoalKind};
use switchyard_diagram::svg::{Anchor, Colour, Style, SvgBuilder, TextStyle};

pub(super) fn draw(svg: &mut SvgBuilder, card: &Card, system: &SystemFrame, lang: Lang) {
    let form = card.form;
    let is_cause = system.diagnosis.cause.as_ref().is_some_and(|cause| cause.tier.is_none());
    let inner = card.draw_outline(svg, is_cause);
    let name = lang.translate(Text::ParticipantClients);
    let results = results(system, lang);
    let (x, middle) = inner.middle();

    if form.is_vertical() {
        let y = middle + 4.5;
        let mut rest = card.draw_name(svg, inner, y, name);
        for (name, value) in results.into_iter().rev() {
            let label = Label::muted(name).and(value);
            rest.width -= label.draw(svg, (rest.right(), y), Anchor::End, 12.0, rest.width) + 12.0;
        }
        return;
    }

    let top = middle - card.node.min_height(form) / 2.0;
    let width = card.area.width - 6.0;
    let bold = |size| TextStyle::new(size, Colour::Text).bold().centred();
    svg.text(x, top + form.pick(26.0, 23.0), bold(form.pick(15.0, 14.0)), name);
    let rate = request_rate(system);
    draw_label(svg, (x, top + form.pick(52.0, 43.0)), bold(form.pick(20.0, 14.0)), width, &rate);

    let mut y = top + form.pick(67.5, 54.5);
    svg.line([inner.x + 4.0, y, inner.right() - 4.0, y], Style::line(Colour::Line, 1.0));
    for (name, value) in results {
        svg.text(x, y + form.pick(22.5, 19.5), small_style().centred(), name);
        value.draw(
            svg,
            (x, y + form.pick(42.5, 39.5)),
            Anchor::Middle,
            form.pick(16.0, 14.0),
            width,
        );
        y += form.pick(47.0, 43.0);
    }
}

pub(super) fn describe(system: &SystemFrame, lang: Lang) -> String {
    let [errors, latency] =
        results(system, lang).map(|(name, value)| format!("{name} {}", value.text()));
    list_facts(
        lang,
        lang.translate(Text::ParticipantClients),
        vec![request_rate(system), errors, latency],
    )
}

fn request_rate(system: &SystemFrame) -> String {
    format_flow(system.window.rate(system.window.clients.requests))
}

/// Returns the names and values of the error rate and the latency, in red where they miss a goal.
fn results(system: &SystemFrame, lang: Lang) -> [(&'static str, Label); 2] {
    let clients = &system.window.clients;
    let label = |value: Option<String>, is_bad: bool| {
        let is_symptom = is_bad && system.diagnosis.symptom.is_some();
        Label::bold(
            if is_symptom { Colour::Bad } else { Colour::Text },
            value.as_deref().unwrap_or(NO_VALUE),
        )
    };
    let p99 = clients.p99.map(|request| request.latency);
    let is_slow = Goal::all(&system.run.scenario).iter().any(|goal| {
        matches!(goal.kind, GoalKind::Latency { .. })
            && p99.is_some_and(|p99| p99.as_secs_f64() > goal.max)
    });
    [
        (
            lang.translate(Text::ErrorRate),
            label(clients.error_rate().map(format_share), clients.failed > 0),
        ),
        ("p99", label(p99.map(format_duration), is_slow)),
    ]
}
