//! Gauges: the name and state of a layer's retry policy, guards and admission rules.

use crate::frame::Frame;
use crate::numbers::{format_seconds, format_trimmed};
use crate::text::{Lang, Text, policy_name};
use switchyard::admit::Admit;
use switchyard::guard::{Circuit, Guard};
use switchyard::policy::Policy;
use switchyard::retry::Retry;
use switchyard::world::Clients;
use switchyard_diagram::svg::Colour;

/// The most readings of a gauge.
const READINGS_MAX: usize = 3;

/// The policies of one family.
pub struct Gauge {
    pub title: String,
    /// What stands for a title that has no room.
    pub family: &'static str,
    pub is_on: bool,
    /// One for each policy, or for each source where these differ.
    pub readings: Vec<Reading>,
}

pub struct Reading {
    pub text: String,
    /// A part and its whole.
    pub level: [f64; 2],
    /// Tokens are round, places are square.
    pub is_tokens: bool,
    /// The value from which the policy acts, where that is neither end.
    pub mark: Option<f64>,
    pub circuit: Option<Circuit>,
    pub colour: Colour,
}

impl Reading {
    fn new(lang: Lang, text: Text, level: [f64; 2]) -> Self {
        let is_time = matches!(text, Text::RequestsOpenFor | Text::RequestsOldest);
        let [part, whole] =
            level.map(
                |value| {
                    if is_time { format_seconds((value * 100.0).round() / 100.0) } else { format_trimmed(value, 1) }
                },
            );
        let text_is = |other| text == other;
        let is_tokens = text_is(Text::RequestsTokens) || text_is(Text::RequestsRetriesLeft);
        Self {
            text: lang.fill(text, &[&part, &whole]),
            level,
            is_tokens,
            mark: None,
            circuit: None,
            colour: Colour::Accent,
        }
    }
}

/// Retry policy, guards and admission.
pub fn all(frame: &Frame, lang: Lang, sources: &[Clients]) -> Vec<Gauge> {
    let Some(policies) = frame.view.metrics.resilience.as_ref().map(|view| &view.policies) else { return Vec::new() };
    let gauge = |family, names: Vec<&str>, readings| Gauge {
        is_on: !names.is_empty(),
        family: lang.translate(family),
        title: if names.is_empty() { lang.translate(family).to_owned() } else { names.join(" + ") },
        readings,
    };
    let of_each = |count: usize, read: &dyn Fn(usize, Clients) -> Option<Reading>| {
        let pairs = (0..count).flat_map(|place| sources.iter().map(move |source| (place, *source)));
        let named = |(place, source): (usize, Clients)| {
            let mut reading = read(place, source)?;
            if sources.len() > 1 {
                reading.text = format!("{}: {}", frame.class_name(lang, source.class()), reading.text);
                reading.colour = Colour::class(source.class().0);
            }
            Some(reading)
        };
        pairs.filter_map(named).take(READINGS_MAX).collect()
    };
    let guards = &policies.guard.0;
    let rules = &policies.admit.0;
    let retry = policies.retry.as_ref().filter(|policy| policy.key() != "none");
    let family = lang.translate(Text::RetryFamily);
    let retry = retry.map(|policy| policy_name::<Retry>(lang, policy.entry()));
    let retry = retry.map_or_else(|| family.to_owned(), |name| lang.fill(Text::RequestsBecause, &[family, name]));
    let retries = sources.iter().any(|source| source.schedule().attempts > 1);
    vec![
        gauge(Text::RetryFamily, retries.then_some(retry.as_str()).into_iter().collect(), Vec::new()),
        gauge(
            Text::RequestsGuard,
            guards.iter().map(|policy| policy_name::<Guard>(lang, policy.entry())).collect(),
            of_each(guards.len(), &|place, source| guard(lang, &guards[place], source, place)),
        ),
        gauge(
            Text::AdmitFamily,
            rules.iter().map(|policy| policy_name::<Admit>(lang, policy.entry())).collect(),
            of_each(rules.len(), &|place, source| admission(frame, lang, &rules[place], source, place)),
        ),
    ]
}

fn guard(lang: Lang, policy: &Policy<Guard>, source: Clients, place: usize) -> Option<Reading> {
    let (circuit, level) = source.guard(place)?;
    let text = match (circuit, policy.key()) {
        (Some(Circuit::Open), _) => Text::RequestsOpenFor,
        (Some(Circuit::HalfOpen), _) => Text::RequestsTrials,
        (Some(Circuit::Closed), "consecutive_breaker") if policy.keyed_values().real("ratio") == 0.0 => Text::RequestsInARow,
        (Some(Circuit::Closed), _) => Text::RequestsCallsFailed,
        (None, "grpc_budget") => Text::RequestsTokens,
        (None, "finagle_budget" | "envoy_budget") => Text::RequestsRetriesLeft,
        (None, _) => Text::RequestsInFlight,
    };
    let mut reading = Reading::new(lang, text, level);
    if source.held() > 0 {
        reading.text = lang.fill(Text::RequestsAndHeld, &[&reading.text, &source.held().to_string()]);
    }
    if source.count() > 1 {
        reading.text = lang.fill(Text::RequestsOfFirstClient, &[&reading.text]);
    }
    Some(Reading { circuit, mark: (policy.key() == "grpc_budget").then_some(level[1] / 2.0), ..reading })
}

fn admission(frame: &Frame, lang: Lang, policy: &Policy<Admit>, source: Clients, place: usize) -> Option<Reading> {
    let reading = |text| Some(Reading::new(lang, text, source.admission(place)?));
    match policy.key() {
        "token_bucket" | "gcra" => reading(Text::RequestsTokens),
        "leaky_bucket" => reading(Text::RequestsHeldBack),
        "red" => Some(Reading { mark: Some(policy.keyed_values().real("min")), ..reading(Text::RequestsAverage)? }),
        "codel" => {
            let own =
                frame.view.workers.iter().filter(|it| source.nodes().is_empty() || source.nodes().contains(&it.id));
            let heads = own.map(|worker| &worker.queue).chain([&frame.view.central]).filter_map(|it| it.tasks.first());
            let wait = heads.map(|task| frame.view.now.since(task.since)).max().unwrap_or_default().as_secs_f64();
            let target = policy.keyed_values().duration("target").as_secs_f64();
            let reading = Reading::new(lang, Text::RequestsOldest, [wait, target]);
            Some(Reading { level: [wait, (5.0 * target).max(wait)], mark: Some(target), ..reading })
        }
        _ => reading(Text::RequestsQueueOf),
    }
}
