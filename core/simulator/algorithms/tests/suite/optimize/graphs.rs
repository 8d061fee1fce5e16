//! Tests of task graph scheduling, independent task mapping and start orders.

use crate::optimize::fixed_seed_config;
use proptest::collection::vec;
use proptest::prelude::{Strategy, prop_assert, prop_assert_eq, proptest};
use switchyard_algorithms::optimize::heft::{Dag, Schedule};
use switchyard_algorithms::optimize::list::{Rule, map_tasks};
use switchyard_algorithms::optimize::start_order::{Cycle, start_order};

/// Dependencies as `(from, to, transfer time)`.
type Edges = Vec<(usize, usize, u64)>;

/// Generates tasks on 1 to 3 processors, with edges from lower to higher indices. Some execution
/// and transfer times are 0.
fn dag() -> impl Strategy<Value = (Vec<Vec<u64>>, Edges)> {
    (1..9_usize, 1..4_usize).prop_flat_map(|(tasks, processors)| {
        let time = vec(vec(0..12_u64, processors), tasks);
        let edges = vec((0..tasks, 0..tasks, 0..9_u64), 0..2 * tasks);
        let forward_edge = |(a, b, transfer): (usize, usize, u64)| {
            (a != b).then(|| (a.min(b), a.max(b), transfer))
        };
        (time, edges.prop_map(move |edges| edges.into_iter().filter_map(forward_edge).collect()))
    })
}

/// Returns whether every task has the right duration, starts after its inputs arrive, and overlaps
/// no other task on its processor.
fn is_valid(schedule: &Schedule, time: &[Vec<u64>], edges: &Edges) -> bool {
    // A task's slot is its processor, start and finish.
    let slots = &schedule.slots;
    let durations_match =
        slots.iter().zip(time).all(|(slot, time)| slot.finish - slot.start == time[slot.processor]);
    let dependencies_met = edges.iter().all(|&(from, to, transfer)| {
        let from = slots[from];
        let to = slots[to];
        to.start >= from.finish + if from.processor == to.processor { 0 } else { transfer }
    });
    let no_overlap = slots.iter().enumerate().all(|(index, a)| {
        slots[..index]
            .iter()
            .all(|b| a.processor != b.processor || a.finish <= b.start || b.finish <= a.start)
    });
    durations_match && dependencies_met && no_overlap
}

proptest! {
    #![proptest_config(fixed_seed_config(500))]

    #[test]
    fn dag_schedules_respect_dependencies_and_processors((time, edges) in dag()) {
        let dag = Dag::new(time.clone(), &edges).unwrap();
        let total_time = |processor: usize| time.iter().map(|time| time[processor]).sum::<u64>();
        for schedule in [dag.heft(), dag.cpop()] {
            prop_assert!(is_valid(&schedule, &time, &edges), "{schedule:?}");
            let mut order = schedule.order.clone();
            order.sort_unstable();
            prop_assert_eq!(order, (0..time.len()).collect::<Vec<_>>());
        }
        if time[0].len() == 1 {
            prop_assert_eq!(dag.heft().makespan(), total_time(0));
        }
        let ranks = dag.upward_ranks();
        prop_assert!(edges.iter().all(|&(from, to, _)| ranks[from] >= ranks[to]));
    }

    #[test]
    fn every_rule_maps_every_task_without_idle_time(
        (time, ready) in (1..5_usize).prop_flat_map(|machines| (vec(vec(0..20_u64, machines), 0..9), vec(0..9_u64, machines)))
    ) {
        let rules = [
            Rule::Opportunistic, Rule::MinimumExecutionTime, Rule::MinimumCompletionTime,
            Rule::MinMin, Rule::MaxMin, Rule::Sufferage,
        ];
        for rule in rules {
            let mapping = map_tasks(rule, &time, &ready);
            for machine in 0..ready.len() {
                let assigned = mapping.machine.iter().zip(&time).filter(|(chosen, _)| **chosen == machine);
                prop_assert_eq!(mapping.ready[machine], ready[machine] + assigned.map(|(_, time)| time[machine]).sum::<u64>());
            }
            prop_assert!(mapping.finish.iter().all(|&finish| finish <= mapping.makespan()));
        }
    }

    #[test]
    fn start_order_respects_dependencies_or_reports_a_cycle(
        needs in (1..7_usize).prop_flat_map(|count| vec(vec(0..count, 0..3), count))
    ) {
        match start_order(&needs) {
            Ok(found) => {
                // A wave holds the items that can start together once the earlier waves have
                // started.
                let wave_of = |item: usize| found.waves.iter().position(|wave| wave.contains(&item)).unwrap();
                let position_of = |item: usize| found.order.iter().position(|&other| other == item).unwrap();
                for (item, needs) in needs.iter().enumerate() {
                    prop_assert!(needs.iter().all(|&needed| position_of(needed) < position_of(item)));
                    let latest = needs.iter().map(|&needed| wave_of(needed) + 1).max().unwrap_or(0);
                    prop_assert_eq!(wave_of(item), latest);
                }
                // Each position holds the lowest item that is ready at that point.
                for index in 0..needs.len() {
                    let may_start = |item: &usize| needs[*item].iter().all(|&needed| position_of(needed) < index);
                    let lowest = found.order[index..].iter().copied().filter(may_start).min();
                    prop_assert_eq!(lowest, Some(found.order[index]));
                }
            }
            Err(Cycle(cycle)) => {
                let next = cycle.iter().cycle().skip(1);
                prop_assert!(!cycle.is_empty());
                prop_assert!(cycle.iter().zip(next).all(|(item, next)| needs[*item].contains(next)));
            }
        }
    }
}

/// The example of Topcuoglu, Hariri and Wu (2002), figure 2: HEFT 80, CPOP 86.
#[test]
fn heft_and_cpop_match_the_published_example() {
    let time = [
        [14, 16, 9],
        [13, 19, 18],
        [11, 13, 19],
        [13, 8, 17],
        [12, 13, 10],
        [13, 16, 9],
        [7, 15, 11],
        [5, 11, 14],
        [18, 12, 20],
        [21, 7, 16],
    ];
    let edges = [
        (0, 1, 18),
        (0, 2, 12),
        (0, 3, 9),
        (0, 4, 11),
        (0, 5, 14),
        (1, 7, 19),
        (1, 8, 16),
        (2, 6, 23),
        (3, 7, 27),
        (3, 8, 23),
        (4, 8, 13),
        (5, 7, 15),
        (6, 9, 17),
        (7, 9, 11),
        (8, 9, 13),
    ];
    let dag = Dag::new(time.map(Vec::from).to_vec(), &edges).unwrap();

    assert_eq!(dag.heft().makespan(), 80);
    assert_eq!(dag.cpop().makespan(), 86);
    let critical = [0, 1, 8, 9].map(|task| dag.cpop().slots[task].processor);
    assert_eq!(critical, [1; 4]);
}

#[test]
fn cyclic_dependencies_are_rejected() {
    let time = vec![vec![1]; 3];
    assert_eq!(Dag::new(time.clone(), &[(0, 1, 0), (1, 2, 0), (2, 1, 0)]), Err(Cycle(vec![1, 2])));
    assert_eq!(Dag::new(time, &[(2, 2, 0)]), Err(Cycle(vec![2])));
    assert_eq!(Dag::new(Vec::new(), &[]).unwrap().heft().makespan(), 0);
}
