//! Tests that a script's state behaves like Rhai's own lists and maps, and that the cost of a call
//! does not grow with the state's size.

#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used)]
#![allow(unsafe_code)] // an allocator that counts

use std::alloc::{GlobalAlloc, Layout, System};
use std::borrow::Cow;
use std::cell::Cell;
use switchyard_base::interpreter::{Call, CallResult, Reply, Request, ScriptValue, State, remote};
use switchyard_script::{serve, serve_remote};

/// Counts the bytes that a thread allocates, which include every copy that Rhai makes.
struct CountingAllocator;

thread_local! {
    static ALLOCATED: Cell<usize> = const { Cell::new(0) };
    // The bytes of serialised requests and replies.
    static SENT: Cell<usize> = const { Cell::new(0) };
}

// SAFETY: the system's allocator does all the work.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.set(ALLOCATED.get() + layout.size());
        // SAFETY: the caller upholds the contract of `alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        // SAFETY: the caller upholds the contract of `dealloc`.
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

type Interpreter = fn(Request<'_>) -> Reply;

/// Sends `request` through the serialised remote protocol, as the web page does.
fn serve_serialised(request: Request<'_>) -> Reply {
    let send = |message: &remote::Message<'_>| {
        let request_bytes = postcard::to_vec(message).unwrap();
        let reply_bytes =
            postcard::to_vec(&serve_remote(postcard::from_bytes(&request_bytes).unwrap())).unwrap();
        SENT.set(SENT.get() + request_bytes.len() + reply_bytes.len());
        postcard::from_bytes(&reply_bytes).ok()
    };
    remote::send_request(request, send).unwrap()
}

#[derive(Clone)]
struct Instance {
    interpreter: Interpreter,
    source: String,
    state: State,
}

impl Instance {
    fn new(interpreter: Interpreter, source: String) -> Self {
        match interpreter(Request { source: &source, params: Cow::default(), call: None }) {
            // The outline describes the compiled script, including its initial state.
            Reply::Outline(outline) => {
                Self { interpreter, source, state: State::new(outline.state) }
            }
            other => panic!("{source}: {other:?}"),
        }
    }

    /// Calls a function with one argument. The call is pure (read-only) if the name starts with
    /// `peek`.
    fn call(&mut self, function: &str, argument: i64) -> Result<CallResult, String> {
        let state = std::mem::take(&mut self.state);
        let seed = (!function.starts_with("peek")).then_some(1);
        let call = Some(Call {
            function,
            arguments: vec![ScriptValue::Integer(argument)],
            state,
            random_seed: seed,
            operations: 100_000,
        });
        match (self.interpreter)(Request { source: &self.source, params: Cow::default(), call }) {
            Reply::Returned(mut returned) => {
                self.state = std::mem::take(&mut returned.state);
                Ok(returned)
            }
            Reply::Aborted(fault, _) => Err(fault.message),
            other => panic!("{other:?}"),
        }
    }
}

const VARIABLES: &str = r#"let l = [10, 20, 30]; let e = []; let m = #{a: 1, b: "xy", l: [3, 1, [2]], m: #{c: 2.5}}; let n = 5;"#;

const READS: &[&str] = &[
    "[l[0], l[-1], l[n - 4], l.len(), l.len, l.is_empty, e.is_empty(), len(l), m.len(), m.is_empty(), m.len]",
    "[l.get(1), l.get(3), l.get(-2), l.get(-9), e.get(0), e.get(-1)]",
    r#"[m.a, m["a"], m.z, m.get("b"), m.get("z"), m.l[2][0], m["m"]["c"], m.m.c, m.l, m.b[1], m?.z?.y, n[0]]"#,
    r#"["a" in m, "z" in m, "z" !in m, "c" in m.m, 20 in l, 7 in l, m.contains("l"), m.l.contains(1)]"#,
    "[m.l[m.a], m.l[l.len() - 2], l[m.l[1]], m.l[[2][0]][0], m.l[l[0] - 9]]",
    "[m.a.to_string(), m.m.keys(), m.l.get(2).len(), m.l.map(|x| type_of(x)), type_of(m.l), m.l.type_of(), `${m.m}`]",
    "let sum = 0; for x in l { sum += x; } sum + l[0] + l.len()",
    "let l = [1]; l.push(2); l",
    "let copy = m.l; copy.push(9); [copy, m.l.len()]",
];

