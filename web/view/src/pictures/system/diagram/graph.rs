//! The cards and edges that the diagram of a system shows, and the space that each one needs.

use super::meter::CELLS_MAX;
use crate::drawing::{name_style, text_width};
use switchyard_api::order::Sort as _;
use switchyard_api::system::{SystemHistory, TierKind};

/// The maximum number of tiers in a diagram. Those farthest from the clients are omitted.
const TIERS_MAX: usize = 24;
/// The maximum number of edges in a diagram.
const LINKS_MAX: usize = 48;
/// The number of tiers from which those off the cause's path are folded.
const FOLDING_TIERS_MIN: usize = 6;
/// The width of the longest name for which a card grows.
const NAME_WIDTH_MAX: f64 = 220.0;

/// The arrangement and the level of detail of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    /// Full cards from left to right.
    Full,
    /// Small cards from left to right.
    Figure,
    /// Small cards from left to right, with a single reading on those that share a column.
    Low,
    /// Rows of cards from top to bottom.
    Rows,
    /// One card in each row, with the edges passing on the right. This form fits any system.
    List,
}

/// The kind of a card, which determines its contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CardKind {
    Clients,
    /// A tier that has a limit of threads or waits for calls.
    Threaded,
    /// A tier that only computes, such as a database.
    Computing,
    Cache,
    Queue,
}

/// A card of the diagram.
pub(super) struct Node {
    /// The index of the tier in the topology, or `None` for the clients.
    pub tier: Option<usize>,
    pub kind: CardKind,
    /// The length of the longest call path from the clients.
    pub column: usize,
    /// Whether the card is one line with the tier's name and CPU.
    pub is_folded: bool,
    pub name_width: f64,
    has_many_replicas: bool,
    shares_column: bool,
}

/// An edge between two nodes. Invariant: `from` is in an earlier column than `to`.
pub(super) struct Link {
    /// The index of the edge in the topology.
    pub edge: usize,
    pub from: usize,
    pub to: usize,
    /// Whether the card at either end is folded.
    pub is_minor: bool,
    pub has_pool: bool,
}

pub(super) struct Graph {
    /// The cards, sorted by column. The first is that of the clients.
    pub nodes: Vec<Node>,
    pub links: Vec<Link>,
    /// The number of tiers and edges that exceed the limits or close a cycle.
    pub omitted: usize,
}

impl Form {
    pub fn is_vertical(self) -> bool {
        matches!(self, Self::Rows | Self::List)
    }

    /// Returns the measure for full cards or that for all smaller ones.
    pub fn pick(self, full: f64, small: f64) -> f64 {
        if self == Self::Full { full } else { small }
    }

    pub fn font_size(self) -> f64 {
        self.pick(13.0, 12.0)
    }
}

impl CardKind {
    pub fn of_tier(history: &SystemHistory, tier: usize) -> Self {
        let has_threads = history.initial.tiers[tier].total.threads.is_some();
        let awaits_calls = history.topology.edges_from(Some(tier)).any(|(_, edge)| !edge.is_async);
        match history.topology.tiers[tier].kind {
            TierKind::Cache => Self::Cache,
            TierKind::Queue => Self::Queue,
            _ if has_threads || awaits_calls => Self::Threaded,
            _ => Self::Computing,
        }
    }
}

impl Node {
    /// Returns the smallest width of the card, which leaves space for a badge or a value after
    /// the name.
    pub fn min_width(&self, form: Form) -> f64 {
        let width = match self.kind {
            CardKind::Clients => form.pick(100.0, 76.0),
            _ if form.is_vertical() => 104.0,
            _ => form.pick(196.0, 124.0),
        };
        let rest = if self.is_folded { form.pick(110.0, 66.0) } else { form.pick(90.0, 40.0) };
        width.max(self.name_width + rest)
    }

