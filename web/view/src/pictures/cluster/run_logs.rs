//! A snapshot of the replicated logs: the extent of each in memory and on disk, where it diverges
//! from the leader's, and what was lost.

use crate::frame::Frame;
use crate::layout::log::accepted_term;
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{Index, PeerView, Term};
use switchyard_api::ids::ReplicaId;
use switchyard_api::trace::{DiskEvent, Event, EventKind, Invariant, Site};
use switchyard_api::view::{ControlView, EntryView, Health};
use switchyard_api::world::{ReplicaLog, World};

/// The maximum number of recent events that are read.
pub const RECENT_EVENTS_MAX: usize = 8_000;

/// The logs of all control nodes.
pub struct Logs<'a> {
    pub rows: Vec<Row<'a>>,
    /// The row of the leader.
    leader: Option<usize>,
    /// The first and last index affected by the first safety violation.
    pub violation_range: Option<(u64, u64)>,
    /// Whether the entries in `violation_range` were committed and a leader was then elected
    /// without them.
    pub has_lost_commits: bool,
}

/// The log of one control node. Invariant: `durable <= reported_durable`.
pub struct Row<'a> {
    pub node: &'a ControlView,
    /// The full log. It is `None` if the frame does not show the session's current state, in which
    /// case only the summary in `node` is available.
    log: Option<ReplicaLog<'a>>,
    /// The last index that exists only in the snapshot.
    pub snapshot_index: u64,
    pub last_index: u64,
    pub commit_index: u64,
    /// The last index that the disk reports as durable.
    pub reported_durable: u64,
    /// The last index that is actually durable.
    pub durable: u64,
    /// The last index that the disk had reported as durable before it lost entries, or 0 if it lost
    /// none.
    pub reported_before_loss: u64,
    /// The first entry that the leader will replace.
    pub first_conflict: Option<u64>,
    /// The index of the last repaired entry, and the replica that supplied the copy.
    pub repaired: Option<(u64, ReplicaId)>,
}

impl<'a> Logs<'a> {
    pub fn new(frame: &'a Frame, world: &'a World) -> Self {
        let view = &frame.view;
        // The world may have moved on since the frame was made.
        let is_shown = world.next_seq() == view.next;
        let row = |node: &'a ControlView| {
            Row::new(node, if is_shown { world.replica_log(node.id) } else { None })
        };
        let rows: Vec<_> = view.control.iter().map(row).collect();

        // `broken` is the run's first safety violation, if any.
        let mut logs = Self {
            leader: frame.leader().map(|leader| leader.id.index()),
            violation_range: violation_range(frame),
            has_lost_commits: view
                .violation
                .is_some_and(|violation| violation.invariant == Invariant::LeaderCompleteness),
            rows,
        };

        for row_index in 0..logs.rows.len() {
            logs.rows[row_index].first_conflict = logs.conflict(row_index);
            logs.rows[row_index].reported_before_loss = logs.reported_before_loss(row_index);
        }

