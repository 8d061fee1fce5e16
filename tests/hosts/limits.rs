//! Tests that input which is too long, too deeply nested or too large is refused on every host
//! (native and WebAssembly), before it exhausts the stack or the memory.

use switchyard::scenario::Scenario;
use switchyard_api::{import, link};
use wasm_bindgen_test::wasm_bindgen_test;

#[track_caller]
fn assert_refused<T, E: ToString>(outcome: Result<T, E>, ending: &str) {
    let error = outcome.err().map(|error| error.to_string());
    assert!(
        error.as_ref().is_some_and(|error| error.ends_with(ending)),
        "{error:?} instead of {ending:?}"
    );
}

#[wasm_bindgen_test(unsupported = test)]
fn oversized_input_is_refused() {
    assert_refused(
        Scenario::parse(&" ".repeat(11_000_000)),
        "the text has 11 MB: expected at most 10 MB",
    );
    assert_refused(
        import::open("x.yaml", &vec![b'x'; 10_000_001]),
        "the file has 11 MB: expected at most 10 MB",
    );
    assert_refused(
        link::RunLink::decode(&"A".repeat(link::LINK_LIMIT + 1)),
        "the link has more than 4000000 characters",
    );
}

#[wasm_bindgen_test(unsupported = test)]
fn deeply_nested_input_is_refused() {
    assert_refused(
        Scenario::parse(&format!("{}{}", "[".repeat(100), "]".repeat(100))),
        "nested more than 64 deep",
    );
    assert_refused(Scenario::parse(&"[".repeat(2_000)), "recursion limit exceeded");
}

/// The YAML aliases expand to 10¹² values, far more than a 32-bit counter can hold.
#[wasm_bindgen_test(unsupported = test)]
fn aliases_cannot_explode() {
    let mut bomb = "version: 1\na0: &a0 [0, 0, 0, 0, 0, 0, 0, 0, 0, 0]\n".to_owned();
    for level in 1..12 {
        bomb +=
            &format!("a{level}: &a{level} [{}]\n", vec![format!("*a{}", level - 1); 10].join(", "));
    }
    assert_refused(Scenario::parse(&bomb), "more than 6000000 values");
}

/// 2³² + 1 would be 1 in 32 bits.
#[wasm_bindgen_test(unsupported = test)]
fn a_count_is_not_cut_to_the_hosts_width() {
    let nodes = |count: u64| Scenario::parse(&format!("version: 1\nnodes: [{{count: {count}}}]"));
    assert_refused(
        nodes((1 << 32) + 1),
        "4294967297 where a whole number from 0 to 65535 was expected",
    );
    assert_refused(nodes(10_001), "more than 10000 nodes in all");
}
