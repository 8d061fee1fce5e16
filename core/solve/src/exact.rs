//! Exact rational numbers, for the inputs and the answers of a case.

use super::Problem;
use super::json_input::JsonInput;
use num_rational::Ratio;

pub(super) type Fraction = Ratio<i128>;

/// Numbers with so few digits that quotients of three of them fit into 128 bits.
const DIGITS_MAX: i128 = 1_000_000_000_000_000;
const DECIMALS_MAX: usize = 6;

/// A number from 0 up.
pub(super) fn read_fraction(given: &JsonInput) -> Result<Fraction, Problem> {
    const EXPECTED: &str = "a number from 0 up with at most 15 digits, 6 of them decimals";
    let number = given.as_number()?;
    if !(0.0..=DIGITS_MAX as f64).contains(&number) {
        return Err(given.mismatch(EXPECTED));
    }
    // The shortest decimals that are this number, which are those that were written.
    let text = format!("{number}");
    let (whole, decimals) = text.split_once('.').unwrap_or((&text, ""));
    let digits = format!("{whole}{decimals}");
    match digits.parse::<i128>() {
        Ok(digits) if digits <= DIGITS_MAX && decimals.len() <= DECIMALS_MAX => {
            Ok(Fraction::new(digits, 10_i128.pow(decimals.len() as u32)))
        }
        _ => Err(given.mismatch(EXPECTED)),
    }
}

/// The same, above 0.
pub(super) fn read_positive_fraction(given: &JsonInput) -> Result<Fraction, Problem> {
    let fraction = read_fraction(given)?;
    if *fraction.numer() > 0 { Ok(fraction) } else { Err(given.mismatch("a number above 0")) }
}

/// The nearest double.
pub(super) fn to_f64(fraction: &Fraction) -> f64 {
    *fraction.numer() as f64 / *fraction.denom() as f64
}
