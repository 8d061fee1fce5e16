//! A compiled script. The top-level code runs once: its `const` declarations become constants and
//! parameters, and its `let` declarations the initial state.

use crate::access;
use crate::context::{self, Context, ProgramTables, TopLevel};
use crate::data::{script_value_size, to_dynamic, to_script_value};
use crate::faults::{ScriptSource, state_too_large, word_tokens};
use crate::state_proxy::StateProxy;
use crate::store::Store;
use rhai::{AST, ASTNode, CallFnOptions, Dynamic, Engine, Expr, ImmutableString, Scope, Stmt};
use std::rc::Rc;
use switchyard_base::hint::{nearest_word, truncate_for_message};
use switchyard_base::interpreter::{
    Call, CallResult, Function, NO_DEADLINE_SECONDS, Reply, ScriptError, ScriptOutline, State,
    UnusedName, script_error,
};
use switchyard_base::rng::Rng;
use switchyard_text::message;

/// The maximum length of a script in bytes.
const SOURCE_MAX: usize = 20_000;
/// The maximum number of operations in top-level code.
const TOP_OPERATIONS_MAX: u64 = 10_000;
/// The maximum number of entries in the initial state.
const INITIAL_STATE_MAX: u64 = 1_000;
/// The fixed overhead of a call, in operations.
const CALL_OPERATIONS: u64 = 20;

pub struct Program {
    source: String,
    params: Vec<(String, f64)>,
    ast: AST,
    /// The constants and state accesses found at compile time, shared by all calls.
    tables: Rc<ProgramTables>,
    /// The variable names for the values in [`ScriptOutline::state`].
    state_names: Vec<String>,
    /// Each function's name and parameter names.
    signatures: Vec<(String, Vec<ImmutableString>)>,
    /// The summary that the simulation sees: the script's functions, parameters and initial values.
    pub outline: ScriptOutline,
    /// The state built from [`ScriptOutline::state`].
    pub initial_state: State,
}

impl Program {
    pub fn is_compiled_from(&self, source: &str, params: &[(String, f64)]) -> bool {
        self.source == source && self.params == params
    }

    pub fn compile(
        engine: &mut Engine,
        text: &str,
        params: &[(String, f64)],
    ) -> Result<Self, ScriptError> {
        if text.len() > SOURCE_MAX {
            return Err(script_error(
                0,
                message!("a script has at most {SOURCE_MAX} bytes", "脚本最多 {SOURCE_MAX} 字节"),
            ));
        }
        let source = ScriptSource { text, state_names: &[] };
        let code = text.trim_start_matches('\u{feff}');
        let ast = engine
            .set_strict_variables(false)
            .compile(code)
            .map_err(|error| source.syntax_fault(error))?;
        let mut scope = Scope::new();
        scope.push_constant("NEVER", NO_DEADLINE_SECONDS);
        let top_level = Some(TopLevel { params: params.to_vec(), ..TopLevel::default() });
        let context =
            Context { operations_allowed: TOP_OPERATIONS_MAX, top_level, ..Context::default() };
        let (result, context) =
            context::run_in(context, || engine.run_ast_with_scope(&mut scope, &ast));
        result.map_err(|error| source.runtime_fault(&error, &context))?;
        let variables = scope.iter_raw().filter(|(_, is_constant, _)| !is_constant);
        if variables.map(|(.., value)| script_value_size(value)).sum::<u64>() > INITIAL_STATE_MAX {
            return Err(state_too_large(INITIAL_STATE_MAX));
        }
        // A slider is an adjustable parameter that the script declared with `param(...)`.
        let sliders = context.top_level.unwrap_or_default().sliders;
        let declared: Vec<_> = sliders.iter().map(|slider| slider.name.as_str()).collect();
        if let Some((name, _)) = params.iter().find(|(name, _)| !declared.contains(&name.as_str()))
        {
            let fault = script_error(
                0,
                message!(
                    "the script declares no parameter {:?}",
                    "脚本没有声明参数“{}”",
                    truncate_for_message(name)
                ),
            );
            return Err(fault.with_suggestion(name, nearest_word(name, &declared)));
        }

        let mut constants = Vec::new();
        let mut names = Vec::new();
        let mut state = Vec::new();
        for (name, is_constant, value) in scope.iter() {
            if is_constant {
                constants.push((name.to_owned(), value));
            } else {
                state.push(to_script_value(&value)?);
                names.push(name.to_owned());
            }
        }
        let mut functions = Vec::new();
        let mut signatures = Vec::new();
        for function in ast.iter_functions() {
            let name = function.name.to_owned();
            let defines_function = |line: &str| {
                word_tokens(line).zip(word_tokens(line).skip(1)).any(|pair| pair == ("fn", &name))
            };
            let line = text.lines().position(defines_function).map_or(0, |index| index as u32 + 1);
            scope.push(name.clone(), ());
            signatures
                .push((name.clone(), function.params.iter().map(|&name| name.into()).collect()));
            functions.push(Function { name, arguments: function.params.len(), line });
        }
        // Rhai lists functions in the order of their hashes, which differ between hosts.
        functions
            .sort_by(|a, b| (a.line, &a.name, a.arguments).cmp(&(b.line, &b.name, b.arguments)));
        // Now that the top-level names are known, a misspelt one is found even on a line that never
        // runs.
        engine
            .set_strict_variables(true)
            .compile_with_scope(&scope, code)
            .map_err(|error| source.syntax_fault(error))?;
        let initial_state = State::new(state.clone());
        let unused = find_unused_names(&ast, &functions);
        let outline = ScriptOutline {
            functions,
            sliders,
            state,
            printed: context.printed,
            unused,
            xor_line: xor_line(&ast),
        };
        let tables =
            Rc::new(ProgramTables { constants, accesses: access::find_accesses(&ast, &names) });
        let source = text.to_owned();
        let params = params.to_vec();
        Ok(Self {
            source,
            params,
            ast,
            tables,
            state_names: names,
            signatures,
            outline,
            initial_state,
        })
    }

