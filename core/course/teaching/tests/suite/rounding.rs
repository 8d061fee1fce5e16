//! The rounding of results in the answers to homework.

use switchyard_teaching::homework::format_result;

#[test]
fn only_zero_is_shown_as_zero() {
    let hundredth = 10_000;
    let shown = [0.0, 0.002, 2e-7].map(|value| format_result(value, hundredth));
    assert_eq!(shown, ["= 0", "= 0.002", "< 0.000001"]);
}
