//! The interface between scripted policies and the interpreter that runs them. Only plain data
//! crosses it.
//!
//! A request passes the script's state to the interpreter, and the reply returns it with a list of
//! the edits. The interpreter therefore holds no essential state, script state is cloned with the
//! simulation, and the interpreter can be a separate, lazily loaded wasm program ([`remote`]).

mod error;
mod state;
pub mod remote;

pub use error::{ScriptError, script_error};
pub use state::{CellHash, Change, Edit, Key, State, cells_read};

use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::{BTreeMap, VecDeque};
use std::sync::OnceLock;
use switchyard_text::phrase;

/// A function that handles a [`Request`].
pub type Interpreter = fn(Request<'_>) -> Reply;

/// The deadline of a task without one, in seconds: after the end of every run. It is finite,
/// so that a script can subtract one deadline from another.
pub const NO_DEADLINE_SECONDS: f64 = 1e10;

/// Maximum number of lines of script output that a run retains.
pub const PRINTED_LINES_MAX: usize = 1_000;

static INSTALLED: OnceLock<Interpreter> = OnceLock::new();

/// Installs `interpreter` for the whole process, unless one is already installed.
pub fn install(interpreter: Interpreter) {
    INSTALLED.get_or_init(|| interpreter);
}

/// Passes a request to the installed interpreter.
pub fn run_request(request: Request<'_>) -> Reply {
    match INSTALLED.get() {
        Some(interpreter) => interpreter(request),
        None => Reply::Failed(script_error(
            0,
            phrase!("this program cannot run scripts", "此程序不能运行脚本"),
        )),
    }
}

/// A request to compile a script or to call one of its functions.
#[derive(Debug, Serialize, Deserialize)]
pub struct Request<'a> {
    /// Source text of the script.
    pub source: &'a str,
    /// Parameter values that override the script's defaults.
    pub params: Cow<'a, [(String, f64)]>,
    /// The call to make, or `None` to request the [`ScriptOutline`].
    #[serde(borrow)]
    pub call: Option<Call<'a>>,
}

/// A call of a function of a script.
#[derive(Debug, Serialize, Deserialize)]
pub struct Call<'a> {
    /// Name of the function.
    pub function: &'a str,
    /// Arguments of the call.
    pub arguments: Vec<ScriptValue>,
    /// The values of the top-level variables, in the order of [`ScriptOutline::state`].
    #[serde(skip)]
    pub state: State,
    /// The seed of `random`. Without one the call is pure: it can neither draw random numbers nor
    /// change the state.
    #[serde(rename = "chance")]
    pub random_seed: Option<u64>,
    /// Maximum number of operations that the call may execute.
    pub operations: u64,
}

/// The answer to a [`Request`].
#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    /// The script compiles.
    Outline(ScriptOutline),
    /// The function returned.
    Returned(CallResult),
    /// The function failed, after it printed these lines. The state is lost.
    Aborted(#[serde(with = "error::with_translation")] ScriptError, Vec<String>),
    /// Nothing was called.
    Failed(#[serde(with = "error::with_translation")] ScriptError),
}

/// The declarations of a script.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ScriptOutline {
    /// The script's functions, in source order.
    pub functions: Vec<Function>,
    /// The script's parameters, which the web page shows as sliders.
    pub sliders: Vec<Slider>,
    /// Initial values of the top-level variables.
    pub state: Vec<ScriptValue>,
    /// Lines printed by the top-level code.
    pub printed: Vec<String>,
    /// Functions and top-level names that the script itself never uses, in source order.
    pub unused: Vec<UnusedName>,
    /// The first line with the operator `^`, which is often mistaken for a power.
    pub xor_line: Option<u32>,
}

/// A function or a top-level name that no expression of its script mentions.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct UnusedName {
    /// The name.
    pub name: String,
    /// Line of the definition.
    pub line: u32,
    /// Whether the name is a function, as opposed to a variable or constant.
    pub is_function: bool,
}