const WRITES: &[&str] = &[
    r#"l[0] = 1; l[-1] += 2; m.a *= 3; m["z"] = [1]; m.m.d = 4; m.l[2][0] -= 1; m.b += "z"; m.b[0] = 'q'; n[1] = true;"#,
    r#"l.push(4); l += 5; l += [6, 7]; m.l += [[8]]; m.l[2].push(9); m += #{a: 2, k: 3}; m.m += #{j: 1}; m.a += 1;"#,
    "[l.pop(), l.shift(), e.pop(), e.shift(), m.l.pop(), m.l.shift()]",
    r#"[l.remove(1), l.remove(-1), l.remove(5), l.remove(-5), m.remove("a"), m.remove("z"), m.m.remove("c")]"#,
    "l.insert(1, 1); l.insert(-1, 2); l.insert(99, 3); l.insert(-99, 4); e.insert(-1, 5);",
    r#"l.set(1, 1); l.set(-1, 2); l.set(3, 3); l.set(-9, 4); e.set(0, 5); m.set("z", 6);"#,
    "l.push(1); l.reverse(); l.push(2); m.l.pop(); m.l.sort(); m.m.clear(); m.l.push(0);",
    "m.l.split(1)[0]",
    "m.l.pop().push(7); m.get(\"l\").push(8); push(m.l, 9); push(l, 9);",
    "l += l; l += l.len(); l.push(l.pop() + l[0]); m.l += m.l; m.l.pop() in m.l",
    "for i in 0..3 { l += if i == 1 { continue } else { i }; } l",
    "m.z = m; m.z.a = 7; m = m.z; m.a += 1;",
];

const INVALID_USES: &[&str] = &[
    "l[3]",
    "l[-4]",
    "l[0.5]",
    "m[1]",
    r#""x" in m.b"#,
    "m.z.y",
    "m.get(1)",
    r#"l.get("a")"#,
    "m.z += 1",
    "m.z.y = 1",
    "l[3] = 1",
    "m.push(1)",
    "m += 1",
    "m.f = 0..2;",
];

/// Runs the statements `body` and returns their value and the variables afterwards, or the error.
fn outcome(
    interpreter: Interpreter,
    top_level: &str,
    local: &str,
    body: &str,
) -> Result<ScriptValue, String> {
    let source = format!(
        "{top_level}\nfn f(x) {{ {local} let value = {{ {body} }}; if x == 0 {{ value }} else {{ [l, e, m, n] }} }}"
    );
    let mut instance = Instance::new(interpreter, source);
    let value = instance.call("f", 0)?.value;
    let state = &instance.state;
    assert_eq!(
        state.size(),
        state.variables().iter().map(ScriptValue::size).sum::<u64>(),
        "{body}"
    );
    let after = match top_level {
        "" => instance.call("f", 1)?.value,
        _ => ScriptValue::List(state.variables().iter().cloned().collect()),
    };
    Ok(ScriptValue::List([value, after].into()))
}

#[test]
fn state_variables_behave_as_local_ones() {
    for body in READS.iter().chain(WRITES).chain(INVALID_USES) {
        let local = outcome(serve, "", VARIABLES, body);
        assert_eq!(local.is_err(), INVALID_USES.contains(body), "{body}: {local:?}");
        for interpreter in [serve, serve_serialised] {
            assert_eq!(outcome(interpreter, VARIABLES, "", body), local, "{body}");
        }
    }
}

#[test]
fn pure_call_reads_state_but_cannot_write() {
    let peek = |body: &str| {
        Instance::new(serve, format!("{VARIABLES} fn peek(x) {{ {body} }}")).call("peek", 0)
    };
    for body in READS {
        let impure = Instance::new(serve, format!("{VARIABLES} fn f(x) {{ {body} }}")).call("f", 0);
        assert_eq!(
            peek(body).map(|result| result.value),
            impure.map(|result| result.value),
            "{body}"
        );
    }
    for body in [
        "n = 1",
        "l[0] = 1",
        "m.m.c += 1",
        "l += 1",
        "l.push(1)",
        "e.pop()",
        "m.l.clear()",
        "m.b[0] = 'q'",
    ] {
        assert!(peek(body).unwrap_err().starts_with("the state cannot be changed here"), "{body}");
    }
}

#[test]
fn script_function_receives_the_list_and_not_a_proxy() {
    let source = "let l = [1, 2]; fn contains(list, x) { list + [x] } fn f(x) { contains(l, x) }";
    let expected = ScriptValue::List([1, 2, 3].map(ScriptValue::Integer).into());
    assert_eq!(Instance::new(serve, source.to_owned()).call("f", 3).unwrap().value, expected);
}

