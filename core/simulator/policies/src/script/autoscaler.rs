//! A scripted horizontal autoscaler: `replicas(metrics)` replaces the built-in rule for the metric.
//! Its recommendation is rounded up, and then passes the autoscaler's windows, policies and bounds
//! like any other.

use super::runner::Runner;
use super::{Role, Script, records, scripted_entry};
use switchyard_base::clock::Time;
use switchyard_base::interpreter::{RecordKind, ScriptValue};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::policy::{Entry, Family};
use switchyard_base::rng::Rng;
use switchyard_text::phrase;

/// The family of autoscaler rules, which has no built-in policies, only scripts.
pub struct AutoscalerFamily;

impl Family for AutoscalerFamily {
    type Object = ScriptedAutoscaler;
    const NAME: &'static str = "autoscaler";
    const TABLE: &'static [Entry<ScriptedAutoscaler>] = &[];
    const SCRIPTED: Option<&'static ScriptSupport<ScriptedAutoscaler>> = Some(&ScriptSupport {
        entry: scripted_entry(
            "Recommends as many replicas as `replicas(metrics)` of a script returns.",
        ),
        // Compiling returns the script's adjustable parameters (sliders), which are not needed
        // here.
        check: |script| super::compile_and_list_params(Role::Autoscaler, script).map(drop),
        build: |script| Box::new(ScriptedAutoscaler::new(script, Rng::from_key(0, [0, 0]))),
    });
}

/// The measurements of an autoscaler. [`Role::names`] describes each field.
#[derive(Clone, Debug, Default)]
#[allow(missing_docs)]
pub struct AutoscalerMetrics {
    pub replicas: u32,
    pub ready: u32,
    /// The current value of the metric that is scaled on.
    pub value: f64,
    pub target: f64,
    /// The mean number of requests being served.
    pub busy: f64,
    /// The number of requests that a replica serves at once.
    pub slots: u32,
    /// The mean number of requests waiting or being served.
    pub backlog: f64,
    pub now: Time,
    pub service: String,
}

impl AutoscalerMetrics {
    /// Converts the metrics to the record that a script receives.
    pub fn to_record(&self) -> ScriptValue {
        let Self { replicas, ready, value, target, busy, slots, backlog, .. } = *self;
        let numbers = [replicas.into(), ready.into(), value, target, busy, slots.into(), backlog]
            .map(ScriptValue::Real);
        let others = [records::seconds(self.now.0), ScriptValue::Text(self.service.clone())];
        ScriptValue::Record(RecordKind::Metrics, numbers.into_iter().chain(others).collect())
    }
}

/// The scripted autoscaler of one service.
#[derive(Clone)]
pub struct ScriptedAutoscaler {
    runner: Runner,
    rng: Rng,
    /// The metrics that were last passed to the script.
    pub last_metrics: Option<AutoscalerMetrics>,
}

impl ScriptedAutoscaler {
    /// Creates an autoscaler with the script's initial state.
    pub fn new(script: &Script, rng: Rng) -> Self {
        Self { runner: Runner::new(Role::Autoscaler, script), rng, last_metrics: None }
    }

    /// Returns the number of replicas that the script recommends, or `None` after an error.
    pub fn recommend(&mut self, metrics: AutoscalerMetrics) -> Option<u32> {
        let record = self.last_metrics.insert(metrics).to_record();
        let value = self.runner.call("replicas", vec![record], self.rng.next_u64())?.value;
        let replicas = self.runner.require_number(
            "replicas",
            &value,
            f64::NEG_INFINITY,
            phrase!("a number", "数"),
        )?;
        // The cast saturates, so the result is between 0 and 65,535.
        Some(u32::from(libm::ceil(replicas) as u16))
    }
}
