//! Converts Rhai's errors to readable messages with a line number and a suggested fix. Most users
//! know Python, so Python syntax gets a hint.

use crate::context::Context;
use crate::data::{CALL_DEPTH_MAX, ENTRIES_MAX};
use rhai::{Dynamic, EvalAltResult, LexError, ParseError, ParseErrorType, Position};
use switchyard_base::hint::{nearest_word, truncate_chars, truncate_for_message};
use switchyard_base::interpreter::{RecordKind, ScriptError, script_error};
use switchyard_text::{Phrase, message, phrase};

/// The length at which error text from Rhai or the script is truncated.
const QUOTED_ERROR_MAX: usize = 200;

/// Python keywords and their Rhai equivalents.
const PYTHON_KEYWORDS: [(&str, &str); 7] = [
    ("elif", "else if"),
    ("and", "&&"),
    ("or", "||"),
    ("not", "!"),
    ("True", "true"),
    ("False", "false"),
    ("None", "()"),
];

/// The names that are suggested for a function that does not exist.
const SUGGESTED_FUNCTIONS: &str = "abs,min,max,sqrt,exp,ln,log2,log10,sin,cos,pow,floor,ceil,round,to_int,to_float,\
    random,param,len,is_empty,push,pop,shift,remove,contains,get,keys,values,filter,map,sort,starts_with,to_string";

/// Names from other languages, each with the function that does the same here.
const FUNCTION_SYNONYMS: [(&str, &str); 6] = [
    ("length", "len"),
    ("size", "len"),
    ("count", "len"),
    ("append", "push"),
    ("includes", "contains"),
    ("has", "contains"),
];

const POWER_ADVICE: Phrase = phrase!("a power is written pow(x, y)", "乘方写作 pow(x, y)");
pub const NESTED_TOO_DEEPLY: Phrase =
    phrase!("lists and maps are nested too deeply", "列表和映射嵌套过深");
pub const STATE_IS_READ_ONLY: Phrase = phrase!(
    "the state cannot be changed here; a queue changes it in fn enqueued(task, now)",
    "这里不能修改状态；队列脚本请在 fn enqueued(task, now) 中修改"
);

pub fn state_too_large(max: u64) -> ScriptError {
    script_error(0, message!("the state has more than {max} entries", "状态超过了 {max} 项"))
}

/// Wraps `fault` in a Rhai error. Rhai adds the source position as the error propagates.
pub fn to_rhai_error(fault: ScriptError) -> Box<EvalAltResult> {
    EvalAltResult::ErrorRuntime(Dynamic::from(fault), Position::NONE).into()
}

/// The source of a script, and the names of its state variables.
pub struct ScriptSource<'a> {
    pub text: &'a str,
    pub state_names: &'a [String],
}

fn strip_comment(line: &str) -> &str {
    line.split("//").next().unwrap_or(line).trim()
}

/// Returns the identifiers and numbers in `text`, skipping comments.
pub fn word_tokens(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .flat_map(|line| strip_comment(line).split(|c: char| !c.is_alphanumeric() && c != '_'))
        .filter(|word| !word.is_empty())
}

/// Returns the one of `functions` that the unknown `name` probably means.
fn likely_function<'a>(name: &str, functions: &[&'a str]) -> Option<&'a str> {
    let synonym = FUNCTION_SYNONYMS.iter().find(|(other, _)| *other == name);
    synonym.map(|(_, function)| *function).or_else(|| nearest_word(name, functions))
}

/// Reports a field of a value that is no record. Rhai's `text` has the field and the value's type
/// between single quotes.
fn unknown_field(text: &str) -> Option<ScriptError> {
    let mut quoted = text.strip_prefix("Unknown property ")?.split('\'').skip(1).step_by(2);
    let (name, kind) = (truncate_for_message(quoted.next()?), quoted.next()?);
    let message = match kind {
        "array" => message!("a list has no field {name:?}", "列表没有字段“{name}”"),
        _ => message!(
            "a value of the type {kind} has no field {name:?}",
            "{kind} 类型的值没有字段“{name}”"
        ),
    };

    let functions: Vec<_> = SUGGESTED_FUNCTIONS.split(',').collect();
    let call = likely_function(&name, &functions).map(|function| format!("{function}()"));
    Some(script_error(0, message).with_suggestion(&name, call.as_deref()))
}

