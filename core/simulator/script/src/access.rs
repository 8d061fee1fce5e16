//! Finds the uses of a script's state variables that touch single entries, such as
//! `seen[name] = now` or `recent.len()`.
//!
//! The analysis works on the syntax tree. Any other use loads the whole variable, which is always
//! correct but takes linear time.

use rhai::{AST, ASTFlags, ASTNode, Expr, FnCallExpr, Position, Stmt};
use std::collections::BTreeMap;

/// The methods, with their numbers of arguments, of the proxy that Rhai holds in place of a state
/// variable (see `state_proxy`).
pub const PROXY_METHODS: [(&str, usize); 10] = [
    ("len", 0),
    ("is_empty", 0),
    ("contains", 1),
    ("get", 1),
    ("set", 2),
    ("push", 1),
    ("pop", 0),
    ("shift", 0),
    ("insert", 2),
    ("remove", 1),
];

/// Name prefixes of Rhai's other methods that may mutate a list or map.
const MUTATORS: &str = "append,pad,clear,truncate,chop,reverse,splice,split,for_each,dedup,sort,order,drain,retain,mixin,fill_with,call";

/// An expression's use of a variable: it follows `depth` keys and then performs `action`.
#[derive(Clone, Copy)]
pub struct Access {
    pub depth: usize,
    pub action: Action,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Action {
    Read,
    Assign,
    /// `+=`, which appends to a list.
    Add,
    /// One of [`PROXY_METHODS`].
    Method,
}

/// The accesses in a script, keyed by the source position of the variable's name.
pub type Accesses = BTreeMap<Position, Access>;

pub fn find_accesses(ast: &AST, state: &[String]) -> Accesses {
    let script_functions: Vec<_> = ast.iter_functions().map(|function| function.name).collect();
    let mut accesses = Accesses::new();
    ast.walk(&mut |path: &[ASTNode]| {
        // In Rhai's `Expr::Variable`, `identifier.1` is the variable's name.
        if let [parents @ .., ASTNode::Expr(variable @ Expr::Variable(identifier, _, position))] =
            path
            && state.iter().any(|name| *name == *identifier.1)
            && let Some(access) = classify(variable, &identifier.1, parents, &script_functions)
        {
            accesses.insert(*position, access);
        }
        true
    });
    accesses
}

/// Returns the variable whose access begins when `node` starts to run. Rhai reports no start event
/// for the target of an assignment, so the statement is used instead.
pub fn accessed_variable<'a>(node: ASTNode<'a>) -> Option<(&'a str, Position)> {
    let expression = match node {
        ASTNode::Expr(expression) => expression,
        ASTNode::Stmt(Stmt::Assignment(assignment)) => {
            let (_, operands) = &**assignment;
            &operands.lhs
        }
        _ => return None,
    };
    if let Expr::Variable(identifier, _, position) = expression {
        Some((&identifier.1, *position))
    } else {
        None
    }
}

/// Returns how `variable` is accessed, or `None` if it must be loaded whole. `script_functions`
/// names the script's functions, which shadow Rhai's.
fn classify(
    variable: &Expr,
    name: &str,
    parents: &[ASTNode],
    script_functions: &[&str],
) -> Option<Access> {
    let (operand, parents, (depth, method)) = match parents {
        [outer @ .., ASTNode::Expr(chain @ (Expr::Index(parts, ..) | Expr::Dot(parts, ..)))]
            if std::ptr::eq(&parts.lhs, variable) =>
        {
            // In `a[b][c]`, the tree has `b` on the left of a link, although it is a key.
            if let Some(ASTNode::Expr(outer)) = outer.last()
                && next_link(outer).is_some_and(|link| std::ptr::eq(link, *chain))
            {
                return None;
            }
            (*chain, outer, depth_and_method(chain))
        }
        _ => (variable, parents, (0, None)),
    };

    let is_implemented = |name: &str, count: usize| {
        PROXY_METHODS.contains(&(name, count)) && !script_functions.contains(&name)
    };
    let action = match (method, parents.last()) {
        (Some(method), _) if is_implemented(&method.name, method.args.len()) => Action::Method,
        (Some(method), _) => {
            let mut mutators = MUTATORS.split(',').chain(PROXY_METHODS.map(|(name, _)| name));
            if mutators.any(|prefix| method.name.starts_with(prefix)) {
                return None;
            }
            Action::Read
        }
        (None, Some(ASTNode::Stmt(Stmt::Assignment(assignment))))
            if std::ptr::eq(&assignment.1.lhs, operand) =>
        {
            let (operator, operands) = &**assignment;
            let is_add = operator
                .get_op_assignment_info()
                .is_some_and(|(_, _, _, syntax, ..)| syntax == "+=");
            if is_add && (depth > 0 || is_independent(&operands.rhs, name)) {
                Action::Add
            } else {
                Action::Assign
            }
        }
        // `key in map` is `contains(map, key)`.
        (
            None,
            Some(ASTNode::Expr(Expr::FnCall(call, _)) | ASTNode::Stmt(Stmt::FnCall(call, _))),
        ) if ["contains", "len"].contains(&&*call.name)
            && std::ptr::eq(&call.args[0], operand)
            && is_implemented(&call.name, call.args.len() - 1)
            && call.args[1..].iter().all(|argument| is_independent(argument, name)) =>
        {
            Action::Method
        }
        _ => Action::Read,
    };

    (depth > 0 || matches!(action, Action::Add | Action::Method))
        .then_some(Access { depth, action })
}

/// Returns the rest of a chain of keys and methods, if more than one follows.
fn next_link(chain: &Expr) -> Option<&Expr> {
    let (Expr::Index(parts, flags, _) | Expr::Dot(parts, flags, _)) = chain else { return None };
    let continues =
        matches!(parts.rhs, Expr::Index(..) | Expr::Dot(..)) && !flags.intersects(ASTFlags::BREAK);
    continues.then_some(&parts.rhs)
}

/// Returns the number of keys before a chain's first method call, and that call.
fn depth_and_method(mut chain: &Expr) -> (usize, Option<&FnCallExpr>) {
    let mut depth = 0;
    loop {
        let next = next_link(chain);
        let step = match (chain, next) {
            (Expr::Dot(..), Some(Expr::Index(parts, ..) | Expr::Dot(parts, ..))) => {
                Some(&parts.lhs)
            }
            (Expr::Dot(parts, ..), None) => Some(&parts.rhs),
            _ => None,
        };
        if let Some(Expr::MethodCall(method, _)) = step {
            return (depth, Some(method));
        }
        depth += 1;
        let Some(next) = next else { return (depth, None) };
        chain = next;
    }
}

/// Returns whether `operand` can be evaluated in the middle of an access: it neither uses the
/// variable `name` nor breaks out of a loop.
fn is_independent(operand: &Expr, name: &str) -> bool {
    operand.walk(&mut Vec::new(), &mut |path: &[ASTNode]| match path.last() {
        Some(ASTNode::Expr(Expr::Variable(identifier, ..))) => identifier.1 != name,
        Some(ASTNode::Expr(Expr::FnCall(call, _)) | ASTNode::Stmt(Stmt::FnCall(call, _))) => {
            !call.capture_parent_scope
        }
        Some(ASTNode::Stmt(Stmt::BreakLoop(..))) => false,
        _ => true,
    })
}
