//! The layout of the control nodes as a ring: their positions, the votes they have collected, and
//! the label in the centre.

use crate::frame::Frame;
use crate::text::{Lang, Text};
use crate::wording::vocabulary::Vocabulary;
use std::f64::consts::TAU;
use switchyard::consensus::{ReplicaSet, Role};
use switchyard::ids::ReplicaId;
use switchyard::view::{ControlView, Health, View};

/// The distance of the nodes from the centre, in percent of the ring's width.
const RADIUS: f64 = 36.0;
/// The number of colours through which terms cycle.
const TERM_COLOURS: u64 = 6;

/// The SVG path of the leader's crown, in the node icon's 80 by 80 box.
pub const CROWN_PATH: &str = "M29 13l2.2 9h17.6l2.2-9-6 4.6L40 9.5l-5 8.1z";

/// Returns the CSS class that colours `term`.
pub fn term_css_class(term: u64) -> String {
    match term {
        0 => "t-none".to_owned(),
        term => format!("t-{}", (term - 1) % TERM_COLOURS),
    }
}

/// A vote in an election, with the voter's index in the ring.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct VoteMarker {
    pub voter_index: usize,
    /// The state of the vote: `granted`, `refused` or `pending`.
    pub kind: &'static str,
}

/// The visible state of a control node.
#[derive(Clone, Debug, PartialEq)]
pub struct ControlNodeModel {
    pub id: ReplicaId,
    pub name: String,
    pub role: Role,
    pub learner: bool,
    pub is_non_member: bool,
    /// The ordinal of the node's term, which selects its colour. `term_label` is the displayed
    /// form.
    pub term: u64,
    pub term_label: String,
    /// The protocol's name for the node's role.
    pub role_label: &'static str,
    /// Whether the node holds a lease.
    pub leased: bool,
    /// Whether the node believes that it leads although a later leader has been elected.
    pub stale: bool,
    /// Whether the node has an election timer or a lease to count down.
    pub has_timer: bool,
    pub health: Health,
    /// The other nodes' votes, while this node campaigns.
    pub vote_markers: Vec<VoteMarker>,
}

impl ControlNodeModel {
    /// Builds the model of `node`. `vocabulary` holds the protocol's own words for terms and roles.
    pub fn new(node: &ControlView, nodes: &[ControlView], vocabulary: Vocabulary) -> Self {
        let replica = &node.replica;
        let ring_index = |id: ReplicaId| nodes.iter().position(|other| other.id == id);
        let is_campaigning = matches!(replica.role, Role::Candidate | Role::PreCandidate)
            && node.health != Health::Crashed;
        let ballots = |set: ReplicaSet, kind| {
            let peers = set
                .iter()
                .filter(|id| *id != node.id && is_campaigning)
                .filter_map(ring_index)
                .collect::<Vec<_>>();
            peers.into_iter().map(move |voter_index| VoteMarker { voter_index, kind })
        };
        let votes = &replica.votes;
        Self {
            id: node.id,
            name: node.name.clone(),
            role: replica.role,
            learner: replica.membership.learners.contains(node.id),
            is_non_member: !replica.membership.all_members().contains(node.id),
            term: vocabulary.term_ordinal(replica.current_term),
            term_label: vocabulary.term_label(replica.current_term),
            role_label: vocabulary.role_label(node),
            leased: node.lease.is_some(),
            stale: node.stale,
            has_timer: node.election.is_some() && replica.role != Role::Leader
                || node.lease.is_some(),
            health: node.health,
            vote_markers: ballots(votes.granted, "granted")
                .chain(ballots(votes.refused, "refused"))
                .chain(ballots(votes.pending, "pending"))
                .collect(),
        }
    }

    /// Returns the CSS class for the node's health, and a label unless the node is healthy.
    pub fn health_label(&self) -> (&'static str, Option<Text>) {
        match self.health {
            Health::Crashed => ("crashed", Some(Text::Crashed)),
            Health::Removed => ("removed", Some(Text::Removed)),
            Health::Paused => ("paused", Some(Text::Paused)),
            Health::Slow => ("slow", Some(Text::Slow)),
            Health::Up => ("up", None),
        }
    }

    pub fn shape_class(&self) -> &'static str {
        match self.role {
            _ if self.health == Health::Crashed => "follower",
            Role::Leader if self.stale => "leader stale",
            Role::Leader => "leader",
            Role::Candidate => "candidate",
            Role::PreCandidate => "candidate asking",
            Role::Follower if self.learner || self.is_non_member => "learner",
            Role::Follower => "follower",
        }
    }
}

