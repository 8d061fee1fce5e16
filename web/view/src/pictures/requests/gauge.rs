//! Gauges: the name and state of a service tier's retry policy, guards (client-side protections
//! such as circuit breakers and retry budgets) and admission rules.

use crate::frame::Frame;
use crate::numbers::{format_seconds, format_trimmed};
use crate::pictures::names::truncate_name;
use crate::text::{Lang, Text, policy_name};
use switchyard_api::admit::Admit;
use switchyard_api::guard::{Circuit, Guard};
use switchyard_api::policy::Policy;
use switchyard_api::retry::Retry;
use switchyard_api::world::ClientGroupView;
use switchyard_diagram::svg::{Colour, Font};

/// The maximum number of readings in a gauge.
const READINGS_MAX: usize = 3;
/// The maximum width of a gauge's title in a sentence, in ems.
const TITLE_EMS_MAX: f64 = 20.0;

/// The displayed state of the policies of one family: retry, guard or admission.
pub struct Gauge {
    pub title: String,
    /// The family's name, shown if `title` does not fit.
    pub family: &'static str,
    pub is_enabled: bool,
    /// One reading for each pair of a policy and a request source, up to `READINGS_MAX`.
    pub readings: Vec<Reading>,
}

impl Gauge {
    /// Returns the title, shortened for a sentence. It may name several policies, so it gets more
    /// space than a name.
    pub fn short_title(&self) -> String {
        Font::plain(1.0).truncate(&self.title, TITLE_EMS_MAX)
    }
}

/// The current level of one policy, such as the tokens left in a bucket.
pub struct Reading {
    pub text: String,
    /// The current value and its maximum.
    pub value_and_max: [f64; 2],
    /// Whether the value counts tokens (drawn round) rather than slots (drawn square).
    pub is_tokens: bool,
    /// The threshold at which the policy acts, if that is neither zero nor the maximum.
    pub threshold: Option<f64>,
    /// The state of the circuit, if the policy is a circuit breaker.
    pub circuit: Option<Circuit>,
    /// The name of the client whose guard this is, if the run has several clients.
    pub client: Option<String>,
    pub colour: Colour,
}

impl Reading {
    fn new(lang: Lang, text: Text, level: [f64; 2]) -> Self {
        let is_time = matches!(text, Text::RequestsBreakerOpenFor | Text::RequestsOldestWait);
        let [current, max] = level.map(|value| {
            if is_time {
                format_seconds((value * 100.0).round() / 100.0)
            } else {
                format_trimmed(value, 1)
            }
        });
        let text_is = |other| text == other;
        let is_tokens = text_is(Text::RequestsTokens) || text_is(Text::RequestsRetriesLeft);
        Self {
            text: lang.translate_with(text, &[&current, &max]),
            value_and_max: level,
            is_tokens,
            threshold: None,
            circuit: None,
            client: None,
            colour: Colour::Accent,
        }
    }
}

/// Returns the gauges of the retry policy, the guards and admission control, in that order. The
/// result is empty if the run has no resilience metrics.
pub fn tier_gauges(frame: &Frame, lang: Lang, sources: &[ClientGroupView]) -> Vec<Gauge> {
    let Some(policies) = frame.view.metrics.resilience.as_ref().map(|view| &view.policies) else {
        return Vec::new();
    };

    let gauge = |family, names: Vec<&str>, readings| Gauge {
        is_enabled: !names.is_empty(),
        family: lang.translate(family),
        title: if names.is_empty() { lang.translate(family).to_owned() } else { names.join(" + ") },
        readings,
    };
    let collect_readings =
        |count: &dyn Fn(ClientGroupView) -> usize,
         read: &dyn Fn(usize, ClientGroupView) -> Option<Reading>| {
            let count = sources.iter().copied().map(count).max().unwrap_or(0);
            let pairs =
                (0..count).flat_map(|index| sources.iter().map(move |source| (index, *source)));
            let labelled_reading = |(index, source): (usize, ClientGroupView)| {
                let mut reading = read(index, source)?;
                if sources.len() > 1 {
                    reading.text =
                        format!("{}: {}", frame.class_name(lang, source.class()), reading.text);
                    reading.colour = Colour::for_class(source.class().0);
                }
                Some(reading)
            };
            pairs.filter_map(labelled_reading).take(READINGS_MAX).collect()
        };

    // Each class may have its own policies. The first class that has any gives a gauge its title.
    let guards =
        sources.iter().map(|it| it.guard_policies()).find(|it| !it.is_empty()).unwrap_or_default();
    let rules = sources
        .iter()
        .map(|it| it.admission_policies())
        .find(|it| !it.is_empty())
        .unwrap_or_default();

    let session = frame.session();
    let retry = session.model().sources().find_map(|source| {
        let retry = source.retry().overriding().unwrap_or(&policies.retry);
        retry.as_ref().filter(|policy| policy.key() != "none")
    });
    let family = lang.translate(Text::RetryFamily);
    let retry = retry.map(|policy| policy_name::<Retry>(lang, policy.entry()));
    let retry = retry.map_or_else(
        || family.to_owned(),
        |name| lang.translate_with(Text::LabelAndValue, &[family, name]),
    );
    let retries = sources.iter().any(|source| source.retry_schedule().attempts > 1);

    vec![
        gauge(
            Text::RetryFamily,
            if retries { vec![retry.as_str()] } else { Vec::new() },
            Vec::new(),
        ),
        gauge(
            Text::RequestsGuard,
            guards.iter().map(|policy| policy_name::<Guard>(lang, policy.entry())).collect(),
            collect_readings(&|source| source.guard_policies().len(), &|index, source| {
                let reading =
                    guard_reading(lang, source.guard_policies().get(index)?, source, index)?;
                let class = frame.class_name(lang, source.class());
                let client = if source.count() > 1 {
                    Some(
                        lang.translate_with(Text::RequestsOfFirstClient, &[&truncate_name(&class)]),
                    )
                } else {
                    (sources.len() > 1).then(|| truncate_name(&class))
                };
                Some(Reading { client, ..reading })
            }),
        ),
        gauge(
            Text::AdmitFamily,
            rules.iter().map(|policy| policy_name::<Admit>(lang, policy.entry())).collect(),
            collect_readings(&|source| source.admission_policies().len(), &|index, source| {
                admission_reading(
                    frame,
                    lang,
                    source.admission_policies().get(index)?,
                    source,
                    index,
                )
            }),
        ),
    ]
}

