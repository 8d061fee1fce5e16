//! Rhai with its bounds, and without what would escape them or differ between hosts.

use crate::data::{CALLS, ENTRIES};
use crate::faults::refusal;
use crate::{context, data, library};
use rhai::debugger::{DebuggerCommand, DebuggerEvent};
use rhai::{Dynamic, Engine, EvalAltResult};
use switchyard_base::interpreter::Fault;

/// `this` and `curry` reach values past their weighing, `**` is the host's `powf`, and `try` could hide a refusal.
const DISABLED: [&str; 7] = ["this", "curry", "eval", "Fn", "try", "**", "**="];

#[expect(deprecated, reason = "Rhai marks its callbacks as volatile in this way; its version is pinned")]
pub fn new() -> Engine {
    // The seed can be set once, and all threads set the same.
    let _ = rhai::config::hashing::set_hashing_seed(Some([1, 2, 3, 4]));
    let mut engine = Engine::new_raw();
    library::register(&mut engine);
    for symbol in DISABLED {
        engine.disable_symbol(symbol);
    }
    engine.set_max_call_levels(CALLS).set_max_expr_depths(48, 48).set_max_variables(256).set_max_functions(256);
    engine.set_max_string_size(ENTRIES).set_max_array_size(ENTRIES).set_max_map_size(ENTRIES);
    engine.on_progress(|_| context::with(|context| context.spend(1)).is_err().then_some(Dynamic::UNIT));
    engine.register_debugger(
        |_, debugger| debugger,
        |_, event, _, _, position| {
            if matches!(event, DebuggerEvent::Start | DebuggerEvent::Step) && !position.is_none() {
                context::with(|context| context.position = position);
            }
            Ok(DebuggerCommand::StepInto)
        },
    );
    engine.on_def_var(|is_running, variable, _| {
        context::with(|context| {
            if let Some(top) = context.top.as_mut().filter(|_| is_running) {
                let is_constant = variable.is_const() && variable.nesting_level() == 0;
                top.constant = is_constant.then(|| variable.name().to_owned());
            }
        });
        Ok(true)
    });
    engine.on_var(|name, _, cx| use_variable(name, cx.scope().get(name)));
    engine
}

/// Counts the use of a variable by its weight, and supplies a top-level constant where no variable has the name.
fn use_variable(name: &str, local: Option<&Dynamic>) -> Result<Option<Dynamic>, Box<EvalAltResult>> {
    context::with(|context| {
        context.unread.take_if(|unread| *unread == name);
        let constant = context.constants.iter().rfind(|(known, _)| local.is_none() && known == name);
        let constant = constant.map(|(_, value)| value);
        let weight = local.or(constant).map_or(Some(0), data::weight);
        let weight = weight.ok_or_else(|| refusal(Fault::new(0, "lists and maps are nested too deeply")))?;
        let constant = constant.cloned();
        context.spend(weight).map(|()| constant)
    })
}
