//! The recent request rates, counted from the trace, and the current queue.

use super::gauge::{self, Gauge};
use super::period::{Period, window};
use crate::frame::Frame;
use crate::numbers::{format_rate, format_trimmed};
use crate::pictures::recent_events;
use crate::text::{Lang, Text};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::failure::Failure;
use switchyard_api::ids::{ClassId, NodeId, TaskId};
use switchyard_api::trace::{Event, EventKind, ResilienceEvent, Site, Trace};
use switchyard_api::world::{ClientGroupView, World};
use switchyard_diagram::svg::Colour;

/// The maximum number of request sources that are read.
const SOURCES_MAX: usize = 64;
/// The maximum number of streams in a tier. Further classes are merged into the last stream.
const STREAMS_MAX: usize = 3;

// Indices into `Tier::gauges`.
pub const RETRY_GAUGE: usize = 0;
pub const GUARD_GAUGE: usize = 1;
pub const ADMISSION_GAUGE: usize = 2;

// Indices into `Tier::lost`.
pub const LOST_AT_GUARD: usize = 0;
pub const LOST_AT_ADMISSION: usize = 1;
pub const LOST_AT_SERVER: usize = 2;

pub struct Model {
    pub tier: Tier,
    /// The length of the period over which rates are measured.
    pub window: Duration,
    /// The rate at which a flow is drawn at full thickness.
    pub full_rate: f64,
}

/// The request sources and their servers. All rates are per second.
#[derive(Default)]
pub struct Tier {
    pub name: String,
    /// The task classes of the sources.
    pub classes: Vec<ClassId>,
    pub nodes: Vec<NodeId>,
    pub clients: usize,
    pub timeout: Option<Duration>,
    /// The delay after which a hedged attempt is sent.
    pub hedge: Option<Duration>,
    pub attempts_max: u32,
    /// The flows to draw: first attempts and retries if there is one class, or else one flow per
    /// class.
    pub streams: Vec<Stream>,
    /// The gauges of the retry policy, the guards (client-side protections such as circuit
    /// breakers) and admission control, in that order.
    pub gauges: Vec<Gauge>,
    /// The rate of new requests.
    pub requested: f64,
    pub retried: f64,
    /// The rate of retries that guards refuse to send.
    pub refused_retries: f64,
    /// The rate of attempts that workers finish.
    pub served: f64,
    /// The rate of requests whose clients get an answer.
    pub answered: f64,
    /// The rate of attempts whose work went into an error, or into a response that no client waits
    /// for.
    pub wasted: f64,
    /// Attempts refused by guards, refused by admission, and dropped at the server.
    pub lost: [FailureRates; 3],
    pub failed_attempts: FailureRates,
    /// The rates of requests that fail for good.
    pub failed: FailureRates,
    /// The highest attempt number sent within the window.
    pub highest_attempt: u32,
    pub backing_off: usize,
    /// The stream index of each waiting attempt, or `None` if its client has abandoned it. The
    /// oldest attempt comes first, or the newest under LIFO.
    pub queue: Vec<Option<u8>>,
    /// Whether the breaker of the tier's only client changed its state within the window.
    pub has_breaker_changed: bool,
    is_lifo: bool,
    /// The period over which attempts and their failures are counted.
    input_period: Period,
    /// The period over which the servers' work is counted.
    output_period: Period,
}

/// One drawn flow of attempts, with its rates per second.
pub struct Stream {
    pub name: String,
    pub colour: Colour,
    pub sent: f64,
    pub refused_by_guards: f64,
    pub refused_by_admission: f64,
}

/// Failure rates, indexed by `Failure`.
#[derive(Clone, Copy, Default)]
pub struct FailureRates([f64; Failure::ALL.len()]);

impl FailureRates {
    pub fn sum(&self) -> f64 {
        self.0.iter().sum()
    }

    /// Returns the most frequent failure reason, or `None` if nothing failed.
    pub fn most_frequent(&self) -> Option<Failure> {
        let max = self.0.iter().copied().fold(0.0, f64::max);
        self.0.iter().position(|rate| *rate == max && max > 0.0).map(|index| Failure::ALL[index].0)
    }
}

/// Formats a rate per second, with fewer decimals for larger values.
pub fn format_per_second(value: f64) -> String {
    if value > 0.0 && value < 0.1 {
        format_rate(value)
    } else {
        format!("{} /s", format_trimmed(value, u32::from(value < 20.0)))
    }
}

