//! Rhai with its bounds, and without what would escape them or differ between hosts.

use crate::data::{CALL_DEPTH_MAX, ENTRIES_MAX};
use crate::faults::{NESTED_TOO_DEEPLY, to_rhai_error};
use crate::state_proxy::{self, StateProxy};
use crate::{access, context, data, library};
use rhai::debugger::{DebuggerCommand, DebuggerEvent};
use rhai::{ASTNode, Dynamic, Engine, EvalAltResult, Scope};
use switchyard_base::interpreter::Fault;

/// `this` and `curry` reach values past their weighing, `**` is the host's `powf`, and `try` could hide a refusal.
const DISABLED: [&str; 7] = ["this", "curry", "eval", "Fn", "try", "**", "**="];

#[expect(deprecated, reason = "Rhai marks its callbacks as volatile in this way; its version is pinned")]
pub fn new() -> Engine {
    // The seed can be set once, and all threads set the same.
    let _ = rhai::config::hashing::set_hashing_seed(Some([1, 2, 3, 4]));
    let mut engine = Engine::new_raw();
    library::register(&mut engine);
    state_proxy::register(&mut engine);
    for symbol in DISABLED {
        engine.disable_symbol(symbol);
    }
    engine
        .set_max_call_levels(CALL_DEPTH_MAX)
        .set_max_expr_depths(48, 48)
        .set_max_variables(256)
        .set_max_functions(256);
    engine.set_max_string_size(ENTRIES_MAX).set_max_array_size(ENTRIES_MAX).set_max_map_size(ENTRIES_MAX);
    engine.on_progress(|_| context::with(|context| context.spend(1)).is_err().then_some(Dynamic::UNIT));
    engine.register_debugger(
        |_, debugger| debugger,
        |mut cx, event, node, _, position| {
            if matches!(event, DebuggerEvent::Start | DebuggerEvent::Step) && !position.is_none() {
                let has_accesses = context::with(|context| {
                    context.position = position;
                    context.tables.as_ref().is_some_and(|tables| !tables.accesses.is_empty())
                });
                if has_accesses {
                    announce(node, cx.scope_mut());
                }
            }
            Ok(DebuggerCommand::StepInto)
        },
    );
    engine.on_def_var(|is_running, variable, _| {
        context::with(|context| {
            if let Some(top) = context.top_level.as_mut().filter(|_| is_running) {
                let is_constant = variable.is_const() && variable.nesting_level() == 0;
                top.current_constant = is_constant.then(|| variable.name().to_owned());
            }
        });
        Ok(true)
    });
    engine.on_var(|name, _, mut cx| match cx.scope().get(name) {
        Some(variable) if variable.is_variant() && variable.is::<StateProxy>() => {
            load(cx.scope_mut().get_mut(name))?;
            use_variable(name, cx.scope().get(name))
        }
        local => use_variable(name, local),
    });
    engine.on_print(|text| context::with(|context| context.print(text)));
    engine.on_debug(|text, _, _| context::with(|context| context.print(text)));
    engine
}

/// Tells the place of a state variable how the node that starts is going to use it.
fn announce(node: ASTNode, scope: &mut Scope) {
    if let Some((name, position)) = access::accessed_variable(node)
        && let Some(access) = context::with(|context| context.tables.as_ref()?.accesses.get(&position).copied())
        && let Some(mut place) = scope.get_mut(name).and_then(Dynamic::write_lock::<StateProxy>)
    {
        place.announce(access);
    }
}

/// Puts the value of a state variable in the scope for the rest of the call, if its place cannot serve this use.
fn load(variable: Option<&mut Dynamic>) -> Result<(), Box<EvalAltResult>> {
    let Some(variable) = variable else { return Ok(()) };
    let loaded = variable.write_lock::<StateProxy>().map(|mut place| context::with(|context| place.load(context)));
    if let Some(value) = loaded.transpose()?.flatten() {
        *variable = value;
    }
    Ok(())
}

/// Counts the use of a variable by its weight, and supplies a top-level constant where no variable has the name.
fn use_variable(name: &str, local: Option<&Dynamic>) -> Result<Option<Dynamic>, Box<EvalAltResult>> {
    context::with(|context| {
        context.unread_argument.take_if(|unread| *unread == name);
        let tables = context.tables.as_ref().filter(|_| local.is_none());
        let constant = tables.and_then(|tables| tables.constants.iter().rfind(|(known, _)| known == name));
        let constant = constant.map(|(_, value)| value);
        let weight = local.or(constant).map_or(Some(0), data::copy_cost);
        let weight = weight.ok_or_else(|| to_rhai_error(Fault::new(0, NESTED_TOO_DEEPLY)))?;
        let constant = constant.cloned();
        context.spend(weight).map(|()| constant)
    })
}
