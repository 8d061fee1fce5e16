//! The JavaScript `Session` class: an interactive run of a scenario.

use crate::convert::{
    self, Limits, Options, parse_input, parse_number, parse_options, parse_time, to_js,
};
use crate::error::{JsException, record_call_for_panic_report};
use crate::headless::outcome_to_js;
use js_sys::Array;
use serde::Serialize;
use switchyard_api::causality;
use switchyard_api::clock::Time;
use switchyard_api::export::ndjson::Line;
use switchyard_api::ids::{Seq, TaskId};
use switchyard_api::link::RunLink;
use switchyard_api::session::{self, BranchId};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A run of a scenario: it goes forward and back, takes input, and branches. The same scenario,
/// seed and inputs give the same events everywhere, to the last bit.
///
/// Times are seconds since the start of the run. Events have numbers, counted from 0.
#[wasm_bindgen]
pub struct Session {
    inner: session::Session,
    /// A message about where the run diverges from the one recorded in its link, if it does.
    departure: Option<String>,
    /// The paths that the option `set` has replaced.
    set_paths: Vec<String>,
}

/// A branch of a session's timeline. Acting in the past creates a new branch and preserves the old
/// one.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Branch {
    /// The branch's number.
    id: u32,
    /// The name that the user gave the branch.
    name: Option<String>,
    /// The parent branch, or `None` for the first branch.
    parent: Option<u32>,
    /// The time at which the branch left its parent.
    from: Option<Time>,
    /// The time up to which the branch has been simulated.
    known_until: Time,
}

/// Registers this module's output types for `types.d.ts`.
#[cfg(test)]
pub fn declare_types(out: &mut crate::typescript::Declarations) {
    out.declare_output::<Branch>();
}