/// A function that a script defines.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Function {
    /// Name of the function.
    pub name: String,
    /// Number of arguments.
    pub arguments: usize,
    /// Line of the `fn` keyword.
    pub line: u32,
}

/// A parameter that a script declares by `const patience = param(10, 0, 60);`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Slider {
    /// The name of the constant.
    pub name: String,
    /// Current value.
    pub value: f64,
    /// Minimum value.
    pub min: f64,
    /// Maximum value.
    pub max: f64,
    /// Whether the parameter was declared with integers only, so that its slider moves in steps
    /// of 1.
    pub is_whole: bool,
}

impl Slider {
    /// Creates a slider with a value and its bounds.
    pub fn new(name: String, [value, min, max]: [f64; 3], is_whole: bool) -> Self {
        Self { name, value, min, max, is_whole }
    }
}

/// The result of a call.
#[derive(Debug, Serialize, Deserialize)]
pub struct CallResult {
    /// The function's return value.
    pub value: ScriptValue,
    /// The script's state after the call.
    #[serde(skip)]
    pub state: State,
    /// The edits that the call made to the state, in order.
    pub edits: Vec<Edit>,
    /// The hashes of the parts (cells) of the state that a pure call read. Its result stays valid
    /// until an edit changes one of them.
    pub reads: Vec<CellHash>,
    /// Lines written by `print` and `debug`.
    pub printed: Vec<String>,
    /// The line that ran last, which gave the value.
    pub line: u32,
    /// Number of operations executed.
    pub operations: u64,
    /// Whether the call read its last argument. A queue's sort key that does not read `now` stays
    /// valid while its task waits.
    #[serde(rename = "read_last")]
    pub read_last_argument: bool,
}

/// A value of a script.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum ScriptValue {
    Unit,
    Flag(bool),
    Integer(i64),
    Real(f64),
    Text(String),
    List(VecDeque<ScriptValue>),
    Map(BTreeMap<String, ScriptValue>),
    /// The values of [`RecordKind::fields`], in that order.
    Record(RecordKind, Vec<ScriptValue>),
}

/// Values are equal only if no script can distinguish them, so 0 differs from −0.
impl PartialEq for ScriptValue {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Unit, Self::Unit) => true,
            (Self::Flag(a), Self::Flag(b)) => a == b,
            (Self::Integer(a), Self::Integer(b)) => a == b,
            (Self::Real(a), Self::Real(b)) => a.to_bits() == b.to_bits(),
            (Self::Text(a), Self::Text(b)) => a == b,
            (Self::List(a), Self::List(b)) => a == b,
            (Self::Map(a), Self::Map(b)) => a == b,
            (Self::Record(kind, a), Self::Record(other, b)) => kind == other && a == b,
            _ => false,
        }
    }
}

/// The kinds of records that the simulation passes to a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum RecordKind {
    Task,
    Node,
    /// The measurements that an autoscaling script receives.
    Metrics,
}

impl RecordKind {
    /// All record kinds.
    pub const ALL: [Self; 3] = [Self::Task, Self::Node, Self::Metrics];

    /// Returns the conventional variable name for this record in a script.
    pub fn name(self) -> &'static str {
        match self {
            Self::Task => "task",
            Self::Node => "node",
            Self::Metrics => "metrics",
        }
    }

    /// Returns the names of the record's fields.
    pub fn fields(self) -> &'static [&'static str] {
        match self {
            Self::Task => &[
                "work",
                "remaining",
                "done",
                "arrival",
                "turn",
                "priority",
                "deadline",
                "weight",
                "class",
                "cpu",
                "memory",
                "tenant",
                "period",
                "key",
                "id",
            ],
            Self::Node => &[
                "name",
                "active",
                "backlog",
                "speed",
                "weight",
                "free_cpu",
                "free_memory",
                "cpu",
                "memory",
                "price",
                "id",
            ],
            Self::Metrics => &[
                "replicas", "ready", "value", "target", "busy", "slots", "backlog", "now",
                "service",
            ],
        }
    }
}
