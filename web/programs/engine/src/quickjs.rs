//! Runs a student's Raft node in a published wasm build of QuickJS, which is fetched on demand.
//!
//! Each program has its own instance, whose memory cannot grow and which is simply dropped after a
//! trap. The JavaScript that comes with the build can only instantiate asynchronously, so this
//! module calls the binary directly. It gives QuickJS no clock, no files and no network.

use js_sys::{Function, Object, Promise, Reflect, Uint8Array, WebAssembly};
use std::rc::Rc;
use switchyard_own_raft::javascript::{self, Interpreter, Meter};
use switchyard_own_raft::{CodeError, Program, limits};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::JsFuture;

/// The global function that fetches and compiles QuickJS. The bundler adds it to the worker's
/// loader if QuickJS is installed.
const COMPILE_FUNCTION: &str = "compileQuickjs";
/// The stack of the student's code, which allows about 500 nested calls. The browser's own stack
/// must outlast it.
const STACK_BYTES: u32 = 80 * 1024;
const WASM_PAGE_BYTES: usize = 64 * 1024;

/// The minified names of the imports in the version that `web/programs/engine/quickjs/package.json`
/// pins. The file `emscripten-module.browser.mjs` of that package maps these, and those of
/// [`Exports`], to the names in the comments.
mod names {
    pub const IMPORT_MODULE: &str = "a";
    pub const MEMORY: &str = "a";
    pub const SHOULD_INTERRUPT: &str = "i"; // callbacks.shouldInterrupt
    /// The other imports, for which it is enough to return 0.
    pub const UNUSED_IMPORTS: &str = "bcdefghjklmnopqrstu";
}

/// An address in the instance's memory. QuickJS's values are passed by address too.
type Address = u32;

#[wasm_bindgen]
extern "C" {
    /// A typed array, with a method that `js_sys` does not declare.
    type Bytes;

    #[wasm_bindgen(method, js_name = "indexOf")]
    fn index_of(this: &Bytes, byte: u8, start: Address) -> Address;

    /// The functions of an instance. Each returns an error after a trap.
    type Exports;

    // This is called before onRuntimeInitialized.
    #[wasm_bindgen(method, catch, js_name = "v")]
    fn initialise(this: &Exports) -> Result<(), JsValue>;
    // _malloc
    #[wasm_bindgen(method, catch, js_name = "w")]
    fn allocate(this: &Exports, bytes: u32) -> Result<Address, JsValue>;
    // _free
    #[wasm_bindgen(method, catch, js_name = "N")]
    fn deallocate(this: &Exports, address: Address) -> Result<(), JsValue>;
    // _QTS_NewRuntime
    #[wasm_bindgen(method, catch, js_name = "L")]
    fn new_runtime(this: &Exports) -> Result<Address, JsValue>;
    // _QTS_RuntimeSetMaxStackSize
    #[wasm_bindgen(method, catch, js_name = "E")]
    fn set_stack_size(this: &Exports, runtime: Address, bytes: u32) -> Result<(), JsValue>;
    // _QTS_RuntimeEnableInterruptHandler
    #[wasm_bindgen(method, catch, js_name = "Ga")]
    fn enable_interrupts(this: &Exports, runtime: Address) -> Result<(), JsValue>;
    // _QTS_NewContext
    #[wasm_bindgen(method, catch, js_name = "O")]
    fn new_context(this: &Exports, runtime: Address, intrinsics: u32) -> Result<Address, JsValue>;
    // _QTS_Eval, whose two last arguments may be left out as zeros
    #[wasm_bindgen(method, catch, js_name = "qa")]
    fn eval(
        this: &Exports,
        context: Address,
        code: Address,
        length: u32,
        file_name: Address,
    ) -> Result<Address, JsValue>;
    // _QTS_Call
    #[wasm_bindgen(method, catch, js_name = "na")]
    fn call(
        this: &Exports,
        context: Address,
        function: Address,
        receiver: Address,
        count: u32,
        arguments: Address,
    ) -> Result<Address, JsValue>;
    // _QTS_ResolveException
    #[wasm_bindgen(method, catch, js_name = "oa")]
    fn resolve_exception(
        this: &Exports,
        context: Address,
        value: Address,
    ) -> Result<Address, JsValue>;
    // _QTS_NewFloat64
    #[wasm_bindgen(method, catch, js_name = "Z")]
    fn new_number(this: &Exports, context: Address, number: f64) -> Result<Address, JsValue>;
    // _QTS_NewString
    #[wasm_bindgen(method, catch, js_name = "$")]
    fn new_string(this: &Exports, context: Address, text: Address) -> Result<Address, JsValue>;
    // _QTS_GetString
    #[wasm_bindgen(method, catch, js_name = "aa")]
    fn get_string(this: &Exports, context: Address, value: Address) -> Result<Address, JsValue>;
    // _QTS_FreeCString
    #[wasm_bindgen(method, catch, js_name = "T")]
    fn free_string(this: &Exports, context: Address, text: Address) -> Result<(), JsValue>;
    // _QTS_FreeValuePointer
    #[wasm_bindgen(method, catch, js_name = "Q")]
    fn free_value(this: &Exports, context: Address, value: Address) -> Result<(), JsValue>;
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
        let exports = &instance.exports;
        exports.initialise().ok()?;
        let runtime = exports.new_runtime().ok()?;
        exports.set_stack_size(runtime, STACK_BYTES).ok()?;
        exports.enable_interrupts(runtime).ok()?;
        let context = exports.new_context(runtime, 0).ok()?;

        let code = instance.write_text(harness)?;
        let file_name = instance.write_text("harness")?;
        let harness = exports.eval(context, code, harness.len() as u32, file_name).ok()?;
        let arguments = exports.allocate(8).ok()?;
        Some(Self { instance, context, harness, arguments })
    }
}

