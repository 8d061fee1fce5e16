//! `StateProxy`, a handle that Rhai holds instead of a script's state variable or one of its
//! entries.
//!
//! Rhai measures or copies a whole list or map at each method call, but not a value of a custom
//! type. A proxy has the indexers and methods of lists and maps, with the same results and errors,
//! and operates directly on the store, which holds the script's state and logs its edits. A proxy
//! never outlives its expression: the [`Access`] determines after which key a real value is
//! returned.

use crate::access::{Access, Action, PROXY_METHODS};
use crate::context::{self, Context};
use crate::data::{ENTRIES_MAX, ENTRIES_PER_OPERATION, to_dynamic};
use crate::faults::to_rhai_error;
use crate::library::RhaiResult;
use rhai::{Dynamic, Engine, EvalAltResult, NativeCallContext, Position};
use switchyard_base::interpreter::{Change, Key, ScriptValue};

/// The number of copies made by loading a variable and storing it again.
const COPIES_PER_LOAD: u64 = 3;

#[derive(Clone)]
pub struct StateProxy {
    path: Vec<Key>,
    /// The access pattern of the running expression.
    access: Access,
    /// Whether an expression has announced its access and not yet looked the variable up.
    is_announced: bool,
}

impl StateProxy {
    pub fn for_variable(index: usize) -> Self {
        Self {
            path: vec![Key::Index(index)],
            access: Access { depth: 0, action: Action::Read },
            is_announced: false,
        }
    }

    pub fn announce_access(&mut self, access: Access) {
        self.access = access;
        self.is_announced = true;
    }

    /// Returns the variable's full value on lookup, or `None` if the proxy can handle this use.
    /// `context` holds the running script's store and its budget of operations.
    pub fn load(&mut self, context: &mut Context) -> RhaiResult<Option<Dynamic>> {
        let store = &context.store;
        let is_announced = std::mem::take(&mut self.is_announced);
        if is_announced && is_container(store.state.get(&self.path)) && !store.is_log_full() {
            return Ok(None);
        }
        let value = read(context, &self.path, COPIES_PER_LOAD)?;
        Ok(Some(if context.store.is_pure { value.into_read_only() } else { value }))
    }

    fn entry_path(&self, key: Key) -> Vec<Key> {
        self.path.iter().cloned().chain([key]).collect()
    }

    /// Returns the length of the proxied list, or `None` for a map.
    fn list_len(&self, context: &Context) -> Option<usize> {
        if let Some(ScriptValue::List(list)) = context.store.state.get(&self.path) {
            Some(list.len())
        } else {
            None
        }
    }

    /// Returns the path of `self[key]`.
    fn indexed_path(
        &self,
        engine: &Engine,
        context: &mut Context,
        key: &Dynamic,
    ) -> RhaiResult<Vec<Key>> {
        let mismatch = |expected: &str| {
            let found = engine.map_type_name(key.type_name());
            EvalAltResult::ErrorMismatchDataType(
                expected.to_owned(),
                found.to_owned(),
                Position::NONE,
            )
        };
        let Some(len) = self.list_len(context) else {
            return Ok(self.entry_path(to_name_key(key).ok_or_else(|| mismatch("string"))?));
        };
        let index = key.as_int().map_err(|_| mismatch("i64"))?;
        if index < 0 {
            context.store.record_read(&self.path);
        }
        let found = resolve_index(len, index).ok_or(EvalAltResult::ErrorArrayBounds(
            len,
            index,
            Position::NONE,
        ))?;
        Ok(self.entry_path(Key::Index(found)))
    }
}

pub fn register(engine: &mut Engine) {
    engine.register_indexer_get(|cx: NativeCallContext, proxy: &mut StateProxy, key: Dynamic| {
        context::with_current(|context| get(cx.engine(), context, proxy, &key))
    });
    engine.register_indexer_set(
        |cx: NativeCallContext, proxy: &mut StateProxy, key: Dynamic, value: Dynamic| {
            context::with_current(|context| set(cx.engine(), context, proxy, &key, &value))
        },
    );
    for (name, count) in PROXY_METHODS.into_iter().chain([("+=", 1)]) {
        match count {
            0 => engine.register_fn(name, move |cx: NativeCallContext, proxy: &mut StateProxy| {
                call(&cx, proxy, name, &mut [])
            }),
            1 => engine.register_fn(
                name,
                move |cx: NativeCallContext, proxy: &mut StateProxy, a: Dynamic| {
                    call(&cx, proxy, name, &mut [a])
                },
            ),
            _ => engine.register_fn(
                name,
                move |cx: NativeCallContext, proxy: &mut StateProxy, a: Dynamic, b: Dynamic| {
                    call(&cx, proxy, name, &mut [a, b])
                },
            ),
        };
    }
}

