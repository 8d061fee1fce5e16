//! The errors of a student's program, as opposed to the rules of Raft that it breaks.

use crate::limits;
use serde::{Deserialize, Serialize};
use switchyard_text::{Text, text};

/// The reason why a program could not be loaded, or a handler did not return. In the line protocol,
/// a program prints this object in place of its answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeError {
    /// The kind of error.
    #[serde(default)]
    pub kind: CodeErrorKind,
    /// The language's own message, or the name that the error is about.
    #[serde(default)]
    pub error: String,
    /// The line of the student's file, from 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// The lines from which that line's function was called, the innermost first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub callers: Vec<u32>,
    /// The lines that the handler had printed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub console: Vec<String>,
    /// The node as the handler left it, as a string of JSON.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// A kind of [`CodeError`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CodeErrorKind {
    /// The handler threw an exception, whose text is `error`.
    #[default]
    Exception,
    /// The file is not valid JavaScript. `error` is the parser's message.
    Syntax,
    /// The opening bracket `error` has no partner.
    UnclosedBracket,
    /// The closing bracket `error` has no partner.
    UnopenedBracket,
    /// A condition has `=` in a place where that is a syntax error.
    AssignedCondition,
    /// The file is larger than [`limits::SOURCE_BYTES`].
    SourceTooLarge,
    /// The name `error` is used but not declared.
    Undeclared,
    /// The local constant `error` was assigned.
    Constant,
    /// The handler `error` was needed but is not a function.
    MissingHandler,
    /// The file imports or exports, by the word `error`.
    Module,
    /// The file uses promises, by the word `error`.
    Asynchronous,
    /// The built-in `error` is left out, because its results cannot be repeated.
    Unavailable,
    /// The global `error` was changed.
    Global,
    /// An answer depended on an earlier call, through state that has no global name.
    HiddenState,
    /// `error`, which is `node.id` or `node.peers`, was changed.
    Identity,
    /// A value is not JSON. `error` is its path and its type, as in `node.votes = new Set`,
    /// or `node.votes = [n1: …]` for an array with a named property.
    NotJson,
    /// The value at the path `error` contains itself.
    Cycle,
    /// The value `error` is larger than [`limits::STATE_BYTES`], or nested too deeply.
    TooLarge,
    /// The host's function `error` was called at the top level.
    OutsideHandler,
    /// A message was sent to `error`, which is not a peer.
    Receiver,
    /// A handler sent more than [`limits::MESSAGES_PER_EVENT`] messages.
    TooManyMessages,
    /// `error` is not the name of a timer.
    TimerName,
    /// `error` is not a minimum and a maximum delay.
    TimerRange,
    /// `save` was called without a value.
    NothingSaved,
    /// A handler or the top level took too many steps.
    EndlessLoop,
    /// Calls were nested too deeply.
    Recursion,
    /// The code needed more than [`limits::MEMORY_BYTES`].
    Memory,
    /// The program took too much real time. That depends on the machine, so the verdict is unknown.
    Watchdog,
}

impl CodeError {
    /// Creates an error of `kind`, without a message or a line.
    pub fn of(kind: CodeErrorKind) -> Self {
        Self { kind, ..Self::default() }
    }

    /// Returns whether the program cannot be called again, so that no shorter run can be searched.
    pub fn is_fatal(&self) -> bool {
        matches!(self.kind, CodeErrorKind::Watchdog | CodeErrorKind::HiddenState)
    }

