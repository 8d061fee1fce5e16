//! Draws the request pipeline of one service tier from left to right. Policy cards are above the
//! flows, and refusals and retries are below them. Client-side guards (such as circuit breakers)
//! and admission control appear as "gates", vertical bars across the flows.

use super::model::{
    ADMISSION_GAUGE, FailureRates, GUARD_GAUGE, Model, RETRY_GAUGE, Tier, format_per_second,
};
use super::{cards, pipeline_boxes};
use crate::drawing::{draw_headline_metric, draw_label, small_style, text_width};
use crate::numbers::format_duration;
use crate::pictures::Canvas;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use crate::wording::incident::{circuit_text, failure_label_and_explanation};
use std::fmt::Write as _;
use switchyard_api::failure::Failure;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, svg_number};

/// The width that each card needs for several cards to be drawn side by side.
const CARD_WIDTH_MIN: f64 = 170.0;
/// The minimum height of a card.
const CARD_HEIGHT_MIN: f64 = 44.0;

/// The data and layout of the pipeline.
struct Pipeline<'a> {
    canvas: &'a Canvas<'a>,
    model: &'a Model,
    tier: &'a Tier,
    /// The area above the flows.
    header: Area,
    /// The area below the flows.
    footer: Area,
    /// The leftmost area of the middle row. The remaining fields follow it from left to right.
    clients: Area,
    flows: Area,
    queue: Area,
    servers: Area,
    output: Area,
}

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let tier = &model.tier;
    let pipe = Pipeline::new(canvas, model, area);
    let gates = if pipe.has_cards() { pipe.draw_cards(svg) } else { pipe.draw_summary_line(svg) };
    if pipe.footer.height >= 40.0 {
        pipe.draw_retries(svg);
        pipe.draw_refusals(svg, gates);
    } else {
        pipe.draw_footnote(svg);
    }
    pipe.draw_flows(svg, gates);
    pipe.draw_output(svg);
    pipe.draw_goodput(svg);
    if !canvas.is_narrow() {
        pipeline_boxes::draw_clients(svg, canvas, tier, pipe.clients);
    }
    pipeline_boxes::draw_queue(svg, tier, pipe.queue);
    let right = if canvas.is_narrow() { area.right() } else { pipe.servers.right() };
    let label_area =
        Area { x: pipe.queue.x + 4.0, width: right - pipe.queue.x - 4.0, ..pipe.header };
    pipeline_boxes::draw_queue_labels(svg, canvas, tier, label_area);
    pipeline_boxes::draw_servers(svg, canvas, tier, pipe.servers);
}

impl<'a> Pipeline<'a> {
    fn new(canvas: &'a Canvas, model: &'a Model, area: Area) -> Self {
        let tier = &model.tier;
        let footer_height = match (area.height, tier.attempts_max > 1) {
            (280.0.., true) => 80.0,
            (190.0.., true) => 54.0,
            (190.0.., false) => 46.0,
            _ => 15.0,
        };
        let body = (area.height - footer_height) * 0.48;
        let body = body.clamp(18.0 * tier.streams.len().max(2) as f64, 150.0);
        let (head, rest) = area.split_top((area.height - footer_height - body).max(15.0), 0.0);
        let (body, foot) = rest.split_top(rest.height - footer_height, 0.0);

        let box_width =
            (area.width * 0.09).clamp(if canvas.is_narrow() { 58.0 } else { 78.0 }, 120.0);
        let [clients_width, output_width] = if canvas.is_narrow() {
            [0.0, 18.0]
        } else {
            [box_width, (area.width * 0.13).max(124.0)]
        };
        let (clients, rest) = body.split_left(clients_width, 0.0);
        let between = rest.width - box_width - output_width;
        let (flows, rest) =
            rest.split_left(between * if canvas.is_narrow() { 0.66 } else { 0.64 }, 0.0);
        let (queue, rest) = rest.split_left(between - flows.width - 6.0, 6.0);
        let (servers, out) = rest.split_left(box_width, 0.0);

        Self {
            canvas,
            model,
            tier,
            header: head,
            footer: foot,
            clients,
            flows,
            queue,
            servers,
            output: out,
        }
    }

