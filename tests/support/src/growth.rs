//! How the cost of a decision grows: instructions, as Valgrind counts them, while 1,000 and 10,000 tasks wait, and 100,000 under
//! `--all`. Seconds would tell of the machine, and of what else it does.
//!
//! A family has a module `growth` with two tests. `decides` calls [`counted`] for each of its policies at each of the
//! [`sizes`]; the other has [`assert_no_bend`] run the first under Valgrind. `cargo test -p switchyard-policies growth --
//! --nocapture` prints a row for every policy.

use std::process::Command;

/// Set for the test that runs under Valgrind.
const COUNTING: &str = "SWITCHYARD_GROWTH";

const SIZES: [u32; 3] = [1_000, 10_000, 100_000];

/// What ten times the queue may cost more: a search in a tree takes a third more steps, a look at every task ten times.
const MOST: f64 = 2.5;

/// A policy whose decisions are counted.
pub struct Row {
    /// The policy as a scenario writes it.
    pub policy: String,
    /// How many waiting tasks it weighs by its definition: up to there its cost grows with the queue.
    pub window: u32,
}

/// How many tasks wait, ascending.
pub fn sizes() -> &'static [u32] {
    if std::env::var_os(COUNTING).is_some() { counted_sizes() } else { &[100] }
}

fn counted_sizes() -> &'static [u32] {
    &SIZES[..crate::scope::cases(2, 3)]
}

/// What is counted.
#[inline(never)]
pub fn counted(turns: u64, turn: &mut dyn FnMut()) {
    (0..turns).for_each(|_| turn());
    // A call at the very end could become a jump, and the count would go on after it.
    std::hint::black_box(());
}

/// Runs `decides` of a family's module, which counts so many `turns` row by row, and compares the costs of each row.
pub fn assert_no_bend(family: &str, rows: &[Row], turns: u64) {
    if !crate::scope::has_program("valgrind") {
        return;
    }
    let test = std::thread::current().name().expect("a test has a name").to_owned();
    let module = test.rsplit_once("::").expect("it lies in a module `growth`").0;
    let folder = std::env::temp_dir().join(format!("switchyard-growth-{family}-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("there is room for temporary files");
    let output = Command::new("valgrind")
        .args(["--tool=callgrind", "--toggle-collect=*growth::counted", "--dump-after=*growth::counted"])
        .arg(format!("--callgrind-out-file={}", folder.join("part").display()))
        .arg(std::env::current_exe().expect("it runs"))
        .args(["--test-threads=1", "--exact", &format!("{module}::decides")])
        .env(COUNTING, "1")
        .output()
        .expect("valgrind starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    let part = |number: usize| {
        let file = std::fs::read_to_string(folder.join(format!("part.{number}"))).expect("a part for each size");
        let total = file.lines().find_map(|line| line.strip_prefix("totals: ")).expect("a part has its total");
        total.trim().parse::<u64>().expect("a number") / turns
    };
    let sizes = counted_sizes();
    let mut bent = Vec::new();
    for (place, row) in rows.iter().enumerate() {
        let costs: Vec<_> = (1..=sizes.len()).map(|size| part(sizes.len() * place + size)).collect();
        println!("{family:8} {:45} {costs:?}", row.policy);
        if bends(&costs, row.window) {
            bent.push(format!("{}: {costs:?}", row.policy));
        }
    }
    std::fs::remove_dir_all(&folder).expect("it was made above");
    assert!(bent.is_empty(), "instructions for a decision while {sizes:?} tasks wait: {bent:#?}");
}

fn bends(costs: &[u64], window: u32) -> bool {
    let weighed = SIZES.map(|size| f64::from(size.min(window)));
    (1..costs.len()).any(|size| costs[size] as f64 > costs[size - 1] as f64 * MOST * weighed[size] / weighed[size - 1])
}

#[test]
fn a_cost_may_grow_with_the_logarithm_and_within_its_window() {
    assert!(!bends(&[1_000, 1_330, 1_670], 1));
    assert!(bends(&[1_000, 1_500, 6_000], 1));
    assert!(!bends(&[1_000, 13_000, 13_000], 10_000));
    assert!(bends(&[1_000, 13_000, 130_000], 10_000));
}
