//! The results of the laboratory (experiments and searches on distributed protocols), as plain
//! data.

use serde::{Deserialize, Serialize};
use switchyard_diagram::{Exploration, PropertyOutcome, Text};
use switchyard_explore::{Expect, Report};

/// A description of a laboratory input, and of the searches that it supports.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LabInputInfo {
    /// The display title.
    pub title: Text,
    /// A description in one or two sentences.
    pub summary: Text,
    /// The source text.
    pub text: String,
    /// The URL fragment of a shareable link, without `#`, or `None` if the source is too long.
    pub link: Option<String>,
    /// Whether the input is a scheduler scenario, which the playground page shows.
    pub on_playground: bool,
    /// Suggested conditions for a random search, with the default first. Empty if the input cannot
    /// be searched.
    pub conditions: Vec<Text>,
    /// Whether all interleavings can be explored.
    pub explorable: bool,
}

/// A counterexample: a shrunk run in which a condition holds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The lowest seed that led to a counterexample.
    pub seed: u64,
    /// The number of steps before shrinking.
    pub steps_before: usize,
    /// The number of steps after shrinking.
    pub steps: usize,
    /// The run as a scenario file.
    pub text: String,
    /// The run as the URL fragment of a shareable link, without `#`.
    pub link: String,
    /// Whether the run is a scheduler scenario.
    pub on_playground: bool,
    /// Sentences that describe the steps and their outcome.
    pub storyboard: Vec<Text>,
}

/// Converts a model checker's report into an `Exploration`. `names` has one name per checked
/// property, and `to_yaml` turns a path into a scenario file.
pub(super) fn exploration_from_report<S>(
    report: Report<S>,
    names: Vec<Text>,
    to_yaml: impl Fn(Vec<S>) -> String,
) -> Exploration {
    let Report { states, transitions, depth, complete, findings } = report;
    let outcome = |(finding, name): (switchyard_explore::PropertyResult<S>, Text)| {
        let (expect, path_is_example) = match finding.property.expect {
            Expect::Always => ("always", false),
            Expect::Sometimes => ("sometimes", true),
            Expect::Eventually => ("eventually", false),
        };
        PropertyOutcome {
            name,
            expect: expect.to_owned(),
            holds: if finding.path.is_some() {
                Some(path_is_example)
            } else {
                complete.then_some(!path_is_example)
            },
            steps: finding.path.as_ref().map_or(0, Vec::len),
            text: finding.path.map(&to_yaml),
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
