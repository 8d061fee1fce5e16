//! Quantities of resources, as Kubernetes and Compose write them.

use switchyard_import::quantity::{parse_memory, read_quantity};
use switchyard_text::Message;

fn read(text: &str) -> Result<f64, Message> {
    let node = switchyard_base::yaml::parse(text).expect("the text is valid YAML");
    read_quantity(&node).map_err(Message::from_error)
}

#[test]
fn quantities_are_read_as_kubernetes_writes_them() {
    for (text, value) in [
        ("100m", 0.1),
        ("1.5Gi", 1.5 * 1_073_741_824.0),
        ("1e3", 1_000.0),
        ("\"1e3\"", 1_000.0),
        ("\"1E3\"", 1_000.0),
        ("1E", 1e18),
        ("\"0.5\"", 0.5),
        (".5", 0.5),
        ("\"5.\"", 5.0),
        ("2", 2.0),
        ("+2k", 2_000.0),
        ("500u", 5e-4),
        ("12e-3", 0.012),
        ("0", 0.0),
    ] {
        assert_eq!(read(text), Ok(value), "{text}");
    }
}

#[test]
fn invalid_quantities_are_rejected() {
    for (text, expected) in [
        ("100x", "there is no suffix \"x\""),
        ("1GB", "there is no suffix \"GB\""),
        ("1gi", "there is no suffix \"gi\""),
        ("-1", "-1 is negative"),
        ("\"-100m\"", "-100m is negative"),
        ("\"\"", "expected a number such as 0.5"),
        ("Gi", "expected a number"),
        ("1e3Gi", "there is no suffix"),
        ("\"1e999\"", "there is no suffix"),
        ("[1]", "a list where a quantity"),
        (".nan", "NaN where a quantity"),
    ] {
        let found = read(text).expect_err(text);
        assert!(found.contains(expected), "{text}: {found}");
    }
}

#[test]
fn bytes_are_read_as_compose_writes_them() {
    let read = |text: &str| {
        parse_memory(&switchyard_base::yaml::parse(text).expect("the text is valid YAML"))
    };
    for (text, mebibytes) in [
        ("512m", 512.0),
        ("1gb", 1_024.0),
        ("50M", 50.0),
        ("1048576", 1.0),
        ("2.5 GB", 2_560.0),
        ("2Gi", 2_048.0),
    ] {
        assert_eq!(read(text).ok(), Some(mebibytes), "{text}");
    }
    assert!(read("5q").is_err());
    assert!(read("-1").is_err());
    assert!(read("[]").is_err());
}
