//! Predicates: conditions on the state of a run at one time, for breakpoints, searches and the
//! expectations of a scenario.
//!
//! ```
//! # mod switchyard { pub use switchyard_trace::predicate; }
//! use switchyard::predicate::Predicate;
//!
//! for text in ["two leaders", "queue of w3 > 10", "task T7 finished and not (n2 is down)", "on commit", "time >= 12s"] {
//!     assert!(Predicate::parse(text).is_ok(), "{text}");
//! }
//! let error = Predicate::parse("queue of w3 >").unwrap_err();
//! assert_eq!(error.to_string(), "character 14: the text ends where a number or a metric was expected");
//! ```
//!
//! # The language
//!
//! Conditions are combined with `and`, `or`, `not` and parentheses; `and` binds more tightly than
//! `or`. A condition is one of:
//!
//! | condition | examples |
//! | --- | --- |
//! | a comparison of metrics | `queue of w3 > 10`, `utilisation >= 0.9`, `all.wait.p99 above 250 ms`, `leaders = 1` |
//! | a count of nodes | `two leaders` (two or more), `no leader`, `exactly 3 workers down`, `at most 1 candidate` |
//! | the state of a node | `w3 is down`, `n2 leads`, `w1 busy` |
//! | the state of a task | `task T7 finished`, `task "a b" waiting` |
//! | the latest event | `on commit`, `on leader change`, `on restart`, `on overwrite` |
//!
//! A metric is any name that a scenario's `expect` section accepts, or one of the following. A
//! worker has `queue of`, `running on`, `finished on`, `utilisation of` and `speed of`. A control
//! node has `term of`, `log of` and `commit of`, and there the name `leader` means the leader of
//! the latest term. The run has `queue` (the central one), `time`, `events`, `leaders`,
//! `candidates`, `followers`, `workers` and `control nodes`; the last two may be followed by a
//! state, as in `workers down`. A number may end in `%`, or in `s`, `ms`, `us`, `m` or `h`, which
//! convert it to seconds. A quoted word is always a name.

mod aliases;
mod facts;
mod category;
mod names;
mod parse;
mod token;

pub use aliases::{canonical_metric_key, metric_display_name};
pub use category::{EventCategories, EventCategory};
pub use facts::{Facts, NodeGauge, NodeGroup, NodeState, TaskState};
pub use names::{MetricValidator, ValidNames};

use std::fmt;
use switchyard_text::{Message, message};

/// The name that stands for the current leader, as in `log of leader`.
pub const LEADER: &str = "leader";

/// An error in a predicate, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The position of the first offending character, counted from 1.
    pub at: usize,
    /// The number of offending characters, or 0 at the end of the text.
    pub length: usize,
    /// A description of the error and of what was expected.
    pub message: Message,
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!("character {}: {}", "第 {} 个字符：{}", self.at, self.message))
    }
}

impl std::error::Error for ParseError {}

/// A parsed condition on a run, with its source text.
#[derive(Clone, Debug, PartialEq)]
pub struct Predicate {
    text: String,
    condition: Condition,
}

/// The syntax tree of a predicate.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Condition {
    All(Vec<Condition>),
    Any(Vec<Condition>),
    Not(Box<Condition>),
    Compare(Quantity, Comparison, Quantity),
    Node(Name, NodeState),
    Task(Name, TaskState),
    /// One of the latest events is of this category.
    On(EventCategory),
}

/// A numeric operand: a constant or a value of the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Quantity {
    Number(f64),
    Time,
    /// The number of events so far.
    Events,
    /// The length of the central queue.
    Queue,
    /// The number of nodes in a group, optionally only those in a given state.
    Count(NodeGroup, Option<NodeState>),
    /// A numeric property of the named node, such as `queue of w3`.
    Gauge(NodeGauge, Name),
    Metric(Name),
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Less,
    AtMost,
    Equal,
    Unequal,
    AtLeast,
    Greater,
}

/// A name with its character position in the source text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Name {
    pub text: String,
    pub at: usize,
}