fn guard_reading(
    lang: Lang,
    policy: &Policy<Guard>,
    source: ClientGroupView,
    index: usize,
) -> Option<Reading> {
    let (circuit, level) = source.guard_state(index)?;
    let text = match (circuit, policy.key()) {
        (Some(Circuit::Open), _) => Text::RequestsBreakerOpenFor,
        (Some(Circuit::HalfOpen), _) => Text::RequestsBreakerTrialsSent,
        (Some(Circuit::Closed), "consecutive_breaker")
            if policy.keyed_values().real("ratio") == 0.0 =>
        {
            Text::RequestsConsecutiveFailures
        }
        (Some(Circuit::Closed), _) => Text::RequestsCallsFailed,
        (None, "grpc_budget") => Text::RequestsTokens,
        (None, "finagle_budget" | "envoy_budget") => Text::RequestsRetriesLeft,
        (None, _) => Text::RequestsInFlight,
    };

    let mut reading = Reading::new(lang, text, level);
    if source.held_request_count() > 0 {
        reading.text = lang.translate_with(
            Text::RequestsAndHeld,
            &[&reading.text, &source.held_request_count().to_string()],
        );
    }
    if source.count() > 1 {
        reading.text = lang.translate_with(Text::RequestsOfFirstClient, &[&reading.text]);
    }

    // gRPC stops retrying when half of its tokens are gone.
    let [_, max] = level;
    Some(Reading {
        circuit,
        threshold: (policy.key() == "grpc_budget").then_some(max / 2.0),
        ..reading
    })
}

fn admission_reading(
    frame: &Frame,
    lang: Lang,
    policy: &Policy<Admit>,
    source: ClientGroupView,
    index: usize,
) -> Option<Reading> {
    let reading = |text| Some(Reading::new(lang, text, source.admission_level(index)?));
    match policy.key() {
        "token_bucket" | "gcra" => reading(Text::RequestsTokens),
        "leaky_bucket" => reading(Text::RequestsHeldBack),
        "red" => Some(Reading {
            threshold: Some(policy.keyed_values().real("min")),
            ..reading(Text::RequestsMeanQueueLength)?
        }),
        "codel" => {
            let servers =
                frame.view.workers.iter().filter(|worker| {
                    source.nodes().is_empty() || source.nodes().contains(&worker.id)
                });
            // In order of arrival, the oldest task is at the head of a server's queue or of the
            // central queue.
            let heads = servers
                .map(|worker| &worker.queue)
                .chain([&frame.view.central])
                .filter_map(|queue| queue.tasks.first());
            let world = frame.world();
            let oldest = if source.queue_policy().key() == "fcfs" {
                None
            } else {
                world
                    .waiting_attempts()
                    .find(|(_, class, _)| *class == source.class())
                    .and_then(|(task, ..)| world.time_waited(task))
            };
            let wait = heads
                .map(|task| frame.view.now.since(task.since))
                .chain(oldest)
                .max()
                .unwrap_or_default()
                .as_secs_f64();

            let target = policy.keyed_values().duration("target").as_secs_f64();
            let reading = Reading::new(lang, Text::RequestsOldestWait, [wait, target]);
            Some(Reading {
                value_and_max: [wait, (5.0 * target).max(wait)],
                threshold: Some(target),
                ..reading
            })
        }
        _ => reading(Text::RequestsQueueAndLimit),
    }
}
