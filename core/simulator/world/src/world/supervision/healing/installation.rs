//! Installs the healing rules, at the start of a run and after `set_heal`.
//!
//! A rule that stays in the list with the same settings keeps its state. When a rule goes, its
//! ejections end and its trial is rolled back. Its drains last until their workers are back.

use super::{CANARY, DRAIN, MIGRATE, OUTLIER_RULES, Rule};
use crate::world::supervision::{DeferredAction, Supervisor};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, Seq};
use switchyard_base::policy::Policy;
use switchyard_policies::heal::{self, Heal, Remedy, Signal};
use switchyard_trace::trace::AnySink;

impl Rule {
    fn new(policy: &Policy<Heal>, tier: Option<usize>) -> Self {
        Self {
            index: policy.index() as u8,
            policy: policy.clone(),
            tier,
            healer: policy.build(),
            containers: Vec::new(),
            ejected: Vec::new(),
            drained: Vec::new(),
            has_trial: false,
            is_new: true,
        }
    }

    /// Returns the rollback of the rule's trial, with the response times that it has seen so far.
    fn roll_back(&mut self, now: Time) -> Remedy {
        let mut cx = heal::Context { now, nodes: 0, loads: &[], remedies: Vec::new() };
        if self.index == CANARY {
            self.healer.on(&mut cx, Signal::Due);
        }
        match cx.remedies[..] {
            [Remedy::Promote { canary, baseline } | Remedy::RollBack { canary, baseline }] => {
                Remedy::RollBack { canary, baseline }
            }
            _ => Remedy::RollBack { canary: Duration::ZERO, baseline: Duration::ZERO },
        }
    }
}

impl Supervisor<'_> {
    /// Installs the rules with which the run begins.
    pub fn install_healers(&mut self) {
        self.update_rules();
        self.arm_healing_timer();
    }

    /// Installs the rules of a new list, and winds up what the removed ones have begun.
    pub fn replace_healers(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        for mut rule in self.update_rules() {
            for &host in &rule.ejected {
                self.end_ejection(rule.tier, host);
                self.extensions.review_units_soon(self.timeline);
            }

            let healing = self.healing();
            healing.orphaned_drains.append(&mut rule.drained);
            let has_judge = healing.rules.iter().any(|other| other.has_trial);
            if rule.has_trial && !has_judge && healing.canary.take().is_some() {
                let rollback = rule.roll_back(self.timeline.now);
                self.report_remedy(rule.index, rollback, cause, sink);
            }
        }
        self.healing().share_ejections();
        self.arm_healing_timer();
    }

    /// Tells the new rules of the workers that have already been declared dead.
    pub fn signal_dead_workers(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        for node in self.workers.ids() {
            let record = self.control_plane.ledger().node(node);
            if !record.down || record.removed {
                continue;
            }
            for number in 0..self.healing().rules.len() {
                if let Rule { is_new: true, tier: None, .. } = self.healing().rules[number] {
                    for remedy in self.ask_rule(number, Signal::Down(node), &[]) {
                        self.start_remedy(number, remedy, cause, sink);
                    }
                }
            }
            self.arm_healing_timer();
        }
    }

    /// Uncordons `node`, which is back, if the rule that drained it has been removed.
    pub(super) fn end_orphaned_drain(
        &mut self,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let drains = &mut self.healing().orphaned_drains;
        let Some(index) = drains.iter().position(|other| *other == node) else { return };
        drains.remove(index);

        let remedy = Remedy::Uncordon { node };
        let cause = self.report_remedy(DRAIN, remedy, cause, sink);
        let state = self.extensions.expect_supervision_mut();
        state.defer_action(Duration::ZERO, DeferredAction::Remedy(remedy), cause, self.timeline);
    }

    /// Makes the rules follow the active policies. Returns the instances that are left over.
    fn update_rules(&mut self) -> Vec<Rule> {
        let mut old = std::mem::take(&mut self.healing().rules);
        let mut rules = Vec::new();
        for policy in &self.active_policies.policies.heal.0 {
            let index = policy.index() as u8;
            let is_per_tier = self.has_tiers()
                && (index == CANARY || index == MIGRATE || OUTLIER_RULES.contains(&index));
            let count = if is_per_tier { self.setup.tiers.len() } else { 1 };
            for number in 0..count {
                let tier = is_per_tier.then_some(number);
                let kept = old.iter().position(|rule| rule.policy == *policy && rule.tier == tier);
                rules.push(match kept {
                    Some(position) => Rule { is_new: false, ..old.remove(position) },
                    None => Rule::new(policy, tier),
                });
            }
        }

        let healing = self.healing();
        healing.rules = rules;
        if healing.has_rules() {
            healing.metrics.get_or_insert_default();
        }
        old
    }
}
