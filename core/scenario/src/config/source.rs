//! The scenario keys that a workload source has gained since [`Source`] was released, and their
//! checks. Adding fields to that struct would break its API.

use super::owner::Owner;
use crate::check::CheckResult;
use crate::check::common::{check_distribution, distribution_problem};
use crate::{Call, Distribution, Problem, ServiceTime, Source, TaskAdditions, is_default};
use serde::{Deserialize, Serialize};
use switchyard_text::phrase;

/// The keys that [`crate::Source`] has no field for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SourceAdditions {
    /// Downstream class that each task calls when its own work is done, or a list of calls that it
    /// makes in turn. A class that is only called needs no `arrivals`. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "crate::schema::calls"))]
    pub calls: Vec<Call>,
    /// Whether a task keeps its CPU on the worker until its calls are answered, as a thread of a
    /// pool does. Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub holds_worker: bool,
    /// Service time distribution: the work of a generated task, as time on a worker of speed 1.
    /// Required unless the source lists its `tasks`. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "crate::schema::service"))]
    pub service: Option<ServiceTime>,
    /// Name of the service whose containers run the tasks of the class; needs early binding.
    /// Default: the service that `autoscale` names for the class, or none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub served_by: Option<String>,
    /// Patience: the time after which a client withdraws an attempt that has not started, which
    /// counts as a timeout. Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub patience: Option<Distribution>,
    /// The additions of each task, indexed like `Source::tasks`. Trailing tasks without additions
    /// are omitted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub tasks: Vec<TaskAdditions>,
    // Identifies the source that these keys belong to, to detect edits that separate the two.
    #[serde(skip)]
    pub(super) owner: Owner,
}

impl SourceAdditions {
    /// Gives the released fields of `source` the closest values that they can hold.
    pub(super) fn apply_to(&self, source: &mut Source) {
        if let Some(call) = self.calls.first() {
            source.calls = Some(call.class.clone());
        }
        if let Some(time) = &self.service {
            source.service = Some(Distribution::Fixed(time.mean()));
        }
        if self.patience.is_some() && !source.has_clients() {
            source.clients = Some(1);
        }
    }

    /// Checks the keys that concern only `source`. The path of a problem is relative to the source.
    pub(crate) fn check(&self, source: &Source) -> CheckResult {
        if !source.has_clients() && (self.patience.is_some() || !self.calls.is_empty()) {
            return Err(Problem::new(
                "",
                phrase!(
                    "calls and patience need clients: join the parts with RunConfig::new",
                    "calls 和 patience 需要客户端：请用 RunConfig::new 组合这两部分"
                ),
            ));
        }
        for (index, call) in self.calls.iter().enumerate() {
            call.check().map_err(|problem| problem.within(index).within("calls"))?;
        }
        if let Some(time) = &self.service {
            time.sampler()
                .map_err(|error| distribution_problem(error, time.kind()).within("service"))?;
        }
        self.patience.as_ref().map_or(Ok(()), |patience| check_distribution("patience", patience))
    }
}
