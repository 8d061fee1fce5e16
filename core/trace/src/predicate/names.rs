//! Name validation for predicates: nodes, tasks and metrics.

use super::facts::NodeGroup;
use super::{Condition, Name, ParseError, Quantity};
use switchyard_base::hint::{hint, short};

/// The names that exist in a run.
#[derive(Default)]
pub struct Names<'a> {
    /// The workers.
    pub workers: Vec<String>,
    /// The control nodes.
    pub control: Vec<String>,
    /// Named tasks; the others go by their numbers.
    pub tasks: Vec<String>,
    /// The validator of metric names; without one, they are not checked.
    pub figures: Option<MetricValidator<'a>>,
}

/// Validates the name of a metric.
pub type MetricValidator<'a> = Box<dyn Fn(&str) -> Result<(), String> + 'a>;

impl Names<'_> {
    /// These and other nodes.
    #[must_use]
    pub fn and(mut self, workers: impl IntoIterator<Item = String>, control: impl IntoIterator<Item = String>) -> Self {
        let more = |known: &mut Vec<String>, name: String| {
            if !known.contains(&name) {
                known.push(name);
            }
        };
        workers.into_iter().for_each(|name| more(&mut self.workers, name));
        control.into_iter().for_each(|name| more(&mut self.control, name));
        self
    }

    pub(super) fn check(&self, test: &Condition) -> Result<(), ParseError> {
        match test {
            Condition::All(tests) | Condition::Any(tests) => tests.iter().try_for_each(|test| self.check(test)),
            Condition::Not(test) => self.check(test),
            Condition::Compare(left, _, right) => {
                self.check_quantity(left)?;
                self.check_quantity(right)
            }
            Condition::Node(name, _) => self.node(name, &[self.workers.as_slice(), &self.control].concat(), "node"),
            Condition::Task(name, _) => self.task(name),
            Condition::On(_) => Ok(()),
        }
    }

    pub(super) fn check_quantity(&self, quantity: &Quantity) -> Result<(), ParseError> {
        match quantity {
            Quantity::Gauge(gauge, name) => match gauge.node_group() {
                NodeGroup::Workers => self.node(name, &self.workers, "worker"),
                NodeGroup::Control => self.node(name, &self.control, "control node"),
            },
            Quantity::Figure(name) => match &self.figures {
                Some(knows) => knows(&name.text).map_err(|message| error_at(name, message)),
                None => Ok(()),
            },
            _ => Ok(()),
        }
    }

    fn node(&self, name: &Name, known: &[String], what: &str) -> Result<(), ParseError> {
        if known.contains(&name.text) {
            return Ok(());
        }
        let known: Vec<_> = known.iter().map(String::as_str).take(24).collect();
        let there = if known.is_empty() {
            "there is none".to_owned()
        } else {
            format!("expected one of {}{}", known.join(", "), hint(&name.text, &known))
        };
        Err(error_at(name, format!("there is no {what} {:?}: {there}", short(&name.text))))
    }

    fn task(&self, name: &Name) -> Result<(), ParseError> {
        let numbered = name.text.strip_prefix('T').is_some_and(|number| number.parse::<u32>().is_ok_and(|n| n > 0));
        if numbered || self.tasks.contains(&name.text) {
            return Ok(());
        }
        let known: Vec<_> = self.tasks.iter().map(String::as_str).take(24).collect();
        let near = hint(&name.text, &known);
        let message = format!("there is no task {:?}: expected a name such as T7{near}", short(&name.text));
        Err(error_at(name, message))
    }
}

fn error_at(name: &Name, message: String) -> ParseError {
    ParseError { at: name.at, length: name.text.chars().count(), message }
}
