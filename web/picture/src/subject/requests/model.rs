//! The rates of each layer over the last seconds, counted in the trace, and what waits in it now.

use super::gauge::{self, Gauge};
use crate::frame::Frame;
use crate::numbers::{format_rate, format_trimmed};
use crate::subject::past;
use crate::text::{Lang, Text};
use switchyard::clock::{Duration, SECOND, Time};
use switchyard::failure::Failure;
use switchyard::ids::{ClassId, NodeId, TaskId};
use switchyard::trace::{Event, EventKind, Incident, Site, Trace};
use switchyard::world::{Clients, World};
use switchyard_diagram::svg::Colour;

/// Rates move on in steps, so that they can be read.
const STEP: u64 = SECOND / 4;
/// The most sources that are read, and the most streams of a layer: further classes join the last.
const SOURCES_MAX: usize = 64;
const STREAMS_MAX: usize = 3;

pub struct Model {
    /// The outermost first.
    pub layers: Vec<Layer>,
    /// The stretch that rates are counted over.
    pub window: Duration,
    /// The rate of a flow that fills its lane.
    pub full_rate: f64,
}

/// The sources at one depth of their chains. Rates are by the second.
#[derive(Default)]
pub struct Layer {
    pub depth: usize,
    pub name: String,
    pub classes: Vec<ClassId>,
    pub nodes: Vec<NodeId>,
    pub clients: usize,
    pub timeout: Option<Duration>,
    pub hedge: Option<Duration>,
    pub attempts_max: u32,
    /// First tries and retries of one class, or else classes.
    pub streams: Vec<Stream>,
    /// Retry policy, guards, admission.
    pub gauges: Vec<Gauge>,
    pub requested: f64,
    pub retried: f64,
    pub served: f64,
    pub answered: f64,
    pub wasted: f64,
    /// Attempts refused by guards, refused by admission, and dropped at the server.
    pub lost: [FailureRates; 3],
    pub failed_attempts: FailureRates,
    pub failed: FailureRates,
    /// The highest number of an attempt that was sent.
    pub highest_attempt: u32,
    pub backing_off: usize,
    /// The stream of each waiting attempt, none if it is abandoned; the next to be served first.
    pub queue: Vec<Option<u8>>,
}

pub struct Stream {
    pub name: String,
    pub colour: Colour,
    pub sent: f64,
    /// Refused by guards, and by admission.
    pub refused: [f64; 2],
}

/// Rates by the reason of a failure.
#[derive(Clone, Copy, Default)]
pub struct FailureRates([f64; Failure::ALL.len()]);

impl FailureRates {
    pub fn sum(&self) -> f64 {
        self.0.iter().sum()
    }

    /// The most frequent reason.
    pub fn most_frequent(&self) -> Option<Failure> {
        let most = self.0.iter().copied().fold(0.0, f64::max);
        self.0.iter().position(|rate| *rate == most && most > 0.0).map(|place| Failure::ALL[place].0)
    }
}

/// A rate with no more digits than matter.
pub fn format_per_second(value: f64) -> String {
    if value > 0.0 && value < 0.1 {
        format_rate(value)
    } else {
        format!("{} /s", format_trimmed(value, u32::from(value < 20.0)))
    }
}

impl Model {
    pub fn of(frame: &Frame, lang: Lang) -> Self {
        let world = past::world(frame);
        let trace = frame.trace();
        let sources: Vec<_> = world.clients().take(SOURCES_MAX).collect();
        let at_depth = |depth| sources.iter().copied().filter(|it| it.depth() == depth).collect::<Vec<_>>();
        let groups = (0..).map(at_depth).take_while(|group| !group.is_empty());
        let layers = groups.map(|group| Layer::new(frame, lang, &group)).collect();
        let requests = frame.view.metrics.clients().map_or(0, |figures| figures.requests);
        let mean = requests as f64 / frame.view.now.as_secs_f64().max(1.0);
        let (from, to) = window(frame, &trace, mean);
        let mut model = Self { layers, window: to.since(from), full_rate: (1.2 * mean).max(1e-9) };
        let mut counter =
            Counter { world: &world, trace: &trace, rate_per_event: 1.0 / model.window.as_secs_f64(), retries: vec![] };
        for event in past::events_since(frame, &trace, from).take_while(|event| event.at < to) {
            counter.count(&mut model, event);
        }
        model.fill_queues(frame, &world);
        for layer in &model.layers {
            let offered = layer.streams.iter().map(|stream| stream.sent + stream.refused[0]);
            model.full_rate = offered.chain([layer.answered, layer.wasted]).fold(model.full_rate, f64::max);
        }
        model
    }