    pub fn call(&self, engine: &Engine, call: Call<'_>) -> Reply {
        let Call { function, arguments, state, random_seed: seed, operations: operations_allowed } =
            call;
        let mut scope = Scope::new();
        // A proxy lets the script access entries of a state variable without copying all of it.
        for (index, name) in self.state_names.iter().enumerate() {
            scope.push(name.as_str(), StateProxy::for_variable(index));
        }

        let signature = self
            .signatures
            .iter()
            .find(|(name, names)| name == function && names.len() == arguments.len());
        let context = Context {
            operations_spent: CALL_OPERATIONS,
            operations_allowed,
            rng: seed.map(|seed| Rng::from_key(seed, [0, 0])),
            tables: Some(Rc::clone(&self.tables)),
            // Cleared when the script reads its last argument.
            unread_argument: signature.and_then(|(_, names)| names.last().cloned()),
            // A call without a seed is pure: it may not change the state.
            store: Store::new(state, seed.is_none()),
            ..Context::default()
        };

        let arguments: Vec<_> = arguments.into_iter().map(to_dynamic).collect();
        let options = CallFnOptions::new().eval_ast(false);
        let (value, mut context) = context::run_in(context, || {
            engine.call_fn_with_options::<Dynamic>(
                options, &mut scope, &self.ast, function, arguments,
            )
        });
        let value = value.map_err(|error| {
            ScriptSource { text: &self.source, state_names: &self.state_names }
                .runtime_fault(&error, &context)
        });

        // `Scope::iter_raw` starts with the newest variable.
        let variables =
            scope.iter_raw().zip((0..scope.len()).rev()).map(|((.., value), index)| (index, value));
        let loaded: Vec<_> =
            variables.filter(|(_, value)| seed.is_some() && !value.is::<StateProxy>()).collect();
        match value
            .and_then(|value| context.store.finish(&loaded).and_then(|()| to_script_value(&value)))
        {
            Err(fault) => Reply::Aborted(fault, context.printed),
            Ok(value) => Reply::Returned(CallResult {
                value,
                reads: context.store.take_reads(),
                state: context.store.state,
                edits: context.store.edits,
                printed: context.printed,
                line: context.position.line().unwrap_or(0) as u32,
                operations: context.operations_spent,
                read_last_argument: context.unread_argument.is_none(),
            }),
        }
    }
}

/// Returns the first line with the operator `^` or `^=`, which is often mistaken for a power.
fn xor_line(ast: &AST) -> Option<u32> {
    let mut lines = Vec::new();
    ast.walk(&mut |path: &[ASTNode]| {
        match path.last() {
            Some(
                ASTNode::Expr(Expr::FnCall(call, position))
                | ASTNode::Stmt(Stmt::FnCall(call, position)),
            ) if call.name == "^" => lines.extend(position.line()),
            Some(ASTNode::Stmt(Stmt::Assignment(assignment))) => {
                let (operator, _) = &**assignment;
                if matches!(operator.get_op_assignment_info(), Some((.., "^"))) {
                    lines.extend(operator.position().line());
                }
            }
            _ => {}
        }
        true
    });
    lines.into_iter().min().map(|line| line as u32)
}

fn find_unused_names(ast: &AST, functions: &[Function]) -> Vec<UnusedName> {
    let mut used = Vec::new();
    ast.walk(&mut |path: &[ASTNode]| record_use(path, &mut used));
    // Closures are compiled to functions with a `$` in their name.
    let named = functions.iter().filter(|function| !function.name.contains('$'));
    let functions = named.map(|function| UnusedName {
        name: function.name.clone(),
        line: function.line,
        is_function: true,
    });
    let variables = ast.statements().iter().filter_map(|statement| {
        let Stmt::Var(variable, _, position) = statement else { return None };
        Some(UnusedName {
            name: variable.0.name.to_string(),
            line: position.line().unwrap_or(0) as u32,
            is_function: false,
        })
    });
    let mut unused_names: Vec<_> = functions
        .chain(variables)
        .filter(|candidate| !used.iter().any(|name| *name == candidate.name))
        .collect();
    unused_names.sort_by_key(|candidate| candidate.line);
    unused_names
}

/// Adds to `used` the name that the last node of `path` reads or calls.
fn record_use(path: &[ASTNode], used: &mut Vec<ImmutableString>) -> bool {
    match path.last() {
        Some(ASTNode::Expr(Expr::Variable(identifier, ..))) => used.push(identifier.1.clone()),
        Some(
            ASTNode::Expr(Expr::FnCall(call, _) | Expr::MethodCall(call, _))
            | ASTNode::Stmt(Stmt::FnCall(call, _)),
        ) => {
            used.push(call.name.clone());
        }
        // Rhai's walk leaves the value of a `break` out.
        Some(ASTNode::Stmt(Stmt::BreakLoop(Some(value), ..))) => {
            value.walk(&mut Vec::new(), &mut |path: &[ASTNode]| record_use(path, used));
        }
        _ => {}
    }
    true
}
