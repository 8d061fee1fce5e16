//! Tests the textbook notation for CPU and I/O bursts.

use switchyard_base::clock::Duration;
use switchyard_scenario::Bursts;

#[test]
fn bursts_round_trip_and_must_alternate() {
    let round_trip = |text| {
        Some(
            Bursts::parse(text, |value| value.parse().ok().map(Duration))?
                .to_text(|value| value.0.to_string()),
        )
    };
    assert_eq!(round_trip("3(2)2").as_deref(), Some("3 (2) 2"));
    assert_eq!(round_trip("（输入 2）3 ( output  4 )").as_deref(), Some("(输入 2) 3 (output 4)"));
    assert_eq!(round_trip("3 (0) 2").as_deref(), Some("5"));
    for invalid in ["3 2", "3 (2", "3 (2) (1) 4", "3 (disk) 1", "3) 2"] {
        assert_eq!(round_trip(invalid), None, "{invalid}");
    }
}