    /// Describes the error in one or two sentences, without its line.
    pub fn describe(&self) -> Text {
        let error = &self.error;
        let source_kb = limits::SOURCE_BYTES / 1024;
        let state_kb = limits::STATE_BYTES / 1024;
        let memory_mb = limits::MEMORY_BYTES / 1024 / 1024;
        let messages = limits::MESSAGES_PER_EVENT;

        match self.kind {
            CodeErrorKind::Exception => {
                text!("Your code threw an error: {error}", "你的代码抛出了错误：{error}")
            }
            CodeErrorKind::Syntax => {
                text!("Your code has a syntax error: {error}", "你的代码有语法错误：{error}")
            }
            CodeErrorKind::UnclosedBracket => text!(
                "Your code has a syntax error: the {error} on this line is never closed. Add the missing closing bracket.",
                "你的代码有语法错误：这一行的 {error} 没有闭合。请补上缺少的右括号。"
            ),
            CodeErrorKind::UnopenedBracket => text!(
                "Your code has a syntax error: the {error} on this line closes nothing. Remove it, or add the missing opening bracket before it.",
                "你的代码有语法错误：这一行的 {error} 没有对应的左括号。请删除它，或在前面补上左括号。"
            ),
            CodeErrorKind::AssignedCondition => text!(
                "Your code has a syntax error: the condition on this line assigns with =. Write === to compare.",
                "你的代码有语法错误：这一行的条件用了赋值号 =。比较请写 ===。"
            ),
            CodeErrorKind::SourceTooLarge => text!(
                "Your file is larger than the limit of {source_kb} kB.",
                "你的文件超过了 {source_kb} kB 的上限。"
            ),
            CodeErrorKind::Undeclared => text!(
                "The name {error} is not declared. Check its spelling, or declare it with let or const inside the function.",
                "名称 {error} 没有声明。请检查拼写，或在函数内用 let 或 const 声明它。"
            ),
            CodeErrorKind::Constant => text!(
                "Your code assigns to {error}, which is a constant. Declare it with let instead of const.",
                "你的代码给常量 {error} 赋了值。请把它的声明从 const 改为 let。"
            ),
            CodeErrorKind::MissingHandler => text!(
                "The function {error} is missing. Declare it at the top level of your file.",
                "缺少函数 {error}。请在文件的顶层声明它。"
            ),
            CodeErrorKind::Module => text!(
                "Your file is a plain script, so it cannot use {error}. Declare the handlers as ordinary functions, and import nothing.",
                "你的文件是普通脚本，不能使用 {error}。把处理函数声明为普通函数即可，不要导入或导出。"
            ),
            CodeErrorKind::Asynchronous => text!(
                "A handler must finish at once, so it cannot use {error}. A reply arrives as a later call of onMessage.",
                "处理函数必须立即完成，不能使用 {error}。回复会在之后通过 onMessage 送达。"
            ),
            CodeErrorKind::Unavailable => describe_unavailable(error),
            CodeErrorKind::Global => text!(
                "Your code changed the global {error}, which all nodes would share. Keep state in node, and leave globals constant.",
                "你的代码修改了全局的 {error}，而它会被所有节点共用。请把状态放在 node 中，全局只保留常量。"
            ),
            CodeErrorKind::HiddenState => text!(
                "Your code keeps state outside node, for example in a closure or an object made at the top level. Keep all state in node.",
                "你的代码在 node 之外保存了状态，例如放在顶层创建的闭包或对象里。请把所有状态都放在 node 中。"
            ),
            CodeErrorKind::Identity => text!(
                "Your code changed {error}, which must stay as it is. Change a copy instead.",
                "你的代码修改了 {error}，但它必须保持不变。如有需要，请修改它的副本。"
            ),
            CodeErrorKind::NotJson if error.ends_with(": …]") => text!(
                "JSON cannot hold an array with a named property: {error}. Use an object instead of the array.",
                "JSON 无法表示带有命名属性的数组：{error}。请改用对象。"
            ),
            CodeErrorKind::NotJson => text!(
                "JSON cannot hold this value: {error}. Use only plain objects, arrays, strings, finite numbers, booleans and null.",
                "JSON 无法表示这个值：{error}。请只使用普通对象、数组、字符串、有限的数、布尔值和 null。"
            ),
            CodeErrorKind::Cycle => text!(
                "{error} refers to an object that contains it. JSON cannot hold such a cycle.",
                "{error} 引用了包含它自己的对象，JSON 无法表示这种循环引用。"
            ),
            CodeErrorKind::TooLarge => text!(
                "{error} is larger than {state_kb} kB as JSON, or is nested too deeply. Look for something that keeps growing.",
                "{error} 转成 JSON 后超过了 {state_kb} kB，或者嵌套太深。请检查是否有数据在不断增长。"
            ),
            CodeErrorKind::OutsideHandler => text!(
                "Your code calls {error} outside a handler. Move the call into start or another handler.",
                "你的代码在处理函数之外调用了 {error}。请把调用移到 start 或其他处理函数中。"
            ),
            CodeErrorKind::Receiver => text!(
                "Your code sends a message to {error}. The first argument of send must be one of node.peers, which excludes the node itself.",
                "你的代码向 {error} 发送了消息。send 的第一个参数必须是 node.peers 中的一个，其中不含节点自己。"
            ),
            CodeErrorKind::TooManyMessages => text!(
                "Your code sent more than {messages} messages for one event.",
                "你的代码在一个事件中发送了超过 {messages} 条消息。"
            ),
            CodeErrorKind::TimerName => text!(
                "There is no timer {error}. The timers are \"election\" and \"heartbeat\".",
                "没有名为 {error} 的计时器。计时器只有 \"election\" 和 \"heartbeat\"。"
            ),
            CodeErrorKind::TimerRange => text!(
                "setTimer got the delays {error}. It needs numbers of milliseconds with 0 ≤ minMs ≤ maxMs.",
                "setTimer 收到的延迟是 {error}。它需要以毫秒为单位的数，且 0 ≤ minMs ≤ maxMs。"
            ),
            CodeErrorKind::NothingSaved => text!(
                "Your code calls save without a value. Pass it all that must survive a restart, as one object.",
                "你的代码调用 save 时没有给出值。请把重启后需要保留的内容放进一个对象传给它。"
            ),
            CodeErrorKind::EndlessLoop => text!(
                "Your code seems to loop for ever. One event may take about 200,000 loop iterations.",
                "你的代码似乎陷入了死循环。每个事件最多允许约 20 万次循环迭代。"
            ),
            CodeErrorKind::Recursion => text!(
                "Your code nests its calls too deeply. Look for a function that calls itself without end.",
                "你的代码调用层数太深。请检查是否有函数在无限递归。"
            ),
            CodeErrorKind::Memory => text!(
                "Your code needs more than the limit of {memory_mb} MB of memory.",
                "你的代码所需的内存超过了 {memory_mb} MB 的上限。"
            ),
            CodeErrorKind::Watchdog => {
                text!("Your code took too long to answer.", "你的代码迟迟没有返回。")
            }
        }
    }
}

