//! Deserialization of a policy, such as `fcfs` or `{round_robin: {quantum: 2s}}`. Unknown names,
//! unknown parameters and values out of bounds are reported at their own source position, with what
//! was expected.

use super::script::{self, Script};
use super::{CUSTOM_INDEX, Entry, Family, LIST_MAX, Param, ParamKind, Policy, Value};
use crate::clock::Duration;
use crate::custom_keys;
use crate::hint::{spelling_hint, truncate_for_message};
use crate::program;
use serde::de::{
    self, Deserialize, DeserializeSeed, Deserializer, IntoDeserializer, MapAccess, SeqAccess,
    Visitor,
};
use std::fmt;
use std::marker::PhantomData;
use switchyard_text::{Message, Phrase, message, phrase};

impl<'de, F: Family> Deserialize<'de> for Policy<F> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(PolicyVisitor(PhantomData))
    }
}

/// A visitor for a policy of the family `F`, such as the queue disciplines or the load balancers.
struct PolicyVisitor<F>(PhantomData<F>);

impl<'de, F: Family> Visitor<'de> for PolicyVisitor<F> {
    type Value = Policy<F>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!(
            "a {} policy: its key, or a map from its key to its parameters",
            "{} 策略：策略名，或者由策略名到参数的映射",
            F::NAME
        ))
    }

    fn visit_str<E: de::Error>(self, key: &str) -> Result<Policy<F>, E> {
        if key == script::KEY && F::script_support().is_some() {
            return Err(E::custom(phrase!(
                "a script needs its source: {script: {source: ...}}",
                "脚本需要源代码：{script: {source: ...}}"
            )));
        }

        // A custom policy is one that a user of the library defines, outside the built-in
        // `F::TABLE`.
        let custom = custom_keys::resolve_key(F::NAME, key).map_err(E::custom)?;
        if let Some(entry) = custom.and_then(|entry| entry.downcast_ref()) {
            return Ok(Policy::with_defaults(CUSTOM_INDEX, entry));
        }

        // The small program reads only built-in scenarios, which spell each key as the table does.
        if program::IS_TRIMMED {
            return Policy::new(key).ok_or_else(|| E::unknown_variant(key, &[]));
        }

        let normalized = || Policy::new(&key.to_lowercase().replace(['-', ' '], "_"));
        let abbreviated = || {
            let (_, full_key) = F::ABBREVIATIONS
                .iter()
                .find(|(abbreviation, _)| abbreviation.eq_ignore_ascii_case(key))?;
            Policy::new(full_key)
        };
        Policy::new(key).or_else(normalized).or_else(abbreviated).ok_or_else(|| {
            let valid_keys: Vec<_> = F::table().iter().map(|entry| entry.key).collect();
            let did_you_mean = suggestion::<F>(key, &valid_keys);
            let key = truncate_for_message(key);
            if valid_keys.is_empty() {
                return E::custom(message!(
                    "there is no {} policy {key:?}: expected a script, {{script: {{source: ...}}}}",
                    "没有 {} 策略“{key}”：这里只接受脚本，{{script: {{source: ...}}}}",
                    F::NAME
                ));
            }
            E::custom(message!(
                "there is no {} policy {key:?}: expected one of {}{did_you_mean}",
                "没有 {} 策略“{key}”：可用的有 {}{did_you_mean}",
                F::NAME,
                valid_keys.join(", ")
            ))
        })
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Policy<F>, A::Error> {
        let Some(policy) = map.next_key_seed(PolicyKey(PhantomData))? else {
            return Err(de::Error::custom(message!(
                "an empty map is not a {} policy",
                "空映射不是 {} 策略",
                F::NAME
            )));
        };
        let policy = map.next_value_seed(Params(policy))?;
        if map.next_key::<de::IgnoredAny>()?.is_some() {
            return Err(de::Error::custom(message!(
                "one {} policy only",
                "只能有一个 {} 策略",
                F::NAME
            )));
        }
        Ok(policy)
    }
}

/// Field names that introduce a policy in other programs' files, as in `type: fcfs`.
const LABELS: [&str; 8] =
    ["policy", "name", "type", "kind", "key", "algorithm", "protocol", "discipline"];

