//! Converts values between the simulation and Rhai, and measures their size and copying cost.

use rhai::{Array, Dynamic, ImmutableString, Map};
use std::rc::Rc;
use switchyard_base::interpreter::{RecordKind, ScriptError, ScriptValue, script_error};
use switchyard_text::phrase;

/// The maximum depth of nested calls.
pub const CALL_DEPTH_MAX: usize = 24;
/// The maximum number of entries in a list or map, and of bytes of text in a value.
pub const ENTRIES_MAX: usize = 20_000;
/// The maximum nesting depth of lists and maps. Copying and dropping them is recursive.
const DEPTH_MAX: usize = 16;
/// The number of list entries that can be copied in the time of one operation, the unit in which
/// Rhai limits a script's work.
pub const ENTRIES_PER_OPERATION: u64 = 16;
/// The number of bytes of text that count as one entry.
const BYTES_PER_ENTRY: u64 = 8;

/// An immutable record of a task, a node or metrics. Cloning it only copies a pointer.
#[derive(Clone)]
pub struct SharedRecord(Rc<(RecordKind, Vec<ScriptValue>)>);

impl SharedRecord {
    pub fn kind(&self) -> RecordKind {
        let (kind, _) = &*self.0;
        *kind
    }

    /// Returns the values of the record's fields, in the order of [`RecordKind::fields`].
    fn values(&self) -> &[ScriptValue] {
        let (_, values) = &*self.0;
        values
    }

    pub fn field(&self, name: &str) -> Option<Dynamic> {
        let index = self.kind().fields().iter().position(|field| *field == name)?;
        self.values().get(index).cloned().map(to_dynamic)
    }

    /// Returns whether both records describe the same task, node or service. The last field of a
    /// record identifies it.
    pub fn is_same(&self, other: &Self) -> bool {
        self.kind() == other.kind() && self.values().last() == other.values().last()
    }
}

pub fn to_dynamic(script_value: ScriptValue) -> Dynamic {
    match script_value {
        ScriptValue::Unit => Dynamic::UNIT,
        ScriptValue::Flag(flag) => flag.into(),
        ScriptValue::Integer(number) => number.into(),
        ScriptValue::Real(number) => number.into(),
        ScriptValue::Text(text) => text.into(),
        ScriptValue::List(list) => Dynamic::from_array(list.into_iter().map(to_dynamic).collect()),
        ScriptValue::Map(map) => Dynamic::from_map(
            map.into_iter().map(|(key, value)| (key.into(), to_dynamic(value))).collect(),
        ),
        ScriptValue::Record(record, fields) => {
            Dynamic::from(SharedRecord(Rc::new((record, fields))))
        }
    }
}

/// Converts a value that leaves the interpreter to a `ScriptValue`.
pub fn to_script_value(value: &Dynamic) -> Result<ScriptValue, ScriptError> {
    try_to_script_value(value).ok_or_else(|| {
        script_error(
            0,
            phrase!(
                "a function or a range can be neither returned nor kept as state",
                "函数和区间既不能作为返回值，也不能存入状态"
            ),
        )
    })
}

fn try_to_script_value(value: &Dynamic) -> Option<ScriptValue> {
    let scalar = (value.as_float().map(ScriptValue::Real))
        .or_else(|_| value.as_int().map(ScriptValue::Integer))
        .or_else(|_| value.as_bool().map(ScriptValue::Flag))
        .or_else(|_| value.as_unit().map(|()| ScriptValue::Unit));
    if let Ok(scalar) = scalar {
        Some(scalar)
    } else if let Some(list) = value.read_lock::<Array>() {
        list.iter().map(try_to_script_value).collect::<Option<_>>().map(ScriptValue::List)
    } else if let Some(map) = value.read_lock::<Map>() {
        map.iter()
            .map(|(key, value)| Some((key.to_string(), try_to_script_value(value)?)))
            .collect::<Option<_>>()
            .map(ScriptValue::Map)
    } else if let Some(record) = value.read_lock::<SharedRecord>() {
        Some(ScriptValue::Record(record.kind(), record.values().to_vec()))
    } else {
        (value.is_string() || value.is_char()).then(|| ScriptValue::Text(value.to_string()))
    }
}

/// Returns the number of extra operations to charge for a use of `value`, or `None` if it nests too
/// deeply. Rhai counts the copy of a long list as one operation, which would bound neither time nor
/// memory.
pub fn copy_cost(value: &Dynamic) -> Option<u64> {
    entry_count(value, DEPTH_MAX).map(|entries| entries / ENTRIES_PER_OPERATION)
}

/// Returns whether `value` would exceed the depth limit if stored inside `parents` nested lists and
/// maps.
pub fn is_too_deep(value: &Dynamic, parents: usize) -> bool {
    DEPTH_MAX.checked_sub(parents).and_then(|depth| entry_count(value, depth)).is_none()
}

/// Returns the [`ScriptValue::size`] that `value` would have after conversion.
pub fn script_value_size(value: &Dynamic) -> u64 {
    entry_count(value, DEPTH_MAX + 1).unwrap_or(u32::MAX.into())
}

fn entry_count(value: &Dynamic, depth: usize) -> Option<u64> {
    if value.is_array() {
        let depth = depth.checked_sub(1)?;
        value.read_lock::<Array>()?.iter().map(|entry| Some(1 + entry_count(entry, depth)?)).sum()
    } else if value.is_map() {
        let depth = depth.checked_sub(1)?;
        value
            .read_lock::<Map>()?
            .iter()
            .map(|(key, entry)| {
                // The key and the value count as one entry each, plus their contents.
                Some(2 + key.len() as u64 / BYTES_PER_ENTRY + entry_count(entry, depth)?)
            })
            .sum()
    } else if value.is_string() {
        Some(value.read_lock::<ImmutableString>()?.len() as u64 / BYTES_PER_ENTRY)
    } else {
        Some(0)
    }
}
