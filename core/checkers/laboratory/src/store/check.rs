//! Validation of the settings of a simulated key-value store, and the bounds that keep a run short.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::{ConflictResolution, ConsistencyLevel, Quorum, Recipe, RecipeKind, Step, Store};
use std::collections::BTreeSet;
use std::fmt::Display;
use std::ops::RangeInclusive;
use switchyard_base::clock::Duration;
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_scenario::{ALL_PEERS, Distribution, LEADER};

pub(super) const CLIENTS_MAX: u32 = 16;
pub(super) const STEPS_MAX: usize = 1_000;
const OPERATIONS_MAX: u32 = 1_000;
const NODES_MAX: u32 = 9;
const KEYS_MAX: u32 = 100;
const KEY_CHARS_MAX: usize = 24;
const TRANSACTION_KEYS_MAX: usize = 8;
const VALUE_MAX: u32 = 1_000_000_000;
const ROUNDS_MAX: u32 = 25;
const DURATION_MAX: Duration = Duration::from_secs(600);
const DURATION_RANGE: RangeInclusive<Duration> = Duration::ZERO..=DURATION_MAX;
const POSITIVE_DURATION_RANGE: RangeInclusive<Duration> = Duration::from_millis(1)..=DURATION_MAX;

type CheckResult = Result<(), String>;

impl Store {
    /// Checks that the fields are consistent and within their bounds.
    ///
    /// # Errors
    /// Returns an error if a field is invalid, with the path of the first such field and what was
    /// expected.
    pub fn check(&self) -> Result<(), String> {
        check_range("until", self.until, POSITIVE_DURATION_RANGE)?;
        check_range("staleness", self.staleness, POSITIVE_DURATION_RANGE)?;
        check_distribution("network.latency", &self.network.latency)?;
        self.check_clients()?;
        if let Some(control) = &self.control {
            self.control_plan()
                .check()
                .map_err(|(key, message)| format!("control.{}.{key}: {message}", control.key()))?;
        }
        self.quorum.iter().try_for_each(|quorum| self.check_quorum(quorum))?;
        self.recipe.iter().try_for_each(|recipe| self.check_recipe(recipe))?;
        check_range("script", self.script.len(), 0..=STEPS_MAX)?;
        let participants = self.participant_names();
        let mut written = BTreeSet::new();
        for (index, step) in self.script.iter().enumerate() {
            self.check_step(step, &participants, &mut written)
                .map_err(|error| format!("script[{index}]{error}"))?;
        }
        require(
            self.reads_identify_writes()
                || !self.checked_consistency().needs_single_key_operations(),
            "promise: expected linearizable, sequential or eventual with cas, transactions or version vectors",
        )
    }

    fn check_clients(&self) -> CheckResult {
        let clients = &self.clients;
        check_range("clients.count", clients.count, 1..=CLIENTS_MAX)?;
        check_range("clients.operations", clients.operations, 0..=OPERATIONS_MAX)?;
        require(clients.mix.weights() != [0; 4], "clients.mix: expected a weight above 0")?;
        check_range("clients.keys.count", clients.keys.count, 1..=KEYS_MAX)?;
        check_range("clients.keys.skew", clients.keys.skew, 0.0..=10.0)?;
        check_range("clients.start", clients.start, Duration::ZERO..=self.until)?;
        check_range("clients.timeout", clients.timeout, POSITIVE_DURATION_RANGE)?;
        check_distribution("clients.think", &clients.think)
    }

    fn check_quorum(&self, quorum: &Quorum) -> CheckResult {
        require(self.control.is_none(), "quorum: expected either control or quorum, not both")?;
        check_range("quorum.n", quorum.n, 1..=NODES_MAX)?;
        check_range("quorum.r", quorum.r, 1..=quorum.n)?;
        check_range("quorum.w", quorum.w, 1..=quorum.n)?;
        check_range("quorum.nodes", quorum.nodes.unwrap_or(quorum.n), quorum.n..=NODES_MAX)?;

        let has_spares = quorum.ring_size() > quorum.n as usize;
        require(
            !quorum.sloppy || has_spares,
            "quorum.sloppy: expected nodes above n, so that some can stand in",
        )?;
        let is_ordered = quorum.versions == ConflictResolution::LastWriterWins;
        require(
            !quorum.write_back || is_ordered,
            "quorum.write_back: expected versions: last_writer_wins",
        )?;

        let clients = &self.participant_names()[..self.clients.count as usize];
        for (client, clock_offset) in &quorum.ahead {
            check_name("quorum.ahead", client, clients, &[])?;
            check_range(&format!("quorum.ahead.{client}"), *clock_offset, DURATION_RANGE)?;
        }

        require(
            self.consistency == ConsistencyLevel::Linearizable,
            "consistency: expected none with quorum, where r and w decide; promise says what is checked",
        )?;
        require(
            self.has_only_reads_and_writes(),
            "quorum: expected only reads and writes: cas and transactions need a log",
        )
    }