impl Model {
    /// Returns the model, unless the run has no clients.
    pub fn from_frame(frame: &Frame, lang: Lang) -> Option<Self> {
        let world = frame.world();
        let trace = frame.trace();
        let sources: Vec<_> = world.clients().take(SOURCES_MAX).collect();
        let tier = (!sources.is_empty()).then(|| Tier::new(frame, lang, &sources))?;
        let requests = frame.view.metrics.clients().map_or(0, |metrics| metrics.requests);
        let mean_rate = requests as f64 / frame.view.now.as_secs_f64().max(1.0);
        let (from, to) = window(frame, &trace, mean_rate);
        let mut model =
            Self { tier, window: to.since(from), full_rate: (1.2 * mean_rate).max(1e-9) };
        let events = || recent_events::events_since(frame, &trace, from);
        let period = Period::new(from, to);
        model.tier.set_periods(period, frame.view.now, events());
        let mut counter = RateCounter { world: &world, trace: &trace, period, retries: vec![] };
        for event in events() {
            counter.count(&mut model, event);
        }
        model.fill_queues(frame, &world);
        let tier = &model.tier;
        let offered = tier.streams.iter().map(|stream| stream.sent + stream.refused_by_guards);
        model.full_rate =
            offered.chain([tier.answered, tier.wasted]).fold(model.full_rate, f64::max);
        Some(model)
    }

    fn tier(&mut self, class: ClassId) -> Option<&mut Tier> {
        Some(&mut self.tier).filter(|tier| tier.classes.contains(&class))
    }

    fn fill_queues(&mut self, frame: &Frame, world: &World) {
        let abandoned = frame.view.metrics.clients().map_or(&[][..], |metrics| &metrics.abandoned);
        for (task, class, attempt) in world.waiting_attempts() {
            if let Some(tier) = self.tier(class) {
                let stream = tier.stream_index(class, attempt) as u8;
                tier.queue.push(abandoned.binary_search(&task).is_err().then_some(stream));
            }
        }
        if self.tier.is_lifo {
            self.tier.queue.reverse();
        }
    }
}

impl Tier {
    fn new(frame: &Frame, lang: Lang, sources: &[ClientGroupView]) -> Self {
        let mut classes = Vec::new();
        for source in sources {
            if !classes.contains(&source.class()) {
                classes.push(source.class());
            }
        }
        let names: Vec<_> = classes.iter().map(|class| frame.class_name(lang, *class)).collect();
        let serves = |node: &NodeId| {
            sources.iter().any(|source| source.nodes().is_empty() || source.nodes().contains(node))
        };

        let attempts_max =
            sources.iter().map(|source| source.retry_schedule().attempts).max().unwrap_or(1);
        let hedge = sources[0].retry_schedule().hedge;
        let stream = |name: &str, colour| Stream {
            name: name.to_owned(),
            colour,
            sent: 0.0,
            refused_by_guards: 0.0,
            refused_by_admission: 0.0,
        };
        let mut streams: Vec<_> = match classes.len() {
            1 if attempts_max == 1 => vec![stream(lang.translate(Text::Requests), Colour::Indigo)],
            1 => vec![
                stream(lang.translate(Text::RequestsFirstAttempts), Colour::Indigo),
                stream(
                    lang.translate(if hedge.is_some() {
                        Text::RequestsHedges
                    } else {
                        Text::RequestsRetries
                    }),
                    Colour::Orange,
                ),
            ],
            _ => names
                .iter()
                .zip(&classes)
                .take(STREAMS_MAX)
                .map(|(name, id)| stream(name, Colour::for_class(id.0)))
                .collect(),
        };
        if classes.len() > STREAMS_MAX {
            streams[STREAMS_MAX - 1].name = lang.translate_with(
                Text::PictureOmittedCount,
                &[&(classes.len() - STREAMS_MAX + 1).to_string()],
            );
        }

        Self {
            name: names.join(lang.translate(Text::ListComma)),
            nodes: frame.view.workers.iter().map(|worker| worker.id).filter(serves).collect(),
            clients: sources.iter().map(|source| source.count()).sum(),
            is_lifo: sources[0].queue_policy().key() == "lifo",
            timeout: sources[0].timeout(),
            gauges: gauge::tier_gauges(frame, lang, sources),
            backing_off: if attempts_max > 1 {
                sources.iter().map(|source| source.backing_off_count()).sum()
            } else {
                0
            },
            classes,
            hedge,
            attempts_max,
            streams,
            ..Self::default()
        }
    }

    /// Shortens the periods to the time since the last abrupt change. Otherwise a stopped server
    /// would seem to answer, and an open breaker to let calls pass, for a whole window.
    fn set_periods<'a>(
        &mut self,
        window: Period,
        now: Time,
        events: impl Iterator<Item = &'a Event>,
    ) {
        self.input_period = window;
        self.output_period = window;

        for event in events {
            match (&event.kind, event.site) {
                (
                    EventKind::NodePaused { node }
                    | EventKind::NodeResumed { node }
                    | EventKind::NodeCrashed { node, .. }
                    | EventKind::NodeRestarted { node }
                    | EventKind::NodeSlowed { node, .. },
                    _,
                ) if self.nodes.contains(node) => self.output_period = window.since(event.at, now),
                (_, Site::Client(class))
                    if self.clients == 1
                        && self.classes == [class]
                        && recent_events::new_circuit(event).is_some() =>
                {
                    self.has_breaker_changed = true;
                    self.input_period = window.since(event.at, now);
                }
                _ => {}
            }
        }
    }

    /// Returns the amount that a failure at the time `at` adds to the rate of its `reason`. Servers
    /// can be reached again from the moment of their restart, so earlier failures no longer count.
    fn failure_rate(&self, reason: Failure, at: Time) -> f64 {
        let period =
            if reason == Failure::Unreachable { self.output_period } else { self.input_period };
        period.rate_of(at)
    }

    /// Returns the stream index for the given `class` and one-based `attempt` number.
    fn stream_index(&self, class: ClassId, attempt: u32) -> usize {
        let index = match self.classes.len() {
            1 => usize::from(attempt > 1),
            _ => self.classes.iter().position(|candidate| *candidate == class).unwrap_or(0),
        };
        index.min(self.streams.len() - 1)
    }

    pub fn sent_rate(&self) -> f64 {
        self.streams.iter().map(|stream| stream.sent).sum()
    }

    pub fn abandoned_count(&self) -> usize {
        self.queue.iter().filter(|stream| stream.is_none()).count()
    }

    /// Returns the colour for the goodput: red if more requests fail than are answered, or if
    /// requests are made and none is answered.
    pub fn goodput_colour(&self) -> Colour {
        if self.failed.sum() > self.answered || self.answered == 0.0 && self.requested > 0.0 {
            Colour::Bad
        } else {
            Colour::Good
        }
    }
}