/// Returns a "did you mean" hint for the unknown policy key `word`. It suggests a similar key or,
/// if `word` is a parameter name or one of `LABELS`, shows the syntax of a policy with parameters.
fn suggestion<F: Family>(word: &str, valid_keys: &[&str]) -> Message {
    let typo_hint = spelling_hint(word, valid_keys);
    if !typo_hint.is_empty() {
        return typo_hint;
    }
    let lower = word.to_ascii_lowercase();
    // Prefer the policy that lists the parameter earliest, since it matters most there.
    let position =
        |entry: &Entry<F::Object>| entry.params.iter().position(|param| param.key == lower);
    let with_param = F::table()
        .iter()
        .filter_map(|entry| Some((position(entry)?, entry)))
        .min_by_key(|(position, _)| *position);
    let labelled = || {
        F::table().iter().find(|entry| !entry.params.is_empty() && LABELS.contains(&lower.as_str()))
    };
    let Some((position, entry)) = with_param.or_else(|| Some((0, labelled()?))) else {
        return Phrase::EMPTY.into();
    };
    let param = &entry.params[position];
    message!(
        " (did you mean {{{}: {{{}: {}}}}}?)",
        "（是否应为 {{{}: {{{}: {}}}}}？）",
        entry.key,
        param.key,
        param.kind.default_text()
    )
}

/// A deserializer of a policy's key, which reports an unknown key at its own source position.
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
        if key == script::KEY
            && let Some(scripted) = Policy::scripted(Script::default())
        {
            return Ok(scripted);
        }
        PolicyVisitor(self.0).visit_str(key)
    }
}

struct Params<F: Family>(Policy<F>);

impl<'de, F: Family> DeserializeSeed<'de> for Params<F> {
    type Value = Policy<F>;
    /// Deserializes the parameters, or a script. A script is compiled here, so its errors have a
    /// source position wherever a policy can appear.
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Policy<F>, D::Error> {
        let scripted = match F::script_support() {
            Some(scripted) if self.0.script.is_some() => scripted,
            _ => return deserializer.deserialize_any(self),
        };
        let script = Script::deserialize(deserializer)?;
        (scripted.check)(&script).map_err(de::Error::custom)?;
        Ok(Policy { script: Some(script), ..self.0 })
    }
}

impl<'de, F: Family> Visitor<'de> for Params<F> {
    type Value = Policy<F>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!("the parameters of {}", "{} 的参数", self.0.key()))
    }

    fn visit_unit<E: de::Error>(self) -> Result<Policy<F>, E> {
        Ok(self.0)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Policy<F>, A::Error> {
        let mut policy = self.0;
        while let Some(position) = map.next_key_seed(ParamKey(&policy))? {
            policy.values.0[position] =
                map.next_value_seed(ParamValue { policy: &policy, position })?;
        }
        Ok(policy)
    }
}

/// A deserializer that turns a parameter's key into its index in the table entry.
struct ParamKey<'p, F: Family>(&'p Policy<F>);

impl<'de, F: Family> DeserializeSeed<'de> for ParamKey<'_, F> {
    type Value = usize;
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<usize, D::Error> {
        let key = String::deserialize(deserializer)?;
        self.0.param_index(&key).map_err(de::Error::custom)
    }
}

/// A deserializer of the value of the parameter at `position`, which reports an invalid value at
/// its own source position.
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
                // An unknown option gets an index out of range, so the check below rejects it and
                // lists the options.
                Ok(Value::Choice(position.unwrap_or(options.len())))
            }
            ParamKind::Durations { .. } => {
                OneOrMany::deserialize(deserializer).map(|list| Value::Durations(list.0))
            }
            ParamKind::Integers { .. } => {
                OneOrMany::deserialize(deserializer).map(|list| Value::Integers(list.0))
            }
        }?;

        if kind.allows(&value) {
            Ok(value)
        } else {
            Err(de::Error::custom(message!(
                "{key} of {} takes {kind}",
                "{} 的 {key} 应为{kind}",
                self.policy.key()
            )))
        }
    }
}

/// A list that may also be written as a single value.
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
        f.write_str(phrase!("one value, or a list of them", "一个值，或者值的列表").localised())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Vec<T>, A::Error> {
        let mut values = Vec::new();
        while let Some(value) = list.next_element()? {
            if values.len() == LIST_MAX {
                return Err(de::Error::custom(message!(
                    "more than {LIST_MAX} entries",
                    "超过 {LIST_MAX} 项"
                )));
            }
            values.push(value);
        }
        Ok(values)
    }

    fn visit_str<E: de::Error>(self, value: &str) -> Result<Vec<T>, E> {
        T::deserialize(value.into_deserializer()).map(|value| vec![value])
    }

    fn visit_f64<E: de::Error>(self, value: f64) -> Result<Vec<T>, E> {
        T::deserialize(value.into_deserializer()).map(|value| vec![value])
    }

    fn visit_u64<E: de::Error>(self, value: u64) -> Result<Vec<T>, E> {
        T::deserialize(value.into_deserializer()).map(|value| vec![value])
    }

    fn visit_i64<E: de::Error>(self, value: i64) -> Result<Vec<T>, E> {
        T::deserialize(value.into_deserializer()).map(|value| vec![value])
    }
}
