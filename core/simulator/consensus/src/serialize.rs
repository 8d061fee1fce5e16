//! Serde for the types that cannot derive it. A log is written as its entries, however they are
//! shared in memory, and is rebuilt through the methods that keep its invariants.

use crate::{Ballot, Entries, Entry, Index, Log, REPLICAS_MAX, Term};
use serde::de::{Error as _, Unexpected};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

impl<C: Serialize> Serialize for Entries<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl<'de, C: Deserialize<'de>> Deserialize<'de> for Entries<C> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<Entry<C>>::deserialize(deserializer).map(Self::from_iter)
    }
}

#[derive(Serialize, Deserialize)]
struct LogFields<E> {
    /// The index that precedes the first stored entry. Entries up to it have been compacted.
    base_index: Index,
    base_term: Term,
    entries: E,
}

impl<C: Serialize> Serialize for Log<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let base_index = self.base_index();
        let base_term = self.term_at(base_index).expect("a log knows the term of its base");
        LogFields { base_index, base_term, entries: Vec::from_iter(self.iter()) }
            .serialize(serializer)
    }
}

impl<'de, C: Clone + Deserialize<'de>> Deserialize<'de> for Log<C> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let LogFields { base_index, base_term, entries } =
            LogFields::<Entries<C>>::deserialize(deserializer)?;
        if base_index.0.checked_add(entries.len() as u64 + 1).is_none() {
            return Err(D::Error::custom("the log ends beyond the largest index"));
        }
        let mut log = Self::with_base(base_index, base_term);
        if !entries.is_empty() {
            log.append(base_index, entries);
        }
        Ok(log)
    }
}

impl<'de> Deserialize<'de> for Ballot {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        parse_ballot(&text)
            .ok_or_else(|| D::Error::invalid_value(Unexpected::Str(&text), &"a ballot such as 2.3"))
    }
}

fn parse_ballot(text: &str) -> Option<Ballot> {
    if text == "0" {
        return Some(Ballot::NONE);
    }
    let (round, owner) = text.split_once('.')?;
    let first_of_round = round.parse::<u64>().ok()?.checked_mul(REPLICAS_MAX as u64)?;
    let owner =
        owner.parse::<u64>().ok()?.checked_sub(1).filter(|owner| *owner < REPLICAS_MAX as u64)?;
    Some(Ballot(Term(first_of_round + owner)))
}