    fn layer(&mut self, class: ClassId) -> Option<&mut Layer> {
        self.layers.iter_mut().find(|layer| layer.classes.contains(&class))
    }

    fn fill_queues(&mut self, frame: &Frame, world: &World) {
        let abandoned = frame.view.metrics.clients().map_or(&[][..], |figures| &figures.abandoned);
        for (task, class, number) in world.waiting_attempts() {
            if let Some(layer) = self.layer(class) {
                let stream = layer.stream(class, number) as u8;
                layer.queue.push(abandoned.binary_search(&task).is_err().then_some(stream));
            }
        }
        if frame.view.queue_policy.key == "lifo" {
            self.layers.iter_mut().for_each(|layer| layer.queue.reverse());
        }
    }
}

/// Two seconds, or what eight requests take; less where the events of that time are out of reach.
fn window(frame: &Frame, trace: &Trace, mean: f64) -> (Time, Time) {
    let now = frame.view.now;
    let horizon = past::window_start(frame, trace);
    let length = if mean < 1.0 { ((8.0 / mean.max(1e-6)) as u64).next_power_of_two() } else { 2 } * SECOND;
    let to = Time(now.0 - now.0 % STEP);
    if to == Time::ZERO && horizon == to {
        (to, Time(STEP))
    } else if horizon.0 + STEP <= to.0 || horizon == Time::ZERO {
        (Time(to.0.saturating_sub(length)).max(horizon), to)
    } else {
        (horizon, now + Duration(1))
    }
}

impl Layer {
    fn new(frame: &Frame, lang: Lang, sources: &[Clients]) -> Self {
        let mut classes = Vec::new();
        for source in sources {
            classes.extend(Some(source.class()).filter(|class| !classes.contains(class)));
        }
        let names: Vec<_> = classes.iter().map(|class| frame.class_name(lang, *class)).collect();
        let serves = |node: &NodeId| sources.iter().any(|it| it.nodes().is_empty() || it.nodes().contains(node));
        let attempts_max = sources.iter().map(|source| source.schedule().attempts).max().unwrap_or(1);
        let hedge = sources[0].schedule().hedge;
        let stream = |name: &str, colour| Stream { name: name.to_owned(), colour, sent: 0.0, refused: [0.0; 2] };
        let mut streams: Vec<_> = match classes.len() {
            1 if attempts_max == 1 => vec![stream(lang.translate(Text::Requests), Colour::Class0)],
            1 => vec![
                stream(lang.translate(Text::RequestsFirst), Colour::Class0),
                stream(
                    lang.translate(if hedge.is_some() { Text::RequestsCopies } else { Text::RequestsRetries }),
                    Colour::Class1,
                ),
            ],
            _ => names
                .iter()
                .zip(&classes)
                .take(STREAMS_MAX)
                .map(|(name, id)| stream(name, Colour::class(id.0)))
                .collect(),
        };
        if classes.len() > STREAMS_MAX {
            streams[STREAMS_MAX - 1].name =
                lang.fill(Text::PictureMore, &[&(classes.len() - STREAMS_MAX + 1).to_string()]);
        }
        Self {
            depth: sources[0].depth(),
            name: names.join(lang.translate(Text::ListComma)),
            nodes: frame.view.workers.iter().map(|worker| worker.id).filter(serves).collect(),
            clients: sources.iter().map(|source| source.count()).sum(),
            timeout: sources[0].timeout(),
            gauges: gauge::all(frame, lang, sources),
            backing_off: sources.iter().filter(|_| attempts_max > 1).map(|source| source.backing_off()).sum(),
            classes,
            hedge,
            attempts_max,
            streams,
            ..Self::default()
        }
    }