impl Predicate {
    /// Parses a predicate.
    ///
    /// # Errors
    /// Returns an error if `text` is not a valid predicate, with the position of the first problem.
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        parse::predicate(text).map(|condition| Self { text: text.trim().to_owned(), condition })
    }

    /// Creates a predicate that holds right after an event of `category`.
    pub fn on_event(category: EventCategory) -> Self {
        Self { text: format!("on {}", category.name()), condition: Condition::On(category) }
    }

    /// Returns the source text, without surrounding whitespace.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Checks that every node, task and metric in the predicate exists in `names`.
    ///
    /// # Errors
    /// Returns an error for the first unknown name. The message may suggest valid names.
    pub fn check_names(&self, names: &ValidNames<'_>) -> Result<(), ParseError> {
        names.check(&self.condition)
    }

    /// Returns whether the predicate is true for `facts` (the run's current state), where
    /// `latest_events` are the categories of the latest events. A comparison or state test on
    /// something that does not exist, such as an unknown node, is false.
    pub fn holds(&self, facts: &(impl Facts + ?Sized), latest_events: EventCategories) -> bool {
        self.condition.holds(facts, latest_events)
    }

    /// Returns whether the predicate uses a metric of `expect`, which is far more expensive to
    /// evaluate than anything else.
    pub fn has_metric(&self) -> bool {
        self.condition.has_metric()
    }

    /// Returns the metric's name and the number, if the predicate is a single comparison of a
    /// metric of `expect` with a number.
    #[doc(hidden)]
    pub fn metric_and_bound(&self) -> Option<(&str, f64)> {
        match &self.condition {
            Condition::Compare(Quantity::Metric(metric), _, Quantity::Number(bound)) => {
                Some((&metric.text, *bound))
            }
            _ => None,
        }
    }

    /// Returns the events that make the predicate true, if it is a single `on` condition.
    pub fn event_category(&self) -> Option<EventCategory> {
        match self.condition {
            Condition::On(category) => Some(category),
            _ => None,
        }
    }
}

impl Condition {
    fn has_metric(&self) -> bool {
        match self {
            Self::All(conditions) | Self::Any(conditions) => {
                conditions.iter().any(Self::has_metric)
            }
            Self::Not(condition) => condition.has_metric(),
            Self::Compare(left, _, right) => {
                [left, right].iter().any(|operand| matches!(operand, Quantity::Metric(_)))
            }
            Self::Node(..) | Self::Task(..) | Self::On(_) => false,
        }
    }

    fn holds(&self, facts: &(impl Facts + ?Sized), latest_events: EventCategories) -> bool {
        match self {
            Self::All(conditions) => {
                conditions.iter().all(|condition| condition.holds(facts, latest_events))
            }
            Self::Any(conditions) => {
                conditions.iter().any(|condition| condition.holds(facts, latest_events))
            }
            Self::Not(condition) => !condition.holds(facts, latest_events),
            Self::Compare(left, comparison, right) => match (left.value(facts), right.value(facts))
            {
                (Some(left), Some(right)) => comparison.holds(left, right),
                _ => false,
            },
            Self::Node(name, state) => facts.node(&name.text, *state).unwrap_or(false),
            Self::Task(name, state) => facts.task(&name.text, *state).unwrap_or(false),
            Self::On(category) => latest_events.contains(*category),
        }
    }
}

impl Quantity {
    pub fn value(&self, facts: &(impl Facts + ?Sized)) -> Option<f64> {
        Some(match self {
            Self::Number(value) => *value,
            Self::Time => facts.time(),
            Self::Events => facts.events() as f64,
            Self::Queue => facts.queue() as f64,
            Self::Count(group, state) => facts.count(*group, *state) as f64,
            Self::Gauge(gauge, name) => return facts.gauge(*gauge, &name.text),
            Self::Metric(name) => return facts.metric(&name.text),
        })
    }
}

impl Comparison {
    fn holds(self, left: f64, right: f64) -> bool {
        match self {
            Self::Less => left < right,
            Self::AtMost => left <= right,
            Self::Equal => left == right,
            Self::Unequal => left != right,
            Self::AtLeast => left >= right,
            Self::Greater => left > right,
        }
    }
}

/// The subject of a scenario's expectation: a numeric quantity, or a predicate, which counts as 1
/// if true and 0 if false.
#[derive(Clone, Debug, PartialEq)]
pub struct ExpectationTarget(TargetKind);

#[derive(Clone, Debug, PartialEq)]
enum TargetKind {
    Quantity(Quantity),
    Condition(Condition),
}

impl ExpectationTarget {
    /// Parses a metric or a predicate.
    ///
    /// # Errors
    /// Returns an error if `text` is neither, with the position of the first problem.
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        match parse::quantity(text) {
            Ok(quantity) => Ok(Self(TargetKind::Quantity(quantity))),
            Err(_) => {
                parse::predicate(text).map(|condition| Self(TargetKind::Condition(condition)))
            }
        }
    }

    /// Checks that every node, task and metric in the target exists in `names`.
    ///
    /// # Errors
    /// Returns an error for the first unknown name. The message may suggest valid names.
    pub fn check_names(&self, names: &ValidNames<'_>) -> Result<(), ParseError> {
        match &self.0 {
            TargetKind::Quantity(quantity) => names.check_quantity(quantity),
            TargetKind::Condition(condition) => names.check(condition),
        }
    }

    /// Returns the target's current value, or `None` if it is a metric or a node's gauge that has
    /// no value in this run.
    pub fn value(&self, facts: &(impl Facts + ?Sized)) -> Option<f64> {
        match &self.0 {
            TargetKind::Quantity(quantity) => quantity.value(facts),
            TargetKind::Condition(condition) => {
                Some(f64::from(u8::from(condition.holds(facts, EventCategories::default()))))
            }
        }
    }
}
