//! Linear programming, using the simplex method of the `microlp` library.
//!
//! The solution is a vertex; if several are optimal, any one of them. Numbers are doubles, and a
//! solution that violates a constraint by more than a rounding error is rejected. Integer variables
//! are not supported, because the exact solvers in the sibling modules have their own bounds and
//! are faster.

use good_lp::{Expression, ProblemVariables, ResolutionError, SolverModel, microlp, variable};

/// The allowed violation of a constraint, relative to the magnitude of its terms.
const TOLERANCE: f64 = 1e-6;

/// The magnitude from which `microlp` takes a number for infinite: 2^52.
const INFINITE_FROM: f64 = (1_u64 << 52) as f64;

/// Whether the objective is minimised or maximised.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sense {
    /// Minimisation of the objective.
    Minimise,
    /// Maximisation of the objective.
    Maximise,
}

/// The relation between the two sides of a constraint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// The left-hand side is at most the limit.
    AtMost,
    /// The left-hand side equals the limit.
    Equal,
}

/// One constraint: coefficients by variable, the relation, the right-hand side.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The coefficient of each variable.
    pub coefficients: Vec<f64>,
    /// The relation between the weighted sum and `limit`.
    pub relation: Relation,
    /// The right-hand side.
    pub limit: f64,
}

/// A linear program: a linear objective and linear constraints.
#[derive(Clone, Debug, PartialEq)]
pub struct Program {
    /// Whether the objective is minimised or maximised.
    pub sense: Sense,
    /// The coefficients of the objective, one for each variable.
    pub objective: Vec<f64>,
    /// The constraints.
    pub rows: Vec<Row>,
    /// The lower and upper bound of each variable. An infinite value means no bound.
    pub bounds: Vec<(f64, f64)>,
}

/// The outcome of solving a linear program.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// An optimal vertex.
    Optimal {
        /// The objective value at the optimum.
        value: f64,
        /// The values of the variables at the optimum.
        x: Vec<f64>,
    },
    /// The objective can be improved without limit.
    Unbounded,
    /// No point satisfies all constraints.
    Infeasible,
}

/// The error for a program whose numbers differ so much in magnitude that rounding makes the
/// solution unreliable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Illconditioned;

/// Solves a linear program.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::linear::{Answer, Program, Relation, Row, Sense, solve};
/// let row = |coefficients: [f64; 2], limit| Row { coefficients: coefficients.into(), relation: Relation::AtMost, limit };
/// let program = Program {
///     sense: Sense::Maximise,
///     objective: vec![3.0, 5.0],
///     rows: vec![row([1.0, 0.0], 4.0), row([0.0, 2.0], 12.0), row([3.0, 2.0], 18.0)],
///     bounds: vec![(0.0, f64::INFINITY); 2],
/// };
/// assert_eq!(solve(&program), Ok(Answer::Optimal { value: 36.0, x: vec![2.0, 6.0] }));
/// ```
///
/// # Errors
///
/// Returns an error if the program is too ill-conditioned to solve with doubles, or if it has a
/// finite bound or limit of 2^52 or more.
pub fn solve(program: &Program) -> Result<Answer, Illconditioned> {
    if program.bounds.iter().any(|(low, high)| low > high) {
        return Ok(Answer::Infeasible);
    }

    let bounds = program.bounds.iter().flat_map(|&(low, high)| [low, high]);
    let mut limits = bounds.chain(program.rows.iter().map(|row| row.limit));
    if limits.any(|limit| limit.is_finite() && limit.abs() >= INFINITE_FROM) {
        return Err(Illconditioned);
    }

    let mut variables = ProblemVariables::new();
    let mut unknowns = Vec::new();
    for &(low, high) in &program.bounds {
        unknowns.push(if low == f64::NEG_INFINITY && high == f64::INFINITY {
            // `microlp` may cycle on a free variable, or call the program unbounded because of it.
            // So the variable is the difference of two that are not negative.
            variables.add(variable().min(0)) - variables.add(variable().min(0))
        } else {
            Expression::from(variables.add(variable().min(low).max(high)))
        });
    }
    let sum = |coefficients: &[f64]| -> Expression {
        unknowns
            .iter()
            .zip(coefficients)
            .map(|(unknown, coefficient)| unknown.clone() * *coefficient)
            .sum()
    };

    let objective = sum(&program.objective);
    let mut model = match program.sense {
        Sense::Minimise => variables.minimise(objective),
        Sense::Maximise => variables.maximise(objective),
    }
    .using(microlp);
    for row in &program.rows {
        let left = sum(&row.coefficients);
        model.add_constraint(match row.relation {
            Relation::AtMost => left.leq(row.limit),
            Relation::Equal => left.eq(row.limit),
        });
    }

    match model.solve() {
        Ok(solution) => {
            let x: Vec<f64> = unknowns.iter().map(|unknown| unknown.eval_with(&solution)).collect();
            let value =
                program.objective.iter().zip(&x).map(|(coefficient, x)| coefficient * x).sum();
            if program.is_feasible(&x) {
                Ok(Answer::Optimal { value, x })
            } else {
                Err(Illconditioned)
            }
        }
        Err(ResolutionError::Unbounded) => Ok(Answer::Unbounded),
        Err(ResolutionError::Infeasible) => Ok(Answer::Infeasible),
        Err(_) => Err(Illconditioned),
    }
}

impl Program {
    /// Returns whether `x` satisfies every constraint, up to rounding.
    fn is_feasible(&self, x: &[f64]) -> bool {
        let within = |low: f64, value: f64, high: f64, magnitude: f64| {
            let margin = TOLERANCE * (1.0 + magnitude);
            low - margin <= value && value <= high + margin
        };
        let rows_hold = self.rows.iter().all(|row| {
            let terms = row.coefficients.iter().zip(x).map(|(coefficient, x)| coefficient * x);
            let (value, magnitude) = terms
                .fold((0.0, row.limit.abs()), |(sum, magnitude), term| {
                    (sum + term, magnitude + term.abs())
                });
            match row.relation {
                Relation::AtMost => within(f64::NEG_INFINITY, value, row.limit, magnitude),
                Relation::Equal => within(row.limit, value, row.limit, magnitude),
            }
        });
        rows_hold
            && self
                .bounds
                .iter()
                .zip(x)
                .all(|(&(low, high), &x)| x.is_finite() && within(low, x, high, x.abs()))
    }
}
