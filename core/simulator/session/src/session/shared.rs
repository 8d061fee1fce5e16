//! The shareable part of a session: its branches (alternative timelines of one run), and
//! intermediate hashes ("marks") of the current branch. The hashes let a recipient detect whether
//! and where their replay diverges.

use super::history::{BranchSpec, Position, SessionSpec};
use super::tree::BranchId;
use super::{NextIds, Session};
use std::fmt;
use std::rc::Rc;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_scenario::{Problem, Scenario, Step};
use switchyard_text::message;
use switchyard_trace::trace::Fingerprint;

/// The maximum number of intermediate hashes kept per branch.
pub const INTERMEDIATE_HASHES_MAX: usize = 8;

/// The initial number of events between hashes. The spacing doubles when there are too many.
const FIRST_SPACING: u64 = 128;

/// The maximum number of steps taken to reach a shared time. The limit is needed because a link is
/// untrusted input.
pub(crate) const OPENING_STEPS_MAX: u64 = 5_000_000;

/// The branches of a session, as plain data.
#[derive(Clone, Debug, PartialEq)]
pub struct BranchTree {
    /// All branches, of which the first is the root. Invariant: not empty.
    pub branches: Vec<SharedBranch>,
    /// The index of the current branch.
    pub current: usize,
    /// The index of the branch that the current one is compared with.
    pub compared: Option<usize>,
}

/// One branch of a [`BranchTree`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SharedBranch {
    /// The name that the user gave the branch.
    pub name: Option<String>,
    /// The index of the parent, which is an earlier branch, and the time of the fork. `None` for
    /// the root.
    pub parent: Option<(usize, Time)>,
    /// The time up to which the branch was simulated.
    pub known_until: Time,
    /// The user's inputs, in order.
    pub inputs: Vec<Step>,
}

impl BranchTree {
    /// Creates a tree with a single branch that has `inputs`.
    pub fn single_branch(inputs: Vec<Step>) -> Self {
        Self {
            branches: vec![SharedBranch { inputs, ..SharedBranch::default() }],
            current: 0,
            compared: None,
        }
    }
}

/// An intermediate hash, which covers all events up to a given one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IntermediateHash {
    /// The sequence number of the last hashed event.
    pub seq: Seq,
    /// The low 32 bits of the fingerprint, which is the running hash of the events.
    pub hash: u32,
}

/// The point at which a replay diverged from the shared run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayDivergence {
    /// The number of events that are certainly equal: those covered by matching hashes before the
    /// first mismatch.
    pub equal: u64,
    /// The event by which the runs have diverged at the latest, or `None` if only the final hash
    /// differs.
    pub by: Option<Seq>,
    /// The time of the last event that is certainly equal, or `None` if there is none or it is no
    /// longer retained.
    pub until: Option<Time>,
}

impl fmt::Display for ReplayDivergence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "equal for {} events", self.equal)?;
        if let Some(until) = self.until {
            write!(f, ", until {until}")?;
        }
        self.by.map_or(Ok(()), |seq| write!(f, ", and not after event {}", seq.0))
    }
}

/// The intermediate hashes of a branch. They are few and evenly spaced. The spacing grows with the
/// number of events, and does not shrink when the hashes are truncated.
#[derive(Clone, Debug)]
pub(super) struct IntermediateHashes {
    marks: Vec<IntermediateHash>,
    spacing: u64,
}

impl Default for IntermediateHashes {
    fn default() -> Self {
        Self { marks: Vec::new(), spacing: FIRST_SPACING }
    }
}

impl IntermediateHashes {
    /// Records the hash after event `seq`, if one is due.
    pub fn record_hash(&mut self, seq: Seq, fingerprint: Fingerprint) {
        if !(seq.0 + 1).is_multiple_of(self.spacing) {
            return;
        }
        self.marks.push(IntermediateHash { seq, hash: fingerprint.value() as u32 });
        if self.marks.len() > INTERMEDIATE_HASHES_MAX {
            self.spacing *= 2;
            let spacing = self.spacing;
            self.marks.retain(|mark| (mark.seq.0 + 1).is_multiple_of(spacing));
        }
    }

    /// Removes the hashes from event `next` onwards.
    pub fn truncate(&mut self, next: Seq) {
        self.marks.retain(|mark| mark.seq < next);
    }

    /// Returns all hashes, in order.
    pub fn all(&self) -> &[IntermediateHash] {
        &self.marks
    }
}

impl Session {
    /// Returns the branches as plain data. If there is only one, its simulated extent is omitted,
    /// so it is replayed only to the current time.
    pub fn tree(&self) -> BranchTree {
        let is_single_branch = self.branches.len() == 1;
        let index_of = |id: BranchId| self.index_of(id).unwrap_or(0);
        let branches = self.branches.iter().map(|branch| SharedBranch {
            name: branch.name.as_deref().map(str::to_owned),
            parent: branch.parent.map(|(parent, at)| (index_of(parent), at)),
            known_until: if is_single_branch { Time::ZERO } else { branch.simulated_until() },
            inputs: branch.inputs.clone(),
        });
        BranchTree {
            branches: branches.collect(),
            current: self.current,
            compared: self.compared_branch().map(index_of),
        }
    }