#[wasm_bindgen]
impl Session {
    /// Creates a session at the start of a scenario, or at the position recorded in a link.
    ///
    /// @throws {ScenarioError} The first problem in the scenario.
    /// @throws {LinkError} The link cannot be opened.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(
            unchecked_param_type = "ScenarioSource",
            param_description = "a built-in scenario's name, YAML or JSON, an object, or a link"
        )]
        scenario: JsValue,
        #[wasm_bindgen(
            unchecked_optional_param_type = "Options",
            param_description = "what of it is replaced"
        )]
        given: JsValue,
    ) -> Result<Self, JsException> {
        record_call_for_panic_report("new Session".to_owned())?;
        let overrides: Options = parse_options(&given)?;
        let (inner, departure) = convert::open_session(&scenario, &overrides)?;
        Ok(Self { inner, departure, set_paths: overrides.set.keys().cloned().collect() })
    }

    /// The current simulated time, in seconds.
    #[wasm_bindgen(getter)]
    pub fn now(&self) -> f64 {
        seconds(self.inner.now())
    }

    /// The time at which the run ends, or `Infinity` if the scenario sets no end.
    #[wasm_bindgen(getter)]
    pub fn until(&self) -> f64 {
        seconds(self.inner.until())
    }

    /// The time up to which this branch has been simulated, which is never before `now`.
    #[wasm_bindgen(getter, js_name = knownUntil)]
    pub fn known_until(&self) -> f64 {
        seconds(self.inner.simulated_until())
    }

    /// Whether the run has no further events.
    #[wasm_bindgen(getter, js_name = isOver)]
    pub fn is_over(&self) -> bool {
        self.inner.is_over()
    }

    /// The error of a script that has stopped the run, with its line.
    #[wasm_bindgen(getter, js_name = scriptError)]
    pub fn script_error(&self) -> Option<String> {
        self.inner.world().script_fault().map(ToString::to_string)
    }

    /// The number of events so far, which is also the sequence number of the next one.
    #[wasm_bindgen(getter)]
    pub fn events(&self) -> f64 {
        self.event_count() as f64
    }

    /// The hash of all events so far: 16 hexadecimal digits, equal on every host for equal runs.
    #[wasm_bindgen(getter)]
    pub fn fingerprint(&self) -> String {
        self.inner.fingerprint().to_string()
    }

    /// A message about where the run diverges, if it was opened from a link and differs in this
    /// version.
    #[wasm_bindgen(getter)]
    pub fn departure(&self) -> Option<String> {
        self.departure.clone()
    }

    /// Advances to the next event. Events that immediately cause one another happen in the same
    /// step.
    ///
    /// Returns the events that happened, or an empty array if none are left.
    #[wasm_bindgen(unchecked_return_type = "TraceEvent[]")]
    pub fn step(&mut self) -> Result<Array, JsException> {
        record_call_for_panic_report("step".to_owned())?;
        let before = self.event_count();
        self.inner.step();
        self.events_between(before, self.event_count())
    }

    /// Rewinds to just before the last event and any that happened in the same step.
    ///
    /// Returns the events that were undone, or an empty array at the start.
    #[wasm_bindgen(js_name = stepBack, unchecked_return_type = "TraceEvent[]")]
    pub fn step_back(&mut self) -> Result<Array, JsException> {
        record_call_for_panic_report("stepBack".to_owned())?;
        let before = self.event_count();
        self.inner.step_back();
        self.events_between(self.event_count(), before)
    }

    /// Seeks forward or back to the time `to`. Afterwards every event due at or before that time
    /// has happened.
    ///
    /// Returns true if the time was reached, and false if a limit was hit first.
    pub fn seek(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Time", param_description = "the moment")]
        to: JsValue,
        #[wasm_bindgen(
            unchecked_optional_param_type = "Limits",
            param_description = "how far to go at most"
        )]
        limits: JsValue,
    ) -> Result<bool, JsException> {
        let to = parse_time(&to)?;
        let limits = parse_options::<Limits>(&limits)?;
        record_call_for_panic_report(format!("seek {to}"))?;
        Ok(self.advance_within(to, limits))
    }

    /// Goes to the end of the run. A run without an end stops at the limit.
    ///
    /// Returns the metrics, the workers, the scenario's expectations, and whether the run has
    /// ended.
    #[wasm_bindgen(unchecked_return_type = "Outcome")]
    pub fn run(
        &mut self,
        #[wasm_bindgen(
            unchecked_optional_param_type = "Limits",
            param_description = "how far to go at most"
        )]
        limits: JsValue,
    ) -> Result<JsValue, JsException> {
        let limits = parse_options::<Limits>(&limits)?;
        record_call_for_panic_report("run".to_owned())?;
        self.advance_within(Time::NEVER, limits);
        self.report()
    }

    /// Applies an input, such as `"crash: w1"` or `{ crash: "leader" }`, at the next microsecond.
    /// Acting in the past creates a new branch and switches to it.
    ///
    /// Returns the events that the input caused immediately.
    ///
    /// @throws {ScenarioError} The input is malformed.
    /// @throws {RejectedError} The input cannot be applied now; nothing has changed.
    #[wasm_bindgen(unchecked_return_type = "TraceEvent[]")]
    pub fn act(
        &mut self,
        #[wasm_bindgen(
            unchecked_param_type = "string | Input | { flush: string } | { set_load: LoadChange }",
            param_description = "what to do"
        )]
        what: JsValue,
    ) -> Result<Array, JsException> {
        let input = parse_input(&what, self.inner.scenario())?;
        record_call_for_panic_report(format!("act {input:?} at {}", self.inner.now()))?;
        let first = self.inner.apply_input(input)?;
        self.events_between(first.0, self.event_count())
    }

    /// Returns the current state: the leader, the running and waiting tasks, the messages in
    /// flight, and the metrics.
    #[wasm_bindgen(unchecked_return_type = "View")]
    pub fn view(&self) -> Result<JsValue, JsException> {
        record_call_for_panic_report("view".to_owned())?;
        to_js(&self.inner.view())
    }

    /// Returns this branch's events up to now, oldest first. Long runs retain the newest 200,000
    /// events.
    #[wasm_bindgen(unchecked_return_type = "TraceEvent[]")]
    pub fn trace(
        &self,
        #[wasm_bindgen(
            unchecked_optional_param_type = "number",
            param_description = "the number of the first event wanted"
        )]
        since: Option<f64>,
    ) -> Result<Array, JsException> {
        record_call_for_panic_report("trace".to_owned())?;
        // Negative numbers and NaN become 0.
        let since = since.unwrap_or_default() as u64;
        self.events_between(since.max(self.inner.first_retained_seq().0), self.event_count())
    }

    /// Returns the bars of this branch's Gantt chart, ordered by start time, including those
    /// already simulated beyond `now`.
    #[wasm_bindgen(unchecked_return_type = "Span[]")]
    pub fn spans(&self) -> Result<JsValue, JsException> {
        record_call_for_panic_report("spans".to_owned())?;
        to_js(&self.inner.spans())
    }

    /// Returns the metrics and expectations as of now.
    #[wasm_bindgen(unchecked_return_type = "Outcome")]
    pub fn report(&self) -> Result<JsValue, JsException> {
        record_call_for_panic_report("report".to_owned())?;
        let view = self.inner.view();
        let fingerprint = self.inner.fingerprint();
        outcome_to_js(
            &self.inner.to_scenario(),
            &self.set_paths,
            &view,
            self.inner.world(),
            fingerprint,
        )
    }

    /// Returns the details of a task, or `undefined` if it does not exist or ended long ago.
    #[wasm_bindgen(unchecked_return_type = "TaskDetail | undefined")]
    pub fn task(
        &self,
        #[wasm_bindgen(unchecked_param_type = "TaskId", param_description = "which")] id: f64,
    ) -> Result<JsValue, JsException> {
        record_call_for_panic_report(format!("task {id}"))?;
        let task = parse_number(id, "id")?.and_then(|id| self.inner.task(TaskId(id)));
        task.map_or(Ok(JsValue::UNDEFINED), |task| to_js(&task))
    }

    /// Returns an event's chain of causes back to the workload, an input or the start, or
    /// `undefined` if the event is unknown.
    #[wasm_bindgen(unchecked_return_type = "Chain | undefined")]
    pub fn why(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Seq", param_description = "the event's number")]
        event: f64,
    ) -> Result<JsValue, JsException> {
        record_call_for_panic_report(format!("why {event}"))?;
        parse_number(event, "event")?
            .and_then(|event| causality::chain(&self.inner, Seq(event)))
            .map_or(Ok(JsValue::UNDEFINED), |chain| to_js(&chain))
    }

    /// Returns how the kube-scheduler's rules reached the placement that `event` reports, or
    /// `undefined` for other events.
    #[wasm_bindgen(unchecked_return_type = "FunnelView | undefined")]
    pub fn funnel(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Seq", param_description = "the event's number")]
        event: f64,
    ) -> Result<JsValue, JsException> {
        record_call_for_panic_report(format!("funnel {event}"))?;
        let funnel = parse_number(event, "event")?.and_then(|event| self.inner.funnel(Seq(event)));
        funnel.map_or(Ok(JsValue::UNDEFINED), |funnel| to_js(&funnel))
    }

    /// Returns the scenario with this branch's manual inputs added to its script, so that a new
    /// session reproduces the run.
    #[wasm_bindgen(unchecked_return_type = "Scenario")]
    pub fn scenario(&self) -> Result<JsValue, JsException> {
        record_call_for_panic_report("scenario".to_owned())?;
        to_js(&self.inner.to_scenario())
    }

    /// Returns the result of `scenario()` as human-readable YAML.
    pub fn yaml(&self) -> Result<String, JsException> {
        record_call_for_panic_report("yaml".to_owned())?;
        Ok(self.inner.to_scenario().to_yaml())
    }

    /// Returns this branch's manual inputs, in order.
    #[wasm_bindgen(unchecked_return_type = "Step[]")]
    pub fn inputs(&self) -> Result<JsValue, JsException> {
        record_call_for_panic_report("inputs".to_owned())?;
        to_js(&self.inner.inputs())
    }

    /// Returns a link to the current time with all branches, as the part after `#` in the
    /// playground's URL.
    pub fn link(&self) -> Result<String, JsException> {
        record_call_for_panic_report("link".to_owned())?;
        Ok(RunLink::from_session(&self.inner).encode())
    }

    /// The number of the present branch.
    #[wasm_bindgen(getter)]
    pub fn branch(&self) -> u32 {
        self.inner.branch().0
    }

    /// Returns all branches, oldest first. There are at most 16.
    #[wasm_bindgen(unchecked_return_type = "Branch[]")]
    pub fn branches(&self) -> Result<JsValue, JsException> {
        record_call_for_panic_report("branches".to_owned())?;
        let branch = |branch: session::BranchView| Branch {
            id: branch.id.0,
            name: branch.name.map(|name| name.to_string()),
            parent: branch.parent.map(|(parent, _)| parent.0),
            from: branch.parent.map(|(_, from)| from),
            known_until: branch.known_until,
        };
        to_js(&self.inner.branches().into_iter().map(branch).collect::<Vec<_>>())
    }

    /// Creates a branch at the current time, switches to it, and returns its number.
    pub fn fork(&mut self) -> Result<u32, JsException> {
        record_call_for_panic_report("fork".to_owned())?;
        Ok(self.inner.fork().0)
    }

    /// Switches to `branch`, at the current time or, if earlier, at the end of its simulated part.
    /// Returns false if there is no such branch.
    #[wasm_bindgen(js_name = switchTo)]
    pub fn switch_to(
        &mut self,
        #[wasm_bindgen(param_description = "its number")] branch: f64,
    ) -> Result<bool, JsException> {
        record_call_for_panic_report(format!("switchTo {branch}"))?;
        let Some(branch) = parse_number(branch, "branch")? else { return Ok(false) };
        self.inner.switch_branch(BranchId(branch));
        Ok(self.branch() == branch)
    }
}

impl Session {
    fn event_count(&self) -> u64 {
        self.inner.world().next_seq().0
    }

    fn advance_within(&mut self, to: Time, limits: Limits) -> bool {
        let before = self.event_count();
        limits.run_within(before, |steps| (self.inner.advance(to, steps), self.event_count()))
    }

    /// Returns the retained or just simulated events with sequence numbers in `since..until`.
    fn events_between(&self, since: u64, until: u64) -> Result<Array, JsException> {
        let events = Array::new();
        for (event, candidates) in self.inner.recent_events(Seq(since), Seq(until)) {
            // The options that a policy weighed, if the event is a decision. Each event has the
            // form of a line of the NDJSON export.
            let candidates: Vec<_> = candidates.copied().collect();
            events.push(&to_js(&Line { event, candidates: &candidates })?);
        }
        Ok(events)
    }
}

fn seconds(time: Time) -> f64 {
    if time == Time::NEVER { f64::INFINITY } else { time.as_secs_f64() }
}