    fn has_cards(&self) -> bool {
        self.header.height >= CARD_HEIGHT_MIN
    }

    /// Returns the thickness of a flow with this `rate`. All flows in the picture share one scale.
    fn thickness(&self, rate: f64) -> f64 {
        let stream_height = self.flows.height / self.tier.streams.len().max(2) as f64 - 3.0;
        if rate > 1e-9 {
            (stream_height * rate / self.model.full_rate).clamp(2.0, stream_height.max(2.0))
        } else {
            0.0
        }
    }

    /// Returns the x coordinates of the guard and admission gates when they have no cards.
    fn gate_positions(&self) -> [f64; 2] {
        [self.flows.right() - 36.0, self.flows.right() - 14.0]
    }

    /// Draws as many cards of active policies as fit. Returns the x coordinates of the guard and
    /// admission gates.
    fn draw_cards(&self, svg: &mut SvgBuilder) -> [f64; 2] {
        // A gauge holds the live readings of one kind of policy: retry, guard or admission.
        let gauges = &self.tier.gauges;
        let mut gates = self.gate_positions();
        let x = if self.canvas.is_narrow() || self.flows.width >= 2.0 * CARD_WIDTH_MIN {
            self.flows.x
        } else {
            self.header.x
        };
        let mut area = Area { x, width: self.flows.right() - x, ..self.header }
            .split_top(self.header.height - 6.0, 0.0)
            .0;

        let max_cards = ((area.width / CARD_WIDTH_MIN) as usize).max(1);
        let chosen: Vec<_> = [GUARD_GAUGE, ADMISSION_GAUGE, RETRY_GAUGE]
            .into_iter()
            .filter(|index| gauges[*index].is_enabled)
            .take(max_cards)
            .collect();

        // The relative widths of the retry, guard and admission cards.
        let weight = |index: usize| [1.5, 1.8, 1.8][index];
        let unit =
            (area.width / chosen.iter().copied().map(weight).sum::<f64>()).min(CARD_WIDTH_MIN);
        for index in (0..3).filter(|index| chosen.contains(index)) {
            let (card, rest) = area.split_left(unit * weight(index) - 8.0, 8.0);
            cards::draw(svg, self.canvas, self.tier, index, card);
            if index != RETRY_GAUGE {
                gates[index - GUARD_GAUGE] = card.right() - 18.0;
            }
            area = rest;
        }

        [
            gates[0].min(gates[1] - if gauges[ADMISSION_GAUGE].is_enabled { 22.0 } else { 0.0 }),
            gates[1],
        ]
    }

    /// Draws a line that replaces the cards: the tier's name, and its first gauge reading or else
    /// its attempt limit. Returns the x coordinates of the gates.
    fn draw_summary_line(&self, svg: &mut SvgBuilder) -> [f64; 2] {
        let tier = self.tier;
        let canvas = self.canvas;
        let y = self.header.bottom() - 4.0;
        let size = if self.header.height >= 24.0 && !canvas.is_narrow() { 15.0 } else { 12.0 };
        let (bold, name) = (
            TextStyle::new(size, Colour::Text).bold(),
            Font::bold(size).truncate(&tier.name, self.flows.width / 2.0),
        );
        svg.text(self.flows.x, y, bold, &name);

        let mut area = Area { y: y - 11.0, height: 12.0, ..self.flows }
            .split_left(text_width(bold, &name), 4.0)
            .1;
        let reading = tier.gauges.iter().flat_map(|gauge| &gauge.readings).next();
        if let Some(reading) = reading
            && area.width > 360.0
        {
            let bar;
            (area, bar) = area.split_left(area.width - 130.0, 0.0);
            cards::draw_meter(svg, reading, bar.inset(6.0, 0.0));
        }

        let text =
            match reading.map(|reading| (reading.circuit, &reading.text)) {
                Some((Some(circuit), _)) => canvas
                    .translate_with(Text::BreakerIs, &[canvas.translate(circuit_text(circuit))]),
                Some((None, text)) => text.clone(),
                None if tier.attempts_max > 1 => canvas
                    .translate_with(Text::RequestsMaxAttempts, &[&tier.attempts_max.to_string()]),
                None => String::new(),
            };
        draw_label(svg, (area.x, y), small_style(), area.width, &text);
        self.gate_positions()
    }

