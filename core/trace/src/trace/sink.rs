//! Sinks: the consumers of a stream of events.

use super::{Candidate, Event, Fingerprint};

/// False where the size of the code matters more than its speed: on a page.
const INLINES: bool = cfg!(inline_hot_paths);

/// Where events go.
pub trait Sink {
    /// False when events are ignored: then the world does not even make them.
    const ON: bool = true;

    /// Takes an event and what was compared for its decision.
    fn emit(&mut self, event: Event, candidates: &[Candidate]);

    /// This sink as the world takes it. One that only hashes gives its fingerprint instead of itself.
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
    fn emit(&mut self, _event: Event, _candidates: &[Candidate]) {}
}

impl<A: Sink, B: Sink> Sink for (&mut A, &mut B) {
    const ON: bool = A::ON || B::ON;

    #[inline]
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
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

/// Takes events and keeps none: for replaying to a moment whose past is already known.
#[derive(Clone, Copy, Debug, Default)]
pub struct Discard;

impl Sink for Discard {
    fn emit(&mut self, _event: Event, _candidates: &[Candidate]) {}
}

/// A sink of any kind behind one type, so that the world is compiled once, and not for each of them.
#[doc(hidden)]
pub struct AnySink<'a> {
    /// False when events are ignored.
    pub on: bool,
    target: Target<'a>,
}

enum Target<'a> {
    /// The only sink of most runs. It can hash an event from its parts, so that the event is never built.
    Fingerprint(&'a mut Fingerprint),
    Other(&'a mut dyn Emit),
}

impl<'a> AnySink<'a> {
    pub(super) fn new<S: Sink>(sink: &'a mut S) -> Self {
        Self { on: S::ON, target: Target::Other(sink) }
    }

    pub(super) fn hashing(fingerprint: &'a mut Fingerprint) -> Self {
        if INLINES { Self { on: true, target: Target::Fingerprint(fingerprint) } } else { Self::new(fingerprint) }
    }

    #[inline]
    pub fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        let sink: &mut dyn Emit = match &mut self.target {
            Target::Fingerprint(fingerprint) => *fingerprint,
            Target::Other(sink) => *sink,
        };
        sink.emit(event, candidates);
    }

    /// The fingerprint, where nothing else takes the events.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn fingerprint(&mut self) -> Option<&mut Fingerprint> {
        match &mut self.target {
            Target::Fingerprint(fingerprint) if INLINES => Some(fingerprint),
            _ => None,
        }
    }
}

/// What a sink does with an event, without the constant that keeps [`Sink`] from being a trait object.
trait Emit {
    fn emit(&mut self, event: Event, candidates: &[Candidate]);
}

impl<S: Sink> Emit for S {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        Sink::emit(self, event, candidates);
    }
}