#[test]
fn a_call_costs_at_most_twice_as_much_with_100_times_the_state() {
    let source = r#"let m = #{}; let l = []; let deep = #{m: #{}, l: [[]]};
        fn fill(i) { m[`${i}`] = i; l.push(i); deep.m[`${i}`] = i; deep.l[0] += i; }
        fn churn(i) {
            let k = `${i}`;
            m[k] += 1; m.x = m.remove(k); m.set(k, l.shift()); l += i; l[0] = l.pop(); l.push(l[-1]);
            deep.m[k] = deep.l[0].shift(); deep.l[0].push(i);
        }
        fn peek(i) { let k = `${i}`; [m[k], m.get(k), k in m, k in deep.m, m.len(), l[i], l.len, deep.l[0][i].abs()] }"#;
    for interpreter in [serve, serve_serialised] {
        let cost = |entries: i64| {
            let mut instance = Instance::new(interpreter, source.to_owned());
            for index in 0..entries {
                instance.call("fill", index).unwrap();
            }
            let allocated_before = ALLOCATED.get();
            let sent_before = SENT.get();
            let calls = (0..20).flat_map(|index| [("churn", index), ("peek", index)]);
            let operations: u64 =
                calls.map(|(name, index)| instance.call(name, index).unwrap().operations).sum();
            [operations as usize, ALLOCATED.get() - allocated_before, SENT.get() - sent_before]
        };
        let small = cost(30);
        let large = cost(3_000);
        assert!(
            small.iter().zip(large).all(|(small, large)| large <= 2 * small),
            "{small:?} and {large:?}"
        );
    }
}

#[test]
fn state_clones_are_independent() {
    let source = "let l = []; fn add(x) { l.push(x); } fn peek(x) { l }";
    for interpreter in [serve, serve_serialised] {
        let mut first = Instance::new(interpreter, source.to_owned());
        let mut unused = first.clone();
        first.call("add", 1).unwrap();
        let mut second = first.clone();
        let mut checkpoint = first.clone();
        for number in [2, 3] {
            first.call("add", number).unwrap();
            second.call("add", -number).unwrap();
        }
        for (instance, expected) in [
            (&mut first, &[1, 2, 3][..]),
            (&mut second, &[1, -2, -3]),
            (&mut checkpoint, &[1]),
            (&mut unused, &[]),
        ] {
            assert_eq!(
                instance.call("peek", 0).unwrap().value,
                ScriptValue::List(expected.iter().copied().map(ScriptValue::Integer).collect())
            );
        }
    }
}

#[test]
fn edit_that_changes_a_pure_result_overlaps_its_reads() {
    let terms = [
        "l[0]",
        "l[-1]",
        "l.get(3)",
        "l.len",
        "m.z",
        "m.m",
        "m.l[1]",
        r#""z" in m"#,
        "m.keys()",
        "n",
        "7 in l",
    ];
    let edits = [
        "l.shift()",
        "l.pop()",
        "l.push(7)",
        "l[2] = 0",
        "m.z = 1",
        "m.m.c = 0",
        "m.l = [0, 0]",
        "m.l.insert(0, 5)",
        "n += 1",
    ];

    let mut independent = 0;
    for (term, edit) in terms.into_iter().flat_map(|term| edits.map(|edit| (term, edit))) {
        let mut instance = Instance::new(
            serve,
            format!("{VARIABLES} fn peek(x) {{ {term} }} fn f(x) {{ {edit}; }}"),
        );
        let before = instance.call("peek", 0).unwrap();
        let edits = instance.call("f", 0).unwrap().edits;

        // Cells are the parts of the state for which reads and writes are tracked.
        if !edits.iter().any(|edit| edit.cells_written().any(|cell| before.reads.contains(&cell))) {
            assert_eq!(
                instance.call("peek", 0).unwrap().value,
                before.value,
                "{term} after {edit}"
            );
            independent += 1;
        }
    }
    assert!(independent > 60, "{independent}");
}

#[test]
fn the_state_stays_within_its_bounds() {
    let long = format!("for i in 0..5000 {{ m[`${{i}}`] = \"{}\"; }}", "a".repeat(10_000));
    for (body, expected) in [
        ("for i in 0..5000 { l.push(i); }", "a text, list or map is longer than 20000"),
        ("for i in 0..5000 { m[`${x} ${i}`] = i; }", "the state has more than 40000 entries"),
        (&long, "more than 100000 operations"),
        ("l.pad(19000, 0); m.a = l; m.b = l;", "the state has more than 40000 entries"),
        ("m.a = [m.a];", "lists and maps are nested too deeply"),
        (
            "if x == 0 { l.pad(19000, 0); m.l = l; } else { loop { let copy = m.l; } }",
            "more than 100000 operations",
        ),
    ] {
        let mut instance =
            Instance::new(serve, format!("let l = []; let m = #{{}}; fn f(x) {{ {body} }}"));
        let error = (0..20).find_map(|round| instance.call("f", round).err()).expect(body);
        assert!(error.starts_with(expected), "{}: {error}", &body[..body.len().min(60)]);
    }
}

#[test]
fn a_parameters_default_outside_its_range_is_reported_with_the_range() {
    let source = "const patience = param(70, 0, 60);";
    let reply = serve(Request { source, params: Cow::default(), call: None });

    let Reply::Failed(error) = reply else { panic!("{reply:?}") };
    assert_eq!(
        error.message,
        "param(70, 0, 60): expected finite numbers with min <= default <= max"
    );
}
