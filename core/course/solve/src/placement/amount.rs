//! Sizes, times and costs: whole numbers, or decimals that are counted in millionths.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;

/// The largest integer amount: 2⁵³, up to which all JSON parsers are exact. The sum of a thousand
/// such amounts fits in 63 bits.
const INTEGER_MAX: i64 = 1 << 53;

/// The largest amount with decimals.
const DECIMAL_MAX: f64 = 9e9;

const DECIMAL_SCALE: f64 = 1e6;

/// The fixed-point unit for the amounts in one exercise's input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AmountUnit {
    One,
    Millionth,
}

impl AmountUnit {
    /// Returns `One` if all `amounts` are integers, and otherwise `Millionth`.
    pub(super) fn for_amounts<'a, 'b: 'a>(
        amounts: impl IntoIterator<Item = &'a JsonInput<'b>>,
    ) -> Self {
        let decimal = |input: &JsonInput| {
            input.value().as_f64().is_some_and(|number| number != number.trunc())
        };
        if amounts.into_iter().any(decimal) { Self::Millionth } else { Self::One }
    }

    /// Reads a non-negative amount as a multiple of this unit, or returns a `Problem` that says
    /// what was expected.
    pub(super) fn read(self, input: &JsonInput) -> Result<u64, Problem> {
        match self {
            Self::One => Ok(input.as_integer(0, INTEGER_MAX)? as u64),
            Self::Millionth => {
                let number = input.as_number()?;
                let millionths = (number * DECIMAL_SCALE).round();
                let exact = (millionths / DECIMAL_SCALE - number).abs() <= f64::EPSILON * number;
                if exact && (0.0..=DECIMAL_MAX).contains(&number) {
                    Ok(millionths as u64)
                } else {
                    Err(input.mismatch("a number from 0 to 9000000000 with at most six decimals"))
                }
            }
        }
    }

    pub(super) fn read_all(self, inputs: &[JsonInput]) -> Result<Vec<u64>, Problem> {
        inputs.iter().map(|input| self.read(input)).collect()
    }

    /// Converts `amount` from this unit back to the scale of the input.
    pub(super) fn to_answer(self, amount: f64) -> Answer {
        Answer::Number(match self {
            Self::One => amount,
            Self::Millionth => amount / DECIMAL_SCALE,
        })
    }
}
