//! Serde for an acceptor's storage. Only the durable part of each instance is written.

use super::instances::{Storage, Write};
use crate::{Ballot, Checkpoint, Entries, Entry, Index, Value};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

#[derive(Serialize, Deserialize)]
struct StorageFields<E, S> {
    promised: Ballot,
    checkpoint: Option<Checkpoint<S>>,
    accepted: Vec<(Index, Ballot, E)>,
}

impl<C: Value + Serialize, S: Value + Serialize> Serialize for Storage<C, S> {
    fn serialize<W: Serializer>(&self, serializer: W) -> Result<W::Ok, W::Error> {
        let instances = self.instances_from(Index::ZERO);
        let accepted =
            instances.map(|(index, instance)| (index, instance.ballot, instance.entry)).collect();
        StorageFields { promised: self.promised, checkpoint: self.checkpoint.clone(), accepted }
            .serialize(serializer)
    }
}

impl<'de, C: Value + Deserialize<'de>, S: Value + Deserialize<'de>> Deserialize<'de>
    for Storage<C, S>
{
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let fields = StorageFields::<Entry<C>, S>::deserialize(deserializer)?;
        let mut storage = Self::default();
        storage.write(Write::Promise(fields.promised));
        storage.checkpoint = fields.checkpoint;
        for (index, ballot, entry) in fields.accepted {
            if index <= storage.last_index() {
                return Err(D::Error::custom(format_args!("instance {index} is out of order")));
            }
            storage.write(Write::Accept(ballot, index, Entries::one(entry)));
        }
        Ok(storage)
    }
}