/// Implements reading `proxy[key]`. Rhai also calls this for properties. Operations that Rhai would
/// not count for a plain list or map are refunded.
fn get(
    engine: &Engine,
    context: &mut Context,
    proxy: &StateProxy,
    key: &Dynamic,
) -> RhaiResult<Dynamic> {
    context.refund_operations(1);
    if let Some(len) = proxy.list_len(context)
        && let Some(Key::Name(property)) = to_name_key(key)
        && ["len", "is_empty"].contains(&&*property)
    {
        context.store.record_read(&proxy.path);
        return Ok(if property == "len" { (len as i64).into() } else { (len == 0).into() });
    }
    let path = proxy.indexed_path(engine, context, key)?;
    let Access { depth, action } = proxy.access;
    let access_continues = path.len() <= depth || matches!(action, Action::Add | Action::Method);
    if access_continues && is_container(context.store.state.get(&path)) {
        Ok(Dynamic::from(StateProxy { path, ..*proxy }))
    } else {
        read(context, &path, 1)
    }
}

/// Implements `proxy[key] = value`. Rhai also calls this to write back the receiver of a method
/// call, whether or not it changed.
fn set(
    engine: &Engine,
    context: &mut Context,
    proxy: &StateProxy,
    key: &Dynamic,
    value: &Dynamic,
) -> RhaiResult<()> {
    context.refund_operations(2);
    if value.is::<StateProxy>() || matches!(proxy.access.action, Action::Read | Action::Method) {
        return Ok(());
    }
    context.store.check_writable().map_err(to_rhai_error)?;
    let path = proxy.indexed_path(engine, context, key)?;
    context.store.put(path, value, Change::Set).map_err(to_rhai_error)
}

fn call(
    cx: &NativeCallContext,
    proxy: &StateProxy,
    method: &str,
    arguments: &mut [Dynamic],
) -> RhaiResult<Dynamic> {
    let handled = context::with_current(|context| {
        if !["len", "is_empty", "contains", "get"].contains(&method) {
            context.store.check_writable().map_err(to_rhai_error)?;
        }
        match proxy.list_len(context) {
            Some(len) => call_list_method(context, proxy, len, method, arguments),
            None => call_map_method(context, proxy, method, arguments),
        }
    })?;
    if let Some(result) = handled {
        return Ok(result);
    }
    // The remaining cases do not mutate: they search a list or cause a type error.
    let mut copy = context::with_current(|context| {
        context.refund_operations(1);
        read(context, &proxy.path, 1)
    })?;
    let mut call_arguments: Vec<_> = std::iter::once(&mut copy).chain(arguments).collect();
    // If `+=` is not defined, Rhai would fall back to `+` on the proxy and name the proxy's type in
    // the error.
    cx.call_native_fn_raw(method.trim_end_matches('='), true, &mut call_arguments)
}

fn call_map_method(
    context: &mut Context,
    proxy: &StateProxy,
    method: &str,
    arguments: &[Dynamic],
) -> RhaiResult<Option<Dynamic>> {
    let store = &mut context.store;
    let path = arguments.first().and_then(to_name_key).map(|key| proxy.entry_path(key));
    Ok(Some(match (method, path, arguments) {
        ("len" | "is_empty", ..) => {
            store.record_read(&proxy.path);
            let len = if let Some(ScriptValue::Map(map)) = store.state.get(&proxy.path) {
                map.len()
            } else {
                0
            };
            if method == "len" { (len as i64).into() } else { (len == 0).into() }
        }
        ("contains", Some(path), _) => {
            store.record_read(&path);
            store.state.get(&path).is_some().into()
        }
        ("get", Some(path), _) => read(context, &path, 1)?,
        ("set", Some(path), [_, value]) => {
            store.put(path, value, Change::Set).map_err(to_rhai_error)?.into()
        }
        ("remove", Some(path), _) => {
            store.edit(path, Change::Unset).map_or(Dynamic::UNIT, to_dynamic)
        }
        ("+=", _, [other]) if other.is_map() => {
            for (name, value) in other.read_lock::<rhai::Map>().iter().flat_map(|map| map.iter()) {
                store
                    .put(proxy.entry_path(Key::Name(name.to_string())), value, Change::Set)
                    .map_err(to_rhai_error)?;
            }
            Dynamic::UNIT
        }
        _ => return Ok(None),
    }))
}