/// Says why the built-in `name` is left out, and what replaces it.
fn describe_unavailable(name: &str) -> Text {
    match name {
        "setTimeout" | "setInterval" | "setImmediate" | "clearTimeout" | "clearInterval" => text!(
            "{name} is not available. Use setTimer and cancelTimer, and the simulator will call onTimer.",
            "这里不能使用 {name}。请改用 setTimer 和 cancelTimer，模拟器会调用 onTimer。"
        ),
        "Date" | "performance" => text!(
            "{name} is not available, because a node has no clock. Use setTimer to wait.",
            "这里不能使用 {name}，因为节点没有时钟。需要等待时请用 setTimer。"
        ),
        "Math.random" | "crypto" => text!(
            "{name} is not available, because runs must be repeatable. setTimer(name, minMs, maxMs) picks a random delay for you.",
            "这里不能使用 {name}，因为运行必须可以重现。setTimer(name, minMs, maxMs) 会替你随机选择延迟。"
        ),
        "structuredClone" => text!(
            "{name} is not available. Use JSON.parse(JSON.stringify(value)); send and save already copy their values.",
            "这里不能使用 {name}。请改用 JSON.parse(JSON.stringify(value))；send 和 save 本身就会复制传入的值。"
        ),
        _ if name.starts_with("Math.") => text!(
            "This call of {name} is not available, because its result can differ between machines. Compute with whole numbers.",
            "这里不能这样调用 {name}，因为它的结果可能因机器而异。请用整数计算。"
        ),
        _ => text!(
            "{name} is not available here. A node has only basic JavaScript, send, setTimer, cancelTimer, save and console.log.",
            "这里不能使用 {name}。节点只能使用基本的 JavaScript，以及 send、setTimer、cancelTimer、save 和 console.log。"
        ),
    }
}
