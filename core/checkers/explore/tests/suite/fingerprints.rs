//! The hash of states.

use std::collections::BTreeSet;
use switchyard_explore::fingerprint;

#[test]
fn the_width_of_an_integer_does_not_change_its_fingerprint() {
    assert_eq!(fingerprint(&7_usize), fingerprint(&7_u32));
    assert_eq!(fingerprint(&7_usize), fingerprint(&7_u64));
    assert_eq!(fingerprint(&-7_isize), fingerprint(&-7_i64));
}

#[test]
fn a_fingerprint_is_the_one_that_wasm32_computes() {
    let value = ("state", vec![Some(1_u16), None], 7_usize, -1_i32, [1_u32, 2, 3]);
    assert_eq!(fingerprint(&value), 11_940_215_327_744_963_125);
}

#[test]
fn runs_of_zeros_differ_by_their_length() {
    let hashes: BTreeSet<_> = (0..40).map(|length| fingerprint(&"\0".repeat(length))).collect();
    assert_eq!(hashes.len(), 40);
}

#[test]
fn similar_values_collide_as_seldom_as_random_numbers() {
    let digits = |number: u32| {
        [0, 2, 4, 6, 8, 10, 12, 14]
            .map(|shift| Some(number >> shift & 3).filter(|digit| *digit > 0))
    };
    let hashes: Vec<_> = (0..1 << 16).map(|number| fingerprint(&digits(number))).collect();
    // 2^31 pairs in 2^24 values make 128 collisions, with a standard deviation of 11.
    for shift in [0, 20, 40] {
        let parts: BTreeSet<_> = hashes.iter().map(|hash| hash >> shift & 0xff_ffff).collect();
        assert!(
            (80..180).contains(&(hashes.len() - parts.len())),
            "{}",
            hashes.len() - parts.len()
        );
    }
}
