//! The row at the top: the steps of the control loop, or else the figures of the pools or of the services.

use super::model::{Model, Scaler, colour, format_delay};
use crate::numbers::{format_decimal, format_trimmed};
use crate::parts::{GAP, arrow, card, centred_label, heading_style, label, small_style, text_width};
use crate::subject::canvas::keyed_group;
use crate::text::{Lang, Text};
use switchyard::scenario::ScaleMetric;
use switchyard::script::Role;
use switchyard::trace::{ScaleBasis, ScaleLimit};
use switchyard::view::{ElasticView, ScalingTurn, ServiceView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The height of the arrow that closes the loop.
pub const RETURN_ARROW_HEIGHT: f64 = 26.0;
const ARROW: f64 = 28.0;
const UNKNOWN: &str = "–";

struct Card {
    title: String,
    value: String,
    unit: String,
    note: String,
    colour: Colour,
}

impl Card {
    fn new(title: &str, value: impl ToString, colour: Colour) -> Self {
        Self { title: title.to_owned(), value: value.to_string(), unit: String::new(), note: String::new(), colour }
    }

    fn draw(&self, pen: &mut SvgBuilder, area: Area) {
        card(pen, area);
        let inner = area.inset(if area.width < 150.0 { 8.0 } else { GAP }, 0.0);
        let is_small = area.height < 90.0;
        label(pen, (inner.x, inner.y + if is_small { 18.0 } else { 22.0 }), heading_style(), inner.width, &self.title);
        let (size, y) = if is_small { (19.0, inner.y + 42.0) } else { (28.0, inner.y + 56.0) };
        let kind = TextStyle::new(size, self.colour).bold();
        label(pen, (inner.x, y), kind, inner.width, &self.value);
        let used = text_width(kind, &self.value) + 7.0;
        label(pen, (inner.x + used, y), TextStyle::new(13.0, Colour::Text), inner.width - used, &self.unit);
        let y = inner.bottom() - if is_small { 9.0 } else { 16.0 };
        if text_width(small_style(), &self.note) <= inner.width || !is_small {
            label(pen, (inner.x, y), small_style(), inner.width, &self.note);
        }
    }
}

pub fn draw(pen: &mut SvgBuilder, model: &Model, area: Area) {
    let mut cards = match (model.scaler, model.elastic, &model.frame.view.services[..]) {
        (Some(scaler), ..) if area.height < 100.0 => return draw_formula(pen, model, scaler, area, None),
        (Some(scaler), ..) => return draw_loop(pen, model, scaler, area),
        (None, Some(elastic), _) => of_pools(model, elastic),
        (None, None, [service]) => of_update(model, service),
        (None, None, services) => services.iter().take(6).map(|service| of_service(model.lang, service)).collect(),
    };
    cards.truncate((area.width / if area.height < 90.0 { 140.0 } else { 170.0 }) as usize);
    for (place, card) in cards.iter().enumerate() {
        let cell = area.cell(place, [cards.len(), 1], if area.height < 90.0 { 6.0 } else { GAP });
        keyed_group(pen, &format!("figure-{place}"), (cell.x, cell.y), |pen| {
            card.draw(pen, Area { x: 0.0, y: 0.0, ..cell })
        });
    }
}

fn of_pools(model: &Model, elastic: &ElasticView) -> Vec<Card> {
    let lang = model.lang;
    let tally = model.frame.view.container_tally;
    let orders = model.world.ordered_nodes();
    let pools = elastic.pools.unwrap_or_default();
    let gone = lang.fill(Text::AutoscaleGone, &[&pools.replaced.to_string(), &pools.reclaimed.to_string()]);
    let next =
        orders.iter().map(|(_, due)| *due).min().map(|due| lang.fill(Text::AutoscaleNext, &[&model.countdown(due)]));
    let unit = lang.fill(Text::AutoscaleContainersUnit, &[&tally.desired.to_string()]);
    let pending = if tally.pending > 0 { Colour::Bad } else { Colour::Text };
    vec![
        Card::new(lang.translate(Text::AutoscalePriceTitle), model.price_label(), Colour::Class1),
        Card { note: gone, ..Card::new(lang.translate(Text::ChartNodes), model.nodes().count(), Colour::Class0) },
        Card { unit, ..Card::new(lang.translate(Text::AutoscalePendingTitle), tally.pending, pending) },
        Card {
            note: next.unwrap_or_default(),
            ..Card::new(lang.translate(Text::AutoscaleOrderedTitle), orders.len(), Colour::Text)
        },
    ]
}

fn of_update(model: &Model, service: &ServiceView) -> Vec<Card> {
    let lang = model.lang;
    let colour = colour(service.id, service.version);
    let [most, least] = model.rollout_bounds(service);
    let of = || lang.fill(Text::AutoscaleOf, &[&service.desired.to_string()]);
    let restarts = lang.fill(Text::AutoscaleRestarts, &[&service.restarts.to_string()]);
    let [least, most] = [lang.fill(Text::AutoscaleAtLeast, &[&least]), lang.fill(Text::AutoscaleAtMost, &[&most])];
    vec![
        Card { note: restarts, ..Card::new(lang.translate(Text::AutoscaleImage), &service.image, colour) },
        Card {
            unit: of(),
            note: least,
            ..Card::new(lang.translate(Text::AutoscaleReady), service.ready, Colour::Text)
        },
        Card { unit: of(), ..Card::new(lang.translate(Text::AutoscaleUpdated), service.updated, colour) },
        Card { note: most, ..Card::new(lang.translate(Text::ChartContainers), service.containers, Colour::Text) },
    ]
}

fn of_service(lang: Lang, service: &ServiceView) -> Card {
    let colour = if service.ready < service.desired { Colour::Bad } else { colour(service.id, service.version) };
    Card {
        unit: lang.fill(Text::AutoscaleOfReady, &[&service.desired.to_string()]),
        note: lang.fill(Text::AutoscaleRestarts, &[&service.restarts.to_string()]),
        ..Card::new(&service.name, service.ready, colour)
    }
}

/// Load, measure, decide, act. Where the row is short, the formula stands for the measurement too.
fn draw_loop(pen: &mut SvgBuilder, model: &Model, scaler: Scaler, area: Area) {
    let lang = model.lang;
    let (row, below) = area.split_top(area.height - RETURN_ARROW_HEIGHT, 0.0);
    let weights: &[f64] = if area.width >= 1_100.0 { &[1.0, 1.1, 1.65, 1.15] } else { &[1.0, 1.75, 1.0] };
    let unit = (row.width - ARROW * (weights.len() - 1) as f64) / weights.iter().sum::<f64>();
    let mut cells = Vec::new();
    let mut x = row.x;
    for weight in weights {
        if x > row.x {
            arrow(pen, (x - ARROW + 3.0, row.middle().1), (x - 3.0, row.middle().1), Colour::Accent);
        }
        cells.push(Area { x, width: weight * unit, ..row });
        x += weight * unit + ARROW;
    }
    let last = cells.len() - 1;
    let title = |step: usize, text| format!("{}. {}", step + 1, lang.translate(text));
    let tally = model.frame.view.tally;
    let load = model.world.scaling_loads(0).last();
    let load = Card::new(
        &title(0, Text::AutoscaleLoad),
        load.map_or(UNKNOWN.to_owned(), |it| format_decimal(it.1, 1)),
        Colour::Class1,
    );
    let note = lang.fill(Text::AutoscaleRequests, &[&tally.running.to_string(), &tally.waiting.to_string()]);
    Card { unit: lang.translate(Text::AutoscaleLoadUnit).to_owned(), note, ..load }.draw(pen, cells[0]);
    if last == 3 {
        draw_measure(pen, lang, scaler, cells[1], &title(1, Text::AutoscaleMeasure));
    }
    draw_formula(pen, model, scaler, cells[last - 1], Some(&title(last - 1, Text::AutoscaleDecide)));
    let act = Card::new(&title(last, Text::AutoscaleAct), scaler.service.desired, Colour::Text);
    let note =
        scaler.turn.map(|turn| reason(lang, scaler, turn).unwrap_or_else(|| change(lang, turn))).unwrap_or_default();
    let unit = lang.fill(Text::AutoscaleWanted, &[&scaler.service.ready.to_string()]);
    keyed_group(pen, "act", (0.0, 0.0), |pen| Card { unit, note, ..act }.draw(pen, cells[last]));
    draw_return(pen, model, scaler, [cells[last].middle().0, cells[last - 2].middle().0], below);
}

fn change(lang: Lang, turn: ScalingTurn) -> String {
    let (from, to) = turn.replicas();
    lang.fill(
        if from == to { Text::AutoscaleNoChange } else { Text::AutoscaleChange },
        &[&from.to_string(), &to.to_string()],
    )
}

/// Why the autoscaler did not do what the metric asks for.
pub fn reason(lang: Lang, scaler: Scaler, turn: ScalingTurn) -> Option<String> {
    let (asked, basis) = turn.recommended();
    let spec = scaler.spec;
    Some(match (turn.limit(), basis) {
        (Some(ScaleLimit::Window), _) => lang.translate(Text::AutoscaleByWindow).to_owned(),
        (Some(ScaleLimit::Policy), _) => lang.translate(Text::AutoscaleByPolicy).to_owned(),
        (Some(ScaleLimit::Bounds), _) => {
            lang.fill(Text::AutoscaleByBounds, &[&spec.min.to_string(), &spec.max.to_string()])
        }
        (None, ScaleBasis::Forecast) => lang.fill(Text::ByForecast, &[&asked.to_string()]),
        (None, ScaleBasis::Schedule) => lang.fill(Text::BySchedule, &[&asked.to_string()]),
        (None, ScaleBasis::Metric) => return None,
    })
}

/// The arrow from the last step back, with a dot that arrives when the next measurement is due.
fn draw_return(pen: &mut SvgBuilder, model: &Model, scaler: Scaler, [from, to]: [f64; 2], area: Area) {
    let y = area.bottom() - 5.0;
    let every = scaler.spec.every;
    pen.polyline(&[(from, area.y + 2.0), (from, y), (to, y), (to, area.y + 4.0)], Style::line(Colour::Accent, 1.5));
    pen.head((to, y), (to, area.y + 2.0), Colour::Accent);
    let part = (model.frame.view.now.0 % every.0.max(1)) as f64 / every.0.max(1) as f64;
    pen.circle(from + (to - from) * part, y, 4.0, Style::fill(Colour::Accent));
    let text = model.lang.fill(Text::AutoscaleLoop, &[&format_delay(every)]);
    label(pen, ((from + to) / 2.0, y - 7.0), TextStyle::new(12.0, Colour::Accent).middle(), from - to - 16.0, &text);
}

pub fn metric_name(scaler: Scaler) -> Text {
    match scaler.spec.metric {
        ScaleMetric::Cpu => Text::AutoscaleBusy,
        ScaleMetric::Concurrency => Text::AutoscaleEach,
        ScaleMetric::Backlog => Text::AutoscaleBacklog,
        ScaleMetric::TotalBacklog => Text::AutoscaleBacklogAll,
    }
}

/// The metric as it is shown, and its colour.
fn metric_label(lang: Lang, scaler: Scaler) -> (String, Colour) {
    match scaler.turn.map(|turn| turn.measured()) {
        Some((1.., value)) => {
            (scaler.format_metric(lang, value), if value > scaler.spec.target { Colour::Bad } else { Colour::Text })
        }
        _ => (UNKNOWN.to_owned(), Colour::Soft),
    }
}

fn draw_measure(pen: &mut SvgBuilder, lang: Lang, scaler: Scaler, area: Area, title: &str) {
    let (value, colour) = metric_label(lang, scaler);
    let target = scaler.spec.target;
    Card { unit: lang.translate(metric_name(scaler)).to_owned(), ..Card::new(title, value, colour) }.draw(pen, area);
    let top = if scaler.spec.metric == ScaleMetric::Cpu { (1.1 * target).max(100.0) } else { 3.0 * target };
    let gauge = Area::new(area.x + GAP, area.y + 66.0, area.width - 2.0 * GAP, 10.0);
    let value = scaler.turn.map_or(0.0, |turn| turn.measured().1);
    let up_to = |it: f64| gauge.width * (it / top).min(1.0);
    pen.rect(gauge, 3.0, Style::fill(Colour::Line));
    pen.rect(Area { width: up_to(value), ..gauge }, 3.0, Style::fill(Colour::Bad));
    pen.rect(Area { width: up_to(value.min(target)), ..gauge }, 3.0, Style::fill(Colour::Class1));
    let x = gauge.x + up_to(target);
    pen.line([x, gauge.y - 4.0, x, gauge.bottom() + 4.0], Style::line(Colour::Accent, 2.5));
    let kind = TextStyle::new(12.0, Colour::Accent).bold();
    let text = lang.fill(Text::AutoscaleTargetAt, &[&scaler.format_metric(lang, target)]);
    let half = text_width(kind, &text) / 2.0;
    label(pen, (x.min(gauge.right() - half).max(gauge.x + half), area.y + 93.0), kind.middle(), gauge.width, &text);
}

/// The result of the formula, and what the rule makes of it.
fn outcome(lang: Lang, scaler: Scaler) -> (String, String) {
    let Some(turn) = scaler.turn else {
        return (UNKNOWN.to_owned(), lang.fill(Text::AutoscaleFirst, &[&format_delay(scaler.spec.every)]));
    };
    let count = turn.measured().0;
    let ratio = turn.measured().1 / scaler.spec.target;
    let product = f64::from(count) * ratio;
    let text = if count > 0 && product.ceil() as u32 == turn.by_metric() {
        Text::AutoscaleRoundUp
    } else if (ratio - 1.0).abs() <= scaler.spec.tolerance + 1e-9 {
        Text::AutoscaleTolerated
    } else {
        Text::AutoscaleDamped
    };
    (format_trimmed(product, if product < 10.0 { 2 } else { 1 }), lang.fill(text, &[&turn.by_metric().to_string()]))
}

/// Without a title it stands alone, and says what the last step would.
fn draw_formula(pen: &mut SvgBuilder, model: &Model, scaler: Scaler, area: Area, title: Option<&str>) {
    pen.rect(area.inset(0.5, 0.5), 10.0, Style::fill(Colour::AccentWash).edge(Colour::Accent, 1.0));
    let lang = model.lang;
    let inner = area.inset(if title.is_some() { GAP } else { 8.0 }, 0.0);
    let service = scaler.service;
    let alone = lang.fill(Text::AutoscaleWantedReady, &[&service.desired.to_string(), &service.ready.to_string()]);
    let why = scaler.turn.and_then(|turn| reason(lang, scaler, turn)).filter(|_| title.is_none()).unwrap_or_default();
    let y = inner.y + (0.22 * inner.height).max(16.0);
    let title = title.unwrap_or(&alone);
    label(pen, (inner.x, y), heading_style(), inner.width, title);
    label(pen, (inner.right(), y), small_style().end(), inner.width - text_width(heading_style(), title) - 8.0, &why);
    if model.frame.session().scenario().policies.script(Role::Autoscaler).is_some() {
        // The formula is the built-in rule's.
        let recommended = scaler.turn.map(|turn| turn.recommended()).filter(|(_, basis)| *basis == ScaleBasis::Metric);
        let said = format!("replicas(metrics) → {}", recommended.map_or(UNKNOWN.to_owned(), |it| it.0.to_string()));
        let kind = TextStyle::new(18.0, Colour::Text).bold().middle();
        let at = (inner.middle().0, inner.y + 0.65 * inner.height);
        keyed_group(pen, "formula", (0.0, 0.0), |pen| {
            label(pen, at, kind, inner.width, &said);
        });
        return;
    }
    let (value, colour) = metric_label(lang, scaler);
    let (result, made) = outcome(lang, scaler);
    let count = scaler.turn.map_or(UNKNOWN.to_owned(), |turn| turn.measured().0.to_string());
    let terms = [
        (count, lang.translate(Text::AutoscaleCounted), Colour::Text, "×"),
        (value, lang.translate(metric_name(scaler)), colour, "÷"),
        (scaler.format_metric(lang, scaler.spec.target), lang.translate(Text::AutoscaleTarget), Colour::Accent, "="),
        (result, made.as_str(), Colour::Text, ""),
    ];
    let size = (inner.width / 15.0).min(0.29 * inner.height);
    let mut x = inner.x;
    keyed_group(pen, "formula", (0.0, 0.0), |pen| {
        for ((value, name, colour, sign), share) in terms.into_iter().zip([0.18, 0.27, 0.22, 0.33]) {
            let cell = Area::new(x, inner.y + 0.31 * inner.height, share * inner.width, 0.34 * inner.height);
            let kind = TextStyle::new(size, colour).bold();
            let size = (size * (cell.width - 18.0) / text_width(kind, &value)).clamp(11.0, size);
            centred_label(pen, cell.inset(6.0, 0.0), TextStyle { size, ..kind }, &[&value]);
            centred_label(
                pen,
                Area::around((cell.right(), cell.middle().1), 20.0, 20.0),
                TextStyle::new(15.0, Colour::Soft),
                &[sign],
            );
            let kind = TextStyle::new(if inner.width < 380.0 { 11.0 } else { 12.0 }, Colour::Soft).middle();
            label(pen, (cell.middle().0, inner.y + 0.86 * inner.height), kind, cell.width + 1.0, name);
            x = cell.right();
        }
    });
}
