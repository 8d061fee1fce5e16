//! Replays a run for the spans of one request: once to choose the request, and again to record it.

use super::Requests;
use super::span_recorder::SpanRecorder;
use crate::spans::{RequestChoice, SpanError, SpanTree};
use crate::stats::Reservoir;
use crate::world::World;
use crate::world::context::read_context;
use std::collections::BTreeSet;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::RequestId;
use switchyard_trace::trace::{DecisionCandidate, Event, ResilienceEvent, Sink};

/// The maximum number of answers among which a percentile is chosen. More are sampled.
const ANSWERS_MAX: usize = 1_000_000;

/// The computation of [`World::request_spans`] in portions, for callers that must stay responsive.
pub struct SpanReplay {
    world: World,
    choice: RequestChoice,
    pass: Pass,
    events: StepEvents,
}

enum Pass {
    Choosing { candidates: Candidates, start: Box<World> },
    Recording(SpanRecorder),
}

/// The outermost requests that began after the warm-up.
#[derive(Default)]
struct Candidates {
    open: BTreeSet<RequestId>,
    /// A uniform sample of the answered requests, with their latencies.
    answers: Reservoir<(Duration, RequestId), ANSWERS_MAX>,
    slowest: Option<(Duration, RequestId)>,
    first_failed: Option<RequestId>,
}

/// The events of one step.
#[derive(Default)]
struct StepEvents(Vec<Event>);

impl World {
    /// Returns the spans of a request that has yet to begin, so call it on a new world. A copy of
    /// the world runs at most twice to its end, and the world itself is unchanged.
    ///
    /// # Errors
    /// Returns an error if the rest of the run has no such request.
    pub fn request_spans(&self, choice: RequestChoice) -> Result<SpanTree, SpanError> {
        SpanReplay::new(self.clone(), choice)?.finish()
    }
}

impl SpanReplay {
    /// Prepares to find `choice` among the requests that `world` has yet to begin.
    ///
    /// # Errors
    /// Returns an error if the world has no clients that wait for answers.
    pub fn new(mut world: World, choice: RequestChoice) -> Result<Self, SpanError> {
        if !world.extensions.has_clients() {
            return Err(SpanError::NoClients);
        }
        world.record_calls();
        let pass = match choice {
            RequestChoice::Id(request) => Pass::Recording(SpanRecorder::new(request)),
            _ => {
                Pass::Choosing { candidates: Candidates::default(), start: Box::new(world.clone()) }
            }
        };
        Ok(Self { world, choice, pass, events: StepEvents::default() })
    }

    /// Takes at most `steps` steps. Returns whether the replay is complete.
    pub fn advance(&mut self, steps: u64) -> bool {
        (0..steps).any(|_| self.step())
    }

    /// Returns the world that is being replayed. It starts over once the request is chosen.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Completes the replay and returns the spans.
    ///
    /// # Errors
    /// Returns an error if the run has no such request.
    pub fn finish(mut self) -> Result<SpanTree, SpanError> {
        self.advance(u64::MAX);
        self.into_spans()
    }

    /// Returns the spans so far. Those that have not ended are marked as unfinished.
    ///
    /// # Errors
    /// Returns an error if the replay has not reached the request.
    pub fn into_spans(self) -> Result<SpanTree, SpanError> {
        let tree = match self.pass {
            Pass::Recording(recorder) => recorder.finish(self.world.now()),
            Pass::Choosing { .. } => None,
        };
        tree.ok_or(SpanError::NotFound(self.choice))
    }

    /// Takes one step. Returns whether the replay is complete.
    fn step(&mut self) -> bool {
        self.events.0.clear();
        if let Some(calls) = &mut self.world.extensions.expect_requests_mut().begun_calls {
            calls.clear();
        }
        let is_over = self.world.run_with_step_limit(Time::NEVER, 1, &mut self.events);
        let is_end_of_instant = self.world.next_time() != Some(self.world.now());

        let world = &self.world;
        let requests = world.extensions.requests().expect("`new` has found clients");
        match &mut self.pass {
            Pass::Recording(recorder) => {
                let cx = &read_context!(world);
                for event in &self.events.0 {
                    recorder.on_event(event, cx, requests);
                }
                if is_end_of_instant {
                    recorder.update_phases(cx, requests);
                }
                is_over || recorder.is_complete()
            }
            Pass::Choosing { candidates, start } => {
                if world.now() >= world.setup.warm_up_end {
                    for event in &self.events.0 {
                        candidates.on_event(event, requests);
                    }
                }

                // A run that a script has stopped stays as it is, so the caller sees the fault.
                let chosen =
                    candidates.choose(self.choice, is_over && world.script_fault().is_none());
                let Some(request) = chosen else { return is_over };
                std::mem::swap(&mut self.world, &mut **start);
                self.pass = Pass::Recording(SpanRecorder::new(request));
                false
            }
        }
    }
}

impl Candidates {
    fn on_event(&mut self, event: &Event, requests: &Requests) {
        match event.kind.resilience_event() {
            Some(ResilienceEvent::RequestStarted { request, .. })
                if requests.begun_call(request).is_none() =>
            {
                self.open.insert(request);
            }
            Some(ResilienceEvent::RequestAnswered { request, latency, .. })
                if self.open.remove(&request) =>
            {
                self.slowest = self.slowest.max(Some((latency, request)));
                self.answers.add((latency, request));
            }
            Some(ResilienceEvent::RequestFailed { request, .. }) if self.open.remove(&request) => {
                self.first_failed.get_or_insert(request);
            }
            _ => {}
        }
    }

    /// Returns the request that `choice` means, if that is known. `is_over` is whether the run has
    /// ended.
    fn choose(&mut self, choice: RequestChoice, is_over: bool) -> Option<RequestId> {
        let percent = match choice {
            RequestChoice::Id(request) => return Some(request),
            RequestChoice::Failed => return self.first_failed,
            _ if !is_over => return None,
            RequestChoice::Slowest => return self.slowest.map(|(_, request)| request),
            RequestChoice::Median => 50,
            RequestChoice::P99 => 99,
        };
        self.answers.sort_by_key(|(latency, request)| (latency.0, request.0));
        self.answers.percentile(percent).map(|(_, request)| request)
    }
}

impl Sink for StepEvents {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        self.0.push(event);
    }
}
