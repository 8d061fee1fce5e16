//! Reading a policy: `fcfs`, or `{round_robin: {quantum: 2s}}`. Unknown names, unknown parameters and values out of
//! bounds are errors at their own place, and each says what was expected.

use super::script::{self, Script};
use super::{Entry, Family, LIST_MAX, Param, ParamKind, Policy, Value};
use crate::clock::Duration;
use crate::hint::{hint, short};
use serde::de::{self, Deserialize, DeserializeSeed, Deserializer, IntoDeserializer, MapAccess, SeqAccess, Visitor};
use std::fmt;
use std::marker::PhantomData;

impl<'de, F: Family> Deserialize<'de> for Policy<F> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(PolicyVisitor(PhantomData))
    }
}

struct PolicyVisitor<F>(PhantomData<F>);

impl<'de, F: Family> Visitor<'de> for PolicyVisitor<F> {
    type Value = Policy<F>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a {} policy: its key, or a map from its key to its parameters", F::NAME)
    }

    fn visit_str<E: de::Error>(self, key: &str) -> Result<Policy<F>, E> {
        if key == script::KEY && F::SCRIPTED.is_some() {
            return Err(E::custom("a script needs its source: {script: {source: ...}}"));
        }
        let number_or_text = || Policy::new(&key.to_lowercase().replace(['-', ' '], "_"));
        let abbreviated = || Policy::new(F::ABBREVIATIONS.iter().find(|it| it.0.eq_ignore_ascii_case(key))?.1);
        Policy::new(key).or_else(number_or_text).or_else(abbreviated).ok_or_else(|| {
            let known: Vec<_> = F::TABLE.iter().map(|entry| entry.key).collect();
            let meant = suggestion::<F>(key, &known);
            let key = short(key);
            if known.is_empty() {
                return E::custom(format!(
                    "there is no {} policy {key:?}: expected a script, {{script: {{source: ...}}}}",
                    F::NAME
                ));
            }
            E::custom(format!("there is no {} policy {key:?}: expected one of {}{meant}", F::NAME, known.join(", ")))
        })
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Policy<F>, A::Error> {
        let Some(policy) = map.next_key_seed(PolicyKey(PhantomData))? else {
            return Err(de::Error::custom(format!("an empty map is not a {} policy", F::NAME)));
        };
        let policy = map.next_value_seed(Params(policy))?;
        if map.next_key::<de::IgnoredAny>()?.is_some() {
            return Err(de::Error::custom(format!("one {} policy only", F::NAME)));
        }
        Ok(policy)
    }
}

/// What stands before a policy's key in other programs' files.
const LABELS: [&str; 8] = ["policy", "name", "type", "kind", "key", "algorithm", "protocol", "discipline"];

/// What was meant by an unknown key: a policy whose key is near; or, where a parameter or a label stands in the place of
/// the key, how a policy with parameters is written.
fn suggestion<F: Family>(word: &str, known: &[&str]) -> String {
    let near = hint(word, known);
    if !near.is_empty() {
        return near;
    }
    let lower = word.to_ascii_lowercase();
    // The policy that the parameter matters most to.
    let position = |entry: &Entry<F::Object>| entry.params.iter().position(|param| param.key == lower);
    let of_param =
        F::TABLE.iter().filter_map(|entry| Some((position(entry)?, entry))).min_by_key(|(position, _)| *position);
    let labelled = || F::TABLE.iter().find(|entry| !entry.params.is_empty() && LABELS.contains(&lower.as_str()));
    let Some((position, entry)) = of_param.or_else(|| Some((0, labelled()?))) else { return String::new() };
    let param = &entry.params[position];
    format!(" (did you mean {{{}: {{{}: {}}}}}?)", entry.key, param.key, param.kind.default_text())
}

/// Reads a key where it stands, so that an unknown one is an error at that place.
struct PolicyKey<F>(PhantomData<F>);

impl<'de, F: Family> DeserializeSeed<'de> for PolicyKey<F> {
    type Value = Policy<F>;
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Policy<F>, D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl<F: Family> Visitor<'_> for PolicyKey<F> {
    type Value = Policy<F>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        PolicyVisitor(self.0).expecting(f)
    }

    fn visit_str<E: de::Error>(self, key: &str) -> Result<Policy<F>, E> {
        let scripted = (key == script::KEY).then(|| Policy::scripted(Script::default())).flatten();
        scripted.map_or_else(|| PolicyVisitor(self.0).visit_str(key), Ok)
    }
}

