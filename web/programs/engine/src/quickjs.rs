//! Runs a student's Raft node in a published wasm build of QuickJS, which is fetched on demand.
//!
//! Each program has its own instance, whose memory cannot grow and which is simply dropped after a
//! trap. The JavaScript that comes with the build can only instantiate asynchronously, so this
//! module calls the binary directly. It gives QuickJS no clock, no files and no network.

use js_sys::{Array, Function, Object, Promise, Reflect, Uint8Array, WebAssembly};
use std::rc::Rc;
use switchyard_own_raft::javascript::{self, Interpreter, Meter};
use switchyard_own_raft::{CodeError, Program, limits};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::JsFuture;

/// The global function that fetches and compiles QuickJS. The bundler adds it to the worker's
/// loader if QuickJS is installed.
const COMPILE_FUNCTION: &str = "compileQuickjs";
/// The stack of the student's code, which allows about 500 nested calls. The browser's own stack
/// must outlast it.
const STACK_BYTES: u32 = 80 * 1024;
const WASM_PAGE_BYTES: usize = 64 * 1024;

/// The minified names in the version that `web/programs/engine/quickjs/package.json` pins. The file
/// `emscripten-module.browser.mjs` of that package maps them to the names in the comments.
mod names {
    pub const IMPORT_MODULE: &str = "a";
    pub const MEMORY: &str = "a";
    pub const SHOULD_INTERRUPT: &str = "i"; // callbacks.shouldInterrupt
    /// The other imports, for which it is enough to return 0.
    pub const UNUSED_IMPORTS: &str = "bcdefghjklmnopqrstu";

    pub const INITIALISE: &str = "v"; // Called before onRuntimeInitialized.
    pub const MALLOC: &str = "w"; // _malloc
    pub const FREE: &str = "N"; // _free
    pub const NEW_RUNTIME: &str = "L"; // _QTS_NewRuntime
    pub const SET_STACK_SIZE: &str = "E"; // _QTS_RuntimeSetMaxStackSize
    pub const ENABLE_INTERRUPTS: &str = "Ga"; // _QTS_RuntimeEnableInterruptHandler
    pub const NEW_CONTEXT: &str = "O"; // _QTS_NewContext
    pub const EVAL: &str = "qa"; // _QTS_Eval
    pub const CALL: &str = "na"; // _QTS_Call
    pub const RESOLVE_EXCEPTION: &str = "oa"; // _QTS_ResolveException
    pub const NEW_NUMBER: &str = "Z"; // _QTS_NewFloat64
    pub const NEW_STRING: &str = "$"; // _QTS_NewString
    pub const GET_STRING: &str = "aa"; // _QTS_GetString
    pub const FREE_STRING: &str = "T"; // _QTS_FreeCString
    pub const FREE_VALUE: &str = "Q"; // _QTS_FreeValuePointer
}

/// The reason why QuickJS could not be loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoadError {
    /// The site was built without QuickJS.
    NotInstalled,
    /// The download or the compilation failed, with the browser's message. Another try may succeed.
    Failed(String),
}

/// The compiled build of QuickJS.
#[derive(Clone)]
pub struct Engine {
    module: WebAssembly::Module,
}

impl Engine {
    /// Fetches and compiles QuickJS. The loader keeps the file for later visits and offline use.
    ///
    /// # Errors
    /// Returns an error if the site has no QuickJS, or it cannot be fetched.
    pub async fn load() -> Result<Self, LoadError> {
        let compile = Reflect::get(&js_sys::global(), &COMPILE_FUNCTION.into()).ok();
        let Some(compile) = compile.and_then(|value| value.dyn_into::<Function>().ok()) else {
            return Err(LoadError::NotInstalled);
        };

        let failed = |error: JsValue| {
            let message = error.dyn_ref::<js_sys::Error>().map(|error| error.message().into());
            LoadError::Failed(message.unwrap_or_default())
        };
        let promise: Promise = compile.call0(&JsValue::UNDEFINED).map_err(failed)?.unchecked_into();
        let module = JsFuture::from(promise).await.map_err(failed)?;
        Ok(Self { module: module.unchecked_into() })
    }

    /// Compiles the JavaScript `source` and runs its top level.
    ///
    /// # Errors
    /// Returns an error if the file is too large, is not a valid script, or fails at its top level.
    pub fn program(&self, source: &str) -> Result<Box<dyn Program>, CodeError> {
        let module = self.module.clone();
        let start = move |harness: &str, meter| -> Option<Box<dyn Interpreter>> {
            Some(Box::new(WasmInterpreter::start(&module, harness, meter)?))
        };
        javascript::load(source, Box::new(start), js_sys::Date::now)
    }
}

/// An address in the instance's memory. QuickJS's values are passed by address too.
type Address = u32;

struct WasmInterpreter {
    instance: Instance,
    context: Address,
    harness: Address,
    /// The space for the two arguments of the harness.
    arguments: Address,
}