    fn check_recipe(&self, recipe: &Recipe) -> CheckResult {
        require(
            self.quorum.is_none(),
            "recipe: expected control or one node: recipes need a log, not a quorum",
        )?;
        require(self.clients.operations == 0, "clients.operations: expected none with a recipe")?;
        require(
            self.consistency == ConsistencyLevel::Linearizable,
            "consistency: expected linearizable with a recipe",
        )?;
        // `promise` is the consistency level that the history is checked against.
        require(self.promise.is_none(), "promise: expected none with a recipe, which has its own")?;
        check_range("clients.count", self.clients.count, 2..=CLIENTS_MAX)?;
        check_range("recipe.rounds", recipe.rounds, 1..=ROUNDS_MAX)?;
        if recipe.releases_without_owner_check() {
            require(
                self.has_recipe(RecipeKind::Lock),
                "recipe.mistake: expected only with kind: lock",
            )?
        } else {
            check_range("recipe.permits", recipe.permits, 1..=CLIENTS_MAX)?
        }
        check_range("recipe.ttl", recipe.ttl, POSITIVE_DURATION_RANGE)?;
        check_range("recipe.hold", recipe.hold, DURATION_RANGE)
    }

    /// Checks one script step. An error begins with the field's path within the step.
    fn check_step(
        &self,
        step: &Step,
        participants: &[String],
        written: &mut BTreeSet<(String, u32)>,
    ) -> CheckResult {
        check_range(".at", Duration(step.at.0), Duration::ZERO..=self.until)?;
        require(
            step.action_count() == 1,
            ": expected one operation or one fault, such as write: {x: 1} or crash: n1",
        )?;

        // `via` names the node that serves a read.
        let reads_a_log = step.read.is_some() && self.quorum.is_none();
        require(
            step.via.is_none() || reads_a_log,
            ".via: expected only with a read, and without quorum",
        )?;
        let has_level = step.consistency.is_some();
        require(
            !has_level || reads_a_log,
            ".consistency: expected only with a read, and without quorum",
        )?;

        let Some(op) = step.op() else {
            require(step.client.is_none(), ".client: expected only with an operation")?;
            return check_fault(step, participants);
        };
        require(
            self.recipe.is_none(),
            ": expected a fault: with a recipe the clients have no other operations",
        )?;

        let (clients, nodes) = participants.split_at(self.clients.count as usize);
        check_name(".client", step.client.as_deref().unwrap_or_default(), clients, &[])?;
        if let Some(via) = &step.via {
            check_name(".via", via, nodes, &[])?;
        }

        let writes = op.writes();
        check_range(".transaction", op.reads().len() + writes.len(), 1..=TRANSACTION_KEYS_MAX)?;
        for key in op.reads().iter().chain(writes.iter().map(|(key, _)| *key)) {
            let is_word = key.chars().all(|ch| ch.is_alphanumeric() || "-_/".contains(ch));
            if !is_word || !(1..=KEY_CHARS_MAX).contains(&key.chars().count()) {
                let key = truncate_for_message(key);
                return Err(format!(
                    ": expected a key of 1 to {KEY_CHARS_MAX} letters and digits, not {key:?}"
                ));
            }
        }
        for (key, value) in writes {
            if !(1..=VALUE_MAX).contains(&value) || !written.insert((key.clone(), value)) {
                return Err(format!(
                    ": {key} = {value}: expected a value from 1 to {VALUE_MAX} that is written once"
                ));
            }
        }
        Ok(())
    }
}

fn check_fault(step: &Step, participants: &[String]) -> CheckResult {
    let single_targets =
        [(".crash", &step.crash), (".pause", &step.pause), (".isolate", &step.isolate)];
    for (path, name) in single_targets {
        if let Some(name) = name {
            check_name(path, name, participants, &[LEADER])?;
        }
    }

    let cut = step.cut.as_ref();
    let slow = step.slow.as_ref();
    let wildcard_targets = [
        (".restart", step.restart.as_ref()),
        (".resume", step.resume.as_ref()),
        (".cut.from", cut.map(|link| &link.from)),
        (".cut.to", cut.map(|link| &link.to)),
        (".slow.from", slow.map(|slow| &slow.from)),
        (".slow.to", slow.map(|slow| &slow.to)),
    ];
    for (path, name) in wildcard_targets {
        if let Some(name) = name {
            check_name(path, name, participants, &[LEADER, ALL_PEERS])?;
        }
    }
    if let Some(slow) = slow {
        check_range(".slow.by", slow.by, DURATION_RANGE)?;
    }

    let Some(groups) = &step.partition else { return Ok(()) };
    let are_groups = groups.len() >= 2 && groups.iter().all(|group| !group.is_empty());
    require(are_groups, ".partition: expected two or more groups of names")?;
    let mut seen = BTreeSet::new();
    for name in groups.iter().flatten() {
        check_name(".partition", name, participants, &[])?;
        require(seen.insert(name), &format!(".partition: expected {name} in one group only"))?;
    }
    Ok(())
}

fn require(holds: bool, error: &str) -> CheckResult {
    if holds { Ok(()) } else { Err(error.to_owned()) }
}

fn check_range<T: PartialOrd + Display>(
    path: &str,
    value: T,
    range: RangeInclusive<T>,
) -> CheckResult {
    if range.contains(&value) {
        Ok(())
    } else {
        Err(format!("{path}: expected {} to {}, not {value}", range.start(), range.end()))
    }
}

fn check_name(path: &str, name: &str, names: &[String], keywords: &[&str]) -> CheckResult {
    let allowed: Vec<_> =
        names.iter().map(String::as_str).chain(keywords.iter().copied()).collect();
    if allowed.contains(&name) {
        Ok(())
    } else {
        Err(format!(
            "{path}: expected one of {}, not {:?}{}",
            allowed.join(", "),
            truncate_for_message(name),
            spelling_hint(name, &allowed)
        ))
    }
}

fn check_distribution(path: &str, distribution: &Distribution) -> CheckResult {
    distribution.check().map_err(|(_, message)| format!("{path}: {message}"))
}
