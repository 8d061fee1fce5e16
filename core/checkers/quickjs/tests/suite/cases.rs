//! Reads the programs of `cases.txt`. The browser's tests run them in wasm too.

/// A program with the error that it must give.
pub struct Case {
    pub name: &'static str,
    pub source: &'static str,
    /// The error as JSON, or null for a program that must be accepted.
    pub error: serde_json::Value,
}

pub fn all() -> Vec<Case> {
    let mut cases = Vec::new();
    for text in include_str!("../cases.txt").split("\n=== ").skip(1) {
        let (heading, source) = text.split_once('\n').expect("a case has a source");
        let fields: Vec<_> = heading.split('|').map(str::trim).collect();

        let mut error = serde_json::json!({ "kind": fields[1], "error": fields[2] });
        if let Some(index) = source.lines().position(|line| line.ends_with("// here")) {
            error["line"] = (index + 1).into();
        }
        if fields[1] == "ok" {
            error = serde_json::Value::Null;
        }
        cases.push(Case { name: fields[0], source, error });
    }
    cases
}
