//! Canary trials, in which a new load balancer places a share of the tasks.
//!
//! Each tier judges the trial by its own answers. The balancer is adopted for all of them together,
//! so one tier that does worse is enough to roll it back.

use super::healing::Healing;
use crate::world::clients::source::Tasks;
use crate::world::extensions::Extensions;
use crate::world::scheduler::balancers::Balancers;
use crate::world::supervision::Supervisor;
use switchyard_base::ids::TaskId;
use switchyard_base::rng::Rng;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::heal::Remedy;
use switchyard_trace::trace::AnySink;

/// A new load balancer that is being tested on a percentage of the tasks.
#[derive(Clone)]
pub(super) struct Canary {
    pub balancer: Balancers,
    pub percent: u32,
    /// Whether the old and the new balancer have had an answer, by tier.
    has_answers: Vec<[bool; 2]>,
}

/// The verdicts of the tiers at the end of a trial, of which only the weightiest is kept.
#[derive(Default)]
pub(super) struct Verdicts(Option<(Weight, usize, Remedy)>);

#[derive(PartialEq, PartialOrd)]
enum Weight {
    /// The tier has nothing to compare, so its verdict counts only if no tier has.
    Untried,
    Approval,
    Objection,
}

impl Verdicts {
    /// Adds the `verdict` of the rule with the given `number`.
    pub fn add(&mut self, number: usize, verdict: Remedy, has_tried: bool) {
        let weight = match verdict {
            _ if !has_tried => Weight::Untried,
            Remedy::Promote { .. } => Weight::Approval,
            _ => Weight::Objection,
        };
        if self.0.as_ref().is_none_or(|(other, ..)| *other < weight) {
            self.0 = Some((weight, number, verdict));
        }
    }

    /// Returns the verdict that ends the trial, after the number of its rule.
    pub fn decisive(self) -> Option<(usize, Remedy)> {
        self.0.map(|(_, number, verdict)| (number, verdict))
    }
}

impl Canary {
    pub fn count_answer(&mut self, tier: Option<usize>, is_canary: bool) {
        if let Some(tier) = tier {
            self.has_answers[tier][usize::from(is_canary)] = true;
        }
    }

    /// Draws whether `task` takes part in the trial, and if so marks it.
    #[inline(never)]
    fn enrol(&self, task: TaskId, seed: u64, tasks: &mut Tasks) -> bool {
        let takes_part = Rng::from_key(seed, [task.0.into(), 0]).below(100) < self.percent.into();
        if takes_part {
            tasks.flags.entry(task).or_default().canary = true;
        }
        takes_part
    }
}

impl Healing {
    /// Returns the canary balancer and its index in the policy table, if it is the one to place
    /// `task`.
    #[inline]
    pub fn canary_for(
        &mut self,
        task: TaskId,
        seed: u64,
        tasks: &mut Tasks,
    ) -> Option<(&mut Balancers, usize)> {
        let trial = self.canary.as_mut()?;
        if !trial.enrol(task, seed, tasks) {
            return None;
        }
        let index = trial.balancer.policy.index();
        Some((&mut trial.balancer, index))
    }
}

impl Extensions {
    /// Returns whether a new balancer is on trial.
    pub fn has_canary(&self) -> bool {
        self.supervision().is_some_and(|state| state.healing.canary.is_some())
    }
}

impl Supervisor<'_> {
    /// Offers a new balancer to the healing rules for a canary trial. Returns `false` if no rule
    /// starts one.
    pub fn try_canary(&mut self, policy: &BalancePolicy, sink: &mut AnySink<'_>) -> bool {
        let mut policy = policy.clone();
        crate::world::scripts::pass_names_to_script(
            &mut policy,
            &self.setup.classes,
            &self.setup.tenants,
        );

        self.healing().canary = Some(Canary {
            balancer: Balancers::new(&policy),
            percent: 0,
            has_answers: vec![[false; 2]; self.setup.tiers.len()],
        });
        self.signal_change(sink);
        self.healing().canary.take_if(|trial| trial.percent == 0).is_none()
    }

    /// Returns whether the trial says anything about `tier`: both balancers have answers there, or
    /// the new one still owes an answer.
    pub(super) fn has_tried_canary(&self, tier: usize) -> bool {
        let trial = self.extensions.supervision().and_then(|state| state.healing.canary.as_ref());
        let mut open_tasks = self.tasks.flags.iter();
        trial.is_some_and(|trial| trial.has_answers[tier] == [true; 2])
            || open_tasks.any(|(task, flags)| flags.canary && self.tier_of(*task) == Some(tier))
    }
}