    /// Creates a session at the start of `scenario`, with the user's `inputs` scheduled.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid or an input is at time 0. The error is the first
    /// problem found.
    pub fn with_inputs(scenario: Scenario, inputs: Vec<Step>) -> Result<Self, Problem> {
        Self::with_tree(scenario, BranchTree::single_branch(inputs), Time::ZERO)
    }

    /// Recreates a shared run: a session with the branches of `tree`, at time `at` of the current
    /// branch.
    ///
    /// # Errors
    /// Returns an error if the scenario is invalid, if an input is at time 0, or if reaching `at`
    /// takes too many steps.
    pub fn with_tree(scenario: Scenario, tree: BranchTree, at: Time) -> Result<Self, Problem> {
        Self::from_tree(scenario, tree, at, OPENING_STEPS_MAX)
    }

    pub(crate) fn from_tree(
        scenario: Scenario,
        tree: BranchTree,
        at: Time,
        steps_max: u64,
    ) -> Result<Self, Problem> {
        let mut session = Self::new(scenario)?;
        // An input follows an already simulated microsecond, so none can be at time zero.
        if let Some(position) = tree
            .branches
            .iter()
            .position(|branch| branch.inputs.iter().any(|step| step.at == Time::ZERO))
        {
            let message = message!(
                "at 0s: a user's action cannot come before the run begins",
                "在 0s：运行开始之前不能手动操作"
            );
            return Err(Problem { path: format!("branches.{position}.inputs"), message });
        }

        let id = |position: usize| BranchId(u32::try_from(position).unwrap_or(u32::MAX));
        let branches = tree.branches.into_iter().enumerate().map(|(position, mut branch)| {
            Step::sort_by_time(&mut branch.inputs);
            BranchSpec {
                id: id(position),
                name: branch.name.map(Rc::from),
                parent: branch.parent.map(|(parent, at)| (id(parent), at)),
                inputs: branch.inputs,
                simulated_until: branch.known_until,
            }
        });
        let branches = branches.collect::<Vec<_>>();

        session.next_ids = NextIds { branch: id(branches.len()).0, ..session.next_ids };
        let scenario = Rc::clone(&session.scenario);
        let position = Position { steps: Some(0), now: Time::ZERO };
        session.restore_spec(SessionSpec {
            run: session.run_id,
            scenario,
            source: None,
            branches,
            current: id(tree.current),
            position,
        });

        if !session.advance(at.min(session.until()), steps_max) {
            let message = message!(
                "{at} takes more than {} million steps to reach",
                "{at} 需要超过 {} 百万步才能到达",
                steps_max / 1_000_000
            );
            return Err(Problem { path: "at".to_owned(), message });
        }
        session.compare(tree.compared.map(id));
        Ok(session)
    }

    /// Goes to the point within the current microsecond at which the hash of all events is
    /// `fingerprint`, and returns whether there is one. A link that is made after a step or at a
    /// breakpoint has such a hash.
    #[doc(hidden)]
    pub fn seek_fingerprint(&mut self, fingerprint: u64) -> bool {
        if self.fingerprint().value() == fingerprint {
            return true;
        }

        let now = self.now();
        let branch = &mut self.branches[self.current];
        let mut snapshot = branch.restore_checkpoint(|snapshot| snapshot.world.now() < now);
        if now > Time::ZERO {
            branch.advance(&mut snapshot, Time(now.0 - 1), u64::MAX);
        }
        while snapshot.world.now() < now || snapshot.fingerprint.value() != fingerprint {
            if branch.next_due(&mut snapshot).is_none_or(|due| due > now)
                || !branch.step(&mut snapshot)
            {
                return false;
            }
        }
        self.snapshot = snapshot;
        true
    }

    /// Returns the current branch's intermediate hashes up to the current time.
    pub fn intermediate_hashes(&self) -> Vec<IntermediateHash> {
        let next = self.snapshot.world.next_seq();
        self.branches[self.current]
            .intermediate_hashes()
            .iter()
            .copied()
            .filter(|mark| mark.seq < next)
            .collect()
    }

    /// Finds where this run diverged from a shared one, by comparing its hashes with `shared`. This
    /// run must have been simulated as far as the shared one.
    pub fn find_divergence(&self, shared: &[IntermediateHash]) -> ReplayDivergence {
        let local_marks = self.branches[self.current].intermediate_hashes();
        let mut divergence = ReplayDivergence { equal: 0, by: None, until: None };
        for mark in shared {
            match local_marks.iter().find(|local| local.seq == mark.seq) {
                Some(local) if local.hash == mark.hash => divergence.equal = mark.seq.0 + 1,
                Some(_) => {
                    divergence.by = Some(mark.seq);
                    break;
                }
                None => {}
            }
        }
        let last =
            divergence.equal.checked_sub(1).and_then(|last| self.trace().since(Seq(last)).next());
        divergence.until =
            last.filter(|event| event.seq.0 + 1 == divergence.equal).map(|event| event.at);
        divergence
    }
}