/// An accumulator that turns events into rates.
struct RateCounter<'a> {
    world: &'a World,
    trace: &'a Trace,
    /// The period over which new requests are counted.
    period: Period,
    /// The task IDs of the retries sent within the window, in ascending order.
    retries: Vec<TaskId>,
}

impl RateCounter<'_> {
    fn count(&mut self, model: &mut Model, event: &Event) -> Option<()> {
        let at = event.at;
        match (&event.kind, event.site) {
            (&EventKind::TaskArrived { task, class, .. }, _) => {
                let cause = event.cause.and_then(|cause| self.trace.get(cause));
                let is_retry = cause.is_some_and(|cause| match &cause.kind {
                    EventKind::Resilience(incident) => {
                        matches!(**incident, ResilienceEvent::RequestRetried { .. })
                    }
                    _ => false,
                });
                if is_retry {
                    self.retries.push(task);
                }

                let tier = model.tier(class)?;
                let stream = tier.stream_index(class, 1 + u32::from(is_retry));
                tier.streams[stream].sent += tier.input_period.rate_of(at);
                tier.highest_attempt = tier.highest_attempt.max(1);
            }
            (EventKind::TaskFinished { .. }, _) => {
                model.tier.served += model.tier.output_period.rate_of(at)
            }
            (EventKind::Resilience(incident), Site::Client(class)) => {
                self.count_client_incident(model.tier(class)?, class, incident, at)
            }
            (EventKind::Resilience(incident), site) => {
                let ResilienceEvent::TaskDropped { task, reason, admit: admission_rule, .. } =
                    **incident
                else {
                    return None;
                };
                if reason == Failure::Cancelled {
                    return None;
                }

                // The world discards tasks soon after they end.
                let class = self.world.class_of(task).or(model.tier.classes.first().copied())?;
                let tier = model.tier(class)?;
                let is_refused = admission_rule.is_some() && site == Site::Gateway;
                tier.lost[if is_refused { LOST_AT_ADMISSION } else { LOST_AT_SERVER }].0
                    [reason as usize] += tier.failure_rate(reason, at);
                let stream = tier
                    .stream_index(class, 1 + u32::from(self.retries.binary_search(&task).is_ok()));
                tier.streams[stream].refused_by_admission +=
                    if is_refused { tier.input_period.rate_of(at) } else { 0.0 };
            }
            _ => {}
        }
        Some(())
    }

    fn count_client_incident(
        &self,
        tier: &mut Tier,
        class: ClassId,
        incident: &ResilienceEvent,
        at: Time,
    ) {
        match *incident {
            ResilienceEvent::RequestStarted { .. } => tier.requested += self.period.rate_of(at),
            ResilienceEvent::RequestAnswered { .. } => {
                tier.answered += tier.output_period.rate_of(at)
            }
            ResilienceEvent::WorkWasted { .. } => tier.wasted += tier.output_period.rate_of(at),
            ResilienceEvent::AttemptFailed { reason, .. } => {
                tier.failed_attempts.0[reason as usize] += tier.failure_rate(reason, at)
            }
            ResilienceEvent::RequestRetried { attempt, .. } => {
                tier.retried += tier.input_period.rate_of(at);
                tier.highest_attempt = tier.highest_attempt.max(attempt);
            }
            ResilienceEvent::RequestFailed { reason, attempts, guard, .. } => {
                tier.failed.0[reason as usize] += tier.failure_rate(reason, at);
                if guard.is_some() || reason == Failure::ConcurrencyLimit {
                    tier.lost[LOST_AT_GUARD].0[reason as usize] += tier.input_period.rate_of(at);
                    if attempts > 0 {
                        tier.refused_retries += tier.input_period.rate_of(at);
                    }
                    let stream = tier.stream_index(class, attempts + 1);
                    tier.streams[stream].refused_by_guards += tier.input_period.rate_of(at);
                }
            }
            _ => {}
        }
    }
}
