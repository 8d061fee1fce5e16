//! Dominant resource fairness: the tenant with the smallest dominant share goes first.
//!
//! Ghodsi et al., *Dominant Resource Fairness: Fair Allocation of Multiple Resource Types* (NSDI
//! 2011), algorithm 1. A tenant's dominant share is the largest of its shares of processors, memory
//! and disk of the whole cluster. Equalising it is max-min fairness for several resources: no
//! tenant does better with a 1/n part of the cluster, with what another has, or by asking for what
//! it does not need. With `weighted`, shares are divided by the tenant's weight (section 4.3),
//! which is that of the first task in its queue, or with `reclaim` that of its latest arrival.
//!
//! The algorithm of the paper stops at the first task that does not fit; here its tenant is passed
//! over until something changes, as Mesos does. Resources of which the cluster has none do not
//! count.

use super::QueueDiscipline;
use super::tenants::{Amounts, RECLAIM, Share, TenantQueues};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn QueueDiscipline> = Entry {
    key: "drf",
    name: "Dominant resource fairness",
    summary: "Gives the next resources to the tenant whose largest share of any resource is the smallest: fair when some need processors and others memory.",
    source: "Ghodsi et al.: Dominant Resource Fairness (NSDI 2011), sec. 4",
    measure: ScoreUnit::Ratio, // The unit of the queue's sort key.
    params: &[
        Param {
            key: "weighted",
            help: "Whether a tenant of twice the weight gets twice the share; otherwise all count alike.",
            kind: ParamKind::Flag { default: true },
        },
        // Lets a waiting tenant preempt the tasks of tenants with larger shares.
        RECLAIM,
    ],
    build: |values| TenantQueues::boxed(dominant_share, values.by_key(ENTRY.params)),
};

fn dominant_share(held: &Amounts, total: &Amounts) -> Share {
    let mut largest = Share { numerator: 0, denominator: 1 };
    for (held, total) in held.iter().zip(total).filter(|(_, total)| **total > 0) {
        let share = Share { numerator: *held, denominator: u128::from(*total) };
        if u128::from(largest.numerator) * share.denominator
            < u128::from(share.numerator) * largest.denominator
        {
            largest = share;
        }
    }
    largest
}

#[cfg(test)]
mod tests {
    use crate::queue::machine_harness::gantt_with_memory;

    /// Section 4.1: 9 processors and 18 GB; tasks of A need <1, 4>, those of B <3, 1>.
    #[test]
    fn allocation_matches_the_papers_example() {
        // A job is its arrival and work, then processors (`c`), memory (`m`), tenant (`u`) and
        // weight (`w`).
        let jobs = ["0,9,c1,m4,u0"; 5]
            .into_iter()
            .chain(["0,9,c3,m1,u1"; 5])
            .collect::<Vec<_>>()
            .join(" ");
        let started = |policy| {
            let chart = gantt_with_memory(policy, 9, 18, &jobs);
            chart
                .split(' ')
                .step_by(2)
                .take(5)
                .map(|job| if job < "J6" { 'A' } else { 'B' })
                .collect::<String>()
        };
        // The initial tie goes to A. The tasks start in the order A B A B A, so A gets three and B
        // two.
        assert_eq!(started("drf"), "ABABA");
        // Counting only processors, A continues until it has as many as B, which uses up the
        // memory.
        assert_eq!(started("max_min"), "ABAAA");
    }

    #[test]
    fn a_tenant_of_twice_the_weight_has_twice_the_share() {
        let jobs =
            ["0,9,c1,u0"; 9].into_iter().chain(["0,9,c1,u1,w2"; 9]).collect::<Vec<_>>().join(" ");
        let started_by_second_tenant = |policy| {
            let chart = gantt_with_memory(policy, 6, 0, &jobs);
            let started = chart.split(' ').step_by(2).take(6);
            started.filter(|job| job[1..].parse::<u32>().unwrap() > 9).count()
        };
        assert_eq!(started_by_second_tenant("drf"), 4);
        assert_eq!(started_by_second_tenant(r#"{"drf": {"weighted": false}}"#), 3);
    }

    #[test]
    fn a_tenant_whose_task_does_not_fit_is_passed_over() {
        assert_eq!(
            gantt_with_memory("drf", 4, 0, "0,2,c3,u0 0,2,c3,u0 0,3,c1,u1 0,3,c1,u1"),
            "J1 0-2 J3 0-3 J2 2-4 J4 3-6"
        );
    }
}
