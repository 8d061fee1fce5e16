//! Protocol comparison: the consensus protocols that a scenario runs side by side, and the probe
//! client that measures them.

use super::{Input, Step};
use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};
use switchyard_consensus::ControlPolicy;

/// Comparison of consensus protocols under the same network conditions. Delays and losses depend
/// only on the link and the millisecond, and election timeouts only on how many expired before,
/// however many messages a protocol sends.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Compare {
    /// Protocols to run beside `control`, at most 5. They inherit its size, timers and disk
    /// settings where they keep their own defaults. Default: none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub with: Vec<ControlPolicy>,
    /// Interval at which a probe client writes to the leader known to the gateway; 0 turns the
    /// probe off. Default 10 ms.
    pub probe: Duration,
    /// Probe timeout: a write that takes longer starts an outage. Default 100 ms.
    pub timeout: Duration,
}

impl Default for Compare {
    fn default() -> Self {
        Self {
            with: Vec::new(),
            probe: Duration::from_millis(10),
            timeout: Duration::from_millis(100),
        }
    }
}

impl super::Scenario {
    /// Returns the control planes to compare, starting with the scenario's main one. The list is
    /// empty if the scenario names no others.
    pub fn compared_protocols(&self) -> Vec<ControlPolicy> {
        let others = self.compare.as_ref().map_or(&[][..], |compare| &compare.with);
        let Some(current) = &self.control else { return Vec::new() };
        if others.is_empty() {
            return Vec::new();
        }

        std::iter::once(current.clone())
            .chain(others.iter().map(|other| other.clone().with_settings_of(current)))
            .collect()
    }

    /// Returns this scenario with the same load and faults under `protocols`, or an unchanged copy
    /// if there are none. If there are several, they run side by side, and `n1` starts an election
    /// at time 0 unless the script already forces one. The summary and expectations are removed, as
    /// is anything that one of the protocols does not support.
    #[must_use]
    pub fn with_protocols(&self, protocols: &[ControlPolicy]) -> Self {
        let Some((first, others)) = protocols.split_first() else { return self.clone() };
        let control = match self.control.as_ref().filter(|current| current.key() != first.key()) {
            Some(current) => first.clone().with_settings_of(current),
            None => first.clone(),
        };
        let compare = self.compare.clone().or((!others.is_empty()).then(Compare::default));
        let compare = compare.map(|compare| Compare { with: others.to_vec(), ..compare });
        let mut scenario =
            Self { control: Some(control), compare, summary: String::new(), ..self.clone() };
        scenario.expect.clear();

        for abilities in protocols.iter().filter_map(ControlPolicy::abilities) {
            scenario.script.retain(|step| step.input.check_supported(abilities).is_ok());
            // `logs` are the initial logs that the scenario gives to replicas.
            if !abilities.logs {
                scenario.logs.clear();
            }
            if !abilities.corruption
                && let Some(faults) = &mut scenario.faults
            {
                faults.random.corrupt_disk = 0.0;
            }
        }

        if !others.is_empty()
            && !scenario.script.iter().any(|step| matches!(step.input, Input::Timeout(_)))
        {
            scenario
                .script
                .insert(0, Step { at: Time::ZERO, input: Input::Timeout("n1".to_owned()) });
        }
        scenario
    }
}
