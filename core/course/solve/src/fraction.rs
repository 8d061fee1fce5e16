//! Exact rational numbers, for the JSON inputs and the answers of textbook exercises.

use super::Problem;
use super::json_input::JsonInput;
use num_rational::Ratio;

pub(super) type Fraction = Ratio<i128>;

/// The maximum of a number with its decimal point removed. It is small enough that quotients of
/// three numbers fit into 128 bits.
const DIGITS_MAX: i128 = 1_000_000_000_000_000;
const DECIMALS_MAX: usize = 6;

/// Reads a non-negative number as an exact fraction.
pub(super) fn read_fraction(input: &JsonInput) -> Result<Fraction, Problem> {
    const EXPECTED: &str = "a number from 0 up with at most 15 digits, 6 of them decimals";
    let number = input.as_number()?;
    if !(0.0..=DIGITS_MAX as f64).contains(&number) {
        return Err(input.mismatch(EXPECTED));
    }
    // Formatting yields the shortest decimal that round-trips, which recovers the digits in the
    // input.
    let text = format!("{number}");
    let (integer_part, decimals) = text.split_once('.').unwrap_or((&text, ""));
    let digits = format!("{integer_part}{decimals}");
    match digits.parse::<i128>() {
        Ok(digits) if digits <= DIGITS_MAX && decimals.len() <= DECIMALS_MAX => {
            Ok(Fraction::new(digits, 10_i128.pow(decimals.len() as u32)))
        }
        _ => Err(input.mismatch(EXPECTED)),
    }
}

/// Reads a positive number as an exact fraction.
pub(super) fn read_positive_fraction(input: &JsonInput) -> Result<Fraction, Problem> {
    let fraction = read_fraction(input)?;
    if *fraction.numer() > 0 { Ok(fraction) } else { Err(input.mismatch("a number above 0")) }
}

/// Converts `fraction` to an `f64`.
pub(super) fn to_f64(fraction: &Fraction) -> f64 {
    *fraction.numer() as f64 / *fraction.denom() as f64
}
