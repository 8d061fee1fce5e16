//! The conditions that a random search of a store can look for. A condition counts as false if its
//! checker runs out of budget.

use super::sim::Sim;
use super::wait_queue::{FENCING, MUTUAL_EXCLUSION, ONE_LEADER, PERMITS};
use super::{Kind, Level, Store};
use crate::condition::any_violation;
use switchyard_base::clock::Duration;
use switchyard_base::hint::{hint, short};
use switchyard_diagram::{Text, text};
use switchyard_history::staleness::Bound;
use switchyard_history::{
    Action, Consistency, History, Holds, Question, Value, Work, judge, session,
};

/// The work budget of one consistency check during a search, equal to a few milliseconds.
pub(super) const VERDICT_WORK_MAX: Work = Work(2_000_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    /// The store's consistency model, or the recipe's safety property, is violated.
    /*>>GuaranteeViolated*/ Guarantee,
    /*>>LevelViolated*/ Not(Level),
    /*>>StaleRead*/ Stale,
    /*>>LostWrite*/ Lost,
    TimedOut,
    /*>>RefusedWrite*/ Refused,
    /// The safety property with this key is violated.
    Violation(&'static str),
}

impl Store {
    /// Returns the conditions that apply to this store, as texts that [`Self::hunt`] accepts. The
    /// first is the default.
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
            let hint = hint(&sentence, &sentences);
            format!("condition: expected one of \"{expected}\", not {:?}{hint}", short(&sentence))
        })
    }

    fn known_conditions(&self) -> Vec<(Condition, Text)> {
        let mut conditions = vec![(Condition::Guarantee, any_violation())];
        match self.recipe.as_ref().map(|recipe| recipe.kind) {
            None => {
                let levels = Level::ALL.into_iter().filter(|level| {
                    self.reads_identify_writes() || !level.needs_single_key_operations()
                });
                conditions
                    .extend(levels.map(|level| (Condition::Not(level), level.violation_text())));
                conditions.extend(
                    self.reads_identify_writes()
                        .then(|| (Condition::Stale, text!("a read was stale", "读到了旧值"))),
                );
                conditions.push((Condition::Lost, text!("a write was lost", "有写入丢失")));
            }
            Some(Kind::Lock) => conditions.extend([
                (Condition::Violation(FENCING), text!("two clients write", "两个客户端都在写入")),
                (
                    Condition::Violation(MUTUAL_EXCLUSION),
                    text!("two clients hold the lock", "两个客户端同时持有锁"),
                ),
                (Condition::Refused, text!("a write was refused", "有写入被拒绝")),
            ]),
            Some(Kind::Election) => conditions
                .push((Condition::Violation(ONE_LEADER), text!("two leaders", "出现两个领导者"))),
            Some(Kind::Semaphore) => conditions
                .push((Condition::Violation(PERMITS), text!("too many holders", "持有者超出上限"))),
            Some(Kind::Queue | Kind::Configuration) => {
                conditions.push((Condition::Guarantee, Level::Linearizable.violation_text()))
            }
            Some(Kind::Barrier) => return conditions,
        }
        conditions.push((Condition::TimedOut, text!("an operation timed out", "有操作超时")));
        conditions
    }
}

impl Sim<'_> {
    pub fn holds(&self, condition: Condition) -> bool {
        match condition {
            Condition::Guarantee if !self.journal.violations.is_empty() => true,
            Condition::Guarantee if self.recipe_clients.is_empty() => {
                self.holds(Condition::Not(self.store.promised()))
            }
            Condition::Guarantee => self.violates_model(self.question(VERDICT_WORK_MAX)),
            Condition::Not(Level::Eventual) => self.converged() == Some(false),
            Condition::Not(level) => {
                self.violates_model(level.question(self.store.staleness, VERDICT_WORK_MAX))
            }
            Condition::Stale => {
                let bound = Bound { versions: Some(0), behind: None };
                self.violates_model(Some(Question {
                    consistency: Consistency::BoundedStaleness,
                    bound,
                    work: VERDICT_WORK_MAX,
                }))
            }
            Condition::Lost => !self.lost_writes().is_empty(),
            Condition::TimedOut => self.journal.timeouts > 0,
            Condition::Refused => self.journal.refused_writes > 0,
            Condition::Violation(property) => {
                self.journal.violations.iter().any(|violation| violation.promise == property)
            }
        }
    }

    /// Returns the estimated cost of the run and of checking it, in the units of [`Sim::work`]. The
    /// search for a valid order grows faster than the history, up to [`VERDICT_WORK_MAX`]; the
    /// search for lost writes compares all pairs.
    pub fn cost(&self) -> u64 {
        let pairs = (self.journal.operations.len() as u64).pow(2);
        self.work + pairs.min(VERDICT_WORK_MAX.0 / 100) + pairs / 32
    }

    /// Returns the consistency check to apply to the history, if there is one.
    /*>>consistency_query*/ pub fn question(&self, work: Work) -> Option<Question> {
        match self.store.recipe.as_ref().map(|recipe| recipe.kind) {
            None => self.store.promised().question(self.store.staleness, work),
            Some(Kind::Lock | Kind::Election) => {
                Some(Question { consistency: Consistency::Fencing, bound: Bound::default(), work })
            }
            Some(Kind::Queue | Kind::Configuration) => {
                Level::Linearizable.question(Duration::ZERO, work)
            }
            Some(Kind::Semaphore | Kind::Barrier) => None,
        }
    }

    /// Returns whether the run violates the consistency model in `question`. Session guarantees are
    /// defined by the store's write order, which [`judge`] does not have. With write-back, the
    /// version counters order only the writes of one key.
    pub fn violates_model(&self, question: Option<Question>) -> bool {
        match question.zip(self.history()) {
            Some((
                Question { consistency: Consistency::Session(guarantees), work, .. },
                history,
            )) => {
                let is_write_order_total = self.store.quorum.as_ref().is_none_or(|quorum| !quorum.write_back);
                let verdict =
                    session::check(&history, &self.write_order(&history), guarantees, work);
                verdict.is_ok_and(|verdict| verdict.holds == Holds::No)
                    && (is_write_order_total || self.history_violates_model(question))
            }
            Some((question, history)) => is_refuted(&history, &question),
            None => false,
        }
    }

    /// Returns whether the history alone, without the store's write order, violates the model in
    /// `question`.
    pub fn history_violates_model(&self, question: Option<Question>) -> bool {
        question
            .zip(self.history())
            .is_some_and(|(question, history)| is_refuted(&history, &question))
    }

    fn write_order(&self, history: &History) -> Vec<usize> {
        let rank = |index: &usize| match (
            &history.operations[*index].key,
            &history.operations[*index].action,
        ) {
            (Value::Text(key), Action::Write(Value::Int(value))) => {
                self.journal.write_ranks.get(&(key.clone(), *value as u32))
            }
            _ => None,
        };
        let mut order: Vec<_> = (0..history.operations.len()).collect();
        order.sort_by_cached_key(rank);
        order
    }
}

fn is_refuted(history: &History, question: &Question) -> bool {
    judge(history, question).is_ok_and(|verdict| verdict.holds == Holds::No)
}
