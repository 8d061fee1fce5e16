//! A place: what Rhai holds instead of a variable or an entry of the state.
//!
//! Rhai measures or copies a whole list or map at each method call, but not a value of a type of ours. A place has the indexers
//! and methods of lists and maps, with their results and errors, and works on the store. It never outlives its expression: the
//! [`Access`] says at which key a value takes over.

use crate::access::{Access, Action, METHODS};
use crate::context::{self, Context};
use crate::data::{ENTRIES_MAX, ENTRIES_PER_OPERATION, to_dynamic};
use crate::faults::to_rhai_error;
use crate::library::RhaiResult;
use rhai::{Dynamic, Engine, EvalAltResult, NativeCallContext, Position};
use switchyard_base::interpreter::{Change, Datum, Key};

/// Loading a variable and storing it again copy it so many times.
const COPIES_PER_LOAD: u64 = 3;

#[derive(Clone)]
pub struct StateProxy {
    path: Vec<Key>,
    /// Of the expression that runs.
    access: Access,
    /// True from the start of that expression until it looks the variable up.
    is_announced: bool,
}

impl StateProxy {
    pub fn of_variable(index: usize) -> Self {
        Self { path: vec![Key::Index(index)], access: Access { depth: 0, action: Action::Read }, is_announced: false }
    }

    pub fn announce(&mut self, access: Access) {
        self.access = access;
        self.is_announced = true;
    }

    /// The value that takes over from a variable that is looked up, unless the place serves this use.
    pub fn load(&mut self, context: &mut Context) -> RhaiResult<Option<Dynamic>> {
        let store = &context.store;
        let is_announced = std::mem::take(&mut self.is_announced);
        if is_announced && is_container(store.state.get(&self.path)) && !store.is_log_full() {
            return Ok(None);
        }
        let value = read(context, &self.path, COPIES_PER_LOAD)?;
        Ok(Some(if context.store.is_pure { value.into_read_only() } else { value }))
    }

    fn entry(&self, key: Key) -> Vec<Key> {
        self.path.iter().cloned().chain([key]).collect()
    }

    /// `None` for a map.
    fn list_len(&self, context: &Context) -> Option<usize> {
        if let Some(Datum::List(list)) = context.store.state.get(&self.path) { Some(list.len()) } else { None }
    }

    /// The path of `self[key]`.
    fn index(&self, engine: &Engine, context: &mut Context, key: &Dynamic) -> RhaiResult<Vec<Key>> {
        let mismatch = |expected: &str| {
            let found = engine.map_type_name(key.type_name());
            EvalAltResult::ErrorMismatchDataType(expected.to_owned(), found.to_owned(), Position::NONE)
        };
        let Some(len) = self.list_len(context) else {
            return Ok(self.entry(name(key).ok_or_else(|| mismatch("string"))?));
        };
        let index = key.as_int().map_err(|_| mismatch("i64"))?;
        if index < 0 {
            context.store.note_read(&self.path);
        }
        let found = offset(len, index).ok_or(EvalAltResult::ErrorArrayBounds(len, index, Position::NONE))?;
        Ok(self.entry(Key::Index(found)))
    }
}

pub fn register(engine: &mut Engine) {
    engine.register_indexer_get(|cx: NativeCallContext, place: &mut StateProxy, key: Dynamic| {
        context::with(|context| get(cx.engine(), context, place, &key))
    });
    engine.register_indexer_set(|cx: NativeCallContext, place: &mut StateProxy, key: Dynamic, value: Dynamic| {
        context::with(|context| set(cx.engine(), context, place, &key, &value))
    });
    for (name, count) in METHODS.into_iter().chain([("+=", 1)]) {
        match count {
            0 => engine.register_fn(name, move |cx: NativeCallContext, place: &mut StateProxy| {
                call(&cx, place, name, &mut [])
            }),
            1 => engine.register_fn(name, move |cx: NativeCallContext, place: &mut StateProxy, a: Dynamic| {
                call(&cx, place, name, &mut [a])
            }),
            _ => engine.register_fn(
                name,
                move |cx: NativeCallContext, place: &mut StateProxy, a: Dynamic, b: Dynamic| {
                    call(&cx, place, name, &mut [a, b])
                },
            ),
        };
    }
}

