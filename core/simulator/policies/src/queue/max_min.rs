//! Weighted max-min fair share: the tenant that holds the fewest processors for its weight goes
//! first.
//!
//! Bertsekas and Gallager, *Data Networks*, section 6.5; Hadoop's fair scheduler applies it to the
//! tenants of a cluster. Serving the smallest share first leads to the allocation in which no
//! tenant can gain except at the cost of one that has no more. Tenants with small demands get what
//! they want, and the others share the rest by weight. Only processors count, like time on whole
//! machines in other systems; see dominant resource fairness for several resources. A tenant's
//! weight is that of the first task in its queue. With `reclaim` (preemption of tenants above their
//! share), it is that of its latest arrival, and each tenant's weighted share is guaranteed. Other
//! minimum shares and hierarchies of tenants are not modelled.

use super::QueueDiscipline;
use super::tenants::{RECLAIM, Share, TenantQueues};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "max_min",
    name: "Weighted max-min fair share",
    summary: "Gives the next processors to the tenant that holds the fewest for its weight: small demands are met in full, and large ones share the rest.",
    source: "Bertsekas, Gallager: Data Networks, sec. 6.5",
    measure: ScoreUnit::Ratio, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "weighted",
            help: "Whether a tenant of twice the weight gets twice as much; otherwise all count alike.",
            kind: ParamKind::Flag { default: true },
        },
        RECLAIM,
    ],
    build: |values| {
        TenantQueues::boxed(
            // CPU is counted in thousandths, so the share is a number of processors.
            |&[cpu, ..], _total| Share { numerator: cpu, denominator: 1_000 },
            values.by_key(ENTRY.params),
        )
    },
};

#[cfg(test)]
mod tests {
    use crate::queue::machine_harness::gantt;

    /// Returns how many of 12 processors each tenant holds at time 0. A tenant is given as (tasks,
    /// weight).
    fn processors_held(policy: &str, tenants: &[(usize, u32)]) -> Vec<usize> {
        // A job is `arrival,work`, then `c` processors, `u` tenant and `w` weight.
        let demand = |(tenant, (tasks, weight)): (usize, &(usize, u32))| {
            vec![format!("0,9,c1,u{tenant},w{weight}"); *tasks]
        };
        let jobs: Vec<String> = tenants.iter().enumerate().flat_map(demand).collect();
        let chart = gantt(policy, 12, &jobs.join(" "));
        let mut first = 1;
        let counts = tenants.iter().map(|(tasks, _)| {
            let job_numbers = first..first + tasks;
            first += tasks;
            job_numbers.filter(|job| chart.contains(&format!("J{job} 0-9"))).count()
        });
        counts.collect()
    }

    #[test]
    fn small_demands_are_met_and_the_rest_is_shared() {
        assert_eq!(processors_held("max_min", &[(2, 1), (3, 1), (8, 1), (9, 1)]), [2, 3, 4, 3]);
    }

    #[test]
    fn the_rest_is_shared_by_weight() {
        assert_eq!(processors_held("max_min", &[(20, 1), (20, 2)]), [4, 8]);
        assert_eq!(
            processors_held(r#"{"max_min": {"weighted": false}}"#, &[(20, 1), (20, 2)]),
            [6, 6]
        );
    }

    #[test]
    fn tasks_of_one_tenant_run_in_arrival_order() {
        assert_eq!(
            gantt("max_min", 1, "0,2,u0 0,2,u0 1,1,u1 1,1,u0"),
            "J1 0-2 J2 2-4 J4 4-5 J3 5-6"
        );
    }
}