impl WasmInterpreter {
    fn start(module: &WebAssembly::Module, harness: &str, meter: Rc<Meter>) -> Option<Self> {
        let instance = Instance::new(module, meter)?;
        instance.call(names::INITIALISE, &[])?;
        let runtime = instance.call(names::NEW_RUNTIME, &[])?;
        instance.call(names::SET_STACK_SIZE, &[runtime, STACK_BYTES])?;
        instance.call(names::ENABLE_INTERRUPTS, &[runtime])?;
        let context = instance.call(names::NEW_CONTEXT, &[runtime, 0])?;

        let code = instance.write_text(harness)?;
        let file_name = instance.write_text("harness")?;
        let length = harness.len() as u32;
        let harness = instance.call(names::EVAL, &[context, code, length, file_name, 0, 0])?;
        let arguments = instance.call(names::MALLOC, &[8])?;
        Some(Self { instance, context, harness, arguments })
    }
}

impl Interpreter for WasmInterpreter {
    fn perform(&mut self, operation: u8, text: &str) -> Option<String> {
        let Self { ref instance, context, harness, arguments } = *self;
        let bytes = instance.write_text(text)?;
        let text = instance.call(names::NEW_STRING, &[context, bytes])?;
        instance.call(names::FREE, &[bytes])?;
        let operation = instance.call(names::NEW_NUMBER, &[context, operation.into()])?;
        instance.write(arguments, [operation, text].map(u32::to_le_bytes).as_flattened());

        let result = instance.call(names::CALL, &[context, harness, harness, 2, arguments])?;
        let exception = instance.call(names::RESOLVE_EXCEPTION, &[context, result])?;
        let mut answer = None;
        if exception == 0 {
            let bytes = instance.call(names::GET_STRING, &[context, result])?;
            answer = instance.read_text(bytes);
            instance.call(names::FREE_STRING, &[context, bytes])?;
        } else {
            instance.call(names::FREE_VALUE, &[context, exception])?;
        }

        for value in [operation, text, result] {
            instance.call(names::FREE_VALUE, &[context, value])?;
        }
        answer
    }
}

struct Instance {
    exports: Object,
    /// The whole memory. It never grows, so this view stays valid.
    memory: Uint8Array,
    /// The imported functions, which must live as long as the instance.
    _imports: [Closure<dyn Fn() -> u32>; 2],
}

impl Instance {
    fn new(module: &WebAssembly::Module, meter: Rc<Meter>) -> Option<Self> {
        // The build ignores QuickJS's own limit. Pages that are never touched cost nothing.
        let pages = JsValue::from((limits::MEMORY_BYTES / WASM_PAGE_BYTES) as u32);
        let memory = object_of(&[("initial", &pages), ("maximum", &pages)])?;
        let memory = WebAssembly::Memory::new(&memory).ok()?;

        let should_interrupt = Closure::<dyn Fn() -> u32>::new(move || u32::from(meter.tick()));
        let return_zero = Closure::<dyn Fn() -> u32>::new(|| 0);
        let functions = object_of(&[
            (names::MEMORY, memory.as_ref()),
            (names::SHOULD_INTERRUPT, should_interrupt.as_ref()),
        ])?;
        for name in names::UNUSED_IMPORTS.chars() {
            Reflect::set(&functions, &name.to_string().into(), return_zero.as_ref()).ok()?;
        }

        let imports = object_of(&[(names::IMPORT_MODULE, functions.as_ref())])?;
        Some(Self {
            exports: WebAssembly::Instance::new(module, &imports).ok()?.exports(),
            memory: Uint8Array::new(&memory.buffer()),
            _imports: [should_interrupt, return_zero],
        })
    }

    /// Calls the export `name`, and returns its result, 0 if it has none, or `None` after a trap.
    fn call(&self, name: &str, arguments: &[u32]) -> Option<u32> {
        let function: Function = Reflect::get(&self.exports, &name.into()).ok()?.unchecked_into();
        let arguments: Array = arguments.iter().copied().map(JsValue::from).collect();
        let result = function.apply(&JsValue::UNDEFINED, &arguments).ok()?;
        Some(result.as_f64().unwrap_or_default() as u32)
    }

    fn write(&self, address: Address, bytes: &[u8]) {
        self.memory.subarray(address, address + bytes.len() as u32).copy_from(bytes);
    }

    /// Allocates a C string with `text`.
    fn write_text(&self, text: &str) -> Option<Address> {
        let length = text.len() as u32;
        let address = self.call(names::MALLOC, &[length + 1]).filter(|address| *address != 0)?;
        self.write(address, text.as_bytes());
        self.memory.set_index(address + length, 0);
        Some(address)
    }

    /// Reads the C string at `address`.
    fn read_text(&self, address: Address) -> Option<String> {
        if address == 0 {
            return None;
        }
        // `indexOf` of an array works on a typed array too, for which `js_sys` does not declare it.
        let end = self.memory.unchecked_ref::<Array>().index_of(&0.into(), address as i32);
        String::from_utf8(self.memory.subarray(address, end as u32).to_vec()).ok()
    }
}

fn object_of(fields: &[(&str, &JsValue)]) -> Option<Object> {
    let object = Object::new();
    for (name, value) in fields {
        Reflect::set(&object, &(*name).into(), value).ok()?;
    }
    Some(object)
}
