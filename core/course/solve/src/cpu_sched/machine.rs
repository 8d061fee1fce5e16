//! The machine of a CPU scheduling exercise: its processors and its memory.

use crate::json_input::JsonInput;
use crate::{Problem, scenarios};
use switchyard_base::clock::Duration;
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{AdmissionOrder, Multiprogramming, Scenario, Source};

/// The maximum number of servers or CPUs.
const PROCESSORS_MAX: i64 = 1_000;

/// Invariant: at most one of `servers` and `cpus` exceeds 1.
pub(super) struct Machine {
    /// The number of separate servers behind a central queue.
    pub servers: u16,
    /// The number of CPUs that share one server's ready queue.
    cpus: u16,
    pub memory: Option<Multiprogramming>,
}

impl Machine {
    pub fn read(params: &JsonInput, context_switch: Duration) -> Result<Self, Problem> {
        let count = |key: &str| {
            params.optional_field(key)?.map_or(Ok(1), |count| count.as_integer(1, PROCESSORS_MAX))
        };
        let servers = count("servers")? as u16;
        let cpus = count("cpus")? as u16;
        if cpus > 1 && servers > 1 {
            return Err(params.problem_at("cpus", "expected either cpus or servers, not both"));
        }
        if cpus > 1 && !context_switch.is_zero() {
            let message = "expected 0 with several cpus, because the cost would depend on which CPU a job gets";
            return Err(params.problem_at("context_switch", message));
        }
        Ok(Self { servers, cpus, memory: read_memory(params)? })
    }

    pub fn admits_by_priority(&self) -> bool {
        self.memory.is_some_and(|memory| memory.admission == AdmissionOrder::Priority)
    }

    pub fn scenario(&self, policy: &QueuePolicy, tasks: Source) -> Scenario {
        // Sharing is among the processors of one machine.
        if self.cpus > 1 || policy.key() == "processor_sharing" {
            scenarios::with_multiprocessor(self.cpus.max(self.servers), policy.clone(), vec![tasks])
        } else {
            scenarios::with_servers(self.servers, policy.clone(), vec![tasks])
        }
    }
}

fn read_memory(params: &JsonInput) -> Result<Option<Multiprogramming>, Problem> {
    let Some(limit) = params.optional_field("memory_limit")? else { return Ok(None) };
    let limit = limit.as_integer(1, Multiprogramming::LIMIT_MAX.into())?;
    let admission = match params.optional_field("admission")? {
        Some(input) => AdmissionOrder::from_key(input.as_text()?)
            .ok_or_else(|| input.mismatch("fcfs, sjf, hrrn or priority"))?,
        None => AdmissionOrder::default(),
    };
    Ok(Some(Multiprogramming::new(limit as u32, admission)))
}
