//! Sinks: the consumers of a stream of events.

use super::{DecisionCandidate, Event, Fingerprint};

/// A consumer of simulation events.
pub trait Sink {
    /// Whether the sink uses events. If not, the simulation does not even construct them.
    const ON: bool = true;

    /// Consumes `event` and the candidates that were compared for its decision.
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]);

    /// Returns this sink in the type-erased form that the simulation uses. A sink that only hashes
    /// returns its fingerprint (the running hash of all events) instead of itself.
    #[doc(hidden)]
    fn as_any_sink(&mut self) -> AnySink<'_>
    where
        Self: Sized,
    {
        AnySink::new(self)
    }
}

impl Sink for () {
    const ON: bool = false;

    #[inline]
    fn emit(&mut self, _event: Event, _candidates: &[DecisionCandidate]) {}
}

impl<A: Sink, B: Sink> Sink for (&mut A, &mut B) {
    const ON: bool = A::ON || B::ON;

    #[inline]
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        match (A::ON, B::ON) {
            (true, true) => {
                self.0.emit(event.clone(), candidates);
                self.1.emit(event, candidates);
            }
            (true, false) => self.0.emit(event, candidates),
            (false, _) => self.1.emit(event, candidates),
        }
    }
}

/// A sink that accepts events and drops them, for replaying to a time whose history is already
/// recorded.
#[derive(Clone, Copy, Debug, Default)]
pub struct Discard;

impl Sink for Discard {
    fn emit(&mut self, _event: Event, _candidates: &[DecisionCandidate]) {}
}

/// A type-erased sink, so that the simulation is compiled once instead of once per sink type.
pub struct AnySink<'a> {
    /// Whether the sink uses events.
    pub is_enabled: bool,
    target: Target<'a>,
}

#[repr(u8)] // an explicit tag is faster to test than a niche-encoded one
enum Target<'a> {
    /// A fingerprint, which is the only sink in most runs. It can hash an event from its parts, so
    /// that the event is never built.
    Fingerprint(&'a mut Fingerprint),
    Other(&'a mut dyn Emit),
}

impl<'a> AnySink<'a> {
    pub(super) fn new<S: Sink>(sink: &'a mut S) -> Self {
        Self { is_enabled: S::ON, target: Target::Other(sink) }
    }

    pub(super) fn hashing(fingerprint: &'a mut Fingerprint) -> Self {
        Self { is_enabled: true, target: Target::Fingerprint(fingerprint) }
    }

    /// Passes an event to the sink, as [`Sink::emit`] does.
    #[inline]
    pub fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        let sink: &mut dyn Emit = match &mut self.target {
            Target::Fingerprint(fingerprint) => *fingerprint,
            Target::Other(sink) => *sink,
        };
        sink.emit(event, candidates);
    }

    /// Returns the fingerprint, if it is the only consumer of events.
    #[inline(always)]
    pub fn fingerprint(&mut self) -> Option<&mut Fingerprint> {
        match &mut self.target {
            Target::Fingerprint(fingerprint) => Some(fingerprint),
            Target::Other(_) => None,
        }
    }
}

/// The dyn-compatible part of [`Sink`], without its associated constant.
trait Emit {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]);
}

impl<S: Sink> Emit for S {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        Sink::emit(self, event, candidates);
    }
}
