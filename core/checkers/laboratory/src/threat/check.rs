//! Validation of an attack scenario, and the bounds that keep a run short.

use super::script::WILDCARD_NAME;
use super::{Action, Attack, ThreatScenario};
use std::fmt::Display;
use std::ops::{Range, RangeInclusive};
use switchyard_base::clock::Duration;
use switchyard_base::hint::truncate_for_message;
use switchyard_scenario::Problem;

const STEPS_MAX: usize = 32;
const LIST_MAX: usize = 16;
const NAME_CHARS_MAX: usize = 12;
const MILLISECOND: Duration = Duration::from_millis(1);
const DURATION_RANGE: RangeInclusive<Duration> = MILLISECOND..=Duration::from_secs(3600);

type CheckResult = Result<(), Problem>;

impl ThreatScenario {
    /// Checks that the fields are consistent and within their bounds.
    ///
    /// # Errors
    /// Returns an error if a field is invalid, with the path of the first such field and what was
    /// expected.
    pub fn check(&self) -> Result<(), Problem> {
        check_range("until", self.until, MILLISECOND..=Duration::from_secs(3))?;
        check_range("latency", self.latency, MILLISECOND..=Duration::from_millis(25))?;
        check_range("control_nodes", self.control_nodes, 1..=5)?;
        check_range("workers", self.workers, 1..=4)?;
        check_range(
            "certificate_lifetime",
            self.certificate_lifetime,
            Duration::from_millis(100)..=*DURATION_RANGE.end(),
        )?;
        check_range(
            "token_lifetime",
            self.token_lifetime,
            Duration::from_millis(100)..=*DURATION_RANGE.end(),
        )?;
        // `patience` is the time within which a submitted task must start.
        check_range("patience", self.patience, DURATION_RANGE)?;
        self.check_clients()?;

        check_range("script", self.script.len(), 0..=STEPS_MAX)?;
        for (index, step) in self.script.iter().enumerate() {
            check_range(&format!("script.{index}.at"), step.at, Duration::ZERO..=self.until)?;
            let action = &step.does;
            let allowed_actors = match action {
                Action::Crash => self.node_indices(),
                Action::Campaign => self.control_node_indices(),
                _ => self.client_indices(),
            };
            self.check_name(&format!("script.{index}.who"), &step.who, allowed_actors)?;
            self.check_action(&format!("script.{index}.does"), action)?;
        }

        self.check_attacker()
    }

    fn check_clients(&self) -> CheckResult {
        check_range("clients", self.clients.len(), 0..=4)?;
        let names = self.participant_names();
        for (index, name) in names[self.client_indices()].iter().enumerate() {
            let path = format!("clients.{index}.name");
            let is_word = (1..=NAME_CHARS_MAX).contains(&name.chars().count())
                && name.chars().all(char::is_alphanumeric);
            require(&path, is_word, format!("expected 1 to {NAME_CHARS_MAX} letters or digits"))?;
            let is_taken = names[index + 1..].contains(name)
                || [WILDCARD_NAME, "attacker"].contains(&name.as_str());
            require(
                &path,
                !is_taken,
                format!("expected a name of its own, but `{name}` is taken"),
            )?;
        }
        Ok(())
    }

    fn check_attacker(&self) -> CheckResult {
        let attacker = &self.attacker;
        check_range("attacker.links", attacker.links.len(), 0..=LIST_MAX)?;
        for (index, link) in attacker.links.iter().enumerate() {
            self.check_link_ends(&format!("attacker.links.{index}.between"), &link.between)?;
            let capabilities = &link.can;
            check_range(&format!("attacker.links.{index}.can"), capabilities.len(), 1..=4)?;
        }

        for (key, names, participants) in [
            // The participants that share a network with the attacker.
            ("neighbour_of", &attacker.neighbour_of, self.participants()),
            ("stolen_tokens", &attacker.stolen_tokens, self.client_indices()),
            ("stolen_keys", &attacker.stolen_keys, self.participants()),
            ("captured", &attacker.captured, self.node_indices()),
        ] {
            check_range(&format!("attacker.{key}"), names.len(), 0..=LIST_MAX)?;
            for (index, name) in names.iter().enumerate() {
                self.check_name(&format!("attacker.{key}.{index}"), name, participants.clone())?;
            }
        }

        let mut attempts = 0;
        for (index, attempt) in attacker.script.iter().enumerate() {
            let path = format!("attacker.script.{index}");
            check_range(&format!("{path}.at"), attempt.at, Duration::ZERO..=self.until)?;
            check_range(&format!("{path}.every"), attempt.every, DURATION_RANGE)?;
            check_range(&format!("{path}.times"), usize::from(attempt.times), 1..=STEPS_MAX)?;
            attempts += usize::from(attempt.times);
            require(
                &path,
                attempts <= STEPS_MAX,
                format!("expected at most {STEPS_MAX} attempts in all"),
            )?;
            let attack = &attempt.tries;
            self.check_attack(&format!("{path}.tries"), attack)?;
        }
        Ok(())
    }

