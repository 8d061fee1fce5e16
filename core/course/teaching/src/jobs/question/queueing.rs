//! Reads the rules on the order within the ready queue: ties, the end of a quantum, and the order
//! in which the jobs arrive.

use super::lexicon::{FCFS, Kind, ROUND_ROBIN};
use super::sentences::{Sentence, Token};
use super::{Reader, RuleKind};
use crate::jobs::table::Column;
use switchyard_base::order::Sort as _;
use switchyard_text::message;

impl Reader<'_> {
    /// Reads the rules for ties. The simulator prefers the earlier arrival, and then the upper row.
    pub(super) fn read_ties(&mut self) {
        let follows_rows = self.jobs.is_sorted_by_key(|job| job.arrival);
        for number in 0..self.sentences.len() {
            let sentence = &mut self.sentences[number];
            let Some(&index) = sentence.positions(Kind::Tie).first() else { continue };

            // The rule may stand in the next clause, as in "if two jobs tie, use FCFS".
            let mut range = sentence.clause(index);
            let decides = |at: usize| {
                matches!(sentence.kind(at), Kind::Policy(FCFS) | Kind::Arrive | Kind::Id)
                    || at > index && matches!(sentence.kind(at), Kind::Policy(_) | Kind::Value)
                    || sentence.is_at(at, "arrivaltime arrivaltimes")
            };
            if !range.clone().any(decides) && range.end < sentence.tokens.len() {
                range.end = sentence.clause(range.end).end;
            }

            let has = |kind| sentence.has_in(range.clone(), kind);
            let has_later = |kind| sentence.has_in(index..range.end, kind);
            let has_word = |words| range.clone().any(|at| sentence.is_at(at, words));
            let is_reversed =
                has_later(Kind::High) && !has_later(Kind::Low) && !has_later(Kind::Small)
                    || has_later(Kind::Large)
                    || has_word("later latest last newer 后 晚");
            let is_by_arrival = has(Kind::Policy(FCFS))
                || has(Kind::Arrive)
                || has_word("arrivaltime arrivaltimes earlier earliest oldest 先");
            let is_by_row = has(Kind::Id) || has(Kind::Value) || has_word("listed table");
            // "All jobs have the same priority" states no rule.
            let is_usual = is_by_arrival
                || has(Kind::All)
                || is_by_row && follows_rows
                || has_word("running current arbitrarily 正在运行");

            let takes_turns = has_later(Kind::Policy(ROUND_ROBIN))
                || has(Kind::Policy(ROUND_ROBIN)) && sentence.tokens[index].text.contains("prior");
            if takes_turns {
                self.rules.equals_take_turns = Some(true);
            }
            for at in range.clone() {
                let kind = sentence.kind(at);
                let is_rule =
                    kind == Kind::Policy(FCFS) || takes_turns && kind == Kind::Policy(ROUND_ROBIN);
                let keeps = matches!(kind, Kind::Quantum | Kind::Unit(_))
                    || takes_turns && kind == Kind::Number
                    || at < index
                        && matches!(kind, Kind::Policy(_) | Kind::Preemptive | Kind::NonPreemptive);
                if is_rule || !keeps {
                    sentence.consume(at..at + 1);
                }
            }
            if !takes_turns && (is_reversed || !is_usual) {
                self.leave_open(RuleKind::Other, number);
            }
        }
    }

    /// Reads where a job queues that has lost the processor.
    pub(super) fn read_requeueing(&mut self) {
        for number in 0..self.sentences.len() {
            let sentence = &self.sentences[number];
            let has_newcomer = sentence.has(Kind::New) || sentence.has(Kind::Arrive);
            let has_preempted = sentence.has(Kind::Preempted) || sentence.has(Kind::QuantumEnd);
            let is_by_priority = sentence.tokens.iter().any(Token::is_priority);

            if has_newcomer && has_preempted && !is_by_priority {
                let mut answers =
                    (0..sentence.tokens.len()).filter_map(|it| arrival_first(sentence, it));
                let first = answers.next();
                if first.is_some() && answers.all(|answer| Some(answer) == first) {
                    self.rules.arrival_first = first;
                } else {
                    self.leave_open(RuleKind::QuantumEnd, number);
                }
            } else if has_newcomer && sentence.has(Kind::Front) {
                self.leave_open(RuleKind::Other, number);
            } else if sentence.has(Kind::Back)
                && sentence.tokens.iter().any(|it| it.is_in("preempted 被抢占 被剥夺"))
                && !sentence.has(Kind::QuantumEnd)
            {
                self.rules.preempted_to_back = Some(true);
            }
        }
    }

    /// Reads sentences such as "they arrive in the order P2, P1", and "all arrive at 0".
    pub(super) fn read_arrivals(&mut self) {
        let arrive_together = self.jobs.iter().all(|job| job.arrival == self.jobs[0].arrival);
        for number in 0..self.sentences.len() {
            let sentence = &self.sentences[number];
            let is_at_zero = |at: usize| {
                let range = sentence.clause(at);
                range.into_iter().any(|at| sentence.tokens[at].micros() == Some(0))
            };
            let arrive_at_once = sentence.positions(Kind::Arrive).into_iter().any(|at| {
                let clause = sentence.clause(at);
                let is_condition = (0..at).any(|at| sentence.is_at(at, "if when 若 如 当"));
                sentence.has_in(clause.clone(), Kind::All) && is_at_zero(at)
                    || sentence.has_in(clause, Kind::Together) && !is_condition
            });
            if arrive_at_once && !arrive_together && !sentence.has(Kind::Preempted) {
                self.leave_open(RuleKind::Other, number);
            }

            let mut by_arrival: Vec<_> = (0..self.jobs.len()).collect();
            by_arrival.order_by_key(|row| self.jobs[*row].arrival);
            let Some(order) = self.listed_order(number) else {
                self.check_named_order(number, &by_arrival);
                continue;
            };
            if order == by_arrival {
                continue;
            }
            if order.is_sorted_by_key(|row| self.jobs[*row].arrival) {
                self.table.rows = order.iter().map(|row| self.named_row(*row)).collect();
                self.jobs = order.iter().map(|row| self.jobs[*row].clone()).collect();
            } else {
                self.leave_open(RuleKind::Other, number);
            }
        }
    }

    /// Asks about a sentence on arrivals or queues that names all jobs, and orders those that arrive
    /// together otherwise than `by_arrival`. The orders may be the items of a list below it.
    fn check_named_order(&mut self, number: usize, by_arrival: &[usize]) {
        let sentence = &self.sentences[number];
        let mut order = Vec::new();
        for row in sentence.tokens.iter().filter_map(|token| self.row_of(token)) {
            if !order.contains(&row) {
                order.push(row);
            }
        }
        if order.len() < self.jobs.len()
            || order == by_arrival
            || !order.is_sorted_by_key(|row| self.jobs[*row].arrival)
        {
            return;
        }

        let is_item = |sentence: &Sentence| sentence.kind(0) == Kind::Label;
        let lead = self.sentences[..=number].iter().rposition(|it| !is_item(it)).unwrap_or(0);
        let has = |kind| self.sentences[lead].has(kind);
        if lead == number {
            if !has(Kind::Label) && (has(Kind::Arrive) || has(Kind::Queue) || has(Kind::Order)) {
                self.leave_open(RuleKind::Other, number);
            }
        } else if has(Kind::Arrive) && has(Kind::Order) && self.sentences[lead].text.ends_with(':')
        {
            if lead + 1 == number {
                self.leave_open(RuleKind::Other, number);
            } else {
                let text = &sentence.text;
                self.table.notes.push(message!(
                    "“{text}” is a further order of arrival: put the rows in that order for its answer",
                    "“{text}”是另一种到达顺序：按该顺序排列各行，即可得到它的答案"
                ).into());
            }
        }
    }

    /// Returns the rows in the order in which a sentence lets all jobs arrive or queue.
    fn listed_order(&mut self, number: usize) -> Option<Vec<usize>> {
        let sentence = &self.sentences[number];
        let order = *sentence.positions(Kind::Order).first()?;
        let is_assumed = sentence.has(Kind::Arrive)
            || sentence.has(Kind::Queue)
            || sentence.tokens.iter().any(|it| it.is_in("assume assumed assuming suppose 按"));
        if !is_assumed || self.jobs.len() != self.table.rows.len() {
            return None;
        }

        // The list nearest to the word "order" counts, because an earlier one introduces the jobs.
        let is_joint = |token: &Token| token.is_separator() || token.is_in("> → . then");
        let mut nearest: Option<(usize, Vec<usize>)> = None;
        for start in 0..sentence.tokens.len() {
            let names = sentence.tokens[start..].iter().filter(|token| !is_joint(token));
            let rows: Vec<_> =
                names.map_while(|it| self.row_of(it)).take(self.jobs.len()).collect();
            let is_complete = (0..self.jobs.len()).all(|row| rows.contains(&row));
            let is_option = start > 0 && sentence.kind(start - 1) == Kind::Label;
            let is_nearer = nearest.as_ref().is_none_or(|(other, _)| *other < order);
            if is_complete && !is_option && is_nearer && !is_joint(&sentence.tokens[start]) {
                nearest = Some((start, rows));
            }
        }
        nearest.map(|(_, rows)| rows)
    }

    /// Returns a row of the table with its job's name, which otherwise depends on its position.
    fn named_row(&self, index: usize) -> crate::jobs::table::Row {
        let mut row = self.table.rows[index].clone();
        row[Column::Name.index()].clone_from(&self.jobs[index].name);
        row
    }
}

/// Reads a word such as "before" at `index`. Returns whether it lets an arriving job queue ahead of
/// the preempted one.
fn arrival_first(sentence: &Sentence, index: usize) -> Option<bool> {
    let is_newcomer = |at: usize| match sentence.kind(at) {
        Kind::New | Kind::Arrive => Some(true),
        Kind::Preempted => Some(false),
        _ => None,
    };
    let clause = sentence.clause(index);
    if sentence.has_in(clause.clone(), Kind::Not) {
        return None;
    }
    let subject = (clause.start..index).find_map(is_newcomer)?;
    let names_other = clause.into_iter().any(|at| is_newcomer(at) == Some(!subject));
    match sentence.kind(index) {
        Kind::First => Some(subject),
        Kind::Before if names_other => Some(subject),
        Kind::After if names_other => Some(!subject),
        _ => None,
    }
}
