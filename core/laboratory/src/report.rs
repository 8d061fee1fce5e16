//! The results of the laboratory, as plain data.

use serde::{Deserialize, Serialize};
use switchyard_diagram::{Exploration, Outcome, Text};
use switchyard_explore::{Expect, Report};

/// The description of a subject, and which searches it allows.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct About {
    /// Its name for readers.
    pub title: Text,
    /// One or two sentences.
    pub summary: Text,
    /// Its source.
    pub text: String,
    /// A link's text, without `#`; none for a source that is too long.
    pub link: Option<String>,
    /// True for a scenario of the scheduler, which the playground shows.
    pub on_playground: bool,
    /// Some conditions that a hunt takes, the usual one first; none where there is nothing to hunt in.
    pub conditions: Vec<Text>,
    /// True where all orders can be explored.
    pub explorable: bool,
}

/// A counterexample: a shrunk run in which a condition holds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The lowest seed that led to a counterexample.
    pub seed: u64,
    /// How many steps it had when it was found.
    pub steps_before: usize,
    /// How many are left.
    pub steps: usize,
    /// The run as a scenario.
    pub text: String,
    /// The same as a link's text, without `#`.
    pub link: String,
    /// True for a scenario of the scheduler.
    pub on_playground: bool,
    /// Its steps and their outcome in sentences.
    pub storyboard: Vec<Text>,
}

/// `names` are those of the report's findings; `written` makes a scenario of a path.
pub(super) fn exploration<S>(report: Report<S>, names: Vec<Text>, written: impl Fn(Vec<S>) -> String) -> Exploration {
    let Report { states, transitions, depth, complete, findings } = report;
    let outcome = |(finding, name): (switchyard_explore::Finding<S>, Text)| {
        let (expect, with_path) = match finding.property.expect {
            Expect::Always => ("always", false),
            Expect::Sometimes => ("sometimes", true),
            Expect::Eventually => ("eventually", false),
        };
        Outcome {
            name,
            expect: expect.to_owned(),
            holds: if finding.path.is_some() { Some(with_path) } else { complete.then_some(!with_path) },
            steps: finding.path.as_ref().map_or(0, Vec::len),
            text: finding.path.map(&written),
        }
    };
    Exploration {
        states,
        transitions,
        depth,
        complete,
        properties: findings.into_iter().zip(names).map(outcome).collect(),
    }
}
