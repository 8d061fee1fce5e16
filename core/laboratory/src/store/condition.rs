//! The conditions of a hunt in a store. One whose checker gives up is false.

use super::sim::Sim;
use super::wait_queue::{FENCING, MUTUAL_EXCLUSION, ONE_LEADER, PERMITS};
use super::{Kind, Level, Store};
use crate::condition::any_violation;
use switchyard_base::clock::Duration;
use switchyard_base::hint::{hint, short};
use switchyard_diagram::{Text, text};
use switchyard_history::staleness::Bound;
use switchyard_history::{Action, Consistency, History, Holds, Question, Value, Work, judge, session};

/// What one verdict may cost in a search: some milliseconds.
pub(super) const VERDICT_WORK_MAX: Work = Work(2_000_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    /// The store's consistency model, or the recipe's safety property, is violated.
    Guarantee,
    Not(Level),
    Stale,
    Lost,
    TimedOut,
    Refused,
    /// The safety property with this key is violated.
    Violation(&'static str),
}

impl Store {
    /// The conditions that make sense here, as sentences that [`Self::hunt`] takes; the default is the first.
    pub fn conditions(&self) -> Vec<Text> {
        self.known_conditions().into_iter().map(|(_, words)| words).collect()
    }

    /// The condition of a sentence in either language; an empty one and the released name mean the default.
    pub(super) fn parse_condition(&self, sentence: &str) -> Result<(Condition, Text), String> {
        let sentence = sentence.trim().trim_end_matches('.').to_lowercase();
        let known = self.known_conditions();
        let is_default = ["", "the promise is broken", "承诺被打破"].contains(&&*sentence);
        let found = known.iter().find(|(_, words)| is_default || words.en == sentence || words.zh == sentence);
        found.cloned().ok_or_else(|| {
            let sentences: Vec<_> = known.iter().map(|(_, words)| words.en.as_str()).collect();
            let all = sentences.join("\", \"");
            let hint = hint(&sentence, &sentences);
            format!("condition: expected one of \"{all}\", not {:?}{hint}", short(&sentence))
        })
    }

    fn known_conditions(&self) -> Vec<(Condition, Text)> {
        let mut known = vec![(Condition::Guarantee, any_violation())];
        match self.recipe.as_ref().map(|recipe| recipe.kind) {
            None => {
                let levels =
                    Level::ALL.into_iter().filter(|level| self.is_traceable() || !level.needs_plain_operations());
                known.extend(levels.map(|level| (Condition::Not(level), level.violation_text())));
                known.extend(self.is_traceable().then(|| (Condition::Stale, text!("a read was stale", "读到了旧值"))));
                known.push((Condition::Lost, text!("a write was lost", "有写入丢失")));
            }
            Some(Kind::Lock) => known.extend([
                (Condition::Violation(FENCING), text!("two clients write", "两个客户端都在写入")),
                (Condition::Violation(MUTUAL_EXCLUSION), text!("two clients hold the lock", "两个客户端同时持有锁")),
                (Condition::Refused, text!("a write was refused", "有写入被拒绝")),
            ]),
            Some(Kind::Election) => {
                known.push((Condition::Violation(ONE_LEADER), text!("two leaders", "出现两个领导者")))
            }
            Some(Kind::Semaphore) => {
                known.push((Condition::Violation(PERMITS), text!("too many holders", "持有者超出上限")))
            }
            Some(Kind::Queue | Kind::Configuration) => {
                known.push((Condition::Guarantee, Level::Linearizable.violation_text()))
            }
            Some(Kind::Barrier) => return known,
        }
        known.push((Condition::TimedOut, text!("an operation timed out", "有操作超时")));
        known
    }
}

impl Sim<'_> {
    pub fn holds(&self, condition: Condition) -> bool {
        match condition {
            Condition::Guarantee if !self.journal.violations.is_empty() => true,
            Condition::Guarantee if self.recipe_clients.is_empty() => self.holds(Condition::Not(self.store.promised())),
            Condition::Guarantee => self.violates_model(self.question(VERDICT_WORK_MAX)),
            Condition::Not(Level::Eventual) => self.converged() == Some(false),
            Condition::Not(level) => self.violates_model(level.question(self.store.staleness, VERDICT_WORK_MAX)),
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
            Condition::Violation(promise) => self.journal.violations.iter().any(|broken| broken.promise == promise),
        }
    }

    /// What the run and a verdict on it cost, in the units of [`Sim::work`]. The search for an order grows faster than
    /// the history, up to [`VERDICT_WORK_MAX`]; the search for lost writes compares all pairs.
    pub fn cost(&self) -> u64 {
        let pairs = (self.journal.operations.len() as u64).pow(2);
        self.work + pairs.min(VERDICT_WORK_MAX.0 / 100) + pairs / 32
    }

    /// What the history is held against.
    pub fn question(&self, work: Work) -> Option<Question> {
        match self.store.recipe.as_ref().map(|recipe| recipe.kind) {
            None => self.store.promised().question(self.store.staleness, work),
            Some(Kind::Lock | Kind::Election) => {
                Some(Question { consistency: Consistency::Fencing, bound: Bound::default(), work })
            }
            Some(Kind::Queue | Kind::Configuration) => Level::Linearizable.question(Duration::ZERO, work),
            Some(Kind::Semaphore | Kind::Barrier) => None,
        }
    }

    /// True when the run violates the model. Session guarantees are defined by the store's order of writes, which
    /// [`judge`] does not have; the counters of write-back order only the writes of one key.
    pub fn violates_model(&self, question: Option<Question>) -> bool {
        match question.zip(self.history()) {
            Some((Question { consistency: Consistency::Session(guarantees), work, .. }, history)) => {
                let is_total = self.store.quorum.as_ref().is_none_or(|quorum| !quorum.write_back);
                let verdict = session::check(&history, &self.write_order(&history), guarantees, work);
                verdict.is_ok_and(|verdict| verdict.holds == Holds::No)
                    && (is_total || self.history_violates_model(question))
            }
            Some((question, history)) => is_refuted(&history, &question),
            None => false,
        }
    }

    /// True when the verdict on the history alone is no.
    pub fn history_violates_model(&self, question: Option<Question>) -> bool {
        question.zip(self.history()).is_some_and(|(question, history)| is_refuted(&history, &question))
    }

    fn write_order(&self, history: &History) -> Vec<usize> {
        let rank = |place: &usize| match (&history.operations[*place].key, &history.operations[*place].action) {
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