impl Interpreter for WasmInterpreter {
    fn perform(&mut self, operation: u8, text: &str) -> Option<String> {
        let Self { ref instance, context, harness, arguments } = *self;
        let exports = &instance.exports;
        let bytes = instance.write_text(text)?;
        let text = exports.new_string(context, bytes).ok()?;
        exports.deallocate(bytes).ok()?;
        let operation = exports.new_number(context, operation.into()).ok()?;
        instance.write(arguments, [operation, text].map(u32::to_le_bytes).as_flattened());

        let result = exports.call(context, harness, harness, 2, arguments).ok()?;
        let exception = exports.resolve_exception(context, result).ok()?;
        let mut answer = None;
        if exception == 0 {
            let bytes = exports.get_string(context, result).ok()?;
            answer = instance.read_text(bytes);
            exports.free_string(context, bytes).ok()?;
        } else {
            exports.free_value(context, exception).ok()?;
        }

        for value in [operation, text, result] {
            exports.free_value(context, value).ok()?;
        }
        answer
    }
}

struct Instance {
    exports: Exports,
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
            exports: WebAssembly::Instance::new(module, &imports).ok()?.exports().unchecked_into(),
            memory: Uint8Array::new(&memory.buffer()),
            _imports: [should_interrupt, return_zero],
        })
    }

    fn write(&self, address: Address, bytes: &[u8]) {
        self.memory.subarray(address, address + bytes.len() as u32).copy_from(bytes);
    }

    /// Allocates a C string with `text`.
    fn write_text(&self, text: &str) -> Option<Address> {
        let length = text.len() as u32;
        let address = self.exports.allocate(length + 1).ok().filter(|address| *address != 0)?;
        self.write(address, text.as_bytes());
        self.memory.set_index(address + length, 0);
        Some(address)
    }

    /// Reads the C string at `address`.
    fn read_text(&self, address: Address) -> Option<String> {
        if address == 0 {
            return None;
        }
        let end = self.memory.unchecked_ref::<Bytes>().index_of(0, address);
        String::from_utf8(self.memory.subarray(address, end).to_vec()).ok()
    }
}

fn object_of(fields: &[(&str, &JsValue)]) -> Option<Object> {
    let object = Object::new();
    for (name, value) in fields {
        Reflect::set(&object, &(*name).into(), value).ok()?;
    }
    Some(object)
}
