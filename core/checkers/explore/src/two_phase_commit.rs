//! Two-phase commit, after the specification `TwoPhase` in Gray and Lamport, "Consensus on
//! Transaction Commit".
//!
//! Each resource manager either prepares and notifies the coordinator, or aborts by itself. The
//! coordinator commits once it has every vote, and may abort at any time before. Managers follow
//! its decision. A message stays in the network forever, so loss is modelled as never receiving it.
//! Nothing crashes.

use crate::{Describe, Expect, Model, Property, StepDescription};

/// The minimum number of resource managers.
pub const MANAGERS_MIN: u8 = 1;
/// The maximum number of resource managers. Without symmetry reduction, each one multiplies the
/// state count by about six.
pub const MANAGERS_MAX: u8 = 15;

/// The two-phase commit model and its settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TwoPhaseCommit {
    /// The number of resource managers, clamped to `MANAGERS_MIN..=MANAGERS_MAX`.
    pub managers: u8,
    /// Whether states that differ only in the managers' names count as one.
    pub symmetry: bool,
    /// Whether to inject a bug: the coordinator may commit as soon as it has one vote.
    pub hasty: bool,
}

impl Default for TwoPhaseCommit {
    fn default() -> Self {
        Self { managers: 3, symmetry: false, hasty: false }
    }
}

/// The state of the coordinator, the managers and the network. Each integer is a bitset of
/// managers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct State {
    /// The coordinator's decision, which is also a message to all.
    decision: Option<Decision>,
    /// The managers whose `Prepared` message is in the network.
    voted: u16,
    /// The managers whose `Prepared` message the coordinator has received.
    counted: u16,
    /// The managers that have committed. Invariant: none of them is in `aborted`.
    committed: u16,
    aborted: u16,
}

/// The outcome of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Decision {
    /// The transaction takes effect.
    Commit,
    /// The transaction has no effect.
    Abort,
}

/// A transition of the model. Managers are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A manager prepares, and votes.
    Prepare(u8),
    /// A manager that has not voted aborts.
    Refuse(u8),
    /// The coordinator receives a manager's vote.
    Count(u8),
    /// The coordinator decides and broadcasts the decision.
    Decide(Decision),
    /// A manager receives the decision.
    Learn(u8, Decision),
}

impl TwoPhaseCommit {
    #[inline]
    fn manager_count(&self) -> u8 {
        self.managers.clamp(MANAGERS_MIN, MANAGERS_MAX)
    }

    #[inline]
    fn all_managers(&self) -> u16 {
        (1 << self.manager_count()) - 1
    }
}

impl Model for TwoPhaseCommit {
    type State = State;
    type Step = Step;

    fn start(&self) -> State {
        State::default()
    }

    #[inline]
    fn steps(&self, state: &State, steps: &mut Vec<Step>) {
        let members = |set: u16| {
            crate::set_bit_indices(u64::from(set & self.all_managers()))
                .map(|manager| manager as u8)
        };
        let working = !(state.voted | state.committed | state.aborted);
        steps.extend(members(working).map(Step::Prepare));
        steps.extend(members(working).map(Step::Refuse));
        if let Some(decision) = state.decision {
            let informed =
                if decision == Decision::Commit { state.committed } else { state.aborted };
            steps.extend(members(!informed).map(|manager| Step::Learn(manager, decision)));
            return;
        }
        steps.extend(members(state.voted & !state.counted).map(Step::Count));
        if state.counted == self.all_managers() || (self.hasty && state.counted != 0) {
            steps.push(Step::Decide(Decision::Commit));
        }
        steps.push(Step::Decide(Decision::Abort));
    }

    #[inline]
    fn next(&self, state: &State, step: &Step) -> Option<State> {
        let mut next = *state;
        match *step {
            Step::Prepare(manager) => next.voted |= 1 << manager,
            Step::Count(manager) => next.counted |= 1 << manager,
            Step::Decide(decision) => next.decision = Some(decision),
            Step::Refuse(manager) | Step::Learn(manager, Decision::Abort) => {
                next.aborted |= 1 << manager
            }
            Step::Learn(manager, Decision::Commit) => {
                next.committed |= 1 << manager;
                next.aborted &= !(1 << manager);
            }
        }
        Some(next)
    }

