//! The host's side of the interpreter of scripted policies, which is the wasm program in
//! `web/programs/script-wasm`.
//!
//! Scripts are discovered while a scenario is parsed, which is synchronous. The interpreter is
//! therefore loaded synchronously, unless [`preload`] or [`preload_if_needed`] has already fetched
//! it. Host APIs are accessed by reflection, because the host may be Node.

use js_sys::{Array, Function, Object, Promise, Reflect, Uint8Array};
use std::cell::{Cell, RefCell};
use switchyard_base::interpreter::remote::{self, Answer, Message};
use switchyard_base::interpreter::{self, Reply, Request, script_error};
use switchyard_text::{Phrase, phrase};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

thread_local! {
    static SOURCE: Cell<fn() -> JsValue> = const { Cell::new(JsValue::undefined) };
    /// Whether a script was encountered during the dry run of [`preload_if_needed`], or `None`
    /// outside it.
    static SAW_SCRIPT: Cell<Option<bool>> = const { Cell::new(None) };
    static LOADED: RefCell<Option<Instance>> = const { RefCell::new(None) };
}

type JsResult<T = JsValue> = Result<T, JsValue>;

/// Enables scripted policies in this program. `source` is called on demand and returns the
/// interpreter's URL or bytes.
pub fn install(source: fn() -> JsValue) {
    SOURCE.set(source);
    interpreter::install(serve);
}

/// Returns the interpreter's source for a page or web worker: the URL of the file next to the
/// worker's loader, whose name has the same hash. In a run exported as a single HTML file, returns
/// the embedded bytes.
pub fn source_beside_worker() -> JsValue {
    let global = js_sys::global();
    let from_meta_tag = || {
        get(
            &call(
                &get(&global, "document")?,
                "querySelector",
                &[&"meta[name=switchyard-worker]".into()],
            )?,
            "content",
        )
    };
    let loader =
        || from_meta_tag().or_else(|_| get(&get(&global, "location")?, "href")).ok()?.as_string();
    let embedded =
        get(&global, "switchyardInterpreter").ok().filter(|embedded| !embedded.is_undefined());
    embedded.unwrap_or_else(|| {
        loader().unwrap_or_default().replace("_loader.js", "_script.wasm").into()
    })
}

/// Fetches the interpreter without blocking. If that fails, the first script retries and reports
/// the error.
pub async fn preload() {
    if LOADED.with_borrow(Option::is_none) && SOURCE.get()().as_string().is_some() {
        match fetch().await {
            Ok(loaded) => LOADED.set(Some(loaded)),
            // The site's script asks the web server whether a new deployment has removed the file.
            Err(_) => drop(
                get(&js_sys::global(), "switchyardSite")
                    .and_then(|site| call(&site, "missing", &[&SOURCE.get()()])),
            ),
        }
    }
}

/// Runs `read` as a dry run in which every script is an error, and calls [`preload`] if it
/// encountered one.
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
    let failed = |message: Phrase| Reply::Failed(script_error(0, message));
    let is_dry_run = SAW_SCRIPT.replace(SAW_SCRIPT.get().and(Some(true))).is_some();
    let load = || if is_dry_run { None } else { Instance::new(&read_blocking().ok()?).ok() };
    let Some(loaded) = LOADED.take().or_else(load) else {
        return failed(phrase!(
            "the interpreter of scripts could not be loaded",
            "无法加载脚本解释器"
        ));
    };
    // After a trap the interpreter's memory is in an unknown state, so drop it. The next request
    // reloads it.
    let Some(reply) = remote::send_request(request, |message| loaded.send(message)) else {
        return failed(phrase!("the script exhausted the interpreter", "脚本耗尽了解释器的资源"));
    };
    LOADED.set(Some(loaded));
    reply
}

/// The exports of the instantiated interpreter.
struct Instance {
    memory: JsValue,
    /// The JavaScript string `buffer`, cached for reading that property of `memory`.
    buffer_key: JsValue,
    /// Reserves memory for a request of the given length, and returns its address.
    reserve: Function,
    /// Handles the request, and returns the length of the reply.
    serve: Function,
    /// Returns the address of the reply.
    reply: Function,
}

impl Instance {
    fn new(bytes: &JsValue) -> JsResult<Self> {
        let wasm = get(&js_sys::global(), "WebAssembly")?;
        let module = construct(&wasm, "Module", &[bytes])?;
        let exports = get(&construct(&wasm, "Instance", &[&module, &Object::new()])?, "exports")?;
        let function = |name| get(&exports, name).map(JsCast::unchecked_into);
        let reserve = function("reserve")?;
        let serve = function("serve")?;
        let reply = function("reply")?;
        Ok(Self {
            memory: get(&exports, "memory")?,
            buffer_key: "buffer".into(),
            reserve,
            serve,
            reply,
        })
    }

    fn send(&self, message: &Message<'_>) -> Option<Answer> {
        let Self { reserve, serve, reply, .. } = self;
        let call_export = |function: &Function, argument: u32| {
            Some(function.call1(&JsValue::UNDEFINED, &argument.into()).ok()?.as_f64()? as i32 as u32)
        };
        // Look up the buffer each time, because growing the memory replaces it.
        let bytes = |address, length| {
            let buffer = Reflect::get(&self.memory, &self.buffer_key).ok()?;
            Some(Uint8Array::new_with_byte_offset_and_length(&buffer, address, length))
        };
        let request = postcard::to_vec(message).ok()?;
        bytes(call_export(reserve, request.len() as u32)?, request.len() as u32)?
            .copy_from(&request);
        let length = call_export(serve, 0)?;
        postcard::from_bytes(&bytes(call_export(reply, 0)?, length)?.to_vec()).ok()
    }
}

async fn fetch() -> JsResult<Instance> {
    let wait = |promise: JsValue| JsFuture::from(promise.unchecked_into::<Promise>());
    let response = wait(call(&js_sys::global(), "fetch", &[&SOURCE.get()()])?).await?;
    Instance::new(&wait(call(&response, "arrayBuffer", &[])?).await?)
}

/// Returns the interpreter's bytes, fetching them synchronously if necessary.
fn read_blocking() -> JsResult {
    let source = SOURCE.get()();
    if source.as_string().is_none() {
        return Ok(source);
    }
    // A synchronous request from a window can only return text.
    let request = construct(&js_sys::global(), "XMLHttpRequest", &[])?;
    call(&request, "open", &[&"GET".into(), &source, &false.into()])?;
    call(&request, "overrideMimeType", &[&"text/plain; charset=x-user-defined".into()])?;
    call(&request, "send", &[])?;
    let text = get(&request, "responseText")?.as_string().unwrap_or_default();
    Ok(Uint8Array::from(&text.chars().map(|c| c as u8).collect::<Vec<_>>()[..]).into())
}

fn get(object: &JsValue, name: &str) -> JsResult {
    Reflect::get(object, &name.into())
}

fn call(object: &JsValue, name: &str, arguments: &[&JsValue]) -> JsResult {
    Reflect::apply(
        get(object, name)?.unchecked_ref::<Function>(),
        object,
        &arguments.iter().collect::<Array>(),
    )
}

fn construct(scope: &JsValue, name: &str, arguments: &[&JsValue]) -> JsResult {
    Reflect::construct(
        get(scope, name)?.unchecked_ref::<Function>(),
        &arguments.iter().collect::<Array>(),
    )
}
