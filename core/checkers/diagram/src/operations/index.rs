//! An index of a history of operations and of a consistency checker's verdict on it, built once for
//! all its pictures.

use crate::caption::likeliest_source;
use crate::svg::Colour;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_history::verdict::{Dependency, Finding, Obstacle};
use switchyard_history::{Action, Consistency, History, Operation, Value, Verdict};
use switchyard_sort::CollectOrdered as _;

/// The maximum number of arrows in a picture.
const LINKS_MAX: usize = 24;

/// Data derived from a history and its verdict for drawing. Every `usize` is an index into the
/// history's operations.
#[derive(Clone, Debug, Default)]
pub(crate) struct HistoryIndex {
    /// The history's keys: that of the first violating operation, then the others in sorted order.
    pub keys: Vec<Value>,
    /// The colour of each operation's value, independent of the visible time range.
    pub colours: Vec<Colour>,
    /// A map from each write to its fencing token and the operation that acquired the token.
    pub fencing_tokens: BTreeMap<usize, (i64, usize)>,
    /// The operations that violate the model, starting with the one in the caption's headline.
    pub culprits: Vec<usize>,
    /// The other operations that the caption mentions.
    pub witnesses: BTreeSet<usize>,
    pub precedence_arrows: Vec<Link>,
}

/// An arrow: `from` has to come before `to`.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    pub from: usize,
    pub to: usize,
    /// The kind of dependency and its key, for a link between transactions.
    pub dependency: Option<(Dependency, Value)>,
}

impl HistoryIndex {
    pub fn new(history: &History, consistency: Consistency, verdict: &Verdict) -> Self {
        let mut index = Self { colours: colours(history), ..Self::default() };
        // The misfit is the operation whose response no valid order produces. A source could have
        // written the value that it needs.
        if let Some(mismatch) = &verdict.misfit {
            index.culprits.push(mismatch.operation);
            if let Some(alternative) = likeliest_source(mismatch) {
                index.witnesses.extend(alternative.source);
                // `other` must come between the source and the misfit, and has a different value.
                if let Obstacle::Between(other) = alternative.obstacle {
                    index.witnesses.insert(other);
                }
            }
        }
        for finding in &verdict.findings {
            index.add_finding(finding);
        }
        index.witnesses.retain(|witness| !index.culprits.contains(witness));

        let first = index.culprits.first().map(|&culprit| &history.operations[culprit].key);
        let keys: BTreeSet<_> =
            history.operations.iter().map(|operation| &operation.key).collect_ordered();
        index.keys = first
            .into_iter()
            .chain(keys.into_iter().filter(|key| Some(*key) != first))
            .cloned()
            .collect();

        if consistency == Consistency::Fencing {
            index.fencing_tokens = tokens(history);
            // A write has the colour of the grant whose token it carries.
            for (&write, &(_, grant)) in &index.fencing_tokens {
                index.colours[write] = index.colours[grant];
            }
        }
        index
    }

    pub fn is_mentioned(&self, operation: usize) -> bool {
        self.culprits.contains(&operation) || self.witnesses.contains(&operation)
    }

    fn add_finding(&mut self, finding: &Finding) {
        match *finding {
            // A read of a value that nobody wrote.
            Finding::ThinAir { read } => self.culprits.push(read),
            Finding::Missed { read: to, missed: from }
            | Finding::Stale { read: to, missed: from, .. }
            | Finding::Reordered { earlier: from, later: to }
            | Finding::TokenNotHigher { earlier: from, later: to }
            | Finding::NotFenced { write: to, newer: from, .. } => {
                self.witnesses.insert(from);
                self.add_link(Link { from, to, dependency: None });
            }
            // A cycle: each operation must precede the next.
            Finding::Circle { ref operations } => {
                for (&from, &to) in operations.iter().zip(operations.iter().cycle().skip(1)) {
                    self.add_link(Link { from, to, dependency: None });
                }
            }
            Finding::Anomaly { ref edges, .. } => {
                for edge in edges.iter().take(LINKS_MAX) {
                    self.witnesses.insert(edge.from);
                    self.add_link(Link {
                        from: edge.from,
                        to: edge.to,
                        dependency: Some((edge.dependency, edge.key.clone())),
                    });
                }
                for (from, to) in finding.real_time_edges() {
                    self.add_link(Link { from, to, dependency: None });
                }
            }
        }
    }

    fn add_link(&mut self, link: Link) {
        let is_duplicate = self
            .precedence_arrows
            .iter()
            .any(|existing| (existing.from, existing.to) == (link.from, link.to));
        if self.precedence_arrows.len() < LINKS_MAX && !is_duplicate {
            self.culprits.push(link.to);
            self.precedence_arrows.push(link);
        }
    }
}

/// Returns a colour for each operation. The values of each key cycle through the palette in order
/// of first appearance. The initial value is grey.
fn colours(history: &History) -> Vec<Colour> {
    let mut keys: BTreeMap<&Value, BTreeMap<&Value, Colour>> = BTreeMap::new();
    let mut colours = Vec::with_capacity(history.operations.len());
    for operation in &history.operations {
        let values = keys
            .entry(&operation.key)
            .or_insert_with(|| [(history.initial_value(&operation.key), Colour::Slate)].into());
        let next = Colour::categorical(values.len() - 1);
        colours.push(
            value(operation).map_or(Colour::Slate, |value| *values.entry(value).or_insert(next)),
        );
    }
    colours
}

fn value(operation: &Operation) -> Option<&Value> {
    match &operation.action {
        Action::Write(value)
        | Action::Cas(_, value)
        | Action::Append(value)
        | Action::Add(value) => Some(value),
        Action::Remove(value) | Action::Contains(value) => Some(value),
        Action::Read | Action::Take | Action::Acquire => operation.answer(),
        Action::Len | Action::Release | Action::Transaction(_) => None,
    }
}

/// Maps each write to the fencing token that its client acquired last, and to the acquiring
/// operation.
fn tokens(history: &History) -> BTreeMap<usize, (i64, usize)> {
    let mut held = BTreeMap::new();
    let mut tokens = BTreeMap::new();
    for (index, operation) in history.operations.iter().enumerate() {
        match (&operation.action, operation.answer()) {
            (Action::Acquire, Some(&Value::Int(token))) => {
                held.insert(operation.client, (token, index));
            }
            (Action::Write(_) | Action::Append(_) | Action::Cas(..), _) => {
                tokens.extend(held.get(&operation.client).map(|token| (index, *token)));
            }
            _ => {}
        }
    }
    tokens
}
