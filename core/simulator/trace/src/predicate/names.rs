//! Name validation for predicates: nodes, tasks and metrics.

use super::facts::NodeGroup;
use super::{Condition, LEADER, Name, ParseError, Quantity};
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_text::{Message, Phrase, message, phrase};

/// The maximum number of valid names that an error message lists or picks a suggestion from.
const SUGGESTIONS_MAX: usize = 24;

/// The names that exist in a run.
#[derive(Default)]
pub struct ValidNames<'a> {
    /// The workers.
    pub workers: Vec<String>,
    /// The control nodes.
    pub control: Vec<String>,
    /// The tasks with explicit names. Other tasks are referred to by number, such as `T7`.
    pub tasks: Vec<String>,
    /// The validator of metric names; without one, they are not checked.
    pub figures: Option<MetricValidator<'a>>,
}

/// Validates the name of a metric.
pub type MetricValidator<'a> = Box<dyn Fn(&str) -> Result<(), Message> + 'a>;

impl ValidNames<'_> {
    /// Adds the names of further workers and control nodes, skipping duplicates.
    #[must_use]
    pub fn with_nodes(
        mut self,
        workers: impl IntoIterator<Item = String>,
        control: impl IntoIterator<Item = String>,
    ) -> Self {
        let add_unique = |valid_names: &mut Vec<String>, name: String| {
            if !valid_names.contains(&name) {
                valid_names.push(name);
            }
        };
        for name in workers {
            add_unique(&mut self.workers, name);
        }
        for name in control {
            add_unique(&mut self.control, name);
        }
        self
    }

    pub(super) fn check(&self, condition: &Condition) -> Result<(), ParseError> {
        match condition {
            Condition::All(conditions) | Condition::Any(conditions) => {
                conditions.iter().try_for_each(|condition| self.check(condition))
            }
            Condition::Not(condition) => self.check(condition),
            Condition::Compare(left, _, right) => {
                self.check_quantity(left)?;
                self.check_quantity(right)
            }
            Condition::Node(name, _) => self.check_node(
                name,
                &[self.workers.as_slice(), &self.control].concat(),
                phrase!("node", "节点"),
            ),
            Condition::Task(name, _) => self.check_task(name),
            // `On` tests the category of an event, so it contains no name.
            Condition::On(_) => Ok(()),
        }
    }

    pub(super) fn check_quantity(&self, quantity: &Quantity) -> Result<(), ParseError> {
        match quantity {
            // A gauge is a numeric property of the named node.
            Quantity::Gauge(gauge, name) => match gauge.node_group() {
                NodeGroup::Workers => {
                    self.check_node(name, &self.workers, phrase!("worker", "工作节点"))
                }
                NodeGroup::Control if name.text == LEADER && !self.control.is_empty() => Ok(()),
                NodeGroup::Control => {
                    self.check_node(name, &self.control, phrase!("control node", "控制节点"))
                }
            },
            Quantity::Metric(name) => match &self.figures {
                Some(validate) => validate(&name.text).map_err(|message| error_at(name, message)),
                None => Ok(()),
            },
            _ => Ok(()),
        }
    }

    fn check_node(
        &self,
        name: &Name,
        valid_names: &[String],
        node_kind: Phrase,
    ) -> Result<(), ParseError> {
        if valid_names.contains(&name.text) {
            return Ok(());
        }

        let valid_names: Vec<_> =
            valid_names.iter().map(String::as_str).take(SUGGESTIONS_MAX).collect();
        let alternatives = if valid_names.is_empty() {
            message!("there is none", "一个也没有")
        } else {
            message!(
                "expected one of {}{}",
                "可用的有 {}{}",
                valid_names.join(", "),
                spelling_hint(&name.text, &valid_names)
            )
        };
        Err(error_at(
            name,
            message!(
                "there is no {node_kind} {:?}: {alternatives}",
                "没有{node_kind}“{}”：{alternatives}",
                truncate_for_message(&name.text)
            ),
        ))
    }

    fn check_task(&self, name: &Name) -> Result<(), ParseError> {
        let numbered = name
            .text
            .strip_prefix('T')
            .is_some_and(|number| number.parse::<u32>().is_ok_and(|n| n > 0));
        if numbered || self.tasks.contains(&name.text) {
            return Ok(());
        }
        let valid_names: Vec<_> =
            self.tasks.iter().map(String::as_str).take(SUGGESTIONS_MAX).collect();
        let suggestion = spelling_hint(&name.text, &valid_names);
        let message = message!(
            "there is no task {:?}: expected a name such as T7{suggestion}",
            "没有任务“{}”：应为任务名，如 T7{suggestion}",
            truncate_for_message(&name.text)
        );
        Err(error_at(name, message))
    }
}

fn error_at(name: &Name, message: Message) -> ParseError {
    ParseError { at: name.at, length: name.text.chars().count(), message }
}