fn with_position(position: Position, mut fault: ScriptError) -> ScriptError {
    fault.line = position.line().unwrap_or(0) as u32;
    fault.column = position.position().unwrap_or(0) as u32;
    fault
}

impl ScriptSource<'_> {
    fn line(&self, position: Position) -> &str {
        position.line().and_then(|line| self.text.lines().nth(line - 1)).map_or("", strip_comment)
    }

    pub fn syntax_fault(&self, ParseError(kind, position): ParseError) -> ScriptError {
        let line = self.line(position);
        let raw_line =
            position.line().and_then(|line| self.text.lines().nth(line - 1)).unwrap_or_default();
        let is_at_colon = matches!(&*kind, ParseErrorType::MissingToken(token, _) if token == "{")
            && position.position().and_then(|column| raw_line.chars().nth(column - 1)) == Some(':');
        let python = PYTHON_KEYWORDS
            .iter()
            .find(|(python, _)| word_tokens(line).any(|word| word == *python));

        let fault = match (*kind, python) {
            _ if line.starts_with('#') && !line.starts_with("#{") => {
                script_error(0, phrase!("a comment begins with //", "注释以 // 开头"))
                    .with_suggestion("#", Some("//"))
            }
            _ if line.starts_with("def ") => script_error(
                0,
                phrase!(
                    "this is Rhai, not Python: a function is written fn name(arguments) { ... }",
                    "这里用的是 Rhai，不是 Python：函数写作 fn 名字(参数) { ... }"
                ),
            ),
            _ if line.starts_with("function ") => {
                script_error(0, phrase!("a function begins with fn", "函数以 fn 开头"))
                    .with_suggestion("function", Some("fn"))
            }
            (_, Some((python, rhai))) => {
                script_error(0, phrase!("this is Rhai, not Python", "这里用的是 Rhai，不是 Python"))
                    .with_suggestion(python, Some(rhai))
            }
            _ if line.ends_with(':') || is_at_colon => script_error(
                0,
                phrase!(
                    "this is Rhai, not Python: a block stands in { } and not after a colon",
                    "这里用的是 Rhai，不是 Python：代码块用 { } 括起来，不用冒号"
                ),
            ),
            _ if line.contains("**") => script_error(0, POWER_ADVICE),
            (ParseErrorType::VariableUndefined(name), _) => self.unknown_variable(&name, line),
            (ParseErrorType::MissingToken(token, _), _) if token == ";" => {
                return self.missing_semicolon(position);
            }
            (ParseErrorType::MissingToken(token, _), _) => {
                script_error(0, message!("{token:?} is missing here", "这里缺少“{token}”"))
            }
            (ParseErrorType::UnexpectedEOF, _) => script_error(
                0,
                phrase!("the script ends in the middle of a statement", "最后一条语句没有写完"),
            ),
            (ParseErrorType::ExprTooDeep, _) => script_error(
                0,
                phrase!(
                    "this expression is nested too deeply: name its parts with let",
                    "表达式嵌套过深：请用 let 拆开"
                ),
            ),
            (ParseErrorType::AssignmentToConstant(name), _) => self.constant_fault(&name),
            (
                ParseErrorType::Reserved(word)
                | ParseErrorType::BadInput(LexError::UnexpectedInput(word)),
                _,
            ) => script_error(
                0,
                message!("{:?} cannot stand here", "这里不能出现“{}”", truncate_for_message(&word)),
            ),
            (other, _) => script_error(
                0,
                message!(
                    "syntax error: {}",
                    "语法错误：{}",
                    truncate_chars(&other.to_string(), QUOTED_ERROR_MAX)
                ),
            ),
        };

        let mut fault = with_position(position, fault);
        fault.line = fault.line.clamp(1, self.text.lines().count().max(1) as u32);
        fault
    }

    /// Reports a missing semicolon on the line that lacks it. Rhai only notices at the next token,
    /// which is usually on a later line.
    fn missing_semicolon(&self, position: Position) -> ScriptError {
        let mut fault = with_position(
            position,
            script_error(0, message!("{:?} is missing here", "这里缺少“{}”", ";")),
        );
        let lines: Vec<_> = self.text.lines().take(fault.line as usize).collect();
        if let Some((last, before)) = lines.split_last()
            && last.chars().take((fault.column as usize).saturating_sub(1)).all(char::is_whitespace)
            && let Some(index) = before.iter().rposition(|line| !strip_comment(line).is_empty())
        {
            fault.line = index as u32 + 1;
            fault.column = 0;
        }
        fault
    }

    fn unknown_variable(&self, name: &str, line: &str) -> ScriptError {
        if self.state_names.iter().any(|state_name| state_name == name) {
            return script_error(
                0,
                message!(
                    "{name:?} is not visible in this function: pass it as an argument",
                    "这个函数里访问不到“{name}”：请作为参数传入"
                ),
            );
        }

        // The name may be a field of a record that scripts receive, such as `task`.
        let fields = RecordKind::ALL.iter().filter(|record| record.fields().contains(&name));
        let field = fields
            .map(|record| record.name())
            .find(|record| word_tokens(self.text).any(|word| word == *record));
        let others: Vec<_> =
            word_tokens(self.text).chain(["NEVER"]).filter(|word| *word != name).collect();
        let is_assignment = line
            .strip_prefix(name)
            .is_some_and(|rest| rest.starts_with(" = ") || rest.starts_with('='));
        if line.contains('|')
            && !line.contains("||")
            && word_tokens(self.text).filter(|word| *word == name).count() > 1
        {
            return script_error(
                0,
                message!(
                    "{name:?} is not visible in a closure: use a for loop",
                    "闭包里访问不到“{name}”：请改用 for 循环"
                ),
            );
        }

        let suggestion = (nearest_word(name, &others).map(str::to_owned))
            .or(is_assignment.then(|| format!("let {name}")))
            .or(field.map(|record| format!("{record}.{name}")));
        script_error(
            0,
            message!("there is no name {:?}", "没有名字“{}”", truncate_for_message(name)),
        )
        .with_suggestion(name, suggestion.as_deref())
    }

    fn constant_fault(&self, name: &str) -> ScriptError {
        if self.state_names.iter().any(|state_name| state_name == name) {
            script_error(0, STATE_IS_READ_ONLY)
        } else {
            script_error(
                0,
                phrase!(
                    "a constant cannot be changed: declare it with let",
                    "常量不能修改：请用 let 声明"
                ),
            )
        }
    }

    /// Converts a runtime error to a `ScriptError`. `context` has the failed call's operation limit
    /// and last source position.
    pub fn runtime_fault(&self, error: &EvalAltResult, context: &Context) -> ScriptError {
        use EvalAltResult as Error;
        let error = error.unwrap_inner();
        let allowed = context.operations_allowed;
        let fault = match error {
            Error::ErrorRuntime(thrown, _) => (thrown.clone().try_cast::<ScriptError>())
                .unwrap_or_else(|| {
                    script_error(
                        0,
                        message!(
                            "the script threw {:?}",
                            "脚本抛出了“{}”",
                            truncate_chars(&thrown.to_string(), QUOTED_ERROR_MAX)
                        ),
                    )
                }),
            Error::ErrorTerminated(..) => script_error(
                0,
                message!(
                    "more than {allowed} operations in one call: does a loop never end?",
                    "一次调用超过了 {allowed} 次运算：是不是死循环？"
                ),
            ),
            Error::ErrorStackOverflow(_) => script_error(
                0,
                message!(
                    "more than {CALL_DEPTH_MAX} nested calls: does a recursion never end?",
                    "调用嵌套超过了 {CALL_DEPTH_MAX} 层：是不是无限递归？"
                ),
            ),
            Error::ErrorDataTooLarge(..) => script_error(
                0,
                message!(
                    "a text, list or map is longer than {ENTRIES_MAX}",
                    "字符串、列表或映射的长度超过了 {ENTRIES_MAX}"
                ),
            ),
            Error::ErrorVariableNotFound(name, position) => {
                self.unknown_variable(name, self.line(*position))
            }
            Error::ErrorAssignmentToConstant(name, _) => self.constant_fault(name),
            Error::ErrorNonPureMethodCallOnConstant(_, position) => {
                let is_state =
                    |word: &&str| self.state_names.iter().any(|state_name| state_name == word);
                self.constant_fault(
                    word_tokens(self.line(*position)).find(is_state).unwrap_or_default(),
                )
            }
            // Rhai's `sort` puts a sentence where other calls put their signature.
            Error::ErrorFunctionNotFound(text, _) if text.ends_with("cannot be sorted") => {
                script_error(
                    0,
                    message!(
                        "sort() needs entries of one plain type; give it a comparison, as in \
                         sort(|a, b| a - b)",
                        "sort() 要求各项属于同一种简单类型；请传入比较函数，如 sort(|a, b| a - b)"
                    ),
                )
            }
            Error::ErrorFunctionNotFound(signature, _) => self.unknown_function(signature),
            Error::ErrorDotExpr(text, _) if let Some(fault) = unknown_field(text) => fault,
            Error::ErrorArithmetic(..) => script_error(
                0,
                message!("a whole number overflows, or is divided by 0", "整数溢出或除以 0"),
            ),
            Error::ErrorArrayBounds(length, index, _) => script_error(
                0,
                message!(
                    "a list of {length} has no entry {index}",
                    "列表只有 {length} 项，下标 {index} 越界"
                ),
            ),
            Error::ErrorMismatchDataType(expected, found, _) => script_error(
                0,
                message!(
                    "wrong type: {found} in place of {expected}",
                    "类型错误：应为 {expected}，实际是 {found}"
                ),
            ),
            other => {
                let text = other.to_string();
                script_error(
                    0,
                    message!(
                        "the script failed: {}",
                        "脚本出错：{}",
                        truncate_chars(
                            text.rsplit_once(" (line").map_or(&*text, |(message, _)| message),
                            QUOTED_ERROR_MAX
                        )
                    ),
                )
            }
        };

        let has_position = !error.is_system_exception() && !error.position().is_none();
        with_position(if has_position { error.position() } else { context.position }, fault)
    }

    /// Reports an unknown function or wrong argument types. `signature` has the form
    /// `name (type, type)`.
    fn unknown_function(&self, signature: &str) -> ScriptError {
        let (name, types) = signature.split_once(' ').unwrap_or((signature, "()"));
        if name == "^" {
            return script_error(0, POWER_ADVICE);
        }
        let types = types.replace("&str | ImmutableString | String", "string");
        let defined = word_tokens(self.text)
            .zip(word_tokens(self.text).skip(1))
            .filter(|(word, _)| *word == "fn");
        let function_names: Vec<_> =
            defined.map(|(_, name)| name).chain(SUGGESTED_FUNCTIONS.split(',')).collect();
        if function_names.contains(&name) || !name.starts_with(char::is_alphabetic) {
            script_error(
                0,
                message!(
                    "wrong type: {name} does not take {types}",
                    "类型错误：{name} 不接受 {types}"
                ),
            )
        } else {
            script_error(
                0,
                message!("there is no function {:?}", "没有函数“{}”", truncate_for_message(name)),
            )
            .with_suggestion(name, likely_function(name, &function_names))
        }
    }
}
