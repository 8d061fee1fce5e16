//! Tests of the harness in the native build of QuickJS.

mod cases;
mod calls;
mod traces;

const START: &str = r#"["start",{"id":"n1","peers":["n2","n3"]},null]"#;
