//! The host's side of the interpreter of scripted policies, which is the wasm program in `web/script`.
//!
//! A script is met in the middle of reading a scenario, which cannot wait. So the program is loaded synchronously, unless
//! [`preload`] or [`preload_if_needed`] has fetched it before. The host is reached by reflection, since it may be Node.

use js_sys::{Array, Function, Object, Promise, Reflect, Uint8Array};
use std::cell::{Cell, RefCell};
use switchyard_base::interpreter::remote::{self, Answer, Message};
use switchyard_base::interpreter::{self, Fault, Reply, Request};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

thread_local! {
    static SOURCE: Cell<fn() -> JsValue> = const { Cell::new(JsValue::undefined) };
    /// While [`preload_if_needed`] reads: whether a script was met.
    static SAW_SCRIPT: Cell<Option<bool>> = const { Cell::new(None) };
    static LOADED: RefCell<Option<Loaded>> = const { RefCell::new(None) };
}

type Js<T = JsValue> = Result<T, JsValue>;

/// Lets the scenarios of this program have scripts. `source` returns the interpreter's address or its bytes, when it is needed.
pub fn install(source: fn() -> JsValue) {
    SOURCE.set(source);
    interpreter::install(serve);
}

/// The source for a page or a worker: the file beside the worker's loader, whose name has the same hash. A figure in one
/// file has the bytes at hand.
pub fn source_beside_worker() -> JsValue {
    let global = js_sys::global();
    let named = || {
        get(&call(&get(&global, "document")?, "querySelector", &[&"meta[name=switchyard-worker]".into()])?, "content")
    };
    let loader = || named().or_else(|_| get(&get(&global, "location")?, "href")).ok()?.as_string();
    let kept = get(&global, "switchyardInterpreter").ok().filter(|kept| !kept.is_undefined());
    kept.unwrap_or_else(|| loader().unwrap_or_default().replace("_loader.js", "_script.wasm").into())
}

/// Fetches the interpreter without blocking. Where that fails, the first script tries again and reports it.
pub async fn preload() {
    if LOADED.with_borrow(Option::is_none) && SOURCE.get()().as_string().is_some() {
        match fetch().await {
            Ok(loaded) => LOADED.set(Some(loaded)),
            // The site asks its host whether a new deployment has removed the file.
            Err(_) => {
                drop(get(&js_sys::global(), "switchyardSite").and_then(|it| call(&it, "missing", &[&SOURCE.get()()])))
            }
        }
    }
}

/// The same, but only if `read` meets a script. Within `read`, every script is an error.
pub async fn preload_if_needed(read: impl FnOnce()) {
    if LOADED.with_borrow(Option::is_none) {
        SAW_SCRIPT.set(Some(false));
        read();
        if SAW_SCRIPT.take() == Some(true) {
            preload().await;
        }
    }
}

fn serve(request: Request<'_>) -> Reply {
    let failed = |message: &str| Reply::Failed(Fault::new(0, message));
    let is_trial = SAW_SCRIPT.replace(SAW_SCRIPT.get().and(Some(true))).is_some();
    let load = || if is_trial { None } else { Loaded::new(&read().ok()?).ok() };
    let Some(loaded) = LOADED.take().or_else(load) else {
        return failed("the interpreter of scripts could not be loaded");
    };
    // After a trap its memory is in no known state, and the next request loads it anew.
    let Some(reply) = remote::ask(request, |message| loaded.send(message)) else {
        return failed("the script exhausted the interpreter");
    };
    LOADED.set(Some(loaded));
    reply
}

/// The exports of the program.
struct Loaded {
    memory: JsValue,
    buffer: JsValue,
    functions: [Function; 3],
}

impl Loaded {
    fn new(bytes: &JsValue) -> Js<Self> {
        let wasm = get(&js_sys::global(), "WebAssembly")?;
        let module = construct(&wasm, "Module", &[bytes])?;
        let exports = get(&construct(&wasm, "Instance", &[&module, &Object::new()])?, "exports")?;
        let function = |name| get(&exports, name).map(JsCast::unchecked_into);
        let functions = [function("reserve")?, function("serve")?, function("reply")?];
        Ok(Self { memory: get(&exports, "memory")?, buffer: "buffer".into(), functions })
    }

    fn send(&self, message: &Message<'_>) -> Option<Answer> {
        let [reserve, serve, reply] = &self.functions;
        let number = |function: &Function, argument: u32| {
            Some(function.call1(&JsValue::UNDEFINED, &argument.into()).ok()?.as_f64()? as i32 as u32)
        };
        // The buffer is another one whenever the memory has grown.
        let bytes = |address, length| {
            let buffer = Reflect::get(&self.memory, &self.buffer).ok()?;
            Some(Uint8Array::new_with_byte_offset_and_length(&buffer, address, length))
        };
        let request = postcard::to_allocvec(message).ok()?;
        bytes(number(reserve, request.len() as u32)?, request.len() as u32)?.copy_from(&request);
        let length = number(serve, 0)?;
        postcard::from_bytes(&bytes(number(reply, 0)?, length)?.to_vec()).ok()
    }
}

async fn fetch() -> Js<Loaded> {
    let wait = |promise: JsValue| JsFuture::from(promise.unchecked_into::<Promise>());
    let response = wait(call(&js_sys::global(), "fetch", &[&SOURCE.get()()])?).await?;
    Loaded::new(&wait(call(&response, "arrayBuffer", &[])?).await?)
}

/// The bytes of the program, at once.
fn read() -> Js {
    let source = SOURCE.get()();
    if source.as_string().is_none() {
        return Ok(source);
    }
    // A window may not wait for a file in another form than text.
    let request = construct(&js_sys::global(), "XMLHttpRequest", &[])?;
    call(&request, "open", &[&"GET".into(), &source, &false.into()])?;
    call(&request, "overrideMimeType", &[&"text/plain; charset=x-user-defined".into()])?;
    call(&request, "send", &[])?;
    let text = get(&request, "responseText")?.as_string().unwrap_or_default();
    Ok(Uint8Array::from(&text.chars().map(|c| c as u8).collect::<Vec<_>>()[..]).into())
}

fn get(object: &JsValue, name: &str) -> Js {
    Reflect::get(object, &name.into())
}

fn call(object: &JsValue, name: &str, arguments: &[&JsValue]) -> Js {
    Reflect::apply(get(object, name)?.unchecked_ref::<Function>(), object, &arguments.iter().collect::<Array>())
}

fn construct(scope: &JsValue, name: &str, arguments: &[&JsValue]) -> Js {
    Reflect::construct(get(scope, name)?.unchecked_ref::<Function>(), &arguments.iter().collect::<Array>())
}