    /// Returns the smallest height of the card in a diagram that runs from left to right.
    pub fn min_height(&self, form: Form) -> f64 {
        let columns = if self.has_many_replicas { 24.0 } else { 0.0 };
        match self.kind {
            _ if self.is_folded => 44.0,
            CardKind::Clients => form.pick(176.0, 152.0),
            _ if self.is_low(form) => 68.0,
            CardKind::Threaded => form.pick(244.0, 200.0),
            CardKind::Computing => form.pick(200.0, 164.0) + columns,
            CardKind::Cache | CardKind::Queue => form.pick(84.0, 68.0),
        }
    }

    /// Returns the height of the card at this `width` in a diagram that runs from top to bottom.
    pub fn row_height(&self, width: f64) -> f64 {
        match self.kind {
            CardKind::Clients => 32.0,
            _ if self.is_folded => 36.0,
            _ if self.is_wide(width) => 48.0,
            _ => 66.0,
        }
    }

    /// Returns whether the card is too low for several meters below each other.
    pub fn is_low(&self, form: Form) -> bool {
        form.is_vertical() || form == Form::Low && self.shares_column
    }

    /// Returns whether a card of this `width` has space for two readings after its name.
    pub fn is_wide(&self, width: f64) -> bool {
        width >= self.heading_width() + 210.0
    }

    /// Returns the width of the name and the status on a wide card.
    pub fn heading_width(&self) -> f64 {
        self.name_width.max(72.0)
    }
}

impl Graph {
    /// Selects the parts of a system. A large system folds the tiers that are not in `focus` or, if
    /// that is empty, those that other tiers call.
    pub fn new(history: &SystemHistory, focus: &[usize]) -> Self {
        let topology = &history.topology;
        let mut tiers: Vec<usize> = (0..topology.tiers.len()).collect();
        tiers.order_by_key(|tier| topology.tiers[*tier].depth);

        let mut nodes = vec![Node {
            tier: None,
            kind: CardKind::Clients,
            column: 0,
            is_folded: false,
            name_width: 0.0,
            has_many_replicas: false,
            shares_column: false,
        }];
        for &index in tiers.iter().take(TIERS_MAX) {
            let tier = &topology.tiers[index];
            let is_in_focus =
                if focus.is_empty() { tier.depth == 0 } else { focus.contains(&index) };
            nodes.push(Node {
                tier: Some(index),
                kind: CardKind::of_tier(history, index),
                column: tier.depth.min(TIERS_MAX) + 1,
                is_folded: tiers.len() >= FOLDING_TIERS_MIN && !is_in_focus,
                name_width: text_width(name_style(), &tier.name).ceil().min(NAME_WIDTH_MAX),
                has_many_replicas: history.initial.tiers[index].replicas.len() > CELLS_MAX,
                shares_column: topology.tiers.iter().filter(|it| it.depth == tier.depth).count()
                    > 1,
            });
        }

        let node_of = |tier| nodes.iter().position(|node| node.tier == tier);
        let mut links = Vec::new();
        for (index, edge) in topology.edges.iter().enumerate() {
            if links.len() < LINKS_MAX
                && let Some((from, to)) = node_of(edge.from).zip(node_of(Some(edge.to)))
                && nodes[from].column < nodes[to].column
            {
                let is_minor = nodes[from].is_folded || nodes[to].is_folded;
                let has_pool = edge.connections.is_some() && !is_minor;
                links.push(Link { edge: index, from, to, is_minor, has_pool });
            }
        }

        let omitted = tiers.len().saturating_sub(TIERS_MAX) + topology.edges.len() - links.len();
        Self { nodes, links, omitted }
    }

    /// Returns the row of each node in a list, where a tier follows its last caller closely.
    pub fn list_rows(&self) -> Vec<usize> {
        let mut rows = vec![usize::MAX; self.nodes.len()];
        let mut pending: Vec<usize> = (0..rows.len()).rev().collect();
        let mut count = 0;
        while let Some(node) = pending.pop() {
            let is_early = self.links.iter().any(|link| link.to == node && rows[link.from] > count);
            if rows[node] > count && !is_early {
                rows[node] = count;
                count += 1;
                pending.extend(
                    self.links.iter().rev().filter(|link| link.from == node).map(|link| link.to),
                );
            }
        }
        rows
    }
}
