//! Evaluates a finished simulation of a replicated key-value store: finds lost writes, compares the
//! replicas, and builds the recording with its summary sentences (`facts`). The recording describes
//! a space-time diagram, with marks for instants and spans for intervals. These come from the
//! journal, the log of what happened in the run.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::condition::{Condition, VERDICT_WORK_MAX};
use super::journal::RECORDED_ITEMS_MAX;
use super::quorum::{Siblings, Version, merge_versions, read_value};
use super::sim::{EndReason, Sim};
use super::state_machine::int_value;
use super::wait_queue::FENCING_PROPERTY;
use super::{ConsistencyLevel, RecipeKind};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::Duration;
use switchyard_base::order::{CollectOrdered as _, Sort as _};
use switchyard_diagram::{Recording, Text, TimeScale, ViolatedProperty, text};
use switchyard_history::{
    Access, Action, Consistency, ConsistencyCheck, Operation, Value, WorkBudget, staleness,
};

impl Sim<'_> {
    pub fn recording(mut self) -> Recording {
        let facts = self.summary_lines();
        let violation = self.unreported_violation();
        let eventual = self.eventual_consistency_query();

        // Background timers may have run long after the last event in the diagram.
        let arrivals =
            self.journal.messages.iter().map(|message| message.arrived.unwrap_or(message.sent));
        let last = arrivals.chain(self.journal.marks.iter().map(|mark| mark.at)).max().unwrap_or(0);
        // Close the spans that are still open: of clients that hold a lock or the like, and of
        // outages.
        for client in 0..self.recipe_clients.len() {
            self.record_holding_span(client);
        }
        self.now.0 = last as u64;
        for participant in 0..self.participants.len() {
            self.end_outage(participant);
        }

        let history = self.history();
        let consistency_check = self.consistency_query(WorkBudget::DEFAULT).or(eventual);
        let mut messages = self.journal.messages;
        let mut spans = self.journal.spans;
        messages.order_by_key(|message| message.sent);
        spans.retain(|span| span.from <= span.to);
        spans.order_by_key(|span| span.from);

        let participants = self.participant_names.to_vec();
        let marks = self.journal.marks;
        Recording {
            scale: TimeScale::Microseconds,
            causes: Vec::new(),
            lanes: participants,
            marks,
            messages,
            spans,
            history,
            question: consistency_check,
            violated: violation,
            facts,
        }
    }

    /// Returns the checker query for a store that guarantees only eventual consistency. The check
    /// passes if the replicas have converged.
    fn eventual_consistency_query(&self) -> Option<ConsistencyCheck> {
        let work = if self.replicas_converged() == Some(true) {
            WorkBudget::DEFAULT
        } else {
            WorkBudget(0)
        };
        let consistency_check = ConsistencyCheck {
            consistency: Consistency::EVENTUAL,
            bound: staleness::StalenessBound::default(),
            work,
        };
        (self.store.checked_consistency() == ConsistencyLevel::Eventual)
            .then_some(consistency_check)
    }

    /// Returns whether all replicas of each key are equal. Returns `None` unless the run has
    /// settled with every fault repaired, since eventual consistency guarantees nothing before
    /// that.
    pub fn replicas_converged(&self) -> Option<bool> {
        if !self.has_healed() {
            return None;
        }
        let Some(quorum) = &self.store.quorum else { return self.replicas_agree() };
        Some(self.merged_versions().iter().all(|(key, newest)| {
            let stored = |participant: usize| {
                self.quorum_state.data[participant - self.first_node_index()].get(*key)
            };
            self.preference_list(key)
                .take(quorum.n as usize)
                .all(|participant| stored(participant) == Some(newest))
        }))
    }

    /// Returns the acknowledged writes that were superseded by a write which completed before they
    /// began, or that were dropped from the log.
    pub fn lost_writes(&self) -> Vec<&Operation> {
        if self.store.quorum.is_none() {
            return self.lost_from_log();
        }
        self.acknowledged_writes()
            .filter(|(key, write)| self.is_superseded_by_older(key, write))
            .map(|(_, write)| &self.journal.operations[write.operation_index()])
            .collect()
    }

    /// Returns all writes of `key` in a quorum store.
    fn writes_of(&self, key: &str) -> impl Iterator<Item = &Version> {
        let writes = self.quorum_state.all_writes.iter();
        writes.filter(move |(other_key, _)| other_key == key).map(|(_, write)| write)
    }

    /// Returns whether a write that completed before `write` began supersedes it.
    fn is_superseded_by_older(&self, key: &str, write: &Version) -> bool {
        let operations = &self.journal.operations;
        self.writes_of(key).any(|other| {
            operations[other.operation_index()].precedes(&operations[write.operation_index()])
                && other.supersedes(write, self.quorum().versions)
        })
    }

    /// Returns whether `write` was replaced, but only by writes whose clients did not know of it.
    /// Such writes are concurrent with it. A write that counts as lost is left out.
    fn is_replaced_by_concurrent(&self, key: &str, write: &Version) -> bool {
        let mut replacements = self
            .writes_of(key)
            .filter(|other| {
                other.stamp != write.stamp
                    && other.supersedes(write, self.quorum().versions)
                    && self.quorum_state.delivered_writes.contains(&other.operation_index())
            })
            .peekable();
        replacements.peek().is_some()
            && replacements.all(|other| !other.vector_clock.covers(&write.vector_clock))
            && !self.is_superseded_by_older(key, write)
    }

    /// Returns the acknowledged writes whose log entry was replaced, or lies beyond the end of the
    /// last leader's log.
    fn lost_from_log(&self) -> Vec<&Operation> {
        let end = match self.established_leader() {
            Some(leader) if self.has_healed() => leader.applied_index.0,
            _ => u64::MAX,
        };
        // A write's rank is its position in the store's order of writes, starting with its log
        // index.
        let beyond = self
            .journal
            .write_ranks
            .iter()
            .filter(|(_, (index, _))| *index > end)
            .map(|(write, _)| write);
        let dropped: BTreeSet<_> = beyond
            .chain(&self.journal.replaced_writes)
            .map(|(key, value)| (key.as_str().into(), int_value(*value)))
            .collect_ordered();

        let is_dropped =
            |key: &Value, value: &Value| dropped.contains(&(key.clone(), value.clone()));
        let is_lost = |entry: &&Operation| match &entry.action {
            _ if entry.answer().is_none_or(|answer| *answer == Value::Flag(false)) => false,
            Action::Write(value) | Action::Cas(_, value) => is_dropped(&entry.key, value),
            _ => entry.accesses().iter().any(
                |access| matches!(access, Access::Write(key, value) if is_dropped(key, value)),
            ),
        };
        self.journal.operations.iter().filter(is_lost).collect()
    }

    fn has_healed(&self) -> bool {
        self.end_reason == Some(EndReason::Settled) && self.is_fault_free()
    }

    fn acknowledged_writes(&self) -> impl Iterator<Item = &(String, Version)> {
        self.quorum_state.all_writes.iter().filter(|(_, write)| {
            self.journal.operations[write.operation_index()].answered.is_some()
        })
    }

    /// Returns the versions of each key after merging the data and hints of all nodes.
    fn merged_versions(&self) -> BTreeMap<&String, Siblings> {
        let hints =
            self.quorum_state.hints.iter().flatten().map(|((_, key), versions)| (key, versions));
        let mut newest = BTreeMap::<_, Siblings>::new();
        for (key, versions) in self.quorum_state.data.iter().flatten().chain(hints) {
            merge_versions(newest.entry(key).or_default(), versions, self.quorum().versions);
        }
        newest.retain(|_, versions| !versions.is_empty());
        newest
    }

    /// Returns the first violation that the history checker does not report.
    fn unreported_violation(&self) -> Option<ViolatedProperty> {
        let is_reported = self.history_violates_model(self.consistency_query(VERDICT_WORK_MAX));
        let guaranteed = self.store.checked_consistency();
        // A violation's `promise` is the key of the violated property.
        let recorded = self
            .journal
            .violations
            .iter()
            .find(|violation| violation.promise != FENCING_PROPERTY || !is_reported);
        if recorded.is_some()
            || is_reported
            || !self.recipe_clients.is_empty()
            || !self.holds(Condition::LevelViolated(guaranteed))
        {
            return recorded.cloned();
        }
        let Text { en, zh } = guaranteed.violation_text();
        let (property, text) = match guaranteed {
            ConsistencyLevel::Eventual => ("eventual", divergence_text()),
            _ => (
                "session",
                text!("In the store's own order of writes, {en}.", "按存储自身的写入顺序，{zh}。"),
            ),
        };
        Some(ViolatedProperty { promise: property, at: self.now.0 as i64, text })
    }

    fn summary_lines(&self) -> Vec<Text> {
        let mut facts = if self.recipe_clients.is_empty() {
            self.data_summary_lines()
        } else {
            self.recipe_summary_lines()
        };

        let timeouts = self.journal.timeout_count;
        let now = Duration(self.now.0);
        if timeouts > 0 {
            facts.push(text!(
                "Operations that timed out, and may or may not have happened: {timeouts}.",
                "有 {timeouts} 个操作超时，无法确定是否生效。",
            ));
        }
        if let Some(at) = self.journal.leader_missed_at {
            let at = Duration(at.0);
            facts.push(text!(
                "A step at {at} has no effect: it names the leader, and no node leads.",
                "{at} 的步骤没有生效：它指定了领导者，而当时没有领导者。",
            ));
        }
        match self.end_reason {
            Some(EndReason::CutOff) => facts.push(text!(
                "The run was cut off at {now}, at the bound on its length.",
                "运行在 {now} 达到长度上限，已被截断。",
            )),
            Some(EndReason::TimeLimit) if self.idle_since.is_none() => {
                facts.push(text!(
                    "The time was over before the clients were done.",
                    "客户端尚未完成，运行时间已到。"
                ));
            }
            _ => {}
        }

        if self.journal.messages.len().max(self.journal.marks.len()) >= RECORDED_ITEMS_MAX {
            facts.push(text!(
                "Only the first {RECORDED_ITEMS_MAX} messages and marks are kept.",
                "只保留前 {RECORDED_ITEMS_MAX} 条消息和标记。"
            ));
        }
        facts
    }

    fn data_summary_lines(&self) -> Vec<Text> {
        let mut facts = self.consistency_summary_lines();
        let lost = self.lost_writes().len();
        if lost > 0 || self.store.quorum.is_some() {
            facts.push(text!(
                "Acknowledged writes that were lost: {lost}.",
                "已确认却丢失的写入：{lost} 次。"
            ));
        }

        if self.store.quorum.is_some() {
            let replaced = self
                .acknowledged_writes()
                .filter(|(key, write)| self.is_replaced_by_concurrent(key, write))
                .count();
            facts.push(text!(
                "Acknowledged writes that a concurrent write replaced: {replaced}.",
                "已确认却被并发写入覆盖的写入：{replaced} 次。",
            ));

            // List at most 3 keys, to keep the summary short.
            let newest = self.merged_versions();
            for (key, siblings) in newest.iter().filter(|(_, versions)| versions.len() > 1).take(3)
            {
                let values = read_value(siblings);
                facts.push(text!(
                    "{key} ends with the siblings {values}.",
                    "{key} 最终保留了并存版本 {values}。"
                ));
            }
        }

        if self.store.checked_consistency() == ConsistencyLevel::Eventual
            && self.replicas_converged().is_none()
        {
            facts.push(text!(
                "The replicas were not compared: the run ends before every fault is mended and they have settled.",
                "未比较各副本：运行结束时故障尚未全部恢复，或副本尚未稳定。",
            ));
        }
        if self.store.node_count() > 1
            && let Some(are_equal) = self.replicas_converged()
        {
            facts.push(if are_equal {
                text!("At the end all replicas are equal.", "结束时所有副本一致。")
            } else {
                divergence_text()
            });
        }
        facts
    }

    /// Returns observations about the history beyond whether it meets the guaranteed consistency
    /// level.
    fn consistency_summary_lines(&self) -> Vec<Text> {
        let Some(history) = self.history() else { return Vec::new() };
        let guaranteed = self.store.checked_consistency();

        let mut facts = Vec::new();
        let lags = staleness::lags(&history, VERDICT_WORK_MAX).ok().flatten().unwrap_or_default();
        // A read's lag is the number of versions that it missed, and how many microseconds it was
        // behind.
        let stale: Vec<_> =
            lags.iter().filter(|lag| lag.versions > 0).map(|lag| lag.behind as u64).collect();
        if let Some(max_lag) = stale.iter().max() {
            let count = stale.len();
            let reads = lags.len();
            // Round up to a multiple of 100 µs.
            let max_lag = Duration(max_lag.div_ceil(100) * 100);
            facts.push(text!(
                "Stale reads: {count} of {reads}, up to {max_lag} behind.",
                "{reads} 次读取中有 {count} 次读到旧值，最多落后 {max_lag}。",
            ));
        }

        let is_violated = self.holds(Condition::LevelViolated(guaranteed));
        if !is_violated
            && let Some(stronger) = guaranteed.next_stronger()
            && (self.store.reads_identify_writes() || !stronger.needs_single_key_operations())
            && self.holds(Condition::LevelViolated(stronger))
        {
            let Text { en, zh } = stronger.violation_text();
            facts.push(text!(
                "A stronger model would not hold: {en}.",
                "更强的一致性模型则不成立：{zh}。"
            ));
        }
        if !is_violated && self.history_violates_model(self.consistency_query(VERDICT_WORK_MAX)) {
            facts.push(text!(
                "The store did not order writes as they were called; in its own order the guarantee holds.",
                "存储对写入的排序与调用顺序不同；按存储自身的顺序，该保证成立。",
            ));
        }
        facts
    }

    fn recipe_summary_lines(&self) -> Vec<Text> {
        let grants = self.journal.acquisition_count;
        let max_holders = self.journal.holders_max;
        let refused = self.journal.refused_writes;
        let recipe = self.recipe();

        match recipe.kind {
            RecipeKind::Lock => vec![text!(
                "Grants of the lock: {grants}. Writes refused for an old token: {refused}.",
                "锁共授予 {grants} 次；因令牌过旧而被拒绝的写入：{refused} 次。",
            )],
            RecipeKind::Election => vec![text!(
                "Elections: {grants}. Most leaders at one moment: {max_holders}.",
                "共选举 {grants} 次；同一时刻最多有 {max_holders} 个领导者。",
            )],
            RecipeKind::Semaphore => vec![text!(
                "Permits granted: {grants}. Most holders at one moment: {max_holders}.",
                "许可共授予 {grants} 次；同一时刻最多有 {max_holders} 个持有者。",
            )],
            RecipeKind::Barrier if self.journal.violations.is_empty() => vec![text!(
                "Passages of the barrier: {grants}, none before all clients had arrived.",
                "屏障共放行 {grants} 次，每次都在所有客户端到齐之后。",
            )],
            RecipeKind::Barrier | RecipeKind::Queue => Vec::new(),
            RecipeKind::Configuration => {
                // The first client publishes, and all others watch.
                let watchers = self.recipe_clients.len() - 1;
                let current = self.recipe_clients[1..]
                    .iter()
                    .filter(|client| client.value == recipe.rounds)
                    .count();
                vec![text!(
                    "Watchers that end with the last version: {current} of {watchers}.",
                    "{watchers} 个监听者中有 {current} 个最终用上了最新版本。",
                )]
            }
        }
    }
}

fn divergence_text() -> Text {
    text!(
        "Replicas differ at the end, although every fault is mended and the writes have ended.",
        "故障均已恢复，写入也已结束，副本最终仍不一致。",
    )
}