    /// Draws each stream (first attempts, retries, or one task class), narrowing it at the gates
    /// that refuse part of it.
    fn draw_flows(&self, svg: &mut SvgBuilder, gates: [f64; 2]) {
        let streams = &self.tier.streams;
        let [guard_x, admission_x] = gates;
        let edges = [self.flows.x, guard_x, admission_x.max(guard_x), self.flows.right()];
        for (index, stream) in streams.iter().enumerate() {
            let y = self.flows.cell(index, [1, streams.len()], 0.0).middle().1;
            let rates = [
                stream.sent + stream.refused_by_guards,
                stream.sent,
                stream.sent - stream.refused_by_admission,
            ];
            for (ends, rate) in edges.windows(2).zip(rates) {
                self.draw_band(svg, [ends[0], ends[1]], y, rate, stream.colour);
            }
            let first =
                if self.tier.gauges[GUARD_GAUGE].is_enabled { guard_x } else { admission_x };
            keyed_group(svg, &format!("stream-{index}"), (0.0, 0.0), |svg| {
                draw_flow_label(
                    svg,
                    (self.flows.x + 4.0, y),
                    first - self.flows.x - 10.0,
                    stream.colour,
                    (&stream.name, rates[0]),
                );
            });
        }

        for (x, _) in gates
            .into_iter()
            .zip(&self.tier.gauges[GUARD_GAUGE..])
            .filter(|(_, gauge)| gauge.is_enabled)
        {
            let top = self.flows.y - if self.has_cards() { 6.0 } else { 0.0 };
            svg.rect(
                [x - 2.0, top, 4.0, self.flows.bottom() - top],
                2.0,
                Style::fill(Colour::Text),
            );
        }
    }

    /// Draws a segment of a flow with chevrons that move with simulated time, or a dashed line if
    /// `rate` is zero.
    fn draw_band(
        &self,
        svg: &mut SvgBuilder,
        [from, to]: [f64; 2],
        y: f64,
        rate: f64,
        colour: Colour,
    ) {
        let thickness = self.thickness(rate);
        if thickness == 0.0 {
            return svg.line([from, y, to, y], Style::line(colour, 1.0).dash("4 4"));
        }
        svg.rect([from, y - thickness / 2.0, to - from + 0.5, thickness], 0.0, Style::fill(colour));
        let mut path = String::new();
        let half = (thickness / 2.0 - 2.0).min(7.0);
        let phase = (self.canvas.frame.view.now.0 % 1_000_000) as f64 / 1e6;
        let chevron_xs = (0..).map(|step| ((from / 64.0).floor() + f64::from(step) + phase) * 64.0);
        for x in chevron_xs.take_while(|x| x + half < to).filter(|x| *x > from && half > 2.0) {
            let _ = write!(
                path,
                "M{0} {1}l{2} {2}l-{2} {2}",
                svg_number(x),
                svg_number(y - half),
                svg_number(half)
            );
        }
        svg.path(&path, Style::line(Colour::TextOnFill, 2.0).opacity(0.55));
    }