        // Only a run with corruptible disks has repairs.
        if view.metrics.disks.is_some() {
            let trace = frame.trace();
            for event in trace.until(view.next).rev().take(RECENT_EVENTS_MAX) {
                logs.record_repair(event);
            }
        }
        logs
    }

    pub fn leader(&self) -> Option<&Row<'a>> {
        self.rows.get(self.leader?)
    }

    /// Returns the leader that `row` must follow, or `None` if there is none, it is the node
    /// itself, or it has an earlier term.
    pub fn leader_of(&self, row: &Row) -> Option<&Row<'a>> {
        let replica = &row.node.replica;
        self.leader().filter(|it| {
            it.node.id != replica.id && it.node.replica.current_term >= replica.current_term
        })
    }

    /// Returns the leader's replication state for the node of `row`.
    pub fn peer(&self, row: &Row) -> Option<&'a PeerView> {
        self.leader_of(row)?.node.replica.peers.iter().find(|peer| peer.id == row.node.id)
    }

    /// Returns the number of logs that have all entries up to `commit`, the last committed index.
    pub fn count_complete(&self, commit: u64) -> usize {
        // Without a leader no conflict is marked. In Raft, the entry's term tells: it is that of a
        // node which knows of the commit, or else the latest.
        let witness =
            self.rows.iter().max_by_key(|row| (row.commit_index >= commit, row.term(commit)));
        let committed_term =
            witness.filter(|row| row.node.details.is_none()).and_then(|row| row.term(commit));

        let is_complete = |row: &&Row| {
            row.last_index >= commit
                && row.first_conflict.is_none_or(|first| first > commit)
                && row.term(commit).zip(committed_term).is_none_or(|(held, term)| held == term)
                && (row.node.details.is_none() || !self.lacks_committed_entry(row, commit))
        };
        self.rows.iter().filter(is_complete).count()
    }

    /// Returns whether `row` has another entry than the committed one, or a hole, up to `commit`.
    /// Outside Raft, the term of the last entry does not tell.
    fn lacks_committed_entry(&self, row: &Row, commit: u64) -> bool {
        // If no node knows of the commit any more, its entry is the one that most logs have.
        let count_copies = |entry: EntryView| {
            self.rows.iter().filter(|other| other.entry(commit) == Some(entry)).count()
        };
        let witness = self.rows.iter().max_by_key(|other| {
            (
                other.commit_index >= commit,
                other.entry(commit).map(count_copies),
                other.term(commit),
            )
        });
        let Some(witness) = witness else { return false };

        let first = row.commit_index.max(row.snapshot_index) + 1;
        let differs = |index: u64| match (row.entry(index), witness.entry(index)) {
            (Some(held), Some(committed)) => held != committed,
            (None, Some(_)) => row.log.is_some(),
            (_, None) => false,
        };
        first <= commit && differs(commit)
            || (first..=witness.commit_index.min(commit)).any(differs)
    }

    fn conflict(&self, row_index: usize) -> Option<u64> {
        let row = &self.rows[row_index];
        let leader = self.leader_of(row)?;
        let differs = |index: &u64| match (row.term(*index), leader.term(*index)) {
            (Some(term), Some(leader_term)) => term != leader_term,
            (Some(term), None) => {
                *index > leader.last_index && term < leader.node.replica.current_term
            }
            (None, _) => false,
        };
        (1..=row.last_index).rev().take_while(differs).last()
    }

    fn reported_before_loss(&self, row_index: usize) -> u64 {
        let node = self.rows[row_index].node;
        // A disk loses entries by forgetting acknowledged writes, or by truncating after a bad
        // checksum.
        if node.disk_forgot == 0 && node.disk_truncated == 0 {
            return 0;
        }

        let peers = self
            .rows
            .iter()
            .flat_map(|row| &row.node.replica.peers)
            .filter(|peer| peer.id == node.id);
        let lost = match self.violation_range {
            Some((_, last)) if self.has_lost_commits => last,
            _ => 0,
        };
        peers.map(|peer| peer.match_index.0).fold(lost, u64::max)
    }

    fn record_repair(&mut self, event: &Event) {
        if let (EventKind::Disk(DiskEvent::EntryRepaired { index, from }), Site::Control(id)) =
            (&event.kind, event.site)
            && let Some(row) = self.rows.get_mut(id.index())
        {
            row.repaired.get_or_insert((*index, *from));
        }
    }
}

impl<'a> Row<'a> {
    fn new(node: &'a ControlView, log: Option<ReplicaLog<'a>>) -> Self {
        let replica = &node.replica;
        let last = node.replica.last_index.0;
        let (confirmed, durable) = log
            .as_ref()
            .map_or((last, last), |log| (log.last_confirmed_index().0, log.last_durable_index().0));
        let snapshot_index = replica.first_index.0.saturating_sub(1);
        let commit = replica.commit_index.0;
        let durable = durable.min(confirmed);
        Self {
            node,
            log,
            snapshot_index,
            last_index: last,
            commit_index: commit,
            reported_durable: confirmed,
            durable,
            reported_before_loss: 0,
            first_conflict: None,
            repaired: None,
        }
    }

    pub fn is_down(&self) -> bool {
        self.node.health == Health::Crashed
    }

    /// Returns the term of an entry in memory, or on disk while the node is down.
    pub fn term(&self, index: u64) -> Option<Term> {
        let term = match &self.log {
            _ if index <= self.snapshot_index || index > self.last_index => None,
            Some(log) if self.is_down() => log.term_on_disk(Index(index)),
            Some(log) => log.term_in_memory(Index(index)),
            None => accepted_term(self.node, index),
        };
        term.filter(|term| *term != Term(0))
    }

    /// Returns an entry in memory, or on disk while the node is down.
    pub fn entry(&self, index: u64) -> Option<EntryView> {
        match &self.log {
            Some(log) => log.entry(Index(index)),
            None => self.node.log.iter().find(|entry| entry.index.0 == index).copied(),
        }
    }
}

/// Returns the range of indexes affected by a safety violation. If a new leader lacks committed
/// entries, the violation names the last one, and the votes for that leader show where its log
/// ended.
fn violation_range(frame: &Frame) -> Option<(u64, u64)> {
    let violation = frame.view.violation.filter(|violation| violation.index > Index::ZERO)?;
    let trace = frame.trace();
    let end_of_log = |event: &Event| match &event.kind {
        EventKind::Consensus { note: reason } => match **reason {
            Why::Voted { candidate, term, candidate_last, .. }
                if (candidate, term) == (violation.replica, violation.term) =>
            {
                Some(candidate_last.index.0)
            }
            _ => None,
        },
        _ => None,
    };

    let last = violation.index.0;
    if violation.invariant == Invariant::LeaderCompleteness
        && let Some(at) = frame.view.broken_at
        && let Some(end) = trace.until(at).rev().take(RECENT_EVENTS_MAX).find_map(end_of_log)
    {
        return Some((last.min(end + 1), last));
    }
    Some((last, last))
}
