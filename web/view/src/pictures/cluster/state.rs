//! The plain data from which the ring, its wires, its messages and its logs are drawn.
//!
//! The data refers to no session or trace. `from_frame` fills it from a run, and `recorded`
//! helps to fill it from the steps of a counterexample or of a student's own Raft.

use crate::layout::partitions::components_by;
use crate::pictures::{ClickAction, Interaction};
use crate::text::Text;
use crate::wording::message::MessageLabel;
use crate::wording::vocabulary::Vocabulary;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::{Details, PeerView, ReplicaView, Role, Term};
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_api::trace::Site;
use switchyard_api::view::Health;
use switchyard_diagram::svg::Colour;

/// The first and the last of some consecutive log indexes.
pub type IndexRange = (u64, u64);

/// The control nodes at one moment, and the messages in flight.
#[derive(Clone, Debug)]
pub struct ClusterState {
    /// The language, and the words of the protocol.
    pub vocabulary: Vocabulary,
    /// The nodes, indexed by ID.
    pub nodes: Vec<Node>,
    /// The messages to draw, the oldest first.
    pub messages: Vec<Message>,
    /// The directions in which wires between nodes are cut, each as a sender and a receiver.
    pub cuts: Vec<(ReplicaId, ReplicaId)>,
    /// Whether any link is cut, even one outside the ring.
    pub can_heal: bool,
    /// The last index that has ever been committed. No node that is up may know of it.
    pub commit_index: u64,
    /// The first index at which a log ends or differs from another. [`Self::read_logs`] sets it.
    pub first_disagreement: u64,
    /// The indexes at which safety is violated.
    pub violation: Option<IndexRange>,
    /// Whether the entries of the violation were committed and then lost.
    pub has_lost_commits: bool,
    /// The name of the followed task, which is emphasised in labels. It may be empty.
    pub followed_name: String,
    /// The index of the newest entry about the followed task.
    pub followed_index: Option<u64>,
    /// The index of an entry that keeps a column of its own, such as that of the followed task.
    pub pinned_index: Option<u64>,
    /// Whether the protocol has Raft's votes and next indexes.
    pub is_raft: bool,
    /// Whether Raft's rule for entries of earlier terms is on.
    pub commits_only_own_term: bool,
    /// Whether a leader is chosen by a lease, and waits for all backups instead of a majority.
    pub elects_by_lease: bool,
    /// Whether a term or a letter says enough about an entry, so that columns may be narrow.
    pub has_short_entries: bool,
}

/// A control node.
#[derive(Clone, Debug)]
pub struct Node {
    /// The node's ID.
    pub id: ReplicaId,
    /// The node's name.
    pub name: String,
    /// The node's health.
    pub health: Health,
    /// The node's role, term, votes and indexes, and a leader's knowledge of its peers.
    pub replica: ReplicaView,
    /// The role or phase in the words of the protocol.
    pub role_label: &'static str,
    /// Whether the node believes that it leads although a later leader has been elected.
    pub stale: bool,
    /// The node's lease if it has one, and otherwise its election timer.
    pub timer: Option<Countdown>,
    /// Whether the node holds or has granted a lease.
    pub has_lease: bool,
    /// Whether the node leads, and cannot reach the majority that it needs.
    pub lacks_majority: bool,
    /// Whether the node's disk is full.
    pub disk_full: bool,
    /// Whether the node is down and asks its peers for intact copies of entries.
    pub repairing: bool,
    /// Whether the node differs between two compared branches.
    pub differs: bool,
    /// Whether the node has just broken a rule.
    pub is_culprit: bool,
    /// The entries that can appear in a column, by ascending index. [`ClusterState::read_logs`]
    /// sets them.
    pub entries: Vec<Entry>,
    /// The ranges of the log that the disk has harmed, or that were repaired.
    pub disk_marks: Vec<(IndexRange, DiskMark)>,
    /// A sentence about the log, which is written beside it in this colour.
    pub log_note: Option<(Colour, String)>,
    /// A few words in this colour, which take the place of the detail below the node's role.
    pub remark: Option<(Colour, String)>,
}

/// A running timer.
#[derive(Clone, Copy, Debug)]
pub struct Countdown {
    /// The time until the timer is due.
    pub left: Duration,
    /// The time for which the timer was set.
    pub total: Duration,
}

/// An entry of one node's log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    /// The entry's index.
    pub index: u64,
    /// The term in which the node last accepted the entry.
    pub term: Term,
    /// The entry's content, such as "T7 to w2".
    pub label: String,
    /// The label for a narrow cell, such as "T7".
    pub short_label: String,
    /// Whether the entry is a no-op, whose labels name its term.
    pub is_noop: bool,
    /// Whether the node knows that the entry is committed.
    pub is_committed: bool,
    /// Whether the entry repeats an earlier one, so that applying it changes nothing.
    pub is_ignored: bool,
    /// Whether the entry is hatched, because the leader will replace it.
    pub conflicts: bool,
    /// Whether the entry is about the followed task.
    pub is_followed: bool,
    /// The task, container, service or worker that the entry is about.
    pub subject: Option<ClickAction>,
}