fn call_list_method(
    context: &mut Context,
    proxy: &StateProxy,
    len: usize,
    method: &str,
    arguments: &[Dynamic],
) -> RhaiResult<Option<Dynamic>> {
    let raw_index = arguments.first().and_then(|index| index.as_int().ok());
    // Unlike `[]` and `remove`, these methods clamp an index before the start to 0.
    let clamped =
        raw_index.map(|index| resolve_index(len, index).unwrap_or(if index < 0 { 0 } else { len }));

    Ok(Some(match (method, clamped, arguments) {
        ("len" | "is_empty", ..) => {
            context.store.record_read(&proxy.path);
            if method == "len" { (len as i64).into() } else { (len == 0).into() }
        }
        ("get", Some(index), _) => {
            if raw_index < Some(0) || index == len {
                context.store.record_read(&proxy.path);
            }
            read(context, &proxy.entry_path(Key::Index(index)), 1)?
        }
        ("set", Some(index), _) if index == len => Dynamic::UNIT,
        ("set", Some(index), [_, value]) => context
            .store
            .put(proxy.entry_path(Key::Index(index)), value, Change::Set)
            .map_err(to_rhai_error)?
            .into(),
        ("+=", _, [other]) if other.is_array() => {
            let other = other.read_lock::<rhai::Array>();
            let mut added = other.iter().flat_map(|list| list.iter()).zip(len..);
            added.try_for_each(|(value, len)| insert(context, proxy, len, len, value))?.into()
        }
        ("push" | "+=", _, [value]) => insert(context, proxy, len, len, value)?.into(),
        ("insert", Some(index), [_, value]) => insert(context, proxy, len, index, value)?.into(),
        ("pop", ..) => remove(context, proxy, len, -1)?,
        ("shift", ..) => remove(context, proxy, len, 0)?,
        ("remove", Some(_), _) => remove(context, proxy, len, raw_index.unwrap_or_default())?,
        _ => return Ok(None),
    }))
}

fn insert(
    context: &mut Context,
    proxy: &StateProxy,
    len: usize,
    index: usize,
    value: &Dynamic,
) -> RhaiResult<()> {
    if len >= ENTRIES_MAX {
        return Err(EvalAltResult::ErrorDataTooLarge(String::new(), Position::NONE).into());
    }
    context.spend_operations(shift_cost(len, index))?;
    let change = if index == len { Change::Set } else { Change::Insert };
    context.store.put(proxy.entry_path(Key::Index(index)), value, change).map_err(to_rhai_error)
}

fn remove(
    context: &mut Context,
    proxy: &StateProxy,
    len: usize,
    index: i64,
) -> RhaiResult<Dynamic> {
    let Some(index) = resolve_index(len, index) else { return Ok(Dynamic::UNIT) };
    context.spend_operations(shift_cost(len, index))?;
    let change = if index + 1 == len { Change::Unset } else { Change::Remove };
    Ok(context
        .store
        .edit(proxy.entry_path(Key::Index(index)), change)
        .map_or(Dynamic::UNIT, to_dynamic))
}

/// Returns the cost in operations of inserting or removing at `index`. The shorter side of the list
/// moves.
fn shift_cost(len: usize, index: usize) -> u64 {
    index.min(len - index) as u64 / ENTRIES_PER_OPERATION
}

/// Returns a copy of the value at `path`, or `()` if there is none, and charges for `copies`
/// copies.
fn read(context: &mut Context, path: &[Key], copies: u64) -> RhaiResult<Dynamic> {
    context.store.record_read(path);
    let value = context.store.state.get(path).cloned().unwrap_or(ScriptValue::Unit);
    context.spend_operations(copies * (value.size() / ENTRIES_PER_OPERATION))?;
    Ok(to_dynamic(value))
}

fn is_container(value: Option<&ScriptValue>) -> bool {
    matches!(value, Some(ScriptValue::List(_) | ScriptValue::Map(_)))
}

fn to_name_key(key: &Dynamic) -> Option<Key> {
    key.as_immutable_string_ref().ok().map(|name| Key::Name(name.to_string()))
}

/// Resolves `index` in a list of length `len`. A negative index counts from the end.
fn resolve_index(len: usize, index: i64) -> Option<usize> {
    usize::try_from(if index < 0 { index + len as i64 } else { index })
        .ok()
        .filter(|index| *index < len)
}