/// Returns the position of node `index` of `count`, in percent of the ring's box. The first node is
/// at the top, and the others follow clockwise.
pub fn ring_position(index: usize, count: usize) -> [f64; 2] {
    if count <= 1 {
        return [50.0, 50.0];
    }
    let (sin, cos) = libm::sincos(TAU * index as f64 / count as f64);
    [50.0 + RADIUS * sin, 50.0 - RADIUS * cos]
}

/// Returns the side of a node on which its name goes: outside the ring, so that no message covers
/// it.
pub fn label_side([x, y]: [f64; 2]) -> &'static str {
    match (x, y) {
        (x, _) if x < 49.0 => "west",
        (x, _) if x > 51.0 => "east",
        (_, y) if y < 50.0 => "north",
        _ => "south",
    }
}

/// Returns the position of `ballot` within the icon of node `index`, in the direction of the voter.
pub fn vote_marker_position(ballot: &VoteMarker, index: usize, count: usize) -> [f64; 2] {
    let [x0, y0] = ring_position(index, count);
    let [x1, y1] = ring_position(ballot.voter_index, count);
    let (dx, dy) = (x1 - x0, y1 - y0);
    let distance = (dx * dx + dy * dy).sqrt().max(1e-9);
    // The marker is 21 units from the centre of the icon's 80 by 80 box.
    [40.0 + 21.0 * dx / distance, 40.0 + 21.0 * dy / distance]
}

/// Returns the lines for the ring's centre: the term, the leader or the candidate's votes, and the
/// number of committed entries. Returns `None` for fewer than three nodes, which leave no space.
pub fn centre_label(frame: &Frame, lang: Lang) -> Option<[String; 3]> {
    let nodes = &frame.view.control;
    if nodes.len() < 3 {
        return None;
    }
    let alive = || nodes.iter().filter(|node| node.health != Health::Crashed);
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let term = alive().map(|node| node.replica.current_term).max().unwrap_or_default();
    let leader = frame.leader().filter(|leader| !leader.stale);
    let candidate = alive()
        .filter(|node| node.replica.role == Role::Candidate)
        .max_by_key(|node| node.replica.current_term);
    let committed = nodes.iter().map(|node| node.replica.commit_index.0).max().unwrap_or(0);
    let status = match (leader, candidate) {
        (Some(leader), _) => lang.translate_with(Text::RingLeads, &[&leader.name]),
        // Only a protocol with its own terminology has `details`. Its votes are not counted here.
        (None, Some(candidate)) if candidate.details.is_some() => {
            lang.translate_with(Text::NodeTakingOver, &[&candidate.name])
        }
        (None, Some(candidate)) => {
            let votes = &candidate.replica.votes;
            let granted = votes.granted.len();
            let needed = candidate.replica.membership.voters.len() / 2 + 1;
            lang.translate_with(
                Text::RingVotes,
                &[&candidate.name, &granted.to_string(), &needed.to_string()],
            )
        }
        (None, None) => lang.translate(Text::NoLeader).to_owned(),
    };
    Some([
        vocabulary.fill(Text::TermNumber, &[&vocabulary.term_label(term)]),
        status,
        lang.translate_count(committed, Text::RingCommittedOne, Text::RingCommitted),
    ])
}

/// Returns the count shown on the control plane (recorded tasks or ready containers), and its
/// label.
pub fn control_plane_counter(view: &View) -> (String, Text) {
    let container_counts = &view.container_tally;
    let task_classes = &view.classes;
    if task_classes.is_empty() && !view.services.is_empty() {
        (
            format!(
                "{}/{}",
                container_counts.ready + container_counts.completed,
                container_counts.desired
            ),
            Text::ContainersReady,
        )
    } else {
        ((view.tally.arrived - view.tally.submitting).to_string(), Text::RecordedShort)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_go_clockwise_from_the_top() {
        assert_eq!(ring_position(0, 5), [50.0, 50.0 - RADIUS]);
        let [x, y] = ring_position(1, 4);
        assert!((x - 50.0 - RADIUS).abs() < 1e-9);
        assert!((y - 50.0).abs() < 1e-9);
        assert_eq!(ring_position(0, 1), [50.0, 50.0]);
    }

    #[test]
    fn terms_cycle_through_their_colours() {
        assert_eq!([0, 1, 6, 7].map(term_css_class), ["t-none", "t-0", "t-5", "t-0"]);
    }
}