    /// Draws a downward arrow each for the attempts refused by guards, refused by admission control
    /// and dropped at the server.
    fn draw_refusals(&self, svg: &mut SvgBuilder, gates: [f64; 2]) {
        let mut label_min_x = self.footer.x;
        let y = self.footer.y;
        let depth = if self.footer.height >= 70.0 { 30.0 } else { 22.0 };
        for (index, x) in [gates[0], gates[1], self.queue.right() - 20.0].into_iter().enumerate() {
            let Some(text) = self.loss_label(&self.tier.lost[index]) else { continue };
            let half = (self.thickness(self.tier.lost[index].sum()) / 2.0).clamp(1.5, 14.0);
            let side =
                [(half, 0.0), (half, depth - 11.0), (half + 5.0, depth - 11.0), (0.0, depth)];
            let outline = side.into_iter().chain(side.into_iter().rev().map(|(dx, dy)| (-dx, dy)));
            svg.polyline(
                &outline.map(|(dx, dy)| (x + dx, y + dy)).collect::<Vec<_>>(),
                Style::fill(Colour::Bad),
            );

            let end = x - half - 9.0;
            keyed_group(svg, &format!("lost-{index}"), (0.0, 0.0), |svg| {
                let short_label = self.canvas.translate_with(
                    Text::RequestsRefused,
                    &[&format_per_second(self.tier.lost[index].sum())],
                );
                let text = if Font::bold(12.0).width(&text) <= end - label_min_x {
                    &text
                } else {
                    &short_label
                };
                let text = Font::bold(12.0).truncate(text, end - label_min_x);
                svg.haloed_text(
                    (end, y + depth - 7.0),
                    TextStyle::new(12.0, Colour::Bad).bold().right_aligned(),
                    Colour::StageBackground,
                    &text,
                );
            });
            label_min_x = x + half + 9.0;
        }
    }

    /// Formats the total failure rate with its most frequent reason.
    fn loss_label(&self, reasons: &FailureRates) -> Option<String> {
        let [reason_label, _] = failure_label_and_explanation(reasons.most_frequent()?);
        let rate = format_per_second(reasons.sum());
        // A rate directly before the words "rate limit" would read as the limit itself.
        if reason_label == Text::FailRateLimited {
            return Some(self.canvas.translate_with(Text::RequestsRefused, &[&rate]));
        }
        Some(format!("{rate} {}", self.canvas.translate(reason_label)))
    }

    /// Draws the retry path back to the clients, with a dot for each request that is backing off.
    /// If retries are disabled, draws only the failure rate.
    fn draw_retries(&self, svg: &mut SvgBuilder) {
        let tier = self.tier;
        let canvas = self.canvas;
        let height = if self.footer.height >= 70.0 { 42.0 } else { 24.0 };
        let [left, right] =
            [self.clients.middle().0.max(self.footer.x + 10.0), self.queue.x + 22.0];
        let y = self.footer.bottom() - height / 2.0;
        let failure_label = self.loss_label(&tier.failed);
        let failure_label = failure_label
            .map(|text| canvas.translate_with(Text::RequestsFail, &[&text]))
            .unwrap_or_default();
        let failure_style = TextStyle::new(12.0, Colour::Bad).bold();

        if tier.attempts_max == 1 {
            let is_already_shown =
                tier.lost.iter().any(|lost| lost.most_frequent() == tier.failed.most_frequent());
            return draw_label(
                svg,
                (self.footer.x, y + 8.0),
                failure_style,
                right - self.footer.x,
                if is_already_shown { "" } else { &failure_label },
            );
        }

        let thickness =
            self.thickness(tier.retried).min(if canvas.is_narrow() { 18.0 } else { height });
        let [left_x, right_x, top, low] = [left, right, self.footer.y, y - 14.0].map(svg_number);
        let path = format!(
            "M{right_x} {top}V{low}q0 14 -14 14H{}q-14 0 -14 -14M{left_x} {low}V{top}",
            svg_number(left + 14.0)
        );
        let style = if thickness > 0.0 {
            Style::line(Colour::Orange, thickness).opacity(0.3)
        } else {
            Style::line(Colour::Orange, 1.0).dash("4 4")
        };
        svg.path(&path, style);
        svg.arrowhead((left, y), (left, self.footer.y + 1.0), Colour::Orange);

        self.draw_retry_labels(
            svg,
            Area::new(left, y - height / 2.0, right - left, height),
            thickness,
            &failure_label,
        );
    }

