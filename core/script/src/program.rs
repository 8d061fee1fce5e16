//! A compiled script. Its top level runs once: its `const` are constants and parameters, and its `let` the first state.

use crate::context::{self, Context, Top};
use crate::data::{datum, dynamic, size, weight};
use crate::faults::{Source, words};
use rhai::{AST, CallFnOptions, Dynamic, Engine, ImmutableString, Scope};
use std::rc::Rc;
use switchyard_base::hint::{nearest, short};
use switchyard_base::interpreter::{Call, Datum, Fault, Function, NEVER, Outline, Returned};
use switchyard_base::rng::Rng;

/// The most bytes of a script.
const SOURCE_MAX: usize = 20_000;
/// The most operations of the top level.
const TOP_OPERATIONS: u64 = 10_000;
/// The most entries of the state, at first and later. Every queue and every checkpoint has a copy.
const FIRST_STATE_MAX: u64 = 1_000;
const STATE_MAX: u64 = 40_000;
/// A call takes about as long as so many operations.
const CALL_OPERATIONS: u64 = 20;

pub struct Program {
    source: String,
    params: Vec<(String, f64)>,
    ast: AST,
    constants: Rc<[(String, Dynamic)]>,
    /// The names of [`Outline::state`].
    state: Vec<String>,
    /// Each function's name, and those of its arguments.
    arguments: Vec<(String, Vec<ImmutableString>)>,
    pub outline: Outline,
}

impl Program {
    pub fn is(&self, source: &str, params: &[(String, f64)]) -> bool {
        self.source == source && self.params == params
    }

    pub fn compile(engine: &mut Engine, text: &str, params: &[(String, f64)]) -> Result<Self, Fault> {
        if text.len() > SOURCE_MAX {
            return Err(Fault::new(0, format!("a script has at most {SOURCE_MAX} bytes")));
        }
        let source = Source { text, state: &[] };
        let code = text.trim_start_matches('\u{feff}');
        let ast = engine.set_strict_variables(false).compile(code).map_err(|error| source.syntax(error))?;
        let mut scope = Scope::new();
        scope.push_constant("NEVER", NEVER);
        let top = Some(Top { params: params.to_vec(), ..Top::default() });
        let context = Context { allowed: TOP_OPERATIONS, top, ..Context::default() };
        let (ran, context) = context::within(context, || engine.run_ast_with_scope(&mut scope, &ast));
        ran.map_err(|error| source.failure(&error, &context))?;
        check_state(&scope, FIRST_STATE_MAX)?;
        let sliders = context.top.unwrap_or_default().sliders;
        let declared: Vec<_> = sliders.iter().map(|slider| slider.name.as_str()).collect();
        if let Some((name, _)) = params.iter().find(|(name, _)| !declared.contains(&name.as_str())) {
            let fault = Fault::new(0, format!("the script declares no parameter {:?}", short(name)));
            return Err(fault.fixing(name, nearest(name, &declared)));
        }

        let (mut constants, mut names, mut state) = (Vec::new(), Vec::new(), Vec::new());
        for (name, is_constant, value) in scope.iter() {
            if is_constant {
                constants.push((name.to_owned(), value));
            } else {
                state.push(kept(&value)?);
                names.push(name.to_owned());
            }
        }
        let mut functions = Vec::new();
        let mut arguments = Vec::new();
        for function in ast.iter_functions() {
            let name = function.name.to_owned();
            let begins = |line: &str| words(line).zip(words(line).skip(1)).any(|pair| pair == ("fn", &name));
            let line = text.lines().position(begins).map_or(0, |place| place as u32 + 1);
            scope.push(name.clone(), ());
            arguments.push((name.clone(), function.params.iter().map(|&name| name.into()).collect()));
            functions.push(Function { name, arguments: function.params.len(), line });
        }
        // Rhai lists them in the order of their hashes, which differ between hosts.
        functions.sort_by(|a, b| (a.line, &a.name, a.arguments).cmp(&(b.line, &b.name, b.arguments)));
        // Now that the top-level names are known, a misspelt one is found even on a line that never runs.
        engine.set_strict_variables(true).compile_with_scope(&scope, code).map_err(|error| source.syntax(error))?;
        let outline = Outline { functions, sliders, state };
        let (source, params, constants) = (text.to_owned(), params.to_vec(), constants.into());
        Ok(Self { source, params, ast, constants, state: names, arguments, outline })
    }

    pub fn call(&self, engine: &Engine, call: Call<'_>) -> Result<Returned, Fault> {
        let Call { function, arguments, state, chance, operations: allowed } = call;
        let mut scope = Scope::new();
        let mut spent = CALL_OPERATIONS;
        for (name, value) in self.state.iter().zip(state.into_owned()) {
            let value = dynamic(value);
            // Passing the state copies it 3 times.
            spent += 3 * weight(&value).unwrap_or(0);
            match chance {
                Some(_) => scope.push_dynamic(name.as_str(), value),
                None => scope.push_constant_dynamic(name.as_str(), value),
            };
        }
        let own = self.arguments.iter().find(|(name, names)| name == function && names.len() == arguments.len());
        let context = Context {
            spent,
            allowed,
            rng: chance.map(|chance| Rng::at(chance, [0, 0])),
            constants: Rc::clone(&self.constants),
            unread: own.and_then(|(_, names)| names.last().cloned()),
            ..Context::default()
        };
        let arguments: Vec<_> = arguments.into_iter().map(dynamic).collect();
        let options = CallFnOptions::new().eval_ast(false);
        let (value, context) = context::within(context, || {
            engine.call_fn_with_options::<Dynamic>(options, &mut scope, &self.ast, function, arguments)
        });
        let value =
            value.map_err(|error| Source { text: &self.source, state: &self.state }.failure(&error, &context))?;
        check_state(&scope, STATE_MAX)?;
        let changed = scope.into_iter().filter(|_| chance.is_some()).map(|(_, value, _)| kept(&value));
        Ok(Returned {
            value: kept(&value)?,
            state: changed.collect::<Result<_, _>>()?,
            line: context.position.line().unwrap_or(0) as u32,
            operations: context.spent,
            read_last: context.unread.is_none(),
        })
    }
}

fn check_state(scope: &Scope, most: u64) -> Result<(), Fault> {
    let variables = scope.iter_raw().filter(|(_, is_constant, _)| !is_constant);
    match variables.map(|(.., value)| size(value)).sum::<u64>() > most {
        true => Err(Fault::new(0, format!("the state has more than {most} entries"))),
        false => Ok(()),
    }
}

fn kept(value: &Dynamic) -> Result<Datum, Fault> {
    datum(value).ok_or_else(|| Fault::new(0, "a function or a range can be neither returned nor kept as state"))
}