/// The state of entries on a faulty disk, or in a faulty node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskMark {
    /// The disk has reported the entries as durable, but has only cached them.
    Cached,
    /// The entries were reported as durable and then lost.
    Lost,
    /// The entries fail their checksum.
    Corrupt,
    /// The entries were replaced with a peer's copies.
    Repaired,
    /// The node's own code has just deleted the entries.
    Deleted,
}

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Message {
    /// The message's ID.
    pub id: Seq,
    /// The sender.
    pub from: Site,
    /// The receiver.
    pub to: Site,
    /// The names of the sender and the receiver.
    pub end_names: [String; 2],
    /// The fraction of the flight that is over.
    pub progress: f64,
    /// The name of the message's kind.
    pub kind: &'static str,
    /// The words that are drawn on the message.
    pub label: MessageLabel,
    /// The description for a screen reader.
    pub description: String,
    /// The names and values of the fields. The field `term` gives the message its colour.
    pub fields: Vec<(&'static str, String)>,
    /// The message's claim to a label.
    pub priority: Priority,
    /// Whether the message answers another.
    pub is_reply: bool,
    /// Whether a reply grants or refuses its request.
    pub granted: Option<bool>,
    /// Whether the message will never arrive.
    pub lost: bool,
}

/// The claim of a message to a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// The message that a recorded run delivers next.
    ArrivesNext,
    /// A request for a vote, or its answer.
    Election,
    /// A message about the followed task.
    FollowedTask,
    /// Any other message that may have a label.
    Routine,
    /// A heartbeat or another periodic message, which never has a label.
    Background,
}

impl Priority {
    /// The priorities that get labels, highest first.
    pub const LABELLED: [Self; 4] =
        [Self::ArrivesNext, Self::Election, Self::FollowedTask, Self::Routine];
}

impl ClusterState {
    /// Creates the state of connected `nodes` without messages, whose logs are yet to be read.
    pub fn new(vocabulary: Vocabulary, nodes: Vec<Node>) -> Self {
        Self {
            vocabulary,
            nodes,
            messages: Vec::new(),
            cuts: Vec::new(),
            can_heal: false,
            commit_index: 0,
            first_disagreement: 1,
            violation: None,
            has_lost_commits: false,
            followed_name: String::new(),
            followed_index: None,
            pinned_index: None,
            is_raft: true,
            commits_only_own_term: true,
            elects_by_lease: false,
            has_short_entries: false,
        }
    }

    /// Returns the node with the highest term among those that believe that they lead.
    pub fn leader(&self) -> Option<&Node> {
        let leaders = self.nodes.iter().filter(|node| node.wears_crown());
        leaders.max_by_key(|node| node.replica.current_term)
    }

    /// Returns the leader that `node` must follow, or `None` if there is none, it is the node
    /// itself, or it has an earlier term.
    pub(super) fn leader_of(&self, node: &Node) -> Option<&Node> {
        let term = node.replica.current_term;
        self.leader().filter(|leader| leader.id != node.id && leader.replica.current_term >= term)
    }

    /// Returns the leader's replication state for `node`.
    pub(super) fn peer(&self, node: &Node) -> Option<&PeerView> {
        self.leader_of(node)?.replica.peers.iter().find(|peer| peer.id == node.id)
    }

    pub(super) fn is_cut(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.cuts.contains(&(from, to))
    }

    /// Returns, for each node, a number that is the same for all nodes on its side of a partition.
    pub(super) fn sides(&self) -> Vec<usize> {
        components_by(self.nodes.len(), &|a, b| {
            let (a, b) = (self.nodes[a].id, self.nodes[b].id);
            self.is_cut(a, b) && self.is_cut(b, a)
        })
    }

    pub(super) fn term_colour(&self, term: Term) -> Colour {
        Colour::for_term(self.vocabulary.term_ordinal(term))
    }
}

impl Node {
    /// Creates a healthy node without a timer, whose log is yet to be read.
    pub fn new(
        vocabulary: Vocabulary,
        name: String,
        replica: ReplicaView,
        details: Option<&Details>,
        stale: bool,
    ) -> Self {
        Self {
            id: replica.id,
            name,
            health: Health::Up,
            role_label: vocabulary.replica_role_label(&replica, details, stale),
            replica,
            stale,
            timer: None,
            has_lease: false,
            lacks_majority: false,
            disk_full: false,
            repairing: false,
            differs: false,
            is_culprit: false,
            entries: Vec::new(),
            disk_marks: Vec::new(),
            log_note: None,
            remark: None,
        }
    }

    pub(super) fn is_down(&self) -> bool {
        matches!(self.health, Health::Crashed | Health::Removed)
    }

    /// Returns whether the node believes that it leads.
    pub(super) fn wears_crown(&self) -> bool {
        self.replica.role == Role::Leader && !self.is_down()
    }

    /// Returns the last index that exists only in the snapshot.
    pub(super) fn snapshot_index(&self) -> u64 {
        self.replica.first_index.0.saturating_sub(1)
    }

    pub(super) fn last_index(&self) -> u64 {
        self.replica.last_index.0
    }

    pub(super) fn entry(&self, index: u64) -> Option<&Entry> {
        self.entries.iter().rfind(|entry| entry.index == index)
    }
}

/// The inputs for drawing a [`ClusterState`].
#[derive(Clone, Copy)]
pub(super) struct StateCanvas<'a> {
    pub state: &'a ClusterState,
    pub interaction: Interaction,
}

impl StateCanvas<'_> {
    pub fn is_selected(&self, action: ClickAction) -> bool {
        self.interaction.selected == Some(action)
    }

    pub fn translate(&self, text: Text) -> &'static str {
        self.state.vocabulary.lang.translate(text)
    }

    /// Translates `text` and fills its placeholders with `values`.
    pub fn translate_with(&self, text: Text, values: &[&str]) -> String {
        self.state.vocabulary.lang.translate_with(text, values)
    }
}
