//! Linear programs.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;
use super::{DIMENSION_MAX, read_bounded_list, read_matrix};
use serde_json::Value;
use switchyard_algorithms::optimize::linear::{
    self, Illconditioned, Program, Relation, Row, Sense,
};

/// Solves the linear program given by the fields `sense` (`max` or `min`), `c`, `A_ub` and `b_ub`
/// of `case`: optimise `c·x` subject to `A_ub x ≤ b_ub`. The outputs are `optimum` (a number,
/// `unbounded` or `infeasible`) and `x` (null if there is no optimum). A [`Problem`] is an error in
/// the input.
///
/// `bounds` is `x>=0` (the default), one `[low, high]` pair for all variables, or a list with a
/// pair for each. Null means unbounded. `A_eq` and `b_eq` may add equalities.
pub(in super::super) fn linear_program(case: &JsonInput) -> Result<Answer, Problem> {
    let sense = case.field("sense", "max or min")?;
    let sense = match sense.as_text()? {
        "max" => Sense::Maximise,
        "min" => Sense::Minimise,
        _ => return Err(sense.mismatch(r#""max" or "min""#)),
    };

    let objective = numbers(&read_bounded_list(case, "c", DIMENSION_MAX)?)?;
    let mut constraints = constraints(case, "A_ub", "b_ub", Relation::AtMost, objective.len())?;
    if case.optional_field("A_eq")?.is_some() {
        constraints.extend(self::constraints(
            case,
            "A_eq",
            "b_eq",
            Relation::Equal,
            objective.len(),
        )?);
    }
    let bounds = bounds(case, objective.len())?;
    let program = Program { sense, objective, rows: constraints, bounds };

    let ill_conditioned = |Illconditioned| {
        case.problem("the numbers of this program differ too much in size for an accurate result")
    };
    let null = Answer::Verbatim(Value::Null);
    let (optimum, x) = match linear::solve(&program).map_err(ill_conditioned)? {
        linear::Answer::Optimal { value, x } => {
            (Answer::Number(value), Answer::List(x.into_iter().map(Answer::Number).collect()))
        }
        linear::Answer::Unbounded => (Answer::Text("unbounded".into()), null),
        linear::Answer::Infeasible => (Answer::Text("infeasible".into()), null),
    };
    Ok(Answer::Record(vec![("optimum", optimum), ("x", x)]))
}

fn numbers(input: &[JsonInput]) -> Result<Vec<f64>, Problem> {
    input.iter().map(JsonInput::as_number).collect()
}

fn constraints(
    case: &JsonInput,
    matrix_key: &str,
    limits_key: &str,
    relation: Relation,
    variables: usize,
) -> Result<Vec<Row>, Problem> {
    let limits = numbers(&read_bounded_list(case, limits_key, DIMENSION_MAX)?)?;
    let rows = read_matrix(case, matrix_key, limits.len(), variables)?;
    let rows = rows.iter().zip(limits);
    rows.map(|(row, limit)| Ok(Row { coefficients: numbers(row)?, relation, limit })).collect()
}

fn bounds(case: &JsonInput, variables: usize) -> Result<Vec<(f64, f64)>, Problem> {
    let Some(bounds) = case.optional_field("bounds")? else {
        return Ok(vec![(0.0, f64::INFINITY); variables]);
    };
    if let Some(text) = bounds.value().as_str() {
        return match text.replace(' ', "").as_str() {
            "x>=0" => Ok(vec![(0.0, f64::INFINITY); variables]),
            _ => Err(bounds.mismatch(r#""x>=0" or a list of [low, high]"#)),
        };
    }
    let items = bounds.items()?;
    let is_end = |end: &JsonInput| end.value().is_number() || end.value().is_null();
    if items.len() == 2 && items.iter().all(is_end) {
        return Ok(vec![read_interval(&bounds)?; variables]);
    }
    let pairs = items.iter().map(read_interval).collect::<Result<Vec<_>, _>>()?;
    if pairs.len() == variables {
        Ok(pairs)
    } else {
        Err(bounds.problem(format!("expected {variables} pairs, not {}", pairs.len())))
    }
}

/// Reads `[low, high]`, where null means unbounded.
fn read_interval(input: &JsonInput) -> Result<(f64, f64), Problem> {
    let ends = input.items()?;
    let [low, high] = &ends[..] else { return Err(input.mismatch("[low, high]")) };
    let end = |end: &JsonInput, unbounded: f64| {
        if end.value().is_null() { Ok(unbounded) } else { end.as_number() }
    };
    Ok((end(low, f64::NEG_INFINITY)?, end(high, f64::INFINITY)?))
}
