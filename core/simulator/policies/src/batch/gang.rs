//! Gang scheduling: a job runs only when every member has a slot.
//!
//! Feitelson and Rudolph, *Gang Scheduling Performance Benefits for Fine-Grain Synchronization*
//! (1992). Admitted whole, gangs that each fit alone never block one another. Placed member by
//! member, two can each hold a part of the slots for ever. At one instant slots are freed before
//! any are taken. Left out: time slices, reservations, and members of different sizes.
//!
//! Only the exercise solver (`solve`) uses this; a simulation admits its gangs through its own
//! batch scheduler.

use switchyard_base::clock::{Duration, Time};

/// A job whose members need a slot each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gang {
    /// Number of members; at least 1.
    pub members: u32,
    /// Running time once all members have their slots.
    pub runs: Duration,
    /// Arrival time.
    pub arrives: Time,
}

/// The rule for assigning slots to gangs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission<'a> {
    /// Admits whole gangs in order, stopping at the first that has arrived and does not fit.
    Strict,
    /// Admits whole gangs in order, skipping any that does not fit.
    Skip,
    /// Admits single members in this order, each given as its gang's index. No gang appears more
    /// often than it has members.
    Members(&'a [usize]),
}

/// Returns each gang's start time, or `None` for a gang that never starts.
pub fn start_times(slots: u32, gangs: &[Gang], mut admission: Admission) -> Vec<Option<Time>> {
    let mut starts = vec![None; gangs.len()];
    let mut slots_held = vec![0; gangs.len()];
    let mut now = Time::ZERO;
    let mut free = slots;

    // Every iteration after the first handles an arrival or a completion, so the loop ends.
    loop {
        for (index, gang) in gangs.iter().enumerate() {
            if starts[index].is_some_and(|start| start + gang.runs <= now) {
                free += std::mem::take(&mut slots_held[index]);
            }
        }

        if let Admission::Members(order) = &mut admission {
            while free > 0
                && let Some((&index, rest)) = order.split_first()
                && gangs[index].arrives <= now
            {
                *order = rest;
                free -= 1;
                slots_held[index] += 1;
                starts[index] = (slots_held[index] == gangs[index].members).then_some(now);
            }
        } else {
            for (index, gang) in gangs.iter().enumerate().filter(|(_, gang)| gang.arrives <= now) {
                match starts[index] {
                    Some(_) => {}
                    None if gang.members <= free => {
                        starts[index] = Some(now);
                        slots_held[index] = gang.members;
                        free -= gang.members;
                    }
                    None if admission == Admission::Strict => break,
                    None => {}
                }
            }
        }

        let next = |(index, gang): (usize, &Gang)| match starts[index] {
            Some(start) => (slots_held[index] > 0).then_some(start + gang.runs),
            None => (gang.arrives > now).then_some(gang.arrives),
        };
        let Some(next) = gangs.iter().enumerate().filter_map(next).min() else { return starts };
        now = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    #[test]
    fn whole_gangs_that_fit_alone_all_start_and_never_share_a_slot() {
        for seed in 0..2_000 {
            let mut rng = Rng::stream(seed, "gangs");
            let mut draw = |limit| rng.below(limit);
            let gangs = [(); 5].map(|()| Gang {
                members: 1 + draw(6) as u32,
                runs: Duration(draw(9)),
                arrives: Time(draw(9)),
            });
            for admission in [Admission::Strict, Admission::Skip] {
                let starts: Vec<_> =
                    start_times(6, &gangs, admission).into_iter().map(Option::unwrap).collect();
                for &now in &starts {
                    let running = gangs
                        .iter()
                        .zip(&starts)
                        .filter(|(gang, start)| (**start..**start + gang.runs).contains(&now));
                    assert!(running.map(|(gang, _)| gang.members).sum::<u32>() <= 6, "seed {seed}");
                }
                assert!(
                    gangs.iter().zip(&starts).all(|(gang, start)| gang.arrives <= *start),
                    "seed {seed}"
                );
            }
        }
    }
}