struct Params<F: Family>(Policy<F>);

impl<'de, F: Family> DeserializeSeed<'de> for Params<F> {
    type Value = Policy<F>;
    /// A script is compiled where it is read, so its errors have a place wherever a policy can stand.
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Policy<F>, D::Error> {
        let Some(scripted) = F::SCRIPTED.filter(|_| self.0.script.is_some()) else {
            return deserializer.deserialize_any(self);
        };
        let script = Script::deserialize(deserializer)?;
        (scripted.check)(&script).map_err(de::Error::custom)?;
        Ok(Policy { script: Some(script), ..self.0 })
    }
}

impl<'de, F: Family> Visitor<'de> for Params<F> {
    type Value = Policy<F>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the parameters of {}", self.0.key())
    }

    fn visit_unit<E: de::Error>(self) -> Result<Policy<F>, E> {
        Ok(self.0)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Policy<F>, A::Error> {
        let mut policy = self.0;
        while let Some(position) = map.next_key_seed(ParamKey(&policy))? {
            policy.values.0[position] = map.next_value_seed(ParamValue { policy: &policy, position })?;
        }
        Ok(policy)
    }
}

/// Reads the key of a parameter: its place in the table entry.
struct ParamKey<'p, F: Family>(&'p Policy<F>);

impl<'de, F: Family> DeserializeSeed<'de> for ParamKey<'_, F> {
    type Value = usize;
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<usize, D::Error> {
        let key = String::deserialize(deserializer)?;
        self.0.position(&key).map_err(de::Error::custom)
    }
}

/// Reads the value of the parameter at `position`, and checks it where it stands.
struct ParamValue<'p, F: Family> {
    policy: &'p Policy<F>,
    position: usize,
}

impl<'de, F: Family> DeserializeSeed<'de> for ParamValue<'_, F> {
    type Value = Value;
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        let Param { key, kind, .. } = &self.policy.entry().params[self.position];
        let value = match kind {
            ParamKind::Duration { .. } => Duration::deserialize(deserializer).map(Value::Duration),
            ParamKind::Integer { .. } => i64::deserialize(deserializer).map(Value::Integer),
            ParamKind::Real { .. } => f64::deserialize(deserializer).map(Value::Real),
            ParamKind::Flag { .. } => bool::deserialize(deserializer).map(Value::Flag),
            ParamKind::Choice { options, .. } => {
                let text = String::deserialize(deserializer)?;
                let position = options.iter().position(|option| *option == text);
                // A place beyond the options is refused below, with the words of the table.
                Ok(Value::Choice(position.unwrap_or(options.len())))
            }
            ParamKind::Durations { .. } => OneOrMany::deserialize(deserializer).map(|list| Value::Durations(list.0)),
            ParamKind::Integers { .. } => OneOrMany::deserialize(deserializer).map(|list| Value::Integers(list.0)),
        }?;
        if kind.allows(&value) {
            Ok(value)
        } else {
            Err(de::Error::custom(format!("{key} of {} takes {kind}", self.policy.key())))
        }
    }
}

/// A list, or one entry of it alone.
struct OneOrMany<T>(Vec<T>);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for OneOrMany<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ListVisitor(PhantomData)).map(Self)
    }
}

struct ListVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for ListVisitor<T> {
    type Value = Vec<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("one value, or a list of them")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Vec<T>, A::Error> {
        let mut all = Vec::new();
        while let Some(one) = list.next_element()? {
            if all.len() == LIST_MAX {
                return Err(de::Error::custom(format!("more than {LIST_MAX} entries")));
            }
            all.push(one);
        }
        Ok(all)
    }

    fn visit_str<E: de::Error>(self, one: &str) -> Result<Vec<T>, E> {
        T::deserialize(one.into_deserializer()).map(|one| vec![one])
    }

    fn visit_f64<E: de::Error>(self, one: f64) -> Result<Vec<T>, E> {
        T::deserialize(one.into_deserializer()).map(|one| vec![one])
    }

    fn visit_u64<E: de::Error>(self, one: u64) -> Result<Vec<T>, E> {
        T::deserialize(one.into_deserializer()).map(|one| vec![one])
    }

    fn visit_i64<E: de::Error>(self, one: i64) -> Result<Vec<T>, E> {
        T::deserialize(one.into_deserializer()).map(|one| vec![one])
    }
}
