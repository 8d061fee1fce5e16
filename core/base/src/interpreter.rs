//! The seam between scripted policies and the interpreter that runs them: plain data in, plain data out.
//!
//! A request lends the interpreter the state, and the reply gives it back with the edits that were made. So the interpreter
//! remembers nothing that matters, state is cloned with the world, and the interpreter may be another wasm program that is
//! loaded lazily ([`remote`]).

mod state;
pub mod remote;

pub use state::{CellHash, Change, Edit, Key, State, cells_read};

use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::sync::OnceLock;

/// Answers a request.
pub type Interpreter = fn(Request<'_>) -> Reply;

/// The deadline of a task without one, in seconds: after the end of every run. It is finite, because Rhai compares real numbers
/// by their relative difference, which infinity does not have.
pub const NEVER: f64 = 1e10;

/// The most lines that a run keeps of what its scripts print.
pub const PRINTED_MAX: usize = 1_000;

static INSTALLED: OnceLock<Interpreter> = OnceLock::new();

/// Makes `interpreter` the one of this program, unless there is one.
pub fn install(interpreter: Interpreter) {
    INSTALLED.get_or_init(|| interpreter);
}

/// Passes a request to the installed interpreter.
pub fn ask(request: Request<'_>) -> Reply {
    match INSTALLED.get() {
        Some(interpreter) => interpreter(request),
        None => Reply::Failed(Fault::new(0, "this program cannot run scripts")),
    }
}

/// A script, and what to do with it.
#[derive(Debug, Serialize, Deserialize)]
pub struct Request<'a> {
    /// Its text.
    pub source: &'a str,
    /// The values of its parameters, where they are not the defaults.
    pub params: Cow<'a, [(String, f64)]>,
    /// `None` asks for its [`Outline`].
    #[serde(borrow)]
    pub call: Option<Call<'a>>,
}

/// A call of a function of a script.
#[derive(Debug, Serialize, Deserialize)]
pub struct Call<'a> {
    /// Its name.
    pub function: &'a str,
    /// Its arguments.
    pub arguments: Vec<Datum>,
    /// The values of the top-level variables, in the order of [`Outline::state`].
    #[serde(skip)]
    pub state: State,
    /// The seed of `random`. Without one the call is pure: it can neither draw random numbers nor change the state.
    pub chance: Option<u64>,
    /// The most operations that it may take.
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
    Aborted(Fault, Vec<String>),
    /// Nothing was called.
    Failed(Fault),
}

/// What a script declares.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ScriptOutline {
    /// Its functions, in the order of their lines.
    pub functions: Vec<Function>,
    /// Its parameters.
    pub sliders: Vec<Slider>,
    /// The first values of its top-level variables.
    pub state: Vec<Datum>,
    /// The lines that its top level prints.
    pub printed: Vec<String>,
    /// Its functions and top-level names that it never uses itself, in the order of their lines.
    pub unused: Vec<UnusedName>,
    /// The first line with the operator `^`, which is often mistaken for a power.
    pub xor_line: Option<u32>,
}

/// A function or a top-level name that no expression of its script mentions.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct UnusedName {
    /// The name.
    pub name: String,
    /// The line that defines it.
    pub line: u32,
    /// False for a variable or a constant.
    pub is_function: bool,
}

/// A function that a script defines.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Function {
    /// Its name.
    pub name: String,
    /// How many arguments it takes.
    pub arguments: usize,
    /// The line of its `fn`.
    pub line: u32,
}

/// A parameter that a script declares by `const patience = param(10, 0, 60);`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Slider {
    /// The name of the constant.
    pub name: String,
    /// Its present value.
    pub value: f64,
    /// Its lowest value.
    pub min: f64,
    /// Its highest value.
    pub max: f64,
    /// True when it was declared with whole numbers alone: a slider then moves in steps of 1.
    pub is_whole: bool,
}

impl Slider {
    #[doc(hidden)]
    pub fn new(name: String, [value, min, max]: [f64; 3], is_whole: bool) -> Self {
        Self { name, value, min, max, is_whole }
    }
}

/// The result of a call.
#[derive(Debug, Serialize, Deserialize)]
pub struct CallResult {
    /// The function's value.
    pub value: Datum,
    /// The state afterwards.
    #[serde(skip)]
    pub state: State,
    /// How the state came to that, in order.
    pub edits: Vec<Edit>,
    /// What a pure call has read of the state. Its value holds until an edit changes one of these.
    pub reads: Vec<CellHash>,
    /// The lines of `print` and `debug`.
    pub printed: Vec<String>,
    /// The line that ran last, which gave the value.
    pub line: u32,
    /// How many operations it took.
    pub operations: u64,
    /// Whether it read its last argument. A key that does not read `now` holds while its task waits.
    pub read_last: bool,
}

/// A value of a script.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Datum {
    Unit,
    Flag(bool),
    Integer(i64),
    Real(f64),
    Text(String),
    List(VecDeque<Datum>),
    Map(BTreeMap<String, Datum>),
    /// The values of [`Record::fields`], in their order.
    Record(RecordKind, Vec<Datum>),
}

/// Equal values are those that no script can tell apart, so 0 differs from −0.
impl PartialEq for Datum {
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

/// The kinds of things that the simulation shows to a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum RecordKind {
    Task,
    Node,
    Metrics,
}

impl RecordKind {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Task, Self::Node, Self::Metrics];

    /// What a script usually calls it.
    pub fn name(self) -> &'static str {
        match self {
            Self::Task => "task",
            Self::Node => "node",
            Self::Metrics => "metrics",
        }
    }

    /// The names of its fields.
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
            Self::Metrics => &["replicas", "ready", "value", "target", "busy", "slots", "backlog", "now", "service"],
        }
    }
}

/// An error in a script.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Fault {
    /// Counted from 1; 0 for an error about the whole script.
    pub line: u32,
    /// Counted from 1, in characters; 0 for an error about the whole line.
    pub column: u32,
    /// What is wrong.
    pub message: String,
    /// A wrong word of the line, and the word that was probably meant.
    pub fix: Option<(String, String)>,
}

impl Fault {
    /// An error about a whole line.
    pub fn new(line: u32, message: impl Into<String>) -> Self {
        Self { line, column: 0, message: message.into(), fix: None }
    }

    /// The message with its suggestion.
    pub fn sentence(&self) -> String {
        let hint = self.fix.as_ref().map(|(_, meant)| format!(" (did you mean {meant:?}?)"));
        self.message.clone() + &hint.unwrap_or_default()
    }

    /// The same with a suggestion, if there is one.
    #[must_use]
    pub fn fixing(self, wrong: &str, meant: Option<&str>) -> Self {
        Self { fix: meant.map(|meant| (wrong.to_owned(), meant.to_owned())), ..self }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.sentence()),
            line => write!(f, "line {line} of the script: {}", self.sentence()),
        }
    }
}

impl std::error::Error for Fault {}