    /// The stream of an attempt with this number.
    fn stream(&self, class: ClassId, number: u32) -> usize {
        let place = match self.classes.len() {
            1 => usize::from(number > 1),
            _ => self.classes.iter().position(|own| *own == class).unwrap_or(0),
        };
        place.min(self.streams.len() - 1)
    }

    pub fn sent(&self) -> f64 {
        self.streams.iter().map(|stream| stream.sent).sum()
    }

    pub fn abandoned(&self) -> usize {
        self.queue.iter().filter(|stream| stream.is_none()).count()
    }

    /// Red when more requests fail than are answered.
    pub fn goodput_colour(&self) -> Colour {
        if self.failed.sum() > self.answered || self.answered == 0.0 && self.requested > 0.0 {
            Colour::Bad
        } else {
            Colour::Good
        }
    }
}

/// Adds events to the rates.
struct Counter<'a> {
    world: &'a World,
    trace: &'a Trace,
    /// What one event adds to a rate.
    rate_per_event: f64,
    /// The retries that were sent in the window, ascending.
    retries: Vec<TaskId>,
}

impl Counter<'_> {
    fn count(&mut self, model: &mut Model, event: &Event) -> Option<()> {
        match (&event.kind, event.site) {
            (&EventKind::TaskArrived { task, class, .. }, _) => {
                let cause = event.cause.and_then(|cause| self.trace.get(cause));
                let is_retry = matches!(cause.map(|it| &it.kind), Some(EventKind::Resilience(it)) if matches!(**it, Incident::RequestRetried { .. }));
                self.retries.extend(is_retry.then_some(task));
                let layer = model.layer(class)?;
                let stream = layer.stream(class, 1 + u32::from(is_retry));
                layer.streams[stream].sent += self.rate_per_event;
                layer.highest_attempt = layer.highest_attempt.max(1);
            }
            (&EventKind::TaskFinished { task, .. }, _) => {
                let class = self.class_of(model, task, event.site)?;
                model.layer(class)?.served += self.rate_per_event;
            }
            (EventKind::Resilience(incident), Site::Client(class)) => {
                self.at_client(model.layer(class)?, class, incident)
            }
            (EventKind::Resilience(incident), site) => {
                let Incident::TaskDropped { task, reason, admit, .. } = **incident else { return None };
                let class = self.class_of(model, task, site).filter(|_| reason != Failure::Cancelled)?;
                let layer = model.layer(class)?;
                let is_refused = admit.is_some() && site == Site::Gateway;
                layer.lost[if is_refused { 1 } else { 2 }].0[reason as usize] += self.rate_per_event;
                let stream = layer.stream(class, 1 + u32::from(self.retries.binary_search(&task).is_ok()));
                layer.streams[stream].refused[1] += if is_refused { self.rate_per_event } else { 0.0 };
            }
            _ => {}
        }
        Some(())
    }

    /// The world forgets tasks soon after their end: then the first class that is served at the site.
    fn class_of(&self, model: &Model, task: TaskId, site: Site) -> Option<ClassId> {
        let serves = |layer: &&Layer| if let Site::Worker(node) = site { layer.nodes.contains(&node) } else { true };
        self.world.class_of(task).or_else(|| model.layers.iter().find(serves)?.classes.first().copied())
    }

    fn at_client(&self, layer: &mut Layer, class: ClassId, incident: &Incident) {
        match *incident {
            Incident::RequestStarted { .. } => layer.requested += self.rate_per_event,
            Incident::RequestAnswered { .. } => layer.answered += self.rate_per_event,
            Incident::WorkWasted { .. } => layer.wasted += self.rate_per_event,
            Incident::AttemptFailed { reason, .. } => layer.failed_attempts.0[reason as usize] += self.rate_per_event,
            Incident::RequestRetried { attempt, .. } => {
                layer.retried += self.rate_per_event;
                layer.highest_attempt = layer.highest_attempt.max(attempt);
            }
            Incident::RequestFailed { reason, attempts, guard, .. } => {
                layer.failed.0[reason as usize] += self.rate_per_event;
                if guard.is_some() || reason == Failure::ConcurrencyLimit {
                    layer.lost[0].0[reason as usize] += self.rate_per_event;
                    let stream = layer.stream(class, attempts + 1);
                    layer.streams[stream].refused[0] += self.rate_per_event;
                }
            }
            _ => {}
        }
    }
}