    fn check_attack(&self, path: &str, attack: &Attack) -> CheckResult {
        match attack {
            Attack::Replay(name) => {
                self.check_name(&format!("{path}.replay"), name, self.participants())
            }
            Attack::Forge { of: victim, command } => {
                self.check_forgery(&format!("{path}.forge"), victim, command)
            }
            Attack::Alter { of: victim, command } => {
                self.check_forgery(&format!("{path}.alter"), victim, command)
            }
            Attack::Heartbeat(name) => {
                self.check_name(&format!("{path}.heartbeat"), name, self.worker_indices())
            }
            Attack::Drop { between, lasting: duration } => {
                self.check_link_ends(&format!("{path}.drop.between"), between)?;
                check_range(&format!("{path}.drop.lasting"), *duration, DURATION_RANGE)
            }
            Attack::VoteTwice(name) => {
                self.check_name(&format!("{path}.vote_twice"), name, self.control_node_indices())
            }
            // This attack removes an entry from the victim's audit log.
            Attack::Erase { of: victim, entry } => {
                self.check_name(&format!("{path}.erase.of"), victim, self.control_node_indices())?;
                check_range(&format!("{path}.erase.entry"), *entry, 1..=2 * STEPS_MAX as u32)
            }
        }
    }

    fn check_forgery(&self, path: &str, client: &str, command: &Action) -> CheckResult {
        self.check_name(&format!("{path}.of"), client, self.client_indices())?;
        let path = format!("{path}.command");
        require(&path, command.is_command(), "expected submit, cancel, drain or policy")?;
        let has_secret = matches!(command, Action::Submit { secret: true, .. });
        require(&path, !has_secret, "expected no secret: the attacker knows its own input")?;
        self.check_action(&path, command)
    }

    fn check_action(&self, path: &str, action: &Action) -> CheckResult {
        match action {
            Action::Submit { work, .. } => {
                check_range(&format!("{path}.submit.work"), *work, DURATION_RANGE)
            }
            Action::Drain(worker) => {
                self.check_name(&format!("{path}.drain"), worker, self.worker_indices())
            }
            _ => Ok(()),
        }
    }

    fn check_link_ends(&self, path: &str, ends: &[String; 2]) -> CheckResult {
        let mut named = ends.iter().enumerate().filter(|(_, name)| *name != WILDCARD_NAME);
        named.try_for_each(|(end, name)| {
            self.check_name(&format!("{path}.{end}"), name, self.participants())
        })
    }

    fn check_name(&self, path: &str, name: &str, participants: Range<usize>) -> CheckResult {
        let names = &self.participant_names()[participants];
        let expected = match names {
            [] => "a name from `clients`".to_owned(),
            _ => format!("one of {}", names.join(", ")),
        };
        require(
            path,
            names.iter().any(|candidate| candidate == name),
            format!("expected {expected}, not `{}`", truncate_for_message(name)),
        )
    }

    fn participants(&self) -> Range<usize> {
        0..self.worker_indices().end
    }

    fn node_indices(&self) -> Range<usize> {
        self.clients.len()..self.worker_indices().end
    }
}

fn check_range<T: PartialOrd + Display>(
    path: &str,
    value: T,
    range: RangeInclusive<T>,
) -> CheckResult {
    require(
        path,
        range.contains(&value),
        format!("expected {} to {}, not {value}", range.start(), range.end()),
    )
}

fn require(path: &str, holds: bool, message: impl Into<String>) -> CheckResult {
    if holds {
        Ok(())
    } else {
        Err(Problem {
            path: format!("threat.{path}"),
            message: switchyard_text::Message::verbatim(message),
        })
    }
}
