//! Helpers for the tests of attack scenarios.

mod attacks;
// The attacker's knowledge under the Dolev-Yao rules.
mod derivation;
mod files;

use super::{BUILTINS, ThreatScenario};
use serde::Deserialize;
use switchyard_base::rng::Rng;
use switchyard_scenario::from_text;

#[derive(Deserialize)]
struct File {
    threat: ThreatScenario,
}

fn builtin(name: &str) -> ThreatScenario {
    let (_, text, ..) = BUILTINS
        .iter()
        .find(|(candidate, ..)| *candidate == name)
        .expect("the scenario is built in");
    from_text::<File>(text).expect("the scenario parses").threat
}

fn parse_threat(text: &str) -> ThreatScenario {
    from_text(text).expect("the scenario parses")
}

fn pick<T: Clone>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize].clone()
}
