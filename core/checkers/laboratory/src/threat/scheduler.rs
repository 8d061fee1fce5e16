//! The replicated state machine of a simulated scheduler under attack: tasks, workers, and the
//! authorization of commands. Workers are identified by their index among all participants.

use super::envelope::{Command, Refusal};
use super::{Action, Defence, Policy, Role, ThreatScenario};
use std::collections::BTreeSet;

/// The payload of a Raft log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum LogEntry {
    /// A client command. `attack_step` is the index of the attack that injected it, if any, and is
    /// used only for the report.
    Command { command: Command, attack_step: Option<usize> },
    /// The worker with this index is suspected to have failed.
    Suspect(usize),
    /// The worker with this index is no longer suspected.
    Trust(usize),
    /// The task with this number has finished.
    Done(u32),
}

#[derive(Default)]
pub(super) struct Scheduler {
    /// The submitted tasks. Task number 1 is at index 0.
    tasks: Vec<(Command, State)>,
    pub suspected: BTreeSet<usize>,
    drained: BTreeSet<usize>,
    policy: Policy,
    /// The (client, sequence number) pairs that were used.
    serials: BTreeSet<(usize, u64)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Waiting,
    RunningOn(usize),
    Finished,
}

impl Scheduler {
    pub fn authorize(&mut self, threat: &ThreatScenario, command: &Command) -> Result<(), Refusal> {
        if threat.has_defence(Defence::Signatures)
            && !self.serials.insert((command.client, command.serial))
        {
            return Err(Refusal::ReplayedSerial);
        }

        let needed = match command.action {
            Action::Submit { .. } => Role::User,
            Action::Cancel(task)
                if self.task(task).is_none_or(|task| task.client == command.client) =>
            {
                Role::User
            }
            Action::Cancel(_) | Action::Drain(_) => Role::Operator,
            _ => Role::Admin,
        };
        if threat.has_defence(Defence::Roles) && threat.clients[command.client].role < needed {
            return Err(Refusal::InsufficientRole);
        }

        let unfinished = self
            .tasks
            .iter()
            .filter(|(task, state)| task.client == command.client && *state != State::Finished);
        let is_submit = matches!(command.action, Action::Submit { .. });
        if threat.has_defence(Defence::Quotas)
            && is_submit
            && unfinished.count() >= threat.quota.into()
        {
            return Err(Refusal::QuotaExceeded);
        }
        Ok(())
    }

    /// Carries out a command. Returns the worker that has to stop a cancelled task.
    pub fn execute(&mut self, threat: &ThreatScenario, command: &Command) -> Option<usize> {
        match &command.action {
            Action::Submit { .. } => self.tasks.push((command.clone(), State::Waiting)),
            Action::Cancel(task) => return self.end_task(*task),
            Action::Drain(worker) => self
                .drained
                .extend(threat.participant_names().iter().position(|name| name == worker)),
            Action::Policy(policy) => self.policy = *policy,
            Action::Crash | Action::Campaign => {}
        }
        None
    }

    /// Marks `task` as finished. Returns the worker that was running it, if any.
    pub fn end_task(&mut self, task: u32) -> Option<usize> {
        let (_, state) = self.tasks.get_mut((task as usize).checked_sub(1)?)?;
        if let State::RunningOn(worker) = std::mem::replace(state, State::Finished) {
            Some(worker)
        } else {
            None
        }
    }

    pub fn suspect(&mut self, worker: usize) {
        self.suspected.insert(worker);
        for (_, state) in
            self.tasks.iter_mut().filter(|(_, state)| *state == State::RunningOn(worker))
        {
            *state = State::Waiting;
        }
    }

    /// Assigns a waiting task to a free worker, and returns the worker, the task's number and its
    /// command.
    pub fn assign_next_task(&mut self, threat: &ThreatScenario) -> Option<(usize, u32, Command)> {
        let is_free =
            |worker| self.tasks.iter().all(|(_, state)| *state != State::RunningOn(worker));
        let worker = threat
            .worker_indices()
            .find(|worker| self.is_in_service(*worker) && is_free(*worker))?;
        let mut waiting =
            self.tasks.iter_mut().enumerate().filter(|(_, (_, state))| *state == State::Waiting);
        let (index, (command, state)) = match self.policy {
            Policy::Fifo => waiting.next(),
            Policy::Lifo => waiting.next_back(),
        }?;
        *state = State::RunningOn(worker);
        Some((worker, index as u32 + 1, command.clone()))
    }

    pub fn is_in_service(&self, worker: usize) -> bool {
        !self.suspected.contains(&worker) && !self.drained.contains(&worker)
    }

    /// Returns whether the command of task `number` had already created an earlier task.
    pub fn is_duplicate(&self, number: u32) -> bool {
        (1..number).any(|earlier| self.task(earlier) == self.task(number))
    }

    pub fn task(&self, number: u32) -> Option<&Command> {
        let (command, _) = self.tasks.get((number as usize).checked_sub(1)?)?;
        Some(command)
    }
}
