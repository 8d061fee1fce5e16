//! Measures how long the largest and the most awkward input of each form blocks the main thread.
//! The table of forms and inputs is in `blocking/inputs.js`. With `--nocapture`, the test prints
//! the worst five.
//!
//! The goal is 200 ms. A busy machine stretches every task, so the test times a fixed loop before
//! and after each input, and scales the input's time to a machine at rest. It repeats an input
//! that misses the goal, keeps the best time, and fails only well above the goal. A run without a
//! bound takes many seconds in every attempt.

use crate::harness::{Page, with_page};
use anyhow::{Context as _, Result, ensure};
use serde::Deserialize;
use serde_json::json;

const GOAL_MS: f64 = 200.0;
/// The factor by which an input may miss its goal.
const TOLERANCE: f64 = 3.0;
const ATTEMPTS_MAX: usize = 3;
const PRINTED_COUNT: usize = 5;

/// A row of the table of inputs.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Case {
    form: String,
    input: String,
    path: String,
    /// The time that takes the place of the goal, for an input that is known to miss it.
    known_ms: Option<f64>,
}

/// The longest task of one attempt.
#[derive(Clone, Copy)]
struct Timing {
    measured_ms: f64,
    /// The time on a machine at rest, which is never longer.
    scaled_ms: f64,
}

#[tokio::test]
#[ignore = "with --all"]
async fn no_input_blocks_the_main_thread() -> Result<()> {
    with_page("blocking", async |page| {
        page.add_init_script(include_str!("blocking/inputs.js")).await?;
        page.load("embed/guide/en/index.html").await?;
        let cases: Vec<Case> = page.evaluate("return blocking.cases", Vec::new()).await?;

        let mut results = Vec::new();
        for (index, case) in cases.iter().enumerate() {
            let name = format!("{}: {}", case.form, case.input);
            let goal_ms = case.known_ms.unwrap_or(GOAL_MS);
            let mut best = Timing { measured_ms: f64::MAX, scaled_ms: f64::MAX };
            for _ in 0..ATTEMPTS_MAX {
                let timing = measure(page, index, case).await.context(name.clone())?;
                if timing.scaled_ms < best.scaled_ms {
                    best = timing;
                }
                if best.scaled_ms <= goal_ms {
                    break;
                }
            }
            results.push((name, best, goal_ms));
        }

        results.sort_by(|left, right| right.1.scaled_ms.total_cmp(&left.1.scaled_ms));
        let describe = |(name, timing, _): &(String, Timing, f64)| {
            format!("{:5.0} ms (measured {:.0} ms)  {name}", timing.scaled_ms, timing.measured_ms)
        };
        for result in results.iter().take(PRINTED_COUNT) {
            println!("{}", describe(result));
        }

        results.retain(|(_, timing, goal_ms)| timing.scaled_ms > TOLERANCE * goal_ms);
        let failures: Vec<_> = results.iter().map(describe).collect();
        ensure!(failures.is_empty(), "these inputs block the page:\n{}", failures.join("\n"));
        Ok(())
    })
    .await
}

/// Enters the input of `case`, which has this `index`, in a profile without drafts.
async fn measure(page: &Page, index: usize, case: &Case) -> Result<Timing> {
    // A page may store its work when it is left.
    page.client.goto("about:blank").await?;
    let origin = page.address.trim_end_matches('/');
    let stores = json!({ "origin": origin, "storageTypes": "local_storage,indexeddb" });
    page.devtools_command("Storage.clearDataForOrigin", stores).await?;
    page.load("embed/guide/en/index.html").await?;
    let slowdown_before: f64 =
        page.evaluate("sessionStorage.clear(); return blocking.slowdown()", Vec::new()).await?;

    page.load(&case.path).await?;
    page.evaluate::<()>("void blocking.play(arguments[0])", vec![json!(index)]).await?;
    let result = async || page.evaluate("return blocking.resultMs", Vec::new()).await;
    let measured_ms: f64 = page.wait_for("all steps of the input", result).await?;

    let slowdown_after: f64 = page.evaluate("return blocking.slowdown()", Vec::new()).await?;
    Ok(Timing { measured_ms, scaled_ms: measured_ms / slowdown_before.max(slowdown_after) })
}
