//! Durations, numbers and booleans in a Compose file.

use switchyard_base::yaml::parse;
use switchyard_import::compose::{parse_bool, parse_duration, parse_integer};

#[test]
fn duration_sums_its_components() {
    let read = |text: &str| {
        parse_duration(&parse(text).expect("the text is valid YAML")).map(|time| time.0).ok()
    };
    assert_eq!(read("1m30s"), Some(90_000_000));
    assert_eq!(read("1h5m30s20ms"), Some(3_930_020_000));
    assert_eq!(read("1.5s"), Some(1_500_000));
    assert_eq!(read("40us"), Some(40));
    assert_eq!(read("0"), Some(0));
    assert_eq!(read("\"0\""), Some(0));
    for invalid in ["10", "\"10\"", "1 minute", "-1s", "\"\"", "[]", "1mm", "99999999999h"] {
        assert_eq!(read(invalid), None, "{invalid}");
    }
}

#[test]
fn integers_and_booleans_may_be_strings() {
    let node = |text: &'static str| parse(text).expect("the text is valid YAML");
    assert_eq!(
        ["5", "\"5\"", "' 5 '", "5.0"].map(|text| parse_integer(&node(text), 9).ok()),
        [Some(5); 4]
    );
    assert_eq!(
        ["10", "\"10\"", "\"-1\"", "five", "[]"].map(|text| parse_integer(&node(text), 9).ok()),
        [None; 5]
    );
    assert_eq!(
        ["true", "\"true\"", "yes", "\"1\""].map(|text| parse_bool(&node(text)).ok()),
        [Some(true); 4]
    );
    assert_eq!(
        ["false", "\"False\"", "no"].map(|text| parse_bool(&node(text)).ok()),
        [Some(false); 3]
    );
    assert_eq!(["maybe", "[]", "2"].map(|text| parse_bool(&node(text)).ok()), [None; 3]);
}
