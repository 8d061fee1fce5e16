//! Reads `features.yaml`, and draws combinations of its features.

use crate::soak::laws::{Overrides, parse_with_overrides};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::sync::LazyLock;
use switchyard::rng::Rng;
use switchyard::scenario::{Scenario, from_text};

/// The number of times that a seed draws its features, until the parser accepts them together.
const DRAWS_MAX: usize = 50;

pub static CATALOG: LazyLock<Catalog> = LazyLock::new(|| {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/soak/laws/combinations/features.yaml");
    let text = fs::read_to_string(path).expect("the file is beside this one");
    from_text(&text).unwrap_or_else(|error| panic!("{error}"))
});

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Catalog {
    base: Value,
    /// Named groups of named features. A combination has at most one feature of each group.
    features: BTreeMap<String, BTreeMap<String, Overrides>>,
    /// Named pairs of variants, under which every request must end in the same way.
    equivalences: BTreeMap<String, [Overrides; 2]>,
    /// The features, groups and equivalences with which each law or equivalence does not hold.
    exceptions: BTreeMap<String, Vec<String>>,
}

#[derive(Clone, Copy)]
pub struct Feature {
    group: &'static str,
    name: &'static str,
}

/// The features and the pair of equivalent variants that a seed adds to the small system.
pub struct Combination {
    pub(super) seed: u64,
    pub(super) features: Vec<Feature>,
    pub(super) equivalence: &'static str,
    /// The scenario under each variant of the equivalence.
    pub scenarios: [Scenario; 2],
}

impl Catalog {
    /// Returns the names of all features and equivalences.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let features = self.features.values().flat_map(BTreeMap::keys);
        features.chain(self.equivalences.keys()).map(String::as_str)
    }

    fn is_exception(&self, name: &str, law: &str) -> bool {
        self.exceptions.get(law).into_iter().flatten().any(|exception| exception == name)
    }
}

impl Feature {
    fn is_exception_to(self, law: &str) -> bool {
        CATALOG.is_exception(self.group, law) || CATALOG.is_exception(self.name, law)
    }
}

impl Combination {
    /// Returns the combination of `seed`.
    pub fn draw(seed: u64) -> Self {
        let rng = &mut Rng::stream(seed, "combinations");
        let equivalence = random_key(rng, &CATALOG.equivalences);
        let draw_features = |_| {
            // Seeds with few features reach states that the failures of many features would hide.
            let odds = 2 + rng.below(4);
            let features = CATALOG.features.iter().filter_map(|(group, features)| {
                let feature = Feature { group, name: random_key(rng, features) };
                (rng.below(odds) == 0 && !feature.is_exception_to(equivalence)).then_some(feature)
            });
            Self::new(seed, features.collect(), equivalence)
        };
        (0..DRAWS_MAX).find_map(draw_features).unwrap_or_else(|| panic!("{equivalence} is refused"))
    }

    /// Returns the combination without the feature at `index`, if the parser accepts it.
    pub fn without_feature(&self, index: usize) -> Option<Self> {
        let mut features = self.features.clone();
        features.remove(index);
        Self::new(self.seed, features, self.equivalence)
    }

    /// Returns the names of the features and of the equivalence.
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        self.features.iter().map(|feature| feature.name).chain([self.equivalence])
    }

    pub(super) fn is_subject_to(&self, law: &str) -> bool {
        !CATALOG.is_exception(self.equivalence, law)
            && !self.features.iter().any(|feature| feature.is_exception_to(law))
    }

    fn new(seed: u64, features: Vec<Feature>, equivalence: &'static str) -> Option<Self> {
        let parse = |variant: &'static Overrides| {
            let parts =
                features.iter().map(|feature| &CATALOG.features[feature.group][feature.name]);
            let mut overrides = Overrides::from_iter([("seed".to_owned(), seed.into())]);
            let mut steps = Vec::new();
            for part in parts.chain([variant]) {
                steps.extend(
                    part.get("script").and_then(Value::as_array).into_iter().flatten().cloned(),
                );
                overrides.extend(part.clone());
            }
            overrides.insert("script".to_owned(), Value::Array(steps));
            parse_with_overrides(&CATALOG.base.to_string(), &[overrides]).ok()
        };
        let [first, second] = &CATALOG.equivalences[equivalence];
        let scenarios = [parse(first)?, parse(second)?];
        Some(Self { seed, features, equivalence, scenarios })
    }
}

fn random_key<'a, T>(rng: &mut Rng, map: &'a BTreeMap<String, T>) -> &'a str {
    map.keys().nth(rng.below(map.len() as u64) as usize).expect("the index is below the length")
}