/// Rhai also asks here for a property.
fn get(engine: &Engine, context: &mut Context, place: &StateProxy, key: &Dynamic) -> RhaiResult<Dynamic> {
    context.refund(1);
    if let Some(len) = place.list_len(context)
        && let Some(Key::Name(property)) = name(key)
        && ["len", "is_empty"].contains(&&*property)
    {
        context.store.note_read(&place.path);
        return Ok(if property == "len" { (len as i64).into() } else { (len == 0).into() });
    }
    let path = place.index(engine, context, key)?;
    let Access { depth, action } = place.access;
    let goes_on = path.len() <= depth || matches!(action, Action::Add | Action::Method);
    if goes_on && is_container(context.store.state.get(&path)) {
        Ok(Dynamic::from(StateProxy { path, ..*place }))
    } else {
        read(context, &path, 1)
    }
}

/// Rhai also hands back whatever a method was called on, changed or not.
fn set(engine: &Engine, context: &mut Context, place: &StateProxy, key: &Dynamic, value: &Dynamic) -> RhaiResult<()> {
    context.refund(2);
    if value.is::<StateProxy>() || matches!(place.access.action, Action::Read | Action::Method) {
        return Ok(());
    }
    context.store.check_writable().map_err(to_rhai_error)?;
    let path = place.index(engine, context, key)?;
    context.store.put(path, value, Change::Set).map_err(to_rhai_error)
}

fn call(cx: &NativeCallContext, place: &StateProxy, method: &str, arguments: &mut [Dynamic]) -> RhaiResult<Dynamic> {
    let done = context::with(|context| {
        if !["len", "is_empty", "contains", "get"].contains(&method) {
            context.store.check_writable().map_err(to_rhai_error)?;
        }
        match place.list_len(context) {
            Some(len) => on_list(context, place, len, method, arguments),
            None => on_map(context, place, method, arguments),
        }
    })?;
    if let Some(result) = done {
        return Ok(result);
    }
    // What is left changes nothing: a search of a list, or an error of types.
    let mut copy = context::with(|context| {
        context.refund(1);
        read(context, &place.path, 1)
    })?;
    let mut all: Vec<_> = std::iter::once(&mut copy).chain(arguments).collect();
    // Where `+=` is missing, Rhai would go on to try `+` with the place, and name that in the error.
    cx.call_native_fn_raw(method.trim_end_matches('='), true, &mut all)
}

fn on_map(
    context: &mut Context,
    place: &StateProxy,
    method: &str,
    arguments: &[Dynamic],
) -> RhaiResult<Option<Dynamic>> {
    let store = &mut context.store;
    let path = arguments.first().and_then(name).map(|key| place.entry(key));
    Ok(Some(match (method, path, arguments) {
        ("len" | "is_empty", ..) => {
            store.note_read(&place.path);
            let len = if let Some(Datum::Map(map)) = store.state.get(&place.path) { map.len() } else { 0 };
            if method == "len" { (len as i64).into() } else { (len == 0).into() }
        }
        ("contains", Some(path), _) => {
            store.note_read(&path);
            store.state.get(&path).is_some().into()
        }
        ("get", Some(path), _) => read(context, &path, 1)?,
        ("set", Some(path), [_, value]) => store.put(path, value, Change::Set).map_err(to_rhai_error)?.into(),
        ("remove", Some(path), _) => store.edit(path, Change::Unset).map_or(Dynamic::UNIT, to_dynamic),
        ("+=", _, [other]) if other.is_map() => {
            for (name, value) in other.read_lock::<rhai::Map>().iter().flat_map(|map| map.iter()) {
                store.put(place.entry(Key::Name(name.to_string())), value, Change::Set).map_err(to_rhai_error)?;
            }
            Dynamic::UNIT
        }
        _ => return Ok(None),
    }))
}

