//! Exact fractions of any size. A verdict may hang on whether 1/3 + 2/3 exceeds 1, and the common
//! denominator of a few periods already overflows 128 bits.

use std::cmp::Ordering;
use switchyard_base::numbers::gcd;

/// A fraction that is not negative. It need not be in lowest terms.
#[derive(Clone, Debug)]
pub struct Ratio {
    numerator: Natural,
    denominator: Natural,
    approximation: f64,
}

impl Ratio {
    /// Returns the sum of `terms`, each a numerator and a denominator above 0.
    pub(super) fn sum(terms: &[(u64, u64)]) -> Self {
        let mut sum = Self::new(0, 1);
        for &(numerator, denominator) in terms {
            sum = sum.plus(&Self::new(numerator, denominator));
        }
        sum
    }

    pub(super) fn new(numerator: u64, denominator: u64) -> Self {
        let divisor = gcd(numerator, denominator);
        Self {
            numerator: Natural::new(numerator / divisor),
            denominator: Natural::new(denominator / divisor),
            approximation: numerator as f64 / denominator as f64,
        }
    }

    pub(super) fn plus(&self, other: &Self) -> Self {
        let left = self.numerator.times(&other.denominator);
        let right = other.numerator.times(&self.denominator);
        Self {
            numerator: left.plus(&right),
            denominator: self.denominator.times(&other.denominator),
            approximation: self.approximation + other.approximation,
        }
    }

    pub(super) fn times(&self, other: &Self) -> Self {
        Self {
            numerator: self.numerator.times(&other.numerator),
            denominator: self.denominator.times(&other.denominator),
            approximation: self.approximation * other.approximation,
        }
    }

    /// Compares the fraction with a whole number, exactly.
    pub(super) fn compare(&self, whole: u64) -> Ordering {
        self.numerator.compare(&self.denominator.times(&Natural::new(whole)))
    }

    /// Returns the value for display. No verdict may depend on it.
    pub fn approximation(&self) -> f64 {
        self.approximation
    }
}

/// A natural number as digits of base 2³², lowest first. Invariant: the last digit is not 0.
#[derive(Clone, Debug)]
struct Natural(Vec<u32>);

impl Natural {
    fn new(number: u64) -> Self {
        Self::trimmed(vec![number as u32, (number >> 32) as u32])
    }

    fn trimmed(mut digits: Vec<u32>) -> Self {
        while digits.last() == Some(&0) {
            digits.pop();
        }
        Self(digits)
    }

    fn digit(&self, index: usize) -> u64 {
        self.0.get(index).map_or(0, |digit| u64::from(*digit))
    }

    fn plus(&self, other: &Self) -> Self {
        let mut digits = Vec::new();
        let mut carry = 0;
        for index in 0..=self.0.len().max(other.0.len()) {
            carry += self.digit(index) + other.digit(index);
            digits.push(carry as u32);
            carry >>= 32;
        }
        Self::trimmed(digits)
    }

    fn times(&self, other: &Self) -> Self {
        let mut digits = vec![0_u32; self.0.len() + other.0.len()];
        for (shift, factor) in self.0.iter().enumerate() {
            let mut carry = 0;
            for index in 0..=other.0.len() {
                carry += u64::from(*factor) * other.digit(index) + u64::from(digits[shift + index]);
                digits[shift + index] = carry as u32;
                carry >>= 32;
            }
        }
        Self::trimmed(digits)
    }

    fn compare(&self, other: &Self) -> Ordering {
        let by_length = self.0.len().cmp(&other.0.len());
        by_length.then_with(|| self.0.iter().rev().cmp(other.0.iter().rev()))
    }
}
