//! The conditions that a search over random runs of a simulated key-value store can look for. A
//! condition counts as false if its checker runs out of budget.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::sim::Sim;
use super::wait_queue::{
    FENCING_PROPERTY, MUTUAL_EXCLUSION_PROPERTY, ONE_LEADER_PROPERTY, PERMIT_LIMIT_PROPERTY,
};
use super::{ConsistencyLevel, RecipeKind, Store};
use crate::condition::any_violation_text;
use switchyard_base::clock::Duration;
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_diagram::{Text, text};
use switchyard_history::session::WriteOrder;
use switchyard_history::staleness::StalenessBound;
use switchyard_history::{
    Action, Consistency, ConsistencyCheck, History, Holds, Value, WorkBudget, judge,
};

/// The work budget of one consistency check during a search, equal to a few milliseconds.
pub(super) const VERDICT_WORK_MAX: WorkBudget = WorkBudget(2_000_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    /// The store's consistency model, or the recipe's safety property, is violated.
    GuaranteeViolated,
    LevelViolated(ConsistencyLevel),
    StaleRead,
    LostWrite,
    TimedOut,
    /// A lock holder's write was refused because of its stale fencing token.
    RefusedWrite,
    /// The safety property with this key is violated.
    Violation(&'static str),
}

impl Store {
    /// Returns the conditions that apply to this store, as texts that the search [`Self::hunt`]
    /// accepts. The first is the default.
    pub fn conditions(&self) -> Vec<Text> {
        self.known_conditions().into_iter().map(|(_, label)| label).collect()
    }

    /// Parses a condition in English or Chinese. An empty text and the wording of earlier releases
    /// both select the default.
    pub(super) fn parse_condition(&self, sentence: &str) -> Result<(Condition, Text), String> {
        let sentence = sentence.trim().trim_end_matches('.').to_lowercase();
        let conditions = self.known_conditions();
        let is_default = ["", "the promise is broken", "承诺被打破"].contains(&&*sentence);
        let found = conditions
            .iter()
            .find(|(_, label)| is_default || label.en == sentence || label.zh == sentence);
        found.cloned().ok_or_else(|| {
            let sentences: Vec<_> = conditions.iter().map(|(_, label)| label.en.as_str()).collect();
            let expected = sentences.join("\", \"");
            let hint = spelling_hint(&sentence, &sentences);
            format!(
                "condition: expected one of \"{expected}\", not {:?}{hint}",
                truncate_for_message(&sentence)
            )
        })
    }

    fn known_conditions(&self) -> Vec<(Condition, Text)> {
        let mut conditions = vec![(Condition::GuaranteeViolated, any_violation_text())];
        match self.recipe.as_ref().map(|recipe| recipe.kind) {
            None => {
                let levels = ConsistencyLevel::ALL.into_iter().filter(|level| {
                    self.reads_identify_writes() || !level.needs_single_key_operations()
                });
                conditions.extend(
                    levels.map(|level| (Condition::LevelViolated(level), level.violation_text())),
                );
                if self.reads_identify_writes() {
                    conditions
                        .push((Condition::StaleRead, text!("a read was stale", "读到了旧值")));
                }
                conditions.push((Condition::LostWrite, text!("a write was lost", "有写入丢失")));
            }
            Some(RecipeKind::Lock) => conditions.extend([
                (
                    Condition::Violation(FENCING_PROPERTY),
                    text!("two clients write", "两个客户端都在写入"),
                ),
                (
                    Condition::Violation(MUTUAL_EXCLUSION_PROPERTY),
                    text!("two clients hold the lock", "两个客户端同时持有锁"),
                ),
                (Condition::RefusedWrite, text!("a write was refused", "有写入被拒绝")),
            ]),
            Some(RecipeKind::Election) => conditions.push((
                Condition::Violation(ONE_LEADER_PROPERTY),
                text!("two leaders", "出现两个领导者"),
            )),
            Some(RecipeKind::Semaphore) => conditions.push((
                Condition::Violation(PERMIT_LIMIT_PROPERTY),
                text!("too many holders", "持有者超出上限"),
            )),
            Some(RecipeKind::Queue | RecipeKind::Configuration) => conditions.push((
                Condition::GuaranteeViolated,
                ConsistencyLevel::Linearizable.violation_text(),
            )),
            Some(RecipeKind::Barrier) => return conditions,
        }

        conditions.push((Condition::TimedOut, text!("an operation timed out", "有操作超时")));
        conditions
    }
}

impl Sim<'_> {
    pub fn holds(&self, condition: Condition) -> bool {
        match condition {
            Condition::GuaranteeViolated if !self.journal.violations.is_empty() => true,
            Condition::GuaranteeViolated if self.recipe_clients.is_empty() => {
                self.holds(Condition::LevelViolated(self.store.checked_consistency()))
            }
            Condition::GuaranteeViolated => {
                self.violates_model(self.consistency_query(VERDICT_WORK_MAX))
            }
            Condition::LevelViolated(ConsistencyLevel::Eventual) => {
                self.replicas_converged() == Some(false)
            }
            Condition::LevelViolated(level) => {
                self.violates_model(level.checker_query(self.store.staleness, VERDICT_WORK_MAX))
            }
            Condition::StaleRead => {
                // No read may lag by any version. `behind` would limit the lag in time.
                let bound = StalenessBound { versions: Some(0), behind: None };
                self.violates_model(Some(ConsistencyCheck {
                    consistency: Consistency::BoundedStaleness,
                    bound,
                    work: VERDICT_WORK_MAX,
                }))
            }
            Condition::LostWrite => !self.lost_writes().is_empty(),
            Condition::TimedOut => {
                self.journal.timeout_count > 0 || self.journal.has_resent_operation
            }
            Condition::RefusedWrite => self.journal.refused_writes > 0,
            Condition::Violation(property) => {
                // `promise` is the key of the violated property.
                self.journal.violations.iter().any(|violation| violation.promise == property)
            }
        }
    }

    /// Returns the estimated cost of the run and of checking it, in the units of
    /// [`Sim::work_spent`]. The search for a valid order grows faster than the history, up to
    /// [`VERDICT_WORK_MAX`]; the search for lost writes compares all pairs.
    pub fn cost(&self) -> u64 {
        let pairs = (self.journal.operations.len() as u64).pow(2);
        self.work_spent + pairs.min(VERDICT_WORK_MAX.0 / 100) + pairs / 32
    }

    /// Returns the consistency check to apply to the history, if there is one.
    pub fn consistency_query(&self, work: WorkBudget) -> Option<ConsistencyCheck> {
        match self.store.recipe.as_ref().map(|recipe| recipe.kind) {
            None => self.store.checked_consistency().checker_query(self.store.staleness, work),
            Some(RecipeKind::Lock | RecipeKind::Election) => Some(ConsistencyCheck {
                consistency: Consistency::Fencing,
                bound: StalenessBound::default(),
                work,
            }),
            Some(RecipeKind::Queue | RecipeKind::Configuration) => {
                ConsistencyLevel::Linearizable.checker_query(Duration::ZERO, work)
            }
            Some(RecipeKind::Semaphore | RecipeKind::Barrier) => None,
        }
    }

    /// Returns whether the run violates the consistency model in `check`. Session guarantees are
    /// defined by the store's write order, which the general checker [`judge`] does not have.
    pub fn violates_model(&self, check: Option<ConsistencyCheck>) -> bool {
        let Some((check, history)) = check.zip(self.history()) else { return false };
        if let Consistency::Session(guarantees) = check.consistency
            && let Some(order) = self.write_order()
        {
            let verdict = order.check(&history, guarantees, check.work);
            return verdict.is_ok_and(|verdict| verdict.holds == Holds::No);
        }
        is_refuted(&history, &check)
    }

    /// Returns whether the history alone, without the store's write order, violates the model in
    /// `check`.
    pub fn history_violates_model(&self, check: Option<ConsistencyCheck>) -> bool {
        check.zip(self.history()).is_some_and(|(check, history)| is_refuted(&history, &check))
    }

    /// Returns the store's order of writes, or `None` if the session guarantees are not defined for
    /// its operations.
    pub fn write_order(&self) -> Option<WriteOrder> {
        if self.store.recipe.is_some() || !self.store.reads_identify_writes() {
            return None;
        }

        let operations = &self.journal.operations;
        let rank = |index: &usize| match (&operations[*index].key, &operations[*index].action) {
            (Value::Text(key), Action::Write(Value::Int(value))) => {
                self.journal.write_ranks.get(&(key.clone(), *value as u32))
            }
            _ => None,
        };
        let mut order: Vec<_> = (0..operations.len()).collect();
        order.sort_by_cached_key(rank);

        // With write-back, each key has its own version counter.
        if self.store.quorum.as_ref().is_some_and(|quorum| quorum.write_back) {
            Some(WriteOrder::PerKey(order))
        } else {
            Some(WriteOrder::Total(order))
        }
    }
}

fn is_refuted(history: &History, check: &ConsistencyCheck) -> bool {
    judge(history, check).is_ok_and(|verdict| verdict.holds == Holds::No)
}