fn on_list(
    context: &mut Context,
    place: &StateProxy,
    len: usize,
    method: &str,
    arguments: &[Dynamic],
) -> RhaiResult<Option<Dynamic>> {
    let given = arguments.first().and_then(|index| index.as_int().ok());
    // Unlike `[]` and `remove`, these methods take an index before the start for the start.
    let clamped = given.map(|index| offset(len, index).unwrap_or(if index < 0 { 0 } else { len }));
    Ok(Some(match (method, clamped, arguments) {
        ("len" | "is_empty", ..) => {
            context.store.note_read(&place.path);
            if method == "len" { (len as i64).into() } else { (len == 0).into() }
        }
        ("get", Some(index), _) => {
            if given < Some(0) || index == len {
                context.store.note_read(&place.path);
            }
            read(context, &place.entry(Key::Index(index)), 1)?
        }
        ("set", Some(index), _) if index == len => Dynamic::UNIT,
        ("set", Some(index), [_, value]) => {
            context.store.put(place.entry(Key::Index(index)), value, Change::Set).map_err(to_rhai_error)?.into()
        }
        ("+=", _, [other]) if other.is_array() => {
            let other = other.read_lock::<rhai::Array>();
            let mut added = other.iter().flat_map(|list| list.iter()).zip(len..);
            added.try_for_each(|(value, len)| insert(context, place, len, len, value))?.into()
        }
        ("push" | "+=", _, [value]) => insert(context, place, len, len, value)?.into(),
        ("insert", Some(index), [_, value]) => insert(context, place, len, index, value)?.into(),
        ("pop", ..) => remove(context, place, len, -1)?,
        ("shift", ..) => remove(context, place, len, 0)?,
        ("remove", Some(_), _) => remove(context, place, len, given.unwrap_or_default())?,
        _ => return Ok(None),
    }))
}

fn insert(context: &mut Context, place: &StateProxy, len: usize, index: usize, value: &Dynamic) -> RhaiResult<()> {
    if len >= ENTRIES_MAX {
        return Err(EvalAltResult::ErrorDataTooLarge(String::new(), Position::NONE).into());
    }
    context.spend(shift_cost(len, index))?;
    let change = if index == len { Change::Set } else { Change::Insert };
    context.store.put(place.entry(Key::Index(index)), value, change).map_err(to_rhai_error)
}

fn remove(context: &mut Context, place: &StateProxy, len: usize, index: i64) -> RhaiResult<Dynamic> {
    let Some(index) = offset(len, index) else { return Ok(Dynamic::UNIT) };
    context.spend(shift_cost(len, index))?;
    let change = if index + 1 == len { Change::Unset } else { Change::Remove };
    Ok(context.store.edit(place.entry(Key::Index(index)), change).map_or(Dynamic::UNIT, to_dynamic))
}

/// The operations of making or closing a gap in a list, whose shorter end moves.
fn shift_cost(len: usize, index: usize) -> u64 {
    index.min(len - index) as u64 / ENTRIES_PER_OPERATION
}

/// A copy of the value at a path, which counts as so many copies; `()` where there is none.
fn read(context: &mut Context, path: &[Key], copies: u64) -> RhaiResult<Dynamic> {
    context.store.note_read(path);
    let value = context.store.state.get(path).cloned().unwrap_or(Datum::Unit);
    context.spend(copies * (value.size() / ENTRIES_PER_OPERATION))?;
    Ok(to_dynamic(value))
}

fn is_container(value: Option<&Datum>) -> bool {
    matches!(value, Some(Datum::List(_) | Datum::Map(_)))
}

fn name(key: &Dynamic) -> Option<Key> {
    key.as_immutable_string_ref().ok().map(|name| Key::Name(name.to_string()))
}

/// A negative index counts from the end.
fn offset(len: usize, index: i64) -> Option<usize> {
    usize::try_from(if index < 0 { index + len as i64 } else { index }).ok().filter(|index| *index < len)
}