    /// Packs the state into 64 bits, so fingerprints never collide.
    #[inline]
    fn fingerprint(&self, state: &State) -> u64 {
        let sets = [state.voted, state.counted, state.committed, state.aborted].map(u64::from);
        let managers = if self.symmetry {
            // To ignore names, count the managers in each of the 12 local states, using 4 bits per
            // count.
            let kind =
                |manager: u8| sets.iter().rev().fold(0, |kind, set| kind << 1 | set >> manager & 1);
            (0..self.manager_count()).map(|manager| 1 << (4 * kind(manager))).sum()
        } else {
            sets.iter().fold(0, |bits, set| bits << MANAGERS_MAX | set)
        };
        managers << 2 | state.decision.map_or(0, |decision| 1 + decision as u64)
    }

    fn properties(&self) -> Vec<Property> {
        vec![
            Property { name: "consistent", expect: Expect::Always },
            Property { name: "all_commit", expect: Expect::Sometimes },
            Property { name: "all_abort", expect: Expect::Sometimes },
        ]
    }

    #[inline]
    fn holds(&self, property: usize, state: &State) -> bool {
        // `property` is an index into the list that `properties` returns.
        match property {
            0 => state.committed == 0 || state.aborted == 0,
            1 => state.committed == self.all_managers(),
            _ => state.aborted == self.all_managers(),
        }
    }
}

/// The coordinator is the paper's transaction manager, `TM`, and has index 0.
impl Describe for TwoPhaseCommit {
    fn lanes(&self) -> Vec<String> {
        std::iter::once("TM".to_owned())
            .chain((1..=self.manager_count()).map(|manager| format!("RM{manager}")))
            .collect()
    }

    /// Describes `step`: its text, the messages received and sent, and the participant's new state.
    fn tell(&self, _: &State, step: &Step) -> StepDescription {
        let participant = match *step {
            Step::Count(_) | Step::Decide(_) => 0,
            Step::Prepare(manager) | Step::Refuse(manager) | Step::Learn(manager, _) => {
                usize::from(manager) + 1
            }
        };

        let (text, change) = match *step {
            Step::Prepare(_) => (format!("prepare RM{participant}"), Some(("prepared", "已准备"))),
            Step::Refuse(_) => (format!("abort RM{participant}"), Some(("aborted", "已中止"))),
            Step::Count(manager) => (format!("deliver Prepared RM{} TM", manager + 1), None),
            Step::Decide(Decision::Commit) => {
                ("commit TM".to_owned(), Some(("decides to commit", "决定提交")))
            }
            Step::Decide(Decision::Abort) => {
                ("abort TM".to_owned(), Some(("decides to abort", "决定中止")))
            }
            Step::Learn(_, Decision::Commit) => {
                (format!("deliver Commit TM RM{participant}"), Some(("committed", "已提交")))
            }
            Step::Learn(_, Decision::Abort) => {
                (format!("deliver Abort TM RM{participant}"), Some(("aborted", "已中止")))
            }
        };

        let received = match *step {
            Step::Count(manager) => Some((usize::from(manager) + 1, "Prepared".to_owned())),
            Step::Learn(_, decision) => Some((0, format!("{decision:?}"))),
            _ => None,
        };
        let sent = match *step {
            Step::Prepare(_) => vec![(0, "Prepared".to_owned())],
            Step::Decide(decision) => (1..=usize::from(self.manager_count()))
                .map(|to| (to, format!("{decision:?}")))
                .collect(),
            _ => Vec::new(),
        };

        StepDescription {
            words: text,
            lane: participant,
            received,
            sent,
            becomes: change.map(|(en, zh)| (en.to_owned(), zh.to_owned())),
        }
    }
}