    /// Draws the labels and backoff dots on a retry path of the given `thickness`.
    fn draw_retry_labels(
        &self,
        svg: &mut SvgBuilder,
        area: Area,
        thickness: f64,
        failure_label: &str,
    ) {
        let (middle, y) = area.middle();
        let failure_style = TextStyle::new(12.0, Colour::Bad).bold();
        let style = TextStyle::new(if area.height > 30.0 { 13.0 } else { 12.0 }, Colour::Text)
            .bold()
            .centred();
        let max_width = area.width - 16.0;
        let texts = self.retry_texts();
        let text =
            texts.iter().find(|text| text_width(style, text) <= max_width).unwrap_or(&texts[1]);
        let has_two_lines = area.height > 30.0 && !failure_label.is_empty();
        let baseline = y + if has_two_lines { -4.0 } else { 4.0 };

        let background = Area::centred_at(
            (middle, baseline - 4.0),
            text_width(style, text).min(max_width) + 10.0,
            16.0,
        );
        svg.rect(
            background,
            4.0,
            Style::fill(Colour::StageBackground).fill_opacity(if thickness < 8.0 {
                1.0
            } else {
                0.0
            }),
        );
        draw_label(svg, (middle, baseline), style, max_width, text);
        draw_label(
            svg,
            (middle, y + 15.0),
            failure_style.centred(),
            max_width,
            if has_two_lines { failure_label } else { "" },
        );

        let columns = ((background.x - area.x - 24.0) / 9.0) as usize;
        for index in 0..self.tier.backing_off.min(3 * columns).min(90) {
            let dy = [0.0, -8.0, 8.0][index % 3];
            svg.circle(
                area.x + 22.0 + 9.0 * (index / 3) as f64,
                y + dy,
                3.4,
                Style::fill(Colour::Orange),
            );
        }
    }

    /// Returns the long and the short label of the retry path.
    fn retry_texts(&self) -> [String; 2] {
        let tier = self.tier;
        let canvas = self.canvas;
        let rate = format_per_second(self.tier.retried);
        let short = match (tier.backing_off, tier.retried > 0.0) {
            (0, false) => {
                let text = if tier.refused_retries > 0.0 {
                    Text::RequestsRetriesRefused
                } else {
                    Text::RequestsNoRetries
                };
                return [0; 2].map(|_| canvas.translate(text).to_owned());
            }
            (0, true) => canvas.translate_with(Text::RequestsRetryRate, &[&rate]),
            (count, _) => canvas.translate_with(Text::RequestsBackingOff, &[&count.to_string()]),
        };

        let reason = tier.failed_attempts.most_frequent();
        let timeout = if reason == Some(Failure::Timeout) { tier.timeout } else { None };
        let cause = match (tier.hedge.or(timeout), reason) {
            (Some(wait), _) => {
                canvas.translate_with(Text::RequestsNoAnswer, &[&format_duration(wait)])
            }
            (None, Some(reason)) => {
                canvas.translate(failure_label_and_explanation(reason)[0]).to_owned()
            }
            (None, None) => return [short.clone(), short],
        };
        [canvas.translate_with(Text::LabelAndValue, &[&cause, &short]), short]
    }

    /// Draws the largest failure rate as text, for layouts with no space for arrows below the
    /// flows.
    fn draw_footnote(&self, svg: &mut SvgBuilder) {
        let losses = self.tier.lost.iter().chain([&self.tier.failed_attempts, &self.tier.failed]);
        let worst = losses.reduce(
            |largest, other| if other.sum() > largest.sum() + 1e-9 { other } else { largest },
        );
        let text = worst.and_then(|reasons| self.loss_label(reasons)).unwrap_or_default();
        let failure_style = TextStyle::new(12.0, Colour::Bad).bold();
        draw_label(
            svg,
            (self.flows.x, self.footer.y + 12.0),
            failure_style,
            self.flows.width,
            &text,
        );
    }

    /// Draws the flows that leave the servers: timely responses and wasted work.
    fn draw_output(&self, svg: &mut SvgBuilder) {
        let tier = self.tier;
        let canvas = self.canvas;
        let out = self.output;
        let outputs = [
            (Text::RequestsInTime, tier.answered, Colour::Good),
            (Text::RequestsWasted, tier.wasted, Colour::MutedText),
        ];

        for (index, (name, rate, colour)) in outputs.into_iter().enumerate() {
            let y = out.cell(index, [1, 2], 0.0).middle().1;
            let half = self.thickness(rate) / 2.0;
            let end = out.right() - 11.0;
            self.draw_band(svg, [out.x, end], y, rate, colour);
            if name == Text::RequestsWasted && half > 0.0 {
                svg.hatch(
                    [out.x, y - half, end - out.x, 2.0 * half],
                    9.0,
                    Style::line(Colour::StageBackground, 1.0),
                );
            }
            svg.polyline(
                &[(end, y - half.max(4.0)), (out.right(), y), (end, y + half.max(4.0))],
                Style::fill(colour),
            );

            if !canvas.is_narrow() {
                draw_flow_label(
                    svg,
                    (out.x + 3.0, y),
                    out.width - 12.0,
                    colour,
                    (canvas.translate(name), rate),
                );
            } else if name == Text::RequestsWasted && rate > 0.0 {
                let text = format!("{} {}", canvas.translate(name), format_per_second(rate));
                let max_width = out.right() - self.queue.x - 34.0;
                draw_label(
                    svg,
                    (out.right(), self.footer.bottom() - 3.0),
                    small_style().bold().right_aligned(),
                    max_width,
                    &text,
                );
            }
        }
    }

    /// Draws the goodput above the output flows.
    fn draw_goodput(&self, svg: &mut SvgBuilder) {
        let tier = self.tier;
        let canvas = self.canvas;
        let out = self.output;
        let area = Area { x: out.x + 12.0, width: out.width - 12.0, ..self.header };
        let name = canvas.translate(Text::RequestsGoodput);
        let value = format_per_second(tier.answered);

        if !canvas.is_narrow() {
            let note = canvas
                .translate_with(Text::RequestsOfRequested, &[&format_per_second(tier.requested)]);
            keyed_group(svg, "goodput", (0.0, 0.0), |svg| match area.height {
                80.0.. => draw_headline_metric(
                    svg,
                    Area { y: area.bottom() - 78.0, ..area },
                    tier.goodput_colour(),
                    [name, &value, &note],
                ),
                54.0.. => draw_headline_metric(
                    svg,
                    Area { y: area.bottom() - 54.0, ..area },
                    tier.goodput_colour(),
                    [name, &value, ""],
                ),
                _ => {
                    let style = TextStyle::new(
                        if out.width > 150.0 { 15.0 } else { 12.0 },
                        tier.goodput_colour(),
                    )
                    .bold();
                    draw_label(
                        svg,
                        (area.x, area.bottom() - 3.0),
                        style,
                        area.width,
                        &format!("{name} {value}"),
                    );
                }
            });
        }
    }
}

/// Draws a flow's name and rate on a background of its colour, which blends into a thick flow. The
/// name is truncated so that the rate fits.
fn draw_flow_label(
    svg: &mut SvgBuilder,
    (x, y): (f64, f64),
    max_width: f64,
    colour: Colour,
    (name, rate): (&str, f64),
) {
    let style = TextStyle::new(12.0, Colour::TextOnFill).bold();
    let rate = format_per_second(rate);
    let name = Font::bold(12.0).truncate(name, max_width - 12.0 - text_width(style, &rate));
    let text = format!("{name} {rate}");
    svg.rect([x, y - 8.5, text_width(style, &text) + 8.0, 17.0], 5.0, Style::fill(colour));
    svg.text(x + 4.0, y + 4.0, style, &text);
}
